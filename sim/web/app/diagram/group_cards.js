// Draws the groups, to the right of the cluster or below it. The main group has large cards.
import { sum } from "../model/state.js";
import { pluralize } from "../model/text.js";
import { drawCard, isDown, isFaulty, portsOf, silenceText, stateSpan, unique } from "./cards.js";
import { drawRecordLists, recordListsHeight, recordListsWidth } from "./named_records.js";
import { rejectionSpan } from "./producer_cards.js";
import { marksLateProcessing, receivedList, recordsAtGroup } from "./received_records.js";
import { isBlocked } from "./scene.js";
import { drawSettingButton } from "./setting_buttons.js";
import { countText, drawLine, leastWidth, lineIn } from "./text_line.js";

const HEADER_HEIGHT = 34, LINE_HEIGHT = 18, PANEL_GAP = 6, CARD_GAP = 4, INSET = 5, SWAP_WIDTH = 28, PORT_PITCH = 44;
/** The distance between member cards with one line, with two lines, and with all lines. */
const SMALL_PITCH = 30, MIN_PITCH = 44, MAX_PITCH = 72;
const TEXT_PADDING = 8, MAX_SMALL_CARDS = 3, MAX_LIST_LENGTH = 20, MAX_LARGE_NAME = 12;
const TITLES = { classic: "Group", consumer: "Group", share: "Share group", manual: "Consumer" };
/** @type {["late" | "redelivered" | "skipped" | "never_processed", string][]} */
const COUNTS = [
  ["late", "out of key order"], ["redelivered", "redelivered"], ["skipped", "skipped"],
  ["never_processed", "never processed"],
];

/** @param {Scene} scene @param {GroupFrame} group @param {MemberFrame} member @returns {Span} */
function ownershipSpan({ plan }, group, member) {
  const count = sum(member.owns.map(([, partitions]) => partitions));
  if (!plan.knows("partition")) return { text: "" };
  // The coordinator keeps the partitions of an ended process until its session expires.
  if (!count && isDown(member) && member.state !== "frozen")
    return { text: "reads no partition", short: "no partition", colour: "soft", fact: "owns" };
  if (!count) return { text: "has no partition", short: "no partition", colour: "soft", fact: "owns" };
  const names = member.owns.flatMap(([lane]) => plan.diagram.lanes[lane].partitions);
  const topics = unique(names.map(name => name.replace(/\d+$/, "")));
  const list = topics[0] + names.map(name => name.slice(topics[0].length)).join(", ");
  const named = names.length === count && topics.length === 1 && (count === 1 || list.length <= MAX_LIST_LENGTH);
  const short = named ? list : pluralize(count, "partition");
  const verb = member.removed ? "still claims" : group.kind === "share" || group.kind === "manual" ? "reads" : "owns";
  return { text: `${verb} ${short}`, short, colour: "soft", fact: "owns" };
}

/**
 * What a member gets, the most important statement first.
 * @param {Scene} scene @param {GroupFrame} group @param {MemberFrame} member
 */
function statusSpans(scene, group, member) {
  const { unread = 0, silence, removed } = member;
  const links = scene.linksOf("consume", member.name, scene.frame.links);
  const receives = links.some(link => link.state === "flow" || link.state === "slow");
  const warning = { colour: "warning", bold: true };
  const count = { text: scene.lagText(countText(unread), group), fact: "unread" };
  /** @type {Spans} */
  const candidates = [
    removed && { text: "removed from the group", short: "removed", colour: "red", bold: true },
    scene.isBacklog(unread, links, member.owns.map(([lane]) => lane)) && { ...count, ...warning, size: 16 },
    silence && !removed && {
      text: `silent for ${silenceText(silence)}`, short: "silent", colour: "warning", timer: silence[0] / silence[1],
    },
    rejectionSpan(links),
    scene.usesOldLeader(links) && { text: "asks the old leader", short: "old leader", ...warning },
  ];
  const problems = candidates.flatMap(span => span ? [span] : []);
  if (problems.length || isDown(member) || !member.owns.length) return problems;
  if (links.some(isBlocked)) return [{ text: receives ? "gets only some" : "gets nothing", ...warning }];
  return unread && !receives ? [{ ...count, colour: "soft" }] : [];
}

/** @param {Scene} scene @param {GroupFrame} group @param {MemberFrame} member @param {number} lineCount */
function memberLines(scene, group, member, lineCount) {
  const short = member.name.replace(`${group.name}/`, "member ");
  const name = { text: member.name, short: short.length < member.name.length ? short : undefined, bold: true };
  const state = stateSpan(member, true);
  const owns = ownershipSpan(scene, group, member);
  const status = statusSpans(scene, group, member);
  const brief = status[0] && { ...status[0], size: 14, right: true };
  if (lineCount === 1) return [[name, state || brief]];
  if (lineCount === 2) return [[name, state], [{ ...owns, size: 14 }, brief]];
  return [[name, state], ...[owns, ...status].filter(span => span.text).map(span => [span])].slice(0, lineCount);
}

/** @param {Scene} scene @param {GroupFrame} group @param {MemberFrame} member @param {Area} area */
function drawMember(scene, group, member, area) {
  const pen = drawCard(scene, "member", member, area);
  const lines = memberLines(scene, group, member, Math.floor((area.h - 4) / LINE_HEIGHT));
  const pitch = Math.min(LINE_HEIGHT + 3, (area.h - 6) / lines.length);
  lines.forEach((line, i) => drawLine(pen, lineIn(area, area.h / 2 + (i - (lines.length - 1) / 2) * pitch), line));
}

/**
 * A group other than the main one shows few members, or only the faulty ones.
 * @param {Plan} plan @param {GroupFrame} group
 */
function drawnMembers(plan, group) {
  const few = plan.groups.length === 2 && group.members.length <= MAX_SMALL_CARDS;
  return group.name === plan.mainGroup || few ? group.members : group.members.filter(isFaulty);
}

/**
 * The lines below the members.
 * @param {Scene} scene @param {GroupFrame} group @returns {Spans[]}
 */
function footerOf(scene, group) {
  const { plan, frame } = scene;
  const drawn = drawnMembers(plan, group);
  const hidden = sum(group.members.filter(member => !drawn.includes(member)).map(member => member.count || 1));
  const unread = sum(group.unread.map(count => count || 0));
  // The steps state the lag of the whole group. The footer has it, unless a card has the same number.
  const onCard = drawn.some(member => member.unread === unread && (group.name === plan.mainGroup || !isFaulty(member))
    && statusSpans(scene, group, member)[0]?.fact === "unread");
  const behind = !onCard
    && plan.lanes.some(lane => scene.unread(lane, group));
  const coordinator = frame.brokers.find(broker => broker.name === group.coordinator);
  const loads = group.state === "loading" && plan.knows("rebalance");
  const isFormed = group.members.some(member => member.owns.length);
  const plain = { size: 14, colour: "soft" };
  const warning = { size: 14, colour: "warning", bold: true };
  /** @type {Spans[]} */
  const lines = [
    [plan.knows("rebalance") && !["stable", "loading", ""].includes(group.state)
      && { text: group.state, ...group.state === "empty" ? plain : { pill: "amber", colour: "on-amber" } }],
    [hidden && { text: pluralize(hidden, drawn.length ? "more member" : "member"), ...plain }],
    [behind && { text: `${scene.lagText(countText(unread), group)} in total`, fact: "unread", ...warning }],
    ...COUNTS.filter(([fact]) => fact !== "late" || !marksLateProcessing(scene, group.name)).map(([fact, label]) =>
      [group[fact] && { text: `${countText(group[fact] || 0)} ${label}`, fact, ...warning }]),
    [loads && { text: `waits for ${isFormed ? "new " : ""}coordinator`, short: "waits for coordinator", ...warning }],
    [coordinator && (loads || isFaulty(coordinator)) && { text: `coordinator: ${coordinator.name}`, ...plain }],
  ];
  return lines.filter(line => line.some(Boolean));
}

/** @param {Scene} scene @param {GroupFrame} group */
function footerHeight(scene, group) {
  const height = footerOf(scene, group).length * LINE_HEIGHT + recordListsHeight(recordsAtGroup(scene, group.name));
  return height ? height + CARD_GAP : 2;
}

/**
 * The space that each group needs in all frames. The groups are in the order of their lanes.
 * @param {Plan} plan
 */
function slotsOf(plan) {
  const isMain = (/** @type {string} */ name) => name === plan.mainGroup;
  const firstLane = (/** @type {string} */ name) => plan.most(`first lane ${name}`, ({ frame }) =>
    frame.groups.find(group => group.name === name)?.unread.findIndex(count => count !== null) || 0);
  const names = [...plan.groups].sort((a, b) => firstLane(a) - firstLane(b) || Number(isMain(a)) - Number(isMain(b)));
  return names.map(name => {
    /** @param {string} key @param {(scene: Scene, group: GroupFrame) => number} measure */
    const most = (key, measure) => plan.most(`${key} ${name}`, scene =>
      sum(scene.frame.groups.filter(group => group.name === name).map(group => measure(scene, group))));
    const cards = most("members", (_, group) => drawnMembers(plan, group).length);
    const pitch = isMain(name) ? MIN_PITCH : SMALL_PITCH;
    return { name, cards, pitch, h: HEADER_HEIGHT + cards * pitch + most("footer", footerHeight) };
  });
}

/** @param {Plan} plan */
export const groupsWidth = plan => 2 * INSET + 2 * TEXT_PADDING + plan.most("groups width", scene =>
  Math.max(0, ...scene.frame.groups.filter(({ name }) => plan.groups.includes(name)).flatMap(group => {
    const isMain = group.name === plan.mainGroup;
    const cards = drawnMembers(plan, group).flatMap(member => memberLines(scene, group, member, isMain ? 2 : 1));
    return [
      leastWidth([...cards, ...footerOf(scene, group)]), recordListsWidth(receivedList(scene, group.name, 0)),
      leastWidth([[{ text: group.name, bold: true }]]) + (isMain ? 1 : 2) * SWAP_WIDTH,
    ];
  })));

/** @param {Plan} plan */
export const groupsHeight = plan => sum(slotsOf(plan).map(slot => slot.h + PANEL_GAP)) - PANEL_GAP;

/** @param {Scene} scene @param {string} group @param {Area} panel */
function drawSwapButton(scene, group, panel) {
  const area = { x: panel.x + panel.w - SWAP_WIDTH - 4, y: panel.y + 5, w: 24, h: 24 };
  const pen = scene.buttons.group(`swap ${group}`, { "data-swap": group }).button({ choose: { group } }, "");
  pen.rect(area, 7, "card", { stroke: "line" });
  pen.path(`M${area.x + 8} ${area.y + 10}l4 -4l4 4m0 4l-4 4l-4 -4`, "blue", 2);
  pen.add("title", {}, `Show group ${group} in detail`);
}

/** @param {Scene} scene @param {GroupFrame} group @param {Area} area */
function drawPanel(scene, group, area) {
  const { name } = group;
  const { knows, mainGroup } = scene.plan;
  const pen = scene.cards.group(`group ${name}`, { "data-card": "group", "data-name": name });
  pen.rect(area, 12, "panel");
  const w = area.w - 2 * INSET - (name === mainGroup ? 0 : SWAP_WIDTH - 3);
  drawSettingButton(scene, pen, { kind: "group", name }, { x: area.x + INSET, y: area.y + 4, w, h: 26 }, [
    { text: knows("consumer group") ? TITLES[group.kind] : "Consumer", short: "", colour: "soft" },
    { text: name, size: name.length > MAX_LARGE_NAME ? 14 : 16, bold: true,
      colour: scene.plan.pickable ? "blue" : "ink" },
  ]);
  const top = area.h - footerHeight(scene, group);
  const footer = footerOf(scene, group);
  footer.forEach((line, i) => drawLine(pen, lineIn(area, top + (i + 0.5) * LINE_HEIGHT), line));
  drawRecordLists(pen, lineIn(area, top + footer.length * LINE_HEIGHT), recordsAtGroup(scene, name));
  // The result counts unread records, so the last frame says how its count differs.
  const { frames } = scene.plan.diagram;
  if (scene.frame.t === frames[frames.length - 1].t && group.unread.some(Boolean) && !group.until)
    scene.symbols.add("backlog");
  if (name !== mainGroup) drawSwapButton(scene, name, area);
}

/**
 * Draws a group, and returns the ports of its members.
 * @param {Scene} scene @param {GroupFrame} group @param {number} y @param {number} pitch
 */
function drawGroup(scene, group, y, pitch) {
  const members = drawnMembers(scene.plan, group);
  const h = HEADER_HEIGHT + members.length * pitch + footerHeight(scene, group);
  const { x, w } = scene.plan.places.groups;
  drawPanel(scene, group, { x, y, w, h });
  return members.flatMap((member, i) => {
    const card = { x: x + INSET, y: y + HEADER_HEIGHT + i * pitch, w: w - 2 * INSET, h: pitch - CARD_GAP };
    drawMember(scene, group, member, card);
    return portsOf(scene.linksOf("consume", member.name), card.x, card, PORT_PITCH);
  });
}

/** @param {Scene} scene @param {{y: number, h: number}} cluster the space of the groups */
export function drawGroups(scene, cluster) {
  /** @type {Omit<ClientPorts, "producers">} */
  const ports = { members: [], bundles: [] };
  const spare = cluster.h - groupsHeight(scene.plan);
  const slots = slotsOf(scene.plan);
  const main = slots.find(slot => slot.name === scene.plan.mainGroup);
  if (!main) return ports;
  const growth = Math.min((MAX_PITCH - MIN_PITCH) * main.cards, spare);
  main.h += growth;
  main.pitch += growth / Math.max(1, main.cards);
  const { x } = scene.plan.places.groups;
  let y = cluster.y + (spare - growth) / 2;
  for (const { name, pitch, h } of slots) {
    const group = scene.frame.groups.find(other => other.name === name);
    const members = group ? drawGroup(scene, group, y, pitch) : [];
    if (name === main.name) ports.members = members;
    else if (group) ports.bundles.push({ x, y: y + HEADER_HEIGHT / 2, links: scene.groupLinks(group) });
    y += h + PANEL_GAP;
  }
  return ports;
}
