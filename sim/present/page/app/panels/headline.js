// The headline of the report, the runs that did better, and the table of lost records.
import { asks } from "../common/cause_links.js";
import { make } from "../common/dom.js";
import { belongs, causeOf, counted, longestHold, longestWait, most, seenAt, sum } from "../model/state.js";
import { count, many, seconds, sentence, stamp, tight } from "../model/text.js";

const MOST = 3;  // problems in the headline

/**
 * The run to open with: most acknowledged records lost (of nearly equal ones the last), else one that waits twice as long as the first.
 * @param {Run[]} runs
 */
export function worst(runs) {
  const lost = most(runs.map(r => counted(r, "lost"))), longest = most(runs.map(longestWait));
  if (lost) return most(runs.map((r, i) => (counted(r, "lost") >= 0.9 * lost ? i : 0)));
  return longestWait(runs[0]) < longest / 2 ? runs.findIndex(r => longestWait(r) === longest) : 0;
}

/**
 * Settings that differ: whose, which, here, there.
 * @param {Run} run @param {Run} other @returns {string[][]}
 */
export function differences(run, other) {
  /** @type {string[][]} */
  const found = [];
  for (const [who, here] of Object.entries(run.settings.values)) {
    const there = other.settings.values[who] || {};
    for (const [key, value] of Object.entries(here)) if (key in there && there[key] !== value) found.push([who, key, String(value), String(there[key])]);
  }
  return found;
}

/**
 * "checkout acks 1 → all, enable.idempotence false → true"
 * @param {string[][]} found
 */
export const changes = found => found.slice(0, 3).map(([who, key, here, there], i) => `${i && found[i - 1][0] === who ? "" : who + " "}${key} ${here} → ${there}`).join(", ")
  + (found.length > 3 ? " and more" : "");

/**
 * Runs that were struck alike and came out better.
 * @param {Run[]} runs @param {Run} run
 */
export function better(runs, run) {
  const blows = String(run.settings.timeline);
  return runs.filter(r => r !== run && String(r.settings.timeline) === blows && differences(run, r).length && !counted(r, "lost") && gain(run, r));
}

/**
 * How another run did better, or null. `consumers` says that only the consumers benefit.
 * @param {Run} run @param {Run} other
 */
export function gain(run, other) {
  const wait = longestWait(other), left = unread(run), hold = longestHold(run);
  if (counted(run, "lost")) return { consumers: false, text: `none lost, max latency ${seconds(wait)}` };
  if (wait < longestWait(run) / 2) return { consumers: false, text: `max latency ${seconds(wait)}` };
  if (left > 1000 && unread(other) < left / 2) return { consumers: true, text: `${many(unread(other), "unread record")} instead of ${count(left)}` };
  if (hold > LONG && longestHold(other) < hold / 2) return { consumers: true, text: `last stable offset stalls for ${seconds(longestHold(other))} instead of ${seconds(hold)}` };
  return null;
}

/**
 * The records that are unread at the end, over all groups.
 * @param {Run} run
 */
export const unread = run => sum(Object.values(run.delivery).map(d => d.unread));

const LONG = 5, SHORT = 1;  // seconds: a notable stall of the last stable offset, and a wait that is too short to mention

/**
 * The problems for the headline, the most serious first. Its first sentence already covers the producers' losses and
 * waits. Pause, lag and latency often describe the same incident, so a client gets only one of them.
 * @param {Run} run
 */
export function problems(run) {
  const waits = (/** @type {Cause} */ c) => c.timed || c.harm === "lag";
  const covered = (/** @type {Cause} */ c) => (c.timed || c.harm === "lost") && Object.keys(run.producers).some(producer => belongs(producer, c.of));
  const minor = (/** @type {Cause} */ c) => c.timed && c.amount <= SHORT || waits(c) && (counted(run, "lost") > 0 || c.lines.every(index => run.story[index].lesser));
  const causes = (run.causes || []).filter(c => !covered(c) && !minor(c));
  return causes.filter(c => !waits(c) || c === causes.find(other => other.of === c.of && waits(other))).slice(0, MOST);
}

/** @param {HTMLElement} root @param {Run[]} runs @param {Run} run @param {(index: number) => void} choose */
export function answer(root, runs, run, choose) {
  root.textContent = "";
  const lost = counted(run, "lost"), told = counted(run, "acked"), line = make(root, "p", "outcome"), writers = Object.keys(run.producers);
  const acks = (/** @type {string} */ who) => `producer ${who} with acks=${(run.settings.values[who] || {}).acks}`;
  const why = (/** @type {Cause | undefined} */ cause) => {
    if (!cause) return;
    const last = line.lastChild instanceof Element ? line.lastChild : line, text = /** @type {Text} */ (last.lastChild), word = (text.data.match(/(\d\S*\s)?\S+$/) || [""])[0];
    text.data = text.data.slice(0, text.length - word.length);
    const end = make(last, "span", "whole", word);  // it never stands alone in a line
    asks(make(end, "button", "why", "why?"), run, cause, seenAt(run, cause)).title = cause.says[0];
  };
  if (run.label) make(line, "b", "", run.label + ": ");
  if (lost) {
    make(line, "b", "bad", `${count(lost)} of ${count(told)} acknowledged records ${lost > 1 ? "are" : "is"} lost`);
    const hurt = writers.filter(w => run.producers[w].counts.lost), safe = writers.filter(w => !run.producers[w].counts.lost);
    line.append(writers.length > 1 && hurt.length < 4 ? ` (${hurt.map(acks).join("; ")}).` : ".");
    if (safe.length && safe.length < 4)
      line.append(` ${safe.map(w => sentence(`${acks(w)} lost none (max latency ${seconds(run.producers[w].longest)})`)).join(" ")}`);
    why(causeOf(run, "lost", writers));
  } else if (told) {
    line.append(`${run.label ? "n" : "N"}o acknowledged record is lost. The maximum produce latency is ${seconds(longestWait(run))}.`);
    why(causeOf(run, "outage", writers) || causeOf(run, "latency", writers));
  }
  for (const cause of problems(run)) {
    make(line, "b", "bad", " " + tight(sentence(cause.headline, cause.of)));
    why(cause);
  }
  const splitKeys = counted(run, "split_keys");
  if (splitKeys) make(line, "b", "bad", ` ${many(splitKeys, "key")} ${splitKeys > 1 ? "have" : "has"} records in more than one partition.`);
  const runsBetter = better(runs, run);
  if (!runsBetter.length) return;
  const row = make(root, "p", "saved", "Runs that did better: ");
  for (const other of runsBetter.slice(0, 3)) {
    const button = make(row, "button", "", changes(differences(run, other)));
    button.dataset.at = String(runs.indexOf(other));
    button.title = `Show ${other.label}`;
    make(button, "small", "", gain(run, other)?.text);
    button.onclick = () => choose(runs.indexOf(other));
  }
}

/**
 * "offsets 16,005 to 19,997"
 * @param {Lost} piece
 */
export const offsets = piece => `offset${piece.records > 1 ? "s" : ""} ${count(piece.from)}${piece.records > 1 ? ` to ${count(piece.from + piece.records - 1)}` : ""}`;

/**
 * The lost records, one line per piece; each instant is a link.
 * @param {HTMLElement} root @param {Run[]} runs @param {(index: number, t: number) => void} go
 */
export function proof(root, runs, go) {
  const all = runs.flatMap((run, i) => run.lost.map(piece => ({ run, i, piece })));
  root.hidden = !all.length;
  if (!all.length) return;
  make(root, "h2", "", "Acknowledged records that were lost");
  const table = make(make(root, "div", "wide"), "table"), head = make(table, "tr");
  for (const title of [runs.length > 1 ? "run" : "", "records", "location", "acknowledged", "lost", "removed from the log"]) make(head, "th", "", title).scope = "col";
  const time = (/** @type {HTMLElement} */ cell, /** @type {number} */ i, /** @type {number} */ t) => {
    make(cell, "button", "time", runs[i].end < 600 ? seconds(t) : stamp(t, runs[i].end, 1)).onclick = () => go(i, t);
  };
  for (const { run, i, piece } of all.slice(0, 40)) {
    const row = make(table, "tr"), p = run.partitions[piece.partition];
    const cut = piece.broker && p && p.cuts.find(c => c.broker === piece.broker && c.t >= piece.since && c.from <= piece.from && c.to > piece.from);
    make(row, "td", "", run.label);
    const cause = causeOf(run, "lost", [piece.who]), records = make(row, "td", "number");
    if (cause) asks(make(records, "button", "figure", count(piece.records)), run, cause, piece.gone).title = `Why? ${cause.says[0]}`;
    else records.textContent = count(piece.records);
    make(row, "td", "", piece.broker ? `${piece.partition}, ${offsets(piece)}, on broker ${piece.broker}` : `${piece.partition}: never appended to the log`);
    const when = make(row, "td");
    time(when, i, piece.since);
    if (seconds(piece.until) !== seconds(piece.since)) {
      when.append(" to ");
      time(when, i, piece.until);
    }
    time(make(row, "td"), i, piece.gone);
    const last = make(row, "td");
    if (cut) time(last, i, cut.t);
  }
  if (all.length > 40) make(root, "p", "", `The table omits ${many(all.length - 40, "more range")}.`);
}
