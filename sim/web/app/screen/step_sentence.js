// The sentence of a step. It gets the largest font at which it fits.
import { addButton, make } from "../common/dom.js";

/** In em. If the text does not fit at the smallest size, its box grows. */
const FONT_SIZES = [1.56, 1.42, 1.3, 1.2, 1.12, 1.04, 0.96];

/** In characters. A longer answer would make the diagram too small, so a button shows its remaining sentences. */
const ANSWER_LENGTH = 520;

/** @param {HTMLElement} root @param {string} answer */
function addAnswer(root, answer) {
  const end = answer.length <= ANSWER_LENGTH ? 0 : answer.lastIndexOf(". ", ANSWER_LENGTH) + 1;
  const text = make(root, "i", "", end ? `${answer.slice(0, end)} … ` : answer);
  if (!end) return;
  const button = addButton(root, "Read the whole answer", "whole-answer", () => {
    text.textContent = answer;
    text.tabIndex = -1;
    text.focus({ preventScroll: true });
    button.remove();
  });
}

/**
 * On a phone, a long sentence would push the diagram out of the window.
 * @param {HTMLElement} root @param {HTMLElement} text
 */
function fold(root, text) {
  text.classList.add("is-folded");
  if (text.scrollHeight <= text.clientHeight + 1) {
    text.classList.remove("is-folded");
    return;
  }
  const button = addButton(root, "Read more", "whole-sentence", () => {
    text.classList.remove("is-folded");
    text.tabIndex = -1;
    text.focus({ preventScroll: true });
    button.remove();
  });
}

/** @param {HTMLElement} root @param {Headline} headline @param {boolean} isNarrow */
export function showSentence(root, headline, isNarrow) {
  root.textContent = "";
  const text = make(root, "div");
  make(make(text, "p"), "b", headline.tone, headline.text);
  make(text, "p", "", headline.detail);
  if (headline.answer) addAnswer(make(text, "p", "lesson-answer"), headline.answer);
  const height = parseFloat(getComputedStyle(root).minHeight);
  for (const size of FONT_SIZES) {
    text.style.fontSize = `${size}em`;
    if (text.offsetHeight <= height) return;
  }
  if (isNarrow) fold(root, text);
}
