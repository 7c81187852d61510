// Shows the brokers by rack and the members of each group. A card has the actual state above and the state that the
// controller or the group coordinator sees below.
import { make, setText } from "../common/dom.js";
import { isBlocked, heartbeatStatus, ownerState, machineState, ownerOf, shareMembers, stepAt } from "../model/state.js";
import { brokerColour, describeController, describeControlRole, joinWithAnd, pluralize, sentence, stateLabel } from "../model/text.js";

const SYMBOLS = { running: "", crashed: "✕", halted: "✕", exited: "✕", "without power": "✕", frozen: "‖", "cut off": "⊘", "partly cut off": "⊘", starting: "↻", stopping: "■", stopped: "■", "not started": "○" };

const MAX_BROKERS = 18;  // a larger cluster shows only its impaired brokers

/** @typedef {{name: string, brokerId: number, node: HTMLElement, state: HTMLElement, text: HTMLElement, timeoutBar: HTMLElement, role: HTMLElement | null}} Card */

export class MachinesView {
  /** @param {HTMLElement} root @param {Run} run */
  constructor(root, run) {
    this.run = run;
    /** @type {Card[]} */
    this.cards = [];
    /** @type {Map<string, number[]>} */
    const racks = new Map();
    for (const broker of run.settings.brokers) {
      const rack = run.settings.racks[broker] || "";
      racks.set(rack, [...(racks.get(rack) || []), broker]);
    }
    for (const [name, brokers] of racks) {
      const { cards: rack } = this.addRack(root, brokers.length, name ? "rack " + name : "brokers");
      for (const broker of brokers) this.addCard(rack, "broker " + broker, broker);
    }
    root.classList.toggle("dense", run.settings.brokers.length > 4);
    this.crowded = run.settings.brokers.length > MAX_BROKERS;
    if (this.crowded) make(root, "p", "rest", `The cluster has ${run.settings.brokers.length} brokers. Only impaired brokers are shown.`);
    // A single controller is shown only if it is ever impaired.
    const servers = Object.keys(run.machines).filter(name => /^(controller|zookeeper) \d+$/.test(name) && (run.control || run.machines[name].length > 1));
    if (servers.length) {
      const { cards: rack } = this.addRack(root, servers.length, run.control?.zookeeper ? "ZooKeeper" : servers.length > 1 ? "controllers" : "controller");
      for (const name of servers) this.addCard(rack, name, -1);
    }
    this.controller = run.control ? make(root, "p", "rest active") : null;
    this.groups = Object.keys(run.groups).map(name => {
      const members = Object.keys(run.machines).filter(n => n.startsWith(name + "/"));
      const { box, title, cards } = this.addRack(root, members.length, ""), eventful = members.some(m => run.machines[m].length > 2) || run.groups[name].states.length > 8;
      if (eventful) for (const member of members) this.addCard(cards, member, -1);  // other groups show only their title
      box.classList.add("members", eventful ? "lively" : "quiet");
      return { name, title, members };
    });
  }

  /** @param {HTMLElement} root @param {number} size @param {string} title */
  addRack(root, size, title) {
    const box = make(root, "div", "rack");
    box.style.setProperty("--n", String(size));
    return { box, title: make(box, "p", "rackname", title), cards: make(box, "div", "cards") };
  }

  /** @param {HTMLElement} parent @param {string} name @param {number} brokerId -1 for other machines */
  addCard(parent, name, brokerId) {
    const node = make(parent, "div", "machine"), head = make(node, "div", "true");
    const server = !!this.run.control && brokerId < 0 && !name.includes("/");  // the title of its rack names its kind
    if (brokerId >= 0) make(head, "span", "badge " + brokerColour(brokerId), String(brokerId)); else make(head, "span", "member", server ? name.split(" ")[1] : name);
    const state = make(head, "b"), believed = make(node, "div", "believed"), text = make(believed, "span");
    this.cards.push({ name, brokerId, node, state, text, timeoutBar: make(believed, "i", "patience"), role: this.run.control?.nodes[name] ? make(node, "div", "control") : null });
    if (server) believed.classList.add("absent");
  }

  /** @param {number} t */
  show(t) {
    for (const { title, name, members } of this.groups) {
      const step = stepAt(this.run.groups[name].states, t), running = members.filter(m => machineState(this.run, m, t).working).length;
      setText(title, `group ${name}, ${!step || step[1] === "empty" ? (running ? pluralize(running, "member") : step && step[2] ? "empty" : "no members yet")
        : step[1] === "working" ? `${pluralize(step[3], "member")}${step[2] > 1 ? `, ${step[4] ? "epoch" : "generation"} ${step[2]}` : ""}`
          : step[1] === "dead" ? "deleted" : step[4] ? `${step[1]}, epoch ${step[2]}` : "rebalancing"}`);
    }
    if (this.controller) setText(this.controller, sentence(describeController(this.run, t)));
    for (const card of this.cards) this.showCard(card, t);
  }

  /** @param {Card} card @param {number} t */
  showCard({ name, brokerId, node, state, text, timeoutBar, role }, t) {
    const { run } = this, status = machineState(run, name, t), { silence, fenced } = heartbeatStatus(run, name, t), timeout = run.patience[name] || 0;
    const symbol = /** @type {Record<string, string>} */ (SYMBOLS)[status.state];
    const label = stateLabel(status.state);
    setText(state, brokerId >= 0 ? `${symbol === undefined ? "!" : symbol} ${label}`.trim() : label);
    const group = run.groups[name.split("/")[0]];
    const owned = group ? Object.keys(run.partitions).filter(p => group.share ? shareMembers(group, p, t).includes(name) : ownerOf(group, p, t) === name) : [], consuming = owned.some(p => !ownerState(run, group, p, t));
    const pings = brokerId >= 0 && run.control?.zookeeper;
    const overdue = silence > (pings ? timeout / 3 : Math.min(timeout / 3, brokerId >= 0 ? 2.5 : 4)) && !fenced && timeout > 0 && status.state !== "not started" && (brokerId >= 0 || status.state !== "stopped");
    const expired = brokerId >= 0 ? fenced : overdue && silence > timeout;
    const unreachable = Object.keys(run.machines).filter(other => !other.includes("/") && isBlocked(run, name, other, t) && status.state === "partly cut off");
    const [removed, registered] = run.control?.zookeeper ? ["not registered", "registered"] : ["fenced", "not fenced"];
    setText(text, expired ? (brokerId >= 0 ? removed : "session timed out") : overdue ? `no ${pings ? "ping" : "heartbeat"} ${Math.floor(silence)}/${Math.round(timeout)} s`
      : unreachable.length ? `cannot reach ${joinWithAnd(unreachable.slice(0, 2))}` : brokerId >= 0 ? registered
        : !group ? "" : status.dead ? "not consuming" : consuming ? "has partitions" : owned.length ? "must rejoin" : timeout ? "no partitions" : "manual assignment");
    timeoutBar.style.width = overdue && !expired ? Math.min(100, 100 * silence / timeout) + "%" : "0";
    if (brokerId < 0 && group) node.hidden = status.working && /** @type {HTMLElement} */ (node.parentNode).childElementCount > 7;  // a large group shows only its impaired members
    if (brokerId >= 0 && this.crowded) node.hidden = status.working && !overdue && !expired;
    if (role) {
      const belief = describeControlRole(run, name, t);
      setText(role, belief.text);
      role.classList.toggle("stale", belief.stale);
    }
    node.classList.toggle("down", !status.working);
    node.classList.toggle("wrong", expired ? status.working : !status.working && status.state !== "stopped" && status.state !== "not started");
  }
}
