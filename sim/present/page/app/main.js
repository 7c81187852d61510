// The entry point of the report. It reads the data, creates the views and connects them to the player.
import { byId, make, fontScale } from "./common/dom.js";
import { sum, recordCounts, mostEventfulPartitions } from "./model/state.js";
import { formatSeconds, formatCount, observations, formatDuration } from "./model/text.js";
import { listFindings } from "./panels/findings.js";
import { drawRebalance, rebalances } from "./charts/lanes.js";
import { drawPauses } from "./charts/pauses.js";
import { TimeCharts } from "./charts/time_charts.js";
import { SnapshotView } from "./snapshot/snapshot.js";
import { RecordBoxes, pictureAt } from "./snapshot/record_boxes.js";
import { drawCloseup, replicasAtAck } from "./charts/closeup.js";
import { Player, shortcutsEnabled } from "./panels/player.js";
import { Legend, addTooltips } from "./panels/legend.js";
import { showHeadline, showLostRecords, firstRunIndex } from "./panels/headline.js";
import { causeLinkAt } from "./common/cause_links.js";
import { Quiz } from "./panels/quiz.js";
import { WhyPanel } from "./panels/why_panel.js";
import { showResultsTable } from "./panels/results_table.js";
import { drawLatencyBreakdown } from "./charts/latency.js";
import { EventList, showRunAsText, listedEvents } from "./panels/event_list.js";
import { search } from "./model/search.js";
import { showExpectations, showScenario } from "./panels/scenario.js";
import { showPoster } from "./panels/poster.js";
import { showSummary } from "./panels/summary.js";
import { parseFragment } from "./live/url_fragment.js";
import { RerunController } from "./live/rerun.js";

const MAX_RUNS = 8;  // a rerun beyond this number replaces an earlier rerun
const data = /** @type {PageData} */ (JSON.parse(byId("data").textContent || ""));
/** @type {Run[]} */
const runs = [];
const several = () => runs.length > 1;
let fragment = parseFragment(location.hash), chosen = 0, sideBySide = false, showAllEvents = false, isOpening = true;
/** @type {Run[] | null} The runs that are compared side by side. Null means all runs. */
let pair = null;
/** @type {RerunController | null} */
let rerun = null;
/** @type {{snapshot: SnapshotView, charts: TimeCharts}[]} */
let panels = [];
/** @type {Set<string> | null} The partitions that the user selected. Null means the most eventful ones. */
let pickedPartitions = null;
/** The label of the clients that the user selected for the latency chart. */
let pickedClients = "";
/** @type {RecordBoxes | null} */
let records = null;
/** @type {Player} */
let player;
/** @type {number | undefined} */
let urlTimer;

const partitionChooser = byId("partitions");
const legend = new Legend(byId("legend"), byId("numbers"));
const eventList = new EventList(byId("story"), t => player.seek(t), event => { showMessagesBefore(event); if (rerun) rerun.editor.markEntry(event.id); });

const quiz = new Quiz(byId("bet"), {
  preview: (run, t) => goTo(runs.indexOf(run), t),
  reveal: run => {
    chosen = run ? runs.indexOf(run) : firstRunIndex(runs);
    sideBySide = false;
    isOpening = true;
    build();
    dispatchEvent(new Event("resize"));  // hidden charts were drawn with a width of 0
  },
});

const whyPanel = new WhyPanel(data, runs, {
  goTo: (run, t) => goTo(runs.indexOf(run), t),
  command: run => rerun ? rerun.provenanceOf(run).command : data.command,
  tryChange: document.getElementById("engine") ? (run, set) => { if (rerun) rerun.tryChange(run, set); } : null,
});

/**
 * Opens the "why" panel for a cause, and selects its run.
 * @param {import("./common/cause_links.js").CauseLink} asks @param {EventTarget | null} target the element that the user activated
 */
function explainCause({ run, cause, t }, target) {
  const origin = target instanceof Element ? target.closest("[id]") : null;
  if (t !== undefined) goTo(runs.indexOf(run), t); else if (sideBySide || run !== runs[chosen]) choose(runs.indexOf(run));
  if (legend.open) legend.toggle();
  whyPanel.open(run, cause, origin ? origin.id : "runs");
  whyPanel.markPastEvents(player.t);
}

/**
 * Selects a run and moves the player to a time.
 * @param {number} index @param {number} t
 */
function goTo(index, t) {
  if (sideBySide || index !== chosen) choose(index);
  player.seek(t + 5e-5);
  if (byId("runs").getBoundingClientRect().top < -50) scrollTo(0, 0);  // the link may be far below the charts
}

/** @param {number} index */
function choose(index) {
  if (index >= runs.length) return;
  sideBySide = false;
  chosen = index;
  build();
}

function compare() {
  sideBySide = !sideBySide || !!pair;
  pair = null;
  build();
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
  if (pickedPartitions) make(list, "button", "", "show the most eventful ones").onclick = () => { pickedPartitions = null; build(); };
}

/** Shows the events of the selected run and returns them. */
function showEvents() {
  const run = runs[chosen], events = listedEvents(runs, run, showAllEvents);
  eventList.show(run, events, run.story.length - listedEvents(runs, run, false).length, () => { showAllEvents = !showAllEvents; showEvents(); eventList.follow(player.t, run, false); }, showAllEvents);
  return events;
}

/** Rebuilds the views that depend on the selected runs and partitions. */
function build() {
  const active = document.activeElement, focusedIndex = active instanceof HTMLElement ? active.dataset.at : undefined, run = runs[chosen];
  const shown = sideBySide ? pair || runs : [run];
  showResultsTable(byId("verdict"), runs, { chosen, sideBySide, visible: shown }, { choose, compare, goTo });
  showHeadline(byId("answer"), runs, run, choose);
  listFindings(byId("findings"), run, t => goTo(runs.indexOf(run), t));
  const refocused = focusedIndex && document.querySelector(`#verdict .variant[data-at="${focusedIndex}"]`);  // the focused button was replaced
  if (refocused instanceof HTMLElement) refocused.focus();
  document.body.classList.toggle("together", sideBySide);
  if (whyPanel.run && (sideBySide || whyPanel.run !== run)) whyPanel.close(false);
  const root = byId("runs");
  root.textContent = "";
  panels = shown.map(shownRun => {
    const panel = make(root, "article", "run");
    if (sideBySide) make(panel, "h2", "", shownRun.label); else make(panel, "h2", "unseen", "The run at the selected time and over time");
    const snapshot = new SnapshotView(make(panel, "div", "stage"), shownRun, visiblePartitions(shownRun));
    return { snapshot, charts: new TimeCharts(make(panel, "div", "tracks"), shownRun, { seek: t => player.seek(t), pickClients, runs }) };
  });
  records = run.pictures && !sideBySide ? new RecordBoxes(byId("records"), run.pictures, {}) : null;
  byId("records").hidden = !records;
  showPartitionChooser();
  const above = root.querySelector(".logs");
  if (above) above.before(partitionChooser);
  const events = showEvents(), allEvents = sideBySide ? runs.flatMap(r => listedEvents(runs, r, false)).sort((x, y) => x.t - y.t) : events;
  const stops = allEvents.filter((s, i) => !i || s.t - allEvents[i - 1].t > 1e-3), end = Math.max(...shown.map(r => r.end));
  if (!player) player = new Player(byId("player"), { end, faults: run.faults, stops, onSeek: showTime, onZoom: redraw }, { explain: () => legend.toggle(), present: togglePresentation });
  else player.setEvents(stops, run.faults, end);
  redraw(player.visibleRange = player.range());
  player.seek(isOpening ? (fragment.run ? fragment.t : openingTime(run)) : player.t);
  isOpening = false;
  addTooltips(root);
  if (rerun) rerun.show(run, runs);
}

/** @param {string} label */
function pickClients(label) {
  pickedClients = label;
  redraw(player.visibleRange);
}

function togglePresentation() {
  document.documentElement.classList.toggle("present");
  redraw(player.visibleRange);
  showCloseups();
}

/** @param {number} t */
function showTime(t) {
  for (const { snapshot, charts } of panels) { snapshot.show(t); charts.show(t); }
  if (records) records.show(pictureAt(records.pictures, t));
  legend.placeNumbers();
  eventList.follow(t, runs[chosen], !player.playing && !quiz.isWaiting);
  whyPanel.markPastEvents(t);
  clearTimeout(urlTimer);
  if (quiz.isWaiting) return;  // a URL with a time would skip the question
  urlTimer = setTimeout(() => history.replaceState(null, "", `#${sideBySide ? "all" : chosen + 1}@${t.toFixed(3)}${rerun && rerun.link ? "~" + rerun.link : ""}`), 300);
}

/** @param {number[]} range */
function redraw(range) {
  panels.forEach(({ snapshot, charts }) => {
    snapshot.setRange(range, runs);
    charts.draw(range, snapshot.logs.map(log => log.name), pickedClients);
    snapshot.show(player.t);
  });
}

/**
 * The time at which the report opens. It is between a fault and the cluster's reaction, when the actual state and the
 * machines' beliefs differ most.
 * @param {Run} run
 */
function openingTime(run) {
  const events = listedEvents(runs, run, false), faults = run.faults;
  const [election, groupEvent] = ["election", "group"].map(kind => events.find(l => l.kind === kind && faults.some(f => f.start < l.t))), reaction = election || groupEvent;
  const fault = reaction ? faults.filter(f => f.start < reaction.t).pop() : faults[0];
  const t = fault ? fault.start + 0.4 * ((reaction ? reaction.t : fault.end === null ? run.end : fault.end) - fault.start) : run.end / 2;
  const isHealthy = (/** @type {number} */ at) => !observations(run, at).length;
  if (!isHealthy(t)) return t;
  // The cluster is healthy at that time. Use the longest period after the first event in which it is not.
  const changeTimes = [...events.map(l => l.t), ...Object.values(run.groups).flatMap(g => g.states.map(s => s[0]))].sort((a, b) => a - b).filter(when => events.length && when >= events[0].t);
  const periods = changeTimes.map((when, i) => ({ middle: when + 0.4 * ((i + 1 < changeTimes.length ? changeTimes[i + 1] : run.end) - when), length: (i + 1 < changeTimes.length ? changeTimes[i + 1] : run.end) - when }));
  const [longest] = periods.sort((a, b) => b.length - a.length).slice(0, 40).filter(period => !isHealthy(period.middle));
  if (longest) return longest.middle;
  const recordsAtRisk = (/** @type {number} */ at) => sum(Object.keys(run.producers).map(producer => { const s = recordCounts(run, producer, at); return s.waiting + s.unreplicated; }));
  const times = Array.from({ length: 200 }, (_, i) => i / 200 * run.end), worstTime = times.sort((a, b) => recordsAtRisk(b) - recordsAtRisk(a))[0];
  return isHealthy(worstTime) ? t : worstTime;
}

function showCloseups() {
  const root = byId("slow"), closeups = runs.flatMap(r => r.closeups.slice(0, several() ? 2 : 3).map(closeup => ({ r, closeup })));
  root.textContent = "";
  if (closeups.length) {
    make(root, "h2", "", "One batch in slow motion");
    make(root, "p", "", "The path of one batch from the producer to its acknowledgement, before any fault. An acknowledgement covers only the replicas that have the batch at that time.");
  }
  const span = Math.max(...closeups.map(({ closeup }) => Math.max(0, ...closeup.marks.map(m => m[0]))));
  for (const { r, closeup } of closeups) {
    const title = make(root, "h3", "", `${several() ? r.label + ": " : ""}producer ${closeup.who}, acks=${(r.settings.values[closeup.who] || {}).acks}`), replicaCount = replicasAtAck(closeup), partition = r.partitions[closeup.partition];
    if (replicaCount !== null && partition) make(title, "small", "", `acknowledged when ${replicaCount} of ${partition.replicas.length} replicas had the batch`);
    drawCloseup(make(root, "div", "picture"), closeup, span);
  }
  showRebalances(root);
  make(root, "div", "led");
  root.hidden = root.childElementCount < 2;
  if (eventList.current) showMessagesBefore(eventList.current.event);
}

/**
 * Shows the longest rebalances in detail.
 * @param {HTMLElement} root
 */
function showRebalances(root) {
  const run = runs[chosen],
        found = Object.keys(run.groups).flatMap(name => rebalances(run, name).map(rebalance => ({name, rebalance})));
  const length = (/** @type {typeof found[0]} */ { rebalance }) => (rebalance.end || run.end) - rebalance.begin, kind = (/** @type {typeof found[0]} */ entry) => entry.name + Math.round(2 * length(entry));
  const sorted = found.sort((a, b) => length(b) - length(a)), seenKinds = new Set();
  const longest = sorted.filter(entry => !seenKinds.has(kind(entry)) && seenKinds.add(kind(entry))).slice(0, 3).sort((a, b) => a.rebalance.begin - b.rebalance.begin);
  if (longest.length) make(root, "h2", "", "Rebalances in detail");
  for (const { name, rebalance } of longest) {
    const title = make(root, "h3", "", `group ${name}, at ${formatDuration(rebalance.begin)}`);
    make(title, "small", "", `${rebalance.end === null ? "not completed" : formatDuration(rebalance.end - rebalance.begin)}; ${drawRebalance(make(root, "div", "picture"), run, name, rebalance, fontScale())}`);
    drawPauses(make(root, "div", "picture"), run, name, rebalance, fontScale());
  }
}

/** @param {StoryEvent} event */
function showMessagesBefore(event) {
  const root = /** @type {HTMLElement | null} */ (document.querySelector("#slow .led"));
  if (!root) return;
  root.textContent = "";
  if (!event.led) return;
  make(root, "h2", "", "Messages that led to the event");
  make(root, "p", "", `${formatSeconds(event.t)}: ${event.text}`);
  drawCloseup(make(root, "div", "picture"), event.led);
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
    const found = search(runs[chosen], input.value, player.t);
    if (found.partition && !visiblePartitions(runs[chosen]).includes(found.partition)) {
      pickedPartitions = new Set([...visiblePartitions(runs[chosen]), found.partition]);
      build();
    }
    if (found.t !== undefined) player.seek(found.t);
    byId("found").textContent = found.text;
  };
}

document.addEventListener("click", event => { const link = causeLinkAt(event.target); if (link) explainCause(link, event.target); });
const acceptsShortcuts = (/** @type {EventTarget | null} */ target) => !(target instanceof HTMLElement && /^(SELECT|TEXTAREA)$|^INPUT$/.test(target.tagName) && !(target instanceof HTMLInputElement && /range|checkbox/.test(target.type)));
document.addEventListener("keydown", event => {
  if (event.ctrlKey || event.metaKey || event.altKey || !acceptsShortcuts(event.target) || document.querySelector("dialog[open], .choosing")) return;
  const link = /^( |Enter)$/.test(event.key) && event.target instanceof SVGElement ? causeLinkAt(event.target) : undefined;
  if (link) { event.preventDefault(); explainCause(link, event.target); return; }
  if (event.key.length === 1 && event.key !== " " && !shortcutsEnabled()) return;
  if (quiz.isWaiting) { quiz.handleKey(event.key); return; }
  if (/^[1-9]$/.test(event.key) && several()) choose(Number(event.key) - 1);
  else if (event.key === "c" && several()) compare();
  else player.handleKey(event);
});
let resizeTimer = 0;
addEventListener("resize", () => { clearTimeout(resizeTimer); resizeTimer = setTimeout(() => { if (!runs.length) return; redraw(player.visibleRange); showCloseups(); }, 150); });
const setPrinting = (/** @type {boolean} */ printing) => { document.body.classList.toggle("printing", printing); if (runs.length) showCloseups(); };
addEventListener("beforeprint", () => { /** @type {HTMLDetailsElement} */ (byId("reason")).open = true; setPrinting(true); });
addEventListener("afterprint", () => setPrinting(false));

/** Shows all sections of the report for the current runs. */
function showReport() {
  const first = runs[0], emptied = (/** @type {string} */ id) => { const node = byId(id); node.textContent = ""; return node; };
  byId("name").textContent = data.question || first.scenario;
  byId("about").textContent = first.about;
  byId("reason").hidden = !first.about;
  byId("small").textContent = `Kafka ${first.kafka}, seed ${first.seed}, fingerprint${several() ? "s" : ""} ${runs.map(r => r.fingerprint).join(" ")}, kafkasim ${first.version}. Simulated time: ${formatCount(Math.round(first.end))} s.`;
  setUpSearch();
  build();
  showCloseups();
  drawLatencyBreakdown(emptied("times"), runs);
  showLostRecords(emptied("lost"), runs, goTo);
  showRunAsText(emptied("told"), () => runs[chosen]);
  showExpectations(emptied("expected"), runs);
  showScenario(emptied("scenario"), data);
}

/**
 * Replaces all runs.
 * @param {Run[]} newRuns
 */
function open(newRuns) {
  runs.splice(0, runs.length, ...newRuns);
  chosen = firstRunIndex(runs);
  sideBySide = fragment.run === "all" && several();
  if (Number(fragment.run) > 0) chosen = Math.min(runs.length, Number(fragment.run)) - 1;
  pair = pickedPartitions = null;
  pickedClients = "";
  isOpening = true;
  if (player) player.reset();
  showReport();
  if (fragment.run || /^#(card|poster)$/.test(location.hash)) quiz.end(); else quiz.begin(runs);
  fragment = parseFragment("");
}

/**
 * Adds a rerun next to the run from which it was derived.
 * @param {Run} run @param {Run} old
 */
function addRun(run, old) {
  if (!old.label) old.label = "original";
  const oldestRerun = runs.filter(other => other !== old && rerun && rerun.provenance.has(other))[0];
  if (runs.length >= MAX_RUNS && oldestRerun) runs.splice(runs.indexOf(oldestRerun), 1);
  runs.push(run);
  chosen = runs.length - 1;
  sideBySide = innerWidth > 800;  // a narrow screen shows only the new run
  pair = [old, run];
  quiz.end();
  showReport();
  const head = document.querySelector("#verdict .variant[aria-pressed=true]");
  if (head) head.scrollIntoView({ block: "nearest", inline: "nearest" });
}

const summaryDialog = /** @type {HTMLDialogElement} */ (byId("card")), posterDialog = /** @type {HTMLDialogElement} */ (byId("poster"));
byId("to-card").onclick = () => showSummary(summaryDialog, data, runs, runs[chosen], t => goTo(chosen, t));
byId("to-poster").onclick = () => showPoster(posterDialog, runs, () => "kafkasim-poster");
const engine = document.getElementById("engine");
if (engine) {
  rerun = new RerunController(data, JSON.parse(engine.textContent || ""), { open, addRun, linkChanged: () => { if (player) showTime(player.t); },
    choose: variant => { const index = runs.findIndex(run => run.variant === variant); if (index >= 0 && index !== chosen) choose(index); } });
}
if (data.runs.length) open(data.runs.map(({ label, run, cures }) => ({ ...run, label, cures })));
if (rerun) rerun.restore(parseFragment(location.hash).encodedSpec);
if (location.hash === "#card") byId("to-card").click();
if (location.hash === "#poster") byId("to-poster").click();
document.body.dataset.ready = "yes";
