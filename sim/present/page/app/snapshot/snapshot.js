// One run at one instant: promises, machines in truth and belief, logs, readers. Built once, then only moved.
import { asks } from "../common/cause_links.js";
import { make, put, svg, unit } from "../common/dom.js";
import { alone, at, believes, causeOf, copies, held, ownerState, machine, most, offline, owner, reader, reads, scope, since, topicOf, truth, watermark } from "../model/state.js";
import { caption, colour, count, leading, many, seconds, strayLabel, tight } from "../model/text.js";
import { findingAt, findingText } from "../panels/findings.js";
import { Machines } from "./machines.js";
import { Promises } from "./producers.js";

/**
 * A bar's place in per cent.
 * @param {HTMLElement} node @param {number} from @param {number} to
 */
export function span(node, from, to) {
  node.style.left = from + "%";
  node.style.width = Math.max(0, to - from) + "%";
  node.hidden = !(to > from);  // or its border stays
}

/** @typedef {ReturnType<Stage["log"]>} Log */

export class Stage {
  /** @param {HTMLElement} root @param {Run} run @param {string[]} names partitions to show */
  constructor(root, run, names) {
    this.run = run;
    this.now = make(root, "p", "now");
    const words = make(root, "p", "caption");
    this.when = make(words, "b", "when");
    this.caption = make(words, "span");
    this.finding = make(root, "p", "finding");
    this.finding.hidden = !run.story.some(line => !line.lesser && line.findings);
    this.promises = new Promises(make(root, "div", "promises"), run);
    this.machines = new Machines(make(root, "section", "machines"), run);
    const logs = make(root, "section", "logs" + (names.length > 2 ? " many" : ""));
    this.logs = names.map(name => this.log(make(logs, "article", "partition"), name));
    this.width = 400;
    /** @type {Record<string, number[]>} */
    this.scales = {};
  }

  /**
   * The span of time in view decides which offsets are in view.
   * @param {number[]} range @param {Run[]} runs
   */
  view(range, runs) {
    if (this.logs.length && this.logs[0].rows.length) this.width = Math.max(100, this.logs[0].rows[0].track.clientWidth);
    this.scales = Object.fromEntries(this.logs.map(log => [log.name, scope(runs, log.name, range)]));
  }

  /**
   * A partition: one bar per replica on one scale of offsets, the high watermark through all of them, readers below.
   * @param {HTMLElement} root @param {string} name
   */
  log(root, name) {
    const p = this.run.partitions[name], head = make(root, "h3");
    make(head, "span", "", name);
    const leads = make(head, "small");
    make(head, "code", "setting", `min.insync.replicas=${this.run.settings.min_isr[topicOf(name)] || 1}`);
    const plot = make(root, "div", "plot");
    const rows = p.replicas.map(b => {
      const row = make(plot, "div", "replica"), who = make(row, "span", "who");
      make(who, "span", "badge " + colour(b), String(b));
      const quoted = make(who, "span", "unseen"), role = make(who, "span", "role");
      const track = make(row, "div", "track " + colour(b));
      const [ghost, safe, more, risk, thin] = ["ghost", "safe", "more", "risk", "thin"].map(kind => make(track, "i", kind));
      const end = make(track, "span", "end"), piece = this.run.lost.find(l => l.partition === name && l.broker === b);
      if (piece) for (const node of [ghost, risk]) asks(node, this.run, causeOf(this.run, "lost", [piece.who]));
      return { b, row, quoted, role, track, ghost, safe, more, risk, thin, end, clients: make(row, "span", "clients") };
    });
    const arcs = this.arcs(plot, rows.length);
    const mark = make(make(plot, "div", "over"), "i", "mark"), level = make(mark, "span");
    const strays = this.run.strays.filter(s => s.partition === name).slice(0, 5).map(s => {
      const node = make(/** @type {HTMLElement} */ (mark.parentNode), "i", "stray", s.kind === "stored twice" ? "⧉" : "⇄");
      node.title = `${many(s.records, "record")} ${strayLabel(s)}`;
      asks(node, this.run, causeOf(this.run, strayLabel(s), [s.who]));
      return { s, node };
    });
    const waits = this.run.held && this.run.held[name] ? this.transactions(make(plot, "div", "reader open")) : null;
    const readers = Object.keys(this.run.groups).filter(g => reads(this.run.groups[g], name)).map(group => {
      const row = make(plot, "div", "reader"), who = make(row, "span", "who"), track = make(row, "div", "track");
      return { group, who, behind: make(track, "i", "behind"), place: make(track, "i", "place"), text: make(track, "span", "end") };
    });
    return { name, p, leads, rows, arcs, mark, level, strays, waits, readers };
  }

  /** @param {HTMLElement} row */
  transactions(row) {
    make(row, "span", "who", "transactions");
    const track = make(row, "div", "track");
    return { span: make(track, "i", "held"), text: make(track, "span", "end") };
  }

  /**
   * Arrows beside the rows: which broker copies from which.
   * @param {HTMLElement} plot @param {number} rows
   */
  arcs(plot, rows) {
    const picture = svg(plot, "svg", { class: "arcs", "aria-hidden": "true", viewBox: `0 0 20 ${28 * rows}` });
    picture.style.height = 1.75 * rows + "rem";
    return Array.from({ length: rows }, () => svg(picture, "path"));
  }

  /** @param {Log} log @param {number} t */
  showArcs({ name, p, rows, arcs }, t) {
    const y = (/** @type {number} */ i) => 28 * i + 14;
    rows.forEach(({ b }, i) => {
      const copy = copies(this.run, name, b, t), from = copy ? p.replicas.indexOf(copy.from) : -1;
      const bend = Math.max(1, 19 - 8 * Math.abs(from - i)), shift = from < i ? -3 : 3;
      const d = from < 0 ? "" : `M19,${y(from) - shift}C${bend},${y(from) - shift} ${bend},${y(i) + shift} 16,${y(i) + shift}`;
      if (arcs[i].getAttribute("d") !== d) arcs[i].setAttribute("d", d);
      arcs[i].setAttribute("class", copy && copy.flows ? "flows" : "stands");
    });
  }

  /**
   * The clients that turn to this broker, rightly or not.
   * @param {string} name @param {number} b @param {number} t
   */
  clientsOf(name, b, t) {
    const { run } = this, to = (/** @type {string} */ who) => believes(run, name, who, t) === b;
    const writers = Object.keys(run.producers).filter(w => (run.partitions[name].beliefs[w] || []).length && to(w));
    const members = Object.keys(run.groups).map(g => owner(run.groups[g], name, t)).filter(w => w && to(w));
    const most_ = writers.length + members.length > 2 ? 1 : 2;
    const short = (/** @type {string} */ sign, /** @type {any[]} */ names, /** @type {string} */ what) =>
      names.length > most_ ? [`${sign} ${names.length} ${what}`] : names.map(n => `${sign} ${n}`);
    return [...short("✎", writers, "producers"), ...short("◉", members, "consumers")].join("  ");
  }

  /**
   * Shows the instant t.
   * @param {number} t
   */
  show(t) {
    const line = this.run.story.filter(l => !l.lesser && l.t <= t + 1e-6).pop();
    put(this.now, line ? `${tight(line.text)}${t - line.t > 0.05 ? `, ${seconds(t - line.t)} ago` : ""}` : "no events yet");
    put(this.when, tight(`At ${seconds(t)}: `));
    put(this.caption, caption(this.run, t).replace(/-(?=\d)/g, "\u2011"));  // orders-0 stays in one piece
    const finding = findingAt(this.run, t);
    put(this.finding, this.finding.title = finding ? findingText(finding) : "");
    this.promises.show(t);
    this.machines.show(t);
    for (const log of this.logs) this.showLog(log, t);
  }

  /** @param {Log} log @param {number} t */
  showLog(log, t) {
    const { run } = this, { name, p, leads, mark, level, strays, rows } = log, now = truth(run, name, t);
    const [low, high] = this.scales[name];
    const x = (/** @type {number} */ v) => Math.max(0, Math.min(100, 100 * (v - low) / (high - low)));
    put(leads, leading(run, name, t));
    leads.className = now.kind === "fine" && !now.underMinIsr ? (now.idle.length ? "uneasy" : "") : now.kind === "unborn" ? "" : "wrong";
    this.showArcs(log, t);
    const only = alone(run, name, t) === now.official ? now.official : 0;  // then every other replica misses acknowledged records
    for (const row of rows) this.showReplica(log, row, { t, x, now, only, range: high - low });
    const visible = watermark(p, t);
    mark.style.left = x(visible) + "%";
    put(level, `high watermark ${count(visible)}`);
    mark.classList.toggle("left", !this.fits(level.textContent || "", x(visible)));
    for (const { s, node } of strays) {
      node.style.left = x(s.from) + "%";
      node.style.top = 1.35 + 1.75 * Math.max(0, p.replicas.indexOf(now.official)) + "rem";  // it stands in the leader's log
      node.hidden = t < s.t;
    }
    if (log.waits) this.showHeld(name, log.waits, t, x);
    for (const one of log.readers) this.showReader(name, one, t, x);
  }

  /** @param {string} name @param {{span: HTMLElement, text: HTMLElement}} nodes @param {number} t @param {(v: number) => number} x */
  showHeld(name, { span: node, text }, t, x) {
    const now = held(this.run, name, t), end = x(watermark(this.run.partitions[name], t));
    span(node, now ? x(now.from) : 0, now ? end : 0);
    const back = now ? `${count(now.records)} not stable${now.who ? ` (${now.who})` : ""}` : "no long transaction", whole = now ? `${back}, last stable offset ${count(now.from)}` : back;
    put(text, this.fits(whole, end) ? whole : back);
    this.place(text, end, now ? x(now.from) : end);
  }

  /**
   * @param {Log} log @param {Log["rows"][0]} row
   * @param {{t: number, x: (v: number) => number, now: ReturnType<typeof truth>, only: number, range: number}} at_
   */
  showReplica({ name, p }, row, { t, x, now, only, range }) {
    const { run } = this, { b, ghost, safe: kept, more: rest, risk: risky, end } = row, leader = now.official, node = "broker " + b;
    put(row.clients, this.clientsOf(name, b, t));
    const state = machine(run, node, t), failed = offline(p, b, t), last = this.logEnd(p, b, leader, t), told = Math.min(last, at(p.acknowledged[b], t));
    const fork = this.fork(p, b, t), thinks = believes(run, name, node, t) === b && !failed;
    const copied = b === leader && p.replicas.length > 1 ? most(p.replicas.filter(o => o !== b).map(o => at(p.end[o], t))) : last;
    const safe = Math.min(last, fork === null ? copied : fork), alarm = Math.max(safe, told);
    const start = since(p.starts, t);
    span(kept, start ? x(start[1]) : 0, x(safe));
    span(risky, x(safe), x(alarm));
    const clean = p.compacted && since(p.compacted[b], t);
    span(row.thin, start ? x(start[1]) : 0, clean ? x(Math.min(clean[1], last)) : 0);
    if (clean) row.thin.title = `Compaction has removed ${many(clean[2], "record")}`;
    span(rest, x(alarm), x(last));
    risky.classList.toggle("doomed", fork !== null);
    const cut = p.cuts.filter(c => c.broker === b && c.t <= t).pop();
    if (cut) span(ghost, x(Math.max(cut.from, last)), x(cut.to)); else span(ghost, 0, 0);
    const spare = last - safe, edge = x(Math.max(last, cut ? cut.to : 0));
    const tail = spare > range / 200 ? (fork !== null ? `, ${count(spare)} to be truncated` : told > safe ? `, ${count(told - safe)} not replicated` : "")
      : cut && x(cut.to) - x(Math.max(cut.from, last)) > 1 ? `, ${count(cut.to - cut.from)} ${cut.lost ? "lost" : "truncated"}` : "";
    put(end, count(last) + (this.fits(count(last) + tail, edge) ? tail : ""));
    this.place(end, edge);
    end.classList.toggle("pill", x(last) - x(safe) > 2);
    const synced = now.isr.includes(b), cutOff = now.idle.includes(b) && b !== leader;
    const called = (b === leader && (state.dead || failed)) || (b !== leader && synced && (!state.well || failed || cutOff || only > 0));
    const role = b === leader ? "leader" : failed ? "disk failed" : thinks && !state.dead ? "stale leader" : synced ? "in sync" : now.kind === "unborn" ? "" : "out of sync";
    put(row.quoted, called ? "nominally " : "");  // readers skip quotes and wavy lines
    put(row.role, called ? `“${role}”` : role);
    row.row.classList.toggle("lead", b === leader);
    row.row.classList.toggle("down", state.dead || failed);
    row.row.classList.toggle("wrong", called || (thinks && b !== leader && !state.dead));
  }

  /** @param {string} name @param {Log["readers"][0]} one @param {number} t @param {(v: number) => number} x */
  showReader(name, one, t, x) {
    const { run } = this, who = owner(run.groups[one.group], name, t), is = reader(run, one.group, name, t);
    const dead = !!ownerState(run, run.groups[one.group], name, t), place = is.place === null ? is.commit || 0 : is.place;
    put(one.who, who ? (dead ? "✕ " : "") + who : one.group);
    one.who.classList.toggle("dead", dead);
    span(one.behind, x(place), x(is.visible));
    one.place.style.left = x(place) + "%";
    const open = this.width < 400 || is.place === null ? "" : is.commit === null ? ", no committed offset"
      : is.place - is.commit > run.partitions[name].most / 500 ? `, ${count(is.place - is.commit)} not committed` : "";
    put(one.text, who || place ? (is.behind > 0 ? `${count(is.behind)} behind` : dead ? "not consuming" : "caught up") + open : "not assigned yet");
    this.place(one.text, x(is.visible), x(place));
  }

  /**
   * Where a log ends. Curves are thinned one by one: a copy that seems to be a little ahead of its leader is not.
   * @param {Partition} p @param {number} b @param {number} leader @param {number} t
   */
  logEnd(p, b, leader, t) {
    const end = at(p.end[b], t), leads = at(p.end[leader], t);
    return b !== leader && end > leads && end - leads < p.most / 1500 ? leads : end;
  }

  /**
   * Where this replica's log parts from the elected leader's, if it will have to be cut there.
   * @param {Partition} p @param {number} b @param {number} t
   */
  fork(p, b, t) {
    const cut = p.cuts.find(c => c.broker === b && c.t > t && !c.lost), then = cut && since(p.registration, cut.t);
    if (!cut || !then) return null;
    const elected = p.registration.filter(r => r[2] === then[2])[0][0];
    return elected > 0 && elected <= t && at(p.end[b], t) > cut.from ? cut.from : null;
  }

  /** @param {string} text @param {number} x */
  fits(text, x) { return (text.length * 6.8 + 12) * unit() < this.width * (1 - x / 100); }

  /**
   * Puts a figure behind the end of its bar, or into the bar where there is no room behind it.
   * @param {HTMLElement} node @param {number} x @param {number} [start] of the bar: better before it than on it
   */
  place(node, x, start = x) {
    const inside = x > 50 && !this.fits(node.textContent || "", x);
    node.style.left = inside ? "auto" : x + "%";
    node.style.right = inside ? 100 - (start > 45 ? start : x) + "%" : "auto";
    node.classList.toggle("inside", inside);
  }
}
