// The table, the goals and the heading of a review. The words of the cells come from the engine.
import { addButton, make } from "../common/dom.js";
import { keepUnitsAttached, pluralize } from "../model/text.js";
import { addOutcomeMark } from "./exercise_verdict.js";

/** The headings of `columns`, which has the cells in this order. */
const COLUMNS = ["Harm to records", "Write outage", "Partition pause", "Lag, peak", "Recovery"];

/** @param {ReviewedDesign} review @param {ReviewedRow["verdict"]} verdict */
const countOf = ({ rows }, verdict) => rows.filter(row => row.verdict === verdict).length;

/**
 * The goals for which no row applies. The scenario's expectations need none.
 * @param {ReviewedDesign} review
 */
const uncheckedGoals = review => countOf(review, "pending") || countOf(review, "not_tested") ? []
  : review.goals.filter(({ name, checked }) => name !== "expect" && !checked.length);

/**
 * A goal holds only when each row has run and was a full test.
 * @param {ReviewedDesign} review @returns {ListedGoal[]}
 */
export function goalsOfReview(review) {
  const isComplete = !countOf(review, "pending") && !countOf(review, "not_tested");
  const unchecked = uncheckedGoals(review).map(goal => goal.name);
  return review.goals.flatMap(({ name, label, checked }) => {
    const cells = review.rows.map(({ runs, worst_seed: worst }) => {
      const failing = runs.filter(run => run.failures.some(failure => failure.goal === name));
      const run = failing.find(({ seed }) => seed === worst) ?? failing[0];
      const measured = run?.failures.find(failure => failure.goal === name)?.measured ?? "";
      return { checked: true, failed: failing.length, seed: run?.seed ?? 0, measured, cause: "" };
    });
    const fails = cells.some(cell => cell.failed);
    if (!fails && unchecked.includes(name)) return [{ label, cells, holds: undefined }];
    return fails || checked.length ? [{ label, cells, holds: fails ? false : isComplete || undefined }] : [];
  });
}

/** @param {ReviewedDesign} review @returns {Headline} */
export function reviewHeading(review) {
  const rows = review.rows.length - countOf(review, "not_applicable");
  const [pending, failed, untested] = /** @type {const} */ (["pending", "fail", "not_tested"])
    .map(verdict => countOf(review, verdict));
  const seeds = review.rows[0].runs.length;
  const estimates = review.scale > 1 ? ` The scale is 1:${review.scale}, and ~ marks an estimate.` : "";
  const method = `Each row has the worst of ${pluralize(seeds, "run")}.${estimates}`;
  const detail = seeds ? `${method} Click a cell to replay it.` : "";
  if (pending) return { text: `Review: ${rows - pending} of ${rows} rows have run …`, detail };
  if (failed) return { text: `Review: a goal fails in ${failed} of ${rows} rows`, detail, tone: "is-harm" };
  if (untested) return { text: `Review: no goal fails, but ${untested} of ${rows} rows are not tested`, detail };
  const [unchecked] = uncheckedGoals(review);
  if (unchecked) return { text: `Review: no goal fails, but no row checks “${unchecked.label}”`, detail };
  return { text: `Review: all goals hold in all ${rows} rows`, detail, tone: "is-fixed" };
}

/** @param {HTMLElement} root @param {ReviewedDesign} review @param {(fault: string, seed: number) => void} replay */
export function showReviewTable(root, review, replay) {
  const focused = root.contains(document.activeElement) && document.activeElement?.getAttribute("data-do");
  const { scrollTop, scrollLeft } = root;
  root.textContent = "";
  const table = make(root, "table"), head = make(table, "tr");
  const titles = review.rows.some(row => row.columns?.alert) ? [...COLUMNS, "First alert"] : COLUMNS;
  for (const title of ["Fault", ...titles]) make(head, "th", "", title).scope = "col";
  for (const { fault, label, verdict, reason, cell, columns = {}, worst_seed: seed } of review.rows) {
    if (verdict === "not_applicable") continue;
    const line = make(table, "tr"), title = Object.assign(make(line, "th"), { scope: "row" });
    line.dataset.fault = fault;
    const mark = make(title, "span", "review-mark", verdict === "not_tested" ? "?" : "");
    if (verdict === "pass" || verdict === "fail") addOutcomeMark(mark, verdict === "pass");
    if (seed === undefined) title.append(label);
    else addButton(title, label, `replay-${fault}`, () => undefined).title = `Replay the fault ${fault}`;
    if (seed !== undefined) line.onclick = () => replay(fault, seed);
    if (verdict === "pending" || cell.kind === "not_tested") {
      make(line, "td", "review-note", verdict === "pending" ? "…" : `not tested: ${reason}`).colSpan = titles.length;
      continue;
    }
    const harmed = { missing: 0, wrong: 0, late: COLUMNS.length - 1 }[cell.kind];
    Object.values(columns).map(keepUnitsAttached)
      .forEach((text, i) => make(line, "td", i === harmed ? "is-harm" : "", text));
  }
  Object.assign(root, { scrollTop, scrollLeft });
  [...root.querySelectorAll("button")].find(button => button.dataset.do === focused)?.focus({ preventScroll: true });
}
