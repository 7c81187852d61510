// The start page of the playground: a searchable list of all lessons, shown as questions.
import { byId, make } from "../common/dom.js";

const TEMPLATE_TEXT = `name: acks=all loses no acknowledged record when the leader crashes
duration: 30s
topics:
  orders: { config: { min.insync.replicas: 2 } }
producers:
  checkout: { topic: orders, rate: 200/s, config: { acks: all } }
consumers:
  billing: { topics: [orders], members: 2 }
timeline:
  - { id: kill, at: 10s, crash: leader of orders-0, for: 8s }
expect:
  - lost(checkout) == 0
`;
/** @type {Lesson} */
const TEMPLATE = { topic: "", file: "my-scenario.yaml", question: "Start from a template", text: TEMPLATE_TEXT };

/** @typedef {(query: string) => Promise<Lesson[]>} Search */

/**
 * The engine searches, so the playground ranks lessons exactly as `kafkasim list` does.
 * @param {import("./engine.js").EngineClient} engine @param {Lesson[]} lessons @param {string} synonyms
 * @returns {Search}
 */
export function makeSearch(engine, lessons, synonyms) {
  let indexed = false;
  return async query => {
    if (!query) return lessons;
    const request = indexed ? { query } : { query, lessons: lessons, synonyms };
    indexed = true;
    const response = await engine.send(request);
    return (response?.diagnostics.hits || []).map(hit => lessons[hit]);
  };
}

/** @param {Lesson[]} lessons @param {string} file */
export const findLesson = (lessons, file) => [...lessons, TEMPLATE].find(lesson => lesson.file === file);

/** @param {HTMLElement} root @param {Lesson[]} lessons @param {Search} search @param {(lesson: Lesson) => void} open */
export function showLessons(root, lessons, search, open) {
  root.textContent = "";
  make(root, "h1", "", "What does a Kafka cluster do when things break?");
  make(root, "p", "intro", "Choose a question to run its simulation in your browser. You can then change a setting and run it again. No data leaves this page.");
  const form = make(root, "form"), input = make(form, "input"), found = make(root, "div", "found");
  form.setAttribute("role", "search");
  Object.assign(input, { type: "search", placeholder: "crash, rebalance, min.insync.replicas …", autocomplete: "off", id: "words" });
  input.setAttribute("aria-label", "Search the questions");
  const status = make(form, "span", "told");
  status.setAttribute("aria-live", "polite");
  const draw = (/** @type {Lesson[]} */ matches) => {
    const topics = input.value.trim() ? [""] : [...new Set(matches.map(lesson => lesson.topic))];
    found.textContent = "";
    status.textContent = matches.length ? `${matches.length} question${matches.length > 1 ? "s" : ""}` : "No lesson matches these words.";
    for (const topic of topics) {
      const box = make(found, "section", topic ? "" : "flat");
      if (topic) make(box, "h2", "", topic);
      for (const lesson of matches.filter(other => !topic || other.topic === topic)) addLessonButton(box, lesson, open);
    }
    const templateSection = make(found, "section", "own");
    make(templateSection, "h2", "", "Write your own scenario");
    addLessonButton(templateSection, TEMPLATE, open);
  };
  input.oninput = async () => {
    const typed = input.value, hits = await search(typed.trim());
    if (typed === input.value) draw(hits);
  };
  form.onsubmit = async event => {
    event.preventDefault();
    const first = (await search(input.value.trim()))[0];
    if (first) open(first);
  };
  draw(lessons);
}

/** @param {HTMLElement} root @param {Lesson} lesson @param {(lesson: Lesson) => void} open */
function addLessonButton(root, lesson, open) {
  const button = make(root, "button", "question", lesson.question);
  button.dataset.file = lesson.file;
  button.onclick = () => open(lesson);
}

/** @param {boolean} visible */
export function setLessonListVisible(visible) {
  document.body.classList.toggle("choosing", visible);
  byId("lessons").hidden = !visible;
  if (visible) scrollTo(0, 0);
}
