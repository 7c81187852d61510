// The time: play, step from line to line of the story, drag, zoom. Knows nothing of what is shown.
import { byId, make } from "../common/dom.js";
import { clock, stamp } from "../model/text.js";

/**
 * @typedef {object} Options
 * @property {number} end @property {Fault[]} faults @property {Line[]} stops
 * @property {(t: number) => void} moved @property {(range: number[]) => void} zoomed
 */
const BUTTONS = {
  back: ["❮", "Previous event (←)"], play: ["Play", "Play or pause (space)"], next: ["❯", "Next event (→)"],
  explain: ["?", "Show the legend (?)"], present: ["⤢", "Presentation mode (p)"], light: ["◐", "Switch between light and dark mode"],
  out: ["−", "Zoom out (−)"], in: ["+", "Zoom in (+)"],
};
const PACES = [["story", "event to event"], ["0.01", "1/100"], ["0.1", "1/10"], ["1", "real time"], ["5", "5 ×"], ["20", "20 ×"], ["100", "100 ×"]];

export class Player {
  /** @param {HTMLElement} root @param {Options} options @param {{explain: () => void, present: () => void}} acts */
  constructor(root, options, acts) {
    this.root = root;
    this.options = options;
    this.t = 0;
    this.playing = false;
    this.zoom = 1;
    this.shown = [0, options.end];
    /** @type {Record<string, () => void>} */
    this.acts = { back: () => this.back(), play: () => this.play(), next: () => this.next(), light: () => this.light(),
      in: () => this.scale(2), out: () => this.scale(0.5), ...acts };
    const left = make(root, "div", "buttons");
    this.main = this.buttons(left, ["back", "play", "next"])[1];
    this.main.className = "main";
    this.output = make(left, "output");
    this.output.setAttribute("aria-live", "off");  // or a reader is told the time at every frame
    const scrub = make(root, "div", "scrub");
    this.ticks = make(scrub, "div", "ticks");
    this.slider = make(scrub, "input");
    Object.assign(this.slider, { type: "range", min: "0", max: String(options.end), step: "0.001" });
    this.slider.setAttribute("aria-label", "Simulated time in seconds");
    this.slider.oninput = () => this.seek(Number(this.slider.value));
    make(scrub, "div", "grips").id = "grips";
    const right = make(root, "div", "buttons"), label = make(right, "label", "", "Speed ");
    this.pace = make(label, "select");
    this.pace.title = "Playback speed";
    for (const [value, text] of PACES) make(this.pace, "option", "", text).value = value;
    this.buttons(right, ["explain", "present", "light", "out", "in"]);
    this.marks();
  }

  /** @param {HTMLElement} root @param {(keyof typeof BUTTONS)[]} names */
  buttons(root, names) {
    return names.map(name => {
      const [text, title] = BUTTONS[name], button = make(root, "button", "", text);
      button.dataset.do = name;
      button.title = title;
      if (text.length < 3) button.setAttribute("aria-label", title.replace(/ \(.\)$/, ""));
      button.onclick = () => this.acts[name]();
      return button;
    });
  }

  /** @param {Line[]} stops @param {Fault[]} faults @param {number} end */
  change(stops, faults, end) {
    Object.assign(this.options, { stops, faults, end });
    this.slider.max = String(end);
    this.marks();
  }

  /** Another scenario: all of its time is seen. */
  reset() {
    if (this.playing) this.play();
    this.zoom = 1;
  }

  marks() {
    const { faults, stops, end } = this.options, share = (/** @type {number} */ t) => 100 * t / end + "%";
    this.ticks.textContent = "";
    const add = (/** @type {string} */ kind, /** @type {string} */ left, /** @type {string} */ width = "") => {
      const node = make(this.ticks, "i", kind);
      node.style.left = left;
      if (width) node.style.width = width;
    };
    for (const f of faults) add("band", share(f.start), share((f.end === null ? end : f.end) - f.start));
    for (const s of stops) add("stop " + s.kind, share(s.t));
    if (this.zoom > 1) add("window", share(this.shown[0]), share(this.shown[1] - this.shown[0]));
  }

  /** @param {number} t */
  seek(t) {
    const { end, stops, zoomed, moved } = this.options;
    this.t = Math.max(0, Math.min(end, t));
    this.slider.value = String(this.t);
    const last = stops.filter(s => s.t <= this.t + 1e-6).pop();
    this.slider.setAttribute("aria-valuetext", clock(this.t) + (last ? ", " + last.text : ""));
    this.output.textContent = end < 600 ? clock(this.t) : stamp(this.t, end, 3);
    if (this.zoom > 1 && (this.t < this.shown[0] || this.t > this.shown[1])) {
      zoomed(this.shown = this.range());
      this.marks();
    }
    moved(this.t);
  }

  /** The time in view: the playhead stays a third from the left. */
  range() {
    const { end } = this.options, width = end / this.zoom, from = Math.max(0, Math.min(end - width, this.t - width / 3));
    return [from, from + width];
  }

  play() {
    this.playing = !this.playing;
    document.body.classList.toggle("playing", this.playing);
    this.main.textContent = this.playing ? "Pause" : "Play";
    if (!this.playing) return;
    if (this.t >= this.options.end) this.t = 0;
    let before = performance.now();
    const frame = (/** @type {number} */ now) => {
      if (!this.playing) return;
      this.seek(this.t + (now - before) / 1000 * this.speed());
      before = now;
      if (this.t >= this.options.end) this.play(); else requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
  }

  /** Story pace: from each line to the next in three seconds, be it a minute or a millisecond. */
  speed() {
    if (this.pace.value !== "story") return Number(this.pace.value);
    const times = [0, ...this.options.stops.map(s => s.t), this.options.end];
    const next = times.find(t => t > this.t + 1e-6), last = times.filter(t => t <= this.t + 1e-6).pop();
    return Math.max((next === undefined ? this.options.end : next) - (last || 0), 0.002) / 3;
  }

  next() { const stop = this.options.stops.find(s => s.t > this.t + 1e-4); this.seek(stop ? stop.t + 5e-5 : this.options.end); }
  back() { const stop = this.options.stops.filter(s => s.t < this.t - 1e-4).pop(); this.seek(stop ? stop.t + 5e-5 : 0); }
  light() {
    const { style } = document.documentElement, dark = style.colorScheme || (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");
    style.colorScheme = dark === "dark" ? "light" : "dark";
  }
  /** @param {number} factor */
  scale(factor) {
    this.zoom = Math.max(1, Math.min(4096, this.zoom * factor));
    this.options.zoomed(this.shown = this.range());
    this.marks();
  }

  /**
   * Keys for a presenter; true when this one meant something.
   * @param {KeyboardEvent} event
   */
  key(event) {
    const fine = this.options.end / this.zoom / 200, on = /** @type {HTMLElement} */ (event.target);
    /** @type {Record<string, () => void>} */
    const acts = { " ": () => this.play(), ArrowRight: () => event.shiftKey ? this.seek(this.t + fine) : this.next(),
      ArrowLeft: () => event.shiftKey ? this.seek(this.t - fine) : this.back(), Home: () => this.seek(0), End: () => this.seek(this.options.end),
      "+": this.acts.in, "-": this.acts.out, "?": this.acts.explain, p: this.acts.present };
    if (on === this.slider) Object.assign(acts, { ArrowUp: () => this.seek(this.t + fine), ArrowDown: () => this.seek(this.t - fine) });
    const act = acts[event.key];
    if (!act || event.key === " " && on.tagName === "BUTTON") return false;
    event.preventDefault();
    act();
    return true;
  }
}

/** Single keys can be switched off: speech input and stray fingers press them too. */
export const keysOn = () => /** @type {HTMLInputElement} */ (byId("keys")).checked;
