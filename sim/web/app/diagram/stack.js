// The geometry of the diagram on a phone. The producers, the cluster and the groups are stacked from the top.
// The arrows of the producers run down the left margin, and those of the consumers run down the right margin.

/** In pixels. A narrower screen scales the diagram down. */
const MIN_WIDTH = 360;

export class Stack {
  /** @param {number} pixels the width of the screen */
  constructor(pixels) {
    this.width = Math.max(MIN_WIDTH, pixels);
    this.trunks = this.inset(8);
    this.cluster = this.inset(20);
    /** A group's panel is wider than the cards in it. */
    this.groups = this.inset(31);
    this.cards = this.inset(36);
    this.producers = this.cards;
  }

  /** @param {number} margin @returns {Column} */
  inset(margin) {
    return { x: margin, w: this.width - 2 * margin };
  }
}
