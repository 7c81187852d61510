// The entry point of the report. It reads the data, creates the details, and draws them from the state of the page.
// The stage of a report is "start" for its question or invitation, "answer" after the question `item`, "verdict"
// directly after a change, or the name of a dialog. A move of the player ends each of them.
import { drawLatencyBreakdown } from "./charts/latency.js";
import { TimeCharts } from "./charts/time_charts.js";
import { causeLinkAt } from "./common/cause_links.js";
import { addButton, byId, keepScrollPosition, make } from "./common/dom.js";
import { Dock } from "./live/dock.js";
import { EngineClient } from "./live/engine.js";
import { LiveReport } from "./live/live_report.js";
import { Playground } from "./live/playground.js";
import { withDiagram } from "./model/estimated_diagram.js";
import { firstRunIndex } from "./model/outcome.js";
import { search } from "./model/search.js";
import { mostEventfulPartitions, runOfEntry } from "./model/state.js";
import { formatCount } from "./model/text.js";
import { ChartZoom } from "./panels/chart_zoom.js";
import { hasCloseups, showCloseups, showMessagesBefore } from "./panels/closeups.js";
import { hasDrawings, showDrawings } from "./panels/drawings.js";
import { EventList, listedEvents, showRunAsText } from "./panels/event_list.js";
import { showLostRecords } from "./panels/lost_records.js";
import { listProblems } from "./panels/problems.js";
import { Quiz, quizItems } from "./panels/quiz.js";
import { pictureAt, RecordBoxes } from "./panels/record_boxes.js";
import { showResultsTable } from "./panels/results_table.js";
import { showExpectations, showScenario } from "./panels/scenario.js";
import { Section } from "./panels/section.js";
import { showSummary } from "./panels/summary.js";
import { showTestVerdict } from "./panels/test_verdict.js";
import { WhyPanel } from "./panels/why_panel.js";
import { FirstScreen } from "./screen/first_screen.js";
import { printAsSlides, showSlideDialog } from "./screen/slides.js";
import { verdictOf } from "./screen/verdict.js";
import { readAddress, writeAddress } from "./state/address.js";
import { Catalogue } from "./state/catalogue.js";
import { PageStore } from "./state/page_store.js";
import { UndoHistory } from "./state/undo_history.js";

const NO_STAGE = { stage: undefined, item: undefined, answer: undefined };

const data = /** @type {PageData} */ (JSON.parse(byId("data").textContent || ""));
/** @type {Run[]} */
const runs = [];
const several = () => runs.length > 1;
/** @type {ShownReport} */
const ownReport =
  { runs: data.runs.map(runOfEntry).map(withDiagram), command: data.command, sources: data.sources, isNamed: true };
/** What the page shows. Only drawReport() changes it. */
let report = { ...ownReport, runs: runs.slice() }, chosen = 0, sideBySide = false, shownQuiz = "";
let showAllEvents = false;
/** @type {LiveReport | null} */
let live = null;
/** @type {Playground | null} */
let playground = null;
/** @type {TimeCharts[]} */
let charts = [];
/** @type {Set<string> | null} The partitions that the user selected. Null means the most eventful ones. */
let pickedPartitions = null;
/** The label of the clients that the user selected for the latency chart. */
let pickedClients = "";
/** @type {RecordBoxes | null} */
let records = null;

const partitionChooser = byId("partitions");
const dialog = (/** @type {string} */ id) => /** @type {HTMLDialogElement} */ (byId(id));
/** The scenario and the command of a run, which a live report can change. */
const currentData = () => ({ ...data, command: report.command, sources: report.sources });

const engine = document.getElementById("engine");
const catalogue = new Catalogue(data, !!engine);
/** @param {EngineRequest} request */
function sendOnce(request) {
  const client = new EngineClient(JSON.parse(engine?.textContent || ""));
  return client.send(request).finally(() => client.stop());
}
/** @type {PageStore} */
const store = new PageStore({
  read: hash => readAddress(hash, catalogue, sendOnce),
  write: state => writeAddress(state, catalogue),
  start: async () => playground?.startState() ?? { view: "report", stage: "start" },
  draw: drawPage,
});
// With an engine, the dock is always beside the diagram. Without one, a click opens it.
if (engine) {
  byId("workspace").className = "workspace";
  Object.assign(byId("headline"), { className: "workspace-heading", hidden: false });
  byId("screen").className = "stage";
}
/** @type {FirstScreen} */
const screen = new FirstScreen(byId("screen"), {
  headline: engine ? byId("headline") : undefined,
  onSeek: followPlayer,
  onChoose: choose,
  onPick: target => dock.pick(target),
});
const dock = new Dock(byId("dock"), screen, {
  tools: () => live?.tools,
  command: () => currentData().command,
  isPermanent: !!engine,
});
screen.player.keepInView();
screen.title.id = "name";
screen.tools.id = "tools";
screen.prompt.id = "bet";
addButton(screen.actions, "Details", "details", () => byId("details").scrollIntoView()).id = "to-details";
addButton(screen.actions, "Slides", "slides", () => showSlideDialog(dialog("poster"), screen)).id = "to-poster";

const chartSection = new Section("charts-section", () => {
  drawCharts();
  eventList.scrollToCurrent();
});
const drawingSection = new Section("drawings-section", () => showDrawings(byId("drawings"), runs));
const recordSection = new Section("records-section", () => showTime(screen.t));
const textSection = new Section("text-section", () => showRunAsText(emptied("told"), runs[chosen]));
const closeupSection = new Section("closeups-section", () => {
  showCloseups(byId("slow"), runs, runs[chosen]);
  if (eventList.current) showMessagesBefore(byId("slow"), eventList.current.event);
});
const zoom = new ChartZoom(byId("chart-tools"), screen, chartSection);
const compareButton = addButton(byId("chart-tools"), "Side by side", "compare", compare);
compareButton.title = "Show the charts of all runs (c)";

const eventList = new EventList(byId("story"), {
  seek: t => screen.seek(t),
  onEvent: event => {
    closeupSection.redraw();
    live?.panel.editor.markEntry(event.id);
  },
  showMessages: () => {
    closeupSection.open();
    byId("slow").querySelector(".led")?.scrollIntoView();
  },
});

const quiz = new Quiz(screen.prompt, {
  answer: async index => {
    await store.set({ stage: "answer", answer: String(index), t: undefined, step: undefined });
    quiz.focus();
  },
  next: async () => {
    const item = String(Number(store.state.item ?? 0) + 1);
    await store.set({ stage: "start", item, answer: undefined, t: undefined, step: undefined });
    quiz.focus();
  },
  close: async () => {
    await store.set({ ...NO_STAGE, t: undefined, step: undefined });
    screen.player.playButton.focus();
  },
});
printAsSlides(screen);

const whyPanel = new WhyPanel(() => report.sources, runs, {
  goTo: (run, t) => seekRun(runs.indexOf(run), t),
  command: () => currentData().command,
  tryChange: engine ? sets => live?.tryChange(sets) : null,
});

/**
 * Opens the "why" panel for a cause, and selects its run.
 * @param {import("./common/cause_links.js").CauseLink} asks @param {EventTarget | null} target the element that the user activated
 */
function explainCause({ run, cause, t }, target) {
  const origin = target instanceof Element ? target.closest("[id]") : null;
  if (t !== undefined) seekRun(runs.indexOf(run), t); else if (sideBySide || run !== runs[chosen]) choose(runs.indexOf(run));
  chartSection.open();
  whyPanel.open(run, cause, origin ? origin.id : "runs");
  byId("why").scrollIntoView({ block: "nearest" });
  whyPanel.markPastEvents(screen.t);
}

/**
 * Selects a run and moves the player to a time.
 * @param {number} index @param {number} t
 */
function seekRun(index, t) {
  if (sideBySide || index !== chosen) choose(index);
  screen.seek(t + 5e-5);
}

/**
 * Shows the diagram of a run at a time.
 * @param {number} index @param {number} t
 */
function goTo(index, t) {
  seekRun(index, t);
  scrollTo(0, 0);
}

/**
 * Switches to another variant at the same time. The first and the last step lead to the same step of that variant.
 * @param {number} index
 */
function choose(index) {
  if (index >= runs.length) return;
  const { t, step, diagram: { steps, frames } } = screen;
  const time = step === steps.length - 1 ? Infinity : t === frames[steps[0].frame].t ? undefined : t;
  store.set({ ...NO_STAGE, run: String(index + 1), t: time, step: undefined, isSideBySide: undefined });
}

/**
 * Shows a run at its first step.
 * @param {number} index @param {number} [t] or else at this time
 */
function select(index, t) {
  const run = runs[index];
  chosen = index;
  screen.show(run, { runs, title: run.title || report.question || run.scenario, t });
  screen.title.classList.toggle("unseen", !report.isNamed);
  showFooter(run);
  byId("about").textContent = run.about;
  byId("about").hidden = !run.about;
  showScenario(emptied("scenario"), currentData());
  build();
  closeupSection.root.hidden = !hasCloseups(runs, run);
  closeupSection.redraw();
  textSection.redraw();
}

/** @param {string} id */
function emptied(id) {
  byId(id).textContent = "";
  return byId(id);
}

function compare() {
  store.set({ isSideBySide: !sideBySide || undefined });
}

function goToCharts() {
  chartSection.open();
  chartSection.root.scrollIntoView();
}

/**
 * The names of the partitions to show.
 * @param {Run} run
 */
function visiblePartitions(run) {
  return pickedPartitions ? Object.keys(run.partitions).filter(name => /** @type {Set<string>} */ (pickedPartitions).has(name)) : mostEventfulPartitions(run);
}

/** Shows the buttons that select partitions, if the run has more than six. */
function showPartitionChooser() {
  const root = partitionChooser, run = runs[chosen], names = Object.keys(run.partitions), shown = new Set(visiblePartitions(run));
  root.hidden = names.length <= 6;
  if (root.hidden) return;
  const unfolded = root.querySelector("details[open]");
  root.textContent = "";
  const box = make(root, "details");
  box.open = !!unfolded;
  make(box, "summary", "", `${shown.size} of ${names.length + run.left_out} partitions are shown`);
  const list = make(box, "p", "chips");
  for (const name of names) {
    const button = make(list, "button", "chip", name);
    button.setAttribute("aria-pressed", String(shown.has(name)));
    button.onclick = () => {
      if (shown.has(name)) shown.delete(name); else shown.add(name);
      pickedPartitions = shown.size ? shown : null;
      build();
      const refocused = [...partitionChooser.querySelectorAll("button")].find(b => b.textContent === name);
      if (refocused) refocused.focus();
    };
  }
  if (!pickedPartitions) return;
  addButton(list, "Show the most eventful ones", "eventful", () => {
    pickedPartitions = null;
    build();
  });
}

/** Shows the events of the selected run. */
function showEvents() {
  const run = runs[chosen], events = listedEvents(runs, run, showAllEvents);
  eventList.show(run, events, run.story.length - listedEvents(runs, run, false).length, () => { showAllEvents = !showAllEvents; showEvents(); eventList.follow(screen.t); }, showAllEvents);
}

/** Rebuilds the details that depend on the selected runs and partitions. */
function build() {
  const active = document.activeElement, focusedIndex = active instanceof HTMLElement ? active.dataset.at : undefined, run = runs[chosen];
  const shown = sideBySide ? runs : [run];
  showResultsTable(byId("verdict"), runs, { chosen, sideBySide }, { choose, goTo });
  compareButton.hidden = !several();
  compareButton.setAttribute("aria-pressed", String(sideBySide));
  listProblems(byId("problems"), run);
  const refocused = focusedIndex && document.querySelector(`#verdict .variant[data-at="${focusedIndex}"]`);  // the focused button was replaced
  if (refocused instanceof HTMLElement) refocused.focus();
  document.body.classList.toggle("together", sideBySide);
  if (whyPanel.run && (sideBySide || whyPanel.run !== run)) whyPanel.close(false);
  if (chartSection.root.open) keepScrollPosition(() => buildCharts(shown));
  else buildCharts(shown);
  records = run.pictures && !sideBySide ? new RecordBoxes(byId("records"), run.pictures, {}) : null;
  byId("records").hidden = !records;
  recordSection.drawnSize = "";
  showPartitionChooser();
  showEvents();
  showTime(screen.t);
}

/** @param {Run[]} shown */
function buildCharts(shown) {
  const root = emptied("runs");
  charts = shown.map(run => {
    const panel = make(root, "article", "run");
    if (sideBySide) make(panel, "h2", "", run.label); else make(panel, "h2", "unseen", "The run over time");
    return new TimeCharts(make(panel, "div", "tracks"), run, { seek: t => screen.seek(t), pickClients, runs });
  });
  zoom.setEnd(Math.max(...shown.map(run => run.end)));
}

/** @param {string} label */
function pickClients(label) {
  pickedClients = label;
  chartSection.redraw();
}

/** @param {number} t */
function showTime(t) {
  dock.update();
  zoom.follow(t);
  for (const chart of charts) chart.show(t);
  if (records && recordSection.root.open) records.show(pictureAt(records.pictures, t));
  eventList.follow(t);
  whyPanel.markPastEvents(t);
}

/** @param {number} t */
function followPlayer(t) {
  showTime(t);
  if (store.isDrawing || store.state.view !== "report") return;
  if (quiz.isWaiting) {
    store.note(screen.position);
    return;
  }
  if (shownQuiz) quiz.hide();  // the sentence of the step replaces the answer
  shownQuiz = "";
  store.note({ ...NO_STAGE, ...screen.position });
}

function drawCharts() {
  for (const chart of charts) chart.draw(zoom.range, visiblePartitions(chart.run), pickedClients);
}

function setUpSearch() {
  const form = /** @type {HTMLFormElement} */ (byId("find")), input = /** @type {HTMLInputElement} */ (byId("question"));
  const producer = Object.keys(runs[0].producers)[0], partition = Object.keys(runs[0].partitions)[0];
  const examples = [producer && `${producer}#4711`, partition && `${partition} at 12 s`, "a keyword"].filter(Boolean);
  input.placeholder = examples.slice(0, 2).join(", ").length < 24 ? examples.slice(0, 2).join(", ") : examples[0];
  input.title = `Find a record, a partition at a given time, a machine or an event. Examples: ${examples.join(", ")}`;
  form.onsubmit = event => {
    event.preventDefault();
    if (!input.value.trim()) return;
    const found = search(runs[chosen], input.value, screen.t);
    if (found.partition && !visiblePartitions(runs[chosen]).includes(found.partition)) {
      pickedPartitions = new Set([...visiblePartitions(runs[chosen]), found.partition]);
      build();
    }
    if (found.t !== undefined) screen.seek(found.t);
    byId("found").textContent = found.text;
  };
}

document.addEventListener("click", event => { const link = causeLinkAt(event.target); if (link) explainCause(link, event.target); });
/** Users can disable single-key shortcuts, because speech input can trigger them by accident. */
const shortcutsEnabled = () => /** @type {HTMLInputElement} */ (byId("keys")).checked;
const acceptsShortcuts = (/** @type {EventTarget | null} */ target) =>
  !(target instanceof Element && target.matches("select, textarea, input:not([type=checkbox])"));
document.addEventListener("keydown", event => {
  if (event.ctrlKey || event.metaKey || event.altKey || !acceptsShortcuts(event.target) || document.querySelector("dialog[open], .choosing")) return;
  const link = /^( |Enter)$/.test(event.key) && event.target instanceof SVGElement ? causeLinkAt(event.target) : undefined;
  if (link) { event.preventDefault(); explainCause(link, event.target); return; }
  if (event.key.length === 1 && event.key !== " " && !shortcutsEnabled()) return;
  if (!runs.length || zoom.handleKey(event) || screen.handleKey(event)) return;
  if (quiz.isWaiting) quiz.handleKey(event.key);
  else if (/^[1-9]$/.test(event.key) && several()) choose(Number(event.key) - 1);
  else if (event.key === "c" && several()) compare();
});
byId("theme").onclick = () => {
  const { style } = document.documentElement;
  const isDark = style.colorScheme ? style.colorScheme === "dark" : matchMedia("(prefers-color-scheme: dark)").matches;
  style.colorScheme = isDark ? "light" : "dark";
};

/** @param {Run} run */
function showFooter(run) {
  const fingerprints = `fingerprint${several() ? "s" : ""} ${runs.map(other => other.fingerprint).join(" ")}`;
  const length = `Simulated time${run.label && ` of ${run.label}`}: ${formatCount(Math.round(run.end))} s`;
  byId("small").textContent =
    `Kafka ${run.kafka}, seed ${run.seed}, ${fingerprints}, kafkasim ${run.version}. ${length}.`;
}

/** Shows the sections that have all runs, after the runs have changed. */
function showAllRuns() {
  setUpSearch();
  drawingSection.root.hidden = !hasDrawings(runs);
  drawingSection.redraw();
  drawLatencyBreakdown(emptied("times"), runs);
  showLostRecords(emptied("lost"), runs, goTo);
  showExpectations(emptied("expected"), runs);
}

/**
 * Draws what differs between the page and a state.
 * @param {PageState} state @param {ShownReport} next the runs of its scenario
 */
function drawReport(state, next) {
  const { stage } = state;
  const items = stage === "start" || stage === "answer" ? quizItems(next.runs) : [];
  const number = Number(state.item ?? 0), item = items[number], isAsked = !!item && stage === "start";
  const usual = data.test ? 0 : firstRunIndex(next.runs);
  const index = item ? next.runs.indexOf(item.run) : state.run ? Number(state.run) - 1 : usual;
  if (!next.runs[index]) return store.reject(`It names run ${state.run}, and the last run is ${next.runs.length}.`);
  const isFirst = !runs.length, isNew = next.runs !== report.runs || !!next.isOtherScenario;
  const quizKey = item ? [stage, number, state.answer].join() : "";
  const isSideBySide = !!state.isSideBySide && next.runs.length > 1, opensCharts = isSideBySide && !sideBySide;
  report = next;
  if (isNew) {
    runs.splice(0, runs.length, ...next.runs);
    pickedPartitions = null;
    pickedClients = "";
    if (next.isOtherScenario) zoom.factor = 1;
  }
  const isOtherQuiz = isNew || quizKey !== shownQuiz || isAsked !== quiz.isWaiting;
  if (isOtherQuiz) quiz.hide();
  const hasOtherCharts = isSideBySide !== sideBySide;
  sideBySide = isSideBySide;
  if (isOtherQuiz || index !== chosen) select(index, isAsked ? undefined : state.t);
  else if (hasOtherCharts) build();
  if (isNew) showAllRuns();
  if (isFirst || next.isOtherScenario) dock.reset();
  if (item && isOtherQuiz) {
    if (isAsked) quiz.ask(item);
    else quiz.showAnswer(item, Number(state.answer), number + 1 < items.length);
    if (isAsked) screen.hideFuture(item.asked.until || 0);
  }
  shownQuiz = quizKey;
  screen.place(isAsked ? { t: state.t ?? (item.asked.until || 0), step: state.step } : state);
  screen.announce(stage === "verdict" ? verdictOf(screen.run) : stage === "start" && next.invitation || null);
  if (opensCharts) goToCharts();
  const opener = { card: "to-card", poster: "to-poster" }[stage ?? ""];
  const position = stage === "start" ? {} : screen.position;
  store.drawn({ run: String(index + 1), ...position, ...opener && NO_STAGE });
  if (opener) byId(opener).click();
  return undefined;
}

/** @param {PageState} state @param {StateCause} cause */
function drawPage(state, cause) {
  Object.assign(byId("notice"), { textContent: state.notice ?? "", hidden: !state.notice });
  if (cause === "navigation") for (const open of document.querySelectorAll("dialog")) open.close();
  if (playground) return playground.draw(state, cause);
  return live ? live.draw(state) : drawReport(state, ownReport);
}

byId("to-card").onclick = () => showSummary(dialog("card"), currentData(), runs, screen.run, t => goTo(chosen, t));
if (engine) {
  const page = { store, catalogue, history: new UndoHistory(store), engine: JSON.parse(engine.textContent || "") };
  live = new LiveReport(page, screen, dock, ownReport, drawReport);
  if (catalogue.isPlayground) playground = new Playground(page, data, live);
}
if (data.test) showTestVerdict(byId("test"), data.test, choose, ownReport.runs.length);
store.open().then(() => { document.body.dataset.ready = "yes"; });
