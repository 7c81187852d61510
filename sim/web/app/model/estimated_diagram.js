// Converts the data of an earlier release to a diagram. That data has no traffic between machines, so the frames have
// no links. Their counts are read from downsampled curves.
import { worstProblem } from "./outcome.js";
import { consumerProgress, consumes, heartbeatStatus, highWatermark, isInstanceOf, isOffline } from "./state.js";
import { leadership, machineState, maxOf, mostEventfulPartitions, ownerOf, recordCounts } from "./state.js";
import { shareMembers, soleHolder, stepAt, sum, unstableRecords, valueAt } from "./state.js";
import { pluralize } from "./text.js";

const MAX_STEPS = 40;
const MAX_LINES = 3;
/** Events within this number of seconds share a step. */
const MERGE_WINDOW = 0.5;
/** The positions of a step's frames between its last event and the next step. The middle one shows the effect. */
const FRAME_POSITIONS = [0.001, 0.25, 0.5, 0.75, 0.95];
/** @type {Record<string, string>} The other states of a group are parts of a rebalance. */
const GROUP_STATES = { working: "stable", empty: "empty", dead: "empty" };

/** @param {Run} run @param {string} name @param {number} t @returns {MachineFrame} */
function machineFrame(run, name, t) {
  const { silence } = heartbeatStatus(run, name, t);
  const timeout = run.patience[name];
  const { state } = machineState(run, name, t);
  return { name, state, silence: silence && silence <= timeout ? [silence, timeout] : undefined };
}

/** @param {Run} run @param {string} name @param {number} t @returns {NodeFrame["role"]} */
function controlRole(run, name, t) {
  if (!run.control) return name === "controller" ? "active" : undefined;
  if (stepAt(run.control.states, t)?.[1] === name) return "active";
  const role = stepAt(run.control.nodes[name], t)?.[1];
  return role === "follower" ? "standby" : role === "candidate" ? role : undefined;
}

/** @param {Run} run @param {string} name @param {number} t @returns {NodeFrame} */
function nodeFrame(run, name, t) {
  const { fenced } = heartbeatStatus(run, name, t);
  return { ...machineFrame(run, name, t), role: controlRole(run, name, t), fenced };
}

/** @param {Run} run @param {string} name of a partition @param {number} t @returns {LaneFrame} */
function laneFrame(run, name, t) {
  const partition = run.partitions[name];
  const status = leadership(run, name, t);
  if (status.epoch < 0) return { replicas: [], watermark: null };
  const endOf = (/** @type {number} */ broker) => valueAt(partition.end[broker], t);
  const followerEnd = maxOf(status.replicas.filter(broker => broker !== status.elected).map(endOf));
  const replicas = status.replicas.map(broker => {
    const follower = status.isr.includes(broker) ? "in_sync" : "out_of_sync";
    const isStale = status.staleLeaders.includes(broker);
    const role = broker === status.elected ? "leader" : isStale ? "stale_leader" : follower;
    return {
      broker: `broker ${broker}`,
      [role]: 1,
      offline: Number(isOffline(partition, broker, t)),
      start: Math.min(endOf(broker), stepAt(partition.starts, t)?.[1] ?? 0),
      end: endOf(broker),
      only_here: role === "leader" && soleHolder(run, name, t) === broker ? endOf(broker) - followerEnd : 0,
    };
  });
  return {
    replicas,
    leaderless: Number(status.elected < 0),
    under_min_isr: Number(status.underMinIsr),
    watermark: status.leaders.includes(status.elected) ? highWatermark(partition, t) : null,
    unstable: unstableRecords(run, name, t)?.records,
  };
}

/** @param {Run} run @param {string} name @param {number} t @returns {ProducerFrame} */
function producerFrame(run, name, t) {
  const { sent, acked, lost } = recordCounts(run, name, t);
  const { failed } = run.producers[name].counts;
  const settings = run.settings.values[name] ?? run.settings.values[name.split("/")[0]];
  const frame = { ...machineFrame(run, name, t), acks: String(settings?.acks ?? ""), sent, acked, lost };
  if (failed && t < run.end) return frame;  // the data does not say when the records failed
  return { ...frame, failed, waiting: Math.max(0, sent - acked - failed) };
}

/**
 * The records between a group's position and the end of the leader's log.
 * @param {Run} run @param {string} group @param {string} partition @param {number} t
 */
function backlog(run, group, partition, t) {
  const { behind, visible } = consumerProgress(run, group, partition, t);
  const end = valueAt(run.partitions[partition].end[leadership(run, partition, t).elected], t);
  return behind + Math.max(0, end - visible);
}

/** @param {Run} run @param {string} name @param {string[]} partitions @param {number} t @returns {GroupFrame} */
function groupFrame(run, name, partitions, t) {
  const group = run.groups[name];
  const unread = partitions.map(p => consumes(group, p) ? backlog(run, name, p, t) : null);
  const owners = partitions.map(p => group.share ? shareMembers(group, p, t) : [ownerOf(group, p, t)]);
  const machines = Object.keys(run.machines).filter(machine => isInstanceOf(machine, name) && !run.producers[machine]);
  const members = [...new Set([...machines, ...group.owners.map(entry => entry[1])])].map(member => {
    /** @type {[number, number][]} */
    const owns = owners.flatMap((names, lane) => names.includes(member) ? [[lane, 1]] : []);
    return { ...machineFrame(run, member, t), owns, unread: sum(owns.map(([lane]) => unread[lane] ?? 0)) };
  });
  const [, state, , , protocol] = stepAt(group.states, t) ?? [];
  const kind = group.share ? "share" : protocol ? "consumer" : "classic";
  return { name, kind, state: state ? GROUP_STATES[state] ?? "rebalancing" : "", members, unread };
}

/** @param {Run} run @param {string[]} partitions @param {number} t @param {string} text @returns {Frame} */
function estimateFrame(run, partitions, t, text) {
  const machines = new Set(Object.keys({ ...run.machines, ...run.control?.nodes }));
  const controllers = run.control ? [...machines].filter(name => /^(controller( \d+)?|zookeeper)$/.test(name))
    : ["controller"];
  return {
    t,
    text,
    controllers: controllers.map(name => nodeFrame(run, name, t)),
    brokers: run.settings.brokers.map(id => ({ ...nodeFrame(run, `broker ${id}`, t), rack: run.settings.racks[id] })),
    lanes: partitions.map(name => laneFrame(run, name, t)),
    producers: Object.keys(run.producers).map(name => producerFrame(run, name, t)),
    groups: Object.keys(run.groups).map(name => groupFrame(run, name, partitions, t)),
    links: [],
    cuts: stepAt(run.cuts, t)?.[1],
  };
}

/**
 * The key events, grouped into the steps between the first and the last one.
 * @param {Run} run @param {number} window in seconds @returns {StoryEvent[][]}
 */
function groupEvents(run, window) {
  /** @type {StoryEvent[][]} */
  const groups = [];
  for (const event of run.story.filter(({ t, lesser }) => !lesser && t > 0 && t < run.end)) {
    const last = groups[groups.length - 1];
    if (last && event.t - last[0].t < window) last.push(event);
    else groups.push([event]);
  }
  return groups.length + 2 > MAX_STEPS ? groupEvents(run, 2 * window) : groups;
}

/** @param {StoryEvent[]} events */
function linesOf(events) {
  const lines = events.map(event => event.text);
  if (lines.length <= MAX_LINES) return lines;
  return [...lines.slice(0, MAX_LINES - 1), `${pluralize(lines.length - MAX_LINES + 1, "more event")} follow`];
}

/** @param {Run} run @returns {Diagram} */
function estimateDiagram(run) {
  const partitions = mostEventfulPartitions(run);
  const lanes = partitions.map(name => ({ label: name, partitions: [name] }));
  /** @type {Diagram} */
  const diagram = { steps: [], frames: [], lanes, estimated: true };
  /** @param {Pick<DiagramStep, "t" | "kind" | "lines">} step @param {number} from @param {number} to */
  const addStep = (step, from, to, text = "") => {
    const times = to > from ? FRAME_POSITIONS.map(position => from + position * (to - from)) : [from];
    const first = diagram.frames.length;
    diagram.steps.push({ ...step, first, frame: first + Math.floor(times.length / 2) });
    diagram.frames.push(...times.map(t => estimateFrame(run, partitions, t, text)));
  };
  const groups = groupEvents(run, MERGE_WINDOW);
  const startOf = (/** @type {number} */ index) => groups[index]?.[0].t ?? run.end;
  addStep({ t: 0, kind: "start", lines: ["The run starts"] }, 0, startOf(0));
  groups.forEach((events, i) => {
    const kind = events.some(event => event.kind === "fault") ? "fault" : "event";
    addStep({ t: startOf(i), kind, lines: linesOf(events) }, events[events.length - 1].t, startOf(i + 1));
  });
  const problem = worstProblem(run);
  const result = problem?.text.replace(/\.$/, "") ?? "The run ends";
  addStep({ t: run.end, kind: "result", lines: [result] }, run.end, run.end, problem?.cause?.says[0]);
  return diagram;
}

/**
 * The page calls this once for each stored run, so all other scripts can rely on the diagram.
 * @param {Run} run @returns {Run}
 */
export const withDiagram = run => run.diagram ? run : { ...run, diagram: estimateDiagram(run) };
