// The section with the pictures of the order and of the pauses. It shows all runs together.
import { drawOrderPicture, orderColumns } from "../charts/order_picture.js";
import { drawPausePicture, pauseBlocks } from "../charts/pause_picture.js";
import { fontScale, make } from "../common/dom.js";
import { sum } from "../model/state.js";
import { formatLatency } from "../model/text.js";

const MAX_FAULTS = 2;

/**
 * The picture of the order has no time axis, so a line names the first faults that all runs have.
 * @param {Run[]} runs
 */
function describeSharedFaults(runs) {
  const shared = runs[0].faults.filter(({ label, start }) =>
    runs.every(run => run.faults.some(fault => fault.label === label && fault.start === start)));
  const texts = shared.slice(0, MAX_FAULTS)
    .map(({ label, start }, i) => `${i ? "at" : "At"} ${formatLatency(start)}, ${label}`);
  return [...texts, ...shared.length > MAX_FAULTS ? [`and ${shared.length - MAX_FAULTS} more`] : []].join("; ");
}

/**
 * Says how much the picture omits.
 * @param {HTMLElement} root @param {number} shown @param {number} all @param {string} noun
 */
function noteOmitted(root, shown, all, noun) {
  if (shown < all) make(root, "p", "small", `The picture shows ${shown} of ${all} ${noun}.`);
}

/**
 * A picture is omitted if it would show no problem, except for the order of a run with few records.
 * @param {Run[]} runs
 */
function picturesOf(runs) {
  const columns = orderColumns(runs), blocks = pauseBlocks(runs);
  const excerpts = columns.flatMap(({ excerpt }) => excerpt ? [excerpt] : []);
  const orderMatters = excerpts.some(excerpt => excerpt.shows_break || !excerpt.in_order)
    || excerpts.length > 0 && runs.some(run => run.pictures);
  const hasOrder = orderMatters || excerpts.some(excerpt => excerpt.harm);
  return { columns, blocks, excerpts, orderMatters, hasOrder, hasPauses: blocks.some(block => block.chart.pauses) };
}

/** @param {Run[]} runs */
export function hasDrawings(runs) {
  const { hasOrder, hasPauses } = picturesOf(runs);
  return hasOrder || hasPauses;
}

/** @param {HTMLElement} root @param {Run[]} runs */
export function showDrawings(root, runs) {
  const { columns, blocks, excerpts, orderMatters, hasOrder, hasPauses } = picturesOf(runs);
  root.textContent = "";
  const space = Math.max(280, (root.clientWidth - 1) / fontScale());
  const drawings = runs.flatMap(run => run.drawings ? [run.drawings] : []);
  if (hasPauses) {
    const part = make(root, "div", "pause-picture");
    make(part, "h2", "", "Partition pauses");
    drawPausePicture(part, blocks, space);
    noteOmitted(part, blocks.length, sum(drawings.map(own => own.groups)), "groups, those with the largest sums");
  }
  if (!hasOrder) return;
  const part = make(root, "div", "order-picture");
  make(part, "h2", "", "Order of single records");
  make(part, "p", "", describeSharedFaults(runs));
  drawOrderPicture(part, columns, space);
  noteOmitted(part, excerpts.length, sum(drawings.map(own => own.order.length)), "pairs of a producer and a group");
  const [worst] = drawings.map(own => own.first_problem).sort((a, b) => b.rank - a.rank);
  if (orderMatters && worst.picture !== "pauses") root.prepend(part);
}
