// Steps through the stages of a followed record. Its sentence replaces that of the step, and the player follows it.
import { addButton, make } from "../common/dom.js";
import { placesAt, recordLabel, stageSentence } from "../model/followed_stages.js";
import { followedRecords } from "../model/record_labels.js";
import { formatLatency, formatSeconds } from "../model/text.js";
import { drawMarkers } from "./record_markers.js";

/** @type {WeakMap<Run, FollowedRecord[] | undefined>} */
const followed = new WeakMap();

export class RecordTour {
  /** @param {import("./first_screen.js").FirstScreen} screen */
  constructor(screen) {
    this.screen = screen;
    /** @type {FollowedRecord | null} */
    this.record = null;
    this.index = 0;
    /** The time of the screen at the current stage. Any other time ends the tour. */
    this.t = 0;
    /** @type {FollowedRecord[] | undefined} The records that have a button. */
    this.offered = undefined;

    this.offers = make(screen.root, "div", "record-offers");
    this.root = make(screen.root, "section", "record-tour");
    screen.prompt.before(this.offers, this.root);
    this.root.hidden = this.offers.hidden = true;
    this.root.setAttribute("aria-label", "Followed record");
    const text = make(this.root, "div", "record-text");
    text.setAttribute("aria-live", "polite");
    this.sentence = make(text, "p", "record-sentence");
    this.position = make(text, "p", "record-position");
    const controls = make(this.root, "div", "record-controls");
    this.previous = addButton(controls, "❮ Back", "previous-stage", () => this.goTo(this.index - 1), "Back one stage");
    this.next = addButton(controls, "Next ❯", "next-stage", () => this.goTo(this.index + 1), "Next stage");
    addButton(controls, "✕", "close-record", () => this.close(), "Stop following the record");
    this.root.onkeydown = event => this.handleKey(event);
    // The diagram also changes without the screen: it scales, scrolls and opens a partition.
    const redraw = () => this.record && requestAnimationFrame(() => this.showMarkers());
    new ResizeObserver(redraw).observe(screen.stage);
    for (const type of ["click", "keydown", "scroll"]) screen.stage.addEventListener(type, redraw, true);
  }

  /**
   * Does nothing if the run has no stage for this entry.
   * @param {string} id
   */
  open(id) {
    const record = this.records?.find(other => other.id === id);
    if (!record?.stages.length) return;
    this.record = record;
    this.goTo(0);
    this.next.focus({ preventScroll: true });
  }

  /** The screen calls this whenever it has drawn a time. */
  update() {
    const { screen, records } = this;
    if (this.record && (screen.t !== this.t || !records?.includes(this.record))) this.record = null;
    if (records !== this.offered) this.showOffers();
    if (!this.record && this.root.hidden) return;
    this.root.hidden = !this.record;
    for (const button of this.offers.querySelectorAll("button"))
      button.setAttribute("aria-pressed", String(button.dataset.id === this.record?.id));
    this.showMarkers();
  }

  /** @private The stages would reveal the answer of a question. */
  get records() {
    const { run, hidesFuture } = this.screen;
    if (!run || hidesFuture) return undefined;
    if (!followed.has(run)) followed.set(run, followedRecords(run));
    return followed.get(run);
  }

  /** @private */
  showOffers() {
    this.offered = this.records;
    const records = this.offered?.filter(record => record.stages.length) ?? [];
    this.offers.hidden = !records.length;
    this.offers.textContent = "Follow a record:";
    for (const record of records) {
      const text = `${recordLabel(record)} at ${record.stages[0].t.toFixed(1)} s`;
      const toggle = () => record === this.record ? this.close() : this.open(record.id);
      addButton(this.offers, text, "follow-record", toggle).dataset.id = record.id;
    }
  }

  /** @private @param {number} index */
  goTo(index) {
    const { record, screen } = this;
    if (!record) return;
    const { stages } = record;
    this.index = Math.max(0, Math.min(stages.length - 1, index));
    const { t } = stages[this.index];
    const delay = t > stages[0].t ? `, ${formatLatency(t - stages[0].t)} after send()` : "";
    this.sentence.textContent = stageSentence(record, this.index);
    // A disabled button would lose the focus.
    this.previous.setAttribute("aria-disabled", String(this.index === 0));
    this.next.setAttribute("aria-disabled", String(this.index === stages.length - 1));
    this.t = Math.min(t, screen.end);
    screen.pause();
    screen.seek(this.t);
    // The diagram has no frame for each stage.
    const frameTime = formatSeconds(screen.frame.t);
    const note = frameTime === formatSeconds(t) ? "" : ` The diagram's other numbers are from ${frameTime}.`;
    this.position.textContent = `Stage ${this.index + 1} of ${stages.length}, at ${formatSeconds(t)}${delay}.${note}`;
    this.showMarkers();
    screen.stage.querySelector(".record-marker.is-current")?.scrollIntoView({ block: "nearest" });
  }

  /** @private */
  close() {
    const button = this.offers.querySelector("[aria-pressed=true]");
    this.record = null;
    this.update();
    if (button instanceof HTMLElement) button.focus({ preventScroll: true });
  }

  /** @private @param {KeyboardEvent} event */
  handleKey(event) {
    /** @type {Record<string, number>} */
    const targets = { ArrowLeft: this.index - 1, ArrowRight: this.index + 1, Home: 0, End: Infinity };
    if (event.altKey || event.ctrlKey || event.metaKey || !(event.key in targets || event.key === "Escape")) return;
    event.preventDefault();
    event.stopPropagation();
    if (event.key === "Escape") this.close();
    else this.goTo(targets[event.key]);
  }

  /** @private */
  showMarkers() {
    const { record, index, screen } = this;
    const places = record ? placesAt(record, index) : [];
    const label = record ? recordLabel(record) : "";
    drawMarkers(screen.stage, screen.diagram.lanes, places, label, record?.stages[index].who ?? "");
  }
}
