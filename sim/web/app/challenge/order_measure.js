// The picture of Order: the records of each partition, and the order in which those of each key were processed.
import { make } from "../common/dom.js";
import { lastTime, numberOf, partitionsOf } from "./record_history.js";
import { addBox, addIdleMembers, addNote, addOwner, addRow } from "./record_rows.js";

/** @param {RecordHistory[]} records @param {string} key @param {number} t */
const processedOf = (records, key, t) => records
  .filter(record => record.label.key === key && record.processed <= t).sort((a, b) => a.processed - b.processed);

/** @param {RecordHistory} record @param {number} t */
const orderState = (record, t) => record.processed > t ? "is-waiting" : record.overtakenBy ? "is-late" : "";

/** @param {HTMLElement} root @param {string} key @param {ChallengeMoment} moment */
function drawKey(root, key, moment) {
  const { now, before, t } = moment;
  const { body, boxes } = addRow(root, `Key ${key}`, "key-row");
  const records = processedOf(now.records, key, t);
  for (const record of records) addBox(boxes, record, orderState(record, t), record.processed, moment);
  const late = records.find(record => record.overtakenBy);
  if (late) addNote(body, `${late.label.text} came after ${late.overtakenBy?.label.text}`, true);
  if (!before) return;
  const earlier = make(body, "div", "row-boxes is-before");
  for (const record of processedOf(before.records, key, t)) addBox(earlier, record, orderState(record, t), 0, moment);
}

/** @type {Measure} */
export const ORDER = {
  draw(root, moment) {
    const { now: { run, records }, before, t } = moment;
    for (const partition of partitionsOf(run)) {
      const { row, boxes } = addRow(root, `Partition ${numberOf(partition)}`, "partition-row");
      for (const record of records.filter(other => other.partition === partition && other.readable <= t)) {
        addBox(boxes, record, orderState(record, t), record.readable, moment);
      }
      addOwner(row, run, partition, t).classList.add("row-owner");
    }
    addIdleMembers(root, run, t);
    const heading = make(root, "p", "picture-heading");
    make(heading, "b", "", "Processed, by key");
    if (before) addNote(heading, "grey: before");
    for (const key of new Set(records.map(record => record.label.key).sort())) if (key) drawKey(root, key, moment);
  },
  end: ({ run, records }) => Math.min(run.end, 0.5 + lastTime(records.map(record => record.processed))),
  harm: amount => `${amount} ${amount === "1" ? "record is" : "records are"} processed out of order`,
  label: "Out of order",
};
