// Compares the outcomes of runs.
import { causeOf, causeOfProblem, totalCount, maxOf } from "./state.js";
import { formatCount, sentence } from "./text.js";

/**
 * The index of the run to show first, which has the problem with the highest rank. Data of earlier releases has no
 * ranks, so the number of lost records decides.
 * @param {Run[]} runs
 */
export function firstRunIndex(runs) {
  const ranks = runs.map(run => run.problems ? run.problems[0]?.rank ?? 0 : totalCount(run, "lost"));
  return ranks.indexOf(maxOf(ranks));
}

/**
 * The settings that differ between two runs, as [owner, key, value in `run`, value in `other`].
 * @param {Run} run @param {Run} other @returns {string[][]}
 */
export function settingDifferences(run, other) {
  /** @type {string[][]} */
  const found = [];
  for (const [owner, values] of Object.entries(run.settings.values)) {
    const otherValues = other.settings.values[owner] || {};
    for (const [key, value] of Object.entries(values)) {
      const differs = key in otherValues && otherValues[key] !== value;
      if (differs) found.push([owner, key, String(value), String(otherValues[key])]);
    }
  }
  return found;
}

/**
 * "checkout acks 1 → all, enable.idempotence false → true"
 * @param {string[][]} found
 */
export function formatDifferences(found) {
  const texts = found.slice(0, 3).map(([owner, key, value, otherValue], i) =>
    `${i && found[i - 1][0] === owner ? "" : owner + " "}${key} ${value} → ${otherValue}`);
  return texts.join(", ") + (found.length > 3 ? " and more" : "");
}

/**
 * The best of the runs with the same timeline and other settings that the simulator has rated as better, and its
 * changes.
 * @param {Run[]} runs @param {Run} run
 */
export function betterRun(runs, run) {
  const changesTo = (/** @type {Run} */ from, /** @type {Run} */ to) => from.changes[runs.indexOf(to)];
  const better = runs.filter(other => changesTo(run, other).trend === "better"
    && String(other.settings.timeline) === String(run.settings.timeline) && settingDifferences(run, other).length);
  const other = better.find(one => !better.some(rival => changesTo(one, rival).trend === "better")) ?? better[0];
  return other && { other, figures: changesTo(run, other).figures };
}

/**
 * Data of earlier releases has no list of problems. Its worst problem is the lost records, or else its first cause.
 * @param {Run} run @returns {{text: string, cause?: Cause} | undefined}
 */
export function worstProblem(run) {
  if (run.problems) return run.problems.map(problem => ({ ...problem, cause: causeOfProblem(run, problem) }))[0];
  const lost = totalCount(run, "lost");
  if (lost) {
    const share = `${formatCount(lost)} of ${formatCount(totalCount(run, "acked"))}`;
    return { text: `${share} acknowledged records ${lost > 1 ? "are" : "is"} lost.`, cause: causeOf(run, "lost") };
  }
  const cause = run.causes?.find(({ start_up: startUp }) => !startUp);
  return cause && { text: sentence(cause.headline, cause.of), cause };
}
