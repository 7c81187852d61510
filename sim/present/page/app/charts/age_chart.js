// Draws the age of the oldest unprocessed record on a linear axis. All runs share the scale.
import { svg } from "../common/dom.js";
import { ageLines, ageMeaning, bandLabel, bandsOf, describeAge, highestAge, needsAge } from "../model/age.js";
import { COLOURS, counterparts } from "../model/flow.js";
import { maxOf } from "../model/state.js";
import { formatLatency } from "../model/text.js";
import { HEIGHT, drawClients, heading, startUpEnd } from "./flow_charts.js";
import { LineChart } from "./line_chart.js";

/** In user units. A shorter band would not be visible. */
const NARROWEST_BAND = 3;

/**
 * Failed sends often lie within a blocked time, so that band is lower.
 * @param {LineChart} chart @param {FlowMark} mark
 */
function drawBand(chart, mark) {
  const { x } = chart.frame, style = `area band is-${mark.kind}`;
  const height = mark.kind === "blocked" ? HEIGHT / 3 : HEIGHT - 4;
  for (const [from, to] of mark.times) {
    const width = Math.max(NARROWEST_BAND, x(to) - x(from));
    svg(chart.view, "rect", { x: x(from), y: HEIGHT - height, width, height, class: style });
  }
  chart.addKey(style, bandLabel(mark));
}

/**
 * Returns false, and draws nothing, if no record waits for long or if the data has no age.
 * @param {import("./frame.js").Frame} frame @param {FlowClient[]} clients
 */
export function drawAgeChart(frame, clients) {
  const { run, runs } = frame, compared = runs.flatMap(other => counterparts(other, clients));
  if (!needsAge(compared) || !clients.some(client => client.age)) return false;
  const [worst] = clients.slice(0, COLOURS).sort((a, b) => highestAge(b) - highestAge(a));
  const scope = clients.some(client => (client.partitions ?? 1) > 1) ? ", worst partition" : "";
  const top = maxOf([1, ...compared.map(client => highestAge(client))]);
  const y = d3.scaleLinear().domain([0, 1.1 * top]).range([HEIGHT, 4]);
  const chart = new LineChart(frame, {
    id: "age",
    title: heading(run, `Latency: ${ageMeaning(clients)}${scope}`, worst, describeAge(run, worst)),
    startUp: startUpEnd(clients),
    y,
    ticks: y.ticks(3),
    format: seconds => seconds ? formatLatency(seconds) : "0",
  });
  if (clients.length > 1) {
    drawClients(chart, clients, {
      shape: "curve",
      meaning: `the oldest record of a ${worst.kind}`,
      lines: ageLines,
      figures: client => describeAge(run, client),
    });
    return true;
  }
  for (const mark of bandsOf(worst)) drawBand(chart, mark);
  chart.draw("curve age", ageLines(worst));
  return true;
}
