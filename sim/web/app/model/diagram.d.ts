// The types of `diagram` in page.json. sim/record/replay records the frames, and sim/present/page_data selects them.
// Times are in seconds. An optional key is absent if its value is 0, false or empty.

interface Diagram {
  /** In the order of time. The first step shows the cluster before any fault, and the last one has the result. */
  steps: DiagramStep[];
  /** In the order of time. Each step has at least one frame. */
  frames: Frame[];
  /** At most 8, and the same in all frames. */
  lanes: Lane[];
  /** The frames were converted from the curves of an earlier release. They have no links, and counts are estimates. */
  estimated?: boolean;
}

interface DiagramStep {
  /** The time of the step's first event. The step lasts until the next one. */
  t: number;
  kind: "start" | "fault" | "event" | "result";
  /** Sentences without a full stop: lines of the summary's timeline, or in the last step the result. */
  lines: string[];
  /** Only in the last step of a lesson whose checks hold: its question and its answer. */
  answer?: string;
  /** The index of the step's first frame, and of the frame that shows its effect. */
  first: number; frame: number;
}

/** One partition, or several partitions with the same fate. */
interface Lane {
  /** Such as "orders-0" or "17 partitions". */
  label: string;
  partitions: string[];
  /** What the partitions of a shared lane have in common, such as "with an election". */
  fate?: string;
}

/** The exact state after all events up to `t`. */
interface Frame {
  t: number;
  /** The worst current problems and their reasons, or else what works. In the last step, the causes of the result. */
  text: string;
  /** The dedicated controllers, or the machine "zookeeper". A broker can also have a `role`. */
  controllers: NodeFrame[];
  brokers: NodeFrame[];
  /** In the order of Diagram.lanes. */
  lanes: LaneFrame[];
  producers: ProducerFrame[];
  groups: GroupFrame[];
  links: Link[];
  /** During a network partition, the connected sets of brokers and controllers. The largest is first. */
  sides?: string[][];
  /** The directions in which messages do not arrive and that `sides` does not imply, also of clients: [from, to]. */
  cuts?: [string, string][];
}

interface MachineFrame {
  /** As in a scenario: "broker 1", "controller", "checkout", "billing/2". A shared card has a label instead. */
  name: string;
  /** An id as in Run.machines, such as "running", "crashed" or "slow". */
  state: string;
  /** The number of clients that share this card. Their counts are sums. */
  count?: number;
  /** Heartbeats are overdue: [time since the last one, session timeout]. */
  silence?: [number, number];
}

interface NodeFrame extends MachineFrame {
  /** The role in the control plane. A "stale" controller still acts as the active one after another took over. */
  role?: "active" | "standby" | "candidate" | "stale";
  fenced?: boolean;
  rack?: string;
  /** The broker has taken a log directory offline. */
  offline_dir?: boolean;
}

/** Offsets and counts are sums over the lane's partitions. A lane has no replicas while its topic does not exist. */
interface LaneFrame {
  replicas: ReplicaFrame[];
  /** The number of partitions without a registered leader. */
  leaderless?: number;
  /** The number of partitions whose ISR is smaller than min.insync.replicas. */
  under_min_isr?: number;
  /** The high watermark of the running leader. It is null without one. */
  watermark: number | null;
  /** The offsets between the last stable offset and the high watermark, which read_committed consumers cannot read. */
  unstable?: number;
}

interface ReplicaFrame {
  broker: string;
  /** The numbers of partitions by role. A stale leader acts as the leader, but the controller has replaced it. */
  leader?: number; stale_leader?: number; in_sync?: number; out_of_sync?: number;
  /** The number of replicas in a failed log directory. */
  offline?: number;
  /** The log start offset and the log end offset. */
  start?: number; end: number;
  /** The offsets at the end of the leader's log that none of its followers has. */
  only_here?: number;
  /** The offsets at the end of this log that the current leader does not have. The broker will truncate them. */
  diverged?: number;
}

interface ProducerFrame extends MachineFrame {
  acks: string;
  /** With acks=0, `acked` counts the records written to the connection. The rest of `sent` ended with their process. */
  sent: number; acked: number; failed?: number; waiting?: number;
  /** Acknowledged records that are lost by now. */
  lost?: number;
  /** The state of a transactional producer as a label, such as "transaction open" or "application stopped". */
  transaction?: string;
  /** The group whose members run this producer. Together they are a pipeline. */
  pipeline?: string;
}

interface GroupFrame {
  name: string;
  kind: "classic" | "consumer" | "share" | "manual";
  /**
   * "stable", "rebalancing", "empty", "no coordinator", or "" for manual assignment. "loading" means that the
   * coordinator has not loaded the group yet. The members then keep their partitions.
   */
  state: string;
  coordinator?: string;
  /** Only of a real group: `unread` counts the records before this step. Its one member is its application. */
  until?: "processed" | "committed" | "fetched";
  members: MemberFrame[];
  /** By lane, the backlog: the records up to the log end that the group has not processed. Null if not subscribed. */
  unread: (number | null)[];
  /**
   * By lane, the next offset that poll() returns to the owner, and the committed offset. Processing can be behind the
   * position. A sum is null if one of its partitions has no such offset. Both are absent in data of earlier releases.
   */
  position?: (number | null)[]; committed?: (number | null)[];
  /**
   * By lane, the partitions that no running member has. `owner_down` has those that the coordinator still assigns to a
   * process that has ended, and `unowned` has the others. A share group has neither.
   */
  unowned?: number[]; owner_down?: number[];
  /** The metrics of these names so far. `late` is out_of_key_order. */
  redelivered?: number; late?: number; skipped?: number; never_processed?: number;
}

interface MemberFrame extends MachineFrame {
  /** What the member believes to own: [lane, number of partitions]. */
  owns: [number, number][];
  /** The coordinator has removed the member, which does not know this yet. */
  removed?: boolean;
  /** The backlog of these partitions. The members of a share group have none of their own. */
  unread?: number;
}

/** The recorded requests of one client or follower for one lane, shortly before the frame. */
interface Link {
  kind: "produce" | "replicate" | "consume";
  /** The machine that sends the requests: a producer, a follower or a member. */
  client: string;
  /** The broker that receives them. It is "" if the link stands for several brokers of a shared lane. */
  broker: string;
  lane: number;
  /**
   * flow: records arrived, or the member is processing them. slow: a fault slows that flow. idle: no traffic.
   * waits: a request is unanswered, or records are due and none arrived. rejected: the broker answered with `error`.
   * broken: one end is down or frozen, or the network drops the messages.
   */
  state: "flow" | "slow" | "idle" | "waits" | "rejected" | "broken";
  error?: string;
  /** The broker is no longer the leader. */
  stale?: boolean;
}
