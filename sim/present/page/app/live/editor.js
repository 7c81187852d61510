// The scenario's text: can be changed; what is wrong stands in its line, as `kafkasim check` says it.
import { make } from "../common/dom.js";

const WORDS = /("[^"]*"|'[^']*')|((?:^|\s)#.*$)|([A-Za-z_][\w./*-]*)(?=:(?:\s|$))/g;

/**
 * One line, its comments and keys in their colours.
 * @param {HTMLElement} row @param {string} line
 */
function colour(row, line) {
  let end = 0;
  for (const found of line.matchAll(WORDS)) {
    const from = found.index || 0;
    if (found[1]) continue;
    row.append(line.slice(end, from));
    make(row, "span", found[2] ? "note" : "word", found[0]);
    end = from + found[0].length;
  }
  row.append(line.slice(end) || "\u200b");
}

/**
 * Where a column (in bytes, from 1) stands in a line, and how long the word there is.
 * @param {string} line @param {number} column
 */
export function placeOf(line, column) {
  const before = new TextDecoder().decode(new TextEncoder().encode(line).slice(0, Math.max(0, column - 1))).length;
  const word = line.slice(before).match(/^("[^"]*"|'[^']*'|[^\s,:{}[\]]+)/);
  return { before, length: word ? word[0].length : 1 };
}

export class Draft {
  /** @param {HTMLElement} root @param {{changed: () => void, run: () => void}} acts */
  constructor(root, acts) {
    this.list = make(root, "ul", "mistakes");
    this.list.id = "mistakes";
    this.list.setAttribute("aria-live", "polite");
    const paper = make(make(root, "div", "paper"), "div", "layers");
    this.rows = make(paper, "div", "rows");
    this.rows.setAttribute("aria-hidden", "true");
    this.area = make(paper, "textarea");
    Object.assign(this.area, { spellcheck: false, wrap: "off", autocapitalize: "off" });
    this.area.setAttribute("aria-label", "Scenario file");
    this.area.setAttribute("aria-describedby", "mistakes");
    /** @type {Diagnostic[]} */
    this.findings = [];
    this.entry = "";
    this.area.oninput = () => { this.draw(); acts.changed(); };
    this.area.onkeydown = event => {
      if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      acts.run();
    };
  }

  get text() { return this.area.value; }
  set text(text) {
    this.area.value = text;
    this.findings = [];
    this.list.textContent = "";
    this.draw();
  }

  draw() {
    const lines = this.text.split("\n"), id = this.entry && new RegExp(`\\bid: *["']?${this.entry.replace(/\W/g, "\\$&")}["']?\\s*[,}]?`);
    this.rows.textContent = "";
    lines.forEach((line, i) => {
      const row = make(this.rows, "div", id && id.test(line) ? "row struck-now" : "row"), wrong = this.findings.filter(f => f.line === i + 1);
      colour(row, line);
      if (!wrong.length) return;
      row.classList.add(wrong.some(f => f.error) ? "error" : "warning");
      for (const { column } of wrong) {
        const { before, length } = placeOf(line, column), wave = make(row, "i", "wave");
        wave.style.left = `calc(var(--numbers) + ${before}ch)`;
        wave.style.width = length + "ch";
      }
      make(row, "span", "says", wrong.map(f => f.message).join("; "));
    });
  }

  /** @param {Diagnostics} findings */
  tell(findings) {
    const places = findings.places;
    this.findings = places;
    this.draw();
    this.list.textContent = "";
    if (!places.length && findings.text) make(this.list, "li", "error", findings.text);
    for (const { error, file, line, column, message } of places) {
      const item = make(this.list, "li", error ? "error" : "warning"), where = line ? `line ${line}` : file;
      const button = make(item, "button", "time", where);
      button.onclick = () => this.go(line, column);
      item.append(` ${message}`);
    }
  }

  /** @param {number} line @param {number} column */
  go(line, column) {
    const lines = this.text.split("\n"), at = lines.slice(0, Math.max(0, line - 1)).reduce((sum, l) => sum + l.length + 1, 0);
    const place = at + placeOf(lines[line - 1] || "", column).before;
    this.area.focus();
    this.area.setSelectionRange(place, place);
    const row = this.rows.children[line - 1];
    if (row) row.scrollIntoView({ block: "nearest" });
  }

  /**
   * Marks the entry of the timeline of which the story speaks.
   * @param {string} id
   */
  point(id) {
    if (id === this.entry) return;
    this.entry = id;
    this.draw();
  }
}
