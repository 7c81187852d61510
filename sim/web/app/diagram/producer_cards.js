// Draws the producers, to the left of the cluster or above it.
import { sum } from "../model/state.js";
import { drawCard, portsOf, stateSpan } from "./cards.js";
import { drawRecordLists, recordListsHeight, recordListsWidth, recordsAtProducer } from "./named_records.js";
import { countText, drawLine, leastWidth, lineIn, textWidth } from "./text_line.js";

const HEADING_HEIGHT = 22, NAME_HEIGHT = 30, LINE_HEIGHT = 19, PADDING = 6, MARGIN = 8;
const MIN_GAP = 6, MAX_GAP = 22, COUNT_SIZE = 14, PORT_PITCH = 14;
/** A longer error does not fit on a card. The notes have all errors. */
const MAX_ERROR_LENGTH = 24;

/** @param {Link[]} links @returns {Span | undefined} */
export function rejectionSpan(links) {
  const link = links.find(({ state }) => state === "rejected");
  const text = link?.error && link.error.length <= MAX_ERROR_LENGTH ? link.error : "requests rejected";
  return link && { text, short: "rejected", size: 14, colour: "red", bold: true };
}

/** @param {Scene} scene @param {ProducerFrame} producer @returns {(Span & {count?: number})[]} */
function linesOf(scene, producer) {
  const { sent, acked, lost, failed, waiting = 0, transaction, pipeline } = producer;
  const links = scene.linksOf("produce", producer.name, scene.frame.links);
  const problems = [
    lost && { count: lost, text: "of them lost", colour: "red", fact: "lost" },
    failed && { count: failed, text: "failed", colour: "red", fact: "failed" },
    scene.isBacklog(waiting, links) && { count: waiting, text: "waiting", colour: "in-producer", fact: "waiting" },
  ];
  const mark = scene.frame.t > scene.plan.estimatesFrom ? " (estimate)" : "";
  return [
    !problems.some(Boolean) && { count: sent, text: `produced${mark}`, fact: "sent" },
    { count: acked, text: (producer.acks === "0" ? "counted as sent" : "acknowledged") + mark, fact: "acked" },
    ...problems,
    rejectionSpan(links) || scene.usesOldLeader(links.filter(link => link.state !== "idle"))
      && { text: "sends to the old leader", short: "uses old leader", size: 14, colour: "red", bold: true },
    transaction && { text: transaction, size: 14, colour: "blue", bold: true },
    pipeline && { text: `output of group ${pipeline}`, short: `output of ${pipeline}`, size: 14, colour: "soft" },
  ].flatMap(line => line ? [line] : []);
}

/** @param {Scene} scene @param {ProducerFrame} producer @returns {Spans} */
function titleOf(scene, producer) {
  const acks = scene.plan.knows("acks") && producer.acks
    && { text: `acks=${producer.acks}`, pill: "panel", right: true };
  return [{ text: producer.name, size: 17, bold: true }, stateSpan(producer, true) || acks];
}

/** @param {{count?: number}[]} lines */
const countsWidth = lines =>
  Math.max(...lines.map(line => textWidth(countText(line.count || 0), COUNT_SIZE, true))) + 1;

/** @param {Plan} plan */
export const producersWidth = plan => 2 * MARGIN + plan.most("producers width", scene =>
  Math.max(0, ...scene.frame.producers.flatMap(producer => {
    const lines = linesOf(scene, producer);
    return [
      leastWidth([titleOf(scene, producer)]), recordListsWidth(recordsAtProducer(scene, producer.name, 0)),
      ...lines.map(line => leastWidth([[line]]) + (line.count === undefined ? 0 : countsWidth(lines) + PADDING)),
    ];
  })));

/** @param {Scene} scene @param {ProducerFrame} producer */
const listsOf = (scene, producer) =>
  recordsAtProducer(scene, producer.name, scene.plan.places.producers.w - 2 * MARGIN);

/** @param {Scene} scene @param {ProducerFrame} producer */
const cardHeight = (scene, producer) => NAME_HEIGHT + linesOf(scene, producer).length * LINE_HEIGHT
  + recordListsHeight(listsOf(scene, producer)) + PADDING;

/**
 * The space for each card, which is enough for all frames.
 * @param {Plan} plan
 */
function cardHeights(plan) {
  return plan.producers.map(name => plan.most(`producer ${name}`, scene =>
    sum(scene.frame.producers.filter(other => other.name === name).map(producer => cardHeight(scene, producer)))));
}

/** @param {Plan} plan */
export const producersHeight = plan => HEADING_HEIGHT + sum(cardHeights(plan).map(h => h + MIN_GAP)) - MIN_GAP;

/** @param {Scene} scene @param {ProducerFrame} producer @param {Area} area */
function drawProducer(scene, producer, area) {
  const lines = linesOf(scene, producer);
  const pen = drawCard(scene, "producer", producer, area);
  drawLine(pen, lineIn(area, 17), titleOf(scene, producer));
  const column = countsWidth(lines);
  lines.forEach((line, i) => {
    const place = lineIn(area, NAME_HEIGHT + (i + 0.5) * LINE_HEIGHT);
    if (line.count === undefined) {
      drawLine(pen, place, [line]);
      return;
    }
    const count = { ...line, text: countText(line.count), size: COUNT_SIZE, bold: true, right: true };
    const rest = { x: place.x + column + PADDING, y: place.y, w: place.w - column - PADDING };
    drawLine(pen, { ...place, w: column }, [count]);
    drawLine(pen, rest, [{ text: line.text, colour: line.colour || "soft" }]);
  });
  drawRecordLists(pen, lineIn(area, NAME_HEIGHT + lines.length * LINE_HEIGHT), listsOf(scene, producer));
}

/** @param {Scene} scene @param {{y: number, h: number}} cluster the space of the cards @returns {LinkPort[]} */
export function drawProducers(scene, cluster) {
  const { x, w } = scene.plan.places.producers;
  const { producers } = scene.frame;
  if (!producers.length) return [];
  const heights = cardHeights(scene.plan);
  const spare = cluster.h - HEADING_HEIGHT - sum(heights);
  const gap = Math.min(MAX_GAP, spare / Math.max(1, heights.length - 1));
  const top = cluster.y + HEADING_HEIGHT + (spare - gap * (heights.length - 1)) / 2;
  const text = sum(producers.map(producer => producer.count || 1)) > 1 ? "Producers" : "Producer";
  drawLine(scene.background, { x: x + 2, y: top - 12, w }, [{ text, colour: "soft" }]);
  return producers.flatMap(producer => {
    const y = top + sum(heights.slice(0, scene.plan.producers.indexOf(producer.name)).map(h => h + gap));
    const area = { x, y, w, h: cardHeight(scene, producer) };
    drawProducer(scene, producer, area);
    const edge = { ...area, h: NAME_HEIGHT + 2 * LINE_HEIGHT + PADDING };
    return portsOf(scene.linksOf("produce", producer.name), x + w, edge, PORT_PITCH);
  });
}
