// The age of the oldest unprocessed record. It replaces the percentiles of the latency if records wait for long.
import { isNever } from "./flow.js";
import { maxOf } from "./state.js";

/** In seconds. The pictures of `kafkasim plot` use the same limit. */
const LONG_WAIT = 0.9;

/**
 * The marks that get a band: records that never arrive, and a blocked send(). Records that still wait are in the age.
 * @param {FlowClient} client
 */
export const bandsOf = ({ marks }) =>
  marks.filter(mark => mark.kind === "blocked" || (isNever(mark) && !mark.still_waits));

/** @param {FlowMark} mark */
export const bandLabel = ({ kind }) => kind === "blocked" ? "send() blocked" : `send time of ${kind} records`;

/** @param {FlowClient} client @param {number} from */
export const highestAge = ({ age = [] }, from = 0) => maxOf(age.filter(([t]) => t >= from).map(point => point[1]));

/**
 * Whether the age is drawn. Clients that share a scale are all drawn in the same way.
 * @param {FlowClient[]} compared
 */
export const needsAge = compared => compared.some(client =>
  client.age && (bandsOf(client).length > 0 || highestAge(client, client.start_up_end_s) >= LONG_WAIT));

/** @param {FlowClient[]} clients */
export function ageMeaning(clients) {
  const steps = new Set(clients.flatMap(client => client.age_until ?? []));
  return `age of the oldest un${steps.size === 1 ? [...steps][0] : "finished"} record`;
}

/**
 * The age at a time, or null if the line does not cover it.
 * @param {FlowClient} client @param {number} t
 */
export function ageAt({ age = [] }, t) {
  const next = age.findIndex(([at]) => at > t);
  if (next <= 0) return next < 0 && age.length ? age[age.length - 1][1] : null;
  const [[from, before], [to, after]] = [age[next - 1], age[next]];
  return before + (after - before) * (t - from) / (to - from);
}

/**
 * Whether the age looks low only because the records of this time never arrive.
 * @param {FlowClient} client @param {number} t @param {number} age
 */
export const hidesMissing = (client, t, age) => age < LONG_WAIT && bandsOf(client).some(mark =>
  ["lost", "missing"].includes(mark.kind) && mark.times.some(([from, to]) => from < t && t < to));

/**
 * The line of the age, with a gap wherever it would hide missing records.
 * @param {FlowClient} client @returns {number[][][]}
 */
export function ageLines(client) {
  const { age = [] } = client, last = age[age.length - 1]?.[0] ?? 0;
  const edges = bandsOf(client).flatMap(mark => mark.times.flat()).filter(t => t < last && t > age[0]?.[0]);
  const points = [...age, ...edges.map(t => [t, ageAt(client, t) ?? 0])].sort((a, b) => a[0] - b[0]);
  /** @type {number[][][]} */
  const lines = [[]];
  points.forEach(([t, value], i) => {
    if (i && hidesMissing(client, (points[i - 1][0] + t) / 2, Math.max(points[i - 1][1], value))) lines.push([]);
    lines[lines.length - 1].push([t, value]);
  });
  return lines.filter(line => line.length > 1);
}

/**
 * The line of the age up to a time.
 * @param {FlowClient} client @param {number} until
 */
export const ageUntil = (client, until) =>
  client.age && [...client.age.filter(([t]) => t < until), [until, ageAt(client, until) ?? 0]];
