// The menu of a part of the cluster in an exercise. It has only the settings that the exercise offers.
import { addButton, make } from "../common/dom.js";
import { MenuDialog, addSettingRow } from "./menu_dialog.js";
import { clientOf } from "./scenario_changes.js";

/** @type {Record<string, string>} */
const OWNER_NOUNS = {
  topics: "topic ", producers: "producer ", consumers: "group ", pipelines: "pipeline ", timeline: "timeline entry ",
};

/**
 * @typedef {object} MenuHost
 * @property {() => ExerciseSetting[]} settings
 * @property {(change: string) => Promise<string>} change Applies NAME=VALUE, and returns the error message or "".
 */

/** @param {ExerciseSetting} setting */
export const ownerName = ({ section, owner }) => `${OWNER_NOUNS[section] ?? ""}${owner}`;

/**
 * A broker stands for the cluster and its topics, and a link for its client.
 * @param {MenuTarget} target @param {ExerciseSetting} setting
 */
export function isSettingOf({ kind, name, client }, { section, owner }) {
  if (kind === "broker") return section === "cluster" || section === "topics";
  if (kind === "cluster" || kind === "controller") return section === "cluster";
  return owner === clientOf(client ?? name ?? "") && (kind === "topic") === (section === "topics");
}

export class ExerciseMenu extends MenuDialog {
  /** @param {Element} element @param {MenuHost} host */
  constructor(element, host) {
    super(element);
    this.host = host;
    /** @type {Map<string, () => void>} By setting, shows its current value. */
    this.updates = new Map();
  }

  /** @param {(setting: ExerciseSetting) => boolean} isShown @param {string} [focused] the name of a setting */
  show(isShown, focused) {
    const settings = this.host.settings();
    const shown = settings.filter(isShown);
    const owners = [...new Set(shown.map(ownerName))];
    this.clear(owners.join(" and ") || "No settings");
    this.updates.clear();
    const section = make(this.body, "section");
    if (!shown.length) make(section, "p", "", "This exercise lets you change nothing in this part.");
    const rows = shown.map(setting => this.addSetting(section, setting));
    const others = new Set(settings.filter(setting => !isShown(setting)).map(ownerName));
    const line = others.size ? make(this.body, "p", "menu-related", "Other settings: ") : this.body;
    for (const other of others) addButton(line, other, "related", () => this.show(one => ownerName(one) === other));
    this.place();
    const first = rows[shown.findIndex(setting => setting.name === focused)]?.firstElementChild;
    if (first instanceof HTMLElement) first.focus();
  }

  /** @param {HTMLElement} root @param {ExerciseSetting} setting */
  addSetting(root, { name, choices, offered, definition }) {
    const row = addSettingRow(root, name, definition);
    const value = () => this.host.settings().find(setting => setting.name === name)?.value ?? "";
    row.dataset.setting = name;
    if (choices.length) {
      const buttons = choices.map(choice => addButton(row, choice, "choice", () => this.apply(name, choice)));
      this.updates.set(name, () => buttons.forEach((button, i) =>
        button.setAttribute("aria-pressed", String(choices[i] === value()))));
    } else {
      const input = Object.assign(make(row, "input"), { size: 10, maxLength: 20 });
      input.setAttribute("aria-label", `${name}, ${offered}`);
      input.onchange = () => this.apply(name, input.value);
      make(row, "span", "range", offered);
      addButton(row, "Set", "set", () => this.apply(name, input.value));
      this.updates.set(name, () => { input.value = value(); });
    }
    this.updates.get(name)?.();
    return row;
  }

  /** @param {string} name @param {string} value */
  async apply(name, value) {
    const error = await this.host.change(`${name}=${value}`);
    this.updates.get(name)?.();
    this.status.textContent = error || `${name} is now ${value}. Close the menu, and press Check.`;
  }
}
