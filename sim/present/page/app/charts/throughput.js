// Draws the records per second that are sent, acknowledged and delivered. All runs share the scale.
import { maxOf, sum } from "../model/state.js";
import { formatCount } from "../model/text.js";
import { LineChart } from "./line_chart.js";

/** The suffix of the columns, and the label of their sum. */
const LINES = [["acked", "acknowledged"], ["delivered", "delivered"], ["sent", "sent"]];
const NEIGHBOURS = 4;

/**
 * Averages recurring bursts, such as the results of poll(), over the time between them. A pause that is much longer
 * than those before it or after it remains at zero. The total does not change.
 * @param {number[]} rates @param {number} longest period, in samples
 */
function averageBursts(rates, longest) {
  const bursts = rates.flatMap((rate, i) => rate ? [i] : []), gaps = bursts.slice(1).map((next, k) => next - bursts[k]), averages = rates.slice();
  let start = bursts[0];
  bursts.forEach((i, k) => {
    const sides = [gaps.slice(Math.max(0, k - NEIGHBOURS), k), gaps.slice(k + 1, k + 1 + NEIGHBOURS)].filter(side => side.length);
    const period = sides.length ? Math.min(longest, ...sides.map(maxOf)) : 1;
    const recurs = k < gaps.length && gaps[k] <= 2 * period, end = Math.min(rates.length, i + (recurs ? gaps[k] : period));
    if (recurs && end - start < 0.9 * period) return;
    averages.fill(sum(rates.slice(start, end)) / (end - start), start, end);
    start = bursts[k + 1];
  });
  return averages;
}

/** @param {Run} run @param {string} suffix */
function totalRates(run, suffix) {
  const longest = suffix === "delivered" ? Infinity : Math.ceil(1 / run.series.step);  // a producer's longer pauses must remain visible
  const columns = Object.entries(run.series.throughput).filter(([name]) => name.endsWith(" " + suffix)).map(([, rates]) => averageBursts(rates.map(rate => rate ?? 0), longest));
  return (columns[0] ?? []).map((_, i) => sum(columns.map(column => column[i])));
}

/** @param {import("./frame.js").Frame} frame */
export function drawThroughput(frame) {
  const { run, runs } = frame, { step } = run.series;
  const lines = LINES.map(([suffix, label]) => ({ suffix, label, rates: totalRates(run, suffix) })).filter(line => line.rates.length);
  if (!lines.length) return;
  const compared = runs.flatMap(other => LINES.map(([suffix]) => totalRates(other, suffix).filter(rate => rate > 0).sort((a, b) => a - b)));
  const limit = 1.1 * Math.max(1, Math.min(maxOf(compared.map(maxOf)), 2 * maxOf(compared.map(rates => d3.quantile(rates, 0.95) ?? 0))));
  const y = d3.scaleLinear().domain([0, limit]).range([84, 8]).clamp(true);
  const chart = new LineChart(frame, { id: "throughput", title: "Records per second (bursts are averaged)", y, ticks: y.ticks(3).filter(Number.isInteger), format: formatCount });
  for (const { suffix, label, rates } of lines) {
    const peak = maxOf(rates);
    chart.draw("curve rate-" + suffix, [rates.map((rate, i) => [(i + 0.5) * step, rate])]);
    chart.addKey("curve rate-" + suffix, label + (peak > limit ? ` (clipped, up to ${formatCount(peak)})` : ""));
    if (peak <= limit) chart.describe(`up to ${formatCount(peak)}`);
  }
}
