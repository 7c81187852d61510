// Runs a scenario in the engine, shows the progress, and keeps the latest results.
import { addButton, make } from "../common/dom.js";
import { runOfEntry } from "../model/state.js";
import { formatDuration } from "../model/text.js";
import { keyOfRuns } from "../state/catalogue.js";

const MAX_KEPT = 12;

/** @param {string} file @param {TextFile[]} data @param {RunInput} input @returns {RunRequest} */
const requestOfInput = (file, data, { text, options, seed, variant }) =>
  ({ file, text, data, seed, sets: options, variant, run: true });

/**
 * The request that repeats the runs on the screen.
 * @param {Scenario} scenario @returns {RunRequest}
 */
export function requestOf(scenario) {
  const { file, data, text, ran = text, change } = scenario;
  const before = change?.before && requestOfInput(file, data, change.before);
  return { ...requestOfInput(file, data, { ...scenario, text: ran }), before };
}

/**
 * After clicks, a run lacks the statements of the author, which describe another run.
 * @param {PageData["runs"][0]} entry @param {Scenario} scenario @returns {Run}
 */
function runOf(entry, { change, isClicked, isLesson }) {
  const run = runOfEntry(entry);
  if (!change) return run;
  const comparison = entry.comparison && { ...entry.comparison, name: change.name, change: change.label };
  const before = comparison?.earlier_run
    && { ...comparison.earlier_run, label: "", figures: [], differing: [], changes: [], charts: [] };
  const changed = { ...run, title: run.scenario, comparison, before };
  if (!isClicked) return changed;
  const title = "Your scenario";
  const statements = { about: "", asked: undefined, step: undefined, expectations: isLesson ? [] : run.expectations };
  return { ...changed, ...statements, label: "", title, scenario: title };
}

export class ScenarioRuns {
  /** @param {import("./engine.js").EngineClient} engine @param {HTMLElement} parent receives the progress */
  constructor(engine, parent) {
    this.engine = engine;
    /** @type {Map<string, Simulated>} */
    this.kept = new Map();
    this.status = make(parent, "p", "run-status");
    this.progress = make(this.status, "span");
    addButton(this.status, "Stop", "stop", () => engine.stop());
    this.status.hidden = true;
    this.lastRequest = 0;
    /** @type {{key: string, response: Promise<EngineResponse | null>} | null} */
    this.loading = null;
  }

  /** @param {Scenario} scenario */
  find(scenario) { return this.kept.get(keyOfRuns(scenario)); }

  /**
   * Returns the result of a scenario. It has no runs if the scenario is invalid, or if the user has stopped it.
   * @param {Scenario} scenario @returns {Promise<Simulated>}
   */
  async load(scenario) {
    const key = keyOfRuns(scenario);
    const loading = this.loading?.key === key ? this.loading : { key, response: this.simulate(requestOf(scenario)) };
    this.loading = loading;
    const response = await loading.response;
    if (this.loading === loading) this.loading = null;
    return this.kept.get(key) ?? this.keep(scenario, response);
  }

  /** @param {Scenario} scenario @param {EngineResponse | null} response @returns {Simulated} */
  keep(scenario, response) {
    const runs = response?.page?.runs ?? [], command = response?.page?.command ?? "";
    const simulated = { runs: runs.map(entry => runOf(entry, scenario)), command, diagnostics: response?.diagnostics };
    if (runs.length) this.kept.set(keyOfRuns(scenario), simulated);
    for (const key of [...this.kept.keys()].slice(0, -MAX_KEPT)) this.kept.delete(key);
    return simulated;
  }

  /**
   * Sends a request and shows its progress. It stops an earlier request. The result is null if this one was stopped.
   * @param {RunRequest} request
   */
  async simulate(request) {
    if (!this.status.hidden) this.engine.stop();
    const number = ++this.lastRequest;
    this.loading = null;
    this.status.hidden = false;
    this.progress.textContent = "Simulating …";
    const response = await this.engine.send(request, t => {
      this.progress.textContent = `${formatDuration(t)} simulated …`;
    });
    if (number === this.lastRequest) this.status.hidden = true;
    return response;
  }
}
