// The playground: its navigation bar, and the views that take the place of the report.
import { ChallengePanel } from "../challenge/challenge_panel.js";
import { addButton, byId, make } from "../common/dom.js";
import { FREE_PLAY } from "../state/address.js";
import { OWN_CHALLENGE, VIEWS, scenarioOf } from "../state/catalogue.js";
import { placeOf } from "../state/undo_history.js";
import { CoursePanel } from "./course.js";
import { EngineClient } from "./engine.js";
import { ExercisePanel } from "./exercises.js";
import { addFileChooser } from "./file_chooser.js";
import { LessonList, QuestionSearch, makeSearch } from "./lessons.js";
import { MenuActions } from "./menu_actions.js";
import { ReviewPanel } from "./review.js";

/** In seconds. "Follow a record" sends it this long after the fault, so that the fault affects it. */
const AFTER_FAULT = 0.25;

export class Playground {
  /** @param {PageServices} page @param {PageData} data @param {import("./live_report.js").LiveReport} report */
  constructor(page, data, report) {
    this.page = page;
    this.data = data;
    this.report = report;
    document.body.classList.add("playground");
    addFileChooser(report);
    this.navigation = this.createNavigation();
    this.challenge = new ChallengePanel(byId("challenge"), page, {
      next: view => {
        const { challenges } = page.catalogue, index = challenges.findIndex(({ id }) => id === view);
        const next = index < 0 ? undefined : challenges[index + 1];
        return { label: next?.label ?? "Free play", open: () => this.navigate(next?.id ?? FREE_PLAY) };
      },
      explore: (listed, run, part) => this.explore(listed, run, part),
    });
    const search = makeSearch(new EngineClient(page.engine), data);
    this.course = new CoursePanel(byId("course"), byId("start"), page, data);
    this.exercises = new ExercisePanel(byId("exercises"), page, data);
    this.review = new ReviewPanel(byId("review"), page);
    const review = addButton(report.dock.foot, "Review", "review", () => this.openReview());
    review.title = "Try each standard fault on this cluster";
    /** @type {Record<string, {draw: (state: PageState) => Promise<void>}>} */
    this.panels = {
      review: this.review,
      course: this.course,
      exercises: this.exercises,
      lessons: new LessonList(byId("lessons"), page.store, data.lessons ?? [], search),
      search: new QuestionSearch(byId("lessons"), page.store, data.course ?? [], search),
    };
    // The bar can have several lines, and the first screen gets the rest of the window.
    const fitScreen = () => document.body.style.setProperty("--start-height", `${byId("start").offsetHeight}px`);
    new ResizeObserver(fitScreen).observe(byId("start"));
  }

  /** @returns {Promise<PageState>} The page's own runs, challenge or exercise, or else the first shipped challenge. */
  async startState() {
    const { catalogue } = this.page, own = catalogue.onlyOwn;
    if (this.data.first_exercise) return { view: "exercises", item: this.data.first_exercise };
    if (!catalogue.hasOwnRuns) return { view: catalogue.challenges[0].id };
    // With a variant or a setting, the user asks for a run of the scenario.
    const mayBeChallenge = own && this.data.runs.length > 1 && !own.options.length;
    const response = mayBeChallenge ? await this.report.engine.send({ ...scenarioOf(own), check: true }) : null;
    return own && response?.diagnostics.is_challenge ? { view: OWN_CHALLENGE, scenario: scenarioOf(own) }
      : { view: "report", stage: "start" };
  }

  /** @param {PageState} state @param {StateCause} cause */
  draw(state, cause) {
    const { view } = state;
    const panel = view === "report" ? this.report : this.panels[view] ?? this.challenge;
    const pressed = view !== "report" ? view : placeOf(state) === FREE_PLAY ? FREE_PLAY : "lesson";
    document.body.dataset.start = pressed;
    document.body.classList.toggle("choosing", view !== "report");
    this.challenge.root.hidden = panel !== this.challenge;
    byId("lessons").hidden = view !== "lessons" && view !== "search";
    for (const button of this.navigation.querySelectorAll("button")) {
      button.setAttribute("aria-pressed", String(button.dataset.do === (view === "review" ? FREE_PLAY : pressed)));
      if (button.dataset.do === OWN_CHALLENGE) button.hidden = !this.page.history.lastState(OWN_CHALLENGE)?.scenario;
    }
    if (cause === "navigation") {
      for (const { screen } of [this.report, this.review, this.course, this.exercises]) screen.pause();
      this.challenge.player.pause();
      scrollTo(0, 0);
      if (view === "search") byId("words").focus();
    }
    return panel.draw(state);
  }

  /** @private Reviews the run on the screen, without text that has not run. */
  openReview() {
    const { scenario: { text, ran = text, ...scenario }, screen: { run: { variant } } } = this.report;
    this.page.store.go({ view: "review", scenario: { ...scenario, text: ran, variant, change: undefined } });
  }

  /** @private */
  createNavigation() {
    const navigation = make(byId("start"), "nav");
    navigation.setAttribute("aria-label", "Parts of the playground");
    make(navigation, "b", "", "kafkasim");
    const challenges = this.page.catalogue.challenges.map(({ id, label }) => [id, label]);
    const others = Object.entries({ [OWN_CHALLENGE]: "Your challenge", [FREE_PLAY]: "Free play", ...VIEWS });
    for (const [view, label] of [...challenges, ...others]) {
      addButton(navigation, label, view, () => this.navigate(view));
    }
    return navigation;
  }

  /**
   * Shows a view as the user has left it. Only the last challenge keeps its stage, unless it is open.
   * @private @param {string} view
   */
  navigate(view) {
    const { store, history, catalogue } = this.page;
    const left = history.lastState(view);
    if (view === FREE_PLAY) {
      const scenario = catalogue.hasOwnRuns ? undefined : catalogue.clusters[0];
      store.go(left ?? { view: "report", scenario, stage: "start" });
    } else {
      const challenges = [OWN_CHALLENGE, ...catalogue.challenges.map(({ id }) => id)];
      const isLast = history.lastState(...challenges)?.view === view;
      const restarts = challenges.includes(view) && (view === store.state.view || !isLast);
      store.go(left && !restarts ? left : { view, scenario: left?.scenario });
    }
  }

  /** @private @type {import("../challenge/challenge_panel.js").ChallengeHost["explore"]} */
  async explore({ file, text, label }, { run: { variant }, fault, records }, part) {
    const { page: { store }, report: { engine, screen, tools } } = this;
    const { view } = store.state;
    const request = { file, text, variant, data: [], seed: "", sets: [], run: false, save: label };
    const alone = (await engine.send(request))?.diagnostics.scenario;
    if (!alone || store.state.view !== view) return;
    const scenario = scenarioOf({ file: `${file.replace(/\.\w+$/, "")}-${variant}.yaml`, text: alone });
    await store.go({ view: "report", scenario, stage: "start" });
    if (store.state.scenario !== scenario || document.body.classList.contains("empty")) return;
    if (part === "details") byId("details").scrollIntoView();
    if (part !== "record") return;
    const t = Number((fault.t + AFTER_FAULT).toFixed(3));
    const key = screen.run.pictures?.boxes[0][2] ?? records[0].label.key;
    const send = new MenuActions(screen.run, screen.frame, t).send(Object.keys(screen.run.producers)[0], key);
    if ((await tools.apply(send, t))?.page) screen.follow(send.follow);
  }
}
