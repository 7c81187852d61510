// The settings that an exercise offers, as rows of buttons in the dock.
import { addButton, make } from "../common/dom.js";
import { addSettingRow } from "./menu_forms.js";
import { clientOf } from "./scenario_changes.js";

/** @type {Record<string, string>} */
const OWNER_NOUNS = {
  topics: "Topic", producers: "Producer", consumers: "Group", pipelines: "Pipeline", timeline: "Timeline entry",
};
/** A range with more values is a text field. */
const MAX_BUTTONS = 12;

/** @param {ExerciseSetting} setting */
const ownerName = ({ section, owner }) => section in OWNER_NOUNS ? `${OWNER_NOUNS[section]} ${owner}` : "Cluster";

/**
 * A broker stands for the cluster and its topics, and a link for its client.
 * @param {MenuTarget} target @param {ExerciseSetting} setting
 */
function isSettingOf({ kind, name, client }, { section, owner }) {
  if (kind === "broker") return section === "cluster" || section === "topics";
  if (kind === "cluster" || kind === "controller") return section === "cluster";
  return owner === clientOf(client ?? name ?? "") && (kind === "topic") === (section === "topics");
}

/**
 * The values that get a button. A wide range and a range of durations have none.
 * @param {ExerciseSetting} setting
 */
function buttonValues({ choices, low, high }) {
  if (choices.length) return choices;
  const length = Number(high) - Number(low) + 1;
  return length <= MAX_BUTTONS ? Array.from({ length }, (_, i) => String(Number(low) + i)) : [];
}

export class ExerciseSettings {
  /**
   * @param {HTMLElement} root @param {ExerciseSetting[]} settings
   * @param {(setting: ExerciseSetting) => string} describe
   * @param {(change: string) => void} change applies NAME=VALUE
   */
  constructor(root, settings, describe, change) {
    this.change = change;
    /** @type {Map<string, HTMLElement>} The choices of each setting, by its name. */
    this.rows = new Map();
    this.owners = [...new Set(settings.map(ownerName))].map(owner => {
      const section = make(root, "section");
      const own = settings.filter(setting => ownerName(setting) === owner);
      make(section, "h2", "", owner);
      for (const setting of own) this.addRow(section, setting, describe(setting));
      return { section, setting: own[0] };
    });
  }

  /** @private @param {HTMLElement} section @param {ExerciseSetting} setting @param {string} definition */
  addRow(section, setting, definition) {
    const { name, offered } = setting;
    const choices = addSettingRow(section, name, definition);
    const row = /** @type {HTMLElement} */ (choices.parentElement);
    row.dataset.setting = name;
    this.rows.set(name, choices);
    if (definition) {
      const label = /** @type {HTMLElement} */ (row.querySelector(".setting-label"));
      label.textContent = "";
      const toggle = addButton(label, name, "define", () =>
        toggle.setAttribute("aria-expanded", String(row.classList.toggle("is-defined"))));
      toggle.setAttribute("aria-expanded", "false");
      toggle.title = "Show or hide the definition";
    }
    const values = buttonValues(setting);
    for (const value of values) addButton(choices, value, "choice", () => this.change(`${name}=${value}`));
    if (values.length) return;
    make(choices, "span", "range", offered);
    const input = Object.assign(make(choices, "input"), { maxLength: 20, title: offered });
    input.setAttribute("aria-label", `${name}, ${offered}`);
    input.style.width = `${Math.max(5, setting.high.length) + 2.5}ch`;
    input.onchange = () => this.change(`${name}=${input.value}`);
  }

  /**
   * Shows the values of an attempt. A text field keeps what the user is typing.
   * @param {ExerciseSetting[]} settings
   */
  show(settings) {
    for (const { name, value, start } of settings) {
      const choices = /** @type {HTMLElement} */ (this.rows.get(name));
      choices.parentElement?.classList.toggle("is-changed", value !== start);
      for (const button of choices.querySelectorAll("button")) {
        button.setAttribute("aria-pressed", String(button.textContent === value));
      }
      const input = choices.querySelector("input");
      if (input && (input !== document.activeElement || input.defaultValue !== value)) {
        input.value = input.defaultValue = value;
      }
    }
  }

  /**
   * Marks the settings of a part of the diagram, and moves the focus there. Returns whether the part has settings.
   * @param {MenuTarget} target
   */
  select(target) {
    const selected = this.owners.filter(({ section, setting }) =>
      section.classList.toggle("is-selected", isSettingOf(target, setting)));
    selected[0]?.section.scrollIntoView({ block: "nearest" });
    const control = selected[0]?.section.querySelector("[aria-pressed=true], input");
    if (control instanceof HTMLElement) control.focus();
    return selected.length > 0;
  }
}
