// The card of a machine, and the labels that all kinds of machines share.
import { joinWithAnd, stateLabel } from "../model/text.js";

const INACTIVE = new Set(["starting", "not started", "stopped", "exited", "failed over"]);
const FAILED = new Set(["crashed", "halted", "without power", "frozen"]);
/** @type {Record<string, string>} */
const SHORT_STATES = { "partly cut off": "link cut", "without power": "no power" };
const DISK_STATES = new Set(["failed disk", "full disk"]), OFFLINE_DIR = "log directory offline";
const MAX_LISTED_NAMES = 4;

/** @param {MachineFrame} machine */
export const isDown = ({ state }) => INACTIVE.has(state) || FAILED.has(state);
/** @param {MachineFrame} machine */
export const isFaulty = ({ state }) => !["running", "starting", "not started"].includes(state);
/** @param {MachineFrame} machine */
const stateColour = ({ state }) => INACTIVE.has(state) ? "soft" : FAILED.has(state) || state === "cut off" ? "red"
  : "amber";

/** @template T @param {T[]} items */
export const unique = items => [...new Set(items)];
/** @param {string} name */
export const nodeTitle = name => (name[0].toUpperCase() + name.slice(1)).replace("Zookeeper", "ZooKeeper");

/**
 * Such as "brokers 1 and 3".
 * @param {string[]} names
 */
export function nameList(names) {
  const kind = ["broker ", "controller "].find(word => names.length > 1 && names.every(name => name.startsWith(word)));
  const items = names.map(name => name === "zookeeper" ? nodeTitle(name) : name.slice(kind?.length));
  const limit = kind ? 2 * MAX_LISTED_NAMES : MAX_LISTED_NAMES;
  if (items.length > limit + 1) items.splice(limit, Infinity, `${items.length - limit} more`);
  return (kind ? `${kind.trim()}s ` : "") + joinWithAnd(items);
}

/**
 * A log directory stays offline after its disk works again.
 * @param {NodeFrame} machine
 */
export const machineLabel = ({ state, offline_dir: offline }) =>
  offline && DISK_STATES.has(state) ? OFFLINE_DIR : stateLabel(state);

/** @param {MachineFrame} machine @returns {Span | false} */
export function stateSpan(machine, right = false) {
  const pill = stateColour(machine);
  const colour = pill === "amber" ? "on-amber" : "card";
  const text = machineLabel(machine);
  const short = text === OFFLINE_DIR ? "dir offline" : SHORT_STATES[machine.state];
  return machine.state !== "running" && { text, short, pill, colour, right, fact: "state" };
}

/**
 * Such as "6.7 of 9 s".
 * @param {[number, number]} silence
 */
export const silenceText = ([elapsed, timeout]) =>
  `${elapsed.toFixed(1)}${elapsed > timeout ? "" : ` of ${timeout}`} s`;

/**
 * Draws an empty card, and returns the pen for its content.
 * @param {Scene} scene @param {"broker" | "controller" | "producer" | "member"} kind
 * @param {MachineFrame} machine @param {Area} area
 */
export function drawCard(scene, kind, machine, area) {
  const pen = scene.cards.group(`${kind} ${machine.name}`, { "data-card": kind, "data-name": machine.name });
  const isClient = kind === "producer" || kind === "member";
  scene.offer(pen, { kind, name: machine.name }, isClient ? `${kind} ${machine.name}` : machine.name);
  const separated = scene.sideOf(machine.name) > 0;
  pen.rect(area, 8, FAILED.has(machine.state) ? "red-tint" : isDown(machine) ? "panel" : "card", {
    stroke: machine.state !== "running" ? stateColour(machine) : separated ? "red" : "line",
    "stroke-width": isFaulty(machine) || separated ? 2 : 1.2,
    "stroke-dasharray": isDown(machine) ? "7 5" : undefined,
  });
  return pen;
}

/**
 * Spreads the ends of links over one vertical edge of a card.
 * @param {Link[]} links @param {number} x @param {Area} card @param {number} maxPitch @returns {LinkPort[]}
 */
export function portsOf(links, x, card, maxPitch) {
  const pitch = Math.min(maxPitch, (card.h - 8) / links.length);
  return [...links].sort((a, b) => a.lane - b.lane)
    .map((link, i) => ({ link, x, y: card.y + card.h / 2 + (i - (links.length - 1) / 2) * pitch }));
}
