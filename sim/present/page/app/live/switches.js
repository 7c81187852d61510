// The settings that matter, as switches: whoever turns one sees what it was.
import { make } from "../common/dom.js";

/** @typedef {(one: Switch, value: string) => void} Turn */

/**
 * What a switch is called; whose it is stands there where several have one.
 * @param {Switch[]} all @param {Switch} one
 */
export const titleOf = (all, one) => !one.unit && all.filter(s => s.name === one.name).length < 2 ? one.name : `${one.who} ${one.name}`;

/** @param {HTMLElement} root @param {Switch} one @param {string} title @param {string} value @param {Turn} turn */
function choices(root, one, title, value, turn) {
  const group = make(root, "span", "choices");
  group.setAttribute("role", "group");
  group.setAttribute("aria-label", title);
  for (const text of one.among || []) {
    const button = make(group, "button", "", text);
    button.setAttribute("aria-pressed", String(text === value));
    button.onclick = () => turn(one, text);
  }
}

/** @param {HTMLElement} root @param {Switch} one @param {string} title @param {string} value @param {Turn} turn */
function number(root, one, title, value, turn) {
  const input = make(root, "input");
  Object.assign(input, { type: "number", min: "0", step: one.unit ? "0.1" : "1", value });
  input.setAttribute("aria-label", title + (one.unit ? ", seconds" : ""));
  input.onchange = () => turn(one, input.value || one.value);
  if (one.unit) root.append(` ${one.unit}`);
}

/**
 * @param {HTMLElement} root @param {Switch[]} all @param {(one: Switch) => string} valueOf @param {(one: Switch) => string} before
 * @param {Turn} turn
 */
export function switches(root, all, valueOf, before, turn) {
  const active = document.activeElement, held = active instanceof HTMLElement && root.contains(active) ? active.closest("[data-path]") : null;
  const path = held instanceof HTMLElement ? held.dataset.path : undefined;
  root.textContent = "";
  for (const one of all) {
    const value = valueOf(one), title = titleOf(all, one), box = make(root, "span", "switch" + (value === before(one) ? "" : " turned"));
    box.dataset.path = one.path;
    make(box, "span", "title", title);
    (one.among ? choices : number)(box, one, title, value, turn);
    for (const button of box.querySelectorAll("button")) button.classList.toggle("before", button.textContent === before(one) && value !== before(one));
    if (value !== before(one)) box.title = `Original value: ${before(one)}`;
    if (one.path !== path) continue;
    const again = box.querySelector("[aria-pressed=true], input");
    if (again instanceof HTMLElement) again.focus();
  }
}

/**
 * Instants of the timeline as handles on the time line.
 * @param {HTMLElement} root @param {Switch[]} all @param {number} end @param {(one: Switch) => string} valueOf @param {Turn} turn
 */
export function grips(root, all, end, valueOf, turn) {
  root.textContent = "";
  const movable = all.filter(s => s.unit), width = root.clientWidth || 1, at = (/** @type {Switch} */ one) => width * Number(valueOf(one)) / end;
  for (const one of movable) {
    const close = movable.some(other => at(other) > at(one) && at(other) - at(one) < 12 + 7 * one.who.length);  // its name would lie under the next one
    const grip = make(root, "button", close ? "grip left" : "grip", one.who), place = (/** @type {number} */ t) => {
      const shown = Math.round(10 * Math.max(0, Math.min(end, t))) / 10;
      grip.style.left = 100 * shown / end + "%";
      grip.setAttribute("aria-valuenow", String(shown));
      grip.setAttribute("aria-valuetext", `${shown} s`);
      return String(shown);
    };
    grip.dataset.path = one.path;
    grip.title = `Drag to change the time of ${one.who}`;
    grip.setAttribute("role", "slider");
    grip.setAttribute("aria-label", `Time of ${one.who}`);
    grip.setAttribute("aria-valuemax", String(end));
    let value = place(Number(valueOf(one)));
    grip.onpointerdown = event => {
      grip.setPointerCapture(event.pointerId);
      event.preventDefault();
    };
    grip.onpointermove = event => {
      if (!grip.hasPointerCapture(event.pointerId)) return;
      const box = root.getBoundingClientRect();
      value = place(end * (event.clientX - box.left) / box.width);
      grip.textContent = `${one.who} ${value} s`;
    };
    grip.onpointerup = () => turn(one, value);
    grip.onkeydown = event => {
      const way = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? -1 : 0;
      if (!way) return;
      event.preventDefault();
      event.stopPropagation();
      turn(one, place(Number(value) + way * (event.shiftKey ? 0.1 : 1)));
      const again = root.querySelector(`[data-path="${CSS.escape(one.path)}"]`);
      if (again instanceof HTMLElement) again.focus();
    };
  }
}
