// The review of `kafkasim review` for a scenario of free play. The engine runs one row of its table after the other.
// The state has the replayed fault as `variant` and `seed`, and the goal that the user has selected as `answer`.
import { addButton, make } from "../common/dom.js";
import { runOfEntry } from "../model/state.js";
import { FirstScreen } from "../screen/first_screen.js";
import { keyOfRuns } from "../state/catalogue.js";
import { EngineClient, engineError } from "./engine.js";
import { listGoals } from "./exercise_verdict.js";
import { goalsOfReview, reviewHeading, showReviewTable } from "./review_table.js";
import { requestOf } from "./scenario_runs.js";

const MAX_KEPT = 8;

/** @param {EngineResponse | null} response */
const errorText = response => engineError(response).replace(/^kafkasim: error: /, "").trim();

/** @param {ReviewedDesign} review @param {ReviewedDesign} part the same review, of which other rows have run */
function addRows(review, part) {
  review.rows = review.rows.map((row, i) => part.rows[i].verdict === "pending" ? row : part.rows[i]);
  review.scale = part.scale;
  review.goals.forEach((goal, i) => goal.checked.push(...part.goals[i].checked));
}

export class ReviewPanel {
  /** @param {HTMLElement} root @param {PageServices} page */
  constructor(root, page) {
    this.root = root;
    this.page = page;
    // A replay must not wait for the rows.
    this.rowEngine = new EngineClient(page.engine);
    this.replayEngine = new EngineClient(page.engine);
    /** @type {Map<string, ReviewedDesign>} The latest reviews, by the key of their scenario. */
    this.reviews = new Map();
    /** @type {{review?: ReviewedDesign, replay?: string, filling?: ReviewedDesign}} */
    this.shown = {};

    root.classList.add("workspace");
    const header = make(root, "div", "workspace-heading");
    this.heading = make(header, "h1");
    this.subheading = make(header, "p");
    const stage = make(root, "div", "stage");
    this.progress = make(stage, "p", "exercise-progress");
    this.progress.setAttribute("role", "status");
    this.table = make(stage, "div", "review-table");
    this.table.tabIndex = 0;  // the keyboard can scroll it
    /** @type {FirstScreen} */
    this.screen = new FirstScreen(make(stage, "div"), {
      heading: "h2",
      onSeek: () => {
        if (page.store.state.view === "review") page.store.note(this.screen.position);
      },
    });
    const dock = make(root, "div", "dock");
    const content = make(dock, "div", "exercise-content");
    content.tabIndex = 0;
    this.goals = make(content, "div", "exercise-result");
    this.notes = make(content, "div");
    const footer = make(dock, "div", "exercise-footer");
    this.tableButton = addButton(footer, "Back to the table", "table", () => this.go({}));
    this.tableButton.className = "dock-button is-next";
    addButton(footer, "Back to the cluster", "cluster", () => this.leave()).className = "dock-button";
    document.addEventListener("keydown", event => {
      const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey && !(event.target instanceof HTMLSelectElement);
      if (isPlain && this.screen.root.offsetParent && this.screen.run) this.screen.handleKey(event);
    });
  }

  /** @param {PageState} state */
  async draw(state) {
    const { store } = this.page, { scenario, variant: fault } = state;
    if (!scenario) return store.reject("It names a review, but does not contain its scenario.");
    const key = keyOfRuns(scenario);
    this.root.dataset.phase = "table";
    if (!this.reviews.has(key)) {
      this.clear("Planning the review …");
      const response = await this.rowEngine.send({ ...requestOf(scenario), review: "" });
      const planned = response?.diagnostics.review?.designs[0];
      if (planned) this.reviews.set(key, planned);
      for (const old of [...this.reviews.keys()].slice(0, -MAX_KEPT)) this.reviews.delete(old);
      if (state !== store.state) return undefined;
      if (!planned) this.clear(errorText(response));
    }
    const review = this.reviews.get(key);
    if (!review) return store.drawn();
    const row = review.rows.find(other => other.fault === fault);
    if (fault && !row) return store.reject(`The review has no fault “${fault}”.`);
    this.shown.review = review;
    this.progress.textContent = "";
    this.showReview(review);
    this.fill(review, scenario);
    const isReplayed = row && await this.showReplay(state, scenario, row);
    return state === store.state ? store.drawn(isReplayed ? this.screen.position : {}) : undefined;
  }

  /** @private @param {string} message */
  clear(message) {
    this.shown.review = undefined;
    for (const part of [this.table, this.goals, this.notes, this.subheading]) part.textContent = "";
    Object.assign(this.heading, { textContent: "Review", className: "" });
    this.progress.textContent = message;
    this.tableButton.hidden = true;
  }

  /**
   * Runs the rows that are pending, for as long as the page shows this review.
   * @private @param {ReviewedDesign} review @param {Scenario} scenario
   */
  async fill(review, scenario) {
    const { shown, root, page: { store } } = this;
    if (shown.filling === review) return;
    shown.filling = review;
    root.dataset.filling = "yes";
    const isShown = () => shown.review === review && store.state.view === "review";
    for (const { fault } of review.rows) {
      if (!isShown() || shown.filling !== review) break;
      if (review.rows.find(row => row.fault === fault)?.verdict !== "pending") continue;
      const response = await this.rowEngine.send({ ...requestOf(scenario), review: fault });
      const part = response?.diagnostics.review?.designs[0];
      if (!part) {
        if (isShown()) this.subheading.textContent = `The review has stopped. ${errorText(response)}`;
        break;
      }
      addRows(review, part);
      if (isShown()) this.showReview(review);
    }
    if (shown.filling !== review) return;
    Object.assign(shown, { filling: undefined });
    delete root.dataset.filling;
  }

  /** @private @param {ReviewedDesign} review */
  showReview(review) {
    const { variant: fault, answer: goal, seed: shownSeed = "1" } = this.page.store.state;
    const { text, tone = "", detail } = reviewHeading(review);
    Object.assign(this.heading, { textContent: text, className: tone });
    const replayed = review.rows.find(row => row.fault === fault);
    this.subheading.textContent = replayed ? `Replay: ${replayed.label} (fault ${fault}, seed ${shownSeed})` : detail;
    this.tableButton.hidden = !fault;
    /** @type {(variant: string, seed: number, selected?: number) => void} */
    const replay = (variant, seed, selected) => {
      this.go({ variant, seed: String(seed), answer: selected?.toString() });
    };
    showReviewTable(this.table, review, replay);
    const runs = { faults: review.rows.map(row => row.fault), seeds: review.rows[0].runs.length };
    listGoals(this.goals, goalsOfReview(review), runs, { fault, goal }, replay);
    this.notes.textContent = "";
    const omitted = review.rows.filter(row => row.verdict === "not_applicable");
    for (const { label, assumption } of review.rows) {
      if (assumption) make(this.notes, "p", "", `${label}: ${assumption}`);
    }
    if (!omitted.length && !review.assumptions.length) return;
    const details = make(this.notes, "details");
    make(details, "summary", "", "What the review leaves out or assumes");
    for (const { label, reason } of omitted) make(details, "p", "", `${label}: ${reason}`);
    for (const assumption of review.assumptions) make(details, "p", "", assumption);
  }

  /**
   * Returns whether the diagram shows the run.
   * @private @param {PageState} state @param {Scenario} scenario @param {ReviewedRow} row
   */
  async showReplay(state, scenario, { fault }) {
    const { screen, root } = this, { seed = "1" } = state;
    const request = { ...requestOf(scenario), fault, seed }, key = JSON.stringify(request);
    root.dataset.phase = "loading";
    if (key !== this.shown.replay) {
      this.progress.textContent = `Simulating the fault ${fault} …`;
      const response = await this.replayEngine.send(request);
      if (state !== this.page.store.state) return false;
      this.progress.textContent = response?.page ? "" : errorText(response);
      if (!response?.page) return false;
      this.shown.replay = key;
      screen.show({ ...runOfEntry(response.page.runs[0]), label: "" });
    }
    root.dataset.phase = "shown";
    screen.place(state);
    return true;
  }

  /** @private Shows a replay, or the table. @param {Partial<PageState>} replayed */
  async go(replayed) {
    const { store } = this.page;
    await store.go({ view: "review", scenario: store.state.scenario, ...replayed });
    if (store.isDrawing || store.state.view !== "review") return;
    if (this.root.dataset.phase !== "shown") return this.table.focus({ preventScroll: true });
    this.screen.player.playButton.focus();
    return this.screen.play();
  }

  /** @private Returns to the report with this scenario, as the user has left it. */
  leave() {
    const { store, history, catalogue } = this.page, { scenario } = store.state;
    const left = history.lastState("report"), shown = left?.scenario ?? catalogue.onlyOwn;
    store.go(left && (shown?.ran ?? shown?.text) === scenario?.text ? left : { view: "report", scenario });
  }
}
