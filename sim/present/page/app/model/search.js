// "where did checkout#4711 end?", "who led orders-3 at 12 s?": finds the instant and answers in a sentence.
import { at, held, machine, owner, reaches, reader, reads, since } from "./state.js";
import { caption, clock, count, hostName, leading, phrase, seconds } from "./text.js";

/** @typedef {{text: string, t?: number, partition?: string}} Found */

/**
 * An instant in a question: "12 s", "at 12.5", "1 min 5 s", "300 ms".
 * @param {string} question
 */
export function instant(question) {
  const minutes = question.match(/(\d+)\s*min\b/), whole = question.match(/(\d+(?:\.\d+)?)\s*(ms|s|sec|seconds)\b/), bare = question.match(/\bat\s+(\d+(?:\.\d+)?)(?!\S)/);
  if (!minutes && !whole && !bare) return undefined;
  const rest = whole ? Number(whole[1]) / (whole[2] === "ms" ? 1000 : 1) : bare ? Number(bare[1]) : 0;
  return (minutes ? 60 * Number(minutes[1]) : 0) + rest;
}

/**
 * Whoever the question names; of several the longest name.
 * @param {string[]} names @param {string} question
 */
const named = (names, question) => names.filter(n => question.includes(n.toLowerCase())).sort((a, b) => b.length - a.length)[0];

/**
 * What became of one record.
 * @param {Run} run @param {string} who @param {number} number @returns {Found}
 */
export function record(run, who, number) {
  const p = run.producers[who], name = `${who}#${count(number)}`;
  if (number >= p.counts.sent) return { text: `Producer ${who} sent ${count(p.counts.sent)} records, numbered from 0.` };
  const handed = reaches(p.handed, number + 1), when = handed === undefined ? "" : `, sent at about ${seconds(handed)},`;
  const lost = run.lost.find(l => l.who === who && number >= l.first && number < l.first + l.records);
  const place = (run.places[who] || []).filter(s => number >= s[0] && number < s[1]).pop();
  const offset = place && place[3] + number - place[0];
  if (lost) return { t: lost.gone, partition: lost.partition, text: lost.broker
    ? `${name}${when} was acknowledged and then lost at ${seconds(lost.gone)}. It was stored on broker ${lost.broker}${offset === undefined ? "" : `, in ${lost.partition} at offset ${count(offset)}`}.`
    : `${name}${when} counted as acknowledged but was never appended to the log.` };
  if (!place) return { t: handed, text: `${name}${when} ${(run.places[who] || []).length ? "is not in any log." : "has no offset in this report. The result directory has the full trace."}` };
  const readers = Object.keys(run.groups).filter(g => reads(run.groups[g], place[2])).map(g => {
    const t = reaches(run.groups[g].position[place[2]] || [], /** @type {number} */ (offset) + 1);
    return t === undefined ? `Group ${g} has not consumed it.` : `Group ${g} consumes it at about ${seconds(t)}.`;
  });
  return { t: handed, partition: place[2], text: `${name}${when} is in ${place[2]} at offset ${count(/** @type {number} */ (offset))}. ${readers.join(" ")}` };
}

/** @param {Run} run @param {string} asked @param {number} now @returns {Found} */
export function find(run, asked, now) {
  const question = asked.toLowerCase().trim(), when = instant(question), t = Math.min(run.end, when === undefined ? now : when);
  const numbered = question.match(/#\s*([\d,]+)/), who = named(Object.keys(run.producers), question);
  if (numbered) {
    const producer = who || Object.keys(run.producers)[0];
    return producer ? record(run, producer, Number(numbered[1].replace(/,/g, ""))) : { text: "This run has no producer." };
  }
  const partition = named(Object.keys(run.partitions), question);
  if (partition) {
    const offset = question.match(/offset\s+([\d,]+)/), p = run.partitions[partition], at_ = { t, partition };
    if (offset) {
      const number = Number(offset[1].replace(/,/g, "")), stored = reaches(p.visible, number + 1);
      return { ...at_, t: stored === undefined ? t : stored, text: stored === undefined ? `The high watermark of ${partition} never passes offset ${count(number)}.` : `The high watermark of ${partition} passes offset ${count(number)} at ${seconds(stored)}.` };
    }
    const isr = (since(p.registration, t) || p.registration[0])[3];
    const ends = p.replicas.map(b => `${count(at(p.end[b], t))} on broker ${b}`).join(", ");
    const members = Object.keys(run.groups).filter(g => reads(run.groups[g], partition)).map(g => `Group ${g} is ${count(reader(run, g, partition, t).behind)} behind (owner: ${owner(run.groups[g], partition, t) || "none"}).`);
    const waits = held(run, partition, t);
    if (waits) members.unshift(`The last stable offset is ${count(waits.from)}.${waits.who ? ` Producer ${waits.who} has an open transaction.` : ""}`);
    return { ...at_, text: `At ${seconds(t)}: ${leading(run, partition, t)}. ISR: ${isr.join(", ") || "empty"}. Log end offsets: ${ends}. ${members.join(" ")}` };
  }
  const host = named(Object.keys(run.machines), question);
  if (host) {
    const turn = run.machines[host].find(([from, state]) => when === undefined && from > 0 && state !== "running");
    const there = turn ? turn[0] + 5e-5 : t, state = machine(run, host, there).state;
    return { t: there, text: `At ${seconds(there)}, ${hostName(run, host)} ${phrase(state)}.` };
  }
  const words = question.split(/\W+/).filter(w => w.length > 2), hits = run.story.map(line => ({ line, hits: words.filter(w => line.text.toLowerCase().includes(w)).length }));
  const best = hits.filter(h => h.hits).sort((a, b) => b.hits - a.hits || a.line.t - b.line.t)[0];
  if (best && (when === undefined || best.hits > 1)) return { t: best.line.t + 5e-5, text: `${clock(best.line.t)}: ${best.line.text}` };
  if (when !== undefined) return { t, text: caption(run, t) };
  return { text: "No match. Search for a record (checkout#4711), a partition (orders-0 at 12 s), a machine, or words from an event." };
}
