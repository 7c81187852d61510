// The list of events. A click moves to an event, and the current event shows its reason.
import { linkToCause } from "../common/cause_links.js";
import { addButton, make } from "../common/dom.js";
import { causeOfEvent } from "../model/state.js";
import { asSentences, pluralize, formatDuration, formatTime, keepUnitsAttached } from "../model/text.js";

/**
 * The events to list. A minor event is included if it is a key event in another run, so that the runs can be compared.
 * @param {Run[]} runs @param {Run} run @param {boolean} showAll
 */
export function listedEvents(runs, run, showAll) {
  const needed = new Set(runs.filter(other => other !== run).flatMap(other => other.story.filter(l => !l.lesser).map(l => l.key)));
  return run.story.filter(l => showAll || !l.lesser || !!l.key && needed.has(l.key));
}

/**
 * Appends a text, and prevents line breaks within names such as orders-0.
 * @param {HTMLElement} node @param {string} text
 */
function appendUnbroken(node, text) {
  for (const part of text.split(/(\S*-\S*)/)) if (part.includes("-") && part.length < 30) make(node, "span", "whole", part); else node.append(part);
}

/** @typedef {{t: number, item: HTMLElement, event: StoryEvent}} Item */
/**
 * @typedef {object} Callbacks
 * @property {(t: number) => void} seek
 * @property {(event: StoryEvent) => void} onEvent Another event has become the current one.
 * @property {() => void} showMessages Shows the messages that led to the current event.
 */

export class EventList {
  /** @param {HTMLElement} root @param {Callbacks} callbacks */
  constructor(root, callbacks) {
    this.root = root;
    this.callbacks = callbacks;
    /** @type {Item[]} */
    this.items = [];
    /** @type {Item | null} */
    this.current = null;
  }

  /** @param {Run} run @param {StoryEvent[]} events @param {number} hiddenCount the number of minor events @param {() => void} toggleMinor @param {boolean} showAll */
  show(run, events, hiddenCount, toggleMinor, showAll) {
    this.root.textContent = "";
    this.current = null;
    const list = make(this.root, "ol");
    this.items = events.map(event => {
      const item = make(list, "li", event.kind + (event.lesser ? " lesser" : "")), button = make(item, "button");
      make(button, "time", "", formatTime(event.t, run.end, run.end < 600 ? 2 : 0));
      appendUnbroken(make(button, "span"), keepUnitsAttached(event.text));
      const cause = causeOfEvent(run, event);
      if (cause) make(linkToCause(button, run, cause), "span", "ask", "Why?");
      if (event.why) make(button, "span", "why", keepUnitsAttached(event.why));
      button.onclick = () => this.callbacks.seek(event.t + 5e-5);
      if (event.led) addButton(item, "Show the messages that led to it", "messages", this.callbacks.showMessages);
      return { t: event.t, item, event };
    });
    const label = showAll ? "Show key events only" : `Show ${pluralize(hiddenCount, "more event")}`;
    if (hiddenCount) make(this.root, "button", "hidden", label).onclick = toggleMinor;
  }

  /**
   * Highlights the last event up to time t and scrolls to it.
   * @param {number} t
   */
  follow(t) {
    const latest = this.items.filter(l => l.t <= t + 1e-6).pop() || null;
    if (latest === this.current) return;
    for (const l of this.items) l.item.classList.toggle("past", l.t <= t + 1e-6);
    if (this.current) this.current.item.removeAttribute("aria-current");
    this.current = latest;
    if (!latest) return;
    latest.item.setAttribute("aria-current", "step");
    this.scrollToCurrent();
    this.callbacks.onEvent(latest.event);
  }

  scrollToCurrent() {
    if (!this.current || this.root.closest("details:not([open])")) return;  // the size would force a layout
    this.root.scrollTop = this.current.item.offsetTop - this.root.clientHeight / 3;
  }
}

/**
 * Shows the run as plain text, for screen readers and for copying.
 * @param {HTMLElement} root @param {Run} run
 */
export function showRunAsText(root, run) {
  if (run.label) make(root, "h2", "", run.label);
  const list = make(root, "ol");
  const { steps, frames } = run.diagram;
  for (const step of steps) {
    const item = make(list, "li");
    make(item, "b", "", `${formatDuration(step.t)}: ${asSentences(run, step.lines)} `);
    // The state is that of a frame within the step, and not that of its start.
    const { t, text } = frames[step.frame], isLater = text && formatDuration(t) !== formatDuration(step.t);
    item.append(`${isLater ? `At ${formatDuration(t)}: ` : ""}${asSentences(run, [text])}`);
  }
}
