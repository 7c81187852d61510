// One scenario and its earlier versions. Each click, setting and edit makes a version, and Undo returns to the last.
import { addButton, copyButton, make } from "../common/dom.js";
import { formatDuration } from "../model/text.js";
import { verdictOf } from "../screen/verdict.js";
import { asChangedRun, longerDuration } from "./scenario_changes.js";
import { encodeSpec } from "./url_fragment.js";

const SAVED_FILE = "my-scenario.yaml";
const SAVED_NAME = "My scenario";

/**
 * @typedef {object} Host The report or the course.
 * @property {import("./engine.js").EngineClient} engine
 * @property {import("../screen/first_screen.js").FirstScreen} screen
 * @property {(run: Run) => ScenarioSpec} originalSpec The scenario of a run that the user has not changed.
 * @property {(spec: ScenarioSpec) => RunRequest} requestOf
 * @property {(runs: Run[], run: Run, t: number) => void} show
 * @property {(spec: ScenarioSpec) => ScenarioSpec} [withDraft] Includes the text that the user has typed.
 */

/** @param {EngineResponse | null} response */
export const engineError = response => response?.diagnostics.text || "The simulator has stopped.";

export class ScenarioHistory {
  /** @param {Host} host */
  constructor(host) {
    this.host = host;
    /** @type {Version} */
    this.version = { runs: [], command: "" };
    this.link = "";
    host.screen.playback.allowsActions = true;
    /** The buttons that take changes back, and those that keep them. The host can move both. */
    this.undoTools = make(host.screen.tools, "span", "click-tools");
    this.undoButton = addButton(this.undoTools, "Undo", "undo", () => this.undo());
    this.resetButton = addButton(this.undoTools, "Start again", "reset", () => this.reset());
    this.keepTools = make(host.screen.tools, "span", "click-tools");
    addButton(this.keepTools, "Save", "save", () => this.save()).title = "Download the scenario file";
    const address = () => `${location.href.split("#")[0]}#1@${host.screen.t.toFixed(3)}~${this.link}`;
    const share = Object.assign(copyButton(this.keepTools, "Share", address), { title: "Copy a link to this run" });
    share.dataset.do = "link";
    this.undoTools.hidden = this.keepTools.hidden = true;
    this.status = make(host.screen.tools, "p", "run-status");
    this.progress = make(this.status, "span");
    addButton(this.status, "Stop", "stop", () => host.engine.stop());
    this.status.hidden = true;
    this.lastRequest = 0;
  }

  /**
   * The scenario of a run of the current version.
   * @param {Run} run @returns {ScenarioSpec}
   */
  specOf(run) {
    return { ...this.version.spec ?? this.host.originalSpec(run), variant: run.variant };
  }

  /**
   * Makes a version the current one. The caller shows its runs.
   * @param {Version} version
   */
  async select(version) {
    this.version = version;
    this.undoTools.hidden = !version.spec && !version.previous;
    this.keepTools.hidden = !version.runs.length;
    this.undoButton.disabled = !version.previous;
    this.undoButton.title = version.previous ? `Undo: ${version.previous.change}` : "";
    this.resetButton.disabled = !version.spec || !this.original();
    if (!version.runs.length) return;
    const link = await encodeSpec(version.spec ?? this.host.originalSpec(version.runs[0]));
    if (version === this.version) this.link = link;
  }

  /** The last change that started from the unchanged scenario. */
  original() {
    let { previous } = this.version;
    while (previous?.version.spec) previous = previous.version.previous;
    return previous;
  }

  /**
   * Sends a request and shows its progress. It stops an earlier request. The result is null if this one was stopped.
   * @param {RunRequest} request
   */
  async simulate(request) {
    if (!this.status.hidden) this.host.engine.stop();
    const number = ++this.lastRequest;
    this.status.hidden = false;
    this.progress.textContent = "Simulating …";
    const response = await this.host.engine.send(request, t => {
      this.progress.textContent = `${formatDuration(t)} simulated …`;
    });
    if (number === this.lastRequest) this.status.hidden = true;
    return response;
  }

  /**
   * Applies an action or a setting to the run on the screen. After a timeline entry, the replay continues from its time.
   * @param {Change} change @param {number} t
   */
  async apply({ label, entry, edits = [] }, t) {
    const { screen, withDraft = spec => spec } = this.host;
    const { run } = screen;
    const edit = entry ? longerDuration(run, t, this.version.runs) : edits;
    const spec = { ...withDraft(this.specOf(run)), clicked: true };
    const hasDraft = this.host.requestOf(spec).text !== this.host.requestOf(this.specOf(run)).text;
    const change = hasDraft ? `${label}, and the edit of the text` : label;
    const response = await this.rerun(spec, change, { edit, add: entry ? [entry] : [] }, entry ? t : undefined);
    if (entry && response?.page) screen.play();
    return response;
  }

  /**
   * Runs a new version and shows it at time `t`, or else at the position of the player. The response has no page if
   * the scenario is invalid.
   * @param {ScenarioSpec} spec @param {string} change describes the new version
   * @param {{edit?: string[], add?: string[]}} changes @param {number} [t]
   */
  async rerun(spec, change, changes, t) {
    const { host, version: old } = this;
    const { screen } = host;
    const oldRun = old.runs.includes(screen.run) ? screen.run : undefined;
    const before = oldRun && host.requestOf(this.specOf(oldRun));
    const response = await this.simulate({ ...host.requestOf(spec), ...changes, before });
    const page = response?.page;
    if (old !== this.version) return null;  // the user has opened another scenario
    if (!page) return response;

    const runs = page.runs.map(entry => asChangedRun(entry, change, !!spec.clicked));
    const run = runs.find(other => other.comparison) ?? runs[0];
    if (run.comparison) run.before = oldRun;
    const { text } = page.sources[0];
    const variant = runs.length > 1 ? "" : run.variant;
    const written = changes.edit ? { sets: [], seed: "", complete: true } : {};
    const previous = oldRun && { version: old, run: oldRun, t: t ?? screen.t, change };
    const wasAtResult = !!oldRun && t === undefined && screen.step === screen.steps.length - 1;
    this.select({ spec: { ...spec, ...written, text, variant }, runs, command: page.command, previous });
    host.show(runs, run, wasAtResult ? Infinity : t ?? screen.t);
    if (t === undefined && !wasAtResult) screen.announce(verdictOf(run));
    return response;
  }

  undo() {
    const { previous } = this.version;
    if (!previous) return;
    this.select(previous.version);
    this.host.show(previous.version.runs, previous.run, previous.t);
    if (this.undoButton.disabled) this.host.screen.player.playButton.focus({ preventScroll: true });
  }

  /** Returns to the unchanged scenario. Undo brings the changes back. */
  reset() {
    const { version, host: { screen } } = this;
    const original = this.original();
    if (!original) return;
    const previous = { version, run: screen.run, t: screen.t, change: "Start again" };
    this.select({ ...original.version, drafts: undefined, previous });
    this.host.show(original.version.runs, original.run, 0);
    screen.goToStep(0);
    this.undoButton.focus({ preventScroll: true });
  }

  async save() {
    const { host } = this;
    const request = host.requestOf(this.specOf(host.screen.run));
    const response = await host.engine.send({ ...request, run: false, save: SAVED_NAME });
    const text = response?.diagnostics.scenario;
    if (!text) {
      alert(`The scenario was not saved. ${engineError(response)}`);
      return;
    }
    const anchor = document.createElement("a");
    anchor.href = `data:application/yaml;charset=utf-8,${encodeURIComponent(text)}`;
    anchor.download = SAVED_FILE;
    anchor.click();
  }
}
