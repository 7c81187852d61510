// The controls of a dock: a setting, an action, the sides of a network partition, and the key of a record.
import { addButton, make } from "../common/dom.js";

/**
 * Appends the row of a setting, and returns the element for its choices.
 * @param {HTMLElement} root @param {string} label @param {string} note
 */
export function addSettingRow(root, label, note) {
  const row = make(root, "div", "menu-setting");
  row.setAttribute("role", "group");
  row.setAttribute("aria-label", label);
  make(row, "span", "setting-label", label);
  const choices = make(row, "span", "choices");
  if (note) make(row, "small", "", note);
  return choices;
}

/** @param {HTMLElement} root @param {MenuAction} action @param {boolean} showsNote @param {() => void} choose */
export function addActionButton(root, { key, label, note }, showsNote, choose) {
  const button = addButton(root, label, key, choose);
  button.className = "dock-button";
  if (showsNote) make(button, "small", "", note);
  else button.title = note;
  return button;
}

/** @param {HTMLElement} root @param {string} title */
function addForm(root, title) {
  const form = make(root, "form", "menu-form");
  form.onsubmit = event => event.preventDefault();
  make(form, "p", "", title);
  return form;
}

/**
 * @param {HTMLElement} root @param {() => import("./menu_actions.js").MenuActions} actions those of the current time
 * @param {(action: MenuAction) => void} choose
 */
export function addSplitForm(root, actions, choose) {
  const servers = actions().servers();
  if (servers.length < 2) return;
  const form = addForm(root, "Split the network into two sides");
  make(form, "small", "", "Select the machines of one side. Clients reach both sides.");
  const list = make(form, "div", "menu-checks");
  const minority = Math.max(1, Math.floor(actions().frame.brokers.length / 2));
  const boxes = servers.map((server, i) => {
    const label = make(list, "label");
    const box = Object.assign(make(label, "input"), { type: "checkbox", value: server, checked: i < minority });
    label.append(` ${server}`);
    return box;
  });
  const side = () => boxes.filter(box => box.checked).map(box => box.value);
  const button = addButton(form, "Split", "split", () => choose(actions().split(side())));
  form.onchange = () => { button.disabled = side().length % servers.length === 0; };
}

/**
 * @param {HTMLElement} root @param {() => import("./menu_actions.js").MenuActions} actions those of the current time
 * @param {string} producer @param {(action: MenuAction) => void} choose
 */
export function addSendForm(root, actions, producer, choose) {
  if (!actions().canSend(producer)) return;
  const form = addForm(root, "Follow a record");
  const key = make(make(form, "label", "", "Key "), "input");
  Object.assign(key, { value: "alice", maxLength: 20, size: 8 });
  const button = addButton(form, "Send", "send", () => choose(actions().send(producer, key.value)));
  key.oninput = () => { button.disabled = !key.value; };
}
