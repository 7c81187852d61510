// The panel in which the user edits the text of the scenario.
import { addButton, byId, copyButton, make } from "../common/dom.js";
import { setOptions } from "../common/shell_words.js";
import { Editor } from "./editor.js";

const CHECK_DELAY_MS = 400;

/**
 * @typedef {object} Callbacks
 * @property {() => void} toggle
 * @property {() => void} run
 * @property {(text: string, cause: StateCause) => void} edited
 * @property {(direction: "undo" | "redo") => void} move
 * @property {() => void} endStep The next edit starts a new step of Undo.
 * @property {() => Promise<EngineResponse | null>} check
 * @property {() => string} command Returns the command that repeats the selected run.
 */

export class EditorPanel {
  /** @param {HTMLElement} tools receives the button that opens the panel @param {Callbacks} callbacks */
  constructor(tools, callbacks) {
    this.callbacks = callbacks;
    this.checkTimer = 0;
    this.root = byId("draft");
    this.button = addButton(tools, "Edit", "text", callbacks.toggle);
    Object.assign(this.button, { title: "Edit the scenario as text", ariaExpanded: "false" });
    this.editor = new Editor(this.root, {
      ...callbacks,
      edited: (text, cause) => {
        callbacks.edited(text, cause);
        this.scheduleCheck();
      },
    });
    /** Names the --set options that override the text. */
    this.options = make(this.root, "p", "take");
    const buttons = make(this.root, "p", "take");
    addButton(buttons, "Run (Ctrl+Enter)", "again", callbacks.run).className = "main";
    copyButton(buttons, "Copy the scenario", () => this.editor.text);
    copyButton(buttons, "Copy the command", callbacks.command);
  }

  /** @param {Scenario} scenario @param {boolean} isVisible */
  show({ text, ran, options }, isVisible) {
    const opens = isVisible && this.root.hidden;
    this.root.hidden = !isVisible;
    this.button.setAttribute("aria-expanded", String(isVisible));
    if (this.editor.show(text) && ran !== undefined) this.scheduleCheck();
    this.options.textContent = options.length ? `These options override the text: ${setOptions(options)}` : "";
    if (opens) this.root.scrollIntoView({ block: "nearest" });
  }

  /** @private Validates the scenario shortly after the user stops typing. */
  scheduleCheck() {
    clearTimeout(this.checkTimer);
    this.checkTimer = setTimeout(async () => {
      const { text } = this.editor;
      const response = await this.callbacks.check();
      if (response && text === this.editor.text) this.editor.showDiagnostics(response.diagnostics);
    }, CHECK_DELAY_MS);
  }
}
