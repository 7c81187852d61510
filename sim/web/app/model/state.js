// Pure functions that read the state of a run at a given time: the actual state, and what each machine believes.

/**
 * The value of a curve at time t, rounded down. It is 0 before the first point.
 * @param {Curve | undefined} curve @param {number} t
 */
export function valueAt(curve, t) {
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
 * The time at which a curve first reaches a value, or undefined if it never does.
 * @param {Curve} curve @param {number} value
 */
export function timeToReach(curve, value) {
  for (let i = 0; i < curve.length; i += 2) {
    if (curve[i + 1] < value) continue;
    if (!i || curve[i + 1] === curve[i - 1]) return curve[i];
    return curve[i - 2] + (curve[i] - curve[i - 2]) * (value - curve[i - 1]) / (curve[i + 1] - curve[i - 1]);
  }
  return undefined;
}

/**
 * The last step that starts at or before t.
 * @template {[number, ...any[]]} Step
 * @param {Step[] | undefined} steps @param {number} t @returns {Step | undefined}
 */
export function stepAt(steps, t) {
  let found;
  for (const step of steps || []) if (step[0] <= t) found = step; else break;
  return found;
}

/**
 * The largest value, or 0 if no value is positive.
 * @param {number[]} values
 */
export const maxOf = values => values.reduce((a, b) => Math.max(a, b), 0);
/** @param {number[]} values */
export const sum = values => values.reduce((a, b) => a + b, 0);

/** The leader epoch in the registration of a partition whose topic is deleted. */
const DELETED_EPOCH = -2;
const DOWN = new Set(["crashed", "halted", "exited", "without power", "stopped", "starting", "not started"]);
const WORKING = new Set(["running", "stopping", "slow", "slow disk", "bad link", "wrong clock", "full disk", "failed disk",
  "partly cut off"]);

/**
 * The actual state of a machine, such as running, crashed or frozen. A `dead` machine does nothing. A `working` machine
 * operates, but it may be degraded.
 * @param {Run} run @param {string} name @param {number} t
 */
export function machineState(run, name, t) {
  const step = stepAt(run.machines[name], t);
  const state = step ? step[1] : "running";
  return { state, dead: DOWN.has(state) || state === "frozen", working: WORKING.has(state) };
}

/**
 * Whether the network drops all messages from one machine to another.
 * @param {Run} run @param {string} from @param {string} to @param {number} t
 */
export function isBlocked(run, from, to, t) {
  const step = stepAt(run.cuts, t);
  return !!step && step[1].some(([a, b]) => a === from && b === to);
}

/**
 * The time at which the timeouts of all broker sessions last began: a new KRaft controller took over, or ZooKeeper
 * regained its majority. It is t while no session can expire.
 * @param {Run} run @param {number} t
 */
function brokerSessionsStart(run, t) {
  if (!run.control) return 0;
  let start = 0, stopped = false, term = run.control.states[0][2];
  for (const [time, active, epoch, block] of run.control.states) {
    if (time > t) break;
    if (run.control.zookeeper ? stopped : active && epoch !== term) start = time;
    if (active) term = epoch;
    stopped = run.control.zookeeper ? block === "zookeeper_down" : !!block;
  }
  return stopped ? t : start;
}

/**
 * A machine as the controller, ZooKeeper or the group coordinator sees it. `silence` is the part of its session timeout
 * that has passed, or 0 if no heartbeat is overdue.
 * @param {Run} run @param {string} name @param {number} t
 */
export function heartbeatStatus(run, name, t) {
  const silence = (run.silences[name] || []).find(([from, to]) => from <= t && (to === null || t < to));
  const brokerId = name.startsWith("broker ") ? Number(name.slice(7)) : -1;
  let fenced = false;
  for (const [time, broker, isFenced] of run.fenced) if (time <= t && broker === brokerId) fenced = isFenced;
  const start = silence ? Math.max(silence[0], brokerId >= 0 ? brokerSessionsStart(run, t) : 0) : t;
  return { silence: t - start, fenced };
}

/**
 * The leader of a partition in the metadata of a client, a broker or the controller. The result is null if the client
 * or broker is down or knows no leader.
 * @param {Run} run @param {string} partition @param {string} host @param {number} t
 */
export function believedLeader(run, partition, host, t) {
  const data = run.partitions[partition];
  if (host === "controller") return (stepAt(data.registration, t) || data.registration[0])[1];
  if (DOWN.has(machineState(run, host, t).state)) return null;
  const belief = stepAt(data.beliefs[host], t);
  return belief && belief[1] >= 0 ? belief[1] : null;
}

/**
 * Whether the log directory of a replica is offline.
 * @param {Partition} partition @param {number} broker @param {number} t
 */
export function isOffline(partition, broker, t) {
  const step = stepAt(partition.offline[broker], t);
  return !!step && step[1];
}

/**
 * "orders-0" -> "orders"
 * @param {string} partition
 */
const topicOf = partition => partition.replace(/-\d+$/, "");

/**
 * The actual leadership of a partition. `elected` is the leader in the controller's metadata, and `leaders` are the
 * brokers that accept writes. `notReplicating` are the members of the ISR that cannot replicate. `kind` is one of:
 * - "normal": the elected leader is the only leader.
 * - "leader down": the elected leader is dead or its log is offline, and it has not been replaced yet.
 * - "leader isolated": the leader is partitioned from all its followers.
 * - "stale leader": a former leader still acts as leader.
 * - "taking over": the elected leader has not learned of its election yet.
 * - "none": the partition has no leader.
 * - "not created": the partition does not exist yet.
 * - "deleted": its topic was deleted.
 * @param {Run} run @param {string} name @param {number} t
 */
export function leadership(run, name, t) {
  const partition = run.partitions[name];
  const [, elected, epoch, isr, replicas = partition.replicas] = stepAt(partition.registration, t) || partition.registration[0];
  /** @param {number} broker */
  const brokerName = broker => "broker " + broker;
  const staleLeaders = partition.replicas.filter(broker => broker !== elected && believedLeader(run, name, brokerName(broker), t) === broker
    && !machineState(run, brokerName(broker), t).dead && !isOffline(partition, broker, t));
  const isIsolated = (/** @type {number} */ broker) => isBlocked(run, brokerName(broker), brokerName(elected), t) || isBlocked(run, brokerName(elected), brokerName(broker), t);
  const notReplicating = isr.filter(broker => !machineState(run, brokerName(broker), t).working || isOffline(partition, broker, t) || broker !== elected && isIsolated(broker));
  const recreation = stepAt(partition.recreated || [], t), minIsr = recreation ? recreation[1] : run.settings.min_isr[topicOf(name)] || 1;
  const base = { elected, epoch, isr, replicas, notReplicating, staleLeaders, underMinIsr: elected >= 0 && isr.length < minIsr, state: machineState(run, brokerName(elected), t) };
  if (elected < 0) return { ...base, kind: epoch === DELETED_EPOCH ? "deleted" : epoch < 0 ? "not created" : "none", leaders: staleLeaders };
  if (base.state.dead || isOffline(partition, elected, t)) return { ...base, kind: "leader down", leaders: staleLeaders };
  if (staleLeaders.length) return { ...base, kind: "stale leader", leaders: [elected, ...staleLeaders] };
  const followers = replicas.filter(broker => broker !== elected);
  if (followers.length && followers.every(isIsolated)) return { ...base, kind: "leader isolated", leaders: [elected] };
  if (believedLeader(run, name, brokerName(elected), t) !== elected) return { ...base, kind: "taking over", leaders: [] };
  return { ...base, kind: "normal", leaders: [elected] };
}

/**
 * The names of the six most eventful partitions, in their usual order.
 * @param {Run} run
 */
export function mostEventfulPartitions(run) {
  const names = Object.keys(run.partitions), longest = 1 + maxOf(names.map(n => run.partitions[n].most));
  const score = (/** @type {string} */ name) => {
    const partition = run.partitions[name];
    const failedOwners = sum(Object.values(run.groups).map(g =>
      g.owners.filter(o => o[2].includes(name) && (run.machines[o[1]] || []).length > 2).length));
    return 100 * partition.cuts.length + 10 * partition.registration.length + 5 * failedOwners + partition.most / longest;
  };
  const best = new Set(names.slice().sort((a, b) => score(b) - score(a)).slice(0, 6));
  return names.filter(name => best.has(name));
}

/**
 * The range of offsets to show for a time range. All runs use the same range, so that their charts can be compared.
 * @param {Run[]} runs @param {string} name @param {number[]} span
 */
export function offsetRange(runs, name, [from, to]) {
  const logs = runs.map(r => r.partitions[name]).filter(Boolean);
  const ends = (/** @type {number} */ t) => logs.flatMap(partition => partition.replicas.map(b => valueAt(partition.end[b], t)));
  const positions = (/** @type {number} */ t) => runs.flatMap(r => Object.values(r.groups).map(g => g.position[name] || []).filter(c => c.length).map(c => valueAt(c, Math.max(t, c[0]))));
  const start = from <= 0 ? Math.min(...ends(0), ...positions(0)) : Math.min(...ends(from), ...logs.map(partition => valueAt(partition.visible, from)));
  const truncatedEnds = logs.flatMap(partition => partition.cuts.filter(c => c.t > from && c.t <= to).map(c => c.to));
  const deleted = logs.filter(partition => partition.registration.some(([t, , epoch]) => epoch === DELETED_EPOCH && t > from && t <= to));
  if (deleted.length) return [0, maxOf(logs.map(partition => partition.most))];
  const high = Math.max(start + 1, ...truncatedEnds, ...ends(from), ...ends((from + to) / 2), ...ends(to));
  return [start > high / 20 ? start - (high - start) / 5 : 0, high];  // the margin shows where the logs diverge
}

/**
 * The broker that has the only replica of some acknowledged records of a partition, or null.
 * @param {Run} run @param {string} name @param {number} t
 */
export function soleHolder(run, name, t) {
  const partition = run.partitions[name];
  if (partition.replicas.length < 2) return null;
  const longestOtherLog = (/** @type {number} */ b) => maxOf(partition.replicas.filter(o => o !== b).map(o => valueAt(partition.end[o], t)));
  return partition.replicas.find(b => Math.min(valueAt(partition.acknowledged[b], t), valueAt(partition.end[b], t)) > longestOtherLog(b) + partition.most / 500) ?? null;
}

/**
 * The members of a share group that a partition is assigned to at time t.
 * @param {Group} group @param {string} partition @param {number} t
 */
export function shareMembers(group, partition, t) {
  const latest = new Map(group.owners.filter(o => o[0] <= t).map(o => [o[1], o[2]]));
  return [...latest].filter(([, assigned]) => assigned.includes(partition)).map(([member]) => member);
}

/**
 * The member of a group that owns a partition at time t, or null. In a share group, no member owns a partition.
 * @param {Group} group @param {string} partition @param {number} t
 */
export function ownerOf(group, partition, t) {
  if (group.share) return null;
  let found = null;  // a dead member keeps its partitions until they are reassigned
  for (const [time, member, assigned] of group.owners)
    if (time <= t) {
      if (assigned.includes(partition)) found = member; else if (found === member) found = null;
    }
  return found;
}

/**
 * The state of a partition's owner if it is not consuming: its machine's state, or "restarted" for a new process
 * without an assignment. Otherwise "".
 * @param {Run} run @param {Group} group @param {string} partition @param {number} t
 */
export function ownerState(run, group, partition, t) {
  const member = ownerOf(group, partition, t), status = member && machineState(run, member, t);
  if (!member || !status) return "";
  if (status.dead) return status.state;
  const assignment = group.owners.filter(o => o[1] === member && o[0] <= t && o[2].includes(partition)).pop();
  return assignment && (run.machines[member] || []).some(([time, state]) => time > assignment[0] && time <= t && DOWN.has(state)) ? "restarted" : "";
}

/**
 * The high watermark. Each curve is downsampled separately, so the result is capped at the end of the longest log.
 * @param {Partition} partition @param {number} t
 */
export const highWatermark = (partition, t) => Math.min(valueAt(partition.visible, t), maxOf(partition.replicas.map(b => valueAt(partition.end[b], t))));

/**
 * The high watermark of a partition, and a group's distance to it.
 * @param {Run} run @param {string} groupName @param {string} partition @param {number} t
 */
export function consumerProgress(run, groupName, partition, t) {
  const group = run.groups[groupName], visible = highWatermark(run.partitions[partition], t);
  const positions = group.position[partition], commits = group.committed[partition];
  const position = positions && t >= positions[0] ? valueAt(positions, t) : null;
  const commit = commits && commits.length && t >= commits[0] ? valueAt(commits, t) : null;
  const behind = Math.max(0, visible - (position === null ? commit || 0 : position));
  return { visible, behind: behind * 500 < run.partitions[partition].most ? 0 : behind };
}

/**
 * Whether a group consumes a partition at any time in the run.
 * @param {Group} group @param {string} partition
 */
export const consumes = (group, partition) => group.owners.some(o => o[2].includes(partition));

/**
 * Whether a group uses isolation.level=read_committed.
 * @param {Run} run @param {string} group
 */
const isReadCommitted = (run, group) => (run.settings.values[group] || {})[run.groups[group]?.share ? "share.isolation.level" : "isolation.level"] === "read_committed";

/**
 * The records beyond the last stable offset, or null if there are none. `producer` has the open transaction. It is null
 * if the transaction has ended but the followers do not have its marker yet.
 * @param {Run} run @param {string} name of a partition @param {number} t
 */
export function unstableRecords(run, name, t) {
  const stall = ((run.held || {})[name] || []).find(([from, to]) => from <= t && (to === null || t < to));
  const records = stall ? highWatermark(run.partitions[name], t) - stall[3] : 0;
  return stall && records > 0 ? { producer: stall[2], from: stall[3], records } : null;
}

/**
 * The longest time for which the last stable offset stalled in a partition that these read_committed groups consume.
 * @param {Run} run @param {string[]} [groups]
 */
export function longestLsoStall(run, groups = Object.keys(run.groups)) {
  const consumed = Object.entries(run.held || {}).filter(([name]) => groups.some(g => isReadCommitted(run, g) && consumes(run.groups[g], name)));
  return maxOf(consumed.flatMap(([, stalls]) => stalls.map(([from, to]) => (to ?? run.end) - from)));
}

/**
 * A producer's records at time t: sent, acknowledged and lost. `lost` is a subset of the acknowledged records.
 * @param {Run} run @param {string} name @param {number} t
 */
export function recordCounts(run, name, t) {
  const producer = run.producers[name];
  const acked = valueAt(producer.acknowledged, t), sent = Math.max(valueAt(producer.handed, t), acked);
  return { sent, acked, lost: Math.min(valueAt(producer.lost, t), acked) };
}

/**
 * The sum of a count over all producers.
 * @param {Run} run @param {keyof Counts} key
 */
export const totalCount = (run, key) => sum(Object.values(run.producers).map(producer => producer.counts[key] || 0));
/**
 * Whether a client is the named one or an instance of it, as checkout/2 is of checkout.
 * @param {string} client @param {string} name
 */
export const isInstanceOf = (client, name) => client === name || client.startsWith(name + "/");

const RELATED_HARMS = { failed: ["failed", "uncertain"], skipped: ["skipped", "passed over"] };

/**
 * The cause of the largest problem of this kind that these clients had.
 * @param {Run} run @param {string} harm @param {string[]} [names] producers or groups; the default is all clients
 * @returns {Cause | undefined}
 */
export function causeOf(run, harm, names) {
  const harms = /** @type {Record<string, string[]>} */ (RELATED_HARMS)[harm] || [harm];
  return (run.causes || []).filter(c => harms.includes(c.harm) && (!names || names.some(name => isInstanceOf(name, c.of)))).sort((a, b) => b.amount - a.amount)[0];
}

/**
 * The answer of `why` to a problem.
 * @param {Run} run @param {Problem} problem
 */
export function causeOfProblem(run, problem) {
  const index = run.problems?.indexOf(problem);
  return run.causes?.find(c => c.problem === index)
    ?? run.causes?.find(c => c.harm === problem.harm && c.of === problem.of && c.problem === undefined);
}

/**
 * The cause of the problem that an event reports.
 * @param {Run} run @param {StoryEvent} event
 */
export function causeOfEvent(run, event) {
  const index = run.story.indexOf(event);
  return (run.causes || []).find(c => c.lines.includes(index));
}

/**
 * The time at which the charts show a problem best.
 * @param {Run} run @param {Cause} cause @returns {number | undefined}
 */
export function timeToShow(run, cause) {
  const lossTimes = run.lost.filter(l => cause.harm === "lost" && l.broker !== null && isInstanceOf(l.who, cause.of)).map(l => l.gone);
  const event = run.story[cause.lines[0]];
  if (cause.timed && cause.from !== null && cause.to !== null) return cause.from + 0.4 * (cause.to - cause.from);  // a time within the period
  return lossTimes.length ? Math.min(...lossTimes) : event ? event.t : cause.from === null ? undefined : cause.from;
}

/**
 * Joins the data of a run with what the report's document says about it.
 * @param {PageData["runs"][0]} entry @returns {Run}
 */
export const runOfEntry = ({ run, label, cures, figures, differing, changes, charts }) =>
  ({ ...run, label, cures, figures, differing, changes, charts,
    pictures: run.pictures && withinRun(run.pictures, run.end) });

/**
 * The end of a run is rounded, and the player must still reach the last picture.
 * @param {Pictures} pictures @param {number} end
 */
function withinRun(pictures, end) {
  return { ...pictures, steps: pictures.steps.map(step => step.t > end ? { ...step, t: end } : step) };
}
