// The same run over time, under one playhead: who was taken for the leader, the logs, waits, rates, lag.
import { questionOf } from "../common/cause_links.js";
import { make, svg, unit } from "../common/dom.js";
import { LEFT, RIGHT, figure } from "./frame.js";
import { beside, knowledge, ownership } from "./lanes.js";
import { logs } from "./log_offsets.js";
import { lag, rates, waits } from "./series.js";

export class Tracks {
  /** @param {HTMLElement} root @param {Run} run @param {{seek: (t: number) => void, runs: Run[]}} options */
  constructor(root, run, options) {
    this.root = root;
    this.run = run;
    this.options = options;
    this.t = 0;
    /** @type {HTMLElement | null} */
    this.head = null;
    this.frame = this.framed([0, run.end]);
  }

  /** @param {number[]} range @returns {import("./frame.js").Frame} */
  framed(range) {
    const scale = unit(), width = Math.max(280, this.root.clientWidth / scale);
    return { run: this.run, runs: this.options.runs, root: this.root, range, width, unit: scale,
      x: d3.scaleLinear().domain(range).range([LEFT, width - RIGHT]) };
  }

  /**
   * Draws everything for a span of time; the playhead alone moves afterwards.
   * @param {number[]} range @param {string[]} names partitions
   */
  draw(range, names) {
    const frame = this.frame = this.framed(range), small = names.length > 2;
    this.root.textContent = "";
    this.blows();
    for (const name of names.filter(n => this.disputed(n)).slice(0, small ? 1 : 2)) knowledge(frame, name);
    for (const group of Object.keys(this.run.groups)) ownership(frame, group, names);
    names.forEach((name, i) => logs(frame, name, { height: small ? 46 : 200, last: i === names.length - 1,
      title: small ? (i ? " " : "Log end offsets (dotted: consumer position)") : `Log end offset of ${name} on each broker` }));
    waits(frame);
    rates(frame);
    lag(frame);
    beside(frame);
    const head = this.head = make(this.root, "div", "playhead");
    make(head, "span", "", "now");
    const hold = (/** @type {PointerEvent} */ event) => { this.root.setPointerCapture(event.pointerId); this.seek(event); };
    this.root.onpointerdown = event => { if (questionOf(event.target)) this.seek(event); else hold(event); };  // a held pointer clicks on nothing below
    this.root.onpointermove = event => { if (event.buttons) hold(event); };
    this.show(this.t);
  }

  /** @param {PointerEvent} event */
  seek(event) {
    const { unit: scale, range, x } = this.frame, place = (event.clientX - this.root.getBoundingClientRect().left) / scale;
    this.options.seek(Math.max(range[0], Math.min(range[1], x.invert(place))));
  }

  /** @param {number} t */
  show(t) {
    this.t = t;
    if (this.head) this.head.style.transform = `translateX(${this.frame.x(t) * this.frame.unit}px)`;
  }

  // What struck, and for how long.
  blows() {
    const { run, frame } = this, { x, range } = frame;
    const faults = run.faults.filter(f => f.start < range[1] && (f.end === null ? run.end : f.end) > range[0]);
    const kind = (/** @type {Fault} */ f) => f.id + f.verb + (f.id ? "" : f.label), rows = [...new Set(faults.map(kind))].slice(0, 8);  // what strikes again and again has one row
    if (!rows.length) return;
    const picture = figure(frame, "", rows.length * 19 + 2, "Faults: " + [...new Set(faults.map(f => f.label))].join(", ")), names = svg(picture, "g");
    faults.forEach((fault, at) => {
      const i = rows.indexOf(kind(fault)), first = faults.findIndex(f => kind(f) === rows[i]) === at, alone = faults.filter(f => kind(f) === rows[i]).length < 2;
      if (i < 0) return;
      const a = x(Math.max(range[0], fault.start)), b = x(Math.min(range[1], fault.end === null ? run.end : fault.end)), y = i * 19 + 1, right = a < frame.width * 0.6;
      svg(picture, "rect", { x: a, y, width: Math.max(2, b - a), height: 16, class: "blow" });
      if (first) svg(names, "text", { x: right ? a + 6 : a - 6, y: y + 12, class: "halo", "text-anchor": right ? "start" : "end" }, fault.label + (alone ? "" : " (repeated)"));
    });
    picture.append(names);  // above all bars
  }

  /**
   * Is there anything to tell of who leads? Not when one broker did all the time and everybody knew.
   * @param {string} name
   */
  disputed(name) {
    const leaders = new Set(this.run.partitions[name].registration.map(r => r[1]));
    return leaders.size > 1 || [...leaders].some(b => (this.run.machines["broker " + b] || []).some(s => !/running|slow/.test(s[1])));
  }
}
