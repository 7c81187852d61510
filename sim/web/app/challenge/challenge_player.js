// The player of a challenge. It plays in real time around the moments that matter, and faster between them.
import { addButton, make, setText } from "../common/dom.js";

/** In simulated seconds, before and after a moment that matters. */
const SLOW_BEFORE = 0.3, SLOW_AFTER = 1.2;
/** The rest of the run takes about this many seconds. */
const FAST_SECONDS = 4;
const MIN_FAST_SPEED = 2;
/** A hidden tab gets no animation frames. The replay must not jump when the tab is shown again. */
const MAX_TICK_SECONDS = 0.25;
const KEY_STEP_SECONDS = 0.5;

export class ChallengePlayer {
  /** @param {HTMLElement} parent @param {() => void} onChange */
  constructor(parent, onChange) {
    this.onChange = onChange;
    this.t = 0;
    this.request = 0;
    /** @type {{start: number, end: number, moments: number[]}} A replay begins at `start`. */
    this.course = { start: 0, end: 0, moments: [] };
    this.root = make(parent, "div", "challenge-player");
    this.button = addButton(this.root, "", "play", () => this.toggle());
    this.slider = make(this.root, "input");
    Object.assign(this.slider, { type: "range", step: "any", ariaLabel: "Time" });
    this.slider.oninput = () => this.seek(Number(this.slider.value));
    this.clock = make(this.root, "span");
  }

  get isPlaying() { return this.request !== 0; }
  get isAtEnd() { return this.t >= this.course.end - 1e-9; }

  /**
   * Pauses at a time.
   * @param {number} t
   */
  seek(t) {
    cancelAnimationFrame(this.request);
    this.request = 0;
    this.moveTo(t);
  }

  pause() { if (this.isPlaying) this.seek(this.t); }

  /** @param {number} from */
  play(from) {
    const { start, end, moments } = this.course;
    const fast = Math.max(MIN_FAST_SPEED, (end - start) / FAST_SECONDS);
    let previous = performance.now();
    const tick = () => {
      const seconds = Math.min(MAX_TICK_SECONDS, (performance.now() - previous) / 1000);
      previous = performance.now();
      const isSlow = moments.some(t => t - SLOW_BEFORE <= this.t && this.t < t + SLOW_AFTER);
      const nextSlow = Math.min(...moments.map(t => t - SLOW_BEFORE).filter(t => t > this.t));
      const t = Math.min(nextSlow, this.t + seconds * (isSlow ? 1 : fast));
      this.request = t < end ? requestAnimationFrame(tick) : 0;
      this.moveTo(t);
    };
    cancelAnimationFrame(this.request);
    this.request = requestAnimationFrame(tick);
    this.moveTo(from);
  }

  toggle() {
    if (this.isPlaying) this.pause();
    else this.play(this.isAtEnd ? this.course.start : this.t);
  }

  /** @param {KeyboardEvent} event */
  handleKey(event) {
    /** @type {Record<string, () => void>} */
    const actions = {
      ArrowLeft: () => this.seek(this.t - KEY_STEP_SECONDS),
      ArrowRight: () => this.seek(this.t + KEY_STEP_SECONDS),
      Home: () => this.seek(0),
      End: () => this.seek(Infinity),
    };
    if (!actions[event.key]) return;
    event.preventDefault();
    actions[event.key]();
  }

  /** @private @param {number} t */
  moveTo(t) {
    this.t = Math.max(0, Math.min(this.course.end, t));
    const time = `${this.t.toFixed(1)} s`;
    Object.assign(this.slider, { max: this.course.end, value: this.t, ariaValueText: time });
    setText(this.clock, time);
    setText(this.button, this.isPlaying ? "❚❚ Pause" : this.isAtEnd ? "▶ Replay" : "▶ Play");
    this.onChange();
  }
}
