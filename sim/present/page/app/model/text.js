// Describes the recorded state of a run in sentences. Causes are not stated here: they come from findings.js.
import { alone, careful, truth, machine, heard, held, ownerState, tally, reader, reads, owner, since, sum } from "./state.js";

export const count = d3.format(",d");
/** @param {number} t */
export const seconds = t => (t < 0.0995 ? d3.format(".0f")(t * 1000) + " ms" : t < 99.5 ? d3.format(".1f")(t) + " s"
  : t < 600 ? d3.format(".0f")(t) + " s" : t >= 7200 ? `${Math.floor(t / 3600)} h ${Math.floor(t / 60) % 60} min` : `${Math.floor(t / 60)} min ${Math.round(t % 60)} s`);
/**
 * The CSS class with a broker's colour: c1 to c6. Further brokers reuse them with a stripe.
 * @param {number} broker
 */
export const colour = broker => `c${(broker - 1) % 6 + 1}${broker > 6 ? " again" : ""}`;
/**
 * A time as the event list and the player show it. Only long runs show minutes.
 * @param {number} t @param {number} end of the run @param {number} digits
 */
export function stamp(t, end, digits) {
  if (end < 600) return d3.format(`.${digits}f`)(t);
  const whole = Math.floor(t / 60), rest = Math.min(t - 60 * whole, 60 - 0.1 ** digits), two = (/** @type {string} */ text) => text.replace(/^\d(?!\d)/, "0$&");
  return `${end < 7200 ? whole : `${Math.floor(whole / 60)}:${two(String(whole % 60))}`}:${two(d3.format(`.${digits}f`)(rest))}`;
}
/**
 * Keeps a number and its unit on one line.
 * @param {string} text
 */
export const tight = text => text.replace(/(\d) (?=(ms|s|min|h|kB|MB)\b)/g, "$1\u00a0");
/** @param {number} t */
export const clock = t => d3.format(".3f")(t) + " s";
/** @param {(string | number)[]} names */
export const list = names => names.length < 2 ? String(names.length ? names[0] : "")
  : names.slice(0, -1).join(", ") + " and " + names[names.length - 1];
/** @param {string[]} names */
export const few = names => names.length > 3 ? `${names.length} partitions` : list(names);
/** @param {number} n @param {string} noun @param {string} [plural] */
export const many = (n, noun, plural = noun + "s") => `${count(n)} ${n === 1 ? noun : plural}`;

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
  crashed: ["crashed", "has crashed"], "without power": ["no power", "has lost power"],
  "cut off": ["isolated", "is isolated by a network partition"], "partly cut off": ["partly isolated", "is partly isolated by a network partition"],
  "slow disk": ["slow disk", "has a slow disk"], "full disk": ["full disk", "has a full disk"], "failed disk": ["failed disk", "has a failed disk"],
  "bad link": ["degraded link", "has a degraded network link"], "wrong clock": ["clock skew", "has a skewed clock"],
  "not started": ["not started", "has not started"], restarted: ["restarted", "has restarted and has no assignment yet"],
};
/** @param {string} state */
export const stateLabel = state => STATES[state] ? STATES[state][0] : state;
/** @param {string} state */
export const phrase = state => STATES[state] ? STATES[state][1] : "is " + state;
/** @param {Stray} stray */
export const strayLabel = stray => stray.kind === "stored twice" ? "duplicated" : "reordered";

/**
 * A machine's name with its kind, if the name does not show it.
 * @param {Run} run @param {string} host
 */
export const hostName = (run, host) => run.producers[host] ? "producer " + host : run.groups[host.split("/")[0]] ? "consumer " + host : host;

/**
 * The leader of a partition, in a few words.
 * @param {Run} run @param {string} name @param {number} t
 */
export function leading(run, name, t) {
  const now = truth(run, name, t), leader = `broker ${now.official}`;
  switch (now.kind) {
    case "none": return "offline: no leader";
    case "unborn": return "not created yet";
    case "unaware": return `leader ${leader} is unavailable${now.leaders.length ? `; broker ${now.leaders[0]} still acts as leader` : ""}`;
    case "two": return `${leader} is the leader; broker ${now.others[0]} is a stale leader`;
    case "alone": return `leader ${leader} is isolated from its followers`;
    case "unheard": return `${leader} is elected but has not taken over yet`;
    default: return `${leader} is the leader` + (now.underMinIsr ? "; the ISR is below min.insync.replicas" : now.idle.length ? `; ${brokers(now.idle)} not replicating` : "");
  }
}

/**
 * "broker 2 is", "brokers 2 and 3 are"
 * @param {number[]} ids
 */
const brokers = ids => ids.length > 1 ? `brokers ${list(ids)} are` : `broker ${ids[0]} is`;

/**
 * The age of a machine's last heartbeat as a further sentence, or "" if none is overdue.
 * @param {Run} run @param {string} host @param {number} t
 */
function heartbeat(run, host, t) {
  const { silence } = heard(run, host, t), timeout = run.patience[host], setting = host.startsWith("broker ") ? "broker.session.timeout.ms" : "session.timeout.ms";
  return silence && timeout ? ` Its last heartbeat arrived ${seconds(silence)} ago (${setting} = ${timeout} s).` : "";
}

/**
 * The state of partitions that share it.
 * @param {Run} run @param {ReturnType<typeof truth>} now @param {string} names @param {number} t
 */
function partitionState(run, now, names, t) {
  const leader = `Broker ${now.official}`, overdue = heartbeat(run, "broker " + now.official, t);
  switch (now.kind) {
    case "unaware": return `${leader} ${now.state.dead ? phrase(now.state.state) : "has an offline log directory"} but is still the leader of ${names}.${overdue}`;
    case "two": return `${leader} is the elected leader of ${names}, but broker ${now.others[0]} still acts as leader.`;
    case "alone": return `${leader} is the leader of ${names} and is isolated from its followers.${overdue}`;
    case "unheard": return `${leader} is the elected leader of ${names} but has not taken over yet.`;
    case "none": return `There is no leader for ${names}.`;
    default: return now.underMinIsr ? `The ISR of ${names} has ${many(now.isr.length, "replica")}, fewer than min.insync.replicas=${now.least}.`
      : now.idle.length ? sentence(`${brokers(now.idle)} in the ISR of ${names} but not replicating`)
        : `The ISR of ${names} has ${now.isr.length} of ${now.replicas.length} replicas.`;
  }
}

/**
 * Sentences about the partitions that are not healthy. `minor` has those that are only under-replicated.
 * @param {Run} run @param {number} t
 */
function ofPartitions(run, t) {
  /** @type {Record<string, {now: ReturnType<typeof truth>, names: string[]}>} */
  const byState = {};
  for (const name of Object.keys(run.partitions)) {
    const now = truth(run, name, t), replicating = now.kind === "fine" && !now.idle.length;
    if (now.kind === "unborn" || replicating && !now.underMinIsr && now.isr.length === now.replicas.length) continue;
    const key = [now.kind, now.kind === "fine" ? [now.idle, now.isr.length, now.replicas.length, now.least] : [now.official, now.others]].join();
    (byState[key] = byState[key] || { now, names: [] }).names.push(name);
  }
  const order = ["two", "unaware", "none", "alone", "unheard", "fine"], states = Object.values(byState).sort((a, b) => order.indexOf(a.now.kind) - order.indexOf(b.now.kind));
  const down = states.filter(({ now }) => now.kind === "unaware"), merged = down.length > 1 ? down : [];
  const major = merged.length ? [`Brokers ${list(down.map(({ now }) => now.official).sort((a, b) => a - b))} are unavailable but are still the leaders of ${few(down.flatMap(({ names }) => names))}.`] : [];
  /** @type {string[]} */
  const minor = [];
  for (const { now, names } of states.filter(state => !merged.includes(state)))
    (now.kind === "fine" && !now.underMinIsr && !now.idle.length ? minor : major).push(partitionState(run, now, few(names), t));
  return { major, minor };
}

/** @param {Run} run @param {string} name @param {Group} group @param {number} t */
function ofGroup(run, name, group, t) {
  const state = since(group.states, t);
  if (state && ["joining", "sharing out"].includes(state[1])) return [`Group ${name} is rebalancing.`];
  const consumed = Object.keys(run.partitions).filter(p => reads(group, p)), stalled = consumed.filter(p => ownerState(run, group, p, t));
  if (stalled.length) {
    const member = /** @type {string} */ (owner(group, stalled[0], t)), owned = stalled.filter(p => owner(group, p, t) === member);
    return [`Consumer ${member}, the last owner of ${few(owned)}, ${phrase(ownerState(run, group, owned[0], t))}.${machine(run, member, t).state === "stopped" ? "" : heartbeat(run, member, t)}`];
  }
  const behind = sum(consumed.map(p => reader(run, name, p, t).behind));
  return behind > 1000 ? [`Group ${name} is ${count(behind)} records behind the high watermark.`] : [];
}

/**
 * The records above the last stable offset, in partitions that have a read_committed consumer.
 * @param {Run} run @param {number} t
 */
function ofTransactions(run, t) {
  /** @type {Map<string, {names: string[], records: number}>} */
  const byProducer = new Map();
  for (const name of Object.keys(run.held || {})) {
    const now = held(run, name, t);
    if (!now || !Object.keys(run.groups).some(g => careful(run, g) && reads(run.groups[g], name))) continue;
    const { names, records } = byProducer.get(now.who || "") || { names: [], records: 0 };
    byProducer.set(now.who || "", { names: [...names, name], records: records + now.records });
  }
  return [...byProducer].map(([producer, { names, records }]) => `${many(records, "record")} in ${few(names)} ${records > 1 ? "are" : "is"} beyond the last stable offset.`
    + (producer ? ` Producer ${producer} has an open transaction.` : ""));
}

/** @param {Run} run @param {string} producer @param {number} t */
function ofProducer(run, producer, t) {
  const now = tally(run, producer, t), sentences = [];
  const records = (/** @type {number} */ n) => `${many(n, "acknowledged record")} from producer ${producer} ${n > 1 ? "are" : "is"}`;
  if (now.lost) sentences.push(`${records(now.lost)} lost.`);
  else if (now.risk > now.total / 500) {
    const holders = [...new Set(Object.keys(run.partitions).map(name => alone(run, name, t)).filter(Boolean))];
    sentences.push(`${records(now.risk)} stored on ${holders.length === 1 ? "broker " + holders[0] : "one broker"} only.`);
  }
  if (now.waiting > now.total / 100) sentences.push(`Producer ${producer} has ${many(now.waiting, "unacknowledged record")}.`);
  return sentences;
}

/**
 * Everything that is unusual at a time, the most important first.
 * @param {Run} run @param {number} t
 */
export function observations(run, t) {
  const { major, minor } = ofPartitions(run, t);
  major.push(...ofTransactions(run, t), ...Object.keys(run.producers).flatMap(producer => ofProducer(run, producer, t)));
  for (const s of run.strays) if (s.t <= t) major.push(`${many(s.records, "record")} from producer ${s.who} ${s.records > 1 ? "are" : "is"} ${strayLabel(s)} in ${s.partition}.`);
  for (const [name, group] of Object.entries(run.groups)) major.push(...ofGroup(run, name, group, t));
  const impaired = Object.keys(run.machines).map(host => ({ host, ...machine(run, host, t) })).filter(({ state }) => !["running", "stopping", "stopped", "not started"].includes(state));
  for (const found of [major.length ? undefined : impaired.find(({ well }) => !well), impaired.find(({ well }) => well)])
    if (found) major.push(sentence(`${hostName(run, found.host)} ${phrase(found.state)}`, found.host.includes(" ") ? "" : found.host));
  return [...new Set([...major, ...minor])];
}

/**
 * The two most important observations.
 * @param {Run} run @param {number} t
 */
export const caption = (run, t) => tight(observations(run, t).slice(0, 2).join(" "))
  || (Object.keys(run.partitions).length ? "No machine is impaired, and all replicas are in sync." : "No machine is impaired.");
