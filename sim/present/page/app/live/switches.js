// The controls that change settings and the times of timeline entries. A changed control shows its original value.
import { make } from "../common/dom.js";

/** @typedef {(setting: Switch, value: string) => void} OnChange */

/**
 * The title of a switch. It includes the owner for a timeline entry, and for a name that several switches share.
 * @param {Switch[]} settings @param {Switch} setting
 */
export const titleOf = (settings, setting) => !setting.unit && settings.filter(s => s.name === setting.name).length < 2 ? setting.name : `${setting.who} ${setting.name}`;

/** @param {HTMLElement} root @param {Switch} setting @param {string} title @param {string} value @param {OnChange} onChange */
function addChoices(root, setting, title, value, onChange) {
  const group = make(root, "span", "choices");
  group.setAttribute("role", "group");
  group.setAttribute("aria-label", title);
  for (const text of setting.among || []) {
    const button = make(group, "button", "", text);
    button.setAttribute("aria-pressed", String(text === value));
    button.onclick = () => onChange(setting, text);
  }
}

/** @param {HTMLElement} root @param {Switch} setting @param {string} title @param {string} value @param {OnChange} onChange */
function addNumberInput(root, setting, title, value, onChange) {
  const input = make(root, "input");
  Object.assign(input, { type: "number", min: "0", step: setting.unit ? "0.1" : "1", value });
  input.setAttribute("aria-label", title + (setting.unit ? ", seconds" : ""));
  input.onchange = () => onChange(setting, input.value || setting.value);
  if (setting.unit) root.append(` ${setting.unit}`);
}

/**
 * @param {HTMLElement} root @param {Switch[]} settings @param {(setting: Switch) => string} valueOf @param {(setting: Switch) => string} originalOf
 * @param {OnChange} onChange
 */
export function drawSwitches(root, settings, valueOf, originalOf, onChange) {
  const active = document.activeElement, focused = active instanceof HTMLElement && root.contains(active) ? active.closest("[data-path]") : null;
  const path = focused instanceof HTMLElement ? focused.dataset.path : undefined;
  root.textContent = "";
  for (const setting of settings) {
    const value = valueOf(setting), title = titleOf(settings, setting), box = make(root, "span", "switch" + (value === originalOf(setting) ? "" : " turned"));
    box.dataset.path = setting.path;
    make(box, "span", "title", title);
    (setting.among ? addChoices : addNumberInput)(box, setting, title, value, onChange);
    for (const button of box.querySelectorAll("button")) button.classList.toggle("before", button.textContent === originalOf(setting) && value !== originalOf(setting));
    if (value !== originalOf(setting)) box.title = `Original value: ${originalOf(setting)}`;
    if (setting.path !== path) continue;
    const control = box.querySelector("[aria-pressed=true], input");
    if (control instanceof HTMLElement) control.focus();
  }
}

/**
 * Draws a draggable handle on the time slider for each timeline entry.
 * @param {HTMLElement} root @param {Switch[]} settings @param {number} end @param {(setting: Switch) => string} valueOf @param {OnChange} onChange
 */
export function drawTimeHandles(root, settings, end, valueOf, onChange) {
  root.textContent = "";
  const movable = settings.filter(s => s.unit), width = root.clientWidth || 1, positionOf = (/** @type {Switch} */ setting) => width * Number(valueOf(setting)) / end;
  for (const setting of movable) {
    const crowded = movable.some(other => positionOf(other) > positionOf(setting) && positionOf(other) - positionOf(setting) < 12 + 7 * setting.who.length);  // the next handle would cover the label
    const handle = make(root, "button", crowded ? "grip left" : "grip", setting.who), moveTo = (/** @type {number} */ t) => {
      const shown = Math.round(10 * Math.max(0, Math.min(end, t))) / 10;
      handle.style.left = 100 * shown / end + "%";
      handle.setAttribute("aria-valuenow", String(shown));
      handle.setAttribute("aria-valuetext", `${shown} s`);
      return String(shown);
    };
    handle.dataset.path = setting.path;
    handle.title = `Drag to change the time of ${setting.who}`;
    handle.setAttribute("role", "slider");
    handle.setAttribute("aria-label", `Time of ${setting.who}`);
    handle.setAttribute("aria-valuemax", String(end));
    let value = moveTo(Number(valueOf(setting)));
    handle.onpointerdown = event => {
      handle.setPointerCapture(event.pointerId);
      event.preventDefault();
    };
    handle.onpointermove = event => {
      if (!handle.hasPointerCapture(event.pointerId)) return;
      const box = root.getBoundingClientRect();
      value = moveTo(end * (event.clientX - box.left) / box.width);
      handle.textContent = `${setting.who} ${value} s`;
    };
    handle.onpointerup = () => onChange(setting, value);
    handle.onkeydown = event => {
      const direction = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? -1 : 0;
      if (!direction) return;
      event.preventDefault();
      event.stopPropagation();
      onChange(setting, moveTo(Number(value) + direction * (event.shiftKey ? 0.1 : 1)));
      const control = root.querySelector(`[data-path="${CSS.escape(setting.path)}"]`);
      if (control instanceof HTMLElement) control.focus();
    };
  }
}
