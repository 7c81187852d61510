// The controls for another run: switches, seed, buttons, and the text with what can be taken along.
import { byId, copyButton, make } from "../common/dom.js";
import { Draft } from "./editor.js";

/**
 * @typedef {object} Pressed
 * @property {(seed: string) => void} seed @property {(all: boolean) => void} run all: every variant
 * @property {() => void} write the text is to be seen, or not @property {() => void} typed @property {() => string} command
 */

/** @param {Pressed} acts */
export function controls(acts) {
  const root = byId("again"), bar = make(root, "div", "controls"), knobs = make(bar, "div", "switches"), label = make(bar, "label", "switch");
  make(label, "span", "title", "seed");
  const luck = make(label, "input"), buttons = make(bar, "div", "buttons");
  Object.assign(luck, { type: "number", min: "0", step: "1", title: "The random seed. Another seed runs the same scenario with other random delays." });
  luck.onchange = () => acts.seed(/^\d+$/.test(luck.value) ? luck.value : "1");
  const button = (/** @type {string} */ text, /** @type {string} */ does, /** @type {string} */ title, /** @type {() => void} */ act) => {
    const node = make(buttons, "button", "", text);
    node.dataset.do = does;
    node.title = title;
    node.onclick = act;
    return node;
  };
  const main = button("Run again", "again", "Show the new run next to this one", () => acts.run(false));
  main.className = "main";
  const every = button("all variants", "variants", "Run all variants again and replace the current runs", () => acts.run(true));
  const paper = button("edit", "text", "Edit the scenario", acts.write);
  const told = make(bar, "p", "told");
  told.setAttribute("role", "status");
  every.hidden = true;
  root.hidden = false;

  const sheet = byId("draft"), draft = new Draft(sheet, { changed: acts.typed, run: () => acts.run(false) }), take = make(sheet, "p", "take", "Ctrl+Enter runs the scenario. Copy");
  copyButton(take, "the scenario", () => draft.text);
  copyButton(take, "the command", acts.command);
  copyButton(take, "a link", () => location.href);
  return { knobs, luck, main, every, paper, told, sheet, draft };
}
