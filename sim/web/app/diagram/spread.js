// The geometry of the diagram on a wide screen. The producers, the cluster and the groups are side by side.
import { sum } from "../model/state.js";
import { columnsWidth } from "./column_grid.js";
import { controlPlaneWidth } from "./control_plane.js";
import { groupsWidth } from "./group_cards.js";
import { MARGIN } from "./plan.js";
import { producersWidth } from "./producer_cards.js";

/** A wider screen scales the diagram up, unless the cluster needs the space. */
const USUAL_WIDTH = 1100;
/** The least and the usual width of each part. Arrows run in the gaps. */
const PRODUCERS = [140, 190], INPUT_GAP = [30, 70], CLUSTER = [390, 560], OUTPUT_GAP = [38, 70], GROUPS = [160, 210];
/** A longer text on a card is cut. */
const MAX_CARD_WIDTH = 240;
/** Further producers and groups need space for their arrows. */
const TRUNK_WIDTH = 12, BUNDLES_WIDTH = 30;

/** @param {Plan} plan @param {number} available in pixels @returns {Places} */
export function spread(plan, available) {
  const places = placesOf(plan, available);
  const topics = new Set(plan.partitions.map(name => name.replace(/-\d+$/, "")));
  plan.hasShortNames = places.width > available && !plan.inRows && topics.size === 1;
  return plan.hasShortNames ? placesOf(plan, available) : places;
}

/** @param {Plan} plan @param {number} available in pixels @returns {Places} */
function placesOf(plan, available) {
  const brokers = plan.inRows ? 0 : columnsWidth(plan);
  /** @param {number[]} widths @param {number} needed */
  const atLeast = (widths, needed) => widths.map(width => Math.max(width, needed));
  const parts = [
    atLeast(PRODUCERS, Math.min(MAX_CARD_WIDTH, producersWidth(plan))),
    INPUT_GAP.map(width => width + (plan.inRows ? 0 : TRUNK_WIDTH * (plan.producers.length - 1))),
    atLeast(CLUSTER, Math.max(brokers, controlPlaneWidth(plan))),
    OUTPUT_GAP.map(width => width + (plan.groups.length > 1 ? BUNDLES_WIDTH : 0)),
    atLeast(GROUPS, Math.min(MAX_CARD_WIDTH, groupsWidth(plan))),
  ];
  if (!plan.producers.length) parts.fill([0, 0], 0, 2);
  if (!plan.groups.length) parts.fill([0, 0], 3);
  const [least, usual] = [0, 1].map(i => sum(parts.map(part => part[i])) + 2 * MARGIN);
  const width = Math.ceil(Math.max(least, Math.min(available, Math.max(USUAL_WIDTH, usual))));
  const share = width < usual ? (width - least) / (usual - least) : 1;
  const widths = parts.map(([from, to]) => from + share * (to - from));
  widths[2] += Math.max(0, width - usual);
  const column = (/** @type {number} */ i) => ({ x: MARGIN + sum(widths.slice(0, i)), w: widths[i] });
  return { width, producers: column(0), cluster: column(2), groups: column(4) };
}
