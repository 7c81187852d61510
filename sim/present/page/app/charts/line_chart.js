// A chart of values over time, with a legend, the start-up of groups and the end of the traffic.
import { make, svg } from "../common/dom.js";
import { LEFT, RIGHT, addChart, addLegendEntry, drawGrid, drawTimeAxis } from "./frame.js";

/** The approximate width of a character, in user units. */
export const CHARACTER = 7.2;

export class LineChart {
  /**
   * @param {import("./frame.js").Frame} frame
   * @param {{id: string, title: string, y: Scale, ticks: number[], format: (v: number) => string, startUp?: number}} options
   */
  constructor(frame, { id, title, y, ticks, format, startUp }) {
    const [bottom, top] = y.range(), width = frame.width - RIGHT - LEFT, { x, run, range } = frame;
    this.frame = frame;
    this.y = y;
    this.root = addChart(frame, title, bottom + 20);
    /** @type {HTMLElement} */ (this.root.parentElement).dataset.chart = id;
    this.legend = make(/** @type {Element} */ (this.root.previousElementSibling), "span", "legend");
    drawGrid(frame, this.root, y, ticks, format);
    drawTimeAxis(frame, this.root, bottom);
    /** Clips its content to the visible time range. */
    this.view = svg(this.root, "svg", { x: LEFT, width, height: bottom + 3, viewBox: `${LEFT} 0 ${width} ${bottom + 3}`, style: "overflow: hidden" });
    if (startUp && startUp > range[0]) {
      svg(this.view, "rect", { x: LEFT, y: top, width: x(startUp) - LEFT, height: bottom - top, class: "area start-up" });
      this.addKey("area start-up", "start-up");
    }
    const end = run.flow?.traffic_end_s;
    if (end && end > range[0] && end < range[1]) {
      svg(this.root, "line", { x1: x(end), x2: x(end), y1: top, y2: bottom, class: "traffic-end" });
      svg(this.root, "text", { transform: `translate(${x(end) + (x(end) + 16 < frame.width ? 13 : -5)},${(top + bottom) / 2}) rotate(-90)`, class: "middle remark" }, "traffic ends");
    }
  }

  /**
   * Adds a text to the label for screen readers.
   * @param {string} text
   */
  describe(text) {
    this.root.setAttribute("aria-label", `${this.root.getAttribute("aria-label")}. ${text}`);
  }

  /**
   * Adds an entry to the legend. An entry without a style is a note.
   * @param {string} style CSS classes @param {string} text
   */
  addKey(style, text) {
    addLegendEntry(this.legend, style, text);
    this.describe(text);
  }

  /**
   * Draws lines, dots or polygons of [t, value]. A line that is too short to see gets a dot.
   * @param {string} style CSS classes @param {number[][][]} lines
   */
  draw(style, lines) {
    const placed = lines.filter(line => line.length).map(line => line.map(([t, value]) => [this.frame.x(t), this.y(value)]));
    svg(this.view, "path", { d: placed.map(line => "M" + line.map(point => point.map(v => v.toFixed(1))).join("L")).join(""), class: style });
    if (style.startsWith("curve")) for (const line of placed)
      if (line[line.length - 1][0] - line[0][0] < 4) svg(this.view, "circle", { cx: line[line.length >> 1][0], cy: line[0][1], r: 1.5, class: style });
  }

  /**
   * Writes a text in the middle of a period, if the visible part has space for it.
   * @param {string} text @param {number} from @param {number} to @param {number} y in user units
   */
  annotate(text, from, to, y) {
    const { x, range } = this.frame, left = x(Math.max(from, range[0])), right = x(Math.min(to, range[1])), fits = right - left > text.length * CHARACTER * 0.9;
    if (fits) {
      svg(this.root, "text", { x: (left + right) / 2, y, class: "middle remark" }, text);
      this.describe(text);
    }
    return fits;
  }
}
