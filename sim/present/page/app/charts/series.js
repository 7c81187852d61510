// Rates, waits and lag over time, on scales that all runs share.
import { make, svg } from "../common/dom.js";
import { most, reader, reads, sum } from "../model/state.js";
import { LEFT, RIGHT, axis, figure, grid } from "./frame.js";
import { count, seconds } from "../model/text.js";

/** @typedef {{values: (number | null)[], kind: string, name: string}} Curves */

/** @param {(number | null)[]} values @returns {number[]} */
const known = values => /** @type {number[]} */ (values.filter(v => v !== null));
/**
 * The greatest value of some columns in any run.
 * @param {Run[]} runs @param {"latency" | "throughput" | "lag"} table @param {string} ending
 */
const greatest = (runs, table, ending) => most(runs.map(r => most(Object.entries(r.series[table]).filter(([k]) => k.endsWith(ending)).map(([, v]) => most(known(v))))));

/** @param {import("./frame.js").Frame} frame @param {string} title @param {Scale} y @param {number[]} ticks @param {(v: number) => string} format @param {Curves[]} lines */
function series(frame, title, y, ticks, format, lines) {
  const { x, run, width } = frame, { step } = run.series, height = y.range()[0];
  const peak = (/** @type {Curves} */ l) => `${l.name || title}: at most ${format(most(known(l.values)))}`;
  const picture = figure(frame, title, height + 20, `${title}. ${lines.map(peak).join("; ")}`);
  grid(frame, picture, y, ticks, format);
  const view = svg(picture, "svg", { x: LEFT, y: 0, width: width - RIGHT - LEFT, height: height + 1, style: "overflow: hidden" });
  const key = make(/** @type {Element} */ (picture.previousElementSibling), "span", "legend");
  for (const { values, kind, name } of lines) {
    const draw = d3.line().defined((/** @type {any} */ v) => v !== null).x((/** @type {any} */ _, /** @type {number} */ i) => x((i + 0.5) * step) - LEFT).y((/** @type {any} */ v) => y(v));
    svg(view, "path", { d: draw(/** @type {any} */ (values)) || "", class: kind });
    if (!name) continue;
    const sample = svg(key, "svg", { width: 22, height: 9, "aria-hidden": "true" });
    svg(sample, "path", { d: "M0,5H22", class: kind });
    key.append(name + " ");
  }
  axis(frame, picture, height);
}

/** @param {import("./frame.js").Frame} frame */
export function waits(frame) {
  const { run, runs } = frame, all = Object.keys(run.producers).filter(n => run.series.latency[n + " max_ms"]);
  if (!all.length) return;
  const hardest = all.slice().sort((a, b) => run.producers[b].longest - run.producers[a].longest).slice(0, 3), names = all.filter(n => hardest.includes(n));
  const slowest = Math.max(100, greatest(runs, "latency", "max_ms"));
  const lines = names.flatMap((name, n) => [["max_ms", "worst", "max"], ["p50_ms", "typical", "median"]].map(([key, kind, label]) =>
    ({ values: run.series.latency[`${name} ${key}`], kind: `${kind} n${n % 3}`, name: names.length > 1 ? `${name}, ${label}` : label })));
  const y = d3.scaleLog().domain([1, slowest]).range([84, 8]).clamp(true);
  series(frame, "Produce latency", y, [1, 10, 100, 1000, 10000, 100000].filter(v => v <= slowest * 1.5), v => seconds(v / 1000), lines);
}

/** @param {import("./frame.js").Frame} frame */
export function rates(frame) {
  const { run, runs } = frame, table = run.series.throughput;
  const total = (/** @type {string} */ ending) => {
    const columns = Object.keys(table).filter(k => k.endsWith(ending)).map(k => table[k]);
    return columns.length ? columns[0].map((_, i) => sum(columns.map(c => c[i] || 0))) : [];
  };
  const all = runs.flatMap(r => Object.values(r.series.throughput)).flatMap(known).filter(v => v > 0).sort((a, b) => a - b);
  const y = d3.scaleLinear().domain([0, 1.1 * (d3.quantile(all, 0.98) || 1)]).range([84, 8]).clamp(true);
  const lines = [{ values: total(" sent"), kind: "handed", name: "sent" }, { values: total(" acked"), kind: "typical", name: "acknowledged" },
    { values: total(" delivered"), kind: "read", name: "delivered" }].filter(l => l.values.length);
  if (lines.length) series(frame, "Records per second", y, y.ticks(3).filter(Number.isInteger), count, lines);
}

/**
 * Lag as tools show it, from commits, beside the truth.
 * @param {import("./frame.js").Frame} frame
 */
export function lag(frame) {
  const { run, runs } = frame, { step } = run.series, names = Object.keys(run.series.lag);
  /** @type {Curves[]} */
  const lines = [];
  names.forEach((name, n) => {
    const group = run.groups[name], committed = Object.values(group ? group.committed : {}).filter(c => c.length).map(c => c[0]), first = Math.min(...committed);
    const read = Object.keys(run.partitions).filter(p => reads(run.groups[name], p));
    const truth = run.series.lag[name].map((_, i) => sum(read.map(p => reader(run, name, p, (i + 0.5) * step).behind)));
    const label = names.length > 1 ? name + ", " : "";
    const told = run.series.lag[name].map((v, i) => (i + 1) * step < first ? null : v);  // tools show nothing before the first commit
    if (committed.length) lines.push({ values: told, kind: `typical n${n % 3}`, name: label + "by committed offset" });
    lines.push({ values: truth, kind: `read n${n % 3}`, name: label + "by consumer position" });
  });
  const furthest = Math.max(greatest(runs, "lag", ""), ...lines.map(l => most(known(l.values))));
  if (!lines.length || furthest < 100) return;
  const y = d3.scaleLinear().domain([0, furthest]).range([64, 8]).clamp(true);
  series(frame, "Consumer lag", y, y.ticks(3), count, lines);
}
