// The notes below the cluster. They state the facts that have no space on a card, and what the diagram omits.
import { sum } from "../model/state.js";
import { pluralize } from "../model/text.js";
import { machineLabel, nameList, unique } from "./cards.js";
import { columnStyle } from "./column_grid.js";
import { hasNamedSides, sideName } from "./network_sides.js";
import { MARGIN } from "./plan.js";
import { drawLine, lineWidth, textWidth, wrap } from "./text_line.js";

const LINE_HEIGHT = 18, SIZE = 13, MAX_CUT_NOTES = 4;

/** @param {Plan} plan @returns {Column} */
const columnOf = plan => plan.stack?.trunks ?? { x: MARGIN, w: plan.width - 2 * MARGIN };

/** @param {{name: string}[]} items */
const namesOf = items => nameList(items.map(item => item.name));

/**
 * The cards show the sides, unless a broker is not drawn.
 * @param {Scene} scene
 */
function sideNotes(scene) {
  const { frame } = scene;
  const sides = scene.brokers().length < frame.brokers.length && frame.sides || [];
  if (!sides.length) return [];
  const smaller = sides.map((side, i) => `${sideName(i)} has ${nameList(side)}`).slice(1);
  if (hasNamedSides(frame)) return [`Network partition: ${smaller.join("; ")}; ${sideName(0)} has the rest.`];
  return [`Isolated from the rest of the cluster: ${nameList(sides.slice(1).flat())}.`];
}

/**
 * Each note describes the cuts of the machine that has the most.
 * @param {Frame} frame
 */
function cutNotes({ cuts = [] }) {
  const notes = [];
  while (cuts.length && notes.length < MAX_CUT_NOTES) {
    const count = (/** @type {string} */ machine) => cuts.filter(cut => cut.includes(machine)).length;
    const name = unique(cuts.flat()).reduce((a, b) => count(b) > count(a) ? b : a);
    const targets = cuts.filter(cut => cut[0] === name).map(cut => cut[1]);
    const sources = cuts.filter(cut => cut[1] === name).map(cut => cut[0]);
    const both = targets.filter(other => sources.includes(other));
    const [to, from] = [targets, sources].map(names => nameList(names.filter(other => !both.includes(other))));
    if (both.length) notes.push(`No messages pass between ${name} and ${nameList(both)}.`);
    if (to) notes.push(`Messages from ${name} do not reach ${to}.`);
    if (from) notes.push(`Messages from ${from} do not reach ${name}.`);
    cuts = cuts.filter(cut => !cut.includes(name));
  }
  return cuts.length ? [...notes, `The network drops messages in ${pluralize(cuts.length, "more direction")}.`] : notes;
}

/** @param {Scene} scene */
function rejectionNotes(scene) {
  const rejected = scene.links.filter(link => link.state === "rejected" && link.error);
  return unique(rejected.map(link => link.error)).map(error => {
    const clients = unique(rejected.filter(link => link.error === error).map(link => link.client));
    return `Requests from ${nameList(clients)} get ${error}.`;
  });
}

/** @param {Scene} scene @param {"leaderless" | "under_min_isr"} field @param {string} title */
function laneNotes({ plan, frame }, field, title) {
  const lanes = plan.lanes.filter(lane => frame.lanes[lane][field]);
  if (!lanes.length || plan.partitions.length === 1) return [];
  const count = pluralize(sum(lanes.map(lane => frame.lanes[lane][field] || 0)), "partition");
  const names = nameList(lanes.map(lane => plan.diagram.lanes[lane].label));
  return [`${title}: ${lanes.some(lane => plan.isShared(lane)) ? count : names}.`];
}

/**
 * The states and roles of brokers whose cards do not show them in full.
 * @param {NodeFrame[]} brokers
 */
function brokerNotes(brokers) {
  const states = unique(brokers.map(machineLabel)).filter(state => state !== "running");
  return [
    ...states.map(state => `${namesOf(brokers.filter(broker => machineLabel(broker) === state))}: ${state}.`),
    ...brokers.filter(({ role }) => role === "active" || role === "stale")
      .map(({ name, role }) => `${name}: ${role} controller.`),
  ].map(note => note[0].toUpperCase() + note.slice(1));
}

/** @param {Scene} scene @returns {Span[][]} */
function noteLines(scene) {
  const { plan, frame } = scene;
  const drawn = scene.brokers();
  const brokers = frame.brokers.filter(broker => !drawn.includes(broker));
  const groups = frame.groups.filter(group => !plan.groups.includes(group.name));
  const byColour = {
    red: [sideNotes(scene), cutNotes(frame), rejectionNotes(scene), laneNotes(scene, "leaderless", "No leader")].flat(),
    warning: laneNotes(scene, "under_min_isr", "Below min.insync.replicas"),
    ink: brokerNotes(!plan.inRows && !plan.stack && columnStyle(plan).narrow ? frame.brokers
      : frame.brokers.filter(broker => !drawn.includes(broker) || broker.offline_dir)),
    soft: [
      brokers.length && `Not drawn: ${namesOf(brokers)}.`,
      groups.length && `Groups not drawn: ${namesOf(groups)}.`,
      scene.hasNewerRecords && `The records are current. Counts and arrows show the state at ${frame.t.toFixed(3)} s.`,
      plan.pictures && !plan.inRows && "Select a leader to see the records of its partition.",
    ],
  };
  const { w } = columnOf(plan);
  const linesOf = (/** @type {string} */ text) =>
    wrap(text.split(" "), word => textWidth(`${word} `, SIZE), w).map(words => words.join(" "));
  const notes = Object.entries(byColour).flatMap(([colour, texts]) =>
    texts.flatMap(text => text ? linesOf(text) : []).map(text => ({ text, colour, size: SIZE, fact: "note" })));
  return wrap(notes, note => lineWidth([note]) + 8, w);
}

/** @param {Plan} plan */
export const notesHeight = plan => LINE_HEIGHT * plan.most("notes", scene => noteLines(scene).length);

/**
 * Returns the height of the notes.
 * @param {Scene} scene @param {number} top
 */
export function drawNotes(scene, top) {
  const lines = noteLines(scene);
  lines.forEach((line, i) =>
    drawLine(scene.background, { ...columnOf(scene.plan), y: top + (i + 0.5) * LINE_HEIGHT }, line, true));
  return lines.length * LINE_HEIGHT;
}
