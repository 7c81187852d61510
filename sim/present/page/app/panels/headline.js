// The headline of the report, the runs that did better, and the table of lost records.
import { linkToCause } from "../common/cause_links.js";
import { make } from "../common/dom.js";
import { causeOf, causeOfProblem, totalCount, longestLsoStall, maxLatency, maxOf, timeToShow, sum } from "../model/state.js";
import { formatCount, pluralize, formatDuration, sentence, formatTime, keepUnitsAttached } from "../model/text.js";

const MAX_PROBLEMS = 3;  // problems in the headline

/**
 * The index of the run to show first, which has the problem with the highest rank. Data of earlier releases has no
 * ranks, so the number of lost records decides.
 * @param {Run[]} runs
 */
export function firstRunIndex(runs) {
  const ranks = runs.map(run => run.problems ? run.problems[0]?.rank ?? 0 : totalCount(run, "lost"));
  return ranks.indexOf(maxOf(ranks));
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
const unreadRecords = run => sum(Object.values(run.delivery).map(d => d.unread));

const LONG_STALL = 5;  // seconds: a notable stall of the last stable offset

/**
 * The problems for the headline, the worst first. Data of earlier releases has no list of problems. Its headline has
 * the lost records, or else its first cause.
 * @param {Run} run @returns {{text: string, cause?: Cause}[]}
 */
export function headlineProblems(run) {
  if (run.problems) return run.problems.slice(0, MAX_PROBLEMS).map(problem => ({ text: problem.text, cause: causeOfProblem(run, problem) }));
  const lost = totalCount(run, "lost");
  if (lost) return [{ text: `${formatCount(lost)} of ${formatCount(totalCount(run, "acked"))} acknowledged records ${lost > 1 ? "are" : "is"} lost.`, cause: causeOf(run, "lost") }];
  return (run.causes || []).filter(cause => !cause.start_up).slice(0, 1).map(cause => ({ text: sentence(cause.headline, cause.of), cause }));
}

/** @param {HTMLElement} root @param {Run[]} runs @param {Run} run @param {(index: number) => void} choose */
export function showHeadline(root, runs, run, choose) {
  root.textContent = "";
  const line = make(root, "p", "outcome"), problems = headlineProblems(run);
  if (run.warm_start_hint) make(root, 'p', 'small', run.warm_start_hint);
  const addWhyButton = (/** @type {Cause | undefined} */ cause) => {
    if (!cause) return;
    const last = line.lastChild instanceof Element ? line.lastChild : line, text = /** @type {Text} */ (last.lastChild), word = (text.data.match(/(\d\S*\s)?\S+$/) || [""])[0];
    text.data = text.data.slice(0, text.length - word.length);
    const end = make(last, "span", "whole", word);  // keeps the button on one line with the last word
    linkToCause(make(end, "button", "why", "why?"), run, cause, timeToShow(run, cause)).title = cause.says[0];
  };
  if (run.label) make(line, "b", "", run.label + ": ");
  problems.forEach(({ text, cause }, i) => {
    make(line, i ? "span" : "b", "bad", keepUnitsAttached(text));
    addWhyButton(cause);
    line.append(" ");
  });
  if (totalCount(run, "acked") && !totalCount(run, "lost") && !run.problems?.some(problem => problem.harm === "lost"))
    line.append("No acknowledged record is lost." + (problems.length ? "" : ` The max produce latency is ${formatDuration(maxLatency(run))}.`));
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
