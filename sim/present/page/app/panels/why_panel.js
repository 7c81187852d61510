// The panel that explains a problem: its cause, the events that led to it, and possible fixes.
import { questionOf } from "../common/cause_links.js";
import { byId, copyButton, make } from "../common/dom.js";
import { changes, differences } from "./headline.js";
import { findingText, otherCauses } from "./findings.js";
import { causeOf, seenAt } from "../model/state.js";
import { count, seconds, sentence } from "../model/text.js";

/**
 * @typedef {object} Acts
 * @property {(run: Run, t: number) => void} go an instant of a run
 * @property {(run: Run) => string} command runs it again
 * @property {((run: Run, set: string) => void) | null} attempt of a page with the engine: runs it with one setting changed
 */

/**
 * Runs of this page that were struck alike and spared.
 * @param {Run[]} runs @param {Run} run @param {Cause} cause
 */
export function spared(runs, run, cause) {
  const blows = String(run.settings.timeline);
  return runs.filter(other => {
    const same = causeOf(other, cause.harm, [cause.of]);
    return other !== run && String(other.settings.timeline) === blows && differences(run, other).length > 0 && (!same || same.amount < cause.amount / (cause.timed ? 2 : 20));
  });
}

/**
 * What single changes did to it; nothing when none was tried.
 * @param {Run} run @param {Cause} cause
 */
const triedFor = (run, cause) => (run.cures || []).find(c => c.harm === cause.subject && c.of === cause.of);

/**
 * "producers.checkout.config.acks=all" -> "checkout acks=all"
 * @param {string} set
 */
const plain = set => set.replace(/^(producers|consumers|topics|cluster)\./, "").replace(/^config\./, "").replace(".config.", " ");

/** @param {string} word as a shell takes it */
const quoted = word => /^[^\s'"$*?[\]{}()<>|&;\\]+$/.test(word) ? word : `'${word.replace(/'/g, "'\\''")}'`;

/**
 * The command that tries what would have saved it.
 * @param {string} again runs it again @param {{file: string}[]} sources @param {Run} run @param {Cause} cause
 */
export function commandFor(again, sources, run, cause) {
  const stem = (/** @type {string} */ file) => file.replace(/\.\w+$/, ""), own = sources.filter(s => run.label.startsWith(stem(s.file))).sort((a, b) => b.file.length - a.file.length)[0];
  let words = again || "kafkasim run FILE";
  if (sources.length > 1 && own) for (const { file } of sources) if (file !== own.file) words = words.replace(" " + quoted(file), "");
  words = words.replace(/^kafkasim run/, "kafkasim why").replace(/--seed \d+/, `--seed ${run.seed}`);
  return `${words} ${cause.subject} --of ${quoted(cause.of)}${run.variant ? ` --variant ${quoted(run.variant)}` : ""}`;
}

export class Why {
  /** @param {PageData} data @param {Run[]} runs @param {Acts} acts */
  constructor(data, runs, acts) {
    this.data = data;
    this.runs = runs;
    this.acts = acts;
    this.root = byId("why");
    /** @type {Run | null} of which it tells */
    this.run = null;
    /** @type {{t: number, item: HTMLElement}[]} */
    this.steps = [];
    /** @type {Cause | null} */
    this.cause = null;
    this.part = "";  // of the page, where it was asked
    this.place = 0;
    this.root.onkeydown = event => { if (event.key === "Escape") this.close(); };
  }

  /** @param {Run} run @param {Cause} cause @param {string} part id of an element in which it was asked */
  open(run, cause, part) {
    const { root } = this;
    if (root.hidden) this.place = scrollY;
    if (innerWidth <= 800 && part !== "runs") byId("runs").scrollIntoView();  // the sheet leaves room for the instant, not for what is above it
    root.textContent = "";
    Object.assign(this, { run, cause, part });
    make(root, "button", "close", "×").onclick = () => this.close();
    /** @type {HTMLElement} */ (root.firstElementChild).setAttribute("aria-label", "Close");
    const head = make(root, "h2", "", sentence(cause.headline, cause.of).slice(0, -1) + (run.label ? ` (${run.label})` : ""));
    head.tabIndex = -1;
    const says = make(root, "p", "because"), tried = triedFor(run, cause);
    if (tried && !tried.confirmed) says.append("No rerun confirmed this cause. ");
    cause.says.forEach((text, i) => { if (i) says.append(" "); make(says, i ? "span" : "b", "", text); });
    if (cause.explains && cause.explains < cause.of_all) make(root, "p", "rest", `This cause accounts for ${cause.timed ? `${Math.round(100 * cause.explains / cause.of_all)}%` : `${count(cause.explains)} of ${count(cause.of_all)} records`}.`);
    if (tried && tried.needs.length) make(root, "p", "rest", `The problem does not occur if this timeline entry is removed: ${tried.needs.join(", or ")}.`);
    const further = otherCauses(run, cause).slice(0, 3);
    if (further.length) make(root, "h3", "", "Other causes");
    for (const finding of further) make(root, "p", "rest", findingText(finding));
    this.way(run, cause);
    this.cures(run, cause);
    this.others(run, cause);
    root.hidden = false;
    document.body.classList.add("asking");
    root.scrollTop = 0;
    head.focus({ preventScroll: true });
  }

  /** @param {boolean} [leads] back to where it was asked */
  close(leads = true) {
    this.root.hidden = true;
    this.steps = [];
    this.run = null;
    document.body.classList.remove("asking");
    if (!leads) return;
    if (innerWidth <= 800) scrollTo(0, this.place);
    const { cause, part } = this, back = [...document.querySelectorAll(`#${part} .asks`)].find(node => { const asks = questionOf(node); return !!asks && asks.cause === cause; });
    if (back instanceof HTMLElement || back instanceof SVGElement) back.focus({ preventScroll: true });
  }

  /** @param {Run} run @param {Cause} cause */
  way(run, cause) {
    const lines = cause.way.map(i => run.story[i]).filter(Boolean);
    if (!lines.length) return;
    make(this.root, "h3", "", "Events that led to it");
    const all = make(this.root, "ol");
    this.steps = lines.map(line => {
      const item = make(all, "li", line.kind), button = make(item, "button");
      make(button, "time", "", seconds(line.t));
      button.append(line.text);
      if (line.why) make(button, "small", "", line.why);
      button.onclick = () => this.acts.go(run, line.t);
      return { t: line.t, item };
    });
  }

  /** @param {Run} run @param {Cause} cause */
  cures(run, cause) {
    const { root, acts } = this, others = spared(this.runs, run, cause), tried = triedFor(run, cause);
    make(root, "h3", "", "Possible fixes");
    for (const other of others.slice(0, 3)) {
      const line = make(root, "p", "cure"), button = make(line, "button", "", other.label || "the other run");
      button.onclick = () => acts.go(other, seenAt(run, cause) || 0);
      line.append(` ${changes(differences(run, other))}`);
    }
    if (tried) {
      for (const { set, helps, says } of [...tried.changes].sort((a, b) => Number(b.helps) - Number(a.helps))) {
        const line = make(root, "p", helps ? "cure" : "cure not");
        make(line, "b", "", `${helps ? "✓" : "✕"}\u00a0${plain(set)}`).title = set;
        make(line, "small", "", says.replace(/->/g, "→"));
      }
      if (tried.danger) make(root, "p", "rest", tried.danger);
      return;
    }
    const { attempt } = acts;
    if (attempt && cause.tries.length) {
      make(root, "p", "rest", "Run the scenario again with one change:");
      const row = make(root, "p", "tries");
      for (const set of cause.tries) make(row, "button", "", plain(set)).onclick = () => { this.close(); attempt(run, set); };
    }
    const command = commandFor(acts.command(run), this.data.sources, run, cause);
    make(root, "p", "rest", `${others.length || attempt ? "" : "No fix has been tested. "}This command tests single changes with several random seeds:`);
    make(root, "code", "code", command);
    copyButton(root, "copy the command", () => command);
  }

  /** @param {Run} run @param {Cause} cause */
  others(run, cause) {
    const rest = (run.causes || []).filter(c => c !== cause);
    if (!rest.length) return;
    make(this.root, "h3", "", "Other problems");
    for (const other of rest.slice(0, 8)) make(this.root, "button", "other", other.headline).onclick = () => this.open(run, other, this.part);
  }

  /**
   * The steps that lie behind.
   * @param {number} t
   */
  moved(t) {
    for (const step of this.steps) step.item.classList.toggle("past", step.t <= t + 1e-4);
  }
}
