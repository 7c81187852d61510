// The headline of the report, the runs that did better, and the table of lost records.
import { linkToCause } from "../common/cause_links.js";
import { make } from "../common/dom.js";
import { isInstanceOf, causeOf, totalCount, longestLsoStall, maxLatency, maxOf, timeToShow, sum } from "../model/state.js";
import { formatCount, pluralize, formatDuration, sentence, formatTime, keepUnitsAttached } from "../model/text.js";

const MAX_PROBLEMS = 3;  // problems in the headline

/**
 * The index of the run to show first. That is the run with the most lost records, or the last of several that are
 * nearly equal. Without losses, it is the run with the highest latency if that is over twice the first run's.
 * @param {Run[]} runs
 */
export function worstRunIndex(runs) {
  const lost = maxOf(runs.map(r => totalCount(r, "lost"))), longest = maxOf(runs.map(maxLatency));
  if (lost) return maxOf(runs.map((r, i) => (totalCount(r, "lost") >= 0.9 * lost ? i : 0)));
  return maxLatency(runs[0]) < longest / 2 ? runs.findIndex(r => maxLatency(r) === longest) : 0;
}

/**
 * The settings that differ between two runs, as [owner, key, value in `run`, value in `other`].
 * @param {Run} run @param {Run} other @returns {string[][]}
 */
export function settingDifferences(run, other) {
  /** @type {string[][]} */
  const found = [];
  for (const [owner, values] of Object.entries(run.settings.values)) {
    const otherValues = other.settings.values[owner] || {};
    for (const [key, value] of Object.entries(values)) if (key in otherValues && otherValues[key] !== value) found.push([owner, key, String(value), String(otherValues[key])]);
  }
  return found;
}

/**
 * "checkout acks 1 → all, enable.idempotence false → true"
 * @param {string[][]} found
 */
export const formatDifferences = found => found.slice(0, 3).map(([owner, key, value, otherValue], i) => `${i && found[i - 1][0] === owner ? "" : owner + " "}${key} ${value} → ${otherValue}`).join(", ")
  + (found.length > 3 ? " and more" : "");

/**
 * The runs with the same timeline and different settings that had a better outcome.
 * @param {Run[]} runs @param {Run} run
 */
export function betterRuns(runs, run) {
  const timeline = String(run.settings.timeline);
  return runs.filter(r => r !== run && String(r.settings.timeline) === timeline && settingDifferences(run, r).length && !totalCount(r, "lost") && improvement(run, r));
}

/**
 * How another run did better, or null. `consumers` says that only the consumers benefit.
 * @param {Run} run @param {Run} other
 */
export function improvement(run, other) {
  const latency = maxLatency(other), unread = unreadRecords(run), stall = longestLsoStall(run);
  if (totalCount(run, "lost")) return { consumers: false, text: `none lost, max latency ${formatDuration(latency)}` };
  if (latency < maxLatency(run) / 2) return { consumers: false, text: `max latency ${formatDuration(latency)}` };
  if (unread > 1000 && unreadRecords(other) < unread / 2) return { consumers: true, text: `${pluralize(unreadRecords(other), "unread record")} instead of ${formatCount(unread)}` };
  if (stall > LONG_STALL && longestLsoStall(other) < stall / 2) return { consumers: true, text: `last stable offset stalls for ${formatDuration(longestLsoStall(other))} instead of ${formatDuration(stall)}` };
  return null;
}

/**
 * The records that are unread at the end, over all groups.
 * @param {Run} run
 */
export const unreadRecords = run => sum(Object.values(run.delivery).map(d => d.unread));

const LONG_STALL = 5, SHORT_WAIT = 1;  // seconds: a notable stall of the last stable offset, and a wait that is too short to mention

/**
 * The problems for the headline, the most serious first. Its first sentence already covers the producers' losses and
 * waits. Pause, lag and latency often describe the same incident, so a client gets only one of them.
 * @param {Run} run
 */
export function headlineProblems(run) {
  const isDelay = (/** @type {Cause} */ c) => c.timed || c.harm === "lag";
  const covered = (/** @type {Cause} */ c) => (c.timed || c.harm === "lost") && Object.keys(run.producers).some(producer => isInstanceOf(producer, c.of));
  const minor = (/** @type {Cause} */ c) => c.timed && c.amount <= SHORT_WAIT || isDelay(c) && (totalCount(run, "lost") > 0 || c.lines.every(index => run.story[index].lesser));
  const hasLaterCause = (run.causes || []).some(c => !c.start_up);
  const causes = (run.causes || []).filter(c => !covered(c) && !minor(c) && !(c.start_up && hasLaterCause));
  return causes.filter(c => !isDelay(c) || c === causes.find(other => other.of === c.of && isDelay(other))).slice(0, MAX_PROBLEMS);
}

/** @param {HTMLElement} root @param {Run[]} runs @param {Run} run @param {(index: number) => void} choose */
export function showHeadline(root, runs, run, choose) {
  root.textContent = "";
  const lost = totalCount(run, "lost"), acked = totalCount(run, "acked"), line = make(root, "p", "outcome"), producers = Object.keys(run.producers);
  if (run.warm_start_hint) make(root, 'p', 'small', run.warm_start_hint);
  const describeAcks = (/** @type {string} */ producer) => `producer ${producer} with acks=${(run.settings.values[producer] || {}).acks}`;
  const addWhyButton = (/** @type {Cause | undefined} */ cause) => {
    if (!cause) return;
    const last = line.lastChild instanceof Element ? line.lastChild : line, text = /** @type {Text} */ (last.lastChild), word = (text.data.match(/(\d\S*\s)?\S+$/) || [""])[0];
    text.data = text.data.slice(0, text.length - word.length);
    const end = make(last, "span", "whole", word);  // keeps the button on one line with the last word
    linkToCause(make(end, "button", "why", "why?"), run, cause, timeToShow(run, cause)).title = cause.says[0];
  };
  if (run.label) make(line, "b", "", run.label + ": ");
  if (lost) {
    make(line, "b", "bad", `${formatCount(lost)} of ${formatCount(acked)} acknowledged records ${lost > 1 ? "are" : "is"} lost`);
    const withLoss = producers.filter(w => run.producers[w].counts.lost), withoutLoss = producers.filter(w => !run.producers[w].counts.lost);
    line.append(producers.length > 1 && withLoss.length < 4 ? ` (${withLoss.map(describeAcks).join("; ")}).` : ".");
    if (withoutLoss.length && withoutLoss.length < 4)
      line.append(` ${withoutLoss.map(w => sentence(`${describeAcks(w)} lost none (max latency ${formatDuration(run.producers[w].longest)})`)).join(" ")}`);
    addWhyButton(causeOf(run, "lost", producers));
  } else if (acked) {
    line.append(`${run.label ? "n" : "N"}o acknowledged record is lost. The maximum produce latency is ${formatDuration(maxLatency(run))}.`);
    addWhyButton(causeOf(run, "outage", producers) || causeOf(run, "latency", producers));
  }
  for (const cause of headlineProblems(run)) {
    make(line, "b", "bad", " " + keepUnitsAttached(sentence(cause.headline, cause.of)));
    addWhyButton(cause);
  }
  const splitKeys = totalCount(run, "split_keys");
  if (splitKeys) make(line, "b", "bad", ` ${pluralize(splitKeys, "key")} ${splitKeys > 1 ? "have" : "has"} records in more than one partition.`);
  const runsBetter = betterRuns(runs, run);
  if (!runsBetter.length) return;
  const row = make(root, "p", "saved", "Runs that did better: ");
  for (const other of runsBetter.slice(0, 3)) {
    const button = make(row, "button", "", formatDifferences(settingDifferences(run, other)));
    button.dataset.at = String(runs.indexOf(other));
    button.title = `Show ${other.label}`;
    make(button, "small", "", improvement(run, other)?.text);
    button.onclick = () => choose(runs.indexOf(other));
  }
}

/**
 * "offsets 16,005 to 19,997"
 * @param {LostRecords} loss
 */
export const formatOffsets = loss => `offset${loss.records > 1 ? "s" : ""} ${formatCount(loss.from)}${loss.records > 1 ? ` to ${formatCount(loss.from + loss.records - 1)}` : ""}`;

/**
 * Shows a table with a row for each range of lost records. Each time is a link.
 * @param {HTMLElement} root @param {Run[]} runs @param {(index: number, t: number) => void} goTo
 */
export function showLostRecords(root, runs, goTo) {
  const losses = runs.flatMap((run, i) => run.lost.map(loss => ({ run, i, loss })));
  root.hidden = !losses.length;
  if (!losses.length) return;
  make(root, "h2", "", "Acknowledged records that were lost");
  const table = make(make(root, "div", "wide"), "table"), head = make(table, "tr");
  for (const title of [runs.length > 1 ? "run" : "", "records", "location", "acknowledged", "lost", "removed from the log"]) make(head, "th", "", title).scope = "col";
  const addTimeButton = (/** @type {HTMLElement} */ cell, /** @type {number} */ i, /** @type {number} */ t) => {
    make(cell, "button", "time", runs[i].end < 600 ? formatDuration(t) : formatTime(t, runs[i].end, 1)).onclick = () => goTo(i, t);
  };
  for (const { run, i, loss } of losses.slice(0, 40)) {
    const row = make(table, "tr"), partition = run.partitions[loss.partition];
    const truncation = loss.broker !== null && partition && partition.cuts.find(c => c.broker === loss.broker && c.t >= loss.since && c.from <= loss.from && c.to > loss.from);
    make(row, "td", "", run.label);
    const cause = causeOf(run, "lost", [loss.who]), records = make(row, "td", "number");
    if (cause) linkToCause(make(records, "button", "figure", formatCount(loss.records)), run, cause, loss.gone).title = `Why? ${cause.says[0]}`;
    else records.textContent = formatCount(loss.records);
    make(row, "td", "", loss.broker !== null ? `${loss.partition}, ${formatOffsets(loss)}, on broker ${loss.broker}` : `${loss.partition}: never appended to the log`);
    const ackCell = make(row, "td");
    addTimeButton(ackCell, i, loss.since);
    if (formatDuration(loss.until) !== formatDuration(loss.since)) {
      ackCell.append(" to ");
      addTimeButton(ackCell, i, loss.until);
    }
    addTimeButton(make(row, "td"), i, loss.gone);
    const last = make(row, "td");
    if (truncation) addTimeButton(last, i, truncation.t);
  }
  if (losses.length > 40) make(root, "p", "", `The table omits ${pluralize(losses.length - 40, "more range")}.`);
}
