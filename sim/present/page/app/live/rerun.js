// Connects the report with the engine, the editor and the history of its scenario.
import { runOfEntry } from "../model/state.js";
import { EditorPanel } from "./editor_panel.js";
import { EngineClient } from "./engine.js";
import { Playground } from "./playground.js";
import { setOption } from "./scenario_changes.js";
import { ScenarioHistory } from "./scenario_history.js";
import { decodeSpec, encodeSpec, parseFragment } from "./url_fragment.js";

/**
 * @typedef {object} Callbacks
 * @property {(runs: Run[]) => void} open Shows the runs of a new scenario, from its question on.
 * @property {(runs: Run[], run: Run, t: number) => void} show Replaces all runs, and selects one.
 * @property {(variant: string) => void} choose Selects the run of a variant.
 * @property {() => void} linkChanged Updates the URL fragment.
 */

/** @param {string} text */
const seedLine = text => text.match(/^seed:.*/m)?.[0];

export class RerunController {
  /**
   * @param {PageData} data @param {Run[]} runs those of `data` @param {PackedEngine} packed
   * @param {import("../screen/first_screen.js").FirstScreen} screen @param {import("./dock.js").Dock} dock
   * @param {Callbacks} callbacks
   */
  constructor(data, runs, packed, screen, dock, callbacks) {
    this.data = data;
    this.live = data.live || { sets: [], data: [] };
    /** The scenario files of the page's own runs. */
    this.ownSources = data.sources;
    this.screen = screen;
    this.dock = dock;
    this.callbacks = callbacks;
    this.engine = new EngineClient(packed);
    this.link = "";
    /** @type {Lesson | null} The scenario that the playground has opened. Null is that of the page's own runs. */
    this.lesson = null;
    /** @type {Map<Lesson | null, Version>} The last version of each scenario that the user has left. */
    this.left = new Map();
    this.panel = new EditorPanel(screen.tools, {
      run: () => this.runText(),
      edited: () => this.keepDraft(),
      check: () => this.engine.send({ ...this.requestOf(this.typedSpec()), run: false }),
      command: () => this.history.version.command,
    });
    this.editor = this.panel.editor;
    /** @type {ScenarioHistory} */
    this.history = new ScenarioHistory({
      engine: this.engine,
      screen,
      originalSpec: run => this.originalSpec(run),
      requestOf: spec => this.requestOf(spec),
      show: callbacks.show,
      withDraft: spec => this.withDraft(spec),
    });
    dock.head.append(screen.title, screen.variants, screen.tour.offers);
    dock.foot.append(this.history.undoTools);
    dock.links.append(this.history.keepTools, screen.actions);
    if (runs.length) this.history.select({ runs, command: data.command });
    /** @type {Playground | null} */
    this.playground = data.lessons ? new Playground(this, data.lessons) : null;
  }

  /** @param {Run} [run] @returns {ScenarioSpec} */
  originalSpec(run) {
    const stem = (/** @type {PageData["sources"][0]} */ source) => source.file.replace(/\.\w+$/, "");
    const { sources } = this.data;
    const named = sources.filter(source => run?.label.startsWith(stem(source)));
    const source = named.sort((a, b) => b.file.length - a.file.length)[0] ?? sources[0];
    return { file: source.file, sets: [], seed: this.lesson ? "" : run?.seed ?? "", variant: "" };
  }

  /** The scenario of the run on the screen, or of the lesson that did not run. */
  currentSpec() {
    return this.history.version.runs.length ? this.history.specOf(this.screen.run) : this.originalSpec();
  }

  /** @param {ScenarioSpec} spec */
  textOf(spec) {
    return spec.text ?? this.data.sources.find(source => source.file === spec.file)?.text ?? "";
  }

  /** @param {ScenarioSpec} spec @returns {ScenarioSpec} */
  withDraft(spec) {
    const draft = this.history.version.drafts?.[spec.file] ?? this.textOf(spec);
    return { ...spec, text: draft, seed: seedLine(draft) === seedLine(this.textOf(spec)) ? spec.seed : "" };
  }

  keepDraft() {
    const { version } = this.history;
    version.drafts = { ...version.drafts, [this.currentSpec().file]: this.editor.text };
  }

  /** The text in the editor, with all its variants. */
  typedSpec() {
    return { ...this.withDraft(this.currentSpec()), variant: "", clicked: false };
  }

  /** @param {ScenarioSpec} spec @returns {RunRequest} */
  requestOf(spec) {
    const { file, seed, variant } = spec;
    const sets = [...spec.complete || this.lesson ? [] : this.live.sets, ...spec.sets.map(setOption)];
    const data = [...this.live.data, ...this.lesson?.data ?? []];
    return { file, text: this.textOf(spec), data, seed, sets, variant, run: true };
  }

  /** The data of the report, with the scenario and the command of the current version. */
  currentData() {
    const { spec, command } = this.history.version;
    return spec ? { ...this.data, command, sources: [{ file: spec.file, text: this.textOf(spec) }] } : this.data;
  }

  /** Updates the editor and the link for the run on the screen. */
  async follow() {
    const { version } = this.history;
    const { text, sets } = this.requestOf(this.withDraft(this.currentSpec()));
    this.panel.show(text, sets);
    const link = version.spec || this.lesson ? await encodeSpec(version.spec ?? this.originalSpec()) : "";
    if (version !== this.history.version) return;
    this.link = link;
    this.callbacks.linkChanged();
  }

  async runText() {
    const { version } = this.history;
    const response = await this.history.rerun(this.typedSpec(), "Edit of the text", {});
    this.panel.showResponse(response);
    if (!response?.page) return;
    delete version.drafts;
    document.body.classList.remove("empty");
    scrollTo(0, 0);
  }

  /**
   * Changes settings of the run on the screen, and shows the comparison.
   * @param {string[]} edits each as PATH=VALUE
   */
  async tryChange(edits) {
    const response = await this.history.apply({ label: edits.join(", "), edits }, 0);
    this.panel.showResponse(response);
    if (!response?.page) return;
    this.screen.goToStep(Infinity);
    scrollTo(0, 0);
  }

  /**
   * Leaves the current scenario, and keeps its history.
   * @param {Lesson | null} lesson @param {Version} version
   */
  switchTo(lesson, version) {
    if (this.history.version.runs.length) this.left.set(this.lesson, this.history.version);
    this.lesson = lesson;
    const question = lesson?.topic && lesson.question;
    Object.assign(this.data, { sources: lesson ? [lesson] : this.ownSources, command: version.command, question });
    this.history.select(version);
    document.body.classList.toggle("empty", !version.runs.length);
  }

  /**
   * Shows a scenario as the user has left it. Returns false if it has not run yet.
   * @param {Lesson | null} lesson
   */
  resume(lesson) {
    const isOpen = lesson === this.lesson && this.history.version.runs.length > 0;
    const version = isOpen ? this.history.version : this.left.get(lesson);
    if (!version) return false;
    if (isOpen) {
      this.follow();
    } else {
      this.switchTo(lesson, version);
      this.callbacks.show(version.runs, version.runs[0], version.previous?.t ?? 0);
      if (!version.previous) this.screen.goToStep(0);
      this.dock.reset();
    }
    return true;
  }

  /**
   * Runs the unchanged text of a scenario. Undo returns to its earlier changes. Returns whether it ran.
   * @param {Lesson} lesson
   */
  async openLesson(lesson) {
    this.switchTo(lesson, { runs: [], command: "" });
    this.screen.title.textContent = lesson.question;
    this.panel.show(lesson.text, []);
    this.panel.setVisible(!lesson.topic);  // the user's own scenario opens in the editor
    const response = await this.history.simulate(this.requestOf(this.originalSpec()));
    if (lesson !== this.lesson) return false;
    this.panel.showResponse(response);
    if (!response?.page) return false;
    const { command } = response.page;
    const runs = response.page.runs.map(runOfEntry);
    const changed = this.left.get(lesson);
    const previous = changed?.spec ? { version: changed, run: changed.runs[0], t: 0, change: "Start again" }
      : changed?.previous;
    this.switchTo(lesson, { runs, command, previous });
    this.callbacks.open(runs);
    return true;
  }

  /**
   * Runs the scenario that a URL fragment describes.
   * @param {string} encodedSpec
   */
  async restore(encodedSpec) {
    const { t } = parseFragment(location.hash);
    const spec = encodedSpec ? await decodeSpec(encodedSpec) : null;
    if (this.playground && !await this.playground.openLinked(spec)) return;
    if (!spec || spec.text === undefined && !spec.sets.length && !spec.seed) return;
    if (spec.text === undefined && !spec.sets.length && spec.seed === this.currentSpec().seed) return;
    this.callbacks.choose(spec.variant);
    const seed = spec.seed || (spec.complete ? "" : this.currentSpec().seed);
    const response = await this.history.rerun({ ...spec, seed }, "Changes of the link", {}, t || 0);
    if (response && !response.page) {
      this.panel.show(this.textOf(spec), []);
      this.keepDraft();
    }
    this.panel.showResponse(response);
  }
}
