// Shows the scenario's `ask` questions, and hides the results and events until the user answers or skips.
import { make } from "../common/dom.js";

/** @typedef {{asked: QuizQuestion, run: Run, correct: number}} QuizItem `run` is shown with the question. */
/**
 * @typedef {object} Callbacks
 * @property {(run: Run, t: number) => void} preview Shows a run up to a time, while the results are hidden.
 * @property {() => void} close The user has read the answer, or has skipped the question.
 * @property {() => void} reveal Shows the results of the run that the question has shown.
 */

/**
 * The questions that have exactly one correct answer in these runs.
 * @param {Run[]} runs @returns {QuizItem[]}
 */
function quizItems(runs) {
  return (runs[0].asked || []).flatMap(({ question }, index) => {
    const relevant = runs.flatMap(run => {
      const variant = (run.asked || [])[index];
      return variant && variant.question === question && variant.concerned ? [{ run, variant }] : [];
    });
    if (!relevant.length) return [];
    const [{ run, variant: asked }] = relevant, correct = asked.answers.map((_, i) => i).filter(i => relevant.every(entry => entry.variant.answers[i].holds));
    return correct.length === 1 ? [{ asked, run, correct: correct[0] }] : [];
  });
}

export class Quiz {
  /** @param {HTMLElement} root @param {Callbacks} callbacks */
  constructor(root, callbacks) {
    this.root = root;
    this.callbacks = callbacks;
    /** @type {QuizItem[]} */
    this.remaining = [];
    /** @type {Set<string>} The questions that were shown. No question is shown twice. */
    this.seen = new Set();
    this.title = document.title;
    addEventListener("beforeprint", () => this.skip());
  }

  /** Whether a question is open and the results are hidden. */
  get isWaiting() { return document.body.classList.contains("betting"); }

  /** @param {Run[]} runs */
  begin(runs) {
    this.end();
    this.remaining = quizItems(runs).filter(item => !this.seen.has(item.asked.question));
    this.ask();
  }

  end() {
    this.reveal();
    this.root.hidden = true;
    this.remaining = [];
  }

  reveal() {
    document.body.classList.remove("betting");
    document.title = this.title;
  }

  ask() {
    const item = this.remaining.shift();
    if (!item) return;
    this.seen.add(item.asked.question);
    this.root.textContent = "";
    this.root.hidden = false;
    document.body.classList.add("betting");
    document.title = item.asked.question;  // the lesson's name would reveal the answer
    const title = make(this.root, "h2", "", item.asked.question);
    title.tabIndex = -1;
    const buttons = make(this.root, "p", "offers");
    item.asked.answers.forEach((answer, i) => { make(buttons, "button", "offer", answer.text).onclick = () => this.showAnswer(item, i); });
    make(buttons, "button", "skip", "Skip the question").onclick = () => this.skip();
    this.callbacks.preview(item.run, item.asked.until || 0);
  }

  /**
   * Selects the answer whose number is the pressed key.
   * @param {string} key
   */
  handleKey(key) {
    const button = this.root.querySelectorAll("button.offer")[Number(key) - 1];
    if (button instanceof HTMLElement) button.click();
  }

  skip() {
    if (!this.isWaiting) return;
    this.end();
    this.callbacks.reveal();
    this.callbacks.close();
  }

  /** @param {QuizItem} bet @param {number} chosen */
  showAnswer({ asked, correct }, chosen) {
    const isCorrect = chosen === correct;
    this.reveal();
    this.callbacks.reveal();
    this.root.hidden = false;
    this.root.textContent = "";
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
    if (this.remaining.length) make(buttons, "button", "", "Next question").onclick = () => {
      this.ask();
      /** @type {HTMLElement} */ (this.root.querySelector("h2")).focus();  // the focused button was removed
    };
    make(buttons, "button", "", "Show the steps").onclick = () => this.callbacks.close();
    line.focus();
  }
}
