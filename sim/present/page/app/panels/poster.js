// Exports a picture for a slide: the log of one partition in each run, with its key events. The SVG is self-contained.
import { make, svg } from "../common/dom.js";
import { firstRunIndex } from "./headline.js";
import { rebalances } from "../charts/lanes.js";
import { DELETED_EPOCH, valueAt, totalCount, maxLatency, maxOf, consumes, mostEventfulPartitions, leadership, highWatermark } from "../model/state.js";
import { formatCount, joinWithAnd, formatDuration } from "../model/text.js";

const BROKER_COLOURS = ["#1d4e9e", "#2a9d8f", "#a583c9", "#583357", "#8cb063", "#1a3218"], TEXT_COLOUR = "#1c2126", MUTED_COLOUR = "#5b6570", LOST_COLOUR = "#c8321f", GOOD_COLOUR = "#20745f";
const COLUMN_WIDTH = 430, SINGLE_COLUMN_WIDTH = 900, CHART_HEIGHT = 350, TOP = 128, GAP = 26, MAX_LABELS = 5;
/** @type {Record<string, string>} By metric or kind of problem. The others keep their names. */
const SHORT_NAMES = { not_taken: "not sent", twice: "duplicated", unfounded: "from aborted input", before_start: "never read", deleted_before_start: "never read",
  max_latency: "latency", max_end_to_end: "end-to-end", median_end_to_end: "median end-to-end", processed_out_of_order: "out of order", controller: "without controller" };
/** @param {number} b */
const colourOf = b => BROKER_COLOURS[(b + BROKER_COLOURS.length - 1) % BROKER_COLOURS.length];

/**
 * The most important events of a partition and its brokers, with short labels.
 * @param {Run} run @param {string} name @returns {{t: number, text: string}[]}
 */
function keyEvents(run, name) {
  const partition = run.partitions[name], found = [];
  for (const f of run.faults) found.push({ t: f.start, text: f.label, priority: 2 });
  partition.registration.forEach(([t, leader, epoch, isr, replicas = partition.replicas], i) => {
    if (epoch === DELETED_EPOCH) {
      found.push({ t, text: "topic deleted", priority: 3 });
      return;
    }
    const before = i ? partition.registration[i - 1][1] : leader, fullIsr = isr.length === replicas.length;  // an election with a full ISR only restores the preferred leader
    if (leader !== before && t > 0 && !fullIsr) found.push({ t, text: leader >= 0 ? `broker ${leader} elected` : "partition offline", priority: 3 });
  });
  for (const c of partition.cuts) found.push({ t: c.t, text: `broker ${c.broker} ${c.lost ? "loses" : "truncates"} ${formatCount(c.to - c.from)} records`, priority: 3 });
  for (const [groupName, group] of Object.entries(run.groups))
    for (const {begin} of consumes(group, name) ? rebalances(run, groupName) : [])
      if (run.faults.some(f => f.start <= begin))
        found.push({t: begin, text: `group ${groupName} rebalances`, priority: 1});
  const chosen = found.sort((a, b) => b.priority - a.priority || a.t - b.t).slice(0, MAX_LABELS).sort((a, b) => a.t - b.t);
  return chosen.filter((e, i) => !chosen.slice(0, i).some(o => o.text === e.text));
}

/**
 * The time range of a poster: from shortly before the first event until shortly after the recovery.
 * @param {Run[]} runs @param {string} name
 */
function timeRange(runs, name) {
  const times = runs.flatMap(r => r.partitions[name] ? keyEvents(r, name).map(e => e.t) : []).concat(runs.flatMap(r => r.faults.map(f => f.end || 0)).filter(t => t > 0));
  if (!times.length) return [0, maxOf(runs.map(r => r.end))];
  const from = Math.min(...times), open = runs.some(r => r.faults.some(f => f.end === null)), last = runs.flatMap(r => r.story.filter(l => !l.lesser).map(l => l.t));
  const to = Math.max(...times, ...(open ? last : [])), pad = Math.max((to - from) / 6, 0.2);
  return [Math.max(0, from - pad), Math.min(maxOf(runs.map(r => r.end)), to + pad)];
}

/**
 * The worst problem of a run, in two or three words. If one of the runs loses records, all of them state their losses.
 * @param {Run[]} runs @param {Run} run
 */
function shortOutcome(runs, run) {
  const lost = totalCount(run, "lost"), worst = run.problems?.[0];
  if (!worst?.rank || runs.some(r => totalCount(r, "lost"))) return { bad: lost > 0, text: `${lost ? formatCount(lost) : "none"} lost` };
  const name = SHORT_NAMES[worst.metric || worst.harm] ?? (worst.metric || worst.harm).replace(/_/g, " ");
  return { bad: true, text: `${(worst.timed ? formatDuration : formatCount)(worst.total)} ${name}` };
}

/** @param {Run[]} runs @returns {SVGElement} */
export function drawPoster(runs) {
  const shown = runs.slice(0, 4), worstRun = shown[firstRunIndex(shown)];
  const name = mostEventfulPartitions(worstRun, 1)[0], columnWidth = shown.length > 1 ? COLUMN_WIDTH : SINGLE_COLUMN_WIDTH, width = shown.length * (columnWidth + GAP) + GAP, height = TOP + CHART_HEIGHT + MAX_LABELS * 22 + 90;
  const image = svg(document.createElement("div"), "svg", { xmlns: "http://www.w3.org/2000/svg", viewBox: `0 0 ${width} ${height}`, width, height, "font-family": "system-ui, 'Noto Sans', 'DejaVu Sans', sans-serif", "font-size": 15 });
  svg(image, "rect", { width, height, fill: "#fbfbf9" });
  const write = (/** @type {number} */ x, /** @type {number} */ y, /** @type {string} */ text, attributes = {}) => svg(image, "text", { x, y, fill: TEXT_COLOUR, ...attributes }, text);
  write(GAP, 44, worstRun.scenario[0].toUpperCase() + worstRun.scenario.slice(1), { "font-size": Math.min(28, Math.floor(width / worstRun.scenario.length / 0.68)), "font-weight": 700 });
  if (!name) return image;
  const brokers = worstRun.partitions[name].replicas;
  const showConsumers = !shown.some(r => totalCount(r, "lost"));  // consumer positions would distract from a loss
  write(GAP, 70, `The log of ${name} on broker${brokers.length > 1 ? "s" : ""} ${joinWithAnd(brokers)}. Adjacent lines: same log end offset. ${showConsumers ? "Grey: unread." : "Red: acknowledged but lost."}`,
    { fill: MUTED_COLOUR });
  const range = timeRange(shown, name), ends = (/** @type {number} */ t) => shown.flatMap(r => r.partitions[name] ? brokers.map(b => valueAt(r.partitions[name].end[b], t)) : []);
  const low = Math.min(...ends(range[0])), high = Math.max(low + 1, ...ends(range[1]), ...ends((range[0] + range[1]) / 2));
  shown.forEach((run, i) => drawColumn(image, run, name, { left: GAP + i * (columnWidth + GAP), columnWidth, range, values: [low, high], showConsumers, write, outcome: shortOutcome(shown, run) }));
  return image;
}

/**
 * @param {Element} image @param {Run} run @param {string} name
 * @param {{left: number, columnWidth: number, range: number[], values: number[], showConsumers: boolean, outcome: {bad: boolean, text: string}, write: (x: number, y: number, text: string, more?: object) => SVGElement}} layout
 */
function drawColumn(image, run, name, { left, columnWidth, range, values, showConsumers, write, outcome }) {
  const partition = run.partitions[name], head = write(left, TOP - 18, run.label ? run.label + "  " : "", { "font-size": 19, "font-weight": 700 });
  svg(head, "tspan", { fill: outcome.bad ? LOST_COLOUR : GOOD_COLOUR, "font-size": 25 }, outcome.text);
  svg(head, "tspan", { "font-weight": 400, fill: MUTED_COLOUR, "font-size": 14 }, `  max latency ${formatDuration(maxLatency(run))}`);
  if (!partition) return;
  const x = d3.scaleLinear().domain(range).range([left, left + columnWidth]), y = d3.scaleLinear().domain(values).range([TOP + CHART_HEIGHT - 16, TOP + 8]).clamp(true);
  const bottom = TOP + CHART_HEIGHT, times = Array.from({ length: 401 }, (_, i) => range[0] + i / 400 * (range[1] - range[0]));
  const line = (/** @type {[number, number][]} */ points) => d3.line()(points) || "";
  for (const loss of run.lost.filter(l => l.partition === name && l.broker !== null)) {
    const truncation = partition.cuts.find(c => c.broker === loss.broker && c.t >= loss.since && c.from <= loss.from), stop = truncation ? truncation.t : range[1];
    const storedTimes = times.filter(t => t >= loss.since && t < stop);
    if (!storedTimes.length) continue;
    /** @type {[number, number][]} */
    const top = storedTimes.map(t => [x(t), y(Math.min(loss.from + loss.records, valueAt(partition.end[/** @type {number} */ (loss.broker)], t)))]);
    svg(image, "path", { d: line([[x(storedTimes[0]), y(loss.from)], ...top, [x(stop), y(loss.from)]]) + "Z", fill: LOST_COLOUR, opacity: 0.85 });
  }
  if (showConsumers) for (const group of Object.values(run.groups).filter(g => (g.position[name] || []).length)) {
    const known = times.filter(t => t >= group.position[name][0]);
    /** @type {(value: (t: number) => number) => [number, number][]} */
    const points = value => known.map(t => [x(t), y(value(t))]);
    const positions = points(t => valueAt(group.position[name], t));
    svg(image, "path", { d: line([...points(t => highWatermark(partition, t)), ...positions.slice().reverse()]) + "Z", fill: MUTED_COLOUR, opacity: 0.16 });
    svg(image, "path", { d: line(positions), stroke: TEXT_COLOUR, "stroke-width": 1.6, "stroke-dasharray": "2 4", fill: "none" });
  }
  partition.replicas.forEach((b, i) => svg(image, "path", { d: line(times.map(t => [x(t), y(valueAt(partition.end[b], t)) + (i - (partition.replicas.length - 1) / 2) * 4])), stroke: colourOf(b), "stroke-width": 4, fill: "none", "stroke-linejoin": "round" }));
  // The latest event has the top label. A line then crosses a label only if that label does not fit on the right.
  const labels = keyEvents(run, name).reverse().map(({ t, text }, i) => ({ labelX: x(t), base: bottom + 16 + i * 22, text: `${formatDuration(t)}  ${text}`,
    from: y(Math.min(...partition.replicas.map(b => valueAt(partition.end[b], t)))) + 10 }));
  for (const { labelX, base, from } of labels)
    svg(image, "line", { x1: labelX, x2: labelX, y1: Math.min(bottom, from), y2: base - 12, stroke: MUTED_COLOUR, "stroke-dasharray": "2 3" });
  for (const { labelX, base, text } of labels) {
    const right = labelX + text.length * 7.4 > left + columnWidth;
    write(labelX + (right ? 4 : -4), base, text, { "text-anchor": right ? "end" : "start", "font-size": 14, "paint-order": "stroke", stroke: "#fbfbf9", "stroke-width": 5 });
  }
  drawLeaderBar(image, run, name, { left, range, x, top: bottom + MAX_LABELS * 22 + 22, write });
}

/**
 * Draws the actual leaders over time as a bar.
 * @param {Element} image @param {Run} run @param {string} name
 * @param {{left: number, range: number[], x: Scale, top: number, write: (x: number, y: number, text: string, more?: object) => SVGElement}} layout
 */
function drawLeaderBar(image, run, name, { range, x, top, write }) {
  const steps = [...[run.machines, run.partitions[name].beliefs].flatMap(stepsByMachine => Object.values(stepsByMachine).flat().map(s => s[0])), ...run.partitions[name].registration.map(r => r[0]), ...run.cuts.map(c => c[0])];
  const changeTimes = [...new Set([range[0], ...steps.filter(t => t > range[0] && t < range[1])])].sort((a, b) => a - b);
  /** @type {{t: number, leaders: string, first: number}[]} */
  const periods = [];
  for (const t of changeTimes) {
    const now = leadership(run, name, t + 1e-6), leaders = now.leaders.join(" and ");
    if (!periods.length || periods[periods.length - 1].leaders !== leaders) periods.push({ t, leaders, first: now.leaders[0] ?? -1 });
  }
  periods.forEach(({ t, leaders, first }, i) => {
    const a = x(t), b = x(i + 1 < periods.length ? periods[i + 1].t : range[1]), text = leaders ? `leader${leaders.includes(" ") ? "s" : ""} ${leaders}` : "no active leader";
    svg(image, "rect", { x: a, y: top, width: Math.max(0.5, b - a), height: 24, fill: first >= 0 ? colourOf(first) : "none", stroke: first >= 0 ? "none" : TEXT_COLOUR });
    if (b - a > text.length * 8) write((a + b) / 2, top + 17, text, { "text-anchor": "middle", "font-weight": 700, "font-size": 14, fill: first >= 0 ? ([1, 4, 6].includes((first + 5) % 6 + 1) ? "#fff" : "#111") : TEXT_COLOUR });
  });
}

/**
 * Shows the poster in a dialog, with a button that saves it.
 * @param {HTMLDialogElement} dialog @param {Run[]} runs @param {() => string} fileName
 */
export function showPoster(dialog, runs, fileName) {
  dialog.textContent = "";
  const bar = make(dialog, "p", "bar-of-buttons"), save = make(bar, "button", "main", "save as SVG"), close = make(bar, "button", "", "close"), image = drawPoster(runs);
  make(dialog, "div", "sheet-of-paper").appendChild(image);
  close.onclick = () => dialog.close();
  save.onclick = () => {
    const link = make(dialog, "a");
    link.href = URL.createObjectURL(new Blob([image.outerHTML], { type: "image/svg+xml" }));
    link.download = fileName() + ".svg";
    link.click();
    link.remove();
  };
  if (!dialog.open) dialog.showModal();
}
