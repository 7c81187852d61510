// A challenge in its three stages: the question, the harm with its repairs, and the verdict of a repair.
// The stage is "fault" during the first replay, and "harm" after it. A verdict has the repair as `variant`.
import { addButton, make, setText } from "../common/dom.js";
import { EngineClient, engineError } from "../live/engine.js";
import { boxLegend } from "../model/record_labels.js";
import { runOfEntry } from "../model/state.js";
import { keepUnitsAttached } from "../model/text.js";
import { playOnSpace } from "../screen/space_key.js";
import { OWN_CHALLENGE } from "../state/catalogue.js";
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
/** On a phone, the picture gets the height that it needs at the highest of this many times. */
const HEIGHT_SAMPLES = 24;

/**
 * @typedef {object} ChallengeHost
 * @property {(view: string) => {label: string, open: () => void}} next
 * @property {(listed: ListedChallenge, run: ChallengeRun, part: "cluster" | "record" | "details") => void} explore
 *   Opens the run in free play.
 */

/** @param {Challenge} challenge @param {string} variant */
const repairName = ({ repairs }, variant) => repairs.find(repair => repair.variant === variant)?.button;

/** @param {Measure} measure @param {ChallengeRun} now */
function verdictHeading(measure, { challenge, run }) {
  const { verdict, figures: [harm, cost] } = challenge;
  const same = harm.before === harm.after ? "No change" : "Not fixed";
  const word = { fixed: "Fixed", better: "Better, but not fixed", worse: "Worse", missing: "Not fixed", same }[verdict];
  const figure = verdict === "missing" ? `Records go missing (${cost.label}: ${cost.after})`
    : `${measure.label}: ${harm.before} → ${harm.after}`;
  return `${word} after “${repairName(challenge, run.variant)}”. ${figure}`;
}

export class ChallengePanel {
  /** @param {HTMLElement} root @param {PageServices} page @param {ChallengeHost} host */
  constructor(root, page, host) {
    this.root = root;
    this.page = page;
    this.host = host;
    this.engine = new EngineClient(page.engine);
    /** @type {Map<string, ChallengeRun>} By the text and the variant. */
    this.runs = new Map();
    /** @type {{now: ChallengeRun, before?: ChallengeRun} | null} */
    this.shown = null;
    /** @type {() => void} Shows the parts of the stage that depend on the time. */
    this.follow = () => undefined;

    root.classList.add("workspace");
    this.heading = make(root, "h1", "workspace-heading");
    this.heading.setAttribute("aria-live", "polite");
    const stage = make(root, "div", "stage");
    this.picture = make(stage, "div");
    Object.assign(this.picture, { tabIndex: 0, role: "group", ariaLabel: "The records" });  // it can scroll
    this.player = new ChallengePlayer(stage, () => this.followPlayer());
    this.dock = make(root, "div", "dock");
    this.dock.dataset.takesSpace = "yes";
    /** In pixels. It is 0 where the window sets the height of the picture. */
    this.height = 0;
    new ResizeObserver(() => requestAnimationFrame(() => this.drawPicture())).observe(stage);
    let width = innerWidth;
    addEventListener("resize", () => {
      if (width !== innerWidth) this.fixHeight();
      width = innerWidth;
    });
    playOnSpace({ root: this.player.root, run: true, togglePlay: () => this.player.toggle() });
    document.addEventListener("keydown", event => {
      const isActive = this.player.root.clientWidth && !document.querySelector("dialog[open]");
      if (isActive && !event.ctrlKey && !event.metaKey && !event.altKey) this.player.handleKey(event);
    });
  }

  /** @param {PageState} state */
  async draw(state) {
    const { store, catalogue } = this.page;
    const { view, stage, variant = HARM } = state;
    const scenario = state.scenario ?? (view === OWN_CHALLENGE ? catalogue.onlyOwn : undefined);
    const listed = scenario ? { ...scenario, id: view, label: "Your challenge" }
      : catalogue.challenges.find(({ id }) => id === view);
    if (!listed) return store.reject("It names a challenge, but does not contain its file.");
    const variants = [HARM, variant, ...state.choices ?? []];
    if (!variants.every(name => this.find(listed, name))) {
      if (this.shown && this.find(listed, HARM) !== (this.shown.before ?? this.shown.now)) this.clear();
      const status = make(this.dock, "p", "run-status", "Simulating …");
      const error = await this.load(listed, variants, !!scenario);
      status.remove();
      if (state !== store.state) return undefined;
      if (error) return this.showError(listed, error);
    }
    const harm = this.find(listed, HARM), now = this.find(listed, variant);
    if (!harm || !now) return store.reject(`The challenge has no repair “${variant}”.`);
    if (now !== harm) this.showVerdict(listed, harm, now);
    else if (stage) this.showHarm(listed, harm);
    else this.showQuestion(harm, listed === catalogue.challenges[0] || !!scenario);
    const isQuestion = now === harm && !stage;
    this.player.root.hidden = isQuestion;
    this.fixHeight();
    this.player.seek(isQuestion ? this.player.course.start : state.t ?? Infinity);
    return store.drawn(isQuestion ? {} : this.position);
  }

  /** @private The harm stays on the screen once the replay has reached its end. */
  get position() {
    const { player: { t, isAtEnd }, page: { store: { state: { stage } } } } = this;
    return { t, stage: stage === "fault" && isAtEnd ? "harm" : stage };
  }

  /** @private */
  followPlayer() {
    if (this.shown && !this.root.hidden && !this.player.root.hidden) this.page.store.note(this.position);
    this.drawPicture();
  }

  /** @private @param {TextFile} listed @param {string} variant */
  find({ text }, variant) { return this.runs.get(`${variant}\n${text}`); }

  /**
   * Runs the variants that have not run yet, and returns an error or "". It leaves out a name that is no repair.
   * @private @param {TextFile} listed @param {string[]} variants @param {boolean} isOwn
   */
  async load(listed, variants, isOwn) {
    const { file, text } = listed;
    if (isOwn && !this.find(listed, HARM)) {
      const response = await this.engine.send({ file, text, data: [], check: true });
      if (response?.status !== 0) return engineError(response);
    }
    for (const variant of variants) {
      const harm = this.find(listed, HARM);
      if (this.find(listed, variant) || harm && repairName(harm.challenge, variant) === undefined) continue;
      const response = await this.engine.send({ file, text, variant, challenge: true });
      const challenge = response?.diagnostics.challenge, entry = response?.page?.runs[0];
      const run = entry && runOfEntry(entry);
      if (!challenge || !entry?.comparison || !run?.pictures) return engineError(response);
      const fault = run.story.find(({ kind }) => kind === "fault" || kind === "action") ?? { t: 0, text: "" };
      const records = recordHistories(run, run.pictures);
      this.runs.set(`${variant}\n${text}`, { challenge, run, fault, comparison: entry.comparison, records });
    }
    return "";
  }

  /** @private */
  clear() {
    this.shown = null;
    this.height = 0;
    this.player.root.hidden = true;
    this.player.seek(0);
    this.picture.textContent = this.dock.textContent = "";
    this.picture.removeAttribute("style");
    this.setHeading("", "");
  }

  /** @private @param {ListedChallenge} listed @param {string} error */
  showError({ id }, error) {
    const { store } = this.page;
    this.clear();
    this.setHeading("This challenge cannot run", "is-harm");
    this.picture.className = "challenge-picture";
    make(this.picture, "pre", "challenge-error", error);
    addNextButton(this.dock, "Start again", "reset", () => store.go({ view: id, scenario: store.state.scenario }));
    store.drawn();
  }

  /** @private @param {string} text @param {string} className */
  setHeading(text, className) {
    setText(this.heading, keepUnitsAttached(text));
    this.heading.className = `workspace-heading ${className}`;
  }

  /**
   * Goes to another stage. Back returns to the present one.
   * @private @param {Partial<PageState>} changes @param {boolean} plays
   */
  async enter(changes, plays) {
    const { store } = this.page, { view } = store.state;
    const isPlayed = plays && !matchMedia("(prefers-reduced-motion: reduce)").matches;
    await store.go({ ...store.state, notice: undefined, ...changes, t: isPlayed ? 0 : undefined });
    if (store.isDrawing || store.state.view !== view || !this.shown) return;
    if (isPlayed) this.player.play(this.player.course.start);
    this.player.button.focus({ preventScroll: true });  // the pressed button is gone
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
    const last = Math.max(...moments, end(now), before ? end(before) : 0);
    this.player.course = { start: Math.max(0, now.fault.t - BEFORE_FAULT), end: last, moments };
  }

  /** @private @param {ChallengeRun} harm @param {boolean} isFirst The user may not have seen another challenge. */
  showQuestion(harm, isFirst) {
    const { question, setup, button } = harm.challenge;
    this.begin(harm);
    this.setHeading(question, "");
    make(this.dock, "p", "challenge-setup", keepUnitsAttached(setup));
    addNextButton(this.dock, button, "fault", () => this.enter({ stage: "fault" }, true));
    if (isFirst) make(this.dock, "small", "challenge-legend", boxLegend(harm.run));
  }

  /**
   * Each cause appears when the playhead reaches it. The harm and the repairs appear at the end, and then stay.
   * @private @param {ListedChallenge} listed @param {ChallengeRun} harm
   */
  showHarm(listed, harm) {
    const { challenge } = harm;
    this.begin(harm);
    const causes = addCauses(this.dock, challenge, t => this.player.seek(t + AFTER_CAUSE));
    const rest = [this.addRepairs(listed, harm), this.addLinks(listed, harm)];
    this.follow = () => {
      const { t, stage } = this.position, hasEnded = stage !== "fault";
      for (const cause of causes) {
        cause.item.hidden = !hasEnded && cause.t > t;
        cause.item.classList.toggle("is-ahead", cause.t > t);
      }
      for (const part of rest) part.hidden = !hasEnded;
      if (hasEnded) this.setHeading(MEASURES[challenge.measure].harm(challenge.figures[0].after, harm), "is-harm");
      else this.setHeading(challenge.question, "");
    };
  }

  /** @private @param {ListedChallenge} listed @param {ChallengeRun} harm @param {ChallengeRun} now */
  showVerdict(listed, harm, now) {
    const { challenge } = now, { dock } = this;
    const isFixed = challenge.verdict === "fixed";
    this.begin(now, harm);
    this.setHeading(verdictHeading(MEASURES[challenge.measure], now), `is-verdict ${isFixed ? "is-fixed" : "is-harm"}`);
    if (isFixed) {
      const next = this.host.next(listed.id);
      addFigures(dock, challenge);
      addParagraph(dock, challenge.explanation);
      addParagraph(dock, challenge.rule, "Rule.");
      addParagraph(dock, challenge.cost, "Cost.");
      addNextButton(dock, `Next: ${next.label}`, "next", next.open);
      const other = () => this.enter({ stage: "harm", variant: undefined }, false);
      addButton(dock, "Try another change", "other", other).className = "dock-button";
    } else {
      addParagraph(dock, challenge.explanation);
      this.addRepairs(listed, harm);
    }
    this.addLinks(listed, now);
  }

  /** @private @param {ListedChallenge} listed @param {ChallengeRun} harm */
  addRepairs(listed, harm) {
    const { choices = [] } = this.page.store.state;
    const tried = (/** @type {string} */ variant) => choices.includes(variant) ? this.find(listed, variant) : undefined;
    return addRepairs(this.dock, harm.challenge, tried, variant =>
      this.enter({ stage: undefined, variant, choices: [...new Set([...choices, variant])] }, true));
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

  /** @private On a phone, the buttons are below the picture. They must not move while the replay changes it. */
  fixHeight() {
    const { picture, root, player: { root: player, course: { end } } } = this;
    this.height = 0;
    if (!this.shown || root.hidden || player.hidden || getComputedStyle(root).display === "grid") return;
    this.height = Math.max(...Array.from({ length: HEIGHT_SAMPLES + 1 }, (_, i) => {
      this.drawAt(end * i / HEIGHT_SAMPLES);
      return Math.ceil(picture.getBoundingClientRect().height);
    }));
  }

  /** @private @param {number} t */
  drawAt(t) {
    const { picture, shown, height, player: { isPlaying, course: { end } } } = this;
    if (!shown) return;
    picture.textContent = "";
    picture.className = "challenge-picture";
    picture.style.cssText = height ? `flex: none; height: ${height}px` : "";
    MEASURES[shown.now.challenge.measure].draw(picture, { ...shown, t, end, isPlaying });
  }

  /** @private */
  drawPicture() {
    const { picture, picture: { scrollTop } } = this;
    if (this.root.hidden || !this.shown) return;
    this.drawAt(this.player.t);
    picture.scrollTop = scrollTop;
    this.follow();
  }
}
