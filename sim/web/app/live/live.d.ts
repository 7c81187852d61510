// The types of the playground, and of the changes that the user makes to a scenario.
// sim/web/engine/request_handler.hpp describes the requests of the engine.

/** The scenario in a link of release 0.8.0 or earlier. Without `text`, the file is unchanged. */
interface ReleasedLink {
  file: string; text?: string; sets: [string, string][]; seed?: string; variant?: string; clicked?: boolean;
  /** The text includes the --set options of the report. */
  complete?: boolean;
}

/** What all views of a page with an engine share. */
interface PageServices {
  store: import("../state/page_store.js").PageStore;
  history: import("../state/undo_history.js").UndoHistory;
  catalogue: import("../state/catalogue.js").Catalogue;
  engine: PackedEngine;
}

/** The runs of a scenario, and the command that repeats them. */
interface Simulated { runs: Run[]; command: string; diagnostics?: Diagnostics }

/** What the report shows of a scenario. `question` replaces its name, and `invitation` the sentence at its start. */
interface ShownReport extends Simulated {
  sources: TextFile[]; isNamed: boolean; question?: string; invitation?: Headline;
  /** It is no version of the scenario that the report has shown before. */
  isOtherScenario?: boolean;
}

/** A part of the diagram. A link has `client` and `broker`, and each other kind has `name`. */
interface MenuTarget { kind: string; name?: string; client?: string; broker?: string }

/** It has either an entry for the timeline, in flow style, or edits as PATH=VALUE that apply from the start. */
interface Change { label: string; name?: string; entry?: string; edits?: string[] }

interface MenuAction extends Change {
  /** Identifies the kind of action, such as "crash". */
  key: string;
  /** One sentence that explains the action. */
  note: string;
}

/** A setting of one part. A main setting has a few main choices. */
interface MenuSetting {
  key: string; label: string; note: string;
  choices: { text: string; isCurrent: boolean; isMain: boolean; change: Change }[];
}

/** A harm that differs clearly between two runs. Unless it is a `count`, it is a time or a peak. */
interface ComparedFigure {
  name: string; label: string; client: string; before: string; after: string; harm: string;
  count: boolean; worse: boolean;
}

/** The summary's table before and after a change. A row is [section, label, before, after, has changed, discounted]. */
interface Comparison {
  traffic: [number, number]; trend: Trend; rows: [string, string, string, string, boolean, boolean][];
  /** The most serious one first. */
  changes: ComparedFigure[];
  /** The duration of the earlier scenario, and its run with the duration of the later one. */
  earlier_duration?: number; earlier_run?: PageData["runs"][0]["run"];
}

/** The sentence above the diagram. `tone` is a CSS class of `text`, and `answer` that of a lesson. */
interface Headline { text: string; detail: string; tone?: string; answer?: string }

interface Run {
  /** Replaces the title of the report while this run is selected. */
  title?: string;
  /** The start of the settle phase. Absent in data of earlier releases. */
  timeline_end?: number;
  comparison?: Comparison & { change: string; name: string };
  /** The run before the change. */
  before?: Run;
}
interface PageData {
  /** The start cluster and those of released links, separated by lines with `---`. Each begins with `# FILE`. */
  playground?: { file: string; text: string };
}
interface RunRequest {
  /** Asks for one scenario file with this name, which includes the variant, the settings and the seed. */
  save?: string;
  edit?: string[];
  add?: string[];
  before?: RunRequest;
}
interface Diagnostics {
  /** The response to `save` or `edit`. */
  scenario?: string;
  /** The query of a search names a lesson or a folder. */
  is_name?: boolean;
  is_challenge?: boolean;
}
interface CheckRequest extends TextFile { data: TextFile[]; check: true }

/** An exercise as the playground lists it. `key` identifies it in the student's progress. */
interface ListedExercise { key: string; file: string; title: string; chapter: string; text: string }
/** A setting has either choices or a range from `low` to `high`. `offered` describes the choices or the range. */
interface ExerciseSetting {
  name: string; section: string; owner: string; value: string; start: string; choices: string[]; offered: string;
  low: string; high: string; definition: string; step: string; price: number;
}
/** An exercise with the values of one attempt. `changes` and `solution` are NAME=VALUE, and `sets` PATH=VALUE. */
interface Ticket {
  title: string; ticket: string; setup: string; hints: string[]; solution: string[]; explanation: string;
  interview: string; budget: number | null; cost: number; seeds: number; changes: string[]; sets: string[];
  /** Why the settings are invalid together, or "". */
  rejection: string;
  goals: { label: string; faults: string[] }[];
  faults: { name: string; description: string }[];
  settings: ExerciseSetting[];
}
/** A goal has a cell for each fault. `failed` counts seeds, and the later fields describe the first of them. */
interface ExerciseVerdict {
  solved: boolean; needless: string[]; warnings: string[];
  goals: { label: string; cells: GoalCell[] }[];
}
interface GoalCell { checked: boolean; failed: number; seed: number; measured: string; cause: string }
interface ConversionRequest { convert: true; lesson: string; text: string; sets: string[] }
interface Diagnostics { lesson?: string; sets?: string[] }
type EngineRequest = ConversionRequest | RunRequest | CheckRequest | ChallengeRequest | SearchRequest | ExerciseRequest;
interface ExerciseRequest { file: string; text: string; changes: string[]; judge: boolean }
interface PageData { exercises?: ListedExercise[]; first_exercise?: string }
interface Diagnostics { exercise?: Ticket; verdict?: ExerciseVerdict }

/** `holds` is absent until the goal is judged. It has a cell for each fault. */
interface ListedGoal { label: string; holds?: boolean; cells?: GoalCell[] }

/** A part of what `kafkasim review --json` prints. */
interface ReviewedRow {
  fault: string; label: string; reason: string | null; assumption: string | null; cell: { kind: string };
  verdict: "pending" | "not_applicable" | "pass" | "not_tested" | "fail";
  worst_seed?: number; columns?: Record<string, string>;
  runs: { seed: number; failures: { goal: string; measured: string }[] }[];
}
interface ReviewedDesign {
  scale: number; assumptions: string[]; goals: { name: string; label: string; checked: string[] }[]; rows: ReviewedRow[];
}
interface RunRequest { review?: string; fault?: string }
interface Diagnostics { review?: { designs: ReviewedDesign[] } }
