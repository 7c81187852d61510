// The table of lost records.
import { linkToCause } from "../common/cause_links.js";
import { make } from "../common/dom.js";
import { causeOf } from "../model/state.js";
import { formatCount, pluralize, formatDuration, formatTime } from "../model/text.js";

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
  const titles = [runs.length > 1 ? "Run" : "", "Records", "Location", "Acknowledged", "Lost", "Removed from the log"];
  for (const title of titles) make(head, "th", "", title).scope = "col";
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
