// A report with an engine. It runs the scenario of the page's state, and connects the editor to that state.
import { boxLegend } from "../model/record_labels.js";
import { isSameScenario, keyOfRuns } from "../state/catalogue.js";
import { EditorPanel } from "./editor_panel.js";
import { EngineClient } from "./engine.js";
import { requestOf } from "./scenario_runs.js";
import { ScenarioTools, typedScenario } from "./scenario_tools.js";

const INVITATION = "Click a part of the cluster, and break it";

/** @param {Scenario | undefined} scenario */
const isUnchanged = scenario => !scenario?.change && scenario?.ran === undefined;

export class LiveReport {
  /**
   * @param {PageServices} page @param {import("../screen/first_screen.js").FirstScreen} screen
   * @param {import("./dock.js").Dock} dock @param {Simulated} own the page's own runs
   * @param {(state: PageState, report: ShownReport) => void} drawReport
   */
  constructor(page, screen, dock, own, drawReport) {
    this.page = page;
    this.screen = screen;
    this.dock = dock;
    this.own = own;
    this.drawReport = drawReport;
    this.engine = new EngineClient(page.engine);
    /** The result that the page shows, and the key of its scenario. */
    this.shown = { key: "", simulated: own };
    /** @type {string | undefined} The file of that scenario. */
    this.file = undefined;
    this.panel = new EditorPanel(screen.tools, {
      toggle: () => page.store.set({ isEditing: !page.store.state.isEditing || undefined }),
      run: () => this.runText(),
      edited: (text, cause) => this.type(text, cause),
      move: direction => this.tools.move(direction),
      endStep: () => page.history.endStep(),
      check: () => this.engine.send({ ...requestOf(typedScenario(this.scenario)), variant: "", run: false }),
      command: () => this.shown.simulated.command,
    });
    /** @type {ScenarioTools} */
    this.tools = new ScenarioTools(page, {
      engine: this.engine,
      screen,
      scenario: () => this.scenario,
      original: () => this.original(),
      place: (run, hasVerdict) => ({
        run: String(run + 1), stage: hasVerdict ? "verdict" : undefined, item: undefined, answer: undefined,
        isSideBySide: undefined,
      }),
    });
    dock.head.append(screen.title, screen.variants, screen.tour.offers);
    dock.foot.append(this.tools.undoTools);
    dock.links.append(this.tools.keepTools, screen.actions);
  }

  /** @returns {Scenario} That of the state. Among the page's own runs, each can have another file. */
  get scenario() {
    const { history, catalogue } = this.page;
    const scenario = history.lastState("report")?.scenario;  // a delayed check can come after the user has left
    if (scenario && !this.hasOwnRuns(scenario)) return scenario;
    const { runs } = this.own;
    const own = catalogue.ownOf(runs.includes(this.screen.run) ? this.screen.run : runs[0]);
    return scenario?.file === own.file ? scenario : own;
  }

  /** @param {PageState} state */
  async draw(state) {
    const { page: { store, catalogue }, tools: { runs }, panel } = this;
    const { scenario } = state;
    const key = scenario && !this.hasOwnRuns(scenario) ? keyOfRuns(scenario) : "";
    const file = (key ? scenario : catalogue.own[0])?.file;
    let simulated = key === this.shown.key ? this.shown.simulated : scenario && key ? runs.find(scenario) : this.own;
    if (scenario && !simulated) {
      this.screen.pause();
      panel.show(scenario, !!state.isEditing);
      if (file !== this.file) this.showNoRuns(scenario);
      simulated = await runs.load(scenario);
      if (state !== store.state) return;
    }
    if (!simulated) return;
    const isNew = simulated !== this.shown.simulated, isOther = file !== this.file;
    this.shown = { key, simulated };
    this.file = file;
    const isEmpty = !simulated.runs.length;
    if (isEmpty) {
      this.showNoRuns(this.scenario);
      store.drawn({ isEditing: true });
    } else {
      document.body.classList.remove("empty");
      const isCluster = !!scenario && catalogue.clusters.some(cluster => keyOfRuns(cluster) === key);
      this.dock.invitingRun = isCluster ? simulated.runs[0] : null;
      this.drawReport(state, {
        ...simulated,
        sources: scenario && key ? [{ file: scenario.file, text: scenario.ran ?? scenario.text }] : catalogue.own,
        question: this.questionOf(scenario),
        // The name of a start cluster, or of a scenario after clicks, says nothing about the run.
        isNamed: !scenario?.isClicked && !catalogue.clusters.some(cluster => cluster.file === scenario?.file),
        invitation: isCluster ? { text: INVITATION, detail: boxLegend(simulated.runs[0]) } : undefined,
        isOtherScenario: isOther,
      });
    }
    if (store.isDrawing) return;  // the report has rejected the link
    panel.show(this.scenario, !!store.state.isEditing);
    const { diagnostics } = simulated;
    if (isNew && diagnostics && scenario?.ran === undefined) panel.editor.showDiagnostics(diagnostics);
    this.tools.draw();
  }

  /**
   * Changes settings of the run on the screen, and shows the comparison.
   * @param {string[]} edits each as PATH=VALUE
   */
  async tryChange(edits) {
    const response = await this.tools.apply({ label: edits.join(", "), edits }, 0);
    if (!this.showOutcome(response)) return;
    this.screen.goToStep(Infinity);
  }

  /** @private @param {Scenario | undefined} scenario */
  hasOwnRuns(scenario) {
    return !scenario || this.page.catalogue.own.some(own => keyOfRuns(own) === keyOfRuns(scenario));
  }

  /** @private @param {Scenario | undefined} scenario */
  questionOf(scenario) {
    const lesson = this.page.catalogue.lessons.find(({ file }) => scenario?.isLesson && file === scenario.file);
    return lesson?.topic ? lesson.question : "";
  }

  /** @private @param {Scenario} scenario */
  showNoRuns(scenario) {
    this.file = undefined;  // the next runs must be drawn anew
    document.body.classList.add("empty");
    document.body.classList.remove("betting");
    this.screen.title.textContent = this.questionOf(scenario) || scenario.file;
    this.screen.title.classList.remove("unseen");
    this.screen.variants.textContent = "";
  }

  /** @private The scenario as it was opened. */
  original() {
    const { store: { state: { scenario } }, history, catalogue } = this.page;
    const isOpened = (/** @type {Scenario | undefined} */ other) =>
      other?.file === scenario?.file && isUnchanged(other);
    const opened = [...history.place.undo.map(state => state.scenario), scenario].filter(isOpened).pop();
    const isOwn = !scenario || !opened && !scenario.isLesson && catalogue.own.some(own => own.file === scenario.file);
    const original = isOwn ? undefined : opened ?? catalogue.shipped(scenario.file);
    return isOwn || original ? { scenario: original, run: undefined, stage: undefined } : undefined;
  }

  /** @private @param {string} text @param {StateCause} cause */
  type(text, cause) {
    const { page: { store, catalogue }, scenario: old } = this;
    const ran = old.ran ?? old.text;
    const scenario = { ...old, text, ran: text === ran ? undefined : ran };
    const isOwn = catalogue.own.some(own => isSameScenario(own, scenario));
    store.set({ scenario: isOwn ? undefined : scenario }, cause);
  }

  /** @private */
  async runText() {
    const response = await this.tools.runText();
    this.page.history.endStep();
    this.showOutcome(response);
  }

  /**
   * Shows the diagnostics of a run, and the editor if the scenario is invalid. Returns whether it ran.
   * @private @param {EngineResponse | null} response
   */
  showOutcome(response) {
    if (!response) return false;
    if (response.page) scrollTo(0, 0);
    else this.page.store.set({ isEditing: true });
    this.panel.editor.showDiagnostics(response.diagnostics);
    return !!response.page;
  }
}
