// The picture of Lag: the records that wait in each partition, and their number over time.
import { make, svg } from "../common/dom.js";
import { groupOf, lastTime, numberOf, partitionsOf, waitingAt } from "./record_history.js";
import { addBox, addIdleMembers, addNote, addOwner, addRow, addTimeChart } from "./record_rows.js";

const SHOWN_PROCESSED = 8;
/** In seconds after the last record. The chart then shows the step of that record. */
const LAST_STEP = 0.2;
/** In seconds. The new owner has then fetched the records, but has processed none. */
const AFTER_TAKEOVER = 1e-4;

/** @type {WeakMap<ChallengeRun, [number, number][]>} */
const curves = new WeakMap();

/**
 * The lag after each change up to a time, as [t, records].
 * @param {ChallengeRun} of @param {number} until
 */
function lagSteps(of, until) {
  /** @type {[number, number][]} */
  const curve = curves.get(of) ?? (of.run.pictures?.steps ?? []).map(({ t }) => [t, waitingAt(of, t).length]);
  curves.set(of, curve);
  return curve.filter(([t, count], i) => t <= until && count !== curve[i - 1]?.[1]);
}

/**
 * The replay lasts until the last record is readable, the lag has had its peak, and each partition has an owner again.
 * @param {ChallengeRun} of
 */
function replayEnd(of) {
  const { run, records } = of, steps = lagSteps(of, Infinity);
  const peak = Math.max(0, ...steps.map(([, count]) => count));
  const takeover = lastTime((run.groups[groupOf(run)].pauses ?? []).map(([, to]) => to));
  return Math.max(LAST_STEP + lastTime(records.map(record => record.readable)), takeover + AFTER_TAKEOVER,
    steps.find(([, count]) => count === peak)?.[0] ?? 0);
}

/** @param {HTMLElement} root @param {ChallengeMoment} moment */
function drawLagChart(root, { now, before, t, end }) {
  const heading = make(root, "p", "picture-heading");
  make(heading, "b", "", "Lag: records that wait in the log");
  addNote(heading, `peak: ${Math.max(0, ...lagSteps(now, t).map(step => step[1]))}`).classList.add("lag-peak");
  const { chart, x, bottom } = addTimeChart(root, 36, end, 30);
  const runs = before ? [before, now] : [now];
  const peak = Math.max(1, ...runs.flatMap(of => lagSteps(of, end).map(step => step[1])));
  const y = d3.scaleLinear().domain([0, Math.ceil(peak / 10) * 10]).range([bottom, 22]);
  for (const count of y.ticks(2)) {
    svg(chart, "path", { d: `M${x(0)},${y(count)}H${x(end)}`, class: "grid-line" });
    svg(chart, "text", { x: x(0) - 8, y: y(count) + 5, class: "at-end" }, String(count));
  }
  const outlineOf = (/** @type {ChallengeRun} */ of) =>
    `M${x(0)},${y(0)}${lagSteps(of, t).map(([from, count]) => `H${x(from)}V${y(count)}`).join("")}H${x(t)}`;
  if (before) svg(chart, "path", { d: `${outlineOf(before)}V${y(0)}Z`, class: "before" });
  svg(chart, "path", { d: `${outlineOf(now)}V${y(0)}Z`, class: "lag-area in-log" });
  const lag = waitingAt(now, t).length;
  svg(chart, "text", { x: x(t) + 5, y: y(lag) + 2, class: "lag-now" }, String(lag));
  if (!before) return;
  // The grey area can be behind the other one, so its outline is drawn on top.
  svg(chart, "path", { d: outlineOf(before), class: "before-line" });
  const highest = Math.max(0, ...lagSteps(before, t).map(step => step[1]));
  const place = { x: Math.max(x(0) + 110, x(t) - 30), y: y(highest + 1) - 5, class: "at-end" };
  svg(chart, "text", place, `peak before: ${highest}`);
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
    const { now, now: { run }, t } = moment;
    make(make(root, "p", "picture-heading"), "b", "", "Not yet processed");
    for (const partition of partitionsOf(run)) {
      const { head, boxes } = addRow(root, `Partition ${numberOf(partition)}`, "partition-row");
      addOwner(head, run, partition, t);
      for (const record of waitingAt(now, t).filter(other => other.partition === partition)) {
        addBox(boxes, record, "", record.readable, moment);
      }
    }
    addIdleMembers(root, run, t);
    drawLastProcessed(root, moment);
    drawLagChart(root, moment);
  },
  end: replayEnd,
  harm: amount => `The lag grows to ${amount} ${amount === "1" ? "record" : "records"}`,
  label: "Peak lag",
};
