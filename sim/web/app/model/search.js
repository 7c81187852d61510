// Answers queries such as "where did checkout#4711 end?" or "who led orders-3 at 12 s?" with a time and a sentence.
import { valueAt, unstableRecords, machineState, ownerOf, timeToReach, consumerProgress, consumes, stepAt } from "./state.js";
import { formatSeconds, formatCount, hostName, describeLeader, statePredicate, formatDuration } from "./text.js";

/** @typedef {{text: string, t?: number, partition?: string}} SearchResult */

/**
 * Parses a time in a query, such as "12 s", "at 12.5", "1 min 5 s" or "300 ms".
 * @param {string} text
 */
function parseTime(text) {
  const minutes = text.match(/(\d+)\s*min\b/), withUnit = text.match(/(\d+(?:\.\d+)?)\s*(ms|s|sec|seconds)\b/), bare = text.match(/\bat\s+(\d+(?:\.\d+)?)(?!\S)/);
  if (!minutes && !withUnit && !bare) return undefined;
  const rest = withUnit ? Number(withUnit[1]) / (withUnit[2] === "ms" ? 1000 : 1) : bare ? Number(bare[1]) : 0;
  return (minutes ? 60 * Number(minutes[1]) : 0) + rest;
}

/**
 * The longest of the names that occurs in the text.
 * @param {string[]} names @param {string} text
 */
const findName = (names, text) => names.filter(n => text.includes(n.toLowerCase())).sort((a, b) => b.length - a.length)[0];

/**
 * Describes the outcome of one record.
 * @param {Run} run @param {string} producer @param {number} number @returns {SearchResult}
 */
function findRecord(run, producer, number) {
  const data = run.producers[producer], name = `${producer}#${formatCount(number)}`;
  if (number >= data.counts.sent) return { text: `Producer ${producer} sent ${formatCount(data.counts.sent)} records, numbered from 0.` };
  const sentAt = timeToReach(data.handed, number + 1), sentText = sentAt === undefined ? "" : `, sent at about ${formatDuration(sentAt)},`;
  const lost = run.lost.find(l => l.who === producer && number >= l.first && number < l.first + l.records);
  const range = (run.places[producer] || []).filter(s => number >= s[0] && number < s[1]).pop();
  const offset = range && range[3] + number - range[0];
  if (lost) return { t: lost.gone, partition: lost.partition, text: lost.broker !== null
    ? `${name}${sentText} was acknowledged and then lost at ${formatDuration(lost.gone)}. It was stored on broker ${lost.broker}${offset === undefined ? "" : `, in ${lost.partition} at offset ${formatCount(offset)}`}.`
    : `${name}${sentText} counted as acknowledged but was never appended to the log.` };
  if (!range) return { t: sentAt, text: `${name}${sentText} ${(run.places[producer] || []).length ? "is not in any log." : "has no offset in this report. The result directory has the full trace."}` };
  const groupTexts = Object.keys(run.groups).filter(g => consumes(run.groups[g], range[2])).map(g => {
    const t = timeToReach(run.groups[g].position[range[2]] || [], /** @type {number} */ (offset) + 1);
    if (run.groups[g].share) return `The report does not follow single records in share group ${g}.`;
    return t === undefined ? `Group ${g} has not consumed it.` : `Group ${g} consumes it at about ${formatDuration(t)}.`;
  });
  return { t: sentAt, partition: range[2], text: `${name}${sentText} is in ${range[2]} at offset ${formatCount(/** @type {number} */ (offset))}. ${groupTexts.join(" ")}` };
}

/**
 * Answers a query. `now` is used if the query has no time.
 * @param {Run} run @param {string} query @param {number} now @returns {SearchResult}
 */
export function search(run, query, now) {
  const text = query.toLowerCase().trim(), queryTime = parseTime(text), t = Math.min(run.end, queryTime === undefined ? now : queryTime);
  const numbered = text.match(/#\s*([\d,]+)/), namedProducer = findName(Object.keys(run.producers), text);
  if (numbered) {
    const producer = namedProducer || Object.keys(run.producers)[0];
    return producer ? findRecord(run, producer, Number(numbered[1].replace(/,/g, ""))) : { text: "This run has no producer." };
  }
  const partition = findName(Object.keys(run.partitions), text);
  if (partition) {
    const offset = text.match(/offset\s+([\d,]+)/), data = run.partitions[partition], location = { t, partition };
    if (offset) {
      const number = Number(offset[1].replace(/,/g, "")), stored = timeToReach(data.visible, number + 1);
      return { ...location, t: stored === undefined ? t : stored, text: stored === undefined
        ? `The high watermark of ${partition} never passes offset ${formatCount(number)}.`
        : `The high watermark of ${partition} passes offset ${formatCount(number)} at ${formatDuration(stored)}.` };
    }
    const isr = (stepAt(data.registration, t) || data.registration[0])[3];
    const ends = data.replicas.map(b => `${formatCount(valueAt(data.end[b], t))} on broker ${b}`).join(", ");
    const groupTexts = Object.keys(run.groups).filter(g => consumes(run.groups[g], partition))
      .map(g => `Group ${g} is ${formatCount(consumerProgress(run, g, partition, t).behind)} behind${run.groups[g].share ? "" : ` (owner: ${ownerOf(run.groups[g], partition, t) || "none"})`}.`);
    const unstable = unstableRecords(run, partition, t);
    if (unstable) groupTexts.unshift(`The last stable offset is ${formatCount(unstable.from)}.${unstable.producer ? ` Producer ${unstable.producer} has an open transaction.` : ""}`);
    return { ...location, text: `At ${formatDuration(t)}: ${describeLeader(run, partition, t)}. ISR: ${isr.join(", ") || "empty"}. Log end offsets: ${ends}. ${groupTexts.join(" ")}` };
  }
  const host = findName(Object.keys(run.machines), text);
  if (host) {
    const change = run.machines[host].find(([from, state]) => queryTime === undefined && from > 0 && state !== "running");
    const time = change ? change[0] + 5e-5 : t, state = machineState(run, host, time).state;
    return { t: time, text: `At ${formatDuration(time)}, ${hostName(run, host)} ${statePredicate(state)}.` };
  }
  const words = text.split(/\W+/).filter(w => w.length > 2), hits = run.story.map(line => ({ line, hits: words.filter(w => line.text.toLowerCase().includes(w)).length }));
  const best = hits.filter(h => h.hits).sort((a, b) => b.hits - a.hits || a.line.t - b.line.t)[0];
  if (best && (queryTime === undefined || best.hits > 1)) return { t: best.line.t + 5e-5, text: `${formatSeconds(best.line.t)}: ${best.line.text}` };
  if (queryTime !== undefined) return { t, text: `The report shows the run at ${formatDuration(t)}.` };
  return { text: "No match. Search for a record (checkout#4711), a partition (orders-0 at 12 s), a machine, or words from an event." };
}
