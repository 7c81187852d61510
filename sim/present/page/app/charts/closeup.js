// A few milliseconds as a space-time picture: a lane per machine, time to the right, an arrow per message.
import { svg, unit } from "../common/dom.js";
import { most } from "../model/state.js";

/**
 * The labels of the marks that the data has as ids.
 * @type {Record<string, string>}
 */
const MARKS = { "stores it": "appended", "copies it": "replicated", "high watermark moves": "high watermark advances" };
/** @param {string} mark */
const label = mark => MARKS[mark] || mark;

/**
 * @param {HTMLElement} root @param {Picture} data
 * @param {number} [span] ms shown; without it every message says what it is
 */
export function closeup(root, data, span) {
  const scale = unit(), width = Math.max(320, root.clientWidth / scale), left = 86, gap = 34, height = data.lanes.length * gap + 24;
  const end = most([...data.messages.map(m => m[2]), ...data.marks.map(m => m[0])]) || 1;
  const x = d3.scaleLinear().domain([0, span || end]).range([left, width - 96]);
  const y = (/** @type {string} */ name) => data.lanes.indexOf(name) * gap + 20;
  const picture = svg(root, "svg", { width: width * scale, height: height * scale, viewBox: `0 0 ${width} ${height}`, class: "closeup", role: "img",
    "aria-label": data.marks.map(m => `${m[0].toFixed(2)} ms: ${m[1]}, ${label(m[2])}`).join("; ") });
  for (const lane of data.lanes) {
    svg(picture, "text", { x: left - 8, y: y(lane) + 4, class: "lane" }, lane);
    svg(picture, "line", { x1: left, x2: width - 8, y1: y(lane), y2: y(lane), class: "life" });
  }
  for (const [t0, from, t1, to, what] of data.messages) {
    const a = [x(t0), y(from)], b = [x(t1), y(to)], kind = what.split(" ")[0].toLowerCase();
    const line = svg(picture, "line", { x1: a[0], y1: a[1], x2: b[0], y2: b[1], class: `message ${kind}${what.endsWith("response") ? " answer" : ""}` });
    svg(line, "title", {}, `${what}, ${(t1 - t0).toFixed(2)} ms`);
    if (!span && width > 600) svg(picture, "text", { x: (a[0] + b[0]) / 2, y: (a[1] + b[1]) / 2 + 4, class: "middle halo" }, what);
    const angle = Math.atan2(b[1] - a[1], b[0] - a[0]);
    svg(picture, "path", { d: "M0,0L-7,-3.2L-7,3.2Z", class: "arrow", transform: `translate(${b})rotate(${angle * 180 / Math.PI})` });
  }
  /** @type {{who: string, at: number, node: SVGElement}[]} */
  const placed = [];
  for (const [t, who, mark] of data.marks) {
    const text = label(mark), at = x(t), same = placed.find(p => p.who === who && Math.abs(p.at - at) < 3), told = mark === "acknowledged" ? " told" : "";
    if (same) {
      same.node.textContent += ", " + text;
      if (told) same.node.classList.add("told");
      continue;
    }
    svg(picture, "circle", { cx: at, cy: y(who), r: told ? 6 : 4, class: "did" + told });
    const before = placed.filter(p => p.who === who).pop(), below = !!before && at < before.at + (before.node.textContent || "").length * 7;
    placed.push({ who, at, node: svg(picture, "text", { x: at, y: y(who) + (below ? 16 : -8), "text-anchor": at > width - 130 ? "end" : "start", class: "halo" + told }, text) });
  }
  for (const tick of x.ticks(Math.max(3, width / 160))) svg(picture, "text", { x: x(tick), y: height - 1, class: "tick" }, `${tick} ms`);
}

/**
 * How many brokers held the batch when its acknowledgement was sent, not when it was heard.
 * @param {Closeup} picture
 */
export function holders(picture) {
  const told = picture.marks.find(m => m[2] === "acknowledged");
  if (!told) return null;
  const answer = picture.messages.find(m => m[4] === "Produce response" && Math.abs(m[2] - told[0]) < 0.5);
  return answer ? picture.marks.filter(m => ["stores it", "copies it"].includes(m[2]) && m[0] <= answer[0] + 1e-6).length : 0;
}
