// The dock beside the diagram: the selected part with its actions, the settings, and the result of a change. With an
// engine it applies a change, and otherwise it shows how to.
import { addButton, copyButton, make, setText } from "../common/dom.js";
import { setOptions } from "../common/shell_words.js";
import { formatDuration } from "../model/text.js";
import { showChangeTable } from "../screen/comparison.js";
import { listMainSettings, listSettings } from "./dock_settings.js";
import { engineError } from "./engine.js";
import { MenuActions, singleTargets } from "./menu_actions.js";
import { addActionButton, addSendForm, addSplitForm } from "./menu_forms.js";
import { clientOf, entryTime, longerDuration, timelineEnd } from "./scenario_changes.js";
import { partsOf } from "./settings_table.js";

/** @type {Record<string, string>} */
const NOUNS = { producer: "producer ", member: "consumer ", group: "group ", topic: "topic " };
const TITLES = { faults: "", settings: "All settings", figures: "All figures", causes: "Causes", instructions: "" };

/**
 * @typedef {object} DockOptions
 * @property {() => import("./scenario_tools.js").ScenarioTools | undefined} tools There are none without an engine.
 * @property {() => string} command The `kafkasim run` command of the run.
 * @property {boolean} isPermanent Otherwise a click on the diagram opens the dock, and the user can close it.
 */

/** @param {MenuTarget} target */
function targetName({ kind, name, client, broker }) {
  return kind === "link" ? `link between ${client} and ${broker || "the brokers"}` : `${NOUNS[kind] || ""}${name}`;
}

export class Dock {
  /**
   * The owner of the screen calls pick() and update() from the screen's callbacks.
   * @param {HTMLElement} root @param {import("../screen/first_screen.js").FirstScreen} screen
   * @param {DockOptions} options
   */
  constructor(root, screen, options) {
    this.root = root;
    this.screen = screen;
    this.options = options;
    /** @type {MenuTarget | null} */
    this.target = null;
    /** @type {"main" | keyof typeof TITLES} */
    this.page = "main";
    /** @type {Change} The change that the page "instructions" explains. */
    this.change = { label: "" };
    /** @type {{run?: Run, actions?: string}} What the body shows. */
    this.shown = {};
    /** @type {HTMLElement | null} */
    this.clock = null;
    /** @type {Run | null} While this run is shown, the main action is the next step. */
    this.invitingRun = null;
    root.classList.add("dock", "part-dock");
    root.hidden = !options.isPermanent;
    /** A slot above the pages. */
    this.head = make(root, "div", "dock-head");
    this.body = make(root, "div", "dock-body");
    this.status = make(root, "div", "dock-status");
    this.status.setAttribute("role", "status");
    /** The buttons that concern the last change. They are below the settings, which therefore do not move. */
    this.foot = make(root, "div", "dock-foot");
    this.resultButtons = /** @type {const} */ (["causes", "figures"])
      .map(page => Object.assign(addButton(this.foot, TITLES[page], page, () => this.open(page)), { hidden: true }));
    this.links = make(root, "div", "dock-links");
    addButton(this.links, "All settings", "all-settings", () => this.open("settings"));
    if (!options.isPermanent) addButton(this.head, "Close", "close", () => this.close());
    root.onkeydown = event => this.handleKey(event);
  }

  get run() { return this.screen.run; }
  /** The time of a new timeline entry. */
  get t() { return entryTime(this.run, this.screen.t); }
  /** In the settle phase, the diagram has a later state than the one to which an action applies. */
  get timeText() {
    return this.screen.t > timelineEnd(this.run) ? "when the traffic ends" : `at ${formatDuration(this.t)}`;
  }
  get actions() { return new MenuActions(this.run, this.screen.frame, this.t); }
  /** The machines or links that the selection stands for. The user first selects one of several. */
  get targets() { return this.target ? singleTargets(this.target, this.run, this.screen.frame) : []; }

  /** @param {MenuTarget} target The user has selected it. */
  pick(target) {
    this.root.hidden = false;
    this.select(target);
    this.open("main");
  }

  /** Starts with another scenario. A permanent dock selects its first broker. */
  reset() {
    const name = this.options.isPermanent && this.screen.frame.brokers[0]?.name;
    this.select(name ? { kind: "broker", name } : null);
    this.page = "main";
    this.status.textContent = "";
    if (!this.root.hidden) this.draw();
  }

  close() {
    this.focusDiagram();
    if (!this.options.isPermanent) this.hide();
  }

  hide() {
    this.root.hidden = true;
    this.select(null);
  }

  /** Follows the run and the time of the screen. */
  update() {
    if (this.root.hidden) return;
    if (this.run !== this.shown.run) this.followRun();
    if (this.run !== this.shown.run || this.offeredActions() !== this.shown.actions) this.draw();
    if (this.clock) setText(this.clock, this.timeText);
  }

  /** @private @param {MenuTarget | null} target */
  select(target) {
    this.target = target;
    this.screen.select(/** @type {PickTarget | null} */ (target));
  }

  /** @private A change can remove the selected part. */
  followRun() {
    const { run, target } = this;
    if (!run.comparison && (this.page === "figures" || this.page === "causes")) this.page = "main";
    if (!target) return;
    const has = (/** @type {MenuTarget} */ { kind, name = "", client = "", broker = "" }) =>
      kind === "link" ? run.machines[client] && run.machines[broker]
        : run.machines[name] || partsOf(run).some(part => part.kind === kind && part.name === name);
    if (this.targets.some(has)) return;
    const group = { kind: "group", name: clientOf(target.name ?? "") };
    this.select(has(group) ? group : null);
  }

  /** @private */
  offeredActions() {
    const { targets, actions } = this;
    if (targets.length !== 1) return targets.map(targetName).join();
    const [target] = targets;
    const canSend = target.kind === "producer" && actions.canSend(target.name ?? "");
    return [canSend, ...actions.of(target).map(action => action.label + action.note)].join();
  }

  /** @private @param {Dock["page"]} page */
  open(page) {
    this.page = page;
    this.status.textContent = "";
    this.draw();
    this.body.scrollTop = 0;
    this.body.querySelector("button")?.focus({ preventScroll: true });
    if (!this.isBesideDiagram()) this.root.scrollIntoView();
  }

  /** @private On a phone, the dock is above or below the diagram. */
  isBesideDiagram() {
    const dock = this.root.getBoundingClientRect(), screen = this.screen.root.getBoundingClientRect();
    return dock.left >= screen.right - 1 || dock.right <= screen.left + 1;
  }

  /** @private */
  focusDiagram() {
    const part = this.screen.stage.querySelector("[data-selected]");
    (part instanceof SVGElement ? part : this.screen.player.playButton).focus();
  }

  /** @private @param {KeyboardEvent} event */
  handleKey(event) {
    if (event.key === "Escape" && this.page !== "main") this.open("main");
    else if (event.key === "Escape") this.close();
    const items = [...this.body.querySelectorAll("button")];
    const index = items.findIndex(item => item === event.target);
    const next = { ArrowDown: index + 1, ArrowUp: index - 1 }[event.key];
    if (index < 0 || next === undefined) return;
    event.preventDefault();
    items[(next + items.length) % items.length].focus();
  }

  /** @private The focus stays on the same button, or else goes to the first one. */
  draw() {
    const { body, page, run } = this;
    const identify = (/** @type {Element} */ button) =>
      `${button.closest("[data-owner]")?.getAttribute("data-owner")} ${button.getAttribute("data-do")}`;
    const focused = document.activeElement && body.contains(document.activeElement) && identify(document.activeElement);
    const { scrollTop } = body;
    this.shown = { run, actions: this.offeredActions() };
    this.clock = null;
    for (const button of this.resultButtons) button.hidden = !run.comparison;
    body.textContent = "";
    if (page === "main") this.drawMain();
    else this.drawPage(page);
    body.scrollTop = scrollTop;
    const buttons = [...body.querySelectorAll("button")];
    if (focused) (buttons.find(button => identify(button) === focused) ?? buttons[0])?.focus({ preventScroll: true });
  }

  /** @private @param {HTMLElement} root @param {MenuTarget} target */
  addSelectionTitle(root, target) {
    const title = make(root, "h2", "", `Selected: ${targetName(target)} `);
    if (target.kind !== "topic") this.clock = make(title, "small", "", this.timeText);
  }

  /** @private */
  drawMain() {
    const { body, run, targets } = this;
    const choose = (/** @type {Change} */ change) => this.choose(change);
    if (this.target && targets.length) {
      const section = make(body, "section", "dock-section dock-selection");
      this.addSelectionTitle(section, targets.length === 1 ? targets[0] : this.target);
      const row = make(section, "div", "dock-row");
      if (targets.length === 1) this.listMainAction(row, targets[0]);
      for (const single of targets.length > 1 ? targets : []) {
        addButton(row, targetName(single), "select", () => this.pick(single)).className = "dock-button";
      }
    }
    if (targets.length === 1 && listSettings(body, run, targets[0], false, choose)) return;
    listMainSettings(body, run, choose);
  }

  /** @private @param {HTMLElement} row @param {MenuTarget} target */
  listMainAction(row, target) {
    const actions = this.actions.of(target);
    if (actions.length) this.addAction(row, target, 0, false).classList.toggle("is-next", this.run === this.invitingRun);
    if (actions.length > 1 || target.kind === "cluster") {
      addButton(row, "More faults", "more-faults", () => this.open("faults")).className = "dock-button";
    }
    if (target.kind === "producer") addSendForm(row, () => this.actions, target.name ?? "", one => this.choose(one));
  }

  /**
   * The entry of an action gets the time of the click.
   * @private @param {HTMLElement} root @param {MenuTarget} target @param {number} index @param {boolean} showsNote
   */
  addAction(root, target, index, showsNote) {
    const action = () => this.actions.of(target)[index];
    return addActionButton(root, action(), showsNote, () => this.choose(action()));
  }

  /** @private @param {keyof typeof TITLES} page */
  drawPage(page) {
    const { body, run, screen, targets: [target] } = this;
    const header = make(body, "div", "dock-page-head");
    if (TITLES[page]) make(header, "h2", "", TITLES[page]);
    else if (target) this.addSelectionTitle(header, target);
    const section = make(body, "section", "dock-section");
    if (page === "faults" && target) this.listFaults(section, target);
    if (page === "instructions") this.showInstructions(section);
    if (page === "figures" && run.comparison) showChangeTable(section, run.comparison);
    if (page === "causes") {
      const { steps, frames } = screen.diagram;
      const { text, detail } = screen.sentenceOf(steps.length - 1, frames[steps[steps.length - 1].frame]);
      make(make(section, "p"), "b", "", text);
      make(section, "p", "", detail);
    }
    if (page === "settings") {
      make(section, "small", "", "A setting applies from the start of the run.");
      for (const part of partsOf(run)) listSettings(body, run, part, true, change => this.choose(change));
    }
    addButton(header, "Back", "back", () => this.open("main"));
  }

  /** @private @param {HTMLElement} root @param {MenuTarget} target */
  listFaults(root, target) {
    this.actions.of(target).forEach((_, index) => this.addAction(root, target, index, true));
    if (target.kind === "cluster") addSplitForm(root, () => this.actions, action => this.choose(action));
    const late = this.screen.t >= timelineEnd(this.run) ? "The traffic ends here, so an action makes the run longer." : "";
    const repair = ["broker", "controller", "link", "cluster"].includes(target.kind)
      ? "A fault lasts until you repair it, or until the traffic ends." : "";
    make(root, "small", "", `${repair} ${late}`);
  }

  /** @private @param {Change & {follow?: string}} change */
  async choose(change) {
    const { root, screen, t } = this;
    const tools = this.options.tools();
    screen.pause();
    if (!tools) {
      this.change = change;
      this.open("instructions");
      return;
    }
    if (root.hasAttribute("aria-busy")) return;
    const place = change.entry ? ` (${targetName(this.targets[0])}, at ${formatDuration(t)})` : "";
    root.setAttribute("aria-busy", "true");
    this.status.textContent = "";
    const response = await tools.apply({ name: change.label, ...change, label: change.label + place }, t);
    root.removeAttribute("aria-busy");
    if (!response) return;  // the user has stopped the run
    if (!response.page) {
      const reason = response.diagnostics.places.find(finding => finding.error)?.message ?? engineError(response);
      this.status.textContent = `The scenario is unchanged, because this change does not fit it: ${reason}`;
      this.status.scrollIntoView({ block: "nearest" });
      return;
    }
    if (this.page === "faults") {
      this.page = "main";
      this.draw();
    }
    if (!this.isBesideDiagram()) screen.sentence.scrollIntoView();
    if (change.follow) screen.follow(change.follow);
  }

  /** @private @param {HTMLElement} root */
  showInstructions(root) {
    const { entry, edits = longerDuration(this.run, this.t, []) } = this.change;
    const source = this.options.command().match(/^kafkasim run (.+)$/)?.[1] || "SCENARIO";
    make(root, "p", "", "This report does not include the simulator.");
    const parts = [
      ["Add this entry to the end of the timeline:", entry && `- ${entry}`, "entry"],
      ["Run the scenario with:", setOptions(edits), "options"],
      ["To apply changes with a click, run:", `kafkasim playground ${source}`, "command"],
    ];
    for (const [introduction, code, noun] of parts) {
      if (!code) continue;
      const part = make(root, "p", "", introduction);
      make(part, "code", `menu-${noun}`, code);
      copyButton(part, `Copy the ${noun}`, () => code);
    }
  }
}
