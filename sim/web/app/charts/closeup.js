// Draws a few milliseconds as a sequence diagram. Each machine has a column. Each message and each mark has its own
// row, in the order of time, so that every arrow has space for its name.
import { svg, fontScale } from "../common/dom.js";
import { CHARACTER } from "./line_chart.js";

/** @typedef {{t: number, from: string, to?: string, arrival?: number, text: string}} Row A mark has no receiver. */

/** @type {Record<string, string>} The labels of the marks that the data has as ids. */
const MARKS = { "stores it": "appended", "copies it": "replicated", "high watermark moves": "high watermark advances" };
/** In user units. */
const ROW_HEIGHT = 27;
const TIME_WIDTH = 70;
const MIN_COLUMN = 66;
const MAX_COLUMN = 170;

/** @param {number} ms */
const formatMs = ms => `${ms.toFixed(ms < 100 ? 2 : 0)} ms`;
/** @param {Row} row */
const isAcknowledgement = ({ text }) => /^(acknowledge|Produce response)/.test(text);

/**
 * A message is in the row of its send time. At equal times the marks come first, and then the acknowledgement.
 * @param {MessageDiagram} data @returns {Row[]}
 */
function rowsOf(data) {
  const hasResponse = data.messages.some(message => message[4].startsWith("Produce response"));
  /** @type {typeof MARKS} */
  const labels = hasResponse ? { ...MARKS, acknowledged: "acknowledgement arrives" } : MARKS;
  const marks = data.marks.map(([t, from, mark]) => ({ t, from, text: labels[mark] ?? mark }));
  const messages = data.messages.map(([t, from, arrival, to, text]) => ({ t, from, to, arrival, text }));
  messages.sort((a, b) => Number(isAcknowledgement(b)) - Number(isAcknowledgement(a)));
  return [...marks, ...messages].sort((a, b) => a.t - b.t);
}

/** @param {Row} row */
function describe({ t, from, to, arrival = t, text }) {
  const event = to ? `${text} from ${from} to ${to}, arrives at ${formatMs(arrival)}` : `${from}, ${text}`;
  return `${formatMs(t)}: ${event}`;
}

/** @param {Element} parent @param {Row} row @param {(machine: string) => number} x @param {number} width */
function drawRow(parent, row, x, width) {
  const from = x(row.from);
  const length = row.text.length * CHARACTER;
  svg(parent, "title", {}, describe(row));
  svg(parent, "text", { x: TIME_WIDTH - 8, y: 2, class: "lane" }, formatMs(row.t));
  if (!row.to) {
    const fits = from + 8 + length < width;
    svg(parent, "circle", { cx: from, cy: -2, r: 4 });
    svg(parent, "text", { x: from + (fits ? 8 : -8), y: 2, class: fits ? "halo" : "halo last" }, row.text);
    return;
  }
  const to = x(row.to);
  const middle = Math.max(TIME_WIDTH + length / 2, Math.min(width - length / 2, (from + to) / 2));
  svg(parent, "path", { d: `M${from},5H${to}l${to > from ? -7 : 7},-3v6L${to},5`, class: "message" });
  svg(parent, "text", { x: middle, y: -2, class: "middle halo" }, row.text);
}

/** @param {HTMLElement} root @param {MessageDiagram} data */
export function drawCloseup(root, data) {
  const scale = fontScale();
  const rows = rowsOf(data);
  const available = Math.min(MAX_COLUMN, (root.clientWidth / scale - TIME_WIDTH) / data.lanes.length);
  const column = Math.max(MIN_COLUMN, available, ...data.lanes.map(lane => (lane.length + 1) * CHARACTER));
  const width = TIME_WIDTH + column * data.lanes.length;
  const height = (rows.length + 1) * ROW_HEIGHT;
  const x = (/** @type {string} */ machine) => TIME_WIDTH + (data.lanes.indexOf(machine) + 0.5) * column;
  const chart = svg(root, "svg", { width: width * scale, viewBox: `0 0 ${width} ${height}`, class: "closeup",
    role: "img", "aria-label": rows.map(describe).join("; ") });
  for (const lane of data.lanes) {
    svg(chart, "text", { x: x(lane), y: 14, class: "middle" }, lane);
    svg(chart, "line", { x1: x(lane), x2: x(lane), y1: 20, y2: height, class: "life" });
  }
  rows.forEach((row, i) => {
    const transform = `translate(0,${(i + 1.5) * ROW_HEIGHT})`;
    drawRow(svg(chart, "g", { transform, class: isAcknowledgement(row) ? "acknowledgement" : "" }), row, x, width);
  });
}

/**
 * The number of replicas that had the batch when the broker sent the acknowledgement. Null if there was none.
 * @param {Closeup} closeup
 */
export function replicasAtAck({ marks, messages }) {
  const ack = marks.find(mark => mark[2] === "acknowledged");
  if (!ack) return null;
  const response = messages.find(m => m[4].startsWith("Produce response") && Math.abs(m[2] - ack[0]) < 0.5);
  if (!response) return 0;
  return marks.filter(([t, , mark]) => ["stores it", "copies it"].includes(mark) && t <= response[0] + 1e-6).length;
}
