// What all pictures over time share: one scale of time, frames with a title, an axis below.
import { make, svg } from "../common/dom.js";
import { stamp } from "../model/text.js";

/**
 * @typedef {object} Frame
 * @property {Run} run @property {Run[]} runs all of the page: scales are common to them
 * @property {HTMLElement} root @property {Scale} x time to user units @property {number[]} range the span of time in view
 * @property {number} width in user units @property {number} unit size of one in pixels
 */
export const LEFT = 74;
export const RIGHT = 8;

/** @param {Frame} frame @param {string} title "": none; " ": close to the one above @param {number} height @param {string} [label] for who cannot see it */
export function figure(frame, title, height, label) {
  const { run, root, x, range, width, unit } = frame, node = make(root, "figure", title === " " ? "close" : "");
  if (title.trim()) make(node, "figcaption", "", title);
  const picture = svg(node, "svg", { width: width * unit, height: height * unit, viewBox: `0 0 ${width} ${height}`, role: "img", "aria-label": label || title });
  if (title) for (const fault of run.faults) {
    const from = x(Math.max(range[0], fault.start)), to = x(Math.min(range[1], fault.end === null ? run.end : fault.end));
    if (to > from) svg(picture, "rect", { x: from, y: 0, width: to - from, height, class: "struck" });
  }
  return picture;
}

/** @param {Frame} frame @param {Element} picture @param {number} y */
export function axis(frame, picture, y) {
  const { range: [from, to], run, x, width } = frame, places = Math.max(3, width / 110), step = [60, 120, 300, 600, 900, 1800, 3600, 7200, 14400, 21600, 43200, 86400, 604800].find(s => s >= (to - from) / places);
  const minutes = run.end >= 600 && to - from >= 180 && step, first = minutes ? Math.ceil(from / minutes) : 0;
  const ticks = minutes ? Array.from({ length: Math.floor(to / minutes) - first + 1 }, (_, i) => (first + i) * minutes) : x.ticks(places);
  const name = (/** @type {number} */ tick) => minutes ? (minutes < 3600 ? `${tick / 60} min` : `${tick / 3600} h`) : run.end >= 600 ? stamp(tick, run.end, to - from < 10 ? 1 : 0) : `${tick} s`;
  for (const tick of ticks) {
    const text = name(tick), last = x(tick) + 3.8 * text.length > width;  // it would make the page wider
    svg(picture, "text", { x: last ? width : x(tick), y: y + 14, class: last ? "tick last" : "tick" }, text);
  }
}

/**
 * Lines across, with their values.
 * @param {Frame} frame @param {Element} picture @param {Scale} y @param {number[]} ticks @param {(v: number) => string} format
 */
export function grid(frame, picture, y, ticks, format) {
  for (const tick of ticks) {
    svg(picture, "line", { x1: LEFT, x2: frame.width - RIGHT, y1: y(tick), y2: y(tick), class: "grid" });
    svg(picture, "text", { x: LEFT - 6, y: y(tick) + 4, class: "lane" }, format(tick));
  }
}
