// The panel that explains a problem: its cause, the events that led to it, and possible fixes.
import { causeLinkAt } from "../common/cause_links.js";
import { byId, copyButton, make } from "../common/dom.js";
import { shellPath, shellWord } from "../common/shell_words.js";
import { formatDifferences, settingDifferences } from "../model/outcome.js";
import { causeOf, timeToShow } from "../model/state.js";
import { formatCount, formatDuration, sentence } from "../model/text.js";

/**
 * @typedef {object} Callbacks
 * @property {(run: Run, t: number) => void} goTo Shows a run at a given time.
 * @property {(run: Run) => string} command Returns the command that reproduces a run.
 * @property {((sets: string[]) => void) | null} tryChange Reruns with these changes. Null without the engine.
 */

/**
 * The runs with the same timeline and different settings in which the problem is absent or much smaller.
 * @param {Run[]} runs @param {Run} run @param {Cause} cause
 */
function unaffectedRuns(runs, run, cause) {
  const timeline = String(run.settings.timeline);
  return runs.filter(other => {
    const otherCause = causeOf(other, cause.harm, [cause.of]);
    return other !== run && String(other.settings.timeline) === timeline && settingDifferences(run, other).length > 0 && (!otherCause || otherCause.amount < cause.amount / (cause.timed ? 2 : 20));
  });
}

/**
 * The tested changes for a problem, or undefined if none was tested.
 * @param {Run} run @param {Cause} cause
 */
const whatIfResult = (run, cause) => (run.cures || []).find(c => c.harm === cause.subject && c.of === cause.of);

/**
 * "producers.checkout.config.acks=all" -> "checkout acks=all"
 * @param {string} set
 */
const shortSetting = set => set.replace(/^(producers|consumers|topics|cluster)\./, "").replace(/^config\./, "").replace(".config.", " ");

/**
 * The `kafkasim why` command that tests fixes for a problem.
 * @param {string} runCommand reproduces the run @param {{file: string}[]} sources @param {Run} run @param {Cause} cause
 */
function whyCommand(runCommand, sources, run, cause) {
  const stem = (/** @type {string} */ file) => file.replace(/\.\w+$/, ""), source = sources.filter(s => run.label.startsWith(stem(s.file))).sort((a, b) => b.file.length - a.file.length)[0];
  let command = runCommand || "kafkasim run FILE";
  if (sources.length > 1 && source) for (const { file } of sources) if (file !== source.file) command = command.replace(" " + shellPath(file), "");
  // `why` takes one variant. The first alternative skips the quoted values of other options.
  command = command.replace(/('[^']*'|\\')| --variant (?:'[^']*'|\\'|[^\s'])+/g, "$1");
  command = command.replace(/^kafkasim run/, "kafkasim why").replace(/--seed \d+/, `--seed ${run.seed}`);
  return `${command} ${shellWord(cause.subject)}${cause.of ? ` --of ${shellWord(cause.of)}` : ""}${run.variant ? ` --variant ${shellWord(run.variant)}` : ""}`;
}

export class WhyPanel {
  /** @param {() => TextFile[]} sources @param {Run[]} runs @param {Callbacks} callbacks */
  constructor(sources, runs, callbacks) {
    this.sources = sources;
    this.runs = runs;
    this.callbacks = callbacks;
    this.root = byId("why");
    /** @type {Run | null} The run that the panel explains. */
    this.run = null;
    /** @type {{t: number, item: HTMLElement}[]} */
    this.steps = [];
    /** @type {Cause | null} */
    this.cause = null;
    this.originId = "";  // the id of the element from which the panel was opened
    this.root.onkeydown = event => { if (event.key === "Escape") this.close(); };
  }

  /** @param {Run} run @param {Cause} cause @param {string} originId */
  open(run, cause, originId) {
    const { root } = this;
    if (innerWidth <= 800 && originId !== "runs") byId("runs").scrollIntoView();  // the panel covers the lower half
    root.textContent = "";
    Object.assign(this, { run, cause, originId });
    make(root, "button", "close", "×").onclick = () => this.close();
    /** @type {HTMLElement} */ (root.firstElementChild).setAttribute("aria-label", "Close");
    const head = make(root, "h2", "", sentence(cause.headline, cause.of).slice(0, -1) + (run.label ? ` (${run.label})` : ""));
    head.tabIndex = -1;
    const paragraph = make(root, "p", "because"), whatIf = whatIfResult(run, cause);
    if (whatIf && !whatIf.confirmed) paragraph.append("No rerun confirmed this cause. ");
    make(paragraph, "b", "", cause.says.join(" "));
    if (cause.explains && cause.of_all && cause.explains < cause.of_all)
      make(root, "p", "rest", `This cause accounts for ${cause.timed ? `${Math.round(100 * cause.explains / cause.of_all)}%` : `${formatCount(cause.explains)} of ${formatCount(cause.of_all)} records`}.`);
    if (whatIf && whatIf.needs.length) make(root, "p", "rest", `The problem does not occur if this timeline entry is removed: ${whatIf.needs.join(", or ")}.`);
    this.showEvents(run, cause);
    this.showFixes(run, cause);
    this.showOtherProblems(run, cause);
    root.hidden = false;
    document.body.classList.add("asking");
    root.scrollTop = 0;
    head.focus({ preventScroll: true });
  }

  /** @param {boolean} [restoreFocus] Whether to return to the link that opened the panel. */
  close(restoreFocus = true) {
    this.root.hidden = true;
    this.steps = [];
    this.run = null;
    document.body.classList.remove("asking");
    if (!restoreFocus) return;
    const { cause, originId } = this, origin = [...document.querySelectorAll(`#${originId} .asks`)].find(node => { const link = causeLinkAt(node); return !!link && link.cause === cause; });
    if (origin instanceof HTMLElement || origin instanceof SVGElement) origin.focus();
  }

  /** @param {Run} run @param {Cause} cause */
  showEvents(run, cause) {
    const events = cause.way.map(i => run.story[i]).filter(Boolean);
    if (!events.length) return;
    make(this.root, "h3", "", "Events that led to it");
    const list = make(this.root, "ol");
    this.steps = events.map(event => {
      const item = make(list, "li", event.kind), button = make(item, "button");
      make(button, "time", "", formatDuration(event.t));
      button.append(event.text);
      if (event.why) make(button, "small", "", event.why);
      button.onclick = () => this.callbacks.goTo(run, event.t);
      return { t: event.t, item };
    });
  }

  /** @param {Run} run @param {Cause} cause */
  showFixes(run, cause) {
    const { root, callbacks } = this, others = unaffectedRuns(this.runs, run, cause), whatIf = whatIfResult(run, cause);
    make(root, "h3", "", "Possible fixes");
    for (const other of others.slice(0, 3)) {
      const line = make(root, "p", "cure"), button = make(line, "button", "", other.label || "The other run");
      button.onclick = () => callbacks.goTo(other, timeToShow(run, cause) || 0);
      line.append(` ${formatDifferences(settingDifferences(run, other))}`);
    }
    if (whatIf) {
      for (const { set, with: prerequisite, helps, says, warnings } of whatIf.changes) {
        const line = make(root, "p", helps ? "cure" : "cure not");
        make(line, "b", "", `${helps ? "✓" : "✕"}\u00a0${shortSetting(set)}`).title = prerequisite ? `${set} together with ${prerequisite}` : set;
        if (prerequisite) make(line, "small", "", `together with ${shortSetting(prerequisite)}`);
        for (const text of [says, ...warnings || []]) make(line, "small", "", text.replace(/->/g, "→"));
      }
      return;
    }
    const { tryChange } = callbacks;
    const candidates = cause.candidates ?? cause.tries.map((set) => ({ set, with: "", risks: "" }));
    if (tryChange && candidates.length) {
      make(root, "p", "rest", "Run the scenario again with one change:");
      const row = make(root, "p", "tries");
      for (const { set, with: prerequisite, risks } of candidates) {
        const button = make(row, "button", "", shortSetting(set));
        button.title = risks;
        button.onclick = () => {
          this.close();
          tryChange(prerequisite ? [prerequisite, set] : [set]);
        };
      }
    }
    const command = whyCommand(callbacks.command(run), this.sources(), run, cause);
    make(root, "p", "rest", `${others.length || tryChange ? "" : "No fix has been tested. "}This command tests single changes with several random seeds:`);
    make(root, "code", "code", command);
    copyButton(root, "Copy the command", () => command);
  }

  /** @param {Run} run @param {Cause} cause */
  showOtherProblems(run, cause) {
    const rest = (run.causes || []).filter(c => c !== cause);
    if (!rest.length) return;
    make(this.root, "h3", "", "Other problems");
    for (const other of rest.slice(0, 8)) make(this.root, "button", "other", other.headline).onclick = () => this.open(run, other, this.originId);
  }

  /**
   * Marks the events up to time t as past.
   * @param {number} t
   */
  markPastEvents(t) {
    for (const step of this.steps) step.item.classList.toggle("past", step.t <= t + 1e-4);
  }
}
