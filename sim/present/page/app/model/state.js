// What was true, and what was believed, at an instant. Pure functions over the data; no drawing.

/**
 * Value of a curve at t.
 * @param {Curve | undefined} curve @param {number} t
 */
export function at(curve, t) {
  if (!curve || !curve.length || t < curve[0]) return 0;
  let low = 0, high = curve.length / 2 - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    if (curve[2 * middle] <= t) low = middle; else high = middle - 1;
  }
  const t0 = curve[2 * low], v0 = curve[2 * low + 1];
  if (2 * low + 2 >= curve.length) return v0;
  const t1 = curve[2 * low + 2], v1 = curve[2 * low + 3];
  return Math.floor(v0 + (v1 - v0) * (t - t0) / Math.max(t1 - t0, 1e-9) + 1e-6);
}

/**
 * When a curve first reaches a value; undefined: never.
 * @param {Curve} curve @param {number} value
 */
export function reaches(curve, value) {
  for (let i = 0; i < curve.length; i += 2) {
    if (curve[i + 1] < value) continue;
    if (!i || curve[i + 1] === curve[i - 1]) return curve[i];
    return curve[i - 2] + (curve[i] - curve[i - 2]) * (value - curve[i - 1]) / (curve[i + 1] - curve[i - 1]);
  }
  return undefined;
}

/**
 * The last step that began by t.
 * @template {[number, ...any[]]} Step
 * @param {Step[] | undefined} steps @param {number} t @returns {Step | undefined}
 */
export function since(steps, t) {
  let found;
  for (const step of steps || []) if (step[0] <= t) found = step; else break;
  return found;
}

/** @param {number[]} values */
export const most = values => values.reduce((a, b) => Math.max(a, b), 0);
/** @param {number[]} values */
export const sum = values => values.reduce((a, b) => a + b, 0);

const DOWN = new Set(["crashed", "without power", "stopped", "starting", "not started"]);
const WELL = new Set(["running", "stopping", "slow", "slow disk", "bad link", "wrong clock", "full disk", "failed disk",
  "partly cut off"]);

/**
 * In truth: is this machine running, crashed, frozen, cut off, ...? dead: it does nothing. well: it works, if badly.
 * @param {Run} run @param {string} name @param {number} t
 */
export function machine(run, name, t) {
  const step = since(run.machines[name], t);
  const state = step ? step[1] : "running";
  return { state, since: step ? step[0] : 0, dead: DOWN.has(state) || state === "frozen", well: WELL.has(state) };
}

/**
 * Nothing that `from` sends arrives at `to`.
 * @param {Run} run @param {string} from @param {string} to @param {number} t
 */
export function blocked(run, from, to, t) {
  const step = since(run.cuts, t);
  return !!step && step[1].some(([a, b]) => a === from && b === to);
}

/**
 * What those that watch a machine know: how long they have heard nothing (0: as usual), and whether it is fenced.
 * @param {Run} run @param {string} name @param {number} t
 */
export function heard(run, name, t) {
  const silence = (run.silences[name] || []).find(([from, to]) => from <= t && (to === null || t < to));
  const number = name.startsWith("broker ") ? Number(name.slice(7)) : 0;
  let fenced = false;
  for (const [when, broker, is] of run.fenced) if (when <= t && broker === number) fenced = is;
  return { silence: silence ? t - silence[0] : 0, fenced };
}

/**
 * Whom this client, broker or the controller takes for the leader; null: for nobody, or it thinks nothing.
 * @param {Run} run @param {string} partition @param {string} who @param {number} t
 */
export function believes(run, partition, who, t) {
  const p = run.partitions[partition];
  if (who === "controller") return (since(p.registration, t) || p.registration[0])[1];
  if (DOWN.has(machine(run, who, t).state)) return null;
  const belief = since(p.beliefs[who], t);
  return belief && belief[1] > 0 ? belief[1] : null;
}

/**
 * Is this replica's disk out of service?
 * @param {Partition} p @param {number} broker @param {number} t
 */
export function offline(p, broker, t) {
  const step = since(p.offline[broker], t);
  return !!step && step[1];
}

/**
 * "orders-0" -> "orders"
 * @param {string} partition
 */
export const topicOf = partition => partition.replace(/-\d+$/, "");

/**
 * Who leads in truth. kind: "fine", "unaware" (dead, nobody noticed), "alone" (cut off from its followers), "two",
 * "unheard" (elected, has not heard of it), "none", "unborn". leaders: those who take writes now. idle: in sync by the
 * book, yet they copy nothing.
 * @param {Run} run @param {string} name @param {number} t
 */
export function truth(run, name, t) {
  const p = run.partitions[name];
  const [, official, epoch, isr, replicas = p.replicas] = since(p.registration, t) || p.registration[0];
  /** @param {number} b */
  const node = b => "broker " + b;
  const others = p.replicas.filter(b => b !== official && believes(run, name, node(b), t) === b
    && !machine(run, node(b), t).dead && !offline(p, b, t));
  const cutOff = (/** @type {number} */ b) => blocked(run, node(b), node(official), t) || blocked(run, node(official), node(b), t);
  const idle = isr.filter(b => !machine(run, node(b), t).well || offline(p, b, t) || b !== official && cutOff(b));
  const least = run.settings.min_isr[topicOf(name)] || 1;
  const base = { official, epoch, isr, replicas, idle, others, least, underMinIsr: official > 0 && isr.length < least, state: machine(run, node(official), t) };
  if (official <= 0) return { ...base, kind: epoch < 0 ? "unborn" : "none", leaders: others };
  if (base.state.dead || offline(p, official, t)) return { ...base, kind: "unaware", leaders: others };
  if (others.length) return { ...base, kind: "two", leaders: [official, ...others] };
  const followers = replicas.filter(b => b !== official);
  if (followers.length && followers.every(cutOff)) return { ...base, kind: "alone", leaders: [official] };
  if (believes(run, name, node(official), t) !== official) return { ...base, kind: "unheard", leaders: [] };
  return { ...base, kind: "fine", leaders: [official] };
}

/**
 * The partitions with most to tell, at most `most`, in their usual order; the rest are like them.
 * @param {Run} run @param {number} [limit]
 */
export function telling(run, limit = 6) {
  const names = Object.keys(run.partitions), longest = 1 + most(names.map(n => run.partitions[n].most));
  const score = (/** @type {string} */ name) => {
    const p = run.partitions[name];
    const orphans = sum(Object.values(run.groups).map(g =>
      g.owners.filter(o => o[2].includes(name) && (run.machines[o[1]] || []).length > 2).length));
    return 100 * p.cuts.length + 10 * p.registration.length + 5 * orphans + p.most / longest;
  };
  const best = new Set(names.slice().sort((a, b) => score(b) - score(a)).slice(0, limit));
  return names.filter(name => best.has(name));
}

/**
 * The offsets to show for a span of time: the same scale in every run, so that pictures compare.
 * @param {Run[]} runs @param {string} name @param {number[]} span
 */
export function scope(runs, name, [from, to]) {
  const logs = runs.map(r => r.partitions[name]).filter(Boolean);
  const ends = (/** @type {number} */ t) => logs.flatMap(p => p.replicas.map(b => at(p.end[b], t)));
  const places = (/** @type {number} */ t) => runs.flatMap(r => Object.values(r.groups).map(g => g.position[name] || []).filter(c => c.length).map(c => at(c, Math.max(t, c[0]))));
  const start = from <= 0 ? Math.min(...ends(0), ...places(0)) : Math.min(...ends(from), ...logs.map(p => at(p.visible, from)));
  const cuts = logs.flatMap(p => p.cuts.filter(c => c.t > from && c.t <= to).map(c => c.to));
  const high = Math.max(start + 1, ...cuts, ...ends(from), ...ends((from + to) / 2), ...ends(to));
  return [start > high / 20 ? start - (high - start) / 5 : 0, high];  // with room to see where the logs begin to differ
}

/**
 * The broker that alone holds acknowledged records of a partition, or null.
 * @param {Run} run @param {string} name @param {number} t
 */
export function alone(run, name, t) {
  const p = run.partitions[name];
  if (p.replicas.length < 2) return null;
  const others = (/** @type {number} */ b) => most(p.replicas.filter(o => o !== b).map(o => at(p.end[o], t)));
  return p.replicas.find(b => Math.min(at(p.acknowledged[b], t), at(p.end[b], t)) > others(b) + p.most / 500) || null;
}

/**
 * From whom a broker copies, and whether anything comes.
 * @param {Run} run @param {string} name @param {number} b @param {number} t
 */
export function copies(run, name, b, t) {
  const me = "broker " + b, from = believes(run, name, me, t);
  if (!from || from === b || machine(run, me, t).dead || offline(run.partitions[name], b, t)) return null;
  const source = "broker " + from;
  return { from, flows: machine(run, me, t).well && machine(run, source, t).well && believes(run, name, source, t) === from
    && !blocked(run, me, source, t) && !blocked(run, source, me, t) };
}

/**
 * Who owns a partition in a group now.
 * @param {Group} group @param {string} partition @param {number} t
 */
export function owner(group, partition, t) {
  let found = null;  // a dead member keeps its partitions until they are given to another
  for (const [when, who, list] of group.owners)
    if (when <= t) {
      if (list.includes(partition)) found = who; else if (found === who) found = null;
    }
  return found;
}

/**
 * The state of a partition's owner if it is not consuming: its machine's state, or "restarted" for a new process
 * without an assignment. Otherwise "".
 * @param {Run} run @param {Group} group @param {string} partition @param {number} t
 */
export function ownerState(run, group, partition, t) {
  const who = owner(group, partition, t), now = who && machine(run, who, t);
  if (!who || !now) return "";
  if (now.dead) return now.state;
  const given = group.owners.filter(o => o[1] === who && o[0] <= t && o[2].includes(partition)).pop();
  return given && (run.machines[who] || []).some(([when, state]) => when > given[0] && when <= t && DOWN.has(state)) ? "restarted" : "";
}

/**
 * The high watermark; curves are thinned one by one, so it is held at the longest log.
 * @param {Partition} p @param {number} t
 */
export const watermark = (p, t) => Math.min(at(p.visible, t), most(p.replicas.map(b => at(p.end[b], t))));

/**
 * Where a group stands in a partition: position, committed offset (null: none yet), and how far behind.
 * @param {Run} run @param {string} groupName @param {string} partition @param {number} t
 */
export function reader(run, groupName, partition, t) {
  const group = run.groups[groupName], visible = watermark(run.partitions[partition], t);
  const position = group.position[partition], committed = group.committed[partition];
  const place = position && t >= position[0] ? at(position, t) : null;
  const commit = committed && committed.length && t >= committed[0] ? at(committed, t) : null;
  const behind = Math.max(0, visible - (place === null ? commit || 0 : place));
  return { place, commit, visible, behind: behind * 500 < run.partitions[partition].most ? 0 : behind };
}

/**
 * Does a group ever read this partition?
 * @param {Group} group @param {string} partition
 */
export const reads = (group, partition) => group.owners.some(o => o[2].includes(partition));

/**
 * The longest pause of a group's partitions. Data of earlier releases has it only among the causes.
 * @param {Run} run @param {string} group
 */
export const longestPause = (run, group) => run.delivery[group]?.pause ?? causeOf(run, "pause", [group])?.amount ?? 0;

/**
 * The records that a group committed but never processed. Data of earlier releases has them only among the causes.
 * @param {Run} run @param {string} group
 */
export function unprocessed(run, group) {
  const delivery = run.delivery[group];
  if (!delivery) return 0;
  return delivery.unprocessed ?? (delivery.skipped ? 0 : sum((run.causes || []).filter(c => c.harm === "skipped" && c.of === group).map(c => c.amount)));
}

/**
 * Does it get committed records only?
 * @param {Run} run @param {string} group
 */
export const careful = (run, group) => (run.settings.values[group] || {})["isolation.level"] === "read_committed";

/**
 * What an open transaction keeps from readers of committed records now; null: nothing. who: whose transaction it is;
 * null: it has ended, and followers do not know yet.
 * @param {Run} run @param {string} name of a partition @param {number} t
 */
export function held(run, name, t) {
  const wait = ((run.held || {})[name] || []).find(([from, to]) => from <= t && (to === null || t < to));
  const records = wait ? watermark(run.partitions[name], t) - wait[3] : 0;
  return wait && records > 0 ? { since: wait[0], who: wait[2], from: wait[3], records } : null;
}

/**
 * The longest time for which the last stable offset stalled in a partition that these read_committed groups consume.
 * @param {Run} run @param {string[]} [groups]
 */
export function longestHold(run, groups = Object.keys(run.groups)) {
  const consumed = Object.entries(run.held || {}).filter(([name]) => groups.some(g => careful(run, g) && reads(run.groups[g], name)));
  return most(consumed.flatMap(([, stalls]) => stalls.map(([from, to]) => (to ?? run.end) - from)));
}

/**
 * The tally of a producer: handed to send(), acknowledged, of these on one broker only or lost, still waiting.
 * @param {Run} run @param {string} name @param {number} t
 */
export function tally(run, name, t) {
  const p = run.producers[name];
  const told = at(p.acknowledged, t), handed = Math.max(at(p.handed, t), told);
  const lost = Math.min(at(p.lost, t), told), risk = Math.max(0, Math.min(at(p.alone, t), told - lost));
  const waiting = handed - told - (t >= run.end * 0.999 ? p.counts.failed : 0);
  return { handed, told, risk, lost, waiting: Math.max(0, waiting), total: Math.max(1, p.counts.sent) };
}

/**
 * A count over all producers.
 * @param {Run} run @param {keyof Counts} key
 */
export const counted = (run, key) => sum(Object.values(run.producers).map(p => p.counts[key] || 0));
/**
 * The longest time a record waited for its answer.
 * @param {Run} run
 */
export const longestWait = run => most(Object.values(run.producers).map(p => p.longest));

/**
 * Whether a client is the named one or an instance of it, as checkout/2 is of checkout.
 * @param {string} client @param {string} name
 */
export const belongs = (client, name) => client === name || client.startsWith(name + "/");

const KIN = { failed: ["failed", "uncertain"], skipped: ["skipped", "passed over"] };

/**
 * Why these clients suffered such a harm: the worst of it.
 * @param {Run} run @param {string} harm @param {string[]} [names] producers or groups; none: any
 * @returns {Cause | undefined}
 */
export function causeOf(run, harm, names) {
  const kin = /** @type {Record<string, string[]>} */ (KIN)[harm] || [harm];
  return (run.causes || []).filter(c => kin.includes(c.harm) && (!names || names.some(name => belongs(name, c.of)))).sort((a, b) => b.amount - a.amount)[0];
}

/**
 * Why that happened of which a line of the story tells.
 * @param {Run} run @param {Line} line
 */
export function causeOfLine(run, line) {
  const place = run.story.indexOf(line);
  return (run.causes || []).find(c => c.lines.includes(place));
}

/**
 * When that harm can be seen in the pictures.
 * @param {Run} run @param {Cause} cause @returns {number | undefined}
 */
export function seenAt(run, cause) {
  const gone = run.lost.filter(l => cause.harm === "lost" && l.broker && belongs(l.who, cause.of)).map(l => l.gone);
  const line = run.story[cause.lines[0]];
  if (cause.timed && cause.from !== null && cause.to !== null) return cause.from + 0.4 * (cause.to - cause.from);  // while it lasts
  return gone.length ? Math.min(...gone) : line ? line.t : cause.from === null ? undefined : cause.from;
}
