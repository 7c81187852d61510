// Runs every action and setting that the menu offers, for one machine of each kind and state.
// Each action must be valid and have its effect. A timeline entry must not change the run before its time.
// With KAFKASIM_QUICK, it checks all menus, and runs a sample of their entries.
// Usage: node menu_actions.js PROGRAM
const assert = require("assert/strict");
const { spawnSync } = require("child_process");
const fs = require("fs");
const os = require("os");
const path = require("path");

const APP = path.join(__dirname, "../../../sim/web/app");
const CLICK_SECONDS = 4;
const ONE_IN = process.env.KAFKASIM_QUICK ? 10 : 1;
const HEADER = `name: menu
start: warm
duration: 8s
topics: { orders: { assignment: [[1, 2, 3]] }, invoices: {} }
`;
const CLIENTS = `producers: { shop: { topic: orders, rate: 10/s, config: { enable.idempotence: true } } }
consumers: { billing: { topics: [orders], members: 2 } }
`;
const STOPS = "crash shutdown freeze";

/** `offers` has the complete menus of some targets. */
const CASES = [
  {
    name: "a healthy cluster",
    text: CLIENTS,
    offers: {
      "broker 1": `${STOPS} isolate-servers isolate degrade`,
      "controller 101": `${STOPS} isolate degrade`,
      "shop": `${STOPS} isolate degrade`,
      "billing/1": `${STOPS} isolate slow join`,
      "billing": "join",
      "shop to broker 1": "cut degrade",
    },
  },
  {
    name: "faults of processes",
    text: CLIENTS,
    faults: ["crash: broker 2", "freeze: broker 3", "power_loss: controller", "shutdown: billing/2", "freeze: shop",
      "id: slow-1, slow: billing/1, process: 1s", "id: disk, slow_disk: broker 1, by: 10x"],
    offers: { "broker 2": "start", "broker 3": "thaw crash", "billing/1": `repair ${STOPS} isolate join` },
  },
  {
    name: "faults of the network",
    text: CLIENTS,
    faults: ["isolate: broker 3", "id: cut-1, cut: shop, from: broker 1", "id: far, degrade: broker 2, latency: 9ms"],
    offers: { "broker 3": `repair ${STOPS}`, "shop to broker 1": "repair" },
  },
  { name: "a click in the settle phase", text: CLIENTS, faults: ["crash: broker 1"], t: Infinity,
    offers: { "broker 1": "start" } },
  { name: "a click at the time of a fault", text: CLIENTS, faults: ["freeze: broker 1"], t: 2,
    offers: { "broker 1": "thaw crash" } },
  { name: "a controller quorum", text: "cluster: { controllers: 3 }\n", faults: ["crash: controller 102"],
    offers: { "controller 102": "start" } },
  { name: "ZooKeeper", text: "kafka: 2.8\ncluster: { zookeeper: 3 }\n",
    offers: { "zookeeper 2": `${STOPS} isolate degrade` } },
  {
    name: "other clients",
    text: `producers:
  ledger: { topic: orders, rate: 5/s, transaction: { every: 1s }, config: { transactional.id: ledger } }
  web: { topic: orders, rate: 5/s, instances: 2, config: { acks: 1 } }
consumers:
  workers: { topics: [orders], share: true }
  audit: { assign: [orders-0] }
pipelines: { biller: { from: [orders], to: invoices } }
`,
    offers: {
      "ledger": `${STOPS} isolate degrade`,
      "web/2": `${STOPS} isolate degrade`,
      "audit": "",
      "workers": "join",
      "biller-group/1": `${STOPS} isolate slow join`,
    },
  },
];

const SETTING_CASES = [
  {
    text: CLIENTS,
    offers: {
      "cluster": "brokers seed",
      "topic orders": "partitions replicas min-isr unclean",
      "producer shop": "rate keys partitioner acks idempotence",
      "member billing/1": "members process commit protocol session poll-interval poll-records",
    },
  },
  {
    text: CASES.find(({ name }) => name === "other clients").text,
    offers: {
      "producer ledger": "rate keys partitioner",
      "group workers": "members process poll-interval poll-records",
      "group audit": "process commit poll-records",
      "group biller-group": "delivery",
    },
  },
];

let entriesSeen = 0;
const runsEntry = () => entriesSeen++ % ONE_IN === 0;

/** Node treats the files of the report as modules only below a package.json that says so. */
async function loadModules(folder) {
  fs.cpSync(APP, path.join(folder, "app"), { recursive: true });
  fs.writeFileSync(path.join(folder, "package.json"), JSON.stringify({ type: "module" }));
  const names = ["live/menu_actions", "live/scenario_changes", "live/settings_table", "model/state"];
  return Object.assign({}, ...await Promise.all(names.map(name => import(path.join(folder, "app", `${name}.js`)))));
}

function simulate(folder, text, entries, sets) {
  const file = path.join(folder, "menu.yaml");
  const out = path.join(folder, "report.html");
  fs.writeFileSync(file, `${HEADER}${text}timeline: [${entries.join(",\n  ")}]\n`);
  const words = ["report", file, "--out", out, ...sets.flatMap(set => ["--set", set])];
  const { status, stderr } = spawnSync(process.argv[2], words, { encoding: "utf8" });
  assert.equal(status, 0, `${entries} ${sets}\n${stderr}`);
  return JSON.parse(fs.readFileSync(out, "utf8").match(/id="data">(.*?)<\/script>/s)[1]).runs[0].run;
}

function targetsOf(frame) {
  const members = frame.groups.flatMap(group => group.members);
  const cards = { broker: frame.brokers, controller: frame.controllers, producer: frame.producers,
    group: frame.groups, member: members };
  return [...Object.entries(cards).flatMap(([kind, list]) => list.map(({ name }) => ({ kind, name }))),
    ...frame.links.map(({ client, broker }) => ({ kind: "link", client, broker }))];
}

function hasEffect(app, action, { name, client, broker }, before, after, t) {
  const { state, dead } = app.machineState(after, name || client, t);
  const activeFaults = run => run.faults.filter(fault => fault.end === null || fault.end > t).length;
  const effects = {
    "crash": () => state === "crashed",
    "shutdown": () => state === "stopping" || state === "stopped",
    "freeze": () => state === "frozen",
    "thaw": () => !dead,
    "start": () => state === "starting" || !dead,
    "slow": () => state === "slow",
    "degrade": () => state === "bad link" || dead && activeFaults(after) > activeFaults(before),
    "isolate": () => state === "cut off",
    "isolate-servers": () => state === "cut off" && !app.isBlocked(after, "billing/1", name, t),
    "cut": () => app.isBlocked(after, client, broker, t) && app.isBlocked(after, broker, client, t),
    "join": () => Object.keys(after.machines).length > Object.keys(before.machines).length,
    "repair": () => activeFaults(after) < activeFaults(before),
  };
  return effects[action.key]();
}

/** The exact times of the messages of a batch depend on every random value before them. */
function historyBefore(run, t) {
  const partitions = Object.values(run.partitions).map(({ registration }) => registration.filter(step => step[0] < t));
  return [partitions, run.closeups.filter(closeup => closeup.t < t - 1).map(closeup => closeup.messages)];
}

/** `tested` has the combinations of action, machine and state that earlier cases have run. */
function checkCase(app, folder, tested, { name, text, faults = [], offers, t: clickTime = CLICK_SECONDS }) {
  const entries = faults.map(fault => `{ at: 2s, ${fault} }`);
  const run = simulate(folder, text, entries, []);
  const t = app.entryTime(run, clickTime);
  const frame = run.diagram.frames.filter(other => other.t <= t).pop();
  const shortRun = [`duration=${Math.ceil(t) + 1}s`, "settle=0s"];
  const menus = {};
  for (const target of targetsOf(frame).flatMap(card => app.singleTargets(card, run, frame))) {
    const actions = new app.MenuActions(run, frame, t).of(target);
    menus[target.name || `${target.client} to ${target.broker}`] = actions.map(action => action.key).join(" ");
    for (const action of actions) {
      const label = `${name}: ${action.entry}`;
      const machine = target.name || target.client;
      const { state } = app.machineState(run, machine, t);
      const sort = [action.key, target.kind, machine.replace(/\d+$/, ""), state].join();
      if (tested.has(sort) && (t === CLICK_SECONDS || !(target.name in offers))) continue;
      tested.add(sort);
      if (!runsEntry()) continue;
      const changed = simulate(folder, text, [...entries, action.entry], shortRun);
      assert.ok(hasEffect(app, action, target, run, changed, t), `${label} has no effect`);
      assert.deepEqual(historyBefore(changed, t), historyBefore(run, t), `${label} changes the past`);
    }
  }
  assert.deepEqual(Object.fromEntries(Object.keys(offers).map(target => [target, menus[target]])), offers);
}

/** Each choice must be valid, and be the current one afterwards. `offers` has the settings of each part. */
function checkSettings(app, folder, { text, offers }) {
  const shortRun = ["duration=1s", "settle=0s"];
  const run = simulate(folder, text, [], shortRun);
  for (const [part, keys] of Object.entries(offers)) {
    const [kind, name = kind] = part.split(" ");
    const { settings } = app.settingsOf(run, { kind, name });
    assert.equal(settings.map(setting => setting.key).join(" "), keys, part);
    for (const { key, choices } of settings) {
      for (const { text: choice, change } of choices.filter(other => !other.isCurrent && runsEntry())) {
        const changed = app.settingsOf(simulate(folder, text, [], [...change.edits, ...shortRun]), { kind, name });
        const current = changed.settings.find(other => other.key === key).choices.find(other => other.isCurrent);
        assert.equal(current.text, choice, change.label);
      }
    }
    for (const { edits } of app.additionsOf(run, { kind, name }).filter(runsEntry))
      simulate(folder, text, [], [...edits, ...shortRun]);
  }
}

async function main() {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), "kafkasim-menu-"));
  try {
    const app = await loadModules(folder);
    const tested = new Set();
    for (const testCase of CASES) checkCase(app, folder, tested, testCase);
    for (const testCase of SETTING_CASES) checkSettings(app, folder, testCase);
    console.log(`${Math.ceil(entriesSeen / ONE_IN)} of ${entriesSeen} entries were run, and have their effect`);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
}

main();
