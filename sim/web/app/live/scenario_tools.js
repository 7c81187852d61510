// Changes the scenario of the report or the course, and has the buttons Undo, Redo, Start again, Save and Share.
import { addButton, copyButton, make } from "../common/dom.js";
import { TEMPLATE, isSameScenario, keyOfRuns } from "../state/catalogue.js";
import { longerDuration } from "./scenario_changes.js";
import { ScenarioRuns, requestOf } from "./scenario_runs.js";

/**
 * @typedef {object} ToolsHost The report or the course.
 * @property {import("./engine.js").EngineClient} engine
 * @property {import("../screen/first_screen.js").FirstScreen} screen
 * @property {() => Scenario} scenario That of the run on the screen, also if the state has none.
 * @property {() => Partial<PageState> | undefined} original What "Start again" returns to.
 * @property {(run: number, hasVerdict: boolean) => Partial<PageState>} place Shows a run of a changed scenario.
 */

/** @param {string} text */
const seedLine = text => text.match(/^seed:.*/m)?.[0];

/**
 * The scenario that the editor shows. A seed that the user has typed replaces that of the options.
 * @param {Scenario} scenario @returns {Scenario}
 */
export function typedScenario({ ran, ...scenario }) {
  const keepsSeed = ran === undefined || seedLine(ran) === seedLine(scenario.text);
  return { ...scenario, seed: keepsSeed ? scenario.seed : "", change: undefined };
}

/** @param {string} file @param {string} text */
function download(file, text) {
  const anchor = document.createElement("a");
  anchor.href = `data:application/yaml;charset=utf-8,${encodeURIComponent(text.replace(/\p{Surrogate}/gu, "\ufffd"))}`;
  anchor.download = file;
  anchor.click();
}

export class ScenarioTools {
  /** @param {PageServices} page @param {ToolsHost} host */
  constructor(page, host) {
    this.page = page;
    this.host = host;
    const { tools, playback } = host.screen;
    playback.allowsActions = true;
    /** The buttons that take changes back, and those that keep them. The host can move both. */
    this.undoTools = make(tools, "span", "click-tools");
    this.undoButton = addButton(this.undoTools, "Undo", "undo", () => this.move("undo"));
    this.redoButton = addButton(this.undoTools, "Redo", "redo", () => this.move("redo"));
    this.resetButton = addButton(this.undoTools, "Start again", "reset", () => this.reset());
    this.keepTools = make(tools, "span", "click-tools");
    addButton(this.keepTools, "Save", "save", () => this.save()).title = "Download the scenario file";
    const share = copyButton(this.keepTools, "Share", () => page.store.link());
    Object.assign(share, { title: "Copy a link to this screen" }).dataset.do = "link";
    this.hide();
    this.runs = new ScenarioRuns(host.engine, tools);
  }

  hide() { this.undoTools.hidden = this.keepTools.hidden = true; }

  /** Shows the buttons that apply to the page's state. */
  draw() {
    const { history: { place: { undo, redo } }, store: { state } } = this.page;
    const original = this.host.original();
    const focused = document.activeElement;
    this.undoButton.disabled = !undo.length;
    this.redoButton.disabled = !redo.length;
    this.resetButton.disabled = !original || isSameScenario(original.scenario, state.scenario);
    const buttons = [this.undoButton, this.redoButton, this.resetButton];
    const enabled = buttons.find(button => !button.disabled);
    this.undoTools.hidden = !enabled;
    this.keepTools.hidden = false;
    if (!buttons.some(button => button === focused && button.disabled)) return;
    (enabled ?? this.host.screen.player.playButton).focus({ preventScroll: true });
  }

  /**
   * Applies an action or a setting to the run on the screen, and to the text that the user has typed. After a timeline
   * entry, the replay continues from its time.
   * @param {Change} change @param {number} t
   */
  async apply({ label, name = label, entry, edits = [] }, t) {
    const { screen } = this.host;
    const old = this.host.scenario();
    const change = old.ran === undefined ? { name, label }
      : { name: `${name}, and the edit`, label: `${label}, and the edit of the text` };
    const scenario = { ...typedScenario(old), variant: screen.run.variant, isClicked: true, change };
    const edit = entry ? longerDuration(screen.run, t, screen.runs) : edits;
    const response = await this.rerun(scenario, { edit, add: entry ? [entry] : [] }, entry ? t : undefined);
    if (entry && response?.page) screen.play();
    return response;
  }

  /** Runs the text that the editor shows, with all its variants. */
  runText() {
    const change = { name: "Edit of the text", label: "Edit of the text" };
    return this.rerun({ ...typedScenario(this.host.scenario()), variant: "", isClicked: false, change }, {});
  }

  /**
   * Runs a changed scenario. If it is valid, the page shows it at time `t`, or else at the position of the player. The
   * result is null if the user has stopped the run or has moved on.
   * @private @param {Scenario & {change: {}}} changed
   * @param {{edit?: string[], add?: string[]}} edits @param {number} [t]
   */
  async rerun(changed, edits, t) {
    const { page: { store }, host, host: { screen } } = this;
    const old = host.scenario(), { view, item } = store.state;
    const { text, ran = text, options, seed } = old;
    const hasRun = !!screen.run && !document.body.classList.contains("empty");
    const before = hasRun ? { text: ran, options, seed, variant: screen.run.variant } : undefined;
    const compared = { ...changed, change: { ...changed.change, before } };
    const response = await this.runs.simulate({ ...requestOf(compared), ...edits });
    if (store.state.view !== view || store.state.item !== item) return null;
    const now = host.scenario(), hasTyped = now.text !== text;
    if (keyOfRuns(now) !== keyOfRuns(old) || hasTyped && edits.edit) return null;
    if (!response?.page) return response;

    const { runs, sources: [source] } = response.page;
    const written = edits.edit ? { text: source.text, options: [], seed: "" } : {};
    const typed = hasTyped ? { text: now.text, ran: text } : {};
    const scenario = { ...compared, ...written, ...typed, variant: runs.length > 1 ? "" : runs[0].run.variant };
    this.runs.keep(scenario, response);
    const isAtResult = hasRun && t === undefined && screen.step === screen.steps.length - 1;
    const place = host.place(Math.max(0, runs.findIndex(run => run.comparison)), t === undefined && !isAtResult);
    const time = isAtResult ? Infinity : t ?? (hasRun ? screen.t : undefined);
    await store.set({ scenario, t: time, step: undefined, ...place }, edits.edit ? "action" : "run");
    return response;
  }

  /** @param {"undo" | "redo"} direction */
  move(direction) { this.page.history.move(direction); }

  /** @private Returns to the unchanged scenario. Undo brings the changes back. */
  reset() {
    this.page.store.set({ t: undefined, step: undefined, ...this.host.original() });
  }

  /** @private Options that override the text are first written into it, so that the file gives the same runs. */
  async save() {
    const { host, page: { store, catalogue } } = this;
    const scenario = host.scenario(), typed = typedScenario(scenario);
    let { text } = scenario;
    if (typed.options.length || typed.seed) {
      const request = { ...requestOf(typed), variant: host.screen.run?.variant ?? "", edit: [], run: false };
      text = (await host.engine.send(request))?.diagnostics.scenario ?? text;
      const ran = scenario.ran ?? scenario.text;
      if (text !== scenario.text && host.scenario() === scenario) store.set({ scenario: { ...scenario, text, ran } });
    }
    download(catalogue.shipped(scenario.file) ? TEMPLATE.file : scenario.file, text);
  }
}
