// Draws a picture of a run with few records: a box for each record, in each replica and at each client.
import { make } from "../common/dom.js";
import { arrivalsOf, hasArrivalOrder } from "../model/arrivals.js";

/**
 * @typedef {object} BoxOptions
 * @property {(term: string) => boolean} [knows] Whether the reader knows a term. Without it, all terms are used.
 */

/** @param {Box} box */
const boxText = ([, , key, value, mark]) => mark === "marker" ? `<${value}>` : `${key ? key + ":" : ""}${value}${mark ? " " + mark : ""}`;

const OUTSIDE = { sending: "is sending", failed: "got an error for", missing: "has an acknowledgement, but the leader lacks" };

/**
 * The index of the last picture that was taken before a time, or at it.
 * @param {Pictures} pictures @param {number} t
 */
export const pictureAt = (pictures, t) => Math.max(0, pictures.steps.filter(step => step.t <= t).length - 1);

export class RecordBoxes {
  /** @param {HTMLElement} root @param {Pictures} pictures @param {BoxOptions} options */
  constructor(root, pictures, options) {
    this.root = root;
    this.pictures = pictures;
    this.knows = options.knows || (() => true);
    this.index = -1;
    root.classList.add("boxes");
  }

  /**
   * Shows a picture. A record that is new in its row moves there from the row that had it before.
   * @param {number} index
   */
  show(index) {
    if (index === this.index) return;
    const drawn = () => [...this.root.querySelectorAll("span")].filter(node => node.dataset.id);
    const forward = index > this.index && !matchMedia("(prefers-reduced-motion: reduce)").matches;
    const before = drawn().map(node => ({ ...node.dataset, place: node.getBoundingClientRect() }));
    this.index = index;
    this.root.textContent = "";
    for (const partition of this.pictures.steps[index].partitions) this.drawPartition(partition);
    if (hasArrivalOrder(this.pictures)) this.drawArrivals(index);
    for (const node of forward ? drawn() : []) {
      const copies = /** @type {{id?: string, row?: string, source?: string, place: DOMRect}[]} */ (before).filter(old => old.id === node.dataset.id);
      const source = copies.find(old => old.source === "leader") || copies[0], place = node.getBoundingClientRect();
      if (!source || copies.some(old => old.row === node.dataset.row)) continue;
      node.animate([{ transform: `translate(${source.place.x - place.x}px, ${source.place.y - place.y}px)` }, { transform: "none" }], { duration: 450, easing: "ease-out" });
    }
  }

  /**
   * Lists the records of each group in the order of arrival, unless the table of one partition shows that order.
   * @param {number} index
   */
  drawArrivals(index) {
    const { partitions } = this.pictures.steps[index];
    for (const group of new Set(partitions.flatMap(partition => partition.groups.map(({ name }) => name)))) {
      const arrivals = arrivalsOf(this.pictures, index, group, partitions.map(({ name }) => name));
      if (!arrivals.some(({ mark }) => mark || partitions.length > 1)) continue;
      const line = make(this.root, "p", "", `${group} has received, in this order: `);
      for (const { box, mark } of arrivals) {
        const node = this.addBox(line, box, `arrivals ${group}`);
        node.classList.add("received");
        if (!mark) continue;
        node.classList.add("marked");
        make(node, "small", "", mark);
      }
    }
  }

  /** @param {PartitionPicture} partition */
  heading({ name, leader, isr, replicas }) {
    if (!this.knows("partition")) return `topic ${name.replace(/-\d+$/, "")}`;
    if (!this.knows("leader") || replicas.length === 1 && leader >= 0) return name;
    return `${name}: ${leader < 0 ? "no leader" : `leader is broker ${leader}`}${this.knows("in-sync replicas") && isr.length ? `, ISR ${isr.join(", ")}` : ""}`;
  }

  /** @param {Element} parent @param {number} index @param {string} row */
  addBox(parent, index, row) {
    const box = this.pictures.boxes[index], node = make(parent, "span", `record ${box[4]}`, boxText(box));
    Object.assign(node.dataset, { id: box[1], row });
    return node;
  }

  /** @param {PartitionPicture} partition */
  drawPartition(partition) {
    make(this.root, "h3", "", this.heading(partition));
    const scroller = make(this.root, "div", "scroller"), table = make(scroller, "table"), offsetOf = (/** @type {number} */ index) => this.pictures.boxes[index][0];
    scroller.tabIndex = 0;
    const boxes = [...partition.replicas.flatMap(replica => replica.boxes), ...partition.groups.flatMap(group => group.received.map(entry => entry[0]))];
    const offsets = [...new Set(boxes.map(offsetOf))].sort((a, b) => a - b);
    const addRow = () => {
      const row = make(table, "tr"), head = make(row, "th"), cells = new Map(offsets.map(offset => [offset, make(row, "td")]));
      head.scope = "row";
      make(row, "td", "rest");
      return { head, cell: (/** @type {number} */ offset) => /** @type {HTMLElement} */ (cells.get(offset)) };
    };
    const point = (/** @type {string} */ text, /** @type {number} */ offset) => {
      if (offset < 0) return;
      const row = make(table, "tr", "pointer"), left = offsets.filter(other => other < offset).length;
      const isAtEnd = left > 0 && left === offsets.length;  // a label to the right of the log would not fit
      make(row, "td", "before", isAtEnd ? `${text} ${offset}` : "").colSpan = left + 1;
      make(row, "td", "", isAtEnd ? "▲" : `▲ ${text} ${offset}`).colSpan = offsets.length - left + 1;
    };
    if (this.knows("offset") && offsets.length) {
      const { head, cell } = addRow();
      head.textContent = "offset";
      for (const offset of offsets) cell(offset).textContent = String(offset);
    }
    for (const { broker, state, boxes: stored } of partition.replicas) {
      const { head, cell } = addRow();
      head.textContent = `broker ${broker}${state ? ` (${state})` : ""}`;
      for (const index of stored) this.addBox(cell(offsetOf(index)), index, `broker ${broker}`).dataset.source = broker === partition.leader ? "leader" : "";
    }
    if (this.knows("high watermark")) point("high watermark", partition.watermark);
    for (const { name, member, position, committed, received } of partition.groups) {
      const { head, cell } = addRow();
      head.textContent = member && this.knows("member") ? member : name;
      for (const [index, count, processed] of received) {
        this.addBox(cell(offsetOf(index)), index, `group ${name}`).classList.add("received");
        const remarks = [count > 1 && `${count} times`, !processed && this.knows("at-least-once") && "not processed"].filter(Boolean);
        if (remarks.length) make(cell(offsetOf(index)), "small", "", remarks.join(", "));
      }
      if (this.knows("committed offset")) point(`${name}: committed`, committed);
      if (this.knows("position")) point(`${member}: position`, position);
    }
    /** @type {Map<string, HTMLElement>} */
    const lines = new Map();
    for (const [producer, state, index] of partition.outside) {
      const text = `${producer} ${OUTSIDE[state]} `, line = lines.get(text) || make(this.root, "p", state, text);
      lines.set(text, line);
      this.addBox(line, index, state === "sending" ? producer : `${producer} ${state}`);
    }
  }
}
