// Describes the stages of a followed record, and finds the machines that have the record at a stage.
import { formatCount, formatSeconds, pluralize, sentence } from "./text.js";

/**
 * @typedef {object} RecordPlace
 * @property {"producer" | "broker" | "member"} kind
 * @property {string} name
 * @property {string} text
 * @property {string} [partition]
 * @property {number} [offset]
 */

/** @param {FollowedRecord} record */
export const recordLabel = record => record.key ?? record.id;

/** @param {FollowedStage} stage @param {FollowedRecord} record */
function partitionText({ partition, number, detail, who }, { key }) {
  const leader = who ? `, which ${who} leads` : ", which has no leader";
  if (number === 1) return `the record goes to the topic's only partition, ${partition}${leader}`;
  const place = `partition ${partition}${leader}`;
  /** @type {Record<string, string>} */
  const texts = {
    hash: `the hash of the key ${key}${number ? `, modulo ${number} partitions,` : ""} selects ${place}`,
    named: `the application names ${place}`,
    "round robin": `the producer uses the partitions in turn, and selects ${place}`,
    table: `the producer's partition table selects ${place}`,
    "no key": `the record has no key, and the partitioner selects ${place}`,
    "key ignored": `the partitioner ignores the key ${key}, and selects ${place}`,
  };
  return texts[detail ?? ""];
}

/** @param {FollowedStage} stage @param {FollowedRecord} record */
function stageText(stage, record) {
  const { who, partition, detail, number = 0, until = 0 } = stage;
  const offset = `offset ${formatCount(stage.offset ?? 0)}`;
  const group = `group ${who.split("/")[0]}`;
  const key = record.key === undefined ? "without a key" : `with the key ${record.key}`;
  const wasStored = record.stages.slice(0, record.stages.indexOf(stage)).some(({ kind }) => kind === "appended");
  const repeats = `${pluralize(number, "retry fails", "retries fail")} in the same way, until ${formatSeconds(until)}`;
  /** @type {Record<FollowedStage["kind"], string>} */
  const texts = {
    send: `the application passes a record ${key} to producer ${who}`,
    resend: `the application passes the record to producer ${who} again`,
    partition: partitionText(stage, record),
    request: `the producer sends the record to ${who} in a produce request`,
    retry: `the producer retries, and sends the record to ${who}`,
    error: `the request fails with ${detail}${number ? `. ${repeats}` : ""}`,
    acknowledged: detail === "0" ? `with acks=0, producer ${who} reports success without a response from the broker`
      : `producer ${who} receives the leader's acknowledgement (acks=${detail})`,
    failed: `producer ${who} reports the record as failed with ${detail}`,
    "producer ended": `the process of producer ${who} ends before the record is acknowledged`,
    appended: `${who} appends the record to its log of ${partition} at ${offset}`,
    duplicated: `${who} appends the record again, at ${offset}. Its log now has a duplicate`,
    deduplicated: `${who} recognizes the retry by its sequence number. The record stays at ${offset} and is not `
      + "appended again",
    replicated: `${who}, a follower, fetches the record and stores it at ${offset}`,
    "high watermark": `the high watermark of ${partition} on ${who} passes ${offset}. Consumers can read only below `
      + "the high watermark",
    "leader with record": `${who} becomes the leader of ${partition}, and its log has the record`,
    "leader without record": `${who} becomes the leader of ${partition}`
      + (wasStored ? ", and its log does not have the record" : ". No broker has stored the record yet"),
    "transaction committed": "the coordinator decides to commit the record's transaction",
    "transaction aborted": "the coordinator decides to abort the record's transaction",
    "transaction timed out": "the coordinator aborts the record's transaction after transaction.timeout.ms",
    truncated: `${who} truncates its log, which removes the record at ${offset}`,
    "disk loss": `${who} loses the part of its log that has the record`,
    deleted: `the log start offset on ${who} passes ${offset}, so this replica no longer has the record`,
    compacted: `compaction removes the record from the log on ${who}`,
    "replica deleted": `${who} deletes its replica of ${partition}, and the record with it`,
    "topic deleted": "the topic is deleted, and the record with it",
    delivered: `consumer ${who} of ${group} receives the record from poll()`,
    redelivered: `${group} receives the record again: poll() returns ${offset} to consumer ${who}`,
    "duplicate delivered": `${group} receives a duplicate of the record: poll() returns ${offset} to consumer ${who}`,
    passed: `consumer ${who} continues at offset ${formatCount(number)}, and skips the record at ${offset}`,
    processed: `consumer ${who} finishes processing the record`,
    dismissed: `consumer ${who} skips the record or forwards it, without processing it`,
    "member ended": `the process of consumer ${who} ends before it has processed the record`,
    committed: `${group} commits offset ${formatCount(number)} of ${partition}, which is past the record's ${offset}`,
    unsent: `the run ends before the application can pass the record to producer ${who}`,
    unanswered: `the run ends, and producer ${who} has no result for the record`,
    lost: `the record is lost. The producer reported success, but the leader, ${who}, does not have it when the run `
      + "ends",
    undelivered: `the run ends, and ${group} has not received the record`,
    skipped: `the run ends, and ${group} has not received the record. Its position is already past ${offset}`,
    unprocessed: `the run ends, and consumer ${who} has not processed the record`,
    uncommitted: `the run ends, and ${group} has not committed an offset past the record`,
  };
  return texts[stage.kind];
}

/** @param {FollowedRecord} record @param {number} index */
export function stageSentence(record, index) {
  const isCut = !record.complete && index === record.stages.length - 1;
  return sentence(stageText(record.stages[index], record)) + (isCut ? " Later stages were not recorded." : "");
}

/** @type {Record<string, string>} What the marker of the producer says after a stage. */
const AT_PRODUCER = {
  send: "in send()", resend: "in send()", partition: "buffered", request: "in flight", retry: "in flight",
  error: "error", acknowledged: "acknowledged", failed: "failed", "producer ended": "",
};
/** @type {Record<string, string>} */
const AT_MEMBER = {
  delivered: "received", redelivered: "redelivered", "duplicate delivered": "duplicate", processed: "processed",
  dismissed: "not processed", "member ended": "",
};
const ADDS_COPY = new Set(["appended", "duplicated", "replicated"]);
const REMOVES_COPY = new Set(["truncated", "disk loss", "deleted", "compacted", "replica deleted"]);

/**
 * The machines that have the record after a stage.
 * @param {FollowedRecord} record @param {number} index @returns {RecordPlace[]}
 */
export function placesAt(record, index) {
  /** @type {Map<string, RecordPlace>} */
  const clients = new Map();
  /** @type {FollowedStage[]} */
  let copies = [];
  for (const stage of record.stages.slice(0, index + 1)) {
    const { kind, who, partition, offset, detail } = stage;
    if (kind in AT_PRODUCER) {
      const text = kind === "acknowledged" && detail === "0" ? "sent" : AT_PRODUCER[kind];
      clients.set("", { kind: "producer", name: record.producer, text });
    }
    if (kind in AT_MEMBER) clients.set(who, { kind: "member", name: who, text: AT_MEMBER[kind] });
    if (ADDS_COPY.has(kind)) copies.push(stage);
    if (REMOVES_COPY.has(kind))
      copies = copies.filter(copy => copy.who !== who || copy.partition !== partition || copy.offset !== offset);
    if (kind === "topic deleted") copies = [];
  }
  /** @type {Map<string, RecordPlace>} */
  const logs = new Map();
  for (const { who: name, partition, offset = 0 } of copies) {
    const earlier = logs.get(name + partition);
    const text = `${earlier ? earlier.text + " and" : "offset"} ${formatCount(offset)}`;
    logs.set(name + partition, { kind: "broker", name, partition, offset, text });
  }
  return [...logs.values(), ...clients.values()].filter(place => place.text);
}
