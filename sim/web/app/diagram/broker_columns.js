// Draws the brokers as columns. Each partition is a horizontal lane with a box at its leader.
import { drawCard, nodeTitle } from "./cards.js";
import { ColumnGrid, HEADER_LINE, brokerDetails, shortestName } from "./column_grid.js";
import { LABEL_GAP, drawColumnLinks } from "./column_links.js";
import { drawOffsetColumn, drawOffsetMarks, markedBroker } from "./group_offsets.js";
import { drawLog } from "./log_bar.js";
import { actsAsLeader } from "./scene.js";
import { countText, drawLine, leastWidth, lineIn, roundedCount } from "./text_line.js";

const BOX_PADDING = 4;

/** @typedef {{scene: Scene, style: {narrow: boolean, labelled: boolean}}} BoxGrid */

/** @param {ColumnGrid} grid @param {NodeArea & {broker: NodeFrame}} column */
function drawBroker({ scene, inset }, column) {
  const { broker, name } = column;
  const pen = drawCard(scene, "broker", broker, column);
  const number = name.split(" ").pop();
  const lines = [[{ text: nodeTitle(name), short: number, size: 16, bold: true }], ...brokerDetails(scene, broker)];
  lines.forEach((line, i) => drawLine(pen, lineIn(column, 15 + i * HEADER_LINE, inset), line, true));
  return pen;
}

/** @param {number} count @param {string} fact @returns {Span | false} */
const countSpan = (count, fact, colour = "warning") =>
  count > 0 && { text: countText(count), short: roundedCount(count), size: 14, colour, bold: true, right: true, fact };

/** @param {Scene} scene @param {number} lane */
const unreadSpan = (scene, lane) => countSpan(scene.unread(lane), `unread ${lane}`);

/** @param {BoxGrid} grid @param {number} lane @param {ReplicaFrame} replica @param {Area} cell @returns {Spans} */
function boxSpans({ scene, style }, lane, replica, cell) {
  const { leader, stale_leader: stale, diverged = 0 } = replica;
  const shared = scene.plan.isShared(lane);
  const label = { size: Math.min(15, cell.h * 0.44), bold: true, fact: `role ${lane}` };
  const name = style.narrow ? "" : style.labelled ? (leader ? "leader" : "old") : scene.plan.diagram.lanes[lane].label;
  const short = scene.plan.hasShortNames && !style.labelled ? shortestName(scene.plan, lane) : undefined;
  const star = leader ? "★" : "☆";
  if (stale) scene.symbols.add("stale leader");
  if (shared) {
    if (leader) scene.symbols.add("leaders");
    return [
      leader && { ...label, text: `★ ${leader}`, short: leader < 10 ? `★${leader}` : String(leader) },
      stale && { ...label, text: `☆${stale}`, colour: "red" },
    ];
  }
  if (!actsAsLeader(replica))
    return [{ ...label, text: name, short }, { text: "no leader", short: "", size: 13, colour: "red", right: true }];
  const shortTitle = style.labelled ? star : short && `${star} ${short}`;
  const title = { ...label, text: `${star} ${name}`.trim(), short: shortTitle };
  const count = !style.labelled && (leader ? unreadSpan(scene, lane) : countSpan(diverged, `diverged ${lane}`, "red"));
  return [
    title,
    count && { ...count, short: leastWidth([[title, count]]) < cell.w - 2 * BOX_PADDING ? count.short : "" },
  ];
}

/** @param {BoxGrid} grid @param {number} lane @param {ReplicaFrame} replica @param {Area} cell */
export function drawBox(grid, lane, replica, cell) {
  const { plan, buttons } = grid.scene;
  const pen = buttons.group(`${lane} ${replica.broker}`, { "data-card": "replica", "data-name": replica.broker });
  if (plan.isShared(lane)) {
    pen.shape.attributes["pointer-events"] = "none";
  } else {
    pen.shape.attributes["data-open"] = lane;
    const { label } = plan.diagram.lanes[lane];
    pen.button({ choose: { lane } }, `Opens partition ${label}. This replica is on ${replica.broker}.`);
  }
  const colour = replica.leader ? "blue" : "red";
  const dashes = actsAsLeader(replica) ? undefined : "4 4";
  pen.rect(cell, 7, `${colour}-tint`, { stroke: colour, "stroke-width": 1.4, "stroke-dasharray": dashes });
  const { narrow, labelled } = grid.style;
  drawLine(pen, lineIn(cell, cell.h * 0.33, narrow ? 1 : BOX_PADDING), boxSpans(grid, lane, replica, cell), labelled);
  return pen;
}

/**
 * The label is above the lane's arrow, and the details are below it.
 * @param {ColumnGrid} grid @param {number} lane
 */
function drawLaneLabel(grid, lane) {
  const { scene, area, left, right } = grid;
  const { label, fate = "" } = scene.plan.diagram.lanes[lane];
  const place = { x: area.x + LABEL_GAP, y: grid.laneY(lane), w: left - area.x - 2 * LABEL_GAP };
  const unread = unreadSpan(scene, lane);
  const details = !unread ? { text: fate, colour: "soft" }
    : { ...unread, text: scene.lagText(unread.text), short: scene.lagText(unread.short), right: false };
  drawLine(scene.background, { ...place, y: place.y - 13 }, [{ text: label, size: 13, bold: true }]);
  const pen = scene.background.group(`lane ${lane}`, { class: unread ? undefined : "spoiler" });
  drawLine(pen, { ...place, y: place.y + 12 }, [{ ...details, size: 13 }]);
  if (!scene.plan.isShared(lane)) return;
  const band = { x: left - 4, y: grid.cellTop(lane) - 2, w: right - left + 8, h: grid.cellHeight + 4 };
  scene.cards.rect(band, 8, "blue", { "fill-opacity": 0.07, stroke: "pale-blue", "pointer-events": "none" });
}

/** @param {Scene} scene @param {Area} area @param {ClientPorts} ports @returns {NodeArea[][]} */
export function drawColumns(scene, area, ports) {
  const grid = new ColumnGrid(scene, area);
  grid.columns.forEach((column, index) => {
    const card = drawBroker(grid, column);
    for (const lane of scene.plan.lanes) {
      const replica = scene.replica(lane, column.name);
      if (!replica) continue;
      const pen = grid.hasBox(lane, column.name) ? drawBox(grid, lane, replica, grid.cell(lane, index)) : card;
      drawLog(scene, pen, grid.bar(lane, index), lane, replica);
      if (!scene.plan.isShared(lane) && column.name === markedBroker(scene, lane))
        drawOffsetMarks(scene, pen, grid.bar(lane, index), lane);
    }
  });
  if (grid.style.labelled) for (const lane of scene.plan.lanes) drawLaneLabel(grid, lane);
  if (grid.style.offsets)
    drawOffsetColumn(scene, grid.right + 6, lane => grid.laneY(lane), lane => grid.cell(lane, 0).y - grid.bypass);
  if (grid.style.narrow) {
    const place = { x: area.x, y: grid.columns[0].y + 15, w: grid.left - area.x - 12 };
    drawLine(scene.background, place, [{ text: "Brokers", colour: "soft", right: true }]);
  }
  drawColumnLinks(grid, ports);
  return [grid.columns];
}
