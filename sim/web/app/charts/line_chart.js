// Draws one row of a chart that the simulator has made, as `kafkasim plot` draws it. It adds the end of the traffic.
import { make, svg } from "../common/dom.js";
import { LEFT, RIGHT, addChart, addLegendEntry, drawGrid, drawTimeAxis } from "./frame.js";

/** The approximate width of a character, in user units. */
export const CHARACTER = 7.2;
/** In user units. A label fits above the top. */
const PLOT_TOP = 16, PLOT_BOTTOM = 136, LINE_HEIGHT = 15, NARROWEST_BAND = 3;

/**
 * Splits [t, value, t, value, ...] at its gaps. A dot is a line of length zero.
 * @param {ChartLine} line @returns {number[][][]}
 */
function partsOfLine({ style, points }) {
  /** @type {number[][][]} */
  const parts = [[]];
  for (let i = 0; i < points.length; i += 2) {
    const t = points[i] ?? 0, value = points[i + 1];
    if (value === null) parts.push([]);
    else if (style.startsWith("dots")) parts.push([[t, value], [t, value]]);
    else parts[parts.length - 1].push([t, value]);
  }
  return parts.filter(part => part.length)
    .map(part => style === "area" ? [[part[0][0], 0], ...part, [part[part.length - 1][0], 0]] : part);
}

export class LineChart {
  /** @param {import("./frame.js").Frame} frame @param {ChartRow} row */
  constructor(frame, row) {
    const width = frame.width - RIGHT - LEFT, height = PLOT_BOTTOM - PLOT_TOP + 6;
    this.frame = frame;
    this.y = (row.logarithmic ? d3.scaleLog() : d3.scaleLinear()).domain([row.low, row.high])
      .range([PLOT_BOTTOM, PLOT_TOP]);
    this.root = addChart(frame, row.heading, PLOT_BOTTOM + 20);
    /** @type {HTMLElement} */ (this.root.parentElement).dataset.chart = row.id;
    this.legend = make(/** @type {Element} */ (this.root.previousElementSibling), "span", "legend");
    this.drawTicks(row.ticks);
    drawTimeAxis(frame, this.root, PLOT_BOTTOM);
    /** Clips its content to the axes. */
    this.view = svg(this.root, "svg", { x: LEFT, y: PLOT_TOP - 3, width, height, style: "overflow: hidden",
      viewBox: `${LEFT} ${PLOT_TOP - 3} ${width} ${height}` });
    for (const band of row.bands) this.drawBand(band);
    for (const line of row.lines) this.drawLine(line, row.lines.length === 1);
    for (const [value, label] of row.bounds) this.drawBound(value, label);
    for (const note of row.notes) this.addKey("", note);
    this.drawTrafficEnd();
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
   * The chart is lower than a picture, so it omits a tick that is too close to the one below.
   * @param {[number, string][]} ticks
   */
  drawTicks(ticks) {
    const labels = new Map(ticks), { y } = this;
    /** @type {number[]} */
    const shown = [];
    for (const [value] of ticks)
      if (!shown.length || y(shown[shown.length - 1]) - y(value) >= LINE_HEIGHT) shown.push(value);
    drawGrid(this.frame, this.root, y, shown, value => labels.get(value) ?? "");
  }

  /** @param {ChartRow["bands"][0]} band */
  drawBand({ label, colour, height: share, periods }) {
    const { x } = this.frame, style = `area band ${colour}`, height = share * (PLOT_BOTTOM - PLOT_TOP);
    for (const [from, to] of periods) {
      const width = Math.max(NARROWEST_BAND, x(to) - x(from));
      svg(this.view, "rect", { x: x(from), y: PLOT_BOTTOM - height, width, height, class: style });
    }
    this.addKey(style, label);
  }

  /**
   * The labels of several lines are in the legend, because a zoom could move them onto each other.
   * @param {ChartLine} line @param {boolean} isAlone
   */
  drawLine(line, isAlone) {
    const style = `${line.style} ${line.colour}`, { x } = this.frame;
    const parts = partsOfLine(line).map(part => part.map(([t, value]) => [x(t), this.y(value)]));
    const d = parts.map(part => "M" + part.map(point => point.map(v => v.toFixed(1))).join("L")).join("");
    svg(this.view, "path", { d, class: style });
    for (const part of style.startsWith("curve") ? parts : [])  // a line that is too short to see gets a dot
      if (part[part.length - 1][0] - part[0][0] < 4)
        svg(this.view, "circle", { cx: part[part.length >> 1][0], cy: part[0][1], r: 1.5, class: style });
    const keys = [];
    for (const { text, at, dot } of line.labels)
      if (at && (isAlone || dot)) this.drawLabel(text, at, dot); else keys.push(text);
    if (keys.some(Boolean)) this.addKey(style, keys.filter(Boolean).join(", "));
  }

  /** @param {string} text @param {number[]} at @param {boolean} hasDot */
  drawLabel(text, [t, value], hasDot) {
    const { x, range, width } = this.frame, half = text.length * CHARACTER / 2, y = Math.max(PLOT_TOP, this.y(value));
    this.describe(text);
    if (t < range[0] || t > range[1]) return;
    if (hasDot) svg(this.root, "circle", { cx: x(t), cy: y, r: 2.5, class: "curve is-ink" });
    const middle = Math.max(LEFT + half, Math.min(width - half, x(t)));
    svg(this.root, "text", { x: middle, y: y - 6, class: "halo middle" }, text);
  }

  /** @param {number} value It can lie above the axis. @param {string} label */
  drawBound(value, label) {
    const style = "curve bound is-ink", isShown = this.y(value) >= PLOT_TOP;
    if (isShown) svg(this.view, "path", { d: `M${LEFT},${this.y(value)}H${this.frame.width}`, class: style });
    if (label) this.addKey(isShown ? style : "", label);
  }

  drawTrafficEnd() {
    const { x, run, range, width } = this.frame, end = run.flow?.traffic_end_s;
    if (!end || end <= range[0] || end >= range[1]) return;
    svg(this.root, "line", { x1: x(end), x2: x(end), y1: PLOT_TOP, y2: PLOT_BOTTOM, class: "traffic-end" });
    const place = `translate(${x(end) + (x(end) + 16 < width ? 13 : -5)},${(PLOT_TOP + PLOT_BOTTOM) / 2})`;
    svg(this.root, "text", { transform: `${place} rotate(-90)`, class: "middle remark" }, "traffic ends");
  }
}
