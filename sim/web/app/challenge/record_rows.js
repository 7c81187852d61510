// The parts that the pictures of the challenges share: rows of records, the group's members and a time axis.
import { make, svg } from "../common/dom.js";
import { stateLabel } from "../model/text.js";
import { assignmentsAt, machineState, numberOf } from "./record_history.js";

/** In simulated seconds. A new record drops into its row in this time. */
const ARRIVAL_SECONDS = 0.3;
const ARRIVAL_PIXELS = 16;
const PIXELS_PER_TICK = 110;

/**
 * Appends a row with a name, and returns its parts.
 * @param {HTMLElement} root @param {string} name @param {string} [className]
 */
export function addRow(root, name, className = "") {
  const row = make(root, "div", `record-row ${className}`);
  const head = make(row, "div", "row-head");
  make(head, "b", "", name);
  const body = make(row, "div", "row-body");
  return { row, head, body, boxes: make(body, "div", "row-boxes") };
}

/**
 * Appends the box of a record that has been in this row since a time.
 * @param {HTMLElement} root @param {RecordHistory} record @param {string} state a class
 * @param {number} since @param {ChallengeMoment} moment
 */
export function addBox(root, { label }, state, since, { t, isPlaying }) {
  const box = make(root, "span", `record-box ${label.className} ${state}`, label.text);
  const rest = 1 - (t - since) / ARRIVAL_SECONDS;
  if (isPlaying && rest > 0) box.style.cssText = `opacity: ${1 - rest}; translate: 0 ${-rest * ARRIVAL_PIXELS}px`;
}

/** @param {HTMLElement} root @param {string} text @param {boolean} [isHarm] */
export const addNote = (root, text, isHarm = false) => make(root, "small", isHarm ? "is-harm" : "", text);

/**
 * Names the owner of a partition, and its fault.
 * @param {HTMLElement} root @param {Run} run @param {string} partition @param {number} t
 */
export function addOwner(root, run, partition, t) {
  const [member] = [...assignmentsAt(run, t)].find(([, owned]) => owned.includes(partition)) ?? [];
  if (!member) return addNote(root, "no consumer", true);
  const state = machineState(run, member, t);
  const hasFault = state !== "running";
  return addNote(root, `consumer ${numberOf(member)}${hasFault ? `, ${stateLabel(state)}` : ""}`, hasFault);
}

/**
 * Lists the members without a partition.
 * @param {HTMLElement} root @param {Run} run @param {number} t
 */
export function addIdleMembers(root, run, t) {
  for (const [member, owned] of assignmentsAt(run, t)) {
    if (owned.length || !["running", "slow"].includes(machineState(run, member, t))) continue;
    addNote(make(root, "p", "idle-member"), `Consumer ${numberOf(member)} is idle: it has no partition`, true);
  }
}

/**
 * Appends a chart that fills the rest of the picture, with the time from 0 to `end` at its foot. A unit is a pixel.
 * @param {HTMLElement} root @param {number} left @param {number} end @param {number} [right] the margin
 */
export function addTimeChart(root, left, end, right = 20) {
  const place = make(root, "div", "time-chart");
  const { clientWidth: width, clientHeight: height } = place;
  const chart = svg(place, "svg", { width, height });
  const x = d3.scaleLinear().domain([0, end]).range([left, width - right]);
  for (const t of x.ticks(Math.max(2, (width - left) / PIXELS_PER_TICK))) {
    svg(chart, "text", { x: x(t), y: height - 4, class: "tick" }, t ? `${t} s` : "0");
  }
  return { chart, x, bottom: height - 26 };
}
