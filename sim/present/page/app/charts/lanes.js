// Who is taken for the leader, who reads what, who waits for whom: a lane each, over time.
import { svg } from "../common/dom.js";
import { believes, ownerState, machine, most, owner, truth } from "../model/state.js";
import { LEFT, RIGHT, axis, figure } from "./frame.js";
import { colour, count, list, many, seconds, stateLabel } from "../model/text.js";

/**
 * The instants at which anything that lanes show may change.
 * @param {import("./frame.js").Frame} frame @param {[number, ...any[]][][]} steps
 */
function turns({ run, range }, steps) {
  const all = new Set([range[0], range[1]]);
  for (const one of [...steps, ...Object.values(run.machines), run.cuts]) for (const [t] of one) all.add(t);
  return [...all].filter(t => t >= range[0] && t <= range[1]).sort((a, b) => a - b);
}

/**
 * Truth first, then the controller, the brokers and the clients; each in the colour of the broker it takes for the leader.
 * @param {import("./frame.js").Frame} frame @param {string} name
 */
export function knowledge(frame, name) {
  const { run, x, range } = frame, p = run.partitions[name];
  const reads = (/** @type {string} */ who) => run.groups[who.split("/")[0]].owners.some(o => o[1] === who && o[2].includes(name));
  const clients = Object.keys(p.beliefs).filter(w => !w.startsWith("broker ") && (!w.includes("/") || !run.groups[w.split("/")[0]] || reads(w)));
  const lanes = ["actual", "controller", ...p.replicas.map(b => "broker " + b), ...clients.slice(0, 8)];
  const tall = 15, first = 26, picture = figure(frame, `Leader of ${name}: actual, and in each machine's metadata`, lanes.length * (tall + 3) + first - tall + 2);
  const times = turns(frame, [p.registration, ...Object.values(p.beliefs)]);
  /** @type {string[]} */
  const told = [];  // the same for who cannot see it
  lanes.forEach((lane, i) => {
    /** @type {string[]} */
    const heard = [];
    const y = i * (tall + 3) + 1 + (i ? first - tall : 0), deep = i ? tall : first;
    svg(picture, "text", { x: LEFT - 6, y: y + deep / 2 + 4, class: "lane" + (i ? "" : " strong") }, lane);
    /** @type {{t: number, who: number[], wrong: boolean, key: string, unborn: boolean} | null} */
    let open = null;
    const close = (/** @type {number} */ t) => {
      if (!open || t <= open.t) return;
      const a = x(open.t), b = x(t), h = deep / Math.max(1, open.who.length), wrong = open.wrong;
      heard.push(`${open.who.length ? "broker " + open.who.join(" and ") : "no leader"} until ${seconds(t)}`);
      open.who.forEach((leader, j) => {
        svg(picture, "rect", { x: a, y: y + j * h, width: Math.max(1, b - a), height: h, class: `belief ${colour(leader)}${wrong ? " wrong" : ""}` });
        if (b - a > 16) svg(picture, "text", { x: a + 5, y: y + (j + 0.5) * h + 4, class: "on " + colour(leader) }, String(leader));
      });
      if (open.who.length) return;
      svg(picture, "rect", { x: a, y, width: Math.max(1, b - a), height: deep, class: "nobody" });
      const text = open.unborn ? (b - a > 120 ? "not created yet" : "none") : b - a > 120 ? "no active leader" : "none";
      if (b - a > 60 && !i) svg(picture, "text", { x: (a + b) / 2, y: y + deep / 2 + 4, class: "strong middle" }, text);
    };
    for (const t of times) {
      const now = truth(run, name, t + 1e-6), belief = i ? believes(run, name, lane, t + 1e-6) : null;
      const who = i ? (belief && belief > 0 ? [belief] : []) : now.leaders;
      const news = now.kind === "unheard" && who[0] === now.official;
      const wrong = i > 0 && who.length > 0 && !news && (!now.leaders.includes(who[0]) || who[0] !== now.official && now.kind === "two");
      const key = who.join() + wrong;
      if (open && open.key === key) continue;
      close(t);
      open = { t, who, wrong, key, unborn: now.kind === "unborn" };
    }
    close(range[1]);
    told.push(`${lane}: ${heard.join(", ")}`);
  });
  picture.setAttribute("aria-label", `Leader of ${name}. ${told.join(". ")}`);
}

/**
 * Which member owns each partition; hatched while that member does nothing and nobody has noticed.
 * @param {import("./frame.js").Frame} frame @param {string} name @param {string[]} partitions
 */
export function ownership(frame, name, partitions) {
  const { run, x, range } = frame, group = run.groups[name];
  const read = partitions.filter(p => group.owners.some(o => o[2].includes(p)));
  if (new Set(group.owners.map(o => o[1])).size < 2 || !read.length) return;
  const times = turns(frame, [group.owners]), all = read.map(partition => {
    /** @type {{t: number, who: string | null, dead: string}[]} */
    const pieces = [];
    for (const t of times) {
      const who = owner(group, partition, t + 1e-6), dead = ownerState(run, group, partition, t + 1e-6);
      const last = pieces[pieces.length - 1];
      if (!last || last.who !== who || last.dead !== dead) pieces.push({ t, who, dead });
    }
    return pieces;
  });
  if (all.every(pieces => pieces.filter(piece => piece.who).length < 2)) return;  // the logs tell who reads
  const tall = 17, picture = figure(frame, `Assignment in group ${name} (hatched: the owner is not consuming)`, read.length * (tall + 3) + 2);
  /** @type {string[]} */
  const told = [];
  read.forEach((partition, i) => {
    const y = i * (tall + 3) + 1, pieces = all[i];
    svg(picture, "text", { x: LEFT - 6, y: y + tall - 5, class: "lane" }, partition);
    pieces.forEach((piece, j) => {
      const a = x(piece.t), b = x(j + 1 < pieces.length ? pieces[j + 1].t : range[1]);
      if (!piece.who || b - a < 0.5) return;
      svg(picture, "rect", { x: a, y, width: b - a, height: tall, class: "owned" + (piece.dead ? " dead" : "") });
      const text = piece.who + (piece.dead ? ", " + stateLabel(piece.dead) : "");
      told.push(`${partition}: ${text} from ${seconds(piece.t)}`);
      if (b - a > text.length * 7) svg(picture, "text", { x: a + 6, y: y + tall - 5, class: "halo" }, text);
    });
  });
  picture.setAttribute("aria-label", `Assignment in group ${name}. ${told.join("; ")}`);
}

/**
 * Queues beside the cluster: what each still holds, what each of their consumers has worked through. One scale for all.
 * @param {import("./frame.js").Frame} frame
 */
export function beside(frame) {
  const { run, runs, x, width } = frame, lanes = run.beside || [];
  if (!lanes.length) return;
  const tall = 17, top = most(runs.flatMap(r => (r.beside || []).map(lane => lane.most)));
  const last = (/** @type {typeof lanes[0]} */ lane) => count(lane.curve[lane.curve.length - 1]);
  const picture = figure(frame, "Queues and their consumers (left: the count at the end)", lanes.length * (tall + 3) + 20,
    `Queues and their consumers at the end. ${lanes.map(lane => `${lane.who}, ${lane.what}: ${last(lane)}`).join("; ")}`);
  const view = svg(picture, "svg", { x: LEFT, y: 0, width: width - RIGHT - LEFT, height: lanes.length * (tall + 3), style: "overflow: hidden" });
  lanes.forEach((lane, i) => {
    const base = i * (tall + 3) + tall + 1, points = [];
    for (let j = 0; j < lane.curve.length; j += 2) points.push(`${(x(lane.curve[j]) - LEFT).toFixed(1)},${(base - tall * lane.curve[j + 1] / top).toFixed(1)}`);
    const [first, end] = [points[0], points[points.length - 1]].map(point => point.split(",")[0]);
    svg(view, "path", { d: `M${first},${base}L${points.join("L")}L${end},${base}Z`, class: "owned" });
    svg(view, "text", { x: 6, y: base - 4, class: "halo" }, `${lane.who}: ${lane.what}`);
    svg(picture, "text", { x: LEFT - 6, y: base - 4, class: "lane" }, last(lane));
  });
  axis(frame, picture, lanes.length * (tall + 3));
}

/**
 * Rebalances after the first one, as spans.
 * @param {Group} group
 */
export function rebalances(group) {
  /** @type {{begin: number, end: number | null, members: string[]}[]} */
  const found = [];
  let last = null;
  for (const [t, state] of group.states) {
    if (state === "joining" && !last) found.push(last = { begin: t, end: /** @type {number | null} */ (null), members: /** @type {string[]} */ ([]) });
    if (last && (state === "working" || state === "empty" || state === "dead")) { last.end = t; last = null; }
  }
  return found.filter((one, i) => i > 0 || group.states[0][2] > 1);
}

/**
 * One rebalance from close by: a lane for each member; who has joined waits for those who have not.
 * @param {HTMLElement} root @param {Run} run @param {string} name @param {{begin: number, end: number | null}} which @param {number} unit
 */
export function rebalance(root, run, name, which, unit) {
  const group = run.groups[name], end = which.end === null ? run.end : which.end;
  const owned = (/** @type {string} */ who) => group.owners.filter(o => o[1] === who && o[0] <= which.begin + 1e-6).pop();
  const joins = group.joins.filter(j => j[0] >= which.begin - 1e-6 && j[0] <= end);
  const members = [...new Set([...group.owners.filter(o => o[0] <= which.begin + 1e-6 && o[2].length).map(o => o[1]), ...joins.map(j => j[1])])]
    .filter(who => { const o = owned(who); return joins.some(j => j[1] === who) || o && o[2].length; }).sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  const quiet = members.map(who => (run.silences[who] || []).find(s => s[0] < which.begin && (s[1] === null || s[1] >= which.begin - 1e-6)));
  const since_ = Math.min(which.begin, ...quiet.filter(Boolean).map(s => /** @type {[number, number | null]} */ (s)[0]));
  const start = Math.max(since_, which.begin - 0.7 * (end - which.begin));  // a long silence would leave no room for the rest
  const width = Math.max(320, root.clientWidth / unit), tall = 20, height = members.length * (tall + 4) + 22;
  const pad = (end - start) * 0.04 || 0.01, x = d3.scaleLinear().domain([start - pad, end + pad]).range([LEFT + 10, width - 10]);
  const picture = svg(root, "svg", { width: width * unit, height: height * unit, viewBox: `0 0 ${width} ${height}`, role: "img" });
  /** @type {string[]} */
  const told = [];
  const box = (/** @type {number} */ a, /** @type {number} */ b, /** @type {number} */ y, /** @type {string} */ kind, /** @type {string} */ text) => {
    svg(picture, "rect", { x: x(a), y, width: Math.max(1, x(b) - x(a)), height: tall, class: kind });
    if (x(b) - x(a) > text.length * 7) svg(picture, "text", { x: x(a) + 6, y: y + 14, class: "halo" }, text);
  };
  members.forEach((who, i) => {
    const y = i * (tall + 4) + 1, silence = quiet[i], join = joins.find(j => j[1] === who), came = join ? join[0] : end;
    svg(picture, "text", { x: LEFT + 2, y: y + 14, class: "lane" }, who);
    const state = machine(run, who, which.begin).state;
    if (silence) box(Math.max(start - pad, silence[0]), which.begin, y, "owned dead", `${stateLabel(state)}, no heartbeat for ${seconds(which.begin - silence[0])}`);
    else box(start - pad, which.begin, y, "works", "");
    const gone = !join;
    box(which.begin, came, y, gone ? "owned dead" : "works", gone ? "does not rejoin" : came - which.begin > (end - which.begin) / 20 ? "has not joined yet" : "");
    if (!gone) box(came, end, y, "waits", "waits for its assignment");
    box(end, end + pad, y, gone ? "nobody" : "works", "");
    told.push(`${who}: ${gone ? "does not rejoin" : `joins at ${seconds(came)} and waits ${seconds(end - came)}`}`);
  });
  for (const [t, text] of /** @type {[number, string][]} */ ([[which.begin, "the rebalance starts"], [end, "the rebalance ends"]]))
    svg(picture, "line", { x1: x(t), x2: x(t), y1: 0, y2: height - 20, class: "moment" }).appendChild(document.createElementNS("http://www.w3.org/2000/svg", "title")).textContent = text;
  for (const tick of x.ticks(Math.max(3, width / 130))) svg(picture, "text", { x: x(tick), y: height - 4, class: "tick" }, `${d3.format(".6~g")(tick)} s`);
  picture.setAttribute("aria-label", told.join("; "));
  const joined = members.filter(member => joins.some(j => j[1] === member)), missing = members.filter(member => !joined.includes(member));
  return `${many(joined.length, "member")} joined` + (missing.length ? `, ${missing.length > 3 ? missing.length : list(missing)} did not` : "");
}
