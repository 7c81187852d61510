// Decides which actions fit a part of the cluster at a given time, and writes their timeline entries. It uses no DOM.
import { isBlocked, isInstanceOf, machineState, totalCount } from "../model/state.js";
import { clientOf, timelineEnd } from "./scenario_changes.js";

const DOWN_STATES = ["crashed", "halted", "exited", "without power", "stopped", "not started"];
const CUT_VERBS = ["isolate", "cut", "partition"];
const NETWORK_VERBS = [...CUT_VERBS, "degrade", "hold", "drop"];
const MACHINE_VERBS = ["slow", "slow_disk", "fill_disk", "fail_disk", "clock"];
const LATENCY_MS = 200;
const MIN_SLOW_MS = 50;
const SLOW_FACTOR = 10;
/** A slow member gets at least this many times as many records as it can process. */
const OVERLOAD_FACTOR = 2;
/** @type {Record<string, number>} */
const MS_PER_UNIT = { ms: 1, s: 1000, min: 60000, h: 3600000 };

/**
 * The machines that a name in the diagram can stand for. A shared card has a label instead of a machine's name.
 * @param {string} name @param {Run} run @param {Frame} frame
 */
function machinesOf(name, run, frame) {
  if (run.machines[name]) return [name];
  const machines = Object.keys(run.machines);
  const numbered = machines.filter(machine => machine.replace(/[ /]\d+$/, "") === name);
  if (numbered.length) return numbered;
  const groups = frame.groups.filter(group => group.members.some(member => member.name === name));
  const cards = groups.length ? groups.flatMap(group => group.members) : frame.producers;
  const owners = groups.length ? groups.map(group => group.name) : Object.keys(run.settings.producers);
  return machines.filter(machine => owners.some(owner => isInstanceOf(machine, owner)))
    .filter(machine => !cards.some(card => isInstanceOf(machine, card.name)));
}

/**
 * The single machines or links that a part of the diagram stands for.
 * @param {MenuTarget} target @param {Run} run @param {Frame} frame @returns {MenuTarget[]}
 */
export function singleTargets({ kind, name = "", client = "", broker = "" }, run, frame) {
  if (["group", "topic", "cluster"].includes(kind)) return [{ kind, name }];
  if (kind === "link") {
    const brokers = broker ? [broker] : frame.brokers.map(node => node.name).filter(other => other !== client);
    return machinesOf(client, run, frame).flatMap(from => brokers.map(to => ({ kind, client: from, broker: to })));
  }
  // The producer of a pipeline runs in the processes of the pipeline's members.
  const pipeline = kind === "producer" && frame.producers.find(producer => producer.name === name)?.pipeline;
  return machinesOf(pipeline || name, run, frame).map(machine => ({ kind: pipeline ? "member" : kind, name: machine }));
}

/** The actions that fit the state of a run at one time. */
export class MenuActions {
  /** @param {Run} run @param {Frame} frame @param {number} t */
  constructor(run, frame, t) {
    this.run = run;
    this.frame = frame;
    this.t = t;
    this.faults = run.faults.filter(fault => fault.start <= t && (fault.end === null || t < fault.end));
  }

  /** @param {MenuTarget} target one result of singleTargets() @returns {MenuAction[]} */
  of({ kind, name = "", client = "", broker = "" }) {
    if (kind === "link") return this.ofLink(client, broker);
    if (kind === "group") return this.joins(name);
    if (kind === "topic") return [];
    if (kind === "cluster") return this.repairs(this.faults.filter(fault => NETWORK_VERBS.includes(fault.verb)));
    const { state, dead } = machineState(this.run, name, this.t);
    const isConnected = !dead && state !== "stopping" && state !== "cut off";
    return [
      ...this.repairs(this.faultsOf([name], [...NETWORK_VERBS, ...MACHINE_VERBS])),
      ...this.ofProcess(name, state),
      ...(isConnected ? this.ofNetwork(kind, name) : []),
      ...(kind === "member" && !dead ? this.slowdowns(name) : []),
      ...(kind === "member" ? this.joins(clientOf(name)) : []),
    ];
  }

  /**
   * @param {string} key @param {string} label @param {string} note
   * @param {string} fields the verb of the entry and its parameters @returns {MenuAction}
   */
  action(key, label, note, fields) {
    const verb = fields.split(":")[0];
    const needsId = NETWORK_VERBS.includes(verb) || MACHINE_VERBS.includes(verb);  // a repair refers to the id
    return { key, label, note, entry: `{ ${needsId ? `id: ${this.freeId(verb)}, ` : ""}at: ${this.t}s, ${fields} }` };
  }

  /** @param {string} verb */
  freeId(verb) {
    const { faults, settings } = this.run;
    const taken = [...faults.map(fault => fault.id), ...(settings.switches || []).map(setting => setting.who)];
    let number = 1;
    while (taken.includes(`${verb}-${number}`)) number++;
    return `${verb}-${number}`;
  }

  /** @param {string[]} machines @param {string[]} verbs */
  faultsOf(machines, verbs) {
    return this.faults.filter(fault => verbs.includes(fault.verb) && fault.who.some(who => machines.includes(who)));
  }

  /**
   * An entry can end a single fault only if that fault has an id.
   * @param {Fault[]} faults
   */
  repairs(faults) {
    const actions = faults.filter(fault => fault.id).map(({ id, verb, label }) => {
      const fields = `${NETWORK_VERBS.includes(verb) ? "heal" : "undo"}: ${id}`;
      return this.action("repair", "Repair", `Ends the fault ${id}: ${label}.`, fields);
    });
    if (faults.some(fault => !fault.id && NETWORK_VERBS.includes(fault.verb))) {
      actions.push(this.action("repair", "Repair the network", "Ends all network faults.", "heal: all"));
    }
    return actions;
  }

  /** @param {string} name @param {string} state */
  ofProcess(name, state) {
    if (DOWN_STATES.includes(state)) return [this.action("start", "Start", "The process starts.", `start: ${name}`)];
    const crash = this.action("crash", "Crash", "The process ends at once, as with kill -9.", `crash: ${name}`);
    if (state === "frozen") return [this.action("thaw", "Resume", "The process continues.", `thaw: ${name}`), crash];
    if (state === "starting" || state === "stopping") return [crash];
    return [
      crash,
      this.action("shutdown", "Shut down", "The process stops gracefully.", `shutdown: ${name}`),
      this.action("freeze", "Freeze", "The process pauses, as in a long garbage collection.", `freeze: ${name}`),
    ];
  }

  /** @param {string} kind @param {string} name */
  ofNetwork(kind, name) {
    const actions = [];
    if (kind === "broker") {
      const label = `Cut from the other brokers and ${this.run.control?.zookeeper ? "ZooKeeper" : "the controller"}`;
      const note = "Producers and consumers still reach this broker.";
      actions.push(this.action("isolate-servers", label, note, `isolate: ${name}, except: clients`));
    }
    actions.push(this.action("isolate", "Cut all links", "The network drops all its packets.", `isolate: ${name}`));
    if (kind !== "member") actions.push(this.degrade("Slow down its links", name));
    return actions;
  }

  /** @param {string} label @param {string} targets */
  degrade(label, targets) {
    const note = `Each packet takes ${LATENCY_MS} ms longer.`;
    return this.action("degrade", label, note, `degrade: ${targets}, latency: ${LATENCY_MS}ms`);
  }

  /** @param {string} client @param {string} broker */
  ofLink(client, broker) {
    const { run, t } = this;
    const ends = [client, broker];
    if (isBlocked(run, client, broker, t) || isBlocked(run, broker, client, t)) {
      return this.repairs(this.faultsOf(ends, CUT_VERBS));
    }
    const note = "The network drops the packets in both directions.";
    return [
      ...this.repairs(this.faultsOf(ends, NETWORK_VERBS.filter(verb => !CUT_VERBS.includes(verb)))),
      this.action("cut", "Cut the link", note, `cut: ${client}, from: ${broker}`),
      this.degrade("Slow down the link", `${client}, to: ${broker}`),
    ];
  }

  /** @param {string} member */
  slowdowns(member) {
    const [amount, unit] = String(this.run.settings.values[clientOf(member)]?.["time per record"]).split(" ");
    if (amount === "manual" || this.faultsOf([member], ["slow"]).length) return [];
    const slower = Math.round(SLOW_FACTOR * Number(amount) * MS_PER_UNIT[unit]) || 0;
    const ms = Math.max(MIN_SLOW_MS, slower, this.overloadMs(clientOf(member)));
    const note = `The consumer needs ${ms} ms for each record.`;
    return [this.action("slow", "Slow down", note, `slow: ${member}, process: ${ms}ms`)];
  }

  /**
   * The time for a record with which a member of a group falls behind. It has one significant digit.
   * @param {string} group
   */
  overloadMs(group) {
    const { run, frame } = this;
    const owners = Math.min(frame.groups.find(({ name }) => name === group)?.members.length ?? 1,
      Object.keys(run.groups[group]?.position ?? {}).length) || 1;
    const interval = MS_PER_UNIT.s * owners * timelineEnd(run) / (totalCount(run, "sent") || Infinity);
    return Number(Math.round(OVERLOAD_FACTOR * interval).toPrecision(1));
  }

  /** @param {string} name */
  joins(name) {
    const group = this.frame.groups.find(other => other.name === name);
    if (!group || group.kind === "manual") return [];
    return [this.action("join", "Add a member", `A new consumer joins group ${name}.`, `join: ${name}`)];
  }

  /** The brokers, the controllers and the ZooKeeper servers. */
  servers() {
    const { run, frame } = this;
    return [...frame.brokers, ...frame.controllers].flatMap(node => machinesOf(node.name, run, frame));
  }

  /** @param {string[]} side some of the servers */
  split(side) {
    const others = this.servers().filter(server => !side.includes(server));
    const fields = `partition: [[${side.join(", ")}], [${others.join(", ")}]]`;
    return this.action("split", "Split the network", "The two sides cannot reach each other.", fields);
  }

  /**
   * A transactional producer sends only in its transactions.
   * @param {string} producer
   */
  canSend(producer) {
    const cards = this.run.diagram.frames.flatMap(frame => frame.producers);
    const isTransactional = cards.some(card => card.transaction && isInstanceOf(producer, card.name));
    return !isTransactional && !machineState(this.run, producer, this.t).dead;
  }

  /** @param {string} producer @param {string} key */
  send(producer, key) {
    const id = this.freeId("send");
    const batches = `[[[${JSON.stringify(key)}, ${id}]]]`;
    const entry = `{ id: ${id}, at: ${this.t}s, send: ${producer}, batches: ${batches}, wait: false }`;
    return { key: "send", label: "Send a record", note: "", entry, follow: id };
  }
}
