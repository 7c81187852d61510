// What partitions without a reader waited for, until the next one had caught up.
import { svg } from "../common/dom.js";
import { LEFT } from "./frame.js";
import { seconds } from "../model/text.js";

const MOST = 8;
/** In the order in which the data has them: words, and a colour that colour-blind people tell apart, too. */
const PARTS = [["until the new owner starts to join", "#bbbbbb"], ["offset commit", "#cc79a7"], ["rebalance listeners", "#f0e442"],
  ["JoinGroup", "#0072b2"], ["SyncGroup", "#56b4e9"], ["first fetch", "#e69f00"], ["catch-up", "#009e73"]];

/**
 * A bar for each of the longest pauses that a rebalance ended, cut into its parts; nothing when there was none.
 * @param {HTMLElement} root @param {Run} run @param {string} name of the group
 * @param {{begin: number, end: number | null}} which @param {number} unit
 */
export function wayBack(root, run, name, which, unit) {
  const until = which.end === null ? run.end : which.end;
  const bars = (run.groups[name].pauses || []).filter(([begin, end]) => begin <= until + 1e-6 && end >= which.begin - 1e-6 && end > begin).slice(0, MOST);
  if (!bars.length) return;
  const width = Math.max(320, root.clientWidth / unit), tall = 17, height = bars.length * (tall + 3) + 4;
  const longest = Math.max(...bars.map(([begin, end]) => end - begin)), x = (/** @type {number} */ t) => LEFT + 10 + t / longest * (width - LEFT - 20);
  const picture = svg(root, "svg", { width: width * unit, height: height * unit, viewBox: `0 0 ${width} ${height}`, role: "img" });
  /** @type {string[]} */
  const told = [];
  bars.forEach(([begin, end, partition, member, parts], i) => {
    const y = i * (tall + 3) + 1;
    let from = 0;
    /** @type {string[]} */
    const heard = [];
    svg(picture, "text", { x: LEFT + 2, y: y + tall - 4, class: "lane" }, partition);
    parts.forEach((took, part) => {
      if (took <= 0) return;
      const text = `${seconds(took)} ${PARTS[part][0]}`, box = svg(picture, "rect", { x: x(from), y, width: Math.max(0.5, x(from + took) - x(from)), height: tall, fill: PARTS[part][1] });
      svg(box, "title", {}, text);
      if (x(from + took) - x(from) > text.length * 7) svg(picture, "text", { x: x(from) + 6, y: y + tall - 4, class: "halo" }, text);
      heard.push(text);
      from += took;
    });
    told.push(`${partition} paused at ${seconds(begin)}. ${member ? `Recovery by consumer ${member} took` : "It had no owner for"} ${seconds(end - begin)}: ${heard.join(", ")}`);
  });
  picture.setAttribute("aria-label", told.join(". "));
}
