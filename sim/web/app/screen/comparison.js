// The tables that compare the variants on the last step, and a changed run with the run before the change.
import { make } from "../common/dom.js";
import { worstProblem } from "../model/outcome.js";
import { formatCount, keepUnitsAttached } from "../model/text.js";
import { trafficText } from "./verdict.js";

/** @typedef {{label: string, values: string[], isText?: boolean}} FigureColumn It has a value for each run. */

/** With more figures than this, a row has no space for a sentence. */
const MAX_FIGURES_WITH_PROBLEM = 2;

/**
 * A number from 1,000 on gets separators and no decimals.
 * @param {string} value
 */
const formatFigure = value => /^[1-9]\d{3,14}(\.\d+)?$/.test(value) ? formatCount(Number(value)) : value;

/**
 * The figures of the scenario's `show`. A label can occur more than once.
 * @param {Run[]} runs @returns {FigureColumn[]}
 */
function shownColumns(runs) {
  /** @type {FigureColumn[]} */
  const columns = [];
  runs.forEach((run, i) => {
    for (const [label, value] of run.shown) {
      const found = columns.find(other => other.label === label && !other.values[i]);
      const column = found ?? { label, values: runs.map(() => "") };
      column.values[i] = formatFigure(value);
      if (!found) columns.push(column);
    }
  });
  return columns;
}

/**
 * The most serious figures that differ between the runs.
 * @param {Run[]} runs @returns {FigureColumn[]}
 */
const differingColumns = runs => runs[0].differing.slice(0, MAX_FIGURES_WITH_PROBLEM)
  .map(i => ({ label: runs[0].figures[i].label, values: runs.map(run => run.figures[i].value) }));

/** @param {Run[]} runs */
function columnsOf(runs) {
  const shown = shownColumns(runs);
  const columns = shown.length ? shown : differingColumns(runs);
  const problems = runs.map(run => worstProblem(run)?.text ?? (run.problems ? "none" : ""));
  if (columns.length > MAX_FIGURES_WITH_PROBLEM || new Set(problems).size === 1) return columns;
  return [...columns, { label: "worst problem", values: problems, isText: true }];
}

/**
 * The summary's table before and after a change. The figures that differ come first.
 * @param {HTMLElement} root @param {NonNullable<Run["comparison"]>} comparison
 */
export function showChangeTable(root, comparison) {
  make(root, "p", "change-heading", keepUnitsAttached(`${comparison.change}. ${trafficText(comparison)}`));
  showFigureTable(root, comparison, true);
}

/** @param {HTMLElement} root @param {Comparison} comparison @param {boolean} hasBefore */
export function showFigureTable(root, { rows }, hasBefore) {
  if (rows.some(([, , , , , isDiscounted]) => isDiscounted)) {
    make(root, "p", "change-note", "* This figure does not count as better, because more records are missing.");
  }
  const table = make(root, "table", "change-table");
  const head = make(table, "tr");
  make(head, "td");
  for (const label of hasBefore ? ["before", "after"] : ["value"]) make(head, "th", "", label).scope = "col";
  const ordered = [true, false].flatMap(differs => rows.filter(([, , , , hasChanged]) => hasChanged === differs));
  for (const [, label, before, after, hasChanged, isDiscounted] of ordered) {
    const line = make(table, "tr", isDiscounted ? "is-discounted" : hasChanged ? "is-changed" : "");
    make(line, "th", "", label).scope = "row";
    if (hasBefore) make(line, "td", "", keepUnitsAttached(before));
    make(line, "td", "", keepUnitsAttached(after) + (isDiscounted ? "*" : ""));
  }
}

/**
 * Leaves the root empty if the runs have nothing to compare.
 * @param {HTMLElement} root @param {Run[]} runs @param {Run} selected
 */
export function showComparison(root, runs, selected) {
  root.textContent = "";
  if (selected.comparison) return;  // the verdict takes its place
  const columns = columnsOf(runs);
  if (!columns.length) return;
  const table = make(root, "table");
  const head = make(table, "tr");
  if (runs.length > 1) make(head, "th", "is-text", "variant").scope = "col";
  for (const { label, isText } of columns) make(head, "th", isText ? "is-text" : "", label).scope = "col";
  runs.forEach((run, i) => {
    const row = make(table, "tr", run === selected ? "is-selected" : "");
    if (runs.length > 1) make(row, "th", "is-text", run.label).scope = "row";
    for (const { values, isText } of columns) make(row, "td", isText ? "is-text" : "", keepUnitsAttached(values[i]));
  });
}
