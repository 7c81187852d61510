// Draws latencies, throughput and consumer lag over time. All runs share the scales.
import { make, svg } from "../common/dom.js";
import { maxOf, consumerProgress, consumes, sum } from "../model/state.js";
import { LEFT, RIGHT, drawTimeAxis, addChart, drawGrid } from "./frame.js";
import { formatCount, formatDuration } from "../model/text.js";

/**
 * @typedef {{values: (number | null)[], kind: string, name: string, peak?: number | null, from?: number}} Series
 * `from` is the end of a group's start-up, and `peak` is the exact maximum after it.
 */

/** @param {(number | null)[]} values @returns {number[]} */
const withoutNulls = values => /** @type {number[]} */ (values.filter(v => v !== null));
/**
 * The largest value, over all runs, of the columns whose names end with `suffix`.
 * @param {Run[]} runs @param {"latency" | "end_to_end" | "throughput" | "lag"} table @param {string} suffix
 */
const maxInColumns = (runs, table, suffix) => maxOf(runs.map(r => maxOf(Object.entries(r.series[table] ?? {}).filter(([k]) => k.endsWith(suffix)).map(([, v]) => maxOf(withoutNulls(v))))));

/** @param {import("./frame.js").Frame} frame @param {string} title @param {Scale} y @param {number[]} ticks @param {(v: number) => string} format @param {Series[]} lines */
function drawSeries(frame, title, y, ticks, format, lines) {
  const { x, run, width } = frame, { step } = run.series, height = y.range()[0];
  const later = (/** @type {Series} */ l) => withoutNulls(l.values.slice(Math.ceil((l.from ?? 0) / step)));
  const peak = (/** @type {Series} */ l) =>
      `${l.name || title}: at most ${format(l.peak ?? maxOf(later(l)))}${l.from ? ' after start-up' : ''}`;
  const chart = addChart(frame, title, height + 20, `${title}. ${lines.map(peak).join("; ")}`);
  drawGrid(frame, chart, y, ticks, format);
  const view = svg(chart, "svg", { x: LEFT, y: 0, width: width - RIGHT - LEFT, height: height + 1, style: "overflow: hidden" });
  const legend = make(/** @type {Element} */ (chart.previousElementSibling), "span", "legend");
  const startUp = Math.max(0, ...lines.map(l => l.from ?? 0));
  if (startUp > 0 && x(startUp) > LEFT) {
    const shade = {fill: '#56b4e9', opacity: 0.2}, size = {width: 22, height: 9};
    svg(view, 'rect', {width: x(startUp) - LEFT, height, ...shade});
    svg(svg(legend, 'svg', {...size, 'aria-hidden': 'true'}), 'rect', {...size, ...shade});
    legend.append('start-up ');
  }
  for (const { values, kind, name } of lines) {
    const draw = d3.line().defined((/** @type {any} */ v) => v !== null).x((/** @type {any} */ _, /** @type {number} */ i) => x((i + 0.5) * step) - LEFT).y((/** @type {any} */ v) => y(v));
    svg(view, "path", { d: draw(/** @type {any} */ (values)) || "", class: kind });
    if (!name) continue;
    const sample = svg(legend, "svg", { width: 22, height: 9, "aria-hidden": "true" });
    svg(sample, "path", { d: "M0,5H22", class: kind });
    legend.append(name + " ");
  }
  drawTimeAxis(frame, chart, height);
}

/** @param {import("./frame.js").Frame} frame */
export function drawLatency(frame) {
  const { run, runs } = frame, producers = Object.keys(run.producers).filter(n => run.series.latency[n + " max_ms"]);
  if (!producers.length) return;
  const slowestProducers = producers.slice().sort((a, b) => run.producers[b].longest - run.producers[a].longest).slice(0, 3), names = producers.filter(n => slowestProducers.includes(n));
  const maxMs = Math.max(100, maxInColumns(runs, "latency", "max_ms"));
  const lines = names.flatMap((name, n) => [["max_ms", "worst", "max"], ["p50_ms", "typical", "median"]].map(([key, kind, label]) =>
    ({ values: run.series.latency[`${name} ${key}`], kind: `${kind} n${n % 3}`, name: names.length > 1 ? `${name}, ${label}` : label })));
  const y = d3.scaleLog().domain([1, maxMs]).range([84, 8]).clamp(true);
  drawSeries(frame, "Produce latency", y, [1, 10, 100, 1000, 10000, 100000].filter(v => v <= maxMs * 1.5), v => formatDuration(v / 1000), lines);
}

/** @param {import("./frame.js").Frame} frame */
export function drawEndToEnd(frame) {
  const table = frame.run.series.end_to_end ?? {};
  const names = Object.keys(frame.run.groups).filter(name => withoutNulls(table[name + " p99_ms"] ?? []).length).slice(0, 3);
  if (!names.length) return;
  const maxMs = Math.max(100, maxInColumns(frame.runs, "end_to_end", "p99_ms"));
  const lines = names.flatMap(
      (name, n) => [['p99_ms', 'worst', 'p99'], ['p50_ms', 'typical', 'median']].map(
          ([key, kind, label]) => ({
            values: table[`${name} ${key}`],
            from: frame.run.after_start_up?.[name]?.from,
            kind: `${kind} n${n}`,
            name: names.length > 1 ? `${name}, ${label}` : label
          })));
  const y = d3.scaleLog().domain([1, maxMs]).range([84, 8]).clamp(true);
  drawSeries(frame, "End-to-end latency", y, [1, 10, 100, 1000, 10000, 100000].filter(v => v <= maxMs * 1.5), v => formatDuration(v / 1000), lines);
}

/** @param {import("./frame.js").Frame} frame */
export function drawThroughput(frame) {
  const { run, runs } = frame, table = run.series.throughput;
  const total = (/** @type {string} */ suffix) => {
    const columns = Object.keys(table).filter(k => k.endsWith(suffix)).map(k => table[k]);
    return columns.length ? columns[0].map((_, i) => sum(columns.map(c => c[i] || 0))) : [];
  };
  const samples = runs.flatMap(r => Object.values(r.series.throughput)).flatMap(withoutNulls).filter(v => v > 0).sort((a, b) => a - b);
  const y = d3.scaleLinear().domain([0, 1.1 * (d3.quantile(samples, 0.98) || 1)]).range([84, 8]).clamp(true);
  const lines = [{ values: total(" sent"), kind: "handed", name: "sent" }, { values: total(" acked"), kind: "typical", name: "acknowledged" },
    { values: total(" delivered"), kind: "read", name: "delivered" }].filter(l => l.values.length);
  if (lines.length) drawSeries(frame, "Records per second", y, y.ticks(3).filter(Number.isInteger), formatCount, lines);
}

/**
 * Draws consumer lag by committed offset, as monitoring tools report it, and the backlog. Data of earlier releases
 * has no backlog, so the chart shows the lag by consumer position for it.
 * @param {import("./frame.js").Frame} frame
 */
export function drawLag(frame) {
  const { run, runs } = frame, { step } = run.series, names = Object.keys(run.series.lag);
  /** @type {Series[]} */
  const lines = [];
  names.forEach((name, n) => {
    const group = run.groups[name], committed = Object.values(group ? group.committed : {}).filter(c => c.length).map(c => c[0]), first = Math.min(...committed);
    const consumed = Object.keys(run.partitions).filter(p => consumes(run.groups[name], p));
    const positionLag = () => run.series.lag[name].map((_, i) => sum(consumed.map(p => consumerProgress(run, name, p, (i + 0.5) * step).behind)));
    const label = names.length > 1 ? name + ", " : "";
    const committedLag = run.series.lag[name].map((v, i) => (i + 1) * step < first ? null : v);  // tools report no lag before the first commit
    const after = run.after_start_up?.[name], from = after?.from;
    const exact = after ?? run.lag?.[name], backlog = run.series.backlog?.[name], share = group && group.share;
    if (backlog ? exact?.max !== null : committed.length)
      lines.push({
        values: backlog ? run.series.lag[name] : committedLag,
        kind: `typical n${n % 3}`,
        name: label + (share ? 'by acknowledgements' : 'by committed offset'),
        peak: exact?.max,
        from
      });
    lines.push({
      values: backlog ?? positionLag(),
      kind: `read n${n % 3}`,
      name: label +
          (backlog   ? 'backlog' :
               share ? 'by acknowledgements' :
                       'by consumer position'),
      peak: exact?.max_backlog,
      from
    });
  });
  const maxLag = Math.max(maxInColumns(runs, "lag", ""), ...lines.map(l => maxOf(withoutNulls(l.values))));
  if (!lines.length || maxLag < 100) return;
  const y = d3.scaleLinear().domain([0, maxLag]).range([64, 8]).clamp(true);
  drawSeries(frame, "Consumer lag", y, y.ticks(3), formatCount, lines);
}
