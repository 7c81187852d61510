// Draws a few milliseconds as a sequence diagram: one lane for each machine and one arrow for each message.
import { svg, fontScale } from "../common/dom.js";
import { maxOf } from "../model/state.js";

/**
 * The labels of the marks that the data has as ids.
 * @type {Record<string, string>}
 */
const MARKS = { "stores it": "appended", "copies it": "replicated", "high watermark moves": "high watermark advances" };
/** @param {string} mark */
const label = mark => MARKS[mark] || mark;

/**
 * @param {HTMLElement} root @param {MessageDiagram} data
 * @param {number} [span] The milliseconds to show. Without it, all messages are shown and labelled.
 */
export function drawCloseup(root, data, span) {
  const scale = fontScale(), width = Math.max(320, root.clientWidth / scale), left = 86, gap = 34, height = data.lanes.length * gap + 24;
  const end = maxOf([...data.messages.map(m => m[2]), ...data.marks.map(m => m[0])]) || 1;
  const x = d3.scaleLinear().domain([0, span || end]).range([left, width - 96]);
  const y = (/** @type {string} */ name) => data.lanes.indexOf(name) * gap + 20;
  const chart = svg(root, "svg", { width: width * scale, height: height * scale, viewBox: `0 0 ${width} ${height}`, class: "closeup", role: "img",
    "aria-label": data.marks.map(m => `${m[0].toFixed(2)} ms: ${m[1]}, ${label(m[2])}`).join("; ") });
  for (const lane of data.lanes) {
    svg(chart, "text", { x: left - 8, y: y(lane) + 4, class: "lane" }, lane);
    svg(chart, "line", { x1: left, x2: width - 8, y1: y(lane), y2: y(lane), class: "life" });
  }
  for (const [t0, from, t1, to, message] of data.messages) {
    const a = [x(t0), y(from)], b = [x(t1), y(to)], kind = message.split(" ")[0].toLowerCase();
    const line = svg(chart, "line", { x1: a[0], y1: a[1], x2: b[0], y2: b[1], class: `message ${kind}${message.endsWith("response") ? " answer" : ""}` });
    svg(line, "title", {}, `${message}, ${(t1 - t0).toFixed(2)} ms`);
    if (!span && width > 600) svg(chart, "text", { x: (a[0] + b[0]) / 2, y: (a[1] + b[1]) / 2 + 4, class: "middle halo" }, message);
    const angle = Math.atan2(b[1] - a[1], b[0] - a[0]);
    svg(chart, "path", { d: "M0,0L-7,-3.2L-7,3.2Z", class: "arrow", transform: `translate(${b})rotate(${angle * 180 / Math.PI})` });
  }
  /** @type {{host: string, markX: number, node: SVGElement}[]} */
  const placed = [];
  for (const [t, host, mark] of data.marks) {
    const text = label(mark), markX = x(t), coinciding = placed.find(p => p.host === host && Math.abs(p.markX - markX) < 3), ackClass = mark === "acknowledged" ? " told" : "";
    if (coinciding) {
      coinciding.node.textContent += ", " + text;
      if (ackClass) coinciding.node.classList.add("told");
      continue;
    }
    svg(chart, "circle", { cx: markX, cy: y(host), r: ackClass ? 6 : 4, class: "did" + ackClass });
    const previous = placed.filter(p => p.host === host).pop(), below = !!previous && markX < previous.markX + (previous.node.textContent || "").length * 7;
    placed.push({ host, markX, node: svg(chart, "text", { x: markX, y: y(host) + (below ? 16 : -8), "text-anchor": markX > width - 130 ? "end" : "start", class: "halo" + ackClass }, text) });
  }
  for (const tick of x.ticks(Math.max(3, width / 160))) svg(chart, "text", { x: x(tick), y: height - 1, class: "tick" }, `${tick} ms`);
}

/**
 * The number of replicas that had the batch when the broker sent the acknowledgement. Null if there was none.
 * @param {Closeup} closeup
 */
export function replicasAtAck(closeup) {
  const ack = closeup.marks.find(m => m[2] === "acknowledged");
  if (!ack) return null;
  const response = closeup.messages.find(m => m[4] === "Produce response" && Math.abs(m[2] - ack[0]) < 0.5);
  return response ? closeup.marks.filter(m => ["stores it", "copies it"].includes(m[2]) && m[0] <= response[0] + 1e-6).length : 0;
}
