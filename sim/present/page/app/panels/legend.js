// The legend. It puts a number on one example of each kind of element, and lists the meanings in place of the events.
import { make } from "../common/dom.js";

const ENTRIES = [
  [".promise .bar", "A producer's records", "Grey records are acknowledged. Amber records are acknowledged but stored on one broker only. Red records are lost. Dashed records are not acknowledged."],
  [".machine .true", "Actual state", "The true state of the machine. No part of the cluster can see this directly."],
  [".machine .believed", "State as others see it", "The controller fences a broker after broker.session.timeout.ms (9 s by default) without a heartbeat. "
    + "In ZooKeeper mode, ZooKeeper removes its registration after zookeeper.session.timeout.ms without a ping. The group coordinator removes a consumer after its session timeout (45 s by default)."],
  [".machine .control", "Control plane", "The machine's role as a voter or controller, and the controller that it believes to be active. Hatching means that this belief is stale."],
  [".partition h3", "Partition", "One log of a topic. It is replicated to several brokers, and the leader handles all writes."],
  [".track", "Replica", "The bar ends at the log end offset. Amber records are on this broker only. Red records are truncated later. A dashed outline marks truncated or lost records."],
  [".track .thin", "Compacted part", "Up to this offset, compaction has removed records that have a newer record with the same key."],
  [".role", "Leader and in-sync replicas", "acks=all waits for all in-sync replicas (the ISR). Quotation marks mean that the metadata lists this role, but the replica does not fulfil it now."],
  [".mark span", "High watermark", "The leader knows that all in-sync replicas have the log up to this offset. Consumers cannot read beyond it."],
  [".arcs", "Replication", "Followers fetch from the leader. A dotted arrow means that replication has stopped."],
  [".reader .place", "Consumer position", "The triangle is the consumer's position, and the grey bar is its distance to the high watermark. A new owner of the partition starts at the committed offset."],
  [".open .track", "Transactions", "read_committed consumers stop at the last stable offset (LSO), where the oldest open transaction begins. Hatched records are beyond it, whichever producer wrote them."],
  [".clients", "Clients", "✎ marks a producer that writes to this broker. ◉ marks a consumer that fetches from it."],
  [".belief", "Leader in each machine's metadata", "The colour and the number identify a broker. A pale, dashed bar means that the metadata is stale."],
  [".owned", "Partition assignment", "Each partition is assigned to one member of the group. An eager rebalance revokes all partitions. A cooperative rebalance and the consumer protocol revoke only those that move."],
];

/**
 * Adds the legend's text as a tooltip to each element that has none.
 * @param {HTMLElement} root
 */
export function addTooltips(root) {
  for (const [selector, term, meaning] of ENTRIES) for (const node of root.querySelectorAll(selector))
    if (node instanceof HTMLElement && !node.title) node.title = `${term}: ${meaning}`;
}

export class Legend {
  /** @param {HTMLElement} list @param {HTMLElement} numbers */
  constructor(list, numbers) {
    this.list = list;
    this.numbers = numbers;
    this.open = false;
    this.listedEntries = "";
  }

  toggle() {
    this.open = !this.open;
    document.body.classList.toggle("explaining", this.open);
    this.placeNumbers();
    if (this.open) this.list.focus({ preventScroll: true });
  }

  /** Puts each number on a visible example. An example that is marked as wrong is preferred. */
  placeNumbers() {
    if (!this.open && !this.numbers.firstChild) return;
    this.numbers.textContent = "";
    if (!this.open) return;
    /** @type {string[][]} */
    const entries = [];
    for (const [selector, term, meaning] of ENTRIES) {
      const candidates = [...document.querySelectorAll("#runs " + selector)].filter(n => n.getBoundingClientRect().width && (n.textContent || selector !== ".clients"));
      const node = candidates.find(n => n.closest(".wrong")) || candidates[0];
      if (!node) continue;
      entries.push([term, meaning]);
      const box = node.getBoundingClientRect(), badge = make(this.numbers, "b", "", String(entries.length));
      badge.style.left = Math.max(24, box.left + scrollX) + "px";
      badge.style.top = box.top + scrollY + "px";
    }
    if (this.listedEntries !== String(entries)) this.showEntries(entries);  // a rebuild would reset the scroll position
  }

  /** @param {string[][]} entries */
  showEntries(entries) {
    this.listedEntries = String(entries);
    this.list.textContent = "";
    make(this.list, "h2", "", "Legend");
    const list = make(this.list, "dl");
    entries.forEach(([term, meaning], i) => {
      const head = make(list, "dt");
      make(head, "b", "", String(i + 1));
      head.append(term);
      make(list, "dd", "", meaning);
    });
  }
}
