// Draws several partitions in the stacked diagram. Each broker is a row, with a tile for each of its replicas.
import { sum } from "../model/state.js";
import { drawBadge } from "./arrows.js";
import { drawBox } from "./broker_columns.js";
import { drawBrokerCard, headerHeight } from "./broker_rows.js";
import { drawOffsetMarks, drawOffsetTable, markedBroker, offsetTableHeight } from "./group_offsets.js";
import { drawLog } from "./log_bar.js";
import { actsAsLeader, isBlocked } from "./scene.js";
import { drawLine, lineIn, textWidth } from "./text_line.js";

const ROW_GAP = 12, INSET = 8, TILE_HEIGHT = 42, TILE_GAP = 6, LABEL_SIZE = 13;
/** The space in a tile for the star and a count, beside the name of the partition. */
const DETAILS_WIDTH = 72;
const BOX_STYLE = { narrow: false, labelled: false };

/**
 * The lanes in which a broker has a replica at some time.
 * @param {Plan} plan @param {string} broker
 */
const lanesOf = (plan, broker) =>
  plan.lanes.filter(lane => plan.most(`replica ${lane} ${broker}`, scene => Boolean(scene.replica(lane, broker))));

/** @param {Plan} plan @param {Stack} stack */
function tilesPerLine(plan, stack) {
  const label = Math.max(0, ...plan.diagram.lanes.map(lane => textWidth(lane.label, LABEL_SIZE)));
  return Math.max(1, Math.floor((stack.cards.w - INSET) / (label + DETAILS_WIDTH)));
}

/** @param {Plan} plan @param {Stack} stack @param {string} broker */
const rowHeight = (plan, stack, broker) => headerHeight(plan, broker) + 2
  + Math.ceil(lanesOf(plan, broker).length / tilesPerLine(plan, stack)) * (TILE_HEIGHT + TILE_GAP);

/** @param {Plan} plan @param {Stack} stack */
export const tilesHeight = (plan, stack) => ROW_GAP + offsetTableHeight(plan)
  + plan.most("tiles", scene => sum(scene.brokers().map(({ name }) => ROW_GAP + rowHeight(plan, stack, name))));

/**
 * A leader has a box. Without a leader, each replica has one that says so.
 * @param {Scene} scene @param {Pen} card @param {number} lane @param {ReplicaFrame} replica @param {Area} tile
 */
function drawTile(scene, card, lane, replica, tile) {
  const { plan, frame } = scene;
  const shared = plan.isShared(lane);
  const hasBox = actsAsLeader(replica) || !shared && !frame.lanes[lane].replicas.some(actsAsLeader);
  const pen = hasBox ? drawBox({ scene, style: BOX_STYLE }, lane, replica, tile) : card;
  if (!hasBox || shared) {
    const label = { text: plan.diagram.lanes[lane].label, size: LABEL_SIZE, colour: "soft", right: shared };
    const place = lineIn(tile, 14, 7);
    const indent = shared ? DETAILS_WIDTH - 20 : 0;
    drawLine(pen, { ...place, x: place.x + indent, w: place.w - indent }, [label]);
  }
  const bar = { x: tile.x + 7, y: tile.y + 27, w: tile.w - 14, h: 10 };
  drawLog(scene, pen, bar, lane, replica);
  if (!shared && replica.broker === markedBroker(scene, lane)) drawOffsetMarks(scene, pen, bar, lane);
  const blocked = scene.fetches(lane).find(link => link.client === replica.broker && isBlocked(link));
  if (!blocked) return;
  drawBadge(scene.badges, { x: bar.x + bar.w - 3, y: bar.y + bar.h / 2 }, blocked.state, 7);
  scene.symbols.add(blocked.state);
}

/** @param {Scene} scene @param {Stack} stack @param {Area} area @returns {NodeArea[][]} */
export function drawTiles(scene, stack, area) {
  const { plan } = scene;
  const perLine = tilesPerLine(plan, stack);
  const pitch = (stack.cards.w - 2 * INSET + TILE_GAP) / perLine;
  drawOffsetTable(scene, { ...stack.cards, y: area.y + area.h - ROW_GAP - offsetTableHeight(plan) });
  let y = area.y;
  return scene.brokers().map(broker => {
    const { name } = broker;
    const row = { ...stack.cards, name, y: y + ROW_GAP, h: rowHeight(plan, stack, name) };
    const header = headerHeight(plan, name);
    const card = drawBrokerCard(scene, broker, row, header);
    lanesOf(plan, name).forEach((lane, i) => {
      const replica = scene.replica(lane, name);
      const top = row.y + header + Math.floor(i / perLine) * (TILE_HEIGHT + TILE_GAP);
      const tile = { x: row.x + INSET + i % perLine * pitch, y: top, w: pitch - TILE_GAP, h: TILE_HEIGHT };
      if (replica) drawTile(scene, card, lane, replica, tile);
    });
    y = row.y + row.h;
    return [row];
  });
}
