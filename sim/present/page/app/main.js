// The entry point of the report. It reads the data, creates the details and connects them to the first screen.
import { drawLatencyBreakdown } from "./charts/latency.js";
import { TimeCharts } from "./charts/time_charts.js";
import { causeLinkAt } from "./common/cause_links.js";
import { addButton, byId, keepScrollPosition, make } from "./common/dom.js";
import { Dock } from "./live/dock.js";
import { RerunController } from "./live/rerun.js";
import { parseFragment } from "./live/url_fragment.js";
import { firstRunIndex } from "./model/outcome.js";
import { search } from "./model/search.js";
import { mostEventfulPartitions, runOfEntry } from "./model/state.js";
import { formatCount } from "./model/text.js";
import { ChartZoom } from "./panels/chart_zoom.js";
import { hasCloseups, showCloseups, showMessagesBefore } from "./panels/closeups.js";
import { hasDrawings, showDrawings } from "./panels/drawings.js";
import { EventList, showRunAsText, listedEvents } from "./panels/event_list.js";
import { listFindings, listProblems } from "./panels/findings.js";
import { showLostRecords } from "./panels/lost_records.js";
import { Quiz } from "./panels/quiz.js";
import { RecordBoxes, pictureAt } from "./panels/record_boxes.js";
import { showResultsTable } from "./panels/results_table.js";
import { showExpectations, showScenario } from "./panels/scenario.js";
import { Section } from "./panels/section.js";
import { showSummary } from "./panels/summary.js";
import { showTestVerdict } from "./panels/test_verdict.js";
import { WhyPanel } from "./panels/why_panel.js";
import { FirstScreen } from "./screen/first_screen.js";
import { printAsSlides, showSlideDialog } from "./screen/slides.js";

const data = /** @type {PageData} */ (JSON.parse(byId("data").textContent || ""));
/** @type {Run[]} */
const runs = [];
const several = () => runs.length > 1;
let fragment = parseFragment(location.hash), chosen = 0, sideBySide = false, showAllEvents = false;
/** @type {RerunController | null} */
let rerun = null;
/** @type {TimeCharts[]} */
let charts = [];
/** @type {Set<string> | null} The partitions that the user selected. Null means the most eventful ones. */
let pickedPartitions = null;
/** The label of the clients that the user selected for the latency chart. */
let pickedClients = "";
/** @type {RecordBoxes | null} */
let records = null;
/** @type {number | undefined} */
let urlTimer;

const partitionChooser = byId("partitions");
const dialog = (/** @type {string} */ id) => /** @type {HTMLDialogElement} */ (byId(id));
/** The scenario and the command of a run, which a live report can change. */
const currentData = () => rerun?.currentData() ?? data;

const engine = document.getElementById("engine");
// With an engine, the dock is always beside the diagram. Without one, a click opens it.
if (engine) {
  byId("workspace").className = "workspace";
  Object.assign(byId("headline"), { className: "workspace-heading", hidden: false });
  byId("screen").className = "stage";
}
/** @type {FirstScreen} */
const screen = new FirstScreen(byId("screen"), {
  headline: engine ? byId("headline") : undefined,
  onSeek: showTime,
  onChoose: choose,
  onPick: target => dock.pick(target),
});
const dock = new Dock(byId("dock"), screen, {
  history: () => rerun?.history,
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
    if (rerun) rerun.editor.markEntry(event.id);
  },
  showMessages: () => {
    closeupSection.open();
    byId("slow").querySelector(".led")?.scrollIntoView();
  },
});

const quiz = new Quiz(screen.prompt, {
  preview: (run, t) => {
    if (run !== screen.run) select(runs.indexOf(run));
    screen.hideFuture(t);
  },
  reveal: () => select(chosen),
  close: () => {
    quiz.end();
    screen.player.playButton.focus();
  },
});
printAsSlides(screen);

const whyPanel = new WhyPanel(data, runs, {
  goTo: (run, t) => seekRun(runs.indexOf(run), t),
  command: () => currentData().command,
  tryChange: engine ? sets => rerun?.tryChange(sets) : null,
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
  sideBySide = false;
  select(index, t === frames[steps[0].frame].t ? undefined : t);
  if (step === steps.length - 1) screen.goToStep(Infinity);
}

/**
 * Shows a run at time `t`, or else at its first step.
 * @param {number} index @param {number} [t]
 */
function select(index, t) {
  const run = runs[index];
  chosen = index;
  screen.show(run, { runs, title: run.title || data.question || run.scenario, t });
  // The name of a start cluster, or of a scenario after clicks, says nothing about the run.
  const isNamed = !rerun?.history.version.spec?.clicked && !rerun?.playground?.freePlay.isAtCluster;
  screen.title.classList.toggle("unseen", !isNamed);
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
  sideBySide = !sideBySide;
  build();
  if (sideBySide) goToCharts();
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
  listFindings(byId("findings"), run, t => goTo(runs.indexOf(run), t));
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
  rerun?.follow();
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
  if (!quiz.isWaiting) screen.prompt.hidden = true;  // the sentence of the step replaces the answer of the quiz
  dock.update();
  zoom.follow(t);
  for (const chart of charts) chart.show(t);
  if (records && recordSection.root.open) records.show(pictureAt(records.pictures, t));
  eventList.follow(t);
  whyPanel.markPastEvents(t);
  scheduleUrlUpdate();
}

function scheduleUrlUpdate() {
  clearTimeout(urlTimer);
  urlTimer = setTimeout(() => {
    // A URL with a time would skip the question.
    if (!runs.length || quiz.isWaiting || document.body.classList.contains("choosing")) return;
    const time = screen.t.toFixed(6).replace(/0{1,3}$/, "");
    history.replaceState(null, "", `#${sideBySide ? "all" : chosen + 1}@${time}${rerun?.link ? "~" + rerun.link : ""}`);
  }, 300);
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

/**
 * Shows all sections of the report after the runs have changed. The arguments are those of select().
 * @param {number} index @param {number} [t]
 */
function showReport(index, t) {
  const [first] = runs;
  quiz.end();
  byId("small").textContent = `Kafka ${first.kafka}, seed ${first.seed}, fingerprint${several() ? "s" : ""} ${runs.map(r => r.fingerprint).join(" ")}, kafkasim ${first.version}. Simulated time: ${formatCount(Math.round(first.end))} s.`;
  setUpSearch();
  select(index, t);
  drawingSection.root.hidden = !hasDrawings(runs);
  drawingSection.redraw();
  drawLatencyBreakdown(emptied("times"), runs);
  showLostRecords(emptied("lost"), runs, goTo);
  showExpectations(emptied("expected"), runs);
}

/**
 * Replaces all runs.
 * @param {Run[]} newRuns
 */
function open(newRuns) {
  runs.splice(0, runs.length, ...newRuns);
  sideBySide = fragment.run === "all" && several();
  pickedPartitions = null;
  pickedClients = "";
  zoom.factor = 1;
  const first = data.test ? 0 : firstRunIndex(runs);
  const index = Number(fragment.run) >= 1 ? Math.min(runs.length, Number(fragment.run)) - 1 : first;
  showReport(index, Number.isNaN(fragment.t) ? undefined : fragment.t);
  dock.reset();
  if (sideBySide) goToCharts();
  if (!fragment.run && !/^#(card|poster)$/.test(location.hash)) quiz.begin(runs);
  fragment = parseFragment("");
}

/**
 * Shows another version of the scenario.
 * @param {Run[]} newRuns @param {Run} run @param {number} t
 */
function show(newRuns, run, t) {
  runs.splice(0, runs.length, ...newRuns);
  sideBySide = false;
  pickedPartitions = null;
  pickedClients = "";
  showReport(runs.indexOf(run), t);
}

byId("to-card").onclick = () => showSummary(dialog("card"), currentData(), runs, screen.run, t => goTo(chosen, t));
const firstRuns = data.runs.map(runOfEntry);
if (engine) {
  rerun = new RerunController(data, firstRuns, JSON.parse(engine.textContent || ""), screen, dock, {
    open,
    show,
    linkChanged: scheduleUrlUpdate,
    choose: variant => {
      const index = runs.findIndex(run => run.variant === variant);
      if (index >= 0 && index !== chosen) choose(index);
    },
  });
}
if (data.test) showTestVerdict(byId("test"), data.test, choose, firstRuns.length);
if (firstRuns.length) open(firstRuns);
if (rerun) rerun.restore(parseFragment(location.hash).encodedSpec);
if (location.hash === "#card") byId("to-card").click();
if (location.hash === "#poster") byId("to-poster").click();
document.body.dataset.ready = "yes";
