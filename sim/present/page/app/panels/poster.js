// One picture for a slide: each run's log with the events where they happened. Plain SVG that stands on its own.
import { make, svg } from "../common/dom.js";
import { unread } from "./headline.js";
import { rebalances } from "../charts/lanes.js";
import { at, counted, longestHold, longestPause, longestWait, most, reads, sum, telling, truth, unprocessed, watermark } from "../model/state.js";
import { count, list, seconds } from "../model/text.js";

const BROKERS = ["#1d4e9e", "#2a9d8f", "#a583c9", "#583357", "#8cb063", "#1a3218"], INK = "#1c2126", SOFT = "#5b6570", LOST = "#c8321f", GOOD = "#20745f";
const WIDE = 430, ALONE = 900, TALL = 350, TOP = 128, GAP = 26, LABELS = 5;
/** @param {number} b */
const ink = b => BROKERS[(b - 1) % BROKERS.length];

/**
 * What happened to a partition and its brokers, in a few words each.
 * @param {Run} run @param {string} name @returns {{t: number, text: string}[]}
 */
function events(run, name) {
  const p = run.partitions[name], found = [];
  for (const f of run.faults) found.push({ t: f.start, text: f.label, heavy: 2 });
  p.registration.forEach(([t, leader, , isr, replicas = p.replicas], i) => {
    const before = i ? p.registration[i - 1][1] : leader, calm = isr.length === replicas.length;  // leadership goes back where it belongs
    if (leader !== before && t > 0 && !calm) found.push({ t, text: leader > 0 ? `broker ${leader} elected` : "partition offline", heavy: 3 });
  });
  for (const c of p.cuts) found.push({ t: c.t, text: `broker ${c.broker} ${c.lost ? "loses" : "truncates"} ${count(c.to - c.from)} records`, heavy: 3 });
  for (const [groupName, group] of Object.entries(run.groups)) for (const { begin } of reads(group, name) ? rebalances(group) : [])
    if (run.faults.some(f => f.start <= begin)) found.push({ t: begin, text: `group ${groupName} rebalances`, heavy: 1 });
  const chosen = found.sort((a, b) => b.heavy - a.heavy || a.t - b.t).slice(0, LABELS).sort((a, b) => a.t - b.t);
  return chosen.filter((e, i) => !chosen.slice(0, i).some(o => o.text === e.text));
}

/**
 * The time that a poster shows: from before the first event until everything has its place again.
 * @param {Run[]} runs @param {string} name
 */
function span(runs, name) {
  const times = runs.flatMap(r => r.partitions[name] ? events(r, name).map(e => e.t) : []).concat(runs.flatMap(r => r.faults.map(f => f.end || 0)).filter(t => t > 0));
  if (!times.length) return [0, most(runs.map(r => r.end))];
  const from = Math.min(...times), open = runs.some(r => r.faults.some(f => f.end === null)), last = runs.flatMap(r => r.story.filter(l => !l.lesser).map(l => l.t));
  const to = Math.max(...times, ...(open ? last : [])), pad = Math.max((to - from) / 6, 0.2);
  return [Math.max(0, from - pad), Math.min(most(runs.map(r => r.end)), to + pad)];
}

/**
 * The worst that happened, in two or three words.
 * @param {Run} run
 */
function headline(run) {
  const lost = counted(run, "lost"), left = unread(run), twice = sum(Object.values(run.delivery).map(d => d.redelivered)), groups = Object.keys(run.groups);
  const hold = longestHold(run), pause = most(groups.map(g => longestPause(run, g))), passed = sum(groups.map(g => unprocessed(run, g)));
  if (lost) return { bad: true, text: `${count(lost)} lost` };
  if (left > 1000) return { bad: true, text: `${count(left)} unread` };
  if (hold > 5) return { bad: true, text: `${seconds(hold)} LSO stall` };
  if (pause > 10) return { bad: true, text: `${seconds(pause)} pause` };
  if (passed) return { bad: true, text: `${count(passed)} not processed` };
  return twice ? { bad: true, text: `${count(twice)} redelivered` } : { bad: false, text: "none lost" };
}

/** @param {Run[]} runs @returns {SVGElement} */
export function poster(runs) {
  const shown = runs.slice(0, 4), hardest = shown.slice().sort((a, b) => counted(b, "lost") - counted(a, "lost") || longestWait(b) - longestWait(a))[0];
  const name = telling(hardest, 1)[0], wide = shown.length > 1 ? WIDE : ALONE, width = shown.length * (wide + GAP) + GAP, height = TOP + TALL + LABELS * 22 + 90;
  const picture = svg(document.createElement("div"), "svg", { xmlns: "http://www.w3.org/2000/svg", viewBox: `0 0 ${width} ${height}`, width, height, "font-family": "system-ui, 'Noto Sans', 'DejaVu Sans', sans-serif", "font-size": 15 });
  svg(picture, "rect", { width, height, fill: "#fbfbf9" });
  const write = (/** @type {number} */ x, /** @type {number} */ y, /** @type {string} */ text, more = {}) => svg(picture, "text", { x, y, fill: INK, ...more }, text);
  write(GAP, 44, hardest.scenario[0].toUpperCase() + hardest.scenario.slice(1), { "font-size": Math.min(28, Math.floor(width / hardest.scenario.length / 0.68)), "font-weight": 700 });
  if (!name) return picture;
  const brokers = hardest.partitions[name].replicas;
  const readers = !shown.some(r => counted(r, "lost"));  // a loss is the only thing to see then
  write(GAP, 70, `The log of ${name} on broker${brokers.length > 1 ? "s" : ""} ${list(brokers)}. Adjacent lines: same log end offset. ${readers ? "Grey: unread." : "Red: acknowledged but lost."}`,
    { fill: SOFT });
  const range = span(shown, name), ends = (/** @type {number} */ t) => shown.flatMap(r => r.partitions[name] ? brokers.map(b => at(r.partitions[name].end[b], t)) : []);
  const low = Math.min(...ends(range[0])), high = Math.max(low + 1, ...ends(range[1]), ...ends((range[0] + range[1]) / 2));
  shown.forEach((run, i) => column(picture, run, name, { left: GAP + i * (wide + GAP), wide, range, values: [low, high], readers, write }));
  return picture;
}

/**
 * @param {Element} picture @param {Run} run @param {string} name
 * @param {{left: number, wide: number, range: number[], values: number[], readers: boolean, write: (x: number, y: number, text: string, more?: object) => SVGElement}} how
 */
function column(picture, run, name, { left, wide, range, values, readers, write }) {
  const fate = headline(run), p = run.partitions[name], head = write(left, TOP - 18, run.label ? run.label + "  " : "", { "font-size": 19, "font-weight": 700 });
  svg(head, "tspan", { fill: fate.bad ? LOST : GOOD, "font-size": 25 }, fate.text);
  svg(head, "tspan", { "font-weight": 400, fill: SOFT, "font-size": 14 }, `  max latency ${seconds(longestWait(run))}`);
  if (!p) return;
  const x = d3.scaleLinear().domain(range).range([left, left + wide]), y = d3.scaleLinear().domain(values).range([TOP + TALL - 16, TOP + 8]).clamp(true);
  const bottom = TOP + TALL, times = Array.from({ length: 401 }, (_, i) => range[0] + i / 400 * (range[1] - range[0]));
  const line = (/** @type {[number, number][]} */ points) => d3.line()(points) || "";
  for (const piece of run.lost.filter(l => l.partition === name && l.broker)) {
    const cut = p.cuts.find(c => c.broker === piece.broker && c.t >= piece.since && c.from <= piece.from), stop = cut ? cut.t : range[1];
    const held = times.filter(t => t >= piece.since && t < stop);
    if (!held.length) continue;
    /** @type {[number, number][]} */
    const top = held.map(t => [x(t), y(Math.min(piece.from + piece.records, at(p.end[/** @type {number} */ (piece.broker)], t)))]);
    svg(picture, "path", { d: line([[x(held[0]), y(piece.from)], ...top, [x(stop), y(piece.from)]]) + "Z", fill: LOST, opacity: 0.85 });
  }
  if (readers) for (const group of Object.values(run.groups).filter(g => (g.position[name] || []).length)) {
    const known = times.filter(t => t >= group.position[name][0]);
    /** @type {(value: (t: number) => number) => [number, number][]} */
    const points = value => known.map(t => [x(t), y(value(t))]);
    const read = points(t => at(group.position[name], t));
    svg(picture, "path", { d: line([...points(t => watermark(p, t)), ...read.slice().reverse()]) + "Z", fill: SOFT, opacity: 0.16 });
    svg(picture, "path", { d: line(read), stroke: INK, "stroke-width": 1.6, "stroke-dasharray": "2 4", fill: "none" });
  }
  p.replicas.forEach((b, i) => svg(picture, "path", { d: line(times.map(t => [x(t), y(at(p.end[b], t)) + (i - (p.replicas.length - 1) / 2) * 4])), stroke: ink(b), "stroke-width": 4, fill: "none", "stroke-linejoin": "round" }));
  // The latest on top: no line runs through the words of another, but where there is no room to the right.
  const told = events(run, name).reverse().map(({ t, text }, i) => ({ place: x(t), base: bottom + 16 + i * 22, text: `${seconds(t)}  ${text}`,
    from: y(Math.min(...p.replicas.map(b => at(p.end[b], t)))) + 10 }));
  for (const { place, base, from } of told)
    svg(picture, "line", { x1: place, x2: place, y1: Math.min(bottom, from), y2: base - 12, stroke: SOFT, "stroke-dasharray": "2 3" });
  for (const { place, base, text } of told) {
    const right = place + text.length * 7.4 > left + wide;
    write(place + (right ? 4 : -4), base, text, { "text-anchor": right ? "end" : "start", "font-size": 14, "paint-order": "stroke", stroke: "#fbfbf9", "stroke-width": 5 });
  }
  reign(picture, run, name, { left, range, x, top: bottom + LABELS * 22 + 22, write });
}

/**
 * Who led, as a bar.
 * @param {Element} picture @param {Run} run @param {string} name
 * @param {{left: number, range: number[], x: Scale, top: number, write: (x: number, y: number, text: string, more?: object) => SVGElement}} how
 */
function reign(picture, run, name, { range, x, top, write }) {
  const steps = [...[run.machines, run.partitions[name].beliefs].flatMap(all => Object.values(all).flat().map(s => s[0])), ...run.partitions[name].registration.map(r => r[0]), ...run.cuts.map(c => c[0])];
  const turns = [...new Set([range[0], ...steps.filter(t => t > range[0] && t < range[1])])].sort((a, b) => a - b);
  /** @type {{t: number, who: string, first: number}[]} */
  const pieces = [];
  for (const t of turns) {
    const now = truth(run, name, t + 1e-6), who = now.leaders.join(" and ");
    if (!pieces.length || pieces[pieces.length - 1].who !== who) pieces.push({ t, who, first: now.leaders[0] || 0 });
  }
  pieces.forEach(({ t, who, first }, i) => {
    const a = x(t), b = x(i + 1 < pieces.length ? pieces[i + 1].t : range[1]), text = who ? `leader${who.includes(" ") ? "s" : ""} ${who}` : "no active leader";
    svg(picture, "rect", { x: a, y: top, width: Math.max(0.5, b - a), height: 24, fill: first ? ink(first) : "none", stroke: first ? "none" : INK });
    if (b - a > text.length * 8) write((a + b) / 2, top + 17, text, { "text-anchor": "middle", "font-weight": 700, "font-size": 14, fill: first ? ([1, 4, 6].includes((first - 1) % 6 + 1) ? "#fff" : "#111") : INK });
  });
}

/**
 * The poster in the page, with a button that saves it.
 * @param {HTMLDialogElement} box @param {Run[]} runs @param {() => string} named the file's name
 */
export function showPoster(box, runs, named) {
  box.textContent = "";
  const bar = make(box, "p", "bar-of-buttons"), save = make(bar, "button", "main", "save as SVG"), close = make(bar, "button", "", "close"), picture = poster(runs);
  make(box, "div", "sheet-of-paper").appendChild(picture);
  close.onclick = () => box.close();
  save.onclick = () => {
    const link = make(box, "a");
    link.href = URL.createObjectURL(new Blob([picture.outerHTML], { type: "image/svg+xml" }));
    link.download = named() + ".svg";
    link.click();
    link.remove();
  };
  if (!box.open) box.showModal();
}
