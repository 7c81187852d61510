// The time range of the charts, with its buttons and keys. The range follows the playhead.
import { addButton } from "../common/dom.js";

const MAX_ZOOM = 4096;
/** The number of key presses that move the playhead across the charts. */
const SMALL_STEPS = 200;

export class ChartZoom {
  /**
   * @param {HTMLElement} root @param {import("../screen/first_screen.js").FirstScreen} screen
   * @param {import("./section.js").Section} section It has the charts.
   */
  constructor(root, screen, section) {
    this.screen = screen;
    this.section = section;
    this.factor = 1;
    this.end = 0;
    this.range = [0, 0];
    addButton(root, "Zoom in", "in", () => this.zoomBy(2));
    addButton(root, "Zoom out", "out", () => this.zoomBy(0.5));
    addButton(root, "Whole run", "whole", () => this.zoomBy(0));
  }

  /** @param {number} end of the longest run in the charts */
  setEnd(end) {
    this.end = end;
    this.zoomBy(1);
  }

  /**
   * The new range has the playhead a third from the left.
   * @param {number} factor
   */
  zoomBy(factor) {
    this.factor = Math.max(1, Math.min(MAX_ZOOM, this.factor * factor));
    const width = this.end / this.factor;
    const from = Math.max(0, Math.min(this.end - width, this.screen.t - width / 3));
    this.range = [from, from + width];
    this.section.redraw();
  }

  /** @param {number} t */
  follow(t) {
    if (this.factor > 1 && (t < this.range[0] || t > this.range[1])) this.zoomBy(1);
  }

  /**
   * Returns false if the key is no shortcut.
   * @param {KeyboardEvent} event
   */
  handleKey(event) {
    const direction = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    const factor = { "+": 2, "-": 0.5 }[event.key];
    if (factor) {
      this.zoomBy(factor);
      this.section.open();
    } else if (direction && event.shiftKey) {
      this.screen.seek(this.screen.t + direction * this.end / this.factor / SMALL_STEPS);
    } else {
      return false;
    }
    event.preventDefault();
    return true;
  }
}
