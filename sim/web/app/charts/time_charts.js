// All charts of one run over time, with a common playhead: faults, leaders, logs, latency, throughput and lag.
import { causeLinkAt } from "../common/cause_links.js";
import { make, setText, svg, fontScale } from "../common/dom.js";
import { formatSeconds, formatTime } from "../model/text.js";
import { LEFT, RIGHT, addChart } from "./frame.js";
import { drawQueues, drawLeaderLanes, drawAssignment } from "./lanes.js";
import { drawLogOffsets } from "./log_offsets.js";
import { LineChart } from "./line_chart.js";

export class TimeCharts {
  /** @param {HTMLElement} root @param {Run} run @param {{seek: (t: number) => void, pickClients: (label: string) => void, runs: Run[]}} options */
  constructor(root, run, options) {
    this.root = root;
    this.run = run;
    this.options = options;
    this.t = 0;
    /** @type {HTMLElement | null} */
    this.playhead = null;
    /** @type {import("./frame.js").Frame | null} It is null until the charts are drawn. */
    this.frame = null;
  }

  /** @param {number[]} range @returns {import("./frame.js").Frame} */
  makeFrame(range) {
    const scale = fontScale(), width = Math.max(280, this.root.clientWidth / scale);
    return { run: this.run, runs: this.options.runs, root: this.root, range, width, unit: scale,
      x: d3.scaleLinear().domain(range).range([LEFT, width - RIGHT]) };
  }

  /**
   * Draws all charts for a time range. After that, show() moves only the playhead.
   * @param {number[]} range @param {string[]} names partitions @param {string} clients the label of a view in Run.charts
   */
  draw(range, names, clients) {
    const frame = this.frame = this.makeFrame(range), small = names.length > 2;
    this.root.textContent = "";
    this.drawFaults(frame);
    for (const name of names.filter(n => this.hasLeaderChangeOrFault(n)).slice(0, small ? 1 : 2)) drawLeaderLanes(frame, name);
    for (const group of Object.keys(this.run.groups)) drawAssignment(frame, group, names);
    names.forEach((name, i) => drawLogOffsets(frame, name, { height: small ? 46 : 200, last: i === names.length - 1,
      title: small ? (i ? " " : "Log end offsets (dotted: consumer position)") : `Log end offset of ${name} on each broker` }));
    this.drawFlow(frame, clients);
    drawQueues(frame);
    const playhead = this.playhead = make(this.root, "div", "playhead");
    make(playhead, "span");
    const drag = (/** @type {PointerEvent} */ event) => { this.root.setPointerCapture(event.pointerId); this.seek(event); };
    this.root.onpointerdown = event => { if (causeLinkAt(event.target)) this.seek(event); else drag(event); };  // pointer capture would suppress the click on a link
    this.root.onpointermove = event => { if (event.buttons) drag(event); };
    this.show(this.t);
  }

  /** @param {PointerEvent} event */
  seek(event) {
    if (!this.frame) return;
    const { unit: scale, range, x } = this.frame, pointerX = (event.clientX - this.root.getBoundingClientRect().left) / scale;
    this.options.seek(Math.max(range[0], Math.min(range[1], x.invert(pointerX))));
  }

  /** @param {number} t */
  show(t) {
    this.t = t;
    const { frame, playhead, run: { end } } = this;
    if (!frame || !playhead?.firstElementChild) return;
    playhead.style.transform = `translateX(${frame.x(t) * frame.unit}px)`;
    playhead.style.setProperty("--part", String(frame.x(t) / frame.width));
    setText(playhead.firstElementChild, end < 600 ? formatSeconds(t) : formatTime(t, end, 3));
  }

  /**
   * Draws the latency, the lags and the throughput, below the buttons that select their clients.
   * @param {import("./frame.js").Frame} frame @param {string} label
   */
  drawFlow(frame, label) {
    const views = this.run.charts, shown = views.find(view => view.label === label) ?? views[0];
    if (views.length > 1) {
      const list = make(this.root, "p", "chips");
      list.setAttribute("role", "group");
      list.setAttribute("aria-label", "Clients in the charts of latency and waiting records");
      list.onpointerdown = list.onpointermove = event => event.stopPropagation();  // a click here must not move the playhead
      views.forEach((view, i) => {
        const button = make(list, "button", "chip", view.label);
        button.setAttribute("aria-pressed", String(view === shown));
        button.onclick = () => {
          this.options.pickClients(view.label);
          this.root.querySelectorAll("button")[i].focus({ preventScroll: true });
        };
      });
    }
    for (const row of shown?.rows ?? []) new LineChart(frame, row);
  }

  /**
   * Draws a bar for the duration of each fault.
   * @param {import("./frame.js").Frame} frame
   */
  drawFaults(frame) {
    const { run, x, range } = frame;
    const faults = run.faults.filter(f => f.start < range[1] && (f.end === null ? run.end : f.end) > range[0]);
    const rowKey = (/** @type {Fault} */ f) => f.id + f.verb + (f.id ? "" : f.label), rows = [...new Set(faults.map(rowKey))].slice(0, 8);  // a repeated fault has one row
    if (!rows.length) return;
    const chart = addChart(frame, "", rows.length * 19 + 2, "Faults: " + [...new Set(faults.map(f => f.label))].join(", ")), labels = svg(chart, "g");
    faults.forEach((fault, index) => {
      const i = rows.indexOf(rowKey(fault)), first = faults.findIndex(f => rowKey(f) === rows[i]) === index, single = faults.filter(f => rowKey(f) === rows[i]).length < 2;
      if (i < 0) return;
      const a = x(Math.max(range[0], fault.start)), b = x(Math.min(range[1], fault.end === null ? run.end : fault.end)), y = i * 19 + 1, right = a < frame.width * 0.6;
      svg(chart, "rect", { x: a, y, width: Math.max(2, b - a), height: 16, class: "blow" });
      if (first) svg(labels, "text", { x: right ? a + 6 : a - 6, y: y + 12, class: "halo", "text-anchor": right ? "start" : "end" }, fault.label + (single ? "" : " (repeated)"));
    });
    chart.append(labels);  // the labels are drawn over the bars
  }

  /**
   * Whether a partition's leader changes, or its broker is ever in a state other than running or slow.
   * @param {string} name
   */
  hasLeaderChangeOrFault(name) {
    const leaders = new Set(this.run.partitions[name].registration.map(r => r[1]));
    return leaders.size > 1 || [...leaders].some(b => (this.run.machines["broker " + b] || []).some(s => !/running|slow/.test(s[1])));
  }
}
