// Small helpers to make elements. Whatever a user wrote enters as text.

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Element} parent @param {Tag} tag @param {string} [kind] its class @param {string} [text]
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function make(parent, tag, kind, text) {
  const node = parent.appendChild(document.createElement(tag));
  if (kind) node.className = kind;
  if (text !== undefined) node.textContent = text;
  return node;
}

/**
 * @param {Element} parent @param {string} tag @param {Record<string, string | number>} [attributes] @param {string} [text]
 * @returns {SVGElement}
 */
export function svg(parent, tag, attributes = {}, text) {
  const node = /** @type {SVGElement} */ (parent.appendChild(document.createElementNS("http://www.w3.org/2000/svg", tag)));
  for (const [key, value] of Object.entries(attributes)) node.setAttribute(key, String(value));
  if (text !== undefined) node.textContent = text;
  return node;
}

/**
 * Only what differs is touched.
 * @param {Element} node @param {string} text
 */
export function put(node, text) {
  if (node.textContent !== text) node.textContent = text;
}

/**
 * The element of the page with that id.
 * @param {string} id @returns {HTMLElement}
 */
export function byId(id) {
  const node = document.getElementById(id);
  if (!node) throw new Error(`no element ${id}`);
  return node;
}

/** Pictures are drawn for a type size of 15 px and grow with it. */
export const unit = () => parseFloat(getComputedStyle(document.documentElement).fontSize) / 15;

/**
 * A button that copies a text.
 * @param {Element} parent @param {string} label @param {() => string} text
 */
export function copyButton(parent, label, text) {
  const button = make(parent, "button", "copy", label);
  button.onclick = async () => {
    try {
      await navigator.clipboard.writeText(text());
    } catch (refused) {
      const area = make(document.body, "textarea", "unseen");
      area.value = text();
      area.select();
      document.execCommand("copy");
      area.remove();
    }
    button.textContent = "copied";
    setTimeout(() => { button.textContent = label; }, 1500);
  };
  return button;
}
