// The first screen: the title, the variants, the sentence of a step, the diagram, the lag, the latency and the player.
import { addButton, make } from "../common/dom.js";
import { ClusterView } from "../diagram/cluster_view.js";
import { TIME_TOLERANCE, frameAt, indexAt, stepAt } from "../model/steps.js";
import { asSentences, formatDuration, formatMoment, sentence } from "../model/text.js";
import { showComparison } from "./comparison.js";
import { FlowStrips } from "./flow_strips.js";
import { Playback } from "./playback.js";
import { Player } from "./player.js";
import { drawQueueStrips } from "./queue_strips.js";
import { RecordTour } from "./record_tour.js";
import { playOnSpace } from "./space_key.js";
import { showSentence } from "./step_sentence.js";
import { StepTrack } from "./step_track.js";
import { verdictOf } from "./verdict.js";

/**
 * @typedef {object} ScreenOptions
 * @property {"h1" | "h2"} [heading]
 * @property {HTMLElement} [headline] A `.workspace-heading`, which receives the sentence and the prompt. The screen
 *   then has no title row, and its owner can append `title`, `variants` and `actions` elsewhere.
 * @property {(term: string) => boolean} [knows] Whether the reader knows a term. Without it, all terms are used.
 * @property {(t: number) => void} [onSeek]
 * @property {(index: number) => void} [onChoose] The user selected a variant.
 * @property {(target: PickTarget, element: Element) => void} [onPick] The user selected a part of the diagram.
 */

/** In pixels. A narrower screen stacks its parts. */
const MIN_WIDE = 700, MIN_WIDE_STAGE = 560;

export class FirstScreen {
  /**
   * Call show() before any other method. If `root` is a `.stage` or is inside one, the screen fills that stage.
   * @param {HTMLElement} root @param {ScreenOptions} options
   */
  constructor(root, options = {}) {
    this.root = root;
    this.options = options;
    /** @type {Run[]} */
    this.runs = [];
    this.selected = 0;
    this.t = 0;
    this.step = 0;
    /** The screen hides everything after this time. */
    this.until = Infinity;
    this.prefersChart = true;
    /** @type {DiagramChoice} The diagram stores here what the user has opened. */
    this.choice = {};
    this.playback = new Playback((t, step) => this.moveTo(t, step), () => this.pause());
    /** @type {{view: ClusterView | null, strips: FlowStrips, track: StepTrack, frame?: Frame} | null} */
    this.drawn = null;
    this.drawnSize = "";
    /** @type {Headline | null} It replaces the sentence until the playhead moves. */
    this.announced = null;
    /** @type {PickTarget | null} The part of the diagram that has a frame. */
    this.selection = null;

    root.classList.add("screen");
    root.classList.toggle("in-stage", !!root.closest(".stage"));
    const head = make(root, "div", "screen-head");
    this.title = make(head, options.heading ?? "h1", "screen-title");
    this.variants = make(head, "div", "screen-variants");
    this.actions = make(head, "div", "screen-actions");
    /** A slot for buttons. */
    this.tools = make(this.actions, "div", "screen-tools");
    this.viewButton = addButton(this.actions, "", "switch-view", () => this.switchView());
    this.counter = make(head, "p", "screen-counter");
    /** A slot that replaces the sentence while it has content. */
    this.prompt = make(root, "div", "screen-prompt");
    this.sentence = make(root, "div", "screen-sentence");
    this.sentence.setAttribute("aria-live", "polite");
    this.stage = make(root, "div");
    this.comparison = make(root, "div", "screen-comparison");
    this.comparison.tabIndex = 0;  // the table can scroll
    this.strips = make(root, "div", "screen-strips");
    this.player = new Player(root, this);
    this.tour = new RecordTour(this);
    if (options.headline) {
      const texts = make(options.headline, "div", "headline-texts");
      texts.append(this.tour.root, this.prompt, this.sentence);
      options.headline.append(this.counter);
      options.headline.classList.add("screen-headline");
      head.hidden = true;
    }
    this.seekOnDrag();
    if (!root.matches(".slide")) playOnSpace(this);
    new ResizeObserver(() => requestAnimationFrame(() => this.resize())).observe(this.stage);
    new ResizeObserver(() => requestAnimationFrame(() => this.resizeTrack())).observe(this.player.track);
  }

  get run() { return this.runs[this.selected]; }
  get diagram() { return this.run.diagram; }
  get playing() { return this.playback.playing; }
  get hidesFuture() { return this.until < Infinity; }
  get end() { return Math.min(this.until, this.run.end); }
  get showsChart() { return !!this.run.beside?.length && (this.prefersChart || !this.diagram.lanes.length); }

  /** The steps that the user may see. */
  get steps() { return this.diagram.steps.slice(0, stepAt(this.diagram, this.until) + 1); }

  get frame() {
    const { frames } = this.diagram;
    const frame = frameAt(this.diagram, this.t, this.step);
    return frame.t <= this.until + TIME_TOLERANCE ? frame : frames[indexAt(frames, this.until)];
  }

  /** The position of the player, as the state of the page has it. */
  get position() { return { t: this.t, step: this.step === stepAt(this.diagram, this.t) ? undefined : this.step }; }

  /** The sizes on which the drawing depends. A stacked diagram sets its own height. */
  get size() {
    const { root, stage } = this;
    const fillsHeight = this.showsChart || root.matches(".in-stage:not(.is-narrow)");
    return [root.clientWidth, getComputedStyle(root).fontSize, fillsHeight && stage.clientHeight].join();
  }

  /**
   * Shows a run at time `t`, or else at its first step. Infinity is its last step. `runs` are its variants.
   * @param {Run} run @param {{runs?: Run[], title?: string, t?: number, choice?: DiagramChoice}} options
   */
  show(run, { runs = [run], title = run.scenario, t, choice = {} } = {}) {
    this.pause();
    this.choice = choice;
    this.runs = [...runs];
    this.selected = runs.indexOf(run);
    this.until = Infinity;
    this.title.textContent = sentence(title).replace(/\.$/, "");
    this.showVariants();
    showComparison(this.comparison, runs, run);
    this.drawn = null;
    if (t === undefined || t === Infinity) this.goToStep(t ?? 0);
    else this.seek(t);
  }

  /**
   * Goes to a time and hides what follows, also the title and the other variants. Null shows them again.
   * @param {number | null} t
   */
  hideFuture(t) {
    this.pause();
    this.until = t ?? Infinity;
    this.drawn = null;
    this.seek(t ?? this.t);
  }

  /**
   * Playback continues from the new time.
   * @param {number} t
   */
  seek(t) {
    this.moveTo(t);
    if (this.playing) this.playback.start(this);
  }

  /**
   * Goes to the position of a state, unless the player is there.
   * @param {{t?: number, step?: number}} position
   */
  place({ t, step }) {
    if (t === this.t && step === this.position.step) return;
    this.pause();
    if (t === undefined || t === Infinity) this.goToStep(t ?? 0);
    else this.moveTo(t, step !== undefined && step < this.steps.length ? step : undefined);
  }

  /** @param {number} index */
  goToStep(index) {
    const step = Math.max(0, Math.min(this.steps.length - 1, index));
    this.pause();
    this.moveTo(this.diagram.frames[this.steps[step].frame].t, step);
  }

  /**
   * Pauses, and shows the first stage of the record of a `send` entry. Does nothing if the run does not follow it.
   * @param {string} id
   */
  follow(id) { this.tour.open(id); }

  /** @param {Headline | null} headline It replaces the sentence until the playhead moves. */
  announce(headline) {
    if (!headline && !this.announced) return;
    this.announced = headline;
    this.showHeadline();
  }

  /**
   * The sentence of a step with the state of one of its frames.
   * @param {number} step @param {Frame} frame @returns {Headline}
   */
  sentenceOf(step, frame) {
    const { kind, lines, answer, t } = this.diagram.steps[step];
    const time = kind === "start" || kind === "result" ? "" : `${formatDuration(t)}: `;
    return { text: time + asSentences(this.run, lines), detail: asSentences(this.run, [frame.text]), answer };
  }

  /** @param {PickTarget | null} target The part of the diagram that gets a frame. */
  select(target) {
    this.selection = target;
    const name = target?.kind === "link" ? `${target.client} to ${target.broker}` : target?.name;
    for (const part of this.stage.querySelectorAll("[data-pick]")) {
      const isSelected = part.getAttribute("data-pick") === target?.kind && part.getAttribute("data-name") === name;
      part.toggleAttribute("data-selected", isSelected);
    }
  }

  play() {
    if (this.t >= this.end - TIME_TOLERANCE) this.goToStep(0);
    this.playback.start(this);
    this.showPlayState();
  }

  pause() {
    this.playback.stop();
    this.showPlayState();
  }

  togglePlay() {
    if (this.playing) this.pause();
    else this.play();
  }

  /**
   * Returns false if the key is no shortcut.
   * @param {KeyboardEvent} event
   */
  handleKey(event) {
    /** @type {Record<string, () => void>} */
    const actions = {
      ArrowLeft: () => this.goToStep(this.step - 1),
      ArrowRight: () => this.goToStep(this.step + 1),
      Home: () => this.goToStep(0),
      End: () => this.goToStep(Infinity),
    };
    const onScroller = event.target instanceof HTMLDivElement && event.target.scrollWidth > event.target.clientWidth;
    if (!actions[event.key] || onScroller || event.defaultPrevented) return false;
    event.preventDefault();
    actions[event.key]();
    return true;
  }

  /** @private */
  seekOnDrag() {
    const follow = (/** @type {PointerEvent} */ event) => {
      const { left, width } = this.player.track.getBoundingClientRect();
      this.pause();
      this.moveTo((event.clientX - left) / width * this.run.end);
    };
    this.root.onpointerdown = event => {
      if (!(event.target instanceof Element && event.target.closest(".strip-plot, .step-axis"))) return;
      this.root.setPointerCapture(event.pointerId);
      follow(event);
    };
    this.root.onpointermove = event => {
      if (this.root.hasPointerCapture(event.pointerId)) follow(event);
    };
  }

  /** @private */
  showPlayState() {
    this.player.showState(this.playing);
    this.root.classList.toggle("is-playing", this.playing);
    this.sentence.setAttribute("aria-live", this.playing ? "off" : "polite");
  }

  /** @private */
  showVariants() {
    const hadFocus = this.variants.contains(document.activeElement);
    this.variants.textContent = "";
    this.runs.forEach((run, i) => {
      if (!run.label) return;
      const button = addButton(this.variants, run.label, "variant", () => {
        if (run !== this.run) this.options.onChoose?.(i);
      });
      button.setAttribute("aria-pressed", String(run === this.run));
      if (hadFocus && run === this.run) button.focus({ preventScroll: true });
    });
  }

  /** @private */
  switchView() {
    this.prefersChart = !this.prefersChart;
    this.drawn = null;
    this.update();
  }

  /** @private */
  resize() {
    if (!this.run || !this.root.clientWidth || this.size === this.drawnSize) return;
    this.drawn = null;
    this.update();
  }

  /** @private The player has another width while it is held at the top of the window. */
  resizeTrack() {
    const { drawn, player: { track } } = this;
    if (!drawn || !track.clientWidth || track.clientWidth === drawn.track.width) return;
    const hadFocus = track.contains(document.activeElement);
    drawn.track = this.drawTrack();
    drawn.track.show(this.step, this.t);
    if (hadFocus) drawn.track.buttons[this.step].focus({ preventScroll: true });
  }

  /** @private @returns {StepTrack} */
  drawTrack() { return new StepTrack(this.player.track, this.steps, this.run.end, index => this.goToStep(index)); }

  /**
   * `step` selects one of several steps with equal times.
   * @param {number} t @param {number} [step]
   */
  moveTo(t, step) {
    this.t = Math.max(0, Math.min(this.end, t));
    this.step = step ?? stepAt(this.diagram, this.t);
    if (this.announced && this.drawn) this.drawn.frame = undefined;
    this.announced = null;
    this.update();
    this.options.onSeek?.(this.t);
  }

  /** @private Draws the parts that do not depend on the time. */
  draw() {
    const { root, stage, run, diagram, showsChart } = this;
    const minWide = root.matches(".in-stage") ? MIN_WIDE_STAGE : MIN_WIDE;
    const stackWidth = root.clientWidth < minWide ? root.clientWidth : undefined;
    root.classList.toggle("is-narrow", stackWidth !== undefined);
    this.player.placeLegend(stackWidth !== undefined);
    root.classList.toggle("no-future", this.hidesFuture);
    root.classList.remove("at-result");  // the strips need their size
    this.viewButton.hidden = !run.beside?.length || !diagram.lanes.length;
    this.viewButton.textContent = showsChart ? "Show Kafka" : "Show queues";
    stage.textContent = "";
    stage.className = showsChart ? "screen-queues" : "screen-diagram";
    /** @type {ScreenOptions["onPick"]} */
    const onPick = (target, element) => {
      this.pause();
      if (!this.hidesFuture) this.options.onPick?.(target, element);
    };
    const { knows, onPick: isPickable } = this.options;
    const isLow = root.matches(".in-stage");
    const viewOptions = { onPick: isPickable && onPick, knows, choice: this.choice, stackWidth, isLow };
    return {
      strips: new FlowStrips(this.strips, this.player.legend, run, this.runs, this.until),
      track: this.drawTrack(),
      view: showsChart ? null : new ClusterView(stage, run, diagram, viewOptions),
    };
  }

  /** @private Shows the current time. */
  update() {
    const { run, frame, step, t, root } = this;
    this.drawn = this.drawn ?? this.draw();
    const { view, strips, track } = this.drawn;
    root.style.setProperty("--playhead", `${100 * t / run.end}%`);
    strips.show(t);
    track.show(step, t);
    view?.show(frame, t);
    if (this.selection) this.select(this.selection);
    this.tour.update();
    this.counter.classList.toggle("is-current", Math.abs(frame.t - t) < TIME_TOLERANCE);
    if (frame === this.drawn.frame) return;
    this.drawn.frame = frame;
    root.classList.toggle("at-result", !this.hidesFuture && step === this.steps.length - 1);
    this.showCounter();
    this.showHeadline();
    if (!view) drawQueueStrips(this.stage, run, this.until);
    this.drawnSize = this.size;
  }

  /** @private After a change, the verdict stays above the sentence of each step. The last step has all of it. */
  showHeadline() {
    const { root, run, step, frame } = this;
    const verdict = verdictOf(run), told = this.sentenceOf(step, frame);
    const headline = !verdict ? told
      : root.matches(".at-result") ? verdict : { ...verdict, detail: `${told.text} ${told.detail}` };
    showSentence(this.sentence, this.announced ?? headline, root.matches(".is-narrow"));
  }

  /** @private The counts belong to the time of the frame, which can differ from the playhead. */
  showCounter() {
    const time = formatMoment(this.frame.t, this.run.end);
    const subject = this.diagram.estimated ? "estimated counts" : this.run.pictures ? "counts" : "state";
    this.counter.textContent = "";
    make(this.counter, "span", "", `Step ${this.step + 1}${this.hidesFuture ? "" : ` of ${this.steps.length}`}`);
    make(this.counter, "small", "", `${subject} at ${time}`);
  }
}
