// Links elements that show a problem to its cause. A click or a key press on such an element opens the "why" panel.

/** @typedef {{run: Run, cause: Cause, t?: number}} CauseLink `t` is the time to which the link moves the player. */

/** @type {WeakMap<Element, CauseLink>} */
const links = new WeakMap();

/**
 * Makes `node` a link to a cause and returns it. The node is unchanged if the cause is unknown.
 * @template {Element} Node
 * @param {Node} node @param {Run} run @param {Cause | undefined} cause @param {number} [t]
 */
export function linkToCause(node, run, cause, t) {
  if (!cause) return node;
  links.set(node, { run, cause, t });
  node.classList.add("asks");
  return node;
}

/**
 * Returns the link that contains the target of an event.
 * @param {EventTarget | null} target @returns {CauseLink | undefined}
 */
export function causeLinkAt(target) {
  const node = target instanceof Element ? target.closest(".asks") : null;
  return node ? links.get(node) : undefined;
}
