// Shows the scenario's `ask` questions, and hides the results and events until the user answers or skips.
import { make } from "../common/dom.js";

/** @typedef {{asked: QuizQuestion, run: Run, correct: number}} QuizItem `run` is shown with the question. */
/**
 * @typedef {object} Callbacks
 * @property {(index: number) => void} answer
 * @property {() => void} next The user asks for the next question.
 * @property {() => void} close The user has read the answer, or has skipped the question.
 */

/**
 * The questions that have exactly one correct answer in these runs.
 * @param {Run[]} runs @returns {QuizItem[]}
 */
export function quizItems(runs) {
  return (runs[0].asked || []).flatMap(({ question }, index) => {
    const relevant = runs.flatMap(run => {
      const variant = (run.asked || [])[index];
      return variant && variant.question === question && variant.concerned ? [{ run, variant }] : [];
    });
    if (!relevant.length) return [];
    const [{ run, variant: asked }] = relevant;
    const correct = asked.answers.map((_, i) => i).filter(i => relevant.every(entry => entry.variant.answers[i].holds));
    return correct.length === 1 ? [{ asked, run, correct: correct[0] }] : [];
  });
}

export class Quiz {
  /** @param {HTMLElement} root @param {Callbacks} callbacks */
  constructor(root, callbacks) {
    this.root = root;
    this.callbacks = callbacks;
    this.title = document.title;
    addEventListener("beforeprint", () => this.isWaiting && callbacks.close());
  }

  /** Whether a question is open and the results are hidden. */
  get isWaiting() { return document.body.classList.contains("betting") && !document.body.matches(".choosing"); }

  hide() {
    document.body.classList.remove("betting");
    document.title = this.title;
    this.root.hidden = true;
    this.root.textContent = "";
  }

  /** @param {QuizItem} item */
  ask({ asked }) {
    this.hide();
    this.root.hidden = false;
    document.body.classList.add("betting");
    document.title = asked.question;  // the lesson's name would reveal the answer
    make(this.root, "h2", "", asked.question).tabIndex = -1;
    const buttons = make(this.root, "p", "offers");
    asked.answers.forEach((answer, i) => {
      make(buttons, "button", "offer", answer.text).onclick = () => this.callbacks.answer(i);
    });
    make(buttons, "button", "skip", "Skip the question").onclick = () => this.callbacks.close();
  }

  /** @param {QuizItem} item @param {number} chosen @param {boolean} hasNext */
  showAnswer({ asked, correct }, chosen, hasNext) {
    const isCorrect = chosen === correct;
    this.hide();
    this.root.hidden = false;
    const line = make(this.root, "p", "outcome");
    line.tabIndex = -1;
    make(line, "b", isCorrect ? "well" : "bad", isCorrect ? "Correct: " : "Incorrect. The answer is: ");
    line.append(asked.answers[correct].text);
    if (asked.overlooked) make(this.root, "p", "", asked.overlooked);
    if (asked.next) make(make(this.root, "p", "", "Next: "), "b", "", asked.next);
    if (asked.next_answer) {
      const hidden = make(this.root, "details");
      make(hidden, "summary", "", "Its answer");
      make(hidden, "p", "", asked.next_answer);
    }
    const buttons = make(this.root, "p", "offers");
    if (hasNext) make(buttons, "button", "", "Next question").onclick = () => this.callbacks.next();
    make(buttons, "button", "", "Show the steps").onclick = () => this.callbacks.close();
  }

  /** Moves the focus to the question or the answer, because the pressed button is gone. */
  focus() {
    if (this.root.firstElementChild instanceof HTMLElement) this.root.firstElementChild.focus();
  }

  /**
   * Selects the answer whose number is the pressed key.
   * @param {string} key
   */
  handleKey(key) {
    const button = this.root.querySelectorAll("button.offer")[Number(key) - 1];
    if (button instanceof HTMLElement) button.click();
  }
}
