// One frame while it is drawn: queries on its data, and the layers that receive its shapes.
import { sum } from "../model/state.js";
import { isFaulty } from "./cards.js";
import { Pen } from "./pen.js";

/** While requests succeed, the records of this period, or this many records, count as in flight. */
const IN_FLIGHT_SECONDS = 0.5, IN_FLIGHT_RECORDS = 5;

/** @param {Link} link */
export const isBlocked = link => ["waits", "rejected", "broken"].includes(link.state);
/** @param {ReplicaFrame} replica */
export const actsAsLeader = replica => Boolean(replica.leader || replica.stale_leader);
/** @param {ReplicaFrame} replica */
export const partitionCount = replica =>
  sum([replica.leader, replica.stale_leader, replica.in_sync, replica.out_of_sync].map(count => count || 0)) || 1;

/**
 * Every machine of a split cluster is partly isolated. The sides say that, so only another cut keeps this state.
 * @param {Frame} frame @returns {Frame}
 */
function withPlainSides(frame) {
  const { sides, cuts = [] } = frame;
  if (!sides) return frame;
  const plain = (/** @type {NodeFrame} */ node) => node.state === "partly cut off"
    && sides.some(side => side.length > 1 && side.includes(node.name)) && !cuts.some(cut => cut.includes(node.name))
    ? { ...node, state: "running" } : node;
  return { ...frame, brokers: frame.brokers.map(plain), controllers: frame.controllers.map(plain) };
}

export class Scene {
  /** @param {Plan} plan @param {Frame} frame @param {number} t The time of the named records. */
  constructor(plan, frame, t = frame.t) {
    this.plan = plan;
    this.frame = withPlainSides(frame);
    this.links = frame.links.filter(link => plan.lanes.includes(link.lane));
    // At time 0, the frame has the state before all events.
    const steps = plan.pictures?.steps || [];
    this.pictureIndex = t === 0 ? 0 : Math.max(0, d3.bisectRight(plan.pictureTimes, t) - 1);
    const picture = steps[this.pictureIndex];
    this.pictures = (picture?.partitions || []).filter(({ name }) => plan.partitions.includes(name));
    /** The named records have changed since the frame was recorded. */
    this.hasNewerRecords = Boolean(picture && picture.t > frame.t);
    this.root = new Pen();
    this.background = this.root.group("background");
    this.cards = this.root.group("cards");
    this.arrows = this.root.group("arrows");
    this.buttons = this.root.group("buttons");
    this.badges = this.root.group("badges", { "pointer-events": "none" });
    /** @type {Set<string>} The symbols that were drawn, for the legend. */
    this.symbols = new Set();
  }

  /**
   * Makes a group a button for `onPick`.
   * @param {Pen} pen @param {PickTarget} pick @param {string} description
   */
  offer(pen, pick, description = "") {
    if (!this.plan.pickable) return;
    const name = pick.kind === "link" ? `${pick.client} to ${pick.broker}` : pick.name;
    pen.button({ pick }, description);
    Object.assign(pen.shape.attributes, { "data-pick": pick.kind, "data-name": name });
  }

  /** @param {Link["kind"]} kind @param {string} client */
  linksOf(kind, client, links = this.links) {
    return links.filter(link => link.kind === kind && link.client === client);
  }

  mainGroup() {
    return this.frame.groups.find(({ name }) => name === this.plan.mainGroup);
  }

  /**
   * Such as "lag 1,400", or only the name. A real group may show only what it has committed or fetched.
   * @param {string} count
   */
  lagText(count = "", group = this.mainGroup()) {
    return (!group?.until || group.until === "processed" ? `lag ${count}` : `${count} not ${group.until}`).trim();
  }

  /** @param {GroupFrame} group */
  groupLinks(group) {
    return group.members.flatMap(member => this.linksOf("consume", member.name));
  }

  /** @param {Link[]} links */
  usesOldLeader(links) {
    return links.some(link => link.stale && link.state !== "broken");
  }

  /** @param {number} lane */
  fetches(lane) {
    return this.links.filter(link => link.kind === "replicate" && link.lane === lane);
  }

  /** @param {number} lane @param {string} broker */
  replica(lane, broker) {
    return this.frame.lanes[lane].replicas.find(replica => replica.broker === broker);
  }

  /**
   * The index in `sides`, or -1.
   * @param {string} name
   */
  sideOf(name) {
    return (this.frame.sides || []).findIndex(side => side.includes(name));
  }

  /**
   * Whether a fault affects a machine.
   * @param {NodeFrame} machine
   */
  isAffected(machine) {
    return isFaulty(machine) || Boolean(machine.fenced) || this.sideOf(machine.name) > 0;
  }

  /**
   * Whether `count` is more than the records that are normally in flight on these links.
   * @param {number} count @param {Link[]} links
   */
  isBacklog(count, links, lanes = links.map(link => link.lane)) {
    if (links.some(isBlocked) || !links.length && !this.plan.diagram.estimated) return count > 0;
    const rate = sum(this.plan.rates.filter((_, lane) => !lanes.length || lanes.includes(lane)));
    return count > Math.max(IN_FLIGHT_RECORDS, rate * IN_FLIGHT_SECONDS);
  }

  /**
   * `only_here`, unless these records are in flight.
   * @param {number} lane @param {ReplicaFrame} replica
   */
  unreplicated(lane, { only_here: count = 0 }) {
    return this.frame.lanes[lane].replicas.length > 1 && this.isBacklog(count, this.fetches(lane), [lane]) ? count : 0;
  }

  /**
   * A group's unprocessed records in a lane, unless they are in flight.
   * @param {number} lane
   */
  unread(lane, group = this.mainGroup()) {
    const count = group?.unread[lane] || 0;
    const links = group ? this.groupLinks(group).filter(link => link.lane === lane) : [];
    return this.isBacklog(count, links, [lane]) ? count : 0;
  }

  /**
   * The part of the main group's lag that is at the end of the leader's log. After a leader change, the lag can consist
   * of records that only the old leader has.
   * @param {number} lane @param {ReplicaFrame} leader
   */
  unreadIn(lane, { start = 0, end }) {
    const { watermark, replicas } = this.frame.lanes[lane];
    if (watermark === null && replicas.some(replica => replica.stale_leader)) return 0;
    const polledElsewhere = Math.max(0, (this.mainGroup()?.position?.[lane] ?? 0) - end);
    return Math.min(this.unread(lane) - polledElsewhere, end - start);
  }

  /** The brokers that are drawn. Those that a fault affects now have priority. */
  brokers() {
    const { brokerRanks, maxBrokers } = this.plan;
    const rank = (/** @type {NodeFrame} */ broker) => brokerRanks.get(broker.name) || 0;
    const chosen = [...this.frame.brokers]
      .sort((a, b) => Number(this.isAffected(b)) - Number(this.isAffected(a)) || rank(b) - rank(a))
      .slice(0, maxBrokers);
    return this.frame.brokers.filter(broker => chosen.includes(broker));
  }
}
