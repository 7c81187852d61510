// What producers handed over, and what they were told of it.
import { asks } from "../common/cause_links.js";
import { make, put } from "../common/dom.js";
import { causeOf, tally } from "../model/state.js";
import { count, many } from "../model/text.js";

const KINDS = ["kept", "risk", "lost", "waiting"], TEXTS = ["acknowledged", "on 1 broker only", "lost", "unacknowledged"];
const MOST = 4;

export class Promises {
  /** @param {HTMLElement} root @param {Run} run */
  constructor(root, run) {
    this.run = run;
    const names = Object.keys(run.producers);
    // Of many those with most to tell: losses, then the longest wait.
    const telling = names.slice().sort((a, b) => run.producers[b].counts.lost - run.producers[a].counts.lost || run.producers[b].longest - run.producers[a].longest).slice(0, MOST);
    this.rows = names.filter(n => telling.includes(n)).map(name => this.row(make(root, "section", "promise"), name));
    if (names.length > MOST) make(root, "p", "rest", `Not shown: ${many(names.length - MOST, "less affected producer")}.`);
  }

  /** @param {HTMLElement} root @param {string} name */
  row(root, name) {
    const head = make(root, "h3");
    make(head, "span", "", name);
    make(head, "small", "", "producer");
    make(head, "code", "", `acks=${(this.run.settings.values[name] || {}).acks}`);
    const bar = make(root, "div", "bar"), parts = KINDS.map(kind => make(bar, "i", kind)), key = make(root, "p", "key");
    const figures = TEXTS.map((text, i) => {
      const cause = KINDS[i] === "lost" ? causeOf(this.run, "lost", [name]) : undefined;
      const item = make(key, "span", KINDS[i]), told = cause ? asks(make(item, "button", "figure"), this.run, cause) : item, value = make(told, "b");
      told.append(" " + text);
      return { item, value };
    });
    return { name, parts, figures };
  }

  /** @param {number} t */
  show(t) {
    for (const { name, parts, figures } of this.rows) {
      const now = tally(this.run, name, t), kept = now.told - now.risk - now.lost;
      const edges = [0, kept, kept + now.risk, now.told, now.told + now.waiting].map(v => 100 * v / now.total);
      parts.forEach((part, i) => {
        part.style.left = edges[i] + "%";
        part.style.width = Math.max(0, edges[i + 1] - edges[i]) + "%";
        part.hidden = !(edges[i + 1] > edges[i]);
      });
      [now.told, now.risk, now.lost, now.waiting].forEach((v, i) => {
        put(figures[i].value, count(v));
        figures[i].item.classList.toggle("none", !v);
      });
    }
  }
}
