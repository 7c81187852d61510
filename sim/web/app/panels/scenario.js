// Shows the scenario files, the command that reproduces the run, and the results of the expectations.
import { copyButton, make } from "../common/dom.js";

/** @param {HTMLElement} root @param {PageData} data */
export function showScenario(root, data) {
  root.hidden = !data.sources.length;
  if (!data.sources.length) return;
  const line = make(root, "p");
  make(line, "code", "code", data.command);
  copyButton(line, "Copy the command", () => data.command);
  for (const { file, text } of data.sources) {
    const head = make(root, "h3", "", file);
    copyButton(head, "Copy the file", () => text);
    make(root, "pre", "source", text).tabIndex = 0;  // the keyboard can scroll it
  }
}

/** @param {HTMLElement} root @param {Run[]} runs */
export function showExpectations(root, runs) {
  const results = runs.flatMap(run => run.expectations.map(e => ({ ...e, label: run.label })));
  root.hidden = !results.length && !runs.some(run => run.shown.length);
  make(root, "h2", "", results.length ? "Expectations" : "Values");
  const table = make(make(root, "div", "wide"), "table");
  for (const text of new Set(results.map(e => e.text))) {
    const values = results.filter(e => e.text === text), fails = values.some(e => e.holds === false), row = make(table, "tr", fails ? "bad" : "");
    make(row, "td", "", fails ? "✕ Failed" : values.every(e => e.holds) ? "✓ Passed" : "Not judged");
    make(row, "td", "code", text);
    const same = values.every(e => e.value === values[0].value) && (values.length === runs.length || runs.length === 1);
    make(row, "td", "", same ? values[0].value : values.map(e => `${e.label}: ${e.value}`).join(", "));
  }
  const shown = runs.flatMap(run => run.shown.map(([label, value]) => ({ label, value, run: run.label })));
  for (const label of new Set(shown.map(s => s.label))) {
    const row = make(table, "tr");
    make(row, "td", "", "Value");
    make(row, "td", "", label);
    make(row, "td", "", shown.filter(s => s.label === label).map(s => (runs.length > 1 ? s.run + ": " : "") + s.value).join(", "));
  }
}
