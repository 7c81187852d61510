// The table of the last step. It compares the variants, or a changed run with the run before the change.
import { make } from "../common/dom.js";
import { worstProblem } from "../model/outcome.js";
import { formatCount, formatDuration, keepUnitsAttached } from "../model/text.js";

/** @typedef {{label: string, values: string[], isText?: boolean}} FigureColumn It has a value for each run. */

/** With more figures than this, a row has no space for a sentence. */
const MAX_FIGURES_WITH_PROBLEM = 2;
/** The rows before and after a change stand in up to this many tables side by side. */
const CHANGE_TABLES = 3, MIN_TABLE_ROWS = 5;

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
 * @param {HTMLElement} root @param {NonNullable<Run["comparison"]>} comparison @param {Comparison["rows"]} rows
 * @param {string} remark
 */
function showBeforeAndAfter(root, { change, traffic }, rows, remark) {
  const [before, after] = traffic.map(seconds => formatDuration(seconds));
  const lengths = before === after ? `Both runs send for ${after}.` : `The runs send for ${before} and for ${after}.`;
  const heading = make(root, "p", "change-heading");
  make(heading, "b", "", `${change}. `);
  heading.append(`${lengths} ${remark}`);
  const tables = make(root, "div", "change-tables");
  const size = Math.max(MIN_TABLE_ROWS, Math.ceil(rows.length / CHANGE_TABLES));
  for (let first = 0; first < rows.length; first += size) {
    const table = make(tables, "table");
    const head = make(table, "tr");
    make(head, "td");
    for (const label of ["before", "after"]) make(head, "th", "", label).scope = "col";
    for (const [, label, earlier, later, hasChanged] of rows.slice(first, first + size)) {
      const line = make(table, "tr", hasChanged ? "is-changed" : "");
      make(line, "th", "is-text", label).scope = "row";
      for (const value of [earlier, later]) make(line, "td", "", keepUnitsAttached(value));
    }
  }
}

/**
 * Shows only the figures that the last change has affected.
 * @param {HTMLElement} root @param {Run} run
 */
export function showChangedRows(root, { comparison }) {
  if (!comparison) return;
  const rows = comparison.rows.filter(([, , , , hasChanged]) => hasChanged);
  showBeforeAndAfter(root, comparison, rows, rows.length ? "These figures differ:" : "No figure differs notably.");
}

/**
 * Leaves the root empty if the runs have nothing to compare.
 * @param {HTMLElement} root @param {Run[]} runs @param {Run} selected
 */
export function showComparison(root, runs, selected) {
  root.textContent = "";
  if (selected.comparison) {
    showBeforeAndAfter(root, selected.comparison, selected.comparison.rows, "");
    return;
  }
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
