// The picture of Lag: the records that wait in each partition, and their number over time.
import { make, svg } from "../common/dom.js";
import { lastTime, numberOf, partitionsOf, waitingAt } from "./record_history.js";
import { addBox, addIdleMembers, addOwner, addRow, addTimeChart } from "./record_rows.js";

const SHOWN_PROCESSED = 8;
/** In seconds after the last record. The chart then shows the step of that record. */
const LAST_STEP = 0.2;

/**
 * The lag after each change up to a time, as [t, records].
 * @param {RecordHistory[]} records @param {number} until @returns {[number, number][]}
 */
function lagSteps(records, until) {
  const times = [0, ...records.flatMap(record => [record.readable, record.processed]).filter(t => t <= until)];
  return times.sort((a, b) => a - b).map(t => [t, waitingAt(records, t).length]);
}

/** @param {HTMLElement} root @param {ChallengeMoment} moment */
function drawLagChart(root, { now, before, t, end }) {
  make(make(root, "p", "picture-heading"), "b", "", "Lag: records that wait in the log");
  const { chart, x, bottom } = addTimeChart(root, 36, end, 30);
  const runs = before ? [before, now] : [now];
  const peak = Math.max(1, ...runs.flatMap(({ records }) => lagSteps(records, end).map(step => step[1])));
  const y = d3.scaleLinear().domain([0, Math.ceil(peak / 10) * 10]).range([bottom, 22]);
  for (const count of y.ticks(2)) {
    svg(chart, "path", { d: `M${x(0)},${y(count)}H${x(end)}`, class: "grid-line" });
    svg(chart, "text", { x: x(0) - 8, y: y(count) + 5, class: "at-end" }, String(count));
  }
  const outlineOf = (/** @type {ChallengeRun} */ { records }) =>
    `M${x(0)},${y(0)}${lagSteps(records, t).map(([from, count]) => `H${x(from)}V${y(count)}`).join("")}H${x(t)}`;
  if (before) svg(chart, "path", { d: `${outlineOf(before)}V${y(0)}Z`, class: "before" });
  svg(chart, "path", { d: `${outlineOf(now)}V${y(0)}Z`, class: "lag-area in-log" });
  const lag = waitingAt(now.records, t).length;
  svg(chart, "text", { x: x(t) + 5, y: y(lag) + 2, class: "lag-now" }, String(lag));
  if (!before) return;
  // The grey area can be behind the other one, so its outline is drawn on top.
  svg(chart, "path", { d: outlineOf(before), class: "before-line" });
  const highest = Math.max(...lagSteps(before.records, t).map(step => step[1]));
  const place = { x: Math.max(x(0) + 70, x(t) - 30), y: y(highest + 1) - 5, class: "at-end" };
  svg(chart, "text", place, `before: ${waitingAt(before.records, t).length}`);
}

/** @param {HTMLElement} root @param {ChallengeMoment} moment */
function drawLastProcessed(root, moment) {
  const { boxes } = addRow(root, "Last processed", "key-row");
  const processed = moment.now.records.filter(record => record.processed <= moment.t);
  for (const record of processed.sort((a, b) => a.processed - b.processed).slice(-SHOWN_PROCESSED)) {
    addBox(boxes, record, "", record.processed, moment);
  }
}

/** @type {Measure} */
export const LAG = {
  draw(root, moment) {
    const { now: { run, records }, t } = moment;
    make(make(root, "p", "picture-heading"), "b", "", "Not yet processed");
    for (const partition of partitionsOf(run)) {
      const { head, boxes } = addRow(root, `Partition ${numberOf(partition)}`, "partition-row");
      addOwner(head, run, partition, t);
      for (const record of waitingAt(records, t).filter(other => other.partition === partition)) {
        addBox(boxes, record, "", record.readable, moment);
      }
    }
    addIdleMembers(root, run, t);
    drawLastProcessed(root, moment);
    drawLagChart(root, moment);
  },
  end: ({ records }) => LAST_STEP + lastTime(records.map(record => record.readable)),
  harm: amount => `The lag grows to ${amount} ${amount === "1" ? "record" : "records"}`,
  repaired: (before, after) => `a lag of ${before} → ${after}`,
};
