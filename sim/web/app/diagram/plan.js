// The decisions that are the same for all frames of a run, so that the layout and the scale of the logs are stable.
import { recordLabels } from "../model/record_labels.js";
import { sum } from "../model/state.js";
import { isFaulty, unique } from "./cards.js";
import { Scene, actsAsLeader, partitionCount } from "./scene.js";
import { Stack } from "./stack.js";
import { wrapSpans } from "./text_line.js";

export const MARGIN = 4;
const MAX_COLUMNS = 12, USUAL_ROWS = 4, MAX_ROWS = 7, USUAL_GROUPS = 4;
/** Named records of several partitions are drawn in rows if they have at most this many replicas in total. */
const MAX_RECORD_LOGS = 6;
const MIN_RATE_SAMPLES = 5;
const BROKER_RANK = { replica: 1, leader: 2, affected: 3 };

/**
 * The offsets that a lane gains in a second while it grows. The median ignores preloaded records and elections.
 * @param {Frame[]} frames @param {number} lane
 */
function writeRate(frames, lane) {
  const ends = frames.map(frame => sum(frame.lanes[lane].replicas.map(replica =>
    replica.end * (replica.leader || 0) / partitionCount(replica))));
  const rates = frames.slice(1).map((frame, i) => (ends[i + 1] - ends[i]) / (frame.t - frames[i].t))
    .filter(rate => rate > 0 && rate < Infinity).sort((a, b) => a - b);
  return rates.length < MIN_RATE_SAMPLES ? 0 : rates[rates.length >> 1];
}

/**
 * The times of the pictures that can need more space than the picture before. The logs have a fixed size, so that the
 * copies of a record and the high watermark do not matter.
 * @param {Pictures | undefined} pictures
 */
function layoutTimes(pictures) {
  const steps = pictures?.steps ?? [];
  const shapes = steps.map(({ partitions }) => JSON.stringify(partitions.map(({ leader, watermark, groups, outside }) =>
    [leader, watermark < 0, outside, groups.map(({ member, position, committed, received }) =>
      [member, position < 0, committed < 0, received.length, received.filter(([, , isDone]) => isDone).length])])));
  return steps.filter((step, i) => step.arrivals?.length || shapes[i] !== shapes[i - 1]).map(step => step.t);
}

export class Plan {
  /**
   * @param {Run} run @param {Diagram} diagram @param {ClusterViewOptions} options @param {DiagramChoice} choice
   * @param {string} id The prefix of the ids in this SVG.
   * @param {(plan: Plan) => Places} spread Places the parts side by side, unless they are stacked.
   */
  constructor(run, diagram, options, { lane: opened = -1, group }, id, spread) {
    this.id = id;
    this.diagram = diagram;
    this.pictures = run.pictures;
    this.pictureTimes = run.pictures?.steps.map(step => step.t) ?? [];
    this.labels = run.pictures && recordLabels(run.pictures);
    this.excerpts = run.drawings?.order ?? [];
    /** After this time, the totals of a producer include records that `--focus` has left out. */
    this.estimatesFrom = run.estimated_periods?.[0][0] ?? Infinity;
    this.knows = options.knows || (() => true);
    this.pickable = Boolean(options.onPick);
    this.isLow = Boolean(options.isLow);
    this.stack = options.stackWidth ? new Stack(options.stackWidth) : null;
    this.opened = opened in diagram.lanes;
    this.lanes = this.opened ? [opened] : diagram.lanes.map((_, lane) => lane);
    this.partitions = this.lanes.flatMap(lane => diagram.lanes[lane].partitions);
    this.rates = diagram.lanes.map((_, lane) => writeRate(diagram.frames, lane));
    /** @type {Map<string, number>} */
    this.maxima = new Map();
    /** @type {Scene[]} */
    this.scenes = diagram.frames.map(frame => new Scene(this, frame));
    const frameTimes = diagram.frames.map(frame => frame.t);
    for (const t of layoutTimes(run.pictures))
      this.scenes.push(new Scene(this, diagram.frames[Math.max(0, d3.bisectRight(frameTimes, t) - 1)], t));
    this.inRows = this.fitsInRows();
    this.brokerRanks = this.rankBrokers();
    const brokers = this.most("all brokers", scene => scene.frame.brokers.length);
    const rows = brokers <= MAX_ROWS ? brokers : Math.max(USUAL_ROWS, this.brokerRanks.size);
    this.maxBrokers = this.inRows ? Math.min(MAX_ROWS, rows) : MAX_COLUMNS;
    this.producers = unique(diagram.frames.flatMap(frame => frame.producers.map(producer => producer.name)));
    this.groups = this.chooseGroups();
    this.mainGroup = group && this.groups.includes(group) ? group : this.groups[0];
    /** The diagram lacks space, so a box can have only the number of its partition, and the columns can differ. */
    this.hasShortNames = false;
    /** @type {Places} */
    this.places = this.stack ?? spread(this);
    this.width = this.places.width;
  }

  /**
   * The maximum of a measure over all frames. It is computed once for each key.
   * @param {string} key @param {(scene: Scene) => number | boolean} measure @returns {number}
   */
  most(key, measure) {
    if (!this.maxima.has(key)) this.maxima.set(key, Math.max(0, ...this.scenes.map(scene => Number(measure(scene)))));
    return this.maxima.get(key) || 0;
  }

  /**
   * The lines of a heading in the cluster. The stacked diagram has the height for full texts.
   * @param {Spans} spans @param {number} indent The part of the cluster's width that the heading cannot use.
   */
  linesOf(spans, indent) {
    return wrapSpans(spans, this.places.cluster.w - indent, Boolean(this.stack));
  }

  /** @param {number} lane */
  isShared(lane) {
    return this.diagram.lanes[lane].partitions.length > 1;
  }

  /**
   * The offset at the right end of a log. In a shared lane, a log shows the mean of the broker's replicas.
   * @returns {number}
   */
  logScale() {
    return this.most("log end", ({ frame }) => {
      const replicas = this.lanes.flatMap(lane => frame.lanes[lane].replicas);
      return Math.max(1, ...replicas.map(replica => replica.end / partitionCount(replica)));
    });
  }

  /** @returns {boolean} */
  fitsInRows() {
    if (this.lanes.some(lane => this.isShared(lane))) return false;
    const logs = this.most("logs", ({ frame }) => sum(this.lanes.map(lane => frame.lanes[lane].replicas.length)));
    return this.lanes.length === 1 || Boolean(this.pictures) && logs <= MAX_RECORD_LOGS;
  }

  /** @returns {Map<string, number>} The brokers that have a replica or a fault at some time. */
  rankBrokers() {
    const ranks = new Map();
    /** @param {string} name @param {number} rank */
    const raise = (name, rank) => ranks.set(name, Math.max(rank, ranks.get(name) || 0));
    for (const scene of this.scenes) {
      for (const broker of scene.frame.brokers)
        if (scene.isAffected(broker)) raise(broker.name, this.inRows ? BROKER_RANK.replica : BROKER_RANK.affected);
      for (const lane of this.lanes) {
        for (const replica of scene.frame.lanes[lane].replicas) {
          const important = this.inRows || actsAsLeader(replica) && !this.isShared(lane);
          raise(replica.broker, important ? BROKER_RANK.leader : BROKER_RANK.replica);
        }
      }
    }
    return ranks;
  }

  /** @returns {string[]} The groups that are drawn, the worst first. They include all groups with a fault. */
  chooseGroups() {
    const states = this.diagram.frames.flatMap(frame => frame.groups);
    const groups = unique(states.map(group => group.name)).map(name => {
      const own = states.filter(group => group.name === name);
      return {
        name,
        reads: Number(own.some(group => this.lanes.some(lane => group.unread[lane] !== null))),
        faulty: Number(own.some(group => group.members.some(isFaulty))),
        unread: Math.max(...own.map(group => sum(this.lanes.map(lane => group.unread[lane] || 0)))),
      };
    });
    groups.sort((a, b) => b.reads - a.reads || b.faulty - a.faulty || b.unread - a.unread);
    return groups.filter((group, i) => i < USUAL_GROUPS || group.faulty).map(group => group.name);
  }
}
