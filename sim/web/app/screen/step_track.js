// The time axis of the first screen, with a numbered button for each step and the time of the playhead.
import { timeTicks } from "../charts/frame.js";
import { fontSize, make, setText, svg } from "../common/dom.js";
import { formatMoment } from "../model/text.js";

/** Lengths in em. Buttons that have less than MIN_PITCH each leave the axis and form rows. */
const PITCH = 1.5;
const MIN_PITCH = 1.3;
const TICK_DISTANCE = 7;
const LABEL_DISTANCE = 3.6;
const POINTER_HEIGHT = 0.55;

/**
 * Moves ascending positions as little as possible, so that they are `pitch` apart and between 0 and `width`.
 * @param {number[]} positions @param {number} pitch @param {number} width
 */
function spread(positions, pitch, width) {
  /** @type {{offset: number, count: number}[]} Adjacent positions. Position i moves to offset + i * pitch. */
  const blocks = [];
  positions.forEach((position, i) => {
    let block = { offset: position - i * pitch, count: 1 };
    while (blocks.length && blocks[blocks.length - 1].offset > block.offset) {
      const [left] = blocks.splice(-1);
      const count = left.count + block.count;
      block = { offset: (left.offset * left.count + block.offset * block.count) / count, count };
    }
    blocks.push(block);
  });
  const maxOffset = width - (positions.length - 1) * pitch;
  return blocks.flatMap(({ offset, count }) => Array(count).fill(Math.max(0, Math.min(maxOffset, offset))))
    .map((offset, i) => offset + i * pitch);
}

export class StepTrack {
  /** @param {HTMLElement} root @param {DiagramStep[]} steps @param {number} end @param {(i: number) => void} onStep */
  constructor(root, steps, end, onStep) {
    root.textContent = "";
    this.end = end;
    this.em = fontSize(root);
    this.width = root.clientWidth;
    this.x = d3.scaleLinear().domain([0, end]).range([0, this.width]);
    const pitch = Math.min(PITCH * this.em, this.width / Math.max(1, steps.length - 1));
    root.classList.toggle("in-rows", pitch < MIN_PITCH * this.em);
    root.style.setProperty("--pitch", `${pitch}px`);
    this.positions = spread(steps.map(step => this.x(step.t)), pitch, this.width);
    this.drawPointers(root, steps);
    const list = make(root, "div", "step-buttons");
    make(list, "i", "step-line");
    this.span = make(list, "i", "step-span");
    this.buttons = steps.map((step, i) => {
      const button = make(list, "button", "", String(i + 1));
      button.style.left = `${this.positions[i]}px`;
      button.title = step.lines.join(". ");
      button.setAttribute("aria-label", `Step ${i + 1}`);
      button.onclick = () => onStep(i);
      return button;
    });
    const axis = make(root, "div", "step-axis");
    this.ticks = timeTicks([0, end], end, Math.max(3, this.width / this.em / TICK_DISTANCE)).map(({ t, text }) => {
      const label = make(axis, "span", "", text);
      label.style.left = `${this.x(t)}px`;
      return { t, label };
    });
    this.clock = make(axis, "b");
  }

  /**
   * Connects each button to the time of its step.
   * @param {HTMLElement} root @param {DiagramStep[]} steps
   */
  drawPointers(root, steps) {
    const height = POINTER_HEIGHT * this.em;
    const image = svg(root, "svg", { width: this.width, height, class: "step-pointers", "aria-hidden": "true" });
    svg(image, "path", { d: steps.map((step, i) => `M${this.x(step.t)},0L${this.positions[i]},${height}`).join("") });
  }

  /** @param {number} step @param {number} t */
  show(step, t) {
    const hasFocus = this.buttons.some(button => button === document.activeElement);
    this.buttons.forEach((button, i) => {
      button.setAttribute("aria-current", i === step ? "step" : "false");
      button.tabIndex = i === step ? 0 : -1;
    });
    if (hasFocus) this.buttons[step].focus({ preventScroll: true });
    this.span.style.left = `${this.positions[step]}px`;
    this.span.style.width = `${Math.max(0, (this.positions[step + 1] ?? this.x(t)) - this.positions[step])}px`;
    // The clock must cover neither the speed nor the legend.
    this.clock.style.left = `clamp(1.6em, ${this.x(t)}px, 100% - 1em)`;
    setText(this.clock, formatMoment(t, this.end));
    for (const tick of this.ticks) tick.label.hidden = Math.abs(this.x(tick.t) - this.x(t)) < LABEL_DISTANCE * this.em;
  }
}
