// The table of final results, with the figures of the summary. Each run has a column, whose header selects it.
import { linkToCause } from "../common/cause_links.js";
import { make } from "../common/dom.js";
import { causeOf, isInstanceOf, longestLsoStall, timeToShow } from "../model/state.js";
import { formatDuration } from "../model/text.js";

/** @typedef {{chosen: number, sideBySide: boolean}} Choice */
/** @typedef {{choose: (index: number) => void, goTo: (index: number, t: number) => void}} Callbacks */
/** @typedef {Partial<PageFigure> & {value: string}} ResultCell */
/** @typedef {{label: string, cells: ResultCell[], isText?: boolean}} ResultRow It has a cell for each run. */

/**
 * The times at which the records of a figure were harmed, as far as the data has them.
 * @param {Run} run @param {ResultCell} figure @returns {number[]}
 */
function harmTimes(run, { name, client }) {
  const isOwn = (/** @type {{who: string}} */ { who }) => !client || isInstanceOf(who, client);
  const strays = (/** @type {string} */ kind) => run.strays.filter(s => s.kind === kind && isOwn(s)).map(s => s.t);
  const inputs = (/** @type {number} */ outputs) => Object.entries(run.effects ?? {}).filter(([who]) => isOwn({ who }))
    .flatMap(([, { harmed = [] }]) => harmed).flatMap(h => h.outputs === outputs && h.t !== null ? [h.t] : []);
  if (name === "duplicated") return strays("stored twice");
  if (name === "reordered") return strays("out of order");
  if (name === "twice") return inputs(2);
  if (name === "missing") return inputs(0);
  const losses = name === "lost" ? run.lost.filter(isOwn) : [], stored = losses.filter(loss => loss.broker !== null);
  return (stored.length ? stored : losses).map(loss => loss.gone);
}

/**
 * The figures of real groups that the list lacks, such as those that are not measured.
 * @param {Run[]} runs @returns {ResultRow[]}
 */
function realGroupRows(runs) {
  const missing = runs.flatMap(run => run.real_groups ?? []).filter(({ group, label }) =>
    !runs[0].figures.some(figure => figure.client === group && figure.label.startsWith(label)));
  return [...new Map(missing.map(row => [`${row.label} (${row.group})`, row]))].map(([label, row]) => ({
    label,
    cells: runs.map(run => run.real_groups?.find(own => own.group === row.group && own.label === row.label)
      ?? { value: "" }),
  }));
}

/** @param {Run[]} runs @returns {ResultRow[]} */
function stallRows(runs) {
  return [...new Set(runs.flatMap(run => Object.keys(run.delivery)))].flatMap(client => {
    const stalls = runs.map(run => longestLsoStall(run, [client]));
    const cells = stalls.map(stall => ({ value: stall ? formatDuration(stall) : "", client, harm: "outage" }));
    return stalls.some(stall => stall > 1) ? [{ label: `last stable offset stalled (${client})`, cells }] : [];
  });
}

/**
 * The input records of each pipeline that have several outputs or none.
 * @param {Run[]} runs @returns {ResultRow[]}
 */
function affectedInputRows(runs) {
  const pipelines = [...new Set(runs.flatMap(run => Object.keys(run.effects ?? {})))];
  return pipelines.flatMap(pipeline => [2, 0].flatMap(outputs => {
    const cells = runs.map(run => ({
      value: (run.effects?.[pipeline]?.harmed ?? []).filter(inputs => inputs.outputs === outputs)
        .map(({ places, blow }) =>
          places.slice(0, 3).join(", ") + (places.length > 3 ? " and others" : "") + (blow ? `: ${blow}` : ""))
        .join("; "),
    }));
    const label = `records with ${outputs ? "duplicate" : "missing"} output (${pipeline})`;
    return cells.some(cell => cell.value) ? [{ label, cells, isText: true }] : [];
  }));
}

/**
 * A value leads to its cause, or else to the time of the harm.
 * @param {HTMLElement} row @param {Run} run @param {number} index @param {ResultCell} figure
 * @param {Callbacks["goTo"]} goTo
 */
function addResultCell(row, run, index, figure, goTo) {
  const { value, bad, harm, client } = figure, cell = make(row, "td", bad ? "bad" : "");
  const cause = harm && value ? causeOf(run, harm, client ? [client] : undefined) : undefined;
  const t = Math.min(...bad ? harmTimes(run, figure) : []);
  if (!cause && t === Infinity) {
    cell.textContent = value;
    return;
  }
  const button = make(cell, "button", "figure", value);
  button.dataset.at = String(index);
  if (cause) {
    button.title = `Why? ${cause.says[0]}`;
    linkToCause(button, run, cause, timeToShow(run, cause));
  } else {
    button.title = `Go to ${formatDuration(t)}`;
    button.onclick = () => goTo(index, t);
  }
}

/** @param {HTMLElement} root @param {Run[]} runs @param {Choice} choice @param {Callbacks} callbacks */
export function showResultsTable(root, runs, choice, callbacks) {
  root.textContent = "";
  const table = make(root, "table"), head = make(table, "tr");
  make(head, "td", "", "Measurements");
  runs.forEach((run, index) => {
    const cell = make(head, runs.length > 1 ? "th" : "td");
    if (runs.length === 1) return;
    cell.setAttribute("scope", "col");
    const button = make(cell, "button", "variant", run.label);
    button.setAttribute("aria-pressed", String(!choice.sideBySide && index === choice.chosen));
    button.title = `Show this run (${index + 1})`;
    button.dataset.at = String(index);
    button.onclick = () => callbacks.choose(index);
  });
  /** @type {ResultRow[]} */
  const figures = runs[0].figures.map(({ label }, i) => ({ label, cells: runs.map(run => run.figures[i]) }));
  const rows = [...figures, ...realGroupRows(runs), ...stallRows(runs), ...affectedInputRows(runs)];
  for (const { label, cells, isText } of rows) {
    const row = make(table, "tr", isText ? "words" : "");
    make(row, "th", "", label).scope = "row";
    cells.forEach((cell, index) => addResultCell(row, runs[index], index, cell, callbacks.goTo));
  }
}
