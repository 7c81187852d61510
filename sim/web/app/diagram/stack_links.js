// Routes the links of clients in the stacked diagram. They share one vertical trunk, with a branch to each card.
import { drawLinks, styleOf } from "./arrows.js";
import { unique } from "./cards.js";

const BRANCH_PITCH = 24, BADGE_DISTANCE = 11;

/** @typedef {Spot & {links: Link[]}} Branch The point at which links with the same client and style meet a card. */

/** @param {Link[]} links @param {(link: Link) => string} key */
const split = (links, key) => unique(links.map(key)).map(wanted => links.filter(link => key(link) === wanted));

/**
 * Spreads branches over one edge of a card.
 * @param {Link[][]} parts @param {Spot} middle @param {number} length @returns {Branch[]}
 */
function spread(parts, { x, y }, length) {
  const pitch = Math.min(BRANCH_PITCH, length / parts.length);
  return parts.map((links, i) => ({ links, x, y: y + (i - (parts.length - 1) / 2) * pitch }));
}

/** @param {LinkPort[]} ports @param {number} x @returns {Branch[]} */
function clientBranches(ports, x) {
  return split(ports.map(port => port.link), link => link.client).flatMap(links => {
    const levels = ports.filter(port => links.includes(port.link)).map(port => port.y);
    const [top, bottom] = [Math.min(...levels), Math.max(...levels)];
    return spread(split(links, styleOf), { x, y: (top + bottom) / 2 }, 2 * (bottom - top));
  });
}

/**
 * A link without a drawn broker ends at the panel of the cluster.
 * @param {Link[]} links @param {NodeArea[]} brokers @param {Spot} panel @param {(card: Area) => number} edge
 */
function brokerBranches(links, brokers, panel, edge) {
  const parts = (/** @type {Link[]} */ own) => split(own, link => `${link.client} ${styleOf(link)}`);
  const others = links.filter(link => !brokers.some(card => card.name === link.broker));
  return [
    ...spread(split(others, styleOf), panel, 2 * BRANCH_PITCH),
    ...brokers.flatMap(card => spread(parts(links.filter(link => link.broker === card.name)),
      { x: edge(card), y: card.y + card.h / 2 }, 0.8 * card.h)),
  ];
}

/**
 * The records travel down from the sources to the targets. The branch at a broker takes the keyboard focus.
 * @param {Scene} scene @param {number} trunk its x @param {Branch[]} sources @param {Branch[]} targets
 * @param {Branch[]} atBrokers one of these two
 */
function drawTrunk(scene, trunk, sources, targets, atBrokers) {
  const weight = scene.plan.lanes.length > 1 ? "light" : "bold";
  const levels = unique([...sources, ...targets].map(branch => branch.y)).sort((a, b) => a - b);
  levels.slice(1).forEach((bottom, i) => {
    const below = targets.filter(branch => branch.y >= bottom).flatMap(branch => branch.links);
    const passing = sources.filter(branch => branch.y < bottom).flatMap(branch => branch.links)
      .filter(link => below.includes(link));
    if (passing.length) drawLinks(scene, passing, { d: `M${trunk} ${levels[i]}V${bottom}`, weight }, true);
  });
  for (const branch of [...sources, ...targets]) {
    const { x, y, links } = branch;
    const sign = Math.sign(x - trunk);
    const head = { x: x - 2 * sign, y, angle: sign > 0 ? 0 : 180 };
    const route = targets.includes(branch) ? { d: `M${trunk} ${y}H${head.x}`, head } : { d: `M${x} ${y}H${trunk}` };
    const badge = { x: trunk + sign * BADGE_DISTANCE, y };
    drawLinks(scene, links, { ...route, badge, weight }, !atBrokers.includes(branch));
  }
}

/** @param {Scene} scene @param {Stack} stack @param {ClientPorts} ports @param {NodeArea[]} brokers */
export function drawStackLinks(scene, { trunks, cluster, groups, cards }, ports, brokers) {
  const right = (/** @type {Column} */ column) => column.x + column.w;
  const y = (brokers[0]?.y ?? 0) - BRANCH_PITCH / 2;
  const producers = clientBranches(ports.producers, cards.x);
  const consumers = [
    ...clientBranches(ports.members, right(cards)),
    ...ports.bundles.flatMap(bundle =>
      spread(split(bundle.links, styleOf), { x: right(groups), y: bundle.y }, 2 * BRANCH_PITCH)),
  ];
  const linksOf = (/** @type {Branch[]} */ branches) => branches.flatMap(branch => branch.links);
  const inputs = brokerBranches(linksOf(producers), brokers, { x: cluster.x + 8, y }, card => card.x);
  const outputs = brokerBranches(linksOf(consumers), brokers, { x: right(cluster), y }, right);
  drawTrunk(scene, trunks.x, producers, inputs, inputs);
  drawTrunk(scene, right(trunks), outputs, consumers, outputs);
}
