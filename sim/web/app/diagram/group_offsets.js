// Draws the main group's side of each log: its position, its committed offset, and the lack of an owner.
import { sum } from "../model/state.js";
import { countText, drawLine, leastWidth, lineWidth, roundedCount } from "./text_line.js";

export const POINTER_HEIGHT = 16;
const TABLE_COLUMN = 92, TABLE_PITCH = 19, MAX_EXACT_OFFSET = 1e6;
/** The term of the course, the character and the shape of each mark. A shape is centred, and its size is 1. */
const MARKS = {
  position: { term: "position", sign: "►", shape: [[-0.8, -1], [1, 0], [-0.8, 1]] },
  committed: { term: "committed offset", sign: "◆", shape: [[0, -1], [1, 0], [0, 1], [-1, 0]] },
};
/** @typedef {keyof typeof MARKS} OffsetMark */
const MARK_NAMES = /** @type {OffsetMark[]} */ (Object.keys(MARKS));

/**
 * An offset of the main group, or -1 if it has none or the reader does not know the term.
 * @param {Scene} scene @param {OffsetMark} mark @param {number} lane
 */
const offsetOf = (scene, mark, lane) =>
  scene.plan.knows(MARKS[mark].term) ? scene.mainGroup()?.[mark]?.[lane] ?? -1 : -1;

/**
 * Says that no running member has a partition of this lane.
 * @param {Scene} scene @param {number} lane @returns {Span | false}
 */
export function ownerSpan(scene, lane) {
  const group = scene.mainGroup();
  const [none, down] = [group?.unowned?.[lane] || 0, group?.owner_down?.[lane] || 0];
  if (!none && !down || !scene.plan.knows("consumer group")) return false;
  const label = none ? "no owner" : "owner down";
  const suffix = scene.plan.isShared(lane) ? `: ${none || down}` : "";
  const short = suffix ? (none ? "unowned" : "down") + suffix : undefined;
  return { text: label + suffix, short, size: 13, bold: true, colour: "red", fact: `owner ${lane}` };
}

/**
 * Whether a lane has a mark at some time.
 * @param {Plan} plan @param {number} lane
 */
export const hasOffsets = (plan, lane) => Boolean(plan.most(`offsets ${lane}`, scene =>
  Boolean(ownerSpan(scene, lane)) || MARK_NAMES.some(mark => offsetOf(scene, mark, lane) >= 0)));

/**
 * The leader's log has the marks, or else the first replica in the ISR.
 * @param {Scene} scene @param {number} lane
 */
export function markedBroker(scene, lane) {
  const { replicas } = scene.frame.lanes[lane];
  return (replicas.find(replica => replica.leader) || replicas.find(replica => replica.in_sync) || replicas[0])?.broker;
}

/** @param {Pen} pen @param {OffsetMark} mark @param {Spot} centre @param {number} size */
export function drawOffsetMark(pen, mark, { x, y }, size) {
  const corners = MARKS[mark].shape.map(([dx, dy]) => `${x + dx * size} ${y + dy * size}`);
  pen.path(`M${corners.join("L")}z`, "card", 1, { fill: "ink" });
}

/**
 * Draws a label beside a mark below a log, on the side that has space.
 * @param {Pen} pen @param {Area} log @param {Spot} tip @param {Span[]} spans
 */
export function drawPointerLabel(pen, log, { x, y }, spans) {
  const space = log.x + log.w - x;
  const right = space < log.w / 2 && space < lineWidth(spans) + 9;
  const place = right ? { x: log.x, y, w: x - log.x - 9 } : { x: x + 9, y, w: space - 9 };
  drawLine(pen, place, spans.map(span => ({ ...span, right })));
}

/**
 * A position can be above every log end after a truncation.
 * @param {Scene} scene @param {Area} bar @param {number} offset
 */
const xOf = (scene, bar, offset) => bar.x + bar.w * Math.min(1, offset / scene.plan.logScale());

/**
 * Marks the offsets on the edges of a small bar. Their numbers are elsewhere.
 * @param {Scene} scene @param {Pen} pen @param {Area} bar @param {number} lane
 */
export function drawOffsetMarks(scene, pen, bar, lane) {
  MARK_NAMES.forEach((mark, i) => {
    const offset = offsetOf(scene, mark, lane);
    if (offset >= 0) drawOffsetMark(pen, mark, { x: xOf(scene, bar, offset), y: bar.y + (i ? bar.h : 1.5) }, 4.8);
  });
}

/**
 * Marks the offsets on a large bar, with a line of text for each below it.
 * @param {Scene} scene @param {Pen} pen @param {Area} bar @param {number} lane @param {number} width of the text
 */
export function drawOffsetPointers(scene, pen, bar, lane, width) {
  const { stack } = scene.plan;
  const lineOf = (/** @type {number} */ i) => ({ ...bar, y: bar.y + bar.h + (i + 1) * POINTER_HEIGHT, w: width });
  drawLine(pen, lineOf(0), [ownerSpan(scene, lane)]);
  if (stack) drawOffsetMarks(scene, pen, bar, lane);
  MARK_NAMES.forEach((mark, i) => {
    const offset = offsetOf(scene, mark, lane);
    if (offset < 0) return;
    const label = stack ? `${MARKS[mark].sign} ${mark}` : MARKS[mark].term;
    /** @type {Span[]} */
    const spans = [{ text: `${label} ${countText(offset)}`, size: 13, fact: `${mark} ${lane}` }];
    // A phone has no space for a label beside its offset.
    if (stack) {
      drawLine(pen, lineOf(i), spans);
      return;
    }
    const tip = { x: xOf(scene, bar, offset), y: lineOf(i).y };
    pen.path(`M${tip.x} ${bar.y}v${bar.h + 5}`, "ink", 1.6);
    drawOffsetMark(pen, mark, tip, 6);
    drawPointerLabel(pen, lineOf(i), tip, spans);
  });
}

/** @param {Plan} plan @param {OffsetMark} mark @returns {Span | false} */
const headingSpan = (plan, mark) =>
  plan.knows(MARKS[mark].term) && { text: `${MARKS[mark].sign} ${mark}`, size: 13, colour: "soft" };

/**
 * An offset with its sign. A lane without an owner says so in place of its position.
 * @param {Scene} scene @param {OffsetMark} mark @param {number} lane @returns {Span | false}
 */
function valueSpan(scene, mark, lane) {
  const offset = offsetOf(scene, mark, lane);
  if (offset < 0) return mark === "position" && ownerSpan(scene, lane);
  const text = `${MARKS[mark].sign} ${(offset < MAX_EXACT_OFFSET ? countText : roundedCount)(offset)}`;
  scene.symbols.add(mark);
  if (scene.plan.isShared(lane)) scene.symbols.add("sums");
  return { text, size: 13, fact: `${mark} ${lane}` };
}

/** @param {Plan} plan */
export const offsetColumnWidth = plan => plan.most("offset column", scene => {
  const spans = plan.lanes.flatMap(lane => MARK_NAMES.map(mark => valueSpan(scene, mark, lane))).filter(Boolean);
  return spans.length && leastWidth(spans.map(span => [span])) + 6;
});

/**
 * Writes the offsets of each lane above and below its arrow to the consumers.
 * @param {Scene} scene @param {number} x @param {(lane: number) => number} laneY
 * @param {(lane: number) => number} bypassY the height of an arrow that passes above the lane
 */
export function drawOffsetColumn(scene, x, laneY, bypassY) {
  const w = offsetColumnWidth(scene.plan) - 2;
  MARK_NAMES.forEach((mark, i) => {
    for (const lane of scene.plan.lanes) {
      const above = Math.min(10.5, (laneY(lane) - bypassY(lane)) / 2);
      drawLine(scene.background, { x, y: laneY(lane) + (i ? 11 : -above), w }, [valueSpan(scene, mark, lane)]);
    }
  });
}

/** @param {Plan} plan */
const tableLanes = plan => plan.lanes.filter(lane => hasOffsets(plan, lane));

/** @param {Plan} plan */
export const offsetTableHeight = plan => tableLanes(plan).length && (tableLanes(plan).length + 1.5) * TABLE_PITCH;

/**
 * Writes the offsets with a line for each lane, for the stacked diagram.
 * @param {Scene} scene @param {Spot & {w: number}} place `y` is the top of the table.
 */
export function drawOffsetTable(scene, { x, y, w }) {
  const { plan } = scene;
  const lanes = tableLanes(plan);
  const widths = [w - 2 * TABLE_COLUMN, TABLE_COLUMN, TABLE_COLUMN];
  const rows = lanes.map(lane =>
    [{ text: plan.diagram.lanes[lane].label, size: 13 }, ...MARK_NAMES.map(mark => valueSpan(scene, mark, lane))]);
  if (lanes.length) rows.unshift([false, ...MARK_NAMES.map(mark => headingSpan(plan, mark))]);
  rows.forEach((row, line) => row.forEach((span, i) => {
    const cell = { x: x + sum(widths.slice(0, i)), y: y + (line + 1) * TABLE_PITCH, w: widths[i] - 2 };
    drawLine(scene.background, cell, [span]);
  }));
}
