// The close-ups: one batch, the longest rebalances, and the messages that led to an event.
import { drawCloseup, replicasAtAck } from "../charts/closeup.js";
import { drawRebalance, rebalances } from "../charts/lanes.js";
import { drawPauses } from "../charts/pauses.js";
import { fontScale, make } from "../common/dom.js";
import { formatDuration, formatSeconds } from "../model/text.js";

const MAX_REBALANCES = 3;

/** @param {HTMLElement} root @param {Run[]} runs */
function showBatches(root, runs) {
  const several = runs.length > 1;
  const batches = runs.flatMap(run => run.closeups.slice(0, several ? 2 : 3).map(closeup => ({ run, closeup })));
  if (!batches.length) return;
  make(root, "h2", "", "One batch in slow motion");
  make(root, "p", "", "The path of one batch before any fault. Each arrow is at the time when its message was sent. "
    + "A follower gets the batch in the response to its own Fetch request. Its next Fetch request tells the leader "
    + "that it has the batch. The Produce response is the acknowledgement.");
  const grid = make(root, "div", "batches");
  const cells = batches.map(() => make(grid, "div"));
  batches.forEach(({ run, closeup }, i) => {
    const acks = run.settings.values[closeup.who]?.acks;
    const title = make(cells[i], "h3", "", `${several ? run.label + ": " : ""}producer ${closeup.who}, acks=${acks}`);
    const count = replicasAtAck(closeup);
    const total = run.partitions[closeup.partition]?.replicas.length;
    if (count !== null && total) {
      make(title, "small", "", `acknowledged when ${count} of ${total} replicas had the batch`);
    }
    drawCloseup(cells[i], closeup);
  });
}

/**
 * The longest rebalances in the order of time. Of a group's rebalances with a similar length, only one is included.
 * @param {Run} run
 */
function longestRebalances(run) {
  const found = Object.keys(run.groups).flatMap(name => rebalances(run, name).map(rebalance => {
    const length = (rebalance.end || run.end) - rebalance.begin;
    return { name, rebalance, length, kind: name + Math.round(2 * length) };
  }));
  found.sort((a, b) => b.length - a.length);
  const distinct = found.filter(entry => entry === found.find(other => other.kind === entry.kind));
  return distinct.slice(0, MAX_REBALANCES).sort((a, b) => a.rebalance.begin - b.rebalance.begin);
}

/** @param {HTMLElement} root @param {Run} run */
function showRebalances(root, run) {
  const longest = longestRebalances(run);
  if (longest.length) make(root, "h2", "", "Rebalances in detail");
  for (const { name, rebalance, length } of longest) {
    const title = make(root, "h3", "", `group ${name}, at ${formatDuration(rebalance.begin)}`);
    const description = drawRebalance(make(root, "div"), run, name, rebalance, fontScale());
    make(title, "small", "", `${rebalance.end === null ? "not completed" : formatDuration(length)}; ${description}`);
    drawPauses(make(root, "div"), run, name, rebalance, fontScale());
  }
}

/** @param {Run[]} runs @param {Run} selected */
export const hasCloseups = (runs, selected) => runs.some(run => run.closeups.length)
  || longestRebalances(selected).length > 0 || selected.story.some(event => event.led);

/** @param {HTMLElement} root @param {Run[]} runs @param {Run} selected */
export function showCloseups(root, runs, selected) {
  root.textContent = "";
  showBatches(root, runs);
  showRebalances(root, selected);
  make(root, "div", "led");
}

/** @param {HTMLElement} root as for showCloseups() @param {StoryEvent} event */
export function showMessagesBefore(root, event) {
  const section = root.querySelector(".led");
  if (!section) return;
  section.textContent = "";
  if (!event.led) return;
  make(section, "h2", "", "Messages that led to the event");
  make(section, "p", "", `${formatSeconds(event.t)}: ${event.text}`);
  drawCloseup(make(section, "div"), event.led);
}
