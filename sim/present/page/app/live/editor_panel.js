// The panel in which the user edits the text of the scenario.
import { addButton, byId, copyButton, make } from "../common/dom.js";
import { setOptions } from "../common/shell_words.js";
import { Editor } from "./editor.js";

const CHECK_DELAY_MS = 400;

/**
 * @typedef {object} Callbacks
 * @property {() => void} run
 * @property {() => void} edited
 * @property {() => Promise<EngineResponse | null>} check
 * @property {() => string} command Returns the command that repeats the selected run.
 */

export class EditorPanel {
  /** @param {HTMLElement} tools receives the button that opens the panel @param {Callbacks} callbacks */
  constructor(tools, callbacks) {
    this.callbacks = callbacks;
    this.checkTimer = 0;
    this.root = byId("draft");
    this.button = addButton(tools, "Edit", "text", () => this.setVisible(this.root.hidden));
    this.button.title = "Edit the scenario as text";
    this.editor = new Editor(this.root, { changed: () => this.scheduleCheck(), run: callbacks.run });
    /** Names the --set options that override the text. */
    this.options = make(this.root, "p", "take");
    const buttons = make(this.root, "p", "take");
    addButton(buttons, "Run (Ctrl+Enter)", "again", callbacks.run).className = "main";
    copyButton(buttons, "Copy the scenario", () => this.editor.text);
    copyButton(buttons, "Copy the command", callbacks.command);
    this.setVisible(false);
  }

  /** @param {boolean} visible */
  setVisible(visible) {
    this.root.hidden = !visible;
    this.button.setAttribute("aria-expanded", String(visible));
    if (visible) this.root.scrollIntoView({ block: "nearest" });
  }

  /** @param {string} text @param {string[]} sets */
  show(text, sets) {
    if (text !== this.editor.text) this.editor.text = text;
    this.options.textContent = sets.length ? `These options override the text: ${setOptions(sets)}` : "";
  }

  /** Validates the scenario shortly after the user stops typing. */
  scheduleCheck() {
    this.callbacks.edited();
    clearTimeout(this.checkTimer);
    this.checkTimer = setTimeout(async () => {
      const { text } = this.editor;
      const response = await this.callbacks.check();
      if (response && text === this.editor.text) this.editor.showDiagnostics(response.diagnostics);
    }, CHECK_DELAY_MS);
  }

  /**
   * Shows the diagnostics of a run, and opens the panel if the scenario is invalid.
   * @param {EngineResponse | null} response
   */
  showResponse(response) {
    if (!response) return;
    this.editor.showDiagnostics(response.diagnostics);
    if (!response.page) this.setVisible(true);
  }
}
