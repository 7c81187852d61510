// The parts that all charts over time share: the time scale, the figure with its title, the time axis and the grid.
import { make, svg } from "../common/dom.js";
import { formatTime } from "../model/text.js";

/**
 * @typedef {object} Frame
 * @property {Run} run
 * @property {Run[]} runs All runs of the report. They share their scales.
 * @property {HTMLElement} root
 * @property {Scale} x Maps a time to SVG user units.
 * @property {number[]} range The visible time range.
 * @property {number} width The width in user units.
 * @property {number} unit The size of one user unit in pixels.
 */
export const LEFT = 74;
export const RIGHT = 8;

/**
 * Appends a chart and shades the periods of faults in it. The title "" omits the title and the shading. The title " "
 * places the chart close to the previous one. `label` is the text for screen readers.
 * @param {Frame} frame @param {string} title @param {number} height @param {string} [label]
 */
export function addChart(frame, title, height, label) {
  const { run, root, x, range, width, unit } = frame, node = make(root, "figure", title === " " ? "close" : "");
  if (title.trim()) make(node, "figcaption", "", title);
  const chart = svg(node, "svg", { width: width * unit, height: height * unit, viewBox: `0 0 ${width} ${height}`, role: "img", "aria-label": label || title });
  if (title) for (const fault of run.faults) {
    const from = x(Math.max(range[0], fault.start)), to = x(Math.min(range[1], fault.end === null ? run.end : fault.end));
    if (to > from) svg(chart, "rect", { x: from, y: 0, width: to - from, height, class: "struck" });
  }
  return chart;
}

/**
 * Appends an entry to a legend. An entry without a style is a note.
 * @param {HTMLElement} legend @param {string} style CSS classes of a curve, an area or dots @param {string} text
 */
export function addLegendEntry(legend, style, text) {
  const entry = make(legend, "span");
  const d = style.startsWith("area") ? "M6,0H18V10H6Z" : style.startsWith("dots") ? "M12,5H12" : "M0,5H18";
  if (style) svg(svg(entry, "svg", { width: 18, height: 10, "aria-hidden": "true" }), "path", { d, class: style });
  entry.append(text + " ");
}

/** The distances between the ticks of a long run, in seconds. */
const LONG_TICKS = [60, 120, 300, 600, 900, 1800, 3600, 7200, 14400, 21600, 43200, 86400, 604800];

/**
 * About `count` ticks of a time axis.
 * @param {number[]} range @param {number} end of the run @param {number} count
 */
export function timeTicks([from, to], end, count) {
  const step = end >= 600 && to - from >= 180 && LONG_TICKS.find(seconds => seconds >= (to - from) / count);
  if (!step) {
    return d3.scaleLinear().domain([from, to]).ticks(count)
      .map(t => ({ t, text: end >= 600 ? formatTime(t, end, to - from < 10 ? 1 : 0) : `${t} s` }));
  }
  const first = Math.ceil(from / step);
  return Array.from({ length: Math.floor(to / step) - first + 1 }, (_, i) => (first + i) * step)
    .map(t => ({ t, text: step < 3600 ? `${t / 60} min` : `${t / 3600} h` }));
}

/** @param {Frame} frame @param {Element} chart @param {number} y */
export function drawTimeAxis({ range, run, x, width }, chart, y) {
  for (const { t: tick, text } of timeTicks(range, run.end, Math.max(3, width / 110))) {
    const last = x(tick) + 3.8 * text.length > width;  // a centred label would widen the page
    svg(chart, "text", { x: last ? width : x(tick), y: y + 14, class: last ? "tick last" : "tick" }, text);
  }
}

/**
 * Draws horizontal grid lines with their values.
 * @param {Frame} frame @param {Element} chart @param {Scale} y @param {number[]} ticks @param {(v: number) => string} format
 */
export function drawGrid(frame, chart, y, ticks, format) {
  for (const tick of ticks) {
    svg(chart, "line", { x1: LEFT, x2: frame.width - RIGHT, y1: y(tick), y2: y(tick), class: "grid" });
    svg(chart, "text", { x: LEFT - 6, y: y(tick) + 4, class: "lane" }, format(tick));
  }
}
