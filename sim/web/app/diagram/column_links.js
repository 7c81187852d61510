// Routes the links of the view with columns. The clients of a replica share one arrow inside the cluster.
import { bend, byReplica, drawBadge, drawLinks, drawToConsumer, onBend } from "./arrows.js";
import { isBlocked } from "./scene.js";

/** @typedef {import("./column_grid.js").ColumnGrid} Grid */

const TRUNK_START = 10, TRUNKS_WIDTH = 30, PRODUCER_TRUNK_PITCH = 12, CORNER = 12, MAX_CROSSINGS = 6;
/** The space on each side of a lane's label. A link bends only behind the label, which can fill its whole place. */
export const LABEL_GAP = 8;
/** With less space between the lanes, a follower's link is drawn only if it has a problem. */
const MIN_FETCH_PITCH = 62;
const weight = "light";

/**
 * Where a client's link meets its replica, and the height at which it crosses the other columns. It passes above the
 * lane if another box or arrow is in its way. A link without a drawn broker ends at the edge of the columns.
 * @param {Grid} grid @param {Link} link
 */
function approach(grid, { kind, lane, broker }) {
  const index = grid.indexOf(broker);
  const y = grid.laneY(lane);
  const fromLeft = kind === "produce";
  if (index < 0) return { x: fromLeft ? grid.left - 4 : grid.right + 4, y, level: y };
  const cell = grid.cell(lane, index);
  const targets = grid.scene.links.filter(link => link.kind === kind && link.lane === lane).map(link => link.broker);
  const passed = fromLeft ? grid.columns.slice(0, index) : grid.columns.slice(index + 1);
  // The first column begins directly behind the label, so a detour to it would run through the label.
  const followsLabel = fromLeft && index === 0 && grid.style.labelled;
  const obstructed = (targets.includes("") && !followsLabel)
    || passed.some(({ name }) => grid.hasBox(lane, name) || targets.includes(name));
  return { x: fromLeft ? cell.x : cell.x + cell.w, y, level: obstructed ? cell.y - grid.bypass : y };
}

/**
 * The height of a link at the edge of the cluster. A producer's link stays on its lane until it has passed the label.
 * @param {Grid} grid @param {Link} link
 */
const edgeLevel = (grid, link) =>
  link.kind === "produce" && grid.style.labelled ? grid.laneY(link.lane) : approach(grid, link).level;

/**
 * The number of links that share their lane with another producer. Their curves would cross.
 * @param {Scene} scene
 */
function crossings(scene) {
  const links = scene.links.filter(link => link.kind === "produce");
  return links.filter(link => links.some(other => other.lane === link.lane && other.client !== link.client)).length;
}

/**
 * Draws one arrow for each producer, and returns the x at which the lanes start.
 * @param {Grid} grid @param {LinkPort[]} ports
 */
function drawProducerBundles(grid, ports) {
  const { producers } = grid.scene.frame;
  const start = grid.area.x - producers.length * PRODUCER_TRUNK_PITCH;
  producers.forEach(({ name }, i) => {
    const own = ports.filter(port => port.link.client === name);
    if (!own.length) return;
    const bundle = { x: own[0].x, y: (own[0].y + own[own.length - 1].y) / 2, links: own.map(port => port.link) };
    drawBundle(grid, bundle, start + i * PRODUCER_TRUNK_PITCH);
  });
  return start;
}

/** @param {Grid} grid @param {LinkPort[]} ports */
function drawProduceLinks(grid, ports) {
  const { scene, area } = grid;
  const bundled = scene.plan.most("crossings", crossings) > MAX_CROSSINGS;
  const start = bundled ? drawProducerBundles(grid, ports) : area.x;
  for (const port of bundled ? [] : ports) {
    const entry = { x: area.x, y: edgeLevel(grid, port.link) };
    const d = `M${port.x} ${port.y}${bend(port, entry)}`;
    drawLinks(scene, [port.link], { d, badge: onBend(port, entry, 0.7), weight });
  }
  for (const links of byReplica(ports.map(port => port.link))) {
    const { x, y, level } = approach(grid, links[0]);
    const turn = { x: x - 3 * grid.inset - 8, y: level };
    const afterLabel = { x: grid.left - LABEL_GAP, y: edgeLevel(grid, links[0]) };
    const rise = afterLabel.y === level ? "" : `H${afterLabel.x}${bend(afterLabel, { x: grid.left, y: level })}`;
    const d = `M${start} ${afterLabel.y}${rise}H${Math.max(area.x, turn.x)}${bend(turn, { x: x - 10, y })}h8`;
    drawLinks(scene, links, { d, head: { x: x - 2, y }, weight }, !bundled);
  }
}

/**
 * One vertical line collects the lanes of a producer or group.
 * @param {Grid} grid @param {LinkBundle} bundle @param {number} x
 */
function drawBundle(grid, bundle, x) {
  const { scene } = grid;
  const levels = bundle.links.map(link => edgeLevel(grid, link));
  const { y } = bundle;
  const toGroup = bundle.x > x;
  const side = toGroup ? CORNER : -CORNER;
  const branches = [Math.max(...levels), Math.min(...levels)].filter((level, i) => i ? level < y : level >= y);
  const d = branches.map(level => {
    const corner = Math.max(-CORNER, Math.min(CORNER, level - y));
    return toGroup ? `M${x} ${level}V${y + corner}Q${x} ${y} ${x + side} ${y}H${bundle.x - 2}`
      : `M${bundle.x} ${y}H${x + side}Q${x} ${y} ${x} ${y + corner}V${level}`;
  }).join("");
  const head = toGroup ? { x: bundle.x - 2, y } : undefined;
  drawLinks(scene, bundle.links, { d, head, badge: { x: bundle.x - 1.6 * side, y }, weight });
  bundle.links.forEach((link, i) => {
    const junction = { x, y: levels[i] };
    if (isBlocked(link)) {
      drawBadge(scene.badges, junction, link.state, 7);
      scene.symbols.add(link.state);
    } else {
      scene.badges.circle(junction, 4, "card", { stroke: "mid-blue", "stroke-width": 2 });
    }
  });
}

/** @param {Grid} grid @param {ClientPorts} ports */
function drawConsumeLinks(grid, { members, bundles }) {
  const { scene, area } = grid;
  const trunkX = (/** @type {number} */ i) => area.x + area.w + TRUNK_START + i * TRUNKS_WIDTH / bundles.length;
  const turn = bundles.length ? trunkX(bundles.length - 1) : area.x + area.w;
  for (const links of byReplica([...members.map(port => port.link), ...bundles.flatMap(bundle => bundle.links)])) {
    const { x, y, level } = approach(grid, links[0]);
    const trunks = links.map(link => bundles.findIndex(bundle => bundle.links.includes(link)));
    const end = trunks.includes(-1) ? turn : trunkX(Math.max(...trunks));
    const d = `M${x} ${y}${bend({ x, y }, { x: Math.min(end, x + 2 * grid.inset + 4), y: level })}H${end}`;
    drawLinks(scene, links, { d, weight }, true);
  }
  for (const port of members)
    drawToConsumer(scene, [port.link], { x: turn, y: approach(grid, port.link).level }, turn, port, weight);
  bundles.forEach((bundle, i) => bundle.links.length && drawBundle(grid, bundle, trunkX(i)));
}

/** @param {Grid} grid @param {Link} link */
function drawFetch(grid, link) {
  const { scene } = grid;
  const [from, to] = [link.broker, link.client].map(name => grid.indexOf(name));
  if (to < 0) return;
  const bar = grid.bar(link.lane, to);
  const y = bar.y + bar.h / 2;
  if (from < 0 || grid.style.narrow || scene.plan.isShared(link.lane)) {
    if (!isBlocked(link)) return;
    drawBadge(scene.badges, { x: bar.x + bar.w - 3, y: y + 3 }, link.state, 6);
    scene.symbols.add(link.state);
    return;
  }
  if (grid.pitch < MIN_FETCH_PITCH && !isBlocked(link) && link.state !== "slow") return;
  const sign = Math.sign(to - from);
  const cell = grid.cell(link.lane, from);
  const start = { x: sign > 0 ? cell.x + cell.w : cell.x, y };
  const head = { x: sign > 0 ? bar.x - 3 : bar.x + bar.w + 3, y, angle: sign > 0 ? 0 : 180 };
  const below = { x: head.x - sign * 28, y: cell.y + cell.h + 2 };
  const detour = Math.abs(to - from) === 1 ? ""
    : `${bend(start, { x: start.x + sign * 24, y: below.y })}H${below.x}${bend(below, { x: head.x - sign * 8, y })}`;
  const badge = { x: head.x - sign * 14, y: y + 1 };
  drawLinks(scene, [link], { d: `M${start.x} ${y}${detour}H${head.x}`, head, badge, weight: "thin" });
}

/** @param {Grid} grid @param {ClientPorts} ports */
export function drawColumnLinks(grid, ports) {
  drawProduceLinks(grid, ports.producers);
  for (const link of grid.scene.links) if (link.kind === "replicate") drawFetch(grid, link);
  drawConsumeLinks(grid, ports);
}
