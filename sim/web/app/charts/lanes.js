// Charts with one lane for each machine, partition or queue: leaders, assignments, queues and rebalances.
import { svg } from "../common/dom.js";
import { believedLeader, ownerState, machineState, maxOf, ownerOf, leadership } from "../model/state.js";
import { LEFT, RIGHT, drawTimeAxis, addChart } from "./frame.js";
import { brokerColour, formatCount, joinWithAnd, pluralize, formatDuration, stateLabel } from "../model/text.js";

/**
 * The times in the visible range at which a lane can change.
 * @param {import("./frame.js").Frame} frame @param {[number, ...any[]][][]} steps
 */
function changeTimes({ run, range }, steps) {
  const times = new Set([range[0], range[1]]);
  for (const series of [...steps, ...Object.values(run.machines), run.cuts]) for (const [t] of series) times.add(t);
  return [...times].filter(t => t >= range[0] && t <= range[1]).sort((a, b) => a - b);
}

/**
 * Draws the actual leader of a partition, then the leader in the metadata of the controller, the brokers and the
 * clients. Each period has the colour of that leader.
 * @param {import("./frame.js").Frame} frame @param {string} name
 */
export function drawLeaderLanes(frame, name) {
  const { run, x, range } = frame, partition = run.partitions[name];
  const isOwner = (/** @type {string} */ member) => run.groups[member.split("/")[0]].owners.some(o => o[1] === member && o[2].includes(name));
  const clients = Object.keys(partition.beliefs).filter(host => !host.startsWith("broker ") && (!host.includes("/") || !run.groups[host.split("/")[0]] || isOwner(host)));
  const lanes = ["actual", "controller", ...partition.replicas.map(b => "broker " + b), ...clients.slice(0, 8)];
  const laneHeight = 15, firstHeight = 26, chart = addChart(frame, `Leader of ${name}: actual, and in each machine's metadata`, lanes.length * (laneHeight + 3) + firstHeight - laneHeight + 2);
  const times = changeTimes(frame, [partition.registration, ...Object.values(partition.beliefs)]);
  /** @type {string[]} */
  const descriptions = [];  // for screen readers
  lanes.forEach((lane, i) => {
    /** @type {string[]} */
    const periodTexts = [];
    const y = i * (laneHeight + 3) + 1 + (i ? firstHeight - laneHeight : 0), height = i ? laneHeight : firstHeight;
    svg(chart, "text", { x: LEFT - 6, y: y + height / 2 + 4, class: "lane" + (i ? "" : " strong") }, lane);
    /** @type {{t: number, leaders: number[], stale: boolean, key: string, absence: string} | null} */
    let period = null;
    const drawPeriod = (/** @type {number} */ t) => {
      if (!period || t <= period.t) return;
      const a = x(period.t), b = x(t), h = height / Math.max(1, period.leaders.length), stale = period.stale;
      periodTexts.push(`${period.leaders.length ? "broker " + period.leaders.join(" and ") : "no leader"} until ${formatDuration(t)}`);
      period.leaders.forEach((leader, j) => {
        svg(chart, "rect", { x: a, y: y + j * h, width: Math.max(1, b - a), height: h, class: `belief ${brokerColour(leader)}${stale ? " wrong" : ""}` });
        if (b - a > 16) svg(chart, "text", { x: a + 5, y: y + (j + 0.5) * h + 4, class: "on " + brokerColour(leader) }, String(leader));
      });
      if (period.leaders.length) return;
      svg(chart, "rect", { x: a, y, width: Math.max(1, b - a), height: height, class: "nobody" });
      const text = b - a > 120 ? period.absence : "none";
      if (b - a > 60 && !i) svg(chart, "text", { x: (a + b) / 2, y: y + height / 2 + 4, class: "strong middle" }, text);
    };
    for (const t of times) {
      const status = leadership(run, name, t + 1e-6), belief = i ? believedLeader(run, name, lane, t + 1e-6) : null;
      const leaders = i ? (belief !== null && belief >= 0 ? [belief] : []) : status.leaders;
      const isNewLeader = status.kind === "taking over" && leaders[0] === status.elected;
      const stale = i > 0 && leaders.length > 0 && !isNewLeader && (!status.leaders.includes(leaders[0]) || leaders[0] !== status.elected && status.kind === "stale leader");
      const key = leaders.join() + stale + (!i && status.kind === "deleted");
      if (period && period.key === key) continue;
      drawPeriod(t);
      period = { t, leaders, stale, key, absence: status.kind === "not created" ? "not created yet" : status.kind === "deleted" ? "deleted" : "no active leader" };
    }
    drawPeriod(range[1]);
    descriptions.push(`${lane}: ${periodTexts.join(", ")}`);
  });
  chart.setAttribute("aria-label", `Leader of ${name}. ${descriptions.join(". ")}`);
}

/** @param {[number, number, string, number]} pause */
const describePause = ([begin, end, , listener]) =>
  `paused for ${formatDuration(end - begin)}${listener ? ` (${formatDuration(listener)} in on.assigned)` : ""}`;

/**
 * Draws the owner of each partition. Its pauses are hatched. Older data has no list of pauses, so a period is then
 * hatched while the owner has a fault.
 * @param {import("./frame.js").Frame} frame @param {string} name @param {string[]} partitions
 */
export function drawAssignment(frame, name, partitions) {
  const { run, x, range } = frame, group = run.groups[name];
  const consumed = partitions.filter(p => group.owners.some(o => o[2].includes(p)));
  if (group.share || !consumed.length) return;
  const pauses = run.delivery[name]?.pauses?.filter(([begin, end, partition]) => begin < range[1] && end > range[0] && consumed.includes(partition));
  const changes = changeTimes(frame, [group.owners]), periodsByPartition = consumed.map(partition => {
    const own = (pauses ?? []).filter(pause => pause[2] === partition);
    const edges = own.flatMap(([begin, end]) => [begin, end]).filter(t => t > range[0] && t < range[1]);
    const times = [...new Set([...changes, ...edges])].sort((a, b) => a - b);
    /** @type {{t: number, member: string | null, fault: string}[]} */
    const periods = [];
    for (const t of times) {
      const pause = own.find(([begin, end]) => begin <= t + 1e-6 && t + 1e-6 < end);
      const state = pauses ? "" : ownerState(run, group, partition, t + 1e-6);
      const member = pause ? null : ownerOf(group, partition, t + 1e-6), fault = pause ? describePause(pause) : state && stateLabel(state);
      const last = periods[periods.length - 1];
      if (!last || last.member !== member || last.fault !== fault) periods.push({ t, member, fault });
    }
    return periods;
  });
  const changesOwner = new Set(group.owners.map(o => o[1])).size > 1 && periodsByPartition.some(periods => periods.filter(period => period.member).length > 1);
  if (!changesOwner && !pauses?.length) return;
  const laneHeight = 17, chart = addChart(frame, `Assignment in group ${name} (hatched: no member consumes)`, consumed.length * (laneHeight + 3) + 2);
  /** @type {string[]} */
  const descriptions = [];
  consumed.forEach((partition, i) => {
    const y = i * (laneHeight + 3) + 1, periods = periodsByPartition[i];
    svg(chart, "text", { x: LEFT - 6, y: y + laneHeight - 5, class: "lane" }, partition);
    periods.forEach((period, j) => {
      const a = x(period.t), b = x(j + 1 < periods.length ? periods[j + 1].t : range[1]);
      if (!(period.member || period.fault) || b - a < 0.5) return;
      svg(chart, "rect", { x: a, y, width: b - a, height: laneHeight, class: "owned" + (period.fault ? " dead" : "") });
      const text = [period.member, period.fault].filter(Boolean).join(", ");
      descriptions.push(`${partition}: ${text} from ${formatDuration(period.t)}`);
      if (b - a > text.length * 7) svg(chart, "text", { x: a + 6, y: y + laneHeight - 5, class: "halo" }, text);
    });
  });
  chart.setAttribute("aria-label", `Assignment in group ${name}. ${descriptions.join("; ")}`);
}

/**
 * Draws the messages in each queue, and the messages that its consumers have processed. All lanes share one scale.
 * @param {import("./frame.js").Frame} frame
 */
export function drawQueues(frame) {
  const { run, runs, x, width } = frame, lanes = run.beside || [];
  if (!lanes.length) return;
  const laneHeight = 17, top = maxOf(runs.flatMap(r => (r.beside || []).map(lane => lane.most)));
  const finalCount = (/** @type {typeof lanes[0]} */ lane) => formatCount(lane.curve[lane.curve.length - 1]);
  const chart = addChart(frame, "Queues and their consumers (left: the count at the end)", lanes.length * (laneHeight + 3) + 20,
    `Queues and their consumers at the end. ${lanes.map(lane => `${lane.who}, ${lane.what}: ${finalCount(lane)}`).join("; ")}`);
  const view = svg(chart, "svg", { x: LEFT, y: 0, width: width - RIGHT - LEFT, height: lanes.length * (laneHeight + 3), style: "overflow: hidden" });
  lanes.forEach((lane, i) => {
    const base = i * (laneHeight + 3) + laneHeight + 1, points = [];
    for (let j = 0; j < lane.curve.length; j += 2) points.push(`${(x(lane.curve[j]) - LEFT).toFixed(1)},${(base - laneHeight * lane.curve[j + 1] / top).toFixed(1)}`);
    const [first, end] = [points[0], points[points.length - 1]].map(point => point.split(",")[0]);
    svg(view, "path", { d: `M${first},${base}L${points.join("L")}L${end},${base}Z`, class: "owned" });
    svg(view, "text", { x: 6, y: base - 4, class: "halo" }, `${lane.who}: ${lane.what}`);
    svg(chart, "text", { x: LEFT - 6, y: base - 4, class: "lane" }, finalCount(lane));
  });
  drawTimeAxis(frame, chart, lanes.length * (laneHeight + 3));
}

/**
 * The time spans of a group's rebalances, without those of its start-up.
 * @param {Run} run @param {string} name of the group
 */
export function rebalances(run, name) {
  const group = run.groups[name], from = run.after_start_up?.[name]?.from ?? 0;
  /** @type {{begin: number, end: number | null}[]} */
  const found = [];
  let current = null;
  for (const [t, state] of group.states) {
    if ((state === "joining" || state === "assigning") && !current) found.push(current = { begin: t, end: /** @type {number | null} */ (null) });
    if (current && (state === "working" || state === "empty" || state === "dead")) { current.end = t; current = null; }
  }
  const first = group.states[0], wasFormed = first && (first[1] === 'working' || !first[4] && first[2] > 1);
  return found.filter((span, i) => (i > 0 || wasFormed) && (span.end === null || span.end > from));
}

/**
 * Draws a rebalance of the consumer protocol with a lane for each member. Each bar is a time in which the member's
 * partitions do not change. Returns a summary.
 * @param {HTMLElement} root @param {Run} run @param {Group} group @param {{begin: number, end: number | null}} rebalance @param {number} unit
 */
function drawReconciliation(root, run, group, rebalance, unit) {
  const end = rebalance.end === null ? run.end : rebalance.end, pad = (end - rebalance.begin) * 0.15 || 0.1, from = rebalance.begin - pad, to = end + pad;
  /** @type {Map<string, [number, string[]][]>} */
  const lanes = new Map();
  for (const [t, member, partitions] of group.owners) {
    const steps = t <= from ? [] : lanes.get(member) || [];
    if (t <= to && (!steps.length || String(steps[steps.length - 1][1]) !== String(partitions))) lanes.set(member, [...steps, [Math.max(t, from), partitions]]);
  }
  // A member that failed reports no revocation, so its partitions count only until another member has them.
  const isOwner = (/** @type {string} */ member) => Object.keys(run.partitions).some(p => ownerOf(group, p, from) === member);
  const members = [...lanes].filter(([member, steps]) => steps[0][0] > from || steps.length > 1 || isOwner(member)).sort(([a], [b]) => a.localeCompare(b, "en", { numeric: true }));
  const width = Math.max(320, root.clientWidth / unit), laneHeight = 20, height = members.length * (laneHeight + 4) + 22;
  const x = d3.scaleLinear().domain([from, to]).range([LEFT + 10, width - 10]);
  const chart = svg(root, "svg", { width: width * unit, height: height * unit, viewBox: `0 0 ${width} ${height}`, role: "img" });
  const descriptions = members.map(([member, steps], i) => {
    const y = i * (laneHeight + 4) + 1, status = machineState(run, member, rebalance.begin);
    svg(chart, "text", { x: LEFT + 2, y: y + 14, class: "lane" }, member);
    return `${member}: ` + steps.map(([t, partitions], step) => {
      const until = step + 1 < steps.length ? steps[step + 1][0] : to, failed = !status.working && t < rebalance.begin && partitions.length > 0;
      const text = failed ? stateLabel(status.state) : partitions.length ? `consumes ${pluralize(partitions.length, "partition")}` : "no partitions";
      svg(chart, "rect", { x: x(t), y, width: Math.max(1, x(until) - x(t) - 1), height: laneHeight, class: failed ? "owned dead" : partitions.length ? "works" : "waits" });
      if (x(until) - x(t) > text.length * 7) svg(chart, "text", { x: x(t) + 6, y: y + 14, class: "halo" }, text);
      return t > from ? `${text} from ${formatDuration(t)}` : text;
    }).join(", ");
  });
  drawRebalanceAxis(chart, x, [rebalance.begin, end], width, height);
  chart.setAttribute("aria-label", descriptions.join("; "));
  return `the partitions of ${pluralize(members.filter(([, steps]) => steps.length > 1 || steps[0][0] > from).length, "member")} changed`;
}

/**
 * Draws the time axis of a rebalance, and marks its start and end.
 * @param {SVGElement} chart @param {{(t: number): number, ticks(count: number): number[]}} x @param {[number, number]} span @param {number} width @param {number} height
 */
function drawRebalanceAxis(chart, x, [begin, end], width, height) {
  for (const [t, text] of /** @type {[number, string][]} */ ([[begin, "the rebalance starts"], [end, "the rebalance ends"]]))
    svg(chart, "line", { x1: x(t), x2: x(t), y1: 0, y2: height - 20, class: "moment" }).appendChild(document.createElementNS("http://www.w3.org/2000/svg", "title")).textContent = text;
  for (const tick of x.ticks(Math.max(3, width / 130))) svg(chart, "text", { x: x(tick), y: height - 4, class: "tick" }, `${d3.format(".6~g")(tick)} s`);
}

/**
 * Draws one rebalance with a lane for each member. Members that have joined wait for the others. Returns a summary.
 * @param {HTMLElement} root @param {Run} run @param {string} name @param {{begin: number, end: number | null}} rebalance @param {number} unit
 */
export function drawRebalance(root, run, name, rebalance, unit) {
  const group = run.groups[name], end = rebalance.end === null ? run.end : rebalance.end;
  if (group.states.some(([t, state]) => state === "assigning" && t >= rebalance.begin && t <= end)) return drawReconciliation(root, run, group, rebalance, unit);
  const owned = (/** @type {string} */ member) => group.owners.filter(o => o[1] === member && o[0] <= rebalance.begin + 1e-6).pop();
  const joins = group.joins.filter(j => j[0] >= rebalance.begin - 1e-6 && j[0] <= end);
  const members = [...new Set([...group.owners.filter(o => o[0] <= rebalance.begin + 1e-6 && o[2].length).map(o => o[1]), ...joins.map(j => j[1])])]
    .filter(member => { const o = owned(member); return joins.some(j => j[1] === member) || o && o[2].length; }).sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  const silences = members.map(member => (run.silences[member] || []).find(s => s[0] < rebalance.begin && (s[1] === null || s[1] >= rebalance.begin - 1e-6)));
  const earliest = Math.min(rebalance.begin, ...silences.filter(Boolean).map(s => /** @type {[number, number | null]} */ (s)[0]));
  const start = Math.max(earliest, rebalance.begin - 0.7 * (end - rebalance.begin));  // a long gap in heartbeats must not fill the chart
  const width = Math.max(320, root.clientWidth / unit), laneHeight = 20, height = members.length * (laneHeight + 4) + 22;
  const pad = (end - start) * 0.04 || 0.01, x = d3.scaleLinear().domain([start - pad, end + pad]).range([LEFT + 10, width - 10]);
  const chart = svg(root, "svg", { width: width * unit, height: height * unit, viewBox: `0 0 ${width} ${height}`, role: "img" });
  /** @type {string[]} */
  const descriptions = [];
  const drawBar = (/** @type {number} */ a, /** @type {number} */ b, /** @type {number} */ y, /** @type {string} */ kind, /** @type {string} */ text) => {
    svg(chart, "rect", { x: x(a), y, width: Math.max(1, x(b) - x(a)), height: laneHeight, class: kind });
    if (x(b) - x(a) > text.length * 7) svg(chart, "text", { x: x(a) + 6, y: y + 14, class: "halo" }, text);
  };
  members.forEach((member, i) => {
    const y = i * (laneHeight + 4) + 1, silence = silences[i], join = joins.find(j => j[1] === member), joinTime = join ? join[0] : end;
    svg(chart, "text", { x: LEFT + 2, y: y + 14, class: "lane" }, member);
    const state = machineState(run, member, rebalance.begin).state;
    if (silence) drawBar(Math.max(start - pad, silence[0]), rebalance.begin, y, "owned dead", `${stateLabel(state)}, no heartbeat for ${formatDuration(rebalance.begin - silence[0])}`);
    else drawBar(start - pad, rebalance.begin, y, "works", "");
    const missesJoin = !join;
    drawBar(rebalance.begin, joinTime, y, missesJoin ? "owned dead" : "works", missesJoin ? "does not rejoin" : joinTime - rebalance.begin > (end - rebalance.begin) / 20 ? "has not joined yet" : "");
    if (!missesJoin) drawBar(joinTime, end, y, "waits", "waits for its assignment");
    drawBar(end, end + pad, y, missesJoin ? "nobody" : "works", "");
    descriptions.push(`${member}: ${missesJoin ? "does not rejoin" : `joins at ${formatDuration(joinTime)} and waits ${formatDuration(end - joinTime)}`}`);
  });
  drawRebalanceAxis(chart, x, [rebalance.begin, end], width, height);
  chart.setAttribute("aria-label", descriptions.join("; "));
  const joined = members.filter(member => joins.some(j => j[1] === member)), missing = members.filter(member => !joined.includes(member));
  return `${pluralize(joined.length, "member")} joined` + (missing.length ? `, ${missing.length > 3 ? missing.length : joinWithAnd(missing)} did not` : "");
}
