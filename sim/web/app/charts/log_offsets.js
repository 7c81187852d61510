// Draws the log end offset of each replica over time. The lines are adjacent while the replicas have the same offset.
import { linkToCause } from "../common/cause_links.js";
import { svg } from "../common/dom.js";
import { valueAt, causeOf, offsetRange } from "../model/state.js";
import { LEFT, RIGHT, drawTimeAxis, addChart, drawGrid } from "./frame.js";
import { CHARACTER } from "./line_chart.js";
import { brokerColour, formatCount, formatDuration, misplacedLabel } from "../model/text.js";

/**
 * The points of a curve in the visible time range, in SVG user units.
 * @param {import("./frame.js").Frame} frame @param {Scale} y @param {Curve} curve @returns {[number, number][]}
 */
function visiblePoints({ x, range }, y, curve) {
  const from = Math.max(range[0], curve.length ? curve[0] : range[0]);
  /** @type {[number, number][]} */
  const points = [[from, valueAt(curve, from)]];
  for (let i = 0; i < curve.length; i += 2) if (curve[i] > from && curve[i] < range[1]) points.push([curve[i], curve[i + 1]]);
  points.push([range[1], valueAt(curve, range[1])]);
  return points.map(([t, v]) => [x(t), y(v)]);
}

/** @param {[number, number][]} points */
const pathData = points => d3.line()(points) || "";

/**
 * Draws acknowledged records that were lost, as an area below the line of the replica that stored them.
 * @param {import("./frame.js").Frame} frame @param {Element} chart @param {Scale} y @param {string} name @param {boolean} big @param {number} height
 */
function drawLostRecords(frame, chart, y, name, big, height) {
  const { run, x, range } = frame, partition = run.partitions[name];
  for (const loss of run.lost) {
    if (loss.partition !== name || loss.broker === null || !partition.end[loss.broker]) continue;
    const truncation = partition.cuts.find(c => c.broker === loss.broker && c.t >= loss.since && c.from <= loss.from);
    const start = Math.max(range[0], loss.since), stop = Math.min(range[1], (truncation ? truncation.t : run.end) - 2e-5), base = y(loss.from);
    if (stop <= start) continue;
    /** @type {[number, number][]} */
    const top = [];
    for (let i = 0; i <= 60; ++i) {
      const t = start + i / 60 * (stop - start);
      top.push([x(t), y(Math.min(loss.from + loss.records, Math.max(loss.from, valueAt(partition.end[loss.broker], t))))]);
    }
    const cause = causeOf(run, "lost", [loss.who]), group = linkToCause(svg(chart, "g"), run, cause);
    svg(group, "path", { d: pathData([[x(start), base], ...top, [x(stop), base]]) + "Z", class: "lostarea" });
    const text = `${formatCount(loss.records)} ${frame.width > 600 ? `acknowledged record${loss.records > 1 ? "s" : ""} lost` : "lost"}${cause ? ": why?" : ""}`;
    if (cause) {
      chart.setAttribute("role", "group");  // screen readers ignore the children of role="img"
      for (const [key, value] of [["role", "button"], ["tabindex", "0"], ["aria-label", text]]) group.setAttribute(key, value);
    }
    const nearBottom = base > height - 24, before = nearBottom && x(stop) - LEFT > text.length * 7.5;  // the label does not fit below the area
    const after = nearBottom && !before && frame.width - RIGHT - x(stop) > text.length * 7.5;
    if (big) svg(group, "text", { x: before ? x(stop) - 8 : after ? x(stop) + 8 : Math.max(LEFT, x(start)) + 10, y: nearBottom ? base - 10 : base + 18, class: "losttext halo", "text-anchor": before ? "end" : "start" }, text);
  }
}

/**
 * Draws the records that open transactions hid from read_committed consumers.
 * @param {import("./frame.js").Frame} frame @param {Element} chart @param {Scale} y @param {string} name @param {boolean} big
 */
function drawUnstableRecords(frame, chart, y, name, big) {
  const { run, x, range } = frame, stalls = (run.held || {})[name] || [];
  for (const [since, until, producer, offset] of stalls) {
    const from = Math.max(range[0], since), to = Math.min(range[1], until === null ? run.end : until), base = y(offset);
    if (to <= from) continue;
    const top = Array.from({ length: 61 }, (_, i) => from + i / 60 * (to - from)).map(t => /** @type {[number, number]} */ ([x(t), y(Math.max(offset, valueAt(run.partitions[name].visible, t)))]));
    svg(chart, "path", { d: pathData([[x(from), base], ...top, [x(to), base]]) + "Z", class: "heldarea" });
    const text = producer ? `open transaction of producer ${producer}` : "beyond the last stable offset";
    if (big && x(to) - x(from) > text.length * 7.5) svg(chart, "text", { x: x(to) - 8, y: base - 10, class: "halo", "text-anchor": "end" }, text);
  }
}

/**
 * Draws the position of each group, and its distance to the high watermark.
 * @param {import("./frame.js").Frame} frame @param {Element} chart @param {Scale} y @param {string} name @param {boolean} big
 */
function drawConsumerPositions(frame, chart, y, name, big) {
  const { run, x } = frame;
  let labelShare = 0.72;
  for (const [group, data] of Object.entries(run.groups)) {
    const curve = data.position[name] && data.position[name].length ? data.position[name] : data.committed[name];
    if (!curve || !curve.length) continue;
    const steps = visiblePoints(frame, y, curve), top = visiblePoints(frame, y, run.partitions[name].visible).filter(q => q[0] >= steps[0][0]);
    svg(chart, "path", { d: pathData([...top, ...steps.slice().reverse()]) + "Z", class: "lagarea" });
    svg(chart, "path", { d: pathData(steps), class: "readline" });
    if (!big) continue;
    const target = x.range()[0] + labelShare * (x.range()[1] - x.range()[0]), i = Math.max(1, steps.findIndex(q => q[0] >= target));
    const [a, b] = [steps[i - 1], steps[i] || steps[i - 1]], labelY = a[1] + (b[1] - a[1]) * (target - a[0]) / Math.max(1, b[0] - a[0]);
    const label = (data.share ? "completed by " : "position of ") + group;
    const left = Math.min(target + 6, frame.width - label.length * CHARACTER);
    svg(chart, "text", { x: left, y: labelY + (labelY > y.range()[0] - 16 ? -6 : 14), class: "remark" }, label);
    labelShare = labelShare < 0.3 ? 0.72 : labelShare - 0.2;  // labels of groups with similar positions must not overlap
  }
}

/**
 * @param {import("./frame.js").Frame} frame @param {string} name
 * @param {{height: number, last: boolean, title: string}} options The last chart has the time axis.
 */
export function drawLogOffsets(frame, name, { height, last, title }) {
  const { run, x, range } = frame, partition = run.partitions[name], big = height > 100;
  const ends = partition.replicas.map(b => `broker ${b} ${formatCount(valueAt(partition.end[b], range[1]))}`).join(", ");
  const chart = addChart(frame, title, height + (last ? 20 : 4), `Log end offsets of ${name} at ${formatDuration(range[1])}: ${ends}`);
  if (!big) svg(chart, "text", { x: LEFT + 6, y: 14, class: "halo" }, name);
  const [low, high] = offsetRange(frame.runs, name, range), y = d3.scaleLinear().domain([low, high]).range([height - 2, 8]).clamp(true);
  drawGrid(frame, chart, y, y.ticks(big ? 4 : 2).filter(Number.isInteger), formatCount);
  drawUnstableRecords(frame, chart, y, name, big);
  drawConsumerPositions(frame, chart, y, name, big);
  drawLostRecords(frame, chart, y, name, big, height);
  const labelOffset = run.lost.some(l => l.partition === name) ? 36 : 18;  // the label of the lost records takes the first line
  for (const misplaced of run.strays) if (big && misplaced.partition === name && misplaced.t >= range[0] && misplaced.t <= range[1])
    svg(chart, "text", { x: Math.min(x(misplaced.t) + 6, frame.width - RIGHT - 130), y: Math.min(height - 6, y(misplaced.from) + labelOffset), class: "losttext halo" },
      `${misplaced.kind === "stored twice" ? "⧉" : "⇄"} ${formatCount(misplaced.records)}${frame.width > 600 ? " " + misplacedLabel(misplaced) : ""}`);
  const lineWidth = big ? 2.4 : 1.7, middle = (partition.replicas.length - 1) / 2;
  partition.replicas.forEach((b, i) => {
    const points = visiblePoints(frame, y, partition.end[b]).map(([u, v]) => /** @type {[number, number]} */ ([u, v + (i - middle) * lineWidth]));
    svg(chart, "path", { d: pathData(points), class: "strand " + brokerColour(b), "stroke-width": lineWidth });
  });
  if (last) drawTimeAxis(frame, chart, height);
}
