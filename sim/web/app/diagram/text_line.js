// Draws one line of text in a given width. All text of the diagram is drawn here, so that none leaves its place.
import { sum } from "../model/state.js";
import { formatCount } from "../model/text.js";
import { paint } from "./pen.js";

export const FONT = '"Helvetica Neue", "Nimbus Sans", Arial, "Liberation Sans", sans-serif';
/** No text is smaller, and the diagram is never scaled down. */
export const MIN_SIZE = 13;
const SIZE = 15, PILL_SIZE = 13.5;
const GAP = 7, PILL_PADDING = 8, TIMER_WIDTH = 22, PIE_RADIUS = 7.4;
/** A line shrinks to this factor, then uses its short texts, and then cuts a text. */
const MIN_SCALE = 0.68;
const RULER_SIZE = 100, MAX_CACHED_WIDTHS = 5000;
const MAX_EXACT_COUNT = 9999999;

const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
/** @type {Map<string, number>} */
const widths = new Map();

/** @param {string} text @param {number} size */
export function textWidth(text, size, bold = false) {
  const key = `${bold} ${text}`;
  if (!widths.has(key)) {
    if (widths.size > MAX_CACHED_WIDTHS) widths.clear();
    ruler.font = `${bold ? 700 : 400} ${RULER_SIZE}px ${FONT}`;
    widths.set(key, ruler.measureText(text).width / RULER_SIZE);
  }
  return (widths.get(key) || 0) * size;
}

/**
 * A count with three digits, such as 12.3M.
 * @param {number} n
 */
export const roundedCount = n => d3.format(".3~s")(n).replace("G", "B");
/** @param {number} n */
export const countText = n => n > MAX_EXACT_COUNT ? roundedCount(n) : formatCount(n);

/** @param {Span} span @param {number} scale */
const sizeOf = (span, scale) => Math.max(MIN_SIZE, (span.size || (span.pill ? PILL_SIZE : SIZE)) * scale);
/** @param {Span} span */
const isBold = span => Boolean(span.bold || span.pill);
/** @param {Span} span @param {number} scale */
const spanWidth = (span, scale) => textWidth(span.text, sizeOf(span, scale), isBold(span))
  + (span.pill ? 2 * PILL_PADDING * scale : 0) + (span.timer === undefined ? 0 : TIMER_WIDTH);
/** @param {Span[]} spans */
export const lineWidth = (spans, scale = 1) => sum(spans.map(span => spanWidth(span, scale) + GAP)) - GAP;
/** @param {Span} span */
const shortSpan = span => ({ ...span, text: span.short ?? span.text });

/**
 * The width in which no text of these lines is cut.
 * @param {Spans[]} lines
 */
export const leastWidth = lines => 1 + Math.max(0, ...lines.map(line =>
  lineWidth(line.flatMap(span => span ? [shortSpan(span)] : []).filter(span => span.text), MIN_SCALE)));

/**
 * Removes one character. The end stays, because it distinguishes members and partitions.
 * @param {string} text
 */
function shortened(text) {
  const letters = [...text.replace("…", "")];
  const kept = Math.min(3, letters.length >> 1);
  return letters.length < 3 ? "" : `${letters.slice(0, -kept - 1).join("")}…${letters.slice(-kept).join("")}`;
}

/** @param {Spans} wanted @param {number} width */
function fit(wanted, width) {
  const present = wanted.flatMap(span => span ? [{ ...span, full: span.text }] : []);
  const visible = () => present.filter(span => span.text);
  const fits = (/** @type {number} */ factor) => lineWidth(visible(), factor) <= Math.max(0, width);
  for (const span of [...present].reverse()) if (span.short !== undefined && !fits(MIN_SCALE)) span.text = span.short;
  let scale = 1;
  while (scale > MIN_SCALE && !fits(scale)) scale -= 0.02;
  while (!fits(scale)) {
    const longest = present.reduce((a, b) => b.text.length > a.text.length ? b : a);
    longest.text = shortened(longest.text);
  }
  return { spans: visible(), scale };
}

/** @param {Pen} pen @param {Spot} centre @param {number} fraction */
function drawTimer(pen, centre, fraction) {
  const length = Math.PI * PIE_RADIUS;
  pen.circle(centre, 8, "card", { stroke: "warning" });
  pen.circle(centre, PIE_RADIUS / 2, "none", {
    stroke: "amber", "stroke-width": PIE_RADIUS, "stroke-linecap": "butt",
    "stroke-dasharray": `${Math.min(1, fraction) * length} ${length}`, transform: `rotate(-90 ${centre.x} ${centre.y})`,
  });
}

/** @param {Pen} pen @param {Span & {full: string}} span @param {Spot} start @param {number} scale */
function drawSpan(pen, span, { x, y }, scale) {
  const size = sizeOf(span, scale);
  if (span.pill) {
    const h = size + 7;
    pen.rect({ x, y: y - h / 2, w: spanWidth(span, scale), h }, h / 2, span.pill, { stroke: span.outline });
    x += PILL_PADDING * scale;
  }
  if (span.timer !== undefined) {
    // The timeout can answer a quiz. The screen then hides this class.
    pen = pen.group("timer", { class: "spoiler" });
    drawTimer(pen, { x: x + 8, y }, span.timer);
    x += TIMER_WIDTH;
  }
  pen.add("text", {
    x, y: y + 0.35 * size, "font-weight": isBold(span) ? 700 : undefined,
    style: `font-size: ${size}px; fill: ${paint(span.colour || "ink")}`,
    "data-fact": span.fact, "data-full": span.full === span.text ? undefined : span.full,
  }, span.text);
}

/**
 * @param {Pen} pen @param {Spot & {w: number}} place `y` is the middle of the line.
 * @param {Spans} wanted The spans with `right` come last.
 */
export function drawLine(pen, place, wanted, centred = false) {
  const { spans, scale } = fit(wanted, place.w);
  const spare = place.w - lineWidth(spans, scale);
  let x = place.x;
  for (const span of spans) {
    drawSpan(pen, span, { x: x + (centred ? spare / 2 : span.right ? spare : 0), y: place.y }, scale);
    x += spanWidth(span, scale) + GAP;
  }
}

/**
 * The place of a line `down` below the top of an area.
 * @param {Area} area @param {number} down
 */
export const lineIn = (area, down, padding = 8) =>
  ({ x: area.x + padding, y: area.y + down, w: area.w - 2 * padding });

/**
 * Distributes spans over lines in which none is cut.
 * @param {Spans} spans @param {number} width @param {boolean} inFull No span gets its short text.
 * @returns {Spans[]}
 */
export const wrapSpans = (spans, width, inFull) => wrap(spans.flatMap(span => span ? [span] : []),
  span => spanWidth(inFull ? span : shortSpan(span), MIN_SCALE) + GAP, width + GAP);

/**
 * Distributes items over lines of a given width.
 * @template T @param {T[]} items @param {(item: T) => number} widthOf @param {number} width
 */
export function wrap(items, widthOf, width) {
  /** @type {T[][]} */
  const lines = [];
  let used = Infinity;
  for (const item of items) {
    if (used + widthOf(item) > width) {
      lines.push([]);
      used = 0;
    }
    lines[lines.length - 1].push(item);
    used += widthOf(item);
  }
  return lines;
}
