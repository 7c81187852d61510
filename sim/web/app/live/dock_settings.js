// The settings in the dock, as rows of buttons.
import { addButton, make } from "../common/dom.js";
import { addActionButton, addSettingRow } from "./menu_forms.js";
import { additionsOf, partsOf, settingsOf } from "./settings_table.js";

/** @typedef {(change: Change) => void} Choose */

/** The main settings belong to the first part of each of these kinds. */
const MAIN_KINDS = { producer: "Producer", topic: "Topic", group: "Group" };

/** @param {HTMLElement} root @param {string} title @param {string} owner */
function addSection(root, title, owner) {
  const section = make(root, "section", "dock-section");
  section.dataset.owner = owner;
  make(section, "h2", "", title);
  return section;
}

/** @param {HTMLElement} root @param {MenuSetting} setting @param {boolean} showsNote @param {Choose} choose */
function addSetting(root, { key, label, note, choices }, showsNote, choose) {
  const buttons = addSettingRow(root, label, showsNote ? note : "");
  if (!showsNote && buttons.parentElement) buttons.parentElement.title = note;
  for (const { text, isCurrent, change } of choices) {
    const button = addButton(buttons, text, `${key}-${text.replace(/\W+/g, "-")}`, () => isCurrent || choose(change));
    button.setAttribute("aria-pressed", String(isCurrent));
  }
}

/** @param {HTMLElement} root @param {Run} run @param {Choose} choose */
export function listMainSettings(root, run, choose) {
  for (const [kind, noun] of Object.entries(MAIN_KINDS)) {
    const parts = partsOf(run).filter(part => part.kind === kind);
    const found = parts.map(part => settingsOf(run, part)).find(({ settings }) => settings.length);
    const rows = (found?.settings ?? []).map(row => ({ ...row, choices: row.choices.filter(one => one.isMain) }))
      .filter(row => row.choices.length);
    if (!found || !rows.length) continue;
    const isPlain = parts.length === 1 && found.owner.startsWith(kind);
    const section = addSection(root, isPlain ? noun : found.owner, found.owner);
    for (const row of rows) addSetting(section, row, false, choose);
  }
}

/**
 * Lists all settings of one part, and what the user can add to it. Returns false if it has neither.
 * @param {HTMLElement} root @param {Run} run @param {MenuTarget} target @param {boolean} showsNotes
 * @param {Choose} choose
 */
export function listSettings(root, run, target, showsNotes, choose) {
  const { owner, settings } = settingsOf(run, target);
  const additions = additionsOf(run, target);
  if (!settings.length && !additions.length) return false;
  const isOwn = owner === `${target.kind} ${target.name}`;
  const section = addSection(root, showsNotes ? owner : isOwn ? "Settings" : `Settings of ${owner}`, owner);
  for (const setting of settings) addSetting(section, setting, showsNotes, choose);
  for (const action of additions) addActionButton(section, action, showsNotes, () => choose(action));
  return true;
}
