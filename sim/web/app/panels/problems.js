// The problems of a run with their causes. The report derives no cause from the recorded state.
import { linkToCause } from "../common/cause_links.js";
import { make } from "../common/dom.js";
import { causeOfProblem, timeToShow } from "../model/state.js";
import { keepUnitsAttached, sentence } from "../model/text.js";

/**
 * The entries of the summary. Data without `problems` has only the answers of `why`.
 * @param {Run} run @returns {{text: string, details: string[], cause?: Cause}[]}
 */
function entriesOf(run) {
  if (!run.problems) return (run.causes ?? []).map(cause => ({ text: sentence(cause.headline, cause.of), details: cause.says, cause }));
  return run.problems.flatMap(problem => [{ ...problem, cause: causeOfProblem(run, problem) }, ...problem.episodes ?? []]);
}

/**
 * The problems of a run as in the summary, the worst first.
 * @param {HTMLElement} root @param {Run} run
 */
export function listProblems(root, run) {
  root.textContent = "";
  const entries = entriesOf(run);
  if (entries.length) make(root, "h2", "", run.label ? `Problems (${run.label})` : "Problems");
  const list = make(root, "ol", "problem-list");
  for (const { text, details, cause } of entries) {
    const item = make(list, "li");
    if (cause?.cause) item.dataset.cause = cause.cause;
    make(item, "b", "", keepUnitsAttached(text));
    if (cause) linkToCause(make(item, "button", "why", "Why?"), run, cause, timeToShow(run, cause));
    for (const line of details) make(item, "div", "", keepUnitsAttached(line));
  }
  for (const text of run.warnings ?? []) make(root, "p", "run-warning", keepUnitsAttached(`Warning: ${text}`));
  if (run.warm_start_hint) make(root, "p", "small", run.warm_start_hint);
}
