// Selects the clients for the charts of latency and of waiting records, and describes their figures.
import { consumerProgress, consumes, maxOf, sum } from "./state.js";
import { formatCount, formatLatency } from "./text.js";

/** @typedef {{label: string, sets: FlowClient[][]}} FlowView Each set has clients of one kind and gets its own charts. */

/** The latency of records that do not arrive. */
export const NEVER = -1;
/** @param {FlowMark} mark */
export const isNever = mark => ["lost", "failed", "missing"].includes(mark.kind);

/**
 * Converts the series of an earlier release. Its latencies are by delivery time, and it has only two of the three lines.
 * @param {Run} run @returns {FlowClient[]}
 */
function clientsFromSeries(run) {
  const { step, latency, end_to_end: endToEnd = {}, lag, backlog } = run.series;
  const convert = (/** @type {string} */ name, /** @type {typeof latency} */ table, /** @type {string} */ upper) => ({
    name, marks: [], waiting: [], max_s: null,
    latency: (table[`${name} p50_ms`] ?? []).flatMap((median, i) => {
      const slow = (table[`${name} ${upper}`][i] ?? 0) / 1000;
      return median === null ? [] : [[i * step, (i + 1) * step, 1, median / 1000, slow, slow, slow]];
    }),
  });
  /** @type {FlowClient[]} */
  const clients = Object.entries(run.producers).map(([name, { longest }]) => ({ ...convert(name, latency, "max_ms"), kind: "producer", max_s: longest }));
  for (const [name, group] of Object.entries(run.groups)) {
    const after = run.after_start_up?.[name], peaks = after ?? run.lag?.[name], partitions = Object.keys(run.partitions).filter(p => consumes(group, p));
    const behind = backlog?.[name] ?? (lag[name] ?? []).map((_, i) => sum(partitions.map(p => consumerProgress(run, name, p, (i + 1) * step).behind)));
    const firstCommit = Math.min(run.end, ...Object.values(group.committed).map(curve => curve[0] ?? run.end));
    clients.push({ ...convert(name, endToEnd, "p99_ms"), kind: "group", start_up_end_s: after?.from, max_lag: peaks?.max, max_backlog: peaks?.max_backlog,
      waiting: behind.flatMap((records, i) => records === null ? [] : [[(i + 1) * step, 0, records, 0, 0, 0]]), lag_gaps: backlog ? [] : [[0, firstCommit, "no committed offset"]] });
  }
  return clients.filter(client => client.latency.length || client.waiting.length).sort((a, b) => mostWaiting(b) - mostWaiting(a) || slowestArrival(b) - slowestArrival(a));
}

/** @type {WeakMap<Run, FlowClient[]>} */
const converted = new WeakMap();

/**
 * The clients of a run, the worst first.
 * @param {Run} run
 */
function flowClients(run) {
  if (!run.flow && !converted.has(run)) converted.set(run, clientsFromSeries(run));
  return run.flow?.clients ?? converted.get(run) ?? [];
}

/**
 * The selections of clients that the user can choose from. The first is the default, and it covers all records.
 * @param {Run} run @returns {FlowView[]}
 */
export function flowViews(run) {
  const [groups, producers] = ["group", "producer"].map(kind => flowClients(run).filter(client => client.kind === kind));
  const views = [groups, producers].flatMap(clients => [
    ...clients.length > 1 ? [{ label: `all ${clients[0].kind}s`, sets: [clients] }] : [],
    ...clients.map(client => ({ label: `${client.kind} ${client.name}`, sets: [[client]] }))]);
  const unconsumed = producers.filter(producer => !producer.consumed);
  return groups.length && unconsumed.length ? [{ label: "overview", sets: [groups, unconsumed] }, ...views] : views;
}

/**
 * The clients of a run that share a scale with `clients`: those with the same names, or else all of their kind.
 * @param {Run} run @param {FlowClient[]} clients
 */
export function counterparts(run, clients) {
  const ofKind = flowClients(run).filter(client => client.kind === clients[0].kind), named = ofKind.filter(({ name }) => name === clients[0].name);
  return clients.length === 1 && named.length ? named : ofKind;
}

/**
 * The number of groups or producers in a run. The data can have fewer.
 * @param {Run} run @param {string} kind
 */
export const clientCount = (run, kind) => Math.max(flowClients(run).filter(client => client.kind === kind).length,
  new Set(Object.keys(kind === "group" ? run.groups : run.producers).map(name => name.split("/")[0])).size);

/** @param {number[]} sample of FlowClient.waiting */
export const totalWaiting = sample => sum(sample.slice(1));
/** @param {FlowClient} client */
export const mostWaiting = client => maxOf(client.waiting.map(totalWaiting));
/**
 * The highest latency of a first delivery after the start-up.
 * @param {FlowClient} client
 */
const slowestArrival = client => maxOf(client.latency.filter(([from, to]) => (from + to) / 2 >= (client.start_up_end_s ?? 0)).map(interval => interval[6]));

/**
 * The consumer lag as lines of [t, records]. A line ends where the lag becomes unknown.
 * @param {Run} run @param {FlowClient} client
 */
export function lagLines(run, client) {
  const { step, lag } = run.series, gaps = client.lag_gaps ?? [];
  /** @type {number[][][]} */
  const lines = [[]];
  if (client.kind === "group") (lag[client.name] ?? []).forEach((records, i) => {
    const t = Math.min(run.end, (i + 1) * step);
    if (records === null || gaps.some(([from, to]) => from <= t && to > t - step)) lines.push([]);
    else lines[lines.length - 1].push([t, records]);
  });
  return lines.filter(line => line.length);
}

/** @param {FlowClient} client */
const afterStartUp = client => client.start_up_end_s ? " after start-up" : "";

/**
 * The median and the maximum latency, in the words of the plots (sim/present/plot/flow/flow_lines.cpp).
 * @param {FlowClient} client
 */
function latencyFigures(client) {
  const { latency, max_s: max, p50_s: median } = client, isGroup = client.kind === "group", first = slowestArrival(client);
  if (max === null || latency.every(interval => interval[6] === NEVER)) return isGroup ? "no record arrives" : "no acknowledgement";
  const repeats = client.marks.flatMap(({ kind }) => !isGroup ? [] : kind === "redelivered" ? ["redeliveries"] : kind === "duplicated" ? ["duplicates"] : []);
  const peak = repeats.length && first && first < max && formatLatency(first) !== formatLatency(max)
    ? `${formatLatency(first)} (${formatLatency(max)} with ${repeats.join(" and ")})` : formatLatency(max);
  const lead = latency.some(interval => interval[5] === NEVER) ? `not all ${isGroup ? "arrive" : "succeed"}, the others within`
    : typeof median === "number" ? `median ${formatLatency(median)}, max` : "max";
  return `${lead} ${peak}${latency.some(interval => interval[6] > max) ? afterStartUp(client) : ""}`;
}

/** @param {Run} run @param {FlowClient} client */
export function describeLatency(run, client) {
  if (!run.flow) return `max ${client.max_s === null ? "p99 " : ""}${formatLatency(client.max_s ?? slowestArrival(client))}${afterStartUp(client)}`;
  return latencyFigures(client) + (client.note ? "; " + client.note : "");
}

/**
 * The peak of a group's consumer lag as in the summary, or of a producer's unacknowledged records.
 * @param {Run} run @param {FlowClient} client
 */
export function describeWaiting(run, client) {
  if (client.kind === "producer") return `max ${formatCount(mostWaiting(client))}`;
  if (client.max_lag === undefined) return "";
  const endsUnknown = client.lag_gaps?.some(([, to]) => to >= run.end);
  return (client.max_lag === null ? `committed lag unknown, max unprocessed ${formatCount(client.max_backlog ?? 0)}` : `max committed lag ${formatCount(client.max_lag)}${endsUnknown ? " or more" : ""}`) + afterStartUp(client);
}
