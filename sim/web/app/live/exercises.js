// The exercises of `kafkasim exercise` in the playground. The engine reads the ticket and judges each attempt.
// The state has the exercise as `item`, its changes as `choices`, and the stage "checked" with a verdict. It names the
// fault of the diagram as `variant` once the user has asked for one.
import { addButton, make } from "../common/dom.js";
import { runOfEntry } from "../model/state.js";
import { FirstScreen } from "../screen/first_screen.js";
import { EngineClient, engineError } from "./engine.js";
import { ExerciseNotes } from "./exercise_notes.js";
import { ExerciseSettings } from "./exercise_settings.js";
import { showGoals, verdictHeading } from "./exercise_verdict.js";

const STORAGE_PREFIX = "kafkasim-exercise-";
const MAX_RESPONSES = 24;
const FIRST_STEP = { t: undefined, step: undefined };

/** @typedef {{changes: string[], hints: number, solved: boolean}} ExerciseProgress */

/**
 * A browser may forbid the storage.
 * @param {string} key @returns {ExerciseProgress}
 */
function storedProgress(key) {
  try {
    const { changes, hints, solved } = JSON.parse(localStorage.getItem(STORAGE_PREFIX + key) ?? "");
    return { changes: changes.map(String), hints: Number(hints) || 0, solved: solved === true };
  } catch {
    return { changes: [], hints: 0, solved: false };
  }
}

/** @param {string} key @param {ExerciseProgress} progress */
function storeProgress(key, progress) {
  try {
    localStorage.setItem(STORAGE_PREFIX + key, JSON.stringify(progress));
  } catch {
    // The progress then lasts until the page is closed.
  }
}

/** @param {EngineResponse | null} response */
const errorText = response => engineError(response).replace(/^kafkasim: error: /, "").trim();

/** @param {Ticket} ticket */
const rejectionText = ({ rejection }) => rejection && `These settings are invalid together: ${rejection}`;

export class ExercisePanel {
  /** @param {HTMLElement} root @param {PageServices} page @param {PageData} data */
  constructor(root, { store, engine }, { exercises = [], course = [] }) {
    this.root = root;
    this.store = store;
    this.exercises = exercises;
    this.course = course;
    this.engine = new EngineClient(engine);
    this.progresses = exercises.map(({ key }) => storedProgress(key));
    /** @type {Map<string, Promise<EngineResponse | null>>} The latest responses, by their requests. */
    this.responses = new Map();
    /** @type {{item?: string, ticket?: Ticket, goals?: string, page?: PageData}} What the panel shows. */
    this.shown = {};
    /** @type {ExerciseSettings | null} */
    this.settings = null;
    /** @type {Promise<string>} Changes and checks wait for the previous change. It gives the error of a rejected value. */
    this.lastChange = Promise.resolve("");

    root.classList.add("workspace");
    const header = make(root, "div", "workspace-heading");
    header.setAttribute("aria-live", "polite");
    this.heading = make(header, "h1");
    this.heading.tabIndex = -1;
    this.subheading = make(header, "p");
    const stage = make(root, "div", "stage");
    this.progress = make(stage, "p", "exercise-progress");
    this.progress.setAttribute("role", "status");
    /** @type {FirstScreen} */
    this.screen = new FirstScreen(make(stage, "div"), {
      heading: "h2",
      onSeek: () => {
        this.screen.prompt.hidden = this.screen.step > 0;
        if (store.state.view === "exercises") store.note(this.screen.position);
      },
      onPick: target => {
        if (this.settings) this.status.textContent = this.settings.select(target) ? "" : "This part has no settings.";
      },
    });
    const dock = make(root, "div", "dock");
    this.content = make(dock, "div", "exercise-content");
    this.notes = new ExerciseNotes(make(this.content, "div", "exercise-notes"));
    this.goals = make(this.content, "div", "exercise-result");
    this.goals.setAttribute("aria-live", "polite");
    this.settingRows = make(this.content, "div", "exercise-settings");
    const footer = make(dock, "div", "exercise-footer");
    this.status = make(footer, "p", "exercise-status");
    this.status.setAttribute("role", "status");
    this.nextButton = make(footer, "button", "dock-button is-next");
    this.addLinks(make(footer, "div", "dock-links"));
    document.addEventListener("keydown", event => {
      const isTaken = event.target instanceof Element && event.target.closest("input, select, .exercise-notes");
      const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey;
      if (!isTaken && isPlain && root.offsetParent && this.screen.run) this.screen.handleKey(event);
    });
  }

  get index() { return this.exercises.findIndex(({ key }) => key === this.store.state.item); }

  /** @param {PageState} state @returns {Promise<void>} */
  async draw(state) {
    const { store, index } = this;
    const unsolved = Math.max(0, this.progresses.findIndex(progress => !progress.solved));
    if (state.item === undefined) return store.set({ item: this.exercises[unsolved].key });
    if (index < 0) return store.reject(`This page has no exercise “${state.item}”.`);
    if (state.item !== this.shown.item) this.clear();
    const choices = state.choices ?? await this.savedChanges(index);
    const response = await this.sendChanges(index, choices, state.stage === "checked");
    if (state !== store.state) return undefined;
    const { exercise: ticket, verdict } = response?.diagnostics ?? {};
    if (!ticket) {
      this.progress.textContent = errorText(response);
      this.offerNext("Check", "check", () => this.check());
      return store.drawn();
    }
    const failure = verdict?.goals.flatMap(goal => goal.cells.map((cell, fault) => ({ ...cell, fault })))
      .find(cell => cell.failed);
    const variant = state.variant ?? (failure && ticket.faults[failure.fault].name);
    const seed = state.variant ? state.seed : failure && String(failure.seed);
    if (variant && !ticket.faults.some(({ name }) => name === variant)) {
      return store.reject(`The exercise has no fault “${variant}”.`);
    }
    this.showTicket(ticket, verdict, variant, state.answer);
    if (!await this.showRun(state, ticket, variant, seed ?? "1")) return undefined;
    return store.drawn({ choices, variant, seed, ...this.shown.page && this.screen.position });
  }

  /** @private @param {HTMLElement} links */
  addLinks(links) {
    const { notes } = this;
    /** @type {(text: string, name: string, action: (ticket: Ticket) => void) => Element} */
    const addLink = (text, name, action) =>
      addButton(links, text, name, () => this.shown.ticket && action(this.shown.ticket));
    addLink("Set-up", "setup", ticket => notes.showSetup(ticket));
    addLink("Faults", "faults", ticket => notes.showFaults(ticket, fault => this.replay(ticket.faults[fault].name, 1)));
    addLink("Hint", "hint", ticket => this.showHints(ticket, Math.max(1, this.progresses[this.index].hints)));
    addLink("Solution", "solution", ticket => notes.showSolution(ticket, () => {
      notes.close();
      this.change(() => ticket.solution);
    }));
    addLink("Reset", "reset", () => this.change(() => []));
    addButton(links, "Exercises", "list", () => notes.showList(
      this.exercises.map(({ title }, i) => ({ title, solved: this.progresses[i].solved })),
      this.index, i => this.open(i)));
  }

  /** @private @param {number} index */
  open(index) { this.store.go({ view: "exercises", item: this.exercises[index].key }); }

  /**
   * Another tab may have solved the exercise, or have shown more hints.
   * @private @param {number} index @param {Partial<ExerciseProgress>} news
   */
  save(index, news) {
    const { key } = this.exercises[index];
    const own = Object.assign(this.progresses[index], news), { hints, solved } = storedProgress(key);
    storeProgress(key, { changes: own.changes, hints: Math.max(hints, own.hints), solved: solved || own.solved });
  }

  /**
   * The saved changes that the exercise still offers. A teacher may have changed its file.
   * @private @param {number} index
   */
  async savedChanges(index) {
    const { changes } = this.progresses[index];
    const accepted = async (/** @type {string[]} */ tried) =>
      (await this.sendChanges(index, tried, false))?.diagnostics.exercise?.changes;
    if (await accepted(changes)) return changes;
    /** @type {string[]} */
    let kept = [];
    for (const change of changes) kept = await accepted([...kept, change]) ?? kept;
    return kept;
  }

  /** @private A response with an error is not kept, because the server may return. @param {EngineRequest} request */
  async send(request) {
    const { responses } = this, key = JSON.stringify(request);
    const pending = responses.get(key) ?? this.engine.send(request);
    responses.set(key, pending);
    for (const old of [...responses.keys()].slice(0, -MAX_RESPONSES)) responses.delete(old);
    const response = await pending;
    if (!response || response.status > 1) responses.delete(key);
    return response;
  }

  /** @private @param {number} index @param {string[]} changes @param {boolean} judge */
  sendChanges(index, changes, judge) {
    const { file, text } = this.exercises[index];
    return this.send({ file, text, changes, judge });
  }

  /** @private Leaves only the title of the exercise. */
  clear() {
    if (this.root.contains(document.activeElement)) this.heading.focus();
    this.shown = { item: this.store.state.item };
    this.lastChange = this.lastChange.then(() => "");
    this.settings = null;
    this.root.dataset.phase = "loading";
    this.progress.textContent = "Loading the exercise …";
    this.notes.close();
    for (const part of [this.goals, this.settingRows, this.status]) part.textContent = "";
    this.showHeading(this.exercises[this.index].title, "");
    this.offerNext("Check", "check", () => this.check());
  }

  /** @private @param {ExerciseSetting} setting */
  definitionOf({ definition, step: name }) {
    const step = this.course.find(({ file }) => file === `${name}.yaml`);
    return step ? `${definition} Course: ${step.number}.` : definition;
  }

  /** @private @param {string} text @param {string} below @param {string} [className] */
  showHeading(text, below, className = "") {
    Object.assign(this.heading, { textContent: text, className });
    this.subheading.textContent = below;
  }

  /** @private @param {string} text @param {string} name @param {() => void} action */
  offerNext(text, name, action) {
    Object.assign(this.nextButton, { textContent: text, onclick: action }).dataset.do = name;
  }

  /**
   * Shows the settings and the goals of an attempt. Without a verdict, the heading has the task.
   * @private @param {Ticket} ticket @param {ExerciseVerdict | undefined} verdict
   * @param {string | undefined} fault @param {string | undefined} goal the failure that the user has selected
   */
  showTicket(ticket, verdict, fault, goal) {
    const { index } = this, { title } = this.exercises[index];
    this.settings = this.settings ?? new ExerciseSettings(this.settingRows, ticket.settings,
      setting => this.definitionOf(setting), word => this.change(changes => [...changes, word]));
    if (ticket.changes.join() !== this.shown.ticket?.changes.join()) {
      this.settings.show(ticket.settings);
      this.status.textContent = rejectionText(ticket);
    }
    if (verdict) this.showHeading(verdictHeading(ticket, verdict), title, verdict.solved ? "is-fixed" : "is-harm");
    else this.showHeading(title, ticket.ticket);
    const goals = JSON.stringify([ticket.changes, !!verdict, verdict && [fault, goal]]);
    if (goals !== this.shown.goals) {
      showGoals(this.goals, ticket, verdict, { fault, goal }, (name, seed, number) => this.replay(name, seed, number));
    }
    Object.assign(this.shown, { ticket, goals });
    const unsolved = this.progresses.flatMap((progress, i) => progress.solved || i === index ? [] : [i]);
    const next = unsolved.find(i => i > index) ?? unsolved[0];
    if (verdict?.solved && next !== undefined) this.offerNext("Next exercise", "next", () => this.open(next));
    else this.offerNext("Check", "check", () => this.check());
  }

  /**
   * Shows a fault in the diagram. The first fault has no description until the user asks for it. Returns false if the
   * page has a newer state.
   * @private @param {PageState} state @param {Ticket} ticket @param {string | undefined} name @param {string} seed
   */
  async showRun(state, ticket, name, seed) {
    const { screen } = this, { file, text } = this.exercises[this.index];
    const { name: variant, description } = ticket.faults.find(fault => fault.name === name) ?? ticket.faults[0];
    this.progress.textContent = `Simulating the fault ${variant} …`;
    screen.root.setAttribute("aria-busy", "true");
    const response = await this.send({ file, text, data: [], seed, sets: ticket.sets, variant, run: true });
    if (state !== this.store.state) return false;
    const page = response?.page ?? undefined, isNew = page !== this.shown.page;
    this.shown.page = page;
    this.progress.textContent = page ? "" : rejectionText(ticket) || errorText(response);
    if (!page) return true;
    this.root.dataset.phase = "shown";
    screen.root.removeAttribute("aria-busy");
    screen.prompt.textContent = "";
    make(screen.prompt, "b", "", `Fault ${variant}${seed === "1" ? "" : `, seed ${seed}`}`);
    if (name) screen.prompt.append(` ${description}`);
    if (isNew) screen.show({ ...runOfEntry(page.runs[0]), label: "" });
    screen.place(state);
    return true;
  }

  /**
   * Settings that are invalid together are kept, because the next change can repair them. A rejected value ends the
   * verdict, which would describe other settings than the page shows.
   * @private @param {(changes: string[]) => string[]} edit
   */
  change(edit) {
    const { index, store } = this;
    this.lastChange = this.lastChange.then(async () => {
      if (index !== this.index) return "";
      const before = store.state.choices ?? [];
      const response = await this.sendChanges(index, edit(before), false);
      const ticket = response?.diagnostics.exercise;
      if (index !== this.index) return "";
      this.status.textContent = ticket ? rejectionText(ticket) : errorText(response);
      if (!ticket) {
        if (store.state.stage) store.set({ stage: undefined, answer: undefined });
        return errorText(response);
      }
      this.settings?.show(ticket.settings);
      if (ticket.changes.join() === before.join()) return "";
      this.save(index, { changes: ticket.changes });
      store.set({ choices: ticket.changes, stage: undefined, answer: undefined, ...FIRST_STEP });
      return "";
    });
  }

  /** @private @param {string} variant @param {number} seed @param {number} [goal] */
  async replay(variant, seed, goal) {
    const { store, screen } = this;
    await store.set({ variant, seed: String(seed), answer: goal?.toString(), ...FIRST_STEP });
    if (store.isDrawing || store.state.variant !== variant || !this.shown.page) return;
    screen.root.scrollIntoView({ block: "nearest" });
    screen.play();
  }

  /** @private */
  async check() {
    const { store, index } = this;
    if (await this.lastChange || !this.shown.ticket) return;  // the status says why the value is rejected
    const { choices = [] } = store.state;
    this.status.textContent = "";
    this.nextButton.textContent = "Checking …";
    const response = await this.sendChanges(index, choices, true);
    const verdict = response?.diagnostics.verdict;
    if (verdict?.solved) this.save(index, { solved: true, changes: choices });
    if (index !== this.index || choices.join() !== store.state.choices?.join()) return;
    if (!verdict) {
      this.status.textContent = errorText(response);
      this.nextButton.textContent = "Check";
      return;
    }
    this.notes.close();
    const firstFailure = { variant: undefined, seed: undefined, answer: undefined, ...FIRST_STEP };
    await store.set({ stage: "checked", ...!verdict.solved && firstFailure });
    this.content.scrollTop = 0;
    this.heading.scrollIntoView({ block: "nearest" });
    this.goals.querySelector("li:has(.exercise-failure)")?.scrollIntoView({ block: "nearest" });
  }

  /** @private @param {Ticket} ticket @param {number} count */
  showHints(ticket, count) {
    this.save(this.index, { hints: Math.min(ticket.hints.length, count) });
    this.notes.showHints(ticket.hints, count, () => this.showHints(ticket, count + 1));
  }
}
