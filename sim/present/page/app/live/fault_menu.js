// The menu that a click on the diagram opens. With an engine it applies a change, and otherwise it shows how to.
import { addButton, copyButton, make } from "../common/dom.js";
import { setOptions } from "../common/shell_words.js";
import { formatDuration } from "../model/text.js";
import { showChangedRows } from "../screen/comparison.js";
import { MenuActions, singleTargets } from "./menu_actions.js";
import { MenuDialog, addSettingRow } from "./menu_dialog.js";
import { addSendForm, addSplitForm } from "./menu_forms.js";
import { clientOf, entryTime, longerDuration, timelineEnd } from "./scenario_changes.js";
import { engineError } from "./scenario_history.js";
import { additionsOf, settingsOf, topicsOf } from "./settings_table.js";

const MAX_RELATED_TOPICS = 6;
/** @type {Record<string, string>} */
const NOUNS = { producer: "producer ", member: "consumer ", group: "group ", topic: "topic " };

/**
 * @typedef {object} Click
 * @property {MenuTarget} target
 * @property {Element} element The element of the diagram that the user activated.
 * @property {import("../screen/first_screen.js").FirstScreen} screen
 * @property {import("./scenario_history.js").ScenarioHistory} [history] It is absent without an engine.
 * @property {string} command The `kafkasim run` command of the run.
 */

/** @param {MenuTarget} target */
function targetName({ kind, name, client, broker }) {
  return kind === "link" ? `link between ${client} and ${broker || "the brokers"}` : `${NOUNS[kind] || ""}${name}`;
}

class FaultMenu extends MenuDialog {
  /** @param {Click} click */
  constructor(click) {
    super(click.element);
    this.click = click;
    this.target = click.target;
    this.isRunning = false;
  }

  get run() { return this.click.screen.run; }
  /** The time of a new timeline entry. */
  get t() { return entryTime(this.run, this.click.screen.t); }

  /** Closing the menu during a rerun cancels the rerun. */
  remove() {
    if (this.isRunning) this.click.history?.host.engine.stop();
    super.remove();
  }

  /**
   * Shows the menu of a target. If the target stands for several machines, the user first selects one.
   * @param {MenuTarget} target
   */
  show(target) {
    const targets = singleTargets(target, this.run, this.click.screen.frame);
    this.target = targets.length === 1 ? targets[0] : target;
    this.clear(targetName(this.target));
    if (targets.length === 1) {
      this.listActions();
      this.listSettings();
      this.listRelated();
    } else {
      const list = make(this.body, "section");
      for (const single of targets) addButton(list, targetName(single), "select", () => this.show(single));
    }
    this.place();
  }

  /** @param {HTMLElement} root @param {MenuAction} action */
  addAction(root, action) {
    make(addButton(root, action.label, action.key, () => this.choose(action)), "small", "", action.note);
  }

  listActions() {
    const { run, target, click: { screen } } = this;
    const section = make(this.body, "section");
    make(section, "h3", "", `Now, at ${formatDuration(this.t)}`);
    const late = screen.t >= timelineEnd(run) ? "The traffic ends here, so an action makes the run longer. " : "";
    const repair = ["broker", "controller", "link", "cluster"].includes(target.kind)
      ? "A fault lasts until you repair it, or until the traffic ends." : "";
    if (late || repair) make(section, "p", "menu-note", late + repair);
    const actions = new MenuActions(run, screen.frame, this.t);
    for (const action of actions.of(target)) this.addAction(section, action);
    const choose = (/** @type {MenuAction} */ action) => this.choose(action);
    if (target.kind === "cluster") addSplitForm(section, actions, choose);
    if (target.kind === "producer") addSendForm(section, actions, target.name ?? "", choose);
    if (!section.querySelector("button")) section.remove();
  }

  listSettings() {
    const { run, target } = this;
    const { owner, settings } = settingsOf(run, target);
    const section = make(this.body, "section");
    make(section, "h3", "", `From the start, for ${owner}`);
    for (const { key, label, note, choices } of settings) {
      const buttons = addSettingRow(section, label, note);
      for (const { text, isCurrent, change } of choices) {
        const name = `${key}-${text.replace(/\W+/g, "-")}`;
        const button = addButton(buttons, text, name, () => isCurrent || this.choose({ ...change, key: name }));
        button.setAttribute("aria-pressed", String(isCurrent));
      }
    }
    for (const action of additionsOf(run, target)) this.addAction(section, action);
    if (!section.querySelector("button")) section.remove();
  }

  listRelated() {
    const topics = topicsOf(this.run).slice(0, MAX_RELATED_TOPICS).map(name => ({ kind: "topic", name }));
    const line = make(this.body, "p", "menu-related", "Other settings: ");
    for (const other of [{ kind: "cluster", name: "cluster" }, ...topics]) {
      if (other.name !== this.target.name) addButton(line, targetName(other), "related", () => this.show(other));
    }
  }

  /**
   * A timeline entry closes the menu. After a setting, the menu stays open and shows the effect.
   * @param {Change & {key: string, follow?: string}} change
   */
  async choose(change) {
    const { history, screen } = this.click;
    if (!history) {
      this.showInstructions(change);
      return;
    }
    if (this.isRunning) return;
    const place = change.entry ? ` (${targetName(this.target)}, at ${formatDuration(this.t)})` : "";
    this.isRunning = true;
    this.status.textContent = "Simulating …";
    const response = await history.apply({ ...change, label: change.label + place }, this.t);
    this.isRunning = false;
    if (!this.dialog.open) return;
    if (!response?.page) {
      const reason = response?.diagnostics.places.find(finding => finding.error)?.message ?? engineError(response);
      this.status.textContent = `The scenario is unchanged, because this change does not fit it: ${reason}`;
    } else if (change.entry) {
      this.dialog.close();
      if (change.follow) screen.follow(change.follow);
    } else {
      this.showEffect(change.key);
    }
  }

  /** @param {string} key of the button that keeps the focus */
  showEffect(key) {
    const { scrollTop } = this.body;
    const { kind, name = "" } = this.target;
    const isRemoved = kind === "member" && !this.run.machines[name];
    this.show(isRemoved ? { kind: "group", name: clientOf(name) } : this.target);
    showChangedRows(this.status, this.run);
    this.body.scrollTop = scrollTop;
    [...this.body.querySelectorAll("button")].find(button => button.dataset.do === key)?.focus({ preventScroll: true });
  }

  /** @param {Change} change */
  showInstructions({ entry, edits = longerDuration(this.run, this.t, []) }) {
    const options = setOptions(edits);
    const source = this.click.command.match(/^kafkasim run (.+)$/)?.[1] || "SCENARIO";
    this.body.textContent = "";
    const section = make(this.body, "section");
    make(section, "p", "", "This report does not include the simulator.");
    const parts = [
      ["Add this entry to the end of the timeline:", entry && `- ${entry}`, "entry"],
      ["Run the scenario with:", options, "options"],
      ["To apply changes with a click, run:", `kafkasim playground ${source}`, "command"],
    ];
    for (const [introduction, code, noun] of parts) {
      if (!code) continue;
      const part = make(section, "p", "", introduction);
      make(part, "code", `menu-${noun}`, code);
      copyButton(part, `Copy the ${noun}`, () => code);
    }
    this.place();
  }
}

/** @param {Click} click */
export function openFaultMenu(click) {
  new FaultMenu(click).show(click.target);
}
