// Machines by rack, then the members of groups: their true state above, what others take it for below.
import { make, put } from "../common/dom.js";
import { blocked, heard, ownerState, machine, owner, since } from "../model/state.js";
import { colour, list, many, stateLabel } from "../model/text.js";

const SIGNS = { running: "", crashed: "✕", "without power": "✕", frozen: "‖", "cut off": "⊘", "partly cut off": "⊘", starting: "↻", stopping: "■", stopped: "■", "not started": "○" };

const MOST = 18;  // brokers of which each has its place

/** @typedef {{name: string, number: number, node: HTMLElement, state: HTMLElement, text: HTMLElement, patience: HTMLElement}} Card */

export class Machines {
  /** @param {HTMLElement} root @param {Run} run */
  constructor(root, run) {
    this.run = run;
    /** @type {Card[]} */
    this.cards = [];
    /** @type {Map<string, number[]>} */
    const racks = new Map();
    for (const b of run.settings.brokers) {
      const rack = run.settings.racks[b] || "";
      racks.set(rack, [...(racks.get(rack) || []), b]);
    }
    for (const [name, brokers] of racks) {
      const { cards: rack } = this.rack(root, brokers.length, name ? "rack " + name : "brokers");
      for (const b of brokers) this.card(rack, "broker " + b, b);
    }
    root.classList.toggle("dense", run.settings.brokers.length > 4);
    this.crowded = run.settings.brokers.length > MOST;
    if (this.crowded) make(root, "p", "rest", `The cluster has ${run.settings.brokers.length} brokers. Only impaired brokers are shown.`);
    const struck = Object.keys(run.machines).filter(name => name.startsWith("controller") && run.machines[name].length > 1);
    if (struck.length) {
      const { cards: rack } = this.rack(root, struck.length, "controller");
      for (const name of struck) this.card(rack, name, 0);
    }
    this.groups = Object.keys(run.groups).map(name => {
      const members = Object.keys(run.machines).filter(n => n.startsWith(name + "/"));
      const { box, title, cards } = this.rack(root, members.length, ""), lively = members.some(m => run.machines[m].length > 2) || run.groups[name].states.length > 8;
      if (lively) for (const member of members) this.card(cards, member, 0);  // of a group that has no trouble one line is enough
      box.classList.add("members", lively ? "lively" : "quiet");
      return { name, title, members };
    });
  }

  /** @param {HTMLElement} root @param {number} size @param {string} title */
  rack(root, size, title) {
    const box = make(root, "div", "rack");
    box.style.setProperty("--n", String(size));
    return { box, title: make(box, "p", "rackname", title), cards: make(box, "div", "cards") };
  }

  /** @param {HTMLElement} parent @param {string} name @param {number} number of a broker; else 0 */
  card(parent, name, number) {
    const node = make(parent, "div", "machine"), head = make(node, "div", "true");
    if (number) make(head, "span", "badge " + colour(number), String(number)); else make(head, "span", "member", name);
    const state = make(head, "b"), believed = make(node, "div", "believed"), text = make(believed, "span");
    this.cards.push({ name, number, node, state, text, patience: make(believed, "i", "patience") });
  }

  /** @param {number} t */
  show(t) {
    for (const { title, name, members } of this.groups) {
      const now = since(this.run.groups[name].states, t), running = members.filter(m => machine(this.run, m, t).well).length;
      put(title, `group ${name}, ${!now || now[1] === "empty" ? (running ? many(running, "member") : now && now[2] ? "empty" : "no members yet")
        : now[1] === "working" ? `${many(now[3], "member")}${now[2] > 1 ? `, generation ${now[2]}` : ""}` : now[1] === "dead" ? "deleted" : "rebalancing"}`);
    }
    for (const card of this.cards) this.showCard(card, t);
  }

  /** @param {Card} card @param {number} t */
  showCard({ name, number, node, state, text, patience }, t) {
    const { run } = this, now = machine(run, name, t), { silence, fenced } = heard(run, name, t), limit = run.patience[name] || 0;
    const sign = /** @type {Record<string, string>} */ (SIGNS)[now.state];
    const called = stateLabel(now.state);
    put(state, number ? `${sign === undefined ? "!" : sign} ${called}`.trim() : called);
    const group = run.groups[name.split("/")[0]];
    const his = group ? Object.keys(run.partitions).filter(p => owner(group, p, t) === name) : [], works = his.some(p => !ownerState(run, group, p, t));
    const quiet = silence > Math.min(limit / 3, number ? 2.5 : 4) && !fenced && limit > 0 && now.state !== "not started" && (number > 0 || now.state !== "stopped");
    const gone = number ? fenced : quiet && silence > limit;
    const others = Object.keys(run.machines).filter(other => !other.includes("/") && blocked(run, name, other, t) && now.state === "partly cut off");
    put(text, gone ? (number ? "fenced" : "session timed out") : quiet ? `no heartbeat ${Math.floor(silence)}/${Math.round(limit)} s`
      : others.length ? `cannot reach ${list(others.slice(0, 2))}` : number ? "not fenced"
        : !group ? "" : now.dead ? "not consuming" : works ? "has partitions" : his.length ? "must rejoin" : limit ? "no partitions" : "manual assignment");
    patience.style.width = quiet && !gone ? Math.min(100, 100 * silence / limit) + "%" : "0";
    if (!number && group) node.hidden = now.well && /** @type {HTMLElement} */ (node.parentNode).childElementCount > 7;  // of a large group only those in trouble
    if (number && this.crowded) node.hidden = now.well && !quiet && !gone;
    node.classList.toggle("down", !now.well);
    node.classList.toggle("wrong", gone ? now.well : !now.well && now.state !== "stopped" && now.state !== "not started");
  }
}
