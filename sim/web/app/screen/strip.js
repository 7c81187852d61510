// A low chart over the whole run, with its title on the left and its figures on the right.
import { fontSize, make, svg } from "../common/dom.js";

/** The width in em that the label of the start-up needs. */
const START_UP_WIDTH = 4.2, ESTIMATED_WIDTH = 5.2;
/** In pixels. A shorter period or line would not be visible. */
const MIN_WIDTH = 3;

/**
 * Appends an entry of a legend.
 * @param {HTMLElement} parent @param {string} style CSS classes of a line, an area or dots @param {string} text
 */
export function addKey(parent, style, text) {
  const entry = make(parent, "span", "strip-key");
  make(entry, "i", style);
  entry.append(text);
}

export class Strip {
  /**
   * @param {HTMLElement} parent @param {Run} run
   * @param {{title: string, meaning: string, top: string, until: number}} options `top` labels the highest value.
   */
  constructor(parent, run, { title, meaning, top, until }) {
    this.run = run;
    this.until = until;
    const row = make(parent, "div", "strip");
    const heading = make(row, "div", "strip-title");
    heading.title = meaning;  // a stage shows only the title
    make(heading, "b", "", title);
    make(heading, "span", "strip-top", top);
    make(heading, "span", "strip-meaning", meaning);
    this.plot = make(row, "div", "strip-plot");
    this.figures = make(row, "div", "strip-figures");
    this.image = svg(this.plot, "svg", { role: "img", "aria-label": `${title}: ${meaning}` });
    make(this.plot, "i", "strip-playhead");
    this.x = d3.scaleLinear().domain([0, run.end]).range([0, this.plot.clientWidth]).clamp(true);
  }

  get height() { return this.plot.clientHeight; }

  /**
   * Shades the start-up, the periods that `--focus` has estimated, and the faults.
   * @param {number} startUp the end of the start-up @param {Fault[]} faults
   */
  drawBackground(startUp, faults = []) {
    const { height } = this;
    if (startUp) this.shade("area start-up", 0, startUp, height);
    for (const [from, to] of this.run.estimated_periods ?? []) {
      this.shade("area estimated", from, to, height);
      if (this.x(Math.min(to, this.until)) - this.x(from) < ESTIMATED_WIDTH * fontSize(this.plot)) continue;
      make(this.plot, "span", "strip-note of-estimate", "estimated").style.left = `${this.x(from)}px`;
    }
    for (const { start, end } of faults) this.shade("area in-fault", start, end ?? this.run.end, height);
    if (this.x(Math.min(startUp, this.until)) < START_UP_WIDTH * fontSize(this.plot)) return;
    make(this.plot, "span", "strip-note", "start-up");
  }

  /** @param {string} style @param {number} from @param {number} to @param {number} height */
  shade(style, from, to, height) {
    if (from > this.until) return;
    const width = Math.max(MIN_WIDTH, this.x(Math.min(to, this.until)) - this.x(from));
    svg(this.image, "rect", { x: this.x(from), width, height, class: style });
  }

  /**
   * Draws lines, dots or polygons of [t, value].
   * @param {string} style @param {number[][][]} lines @param {Scale} scale Its range is set here.
   */
  draw(style, lines, scale) {
    const y = scale.range([this.height - 1, 1]).clamp(true);
    const placed = lines.filter(line => line.length).map(line => line.map(([t, value]) => [this.x(t), y(value)]));
    const paths = placed.map(line => "M" + line.map(point => point.map(v => v.toFixed(1))).join("L"));
    svg(this.image, "path", { d: paths.join(""), class: style });
    if (!style.startsWith("curve")) return;
    for (const [[cx, cy]] of placed.filter(line => line[line.length - 1][0] - line[0][0] < MIN_WIDTH)) {
      svg(this.image, "circle", { cx, cy, r: 1, class: style });
    }
  }

  /**
   * Draws the previous run as grey areas below its lines. The time axis stays that of the current run.
   * @param {number[][][]} lines @param {Scale} scale
   */
  drawBefore(lines, scale) {
    const shown = lines.map(line => line.filter(([t]) => t <= this.run.end)).filter(line => line.length);
    const floor = scale.domain()[0];
    const polygons = shown.map(line => [[line[0][0], floor], ...line, [line[line.length - 1][0], floor]]);
    if (polygons.length) this.draw("area before", polygons, scale);
  }

  /**
   * Adds a line's name on the right, and returns the element for its value.
   * @param {string} style @param {string} name
   */
  addFigure(style, name, value = "") {
    const row = make(this.figures, "p");
    addKey(row, style, name);
    return make(row, "b", "", value);
  }
}
