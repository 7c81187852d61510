// The picture of Durability: the records that the producer believes to be safe, and the log of each replica.
import { make } from "../common/dom.js";
import { stateLabel } from "../model/text.js";
import { isStored, lastTime, machineState, partitionsOf, stepOf } from "./record_history.js";
import { addBox, addNote, addRow } from "./record_rows.js";

const ISOLATED = "cut off";

/** @param {RecordHistory} record */
const deletedAt = record => Math.max(record.acknowledged, ...Object.values(record.stored).flat().map(([, to]) => to));

/** @param {HTMLElement} root @param {ChallengeMoment} moment */
function drawProducer(root, moment) {
  const { now, before, t } = moment;
  const { row, head, body, boxes } = addRow(root, "Producer", "is-source");
  addNote(head, "acknowledged");
  const notes = new Set();
  now.records.forEach((record, i) => {
    if (record.sent > t) return;
    const isLost = record.isLost && deletedAt(record) <= t;
    const state = record.failed <= t ? "failed" : record.acknowledged > t ? "waiting" : isLost ? "lost" : "";
    // Each record waits for a few milliseconds, which would make the note flicker.
    if (state === "failed" || state === "waiting" && t - record.sent > 0.5) notes.add(state);
    const earlier = before?.records[i]?.isLost ? "was-lost" : "";
    addBox(boxes, record, `${state && `is-${state}`} ${earlier}`, record.sent, moment);
  });
  const wasLost = before?.records.some(record => record.isLost && record.sent <= t);
  const parts = [notes.has("waiting") && "unfilled: not yet acknowledged", notes.has("failed") && "crossed out: failed",
    wasLost && "grey bar: lost before the change"];
  addNote(body, parts.filter(Boolean).join(" · ")).classList.add("row-note");
  return row;
}

/**
 * @param {HTMLElement} root @param {Partition} partition @param {number} broker @param {ChallengeMoment} moment
 */
function drawReplica(root, partition, broker, moment) {
  const { now: { run, records }, t } = moment;
  const name = `broker ${broker}`;
  const state = machineState(run, name, t);
  const isLeader = stepOf(partition.registration, t)?.[1] === broker;
  const isUp = state === "running" || state === ISOLATED;
  const isStale = !isLeader && isUp && stepOf(partition.beliefs[name], t)?.[1] === broker;
  const { row, head, body, boxes } = addRow(root, `Broker ${broker}`, isLeader ? "is-leader" : "");
  const role = isStale ? "thinks it leads" : isLeader ? "★ leader" : "follower";
  addNote(head, isUp ? role : `${role}, ${stateLabel(state)}`, isStale || !isUp);
  let note = "";
  const arrival = (/** @type {RecordHistory} */ record) => stepOf(record.stored[broker], t)?.[0] ?? Infinity;
  for (const record of records.filter(other => arrival(other) <= t).sort((a, b) => arrival(a) - arrival(b))) {
    const isLost = record.isLost && record.acknowledged <= t;
    const isHere = isStored(record, broker, t);
    if (!isHere && !isLost) continue;
    addBox(boxes, record, !isLost ? "" : isHere ? "is-at-risk" : "is-lost", arrival(record), moment);
    const copies = partition.replicas.filter(other => isStored(record, other, t)).length;
    const place = copies === 1 && isHere ? "only here, so " : "";
    if (isLost) note = copies ? `${place}they will be lost` : "deleted, so they are lost";
  }
  addNote(body, note, true).classList.add("row-note");
  return row;
}

/** @type {Measure} */
export const DURABILITY = {
  draw(root, moment) {
    const { now: { run, records }, t } = moment;
    const partition = run.partitions[partitionsOf(run)[0]];
    const target = stepOf(partition.beliefs[Object.keys(run.producers)[0]], t)?.[1] ?? -1;
    const isSending = t < (run.timeline_end ?? 0) || records.some(other => other.acknowledged > t && other.failed > t);
    const place = isSending ? partition.replicas.indexOf(target) : -1;
    root.classList.add("has-arrow");
    drawProducer(root, moment).classList.toggle("starts-arrow", place >= 0);
    partition.replicas.forEach((broker, i) => {
      const row = drawReplica(root, partition, broker, moment);
      if (i <= place) row.classList.add(i === place ? "ends-arrow" : "passes-arrow");
      const states = (run.machines[`broker ${broker}`] ?? []).filter(([from]) => from <= t).map(step => step[1]);
      if (!states.includes(ISOLATED)) return;
      const isOver = states[states.length - 1] !== ISOLATED;
      make(make(row, "div", isOver ? "cut-line" : "cut-line is-harm"), "span", "", isOver ? "was cut off" : "cut off");
    });
  },
  end: ({ run, records }) => Math.min(run.end, 0.5 + lastTime([...run.faults.map(fault => fault.end ?? 0),
    ...records.flatMap(record => [record.acknowledged, record.failed, ...Object.values(record.stored).flat(2)])])),
  harm: amount => `${amount} acknowledged ${amount === "1" ? "record is" : "records are"} lost`,
  label: "Lost records",
};
