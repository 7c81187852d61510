// The goals of an exercise or a review. A judged one has its outcome, and a button for each fault that it fails.
import { addButton, make } from "../common/dom.js";
import { keepUnitsAttached } from "../model/text.js";

/** @typedef {{fault?: string, goal?: string}} SelectedFailure Without a goal, it is the first that this fault fails. */
/** @typedef {(fault: string, seed: number, goal: number) => void} ReplayFailure */

/** @param {Ticket} ticket */
function budgetLabel({ budget, cost, settings }) {
  const prices = settings.filter(({ price }) => price).map(({ name, price }) => `${price} for each of the ${name}`);
  return `The cost is at most ${budget}, at ${prices.join(" and ")}. Yours is ${cost}.`;
}

/**
 * The goals with the budget. `holds` is absent without a verdict.
 * @param {Ticket} ticket @param {ExerciseVerdict} [verdict]
 * @returns {ListedGoal[]}
 */
function goalsOf(ticket, verdict) {
  const goals = verdict?.goals.map(goal => ({ ...goal, holds: goal.cells.every(cell => !cell.failed) }))
    ?? ticket.goals;
  if (ticket.budget === null) return goals;
  return [...goals, { label: budgetLabel(ticket), holds: verdict && ticket.cost <= ticket.budget }];
}

/** @param {Ticket} ticket @param {ExerciseVerdict} verdict */
export function verdictHeading(ticket, verdict) {
  const goals = goalsOf(ticket, verdict);
  const failed = goals.filter(goal => !goal.holds).length;
  if (verdict.solved) return "Solved: all goals hold";
  return `Not solved: ${failed} of ${goals.length} goal${goals.length === 1 ? "" : "s"} fail${failed === 1 ? "s" : ""}`;
}

/**
 * @param {HTMLElement} root @param {Ticket} ticket @param {ExerciseVerdict | undefined} verdict
 * @param {SelectedFailure} selected @param {ReplayFailure} replay
 */
export function showGoals(root, ticket, verdict, selected, replay) {
  const faults = ticket.faults.map(({ name }) => name);
  listGoals(root, goalsOf(ticket, verdict), { faults, seeds: ticket.seeds }, selected, replay);
  if (verdict) showRemarks(root, ticket, verdict);
}

/**
 * @param {HTMLElement} root @param {ListedGoal[]} goals @param {{faults: string[], seeds: number}} runs
 * @param {SelectedFailure} selected @param {ReplayFailure} replay
 */
export function listGoals(root, goals, runs, selected, replay) {
  const hadFocus = root.contains(document.activeElement);
  root.textContent = "";
  make(root, "h2", "", "Goals");
  const list = make(root, "ol", "exercise-goals");
  goals.forEach(({ label, holds, cells = [] }, goal) => {
    const item = make(list, "li");
    if (holds !== undefined) addOutcomeMark(item, holds);
    item.append(keepUnitsAttached(label));
    if (cells.every(cell => !cell.failed)) return;
    const faults = make(item, "p", "choices");
    cells.forEach(({ failed, seed, measured, cause }, fault) => {
      if (!failed) return;
      const name = runs.faults[fault];
      const title = `${name} fails this goal. Replay that run.`;
      const button = addButton(faults, name, "replay", () => replay(name, seed, goal), title);
      const isSelected = name === selected.fault && Number(selected.goal ?? goal) === goal
        && !list.querySelector(".exercise-failure");
      button.setAttribute("aria-pressed", String(isSelected));
      if (!isSelected) return;
      if (hadFocus) button.focus({ preventScroll: true });
      const failure = make(item, "div", "exercise-failure");
      make(failure, "p", "is-harm", keepUnitsAttached(measured).replace(": ", ":\u00a0"));
      if (failed < runs.seeds) make(failure, "p", "", `It fails with ${failed} of ${runs.seeds} random seeds.`);
      if (cause) make(failure, "p", "", keepUnitsAttached(cause));
    });
  });
}

/** @param {HTMLElement} parent @param {boolean} holds */
export function addOutcomeMark(parent, holds) {
  const mark = make(parent, "b", holds ? "is-fixed" : "is-harm", holds ? "✓ " : "✗ ");
  mark.setAttribute("role", "img");
  mark.setAttribute("aria-label", holds ? "Holds:" : "Fails:");
}

/** @param {HTMLElement} root @param {Ticket} ticket @param {ExerciseVerdict} verdict */
function showRemarks(root, ticket, { solved, needless, warnings }) {
  for (const name of needless) make(root, "p", "", `The goals also hold without your change of ${name}.`);
  if (solved) showExplanation(root, ticket);
  if (!warnings.length) return;
  const details = make(root, "details");
  make(details, "summary", "", warnings.length === 1 ? "1 warning" : `${warnings.length} warnings`);
  for (const text of warnings) make(details, "p", "", text);
}

/** @param {HTMLElement} root @param {Ticket} ticket */
export function showExplanation(root, { explanation, interview }) {
  if (explanation) make(root, "p", "", explanation);
  if (!interview) return;
  const details = make(root, "details", "interview");
  make(details, "summary", "", "In an interview");
  make(details, "p", "", `“${interview}”`);
}
