// Selects the clients for the strips of the first screen, and finds their peaks.
import { consumerProgress, consumes, maxOf, sum } from "./state.js";

/** The latency of records that do not arrive. */
export const NEVER = -1;
/** Columns of FlowClient.waiting. */
const IN_PRODUCER = 1, IN_LOG = 2, LOST = 5;
/** @param {FlowMark} mark */
export const isNever = mark => ["lost", "failed", "missing"].includes(mark.kind);

/**
 * Converts the series of an earlier release. Its latencies are by delivery time, and it has only two of the three lines.
 * @param {Run} run @returns {FlowClient[]}
 */
function clientsFromSeries(run) {
  if (!run.series) return [];
  const { step, latency, end_to_end: endToEnd = {}, committed_lag: committed, lag } = run.series;
  const convert = (/** @type {string} */ name, /** @type {typeof latency} */ table, /** @type {string} */ upper) => ({
    name, marks: [], waiting: [],
    latency: (table[`${name} p50_ms`] ?? []).flatMap((median, i) => {
      const slow = (table[`${name} ${upper}`][i] ?? 0) / 1000;
      return median === null ? [] : [[i * step, (i + 1) * step, 1, median / 1000, slow, slow, slow]];
    }),
  });
  /** @type {FlowClient[]} */
  const clients = Object.keys(run.producers).map(name => ({ ...convert(name, latency, "max_ms"), kind: "producer" }));
  for (const [name, group] of Object.entries(run.groups)) {
    const after = run.after_start_up?.[name], partitions = Object.keys(run.partitions).filter(p => consumes(group, p));
    const behind = lag?.[name]
      ?? (committed[name] ?? []).map((_, i) => sum(partitions.map(p => consumerProgress(run, name, p, (i + 1) * step).behind)));
    const firstCommit = Math.min(run.end, ...Object.values(group.committed).map(curve => curve[0] ?? run.end));
    clients.push({ ...convert(name, endToEnd, "p99_ms"), kind: "group",
      start_up_end_s: after?.from,
      peak_committed_lag: after ? after.peak_committed_lag : run.committed_lag?.[name]?.peak,
      waiting: behind.flatMap((records, i) => records === null ? [] : [[(i + 1) * step, 0, records, 0, 0, 0]]),
      committed_lag_gaps: lag ? [] : [[0, firstCommit, "no committed offset"]] });
  }
  return clients.filter(client => client.latency.length || client.waiting.length).sort((a, b) => mostWaiting(b) - mostWaiting(a) || slowestArrival(b) - slowestArrival(a));
}

/**
 * The samples of earlier releases omit the records that the group will process again, or that are lost later. The summary and the
 * diagram count them as lag, and so does the series, which in turn can miss a short peak. The result has both.
 * @param {Run} run @param {FlowClient} client @returns {FlowClient}
 */
function withWholeLag({ series, end }, client) {
  const counts = client.kind === "group" && !client.until && series?.lag?.[client.name];
  const { waiting, in_consumer: polled } = client;
  if (!series || !counts || !waiting.length) return client;
  const times = waiting.map(([t]) => t);
  const stored = waiting.map((sample, i) => [...sample, polled?.[i] ?? 0]);
  /** @param {number[]} sample @param {number} lag */
  const raised = (sample, lag) => sample.map((value, column) => column === IN_LOG ? Math.max(value, lag) : value);
  const sampled = counts.map((count, i) => {
    const t = Math.min(end, (i + 1) * series.step), next = Math.min(d3.bisectRight(times, t), times.length - 1);
    const [from, to] = [stored[Math.max(0, next - 1)], stored[next]];
    const share = t >= to[0] ? 1 : t <= from[0] ? 0 : (t - from[0]) / (to[0] - from[0]);
    return raised(from.map((value, column) => column ? value + share * (to[column] - value) : t), count ?? 0);
  });
  const around = (/** @type {number} */ t) => Math.min(...[Math.floor, Math.ceil]
    .map(round => counts[Math.min(counts.length, round(t / series.step)) - 1] ?? 0));
  const samples = [...stored.map(sample => raised(sample, around(sample[0]))), ...sampled].sort((a, b) => a[0] - b[0]);
  return {
    ...client,
    waiting: samples.map(sample => [...sample.slice(0, LOST), 0]),
    in_consumer: polled && samples.map(sample => sample[LOST + 1]),
  };
}

/**
 * Removes the last latencies if some of their records are still in transit at the end. The others would look like a
 * recovery.
 * @param {FlowClient} client @returns {FlowClient}
 */
function withoutUnfinished(client) {
  const since = client.in_transit_from_s ?? Infinity;
  return { ...client, latency: client.latency.filter(([from]) => from < since) };
}

/** @type {WeakMap<Run, FlowClient[]>} */
const converted = new WeakMap();

/**
 * The clients of a run, the worst first.
 * @param {Run} run
 */
function flowClients(run) {
  const clients = converted.get(run) ?? run.flow?.clients.map(client => withoutUnfinished(withWholeLag(run, client)))
    ?? clientsFromSeries(run);
  converted.set(run, clients);
  return clients;
}

/**
 * The groups of a run, or else its producers. The worst client is first.
 * @param {Run} run
 */
export function mainClients(run) {
  const groups = flowClients(run).filter(client => client.kind === "group");
  return groups.length ? groups : flowClients(run);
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

/**
 * The CSS class of the colour that a client has in the first chart.
 * @param {Run} run @param {FlowClient} client
 */
export const colourOf = (run, { name }) => run.charts[0]?.rows.flatMap(row => row.lines)
  .find(line => line.client === name && line.colour.startsWith("name"))?.colour ?? "is-ink";

/**
 * Whether the latencies are drawn as dots. Clients that share a scale are all drawn in the same way.
 * @param {FlowClient[]} compared
 */
export const needsDots = compared => compared.some(client => client.dots !== false);

/**
 * What the lag of some groups counts. Without witness lines, a real group does not show what it has processed.
 * @param {FlowClient[]} groups
 */
export function lagMeaning(groups) {
  const steps = [...new Set(groups.map(({ until }) => until ?? "processed"))];
  return `in the log, but not ${steps.join(" or not ")}`;
}

/**
 * The lag of a group, or the records that wait in a producer, as [t, records]. No line adds the two.
 * @param {FlowClient} client
 */
export const waitingLine = ({ kind, waiting }) =>
  waiting.map(sample => [sample[0], sample[kind === "group" ? IN_LOG : IN_PRODUCER]]);

/**
 * The height of a client's areas, or of its line if the chart has several clients.
 * @param {FlowClient} client @param {boolean} hasAreas
 */
export const mostWaiting = (client, hasAreas = true) => maxOf([
  maxOf(waitingLine(client).map(point => point[1])),
  hasAreas ? maxOf(client.waiting.map(sample => sample[IN_PRODUCER])) : 0]);

/**
 * Some records are always on their way from the producer. A title names them only if they are many beside the lag.
 * @param {FlowClient} group
 */
export const waitsInProducer = group =>
  maxOf(group.waiting.map(sample => sample[IN_PRODUCER])) > 20 + mostWaiting(group, false) / 20;
/**
 * The highest latency of a first delivery after the start-up.
 * @param {FlowClient} client
 */
const slowestArrival = client => maxOf(client.latency.filter(([from, to]) => (from + to) / 2 >= (client.start_up_end_s ?? 0)).map(interval => interval[6]));

/**
 * The peak of a group's lag, or of the records that wait in a producer.
 * @param {FlowClient} client
 */
export const peakWaiting = client => client.peak_lag ?? mostWaiting(client, false);

/**
 * The peak of a client's records that wait in a producer.
 * @param {FlowClient} client
 */
export const peakInProducer = client => maxOf(client.waiting.map(sample => sample[IN_PRODUCER]));
