// All lessons by question, found by words: where the playground begins.
import { byId, make } from "../common/dom.js";

const OWN = `name: acks=all loses no acknowledged record when the leader crashes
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
const FIRST = { topic: "", file: "my-scenario.yaml", question: "Start from a template", text: OWN };

/** @typedef {(query: string) => Promise<Lesson[]>} Search */

/**
 * The engine searches, so the playground ranks lessons exactly as `kafkasim list` does.
 * @param {import("./engine.js").Runner} runner @param {Lesson[]} all @param {string} synonyms
 * @returns {Search}
 */
export function searcher(runner, all, synonyms) {
  let indexed = false;
  return async query => {
    if (!query) return all;
    const order = indexed ? { query } : { query, lessons: all, synonyms };
    indexed = true;
    const answer = await runner.ask(order);
    return (answer?.findings.hits || []).map(hit => all[hit]);
  };
}

/** @param {Lesson[]} all @param {string} file */
export const lessonOf = (all, file) => [...all, FIRST].find(one => one.file === file);

/** @param {HTMLElement} root @param {Lesson[]} all @param {Search} search @param {(lesson: Lesson) => void} open */
export function lessons(root, all, search, open) {
  root.textContent = "";
  make(root, "h1", "", "What does a Kafka cluster do when things break?");
  make(root, "p", "intro", "Choose a question to run its simulation in your browser. You can then change a setting and run it again. No data leaves this page.");
  const form = make(root, "form"), input = make(form, "input"), found = make(root, "div", "found");
  form.setAttribute("role", "search");
  Object.assign(input, { type: "search", placeholder: "crash, rebalance, min.insync.replicas …", autocomplete: "off", id: "words" });
  input.setAttribute("aria-label", "Search the questions");
  const told = make(form, "span", "told");
  told.setAttribute("aria-live", "polite");
  const draw = (/** @type {Lesson[]} */ few) => {
    const topics = input.value.trim() ? [""] : [...new Set(few.map(one => one.topic))];
    found.textContent = "";
    told.textContent = few.length ? `${few.length} question${few.length > 1 ? "s" : ""}` : "No lesson matches these words.";
    for (const topic of topics) {
      const box = make(found, "section", topic ? "" : "flat");
      if (topic) make(box, "h2", "", topic);
      for (const one of few.filter(other => !topic || other.topic === topic)) question(box, one, open);
    }
    const own = make(found, "section", "own");
    make(own, "h2", "", "Write your own scenario");
    question(own, FIRST, open);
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
  draw(all);
}

/** @param {HTMLElement} root @param {Lesson} lesson @param {(lesson: Lesson) => void} open */
function question(root, lesson, open) {
  const button = make(root, "button", "question", lesson.question);
  button.dataset.file = lesson.file;
  button.onclick = () => open(lesson);
}

/** @param {boolean} yes */
export function choosing(yes) {
  document.body.classList.toggle("choosing", yes);
  byId("lessons").hidden = !yes;
  if (yes) scrollTo(0, 0);
}
