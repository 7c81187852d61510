// The types of the challenges. sim/course/challenge/challenge_json.cpp writes `Challenge`.

/** `id` is the URL fragment of the challenge, and `label` its name in the navigation bar. */
interface ListedChallenge { id: string; label: string; file: string; text: string }

/** The texts of a challenge, and the outcome of one variant. */
interface Challenge {
  question: string; setup: string; button: string; rule: string;
  measure: "durability" | "order" | "rebalances" | "lag";
  repairs: { variant: string; button: string }[];
  /** Of this variant. They are empty for the first one. */
  explanation: string; cost: string;
  /** Those that occur in this run, in any order. */
  causes: { text: string; t: number }[];
  /** "fixed" meets the goal. "missing" has more records that never arrive, whether or not it meets the goal. */
  verdict: "fixed" | "better" | "same" | "worse" | "missing";
  /** The harm and the cost, in the first variant and in this one. */
  figures: { label: string; before: string; after: string }[];
}

/** What happened to one record. A time is Infinity if that event did not occur. */
interface RecordHistory {
  label: import("../model/record_labels.js").RecordLabel;
  partition: string;
  sent: number; acknowledged: number; failed: number;
  /** The high watermark passed it. */
  readable: number;
  processed: number;
  /** By broker, the periods in which its log had the record. */
  stored: Record<number, [number, number][]>;
  isLost: boolean;
  /** The latest record of its key, if that one was processed first. */
  overtakenBy?: RecordHistory;
}

/** One run of a challenge. `fault` is its first timeline entry. */
interface ChallengeRun {
  challenge: Challenge; run: Run; records: RecordHistory[]; comparison: Comparison;
  fault: { t: number; text: string };
}

/** What a picture shows. `before` is the run of the first variant, if `now` is a repair. */
interface ChallengeMoment { now: ChallengeRun; before?: ChallengeRun; t: number; end: number; isPlaying: boolean }

/** The picture and the headings of one measure. Their amounts are formatted. */
interface Measure {
  draw(root: HTMLElement, moment: ChallengeMoment): void;
  /** The time from which the picture has nothing new to show. */
  end(run: ChallengeRun): number;
  harm(amount: string, run: ChallengeRun): string;
  /** Names the figure in a verdict. */
  label: string;
}

interface ChallengeRequest { file: string; text: string; variant: string; challenge: true }
interface PageData { challenges?: { file: string; text: string }[] }
interface Diagnostics { challenge?: Challenge }
