// Logs over time: replicas that agree lie in one rope; where they part, the rope frays.
import { asks } from "../common/cause_links.js";
import { svg } from "../common/dom.js";
import { at, causeOf, scope } from "../model/state.js";
import { LEFT, RIGHT, axis, figure, grid } from "./frame.js";
import { colour, count, seconds, strayLabel } from "../model/text.js";

/**
 * The points of a curve inside the span in view, in the picture's units.
 * @param {import("./frame.js").Frame} frame @param {Scale} y @param {Curve} curve @returns {[number, number][]}
 */
function path({ x, range }, y, curve) {
  const from = Math.max(range[0], curve.length ? curve[0] : range[0]);
  /** @type {[number, number][]} */
  const points = [[from, at(curve, from)]];
  for (let i = 0; i < curve.length; i += 2) if (curve[i] > from && curve[i] < range[1]) points.push([curve[i], curve[i + 1]]);
  points.push([range[1], at(curve, range[1])]);
  return points.map(([t, v]) => [x(t), y(v)]);
}

/** @param {[number, number][]} points */
const line = points => d3.line()(points) || "";

/**
 * Acknowledged records that were lost, as an area on the log that held them.
 * @param {import("./frame.js").Frame} frame @param {Element} picture @param {Scale} y @param {string} name @param {boolean} big @param {number} height
 */
function lost(frame, picture, y, name, big, height) {
  const { run, x, range } = frame, p = run.partitions[name];
  for (const piece of run.lost) {
    if (piece.partition !== name || !piece.broker || !p.end[piece.broker]) continue;
    const cut = p.cuts.find(c => c.broker === piece.broker && c.t >= piece.since && c.from <= piece.from);
    const start = Math.max(range[0], piece.since), stop = Math.min(range[1], (cut ? cut.t : run.end) - 2e-5), base = y(piece.from);
    if (stop <= start) continue;
    /** @type {[number, number][]} */
    const top = [];
    for (let i = 0; i <= 60; ++i) {
      const t = start + i / 60 * (stop - start);
      top.push([x(t), y(Math.min(piece.from + piece.records, Math.max(piece.from, at(p.end[piece.broker], t))))]);
    }
    const cause = causeOf(run, "lost", [piece.who]), group = asks(svg(picture, "g"), run, cause);
    svg(group, "path", { d: line([[x(start), base], ...top, [x(stop), base]]) + "Z", class: "lostarea" });
    const text = `${count(piece.records)} ${frame.width > 600 ? `acknowledged record${piece.records > 1 ? "s" : ""} lost` : "lost"}${cause ? ": why?" : ""}`;
    if (cause) {
      picture.setAttribute("role", "group");  // or nobody would be told of what is inside
      for (const [key, value] of [["role", "button"], ["tabindex", "0"], ["aria-label", text]]) group.setAttribute(key, value);
    }
    const deep = base > height - 24, before = deep && x(stop) - LEFT > text.length * 7.5;  // no room below: into the picture, where it is deepest
    const after = deep && !before && frame.width - RIGHT - x(stop) > text.length * 7.5;
    if (big) svg(group, "text", { x: before ? x(stop) - 8 : after ? x(stop) + 8 : Math.max(LEFT, x(start)) + 10, y: deep ? base - 10 : base + 18, class: "losttext halo", "text-anchor": before ? "end" : "start" }, text);
  }
}

/**
 * What open transactions kept from readers of committed records.
 * @param {import("./frame.js").Frame} frame @param {Element} picture @param {Scale} y @param {string} name @param {boolean} big
 */
function held(frame, picture, y, name, big) {
  const { run, x, range } = frame, waits = (run.held || {})[name] || [];
  for (const [since, until, who, offset] of waits) {
    const from = Math.max(range[0], since), to = Math.min(range[1], until === null ? run.end : until), base = y(offset);
    if (to <= from) continue;
    const top = Array.from({ length: 61 }, (_, i) => from + i / 60 * (to - from)).map(t => /** @type {[number, number]} */ ([x(t), y(Math.max(offset, at(run.partitions[name].visible, t)))]));
    svg(picture, "path", { d: line([[x(from), base], ...top, [x(to), base]]) + "Z", class: "heldarea" });
    const text = who ? `open transaction of producer ${who}` : "beyond the last stable offset";
    if (big && x(to) - x(from) > text.length * 7.5) svg(picture, "text", { x: x(to) - 8, y: base - 10, class: "halo", "text-anchor": "end" }, text);
  }
}

/**
 * How far each group has read.
 * @param {import("./frame.js").Frame} frame @param {Element} picture @param {Scale} y @param {string} name @param {boolean} big
 */
function readers(frame, picture, y, name, big) {
  const { run, x } = frame;
  let place_ = 0.72;
  for (const [group, data] of Object.entries(run.groups)) {
    const curve = data.position[name] && data.position[name].length ? data.position[name] : data.committed[name];
    if (!curve || !curve.length) continue;
    const steps = path(frame, y, curve), top = path(frame, y, run.partitions[name].visible).filter(q => q[0] >= steps[0][0]);
    svg(picture, "path", { d: line([...top, ...steps.slice().reverse()]) + "Z", class: "lagarea" });
    svg(picture, "path", { d: line(steps), class: "readline" });
    if (!big) continue;
    const target = x.range()[0] + place_ * (x.range()[1] - x.range()[0]), i = Math.max(1, steps.findIndex(q => q[0] >= target));
    const [a, b] = [steps[i - 1], steps[i] || steps[i - 1]], place = a[1] + (b[1] - a[1]) * (target - a[0]) / Math.max(1, b[0] - a[0]);
    svg(picture, "text", { x: target + 6, y: place + (place > y.range()[0] - 16 ? -6 : 14), class: "over" }, "position of " + group);
    place_ = place_ < 0.3 ? 0.72 : place_ - 0.2;  // names of groups that read alike would lie on each other
  }
}

/**
 * @param {import("./frame.js").Frame} frame @param {string} name
 * @param {{height: number, last: boolean, title: string}} options last: an axis below
 */
export function logs(frame, name, { height, last, title }) {
  const { run, x, range } = frame, p = run.partitions[name], big = height > 100;
  const ends = p.replicas.map(b => `broker ${b} ${count(at(p.end[b], range[1]))}`).join(", ");
  const picture = figure(frame, title, height + (last ? 20 : 4), `Log end offsets of ${name} at ${seconds(range[1])}: ${ends}`);
  if (!big) svg(picture, "text", { x: LEFT + 6, y: 14, class: "halo" }, name);
  const [low, high] = scope(frame.runs, name, range), y = d3.scaleLinear().domain([low, high]).range([height - 2, 8]).clamp(true);
  grid(frame, picture, y, y.ticks(big ? 4 : 2).filter(Number.isInteger), count);
  held(frame, picture, y, name, big);
  readers(frame, picture, y, name, big);
  lost(frame, picture, y, name, big, height);
  const below = run.lost.some(l => l.partition === name) ? 36 : 18;  // the words on what is lost stand there
  for (const s of run.strays) if (big && s.partition === name && s.t >= range[0] && s.t <= range[1])
    svg(picture, "text", { x: Math.min(x(s.t) + 6, frame.width - RIGHT - 130), y: Math.min(height - 6, y(s.from) + below), class: "losttext halo" },
      `${s.kind === "stored twice" ? "⧉" : "⇄"} ${count(s.records)}${frame.width > 600 ? " " + strayLabel(s) : ""}`);
  const thick = big ? 2.4 : 1.7, middle = (p.replicas.length - 1) / 2;
  p.replicas.forEach((b, i) => {
    const strand = path(frame, y, p.end[b]).map(([u, v]) => /** @type {[number, number]} */ ([u, v + (i - middle) * thick]));
    svg(picture, "path", { d: line(strand), class: "strand " + colour(b), "stroke-width": thick });
  });
  if (last) axis(frame, picture, height);
}
