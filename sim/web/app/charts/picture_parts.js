// The parts that the pictures of the order and of the pauses share. Lengths are in user units, see fontScale().
import { fontScale, make, svg } from "../common/dom.js";
import { addLegendEntry } from "./frame.js";

/** The size of the labels, as in charts.css. */
export const LABEL_SIZE = 12.8;
const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));

/** @param {string} text */
export function labelWidth(text) {
  ruler.font = `${LABEL_SIZE}px ${getComputedStyle(document.documentElement).fontFamily}`;
  return ruler.measureText(text).width;
}

/**
 * Replaces the middle of a label that is too long.
 * @param {string} text @param {number} width
 */
export function shortened(text, width) {
  const characters = [...text];
  let result = text;
  for (let kept = Math.min(120, characters.length - 1); kept > 1 && labelWidth(result) > width; --kept) {
    result = [...characters.slice(0, kept >> 1), "…", ...characters.slice(-Math.ceil(kept / 2))].join("");
  }
  return result;
}

/**
 * Appends an image. `label` is the text for screen readers.
 * @param {Element} parent @param {number} width @param {number} height @param {string} label
 */
export function addImage(parent, width, height, label) {
  const unit = fontScale(), size = { width: width * unit, height: height * unit, viewBox: `0 0 ${width} ${height}` };
  return svg(parent, "svg", { ...size, role: "img", "aria-label": label });
}

/** @param {Element} parent @param {Iterable<string[]>} entries [text, style] */
export function addLegend(parent, entries) {
  const legend = make(parent, "p", "legend");
  for (const [text, style] of entries) addLegendEntry(legend, style, text);
}
