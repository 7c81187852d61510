// Helpers that create and update DOM elements. They insert strings as text, never as markup.

/**
 * Appends a new HTML element to `parent`.
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Element} parent @param {Tag} tag @param {string} [className] @param {string} [text]
 * @returns {HTMLElementTagNameMap[Tag]}
 */
export function make(parent, tag, className, text) {
  const node = parent.appendChild(document.createElement(tag));
  if (className) node.className = className;
  if (text !== undefined) node.textContent = text;
  return node;
}

/**
 * Appends a new SVG element to `parent`.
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
 * Sets the text of a node. The DOM is not touched if the text is unchanged.
 * @param {Element} node @param {string} text
 */
export function setText(node, text) {
  if (node.textContent !== text) node.textContent = text;
}

/**
 * Appends a button. `name` identifies it in style sheets and tests. A button with a symbol needs a `label`.
 * @param {Element} parent @param {string} text @param {string} name @param {() => void} action @param {string} [label]
 */
export function addButton(parent, text, name, action, label) {
  const button = make(parent, "button", "", text);
  button.dataset.do = name;
  button.onclick = action;
  if (label) {
    button.title = label;
    button.setAttribute("aria-label", label);
  }
  return button;
}

/**
 * Returns the element with this id, or throws if there is none.
 * @param {string} id @returns {HTMLElement}
 */
export function byId(id) {
  const node = document.getElementById(id);
  if (!node) throw new Error(`no element ${id}`);
  return node;
}

/**
 * Replaces content without moving the page. The browser would scroll up while the old content is missing.
 * @param {() => void} replace
 */
export function keepScrollPosition(replace) {
  const position = scrollY;
  replace();
  if (scrollY !== position) scrollTo(scrollX, position);
}

/** @param {Element} node */
export const fontSize = node => parseFloat(getComputedStyle(node).fontSize);

/** The factor by which charts are scaled. They are laid out for a font size of 15 px. */
export const fontScale = () => fontSize(document.documentElement) / 15;

/**
 * Appends a button that copies a text to the clipboard.
 * @param {Element} parent @param {string} label @param {() => string | Promise<string>} text
 */
export function copyButton(parent, label, text) {
  const button = make(parent, "button", "copy", label);
  button.onclick = async () => {
    const copied = await text();
    try {
      await navigator.clipboard.writeText(copied);
    } catch {
      const area = make(document.body, "textarea", "unseen");
      area.value = copied;
      area.select();
      document.execCommand("copy");
      area.remove();
    }
    button.textContent = "Copied";
    setTimeout(() => { button.textContent = label; }, 1500);
  };
  return button;
}
