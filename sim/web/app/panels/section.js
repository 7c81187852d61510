// A folded section of the details. Its drawings depend on its width, so it draws them only while it is open.
import { byId, fontScale, keepScrollPosition } from "../common/dom.js";

export class Section {
  /** @param {string} id of a details element @param {() => void} draw */
  constructor(id, draw) {
    this.root = /** @type {HTMLDetailsElement} */ (byId(id));
    this.draw = draw;
    /** The size for which the content was drawn. It is empty if the content is out of date. */
    this.drawnSize = "";
    this.root.addEventListener("toggle", () => this.refresh());
    new ResizeObserver(() => requestAnimationFrame(() => this.refresh())).observe(this.root);
  }

  /** Call this when the data of the section has changed. */
  redraw() {
    this.drawnSize = "";
    this.refresh();
  }

  /** The content is drawn when this returns. */
  open() {
    this.root.open = true;
    this.refresh();
  }

  /** @private */
  refresh() {
    if (!this.root.open || !this.root.clientWidth) return;
    const size = `${this.root.clientWidth} ${fontScale()}`;
    if (size === this.drawnSize) return;
    this.drawnSize = size;
    keepScrollPosition(this.draw);
  }
}
