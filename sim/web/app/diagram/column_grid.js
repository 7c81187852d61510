// The geometry of the view with a column for each broker and a lane for each partition.
import { sum } from "../model/state.js";
import { stateSpan } from "./cards.js";
import { roleSpan } from "./control_plane.js";
import { offsetColumnWidth } from "./group_offsets.js";
import { hasNamedSides, sideSpan } from "./network_sides.js";
import { actsAsLeader } from "./scene.js";
import { leastWidth } from "./text_line.js";

export const HEADER_LINE = 21;
const PADDING = 8, TOP_GAP = 12, BOTTOM_GAP = 8, COLUMN_GAP = 8, INSET = 4, MIN_COLUMN_WIDTH = 42;
const LABELS_WIDTH = 128, LONG_LABELS_WIDTH = 190;
/** A longer name of a partition does not fit into the box of its leader. */
const MAX_NAME_IN_BOX = 17;
/** Longer details of a broker are cut. */
const MAX_DETAILS_WIDTH = 130;
const MIN_PITCH = 38, MAX_PITCH = 124, USUAL_CELL_HEIGHT = 42, CELL_GAP = 8;
/** With more brokers, the lanes need labels, and then the state has no space. */
const MAX_UNLABELLED_COLUMNS = 5, MAX_COLUMNS_WITH_STATE = 6;

/** @param {Plan} plan */
export function columnStyle(plan) {
  const count = plan.most("brokers", scene => scene.brokers().length);
  const narrow = count > MAX_COLUMNS_WITH_STATE;
  const stateLine = !narrow && plan.most("state", ({ frame }) => frame.brokers.some(broker => stateSpan(broker)));
  const detailLine = plan.most("broker details", ({ frame }) =>
    hasNamedSides(frame) || frame.brokers.some(broker => broker.rack || broker.role && !narrow));
  const longNames = count <= MAX_UNLABELLED_COLUMNS
    && plan.diagram.lanes.some(lane => lane.label.length > MAX_NAME_IN_BOX);
  const labelled = longNames || count > MAX_UNLABELLED_COLUMNS || plan.lanes.some(lane => plan.isShared(lane));
  const header = HEADER_LINE * (1.3 + Number(stateLine) + detailLine);
  const labels = longNames ? LONG_LABELS_WIDTH : labelled ? LABELS_WIDTH : 0;
  return { count, narrow, stateLine, labelled, labels, header, offsets: offsetColumnWidth(plan) };
}

/**
 * The lines of a broker's card below its name.
 * @param {Scene} scene @param {NodeFrame} broker @returns {Spans[]}
 */
export function brokerDetails(scene, broker) {
  const { stateLine, narrow } = columnStyle(scene.plan);
  const rack = broker.rack && { text: `rack ${broker.rack}`, short: broker.rack, size: 13, colour: "soft" };
  const details = [rack, !narrow && roleSpan(scene, broker), sideSpan(scene, broker.name)];
  return stateLine ? [[stateSpan(broker)], details] : [details];
}

/** @param {Plan} plan @param {number} lane */
export function shortestName(plan, lane) {
  const { label } = plan.diagram.lanes[lane];
  return plan.hasShortNames ? label.replace(/^.*-/, "p") : label;
}

/**
 * The least width of each column. They are equal, unless the diagram lacks the space for that.
 * @param {Plan} plan
 */
function leastColumns(plan) {
  const { count, labelled } = columnStyle(plan);
  const names = labelled ? []
    : plan.diagram.lanes.map((_, lane) => [{ text: `★ ${shortestName(plan, lane)}`, bold: true }]);
  const least = Math.max(MIN_COLUMN_WIDTH, leastWidth(names) + 2 * INSET);
  const widths = Array.from({ length: count }, (_, i) => {
    const details = plan.most(`column width ${i}`, scene =>
      leastWidth(scene.brokers().slice(i, i + 1).flatMap(broker => brokerDetails(scene, broker))));
    return 2 * INSET + Math.max(least, Math.min(MAX_DETAILS_WIDTH, details));
  });
  return plan.hasShortNames ? widths : widths.map(() => Math.max(...widths));
}

/**
 * The least width of the cluster.
 * @param {Plan} plan
 */
export function columnsWidth(plan) {
  const { count, labels, offsets } = columnStyle(plan);
  return 2 * PADDING + labels + sum(leastColumns(plan)) + (count - 1) * COLUMN_GAP + offsets;
}

/** @param {Plan} plan */
export const columnsHeight = plan => TOP_GAP + columnStyle(plan).header + plan.lanes.length * MIN_PITCH + BOTTOM_GAP;

export class ColumnGrid {
  /** @param {Scene} scene @param {Area} area */
  constructor(scene, area) {
    this.scene = scene;
    this.area = area;
    this.style = columnStyle(scene.plan);
    const { count, labels, header, offsets } = this.style;
    this.inset = INSET;
    this.left = area.x + PADDING + labels;
    this.right = area.x + area.w - PADDING - offsets;
    const least = leastColumns(scene.plan);
    const spare = (this.right - this.left - (count - 1) * COLUMN_GAP - sum(least)) / count;
    const h = area.h - TOP_GAP - BOTTOM_GAP;
    this.columns = scene.brokers().map((broker, i) => {
      const x = this.left + sum(least.slice(0, i)) + i * (spare + COLUMN_GAP);
      return { name: broker.name, broker, x, y: area.y + TOP_GAP, w: least[i] + spare, h };
    });
    const lanes = scene.plan.lanes.length;
    this.pitch = Math.min(MAX_PITCH, (h - header) / lanes);
    this.cellHeight = Math.min(Math.max(USUAL_CELL_HEIGHT, this.pitch * 0.42), this.pitch - CELL_GAP);
    /** The distance above a lane's boxes at which an arrow passes them. */
    this.bypass = Math.max(CELL_GAP / 2, (this.pitch - this.cellHeight) / 5);
    this.top = area.y + TOP_GAP + header + (h - header - lanes * this.pitch) / 2;
  }

  /** @param {number} lane */
  cellTop(lane) {
    return this.top + (this.scene.plan.lanes.indexOf(lane) + 0.5) * this.pitch - this.cellHeight / 2;
  }

  /**
   * The height at which the arrows of clients run.
   * @param {number} lane
   */
  laneY(lane) {
    return this.cellTop(lane) + this.cellHeight * (this.style.labelled ? 0.47 : 0.33);
  }

  /** @param {string} broker */
  indexOf(broker) {
    return this.columns.findIndex(column => column.name === broker);
  }

  /** @param {number} lane @param {number} index @returns {Area} */
  cell(lane, index) {
    const { x, w } = this.columns[index];
    return { x: x + this.inset, y: this.cellTop(lane), w: w - 2 * this.inset, h: this.cellHeight };
  }

  /** @param {number} lane @param {number} index @returns {Area} */
  bar(lane, index) {
    const { x, y, w, h } = this.cell(lane, index);
    const inset = this.style.narrow ? 3 : 6;
    return { x: x + inset, y: y + h * 0.64, w: w - 2 * inset, h: h * 0.23 };
  }

  /**
   * Whether a cell has a box with text. A leader has one. Without a leader, one replica has it, to name the partition.
   * @param {number} lane @param {string} broker
   */
  hasBox(lane, broker) {
    const { replicas } = this.scene.frame.lanes[lane];
    const leaders = replicas.filter(actsAsLeader);
    if (leaders.length || this.style.labelled) return leaders.some(replica => replica.broker === broker);
    return (replicas.find(replica => replica.in_sync) || replicas[0])?.broker === broker;
  }
}
