// Draws links as arrows. An arrow points in the direction in which the records travel.
import { unique } from "./cards.js";

/** @type {Record<string, {colour: string, label: string, dots?: boolean, badge?: boolean}>} The best state is first. */
export const ARROW_STYLES = {
  flow: { colour: "blue", label: "records flow", dots: true },
  slow: { colour: "warning", label: "slow", dots: true },
  stale: { colour: "red", label: "flow at an old leader", dots: true },
  idle: { colour: "grey", label: "no new records" },
  waits: { colour: "warning", label: "waits", badge: true },
  rejected: { colour: "red", label: "rejected", badge: true },
  broken: { colour: "red", label: "broken", badge: true },
};
const WEIGHTS = {
  bold: { line: 2.4, dot: 9, spacing: 36, head: 12, badge: 10, flow: "blue" },
  light: { line: 1.7, dot: 7, spacing: 72, head: 10, badge: 8.5, flow: "mid-blue" },
  thin: { line: 1.3, dot: 4, spacing: 36, head: 7, badge: 6.5, flow: "grey" },
};
const ZIGZAG_STEP = 8, ZIGZAG_DEPTH = 6, CUT_LENGTH = 48;

/**
 * @typedef {object} Route
 * @property {string} d The path.
 * @property {Spot & {angle?: number}} [head] The tip. An angle of 0 points to the right.
 * @property {Spot} [badge]
 * @property {boolean} [vertical] The direction of the path at the badge.
 * @property {keyof typeof WEIGHTS} [weight]
 */

/**
 * A curve that starts and ends horizontally.
 * @param {Spot} from @param {Spot} to
 */
export const bend = (from, to) => `C${(from.x + to.x) / 2} ${from.y} ${(from.x + to.x) / 2} ${to.y} ${to.x} ${to.y}`;

/**
 * A point of that curve.
 * @param {Spot} from @param {Spot} to @param {number} part From 0 to 1.
 */
export const onBend = (from, to, part = 0.5) => ({
  x: from.x + (to.x - from.x) * (1.5 * part * (1 - part) + part ** 3),
  y: from.y + (to.y - from.y) * part ** 2 * (3 - 2 * part),
});

/** @param {Link} link */
export const styleOf = link => link.stale && ARROW_STYLES[link.state].dots ? "stale" : link.state;

/** @param {Pen} pen @param {Spot} start @param {number} length */
export function drawZigzag(pen, { x, y }, length, vertical = false) {
  const steps = Math.max(1, Math.round(length / ZIGZAG_STEP));
  const points = Array.from({ length: steps + 1 }, (_, i) => {
    const along = i * length / steps;
    const across = (i % 2 - 0.5) * ZIGZAG_DEPTH;
    return vertical ? `${x + across} ${y + along}` : `${x + along} ${y + across}`;
  });
  pen.path(`M${points.join("L")}`, "red", 2, { class: "cluster-zigzag" });
}

/** @param {Pen} pen @param {Spot} centre @param {string} state @param {number} radius */
export function drawBadge(pen, centre, state, radius) {
  const { x, y } = centre;
  const k = radius * 0.38;
  pen.circle(centre, radius, state === "waits" ? "amber" : "red", { stroke: "card", class: "cluster-badge" });
  if (state === "waits") pen.path(`M${x - 0.7 * k} ${y - k}v${2 * k}m${1.4 * k} 0v${-2 * k}`, "on-amber", 2);
  else if (state === "rejected") pen.path(`M${x - 1.3 * k} ${y}h${2.6 * k}`, "card", 2.6);
  else pen.path(`M${x - k} ${y - k}l${2 * k} ${2 * k}m0 ${-2 * k}l${-2 * k} ${2 * k}`, "card", 2);
}

/** @param {Pen} pen @param {string} name A key of ARROW_STYLES. @param {Route} route */
export function drawArrow(pen, name, { d, head, badge, weight = "bold" }, badgePen = pen) {
  const style = ARROW_STYLES[name];
  const sizes = WEIGHTS[weight];
  const colour = name === "flow" ? sizes.flow : style.colour;
  if (name === "slow") pen.path(d, "amber", sizes.dot + 1, { "stroke-opacity": 0.4 });
  pen.path(d, colour, sizes.line, { class: "cluster-arrow", "stroke-dasharray": style.badge ? "5 6" : undefined });
  if (style.dots) {
    pen.path(d, colour, sizes.dot, {
      class: `cluster-dots cluster-${name}`, "stroke-dasharray": `0.1 ${sizes.spacing - 0.1}`,
      "stroke-dashoffset": -18, "stroke-linecap": name === "stale" ? "square" : "round",
    });
  }
  if (head) {
    const transform = `translate(${head.x} ${head.y}) rotate(${head.angle || 0})`;
    pen.path(`M2 0l${-sizes.head} ${-sizes.head / 2}v${sizes.head}z`, "none", 0, { fill: colour, transform });
  }
  if (badge && style.badge) drawBadge(badgePen, badge, name, sizes.badge);
}

/** @param {Scene} scene @param {Link} link */
const isCut = (scene, link) => scene.frame.cuts?.some(cut => cut.includes(link.client) && cut.includes(link.broker));

/**
 * Draws one arrow for links that share a route. It has the best of their states, because those records do travel there.
 * @param {Scene} scene @param {Link[]} links @param {Route} route
 * @param {boolean} continues The arrow continues another one, which already takes the keyboard focus.
 */
export function drawLinks(scene, links, route, continues = false) {
  const name = Object.keys(ARROW_STYLES).filter(style => links.some(link => styleOf(link) === style))[0];
  const ids = JSON.stringify(links.map(link => [link.kind, link.client, link.broker, link.lane]));
  const pen = scene.arrows.group(ids + continues, { "data-links": ids });
  const { client, broker, kind, error } = links[0];
  if (broker && unique(links.map(link => `${link.client} ${link.broker}`)).length === 1) {
    const label = `${kind === "produce" ? "Produce" : "Fetch"} requests from ${client} to ${broker}`;
    scene.offer(pen, { kind: "link", client, broker });
    pen.add("title", {}, `${label}: ${error || ARROW_STYLES[name].label}`);
    if (continues && pen.shape.action) Object.assign(pen.shape.attributes, { tabindex: -1, "aria-hidden": "true" });
    const width = 2 * WEIGHTS[route.weight || "bold"].dot;
    pen.path(route.d, "blue", width, { class: "cluster-target", "stroke-opacity": 0 });
  }
  if (route.badge && links.every(link => isCut(scene, link))) {
    const { x, y } = route.badge;
    const half = route.weight === "thin" ? CUT_LENGTH / 4 : CUT_LENGTH / 2;
    drawZigzag(scene.badges, route.vertical ? { x: x - half, y } : { x, y: y - half }, 2 * half, !route.vertical);
    scene.symbols.add("cut");
  }
  drawArrow(pen, name, route, scene.badges);
  scene.symbols.add(name);
}

/**
 * Draws the arrow from the edge of the cluster to a consumer.
 * @param {Scene} scene @param {Link[]} links @param {Spot} start @param {number} turn The x at which the curve starts.
 * @param {Spot} port @param {Route["weight"]} weight
 */
export function drawToConsumer(scene, links, start, turn, port, weight) {
  const from = { x: turn, y: start.y };
  const to = { x: port.x - 16, y: port.y };
  const d = `M${start.x} ${start.y}H${turn}${bend(from, to)}h14`;
  // Arrows with different states can cross, so their badges have different places.
  const badge = onBend(from, to, links[0].state === "waits" ? 0.3 : 0.7);
  drawLinks(scene, links, { d, head: { x: port.x - 2, y: port.y }, badge, weight });
}

/**
 * Groups links by their lane and broker.
 * @param {Link[]} links
 */
export function byReplica(links) {
  const key = (/** @type {Link} */ link) => `${link.lane} ${link.broker}`;
  return unique(links.map(key)).map(wanted => links.filter(link => key(link) === wanted));
}
