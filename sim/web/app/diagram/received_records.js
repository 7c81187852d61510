// Draws the named records that a group has received: a short list on its panel, and a long one below the cluster.
import { arrivalsOf, hasArrivalOrder, reorderedProcessing } from "../model/arrivals.js";
import { drawRecordLists, recordListsHeight, recordOf } from "./named_records.js";
import { MARGIN } from "./plan.js";

/** A list with more records gets the whole width, if it is the main group's. On a phone, all lists have it. */
const SHORT_LIST = 8;
const PADDING = 8, GAP = 6, WIDE_LINES = 4, STACKED_LINES = 20;

/** @param {Scene} scene @param {string} group @param {number} width @returns {RecordList[]} */
export function receivedList(scene, group, width) {
  const { pictures, partitions, knows, stack } = scene.plan;
  if (!pictures) return [];
  const reordered = reorderedProcessing(pictures, scene.pictureIndex, group, partitions);
  const arrivals = reordered ?? arrivalsOf(pictures, scene.pictureIndex, group, partitions);
  for (const { mark } of arrivals) scene.symbols.add(mark);
  const records = arrivals.map(({ box, mark, pending }) =>
    ({ ...recordOf(scene, box, [mark, pending && knows("at-least-once") && "not processed"]), mark }));
  const order = hasArrivalOrder(pictures) ? "in this order" : "by partition";
  const title = reordered ? "processed" : `received, ${order}`;
  return [{ title, colour: "soft", records, width, lines: stack ? STACKED_LINES : undefined }];
}

/**
 * Whether the list marks all records that are processed out of key order. A frame counts them only after their poll.
 * @param {Scene} scene @param {string} group
 */
export const marksLateProcessing = ({ plan, pictureIndex }, group) =>
  Boolean(plan.pictures && !plan.opened && reorderedProcessing(plan.pictures, pictureIndex, group, plan.partitions));

/**
 * A low diagram spends the height of a wide list only if the list marks a record.
 * @param {Plan} plan
 */
function hasLongList(plan) {
  const recordsOf = (/** @type {Scene} */ scene) => receivedList(scene, plan.mainGroup, 0)[0]?.records ?? [];
  return !plan.stack && plan.most("received", scene => recordsOf(scene).length) > SHORT_LIST
    && (!plan.isLow || plan.most("received marks", scene => recordsOf(scene).some(record => record.mark)) > 0);
}

/** @param {Scene} scene @param {string} group */
export const recordsAtGroup = (scene, group) => group === scene.plan.mainGroup && hasLongList(scene.plan) ? []
  : receivedList(scene, group, scene.plan.places.groups.w - 2 * PADDING);

/** @param {Scene} scene @returns {RecordList[]} */
const wideList = scene => receivedList(scene, scene.plan.mainGroup, scene.plan.width - 2 * (MARGIN + PADDING))
  .map(list =>
    ({ ...list, title: `Group ${scene.plan.mainGroup} has ${list.title}`, colour: "ink", lines: WIDE_LINES }));

/** @param {Plan} plan */
export const receivedHeight = plan =>
  hasLongList(plan) ? 2 * GAP + plan.most("received height", scene => recordListsHeight(wideList(scene))) : 0;

/** @param {Scene} scene @param {number} top */
export function drawReceived(scene, top) {
  const lists = hasLongList(scene.plan) ? wideList(scene) : [];
  if (!recordListsHeight(lists)) return;
  const pen = scene.cards.group("received", { "data-card": "received", "data-name": scene.plan.mainGroup });
  const area = { x: MARGIN, y: top + GAP, w: scene.plan.width - 2 * MARGIN, h: recordListsHeight(lists) + GAP };
  pen.rect(area, 12, "panel");
  drawRecordLists(pen, { x: MARGIN + PADDING, y: top + GAP + 3 }, lists);
}
