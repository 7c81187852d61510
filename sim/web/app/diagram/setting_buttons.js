// Draws the buttons of the parts that are no machines: the cluster, each topic and each group.
import { unique } from "./cards.js";
import { drawLine, lineWidth, wrap } from "./text_line.js";

const HEIGHT = 24, GAP = 4, MARGIN_TOP = 6, MARGIN_SIDE = 8, GEAR_WIDTH = 27, PADDING = 9, MAX_BUTTON_WIDTH = 280;
const MAX_LINES = 8;
const GEAR_RADIUS = 6, GEAR_TEETH = 8;

/** @param {Pen} pen @param {Spot} centre */
function drawGear(pen, centre) {
  const tooth = Math.PI * GEAR_RADIUS / GEAR_TEETH;
  const teeth = { stroke: "blue", "stroke-width": 3, "stroke-dasharray": tooth, "stroke-linecap": "butt" };
  pen.circle(centre, GEAR_RADIUS, "none", teeth);
  pen.circle(centre, GEAR_RADIUS - 2.2, "none", { stroke: "blue", "stroke-width": 2.8 });
}

/**
 * Without `onPick`, only the text is drawn.
 * @param {Scene} scene @param {Pen} parent @param {PickTarget & {name: string}} pick @param {Area} area
 * @param {Spans} spans
 */
export function drawSettingButton(scene, parent, pick, area, spans) {
  const pen = parent.group(`button ${pick.kind} ${pick.name}`);
  const y = area.y + area.h / 2;
  const indent = scene.plan.pickable ? GEAR_WIDTH : PADDING;
  if (scene.plan.pickable) {
    scene.offer(pen, pick, `Opens the menu of this ${pick.kind}.`);
    pen.rect(area, 8, "card", { stroke: "blue", "stroke-width": 1.2 });
    drawGear(pen, { x: area.x + GEAR_WIDTH / 2 + 1, y });
  }
  drawLine(pen, { x: area.x + indent, y, w: area.w - indent - PADDING + 2 }, spans);
}

/** @param {Plan} plan */
function buttonLines(plan) {
  if (!plan.pickable) return [];
  const topics = unique(plan.diagram.lanes.flatMap(lane => lane.partitions.map(name => name.replace(/-\d+$/, ""))));
  /** @param {"cluster" | "topic"} kind @param {string} name @param {string} text */
  const button = (kind, name, text) => {
    const span = { text, short: name, size: 14, colour: "blue", bold: true };
    return { pick: { kind, name }, span, w: Math.min(MAX_BUTTON_WIDTH, GEAR_WIDTH + lineWidth([span]) + PADDING) };
  };
  const buttons = topics.map(name => button("topic", name, `Topic ${name}`));
  buttons.unshift(button("cluster", "cluster", "Cluster"));
  const width = plan.stack?.cards.w ?? plan.places.cluster.w - 2 * MARGIN_SIDE;
  return wrap(buttons, ({ w }) => w + GAP, width + GAP).slice(0, MAX_LINES);
}

/** @param {Plan} plan */
export const settingButtonsHeight = plan => buttonLines(plan).length * (HEIGHT + GAP);

/**
 * Draws the buttons of the cluster and the topics at the top of the brokers' panel, and returns the rest of the panel.
 * @param {Scene} scene @param {Area} panel @returns {Area}
 */
export function drawSettingButtons(scene, panel) {
  buttonLines(scene.plan).forEach((line, i) => {
    let x = panel.x + MARGIN_SIDE;
    for (const { pick, span, w } of line) {
      const area = { x, y: panel.y + MARGIN_TOP + i * (HEIGHT + GAP), w, h: HEIGHT };
      drawSettingButton(scene, scene.cards, pick, area, [span]);
      x += w + GAP;
    }
  });
  const height = settingButtonsHeight(scene.plan);
  return { ...panel, y: panel.y + height, h: panel.h - height };
}
