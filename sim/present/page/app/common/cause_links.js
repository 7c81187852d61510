// Whatever tells of a harm leads to its cause: by click, and by key where a key can reach it.

/** @typedef {{run: Run, cause: Cause, t?: number}} Question t: it is looked at, too */

/** @type {WeakMap<Element, Question>} */
const questions = new WeakMap();

/**
 * From now on it can be asked why. Nothing happens when nobody knows.
 * @template {Element} Node
 * @param {Node} node @param {Run} run @param {Cause | undefined} cause @param {number} [t]
 */
export function asks(node, run, cause, t) {
  if (!cause) return node;
  questions.set(node, { run, cause, t });
  node.classList.add("asks");
  return node;
}

/** @param {EventTarget | null} target @returns {Question | undefined} */
export function questionOf(target) {
  const node = target instanceof Element ? target.closest(".asks") : null;
  return node ? questions.get(node) : undefined;
}
