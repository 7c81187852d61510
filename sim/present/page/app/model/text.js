// Describes the recorded state of a run in sentences. Causes are not stated here: they come from findings.js.
import { soleHolder, isReadCommitted, leadership, machineState, heartbeatStatus, unstableRecords, ownerState, recordCounts, consumerProgress, consumes, ownerOf, stepAt, sum } from "./state.js";

export const formatCount = d3.format(",d");
/** @param {number} t */
export const formatDuration = t => (t < 0.0995 ? d3.format(".0f")(t * 1000) + " ms" : t < 99.5 ? d3.format(".1f")(t) + " s"
  : t < 600 ? d3.format(".0f")(t) + " s" : t >= 7200 ? `${Math.floor(t / 3600)} h ${Math.floor(t / 60) % 60} min` : `${Math.floor(t / 60)} min ${Math.round(t % 60)} s`);
/**
 * A latency with the digits and units of the terminal's summary.
 * @param {number} t
 */
export function formatLatency(t) {
  if (t < 119.95) {
    const [value, unit] = t && t < 0.0009995 ? [t * 1e6, "us"] : t && t < 0.9995 ? [t * 1000, "ms"] : [t, "s"];
    return `${value < 99.95 ? Math.round(value * 10) / 10 : Math.round(value)} ${unit}`;
  }
  const s = Math.round(t), counts = [s / 86400, s / 3600 % 24, s / 60 % 60, s % 60].map(Math.floor), first = counts.findIndex(Boolean);
  return ["d", "h", "min", "s"].flatMap((unit, i) => counts[i] && i < first + 2 ? [`${counts[i]} ${unit}`] : []).join(" ");
}
/**
 * The CSS class with a broker's colour: c1 to c6. Further brokers reuse them with a stripe.
 * @param {number} broker
 */
export const brokerColour = broker => `c${(broker + 5) % 6 + 1}${broker > 6 ? " again" : ""}`;
/**
 * A time as the event list and the player show it. Only long runs show minutes.
 * @param {number} t @param {number} end of the run @param {number} digits
 */
export function formatTime(t, end, digits) {
  if (end < 600) return d3.format(`.${digits}f`)(t);
  const minutes = Math.floor(t / 60), rest = Math.min(t - 60 * minutes, 60 - 0.1 ** digits), padded = (/** @type {string} */ text) => text.replace(/^\d(?!\d)/, "0$&");
  return `${end < 7200 ? minutes : `${Math.floor(minutes / 60)}:${padded(String(minutes % 60))}`}:${padded(d3.format(`.${digits}f`)(rest))}`;
}
/**
 * Keeps a number and its unit on one line.
 * @param {string} text
 */
export const keepUnitsAttached = text => text.replace(/(\d) (?=(ms|s|min|h|kB|MB)\b)/g, "$1\u00a0");
/** @param {number} t */
export const formatSeconds = t => d3.format(".3f")(t) + " s";
/** @param {(string | number)[]} names */
export const joinWithAnd = names => names.length < 2 ? String(names.length ? names[0] : "")
  : names.slice(0, -1).join(", ") + " and " + names[names.length - 1];
/** @param {string[]} names */
export const partitionList = names => names.length > 3 ? `${names.length} partitions` : joinWithAnd(names);
/** @param {number} n @param {string} noun @param {string} [plural] */
export const pluralize = (n, noun, plural = noun + "s") => `${formatCount(n)} ${n === 1 ? noun : plural}`;

/**
 * Adds a capital letter and a full stop. An identifier such as acks=1 or a client's name keeps its first letter.
 * @param {string} text @param {string} [name]
 */
export function sentence(text, name) {
  const identifier = /^\S*[.=(_/\d]/.test(text) || text.split(" ")[0] === name;
  return (identifier ? text : text.charAt(0).toUpperCase() + text.slice(1)) + (text.endsWith(".") ? "" : ".");
}

/**
 * For the state ids of the data: a short label, and a predicate.
 * @type {Record<string, [string, string]>}
 */
const STATES = {
  crashed: ["crashed", "has crashed"], halted: ["halted", "has halted"], exited: ["exited", "has exited"],
  "without power": ["no power", "has lost power"],
  "cut off": ["isolated", "is isolated by a network partition"], "partly cut off": ["partly isolated", "is partly isolated by a network partition"],
  "slow disk": ["slow disk", "has a slow disk"], "full disk": ["full disk", "has a full disk"], "failed disk": ["failed disk", "has a failed disk"],
  "bad link": ["degraded link", "has a degraded network link"], "wrong clock": ["clock skew", "has a skewed clock"],
  "not started": ["not started", "has not started"], restarted: ["restarted", "has restarted and has no assignment yet"],
};
/** @param {string} state */
export const stateLabel = state => STATES[state] ? STATES[state][0] : state;
/** @param {string} state */
export const statePredicate = state => STATES[state] ? STATES[state][1] : "is " + state;
/** @param {MisplacedRecords} misplaced */
export const misplacedLabel = misplaced => misplaced.kind === "stored twice" ? "duplicated" : "reordered";

/**
 * A machine's name with its kind, if the name does not show it.
 * @param {Run} run @param {string} host
 */
export const hostName = (run, host) => run.producers[host] ? "producer " + host : run.groups[host.split("/")[0]] ? "consumer " + host : host;

/**
 * The leader of a partition, in a few words.
 * @param {Run} run @param {string} name @param {number} t
 */
export function describeLeader(run, name, t) {
  const status = leadership(run, name, t), leader = `broker ${status.elected}`;
  switch (status.kind) {
    case "none": return "offline: no leader";
    case "not created": return "not created yet";
    case "deleted": return "deleted";
    case "leader down": return `leader ${leader} is unavailable${status.leaders.length ? `; broker ${status.leaders[0]} still acts as leader` : ""}`;
    case "stale leader": return `${leader} is the leader; broker ${status.staleLeaders[0]} is a stale leader`;
    case "leader isolated": return `leader ${leader} is isolated from its followers`;
    case "taking over": return `${leader} is elected but has not taken over yet`;
    default: return `${leader} is the leader` + (status.underMinIsr ? "; the ISR is below min.insync.replicas" : status.notReplicating.length ? `; ${brokersAre(status.notReplicating)} not replicating` : "");
  }
}

/**
 * "broker 2 is", "brokers 2 and 3 are"
 * @param {number[]} ids
 */
const brokersAre = ids => ids.length > 1 ? `brokers ${joinWithAnd(ids)} are` : `broker ${ids[0]} is`;

/**
 * The age of a machine's last heartbeat as a further sentence, or "" if none is overdue.
 * @param {Run} run @param {string} host @param {number} t
 */
function describeHeartbeat(run, host, t) {
  const { silence, restarted } = heartbeatStatus(run, host, t), timeout = run.patience[host];
  const broker = host.startsWith("broker "), pings = broker && run.control?.zookeeper;
  const setting = pings ? "zookeeper.session.timeout.ms" : broker ? "broker.session.timeout.ms"
    : (run.consumer_protocol || []).includes(host) ? "consumer.session.timeout.ms" : "session.timeout.ms";
  const event = restarted ? `${pings ? "ZooKeeper" : "The new controller"} restarted its session timeout`
    : pings ? "Its last ping reached ZooKeeper" : "Its last heartbeat arrived";
  return silence && timeout ? ` ${event} ${formatDuration(silence)} ago (${setting} = ${timeout} s).` : "";
}

/**
 * The state of partitions that share it.
 * @param {Run} run @param {ReturnType<typeof leadership>} status @param {string} names @param {number} t
 */
function describePartitionState(run, status, names, t) {
  const leader = `Broker ${status.elected}`, overdue = describeHeartbeat(run, "broker " + status.elected, t);
  switch (status.kind) {
    case "leader down": return `${leader} ${status.state.dead ? statePredicate(status.state.state) : "has an offline log directory"} but is still the leader of ${names}.${overdue}`;
    case "stale leader": return `${leader} is the elected leader of ${names}, but broker ${status.staleLeaders[0]} still acts as leader.`;
    case "leader isolated": return `${leader} is the leader of ${names} and is isolated from its followers.${overdue}`;
    case "taking over": return `${leader} is the elected leader of ${names} but has not taken over yet.`;
    case "deleted": return `The topic of ${names} was deleted.`;
    case "none": return `There is no leader for ${names}.`;
    default: return status.underMinIsr ? `The ISR of ${names} has ${pluralize(status.isr.length, "replica")}, fewer than min.insync.replicas=${status.minIsr}.`
      : status.notReplicating.length ? sentence(`${brokersAre(status.notReplicating)} in the ISR of ${names} but not replicating`)
        : `The ISR of ${names} has ${status.isr.length} of ${status.replicas.length} replicas.`;
  }
}

/**
 * Sentences about the partitions that are not healthy. `minor` has those that are only under-replicated.
 * @param {Run} run @param {number} t
 */
function describePartitions(run, t) {
  /** @type {Record<string, {status: ReturnType<typeof leadership>, names: string[]}>} */
  const byState = {};
  for (const name of Object.keys(run.partitions)) {
    const status = leadership(run, name, t), replicating = status.kind === "normal" && !status.notReplicating.length;
    if (status.kind === "not created" || replicating && !status.underMinIsr && status.isr.length === status.replicas.length) continue;
    const key = [status.kind, status.kind === "normal" ? [status.notReplicating, status.isr.length, status.replicas.length, status.minIsr] : [status.elected, status.staleLeaders]].join();
    (byState[key] = byState[key] || { status, names: [] }).names.push(name);
  }
  const order = ["stale leader", "leader down", "none", "deleted", "leader isolated", "taking over", "normal"], states = Object.values(byState).sort((a, b) => order.indexOf(a.status.kind) - order.indexOf(b.status.kind));
  const down = states.filter(({ status }) => status.kind === "leader down"), merged = down.length > 1 ? down : [];
  const major = merged.length ? [`Brokers ${joinWithAnd(down.map(({ status }) => status.elected).sort((a, b) => a - b))} are unavailable but are still the leaders of ${partitionList(down.flatMap(({ names }) => names))}.`] : [];
  /** @type {string[]} */
  const minor = [];
  for (const { status, names } of states.filter(state => !merged.includes(state)))
    (status.kind === "normal" && !status.underMinIsr && !status.notReplicating.length ? minor : major).push(describePartitionState(run, status, partitionList(names), t));
  return { major, minor };
}

/** @param {Run} run @param {string} name @param {Group} group @param {number} t */
function describeGroup(run, name, group, t) {
  const state = stepAt(group.states, t);
  if (state && ["joining", "sharing out"].includes(state[1])) return [`Group ${name} is rebalancing.`];
  const consumed = Object.keys(run.partitions).filter(p => consumes(group, p)), stalled = consumed.filter(p => ownerState(run, group, p, t));
  if (stalled.length) {
    const member = /** @type {string} */ (ownerOf(group, stalled[0], t)), owned = stalled.filter(p => ownerOf(group, p, t) === member);
    return [`Consumer ${member}, the last owner of ${partitionList(owned)}, ${statePredicate(ownerState(run, group, owned[0], t))}.${machineState(run, member, t).state === "stopped" ? "" : describeHeartbeat(run, member, t)}`];
  }
  if (state && ["assigning", "reconciling"].includes(state[1])) return [`Group ${name} is ${state[1]} at epoch ${state[2]}.`];
  const behind = sum(consumed.map(p => consumerProgress(run, name, p, t).behind));
  return behind > 1000 ? [`Group ${name} is ${formatCount(behind)} records behind the high watermark.`] : [];
}

/**
 * The records above the last stable offset, in partitions that have a read_committed consumer.
 * @param {Run} run @param {number} t
 */
function describeTransactions(run, t) {
  /** @type {Map<string, {names: string[], records: number}>} */
  const byProducer = new Map();
  for (const name of Object.keys(run.held || {})) {
    const unstable = unstableRecords(run, name, t);
    if (!unstable || !Object.keys(run.groups).some(g => isReadCommitted(run, g) && consumes(run.groups[g], name))) continue;
    const { names, records } = byProducer.get(unstable.producer || "") || { names: [], records: 0 };
    byProducer.set(unstable.producer || "", { names: [...names, name], records: records + unstable.records });
  }
  return [...byProducer].map(([producer, { names, records }]) => `${pluralize(records, "record")} in ${partitionList(names)} ${records > 1 ? "are" : "is"} beyond the last stable offset.`
    + (producer ? ` Producer ${producer} has an open transaction.` : ""));
}

/** @param {Run} run @param {string} producer @param {number} t */
function describeProducer(run, producer, t) {
  const counts = recordCounts(run, producer, t), sentences = [];
  const records = (/** @type {number} */ n) => `${pluralize(n, "acknowledged record")} from producer ${producer} ${n > 1 ? "are" : "is"}`;
  if (counts.lost) sentences.push(`${records(counts.lost)} lost.`);
  else if (counts.unreplicated > counts.total / 500) {
    const holders = [...new Set(Object.keys(run.partitions).map(name => soleHolder(run, name, t)).filter(broker => broker !== null))];
    sentences.push(`${records(counts.unreplicated)} stored on ${holders.length === 1 ? "broker " + holders[0] : "one broker"} only.`);
  }
  if (counts.waiting > counts.total / 100) sentences.push(`Producer ${producer} has ${pluralize(counts.waiting, "unacknowledged record")}.`);
  return sentences;
}

/**
 * The active controller, in a few words.
 * @param {Run} run @param {number} t
 */
export function describeController(run, t) {
  const [, active, epoch, block] = stepAt(run.control?.states, t) || [0, "", 0, ""];
  const controller = active ? `${active} is the active controller in epoch ${epoch}` : "there is no active controller";
  return block === "no_majority" ? `${controller}; the controller quorum has no majority`
    : block === "zookeeper_down" ? `${controller}; ZooKeeper has no majority`
      : block && active ? `${controller} but cannot commit changes` : controller;
}

/**
 * The role of a broker or controller in the control plane, and the controller that it believes in. `stale` is true if
 * that is not the active controller.
 * @param {Run} run @param {string} host @param {number} t
 */
export function describeControlRole(run, host, t) {
  const [, role, epoch, logEnd, believed] = stepAt(run.control?.nodes[host], t) || [0, "", 0, 0, ""];
  const active = stepAt(run.control?.states, t)?.[1], claims = role === "leader" || role === "controller";
  const parts = [role === "controller" ? `controller, epoch ${epoch}` : role ? `voter: ${role}, epoch ${epoch}, log end ${formatCount(logEnd)}` : "",
    believed && !claims ? `controller: ${believed.replace("controller ", "")}` : ""];
  return { text: parts.filter(Boolean).join("; "), stale: claims ? host !== active : !!believed && believed !== active };
}

/**
 * Sentences about the control plane, if no controller works or a replaced one still has its role.
 * @param {Run} run @param {number} t
 */
function describeControlPlane(run, t) {
  const [, active, , block] = stepAt(run.control?.states, t) || [0, "", 0, ""];
  const zombies = Object.entries(run.control?.nodes || {}).filter(([host, steps]) => {
    const [, role, epoch] = stepAt(steps, t) || [0, "", 0];
    return (role === "leader" || role === "controller") && host !== active && epoch < (stepAt(run.control?.states, t)?.[2] || 0);
  });
  if (!block && !zombies.length) return [];
  return [describeController(run, t), ...zombies.map(([host]) => `${host} still believes that it is the controller`)].map(text => sentence(text));
}

/**
 * Everything that is unusual at a time, the most important first.
 * @param {Run} run @param {number} t
 */
export function observations(run, t) {
  const { major, minor } = describePartitions(run, t);
  major.unshift(...describeControlPlane(run, t));
  major.push(...describeTransactions(run, t), ...Object.keys(run.producers).flatMap(producer => describeProducer(run, producer, t)));
  for (const misplaced of run.strays) if (misplaced.t <= t) major.push(`${pluralize(misplaced.records, "record")} from producer ${misplaced.who} ${misplaced.records > 1 ? "are" : "is"} ${misplacedLabel(misplaced)} in ${misplaced.partition}.`);
  for (const [name, group] of Object.entries(run.groups)) major.push(...describeGroup(run, name, group, t));
  const impaired = Object.keys(run.machines).map(host => ({ host, ...machineState(run, host, t) })).filter(({ state }) => !["running", "stopping", "stopped", "not started"].includes(state));
  for (const found of [major.length ? undefined : impaired.find(({ working }) => !working), impaired.find(({ working }) => working)])
    if (found) major.push(sentence(`${hostName(run, found.host)} ${statePredicate(found.state)}`, found.host.includes(" ") ? "" : found.host));
  return [...new Set([...major, ...minor])];
}

/**
 * The two most important observations.
 * @param {Run} run @param {number} t
 */
export const caption = (run, t) => keepUnitsAttached(observations(run, t).slice(0, 2).join(" "))
  || (Object.keys(run.partitions).length ? "No machine is impaired, and all replicas are in sync." : "No machine is impaired.");
