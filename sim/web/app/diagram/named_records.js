// Draws the records of a run with `pictures` as boxes: in the logs, at the producers and at the groups.
import { sum } from "../model/state.js";
import { POINTER_HEIGHT, drawOffsetMark, drawPointerLabel, markedBroker, ownerSpan } from "./group_offsets.js";
import { actsAsLeader } from "./scene.js";
import { drawLine, leastWidth, lineIn, textWidth, wrap } from "./text_line.js";

const BOX_HEIGHT = 32, BOX_GAP = 4, MIN_BOX_WIDTH = 28, USUAL_BOX_WIDTH = 56, MAX_BOX_WIDTH = 170;
const TEXT_SIZE = 14, REMARK_SIZE = 13;
const OFFSET_HEIGHT = 15, TITLE_HEIGHT = 20, EARLIER_WIDTH = 74;
const MAX_LIST_LINES = 4, MOVE_MILLISECONDS = 450;
const OUTSIDE = [
  ["sending", "is sending", "soft"], ["failed", "got an error for", "red"],
  ["missing", "acknowledged, not on leader", "red"],
];
/** @type {Record<string, string[]>} The fill, the outline and the colour of the text. */
const BOX_COLOURS = {
  leader: ["blue", "blue", "card"], copy: ["blue-tint", "mid-blue", "ink"], marker: ["panel", "grey", "ink"],
  warning: ["amber-tint", "warning", "ink"], red: ["red-tint", "red", "red"],
};
/** @type {Record<string, string>} The style of a box with such a mark. Any other remark is a warning. */
const MARK_STYLES = { marker: "marker", aborted: "red", late: "red", skipped: "marker" };

/** @param {ClientRecord} record */
const boxWidth = ({ text, remark }) => Math.min(MAX_BOX_WIDTH,
  Math.max(MIN_BOX_WIDTH, textWidth(text, TEXT_SIZE, true) + 8, textWidth(remark, REMARK_SIZE) + 8));

/**
 * A generated record with a key has a label such as A2. A record of the timeline has its own key and value.
 * @param {Scene} scene @param {number} index @param {(string | false)[]} remarks @returns {ClientRecord}
 */
export function recordOf({ plan }, index, remarks = []) {
  const box = /** @type {Pictures} */ (plan.pictures).boxes[index];
  const [, id, key, value, mark] = box;
  const label = key ? plan.labels?.get(id) : undefined;
  const text = label && /^#\d+$/.test(value) ? label.text : key ? `${key}:${value}` : value;
  return { box, text, keyClass: label?.className, remark: [mark, ...remarks].filter(Boolean).join(", ") };
}

/**
 * A record with a key has the key's colour. Only its outline then shows a problem.
 * @param {Pen} parent @param {Spot & {w: number}} place @param {ClientRecord} record @param {string} style
 */
function drawRecord(parent, place, { box, text, keyClass, remark, mark = box[4] }, style) {
  const [offset, id, key] = box;
  const kind = remark ? MARK_STYLES[mark] || "warning" : style;
  const isPlain = kind === "leader" || kind === "copy";
  const [fill, stroke, colour] = keyClass ? ["key", ...isPlain ? ["grey", "ink"] : BOX_COLOURS[kind].slice(1)]
    : BOX_COLOURS[kind];
  const area = { ...place, h: BOX_HEIGHT };
  const pen = parent.group(`${id} ${offset}`,
    { "data-card": "record", "data-record": id, "data-style": style, class: keyClass });
  pen.rect(area, 4, fill, {
    stroke, "stroke-width": keyClass && !isPlain ? 2.4 : 1, "stroke-dasharray": mark === "skipped" ? "4 3" : undefined,
  });
  if (key) pen.add("title", {}, `Record ${id} with key ${key}`);
  drawLine(pen, lineIn(area, remark ? 9.5 : BOX_HEIGHT / 2, 2), [{ text, size: TEXT_SIZE, bold: true, colour }], true);
  drawLine(pen, lineIn(area, 23.5, 2), [{ text: remark, size: REMARK_SIZE, colour }], true);
}

/** @param {Scene} scene @param {number} lane */
const pictureOf = (scene, lane) =>
  scene.pictures.find(({ name }) => name === scene.plan.diagram.lanes[lane].partitions[0]);

/**
 * The offsets that are marked below a log.
 * @param {Scene} scene @param {number} lane
 */
function pointersOf(scene, lane) {
  const picture = pictureOf(scene, lane);
  if (!picture) return [];
  const { watermark, unstable } = scene.frame.lanes[lane];
  const stable = unstable && watermark === picture.watermark ? watermark - unstable : -1;
  /** @type {{term: string, label: string, offset: number, mark?: "position" | "committed"}[]} */
  const pointers = [
    { term: "high watermark", label: "high watermark", offset: picture.replicas.length > 1 ? picture.watermark : -1 },
    { term: "transaction", label: "last stable offset", offset: stable },
  ];
  for (const { name, member, committed, position } of picture.groups) {
    pointers.push({ term: "committed offset", label: `${name}: committed`, offset: committed, mark: "committed" });
    pointers.push({ term: "position", label: `${member}: position`, offset: position, mark: "position" });
  }
  return pointers.filter(({ term, offset }) => offset >= 0 && scene.plan.knows(term));
}

/**
 * The picture can be newer than the frame, and may already have an owner.
 * @param {Scene} scene @param {number} lane
 */
const missingOwner = (scene, lane) =>
  !pictureOf(scene, lane)?.groups.some(({ name, member }) => name === scene.plan.mainGroup && member)
  && ownerSpan(scene, lane);

/** @param {Scene} scene @param {number} lane @param {string} broker */
export function recordLogHeight(scene, lane, broker) {
  const pointers = scene.plan.most(`pointers ${lane}`, other =>
    pointersOf(other, lane).length + Number(Boolean(missingOwner(other, lane))));
  return OFFSET_HEIGHT + BOX_HEIGHT + 7 + (broker === markedBroker(scene, lane) ? pointers * POINTER_HEIGHT : 0);
}

/**
 * The positions of the offsets in all replicas of a partition. If the log is too long, its end is shown.
 * @param {Scene} scene @param {PartitionPicture} picture @param {Area} area
 */
function offsetAxis(scene, picture, area) {
  const boxes = scene.plan.pictures?.boxes || [];
  const needed = Array.from({ length: Math.max(...boxes.map(box => box[0] + 1), 1) }, () => MIN_BOX_WIDTH + BOX_GAP);
  boxes.forEach(([offset], index) => {
    if (offset >= 0) needed[offset] = Math.max(needed[offset], boxWidth(recordOf(scene, index)) + BOX_GAP);
  });
  const spare = Math.max(0, area.w - sum(needed)) / needed.length;
  const pitches = needed.map(pitch => Math.min(pitch + spare, Math.max(USUAL_BOX_WIDTH, ...needed) + BOX_GAP));
  const end = Math.max(0, ...picture.replicas.flatMap(replica => replica.boxes.map(index => boxes[index][0] + 1)));
  /** @param {number} from @param {number} to */
  const distance = (from, to) => (from ? EARLIER_WIDTH : 0) + sum(pitches.slice(from, to));
  const first = pitches.findIndex((_, offset) => distance(offset, end) <= area.w + BOX_GAP);
  /** @param {number} offset */
  const xOf = offset => area.x + (offset < first ? 0 : Math.min(area.w, distance(first, offset)));
  return { first, pitches, xOf };
}

/** @param {Scene} scene @param {number} lane @param {ReplicaFrame} replica @param {number} offset */
function styleInLog(scene, lane, replica, offset) {
  // Only the card of a single partition has a text that explains these colours.
  const fromEnd = scene.plan.lanes.length === 1 && offset < replica.end ? replica.end - offset : Infinity;
  if (fromEnd <= (replica.diverged || 0)) return "red";
  if (fromEnd <= scene.unreplicated(lane, replica)) return "warning";
  return actsAsLeader(replica) ? "leader" : "copy";
}

/** @param {Scene} scene @param {Pen} pen @param {Area} area @param {number} lane @param {ReplicaFrame} replica */
export function drawRecordLog(scene, pen, area, lane, replica) {
  const y = area.y + OFFSET_HEIGHT;
  pen.rect({ ...area, y, h: BOX_HEIGHT }, 4, "track", { "data-log": `${lane} ${replica.broker}` });
  const picture = pictureOf(scene, lane);
  if (!picture) return;
  const { first, pitches, xOf } = offsetAxis(scene, picture, area);
  const stored = picture.replicas.find(({ broker }) => `broker ${broker}` === replica.broker)?.boxes || [];
  const records = stored.map(index => recordOf(scene, index)).filter(({ box }) => box[0] >= first);
  for (const record of records) {
    const [offset] = record.box;
    const w = pitches[offset] - BOX_GAP;
    drawRecord(pen, { x: xOf(offset), y, w }, record, styleInLog(scene, lane, replica, offset));
    if (!scene.plan.knows("offset")) continue;
    drawLine(pen, { x: xOf(offset), y: y - 7, w }, [{ text: String(offset), size: 13, colour: "soft" }], true);
    if (!scene.plan.isLow) scene.symbols.add("offsets");
  }
  const earlier = stored.length - records.length;
  const gap = { x: area.x, y: y + BOX_HEIGHT / 2, w: xOf(Math.max(first, replica.start || 0)) - area.x - BOX_GAP };
  const deleted = records.every(({ box }) => box[0] >= (replica.start || 0)) && replica.start ? "deleted" : "";
  drawLine(pen, gap, [{ text: earlier ? `${earlier} earlier` : deleted, size: 13, colour: "soft" }], true);
  if (replica.broker !== markedBroker(scene, lane)) return;
  const pointers = pointersOf(scene, lane);
  const lineY = (/** @type {number} */ line) => y + BOX_HEIGHT + 9 + line * POINTER_HEIGHT;
  pointers.forEach(({ label, offset, mark }, i) => {
    const tip = { x: xOf(offset) - BOX_GAP / 2, y: lineY(i) };
    if (mark) drawOffsetMark(pen, mark, tip, 6);
    else pen.path(`M${tip.x} ${tip.y - 5}l5 9h-10z`, "none", 0, { fill: "ink" });
    const short = mark && picture.groups.length === 1 ? `${mark} ${offset}` : undefined;
    drawPointerLabel(pen, area, tip, [{ text: `${label} ${offset}`, short, size: 13 }]);
  });
  drawLine(pen, { ...area, y: lineY(pointers.length) }, [missingOwner(scene, lane)]);
}

/**
 * The records of a producer that are not in a leader's log.
 * @param {Scene} scene @param {string} producer @param {number} width
 */
export function recordsAtProducer(scene, producer, width) {
  const own = scene.pictures.flatMap(picture => picture.outside).filter(([name]) => name === producer);
  return OUTSIDE.map(([state, title, colour]) => ({
    title, colour, width, records: own.filter(entry => entry[1] === state).map(entry => recordOf(scene, entry[2])),
  }));
}

/** @param {RecordList} list @param {number} earlier The number of records that are not drawn. @returns {Spans} */
const titleOf = ({ title, colour }, earlier) => [
  { text: title, short: title.replace(/, in this order|acknowledged, /, ""), size: 14, colour },
  earlier && { text: `+${earlier} earlier`, short: `+${earlier}`, size: 13, colour: "soft", right: true },
];

/** @param {RecordList[]} lists */
export const recordListsWidth = lists => Math.max(0, ...lists.filter(list => list.records.length)
  .flatMap(list => [leastWidth([titleOf(list, list.records.length)]), ...list.records.map(boxWidth)]));

/** @param {RecordList} list */
const linesOf = ({ records, width, lines = MAX_LIST_LINES }) =>
  wrap(records, record => boxWidth(record) + BOX_GAP, width + BOX_GAP).slice(-lines);

/** @param {RecordList[]} lists */
export const recordListsHeight = lists =>
  sum(lists.map(list => list.records.length && TITLE_HEIGHT + linesOf(list).length * (BOX_HEIGHT + BOX_GAP)));

/** @param {Pen} pen @param {Spot} corner @param {RecordList[]} lists */
export function drawRecordLists(pen, corner, lists) {
  let y = corner.y;
  for (const list of lists.filter(({ records }) => records.length)) {
    const lines = linesOf(list);
    const earlier = list.records.length - lines.flat().length;
    drawLine(pen, { x: corner.x, y: y + 9, w: list.width }, titleOf(list, earlier));
    y += TITLE_HEIGHT;
    for (const line of lines) {
      let x = corner.x;
      for (const record of line) {
        drawRecord(pen, { x, y, w: boxWidth(record) }, record, list.colour === "red" ? "red" : "copy");
        x += boxWidth(record) + BOX_GAP;
      }
      y += BOX_HEIGHT + BOX_GAP;
    }
  }
}

/** @param {Element} root */
export const drawnRecords = root => [...root.querySelectorAll("[data-record]")].map(element => {
  const { x, y } = /** @type {SVGRectElement} */ (element.firstElementChild);
  const onLeader = element.getAttribute("data-style") === "leader";
  return { element, onLeader, id: element.getAttribute("data-record"), x: x.baseVal.value, y: y.baseVal.value };
});

/**
 * Moves each new box from the place that had its record before.
 * @param {Element} root @param {ReturnType<typeof drawnRecords>} before
 */
export function animateRecords(root, before) {
  if (!before.length || matchMedia("(prefers-reduced-motion: reduce)").matches) return;
  for (const { element, id, x, y, onLeader } of drawnRecords(root)) {
    const copies = before.filter(old => old.id === id);
    const source = copies.find(old => old.onLeader !== onLeader) || copies[0];
    if (!source || copies.some(old => old.element === element)) continue;
    const transform = [`translate(${source.x - x}px, ${source.y - y}px)`, "none"];
    element.animate({ transform }, { duration: MOVE_MILLISECONDS, easing: "ease-out" });
  }
}
