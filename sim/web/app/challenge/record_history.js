// Derives the history of each record from the pictures of a run, and reads the state of its clients. It uses no DOM.
import { recordLabels } from "../model/record_labels.js";

/**
 * The last of some steps that has begun.
 * @template {[number, ...unknown[]]} Step
 * @param {Step[] | undefined} steps @param {number} t @returns {Step | undefined}
 */
export const stepOf = (steps, t) => steps?.filter(([from]) => from <= t).pop();

/** @param {string} name such as "orders-2" or "shipping/2" */
export const numberOf = name => Number(/\d+$/.exec(name)?.[0] ?? 1);

/** @param {Run} run */
export const groupOf = run => Object.keys(run.groups)[0];

/** @param {Run} run */
export const partitionsOf = run => Object.keys(run.partitions).sort((a, b) => numberOf(a) - numberOf(b));

/** @param {Run} run @param {string} machine @param {number} t */
export const machineState = (run, machine, t) => stepOf(run.machines[machine], t)?.[1] ?? "running";

/**
 * The partitions of each member that has joined the group.
 * @param {Run} run @param {number} t @returns {Map<string, string[]>}
 */
export function assignmentsAt(run, t) {
  const name = groupOf(run);
  const members = Object.keys(run.machines)
    .filter(machine => machine.split("/")[0] === name && machineState(run, machine, t) !== "not started");
  // A member that has crashed revokes nothing, so the latest assignment of a partition decides.
  const steps = run.groups[name].owners.filter(([from]) => from <= t);
  const ownerOf = (/** @type {string} */ partition) => steps.filter(step => step[2].includes(partition)).pop()?.[1];
  return new Map(members.map(member => [member,
    (steps.filter(step => step[1] === member).pop()?.[2] ?? []).filter(partition => ownerOf(partition) === member)]));
}

/** @param {RecordHistory} record @param {number} broker @param {number} t */
export const isStored = (record, broker, t) => !!record.stored[broker]?.some(([from, to]) => from <= t && t < to);

/**
 * The records that make up the group's lag.
 * @param {ChallengeRun} of @param {number} t
 */
export const waitingAt = ({ records }, t) => records.filter(record => record.readable <= t && t < record.processed);

/**
 * The last of some times, without those of events that did not occur.
 * @param {number[]} times
 */
export const lastTime = times => Math.max(0, ...times.filter(Number.isFinite));

/** @param {Curve} curve @param {number} count */
function timeOfCount(curve, count) {
  const index = curve.findIndex((value, i) => i % 2 === 1 && value >= count);
  return index < 0 ? Infinity : curve[index - 1];
}

/**
 * Updates the periods in which the replicas of a partition have its records.
 * @param {RecordHistory[]} records @param {PartitionPicture} partition @param {number} t
 * @param {(box: number) => RecordHistory | undefined} recordOf
 */
function addReplicas(records, partition, t, recordOf) {
  for (const { broker, boxes } of partition.replicas) {
    const present = new Set(boxes.map(recordOf));
    for (const record of records) {
      if (present.has(record)) record.partition = partition.name;
      const periods = record.stored[broker] ?? [];
      record.stored[broker] = periods;
      const open = periods.find(([, to]) => to === Infinity);
      if (present.has(record) && !open) periods.push([t, Infinity]);
      if (!present.has(record) && open && record.partition === partition.name) open[1] = t;
    }
  }
}

/** @param {RecordHistory[]} records in the order of their sends */
function markOvertaken(records) {
  records.forEach((record, i) => {
    if (!record.label.key || record.processed === Infinity) return;
    const later = records.slice(i + 1).filter(other => other.label.key === record.label.key);
    record.overtakenBy = later.filter(other => other.processed < record.processed).pop();
  });
}

/**
 * The records of the run's producer, in the order of their sends.
 * @param {Run} run @param {Pictures} pictures @returns {RecordHistory[]}
 */
export function recordHistories(run, pictures) {
  const [{ handed }] = Object.values(run.producers);
  /** @type {Map<string, RecordHistory>} */
  const byId = new Map([...recordLabels(pictures)].map(([id, label]) => [id, {
    label, partition: "", stored: {}, isLost: false, sent: id.includes("#") ? timeOfCount(handed, numberOf(id) + 1) : 0,
    acknowledged: Infinity, failed: Infinity, readable: Infinity, processed: Infinity,
  }]));
  const records = [...byId.values()];
  const recordOf = (/** @type {number} */ box) => byId.get(pictures.boxes[box][1]);
  for (const { t, partitions } of pictures.steps) {
    /** @param {number} box @param {"sent" | "failed" | "readable" | "processed"} event */
    const note = (box, event) => {
      const record = recordOf(box);
      if (record) record[event] = Math.min(record[event], t);
    };
    for (const partition of partitions) {
      const { replicas, leader, watermark, groups, outside } = partition;
      addReplicas(records, partition, t, recordOf);
      const log = replicas.find(replica => replica.broker === leader)?.boxes ?? [];
      for (const box of log) if (pictures.boxes[box][0] < watermark) note(box, "readable");
      for (const [box, , isProcessed] of groups[0]?.received ?? []) if (isProcessed) note(box, "processed");
      for (const [, state, box] of outside) note(box, state === "failed" ? "failed" : "sent");
    }
    const states = new Map(partitions.flatMap(({ outside }) => outside).map(([, mark, box]) => [recordOf(box), mark]));
    for (const record of records) {
      const state = states.get(record);
      record.isLost = state === "missing";
      if (record.isLost || !state && record.partition) record.acknowledged = Math.min(record.acknowledged, t);
    }
  }
  markOvertaken(records);
  return records;
}
