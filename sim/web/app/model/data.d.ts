// The types of the report's data (page.json) and of the engine's interface. sim/present/page/README.md describes the
// data, including the fields that no script reads. Times are in seconds.

/** A time series as [t, v, t, v, ...]. Values between two points are interpolated linearly. */
type Curve = number[];

/** An entry of the event list. `lesser` marks a minor event, and `led` has the messages that led to the event. */
interface StoryEvent {
  t: number; kind: string; text: string; why: string; id: string;
  event: number; cause: number; lesser: boolean; led?: MessageDiagram;
  /** Equal for events that differ only in their numbers. Absent for repeats and in data of earlier releases. */
  key?: string;
}
interface Fault { id: string; verb: string; label: string; start: number; end: number | null; who: string[] }
interface Partition {
  most: number;
  replicas: number[];
  /** Steps of the controller's metadata: [t, leader, leader epoch, ISR, replicas after a reassignment]. */
  registration: [number, number, number, number[], number[]?][];
  /** By machine, steps of the leader in its metadata: [t, leader]. */
  beliefs: Record<string, [number, number][]>;
  end: Record<string, Curve>;
  acknowledged: Record<string, Curve>;
  visible: Curve;
  cuts: { t: number; broker: number; from: number; to: number }[];
  starts: [number, number][];
  /** Each time that a deleted topic was created again, with the new min.insync.replicas. */
  recreated?: [number, number][];
  offline: Record<string, [number, boolean][]>;
}
/** An entry of the summary's result. A larger `rank` is worse, also between runs. */
interface Problem {
  harm: string; of: string; text: string; details: string[]; rank: number;
  /** The further entries of a wait. Absent in data of earlier releases. */
  episodes?: { text: string; details: string[] }[];
}
/** A problem of one client, and its main cause. `lines` report it and `way` led to it; both are indices into `story`. */
interface Cause {
  harm: string; of: string; headline: string; says: string[];
  /** The argument for `kafkasim why`. */
  subject: string;
  /** An index into `problems`. Absent if the cause explains none of them. */
  problem?: number;
  /** The cause id. Absent in data of earlier releases. */
  cause?: string;
  /** Records, or seconds if `timed` is true. */
  amount: number; timed: boolean;
  /** It is an effect of the start-up of a group. */
  start_up?: boolean;
  /** The part of the amount that `says` explains. Absent if `says` has all parts. */
  explains?: number; of_all?: number;
  from: number | null; to: number | null;
  way: number[]; lines: number[];
  /** Untested candidate fixes, as PATH=VALUE. */
  tries: string[];
  /** Those that weaken no guarantee, with a second change and their risks. Absent in data of earlier releases. */
  candidates?: { set: string; with: string; risks: string }[];
}
/** The outcomes of single changes for one problem. */
interface WhatIfResult { harm: string; of: string; changes: { set: string; with?: string; helps: boolean; says: string; warnings?: string[] }[]; confirmed: boolean; needs: string[] }
interface Counts {
  sent: number; acked: number; failed: number; lost: number; duplicated: number; reordered: number;
  reordered_by_key: number; split_keys: number;
}
interface Producer {
  counts: Counts; longest: number; mean: number; parts: Record<string, number>;
  handed: Curve; acknowledged: Curve; lost: Curve;
}
interface Group {
  /** Steps of [t, state, generation, number of members]. In the consumer protocol, a step has the group epoch and ends with "consumer". */
  states: [number, string, number, number, string?][];
  owners: [number, string, string[]][];
  joins: [number, string][];
  /** [begin, end, partition, new owner, seconds of each part in charts/pauses.js]. Absent in data of earlier releases. */
  pauses?: [number, number, string, string | null, number[]][];
  /** A share group. Its `position` is the number of complete offsets, and it has no committed offsets. */
  share?: boolean;
  position: Record<string, Curve>;
  committed: Record<string, Curve>;
}
/** A range of acknowledged records from producer `who`. They were acknowledged from `since` to `until` and lost at `gone`. */
interface LostRecords {
  who: string; partition: string; broker: number | null; from: number; records: number; first: number;
  since: number; until: number; gone: number;
}
/** A range of records from producer `who` that were duplicated or reordered in the log. */
interface MisplacedRecords { who: string; partition: string; kind: string; from: number; records: number; t: number }
/** The data of a sequence diagram. Each lane is a machine, and each mark is [ms, machine, text]. */
interface MessageDiagram {
  lanes: string[];
  /** [send time in ms, sender, arrival time in ms, receiver, label] */
  messages: [number, string, number, string, string][];
  marks: [number, string, string][];
}
interface Closeup extends MessageDiagram { who: string; partition: string }
/**
 * The outcome of a pipeline. `harmed` lists the inputs with several outputs (`outputs` is 2) or none (0). `blow` is the
 * fault that hit the process which was processing them, at time `t`.
 */
interface Effects {
  once: number; twice: number; missing: number;
  harmed?: { records: number; outputs: number; places: string[]; blow: string; t: number | null }[];
}
interface Delivery {
  redelivered: number; skipped: number; unread: number;
  /** Absent in data of earlier releases. */
  unprocessed?: number; pause?: number; out_of_key_order?: number | null;
  /** [begin, end, partition, seconds in on.assigned]. Absent in data of earlier releases. */
  pauses?: [number, number, string, number][];
}

/** A setting of the scenario, or the time of an entry. */
interface Switch { who: string; name: string; value: string }

/** An `ask` question. `concerned` says whether it applies to this run. The report shows the run up to `until` first. */
interface QuizQuestion {
  question: string; concerned: boolean; until: number | null; overlooked: string; next: string; next_answer?: string;
  /** `figures` has the conditions that make an answer true, each with its measured value. */
  answers: { text: string; holds: boolean; figures: [string, string][] }[];
}

/** The send times of the records with one outcome, or the periods of a blocked send(). */
interface FlowMark { kind: string; label: string; times: [number, number][]; still_waits?: boolean }
/** The latencies and the waiting records of a client. The maximums are those of the summary, after the start-up. */
interface FlowClient {
  name: string; kind: "group" | "producer";
  /** Only of a real group, which has no latency: the last step of a record that the group shows. */
  until?: "processed" | "committed" | "fetched";
  /** A group reads all records of this producer. */
  consumed?: boolean;
  /** A problem of the client that the chart does not draw. */
  note?: string;
  start_up_end_s?: number; peak_committed_lag?: number | null;
  peak_lag?: number; is_processed_late?: boolean;
  /** Lines would jump between two populations of latencies. Absent in data of earlier releases, which gets dots. */
  dots?: boolean;
  /** By send time: [from, to, records, median, p99, maximum, maximum of the records that arrived]. -1 means never. */
  latency: number[][];
  marks: FlowMark[];
  /** Some records that were sent from this time on had not arrived when the run ended. */
  in_transit_from_s?: number;
  /** [t, the age of the oldest record that is not `age_until` yet]. Absent in data of earlier releases. */
  age?: number[][]; age_until?: string;
  /** [t, in the producer, in the log]. Data of earlier releases has three more columns. */
  waiting: number[][];
  /** For each sample of `waiting`, the part of "in the log" that waits in a member with worker threads. */
  in_consumer?: number[];
  /** The periods in which the committed lag is unknown: [from, to, reason]. */
  committed_lag_gaps?: [number, number, string][];
}

/** A record in one row of an excerpt. `from` is the index of its cell in the row above. */
interface OrderCell {
  label: string; from: number;
  /** The number of its key, or of its partition if it has no key. */
  sequence: number;
  mark: "" | "late" | "repeated" | "lost" | "failed";
  /** The step from the row above breaks the order. */
  breaks: boolean;
  /** Its partition. Only the row of the log has one. */
  place: string;
}
/** A few records of one producer on their way to one group. `late` is the meaning of that mark. */
interface OrderExcerpt {
  producer: string; group: string; in_order: boolean; shows_break: boolean; needs_processed: boolean;
  /** 0 if no record of the excerpt has a problem. */
  harm: number;
  headline: string; cause: string; totals: string[]; cost: string; note: string; late: string; sequences: string[];
  rows: { name: string; by: string; cells: OrderCell[] }[];
}
/** [begin, end, the length as text, the last wait] */
type PausePeriod = [number, number, string, string];
/** One or more partitions. `owners` has steps of [t, member]. Only earlier releases have `busy` periods, in listeners. */
interface PauseRow {
  name: string; partitions: number; owners: [number, string][]; pauses: PausePeriod[]; busy?: PausePeriod[];
}
/** The pauses of one group. The members from `count` to `note` are texts. */
interface PauseChart {
  group: string; pauses: number; sum_s: number; first_s: number | null; last_s: number | null;
  count: string; longest: string; sum: string; partitions: string; costs: string[]; note: string; rows: PauseRow[];
}
/** The record of a `send` entry. README.md describes the stages. */
interface FollowedRecord {
  id: string; producer: string; key?: string; complete: boolean; stages: FollowedStage[];
}
interface FollowedStage {
  t: number;
  kind: "send" | "resend" | "partition" | "request" | "retry" | "error" | "acknowledged" | "failed" | "producer ended"
    | "appended" | "duplicated" | "deduplicated" | "replicated" | "high watermark"
    | "leader with record" | "leader without record"
    | "transaction committed" | "transaction aborted" | "transaction timed out" | "passed"
    | "truncated" | "disk loss" | "deleted" | "compacted" | "replica deleted" | "topic deleted"
    | "delivered" | "redelivered" | "duplicate delivered" | "processed" | "dismissed" | "member ended" | "committed"
    | "unsent" | "unanswered" | "lost" | "undelivered" | "skipped" | "unprocessed" | "uncommitted";
  /** A machine, a group or "". */
  who: string;
  partition?: string; offset?: number; detail?: string; number?: number; until?: number;
}

/** The content of series/pictures.json. Each list starts with its worst entry. `groups` also counts omitted charts. */
interface Drawings {
  first_problem: { picture: "" | "order" | "pauses"; rank: number };
  variant_settings: string; order: OrderExcerpt[]; pauses: PauseChart[]; groups: number;
}

/** A row of the summary's table. `value` is "" if it is not measured. `harm` selects its cause, and can be "". */
interface PageFigure { name: string; label: string; client: string; value: string; bad: boolean; harm: string }
type Trend = "same" | "better" | "worse" | "mixed";
/** A line of a chart. `points` is [t, value, t, value, ...], and null is a gap. The style and colour are CSS classes. */
interface ChartLine {
  style: string; colour: string; client: string; points: (number | null)[];
  labels: { text: string; at?: number[]; dot: boolean }[];
}
/** One plot of one run. `low` and `high` are the ends of the vertical axis, which all runs share. */
interface ChartRow {
  id: string; heading: string; low: number; high: number; logarithmic: boolean; ticks: [number, string][];
  lines: ChartLine[]; bands: { label: string; colour: string; height: number; periods: number[][] }[];
  bounds: [number, string][]; notes: string[];
}
/** The simulator compares the runs of a report. */
interface RunFigures {
  /** All runs have the same rows. */
  figures: PageFigure[];
  /** The indices of the figures that differ between the runs, the most serious one first. */
  differing: number[];
  /** By run: how that run differs from this one. */
  changes: { trend: Trend; figures: { label: string; client: string; before: string; after: string }[] }[];
  /** The charts for each choice of clients. The first choice is the default. */
  charts: { label: string; rows: ChartRow[] }[];
}

interface Run extends RunFigures {
  /** The rows of the summary for the groups of real applications. */
  real_groups?: { group: string; label: string; value: string; bad: boolean }[];
  label: string;
  format: number; version: string; scenario: string; about: string; variant: string; kafka: string; seed: string;
  fingerprint: string; end: number;
  expectations: { text: string; holds: boolean | null; value: string }[];
  shown: [string, string][];
  /** Absent if the scenario has no questions. */
  asked?: QuizQuestion[];
  diagram: Diagram;
  /** Absent in data of earlier releases. */
  drawings?: Drawings;
  pictures?: Pictures;
  followed?: FollowedRecord[];
  /** The run before the last change. Only the playground sets it. */
  before?: Run;
  step?: StepTexts;
  delivery: Record<string, Delivery>;
  /** By pipeline; absent in data of earlier releases. */
  effects?: Record<string, Effects>;
  story: StoryEvent[];
  /** The worst is first. Absent in data of earlier releases. */
  problems?: Problem[];
  /** Absent in data of earlier releases. */
  causes?: Cause[];
  cures?: WhatIfResult[];
  faults: Fault[];
  settings: {
    brokers: number[]; racks: Record<string, string>; producers: Record<string, string[]>;
    values: Record<string, Record<string, string | number>>; min_isr: Record<string, number>; timeline: string[];
    switches?: Switch[];
  };
  machines: Record<string, [number, string][]>;
  silences: Record<string, [number, number | null][]>;
  patience: Record<string, number>;
  fenced: [number, number, boolean][];
  /** The control plane. Absent for one dedicated KRaft controller. */
  control?: {
    zookeeper: boolean;
    /** Steps: [t, the active controller or "", its epoch, the reason why it cannot commit or ""]. */
    states: [number, string, number, string][];
    /** Steps by broker and controller: [t, role or "", epoch, metadata log end offset, believed controller or ""]. */
    nodes: Record<string, [number, string, number, number, string][]>;
  };
  cuts: [number, [string, string][]][];
  left_out: number;
  partitions: Record<string, Partition>;
  producers: Record<string, Producer>;
  lost: LostRecords[];
  strays: MisplacedRecords[];
  /** By producer, where its records were written: [first record, end record, partition, offset]. */
  places: Record<string, [number, number, string, number][]>;
  groups: Record<string, Group>;
  /**
   * By partition, the stalls of the last stable offset: [from, to, producer, last stable offset]. The producer is null
   * if the transaction has ended but not all replicas have its marker. Absent in data of earlier releases.
   */
  held?: Record<string, [number, number | null, string | null, number][]>;
  /** Queues and their consumers. Absent if the scenario has no queues. */
  beside?: { who: string; what: string; most: number; curve: Curve }[];
  /** The worst client is first. Absent in data of earlier releases. */
  flow?: { traffic_end_s: number | null; clients: FlowClient[] };
  /** Only in data of earlier releases. */
  series?: {
    step: number;
    latency: Record<string, (number | null)[]>;
    end_to_end?: Record<string, (number | null)[]>;
    committed_lag: Record<string, (number | null)[]>;
    lag?: Record<string, (number | null)[]>;
  };
  /** The exact peaks of each group. */
  lag?: Record<string, { peak: number }>;
  committed_lag?: Record<string, { peak: number | null }>;
  /** The figures of the groups that have a separate start-up, from its end on. */
  after_start_up?: Record<string, { from: number; pause: number; peak_committed_lag: number | null }>;
  /** The begin and the end of each period whose load `--focus` has left out. */
  estimated_periods?: [number, number][];
  warnings?: string[];
  warm_start_hint?: string;
  closeups: Closeup[];
}

/** The bugs that `kafkasim test` has found. `runs` names the runs of the report, in their order. */
interface TestVerdict {
  heading: string; runs: string[];
  bugs: { id: string; proven: boolean; heading: string; evidence: string; cure: string; run: string }[];
}

interface PageData {
  test?: TestVerdict;
  /** Present in a live report: the --set options, and the files that the scenarios read. */
  live?: { sets: string[]; data: { file: string; text: string }[] };
  /** Present in the playground. */
  lessons?: Lesson[];
  course?: CourseStep[];
  answers?: ModelAnswer[];
  synonyms?: string;
  format: number;
  command: string;
  sources: { file: string; text: string }[];
  runs: (RunFigures & {
    label: string; run: Omit<Run, "label" | keyof RunFigures>; cures?: WhatIfResult[]; comparison?: Comparison;
  })[];
}

/** The offset, the id of the record, its key, its value and its mark. */
type Box = [number, string, string, string, string];
/** The numbers in `boxes`, `received` and `outside` are indices into Pictures.boxes. */
interface PartitionPicture {
  name: string; leader: number; watermark: number; isr: number[];
  replicas: { broker: number; state: string; boxes: number[] }[];
  /** `lag` is absent in data of earlier releases. */
  groups: {
    name: string; member: string; position: number; committed: number; lag?: number;
    received: [number, number, boolean][];
  }[];
  outside: [string, "sending" | "failed" | "missing", number][];
}
/**
 * The group, the partition, the box and the mark of a record that poll() has returned or the group has skipped.
 * A late record is first received after a later one of its producer, which has the same key if the record has one.
 */
type RecordArrival = [string, string, number, "" | "late" | "redelivered" | "duplicate" | "skipped"];
/** `arrivals` has those since the previous step, in their order. It is absent in data of earlier releases. */
interface Pictures { steps: { t: number; partitions: PartitionPicture[]; arrivals?: RecordArrival[] }[]; boxes: Box[] }
interface StepTexts { idea: string; about: string; interview: string; change: string; outcome: string }
interface CourseStep { number: string; chapter: string; title: string; file: string; text: string; terms: string[] }
/** The last step of a chapter has the names of its lessons. */
interface CourseStep { practice: string[] }

/** `step` and `lessons` are names of files. `step` is empty if no step teaches the subject. */
interface ModelAnswer { question: string; text: string; step: string; lessons: string[]; wordings: string[] }

interface Lesson { topic: string; folder?: string; level?: string; file: string; question: string; text: string }

// The interface of the engine, which sim/web/wasm/engine.cpp implements.

/** `script` and `wasm` are compressed with gzip and encoded in base64. */
interface PackedEngine { version: string; script: string; wasm: string }
interface RunRequest {
  file: string; text: string; data: { file: string; text: string }[]; seed: string; sets: string[]; variant: string; run: boolean;
}
interface SearchRequest { query: string; lessons?: Lesson[]; answers?: ModelAnswer[]; synonyms?: string }
interface Diagnostic { error: boolean; file: string; line: number; column: number; message: string }
interface Diagnostics { text: string; places: Diagnostic[]; hits?: number[]; answers?: number[]; fits?: boolean }
interface EngineResponse { status: number; diagnostics: Diagnostics; page: PageData | null }
interface Engine {
  _malloc(size: number): number;
  _free(pointer: number): void;
  _kafkasim_obey(request: number): number;
  _kafkasim_findings(): number;
  _kafkasim_page(): number;
  lengthBytesUTF8(text: string): number;
  stringToUTF8(text: string, pointer: number, size: number): void;
  UTF8ToString(pointer: number): string;
}
declare function Kafkasim(options: { wasmBinary: ArrayBuffer; progress: (seconds: number) => void }): Promise<Engine>;
declare function importScripts(...addresses: string[]): void;
