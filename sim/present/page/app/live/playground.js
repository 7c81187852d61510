// The playground: its navigation bar, and the switch between the challenges, free play and its other views.
import { addButton, byId, make } from "../common/dom.js";
import { Challenges, isChallenge } from "./challenges.js";
import { CoursePanel } from "./course.js";
import { EngineClient } from "./engine.js";
import { ExercisePanel } from "./exercises.js";
import { FreePlay } from "./free_play.js";
import { findLesson, makeSearch, showLessons, showSearch } from "./lessons.js";
import { parseFragment } from "./url_fragment.js";

/** The labels of the views that hide the report. The name of such a view is also its URL fragment. */
const VIEWS = { exercises: "Exercises", course: "Course", lessons: "Lessons", search: "Ask a question" };
const FREE_PLAY = "free-play";

export class Playground {
  /** @param {import("./rerun.js").RerunController} rerun @param {Lesson[]} lessons */
  constructor(rerun, lessons) {
    const { data, engine } = rerun;
    this.rerun = rerun;
    const open = (/** @type {Lesson} */ lesson) => {
      history.pushState(null, "", "#");
      this.open(lesson);
    };
    this.freePlay = new FreePlay(rerun, open, source => this.navigate(this.challenges.addOwn(source)));
    const steps = data.course || [];
    /** @type {Lesson[]} The scenarios that a link can name. */
    this.scenarios = [...lessons, ...steps.map(step => ({ ...step, topic: step.chapter, question: step.title }))];
    this.scenarios.push(...this.freePlay.clusters);
    document.body.classList.add("playground");
    this.navigation = this.createNavigation();
    this.challenges = new Challenges(this, FREE_PLAY);
    this.course = new CoursePanel(byId("course"), byId("start"), steps, new EngineClient(engine.packed));
    this.exercises = new ExercisePanel(byId("exercises"), data, new EngineClient(engine.packed));
    const [source] = data.sources;
    // With a variant or a setting, the user asks for a run of the scenario.
    const isOwnChallenge = data.runs.length > 1 && source && isChallenge(source.text) && !data.live?.sets.length;
    const ownView = isOwnChallenge ? this.challenges.addOwn(source) : data.first_exercise && "exercises";
    if (ownView && !location.hash) history.replaceState(null, "", `#${ownView}`);
    showLessons(byId("lessons"), lessons, open);
    showSearch(byId("lessons"), makeSearch(new EngineClient(engine.packed), data), open, file => {
      this.course.open(steps.findIndex(step => step.file === file));
      this.navigate("course");
    });
    // The bar can have several lines, and the first screen gets the rest of the window.
    const fitScreen = () => document.body.style.setProperty("--start-height", `${byId("start").offsetHeight}px`);
    new ResizeObserver(fitScreen).observe(byId("start"));
    addEventListener("popstate", () => this.followHistory());
  }

  createNavigation() {
    const navigation = make(byId("start"), "nav");
    navigation.setAttribute("aria-label", "Parts of the playground");
    make(navigation, "b", "", "kafkasim");
    for (const [view, label] of Object.entries({ [FREE_PLAY]: "Free play", ...VIEWS })) {
      addButton(navigation, label, view, () => this.navigate(view));
    }
    return navigation;
  }

  /** @param {string} view */
  navigate(view) {
    history.pushState(null, "", `#${view}`);
    this.openStartView();
  }

  followHistory() {
    const { encodedSpec } = parseFragment(location.hash);
    if (encodedSpec && encodedSpec === this.rerun.link) this.showReport(this.rerun.lesson);
    else if (encodedSpec || !location.hash.includes("@")) this.rerun.restore(encodedSpec);
  }

  /** @param {string} view */
  hidesReport(view) { return Object.keys(VIEWS).includes(view) || !!this.challenges.find(view); }

  /** Opens the view that the URL fragment names. Without one, it opens the page's own run or the first challenge. */
  async openStartView() {
    const view = location.hash.slice(1) || (this.rerun.ownSources.length ? FREE_PLAY : this.challenges.list[0].id);
    this.showView(this.hidesReport(view) ? view : FREE_PLAY);
    if (!this.hidesReport(view)) await this.freePlay.resume();
  }

  /** @param {Lesson | null} lesson */
  showReport(lesson) {
    const isListed = !!lesson && this.scenarios.includes(lesson) && !this.freePlay.clusters.includes(lesson);
    this.showView(isListed ? "lesson" : FREE_PLAY);
  }

  /** @param {string} view */
  showView(view) {
    document.body.dataset.start = view;
    document.body.classList.toggle("choosing", this.hidesReport(view));
    this.challenges.show(view);
    byId("lessons").hidden = view !== "lessons" && view !== "search";
    for (const button of this.navigation.querySelectorAll("button")) {
      button.setAttribute("aria-pressed", String(button.dataset.do === view));
    }
    scrollTo(0, 0);
    this.rerun.screen.pause();
    if (view === "course") this.course.start();
    else this.course.screen.pause();
    if (view === "exercises") this.exercises.start();
    else this.exercises.screen.pause();
    if (view === "search") byId("words").focus();
  }

  /**
   * Runs a scenario and shows its report. Returns whether it ran.
   * @param {Lesson} lesson
   */
  open(lesson) {
    this.showReport(lesson);
    return this.freePlay.run(lesson);
  }

  /**
   * Runs the unchanged scenario of a link, and returns whether it ran. Without one, it opens the start view.
   * @param {ScenarioSpec | null} spec
   */
  async openLinked(spec) {
    const isOwn = spec && (spec.seed || spec.text) && this.rerun.ownSources.some(source => source.file === spec.file);
    if (isOwn) {
      this.showReport(null);
      return this.rerun.resume(null);
    }
    const lesson = spec && findLesson(this.scenarios, spec.file);
    if (lesson) return this.open(lesson);
    if (spec?.text !== undefined) return this.open({ ...spec, topic: "", question: spec.file, text: spec.text });
    await this.openStartView();
    return false;
  }
}
