// Advances the simulated time during playback.
import { stepAt } from "../model/steps.js";

const STEP_SECONDS = 5;
/** The playhead rests at the frame that shows a step's effect during this part of the step. */
const REST = [0.3, 0.75];
/** While the user can act, at most this many simulated seconds pass in a second. Long traffic gets a minute. */
const ACTING_SPEED = 2, ACTING_SECONDS = 60;
/** A hidden tab gets no animation frames. Playback must not jump when the tab is shown again. */
const MAX_TICK_SECONDS = 0.5;
/** The pace can change within a tick, so one shortening may not keep the tick within its limit. */
const MAX_SHORTENINGS = 4;

/**
 * Maps the progress within a step, from 0 to 1, to the simulated time.
 * @param {Diagram} diagram @param {number} index @param {number} end of the run
 */
function paceOf(diagram, index, end) {
  const step = diagram.steps[index];
  const effect = diagram.frames[step.frame].t;
  const times = [step.t, effect, effect, diagram.steps[index + 1]?.t ?? end];
  return d3.scaleLinear().domain([0, ...REST, 1]).range(times).clamp(true);
}

export class Playback {
  /** @param {(t: number, step: number) => void} onTime @param {() => void} onEnd */
  constructor(onTime, onEnd) {
    this.onTime = onTime;
    this.onEnd = onEnd;
    /** Simulated seconds per second. With 0, all steps take the same time. */
    this.speed = 0;
    /** Whether a click can change the run. A step then takes longer if much simulated time passes in it. */
    this.allowsActions = false;
    this.request = 0;
  }

  get playing() { return this.request !== 0; }

  /** @param {{run: Run, diagram: Diagram, t: number, step: number, end: number}} position Playback stops at `end`. */
  start({ run, diagram, t: from, step: first, end }) {
    this.stop();
    const last = stepAt(diagram, end);
    const isAtEffect = from === diagram.frames[diagram.steps[first].frame].t;
    let progress = first + (isAtEffect ? REST[0] : paceOf(diagram, first, end).invert(from));
    let t = from;
    let previous = performance.now();
    const trafficEnd = this.allowsActions ? run.timeline_end ?? end : 0;
    const stepOf = (/** @type {number} */ position) => Math.min(Math.floor(position), last);
    const timeOf = (/** @type {number} */ position) =>
      paceOf(diagram, stepOf(position), end)(position - stepOf(position));
    const tick = () => {
      const seconds = Math.min(MAX_TICK_SECONDS, (performance.now() - previous) / 1000);
      previous = performance.now();
      const limit = t < trafficEnd ? seconds * Math.max(ACTING_SPEED, trafficEnd / ACTING_SECONDS) : Infinity;
      let advance = seconds / STEP_SECONDS;
      for (let i = 0; i < MAX_SHORTENINGS && timeOf(progress + advance) - timeOf(progress) > limit; i++) {
        advance *= limit / (timeOf(progress + advance) - timeOf(progress));
      }
      progress += advance;
      const step = stepOf(progress);
      t = Math.min(end, this.speed ? t + seconds * this.speed : timeOf(progress));
      this.request = requestAnimationFrame(tick);
      this.onTime(t, this.speed ? stepAt(diagram, t) : step);
      if (t >= end && (this.speed || step === last)) this.onEnd();
    };
    this.request = requestAnimationFrame(tick);
  }

  stop() {
    cancelAnimationFrame(this.request);
    this.request = 0;
  }
}
