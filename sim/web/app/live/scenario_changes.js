// Turns the user's changes into settings and requests for the engine. It uses no DOM.
import { totalCount } from "../model/state.js";

/** The traffic continues this long after a new entry. It exceeds the default session timeout of a consumer. */
const FOLLOW_UP_SECONDS = 55;
/** Shortens that time for a scenario with a high rate, so that the rerun stays fast. */
const FOLLOW_UP_RECORDS = 500000;
/** The diagram names the single records of a run with at most 60 of them. Some are left for the user to send. */
const NAMED_RECORDS = 56;
/** A run stays that short only if the traffic then continues for this long after the groups' session timeouts. */
const AFTER_TIMEOUT_SECONDS = 15;
const DEFAULT_SESSION_MS = 45000;
const MS_PER_SECOND = 1000;

/**
 * The group of a member, or the producer of an instance.
 * @param {string} machine
 */
export const clientOf = machine => machine.split("/")[0];

/** @param {Run} run */
export const timelineEnd = run => run.timeline_end ?? run.flow?.traffic_end_s ?? run.end;

/**
 * The time of an entry for a click at time t, in whole milliseconds. No entry can run in the settle phase.
 * @param {Run} run @param {number} t
 */
export function entryTime(run, t) {
  const toMs = (/** @type {number} */ seconds) => Math.ceil(Number((seconds * MS_PER_SECOND).toFixed(3)));
  return Math.max(0, Math.min(toMs(t), toMs(timelineEnd(run)) - 1)) / MS_PER_SECOND;
}

/**
 * The longest duration with which the diagram still names each record, if it leaves time for the effects of an entry.
 * @param {Run} run @param {number} t @param {number} rate
 */
function durationWithNamedRecords(run, t, rate) {
  const sessions = Object.keys(run.groups)
    .map(name => Number(run.settings.values[name]?.["session.timeout.ms"] ?? DEFAULT_SESSION_MS) / MS_PER_SECOND);
  const duration = Math.floor(NAMED_RECORDS / rate);
  return run.pictures && duration >= t + Math.max(AFTER_TIMEOUT_SECONDS, ...sessions) + AFTER_TIMEOUT_SECONDS
    ? duration : Infinity;
}

/**
 * The edit that lets the traffic continue after a new entry at time t, if the run is too short for that.
 * @param {Run} run @param {number} t
 * @param {Run[]} variants The duration applies to all variants, so it must not shorten any of them.
 */
export function longerDuration(run, t, variants) {
  const rate = totalCount(run, "sent") / Math.max(1, timelineEnd(run));
  const usual = Math.ceil(t + Math.min(FOLLOW_UP_SECONDS, FOLLOW_UP_RECORDS / rate));
  const duration = Math.min(usual, durationWithNamedRecords(run, t, rate));
  const longest = Math.ceil(Math.max(duration, ...variants.map(timelineEnd)));
  return duration > timelineEnd(run) ? [`duration=${longest}s`] : [];
}
