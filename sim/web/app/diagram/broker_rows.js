// Draws the brokers as rows, so that the logs of a partition have a common offset axis.
import { sum } from "../model/state.js";
import { bend, byReplica, drawLinks, drawToConsumer, onBend } from "./arrows.js";
import { drawCard, isDown, nodeTitle, stateSpan } from "./cards.js";
import { roleSpan } from "./control_plane.js";
import { POINTER_HEIGHT, drawOffsetPointers, hasOffsets, markedBroker } from "./group_offsets.js";
import { drawLog, drawLogMarks } from "./log_bar.js";
import { drawRecordLog, recordLogHeight } from "./named_records.js";
import { sideSpan } from "./network_sides.js";
import { countText, drawLine, lineIn, textWidth } from "./text_line.js";

const PADDING = 8, FETCH_MARGIN = 40, HEADER_HEIGHT = 28, FOOTER_HEIGHT = 24;
const MIN_LABEL_WIDTH = 104, MAX_LABEL_WIDTH = 170;
const MIN_LOG_HEIGHT = 22, MAX_LOG_GROWTH = 34, MIN_GAP = 6, MAX_GAP = 36, PORT_PITCH = 24;
/** A smaller gap between two cards has no space for an arrow. */
const MIN_ARROW_GAP = 20;
/** The height of a further line of text, and the part of the cluster's width that its lines cannot use. */
const LINE_HEIGHT = 22, HEADER_INDENT = 3 * PADDING + FETCH_MARGIN, FOOTER_INDENT = 2 * PADDING + 4;
/** A follower that works has no text. */
const FETCH_TEXTS = {
  flow: "", idle: "", slow: "fetches slowly", waits: "waits for a response", rejected: "is rejected",
  broken: "cannot fetch",
};

/** @typedef {NodeArea & {broker: NodeFrame, logs: (Area & {lane: number})[]}} BrokerRow */

/**
 * The space below a bar for the offsets of the main group.
 * @param {Scene} scene @param {number} lane @param {string} broker
 */
const offsetsHeight = (scene, lane, broker) =>
  hasOffsets(scene.plan, lane) && broker === markedBroker(scene, lane) ? 2 * POINTER_HEIGHT + 4 : 0;

/**
 * The logs that a broker has at some time, with their least heights.
 * @param {Scene} scene @param {string} broker
 */
function logsOf(scene, broker) {
  const { plan } = scene;
  const label = plan.stack && plan.lanes.length > 1 ? LINE_HEIGHT : 0;
  const heightOf = (/** @type {number} */ lane) =>
    plan.pictures ? label + recordLogHeight(scene, lane, broker) : MIN_LOG_HEIGHT + offsetsHeight(scene, lane, broker);
  return plan.lanes
    .filter(lane => plan.most(`replica ${lane} ${broker}`, other => Boolean(other.replica(lane, broker))))
    .map(lane => ({ lane, h: heightOf(lane) }));
}

/** @param {Plan} plan @param {string} broker @returns {number} */
export const headerHeight = (plan, broker) => HEADER_HEIGHT + LINE_HEIGHT * plan.most(`header ${broker}`, scene =>
  sum(scene.frame.brokers.filter(node => node.name === broker).map(node => headerOf(scene, node).length - 1)));

/** @param {Plan} plan */
const footerHeight = plan => FOOTER_HEIGHT
  + LINE_HEIGHT * plan.most("footer", scene => plan.lanes.length === 1 && footerOf(scene, plan.lanes[0]).length - 1);

/** @param {Scene} scene */
const neededHeight = scene => footerHeight(scene.plan) + sum(scene.brokers()
  .map(({ name }) => MIN_GAP + headerHeight(scene.plan, name) + sum(logsOf(scene, name).map(log => log.h))));

/** @param {Plan} plan */
export const rowsHeight = plan => plan.most("rows", neededHeight);

/** @param {Scene} scene @param {Area} area @returns {BrokerRow[]} */
function layOut(scene, area) {
  const { plan } = scene;
  const count = plan.most("brokers", other => other.brokers().length);
  const spare = (area.h - rowsHeight(plan)) / count;
  const gap = Math.min(MAX_GAP, MIN_GAP + (plan.pictures ? spare : spare / 2));
  const growth = Math.min(plan.pictures ? 10 : MAX_LOG_GROWTH, spare - gap + MIN_GAP);
  const replicated = plan.most("replicated", ({ frame }) => frame.lanes.some(lane => lane.replicas.length > 1));
  const x = area.x + PADDING;
  const w = area.w - PADDING - (replicated ? FETCH_MARGIN : PADDING);
  let y = area.y + (spare - gap + MIN_GAP - growth) * count / 2;
  return scene.brokers().map(broker => {
    const top = y + gap;
    y = top + headerHeight(plan, broker.name) + growth / 3;
    const logs = logsOf(scene, broker.name).map(({ lane, h }, i) => {
      const log = { lane, x: x + PADDING, y, w: w - 2 * PADDING, h: h + (i ? 0 : growth * 2 / 3) };
      y += log.h;
      return log;
    });
    return { name: broker.name, broker, logs, x, y: top, w, h: y - top };
  });
}

/** @param {Scene} scene @param {number} lane @param {NodeFrame} broker @returns {Span | false} */
function replicaRole(scene, lane, broker) {
  const replica = scene.replica(lane, broker.name);
  const { knows } = scene.plan;
  const plain = { colour: "soft", fact: `role ${lane}` };
  if (!knows("leader")) return false;
  if (!replica) return { ...plain, text: "no replica" };
  if (replica.leader) return { ...plain, text: "★ leader", pill: "blue", colour: "card" };
  if (replica.stale_leader) return { ...plain, text: "☆ thinks it leads", pill: "card", outline: "red", colour: "red" };
  if (replica.offline) return { ...plain, text: "offline replica", colour: "red" };
  if (!knows("in-sync replicas")) return { ...plain, text: "follower" };
  const role = scene.frame.lanes[lane].leaderless ? "replica" : "follower";
  if (!replica.in_sync) return { ...plain, text: `${role}, out of sync`, short: "out of sync", colour: "warning" };
  const stalled = isDown(broker)
    || scene.fetches(lane).some(link => link.client === broker.name && link.state === "broken");
  if (stalled) return { ...plain, text: `${role}, still listed as in sync`, short: "still in the ISR" };
  return { ...plain, text: `${role}, in sync`, short: "in sync" };
}

/** @param {Scene} scene @param {number} lane @param {string} broker @returns {Span | false} */
function tailSpan(scene, lane, broker) {
  const replica = scene.replica(lane, broker);
  const style = { size: 16, bold: true, right: true };
  if (!replica) return false;
  if (replica.diverged) {
    const text = `${countText(replica.diverged)} not on the leader`;
    return { ...style, text, short: countText(replica.diverged), colour: "red", fact: `diverged ${lane}` };
  }
  const count = scene.unreplicated(lane, replica);
  return count > 0 && { ...style, text: `${countText(count)} only here`, colour: "warning", fact: `only_here ${lane}` };
}

/** @param {Plan} plan @param {number} lane */
function laneLabel(plan, lane) {
  const { label } = plan.diagram.lanes[lane];
  return plan.knows("partition") ? label : `topic ${label.replace(/-\d+$/, "")}`;
}

/** @param {Scene} scene @param {Pen} pen @param {NodeFrame} broker @param {Area & {lane: number}} log */
function drawReplica(scene, pen, broker, log) {
  const { plan } = scene;
  const { lane, x, y } = log;
  const replica = scene.replica(lane, broker.name);
  if (!replica) return;
  if (plan.lanes.length > 1 && plan.stack) {
    const label = { text: laneLabel(plan, lane), bold: true };
    drawLine(pen, lineIn(log, LINE_HEIGHT / 2, 0), [label, replicaRole(scene, lane, broker)]);
    drawRecordLog(scene, pen, { ...log, y: y + LINE_HEIGHT }, lane, replica);
  } else if (plan.lanes.length > 1) {
    const widths = plan.lanes.map(other => textWidth(laneLabel(plan, other), 14, true));
    const w = Math.min(MAX_LABEL_WIDTH, Math.max(MIN_LABEL_WIDTH, ...widths));
    const role = replicaRole(scene, lane, broker);
    drawLine(pen, { x, y: y + (role ? 14 : 29), w }, [{ text: laneLabel(plan, lane), bold: true }]);
    drawLine(pen, { x, y: y + 35, w }, [role && { ...role, size: 13 }]);
    drawRecordLog(scene, pen, { ...log, x: x + w + PADDING, w: log.w - w - PADDING }, lane, replica);
  } else if (plan.pictures) {
    drawRecordLog(scene, pen, log, lane, replica);
  } else {
    const countWidth = textWidth(countText(plan.logScale()), 14) + 1;
    const below = offsetsHeight(scene, lane, broker.name);
    const bar = { x, y, w: log.w - countWidth - 10, h: (log.h - below) * 0.8 - 6 };
    const end = { text: countText(replica.end), size: 14, right: true, fact: `end ${lane}` };
    drawLog(scene, pen, bar, lane, replica);
    drawLogMarks(scene, pen, bar, lane, replica);
    if (below) drawOffsetPointers(scene, pen, bar, lane, log.w);
    drawLine(pen, { x: x + log.w - countWidth, y: y + bar.h / 2, w: countWidth }, [end]);
  }
}

/** @param {Scene} scene @param {NodeFrame} broker */
function headerOf(scene, broker) {
  const { plan } = scene;
  const single = plan.inRows && plan.lanes.length === 1;
  return plan.linesOf([
    { text: nodeTitle(broker.name), size: 17, bold: true },
    broker.rack && { text: `rack ${broker.rack}`, short: broker.rack, pill: "panel" },
    single && replicaRole(scene, plan.lanes[0], broker),
    stateSpan(broker), roleSpan(scene, broker), sideSpan(scene, broker.name),
    single && tailSpan(scene, plan.lanes[0], broker.name),
  ], HEADER_INDENT);
}

/**
 * Draws the card of a broker with its header, and returns the pen for its logs.
 * @param {Scene} scene @param {NodeFrame} broker @param {Area} area @param {number} header its height
 */
export function drawBrokerCard(scene, broker, area, header) {
  const pen = drawCard(scene, "broker", broker, area);
  const first = (header - headerHeight(scene.plan, broker.name) + HEADER_HEIGHT) / 2 + 1;
  headerOf(scene, broker).forEach((line, i) => drawLine(pen, lineIn(area, first + i * LINE_HEIGHT, PADDING), line));
  return pen;
}

/** @param {Scene} scene @param {BrokerRow} row */
function drawBroker(scene, row) {
  const { broker, logs } = row;
  const pen = drawBrokerCard(scene, broker, row, logs.length ? logs[0].y - row.y : row.h);
  for (const log of logs) drawReplica(scene, pen, broker, log);
}

/**
 * The part of a card where the links of a lane end.
 * @param {BrokerRow} row @param {number} lane @returns {Area}
 */
const edgeOf = (row, lane) => row.logs.length > 1 && row.logs.find(log => log.lane === lane) || row;

/** @param {Scene} scene @param {Link} link @param {BrokerRow} from @param {BrokerRow} to @param {number} gap */
function drawDirectFetch(scene, link, from, to, gap) {
  const sign = Math.sign(to.y - from.y);
  const indent = scene.plan.stack ? 50 : from.w / 2;
  const x = from.x + indent - (sign > 0 ? 0 : 30);
  const y = sign > 0 ? from.y + from.h : from.y;
  const head = { x, y: y + sign * (gap - 2), angle: sign * 90 };
  drawLinks(scene, [link], { d: `M${x} ${y}V${head.y}`, head, badge: { x, y: y + sign * gap / 3 }, vertical: true });
  const mutual = scene.linksOf("replicate", link.broker).some(other => other.broker === link.client);
  const short = FETCH_TEXTS[link.state];
  if (!short || mutual || scene.sideOf(from.name) !== scene.sideOf(to.name)) return;
  const label = { text: `${link.client} ${short}`, short, colour: link.state === "broken" ? "red" : "soft" };
  drawLine(scene.background, { x: x + 28, y: y + sign * gap / 2, w: from.w - indent - 28 }, [label]);
}

/** @param {Scene} scene @param {BrokerRow[]} rows @param {Link} link @param {number} index */
function drawFetch(scene, rows, link, index) {
  const [from, to] = [link.broker, link.client].map(name => rows.find(row => row.name === name));
  if (!from || !to) return;
  const gap = Math.max(to.y - from.y - from.h, from.y - to.y - to.h);
  if (scene.plan.lanes.length === 1 && gap >= MIN_ARROW_GAP && Math.abs(rows.indexOf(from) - rows.indexOf(to)) === 1) {
    drawDirectFetch(scene, link, from, to, gap);
    return;
  }
  const sign = Math.sign(to.y - from.y);
  const [source, target] = [from, to].map(row => edgeOf(row, link.lane));
  const x = from.x + from.w;
  const outer = x + 20 + index % 3 * 5;
  const head = { x: x + 2, y: target.y + target.h * (0.5 - sign * 0.15), angle: 180 };
  const d = `M${x} ${source.y + source.h * (0.5 + sign * 0.3)}H${outer - 10}q10 0 10 ${sign * 10}`
    + `V${head.y - sign * 10}q0 ${sign * 10} -10 ${sign * 10}H${head.x}`;
  drawLinks(scene, [link], { d, head, badge: { x: outer, y: head.y - sign * 20 }, vertical: true });
}

/** @param {Scene} scene @param {BrokerRow} row @param {Area} area @param {ClientPorts} ports */
function drawClientLinks(scene, row, area, ports) {
  /** @template {LinkPort} T @param {T[]} all @param {number} share The part of the edge that the links may use. */
  const ends = (all, share) => all.filter(port => port.link.broker === row.name).map((port, _, own) => {
    const edge = edgeOf(row, port.link.lane);
    const peers = own.filter(other => edgeOf(row, other.link.lane) === edge);
    const pitch = Math.min(PORT_PITCH, share * edge.h / peers.length);
    return { port, y: edge.y + edge.h / 2 + (peers.indexOf(port) - (peers.length - 1) / 2) * pitch };
  });
  for (const { port, y } of ends(ports.producers, 0.9)) {
    const to = { x: area.x, y };
    const head = { x: row.x - 2, y };
    const d = `M${port.x} ${port.y}${bend(port, to)}H${head.x}`;
    drawLinks(scene, [port.link], { d, head, badge: onBend(port, to) });
  }
  const consumers = [
    ...ports.bundles.flatMap(({ x, y, links }) => byReplica(links).map(part => ({ x, y, links: part, link: part[0] }))),
    ...ports.members.map(port => ({ ...port, links: [port.link] })),
  ].sort((a, b) => a.y - b.y);
  for (const { port, y } of ends(consumers, 0.5))
    drawToConsumer(scene, port.links, { x: row.x + row.w, y }, area.x + area.w, port, "bold");
}

/** @param {Scene} scene @param {number} lane */
function footerOf(scene, lane) {
  const { plan } = scene;
  const { replicas, watermark, unstable, leaderless, under_min_isr: underMinIsr } = scene.frame.lanes[lane];
  const start = replicas.find(replica => replica.leader)?.start;
  const plain = { size: 14, colour: "soft" };
  const offset = { size: 13, pill: "card", right: true };
  const marked = !plan.pictures && watermark !== null;
  return plan.linesOf([
    { text: laneLabel(plan, lane), bold: true },
    !replicas.length && { text: "does not exist", ...plain },
    leaderless ? { text: "no leader", pill: "red", colour: "card" }
      : underMinIsr && { text: "below min.insync.replicas", short: "below min ISR", pill: "amber", colour: "on-amber" },
    marked && start && { text: `log start ${countText(start)}`, ...offset, colour: "soft" },
    marked && unstable && { text: `last stable offset ${countText(watermark - unstable)}`, ...offset, colour: "blue" },
    marked && { text: `▲ high watermark ${countText(watermark)}`, fact: `watermark ${lane}`, ...plain, right: true },
  ], FOOTER_INDENT);
}

/** @param {Scene} scene @param {Area} area @param {number} lane */
function drawFooter(scene, area, lane) {
  const first = area.h - footerHeight(scene.plan) + FOOTER_HEIGHT / 2;
  footerOf(scene, lane).forEach((line, i) =>
    drawLine(scene.background, lineIn(area, first + i * LINE_HEIGHT, PADDING + 2), line));
}

/** @param {Scene} scene @param {Area} area @param {ClientPorts} ports @returns {NodeArea[][]} */
export function drawRows(scene, area, ports) {
  const { lanes } = scene.plan;
  const rows = layOut(scene, area);
  for (const row of rows) {
    drawBroker(scene, row);
    if (!scene.plan.stack) drawClientLinks(scene, row, area, ports);
  }
  lanes.flatMap(lane => scene.fetches(lane)).forEach((link, i) => drawFetch(scene, rows, link, i));
  if (lanes.length === 1) drawFooter(scene, area, lanes[0]);
  return rows.map(row => [row]);
}
