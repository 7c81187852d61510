// Where the time of acknowledged records went: a bar for each run and producer, on one scale.
import { make } from "../common/dom.js";
import { most, sum } from "../model/state.js";
import { seconds } from "../model/text.js";

const PARTS = {
  client_queue: "producer buffer", retries: "retries", network: "network", broker_queue: "request queue", append: "append",
  replication: "replication", purgatory: "purgatory",
};

/** @param {HTMLElement} root @param {Run[]} runs */
export function latency(root, runs) {
  const rows = runs.flatMap(run => Object.entries(run.producers).filter(([, p]) => sum(Object.values(p.parts))).slice(0, 4).map(([name, p]) => ({ run, name, p })));
  root.hidden = !rows.length;
  if (!rows.length) return;
  make(root, "h2", "", "Produce latency by stage");
  make(root, "p", "", "Each bar is the mean time from send() to the acknowledgement. A few very slow records can dominate the mean.");
  const longest = most(rows.map(r => r.p.mean)), picture = make(root, "div", "parts");
  const keys = Object.keys(PARTS).filter(key => rows.some(r => r.p.parts[key] > r.p.mean / 100));
  for (const { run, name, p } of rows) {
    make(picture, "span", "whose", [run.label, rows.length > runs.length || !run.label ? name : ""].filter(Boolean).join(", "));
    const bar = make(picture, "div", "spent");
    for (const key of keys) {
      const part = make(bar, "i", "part " + key), share = 100 * (p.parts[key] || 0) / longest, text = /** @type {Record<string, string>} */ (PARTS)[key];
      part.style.width = share + "%";
      part.title = `${text}: ${seconds(p.parts[key] || 0)}`;
      if (share > 14) part.textContent = text;
    }
    make(bar, "b", "", seconds(p.mean));
  }
  const legend = make(root, "p", "key");
  for (const key of keys) make(legend, "span", "part " + key, /** @type {Record<string, string>} */ (PARTS)[key]);
}
