// The records of a step of the course, with buttons that go to each change of them.
import { addButton, make } from "../common/dom.js";
import { RecordBoxes, pictureAt } from "../panels/record_boxes.js";

export class CourseRecords {
  /**
   * @param {HTMLElement} root @param {(term: string) => boolean} knows whether the student knows a term
   * @param {(t: number, picture: number) => void} goTo
   */
  constructor(root, knows, goTo) {
    this.root = root;
    this.knows = knows;
    this.goTo = goTo;
    /** @type {RecordBoxes | null} */
    this.boxes = null;
    root.className = "course-records";
    make(root, "h2", "unseen", "Records");
    this.picture = make(root, "div");
    const controls = make(root, "p", "offers");
    addButton(controls, "Back", "earlier", () => this.move(-1));
    addButton(controls, "Forward", "later", () => this.move(1));
    this.position = make(controls, "small");
  }

  /** @param {Run} run */
  show(run) {
    this.picture.textContent = "";
    this.boxes = run.pictures ? new RecordBoxes(this.picture, run.pictures, { knows: this.knows }) : null;
    this.root.hidden = !this.boxes;
  }

  /** @param {number} t @param {number} [picture] selects one of several pictures with that time */
  seek(t, picture = -1) {
    const { boxes } = this;
    if (boxes) this.showPicture(boxes, boxes.pictures.steps[picture]?.t === t ? picture : pictureAt(boxes.pictures, t));
  }

  /** @param {RecordBoxes} boxes @param {number} index */
  showPicture(boxes, index) {
    boxes.show(index);
    this.position.textContent = `Picture ${index + 1} of ${boxes.pictures.steps.length}`;
  }

  /** @param {number} by */
  move(by) {
    if (!this.boxes) return;
    const index = this.boxes.index + by;
    const picture = this.boxes.pictures.steps[index];
    if (picture) this.goTo(picture.t, index);
  }
}
