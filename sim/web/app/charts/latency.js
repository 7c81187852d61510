// Breaks the mean produce latency down by stage. Each run and producer has a bar, and all bars share one scale.
import { make } from "../common/dom.js";
import { maxOf, sum } from "../model/state.js";
import { formatDuration } from "../model/text.js";

const PARTS = {
  client_queue: "producer buffer", retries: "retries", network: "network", broker_queue: "request queue", append: "append",
  replication: "replication", purgatory: "purgatory", compression: "compression", throttled: "throttled",
};

/** @param {HTMLElement} root @param {Run[]} runs */
export function drawLatencyBreakdown(root, runs) {
  const rows = runs.flatMap(run => Object.entries(run.producers).filter(([, producer]) => sum(Object.values(producer.parts))).slice(0, 4).map(([name, producer]) => ({ run, name, producer })));
  root.hidden = !rows.length;
  if (!rows.length) return;
  make(root, "h2", "", "Produce latency by stage");
  make(root, "p", "", "Each bar is the mean time from send() to the acknowledgement. A few very slow records can dominate the mean.");
  const longest = maxOf(rows.map(r => r.producer.mean)), chart = make(root, "div", "parts");
  const keys = Object.keys(PARTS).filter(key => rows.some(r => r.producer.parts[key] > r.producer.mean / 100));
  for (const { run, name, producer } of rows) {
    make(chart, "span", "whose", [run.label, rows.length > runs.length || !run.label ? name : ""].filter(Boolean).join(", "));
    const bar = make(chart, "div", "spent");
    for (const key of keys) {
      const part = make(bar, "i", "part " + key), share = 100 * (producer.parts[key] || 0) / longest, text = /** @type {Record<string, string>} */ (PARTS)[key];
      part.style.width = share + "%";
      part.title = `${text}: ${formatDuration(producer.parts[key] || 0)}`;
      if (share > 14) part.textContent = text;
    }
    make(bar, "b", "", formatDuration(producer.mean));
  }
  const legend = make(root, "p", "key");
  for (const key of keys) make(legend, "span", "part " + key, /** @type {Record<string, string>} */ (PARTS)[key]);
}
