// The earlier states of each place of the page. Whatever replaces a scenario, Undo brings it back, also after a reload.
import { FREE_PLAY } from "./address.js";
import { isSameScenario } from "./catalogue.js";

const MAX_STEPS = 200;
const STORAGE_KEY = `kafkasim-undo ${location.pathname}`;

/**
 * @typedef {object} Place
 * @property {PageState} current
 * @property {PageState[]} undo
 * @property {PageState[]} redo
 * @property {StateCause} [cause] of the last change of the scenario
 */

/**
 * Free play, each lesson and each step of the course keep their own scenario.
 * @param {PageState} state
 */
export function placeOf({ view, scenario, item }) {
  if (view === "report") return scenario?.isLesson ? `lesson ${scenario.file}` : FREE_PLAY;
  return view === "course" ? `course ${item}` : view;
}

/**
 * Whether Undo takes back both changes together. A run belongs to the typing before it.
 * @param {StateCause | undefined} earlier @param {StateCause} later
 */
function isOneStep(earlier, later) {
  if (later === "run") return earlier === "insertion" || earlier === "deletion" || earlier === "replacement";
  if (later === "insertion") return earlier === later || earlier === "replacement";
  return later === "deletion" && earlier === later;
}

export class UndoHistory {
  /** @param {import("./page_store.js").PageStore} store */
  constructor(store) {
    this.store = store;
    /** @type {Map<string, Place>} The place that the user has visited last is the last one. */
    this.places = new Map();
    try {
      this.places = new Map(JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? "[]"));
    } catch {
      // A browser may forbid the storage. The history then lasts until the page is left.
    }
    store.observers.push((state, cause) => this.follow(state, cause));
    addEventListener("pagehide", () => this.save());
  }

  /** The place of the page's present state. */
  get place() { return /** @type {Place} */ (this.places.get(placeOf(this.store.state))); }

  /**
   * The state in which the user has last left one of these views. Free play counts as a view.
   * @param {string[]} views
   */
  lastState(...views) {
    const state = [...this.places]
      .filter(([name, { current }]) => views.includes(name) || views.includes(current.view)).pop();
    return state && { ...state[1].current, notice: undefined };
  }

  /** @param {"undo" | "redo"} direction */
  move(direction) {
    const { place } = this;
    const target = place[direction].pop();
    if (!target) return;
    place[direction === "undo" ? "redo" : "undo"].push(place.current);
    Object.assign(place, { current: target, cause: undefined });
    const { scenario, run, variant, seed, t, step, stage, view } = target;
    const keptStage = view === "course" ? {} : { stage: stage === "verdict" ? stage : undefined };
    this.store.set({ scenario, run, variant, seed, t, step, ...keptStage });
  }

  /** The next change starts a new step. */
  endStep() { this.place.cause = undefined; }

  /** @private @param {PageState} state @param {StateCause} cause */
  follow(state, cause) {
    const name = placeOf(state);
    const place = this.places.get(name) ?? { current: state, undo: [], redo: [] };
    this.places.delete(name);
    this.places.set(name, place);
    if (!isSameScenario(place.current.scenario, state.scenario)) {
      // Back or a link is no decision against the changes that Redo would bring back.
      const undone = place.redo.splice(0);
      if (cause === "navigation") place.undo.push(...undone);
      if (!isOneStep(place.cause, cause)) place.undo.push(place.current);
      place.undo = place.undo.slice(-MAX_STEPS);
      place.cause = cause;
    }
    place.current = state;
  }

  /** @private If the storage is too small, the oldest steps are left out. */
  save() {
    for (let steps = MAX_STEPS; steps > 0; steps >>= 1) {
      const places = [...this.places].map(([name, { current, undo, redo }]) =>
        [name, { current, undo: undo.slice(-steps), redo: redo.slice(-steps) }]);
      try {
        sessionStorage.setItem(STORAGE_KEY, JSON.stringify(places));
        return;
      } catch {
        continue;
      }
    }
  }
}
