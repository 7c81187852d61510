// Finds the step and the frame of a run's diagram at a given time.

/** Released links round a time to microseconds. */
export const TIME_TOLERANCE = 6e-7;

/**
 * The index of the last entry up to time t, or else 0.
 * @param {{t: number}[]} entries @param {number} t
 */
export function indexAt(entries, t) {
  return Math.max(0, d3.bisectRight(entries.map(entry => entry.t), t + TIME_TOLERANCE) - 1);
}

/**
 * Steps can have equal times. Time 0 belongs to the first of them, and any other time to the last.
 * @param {Diagram} diagram @param {number} t
 */
export const stepAt = (diagram, t) => t > 0 ? indexAt(diagram.steps, t) : 0;

/**
 * The last frame up to time t within a step, or else the step's first frame.
 * @param {Diagram} diagram @param {number} t @param {number} step @returns {Frame}
 */
export function frameAt(diagram, t, step) {
  const frames = diagram.frames.slice(diagram.steps[step].first, diagram.steps[step + 1]?.first);
  return frames[indexAt(frames, t)];
}
