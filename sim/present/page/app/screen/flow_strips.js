// The lag and the latency on the first screen. They are low versions of charts/flow_charts.js.
import { MAX, MEDIAN, latencyDots, latencyLines, startUpEnd, waitingAreas } from "../charts/flow_charts.js";
import { make, setText } from "../common/dom.js";
import { ageAt, ageMeaning, ageUntil, bandLabel, bandsOf, highestAge, needsAge } from "../model/age.js";
import { NEVER, clientCount, colourOf, counterparts, flowViews } from "../model/flow.js";
import { lagMeaning, mostWaiting, needsDots, waitingLine, waitsInProducer } from "../model/flow.js";
import { maxOf } from "../model/state.js";
import { formatCount, formatLatency } from "../model/text.js";
import { Strip, addKey } from "./strip.js";

const MAX_CLIENTS = 3;
/** The height in pixels of the bar that marks records which never arrive. */
const MARK_HEIGHT = 6;
/** In seconds. The axis reaches at least MIN_TOP, so that a normal latency looks low. */
const MIN_LATENCY = 1e-4;
const MIN_TOP = 0.1;
/** The column of a latency interval with the slowest of the records that arrived. */
const SLOWEST_ARRIVED = 6;

/**
 * Removes what is not known at a time: later samples, and the outcomes of records that are still in flight.
 * @param {FlowClient} client @param {number} until @returns {FlowClient}
 */
function knownUntil(client, until) {
  if (until === Infinity) return client;
  return {
    ...client,
    marks: [],
    age: ageUntil(client, until),
    latency: client.latency.filter(interval => interval[MAX] !== NEVER && interval[1] + interval[MAX] <= until),
    waiting: client.waiting.filter(([t]) => t <= until).map(([t, inProducer, inLog, skipped, failed, lost]) =>
      [t, inProducer, client.kind === "group" ? inLog + lost : inLog, skipped, failed, 0]),
  };
}

/**
 * Removes the last latencies if some of their records are still in transit at the end. The others would look like a
 * recovery.
 * @param {FlowClient} client @returns {FlowClient}
 */
function withoutUnfinished(client) {
  const since = client.in_transit_from_s ?? Infinity;
  return { ...client, latency: client.latency.filter(([from]) => from < since) };
}

/**
 * The latency of the slowest record that was sent at about time t.
 * @param {FlowClient} client @param {number} t
 */
function latencyAt(client, t) {
  const interval = client.latency.find(([from, to]) => from <= t && t < to);
  if (!interval) return "";
  if (interval[MAX] !== NEVER) return formatLatency(interval[MAX]);
  return client.kind === "group" ? "not all arrive" : "not all succeed";
}

/**
 * The title and the meaning of the strip of some groups. Only a single group has an area beside its lag.
 * @param {FlowClient[]} groups
 */
const groupHeading = groups => groups.length === 1 && waitsInProducer(groups[0])
  ? ["Records", "lag, or in the producer"] : ["Lag", lagMeaning(groups)];

export class FlowStrips {
  /**
   * @param {HTMLElement} root @param {HTMLElement} legend @param {Run} run @param {Run[]} runs They share the scales.
   * @param {number} until The strips hide everything after this time.
   */
  constructor(root, legend, run, runs, until) {
    root.textContent = "";
    legend.textContent = "";
    this.root = root;
    this.run = run;
    this.until = until;
    const worst = (flowViews(run)[0]?.sets[0] ?? []).slice(0, MAX_CLIENTS);
    this.clients = worst.sort((a, b) => a.name.localeCompare(b.name))
      .map(client => knownUntil(withoutUnfinished(client), until));
    this.compared = worst.length && until === Infinity ? runs.flatMap(r => counterparts(r, worst)) : this.clients;
    /** @type {Map<string, string>} The style of each label in the legend. */
    this.keys = new Map();
    /** @type {HTMLElement[]} */
    this.latencies = [];
    if (!worst.length) return;
    this.showsAge = needsAge(this.compared) && worst.some(client => client.age);
    if (this.showsAge) this.drawAge();
    else if (worst.some(client => client.latency.length || client.marks.length)) this.drawLatency();
    if (worst.some(client => client.waiting.length)) this.drawLag();
    if (run.faults.some(fault => fault.start <= until)) this.keys.set("fault", "area in-fault");
    for (const [label, style] of this.keys) addKey(legend, style, label);
    if (this.clients.some(client => client.marks.some(mark => mark.kind === "redelivered")))
      make(legend, "span", "", "(first deliveries only)");
    const count = clientCount(run, worst[0].kind);
    if (count > worst.length) make(legend, "span", "", `${worst.length} of ${count} ${worst[0].kind}s`);
  }

  get showsGroups() { return this.clients[0].kind === "group"; }

  /** @param {FlowClient} client */
  colourOf(client) { return this.clients.length > 1 ? colourOf(this.run, client) : "only-client"; }

  /** @param {string} title @param {string} meaning @param {string} top */
  addStrip(title, meaning, top) {
    const strip = new Strip(this.root, this.run, { title, meaning, top, until: this.until });
    strip.drawBackground(startUpEnd(this.clients));
    return strip;
  }

  drawLag() {
    const { clients } = this, hasAreas = clients.length === 1;
    const most = maxOf([5, ...this.compared.map(client => mostWaiting(client, hasAreas))]);
    const y = d3.scaleLinear().domain([0, most]).nice();
    const [title, meaning] = this.showsGroups ? groupHeading(clients) : ["Records", "sent, but not acknowledged"];
    const strip = this.addStrip(title, meaning, formatCount(y.domain()[1]));
    if (hasAreas) this.drawPlaces(strip, y);
    else this.drawLines(strip, y);
  }

  /** @param {Strip} strip @param {Scale} y */
  drawLines(strip, y) {
    for (const client of this.clients) {
      const style = "curve " + this.colourOf(client);
      strip.draw(style, [waitingLine(client)], y);
      strip.addFigure(style, client.name);
    }
  }

  /**
   * Draws where the records of the only client wait.
   * @param {Strip} strip @param {Scale} y
   */
  drawPlaces(strip, y) {
    const [client] = this.clients;
    make(strip.figures, "p", "", `${client.kind} ${client.name}`);
    for (const { style, label, polygon } of waitingAreas(client, y)) {
      strip.draw(style, [polygon], y);
      this.keys.set(label, style);
    }
  }

  drawAge() {
    const y = d3.scaleLinear().domain([0, maxOf([1, ...this.compared.map(client => highestAge(client))])]).nice();
    const strip = this.addStrip("Latency", ageMeaning(this.clients), formatLatency(y.domain()[1]));
    for (const client of this.clients) this.drawBands(strip, client, this.clients.length > 1 ? MARK_HEIGHT : strip.height);
    for (const client of this.clients) {
      const style = `curve ${this.clients.length > 1 ? colourOf(this.run, client) : "age"}`;
      strip.draw(style, [client.age ?? []], y);
      this.latencies.push(strip.addFigure(style, client.name));
    }
  }

  /** @param {Strip} strip @param {FlowClient} client @param {number} height */
  drawBands(strip, client, height) {
    for (const mark of bandsOf(client)) {
      const style = `area band is-${mark.kind}`;
      for (const [from, to] of mark.times) strip.shade(style, from, to, mark.kind === "blocked" ? MARK_HEIGHT : height);
      this.keys.set(bandLabel(mark), style);
    }
  }

  drawLatency() {
    const values = this.compared.flatMap(client => client.latency.map(interval => interval[SLOWEST_ARRIVED]))
      .filter(v => v > 0);
    const high = maxOf([MIN_TOP, ...values]);
    const low = Math.max(MIN_LATENCY, values.reduce((a, b) => Math.min(a, b), high / 10)) / 2;
    const y = d3.scaleLog().domain([low, high]);
    const path = this.showsGroups ? "end-to-end" : "produce";
    const statistic = !this.run.flow && this.showsGroups ? "p99" : "max";
    const meaning = `${path} by ${this.run.flow ? "send" : "arrival"} time, ${statistic}`;
    const strip = this.addStrip("Latency", meaning, values.length ? `log scale, ${formatLatency(high)}` : "");
    const asDots = needsDots(this.compared), withMedian = asDots && this.clients.length === 1;
    for (const client of this.clients) {
      const arrived = { ...client, latency: client.latency.filter(interval => interval[SLOWEST_ARRIVED] !== NEVER) };
      const style = withMedian ? "dots slowest" : `${asDots ? "dots" : "curve"} ${this.colourOf(client)}`;
      strip.draw(style, (asDots ? latencyDots : latencyLines)(arrived, SLOWEST_ARRIVED), y);
      this.latencies.push(strip.addFigure(style, client.name));
      if (withMedian) {
        const latency = client.latency.filter(interval => interval[MEDIAN] !== NEVER);
        strip.draw("dots median", latencyDots({ ...client, latency }, MEDIAN), y);
        this.keys.set("median", "dots median");
      }
      this.drawBands(strip, client, MARK_HEIGHT);
    }
  }

  /** @param {number} t */
  show(t) {
    this.latencies.forEach((node, i) => {
      const age = this.showsAge ? ageAt(this.clients[i], t) : null;
      setText(node, !this.showsAge ? latencyAt(this.clients[i], t) : age ? formatLatency(age) : "");
    });
  }
}
