// Draws the controllers or ZooKeeper, at the top of the cluster.
import { drawCard, isDown, nameList, nodeTitle, silenceText, stateSpan } from "./cards.js";
import { sideSpan } from "./network_sides.js";
import { drawLine, leastWidth, lineIn } from "./text_line.js";

const TOP = 6, PADDING = 8, SINGLE_HEIGHT = 28, STATUS_HEIGHT = 26, VOTER_HEIGHT = 46, VOTER_GAP = 8;
/** The stacked diagram has a second line for the status. */
const STATUS_LINE = 20;
/** @type {Record<string, Span>} */
const ROLES = {
  active: { text: "active controller", short: "controller", pill: "ink", colour: "card" },
  standby: { text: "standby controller", short: "standby", colour: "soft", size: 13 },
  candidate: { text: "controller candidate", short: "candidate", pill: "amber", colour: "on-amber" },
  stale: { text: "stale controller", short: "stale", pill: "card", outline: "red", colour: "red" },
};

/** @param {Scene} scene @param {NodeFrame} node */
export const roleSpan = (scene, node) => node.role && scene.plan.knows("controller") && ROLES[node.role];

/** @param {NodeFrame} node */
const isZooKeeper = node => node.name.startsWith("zookeeper");

/** @param {Plan} plan */
export function controlPlaneHeight(plan) {
  const faulty = plan.most("controller fault", scene => scene.frame.controllers.some(node => scene.isAffected(node)));
  if (!plan.knows("controller") && !faulty) return 0;
  const count = plan.most("controllers", scene => scene.frame.controllers.length);
  return (plan.stack ? STATUS_LINE : 0) + (count === 1 ? TOP + SINGLE_HEIGHT : STATUS_HEIGHT + (count && VOTER_HEIGHT));
}

/**
 * What the control plane knows about the brokers.
 * @param {Frame} frame @returns {Span}
 */
function statusSpan({ brokers, controllers }) {
  const zookeeper = controllers.some(isZooKeeper);
  const single = controllers.length === 1 && !zookeeper && !brokers.some(broker => broker.role);
  const active = [...controllers, ...brokers].filter(node => node.role === "active" && !isZooKeeper(node));
  const silent = brokers.filter(broker => broker.silence && !broker.fenced);
  const fenced = brokers.filter(broker => broker.fenced).map(broker => broker.name);
  // The controller of a combined node already works while its broker is starting.
  const leaderless = !single && active.every(node => isDown(node) && node.state !== "starting");
  const style = { right: true, bold: true, colour: "red" };
  if (controllers.length === 1 && isDown(controllers[0])) return { text: "" };
  const silence = silent[0]?.silence;
  if (silence && (zookeeper || !leaderless)) {
    const short = `no heartbeat from ${nameList(silent.map(broker => broker.name))}`;
    const text = silent.length > 1 ? short : `${short} for ${silenceText(silence)}`;
    return { ...style, text, short, colour: "warning", timer: silence[0] / silence[1] };
  }
  if (leaderless) return { ...style, text: "no active controller" };
  if (fenced.length) return { ...style, text: `${zookeeper ? "has no session of" : "has fenced"} ${nameList(fenced)}` };
  return { text: "" };
}

/** @param {Scene} scene @param {Pen} pen @param {Spot & {w: number}} place */
function drawHeading(scene, pen, place) {
  const { plan } = scene, title = titleOf(scene), status = statusSpan(scene.frame);
  drawLine(pen, place, plan.stack ? title : [...title, status]);
  if (plan.stack) drawLine(pen, { ...place, y: place.y + STATUS_LINE }, [{ ...status, right: false }]);
}

/** @param {Scene} scene @returns {Spans} */
function titleOf(scene) {
  const { controllers } = scene.frame, [node] = controllers;
  if (controllers.length === 1) {
    const title = { text: isZooKeeper(node) ? "ZooKeeper" : "Controller", size: 16, bold: true };
    return [title, stateSpan(node), sideSpan(scene, node.name)];
  }
  const [text, short] = controllers.some(isZooKeeper) ? ["ZooKeeper ensemble", "ZooKeeper"]
    : ["Controller quorum", "Controllers"];
  return [{ text, short, bold: true }, !node && { text: "on the brokers", short: "", colour: "soft" }];
}

/** @param {Scene} scene @param {NodeFrame} node @returns {Spans[]} */
function voterLines(scene, node) {
  const state = stateSpan(node);
  return [
    [{ text: nodeTitle(node.name), short: node.name.split(" ").pop(), bold: true }, sideSpan(scene, node.name)],
    [node.role && !isDown(node) && { ...ROLES[node.role], text: node.role, short: undefined, size: 13 }, state],
  ];
}

/** @param {Plan} plan */
export const controlPlaneWidth = plan => controlPlaneHeight(plan) && plan.most("control plane width", scene => {
  const { controllers } = scene.frame;
  const voter = leastWidth(controllers.flatMap(node => voterLines(scene, node))) + PADDING + VOTER_GAP;
  const heading = leastWidth([[...titleOf(scene), statusSpan(scene.frame)]]) + 2 * PADDING;
  return 2 * PADDING + Math.max(heading, controllers.length * voter);
});

/** @param {Scene} scene @param {NodeFrame} node @param {Area} cluster */
function drawSingle(scene, node, cluster) {
  const { x, w } = scene.plan.stack?.cards ?? lineIn(cluster, 0, PADDING);
  const area = { x, w, y: cluster.y + TOP, h: controlPlaneHeight(scene.plan) - TOP };
  drawHeading(scene, drawCard(scene, "controller", node, area), lineIn(area, SINGLE_HEIGHT / 2, PADDING));
  return { ...area, name: node.name };
}

/** @param {Scene} scene @param {NodeFrame} node @param {Area} area */
function drawVoter(scene, node, area) {
  const pen = drawCard(scene, "controller", node, area);
  const [title, details] = voterLines(scene, node);
  drawLine(pen, lineIn(area, details.some(Boolean) ? 12 : area.h / 2, PADDING / 2), title, true);
  drawLine(pen, lineIn(area, 33, PADDING / 2), details, true);
  return { ...area, name: node.name };
}

/** @param {Scene} scene @param {Area} cluster @returns {NodeArea[]} */
export function drawControlPlane(scene, cluster) {
  const { controllers } = scene.frame;
  if (!controlPlaneHeight(scene.plan)) return [];
  if (controllers.length === 1) return [drawSingle(scene, controllers[0], cluster)];
  const line = lineIn(cluster, STATUS_HEIGHT / 2 + 1, PADDING);
  drawHeading(scene, scene.background, line);
  const pitch = (line.w + VOTER_GAP) / controllers.length;
  const size = { y: cluster.y + controlPlaneHeight(scene.plan) - VOTER_HEIGHT, w: pitch - VOTER_GAP, h: VOTER_HEIGHT };
  return controllers.map((node, i) => drawVoter(scene, node, { x: line.x + i * pitch, ...size }));
}
