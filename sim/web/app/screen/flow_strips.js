// The lag and the latency on the first screen. Unlike the charts, they can hide all that follows a question.
import { make, setText } from "../common/dom.js";
import { ageAt, ageLines, ageMeaning, ageUntil, bandLabel, bandsOf, hidesMissing } from "../model/age.js";
import { highestAge, needsAge } from "../model/age.js";
import { NEVER, clientCount, colourOf, counterparts, mainClients } from "../model/flow.js";
import { lagMeaning, mostWaiting, needsDots, peakInProducer, peakWaiting } from "../model/flow.js";
import { waitingLine, waitsInProducer } from "../model/flow.js";
import { maxOf } from "../model/state.js";
import { formatCount, formatLatency } from "../model/text.js";
import { Strip, addKey } from "./strip.js";
import { MAX, MEDIAN, latencyDots, latencyLines, waitingAreas } from "./strip_lines.js";

const MAX_CLIENTS = 3;
/** A peak that lies between two samples is called brief, unless it has only this many records. */
const FEW_RECORDS = 20;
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
    waiting: client.waiting.filter(([t]) => t <= until),
  };
}

/** @param {FlowClient} client @returns {FlowClient} */
const arrivedOf = client =>
  ({ ...client, latency: client.latency.filter(interval => interval[SLOWEST_ARRIVED] !== NEVER) });

/** @param {FlowClient} client */
const missingText = client => client.kind === "group" ? "not all arrive" : "not all succeed";

/** @param {FlowClient} client @param {number} t */
function ageText(client, t) {
  const age = ageAt(client, t) ?? 0;
  return hidesMissing(client, t, age) ? missingText(client) : age ? formatLatency(age) : "";
}

/**
 * The latency of the slowest record that was sent at about time t.
 * @param {FlowClient} client @param {number} t
 */
function latencyAt(client, t) {
  const interval = client.latency.find(([from, to]) => from <= t && t < to);
  if (!interval) return "";
  return interval[MAX] === NEVER ? missingText(client) : formatLatency(interval[MAX]);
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
    const worst = mainClients(run).slice(0, MAX_CLIENTS);
    this.clients = worst.sort((a, b) => a.name.localeCompare(b.name))
      .map(client => knownUntil(client, until));
    const knowsAll = worst.length > 0 && until === Infinity;
    /** The same clients before the last change. */
    this.before = knowsAll && run.before ? counterparts(run.before, worst).slice(0, MAX_CLIENTS) : [];
    this.compared = knowsAll ? [...runs.flatMap(other => counterparts(other, worst)), ...this.before] : this.clients;
    /** @type {Map<string, string>} The style of each label in the legend. */
    this.keys = new Map();
    /** @type {HTMLElement[]} */
    this.latencies = [];
    if (!worst.length) return;
    this.showsAge = needsAge(this.compared) && worst.some(client => client.age);
    if (this.showsAge) this.drawAge();
    else if (worst.some(client => client.latency.length || client.marks.length)) this.drawLatency();
    if (worst.some(client => client.waiting.length)) this.drawLag();
    for (const [label, style] of this.keys) addKey(legend, style, label);
    const count = clientCount(run, worst[0].kind);
    if (count > worst.length) make(legend, "span", "", `${worst.length} of ${count} ${worst[0].kind}s`);
  }

  get showsGroups() { return this.clients[0].kind === "group"; }

  /**
   * Each of several lines has its own colour and its own dashes.
   * @param {FlowClient} client
   */
  colourOf(client) {
    const { run, clients } = this;
    return clients.length > 1 ? `${colourOf(run, client)} dashes${clients.indexOf(client)}` : "only-client";
  }

  /** @param {string} title @param {string} meaning @param {string} top */
  addStrip(title, meaning, top) {
    const strip = new Strip(this.root, this.run, { title, meaning, top, until: this.until });
    strip.drawBackground(maxOf(this.clients.map(client => client.start_up_end_s ?? 0)));
    return strip;
  }

  drawLag() {
    const { clients } = this, hasAreas = clients.length === 1;
    const most = maxOf([5, ...this.compared.flatMap(client => [mostWaiting(client, hasAreas), peakWaiting(client)])]);
    const y = d3.scaleLinear().domain([0, most]).nice();
    const [title, meaning] = this.showsGroups ? groupHeading(clients) : ["Records", "sent, but not acknowledged"];
    const strip = this.addStrip(title, meaning, formatCount(y.domain()[1]));
    strip.drawBefore(this.before.map(waitingLine), y);
    if (hasAreas) this.drawPlaces(strip, y);
    else this.drawLines(strip, y);
    if (this.before.length > Number(hasAreas)) this.keys.set("before", "area before");
  }

  /**
   * The peak of the summary. A value at the playhead would differ from the diagram, whose state has its own time.
   * @param {FlowClient} client
   */
  peakOf(client, count = peakWaiting(client)) {
    if (this.until < Infinity) return "";
    const drawn = count === peakWaiting(client) ? mostWaiting(client, false) : count;
    const afterStartUp = client.start_up_end_s && drawn > count ? " after start-up" : "";
    return `${count > 2 * drawn + FEW_RECORDS ? "brief " : ""}peak ${formatCount(count)}${afterStartUp}`;
  }

  /** @param {Strip} strip @param {Scale} y */
  drawLines(strip, y) {
    for (const client of this.clients) {
      const style = "curve " + this.colourOf(client);
      strip.draw(style, [waitingLine(client)], y);
      strip.addFigure(style, client.name, this.peakOf(client));
    }
  }

  /**
   * Draws where the records of the only client wait.
   * @param {Strip} strip @param {Scale} y
   */
  drawPlaces(strip, y) {
    const [client] = this.clients;
    if (!this.latencies.length) make(strip.figures, "p", "", `${client.kind} ${client.name}`);
    const areas = waitingAreas(client, y);
    for (const { style, polygon } of areas) strip.draw(style, [polygon], y);
    if (this.showsGroups) strip.addFigure("area in-log", "lag", this.peakOf(client));
    const hasFigure = !this.showsGroups || waitsInProducer(client);
    if (hasFigure) strip.addFigure("area in-producer", "in producer", this.peakOf(client, peakInProducer(client)));
    if (this.before.length === 1)
      strip.addFigure("area before", this.showsGroups ? "lag before" : "before", this.peakOf(this.before[0]));
    for (const { style, label } of areas)
      if (style.endsWith("in-consumer") || style.endsWith("in-producer") && !hasFigure) this.keys.set(label, style);
  }

  drawAge() {
    const y = d3.scaleLinear().domain([0, maxOf([1, ...this.compared.map(client => highestAge(client))])]).nice();
    const meaning = ageMeaning(this.clients).replace("age of the ", "");
    const strip = this.addStrip("Latency", meaning, formatLatency(y.domain()[1]));
    const height = this.clients.length > 1 || this.before.length ? MARK_HEIGHT : strip.height;
    strip.drawBefore(this.before.flatMap(ageLines), y);
    for (const client of this.clients) this.drawBands(strip, client, height);
    for (const client of this.clients) {
      const style = `curve ${this.clients.length > 1 ? this.colourOf(client) : "age"}`;
      strip.draw(style, ageLines(client), y);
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
    strip.drawBefore(this.before.flatMap(client => latencyLines(arrivedOf(client), SLOWEST_ARRIVED)), y);
    const asDots = needsDots(this.compared), withMedian = asDots && this.clients.length === 1;
    for (const client of this.clients) {
      const style = withMedian ? "dots slowest" : `${asDots ? "dots" : "curve"} ${this.colourOf(client)}`;
      strip.draw(style, (asDots ? latencyDots : latencyLines)(arrivedOf(client), SLOWEST_ARRIVED), y);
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
    this.latencies.forEach((node, i) => setText(node, (this.showsAge ? ageText : latencyAt)(this.clients[i], t)));
  }
}
