// A short summary for a chat: the problem, its cause, a setting that avoids it, and the command that reproduces it.
import { copyButton, make } from "../common/dom.js";
import { betterRun, settingDifferences, worstProblem } from "../model/outcome.js";
import { formatOffsets } from "./lost_records.js";
import { timeToShow } from "../model/state.js";
import { joinWithAnd, pluralize, formatDuration } from "../model/text.js";

/**
 * The content of the summary.
 * @param {PageData} data @param {Run[]} runs @param {Run} run
 */
function summaryOf(data, runs, run) {
  const better = betterRun(runs, run), changes = better ? settingDifferences(run, better.other) : [];
  const worst = worstProblem(run), cause = worst?.cause;
  const head = worst ? worst.text.slice(0, -1) : "No acknowledged record is lost";
  /** @type {[string, string][]} */
  const rows = [];
  const faults = run.story.filter(l => l.kind === "fault" && !l.lesser).slice(0, 3).map(l => `${l.text}${l.why ? ` (${l.why})` : ""} at ${formatDuration(l.t)}`);
  if (faults.length) rows.push(["Faults", joinWithAnd(faults)]);
  const loss = run.lost.slice().sort((a, b) => b.records - a.records)[0];
  if (loss) {
    rows.push(["Lost records", `${loss.partition}${loss.broker !== null ? `, ${formatOffsets(loss)}` : ""}`
      + `, acknowledged from ${formatDuration(loss.since)} to ${formatDuration(loss.until)}`
      + (run.lost.length > 1 ? `; ${pluralize(run.lost.length - 1, "more range")}` : "")]);
    rows.push(["Lost at", formatDuration(loss.gone)]);
  }
  if (cause) rows.push(["Cause", cause.says.join(" ")]);
  const harms = run.figures.filter(figure => figure.bad).map(({ label, value }) => `${label}: ${value}`);
  if (harms.length) rows.push(["Records", harms.join("; ")]);
  if (better) {
    const told = better.figures.map(({ label, client, before, after }) =>
      `${label}${client && ` (${client})`}: ${after} instead of ${before}`);
    rows.push(["With the change", told.join("; ")]);
  }
  rows.push(["Reproduce", `${data.command || "kafkasim"}, fingerprint ${run.fingerprint}`]);
  return { head, bad: !!worst, changes, rows, at: (cause && timeToShow(run, cause)) ?? (run.faults.length ? run.faults[0].start : run.end / 2) };
}

/** @param {HTMLDialogElement} dialog @param {PageData} data @param {Run[]} runs @param {Run} run @param {(t: number) => void} goTo */
export function showSummary(dialog, data, runs, run, goTo) {
  const summary = summaryOf(data, runs, run);
  dialog.textContent = "";
  make(dialog, "p", "small", [run.scenario, run.label].filter(Boolean).join(": "));
  make(dialog, "h2", summary.bad ? "bad" : "", summary.head);
  for (const [owner, key, value, otherValue] of summary.changes.slice(0, 3)) {
    const line = make(dialog, "p", "set", `${owner}: `);
    make(line, "s", "", `${key}=${value}`);
    line.append(" → ");
    make(line, "b", "", `${key}=${otherValue}`);
  }
  const table = make(dialog, "table");
  for (const [title, text] of summary.rows) {
    const row = make(table, "tr");
    make(row, "th", "", title).scope = "row";
    make(row, "td", "", text);
  }
  const bar = make(dialog, "p", "bar-of-buttons");
  copyButton(bar, "Copy as text", () => [summary.head,
    ...summary.changes.slice(0, 3).map(([owner, key, value, otherValue]) => `${owner}: ${key} ${value} -> ${otherValue}`),
    ...summary.rows.map(([title, text]) => `${title}: ${text}`)].join("\n")).classList.add("main");
  make(bar, "button", "", `Go to ${formatDuration(summary.at)}`).onclick = () => { dialog.close(); goTo(summary.at); };
  make(bar, "button", "", "Close").onclick = () => dialog.close();
  if (!dialog.open) dialog.showModal();
}
