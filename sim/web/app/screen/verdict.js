// Words the engine's comparison of a changed run with the run before. It has no rule of its own on better and worse.
import { formatDuration, keepUnitsAttached } from "../model/text.js";

/** @param {Run} run @param {ComparedFigure} figure */
function labelOf(run, { name, label: inTable, client }) {
  const label = name === "lost" ? "lost records" : inTable;  // the table's label needs the row above it
  const hasSeveral = [run.producers, run.groups].some(clients => client in clients && Object.keys(clients).length > 1);
  return hasSeveral ? `${label} (${client})` : label;
}

/**
 * Such as "lost records: 50 → 0" or "lag, peak: 3,000 → 5".
 * @param {Run} run @param {ComparedFigure} figure
 */
const changeText = (run, figure) => `${labelOf(run, figure)}: ${figure.before} → ${figure.after}`;

/** @param {Comparison} comparison */
export function trafficText({ traffic, earlier_duration: earlier = traffic[0] }) {
  const [before, after] = traffic.map(seconds => formatDuration(seconds));
  if (before !== after) return `The runs send for ${before} and for ${after}.`;
  if (earlier === traffic[0]) return `Both runs send for ${after}.`;
  return `The traffic changes from ${formatDuration(earlier)} to ${after}, also for the earlier figures.`;
}

/**
 * The most serious figure that changes as the whole run does comes first, and then the most serious opposite one.
 * @param {Run} run @returns {Headline | null} Null if the run is not the result of a change.
 */
export function verdictOf(run) {
  const { comparison } = run;
  if (!comparison) return null;
  const { trend, changes, traffic, earlier_duration: earlier = traffic[0], change, name } = comparison;
  const gain = changes.find(figure => !figure.worse), cost = changes.find(figure => figure.worse);
  const lead = { better: gain, worse: cost, mixed: gain ?? cost, same: undefined }[trend];
  const word = { better: gain?.count && gain.after === "0" ? "Fixed" : "Better", worse: "Worse", mixed: "Mixed" };
  const neutral = { better: "Better", worse: "Worse", mixed: "Mixed", same: "Neither better nor worse" };
  const details = [
    gain && gain !== lead && `Gain in ${changeText(run, gain)}.`,
    cost && cost !== lead && `Cost in ${changeText(run, cost)}.`,
    trend === "mixed" && !(gain && cost) && "The number of missing records also differs.",
    trend === "same" && run.problems?.[0]?.text,
    (traffic[0] !== traffic[1] || earlier !== traffic[0]) && trafficText(comparison),
    change !== name && `Change: ${change}.`,
  ];
  const figure = lead && changeText(run, lead).replace(/^./, first => first.toUpperCase());
  const text = `${figure && trend !== "same" ? word[trend] : neutral[trend]} after “${name}”`;
  return {
    text: keepUnitsAttached(figure ? `${text}. ${figure}` : text),
    detail: keepUnitsAttached(details.filter(Boolean).join(" ")),
    tone: { better: "is-fixed", worse: "is-harm", mixed: "", same: "" }[trend],
  };
}
