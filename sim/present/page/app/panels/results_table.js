// The figures at the end: a column for each run, its head chooses it; of a single run a column for each producer.
import { asks } from "../common/cause_links.js";
import { make } from "../common/dom.js";
import { causeOf, longestHold, longestPause, most, seenAt, sum, unprocessed } from "../model/state.js";
import { count, seconds } from "../model/text.js";

/** @typedef {{run: Run, index: number, names: string[], title: string}} Column */
/** @typedef {{chosen: number, together: boolean, seen: Run[]}} Choice */
/** @typedef {{choose: (index: number) => void, compare: () => void, go: (index: number, t: number) => void}} Acts */

/** @param {HTMLElement} root @param {Run[]} runs @param {Choice} choice @param {Acts} acts */
export function verdict(root, runs, choice, acts) {
  root.textContent = "";
  const several = runs.length > 1, table = make(root, "table"), head = make(table, "tr");
  /** @type {Column[]} */
  const columns = several ? runs.map((run, index) => ({ run, index, names: Object.keys(run.producers), title: run.label }))
    : Object.keys(runs[0].producers).slice(0, 6).map(name => ({ run: runs[0], index: 0, names: [name], title: name }));
  const writes = columns.some(c => c.names.length);
  if (!columns.length) columns.push({ run: runs[0], index: 0, names: [], title: "" });  // nobody writes
  make(head, "td", "", "at the end");
  for (const column of columns) {
    const cell = make(head, "th");
    cell.scope = "col";
    if (!several) { cell.textContent = column.title; continue; }
    const button = make(cell, "button", "variant", column.title);
    button.setAttribute("aria-pressed", String(!choice.together && column.index === choice.chosen));
    button.classList.toggle("seen", choice.together && choice.seen.includes(column.run));
    button.title = `Show this run (${column.index + 1})`;
    button.dataset.at = String(column.index);
    button.onclick = () => acts.choose(column.index);
  }
  if (several) {
    const button = make(make(head, "td", "compare"), "button", "variant", "side by side");
    button.dataset.at = "all";
    button.setAttribute("aria-pressed", String(choice.together));
    button.title = "Show all runs at the same time (c)";
    button.onclick = acts.compare;
  }
  /**
   * @param {string} title @param {(c: Column) => number | string} value
   * @param {(c: Column) => number | undefined} [when] a greater figure than 0 is bad, and happens then
   * @param {string} [harm] what it counts, as causes have it @param {string} [of] a group
   */
  const row = (title, value, when, harm, of) => {
    const line = make(table, "tr");
    make(line, "th", "", title).scope = "row";
    for (const column of of && !several ? columns.slice(0, 1) : columns) {  // a group reads what all wrote
      const v = value(column), bad = !!when && v > 0, cell = make(line, "td", bad ? "bad" : "");
      if (of && !several) cell.colSpan = columns.length;
      if (column.index === choice.chosen && several && !choice.together) cell.classList.add("chosen");
      const text = typeof v === "number" ? count(v) : v, t = bad && when ? when(column) : undefined;
      const cause = harm && text && text !== "0" ? causeOf(column.run, harm, of ? [of] : column.names) : undefined;
      if (t === undefined && !cause) { cell.textContent = text; continue; }
      const figure = make(cell, "button", "figure", text);
      figure.dataset.at = String(column.index);
      if (cause) {
        figure.title = `Why? ${cause.says[0]}`;
        asks(figure, column.run, cause, seenAt(column.run, cause));
      } else if (t !== undefined) {
        figure.title = `Go to ${seconds(t)}`;
        figure.onclick = () => acts.go(column.index, t);
      }
    }
    return line;
  };
  const counts = (/** @type {keyof Counts} */ key) => (/** @type {Column} */ c) => sum(c.names.map(n => c.run.producers[n].counts[key] || 0));
  const first = (/** @type {number[]} */ times) => times.length ? Math.min(...times) : undefined;
  const stray = (/** @type {string} */ kind) => (/** @type {Column} */ c) => first(c.run.strays.filter(s => s.kind === kind && c.names.includes(s.who)).map(s => s.t));
  if (writes) {
    row("acknowledged", counts("acked"));
    row("lost", counts("lost"), c => {
      const pieces = c.run.lost.filter(l => c.names.includes(l.who)), stored = pieces.filter(l => l.broker);
      return first((stored.length ? stored : pieces).map(l => l.gone));
    }, "lost");
  }
  /** @type {[keyof Counts, string, ((c: Column) => number | undefined)][]} */
  const rows = [["duplicated", "duplicated", stray("stored twice")], ["reordered", "reordered", stray("out of order")],
    ["reordered_by_key", "reordered within a key", () => undefined], ["split_keys", "keys in several partitions", () => undefined], ["failed", "failed", () => undefined]];
  for (const [key, title, when] of rows) if (columns.some(c => counts(key)(c) > 0)) row(title, counts(key), when, key === "reordered_by_key" ? "reordered" : key);
  if (writes) row("max latency", c => { const wait = most(c.names.map(n => c.run.producers[n].longest)); return wait ? seconds(wait) : ""; }, undefined, "outage");
  for (const group of new Set(runs.flatMap(r => Object.keys(r.delivery)))) {
    for (const [key, title, harm] of /** @type {["redelivered" | "skipped" | "unread", string, string][]} */ ([["redelivered", "redelivered", "duplicated"], ["skipped", "skipped", "skipped"], ["unread", "unread", "lag"]]))
      if (runs.some(r => r.delivery[group] && r.delivery[group][key]))
        row(`${group}: ${title}`, c => c.run.delivery[group] ? c.run.delivery[group][key] : "", key === "unread" ? undefined : () => undefined, harm, group);
    if (runs.some(r => unprocessed(r, group))) row(`${group}: committed, not processed`, c => unprocessed(c.run, group), () => undefined, "skipped", group);
    /** @type {[string, string, (run: Run) => number][]} */
    const times = [["last stable offset stalled", "outage", r => longestHold(r, [group])], ["longest pause", "pause", r => longestPause(r, group)]];
    for (const [title, harm, length] of times)
      if (runs.some(r => length(r) > 1)) row(`${group}: ${title}`, c => length(c.run) ? seconds(length(c.run)) : "", undefined, harm, group);
  }
  for (const pipeline of new Set(runs.flatMap(r => Object.keys(r.effects || {})))) {
    const effects = (/** @type {Column} */ c) => (c.run.effects || {})[pipeline];
    row(`${pipeline}: processed once`, c => effects(c) ? effects(c).once : "", undefined, undefined, pipeline);
    for (const [key, title, outputs] of /** @type {["twice" | "missing", string, number][]} */ ([["twice", "processed more than once", 2], ["missing", "missing", 0]])) {
      const harmed = (/** @type {Column} */ c) => (effects(c) && effects(c).harmed || []).filter(h => h.outputs === outputs);
      row(`${pipeline}: ${title}`, c => effects(c) ? effects(c)[key] : "", c => first(harmed(c).flatMap(h => h.t === null ? [] : [h.t])), undefined, pipeline);
      if (runs.some(r => r.effects && r.effects[pipeline] && r.effects[pipeline][key]))
        row("affected records", c => harmed(c).map(h => h.places.slice(0, 3).join(", ") + (h.places.length > 3 ? " and others" : "") + (h.blow ? `: ${h.blow}` : "")).join("; "), undefined, undefined, pipeline).className = "words";
    }
  }
}
