// The verdict of `kafkasim test`, which stands above the first screen.
import { make } from "../common/dom.js";

/** @param {HTMLElement} root @param {TestVerdict} verdict @param {(index: number) => void} choose @param {number} runs */
export function showTestVerdict(root, verdict, choose, runs) {
  root.hidden = false;
  if (!verdict.bugs.length) make(root, "h2", "", `${verdict.heading}.`);
  verdict.bugs.forEach((bug, i) => {
    const entry = make(root, "details", bug.proven ? "bad" : "");
    entry.open = i === 0;
    make(entry, "summary", "", bug.heading);
    make(entry, "p", "", bug.evidence);
    make(entry, "p", "", bug.cure);
    const index = verdict.runs.indexOf(bug.run);
    if (i > 0 && index >= 0 && index < runs) make(entry, "button", "", "Show this run").onclick = () => choose(index);
  });
}
