// The cluster diagram. It shows one recorded frame: the producers, the brokers with their logs, and the groups.
import { svg } from "../common/dom.js";
import { drawColumns } from "./broker_columns.js";
import { drawRows, rowsHeight } from "./broker_rows.js";
import { drawTiles, tilesHeight } from "./broker_tiles.js";
import { columnsHeight } from "./column_grid.js";
import { controlPlaneHeight, drawControlPlane } from "./control_plane.js";
import { drawLegend } from "./diagram_legend.js";
import { drawNotes, notesHeight } from "./diagram_notes.js";
import { drawGroups, groupsHeight } from "./group_cards.js";
import { definePatterns } from "./log_bar.js";
import { animateRecords, drawnRecords } from "./named_records.js";
import { drawSides } from "./network_sides.js";
import { drawOrderExample, exampleHeight } from "./order_example.js";
import { actionOf, render } from "./pen.js";
import { Plan } from "./plan.js";
import { drawProducers, producersHeight } from "./producer_cards.js";
import { drawReceived, receivedHeight } from "./received_records.js";
import { Scene } from "./scene.js";
import { drawSettingButtons, settingButtonsHeight } from "./setting_buttons.js";
import { spread } from "./spread.js";
import { drawStackLinks } from "./stack_links.js";
import { FONT, drawLine, lineIn } from "./text_line.js";

/** The diagram has this height, unless a run needs more. It includes one line of the legend. */
const HEIGHT = 356, TOP = 2, LEGEND_HEIGHT = 22;
/** A vertical scroll bar must not make the diagram scroll sideways. */
const SCROLL_BAR = 16;
const BACK_BUTTON = { y: TOP, w: 110, h: 24 };
/** The gap between the stacked parts, and the space for the arrow between two of their brokers. */
const STACK_GAP = 14, FETCH_SPACE = 24;
let instances = 0;

/** @param {Plan} plan */
const backHeight = plan => plan.opened ? BACK_BUTTON.h + 4 : 0;

/**
 * The panel of the brokers and controllers. It grows if a run needs more space.
 * @param {Plan} plan @returns {Area}
 */
function clusterArea(plan) {
  const machines = settingButtonsHeight(plan) + controlPlaneHeight(plan)
    + (plan.inRows ? rowsHeight(plan) : columnsHeight(plan));
  const back = plan.producers.length ? 0 : backHeight(plan);
  const usual = HEIGHT - TOP - back - LEGEND_HEIGHT - notesHeight(plan) - receivedHeight(plan) - exampleHeight(plan);
  const producers = producersHeight(plan) + backHeight(plan);
  return { ...plan.places.cluster, y: TOP + back, h: Math.max(usual, machines, producers, groupsHeight(plan)) };
}

/**
 * The places of the parts, which are the same in all frames.
 * @param {Plan} plan
 */
function layOut(plan) {
  const { stack } = plan;
  if (!stack) {
    const cluster = clusterArea(plan);
    const producers = { y: cluster.y + backHeight(plan), h: cluster.h - backHeight(plan) };
    return { producers, cluster, groups: cluster, back: { ...BACK_BUTTON, x: plan.places.producers.x } };
  }
  const producers = { y: TOP, h: plan.producers.length && producersHeight(plan) };
  const back = { ...BACK_BUTTON, x: stack.cards.x, y: TOP + producers.h + STACK_GAP, w: 130, h: 30 };
  const gaps = plan.lanes.length === 1 ? FETCH_SPACE * plan.most("brokers", scene => scene.brokers().length) : 0;
  const h = settingButtonsHeight(plan) + controlPlaneHeight(plan)
    + (plan.inRows ? rowsHeight(plan) + gaps : tilesHeight(plan, stack));
  const cluster = { ...stack.cluster, y: back.y + (plan.opened ? back.h + 6 : 0), h };
  return { producers, cluster, groups: { y: cluster.y + h + STACK_GAP, h: groupsHeight(plan) }, back };
}

/** @param {Scene} scene @param {Area} area */
function drawBackButton(scene, area) {
  const pen = scene.buttons.group("back", { "data-open": -1 }).button({ choose: { lane: -1 } }, "");
  const label = { text: "‹ all partitions", size: 14, colour: "blue", bold: true };
  pen.rect(area, area.h / 2, "blue-tint", { stroke: "blue" });
  drawLine(pen, lineIn(area, area.h / 2, 6), [label], true);
}

/** @param {Scene} scene @param {Area} area @param {ClientPorts} ports */
function drawBrokers(scene, area, ports) {
  const { stack, inRows } = scene.plan;
  if (!stack) return inRows ? drawRows(scene, area, ports) : drawColumns(scene, area, ports);
  const brokers = inRows ? drawRows(scene, area, ports) : drawTiles(scene, stack, area);
  drawStackLinks(scene, stack, ports, brokers.flat());
  return brokers;
}

/**
 * Draws all parts, and returns the height of the drawing.
 * @param {Scene} scene
 */
function drawScene(scene) {
  const { plan } = scene;
  const { producers, cluster, groups, back } = layOut(plan);
  definePatterns(scene);
  scene.background.rect(cluster, 12, "panel");
  const ports = { producers: drawProducers(scene, producers), ...drawGroups(scene, groups) };
  const machines = drawSettingButtons(scene, cluster);
  const controllers = drawControlPlane(scene, machines);
  const below = { ...machines, y: machines.y + controlPlaneHeight(plan), h: machines.h - controlPlaneHeight(plan) };
  drawSides(scene, [controllers, ...drawBrokers(scene, below, ports)]);
  if (plan.opened) drawBackButton(scene, back);
  drawReceived(scene, groups.y + groups.h);
  drawOrderExample(scene, groups.y + groups.h + receivedHeight(plan));
  const bottom = groups.y + groups.h + receivedHeight(plan) + exampleHeight(plan);
  const notes = drawNotes(scene, bottom + 4);
  // The stacked diagram keeps its scale at any height, so it reserves no space for the notes of other frames.
  const legend = bottom + (plan.stack ? notes : notesHeight(plan)) + 4;
  return Math.ceil(legend + drawLegend(scene, legend) + (plan.stack ? STACK_GAP : 0));
}

export class ClusterView {
  /** @param {HTMLElement} root @param {Run} run @param {Diagram} diagram @param {ClusterViewOptions} options */
  constructor(root, run, diagram, options = {}) {
    const id = `cluster-${++instances}`;
    this.onPick = options.onPick;
    /** @type {DiagramChoice} */
    this.choice = options.choice ?? {};
    const available = root.offsetWidth - SCROLL_BAR;
    this.makePlan = () => new Plan(run, diagram, options, this.choice, id, plan => spread(plan, available));
    this.plan = this.makePlan();
    /** @type {{frame: Frame, t: number, picture?: number} | null} */
    this.shown = null;
    this.svg = /** @type {SVGSVGElement} */ (svg(root, "svg", {
      class: "cluster-view", role: "group", "aria-label": "Cluster diagram",
      "font-family": FONT, "text-rendering": "geometricPrecision",
      "stroke-linecap": "round", "stroke-linejoin": "round",
    }));
    this.svg.addEventListener("click", event => this.activate(event));
    this.svg.addEventListener("keydown", event => {
      if (event.key === "Enter" || event.key === " ") this.activate(event);
    });
  }

  /** @param {Frame} frame @param {number} t The time of the named records, which can change between two frames. */
  show(frame, t = frame.t) {
    const picture = this.plan.pictures?.steps.filter(step => step.t <= t).length;
    if (frame === this.shown?.frame && picture === this.shown.picture) return;
    const before = this.shown && t > this.shown.t ? drawnRecords(this.svg) : [];
    this.shown = { frame, t, picture };
    this.draw();
    animateRecords(this.svg, before);
  }

  /** @param {string} successor Selects the button that takes the focus if the focused one disappears. */
  draw(successor = "[role=button]") {
    if (!this.shown) return;
    const focused = this.svg.contains(document.activeElement) ? document.activeElement : null;
    const scene = new Scene(this.plan, this.shown.frame, this.shown.t);
    const height = drawScene(scene);
    this.svg.setAttribute("viewBox", `0 0 ${this.plan.width} ${height}`);
    this.svg.style.cssText = `--width: ${this.plan.width}px; --height: ${height}px`;
    render(this.svg, scene.root.shape.children);
    if (!focused || focused === document.activeElement) return;
    const next = focused.isConnected ? focused : this.svg.querySelector(successor);
    if (next instanceof SVGElement) next.focus({ preventScroll: true });
  }

  /** @param {Event} event */
  activate(event) {
    const element = event.target instanceof Element && event.target.closest("[role=button]");
    if (!(element instanceof SVGElement)) return;
    const { pick, choose } = actionOf(element) || {};
    event.preventDefault();
    if (event.type === "keydown") event.stopPropagation();
    if (pick) this.onPick?.(pick, element);
    if (!choose) return;
    const successor = choose.group ? "[data-swap]" : `[data-open="${this.choice.lane ?? -1}"]`;
    Object.assign(this.choice, choose);
    this.plan = this.makePlan();
    this.draw(successor);
    if (this.plan.stack) this.svg.querySelector(successor)?.scrollIntoView({ block: "nearest" });  // its place changed
  }
}
