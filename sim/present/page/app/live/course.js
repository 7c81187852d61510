// The course of `kafkasim learn` in the playground. Each picture and each answer comes from a run of the engine.
import { addButton, make } from "../common/dom.js";
import { runOfEntry } from "../model/state.js";
import { FirstScreen } from "../screen/first_screen.js";
import { CourseRecords } from "./course_records.js";
import { Dock } from "./dock.js";
import { setOption } from "./scenario_changes.js";
import { ScenarioHistory, engineError } from "./scenario_history.js";

/** A question shows the run this long before the entry that it asks about. */
const QUESTION_LEAD_SECONDS = 1e-3;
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
  } catch (error) {
    if (value !== undefined) unsaved.set(key, value);
    return unsaved.get(key) ?? "";
  }
}

/** The files of the steps whose question the student has missed. */
const missedFiles = () => stored(MISSED_KEY).split(" ").filter(Boolean);

/** @param {HTMLElement} parent @param {CourseStep[]} steps */
function createChooser(parent, steps) {
  const chooser = make(make(parent, "label", "course-chooser", "Step "), "select");
  for (const chapter of new Set(steps.map(step => step.chapter))) {
    const group = make(chooser, "optgroup");
    group.label = chapter;
    steps.filter(step => step.chapter === chapter).forEach(() => make(group, "option"));
  }
  return chooser;
}

/** @param {Run} run */
const questionTime = run => Math.max(0, (run.asked?.[0].until || 0) - QUESTION_LEAD_SECONDS);

/** @param {HTMLElement} element */
function focusText(element) {
  element.tabIndex = -1;
  element.focus();
}

export class CoursePanel {
  /**
   * @param {HTMLElement} root @param {HTMLElement} bar receives the list of steps
   * @param {CourseStep[]} steps @param {import("./engine.js").EngineClient} engine
   */
  constructor(root, bar, steps, engine) {
    this.root = root;
    this.steps = steps;
    this.engine = engine;
    this.index = this.requests = 0;
    /** @type {"lookup" | "in order" | "repeat"} How the student came to the open step. */
    this.visit = "lookup";
    /** The index of the next step that is no repeat. */
    this.upcoming = 0;
    /** @type {{index: number, before: number}[]} The missed steps that return in this visit, each before another. */
    this.repeats = [];
    /** @type {Run | null} The run that is shown. It is null until the student has answered. */
    this.run = null;
    /** @type {Map<string, () => void>} The actions of the keys that apply now. */
    this.keys = new Map();
    this.chooser = createChooser(bar, steps);
    this.chooser.onchange = () => this.open(this.chooser.selectedIndex);
    this.labelSteps();
    const notes = make(root, "div", "course-notes");
    notes.tabIndex = 0;  // the keyboard can scroll it
    this.texts = make(notes, "div");
    this.values = make(notes, "div");
    /** @type {CourseRecords} */
    this.records = new CourseRecords(make(notes, "div"), term => this.knows(term), t => this.pauseAt(t));
    /** @type {FirstScreen} */
    this.screen = new FirstScreen(make(root, "div"), {
      heading: "h2",
      knows: term => this.knows(term),
      onSeek: t => this.showTime(t),
      onPick: target => this.run && this.dock.pick(target),
    });
    const dock = make(root, "aside");
    dock.setAttribute("aria-label", "Actions and settings");
    /** @type {Dock} */
    this.dock = new Dock(dock, this.screen, { history: () => this.history, command: () => "", isPermanent: false });
    this.screen.prompt.setAttribute("aria-live", "polite");
    /** @type {ScenarioHistory} */
    this.history = new ScenarioHistory({
      engine,
      screen: this.screen,
      originalSpec: run => this.specOf(run.variant),
      requestOf: spec => this.requestOf(spec),
      show: (runs, run, t) => this.showRun(run, t),
    });
    document.addEventListener("keydown", event => this.handleKey(event));
  }

  /** @param {KeyboardEvent} event */
  handleKey(event) {
    const isTaken = event.target instanceof Element && event.target.closest("select, input, dialog, .scroller");
    if (isTaken || !this.root.offsetParent || event.ctrlKey || event.metaKey || event.altKey) return;
    const action = this.keys.get(event.key);
    if (action) {
      event.preventDefault();
      action();
    } else if (this.run) {
      this.screen.handleKey(event);
    }
  }

  /**
   * At the end of the run, the explanation of the course replaces the sentence of the result.
   * @param {number} t
   */
  showTime(t) {
    const { screen } = this;
    screen.prompt.hidden = !!this.run && screen.step < screen.steps.length - 1;
    this.records.seek(t);
    this.dock.update();
  }

  /** @param {number} t */
  pauseAt(t) {
    this.screen.pause();
    this.screen.seek(t);
  }

  /** Opens the missed steps and then the one at which the student stopped, unless a step is open. */
  start() {
    if (this.requests) return;
    this.upcoming = this.bookmark();
    this.repeats = this.steps.map((step, index) => ({ index, before: 0 }))
      .filter(({ index }) => index !== this.upcoming && this.isMissed(index));
    this.openNext();
  }

  bookmark() {
    const number = stored(BOOKMARK_KEY);
    return Math.max(0, this.steps.findIndex(step => step.number === number));
  }

  /** @param {number} index */
  isMissed(index) {
    return missedFiles().includes(this.steps[index].file);
  }

  labelSteps() {
    this.steps.forEach((step, index) => {
      this.chooser.options[index].text = `${step.number} ${step.title}${this.isMissed(index) ? " (missed)" : ""}`;
    });
  }

  /**
   * The bookmark moves when the student answers its step, or a second step in a row. Any other step is a look-up.
   * @param {boolean} isRight
   */
  recordAnswer(isRight) {
    const { index, steps } = this;
    const others = missedFiles().filter(file => file !== steps[index].file);
    stored(MISSED_KEY, (isRight ? others : [...others, steps[index].file]).join(" "));
    this.labelSteps();
    this.repeats = this.repeats.filter(repeat => repeat.index !== index);
    if (this.visit === "repeat") return;
    this.upcoming = index + 1;
    if (!isRight) this.repeats.push({ index, before: Math.min(this.upcoming + STEPS_BEFORE_REPEAT, steps.length) });
    if (this.visit === "in order" || index === this.bookmark()) {
      stored(BOOKMARK_KEY, (steps[this.upcoming] || steps[index]).number);
    }
  }

  openNext() {
    const due = this.repeats.find(repeat => repeat.before <= this.upcoming);
    if (due) this.open(due.index, "repeat");
    else this.open(this.upcoming, "in order");
  }

  /** @param {string} term */
  knows(term) {
    return this.steps.slice(0, this.index + 1).some(step => step.terms.includes(term));
  }

  /** @param {string} variant @returns {ScenarioSpec} */
  specOf(variant) {
    return { file: this.steps[this.index].file, sets: [], seed: "", variant };
  }

  /** @param {ScenarioSpec} spec @returns {RunRequest} */
  requestOf({ file, text = this.steps[this.index].text, sets, seed, variant }) {
    return { file, text, data: [], seed, sets: sets.map(setOption), variant, run: true };
  }

  /**
   * Returns null if the run failed, or if a later request has replaced it.
   * @param {string} variant @returns {Promise<Run | null>}
   */
  async simulate(variant) {
    const request = ++this.requests;
    const response = await this.engine.send(this.requestOf(this.specOf(variant)));
    if (request !== this.requests) return null;
    const entry = response?.page?.runs[0];
    if (!entry) make(this.texts, "p", "", engineError(response));
    return entry ? { ...runOfEntry(entry), label: "" } : null;
  }

  /** @param {number} index @param {CoursePanel["visit"]} [visit] */
  async open(index, visit = "lookup") {
    const hadFocus = this.root.contains(document.activeElement);
    this.screen.pause();
    this.dock.hide();
    this.chooser.selectedIndex = this.index = index;
    this.run = null;
    this.history.select({ runs: [], command: "" });
    this.keys.clear();
    this.visit = visit;
    this.root.dataset.phase = "loading";
    this.texts.textContent = this.values.textContent = this.screen.prompt.textContent = "";
    const title = make(this.texts, "h1", "", this.steps[index].title + (visit === "repeat" ? " (again)" : ""));
    if (hadFocus) focusText(title);
    const run = await this.simulate("original");
    if (run?.step && run.asked) this.ask(run, run.step, run.asked[0]);
  }

  /** @param {Run} run @param {StepTexts} step @param {QuizQuestion} question */
  ask(run, step, question) {
    const { screen } = this;
    this.root.dataset.phase = "question";
    const idea = make(this.texts, "p", "", step.idea);
    const asked = make(screen.prompt, "p", "asked", question.question);
    const offers = make(screen.prompt, "p", "offers");
    question.answers.forEach((answer, index) => {
      const choose = () => {
        const earlier = make(this.texts, "details");
        make(earlier, "summary", "", "The idea and the question");
        earlier.append(idea, asked);
        this.recordAnswer(!!answer.holds);
        this.reveal(run, step, answer.holds ? "Correct" : "Incorrect. The answer");
      };
      addButton(offers, answer.text, "answer", choose).className = "offer";
      this.keys.set(String(index + 1), choose);
    });
    this.records.show(run);
    screen.show(run, { t: questionTime(run) });
    screen.hideFuture(questionTime(run));
  }

  /** @param {Run} run @param {StepTexts} step @param {string} verdict */
  reveal(run, step, verdict) {
    const correct = run.asked?.[0].answers.find(answer => answer.holds);
    this.root.dataset.phase = "answer";
    this.keys.clear();
    focusText(make(this.texts, "p", "verdict", `${verdict}: ${correct?.text}.`));
    make(this.texts, "p", "interview", `In an interview: “${step.interview}”`);
    const buttons = make(this.texts, "p", "offers");
    if (this.upcoming < this.steps.length || this.repeats.length) {
      const next = () => this.openNext();
      addButton(buttons, "Next step (n)", "next", next).className = "main";
      this.keys.set("n", next);
    }
    const tryChange = async () => {
      const changed = await this.simulate("changed");
      if (changed) this.showResult(changed);
    };
    addButton(buttons, `Try it ${step.change} (t)`, "try", tryChange);
    this.keys.set("t", tryChange);
    addButton(buttons, "The first run again", "original", () => this.showResult(run));
    this.showResult(run);
  }

  /**
   * Moves the records from their places during the question to their places at the end.
   * @param {Run} run
   */
  showResult(run) {
    this.history.select({ runs: [run], command: "" });
    this.showRun(run, questionTime(run));
    this.pauseAt(run.end);
  }

  /** @param {Run} run @param {number} t */
  showRun(run, t) {
    const { step } = run;
    const explanation = run.variant === "original" ? step?.about : `The same run ${step?.change}: ${step?.outcome}`;
    this.run = run;
    this.root.dataset.phase = run.variant === "original" && step ? "answer" : "change";
    this.values.textContent = this.screen.prompt.textContent = "";
    if (step) make(this.screen.prompt, "p", "explanation", explanation);
    for (const [label, value] of run.shown) make(this.values, "p", "value", `${label}: ${value}`);
    this.records.show(run);
    this.screen.show(run, { t, title: run.title || "Click a broker, a link or a client to change this run." });
  }
}
