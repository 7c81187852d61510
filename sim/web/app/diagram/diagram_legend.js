// Draws the legend. It has the symbols of the current frame that no text beside them explains.
import { sum } from "../model/state.js";
import { ARROW_STYLES, drawArrow, drawZigzag } from "./arrows.js";
import { LOG_PARTS, drawLogPart } from "./log_bar.js";
import { MIN_SIZE, drawLine, textWidth, wrap } from "./text_line.js";

const SYMBOL_WIDTH = 30, SYMBOL_GAP = 6, ITEM_GAP = 16, LINE_HEIGHT = 18;
/** These entries consist of text only. */
const EXPLANATIONS = {
  leaders: "★ n: leads n partitions",
  "stale leader": "☆ thinks it leads",
  position: "► position",
  committed: "◆ committed offset",
  sums: "► ◆ of several partitions: sums",
  late: "late: after a later record of its key (or producer)",
  backlog: "lag: unread or in progress",
  offsets: "The number above a record is its offset.",
};
const SELF_EVIDENT = ["flow", "idle", "leader", "follower"];
const LABELS = [
  ...[ARROW_STYLES, LOG_PARTS].flatMap(styles => Object.entries(styles).map(([name, { label }]) => [name, label])),
  ["cut", "network partition"], ...Object.entries(EXPLANATIONS),
].filter(([name]) => !SELF_EVIDENT.includes(name));

/** @param {Scene} scene @param {Pen} pen @param {string} name @param {number} x */
function drawSymbol(scene, pen, name, x) {
  const d = `M${x} 0h${SYMBOL_WIDTH}`;
  if (name in ARROW_STYLES) drawArrow(pen, name, { d, badge: { x: x + SYMBOL_WIDTH / 2, y: 0 }, weight: "light" });
  else if (name in LOG_PARTS) drawLogPart(scene, pen, name, { x: x + 10, y: -6, w: SYMBOL_WIDTH - 10, h: 12 });
  else if (name === "cut") drawZigzag(pen, { x, y: 0 }, SYMBOL_WIDTH);
}

/**
 * Returns the height of the legend, which is at least one line.
 * @param {Scene} scene @param {number} top
 */
export function drawLegend(scene, top) {
  const { width } = scene.plan;
  const { symbols } = scene;
  const lag = symbols.has("unread") && symbols.delete("backlog") ? EXPLANATIONS.backlog : scene.lagText();
  const items = LABELS.filter(([name]) => symbols.has(name)).map(([name, label]) => {
    const text = name === "unread" ? lag : label;
    const indent = name in EXPLANATIONS ? 0 : SYMBOL_WIDTH + SYMBOL_GAP;
    return { name, text, indent, w: Math.min(textWidth(text, MIN_SIZE) + 1, width - indent - ITEM_GAP) };
  });
  const widthOf = (/** @type {typeof items[0]} */ item) => item.indent + item.w + ITEM_GAP;
  const lines = wrap(items, widthOf, width);
  lines.forEach((line, i) => {
    const transform = `translate(${width / 2} ${top + (i + 0.5) * LINE_HEIGHT})`;
    const pen = scene.root.group("legend", { class: "cluster-legend", transform, "aria-hidden": "true" });
    let x = (ITEM_GAP - sum(line.map(widthOf))) / 2;
    for (const item of line) {
      drawSymbol(scene, pen, item.name, x);
      drawLine(pen, { x: x + item.indent, y: 0, w: item.w }, [{ text: item.text, size: MIN_SIZE, colour: "soft" }]);
      x += widthOf(item);
    }
  });
  return Math.max(1, lines.length) * LINE_HEIGHT;
}
