// The texts of an exercise that are one click away. Each opens at the top of the dock.
import { addButton, make } from "../common/dom.js";
import { showExplanation } from "./exercise_verdict.js";

export class ExerciseNotes {
  /** @param {HTMLElement} root */
  constructor(root) {
    this.root = root;
    /** @type {Element | null} It gets the focus back. */
    this.opener = null;
    root.tabIndex = -1;
    root.onkeydown = event => {
      if (event.key === "Escape") this.close();
    };
  }

  /** @private @param {string} title */
  open(title) {
    const { root } = this;
    if (!root.contains(document.activeElement)) this.opener = document.activeElement;
    root.textContent = "";
    const header = make(root, "div", "exercise-notes-header");
    make(header, "h2", "", title);
    addButton(header, "Close", "close", () => this.close());
    root.focus({ preventScroll: true });
    header.scrollIntoView({ block: "center" });
  }

  close() {
    if (this.root.contains(document.activeElement) && this.opener instanceof HTMLElement) this.opener.focus();
    this.root.textContent = "";
  }

  /** @param {Ticket} ticket */
  showSetup({ ticket, setup }) {
    this.open("Set-up");
    for (const text of [ticket, setup].filter(Boolean)) make(this.root, "p", "", text);
  }

  /** @param {Ticket} ticket @param {(fault: number) => void} play */
  showFaults({ faults, goals, seeds }, play) {
    this.open("Faults");
    faults.forEach(({ name, description }, fault) => {
      const line = make(this.root, "p");
      const numbers = goals.flatMap((goal, i) => goal.faults.includes(name) ? [i + 1] : []);
      addButton(line, name, "fault", () => play(fault), `Play the fault ${name}`);
      line.append(` ${description} `);
      if (numbers.length) make(line, "small", "", `Goal${numbers.length === 1 ? "" : "s"} ${numbers.join(", ")}`);
    });
    make(this.root, "p", "", `Check runs each fault with ${seeds} random seeds.`);
  }

  /** @param {string[]} hints @param {number} count @param {() => void} showNext */
  showHints(hints, count, showNext) {
    this.open("Hints");
    for (const hint of hints.slice(0, count)) make(this.root, "p", "exercise-hint", hint);
    if (count < hints.length) addButton(make(this.root, "p"), "Next hint", "next-hint", showNext);
    else make(make(this.root, "p"), "small", "", "There is no further hint.");
  }

  /** @param {Ticket} ticket @param {() => void} use */
  showSolution(ticket, use) {
    this.open("A solution");
    make(make(this.root, "p"), "b", "", ticket.solution.join(", "));
    showExplanation(this.root, ticket);
    addButton(make(this.root, "p"), "Use these settings", "use", use);
  }

  /** @param {{title: string, solved: boolean}[]} exercises @param {number} current @param {(i: number) => void} open */
  showList(exercises, current, open) {
    this.open("Exercises");
    const list = make(this.root, "ol", "exercise-list");
    exercises.forEach(({ title, solved }, i) => {
      const button = addButton(make(list, "li"), title, "open", () => open(i));
      button.setAttribute("aria-current", String(i === current));
      if (solved) make(button, "b", "is-fixed", " ✓ solved");
    });
  }
}
