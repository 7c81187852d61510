// The lines and the areas of the strips on the first screen.
import { NEVER } from "../model/flow.js";

/** Columns of FlowClient.latency. */
export const MEDIAN = 3;
export const MAX = 5;
/** A share of the axis. */
const THINNEST = 1 / 200;

/** @param {number[]} interval of FlowClient.latency @param {number} column */
const latencyIn = (interval, column) =>
  interval[column] === NEVER ? Number.MAX_VALUE : Math.max(1e-9, interval[column]);

/**
 * One column of the latencies, as a dot in the middle of each interval. A dot is a line of length zero.
 * @param {FlowClient} client @param {number} column
 */
export function latencyDots(client, column) {
  return client.latency.map(interval => {
    const point = [(interval[0] + interval[1]) / 2, latencyIn(interval, column)];
    return [point, point];
  });
}

/**
 * One column of the latencies, as a line for each period with records. A large change is a step at the boundary of
 * two intervals, so that an effect does not appear before its cause.
 * @param {FlowClient} client @param {number} column
 */
export function latencyLines(client, column) {
  const value = (/** @type {number[]} */ interval) => latencyIn(interval, column);
  /** @type {number[][][]} */
  const lines = [];
  client.latency.forEach((interval, i) => {
    const [from, to] = interval, latency = value(interval), previous = client.latency[i - 1];
    if (!previous || from - previous[1] > 1e-6) lines.push([]);
    const line = lines[lines.length - 1];
    if (line.length && latency < 2 * value(previous) && latency > value(previous) / 2) line.pop();
    else line.push([from, latency]);
    line.push([(from + to) / 2, latency], [to, latency]);
  });
  return lines;
}

/**
 * The polygons of the places that are thick enough to be visible, from the back to the front. The lag has two parts,
 * but the records that wait in a producer are not stacked on it.
 * @param {FlowClient} client @param {Scale} y
 */
export function waitingAreas({ kind, waiting, in_consumer: polled = [] }, y) {
  /** @typedef {(i: number) => number} Edge */
  const inProducer = /** @type {Edge} */ (i => waiting[i][1]), none = () => 0;
  const lag = /** @type {Edge} */ (i => kind === "group" ? waiting[i][2] : 0);
  const inConsumer = /** @type {Edge} */ (i => Math.min(lag(i), polled[i] ?? 0));
  /** @type {[string, string, Edge, Edge][]} */
  const places = [["in-producer", "in the producer", none, inProducer], ["in-log", "lag", inConsumer, lag],
    ["in-consumer", "lag after poll(), in the consumer", none, inConsumer]];
  const line = (/** @type {Edge} */ edge) => waiting.map(([t], i) => [t, edge(i)]);
  return places.filter(([, , lower, upper]) => waiting.some((_, i) => upper(i) - lower(i) > THINNEST * y.domain()[1]))
    .map(([style, label, lower, upper]) =>
      ({ style: `area ${style}`, label, polygon: [...line(upper), ...line(lower).reverse()] }));
}
