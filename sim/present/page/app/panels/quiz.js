// A question that stands before figures and story: whoever has bet looks closer.
import { byId, make } from "../common/dom.js";

/** @typedef {{asked: Asked, run: Run, right: number, figures: string[]}} Bet run: whose story is told first */
/**
 * @typedef {object} Acts
 * @property {(run: Run, t: number) => void} look at that instant, while the rest is covered
 * @property {(run: Run | null) => void} uncover everything; null: nobody has bet
 */

/**
 * Questions to which these runs know exactly one answer.
 * @param {Run[]} runs @returns {Bet[]}
 */
export function betsOf(runs) {
  return (runs[0].asked || []).flatMap(({ question }, place) => {
    const say = runs.flatMap(run => {
      const own = (run.asked || [])[place];
      return own && own.question === question && own.concerned ? [{ run, own }] : [];
    });
    if (!say.length) return [];
    const [{ run, own: asked }] = say, right = asked.answers.map((_, i) => i).filter(i => say.every(one => one.own.answers[i].holds));
    if (right.length !== 1) return [];
    const whose = (/** @type {Run} */ one) => say.length > 1 ? `${one.label}: ` : "";
    return [{ asked, run, right: right[0], figures: say.flatMap(one => one.own.answers[right[0]].figures.map(([line, value]) => `${whose(one.run)}${line}: ${value}`)) }];
  });
}

export class Betting {
  /** @param {HTMLElement} root @param {Acts} acts */
  constructor(root, acts) {
    this.root = root;
    this.acts = acts;
    /** @type {Bet[]} */
    this.left = [];
    /** @type {Set<string>} nothing is asked twice */
    this.known = new Set();
    this.title = document.title;
    addEventListener("beforeprint", () => this.skip());
  }

  /** Figures and story are covered. */
  get waits() { return document.body.classList.contains("betting"); }

  /** @param {Run[]} runs */
  begin(runs) {
    this.end();
    this.left = betsOf(runs).filter(bet => !this.known.has(bet.asked.question));
    this.ask();
  }

  end() {
    this.uncover();
    this.root.hidden = true;
    this.left = [];
  }

  uncover() {
    document.body.classList.remove("betting");
    document.title = this.title;
  }

  ask() {
    const bet = this.left.shift();
    if (!bet) return;
    this.known.add(bet.asked.question);
    this.root.textContent = "";
    this.root.hidden = false;
    document.body.classList.add("betting");
    document.title = bet.asked.question;  // the lesson's name says how it ends
    byId("spoken").textContent = "";  // of an instant that is covered now
    const title = make(this.root, "h2", "", bet.asked.question);
    title.tabIndex = -1;
    const offers = make(this.root, "p", "offers");
    bet.asked.answers.forEach((answer, i) => { make(offers, "button", "offer", answer.text).onclick = () => this.tell(bet, i); });
    make(make(this.root, "p"), "button", "skip", "skip the question").onclick = () => this.skip();
    this.acts.look(bet.run, bet.asked.until || 0);
  }

  /**
   * An answer by its number.
   * @param {string} key
   */
  key(key) {
    const offer = this.root.querySelectorAll("button.offer")[Number(key) - 1];
    if (offer instanceof HTMLElement) offer.click();
  }

  skip() {
    if (!this.waits) return;
    this.end();
    this.acts.uncover(null);
  }

  /** @param {Bet} bet @param {number} chosen */
  tell({ asked, run, right, figures }, chosen) {
    const well = chosen === right;
    this.uncover();
    this.acts.uncover(run);
    this.root.textContent = "";
    const line = make(this.root, "p", "outcome");
    line.tabIndex = -1;
    make(line, "b", well ? "well" : "bad", well ? "Correct: " : "Incorrect. The answer is: ");
    line.append(asked.answers[right].text);
    for (const figure of figures) make(this.root, "p", "code", figure);
    if (asked.overlooked) make(this.root, "p", "", asked.overlooked);
    if (asked.next) make(make(this.root, "p", "", "Next: "), "b", "", asked.next);
    const offers = make(this.root, "p", "offers");
    if (this.left.length) make(offers, "button", "", "next question").onclick = () => {
      this.ask();
      /** @type {HTMLElement} */ (this.root.querySelector("h2")).focus();  // the button is gone
    };
    make(offers, "button", "", "close").onclick = () => { this.root.hidden = true; };
    line.focus();
  }
}
