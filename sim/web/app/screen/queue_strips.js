// The chart that the first screen shows for queues, which the diagram does not have.
import { make } from "../common/dom.js";
import { maxOf, valueAt } from "../model/state.js";
import { formatCount } from "../model/text.js";
import { Strip } from "./strip.js";

const MAX_ROWS = 16;

/** @param {Curve} curve @param {number} until @returns {number[][]} */
function pointsOf(curve, until) {
  const points = curve.flatMap((t, i) => i % 2 || t > until ? [] : [[t, curve[i + 1]]]);
  return until === Infinity ? points : [...points, [until, valueAt(curve, until)]];
}

/**
 * Draws a strip for each queue and for each of its consumers. All strips share one scale.
 * @param {HTMLElement} root @param {Run} run @param {number} until The strips hide everything after this time.
 */
export function drawQueueStrips(root, run, until) {
  root.textContent = "";
  const curves = run.beside ?? [];
  make(root, "p", "queues-title", "These queues and services do not use Kafka.");
  const rows = curves.slice(0, MAX_ROWS).map(({ who, what, most, curve }) => {
    const meaning = what === "messages" ? "in the queue" : what;
    const strip = new Strip(root, run, { title: who, meaning, top: "", until });
    return { strip, who, most, points: pointsOf(curve, until), isQueue: what === "messages" };
  });
  if (curves.length > rows.length)
    make(root, "p", "", `The charts below have all ${curves.length} queues and consumers.`);
  const y = d3.scaleLinear().domain([0, maxOf([1, ...rows.flatMap(row => row.points.map(point => point[1]))])]);
  for (const { strip, who, most, points, isQueue } of rows) {
    strip.drawBackground(0, run.faults.filter(fault => fault.who.some(name => `${name}/`.startsWith(`${who}/`))));
    if (!points.length) continue;
    const [end, count] = points[points.length - 1];
    strip.draw(isQueue ? "area in-log" : "area is-processed", [[[points[0][0], 0], ...points, [end, 0]]], y);
    if (until < Infinity) continue;
    make(strip.figures, "p", "", `${isQueue ? `max ${formatCount(most)}; ` : ""}${formatCount(count)} at the end`);
  }
}
