// The page's data: see README.md. Times in seconds.

/** t, v, t, v, ...: read by linear interpolation. */
type Curve = number[];

interface Line {
  t: number; kind: string; text: string; why: string; id: string;
  event: number; cause: number; lesser: boolean; led?: Picture;
  /** Equal for events that differ only in their numbers. Absent for repeats and in data of earlier releases. */
  key?: string;
  /** Indices into `findings`. Absent if the event shows none. */
  findings?: number[];
}
interface Fault { id: string; verb: string; label: string; start: number; end: number | null; who: string[] }
interface Partition {
  most: number;
  replicas: number[];
  /** t, leader, epoch, in sync */
  registration: [number, number, number, number[], number[]?][];
  /** By machine: t, the leader in its metadata */
  beliefs: Record<string, [number, number][]>;
  end: Record<string, Curve>;
  acknowledged: Record<string, Curve>;
  visible: Curve;
  cuts: { t: number; broker: number; from: number; to: number; lost: boolean }[];
  starts: [number, number][];
  /** by broker: t, compacted up to that offset, records gone */
  compacted?: Record<string, [number, number, number][]>;
  offline: Record<string, [number, boolean][]>;
}
/** A problem of one client, and its main cause. `lines` report it and `way` led to it; both are indices into `story`. */
interface Cause {
  harm: string; of: string; headline: string; says: string[];
  /** The argument for `kafkasim why`. */
  subject: string;
  /** The cause id. Absent in data of earlier releases. */
  cause?: string;
  /** Records, or seconds if `timed` is true. */
  amount: number; timed: boolean;
  explains: number; of_all: number; from: number | null; to: number | null;
  way: number[]; lines: number[];
  /** Untested candidate fixes, as PATH=VALUE. */
  tries: string[];
}
/** One result of the analysis: `text` is the problem and `why` its cause. `evidence` has event numbers of the trace. */
interface Finding {
  harm: string; cause: string; of: string; partitions: string[]; from: number; to: number; amount: number;
  text: string; why: string; evidence: number[];
}
/** The outcomes of single changes for one problem. */
interface Cures { harm: string; of: string; changes: { set: string; helps: boolean; says: string }[]; confirmed: boolean; needs: string[]; danger: string }
interface Counts {
  sent: number; acked: number; failed: number; lost: number; duplicated: number; reordered: number;
  reordered_by_key: number; split_keys: number;
}
interface Producer {
  counts: Counts; longest: number; typical: number; mean: number; parts: Record<string, number>;
  handed: Curve; acknowledged: Curve; alone: Curve; lost: Curve;
}
interface Group {
  /** t, state, generation, members */
  states: [number, string, number, number][];
  owners: [number, string, string[]][];
  joins: [number, string][];
  /** begin, end, partition, member that got it, seconds of each part: see pauses.js. Absent in data of earlier releases. */
  pauses?: [number, number, string, string | null, number[]][];
  position: Record<string, Curve>;
  committed: Record<string, Curve>;
}
interface Lost {
  who: string; partition: string; broker: number | null; from: number; records: number; first: number;
  since: number; until: number; gone: number;
}
interface Stray { who: string; partition: string; kind: string; from: number; records: number; first: number; t: number }
interface Picture {
  lanes: string[];
  /** ms, from, ms, to, what */
  messages: [number, string, number, string, string][];
  marks: [number, string, string][];
}
interface Closeup extends Picture { who: string; t: number; records: number; partition: string }
/** `harmed`: inputs with several outputs (2), or none (0), and what struck the process at work on them, at `t`. */
interface Effects {
  group?: string;
  once: number; twice: number; missing: number;
  harmed?: { records: number; outputs: number; places: string[]; blow: string; t: number | null }[];
}
interface Delivery {
  delivered: number; redelivered: number; skipped: number; out_of_order: number; unread: number;
  /** Absent in data of earlier releases. */
  unprocessed?: number; pause?: number;
}

/** What can be changed before it is run again; `path` as --set has it. `among`: nothing else; `unit`: an instant. */
interface Switch { path: string; who: string; name: string; value: string; among?: string[]; unit?: string }

/** A question to bet on. `concerned`: this run has a say in it; `until`: the story is told up to there first. */
interface Asked {
  question: string; concerned: boolean; until: number | null; overlooked: string; next: string;
  /** figures: lines that make it true, with what was measured */
  answers: { text: string; holds: boolean; figures: [string, string][] }[];
}

interface Run {
  label: string;
  format: number; version: string; scenario: string; about: string; variant: string; kafka: string; seed: string;
  fingerprint: string; end: number;
  expectations: { text: string; holds: boolean; value: string }[];
  shown: [string, string][];
  /** Absent where nothing is asked. */
  asked?: Asked[];
  delivery: Record<string, Delivery>;
  /** By pipeline; absent in data of earlier releases. */
  effects?: Record<string, Effects>;
  story: Line[];
  /** Absent in data of earlier releases. */
  causes?: Cause[];
  /** Absent in data of earlier releases. */
  findings?: Finding[];
  cures?: Cures[];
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
  cuts: [number, [string, string][]][];
  left_out: number;
  partitions: Record<string, Partition>;
  producers: Record<string, Producer>;
  lost: Lost[];
  strays: Stray[];
  /** first, end, partition, offset */
  places: Record<string, [number, number, string, number][]>;
  groups: Record<string, Group>;
  /** By partition: from, to, whose transaction (null: its end is not known everywhere), last stable offset. Absent in data of earlier releases. */
  held?: Record<string, [number, number | null, string | null, number][]>;
  /** Queues and their consumers; absent where there are none. */
  beside?: { who: string; what: string; most: number; curve: Curve }[];
  series: {
    step: number;
    latency: Record<string, (number | null)[]>;
    throughput: Record<string, (number | null)[]>;
    lag: Record<string, (number | null)[]>;
  };
  closeups: Closeup[];
}

interface PageData {
  /** Of a page with the engine: settings of the command line, and files that the scenarios read. */
  live?: { sets: string[]; data: { file: string; text: string }[] };
  /** Of the playground. */
  lessons?: Lesson[];
  synonyms?: string;
  question?: string;
  format: number;
  command: string;
  sources: { file: string; text: string }[];
  runs: { label: string; run: Omit<Run, "label">; cures?: Cures[] }[];
}

interface Lesson { topic: string; folder?: string; file: string; question: string; text: string }

// --- the engine: see sim/commands/web/engine.cpp --------------------------------------------------------------------------------

/** gzip in base64 */
interface Packed { version: string; script: string; wasm: string }
interface Order {
  file: string; text: string; data: { file: string; text: string }[]; seed: string; sets: string[]; variant: string; run: boolean;
}
interface SearchOrder { query: string; lessons?: Lesson[]; synonyms?: string }
interface Diagnostic { error: boolean; file: string; line: number; column: number; message: string }
interface Diagnostics { text: string; places: Diagnostic[]; hits?: number[] }
interface Answer { status: number; findings: Diagnostics; page: PageData | null }
interface Engine {
  _malloc(size: number): number;
  _free(place: number): void;
  _kafkasim_obey(order: number): number;
  _kafkasim_findings(): number;
  _kafkasim_page(): number;
  lengthBytesUTF8(text: string): number;
  stringToUTF8(text: string, place: number, size: number): void;
  UTF8ToString(place: number): string;
}
declare function Kafkasim(options: { wasmBinary: ArrayBuffer; progress: (seconds: number) => void }): Promise<Engine>;
declare function importScripts(...addresses: string[]): void;
declare class DecompressionStream extends TransformStream<Uint8Array, Uint8Array> { constructor(format: string) }
declare class CompressionStream extends TransformStream<Uint8Array, Uint8Array> { constructor(format: string) }
