// The findings of the analysis. The report takes every cause from here and derives none from the recorded state.
import { make } from "../common/dom.js";
import { isInstanceOf } from "../model/state.js";
import { pluralize, formatDuration, sentence, keepUnitsAttached } from "../model/text.js";

/** These problems last for a period. The others affect records, and their result remains. */
const LASTING = new Set(["outage", "pause", "lag", "latency", "errors", "retained"]);

/**
 * A run's findings, each with its time in the event list, whether a key event shows it, and the rank of its problem.
 * Data of earlier releases has no ranks, so only its losses come first.
 * @param {Run} run
 */
function timedFindings(run) {
  const entries = (run.findings || []).map(finding => ({ finding, t: finding.from, key: false, listed: false, rank: Number(finding.harm === "lost") }));
  for (const { findings = [], rank } of run.problems || []) for (const index of findings) entries[index].rank = rank;
  for (const event of run.story) for (const entry of (event.findings || []).map(index => entries[index]).filter(Boolean)) {
    if (!LASTING.has(entry.finding.harm) && !entry.listed) entry.t = event.t;
    entry.listed = true;
    entry.key = entry.key || !event.lesser;
  }
  return entries;
}

/**
 * The problem and its cause, as sentences.
 * @param {Finding} finding
 */
export const findingText = finding => keepUnitsAttached([finding.text, finding.why].filter(Boolean).map(text => sentence(text, finding.of)).join(" "));

/**
 * The finding to show at a time: the most serious one about records so far, unless a current wait began after it.
 * @param {Run} run @param {number} t @returns {Finding | undefined}
 */
export function findingAt(run, t) {
  const begun = timedFindings(run).filter(entry => entry.key && entry.finding.harm !== "latency" && entry.t <= t + 1e-4)  // a percentile describes no single time
    .sort((a, b) => b.rank - a.rank || b.t - a.t || b.finding.amount - a.finding.amount);
  const records = begun.find(({ finding }) => !LASTING.has(finding.harm));
  const wait = begun.find(entry => LASTING.has(entry.finding.harm) && t <= entry.finding.to && (!records || entry.t > records.t));
  return (wait || records)?.finding;
}

/**
 * The findings that attribute parts of the same problem to other causes.
 * @param {Run} run @param {Cause} cause
 */
export const otherCauses = (run, cause) => timedFindings(run).filter(({ finding, listed }) => listed && finding.harm === cause.harm && isInstanceOf(finding.of, cause.of) && finding.cause !== cause.cause)
  .map(({ finding }) => finding);

/**
 * The problems of a run as in the summary, the worst first.
 * @param {HTMLElement} root @param {Run} run
 */
function listProblems(root, run) {
  if (!run.problems?.length) return;
  make(root, "h2", "", run.label ? `Problems (${run.label})` : "Problems");
  const list = make(root, "ol", "problem-list");
  for (const { text, details } of run.problems) {
    const item = make(list, "li");
    make(item, "b", "", keepUnitsAttached(text));
    for (const line of details) make(item, "div", "", keepUnitsAttached(line));
  }
}

/**
 * The problems of a run, and a table of its findings in time order. Each time is a link.
 * @param {HTMLElement} root @param {Run} run @param {(t: number) => void} goTo @param {boolean} [complete] also those that no key event shows
 */
export function listFindings(root, run, goTo, complete = false) {
  const entries = timedFindings(run), shown = entries.filter(entry => complete || entry.key).sort((a, b) => a.t - b.t);
  root.textContent = "";
  root.hidden = !entries.length && !run.problems?.length;
  listProblems(root, run);
  if (!entries.length) return;
  make(root, "h2", "", run.label ? `Findings and their causes (${run.label})` : "Findings and their causes");
  const table = make(make(root, "div", "wide"), "table"), head = make(table, "tr");
  if (shown.length) for (const title of ["time", "finding", "cause"]) make(head, "th", "", title).scope = "col";
  for (const { finding, t } of shown) {
    const row = make(table, "tr");
    row.dataset.cause = finding.cause;
    make(make(row, "td"), "button", "time", formatDuration(t)).onclick = () => goTo(t);
    for (const text of [finding.text, finding.why || "unknown"]) make(row, "td", "", keepUnitsAttached(text));
  }
  if (shown.length < entries.length) make(root, "button", "", `show ${pluralize(entries.length - shown.length, "minor finding")}`).onclick = () => listFindings(root, run, goTo, true);
}
