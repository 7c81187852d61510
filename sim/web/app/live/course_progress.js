// The student's progress in the course: the bookmark and the missed questions, with the rules of `kafkasim learn`.

const BOOKMARK_KEY = "kafkasim-course-step";
const MISSED_KEY = "kafkasim-course-missed";
/** A missed question returns after this many further steps, or else after the last step of the course. */
const STEPS_BEFORE_REPEAT = 2;
/** @type {Map<string, string>} The values that the browser has refused to store. */
const unsaved = new Map();

/**
 * Reads a value of the student's progress, or stores it. If the browser forbids that, the value lasts for this visit.
 * @param {string} key @param {string} [value]
 */
function stored(key, value) {
  try {
    if (value !== undefined) localStorage.setItem(key, value);
    return unsaved.get(key) ?? localStorage.getItem(key) ?? "";
  } catch {
    if (value !== undefined) unsaved.set(key, value);
    return unsaved.get(key) ?? "";
  }
}

/** The files of the steps whose question the student has missed. */
const missedFiles = () => stored(MISSED_KEY).split(" ").filter(Boolean);

export class CourseProgress {
  /** @param {CourseStep[]} steps */
  constructor(steps) {
    this.steps = steps;
    /** @type {{index: number, before: number}[]} The missed steps that return in this visit, each before another. */
    this.repeats = steps.map((step, index) => ({ index, before: 0 }))
      .filter(({ index }) => index !== this.bookmark && this.isMissed(index));
    /** The index of the next step that is no repeat. */
    this.upcoming = this.bookmark;
  }

  get bookmark() {
    const number = stored(BOOKMARK_KEY);
    return Math.max(0, this.steps.findIndex(step => step.number === number));
  }

  /** @param {number} index */
  isMissed(index) { return missedFiles().includes(this.steps[index].file); }

  /**
   * The bookmark moves when the student answers its step, or a second step in a row. Any other step is a look-up.
   * @param {number} index @param {string | undefined} visit @param {boolean} isRight
   */
  recordAnswer(index, visit, isRight) {
    const { steps } = this;
    const others = missedFiles().filter(file => file !== steps[index].file);
    stored(MISSED_KEY, (isRight ? others : [...others, steps[index].file]).join(" "));
    this.repeats = this.repeats.filter(repeat => repeat.index !== index);
    if (visit === "repeat") return;
    this.upcoming = index + 1;
    if (!isRight) this.repeats.push({ index, before: Math.min(this.upcoming + STEPS_BEFORE_REPEAT, steps.length) });
    if (visit === "next" || index === this.bookmark) {
      stored(BOOKMARK_KEY, (steps[this.upcoming] || steps[index]).number);
    }
  }

  /**
   * The step that follows one, or with which a visit begins. There is none at the end of the course.
   * @param {number} [index] @param {string} [visit] @returns {PageState | undefined}
   */
  next(index, visit) {
    const upcoming = index === undefined || visit === "repeat" ? this.upcoming : index + 1;
    const due = this.repeats.find(repeat => repeat.before <= upcoming && (repeat.before > 0 || repeat.index !== index));
    const step = this.steps[due?.index ?? upcoming];
    return step && { view: "course", item: step.number, stage: due ? "repeat" : "next" };
  }
}
