// The exercises of `kafkasim exercise` in the playground. The engine reads the ticket and judges each attempt.
import { addButton, make } from "../common/dom.js";
import { runOfEntry } from "../model/state.js";
import { FirstScreen } from "../screen/first_screen.js";
import { ExerciseNotes } from "./exercise_notes.js";
import { ExerciseSettings } from "./exercise_settings.js";
import { showGoals, verdictHeading } from "./exercise_verdict.js";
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
  /** @param {HTMLElement} root @param {PageData} data @param {import("./engine.js").EngineClient} engine */
  constructor(root, { exercises = [], first_exercise: first, course = [] }, engine) {
    this.root = root;
    this.exercises = exercises;
    this.course = course;
    this.engine = engine;
    this.states = exercises.map(({ key }) => storedState(key));
    const unsolved = Math.max(0, this.states.findIndex(state => !state.solved));
    this.index = first ? exercises.findIndex(({ key }) => key === first) : unsolved;
    /** @type {Ticket | null} It has the values of the present attempt. */
    this.ticket = null;
    /** @type {ExerciseSettings | null} */
    this.settings = null;
    /** The run in the diagram. Its fault is described once the user has asked for it. */
    this.shown = { fault: 0, seed: 1, isDescribed: false };
    /** These counters identify the latest ticket and the latest run, so that an earlier response is ignored. */
    this.versions = this.replays = 0;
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
      onSeek: () => { this.screen.prompt.hidden = this.screen.step > 0; },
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

  /** @param {HTMLElement} links */
  addLinks(links) {
    const { notes } = this;
    /** @type {(text: string, name: string, action: (ticket: Ticket) => void) => Element} */
    const addLink = (text, name, action) => addButton(links, text, name, () => this.ticket && action(this.ticket));
    addLink("Set-up", "setup", ticket => notes.showSetup(ticket));
    addLink("Faults", "faults", ticket => notes.showFaults(ticket, fault => this.replay(fault, 1, true)));
    addLink("Hint", "hint", ticket => this.showHints(ticket, Math.max(1, this.state.hints)));
    addLink("Solution", "solution", ticket => notes.showSolution(ticket, () => {
      notes.close();
      this.change(() => ticket.solution);
    }));
    addLink("Reset", "reset", () => this.change(() => []));
    addButton(links, "Exercises", "list", () => notes.showList(
      this.exercises.map(({ title }, i) => ({ title, solved: this.states[i].solved })), this.index, i => this.open(i)));
  }

  get state() { return this.states[this.index]; }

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
    if (this.root.contains(document.activeElement)) this.heading.focus();
    this.index = index;
    this.lastChange = this.lastChange.then(() => "");
    this.ticket = this.settings = null;
    this.shown = { fault: 0, seed: 1, isDescribed: false };
    this.root.dataset.phase = "loading";
    this.progress.textContent = "Loading the exercise …";
    this.notes.close();
    for (const part of [this.goals, this.settingRows, this.status]) part.textContent = "";
    this.showHeading(this.exercises[index].title, "");
    this.offerNext("Check", "check", () => this.check());
    const response = await this.savedTicket();
    if (version !== this.versions) return;
    const ticket = response?.diagnostics.exercise;
    if (!ticket) {
      this.progress.textContent = errorText(response);
      return;
    }
    this.settings = new ExerciseSettings(this.settingRows, ticket.settings, setting => this.definitionOf(setting),
      word => this.change(changes => [...changes, word]));
    this.settings.show(ticket.settings);
    this.status.textContent = rejectionText(ticket);
    this.useTicket(ticket);
  }

  /** @param {ExerciseSetting} setting */
  definitionOf({ definition, step: name }) {
    const step = this.course.find(({ file }) => file === `${name}.yaml`);
    return step ? `${definition} Course: ${step.number}.` : definition;
  }

  /** @param {string} text @param {string} below @param {string} [className] */
  showHeading(text, below, className = "") {
    Object.assign(this.heading, { textContent: text, className });
    this.subheading.textContent = below;
  }

  /** @param {string} text @param {string} name @param {() => void} action */
  offerNext(text, name, action) {
    Object.assign(this.nextButton, { textContent: text, onclick: action }).dataset.do = name;
  }

  /**
   * Shows the goals of an attempt, and its run.
   * @param {Ticket} ticket
   */
  useTicket(ticket) {
    this.ticket = ticket;
    this.state.changes = ticket.changes;
    this.showVerdict(ticket);
    this.replay(this.shown.fault, this.shown.seed, false);
  }

  /**
   * Without a verdict, it shows the complaint.
   * @param {Ticket} ticket @param {ExerciseVerdict} [verdict]
   */
  showVerdict(ticket, verdict) {
    const { title } = this.exercises[this.index];
    if (verdict) this.showHeading(verdictHeading(ticket, verdict), title, verdict.solved ? "is-fixed" : "is-harm");
    else this.showHeading(title, ticket.ticket.split(/(?<=[.?!])\s+(?=[A-Z])/)[0]);
    showGoals(this.goals, ticket, verdict, (fault, seed, plays) => {
      this.shown.isDescribed = true;
      this.replay(fault, seed, plays);
    });
    const unsolved = this.states.flatMap((state, i) => state.solved ? [] : [i]);
    const next = unsolved.find(i => i > this.index) ?? unsolved[0];
    if (verdict?.solved && next !== undefined) this.offerNext("Next exercise", "next", () => this.open(next));
    else this.offerNext("Check", "check", () => this.check());
  }

  /**
   * Settings that are invalid together are kept, because the next change can repair them.
   * @param {(changes: string[]) => string[]} edit
   */
  change(edit) {
    const { index } = this;
    this.lastChange = this.lastChange.then(async () => {
      if (index !== this.index) return "";
      const response = await this.send(edit(this.state.changes), false);
      const ticket = response?.diagnostics.exercise;
      if (index !== this.index) return "";
      this.status.textContent = ticket ? rejectionText(ticket) : errorText(response);
      if (!ticket) return errorText(response);
      this.settings?.show(ticket.settings);
      if (ticket.changes.join() !== this.state.changes.join()) {
        ++this.versions;
        this.useTicket(ticket);
        this.save();
      }
      return "";
    });
  }

  /** @param {number} fault @param {number} seed @param {boolean} plays */
  async replay(fault, seed, plays) {
    const { ticket, screen } = this;
    if (!ticket) return;
    const number = ++this.replays;
    const { file, text } = this.exercises[this.index];
    const { name: variant, description } = ticket.faults[fault];
    this.shown = { fault, seed, isDescribed: plays || this.shown.isDescribed };
    screen.pause();
    this.progress.textContent = `Simulating the fault ${variant} …`;
    screen.root.setAttribute("aria-busy", "true");
    const request = { file, text, data: [], seed: String(seed), sets: ticket.sets, variant, run: true };
    const response = await this.engine.send(request);
    const entry = response?.page?.runs[0];
    if (number !== this.replays) return;
    this.progress.textContent = entry ? "" : rejectionText(ticket) || errorText(response);
    if (!entry) return;
    this.root.dataset.phase = "shown";
    screen.root.removeAttribute("aria-busy");
    screen.prompt.textContent = "";
    make(screen.prompt, "b", "", `Fault ${variant}${seed === 1 ? "" : `, seed ${seed}`}`);
    if (this.shown.isDescribed) screen.prompt.append(` ${description}`);
    screen.show({ ...runOfEntry(entry), label: "" });
    if (!plays) return;
    screen.root.scrollIntoView({ block: "nearest" });
    screen.play();
  }

  async check() {
    const rejectedValue = await this.lastChange;
    const { ticket } = this;
    if (!ticket || rejectedValue) return;  // the status says why the value is rejected
    const version = ++this.versions;
    this.status.textContent = "";
    this.nextButton.textContent = "Checking …";
    const response = await this.send(ticket.changes, true);
    if (version !== this.versions) return;
    const verdict = response?.diagnostics.verdict;
    if (!verdict) this.status.textContent = errorText(response);
    if (verdict?.solved) {
      this.state.solved = true;
      this.save();
    }
    this.notes.close();
    this.showVerdict(ticket, verdict);
    if (!verdict) return;
    this.content.scrollTop = 0;
    this.heading.scrollIntoView({ block: "nearest" });
    this.goals.querySelector("li:has(.exercise-failure)")?.scrollIntoView({ block: "nearest" });
  }

  /** @param {Ticket} ticket @param {number} count */
  showHints(ticket, count) {
    this.state.hints = Math.min(ticket.hints.length, count);
    this.save();
    this.notes.showHints(ticket.hints, count, () => this.showHints(ticket, count + 1));
  }
}
