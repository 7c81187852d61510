// Breaks down the pauses of partitions in a rebalance, up to the time when the new owner has caught up.
import { svg } from "../common/dom.js";
import { LEFT } from "./frame.js";
import { formatDuration } from "../model/text.js";

const MAX_BARS = 8;
/** The label and colour of each part, in the order of the data. The colours are safe for colour-blind users. */
const PARTS = [["until the new owner starts to join", "#bbbbbb"], ["offset commit", "#cc79a7"], ["rebalance listeners", "#f0e442"],
  ["JoinGroup", "#0072b2"], ["SyncGroup", "#56b4e9"], ["first fetch", "#e69f00"], ["catch-up", "#009e73"],
  ["until the new target assignment", "#0072b2"], ["until the new owner's heartbeat and poll()", "#56b4e9"]];
/** The parts in their order in time. Only a pause in the consumer protocol has the last two of PARTS. */
const ORDER = [0, 1, 2, 3, 4, 7, 8, 5, 6];

/**
 * Draws a stacked bar for each of the longest pauses that overlap a rebalance. Draws nothing if there are none.
 * @param {HTMLElement} root @param {Run} run @param {string} name of the group
 * @param {{begin: number, end: number | null}} rebalance @param {number} unit
 */
export function drawPauses(root, run, name, rebalance, unit) {
  const until = rebalance.end === null ? run.end : rebalance.end;
  const bars = (run.groups[name].pauses || []).filter(([begin, end]) => begin <= until + 1e-6 && end >= rebalance.begin - 1e-6 && end > begin).slice(0, MAX_BARS);
  if (!bars.length) return;
  const width = Math.max(320, root.clientWidth / unit), barHeight = 17, height = bars.length * (barHeight + 3) + 4;
  const longest = Math.max(...bars.map(([begin, end]) => end - begin)), x = (/** @type {number} */ t) => LEFT + 10 + t / longest * (width - LEFT - 20);
  const chart = svg(root, "svg", { width: width * unit, height: height * unit, viewBox: `0 0 ${width} ${height}`, role: "img" });
  /** @type {string[]} */
  const descriptions = [];
  bars.forEach(([begin, end, partition, member, parts], i) => {
    const y = i * (barHeight + 3) + 1;
    let from = 0;
    /** @type {string[]} */
    const partTexts = [];
    svg(chart, "text", { x: LEFT + 2, y: y + barHeight - 4, class: "lane" }, partition);
    ORDER.forEach(part => {
      const duration = parts[part] || 0, label = part === 0 && parts.length === PARTS.length ? "until the group reacts" : PARTS[part][0];
      if (duration <= 0) return;
      const text = `${formatDuration(duration)} ${label}`, box = svg(chart, "rect", { x: x(from), y, width: Math.max(0.5, x(from + duration) - x(from)), height: barHeight, fill: PARTS[part][1] });
      svg(box, "title", {}, text);
      if (x(from + duration) - x(from) > text.length * 7) svg(chart, "text", { x: x(from) + 6, y: y + barHeight - 4, class: "halo" }, text);
      partTexts.push(text);
      from += duration;
    });
    descriptions.push(`${partition} paused at ${formatDuration(begin)}. ${member ? `Recovery by consumer ${member} took` : "It had no owner for"} ${formatDuration(end - begin)}: ${partTexts.join(", ")}`);
  });
  chart.setAttribute("aria-label", descriptions.join(". "));
}
