// Lists the entries of a run's timeline, which the picture of the pauses shows above its rows.

/** @typedef {{label: string, start: number, end: number}} TimelineEntry An entry without a duration ends at once. */

/**
 * A restart of several machines has an entry for each of them.
 * @param {Run} run @param {Fault} fault @returns {TimelineEntry[]}
 */
function entriesOfFault(run, { verb, label, who, start, end }) {
  const whole = { label, start, end: end ?? run.end };
  if (verb !== "restart" || who.length < 2) return [whole];
  const restarts = who.flatMap(name => {
    const steps = (run.machines[name] ?? []).filter(([t]) => t >= start);
    const stop = steps.find(([t, state]) => t <= whole.end && /^(stopping|stopped|crashed)$/.test(state));
    if (!stop) return [];
    const back = steps.find(([t, state]) => t >= stop[0] && state === "running");
    return [{ label: `${name} restarts`, start: stop[0], end: back?.[0] ?? run.end }];
  });
  return restarts.length === who.length ? restarts : [whole];
}

/**
 * The faults, and the actions that no other event has caused, in the order of time.
 * @param {Run} run @returns {TimelineEntry[]}
 */
export function timelineEntries(run) {
  const actions = run.story.filter(event => event.kind === "action" && event.event && !event.cause && !event.lesser)
    .filter(({ t }) => !run.faults.some(fault => fault.start === t))
    .map(({ t, text }) => ({ label: text, start: t, end: t }));
  return [...run.faults.flatMap(fault => entriesOfFault(run, fault)), ...actions].sort((a, b) => a.start - b.start);
}
