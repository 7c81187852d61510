// The state of the whole page. The address is written from it, and each view is drawn from it.

interface TextFile { file: string; text: string }

/** What the engine needs to repeat a run. `options` and `seed` override the text, as --set and --seed do. */
interface RunInput {
  text: string; options: string[]; seed: string;
  /** The only variant that runs. All of them run if it is empty. */
  variant: string;
}

/** A scenario with the files that it reads. `text` is what the editor shows. */
interface Scenario extends RunInput {
  file: string;
  data: TextFile[];
  /** The text of the runs on the screen, if the user has typed since they ran. */
  ran?: string;
  /** It comes from a lesson, and does not replace the scenario of free play. */
  isLesson?: boolean;
  /** The last change. `name` is its short form, and the verdict compares the runs with `before`. */
  change?: { name: string; label: string; before?: RunInput };
  /** Clicks have changed the scenario, so its title, description and questions do not apply. */
  isClicked?: boolean;
}

/** A state is never modified. It has only JSON values, because the browser stores it. */
interface PageState {
  /** "report", "review", "course", "exercises", "lessons", "search", a shipped challenge, or "challenge". */
  view: string;
  /** It is absent for the page's own runs, and for an unchanged step of the course. */
  scenario?: Scenario;
  /** The step of the course, the exercise, the chapter of the lessons, or the question of a quiz. */
  item?: string;
  /** Each view documents its stages. */
  stage?: string;
  /** The number of the selected run of a report, from 1 on. */
  run?: string;
  /** The repair of a challenge, the variant of a step, or the fault of an exercise or a review. */
  variant?: string;
  /** The seed of that fault. */
  seed?: string;
  /** The index of the user's answer. */
  answer?: string;
  query?: string;
  /** The changes in an exercise, or the repairs that the user has tried. */
  choices?: string[];
  /** The time of the player. It is absent at the first step, and Infinity asks for the last one. */
  t?: number;
  /** The step of the player, if several steps have that time. */
  step?: number;
  /** The picture of the records in the course, if the user has stepped to it. Several can have the same time. */
  picture?: string;
  isEditing?: boolean;
  isSideBySide?: boolean;
  /** Why a link did not open. The address does not have it. */
  notice?: string;
}

/** How a state came about. Undo takes back a series of insertions or deletions in one step. */
type StateCause = "navigation" | "action" | "insertion" | "deletion" | "replacement" | "run";
