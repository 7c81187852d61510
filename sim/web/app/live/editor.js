// The editor for the scenario file. It shows the diagnostics of `kafkasim check` in their lines.
import { make } from "../common/dom.js";

const TOKENS = /("[^"]*"|'[^']*')|((?:^|\s)#.*$)|([A-Za-z_][\w./*-]*)(?=:(?:\s|$))/g;

/**
 * Appends one line, with its comment and keys highlighted.
 * @param {HTMLElement} row @param {string} line
 */
function highlight(row, line) {
  let end = 0;
  for (const found of line.matchAll(TOKENS)) {
    const from = found.index || 0;
    if (found[1]) continue;
    row.append(line.slice(end, from));
    make(row, "span", found[2] ? "note" : "word", found[0]);
    end = from + found[0].length;
  }
  row.append(line.slice(end) || "\u200b");
}

/**
 * Converts a column (in bytes, from 1) to the number of characters before it, and returns the length of the word there.
 * @param {string} line @param {number} column
 */
function wordAt(line, column) {
  const before = new TextDecoder().decode(new TextEncoder().encode(line).slice(0, Math.max(0, column - 1))).length;
  const word = line.slice(before).match(/^("[^"]*"|'[^']*'|[^\s,:{}[\]]+)/);
  return { before, length: word ? word[0].length : 1 };
}

/**
 * The number of characters that an edit has removed and added, and the end of the added ones.
 * @param {string} before @param {string} after
 */
function difference(before, after) {
  const most = Math.min(before.length, after.length);
  let head = 0, tail = 0;
  while (head < most && before[head] === after[head]) head++;
  while (head + tail < most && before[before.length - 1 - tail] === after[after.length - 1 - tail]) tail++;
  return { removed: before.length - head - tail, added: after.length - head - tail, end: after.length - tail };
}

export class Editor {
  /** @param {HTMLElement} root @param {import("./editor_panel.js").Callbacks} callbacks */
  constructor(root, callbacks) {
    this.list = make(root, "ul", "mistakes");
    this.list.id = "mistakes";
    this.list.setAttribute("aria-live", "polite");
    const layers = make(make(root, "div", "paper"), "div", "layers");
    this.rows = make(layers, "div", "rows");
    this.rows.setAttribute("aria-hidden", "true");
    this.area = make(layers, "textarea");
    Object.assign(this.area, { spellcheck: false, wrap: "off", autocapitalize: "off" });
    this.area.setAttribute("aria-label", "Scenario file");
    this.area.setAttribute("aria-describedby", "mistakes");
    /** @type {Diagnostic[]} */
    this.diagnostics = [];
    this.entry = "";
    /** The text before the user's latest input. */
    this.known = "";
    /** The position of the cursor after that input. */
    this.cursor = 0;
    this.area.oninput = () => {
      const { removed, added } = difference(this.known, this.text);
      // Each line is a step of Undo, and so is an input in another place.
      const start = this.area.selectionEnd - added;
      const isAtCursor = start === this.cursor || start + removed === this.cursor;
      if (!isAtCursor || added && this.text[start - 1] === "\n") callbacks.endStep();
      this.cursor = this.area.selectionEnd;
      this.known = this.text;
      this.draw();
      callbacks.edited(this.text, !removed ? "insertion" : added ? "replacement" : "deletion");
    };
    // The browser's own Undo knows nothing of clicks, so its keys belong to that of the page.
    this.area.onkeydown = event => {
      const undo = () => callbacks.move(event.shiftKey ? "redo" : "undo");
      const action = { enter: callbacks.run, z: undo, y: () => callbacks.move("redo") }[event.key.toLowerCase()];
      if (!action || !(event.ctrlKey || event.metaKey) || event.altKey) return;
      event.preventDefault();
      action();
    };
  }

  get text() { return this.area.value; }

  /**
   * Returns whether the text has changed. The cursor goes to the change.
   * @param {string} text
   */
  show(text) {
    const shown = text.replace(/\r\n?/g, "\n");  // as the browser does
    if (shown === this.text) return false;
    const { end } = difference(this.text, shown);
    this.known = this.area.value = shown;
    if (document.activeElement === this.area) this.area.setSelectionRange(end, end);
    this.diagnostics = [];
    this.list.textContent = "";
    this.draw();
    return true;
  }

  draw() {
    const lines = this.text.split("\n"), id = this.entry && new RegExp(`\\bid: *["']?${this.entry.replace(/\W/g, "\\$&")}["']?\\s*[,}]?`);
    this.rows.textContent = "";
    lines.forEach((line, i) => {
      const row = make(this.rows, "div", id && id.test(line) ? "row struck-now" : "row"), diagnostics = this.diagnostics.filter(f => f.line === i + 1);
      highlight(row, line);
      if (!diagnostics.length) return;
      row.classList.add(diagnostics.some(f => f.error) ? "error" : "warning");
      for (const { column } of diagnostics) {
        const { before, length } = wordAt(line, column), underline = make(row, "i", "wave");
        underline.style.left = `calc(var(--numbers) + ${before}ch)`;
        underline.style.width = length + "ch";
      }
      make(row, "span", "says", diagnostics.map(f => f.message).join("; "));
    });
  }

  /** @param {Diagnostics} diagnostics */
  showDiagnostics(diagnostics) {
    const places = diagnostics.places;
    this.diagnostics = places;
    this.draw();
    this.list.textContent = "";
    if (!places.length && diagnostics.text) make(this.list, "li", "error", diagnostics.text);
    for (const { error, file, line, column, message } of places) {
      const item = make(this.list, "li", error ? "error" : "warning"), where = line ? `line ${line}` : file;
      const button = make(item, "button", "time", where);
      button.onclick = () => this.moveCursor(line, column);
      item.append(` ${message}`);
    }
  }

  /** @param {number} line @param {number} column */
  moveCursor(line, column) {
    const lines = this.text.split("\n"), lineStart = lines.slice(0, Math.max(0, line - 1)).reduce((sum, l) => sum + l.length + 1, 0);
    const cursor = lineStart + wordAt(lines[line - 1] || "", column).before;
    this.area.focus();
    this.area.setSelectionRange(cursor, cursor);
    const row = this.rows.children[line - 1];
    if (row) row.scrollIntoView({ block: "nearest" });
  }

  /**
   * Highlights the timeline entry with this id, which belongs to the current event.
   * @param {string} id
   */
  markEntry(id) {
    if (id === this.entry) return;
    this.entry = id;
    this.draw();
  }
}
