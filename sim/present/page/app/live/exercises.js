// The exercises of `kafkasim exercise` in the playground. The engine reads the ticket and judges each attempt.
import { addButton, make } from "../common/dom.js";
import { runOfEntry } from "../model/state.js";
import { FirstScreen } from "../screen/first_screen.js";
import { ExerciseMenu, isSettingOf, ownerName } from "./exercise_menu.js";
import { budgetLabel, showExplanation, showVerdict } from "./exercise_verdict.js";
import { engineError } from "./scenario_history.js";

const STORAGE_PREFIX = "kafkasim-exercise-";

/** @typedef {{changes: string[], hints: number, solved: boolean}} ExerciseState */

/**
 * A browser may forbid the storage.
 * @param {string} key @returns {ExerciseState}
 */
function storedState(key) {
  try {
    const { changes, hints, solved } = JSON.parse(localStorage.getItem(STORAGE_PREFIX + key) ?? "");
    return { changes: changes.map(String), hints: Number(hints) || 0, solved: solved === true };
  } catch (error) {
    return { changes: [], hints: 0, solved: false };
  }
}

/** @param {string} key @param {ExerciseState} state */
function storeState(key, state) {
  try {
    localStorage.setItem(STORAGE_PREFIX + key, JSON.stringify(state));
  } catch (error) {
    // The state then lasts until the page is closed.
  }
}

/** @param {EngineResponse | null} response */
const errorText = response => engineError(response).replace(/^kafkasim: error: /, "").trim();

/** @param {Ticket} ticket */
const rejectionText = ({ rejection }) => rejection && `These settings are invalid together: ${rejection}`;

export class ExercisePanel {
  /**
   * @param {HTMLElement} root @param {HTMLElement} bar receives the list of exercises
   * @param {PageData} data @param {import("./engine.js").EngineClient} engine
   */
  constructor(root, bar, { exercises = [], first_exercise: first, course = [] }, engine) {
    this.root = root;
    this.exercises = exercises;
    this.course = course;
    this.engine = engine;
    this.states = exercises.map(({ key }) => storedState(key));
    const unsolved = Math.max(0, this.states.findIndex(state => !state.solved));
    this.index = first ? exercises.findIndex(({ key }) => key === first) : unsolved;
    /** @type {Ticket | null} It has the values of the present attempt. */
    this.ticket = null;
    /** The run in the diagram. */
    this.shown = { fault: 0, seed: 1 };
    /** These counters identify the latest ticket and the latest run, so that an earlier response is ignored. */
    this.versions = this.replays = 0;
    /** @type {Promise<unknown>} Changes and checks wait for the previous change. */
    this.lastChange = Promise.resolve();
    this.chooser = make(make(bar, "label", "exercise-chooser", "Exercise "), "select");
    this.chooser.onchange = () => this.open(this.chooser.selectedIndex);
    this.listExercises();
    this.notes = make(root, "div", "course-notes");
    this.notes.tabIndex = 0;  // the keyboard can scroll it
    this.texts = make(this.notes, "div");
    this.settings = make(this.notes, "div", "exercise-settings");
    this.help = make(this.notes, "div", "exercise-help");
    this.result = make(this.notes, "div", "exercise-result");
    this.result.setAttribute("aria-live", "polite");
    const buttons = make(this.notes, "p", "offers exercise-buttons");
    addButton(buttons, "Check", "check", () => this.check()).className = "main";
    addButton(buttons, "Hint", "hint", () => this.showHints(1));
    addButton(buttons, "Solution", "solution", () => this.showSolution());
    addButton(buttons, "Start again", "reset", () => this.change(() => []));
    /** @type {FirstScreen} */
    this.screen = new FirstScreen(make(root, "div"), {
      heading: "h2",
      onPick: (target, element) => this.openMenu(element, setting => isSettingOf(target, setting)),
    });
    document.addEventListener("keydown", event => {
      const isTaken = event.target instanceof Element && event.target.closest("select, dialog, .course-notes");
      const isPlain = !event.ctrlKey && !event.metaKey && !event.altKey;
      if (!isTaken && isPlain && root.offsetParent && this.screen.run) this.screen.handleKey(event);
    });
  }

  get state() { return this.states[this.index]; }

  listExercises() {
    this.chooser.textContent = "";
    this.exercises.forEach(({ title }, i) =>
      make(this.chooser, "option", "", `${i + 1} ${title}${this.states[i].solved ? " (solved)" : ""}`));
    this.chooser.selectedIndex = this.index;
  }

  /** Another tab may have solved the exercise, or have shown more hints. */
  save() {
    const { state } = this, { key } = this.exercises[this.index];
    const { hints, solved } = storedState(key);
    storeState(key, { changes: state.changes, hints: Math.max(hints, state.hints), solved: solved || state.solved });
  }

  /** The ticket with the saved changes that the exercise still offers. A teacher may have changed its file. */
  async savedTicket() {
    const { index, state: { changes } } = this;
    const whole = await this.send(changes, false);
    if (whole?.diagnostics.exercise || index !== this.index) return whole;
    let response = await this.send([], false);
    for (const change of changes) {
      const next = await this.send([...response?.diagnostics.exercise?.changes ?? [], change], false);
      if (next?.diagnostics.exercise) response = next;
    }
    return response;
  }

  /** @param {string[]} changes @param {boolean} judge */
  send(changes, judge) {
    const { file, text } = this.exercises[this.index];
    return this.engine.send({ file, text, changes, judge });
  }

  /** Opens the first unsolved exercise, unless one is open. */
  start() {
    if (!this.versions) this.open(this.index);
  }

  /** @param {number} index */
  async open(index) {
    const version = ++this.versions;
    ++this.replays;
    this.screen.pause();
    this.chooser.selectedIndex = this.index = index;
    this.ticket = null;
    this.shown = { fault: 0, seed: 1 };
    this.root.dataset.phase = "loading";
    for (const part of [this.texts, this.settings, this.help, this.result]) part.textContent = "";
    make(this.texts, "h1", "", this.exercises[index].title);
    const response = await this.savedTicket();
    if (version !== this.versions) return;
    const ticket = response?.diagnostics.exercise;
    if (!ticket) {
      make(this.texts, "p", "fails", errorText(response));
      return;
    }
    this.showTicket(ticket);
    this.useTicket(ticket);
    this.showHints(0);
    this.notes.scrollTop = 0;
  }

  /** @param {Ticket} ticket */
  showTicket(ticket) {
    make(this.texts, "p", "", ticket.ticket);
    make(this.texts, "p", "", ticket.setup);
    make(this.texts, "h2", "", "Faults");
    const faults = make(this.texts, "ul");
    ticket.faults.forEach(({ name, description }, fault) => {
      const item = make(faults, "li");
      addButton(item, name, "fault", () => this.replay(fault, 1, true), `Play the fault ${name}`);
      item.append(` ${description}`);
    });
    make(this.texts, "h2", "", `Goals, for ${ticket.seeds} random seeds`);
    const goals = make(this.texts, "ol");
    for (const { label, faults: names } of ticket.goals) {
      make(goals, "li", "", `${label} (${names.length === ticket.faults.length ? "each fault" : names.join(", ")})`);
    }
    if (ticket.budget !== null) make(goals, "li", "budget");
  }

  /**
   * Shows the values of an attempt, and its run.
   * @param {Ticket} ticket
   */
  useTicket(ticket) {
    this.ticket = ticket;
    this.state.changes = ticket.changes;
    this.settings.textContent = this.result.textContent = "";
    this.texts.querySelector(".budget")?.replaceChildren(budgetLabel(ticket));
    make(this.settings, "h2", "", "Settings: click one, or a part of the cluster");
    for (const owner of new Set(ticket.settings.map(ownerName))) {
      const line = make(this.settings, "p", "", `${owner}: `);
      for (const setting of ticket.settings.filter(one => ownerName(one) === owner)) this.addSetting(line, setting);
    }
    if (ticket.rejection) make(this.result, "p", "fails", rejectionText(ticket));
    this.replay(this.shown.fault, this.shown.seed, false);
  }

  /** @param {HTMLElement} line @param {ExerciseSetting} setting */
  addSetting(line, setting) {
    const { name, value, start } = setting;
    const button = addButton(line, `${name}=${value}`, "setting", () =>
      this.openMenu(button, other => ownerName(other) === ownerName(setting), name));
    Object.assign(button.dataset, { pick: "setting", name });  // the menu returns the focus by these
    button.classList.toggle("is-changed", value !== start);
  }

  /** @param {Element} element @param {(setting: ExerciseSetting) => boolean} isShown @param {string} [focused] */
  openMenu(element, isShown, focused) {
    this.screen.pause();
    const stepNumber = (/** @type {string} */ name) => this.course.find(step => step.file === `${name}.yaml`)?.number;
    const withStep = (/** @type {ExerciseSetting} */ one) =>
      stepNumber(one.step) ? { ...one, definition: `${one.definition} Course: ${stepNumber(one.step)}.` } : one;
    new ExerciseMenu(element, {
      settings: () => this.ticket?.settings.map(withStep) ?? [],
      change: word => this.change(changes => [...changes, word]),
    }).show(isShown, focused);
  }

  /**
   * Returns the error message, or "". Settings that are invalid together are kept, because the next change can repair
   * them.
   * @param {(changes: string[]) => string[]} edit @returns {Promise<string>}
   */
  change(edit) {
    const { index } = this;
    const done = this.lastChange.then(async () => {
      if (index !== this.index) return "";
      const response = await this.send(edit(this.state.changes), false);
      const ticket = response?.diagnostics.exercise;
      if (index !== this.index || !ticket) return errorText(response);
      if (ticket.changes.join() !== this.state.changes.join()) {
        ++this.versions;
        this.useTicket(ticket);
        this.save();
      }
      return rejectionText(ticket);
    });
    this.lastChange = done;
    return done;
  }

  /** @param {number} fault @param {number} seed @param {boolean} plays */
  async replay(fault, seed, plays) {
    const { ticket, screen } = this;
    if (!ticket) return;
    const number = ++this.replays;
    const { file, text } = this.exercises[this.index];
    const { name: variant, description } = ticket.faults[fault];
    this.shown = { fault, seed };
    screen.pause();
    screen.title.textContent = `Simulating the fault ${variant} …`;
    screen.root.setAttribute("aria-busy", "true");
    const request = { file, text, data: [], seed: String(seed), sets: ticket.sets, variant, run: true };
    const response = await this.engine.send(request);
    const entry = response?.page?.runs[0];
    if (number !== this.replays) return;
    if (!entry) {
      screen.title.textContent = rejectionText(ticket) || errorText(response);
      return;
    }
    this.root.dataset.phase = "shown";
    screen.root.removeAttribute("aria-busy");
    screen.show({ ...runOfEntry(entry), label: "" }, { title: `Fault ${variant}, seed ${seed}: ${description}` });
    if (!plays) return;
    screen.root.scrollIntoView({ block: "nearest" });
    screen.play();
  }

  async check() {
    await this.lastChange;
    const { ticket, result } = this;
    if (!ticket) return;
    const version = ++this.versions;
    result.replaceChildren("Checking …");
    result.scrollIntoView({ block: "center" });
    const response = await this.send(ticket.changes, true);
    if (version !== this.versions) return;
    const verdict = response?.diagnostics.verdict;
    result.textContent = "";
    if (!verdict) {
      make(result, "p", "fails", errorText(response));
      return;
    }
    let plays = false;
    showVerdict(result, ticket, verdict, (fault, seed) => this.replay(fault, seed, plays))[0]?.click();
    plays = true;
    if (verdict.solved) this.finish();
    result.scrollIntoView({ block: "start" });
  }

  finish() {
    this.state.solved = true;
    this.save();
    this.listExercises();
    const unsolved = this.states.flatMap((state, i) => state.solved ? [] : [i]);
    const next = unsolved.find(i => i > this.index) ?? unsolved[0];
    if (next !== undefined) addButton(make(this.result, "p"), "Next exercise", "next", () => this.open(next));
  }

  /** @param {number} more */
  showHints(more) {
    if (!this.ticket) return;
    const { hints } = this.ticket;
    const hasNoMore = more > 0 && this.state.hints >= hints.length;
    this.state.hints = Math.min(hints.length, this.state.hints + more);
    this.help.textContent = "";
    hints.slice(0, this.state.hints).forEach((hint, i) => make(this.help, "p", "", `Hint ${i + 1}: ${hint}`));
    if (hasNoMore) make(this.help, "p", "", "There is no further hint.");
    if (!more) return;
    this.save();
    this.help.scrollIntoView({ block: "center" });
  }

  showSolution() {
    const { ticket, help } = this;
    if (!ticket) return;
    help.textContent = "";
    make(help, "p", "verdict", `A solution: ${ticket.solution.join(", ")}.`);
    showExplanation(help, ticket);
    addButton(make(help, "p"), "Use these settings", "use", () => this.change(() => ticket.solution));
    help.scrollIntoView({ block: "center" });
  }
}
