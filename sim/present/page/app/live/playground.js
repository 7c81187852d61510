// The playground: its navigation bar, and the switch between the clusters, the course, the exercises and the lessons.
import { addButton, byId, make } from "../common/dom.js";
import { CoursePanel } from "./course.js";
import { EngineClient } from "./engine.js";
import { ExercisePanel } from "./exercises.js";
import { INVITATION, hintFor } from "./hints.js";
import { findLesson, makeSearch, showLessons, showSearch } from "./lessons.js";
import { parseFragment } from "./url_fragment.js";

/** The labels of the views that hide the report. The name of such a view is also its URL fragment. */
const VIEWS = { exercises: "Exercises", course: "Course", lessons: "Lessons", search: "Ask a question" };
const FREE_PLAY = "free-play";
/** A start cluster opens at this time, so that its logs have records before the first fault. */
const OPENING_SECONDS = 5;

/**
 * The first cluster keeps the name of the file, which links contain.
 * @param {{file: string, text: string}} source @returns {StartCluster[]}
 */
function startClusters({ file, text }) {
  return text.split(/^---\n/m).map((part, i) => {
    const [line, label, hint] = part.match(/^# (.+?): (.+)\n/) ?? ["", "Playground", INVITATION];
    const own = i === 0 ? file : file.replace(".", `-${label.toLowerCase()}.`);
    return { file: own, text: part.slice(line.length), label, hint, topic: "playground", question: "" };
  });
}

export class Playground {
  /** @param {import("./rerun.js").RerunController} rerun @param {Lesson[]} lessons */
  constructor(rerun, lessons) {
    const { data, engine } = rerun;
    this.rerun = rerun;
    this.clusters = data.playground ? startClusters(data.playground) : [];
    /** The start cluster that the user has opened last. */
    this.cluster = this.clusters[0];
    const steps = data.course || [];
    /** @type {Lesson[]} The scenarios that a link can name. */
    this.scenarios = [...lessons, ...steps.map(step => ({ ...step, topic: step.chapter, question: step.title }))];
    this.scenarios.push(...this.clusters);
    document.body.classList.add("playground");
    this.navigation = this.createNavigation();
    this.clusterTools = this.createClusterButtons();
    this.task = make(byId("start"), "p", "task");
    this.task.setAttribute("role", "status");
    this.course = new CoursePanel(byId("course"), byId("start"), steps, new EngineClient(engine.packed));
    this.exercises = new ExercisePanel(byId("exercises"), byId("start"), data, new EngineClient(engine.packed));
    if (data.first_exercise && !location.hash) history.replaceState(null, "", "#exercises");
    const open = (/** @type {Lesson} */ lesson) => {
      history.pushState(null, "", "#");
      this.open(lesson);
    };
    showLessons(byId("lessons"), lessons, open);
    showSearch(byId("lessons"), makeSearch(new EngineClient(engine.packed), data), open, file => {
      this.course.open(steps.findIndex(step => step.file === file));
      this.navigate("course");
    });
    // A long hint has several lines, and the first screen gets the rest of the window.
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

  createClusterButtons() {
    const root = make(byId("start"), "div", "start-clusters");
    root.setAttribute("role", "group");
    root.setAttribute("aria-label", "Start clusters");
    make(root, "span", "", "Cluster:");
    const buttons = this.clusters.map(cluster => addButton(root, cluster.label, cluster.label.toLowerCase(), () => {
      this.cluster = cluster;
      this.navigate(FREE_PLAY);
    }));
    return { buttons, reset: addButton(root, "Start again", "reset", () => this.openCluster()) };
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

  /** Opens the view that the URL fragment names, or else the last start cluster with the user's changes. */
  async openStartView() {
    const view = location.hash.slice(1);
    if (view in VIEWS || !this.cluster) {
      this.showView(view in VIEWS ? view : "lessons");
      return;
    }
    this.showReport(this.cluster);
    if (!this.rerun.resume(this.cluster, OPENING_SECONDS)) await this.openCluster();
  }

  async openCluster() {
    if (await this.open(this.cluster)) this.rerun.screen.seek(OPENING_SECONDS);
  }

  /** @param {Lesson | null} lesson */
  showReport(lesson) {
    this.cluster = this.clusters.find(cluster => cluster === lesson) ?? this.cluster;
    const { buttons } = this.clusterTools;
    buttons.forEach((button, i) => button.setAttribute("aria-pressed", String(this.clusters[i] === lesson)));
    this.showView(lesson === this.cluster ? FREE_PLAY : "lesson");
  }

  /** @param {string} view */
  showView(view) {
    document.body.dataset.start = view;
    document.body.classList.toggle("choosing", view in VIEWS);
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
    this.task.textContent = "";
    this.showReport(lesson);
    return this.rerun.openLesson(lesson);
  }

  /**
   * Runs the unchanged scenario of a link, and returns whether it ran. Without one, it opens the start view.
   * @param {ScenarioSpec | null} spec
   */
  async openLinked(spec) {
    const lesson = spec && findLesson(this.scenarios, spec.file);
    if (lesson) return this.open(lesson);
    if (spec?.text !== undefined) return this.open({ ...spec, topic: "", question: spec.file, text: spec.text });
    await this.openStartView();
    return false;
  }

  showHint() {
    const { lesson, screen, history: { version } } = this.rerun;
    const first = lesson === this.cluster ? this.cluster.hint : INVITATION;
    this.task.textContent = version.spec ? hintFor(screen.run) : first;
    this.clusterTools.reset.disabled = !version.spec;
  }
}
