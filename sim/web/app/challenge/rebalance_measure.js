// The picture of Rebalances: for each partition over time, its owners, its processed records and its pauses.
import { svg } from "../common/dom.js";
import { formatLatency, pluralize } from "../model/text.js";
import { groupOf, lastTime, numberOf, partitionsOf } from "./record_history.js";
import { addTimeChart } from "./record_rows.js";

/** In pixels. */
const BOX = { width: 27, height: 20 }, NAME_WIDTH = 112, MIN_WIDE = 560, CHARACTER_WIDTH = 8;
const MAX_BOX_ROWS = 3;

/** @typedef {{chart: SVGElement, x: (t: number) => number, top: number, height: number, isWide: boolean}} Lane */

/** @param {ChallengeRun} of */
const pausesOf = ({ run }) => run.delivery[groupOf(run)]?.pauses ?? [];

/**
 * Draws each record at the time when it was processed. A box that would cover another one moves down, and then to the
 * right. A box that would reach into a pause moves to the left. A narrow picture has dots instead.
 * @param {Lane} lane @param {RecordHistory[]} records @param {number[]} pauses the times at which they begin
 */
function drawRecords({ chart, x, top, height, isWide }, records, pauses) {
  const rows = Math.min(MAX_BOX_ROWS, Math.max(1, Math.floor(height / BOX.height)));
  const ends = Array(rows).fill(-Infinity);
  for (const { label, processed } of [...records].sort((a, b) => a.processed - b.processed)) {
    const mark = svg(chart, "g", { class: `record-mark ${label.className}` });
    if (!isWide) {
      svg(mark, "circle", { cx: x(processed), cy: top + height / 2, r: 5 });
      continue;
    }
    const width = Math.max(BOX.width, label.text.length * CHARACTER_WIDTH);
    const wanted = Math.min(x(processed), ...pauses.filter(from => from >= processed).map(from => x(from) - width));
    const row = ends.findIndex(free => free <= Math.max(wanted, Math.min(...ends)));
    const left = Math.max(wanted, ends[row]);
    const y = top + (height - rows * BOX.height) / 2 + row * BOX.height;
    ends[row] = left + width;
    svg(mark, "rect", { x: left, y: y + 0.5, width: width - 1, height: BOX.height - 1, rx: 4 });
    svg(mark, "text", { x: left + width / 2 - 0.5, y: y + 14.5 }, label.text);
  }
}

/** @param {Lane} lane @param {string} partition @param {ChallengeMoment} moment */
function drawPauses({ chart, x, top, height }, partition, { now, before, t }) {
  /** @param {ChallengeRun | undefined} of */
  const periods = of => (of ? pausesOf(of) : []).filter(([from, , name]) => name === partition && from < t)
    .map(([from, to]) => [from, Math.min(t, to)])
    .map(([from, to]) => ({ left: x(from), width: Math.max(2, x(to) - x(from)), length: to - from }));
  for (const { left, width, length } of periods(now)) {
    svg(chart, "rect", { x: left, y: top, width, height, rx: 6, class: "pause" });
    const text = [`paused ${formatLatency(length)}`, formatLatency(length)]
      .find(words => words.length * CHARACTER_WIDTH + 8 < width);
    if (text) svg(chart, "text", { x: left + width / 2, y: top + height / 2 + 5, class: "pause-length" }, text);
  }
  const earlier = periods(before);
  for (const { left, width } of earlier) {
    svg(chart, "rect", { x: left, y: top + height + 5, width, height: 9, rx: 4, class: "before" });
  }
  const sum = formatLatency(earlier.reduce((total, { length }) => total + length, 0));
  if (earlier.length) svg(chart, "text", { x: earlier[0].left, y: top + height + 29 }, `before: ${sum}`);
}

/**
 * Names each new owner above the lane, unless the name would cover the previous one.
 * @param {Lane} lane @param {string} partition @param {ChallengeMoment} moment
 */
function drawOwners({ chart, x, top }, partition, { now: { run }, t }) {
  let owner = "", free = 0;
  for (const [from, member, owned] of run.groups[groupOf(run)].owners) {
    if (from > t || member === owner || !owned.includes(partition)) continue;
    const text = `consumer ${numberOf(member)}`;
    const left = Math.max(free, Math.min(x(from), chart.clientWidth - text.length * CHARACTER_WIDTH));
    svg(chart, "text", { x: left, y: top - 6 }, text);
    [owner, free] = [member, left + text.length * CHARACTER_WIDTH];
  }
}

/** @type {Measure} */
export const REBALANCES = {
  draw(root, moment) {
    const { now: { run, records, fault }, t, end } = moment;
    const isWide = root.clientWidth >= MIN_WIDE;
    const partitions = partitionsOf(run);
    root.style.setProperty("--chart-height", `${partitions.length * (isWide ? 110 : 104) + 50}px`);
    const { chart, x, bottom } = addTimeChart(root, isWide ? NAME_WIDTH : 8, end);
    if (t >= fault.t) {
      svg(chart, "path", { d: `M${x(fault.t)},0V${bottom}`, class: "fault-line" });
      svg(chart, "text", { x: x(fault.t) + 8, y: 14 }, fault.text.replace(`${groupOf(run)}/`, ""));
    }
    const pitch = (bottom - 20) / partitions.length;
    partitions.forEach((partition, i) => {
      const height = Math.min(66, pitch - (isWide ? 58 : 74));
      const lane = { chart, x, isWide, height, top: 20 + (i + 1) * pitch - 34 - height };
      const name = isWide ? { x: 0, y: lane.top + height / 2 + 6 } : { x: x(0), y: lane.top - 22 };
      svg(chart, "text", { ...name, class: "lane-name" }, `Partition ${numberOf(partition)}`);
      svg(chart, "rect", { x: x(0), y: lane.top, width: x(t) - x(0), height, rx: 6, class: "lane" });
      const pauses = pausesOf(moment.now).filter(pause => pause[2] === partition).map(([from]) => from);
      drawRecords(lane, records.filter(record => record.partition === partition && record.processed <= t), pauses);
      drawPauses(lane, partition, moment);
      drawOwners(lane, partition, moment);
    });
  },
  end: of => Math.min(of.run.end, 1.5 + lastTime([...of.records.map(record => record.processed),
    ...pausesOf(of).map(pause => pause[1])])),
  harm(amount, of) {
    const count = new Set(pausesOf(of).map(pause => pause[2])).size;
    return `The pauses of ${pluralize(count, "partition")} add up to ${amount}`;
  },
  label: "Pauses",
};
