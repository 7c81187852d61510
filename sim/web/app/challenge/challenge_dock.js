// The parts of the dock beside a challenge's picture, and the table of all figures.
import { addButton, make } from "../common/dom.js";
import { keepUnitsAttached } from "../model/text.js";
import { showFigureTable } from "../screen/comparison.js";

/** @param {HTMLElement} dock @param {string} text @param {string} name @param {() => void} action */
export function addNextButton(dock, text, name, action) {
  addButton(dock, text, name, action).className = "dock-button is-next";
}

/** @param {HTMLElement} dock @param {string} text @param {string} [lead] */
export function addParagraph(dock, text, lead) {
  if (!text) return;
  const paragraph = make(dock, "p");
  if (lead) make(paragraph, "b", "", `${lead} `);
  paragraph.append(keepUnitsAttached(text));
}

/**
 * Lists the causes in the order of their times, and returns their items.
 * @param {HTMLElement} dock @param {Challenge} challenge @param {(t: number) => void} seek
 */
export function addCauses(dock, { causes }, seek) {
  const list = make(dock, "ol", "challenge-causes");
  return [...causes].sort((a, b) => a.t - b.t).map(({ t, text }) => {
    const item = make(list, "li");
    const button = addButton(item, "", "cause", () => seek(t));
    make(button, "b", "", `${Number(t.toFixed(1))} s`);
    make(button, "span", "", keepUnitsAttached(text));
    return { t, item };
  });
}

/**
 * @param {HTMLElement} dock @param {Challenge} challenge
 * @param {(variant: string) => ChallengeRun | undefined} tried @param {(variant: string) => void} choose
 */
export function addRepairs(dock, { repairs }, tried, choose) {
  const root = make(dock, "div", "challenge-repairs");
  make(root, "h2", "", "Which change prevents it?");
  for (const { variant, button: text } of repairs) {
    const verdict = tried(variant)?.challenge.verdict;
    const button = addButton(root, text, `repair-${variant}`, () => choose(variant));
    button.className = verdict ? "dock-button is-tried" : "dock-button";
    if (!verdict) continue;
    const mark = make(button, "span", verdict === "fixed" ? "is-fixed" : "", verdict === "fixed" ? " ✓" : " ✗");
    Object.assign(mark, { role: "img", ariaLabel: verdict === "fixed" ? "works" : "does not work" });
  }
  return root;
}

/** @param {HTMLElement} dock @param {Challenge} challenge of a repair that works */
export function addFigures(dock, { figures }) {
  const root = make(dock, "div", "challenge-figures");
  figures.forEach(({ label, before, after }, i) => {
    const tile = make(root, "p");
    make(tile, "b", i === 0 ? "is-fixed" : "", after);
    make(tile, "span", "", label);
    make(tile, "span", "", keepUnitsAttached(`before: ${before}`));
  });
}

/**
 * Opens the summary's table in a dialog.
 * @param {HTMLElement} parent @param {Comparison} comparison @param {boolean} hasBefore
 */
export function showAllFigures(parent, comparison, hasBefore) {
  const dialog = make(parent, "dialog", "challenge-table");
  dialog.setAttribute("aria-label", "All figures");
  dialog.onclose = () => dialog.remove();
  addButton(dialog, "Close", "close", () => dialog.close());
  showFigureTable(dialog, comparison, hasBefore);
  dialog.showModal();
}
