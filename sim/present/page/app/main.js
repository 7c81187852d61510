// Puts the page together: verdict, story, one or several runs, slow motion, scenario.
import { byId, make, unit } from "./common/dom.js";
import { sum, tally, telling } from "./model/state.js";
import { clock, count, observations, seconds } from "./model/text.js";
import { listFindings } from "./panels/findings.js";
import { rebalance, rebalances } from "./charts/lanes.js";
import { wayBack } from "./charts/pauses.js";
import { Tracks } from "./charts/time_charts.js";
import { Stage } from "./snapshot/snapshot.js";
import { closeup, holders } from "./charts/closeup.js";
import { Player, keysOn } from "./panels/player.js";
import { Legend, explain } from "./panels/legend.js";
import { answer, proof, worst } from "./panels/headline.js";
import { questionOf } from "./common/cause_links.js";
import { Betting } from "./panels/quiz.js";
import { Why } from "./panels/why_panel.js";
import { verdict } from "./panels/results_table.js";
import { latency } from "./charts/latency.js";
import { Story, inWords, linesOf } from "./panels/event_list.js";
import { find } from "./model/search.js";
import { expectations, scenario } from "./panels/scenario.js";
import { showPoster } from "./panels/poster.js";
import { showCard } from "./panels/summary.js";
import { read } from "./live/url_fragment.js";
import { Again } from "./live/rerun.js";

const MOST = 8;  // runs that stand beside each other
const data = /** @type {PageData} */ (JSON.parse(byId("data").textContent || ""));
/** @type {Run[]} */
const runs = [];
const several = () => runs.length > 1;
let asked = read(location.hash), chosen = 0, together = false, allLines = false, opens = true;
/** @type {Run[] | null} of several runs these are compared; null: all */
let pair = null;
/** @type {Again | null} */
let again = null;
/** @type {{stage: Stage, tracks: Tracks}[]} */
let panels = [];
/** @type {Set<string> | null} partitions that the reader has chosen; null: those with most to tell */
let picked = null;
/** @type {Player} */
let player;
/** @type {number | undefined} */
let settled;

const chooser = byId("partitions");
const legend = new Legend(byId("legend"), byId("numbers"));
const story = new Story(byId("story"), t => player.seek(t), line => { ledTo(line); if (again) again.draft.point(line.id); });

const betting = new Betting(byId("bet"), {
  look: (run, t) => go(runs.indexOf(run), t),
  uncover: run => {
    chosen = run ? runs.indexOf(run) : worst(runs);
    together = false;
    opens = true;
    build();
    dispatchEvent(new Event("resize"));  // what was covered had no width
  },
});

const why = new Why(data, runs, {
  go: (run, t) => go(runs.indexOf(run), t),
  command: run => again ? again.pastOf(run).command : data.command,
  attempt: document.getElementById("engine") ? (run, set) => { if (again) again.attempt(run, set); } : null,
});

/**
 * Why it happened, with the run in which it did in view.
 * @param {import("./common/cause_links.js").Question} asks @param {EventTarget | null} target what was pressed
 */
function explainIt({ run, cause, t }, target) {
  const part = target instanceof Element ? target.closest("[id]") : null;
  if (t !== undefined) go(runs.indexOf(run), t); else if (together || run !== runs[chosen]) choose(runs.indexOf(run));
  if (legend.open) legend.toggle();
  why.open(run, cause, part ? part.id : "runs");
  why.moved(player.t);
}

/**
 * An instant of a run, from a figure or from the proof.
 * @param {number} index @param {number} t
 */
function go(index, t) {
  if (together || index !== chosen) choose(index);
  player.seek(t + 5e-5);
  if (byId("runs").getBoundingClientRect().top < -50) scrollTo(0, 0);  // from the proof, far below
}

/** @param {number} index */
function choose(index) {
  if (index >= runs.length) return;
  together = false;
  chosen = index;
  build();
}

function compare() {
  together = !together || !!pair;
  pair = null;
  build();
}

/**
 * Partitions in view.
 * @param {Run} run
 */
function partitions(run) {
  return picked ? Object.keys(run.partitions).filter(name => /** @type {Set<string>} */ (picked).has(name)) : telling(run);
}

/** Which partitions are shown, where there are many: a choice above the first run's logs. */
function choice() {
  const root = chooser, run = runs[chosen], names = Object.keys(run.partitions), shown = new Set(partitions(run));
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
      picked = shown.size ? shown : null;
      build();
      const same = [...chooser.querySelectorAll("button")].find(b => b.textContent === name);
      if (same) same.focus();
    };
  }
  if (picked) make(list, "button", "", "show the most eventful ones").onclick = () => { picked = null; build(); };
}

function tell() {
  const run = runs[chosen], lines = linesOf(runs, run, allLines);
  story.show(run, lines, run.story.length - linesOf(runs, run, false).length, () => { allLines = !allLines; tell(); story.follow(player.t, run, false); }, allLines);
  return lines;
}

function build() {
  const active = document.activeElement, held = active instanceof HTMLElement ? active.dataset.at : undefined, run = runs[chosen];
  const shown = together ? pair || runs : [run];
  verdict(byId("verdict"), runs, { chosen, together, seen: shown }, { choose, compare, go });
  answer(byId("answer"), runs, run, choose);
  listFindings(byId("findings"), run, t => go(runs.indexOf(run), t));
  const same = held && document.querySelector(`#verdict .variant[data-at="${held}"]`);  // the button that was pressed is gone
  if (same instanceof HTMLElement) same.focus();
  document.body.classList.toggle("together", together);
  if (why.run && (together || why.run !== run)) why.close(false);
  const root = byId("runs");
  root.textContent = "";
  panels = shown.map(one => {
    const panel = make(root, "article", "run");
    if (together) make(panel, "h2", "", one.label); else make(panel, "h2", "unseen", "The run at the selected time and over time");
    const stage = new Stage(make(panel, "div", "stage"), one, partitions(one));
    return { stage, tracks: new Tracks(make(panel, "div", "tracks"), one, { seek: t => player.seek(t), runs }) };
  });
  choice();
  const above = root.querySelector(".logs");
  if (above) above.before(chooser);
  const lines = tell(), all = together ? runs.flatMap(r => linesOf(runs, r, false)).sort((x, y) => x.t - y.t) : lines;
  const stops = all.filter((s, i) => !i || s.t - all[i - 1].t > 1e-3), end = Math.max(...shown.map(r => r.end));
  if (!player) player = new Player(byId("player"), { end, faults: run.faults, stops, moved, zoomed: redraw }, { explain: () => legend.toggle(), present });
  else player.change(stops, run.faults, end);
  redraw(player.shown = player.range());
  player.seek(opens ? (asked.run ? asked.t : opening(run)) : player.t);
  opens = false;
  explain(root);
  if (again) again.show(run, runs);
}

function present() {
  document.documentElement.classList.toggle("present");
  redraw(player.shown);
  slowMotion();
}

/** @param {number} t */
function moved(t) {
  for (const { stage, tracks } of panels) { stage.show(t); tracks.show(t); }
  legend.place();
  story.follow(t, runs[chosen], !player.playing && !betting.waits);
  why.moved(t);
  clearTimeout(settled);
  if (betting.waits) return;  // a link to an instant would uncover it
  settled = setTimeout(() => history.replaceState(null, "", `#${together ? "all" : chosen + 1}@${t.toFixed(3)}${again && again.link ? "~" + again.link : ""}`), 300);
}

/** @param {number[]} range */
function redraw(range) {
  panels.forEach(({ stage, tracks }) => {
    stage.view(range, runs);
    tracks.draw(range, stage.logs.map(log => log.name));
    stage.show(player.t);
  });
}

/**
 * Where to open the page: between the first blow and the answer to it, when truth and belief differ most.
 * @param {Run} run
 */
function opening(run) {
  const lines = linesOf(runs, run, false), blows = run.faults;
  const [elected, shared] = ["election", "group"].map(kind => lines.find(l => l.kind === kind && blows.some(f => f.start < l.t))), reply = elected || shared;
  const blow = reply ? blows.filter(f => f.start < reply.t).pop() : blows[0];
  const t = blow ? blow.start + 0.4 * ((reply ? reply.t : blow.end === null ? run.end : blow.end) - blow.start) : run.end / 2;
  const calm = (/** @type {number} */ at) => !observations(run, at).length;
  if (!calm(t)) return t;
  // Nothing to see there: the longest while after the first event in which something is not as it should be.
  const turns = [...lines.map(l => l.t), ...Object.values(run.groups).flatMap(g => g.states.map(s => s[0]))].sort((a, b) => a - b).filter(when => lines.length && when >= lines[0].t);
  const whiles = turns.map((when, i) => ({ middle: when + 0.4 * ((i + 1 < turns.length ? turns[i + 1] : run.end) - when), length: (i + 1 < turns.length ? turns[i + 1] : run.end) - when }));
  const [longest] = whiles.sort((a, b) => b.length - a.length).slice(0, 40).filter(one => !calm(one.middle));
  if (longest) return longest.middle;
  const waits = (/** @type {number} */ at) => sum(Object.keys(run.producers).map(who => { const s = tally(run, who, at); return s.waiting + s.risk; }));
  const times = Array.from({ length: 200 }, (_, i) => i / 200 * run.end), hardest = times.sort((a, b) => waits(b) - waits(a))[0];
  return calm(hardest) ? t : hardest;
}

function slowMotion() {
  const root = byId("slow"), all = runs.flatMap(r => r.closeups.slice(0, several() ? 2 : 3).map(c => ({ r, c })));
  root.textContent = "";
  if (all.length) {
    make(root, "h2", "", "One batch in slow motion");
    make(root, "p", "", "The path of one batch from the producer to its acknowledgement, before any fault. An acknowledgement covers only the replicas that have the batch at that time.");
  }
  const span = Math.max(...all.map(({ c }) => Math.max(0, ...c.marks.map(m => m[0]))));
  for (const { r, c } of all) {
    const title = make(root, "h3", "", `${several() ? r.label + ": " : ""}producer ${c.who}, acks=${(r.settings.values[c.who] || {}).acks}`), copies = holders(c), p = r.partitions[c.partition];
    if (copies !== null && p) make(title, "small", "", `acknowledged when ${copies} of ${p.replicas.length} replicas had the batch`);
    closeup(make(root, "div", "picture"), c, span);
  }
  shareOut(root);
  make(root, "div", "led");
  root.hidden = root.childElementCount < 2;
  if (story.current) ledTo(story.current.line);
}

/**
 * Rebalances from close by: who waits for whom.
 * @param {HTMLElement} root
 */
function shareOut(root) {
  const run = runs[chosen], found = Object.entries(run.groups).flatMap(([name, group]) => rebalances(group).map(which => ({ name, which })));
  const length = (/** @type {typeof found[0]} */ { which }) => (which.end || run.end) - which.begin, kind = (/** @type {typeof found[0]} */ one) => one.name + Math.round(2 * length(one));
  const sorted = found.sort((a, b) => length(b) - length(a)), alike = new Set();
  const longest = sorted.filter(one => !alike.has(kind(one)) && alike.add(kind(one))).slice(0, 3).sort((a, b) => a.which.begin - b.which.begin);
  if (longest.length) make(root, "h2", "", "Rebalances in detail");
  for (const { name, which } of longest) {
    const title = make(root, "h3", "", `group ${name}, at ${seconds(which.begin)}`);
    make(title, "small", "", `${which.end === null ? "not completed" : seconds(which.end - which.begin)}; ${rebalance(make(root, "div", "picture"), run, name, which, unit())}`);
    wayBack(make(root, "div", "picture"), run, name, which, unit());
  }
}

/** @param {Line} line */
function ledTo(line) {
  const root = /** @type {HTMLElement | null} */ (document.querySelector("#slow .led"));
  if (!root) return;
  root.textContent = "";
  if (!line.led) return;
  make(root, "h2", "", "Messages that led to the event");
  make(root, "p", "", `${clock(line.t)}: ${line.text}`);
  closeup(make(root, "div", "picture"), line.led);
}

function searching() {
  const form = /** @type {HTMLFormElement} */ (byId("find")), input = /** @type {HTMLInputElement} */ (byId("question"));
  const who = Object.keys(runs[0].producers)[0], where = Object.keys(runs[0].partitions)[0];
  const ways = [who && `${who}#4711`, where && `${where} at 12 s`, "a keyword"].filter(Boolean);
  input.placeholder = ways.slice(0, 2).join(", ").length < 24 ? ways.slice(0, 2).join(", ") : ways[0];
  input.title = `Find a record, a partition at a given time, a machine or an event. Examples: ${ways.join(", ")}`;
  form.onsubmit = event => {
    event.preventDefault();
    if (!input.value.trim()) return;
    const found = find(runs[chosen], input.value, player.t);
    if (found.partition && !partitions(runs[chosen]).includes(found.partition)) {
      picked = new Set([...partitions(runs[chosen]), found.partition]);
      build();
    }
    if (found.t !== undefined) player.seek(found.t);
    byId("found").textContent = found.text;
  };
}

document.addEventListener("click", event => { const asks = questionOf(event.target); if (asks) explainIt(asks, event.target); });
const isKey = (/** @type {EventTarget | null} */ on) => !(on instanceof HTMLElement && /^(SELECT|TEXTAREA)$|^INPUT$/.test(on.tagName) && !(on instanceof HTMLInputElement && /range|checkbox/.test(on.type)));
document.addEventListener("keydown", event => {
  if (event.ctrlKey || event.metaKey || event.altKey || !isKey(event.target) || document.querySelector("dialog[open]")) return;
  const asks = /^( |Enter)$/.test(event.key) && event.target instanceof SVGElement ? questionOf(event.target) : undefined;
  if (asks) { event.preventDefault(); explainIt(asks, event.target); return; }
  if (event.key.length === 1 && event.key !== " " && !keysOn()) return;
  if (betting.waits) { betting.key(event.key); return; }
  if (/^[1-9]$/.test(event.key) && several()) choose(Number(event.key) - 1);
  else if (event.key === "c" && several()) compare();
  else player.key(event);
});
let resized = 0;
addEventListener("resize", () => { clearTimeout(resized); resized = setTimeout(() => { if (!runs.length) return; redraw(player.shown); slowMotion(); }, 150); });
const onPaper = (/** @type {boolean} */ yes) => { document.body.classList.toggle("printing", yes); if (runs.length) slowMotion(); };
addEventListener("beforeprint", () => { /** @type {HTMLDetailsElement} */ (byId("reason")).open = true; onPaper(true); });
addEventListener("afterprint", () => onPaper(false));

/** What stands around the pictures: the same for all instants. */
function frame() {
  const first = runs[0], fresh = (/** @type {string} */ id) => { const node = byId(id); node.textContent = ""; return node; };
  byId("name").textContent = data.question || first.scenario;
  byId("about").textContent = first.about;
  byId("reason").hidden = !first.about;
  byId("small").textContent = `Kafka ${first.kafka}, seed ${first.seed}, fingerprint${several() ? "s" : ""} ${runs.map(r => r.fingerprint).join(" ")}, kafkasim ${first.version}. Simulated time: ${count(Math.round(first.end))} s.`;
  searching();
  build();
  slowMotion();
  latency(fresh("times"), runs);
  proof(fresh("lost"), runs, go);
  inWords(fresh("told"), () => runs[chosen]);
  expectations(fresh("expected"), runs);
  scenario(fresh("scenario"), data);
}

/**
 * These and no others.
 * @param {Run[]} others
 */
function open(others) {
  runs.splice(0, runs.length, ...others);
  chosen = worst(runs);
  together = asked.run === "all" && several();
  if (Number(asked.run) > 0) chosen = Math.min(runs.length, Number(asked.run)) - 1;
  pair = picked = null;
  opens = true;
  if (player) player.reset();
  frame();
  if (asked.run || /^#(card|poster)$/.test(location.hash)) betting.end(); else betting.begin(runs);
  asked = read("");
}

/**
 * One more run, next to the one that it was made of.
 * @param {Run} run @param {Run} old
 */
function beside(run, old) {
  if (!old.label) old.label = "original";
  const spare = runs.filter(one => one !== old && again && again.past.has(one))[0];
  if (runs.length >= MOST && spare) runs.splice(runs.indexOf(spare), 1);
  runs.push(run);
  chosen = runs.length - 1;
  together = innerWidth > 800;  // a phone shows the new one
  pair = [old, run];
  betting.end();
  frame();
  const head = document.querySelector("#verdict .variant[aria-pressed=true]");
  if (head) head.scrollIntoView({ block: "nearest", inline: "nearest" });
}

const card = /** @type {HTMLDialogElement} */ (byId("card")), sheet = /** @type {HTMLDialogElement} */ (byId("poster"));
byId("to-card").onclick = () => showCard(card, data, runs, runs[chosen], t => go(chosen, t));
byId("to-poster").onclick = () => showPoster(sheet, runs, () => "kafkasim-poster");
const engine = document.getElementById("engine");
if (engine) {
  again = new Again(data, JSON.parse(engine.textContent || ""), { open, beside, moved: () => { if (player) moved(player.t); },
    choose: variant => { const at = runs.findIndex(run => run.variant === variant); if (at >= 0 && at !== chosen) choose(at); } });
}
if (data.runs.length) open(data.runs.map(({ label, run, cures }) => ({ ...run, label, cures })));
if (again) again.restore(read(location.hash).made);
if (location.hash === "#card") byId("to-card").click();
if (location.hash === "#poster") byId("to-poster").click();
document.body.dataset.ready = "yes";
