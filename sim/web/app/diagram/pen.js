// Collects the shapes of a drawing, and updates an SVG element to match them.

const SVG_NAMESPACE = "http://www.w3.org/2000/svg";
/** @type {WeakMap<Element, Shape>} The shape that each element shows now. */
const shown = new WeakMap();

/** @param {string} colour The name of a colour in diagram.css, "none", or the URL of a pattern. */
export const paint = colour => /^(none|url)/.test(colour) ? colour : `var(--cluster-${colour})`;

/** Appends shapes to one SVG group. */
export class Pen {
  /** @param {Shape} shape */
  constructor(shape = { tag: "g", attributes: {}, children: [] }) {
    this.shape = shape;
  }

  /** @param {string} tag @param {ShapeAttributes} attributes @param {string} [text] */
  add(tag, attributes, text) {
    for (const name of ["fill", "stroke"]) if (attributes[name]) attributes[name] = paint(String(attributes[name]));
    const shape = { tag, attributes, text, children: [] };
    this.shape.children.push(shape);
    return new Pen(shape);
  }

  /** @param {string} key @param {ShapeAttributes} attributes */
  group(key, attributes = {}) {
    const pen = this.add("g", attributes);
    pen.shape.key = key;
    return pen;
  }

  /**
   * Makes this group a button. Its texts are its accessible name.
   * @param {ShapeAction} action @param {string} description
   */
  button(action, description) {
    this.shape.action = action;
    Object.assign(this.shape.attributes, { role: "button", tabindex: 0, "aria-description": description || undefined });
    return this;
  }

  /** @param {Area} area @param {number} rx @param {string} fill @param {ShapeAttributes} more */
  rect({ x, y, w, h }, rx, fill, more = {}) {
    this.add("rect", { x, y, width: Math.max(0, w), height: Math.max(0, h), rx, fill, ...more });
  }

  /** @param {string} d @param {string} stroke @param {number} width @param {ShapeAttributes} more */
  path(d, stroke, width, more = {}) {
    this.add("path", { d, stroke, "stroke-width": width, fill: "none", ...more });
  }

  /** @param {Spot} centre @param {number} r @param {string} fill @param {ShapeAttributes} more */
  circle({ x, y }, r, fill, more = {}) {
    this.add("circle", { cx: x, cy: y, r, fill, ...more });
  }
}

/** @param {Element} element */
export const actionOf = element => shown.get(element)?.action;

/** @param {Element} element @param {Shape} shape */
function update(element, shape) {
  const before = shown.get(element);
  const attributes = shape.attributes;
  for (const name of Object.keys({ ...before?.attributes, ...attributes })) {
    if (attributes[name] === before?.attributes[name]) continue;
    if (attributes[name] === undefined) element.removeAttribute(name);
    else element.setAttribute(name, String(attributes[name]));
  }
  if (shape.text === undefined) render(element, shape.children);
  else if (shape.text !== before?.text) element.textContent = shape.text;
  shown.set(element, shape);
}

/**
 * Makes the children of `parent` match the shapes. It reuses elements, so that animations and clicks continue.
 * @param {Element} parent @param {Shape[]} shapes
 */
export function render(parent, shapes) {
  /** @type {Map<string, Element[]>} */
  const unused = new Map();
  for (const child of parent.children) {
    const key = shown.get(child)?.key || child.tagName;
    unused.set(key, [...unused.get(key) || [], child]);
  }
  const elements = shapes.map(({ key, tag }) =>
    unused.get(key || tag)?.shift() || document.createElementNS(SVG_NAMESPACE, tag));
  for (const element of [...unused.values()].flat()) element.remove();
  elements.forEach((element, i) => {
    update(element, shapes[i]);
    if (parent.children[i] !== element) parent.insertBefore(element, parent.children[i] || null);
  });
}
