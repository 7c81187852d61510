// Words the engine's comparison of a changed run with the run before. It has no rule of its own on better and worse.
import { formatDuration, keepUnitsAttached } from "../model/text.js";

/** @param {Run} run @param {ComparedFigure} figure */
function labelOf(run, { label, client }) {
  const hasSeveral = [run.producers, run.groups].some(clients => client in clients && Object.keys(clients).length > 1);
  return hasSeveral ? `${label} (${client})` : label;
}

/**
 * Such as "12 redeliveries → 0", "0 → 12 redeliveries" or "lag, peak 3,000 → 5".
 * @param {Run} run @param {ComparedFigure} figure
 */
function changeText(run, figure) {
  const { before, after, count, worse } = figure;
  const label = labelOf(run, figure);
  if (!count) return `${label} ${before} → ${after}`;
  return worse ? `${before} → ${after} ${label}` : `${before} ${label} → ${after}`;
}

/** @param {Comparison} comparison */
export function trafficText({ traffic }) {
  const [before, after] = traffic.map(seconds => formatDuration(seconds));
  return before === after ? `Both runs send for ${after}.` : `The runs send for ${before} and for ${after}.`;
}

/**
 * The most serious figure that changes as the whole run does comes first, and then the most serious opposite one.
 * @param {Run} run @returns {Headline | null} Null if the run is not the result of a change.
 */
export function verdictOf(run) {
  const { comparison } = run;
  if (!comparison) return null;
  const { trend, changes, traffic, change } = comparison;
  const gain = changes.find(figure => !figure.worse), cost = changes.find(figure => figure.worse);
  const lead = { better: gain, worse: cost, mixed: gain ?? cost, same: undefined }[trend];
  const word = { better: gain?.count && gain.after === "0" ? "Fixed" : "Better", worse: "Worse", mixed: "Mixed" };
  const neutral = { better: "Better", worse: "Worse", mixed: "Mixed", same: "Neither better nor worse" };
  const details = [
    gain && gain !== lead && `Gain: ${changeText(run, gain)}.`,
    cost && cost !== lead && `Cost: ${changeText(run, cost)}.`,
    trend === "mixed" && !(gain && cost) && "The number of missing records also differs.",
    trend === "same" && run.problems?.[0]?.text,
    traffic[0] !== traffic[1] && trafficText(comparison),
    `Change: ${change}.`,
  ];
  return {
    text: keepUnitsAttached(lead && trend !== "same" ? `${word[trend]}: ${changeText(run, lead)}` : neutral[trend]),
    detail: keepUnitsAttached(details.filter(Boolean).join(" ")),
    tone: { better: "is-fixed", worse: "is-harm", mixed: "", same: "" }[trend],
  };
}
