// A short summary for a chat: the problem, its cause, a setting that avoids it, and the command that reproduces it.
import { copyButton, make } from "../common/dom.js";
import { better, differences, gain, offsets, problems } from "./headline.js";
import { causeOf, counted, longestWait, seenAt } from "../model/state.js";
import { count, list, many, seconds, sentence } from "../model/text.js";

/**
 * The lines of the card.
 * @param {PageData} data @param {Run[]} runs @param {Run} run
 */
export function cardOf(data, runs, run) {
  const lost = counted(run, "lost"), other = better(runs, run)[0], changes = other ? differences(run, other) : [];
  const cause = lost ? causeOf(run, "lost") : problems(run)[0], helps = other && gain(run, other);
  const head = lost ? `${count(lost)} of ${count(counted(run, "acked"))} acknowledged records are lost` : cause ? sentence(cause.headline, cause.of).slice(0, -1)
    : `No acknowledged record is lost. The maximum produce latency is ${seconds(longestWait(run))}`;
  /** @type {[string, string][]} */
  const rows = [];
  const blows = run.story.filter(l => l.kind === "fault" && !l.lesser).slice(0, 3).map(l => `${l.text}${l.why ? ` (${l.why})` : ""} at ${seconds(l.t)}`);
  if (blows.length) rows.push(["faults", list(blows)]);
  const piece = run.lost.slice().sort((a, b) => b.records - a.records)[0];
  if (piece) {
    rows.push(["lost records", `${piece.partition}${piece.broker ? `, ${offsets(piece)}` : ""}, acknowledged from ${seconds(piece.since)} to ${seconds(piece.until)}`
      + (run.lost.length > 1 ? `; ${many(run.lost.length - 1, "more range")}` : "")]);
    rows.push(["lost at", seconds(piece.gone)]);
  }
  const explained = cause || (lost ? undefined : causeOf(run, "outage"));
  if (explained) rows.push(["cause", explained.says.join(" ")]);
  for (const [group, d] of Object.entries(run.delivery))
    if (d.redelivered || d.skipped) rows.push(["group " + group, [d.redelivered ? `${count(d.redelivered)} redelivered` : "", d.skipped ? `${count(d.skipped)} skipped` : ""].filter(Boolean).join(", ")]);
  if (helps && helps.consumers) rows.push(["with the change", helps.text]);
  else if (other) rows.push(["with the change", `max latency ${seconds(longestWait(other))} instead of ${seconds(longestWait(run))}${lost ? ", no records lost" : ""}`]);
  rows.push(["reproduce", `${data.command || "kafkasim"}, fingerprint ${run.fingerprint}`]);
  return { head, bad: lost > 0 || !!cause, changes, rows, at: (cause && seenAt(run, cause)) ?? (run.faults.length ? run.faults[0].start : run.end / 2) };
}

/** @param {HTMLDialogElement} box @param {PageData} data @param {Run[]} runs @param {Run} run @param {(t: number) => void} go */
export function showCard(box, data, runs, run, go) {
  const card = cardOf(data, runs, run);
  box.textContent = "";
  make(box, "p", "small", [run.scenario, run.label].filter(Boolean).join(": "));
  make(box, "h2", card.bad ? "bad" : "", card.head);
  for (const [who, key, here, there] of card.changes.slice(0, 3)) {
    const line = make(box, "p", "set", `${who}: `);
    make(line, "s", "", `${key}=${here}`);
    line.append(" → ");
    make(line, "b", "", `${key}=${there}`);
  }
  const table = make(box, "table");
  for (const [title, text] of card.rows) {
    const row = make(table, "tr");
    make(row, "th", "", title).scope = "row";
    make(row, "td", "", text);
  }
  const bar = make(box, "p", "bar-of-buttons");
  copyButton(bar, "copy as text", () => [card.head, ...card.changes.slice(0, 3).map(([who, key, here, there]) => `${who}: ${key} ${here} -> ${there}`),
    ...card.rows.map(([title, text]) => `${title}: ${text}`)].join("\n")).classList.add("main");
  make(bar, "button", "", `go to ${seconds(card.at)}`).onclick = () => { box.close(); go(card.at); };
  make(bar, "button", "", "close").onclick = () => box.close();
  if (!box.open) box.showModal();
}
