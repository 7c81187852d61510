// The course of `kafkasim learn` in the playground. Each picture and each answer comes from a run of the engine.
// The state has the number of the step as `item`. Its stage is "next" in the order of the course, "repeat" for a missed
// question, and absent for a look-up.
import { addButton, make } from "../common/dom.js";
import { FirstScreen } from "../screen/first_screen.js";
import { scenarioOfLesson } from "../state/catalogue.js";
import { CourseProgress } from "./course_progress.js";
import { CourseRecords } from "./course_records.js";
import { Dock } from "./dock.js";
import { EngineClient } from "./engine.js";
import { addLessonButton } from "./lessons.js";
import { ScenarioTools } from "./scenario_tools.js";

/** A question shows the run this long before the entry that it asks about. */
const QUESTION_LEAD_SECONDS = 1e-3;
const ORIGINAL = "original", CHANGED = "changed";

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

/** @param {Element | null} element */
function focusText(element) {
  if (element instanceof HTMLElement) Object.assign(element, { tabIndex: -1 }).focus();
}

export class CoursePanel {
  /**
   * @param {HTMLElement} root @param {HTMLElement} bar receives the list of steps
   * @param {PageServices} page @param {PageData} data
   */
  constructor(root, bar, page, { course: steps = [], lessons = [] }) {
    this.root = root;
    this.store = page.store;
    this.steps = steps;
    this.lessons = lessons;
    this.progress = new CourseProgress(steps);
    /** @type {{texts: string, run?: Run}} What the panel shows. */
    this.shown = { texts: "" };
    /** @type {Map<string, () => void>} The actions of the keys that apply now. */
    this.keys = new Map();
    this.chooser = createChooser(bar, steps);
    this.chooser.onchange = () => this.store.go({ view: "course", item: steps[this.chooser.selectedIndex].number });
    const notes = make(root, "div", "course-notes");
    notes.tabIndex = 0;  // the keyboard can scroll it
    this.texts = make(notes, "div");
    this.values = make(notes, "div");
    /** @type {CourseRecords} */
    this.records = new CourseRecords(make(notes, "div"), term => this.knows(term),
      (t, picture) => this.store.set({ t, step: undefined, picture: String(picture) }));
    this.practice = make(notes, "div", "course-practice");
    /** @type {FirstScreen} */
    this.screen = new FirstScreen(make(root, "div"), {
      heading: "h2",
      knows: term => this.knows(term),
      onSeek: t => this.showTime(t),
      onPick: target => this.isAnswered && this.dock.pick(target),
    });
    const dock = make(root, "aside");
    dock.setAttribute("aria-label", "Actions and settings");
    /** @type {Dock} */
    this.dock = new Dock(dock, this.screen, { tools: () => this.tools, command: () => "", isPermanent: false });
    this.screen.prompt.setAttribute("aria-live", "polite");
    /** @type {ScenarioTools} */
    this.tools = new ScenarioTools(page, {
      engine: new EngineClient(page.engine),
      screen: this.screen,
      scenario: () => this.store.state.scenario ?? this.scenarioOf(this.store.state.variant),
      original: () => ({ scenario: undefined }),
      place: () => ({}),
    });
    document.addEventListener("keydown", event => this.handleKey(event));
  }

  get index() { return this.steps.findIndex(step => step.number === this.store.state.item); }
  get isAnswered() { return this.store.state.answer !== undefined; }

  /** @param {PageState} state @returns {Promise<void>} */
  async draw(state) {
    const { store, screen, index, isAnswered, tools: { runs } } = this;
    if (state.item === undefined) return store.set(this.progress.next() ?? { item: this.steps[0].number });
    if (index < 0) return store.reject(`The course has no step ${state.item}.`);
    this.showChooser();
    const texts = [state.item, state.stage, state.answer].join();
    if (!this.shown.texts.startsWith(`${state.item},`)) this.clear(state);
    const first = this.scenarioOf(), scenario = isAnswered ? state.scenario ?? this.scenarioOf(state.variant) : first;
    const original = runs.find(first) ?? await runs.load(first);
    const simulated = state === store.state ? runs.find(scenario) ?? await runs.load(scenario) : original;
    if (state !== store.state) return undefined;
    const step = original.runs[0]?.step, asked = original.runs[0]?.asked, [run] = simulated.runs;
    if (!step || !asked || !run) {
      this.clear(state);
      make(this.texts, "p", "", simulated.diagnostics?.text ?? original.diagnostics?.text);
      return store.drawn();
    }
    if (texts !== this.shown.texts) this.showTexts(state, step, asked[0]);
    if (texts !== this.shown.texts || run !== this.shown.run) this.showRun(run);
    this.shown = { texts, run };
    if (!isAnswered) {
      screen.place({ t: state.t ?? questionTime(run), step: state.step });
      return store.drawn();
    }
    // Without a time, the records move from their places during the question to their places at the end.
    screen.place({ t: state.t ?? run.end, step: state.step });
    this.showTime(screen.t);
    this.tools.draw();
    return store.drawn(screen.position);
  }

  /** @private @param {KeyboardEvent} event */
  handleKey(event) {
    const { target, key } = event;
    const isTaken = target instanceof Element && target.closest("select, input, dialog, .scroller");
    if (!this.root.offsetParent || event.ctrlKey || event.metaKey || event.altKey) return;
    // In the list of steps, a digit would select the step whose number begins with it.
    const isInChooser = target === this.chooser && (this.keys.has(key) || /^\d$/.test(key));
    if (isTaken && !isInChooser) return;
    if (this.keys.has(key) || isInChooser) {
      event.preventDefault();
      this.keys.get(key)?.();
    } else if (this.isAnswered && !this.store.isDrawing) {
      this.screen.handleKey(event);
    }
  }

  /**
   * At the end of the run, the explanation of the course replaces the sentence of the result.
   * @private @param {number} t
   */
  showTime(t) {
    const { screen, store } = this;
    screen.prompt.hidden = this.isAnswered && screen.step < screen.steps.length - 1;
    this.records.seek(t, store.isDrawing ? Number(store.state.picture) : undefined);
    this.dock.update();
    if (store.state.view === "course") store.note({ ...screen.position, picture: undefined });
  }

  /** @private */
  showChooser() {
    this.steps.forEach(({ number, title }, index) => {
      this.chooser.options[index].text = `${number} ${title}${this.progress.isMissed(index) ? " (missed)" : ""}`;
    });
    this.chooser.selectedIndex = this.index;
  }

  /** @private @param {string} term */
  knows(term) {
    return this.steps.slice(0, this.index + 1).some(step => step.terms.includes(term));
  }

  /** @private @returns {Scenario} */
  scenarioOf(variant = ORIGINAL) {
    return { ...scenarioOfLesson(this.steps[this.index]), variant: variant === CHANGED ? CHANGED : ORIGINAL };
  }

  /** @private Leaves only the title of the step. @param {PageState} state */
  clear({ stage }) {
    const hadFocus = this.root.contains(document.activeElement);
    this.dock.hide();
    this.tools.hide();
    this.keys.clear();
    this.shown = { texts: "" };
    this.root.dataset.phase = "loading";
    for (const part of [this.texts, this.values, this.practice, this.screen.prompt]) part.textContent = "";
    const title = make(this.texts, "h1", "", this.steps[this.index].title + (stage === "repeat" ? " (again)" : ""));
    if (hadFocus) focusText(title);
  }

  /** @private @param {PageState} state @param {StepTexts} step @param {QuizQuestion} question */
  showTexts(state, step, { question, answers }) {
    const { store, texts, index } = this;
    this.clear(state);
    if (this.isAnswered) {
      const earlier = make(texts, "details");
      make(earlier, "summary", "", "The idea and the question");
      make(earlier, "p", "", step.idea);
      make(earlier, "p", "asked", question);
      const verdict = answers[Number(state.answer)]?.holds ? "Correct" : "Incorrect. The answer";
      make(texts, "p", "verdict", `${verdict}: ${answers.find(answer => answer.holds)?.text}.`);
      make(texts, "p", "interview", `In an interview: “${step.interview}”`);
      this.offerNextSteps(state, step);
      return;
    }
    make(texts, "p", "", step.idea);
    make(this.screen.prompt, "p", "asked", question);
    const offers = make(this.screen.prompt, "p", "offers");
    answers.forEach((answer, number) => {
      const choose = async () => {
        this.progress.recordAnswer(index, state.stage, !!answer.holds);
        await store.set({ answer: String(number), t: undefined, step: undefined });
        focusText(texts.querySelector(".verdict"));
      };
      addButton(offers, answer.text, "answer", choose).className = "offer";
      this.keys.set(String(number + 1), choose);
    });
  }

  /** @private @param {PageState} state @param {StepTexts} step */
  offerNextSteps({ stage }, step) {
    const { store } = this;
    const buttons = make(this.texts, "p", "offers");
    const next = this.progress.next(this.index, stage);
    if (next) {
      addButton(buttons, "Next step (n)", "next", () => store.go(next)).className = "main";
      this.keys.set("n", () => store.go(next));
    }
    /** @param {string} [variant] */
    const showVariant = variant =>
      store.set({ variant, scenario: undefined, t: undefined, step: undefined, picture: undefined });
    addButton(buttons, `Try it ${step.change} (t)`, "try", () => showVariant(CHANGED));
    this.keys.set("t", () => showVariant(CHANGED));
    addButton(buttons, "The first run again", "original", () => showVariant());
    const practice = this.steps[this.index].practice
      .flatMap(name => this.lessons.filter(lesson => lesson.file === `${name}.yaml`));
    if (practice.length) make(this.practice, "h2", "", "More on this chapter");
    for (const lesson of practice) addLessonButton(this.practice, lesson, store);
  }

  /** @private @param {Run} simulated */
  showRun(simulated) {
    const { screen, root } = this, { step, variant } = simulated;
    const run = { ...simulated, label: "" }, t = questionTime(run);
    this.records.show(run);
    if (!this.isAnswered) {
      root.dataset.phase = "question";
      screen.show(run, { t });
      screen.hideFuture(t);
      return;
    }
    root.dataset.phase = variant === ORIGINAL && step ? "answer" : "change";
    this.values.textContent = screen.prompt.textContent = "";
    const explanation = variant === ORIGINAL ? step?.about : `The same run ${step?.change}: ${step?.outcome}`;
    if (step) make(screen.prompt, "p", "explanation", explanation);
    for (const [label, value] of run.shown) make(this.values, "p", "value", `${label}: ${value}`);
    screen.show(run, { t, title: run.title || "Click a broker, a link or a client to change this run." });
  }
}
