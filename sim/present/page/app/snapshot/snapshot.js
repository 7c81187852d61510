// Shows one run at one point in time: producers, machines, replicas and consumers. The elements are created once and
// then updated.
import { linkToCause } from "../common/cause_links.js";
import { make, setSpan, setText, svg, fontScale } from "../common/dom.js";
import { soleHolder, valueAt, believedLeader, causeOf, replicationOf, unstableRecords, ownerState, machineState, maxOf, isOffline, ownerOf, consumerProgress, consumes, offsetRange, stepAt, topicOf, leadership, highWatermark } from "../model/state.js";
import { caption, brokerColour, formatCount, describeLeader, pluralize, formatDuration, misplacedLabel, keepUnitsAttached } from "../model/text.js";
import { findingAt, findingText } from "../panels/findings.js";
import { MachinesView } from "./machines.js";
import { ProducersView } from "./producers.js";

/** @typedef {ReturnType<SnapshotView["addPartition"]>} PartitionView */

export class SnapshotView {
  /** @param {HTMLElement} root @param {Run} run @param {string[]} names partitions to show */
  constructor(root, run, names) {
    this.run = run;
    this.now = make(root, "p", "now");
    const paragraph = make(root, "p", "caption");
    this.when = make(paragraph, "b", "when");
    this.caption = make(paragraph, "span");
    this.finding = make(root, "p", "finding");
    this.finding.hidden = !run.story.some(event => !event.lesser && event.findings);
    this.producers = new ProducersView(make(root, "div", "promises"), run);
    this.machines = new MachinesView(make(root, "section", "machines"), run);
    const logs = make(root, "section", "logs" + (names.length > 2 ? " many" : ""));
    this.logs = names.map(name => this.addPartition(make(logs, "article", "partition"), name));
    this.width = 400;
    /** @type {Record<string, number[]>} */
    this.scales = {};
  }

  /**
   * Sets the visible time range, which determines the visible range of offsets.
   * @param {number[]} range @param {Run[]} runs
   */
  setRange(range, runs) {
    if (this.logs.length && this.logs[0].rows.length) this.width = Math.max(100, this.logs[0].rows[0].track.clientWidth);
    this.scales = Object.fromEntries(this.logs.map(log => [log.name, offsetRange(runs, log.name, range)]));
  }

  /**
   * Creates the view of a partition: a bar for each replica, the high watermark, and a row for each consumer group.
   * @param {HTMLElement} root @param {string} name
   */
  addPartition(root, name) {
    const partition = this.run.partitions[name], head = make(root, "h3");
    make(head, "span", "", name);
    const leaderText = make(head, "small");
    make(head, "code", "setting", `min.insync.replicas=${this.run.settings.min_isr[topicOf(name)] || 1}`);
    const plot = make(root, "div", "plot");
    const rows = partition.replicas.map(broker => {
      const row = make(plot, "div", "replica"), label = make(row, "span", "who");
      make(label, "span", "badge " + brokerColour(broker), String(broker));
      const nominalText = make(label, "span", "unseen"), role = make(label, "span", "role");
      const track = make(row, "div", "track " + brokerColour(broker));
      const [truncated, safe, more, risk, compactedPart] = ["ghost", "safe", "more", "risk", "thin"].map(kind => make(track, "i", kind));
      const end = make(track, "span", "end"), loss = this.run.lost.find(l => l.partition === name && l.broker === broker);
      if (loss) for (const node of [truncated, risk]) linkToCause(node, this.run, causeOf(this.run, "lost", [loss.who]));
      return { broker, row, nominalText, role, track, truncated, safe, more, risk, compactedPart, end, clients: make(row, "span", "clients") };
    });
    const arcs = this.addArcs(plot, rows.length);
    const mark = make(make(plot, "div", "over"), "i", "mark"), level = make(mark, "span");
    const misplacedMarks = this.run.strays.filter(misplaced => misplaced.partition === name).slice(0, 5).map(misplaced => {
      const node = make(/** @type {HTMLElement} */ (mark.parentNode), "i", "stray", misplaced.kind === "stored twice" ? "⧉" : "⇄");
      node.title = `${pluralize(misplaced.records, "record")} ${misplacedLabel(misplaced)}`;
      linkToCause(node, this.run, causeOf(this.run, misplacedLabel(misplaced), [misplaced.who]));
      return { misplaced, node };
    });
    const transactionRow = this.run.held && this.run.held[name] ? this.addTransactionRow(make(plot, "div", "reader open")) : null;
    const consumerRows = Object.keys(this.run.groups).filter(g => consumes(this.run.groups[g], name)).map(group => {
      const row = make(plot, "div", "reader"), label = make(row, "span", "who"), track = make(row, "div", "track");
      return { group, label, behind: make(track, "i", "behind"), marker: make(track, "i", "place"), text: make(track, "span", "end") };
    });
    return { name, partition, leaderText, rows, arcs, mark, level, misplacedMarks, transactionRow, consumerRows };
  }

  /** @param {HTMLElement} row */
  addTransactionRow(row) {
    make(row, "span", "who", "transactions");
    const track = make(row, "div", "track");
    return { span: make(track, "i", "held"), text: make(track, "span", "end") };
  }

  /**
   * Creates the arrows that show from which broker each follower fetches.
   * @param {HTMLElement} plot @param {number} rows
   */
  addArcs(plot, rows) {
    const chart = svg(plot, "svg", { class: "arcs", "aria-hidden": "true", viewBox: `0 0 20 ${28 * rows}` });
    chart.style.height = 1.75 * rows + "rem";
    return Array.from({ length: rows }, () => svg(chart, "path"));
  }

  /** @param {PartitionView} log @param {number} t */
  showArcs({ name, partition, rows, arcs }, t) {
    const y = (/** @type {number} */ i) => 28 * i + 14;
    rows.forEach(({ broker }, i) => {
      const replication = replicationOf(this.run, name, broker, t), from = replication ? partition.replicas.indexOf(replication.from) : -1;
      const bend = Math.max(1, 19 - 8 * Math.abs(from - i)), shift = from < i ? -3 : 3;
      const d = from < 0 ? "" : `M19,${y(from) - shift}C${bend},${y(from) - shift} ${bend},${y(i) + shift} 16,${y(i) + shift}`;
      if (arcs[i].getAttribute("d") !== d) arcs[i].setAttribute("d", d);
      arcs[i].setAttribute("class", replication && replication.active ? "flows" : "stands");
    });
  }

  /**
   * Lists the clients whose metadata has this broker as the leader, even if that metadata is stale.
   * @param {string} name @param {number} broker @param {number} t
   */
  clientsOf(name, broker, t) {
    const { run } = this, usesBroker = (/** @type {string} */ client) => believedLeader(run, name, client, t) === broker;
    const producers = Object.keys(run.producers).filter(w => (run.partitions[name].beliefs[w] || []).length && usesBroker(w));
    const members = Object.keys(run.groups).map(g => ownerOf(run.groups[g], name, t)).filter(w => w && usesBroker(w));
    const maxNames = producers.length + members.length > 2 ? 1 : 2;
    const abbreviate = (/** @type {string} */ sign, /** @type {any[]} */ names, /** @type {string} */ noun) =>
      names.length > maxNames ? [`${sign} ${names.length} ${noun}`] : names.map(n => `${sign} ${n}`);
    return [...abbreviate("✎", producers, "producers"), ...abbreviate("◉", members, "consumers")].join("  ");
  }

  /**
   * Shows the state at time t.
   * @param {number} t
   */
  show(t) {
    const event = this.run.story.filter(l => !l.lesser && l.t <= t + 1e-6).pop();
    setText(this.now, event ? `${keepUnitsAttached(event.text)}${t - event.t > 0.05 ? `, ${formatDuration(t - event.t)} ago` : ""}` : "no events yet");
    setText(this.when, keepUnitsAttached(`At ${formatDuration(t)}: `));
    setText(this.caption, caption(this.run, t).replace(/-(?=\d)/g, "\u2011"));  // prevents a line break in orders-0
    const finding = findingAt(this.run, t);
    setText(this.finding, this.finding.title = finding ? findingText(finding) : "");
    this.producers.show(t);
    this.machines.show(t);
    for (const log of this.logs) this.showLog(log, t);
  }

  /** @param {PartitionView} log @param {number} t */
  showLog(log, t) {
    const { run } = this, { name, partition, leaderText, mark, level, misplacedMarks, rows } = log, status = leadership(run, name, t);
    const [low, high] = this.scales[name];
    const x = (/** @type {number} */ v) => Math.max(0, Math.min(100, 100 * (v - low) / (high - low)));
    setText(leaderText, describeLeader(run, name, t));
    leaderText.className = status.kind === "normal" && !status.underMinIsr ? (status.notReplicating.length ? "uneasy" : "") : status.kind === "not created" ? "" : "wrong";
    this.showArcs(log, t);
    const soleLeader = soleHolder(run, name, t) === status.elected ? status.elected : -1;  // then every other replica misses acknowledged records
    for (const row of rows) this.showReplica(log, row, { t, x, status, soleLeader, range: high - low });
    const visible = highWatermark(partition, t);
    mark.style.left = x(visible) + "%";
    setText(level, `high watermark ${formatCount(visible)}`);
    mark.classList.toggle("left", !this.fits(level.textContent || "", x(visible)));
    for (const { misplaced, node } of misplacedMarks) {
      node.style.left = x(misplaced.from) + "%";
      node.style.top = 1.35 + 1.75 * Math.max(0, partition.replicas.indexOf(status.elected)) + "rem";  // the mark is on the leader's row
      node.hidden = t < misplaced.t;
    }
    if (log.transactionRow) this.showUnstable(name, log.transactionRow, t, x);
    for (const row of log.consumerRows) this.showConsumer(name, row, t, x);
  }

  /** @param {string} name @param {{span: HTMLElement, text: HTMLElement}} nodes @param {number} t @param {(v: number) => number} x */
  showUnstable(name, { span: node, text }, t, x) {
    const unstable = unstableRecords(this.run, name, t), end = x(highWatermark(this.run.partitions[name], t));
    setSpan(node, unstable ? x(unstable.from) : 0, unstable ? end : 0);
    const shortText = unstable ? `${formatCount(unstable.records)} not stable${unstable.producer ? ` (${unstable.producer})` : ""}` : "no long transaction", fullText = unstable ? `${shortText}, last stable offset ${formatCount(unstable.from)}` : shortText;
    setText(text, this.fits(fullText, end) ? fullText : shortText);
    this.placeLabel(text, end, unstable ? x(unstable.from) : end);
  }

  /**
   * @param {PartitionView} log @param {PartitionView["rows"][0]} row
   * @param {{t: number, x: (v: number) => number, status: ReturnType<typeof leadership>, soleLeader: number, range: number}} context
   */
  showReplica({ name, partition }, row, { t, x, status, soleLeader, range }) {
    const { run } = this, { broker, truncated, safe: safeBar, more: restBar, risk: riskBar, end } = row, leader = status.elected, node = "broker " + broker;
    setText(row.clients, this.clientsOf(name, broker, t));
    const state = machineState(run, node, t), failed = isOffline(partition, broker, t), logEnd = this.logEnd(partition, broker, leader, t), ackedEnd = Math.min(logEnd, valueAt(partition.acknowledged[broker], t));
    const divergence = this.divergenceOffset(partition, broker, t), actsAsLeader = believedLeader(run, name, node, t) === broker && !failed;
    const replicatedEnd = broker === leader && partition.replicas.length > 1 ? maxOf(partition.replicas.filter(o => o !== broker).map(o => valueAt(partition.end[o], t))) : logEnd;
    const safe = Math.min(logEnd, divergence === null ? replicatedEnd : divergence), riskEnd = Math.max(safe, ackedEnd);
    const start = stepAt(partition.starts, t);
    setSpan(safeBar, start ? x(start[1]) : 0, x(safe));
    setSpan(riskBar, x(safe), x(riskEnd));
    const compacted = partition.compacted && stepAt(partition.compacted[broker], t);
    setSpan(row.compactedPart, start ? x(start[1]) : 0, compacted ? x(Math.min(compacted[1], logEnd)) : 0);
    if (compacted) row.compactedPart.title = `Compaction has removed ${pluralize(compacted[2], "record")}`;
    setSpan(restBar, x(riskEnd), x(logEnd));
    riskBar.classList.toggle("doomed", divergence !== null);
    const truncation = partition.cuts.filter(c => c.broker === broker && c.t <= t).pop();
    if (truncation) setSpan(truncated, x(Math.max(truncation.from, logEnd)), x(truncation.to)); else setSpan(truncated, 0, 0);
    const unsafeCount = logEnd - safe, edge = x(Math.max(logEnd, truncation ? truncation.to : 0));
    const tail = unsafeCount > range / 200 ? (divergence !== null ? `, ${formatCount(unsafeCount)} to be truncated` : ackedEnd > safe ? `, ${formatCount(ackedEnd - safe)} not replicated` : "")
      : truncation && x(truncation.to) - x(Math.max(truncation.from, logEnd)) > 1 ? `, ${formatCount(truncation.to - truncation.from)} ${truncation.lost ? "lost" : "truncated"}` : "";
    setText(end, formatCount(logEnd) + (this.fits(formatCount(logEnd) + tail, edge) ? tail : ""));
    this.placeLabel(end, edge);
    end.classList.toggle("pill", x(logEnd) - x(safe) > 2);
    const inSync = status.isr.includes(broker), stalled = status.notReplicating.includes(broker) && broker !== leader;
    const nominal = (broker === leader && (state.dead || failed)) || (broker !== leader && inSync && (!state.working || failed || stalled || soleLeader >= 0));
    const role = broker === leader ? "leader" : failed ? "disk failed" : actsAsLeader && !state.dead ? "stale leader" : inSync ? "in sync" : status.kind === "not created" || status.kind === "deleted" ? ""
      : status.replicas.includes(broker) ? "out of sync" : "no replica";
    setText(row.nominalText, nominal ? "nominally " : "");  // screen readers skip quotation marks and underlines
    setText(row.role, nominal ? `“${role}”` : role);
    row.row.classList.toggle("lead", broker === leader);
    row.row.classList.toggle("down", state.dead || failed);
    row.row.classList.toggle("wrong", nominal || (actsAsLeader && broker !== leader && !state.dead));
  }

  /** @param {string} name @param {PartitionView["consumerRows"][0]} row @param {number} t @param {(v: number) => number} x */
  showConsumer(name, row, t, x) {
    const { run } = this, member = ownerOf(run.groups[row.group], name, t), progress = consumerProgress(run, row.group, name, t);
    const dead = !!ownerState(run, run.groups[row.group], name, t), offset = progress.position === null ? progress.commit || 0 : progress.position;
    setText(row.label, member ? (dead ? "✕ " : "") + member : row.group);
    row.label.classList.toggle("dead", dead);
    setSpan(row.behind, x(offset), x(progress.visible));
    row.marker.style.left = x(offset) + "%";
    const uncommittedText = this.width < 400 || progress.position === null || run.groups[row.group].share ? "" : progress.commit === null ? ", no committed offset"
      : progress.position - progress.commit > run.partitions[name].most / 500 ? `, ${formatCount(progress.position - progress.commit)} not committed` : "";
    setText(row.text, member || offset || run.groups[row.group].share && progress.position !== null ? (progress.behind > 0 ? `${formatCount(progress.behind)} behind` : dead ? "not consuming" : "caught up") + uncommittedText : "not assigned yet");
    this.placeLabel(row.text, x(progress.visible), x(offset));
  }

  /**
   * The log end offset of a replica. Each curve is downsampled separately, so a follower can seem to be slightly ahead
   * of its leader. The result is then the leader's offset.
   * @param {Partition} partition @param {number} broker @param {number} leader @param {number} t
   */
  logEnd(partition, broker, leader, t) {
    const end = valueAt(partition.end[broker], t), leaderEnd = valueAt(partition.end[leader], t);
    return broker !== leader && end > leaderEnd && end - leaderEnd < partition.most / 1500 ? leaderEnd : end;
  }

  /**
   * The offset at which a replica's log diverges from the elected leader's and will be truncated, or null.
   * @param {Partition} partition @param {number} broker @param {number} t
   */
  divergenceOffset(partition, broker, t) {
    const truncation = partition.cuts.find(c => c.broker === broker && c.t > t && !c.lost), registration = truncation && stepAt(partition.registration, truncation.t);
    if (!truncation || !registration) return null;
    const elected = partition.registration.filter(r => r[2] === registration[2])[0][0];
    return elected > 0 && elected <= t && valueAt(partition.end[broker], t) > truncation.from ? truncation.from : null;
  }

  /**
   * Whether a text fits to the right of position x, which is a percentage.
   * @param {string} text @param {number} x
   */
  fits(text, x) { return (text.length * 6.8 + 12) * fontScale() < this.width * (1 - x / 100); }

  /**
   * Places a label after the end of its bar, or to the left of the end if it does not fit there.
   * @param {HTMLElement} node @param {number} x @param {number} [start] The start of the bar. The label goes before it if it fits.
   */
  placeLabel(node, x, start = x) {
    const inside = x > 50 && !this.fits(node.textContent || "", x);
    node.style.left = inside ? "auto" : x + "%";
    node.style.right = inside ? 100 - (start > 45 ? start : x) + "%" : "auto";
    node.classList.toggle("inside", inside);
  }
}
