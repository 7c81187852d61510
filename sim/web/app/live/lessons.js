// The list of the lessons in the playground, and the search over them and the model answers.
import { addButton, make } from "../common/dom.js";
import { TEMPLATE, scenarioOfLesson } from "../state/catalogue.js";

const OTHER_QUESTIONS = 3;
/** A button shows the rest of a longer list. */
const MAX_LISTED = 30;
const LEVELS = { basic: "Basic", intermediate: "Intermediate", advanced: "Advanced" };

/** @param {Lesson[]} lessons */
const lessonCount = ({ length }) => `${length} lesson${length === 1 ? "" : "s"}`;

/** @typedef {{ best?: ModelAnswer, fits?: boolean, others: ModelAnswer[], lessons: Lesson[] }} Found In rank order. */
/** @typedef {(query: string) => Promise<Found>} Search */
/** @typedef {import("../state/page_store.js").PageStore} PageStore */

/**
 * The engine searches, so the playground ranks lessons as `kafkasim list` does. While it works, only the latest query
 * waits, and the ones before it find nothing.
 * @param {import("./engine.js").EngineClient} engine @param {PageData} data
 * @returns {Search}
 */
export function makeSearch(engine, { lessons = [], answers = [], synonyms = "" }) {
  const sent = { hasIndex: false, count: 0, response: Promise.resolve(/** @type {EngineResponse | null} */ (null)) };
  /** @param {string} query */
  const send = query => {
    sent.response = engine.send(sent.hasIndex ? { query } : { query, lessons, answers, synonyms });
    sent.hasIndex = true;
    return sent.response;
  };
  return async query => {
    const number = ++sent.count;
    if (query) await sent.response;
    if (!query || number !== sent.count) return { others: [], lessons: [] };
    const found = (await send(query))?.diagnostics, others = (found?.answers || []).map(hit => answers[hit]);
    const fits = found?.fits, best = others.shift();
    const named = (fits && best && !found.is_name ? best.lessons : [])
      .flatMap(file => lessons.filter(lesson => lesson.file === file));
    return { best, fits, others, lessons: [...new Set([...named, ...(found?.hits || []).map(hit => lessons[hit])])] };
  };
}

/** @param {HTMLElement} root @param {Lesson} lesson @param {PageStore} store */
export function addLessonButton(root, lesson, store) {
  const button = make(root, "button", "question", lesson.question + (lesson.folder === "myths" ? " (a myth)" : ""));
  button.dataset.file = lesson.file;
  const isEditing = lesson === TEMPLATE || undefined;
  button.onclick = () => store.go({ view: "report", scenario: scenarioOfLesson(lesson), stage: "start", isEditing });
}

/** Shows the chapters, and the lessons of the chapter `item` or those for the `query`. The stage "all" has no limit. */
export class LessonList {
  /** @param {HTMLElement} root @param {PageStore} store @param {Lesson[]} lessons @param {Search} search */
  constructor(root, store, lessons, search) {
    this.store = store;
    this.lessons = lessons;
    this.search = search;
    const part = make(root, "div", "lesson-list");
    const filter = Object.assign(make(part, "input"), { type: "search", id: "lesson-filter", autocomplete: "off" });
    filter.placeholder = `Search ${lessons.length} lessons`;
    filter.setAttribute("aria-label", filter.placeholder);
    filter.oninput = () => store.set({ query: filter.value, stage: undefined });
    this.filter = filter;
    const index = make(part, "nav", "lesson-chapters");
    index.setAttribute("aria-label", "Chapters");
    this.heading = make(part, "h1");
    this.heading.setAttribute("aria-live", "polite");
    this.list = make(part, "div", "lesson-groups");
    this.chapters = new Map([...new Set(lessons.map(lesson => lesson.topic))].map(title => {
      const button = addButton(index, title, "chapter", async () => {
        await store.set({ item: title, query: undefined, stage: undefined });
        this.heading.scrollIntoView({ block: "nearest" });
      });
      make(button, "small", "", ` ${lessons.filter(lesson => lesson.topic === title).length}`);
      return [title, button];
    }));
    addLessonButton(make(index, "div", "own"), TEMPLATE, store);
  }

  /** @param {PageState} state */
  async draw(state) {
    const { store, list, lessons } = this;
    const { query = "", item: chapter = lessons[0].topic } = state;
    if (!this.chapters.has(chapter)) return store.reject(`The lessons have no chapter “${chapter}”.`);
    if (this.filter.value !== query) this.filter.value = query;
    const words = query.trim();
    const shown = words ? (await this.search(words)).lessons : lessons.filter(lesson => lesson.topic === chapter);
    if (state !== store.state) return undefined;
    for (const [title, button] of this.chapters) {
      button.setAttribute("aria-pressed", String(!words && title === chapter));
    }
    this.heading.textContent = words ? lessonCount(shown) : chapter;
    list.textContent = "";
    if (!shown.length) make(list, "p", "", "Try other words, or “Ask a question”.");
    let room = state.stage === "all" ? Infinity : MAX_LISTED;
    for (const [level, label] of words ? [["", "The best match first"]] : Object.entries(LEVELS)) {
      const group = shown.filter(lesson => !level || lesson.level === level).slice(0, room);
      room -= group.length;
      if (group.length) make(list, "h2", "", label);
      for (const lesson of group) addLessonButton(list, lesson, store);
    }
    if (state.stage !== "all" && shown.length > MAX_LISTED) {
      addButton(make(list, "p"), `Show all ${lessonCount(shown)}`, "all-lessons", async () => {
        await store.set({ stage: "all" });
        list.querySelectorAll("button")[MAX_LISTED]?.focus();
      });
    }
    return store.drawn();
  }
}

/** Shows the model answer and the lessons for the `query`. */
export class QuestionSearch {
  /** @param {HTMLElement} root @param {PageStore} store @param {CourseStep[]} steps @param {Search} search */
  constructor(root, store, steps, search) {
    this.store = store;
    this.steps = steps;
    this.search = search;
    const part = make(root, "div", "search"), form = make(part, "form"), input = make(form, "input");
    this.input = input;
    this.answer = make(part, "div", "answer");
    this.found = make(part, "div", "found");
    form.setAttribute("role", "search");
    form.onsubmit = event => event.preventDefault();
    Object.assign(input, { type: "search", placeholder: "Why is Kafka fast?", autocomplete: "off", id: "words" });
    input.setAttribute("aria-label", "Search the answers and the lessons");
    input.oninput = () => store.set({ query: input.value });
    this.status = make(form, "span", "told");
    this.status.setAttribute("aria-live", "polite");
  }

  /** @param {PageState} state */
  async draw(state) {
    const { store, answer, found } = this;
    const { query = "" } = state;
    if (this.input.value !== query) this.input.value = query;
    const { best, fits, others, lessons } = await this.search(query.trim());
    if (state !== store.state) return;
    answer.textContent = found.textContent = "";
    this.status.textContent = !query.trim() ? "" : `${best ? "" : "No answer fits. "}${lessonCount(lessons)}.`;
    if (best) this.addAnswer(answer, "h2", { ...best, question: (fits ? "" : "Closest answer: ") + best.question });
    if (others.length) make(answer, "h2", "", fits ? "Related questions" : "Other close questions");
    for (const other of others.slice(0, OTHER_QUESTIONS)) this.addAnswer(make(answer, "details"), "summary", other);
    const box = make(found, "section", "flat");
    for (const lesson of lessons) addLessonButton(box, lesson, store);
    store.drawn();
  }

  /** @private @param {HTMLElement} root @param {"h2" | "summary"} heading @param {ModelAnswer} answer */
  addAnswer(root, heading, answer) {
    make(root, heading, "", answer.question);
    make(root, "p", "", answer.text);
    const step = this.steps.find(({ file }) => file === answer.step);
    if (!step) return;
    addButton(root, "Open its step of the course", "step", () => this.store.go({ view: "course", item: step.number }));
  }
}
