// Marks the places of a followed record. The markers lie over the cards of the diagram, whatever its layout is.
import { make } from "../common/dom.js";

/** @typedef {import("../model/followed_stages.js").RecordPlace} RecordPlace */

/** @param {Element} stage @param {string} kind @param {string} name */
function cardOf(stage, kind, name) {
  const card = stage.querySelector(`[data-card=${kind}][data-name="${CSS.escape(name)}"]`);
  return (card?.querySelector(":scope > rect") ?? card)?.getBoundingClientRect();
}

/**
 * The upper left corner of a marker in the window. It is on the log of its partition, or in a corner of its card.
 * @param {Element} stage @param {RecordPlace} place @param {Lane[]} lanes @param {DOMRect} size of the marker
 */
function spotOf(stage, { kind, name, partition = "", offset = 0 }, lanes, { width, height }) {
  const lane = lanes.findIndex(({ partitions }) => partitions.includes(partition));
  const log = stage.querySelector(`[data-log="${CSS.escape(`${lane} ${name}`)}"]`);
  if (log) {
    const bar = log.getBoundingClientRect();
    const share = offset / Number(log.getAttribute("data-offsets"));
    const spare = bar.width - width;
    const x = spare < 0 ? spare / 2 : share < 1 ? Math.min(spare, share * bar.width) : spare;
    return { x: bar.left + x, y: bar.top + (bar.height - height) / 2 };
  }
  // A broker that shows only other partitions gets no marker.
  if (kind === "broker" && stage.querySelector("[data-log]")) return null;
  const card = cardOf(stage, kind, name) ?? (kind === "member" ? cardOf(stage, "group", name.split("/")[0]) : null);
  return card && { x: card.right - width, y: card.bottom - height * (kind === "producer" ? 0.3 : 0.8) };
}

/**
 * Replaces the markers. A machine that the diagram does not draw gets none.
 * @param {HTMLElement} stage The element that has the diagram.
 * @param {Lane[]} lanes @param {RecordPlace[]} places @param {string} label
 * @param {string} current The machine that acts in this stage.
 */
export function drawMarkers(stage, lanes, places, label, current) {
  stage.querySelector(".record-markers")?.remove();
  if (!places.length) return;
  const layer = make(stage, "div", "record-markers");
  const origin = layer.getBoundingClientRect();
  for (const place of places) {
    const marker = make(layer, "span", "record-marker");
    marker.classList.toggle("is-current", place.name === current);
    marker.dataset.at = place.name;
    make(marker, "b", "", label);
    make(marker, "span", "", ` ${place.text}`);
    make(marker, "span", "unseen", ` at ${place.name}`);
    const spot = spotOf(stage, place, lanes, marker.getBoundingClientRect());
    if (spot) Object.assign(marker.style, { left: `${spot.x - origin.left}px`, top: `${spot.y - origin.top}px` });
    else marker.remove();
  }
}
