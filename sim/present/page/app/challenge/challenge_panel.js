// A challenge in its three stages: the question, the harm with its repairs, and the verdict of a repair.
import { addButton, make, setText } from "../common/dom.js";
import { runOfEntry } from "../model/state.js";
import { keepUnitsAttached } from "../model/text.js";
import { playOnSpace } from "../screen/space_key.js";
import { addCauses, addFigures, addNextButton, addParagraph, addRepairs, showAllFigures } from "./challenge_dock.js";
import { ChallengePlayer } from "./challenge_player.js";
import { DURABILITY } from "./durability_measure.js";
import { LAG } from "./lag_measure.js";
import { ORDER } from "./order_measure.js";
import { REBALANCES } from "./rebalance_measure.js";
import { recordHistories } from "./record_history.js";

const MEASURES = { durability: DURABILITY, order: ORDER, rebalances: REBALANCES, lag: LAG };
/** The key of the first variant among the runs. */
const HARM = "";
/** In seconds. The question shows the cluster this long before the fault. */
const BEFORE_FAULT = 0.1;
/** In seconds. A click on a cause goes this far past its time, so that the picture shows its effect. */
const AFTER_CAUSE = 0.04;
const TOO_LARGE = "A challenge shows each record. It needs from 1 to 60 records in at most 12 partitions, and a "
  + "timeline entry that runs. Lower the rate or the duration.";

/**
 * @typedef {object} ChallengeHost
 * @property {import("../live/engine.js").EngineClient} engine
 * @property {(listed: ListedChallenge) => {label: string, open: () => void}} next
 * @property {(listed: ListedChallenge, run: ChallengeRun, part: "cluster" | "record" | "details") => void} explore
 *   Opens the run in free play.
 */

/** @param {Measure} measure @param {ChallengeRun} now */
function verdictHeading(measure, now) {
  const { verdict, figures: [harm, cost] } = now.challenge;
  if (verdict === "fixed") return `Fixed: ${measure.repaired(harm.before, harm.after)}`;
  if (verdict === "missing") return `Not fixed: records go missing (${cost.label}: ${cost.after})`;
  const same = harm.before === harm.after ? "No change" : "Not fixed";
  return `${{ better: "Better, but not fixed", worse: "Worse", same }[verdict]}. ${measure.harm(harm.after, now)}`;
}

export class ChallengePanel {
  /** @param {HTMLElement} root @param {ChallengeHost} host */
  constructor(root, host) {
    this.root = root;
    this.host = host;
    /** @type {Map<ListedChallenge, Map<string, ChallengeRun>>} The runs that the user has seen, by variant. */
    this.seen = new Map();
    /** @type {ListedChallenge | null} */
    this.listed = null;
    /** @type {{now: ChallengeRun, before?: ChallengeRun} | null} */
    this.shown = null;
    /** @type {() => void} Shows the parts of the stage that depend on the time. */
    this.follow = () => undefined;
    this.lastRequest = 0;

    root.classList.add("workspace");
    this.heading = make(root, "h1", "workspace-heading");
    this.heading.setAttribute("aria-live", "polite");
    const stage = make(root, "div", "stage");
    this.picture = make(stage, "div");
    Object.assign(this.picture, { tabIndex: 0, role: "group", ariaLabel: "The records" });  // it can scroll
    this.player = new ChallengePlayer(stage, () => this.draw());
    this.dock = make(root, "div", "dock");
    new ResizeObserver(() => requestAnimationFrame(() => this.draw())).observe(stage);
    playOnSpace({ root: this.player.root, run: true, togglePlay: () => this.player.toggle() });
    document.addEventListener("keydown", event => {
      const isActive = this.player.root.clientWidth && !document.querySelector("dialog[open]");
      if (isActive && !event.ctrlKey && !event.metaKey && !event.altKey) this.player.handleKey(event);
    });
  }

  /**
   * Shows a challenge as the user has left it, or else its question.
   * @param {ListedChallenge} listed @param {boolean} restarts
   */
  async open(listed, restarts) {
    this.root.hidden = false;
    if (listed === this.listed && this.shown && !restarts) return;
    this.listed = listed;
    this.clear();
    this.setHeading("", "");
    const harm = await this.load(listed, HARM);
    if (!harm) return;
    this.setHeading(harm.challenge.question, "");
    this.begin(harm);
    this.player.root.hidden = true;
    this.player.seek(this.player.course.start);
    make(this.dock, "p", "challenge-setup", keepUnitsAttached(harm.challenge.setup));
    addNextButton(this.dock, harm.challenge.button, "fault", () => this.showHarm(listed, harm, true));
  }

  close() {
    this.root.hidden = true;
    this.player.pause();
  }

  /** @private */
  clear() {
    this.shown = null;
    this.player.seek(0);
    this.player.root.hidden = true;
    this.dock.textContent = "";
  }

  /** @private @param {string} text @param {string} className */
  setHeading(text, className) {
    setText(this.heading, keepUnitsAttached(text));
    this.heading.className = `workspace-heading ${className}`;
  }

  /**
   * Runs a variant once. The result is null after an error, which the page shows, or if the user has moved on.
   * @private @param {ListedChallenge} listed @param {string} variant
   */
  async load(listed, variant) {
    const number = ++this.lastRequest;
    const runs = this.seen.get(listed) ?? new Map();
    this.seen.set(listed, runs);
    if (runs.has(variant)) return /** @type {ChallengeRun} */ (runs.get(variant));
    const status = make(this.dock, "p", "run-status", "Simulating …");
    const response = await this.host.engine.send({ file: listed.file, text: listed.text, variant, challenge: true });
    status.remove();
    if (number !== this.lastRequest) return null;
    const challenge = response?.diagnostics.challenge;
    const entry = response?.page?.runs[0];
    const run = entry && runOfEntry(entry);
    const fault = run?.story.find(event => event.kind === "fault" || event.kind === "action");
    if (!challenge || !entry?.comparison || !run?.pictures || !fault) {
      this.clear();
      this.setHeading("This challenge cannot run", "is-harm");
      make(this.picture, "pre", "challenge-error", challenge ? TOO_LARGE : response?.diagnostics.text);
      addNextButton(this.dock, "Start again", "reset", () => this.open(listed, true));
      return null;
    }
    const loaded = { challenge, run, fault, comparison: entry.comparison, records: recordHistories(run, run.pictures) };
    runs.set(variant, loaded);
    return loaded;
  }

  /**
   * Empties the dock for a stage, and prepares the player. Both runs share its scale.
   * @private @param {ChallengeRun} now @param {ChallengeRun} [before]
   */
  begin(now, before) {
    const { end } = MEASURES[now.challenge.measure];
    const moments = [now.fault.t, ...now.challenge.causes.map(cause => cause.t)];
    this.shown = { now, before };
    this.follow = () => undefined;
    this.dock.textContent = "";
    this.player.root.hidden = false;
    const last = Math.max(...moments, end(now), before ? end(before) : 0);
    this.player.course = { start: Math.max(0, now.fault.t - BEFORE_FAULT), end: last, moments };
  }

  /** @private @param {boolean} plays */
  startPlayer(plays) {
    if (plays && !matchMedia("(prefers-reduced-motion: reduce)").matches) this.player.play(this.player.course.start);
    else this.player.seek(Infinity);
    this.player.button.focus({ preventScroll: true });  // the pressed button is gone
    scrollTo(0, 0);
  }

  /**
   * Each cause appears when the playhead reaches it. The harm and the repairs appear at the end, and then stay.
   * @private @param {ListedChallenge} listed @param {ChallengeRun} harm @param {boolean} plays
   */
  showHarm(listed, harm, plays) {
    const { challenge } = harm;
    this.begin(harm);
    const causes = addCauses(this.dock, challenge, t => this.player.seek(t + AFTER_CAUSE));
    const rest = [this.addRepairs(listed, harm), this.addLinks(listed, harm)];
    let hasEnded = false;
    this.follow = () => {
      const { t, isAtEnd } = this.player;
      if (isAtEnd) hasEnded = true;
      for (const cause of causes) {
        cause.item.hidden = !hasEnded && cause.t > t;
        cause.item.classList.toggle("is-ahead", cause.t > t);
      }
      for (const part of rest) part.hidden = !hasEnded;
      if (hasEnded) this.setHeading(MEASURES[challenge.measure].harm(challenge.figures[0].after, harm), "is-harm");
    };
    this.startPlayer(plays);
  }

  /** @private @param {ListedChallenge} listed @param {ChallengeRun} harm @param {string} variant */
  async showVerdict(listed, harm, variant) {
    const now = await this.load(listed, variant);
    if (!now) return;
    const { challenge } = now, { dock } = this;
    const isFixed = challenge.verdict === "fixed";
    this.begin(now, harm);
    this.setHeading(verdictHeading(MEASURES[challenge.measure], now), isFixed ? "is-fixed" : "is-harm");
    if (isFixed) {
      const next = this.host.next(listed);
      addFigures(dock, challenge);
      addParagraph(dock, challenge.explanation);
      addParagraph(dock, challenge.rule, "Rule.");
      addParagraph(dock, challenge.cost, "Cost.");
      addNextButton(dock, `Next: ${next.label}`, "next", next.open);
      const other = addButton(dock, "Try another change", "other", () => this.showHarm(listed, harm, false));
      other.className = "dock-button";
    } else {
      addParagraph(dock, challenge.explanation);
      this.addRepairs(listed, harm);
    }
    this.addLinks(listed, now);
    this.startPlayer(true);
  }

  /** @private @param {ListedChallenge} listed @param {ChallengeRun} harm */
  addRepairs(listed, harm) {
    const tried = this.seen.get(listed) ?? new Map();
    return addRepairs(this.dock, harm.challenge, tried, variant => this.showVerdict(listed, harm, variant));
  }

  /** @private @param {ListedChallenge} listed @param {ChallengeRun} now */
  addLinks(listed, now) {
    const links = make(this.dock, "p", "dock-links");
    addButton(links, "All figures", "figures", () => {
      this.player.pause();
      showAllFigures(this.root, now.comparison, !!this.shown?.before);
    });
    addButton(links, "Details", "details", () => this.host.explore(listed, now, "details"));
    addButton(links, "Follow a record", "follow", () => this.host.explore(listed, now, "record"));
    addButton(links, "Free play", "explore", () => this.host.explore(listed, now, "cluster"));
    return links;
  }

  /** @private */
  draw() {
    const { picture, shown, player: { t, isPlaying, course: { end } } } = this;
    if (this.root.hidden || !shown && picture.querySelector("pre") && this.heading.textContent) return;
    const { scrollTop } = picture;
    picture.textContent = "";
    picture.className = "challenge-picture";
    picture.removeAttribute("style");
    if (!shown) return;
    MEASURES[shown.now.challenge.measure].draw(picture, { ...shown, t, end, isPlaying });
    picture.scrollTop = scrollTop;
    this.follow();
  }
}
