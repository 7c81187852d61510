// Copies a part of the page to an SVG image that needs no style sheet. The image has plain shapes and text, because
// presentation programs do not draw HTML inside SVG.
import { svg } from "../common/dom.js";

const FONT = ["font-family", "font-size", "font-weight", "font-style"];
const INHERITED = [...FONT, "fill", "fill-opacity", "stroke", "stroke-opacity", "stroke-width", "stroke-dasharray",
  "stroke-linecap", "stroke-linejoin", "paint-order", "text-anchor", "dominant-baseline", "marker-start", "marker-end",
  "visibility"];
const TRANSPARENT = "rgba(0, 0, 0, 0)";
/** The baseline's position within the height of a line of text. */
const BASELINE = 0.8;
/** XML does not allow most control characters. */
const xmlText = (/** @type {string} */ text) => text.replace(/\p{Cc}/gu, " ");

/**
 * Copies an SVG element, with its computed style as attributes.
 * @param {Element} parent @param {Element} source @param {CSSStyleDeclaration} [inherited]
 */
function copyShape(parent, source, inherited) {
  const style = getComputedStyle(source);
  const copy = svg(parent, source.tagName);
  for (const { name, value } of source.attributes) {
    const isDropped = /^(class|style|tabindex|role|aria-.*|data-.*)$/.test(name) || INHERITED.includes(name);
    if (!isDropped) copy.setAttribute(name, value);
  }
  for (const name of INHERITED) {
    const value = style.getPropertyValue(name);
    if (value === inherited?.getPropertyValue(name)) continue;
    copy.setAttribute(name, value === TRANSPARENT ? "none" : value.replace(/^url\("[^#]*(#.*)"\)/, "url($1)"));
  }
  if (style.opacity !== "1") copy.setAttribute("opacity", style.opacity);
  for (const child of source.childNodes) {
    if (!(child instanceof Element)) copy.append(xmlText(child.textContent ?? ""));
    else if (getComputedStyle(child).display !== "none" || child.closest("defs")) copyShape(copy, child, style);
  }
  return copy;
}

/**
 * The lines into which the browser has wrapped a text.
 * @param {Text} node
 */
function wrappedLines(node) {
  /** @type {{text: string, first: DOMRect, right: number}[]} */
  const lines = [];
  const range = document.createRange();
  let offset = 0;
  for (const character of node.data) {
    range.setStart(node, offset);
    offset += character.length;
    range.setEnd(node, offset);
    const box = range.getBoundingClientRect();
    const line = lines[lines.length - 1];
    // SVG drops a space at either end of a text, so the other characters must not be stretched over it.
    const isSpace = character === " ";
    if (isSpace && !box.width) continue;
    if (line && box.top < line.first.top + box.height / 2) {
      line.text += character;
      if (!isSpace) line.right = Math.max(line.right, box.right);
    } else if (!isSpace) {
      lines.push({ text: character, first: box, right: box.right });
    }
  }
  return lines;
}

/** @param {Element} parent @param {Text} node @param {CSSStyleDeclaration} style */
function copyText(parent, node, style) {
  const font = Object.fromEntries(FONT.map(name => [name, style.getPropertyValue(name)]));
  for (const { text, first, right } of wrappedLines(node)) {
    // The length keeps the layout on a computer with other fonts.
    const place = { x: first.left, y: first.top + BASELINE * first.height, textLength: right - first.left };
    svg(parent, "text", { ...place, ...font, lengthAdjust: "spacingAndGlyphs", fill: style.color }, xmlText(text));
  }
}

/**
 * Copies an HTML element: its background, a border on all sides or at the top, its text and its children.
 * @param {Element} parent @param {Element} source
 */
function copyBox(parent, source) {
  const style = getComputedStyle(source);
  if (style.display === "none" || style.visibility === "hidden") return;
  const { x, y, width, height } = source.getBoundingClientRect();
  if (source instanceof SVGElement) {
    const copy = copyShape(parent, source);
    for (const [name, value] of Object.entries({ x, y, width, height })) copy.setAttribute(name, String(value));
    return;
  }
  const fill = style.backgroundColor === TRANSPARENT ? "none" : style.backgroundColor;
  const stroke = parseFloat(style.borderRightWidth) ? style.borderRightColor : "none";
  const rx = Math.min(parseFloat(style.borderTopLeftRadius), height / 2);
  if (fill !== "none" || stroke !== "none") svg(parent, "rect", { x, y, width, height, rx, fill, stroke });
  if (stroke === "none" && parseFloat(style.borderTopWidth)) {
    svg(parent, "path", { d: `M${x},${y}h${width}`, stroke: style.borderTopColor });
  }
  for (const child of source.childNodes) {
    if (child instanceof Element) copyBox(parent, child);
    else if (child instanceof Text) copyText(parent, child, style);
  }
}

/**
 * Returns the text of an SVG file.
 * @param {HTMLElement} source @param {string} title
 */
export function copyToSvg(source, title) {
  const { x, y, width, height } = source.getBoundingClientRect();
  const image = svg(document.createElement("div"), "svg", { width, height, viewBox: `0 0 ${width} ${height}` });
  svg(image, "title", {}, xmlText(title));
  copyBox(svg(image, "g", { transform: `translate(${-x} ${-y})` }), source);
  return new XMLSerializer().serializeToString(image);
}
