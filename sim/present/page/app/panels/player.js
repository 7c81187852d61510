// Controls the current time: playback, steps between events, the slider and the zoom. Callbacks update the views.
import { byId, make } from "../common/dom.js";
import { formatSeconds, formatTime } from "../model/text.js";

/**
 * @typedef {object} Options
 * @property {number} end @property {Fault[]} faults @property {StoryEvent[]} stops
 * @property {(t: number) => void} onSeek @property {(range: number[]) => void} onZoom
 */
const BUTTONS = {
  back: ["❮", "Previous event (←)"], play: ["Play", "Play or pause (space)"], next: ["❯", "Next event (→)"],
  explain: ["?", "Show the legend (?)"], present: ["⤢", "Presentation mode (p)"], light: ["◐", "Switch between light and dark mode"],
  out: ["−", "Zoom out (−)"], in: ["+", "Zoom in (+)"],
};
const SPEEDS = [["story", "event to event"], ["0.01", "1/100"], ["0.1", "1/10"], ["1", "real time"], ["5", "5 ×"], ["20", "20 ×"], ["100", "100 ×"]];

export class Player {
  /** @param {HTMLElement} root @param {Options} options @param {{explain: () => void, present: () => void}} callbacks */
  constructor(root, options, callbacks) {
    this.root = root;
    this.options = options;
    this.t = 0;
    this.playing = false;
    this.zoom = 1;
    this.visibleRange = [0, options.end];
    /** @type {Record<string, () => void>} */
    this.actions = { back: () => this.back(), play: () => this.play(), next: () => this.next(), light: () => this.light(),
      in: () => this.zoomBy(2), out: () => this.zoomBy(0.5), ...callbacks };
    const left = make(root, "div", "buttons");
    this.playButton = this.addButtons(left, ["back", "play", "next"])[1];
    this.playButton.className = "main";
    this.output = make(left, "output");
    this.output.setAttribute("aria-live", "off");  // otherwise a screen reader announces the time in every frame
    const scrub = make(root, "div", "scrub");
    this.ticks = make(scrub, "div", "ticks");
    this.slider = make(scrub, "input");
    Object.assign(this.slider, { type: "range", min: "0", max: String(options.end), step: "0.001" });
    this.slider.setAttribute("aria-label", "Simulated time in seconds");
    this.slider.oninput = () => this.seek(Number(this.slider.value));
    make(scrub, "div", "grips").id = "grips";
    const right = make(root, "div", "buttons"), label = make(right, "label", "", "Speed ");
    this.speedSelect = make(label, "select");
    this.speedSelect.title = "Playback speed";
    for (const [value, text] of SPEEDS) make(this.speedSelect, "option", "", text).value = value;
    this.addButtons(right, ["explain", "present", "light", "out", "in"]);
    this.drawMarks();
  }

  /** @param {HTMLElement} root @param {(keyof typeof BUTTONS)[]} names */
  addButtons(root, names) {
    return names.map(name => {
      const [text, title] = BUTTONS[name], button = make(root, "button", "", text);
      button.dataset.do = name;
      button.title = title;
      if (text.length < 3) button.setAttribute("aria-label", title.replace(/ \(.\)$/, ""));
      button.onclick = () => this.actions[name]();
      return button;
    });
  }

  /** @param {StoryEvent[]} stops @param {Fault[]} faults @param {number} end */
  setEvents(stops, faults, end) {
    Object.assign(this.options, { stops, faults, end });
    this.slider.max = String(end);
    this.drawMarks();
  }

  /** Stops playback and resets the zoom, for a new scenario. */
  reset() {
    if (this.playing) this.play();
    this.zoom = 1;
  }

  drawMarks() {
    const { faults, stops, end } = this.options, share = (/** @type {number} */ t) => 100 * t / end + "%";
    this.ticks.textContent = "";
    const add = (/** @type {string} */ kind, /** @type {string} */ left, /** @type {string} */ width = "") => {
      const node = make(this.ticks, "i", kind);
      node.style.left = left;
      if (width) node.style.width = width;
    };
    for (const fault of faults) add("band", share(fault.start), share((fault.end === null ? end : fault.end) - fault.start));
    for (const s of stops) add("stop " + s.kind, share(s.t));
    if (this.zoom > 1) add("window", share(this.visibleRange[0]), share(this.visibleRange[1] - this.visibleRange[0]));
  }

  /** @param {number} t */
  seek(t) {
    const { end, stops, onZoom, onSeek } = this.options;
    this.t = Math.max(0, Math.min(end, t));
    this.slider.value = String(this.t);
    const last = stops.filter(s => s.t <= this.t + 1e-6).pop();
    this.slider.setAttribute("aria-valuetext", formatSeconds(this.t) + (last ? ", " + last.text : ""));
    this.output.textContent = end < 600 ? formatSeconds(this.t) : formatTime(this.t, end, 3);
    if (this.zoom > 1 && (this.t < this.visibleRange[0] || this.t > this.visibleRange[1])) {
      onZoom(this.visibleRange = this.range());
      this.drawMarks();
    }
    onSeek(this.t);
  }

  /** The time range for the current zoom, with the playhead a third from the left. */
  range() {
    const { end } = this.options, width = end / this.zoom, from = Math.max(0, Math.min(end - width, this.t - width / 3));
    return [from, from + width];
  }

  /** Starts or pauses playback. */
  play() {
    this.playing = !this.playing;
    document.body.classList.toggle("playing", this.playing);
    this.playButton.textContent = this.playing ? "Pause" : "Play";
    if (!this.playing) return;
    if (this.t >= this.options.end) this.t = 0;
    let previous = performance.now();
    const frame = (/** @type {number} */ now) => {
      if (!this.playing) return;
      this.seek(this.t + (now - previous) / 1000 * this.speed());
      previous = now;
      if (this.t >= this.options.end) this.play(); else requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
  }

  /** Simulated seconds per real second. In "event to event" mode, each gap between two events takes three seconds. */
  speed() {
    if (this.speedSelect.value !== "story") return Number(this.speedSelect.value);
    const times = [0, ...this.options.stops.map(s => s.t), this.options.end];
    const next = times.find(t => t > this.t + 1e-6), last = times.filter(t => t <= this.t + 1e-6).pop();
    return Math.max((next === undefined ? this.options.end : next) - (last || 0), 0.002) / 3;
  }

  next() { const stop = this.options.stops.find(s => s.t > this.t + 1e-4); this.seek(stop ? stop.t + 5e-5 : this.options.end); }
  back() { const stop = this.options.stops.filter(s => s.t < this.t - 1e-4).pop(); this.seek(stop ? stop.t + 5e-5 : 0); }
  /** Switches between light and dark mode. */
  light() {
    const { style } = document.documentElement, dark = style.colorScheme || (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");
    style.colorScheme = dark === "dark" ? "light" : "dark";
  }
  /** @param {number} factor */
  zoomBy(factor) {
    this.zoom = Math.max(1, Math.min(4096, this.zoom * factor));
    this.options.onZoom(this.visibleRange = this.range());
    this.drawMarks();
  }

  /**
   * Handles a keyboard shortcut. Returns false if the key is not one.
   * @param {KeyboardEvent} event
   */
  handleKey(event) {
    const smallStep = this.options.end / this.zoom / 200, target = /** @type {HTMLElement} */ (event.target);
    /** @type {Record<string, () => void>} */
    const actions = { " ": () => this.play(), ArrowRight: () => event.shiftKey ? this.seek(this.t + smallStep) : this.next(),
      ArrowLeft: () => event.shiftKey ? this.seek(this.t - smallStep) : this.back(), Home: () => this.seek(0), End: () => this.seek(this.options.end),
      "+": this.actions.in, "-": this.actions.out, "?": this.actions.explain, p: this.actions.present };
    if (target === this.slider) Object.assign(actions, { ArrowUp: () => this.seek(this.t + smallStep), ArrowDown: () => this.seek(this.t - smallStep) });
    const action = actions[event.key];
    if (!action || event.key === " " && target.tagName === "BUTTON") return false;
    event.preventDefault();
    action();
    return true;
  }
}

/** Users can disable single-key shortcuts, because speech input can trigger them by accident. */
export const shortcutsEnabled = () => /** @type {HTMLInputElement} */ (byId("keys")).checked;
