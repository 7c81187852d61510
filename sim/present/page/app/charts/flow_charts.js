// Draws the latency by send time and the records that wait. Both charts need only a frame and clients of one kind, the
// worst first. They show a single client in full, and several clients with one line each. All runs share the scales.
import { svg } from "../common/dom.js";
import { NEVER, clientCount, counterparts, describeLatency, describeWaiting, isNever, lagLines, mostWaiting, totalWaiting } from "../model/flow.js";
import { maxOf, sum } from "../model/state.js";
import { formatCount, formatLatency, keepUnitsAttached } from "../model/text.js";
import { LEFT, RIGHT } from "./frame.js";
import { CHARACTER, LineChart } from "./line_chart.js";

const MAX_LINES = 6;  // the number of colours for names
const HEIGHT = 120, ROW = 18;
/** Columns of FlowClient.latency. */
const MEDIAN = 3, P99 = 4;
export const MAX = 5;
/** The style and the label of each count in FlowClient.waiting. */
export const PLACES = [["in-producer", "in the producer"], ["in-log", "in the log"], ["is-skipped", "skipped"], ["is-failed", "failed"], ["is-lost", "lost"]];
const LATENCY_TICKS = [1e-4, 0.001, 0.01, 0.1, 1, 10, 60, 600, 3600, 36000, 864000];

/** @param {FlowClient[]} clients */
export const startUpEnd = clients => maxOf(clients.map(client => client.start_up_end_s ?? 0));

/**
 * A chart's title with the figures of one client. It names the client if the run has others of its kind.
 * @param {Run} run @param {string} title @param {FlowClient} client @param {string} figures
 */
function heading(run, title, client, figures) {
  return title + (figures ? ": " + keepUnitsAttached(figures) : "") + (clientCount(run, client.kind) > 1 ? ` (${client.kind} ${client.name})` : "");
}

/**
 * Draws a line for each of the worst clients. The line of the worst client is on top.
 * @param {LineChart} chart @param {FlowClient[]} clients @param {string} meaning of a line
 * @param {(client: FlowClient) => number[][][]} lines @param {(client: FlowClient) => string} [figures]
 */
function drawClients(chart, clients, meaning, lines, figures) {
  const shown = clients.slice(0, MAX_LINES), names = shown.map(client => client.name).sort(), { kind } = clients[0], count = clientCount(chart.frame.run, kind);
  const style = (/** @type {FlowClient} */ client) => `curve name${names.indexOf(client.name) + 1}`;  // the order of the clients differs between runs
  for (const client of shown) chart.addKey(style(client), figures ? `${client.name}: ${figures(client)}` : client.name);
  chart.addKey("", `Each line shows ${meaning}.` + (shown.length < count ? ` The chart has ${shown.length} of ${count} ${kind}s.` : ""));
  for (const client of shown.reverse()) chart.draw(style(client), lines(client));
}

/**
 * One column of the latencies, as a line for each period with records. A large change is a step at the boundary of
 * two intervals, so that an effect does not appear before its cause.
 * @param {FlowClient} client @param {number} column
 */
export function latencyLines(client, column) {
  const value = (/** @type {number[]} */ interval) => interval[column] === NEVER ? Number.MAX_VALUE : Math.max(1e-9, interval[column]);
  /** @type {number[][][]} */
  const lines = [];
  client.latency.forEach((interval, i) => {
    const [from, to] = interval, latency = value(interval), previous = client.latency[i - 1];
    if (!previous || from - previous[1] > 1e-6) lines.push([]);
    const line = lines[lines.length - 1];
    if (line.length && latency < 2 * value(previous) && latency > value(previous) / 2) line.pop(); else line.push([from, latency]);
    line.push([(from + to) / 2, latency], [to, latency]);
  });
  return lines;
}

/**
 * The polygon of one of the PLACES in the stacked chart, or null if no record is ever there.
 * @param {FlowClient} client @param {number} place
 */
export function waitingArea({ waiting }, place) {
  const edge = (/** @type {number} */ column) => waiting.map(sample => [sample[0], sum(sample.slice(column))]);
  return waiting.some(sample => sample[place + 1] > 0) ? [...edge(place + 1), ...edge(place + 2).reverse()] : null;
}

/**
 * The rows above the latencies, from the bottom up.
 * @param {FlowClient[]} clients @returns {{label: string, marks: FlowMark[]}[]}
 */
function markRows(clients) {
  return [true, false].flatMap(never => clients.slice(0, MAX_LINES).flatMap(client => {
    const marks = client.marks.filter(mark => isNever(mark) === never);
    if (clients.length === 1) return marks.map(mark => ({ label: mark.label, marks: [mark] }));
    return marks.length ? [{ label: `${client.name}: ${marks.map(mark => mark.label).join(", ")}`, marks }] : [];
  }));
}

/**
 * Draws the bars of a row. Its label is beside the bars if there is room, and otherwise on them.
 * @param {LineChart} chart @param {{label: string, marks: FlowMark[]}} row @param {number} y
 */
function drawMarkRow(chart, { label, marks }, y) {
  const { x, range, width } = chart.frame, length = label.length * CHARACTER + 6;
  let left = Infinity, right = 0;
  for (const mark of marks) for (const [from, to] of mark.times) {
    if (to < range[0] || from > range[1]) continue;
    const start = x(Math.max(from, range[0])), end = Math.max(start + 3, x(Math.min(to, range[1])));
    svg(chart.root, "rect", { x: start, y, width: end - start, height: ROW - 2, class: `period is-${mark.kind}` });
    left = Math.min(left, start);
    right = Math.max(right, end);
  }
  if (isNever(marks[0])) svg(chart.root, "text", { x: LEFT - 6, y: y + 12, class: "lane" }, "never");
  chart.describe(label);
  if (!right) return;
  const after = right + length < width, end = left - length > LEFT ? left : Math.min(width - RIGHT, Math.max(LEFT + length, (left + right + length) / 2));
  svg(chart.root, "text", { x: after ? right + 6 : end - 6, y: y + 12, class: after ? "halo" : "halo last" }, label);
}

/** @param {import("./frame.js").Frame} frame @param {FlowClient[]} clients */
export function drawLatencyChart(frame, clients) {
  if (!clients.some(client => client.latency.length || client.marks.length)) return;
  const { run, runs } = frame, [worst] = clients, isGroup = worst.kind === "group", compared = runs.map(other => counterparts(other, clients));
  const values = compared.flat().flatMap(client => client.latency.flatMap(interval => interval.slice(MEDIAN))).filter(v => v > 0);
  const low = Math.max(1e-4, values.reduce((a, b) => Math.min(a, b), 0.01)) / 2, high = 2.5 * Math.max(0.1, maxOf(values));
  const rows = markRows(clients), top = 2 + ROW * Math.max(rows.length, ...compared.map(others => markRows(others).length));
  const title = `${isGroup ? "End-to-end" : "Produce"} latency by ${run.flow ? "send" : isGroup ? "delivery" : "acknowledgement"} time`;
  const chart = new LineChart(frame, { id: "latency", title: heading(run, title, worst, describeLatency(run, worst)), startUp: startUpEnd(clients),
    y: d3.scaleLog().domain([low, high]).range([top + HEIGHT, top]).clamp(true), ticks: LATENCY_TICKS.filter(v => v >= low && v <= high / 1.5), format: formatLatency });
  const lacking = run.flow ? "" : isGroup ? "max" : "p99";
  if (clients.length > 1) {
    drawClients(chart, clients, lacking === "max" ? "the p99" : "the slowest record", client => latencyLines(client, MAX), client => describeLatency(run, client));
  } else {
    const lines = { p99: latencyLines(worst, P99), max: latencyLines(worst, MAX), median: latencyLines(worst, MEDIAN) }, slow = worst.slow_partitions;
    chart.draw("area spread", lines.median.map((line, i) => [...line, ...lines.p99[i].slice().reverse()]));
    for (const [name, points] of Object.entries(lines)) if (name !== lacking) chart.draw("curve " + name, points);
    for (const name of ["median", "p99", "max"]) if (name !== lacking) chart.addKey("curve " + name, name);
    if (slow && !chart.annotate(slow.label, slow.from_s, slow.to_s, top + HEIGHT * 0.6)) chart.addKey("", slow.label);
  }
  if (!run.flow) chart.addKey("", "Records that never arrived are not shown.");
  rows.forEach((row, i) => drawMarkRow(chart, row, top - ROW * (i + 1) + 2));
}

/** @param {import("./frame.js").Frame} frame @param {FlowClient[]} clients */
export function drawWaitingChart(frame, clients) {
  if (!clients.some(client => client.waiting.length)) return;
  const { run, runs, range } = frame, single = clients.length === 1;
  const peak = (/** @type {FlowClient} */ client) => client.max_lag ?? mostWaiting(client), [worst] = clients.slice().sort((a, b) => peak(b) - peak(a));
  const most = maxOf(runs.flatMap(other => counterparts(other, clients).flatMap(client => [mostWaiting(client), ...single ? lagLines(other, client).flat().map(point => point[1]) : []])));
  const y = d3.scaleLinear().domain([0, 1.1 * Math.max(5, most)]).range([HEIGHT, 4]);
  const title = !run.flow ? "Unprocessed in the log" : worst.kind === "group" ? "Sent, but not processed" : "Sent, but not acknowledged" + (clients.some(client => client.waiting.some(sample => sample[5])) ? ", or lost" : "");
  const chart = new LineChart(frame, { id: "waiting", title: heading(run, title, worst, describeWaiting(run, worst)), startUp: startUpEnd(clients), y, ticks: y.ticks(3), format: formatCount });
  if (!single) {
    drawClients(chart, clients, worst.kind === "group" ? "the unprocessed records, not the committed lag" : "the total of a producer", client => [client.waiting.map(sample => [sample[0], totalWaiting(sample)])]);
    return;
  }
  PLACES.forEach(([style, label], place) => {
    const area = waitingArea(worst, place);
    if (!area) return;
    chart.draw("area " + style, [area]);
    chart.addKey("area " + style, label);
  });
  const lag = lagLines(run, worst);
  if (!lag.length) return;
  chart.draw("curve consumer-lag", lag);
  chart.addKey("curve consumer-lag", run.groups[worst.name]?.share ? "share group lag" : "committed lag (falls at each commit)");
  const unlabelled = new Set();
  for (const [from, to, reason] of worst.lag_gaps ?? [])
    if (to > range[0] && from < range[1] && !chart.annotate("lag unknown: " + reason, from, to, 16)) unlabelled.add(reason);
  if (unlabelled.size) chart.addKey("", `gaps in the lag: ${[...unlabelled].join(", ")}`);
}
