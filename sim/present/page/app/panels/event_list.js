// The list of events. A click moves to an event, and the current event shows its reason.
import { asks } from "../common/cause_links.js";
import { byId, make } from "../common/dom.js";
import { causeOfLine } from "../model/state.js";
import { caption, many, seconds, stamp, tight } from "../model/text.js";

/**
 * The events to list. A minor event is included if it is a key event in another run, so that the runs can be compared.
 * @param {Run[]} runs @param {Run} run @param {boolean} all
 */
export function linesOf(runs, run, all) {
  const needed = new Set(runs.filter(other => other !== run).flatMap(other => other.story.filter(l => !l.lesser).map(l => l.key)));
  return run.story.filter(l => all || !l.lesser || !!l.key && needed.has(l.key));
}

/**
 * Text in which names like orders-0 are not torn apart at the end of a line.
 * @param {HTMLElement} node @param {string} text
 */
function whole(node, text) {
  for (const part of text.split(/(\S*-\S*)/)) if (part.includes("-") && part.length < 30) make(node, "span", "whole", part); else node.append(part);
}

/** @typedef {{t: number, item: HTMLElement, line: Line}} Item */

export class Story {
  /** @param {HTMLElement} root @param {(t: number) => void} seek @param {(line: Line) => void} turned */
  constructor(root, seek, turned) {
    this.root = root;
    this.seek = seek;
    this.turned = turned;
    /** @type {Item[]} */
    this.items = [];
    /** @type {Item | null} */
    this.current = null;
  }

  /** @param {Run} run @param {Line[]} lines @param {number} hidden how many lesser ones there are @param {() => void} more shows or hides them @param {boolean} all */
  show(run, lines, hidden, more, all) {
    this.root.textContent = "";
    this.current = null;
    const list = make(this.root, "ol");
    this.items = lines.map(line => {
      const item = make(list, "li", line.kind + (line.lesser ? " lesser" : "")), button = make(item, "button");
      make(button, "time", "", stamp(line.t, run.end, run.end < 600 ? 2 : 0));
      whole(make(button, "span", "what"), tight(line.text));
      const cause = causeOfLine(run, line);
      if (cause) make(asks(button, run, cause), "span", "ask", "why?");
      if (line.why) make(button, "span", "why", tight(line.why));
      button.onclick = () => this.seek(line.t + 5e-5);
      if (line.led) make(item, "a", "more", "show the messages that led to it").href = "#slow";
      return { t: line.t, item, line };
    });
    if (hidden) make(this.root, "button", "hidden", all ? "show key events only" : `show ${many(hidden, "more event")}`).onclick = more;
  }

  /** @param {number} t @param {Run} run @param {boolean} aloud */
  follow(t, run, aloud) {
    const now = this.items.filter(l => l.t <= t + 1e-6).pop() || null;
    if (now === this.current) return;
    for (const l of this.items) l.item.classList.toggle("past", l.t <= t + 1e-6);
    if (this.current) this.current.item.removeAttribute("aria-current");
    this.current = now;
    if (!now) return;
    now.item.setAttribute("aria-current", "step");
    const box = this.root, top = now.item.offsetTop - box.offsetTop;
    if (box.scrollHeight > box.clientHeight) box.scrollTop = top - box.clientHeight / 3;
    const told = this.items.filter(l => l.t > now.t - 1e-3 && l.t <= now.t).map(l => l.line.text);  // all of this instant
    if (aloud) byId("spoken").textContent = `${seconds(t)}. ${told.join(". ")}. ${caption(run, t)}`;
    this.turned(now.line);
  }
}

/**
 * The run as a text: for a screen reader, for print, to copy into a chat.
 * @param {HTMLElement} root @param {() => Run} chosen
 */
export function inWords(root, chosen) {
  const box = make(root, "details");
  make(box, "summary", "", "The run as text");
  box.ontoggle = () => {
    if (!box.open) return;
    while (box.childElementCount > 1 && box.lastChild) box.lastChild.remove();
    const run = chosen();
    if (run.label) make(make(box, "p"), "b", "", run.label);
    const list = make(box, "ol");
    for (const line of run.story.filter(l => !l.lesser)) {
      const item = make(list, "li");
      make(item, "b", "", `${seconds(line.t)}: ${line.text}. `);
      item.append(`${line.why ? `Reason: ${line.why}. ` : ""}State afterwards: ${caption(run, line.t + 0.01)}`);
    }
  };
}
