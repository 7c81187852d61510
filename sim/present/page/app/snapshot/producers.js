// Shows a bar for each producer with its acknowledged, unreplicated, lost and unacknowledged records.
import { linkToCause } from "../common/cause_links.js";
import { make, setSpan, setText } from "../common/dom.js";
import { causeOf, recordCounts } from "../model/state.js";
import { formatCount, pluralize } from "../model/text.js";

const KINDS = ["kept", "risk", "lost", "waiting"], TEXTS = ["acknowledged", "on 1 broker only", "lost", "unacknowledged"];
const MAX_PRODUCERS = 4;

export class ProducersView {
  /** @param {HTMLElement} root @param {Run} run */
  constructor(root, run) {
    this.run = run;
    const names = Object.keys(run.producers);
    // The producers with the most lost records are shown, then those with the highest latency.
    const mostAffected = names.slice().sort((a, b) => run.producers[b].counts.lost - run.producers[a].counts.lost || run.producers[b].longest - run.producers[a].longest).slice(0, MAX_PRODUCERS);
    this.rows = names.filter(n => mostAffected.includes(n)).map(name => this.addRow(make(root, "section", "promise"), name));
    if (names.length > MAX_PRODUCERS) make(root, "p", "rest", `Not shown: ${pluralize(names.length - MAX_PRODUCERS, "less affected producer")}.`);
  }

  /** @param {HTMLElement} root @param {string} name */
  addRow(root, name) {
    const head = make(root, "h3");
    make(head, "span", "", name);
    make(head, "small", "", "producer");
    make(head, "code", "", `acks=${(this.run.settings.values[name] || {}).acks}`);
    const bar = make(root, "div", "bar"), parts = KINDS.map(kind => make(bar, "i", kind)), legend = make(root, "p", "key");
    const counters = TEXTS.map((text, i) => {
      const cause = KINDS[i] === "lost" ? causeOf(this.run, "lost", [name]) : undefined;
      const item = make(legend, "span", KINDS[i]), label = cause ? linkToCause(make(item, "button", "figure"), this.run, cause) : item, value = make(label, "b");
      label.append(" " + text);
      return { item, value };
    });
    return { name, parts, counters };
  }

  /** @param {number} t */
  show(t) {
    for (const { name, parts, counters } of this.rows) {
      const counts = recordCounts(this.run, name, t), safe = counts.acked - counts.unreplicated - counts.lost;
      const edges = [0, safe, safe + counts.unreplicated, counts.acked, counts.acked + counts.waiting].map(v => 100 * v / counts.total);
      parts.forEach((part, i) => setSpan(part, edges[i], edges[i + 1]));
      [counts.acked, counts.unreplicated, counts.lost, counts.waiting].forEach((v, i) => {
        setText(counters[i].value, formatCount(v));
        counters[i].item.classList.toggle("none", !v);
      });
    }
  }
}
