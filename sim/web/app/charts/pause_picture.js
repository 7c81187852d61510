// Draws when each partition is not consumed, for each run and group. It matches `kafkasim plot --plot ownership`.
import { fontScale, make, svg } from "../common/dom.js";
import { maxOf, sum } from "../model/state.js";
import { formatMoment, keepUnitsAttached } from "../model/text.js";
import { timelineEntries } from "../model/timeline_entries.js";
import { timeTicks } from "./frame.js";
import { addImage, addLegend, labelWidth, shortened } from "./picture_parts.js";

/** @typedef {import("../model/timeline_entries.js").TimelineEntry} TimelineEntry */
/** @typedef {{run: Run, chart: PauseChart, titles: string[], entries: TimelineEntry[]}} PauseBlock */

const MAX_BLOCKS = 8;
/** A picture that is narrower than MIN_WIDE_PICTURE has the figures above each block. */
const MIN_WIDE_PICTURE = 760, FIGURES_WIDTH = 150, SUM_WIDTH = 215, LONGEST_SUM = 90, LONGEST_NAME = 120;
const ROW_HEIGHT = 20, MAX_FULL_ROWS = 12, LOWEST_LABELLED = 13, NARROWEST = 2.5, PAD = 5;
const LANE_HEIGHT = 22, MAX_LANES = 4;

/**
 * The groups with the largest sums, in the order of the runs.
 * @param {Run[]} runs @returns {PauseBlock[]}
 */
export function pauseBlocks(runs) {
  const groups = new Set(runs.flatMap(run => run.drawings?.pauses.map(chart => chart.group) ?? []));
  const candidates = runs.flatMap(run => (run.drawings?.pauses ?? []).map(chart => ({
    run, chart, entries: timelineEntries(run),
    titles: runs.length === 1 ? [chart.group] : groups.size > 1 ? [run.label, chart.group] : [run.label],
  })));
  const worst = candidates.slice().sort((a, b) => b.chart.sum_s - a.chart.sum_s).slice(0, MAX_BLOCKS);
  return candidates.filter(block => worst.includes(block));
}

/**
 * From the last timeline entry before the first pause to the end of the last pause, with a margin.
 * @param {PauseBlock[]} blocks
 */
function pauseRange(blocks) {
  const first = Math.min(...blocks.flatMap(({ chart: { first_s: begin }, entries }) =>
    begin === null ? [] : [entries.filter(entry => entry.start <= begin + 1e-3).pop()?.start ?? begin]));
  const last = maxOf(blocks.map(block => block.chart.last_s ?? 0)), margin = Math.max(0.12 * (last - first), 0.05);
  return [Math.max(0, first - margin), Math.min(last + margin, maxOf([last, ...blocks.map(block => block.run.end)]))];
}

/**
 * Draws timeline entries in lanes. An entry whose label has no space keeps its mark.
 * @param {HTMLElement} parent @param {TimelineEntry[]} entries @param {Scale} x @param {number} end of the run
 */
function drawEntries(parent, entries, x, end) {
  if (!entries.length) return;
  const width = x.range()[1], free = Array(MAX_LANES).fill(-Infinity);
  const placed = entries.map(entry => {
    const at = x(entry.start), fitsAfter = at + PAD + labelWidth(entry.label) <= width || at < width / 2;
    const text = shortened(entry.label, (fitsAfter ? width - at : at) - PAD), length = labelWidth(text);
    const left = fitsAfter ? at + PAD : at - PAD - length, lane = free.findIndex(edge => edge <= Math.min(at, left));
    if (lane >= 0) free[lane] = Math.max(left + length + PAD, x(entry.end));
    return { entry, at, left, text, lane };
  });
  const hasUnnamed = placed.some(({ lane }) => lane < 0);
  const lanes = hasUnnamed ? MAX_LANES + 1 : 1 + maxOf(placed.map(({ lane }) => lane));
  const label = entries.map(entry => `${formatMoment(entry.start, end)}: ${entry.label}`).join(". ");
  const image = addImage(parent, width, lanes * LANE_HEIGHT, label);
  for (const { entry, at, left, text, lane } of placed) {
    const y = (lane < 0 ? MAX_LANES : lane) * LANE_HEIGHT, mark = svg(image, "g", { class: "pause-entry" });
    svg(mark, "title", {}, entry.label);
    svg(mark, "rect", { x: at, y: y + 16, width: x(entry.end) - at, height: 3 });
    if (entry.start >= x.domain()[0]) svg(mark, "line", { x1: at, x2: at, y1: y + 1, y2: y + 19 });
    if (lane >= 0) svg(mark, "text", { x: left, y: y + 13 }, text);
  }
}

/**
 * Names each owner in its first period without a pause that has space for the name.
 * @param {Element} image @param {PauseRow} row @param {Scale} x @param {number} end @param {number} y of the text
 */
function drawOwners(image, { owners, pauses, busy = [] }, x, end, y) {
  const covered = [...pauses, ...busy].filter(period => period[1] >= x.domain()[0]).sort((a, b) => a[0] - b[0]);
  let named = "";
  owners.forEach(([since, member], i) => {
    const until = x(owners[i + 1]?.[0] ?? end), length = labelWidth(member) + 1.5 * PAD;
    let left = x(since);
    for (const [from, to] of covered) {
      if (x(from) < left + length) left = Math.max(left, x(to), x(from) + NARROWEST);
    }
    if (left + length > until || member === named) return;
    svg(image, "text", { x: left + PAD, y, class: named ? "pause-owner is-new" : "pause-owner" }, member);
    named = member;
  });
}

/**
 * Each pause is visible, however short it is.
 * @param {Element} image @param {PauseRow} row @param {Scale} x
 * @param {{top: number, height: number, end: number}} place `end` is the end of the run.
 */
function drawRow(image, row, x, { top, height, end }) {
  const [first, last] = x.domain(), gap = height > 5 ? 1 : 0, y = top + height / 2 + 4.5;
  const hasLabels = height >= LOWEST_LABELLED;
  const drawPeriod = (/** @type {PausePeriod} */ [from, to, length, wait], /** @type {string} */ style) => {
    if (to < first || from > last) return;
    const left = Math.min(x(from), x(last) - NARROWEST), width = Math.max(NARROWEST, x(to) - left);
    const period = svg(image, "g", { class: style }), full = wait ? `${length}, ${wait}` : length;
    svg(period, "rect", { x: left, y: top + gap, width, height: height - 2 * gap });
    if (!length) return;
    svg(period, "title", {}, `${row.name}: ${full}`);
    const text = hasLabels && width > 3 * PAD && [full, length].find(own => labelWidth(own) + PAD <= width);
    if (text) svg(period, "text", { x: left + width / 2, y, class: "middle" }, text);
  };
  drawPeriod([row.owners[0]?.[0] ?? 0, end, "", ""], "is-consumed");
  for (const period of row.busy ?? []) drawPeriod(period, "is-busy");
  for (const period of row.pauses) drawPeriod(period, "is-paused");
  if (!hasLabels) return;
  svg(image, "text", { x: x(first) - 6, y, class: "lane" }, shortened(row.name, x(first) - 6));
  drawOwners(image, row, x, end, y);
}

/**
 * The rows as text for screen readers.
 * @param {PauseBlock} block
 */
function describeBlock({ chart, titles, run }) {
  const rows = chart.rows.filter(row => row.pauses.length).slice(0, MAX_FULL_ROWS).map(({ name, pauses }) => {
    const texts = pauses.slice(0, 3).map(([from, , length]) => `${length} from ${formatMoment(from, run.end)}`);
    return `${name}: ${texts.join(", ")}${pauses.length > texts.length ? " and more" : ""}`;
  });
  return [`${titles.join(", ")}: ${chart.count}`, ...rows].join(". ");
}

/** @param {HTMLElement} parent @param {PauseBlock} block @param {Scale} x */
function drawRows(parent, block, x) {
  const { rows } = block.chart, [first, last] = x.domain(), partitions = sum(rows.map(row => row.partitions));
  const total = ROW_HEIGHT * Math.min(MAX_FULL_ROWS, partitions, 1.6 * rows.length);
  const image = addImage(parent, x(last), total, describeBlock(block));
  let top = 0;
  for (const row of rows) {
    const height = total * row.partitions / partitions;
    drawRow(svg(image, "g", { class: "pause-row" }), row, x, { top, height, end: block.run.end });
    top += height;
  }
  for (const { start } of block.entries.filter(entry => entry.start >= first && entry.start <= last)) {
    svg(image, "line", { x1: x(start), x2: x(start), y2: total, class: "pause-cause" });
  }
}

/** @param {HTMLElement} parent @param {Scale} x @param {number} end of the longest run */
function drawAxis(parent, x, end) {
  const [left, right] = x.range(), [first, last] = x.domain();
  const image = addImage(parent, right, 22, `Time from ${formatMoment(first, end)} to ${formatMoment(last, end)}`);
  svg(image, "line", { x1: left, x2: right, class: "pause-axis" });
  for (const { t, text } of timeTicks([first, last], end, Math.max(3, (right - left) / 110))) {
    svg(image, "line", { x1: x(t), x2: x(t), y2: 4, class: "pause-axis" });
    svg(image, "text", { x: Math.min(x(t), right - labelWidth(text) / 2), y: 17, class: "tick" }, text);
  }
}

/**
 * Appends a line of the picture: the figures, the part with the time axis, and the sum.
 * @param {HTMLElement} root @param {string} style
 */
function addLine(root, style) {
  const line = make(root, "div", "pause-line " + style);
  return ["pause-figures", "pause-plot", "pause-sum"].map(name => make(line, "div", name));
}

/**
 * The timeline entries that all runs have are drawn once. The others are above their own blocks.
 * @param {HTMLElement} root @param {PauseBlock[]} blocks At least one has a pause. @param {number} space
 */
export function drawPausePicture(root, blocks, space) {
  const [first, last] = pauseRange(blocks), isWide = space >= MIN_WIDE_PICTURE, unit = fontScale();
  const rows = blocks.flatMap(block => block.chart.rows), end = maxOf(blocks.map(block => block.run.end));
  const left = Math.min(LONGEST_NAME, maxOf(rows.map(row => labelWidth(row.name)))) + 7;
  const width = isWide ? space - FIGURES_WIDTH - SUM_WIDTH : space;
  const x = d3.scaleLinear().domain([first, last]).range([left, width]).clamp(true);
  const isVisible = (/** @type {TimelineEntry} */ entry) => entry.start <= last && entry.end >= first;
  const matches = (/** @type {TimelineEntry} */ a) => (/** @type {TimelineEntry} */ b) =>
    a.label === b.label && Math.abs(x(a.start) - x(b.start)) < 3 && Math.abs(x(a.end) - x(b.end)) < 3;
  const shared = blocks[0].entries.filter(isVisible)
    .filter(entry => blocks.every(block => block.entries.some(matches(entry))));
  const picture = make(root, "div", isWide ? "pauses-wide" : "pauses-narrow");
  picture.style.setProperty("--columns", `${FIGURES_WIDTH * unit}px ${width * unit}px 1fr`);
  const [, causes, sumTitle] = addLine(picture, "pause-head");
  drawEntries(causes, shared, x, end);
  make(sumTitle, "b", "", "Partition pauses, sum");
  const largest = maxOf(blocks.map(block => block.chart.sum_s));
  for (const block of blocks) {
    const { chart, titles, entries } = block, [figures, plot, total] = addLine(picture, "pause-block");
    for (const title of titles) make(figures, "b", "", title);
    for (const text of [chart.count, chart.longest]) make(figures, "span", "", keepUnitsAttached(text));
    for (const text of [chart.pauses ? chart.partitions : "", ...chart.costs, chart.note].filter(Boolean))
      make(figures, "small", "", keepUnitsAttached(text));
    drawEntries(plot, entries.filter(entry => isVisible(entry) && !shared.some(matches(entry))), x, end);
    drawRows(plot, block, x);
    make(total, "span", isWide ? "unseen" : "", "sum");
    make(total, "i").style.width = `${LONGEST_SUM * unit * (largest && chart.sum_s / largest)}px`;
    make(total, "b", "", keepUnitsAttached(chart.sum));
  }
  drawAxis(addLine(picture, "pause-foot")[1], x, end);
  const legend = [["assigned to member C1, C2, ...", "area is-consumed"], ["paused", "area is-paused"]];
  if (picture.querySelector(".is-busy"))
    legend.push(["its owner is in a rebalance listener", "area is-busy"]);
  addLegend(root, legend);
}
