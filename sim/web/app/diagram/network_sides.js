// Draws a network partition: a zigzag between all neighbouring cards that are on different sides.
import { drawZigzag } from "./arrows.js";
import { drawLine } from "./text_line.js";

const LABEL_START = 28, LABEL_WIDTH = 150, MIN_LABEL_GAP = 18, MIN_LABELLED_LENGTH = 450, OVERHANG = 6;

/** @param {number} side */
export const sideName = side => `side ${side < 26 ? String.fromCharCode("A".charCodeAt(0) + side) : side + 1}`;

/**
 * Zigzags cannot show which distant cards are connected, so larger sides have names.
 * @param {Frame} frame
 */
export const hasNamedSides = ({ sides = [] }) => sides.slice(1).some(side => side.length > 1);

/** @param {Scene} scene @param {string} name @returns {Span | false} */
export function sideSpan(scene, name) {
  const side = scene.sideOf(name);
  if (side < 0 || !hasNamedSides(scene.frame)) return false;
  const style = side ? { pill: "red", colour: "card" } : { pill: "card", outline: "soft" };
  return { text: sideName(side), short: sideName(side).split(" ")[1], fact: "side", ...style };
}

/**
 * The pen for a zigzag between two cards, if they need one.
 * @param {Scene} scene @param {NodeArea[]} pair
 */
function penBetween(scene, pair) {
  const [a, b] = pair.map(card => scene.sideOf(card.name));
  if (a === b || a < 0 || b < 0) return null;
  const names = pair.map(card => card.name).join();
  return scene.background.group(names, { "data-between": names });
}

/**
 * Extends the cards of a row until they meet and reach both ends.
 * @param {NodeArea[]} row @param {number} left @param {number} right
 */
function widened(row, left, right) {
  const borders = row.map((card, i) => i ? (row[i - 1].x + row[i - 1].w + card.x) / 2 : left);
  borders.push(right);
  return row.map((card, i) => ({ ...card, x: borders[i], w: borders[i + 1] - borders[i] }));
}

/** @param {Scene} scene @param {NodeArea} upper @param {NodeArea} lower */
function drawBelow(scene, upper, lower) {
  const x = Math.max(upper.x, lower.x);
  const length = Math.min(upper.x + upper.w, lower.x + lower.w) - x;
  const pen = length > 1 && penBetween(scene, [upper, lower]);
  if (!pen) return;
  const gap = lower.y - upper.y - upper.h;
  const y = lower.y - gap / 2;
  const skipped = gap >= MIN_LABEL_GAP && length > MIN_LABELLED_LENGTH ? LABEL_START + LABEL_WIDTH : 0;
  drawZigzag(pen, { x: x + skipped, y }, length - skipped);
  if (!skipped) {
    scene.symbols.add("cut");
    return;
  }
  drawZigzag(pen, { x, y }, LABEL_START);
  const label = { text: "network partition", size: 14, colour: "red", bold: true };
  drawLine(pen, { x: x + LABEL_START + 6, y, w: LABEL_WIDTH - 12 }, [label], true);
}

/** @param {Scene} scene @param {NodeArea[][]} grid The rows of cards, from the top. */
export function drawSides(scene, grid) {
  const left = Math.min(...grid.flat().map(card => card.x)) - OVERHANG;
  const right = Math.max(...grid.flat().map(card => card.x + card.w)) + OVERHANG;
  const rows = grid.map(row => widened(row, left, right));
  rows.forEach((row, r) => row.forEach((card, i) => {
    const pen = i && penBetween(scene, [row[i - 1], card]);
    if (pen) drawZigzag(pen, { x: card.x, y: card.y - 2 }, card.h + 8, true);
    if (pen) scene.symbols.add("cut");
    for (const lower of rows[r + 1] || []) drawBelow(scene, card, lower);
  }));
}
