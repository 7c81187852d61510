// Draws the log of a replica as a bar over the offsets.
import { actsAsLeader, partitionCount } from "./scene.js";

const MIN_PART_WIDTH = 4, MAX_BOXES = 32;

/** @type {Record<string, {label: string, fill?: string, dashes?: string}>} A part without a fill has a pattern. */
export const LOG_PARTS = {
  leader: { label: "★ leader", fill: "blue" },
  follower: { label: "follower in sync", fill: "pale-blue" },
  lagging: { label: "out of sync", fill: "line", dashes: "3 3" },
  unread: { label: "lag", fill: "amber" },
  unstable: { label: "after the last stable offset" },
  unreplicated: { label: "on one replica only" },
  diverged: { label: "not on the leader" },
  deleted: { label: "deleted" },
  offline: { label: "offline replica" },
};
/** The background, the colour of the lines, and their path. */
const PATTERNS = {
  unstable: ["pale-blue", "blue", "M0 2h8M0 6h8"],
  unreplicated: ["amber", "stripe", "M-2 2l4 -4M0 8l8 -8M6 10l4 -4"],
  diverged: ["red", "red-line", "M0 0l8 8M8 0l-8 8"],
  deleted: ["card", "grey", "M2 2h.1M6 6h.1"],
  offline: ["red-tint", "red", "M2 0v8M6 0v8"],
};

/** @param {Scene} scene */
export function definePatterns(scene) {
  const definitions = scene.background.add("defs", {});
  for (const [name, [background, stroke, d]] of Object.entries(PATTERNS)) {
    const id = `${scene.plan.id}-${name}`;
    const pen = definitions.add("pattern", { id, width: 8, height: 8, patternUnits: "userSpaceOnUse" });
    pen.rect({ x: 0, y: 0, w: 8, h: 8 }, 0, background);
    pen.path(d, stroke, name === "diverged" ? 0.8 : 1.8);
  }
}

/** @param {Scene} scene @param {Pen} pen @param {string} name A key of LOG_PARTS. @param {Area} area */
export function drawLogPart(scene, pen, name, area) {
  const { fill = `url(#${scene.plan.id}-${name})`, dashes } = LOG_PARTS[name];
  pen.rect(area, 2, fill, { "data-part": name, stroke: dashes && "soft", "stroke-dasharray": dashes });
  scene.symbols.add(name);
}

/** @param {Scene} scene @param {Pen} pen @param {Area} area @param {number} lane @param {ReplicaFrame} replica */
export function drawLog(scene, pen, area, lane, replica) {
  const { plan } = scene;
  const { watermark, unstable = 0 } = scene.frame.lanes[lane];
  const { start = 0, end, diverged = 0 } = replica;
  const scale = area.w / plan.logScale() / partitionCount(replica);
  /** @param {string} name @param {number} count @param {number} to */
  const part = (name, count, to) => {
    const w = Math.max(MIN_PART_WIDTH, Math.min(count, to) * scale);
    if (count > 0) drawLogPart(scene, pen, name, { ...area, x: area.x + Math.max(0, to * scale - w), w });
  };
  pen.rect(area, 3, "track", { "data-log": `${lane} ${replica.broker}`, "data-offsets": plan.logScale() });
  const role = actsAsLeader(replica) ? "leader" : replica.out_of_sync ? "lagging" : "follower";
  part("deleted", start, start);
  if (replica.offline && !(replica.leader && plan.isShared(lane))) drawLogPart(scene, pen, "offline", area);
  else part(role, Math.max(end - start, Number(role === "lagging")), end);
  if (replica.leader && !plan.isShared(lane)) {
    part("unread", scene.unreadIn(lane, replica), end);
    if (watermark !== null) part("unstable", unstable, watermark);
  }
  part("unreplicated", scene.unreplicated(lane, replica), end);
  part("diverged", diverged, end);
}

/**
 * The round number of offsets that one box of a log stands for.
 * @param {number} scale
 */
function offsetsPerBox(scale) {
  const power = 10 ** Math.floor(Math.log10(Math.max(1, scale / MAX_BOXES)));
  return [1, 2, 2.5, 5, 10].map(k => Math.floor(k * power)).filter(unit => scale / unit <= MAX_BOXES)[0];
}

/**
 * Divides a bar into boxes, and marks the high watermark on the leader.
 * @param {Scene} scene @param {Pen} pen @param {Area} area @param {number} lane @param {ReplicaFrame} replica
 */
export function drawLogMarks(scene, pen, { x, y, w, h }, lane, replica) {
  const scale = scene.plan.logScale();
  const unit = offsetsPerBox(scale);
  let dividers = "";
  for (let offset = unit; offset < scale; offset += unit) dividers += `M${x + w * offset / scale} ${y}v${h}`;
  pen.path(dividers, "card", 2, { "stroke-linecap": "butt" });
  const { watermark } = scene.frame.lanes[lane];
  if (!replica.leader || watermark === null) return;
  pen.path(`M${x + w * watermark / scale} ${y - 1}v${h + 2}l-4 6h8l-4 -6`, "ink", 2, { fill: "ink" });
}
