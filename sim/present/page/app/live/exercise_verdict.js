// The verdict of an exercise: a grid of goals and faults, in which a failed cell is a button.
import { addButton, make } from "../common/dom.js";

/** @param {Ticket} ticket */
export function budgetLabel({ budget, cost, settings }) {
  const prices = settings.filter(({ price }) => price).map(({ name, price }) => `${price} for each of the ${name}`);
  return `The cost is at most ${budget}, at ${prices.join(" and ")}. Yours is ${cost}.`;
}

/** @param {HTMLElement} list @param {boolean} holds @param {string} label */
function addGoal(list, holds, label) {
  const item = make(list, "li");
  make(item, "b", holds ? "holds" : "fails", holds ? "ok" : "FAIL");
  item.append(` ${label}`);
}

/**
 * @param {HTMLElement} root @param {Ticket} ticket @param {ExerciseVerdict} verdict
 * @param {(fault: number, seed: number) => void} replay
 * @returns {HTMLButtonElement[]} the failed cells
 */
export function showVerdict(root, ticket, { solved, goals, needless, warnings }, replay) {
  make(root, "h2", solved ? "holds" : "fails", solved ? "Solved" : "Not solved");
  const table = make(root, "table", "verdict-grid");
  const cause = make(root, "p", "cause");
  const list = make(root, "ol");
  const head = make(table, "tr");
  make(head, "th", "", "Goal").scope = "col";
  goals.forEach(({ label, cells }, i) => {
    Object.assign(make(head, "th", "", String(i + 1)), { scope: "col", title: label });
    addGoal(list, cells.every(cell => !cell.failed), label);
  });
  if (ticket.budget !== null) addGoal(list, ticket.cost <= ticket.budget, budgetLabel(ticket));
  /** @type {HTMLButtonElement[]} */
  const buttons = [];
  ticket.faults.forEach(({ name }, fault) => {
    const row = make(table, "tr");
    make(row, "th", "", name).scope = "row";
    goals.forEach(({ cells: { [fault]: cell } }, goal) => {
      const node = make(row, "td", cell.checked ? "holds" : "", cell.failed ? "" : cell.checked ? "ok" : "–");
      if (!cell.failed) return;
      const failure = `${name} fails goal ${goal + 1} with ${cell.failed} of ${ticket.seeds} seeds`;
      const reason = cell.cause ? `Cause: ${cell.cause}` : `The goal is: ${goals[goal].label}.`;
      const button = addButton(node, "FAIL", "replay", () => {
        for (const other of buttons) other.setAttribute("aria-pressed", String(other === button));
        cause.textContent = `${failure}. ${cell.measured} ${reason}`;
        replay(fault, cell.seed);
      }, `${failure}. Replay that run.`);
      buttons.push(button);
    });
  });
  if (buttons.length) table.createCaption().textContent = "Click a failure to replay that run.";
  for (const text of warnings) make(root, "p", "run-warning", `Warning: ${text}`);
  if (!solved) return buttons;
  for (const name of needless) make(root, "p", "", `The goals also hold without your change of ${name}.`);
  showExplanation(root, ticket);
  return buttons;
}

/** @param {HTMLElement} root @param {Ticket} ticket */
export function showExplanation(root, { explanation, interview }) {
  if (explanation) make(root, "p", "", explanation);
  if (interview) make(root, "p", "interview", `In an interview: “${interview}”`);
}
