// The settings that the dock offers for each part of the cluster. They all apply from the start. It uses no DOM.
import { clientOf } from "./scenario_changes.js";

/**
 * @typedef {{run: Run, name: string, values: Record<string, string | number>}} Part `values` are those of page.json.
 * @typedef {object} Setting
 * @property {string} key @property {string} label @property {string} note
 * @property {(part: Part) => string | number | undefined} current Undefined means that the part has no such setting.
 * @property {(part: Part) => (string | number)[]} choices
 * @property {(string | number)[]} [main] The few choices of a main setting.
 * @property {(part: Part, choice: string) => string[]} edits Each is PATH=VALUE.
 */

/** A topic with more partitions gets Kafka's own placement of replicas. */
const MAX_LISTED_PARTITIONS = 12;
const NEW_PRODUCERS = ["web", "mobile", "warehouse"];
const NEW_GROUPS = ["billing", "analytics", "audit"];
const NEW_TOPICS = ["payments", "refunds", "clicks"];

/** @param {number} last */
const upTo = last => Array.from({ length: last }, (_, i) => i + 1);
/** @param {Run} run */
const topicsOf = run => Object.keys(run.settings.min_isr).filter(topic => !topic.startsWith("__"));
/** @param {Run} run */
const brokerCount = run => Number(run.settings.values.cluster.brokers);

/**
 * Places the replicas in turn. Partition 0 keeps its leader if possible, so that a fault of that broker keeps its role.
 * @param {Run} run @param {string} topic @param {{partitions?: number, replicas?: number, brokers?: number}} changed
 */
function placement(run, topic, changed) {
  const { values, racks, brokers: ids } = run.settings;
  const { partitions = Number(values[topic].partitions), brokers = brokerCount(run) } = changed;
  const replicas = Math.min(brokers, changed.replicas ?? Number(values[topic]["replication factor"]));
  const edits = (/** @type {(string | number)[]} */ ...texts) => ["assignment", "partitions", "replication.factor"]
    .map((key, i) => `topics.${topic}.${key}=${texts[i]}`);
  if (partitions > MAX_LISTED_PARTITIONS || Object.keys(racks).length) return edits("null", partitions, replicas);
  const leader = (run.partitions[`${topic}-0`]?.replicas[0] ?? ids[0]) - ids[0];
  const lists = upTo(partitions).map(p => upTo(replicas).map(r => ids[0] + (leader + p + r - 2) % brokers));
  return edits(JSON.stringify(lists), "null", "null");
}

/**
 * A setting with fixed choices. `table` maps each choice to its value in a scenario, and its value in page.json if
 * that differs.
 * @param {string} path with NAME for the part @param {string} field of the part's values
 * @param {Record<string, string | [string, string]>} table
 * @returns {Pick<Setting, "current" | "choices" | "edits">}
 */
function listed(path, field, table) {
  const rows = Object.entries(table).map(([text, value]) => [text, ...Array.isArray(value) ? value : [value, value]]);
  return {
    current: ({ values }) => rows.find(row => row[2] === values[field])?.[0] ?? values[field],
    choices: () => rows.map(([text]) => text),
    edits: ({ name }, choice) => [`${path.replace("NAME", name)}=${rows.find(([text]) => text === choice)?.[1]}`],
  };
}

/** @param {string} section @param {string} name @param {Record<string, string>} table */
const config = (section, name, table) => listed(`${section}.NAME.config.${name}`, name, table);
/** @param {string[]} texts as page.json has them, such as "1,000/s" or "20 ms" */
const literals = texts => Object.fromEntries(texts.map(text => [text, pair(text.replace(/[ ,]/g, ""), text)]));
/** @param {string} value @param {string} recorded @returns {[string, string]} */
const pair = (value, recorded) => [value, recorded];
const ON_OFF = { off: "false", on: "true" };

/** @param {Part} part */
function protocolOf({ values }) {
  if (values["group.protocol"] === "consumer") return "consumer";
  const assignors = values["partition.assignment.strategy"];
  return assignors === undefined ? undefined : assignors === "cooperative-sticky" ? "cooperative" : "eager";
}

/** @param {Part} part @param {string} protocol */
function protocolEdits({ name }, protocol) {
  const settings = protocol === "consumer"
    ? ["partition.assignment.strategy=null", "session.timeout.ms=null", "heartbeat.interval.ms=null",
      "group.protocol=consumer"]
    : ["group.protocol=null", "group.remote.assignor=null",
      `partition.assignment.strategy=${protocol === "eager" ? "range" : "cooperative-sticky"}`];
  return settings.map(setting => `consumers.${name}.config.${setting}`);
}

/** @type {Record<string, Setting[]>} */
const SETTINGS = {
  cluster: [
    {
      key: "brokers", label: "Brokers",
      note: "The replicas are spread over the brokers. Fewer brokers can lower the number of replicas.",
      current: ({ values }) => values.brokers,
      choices: () => upTo(7),
      edits: ({ run }, count) => [`cluster.brokers=${count}`,
        ...topicsOf(run).flatMap(topic => placement(run, topic, { brokers: Number(count) }))],
    },
    {
      key: "seed", label: "Random seed", note: "Another seed runs the same scenario with other random delays.",
      current: ({ run }) => run.seed,
      choices: () => upTo(7),
      edits: (_, seed) => [`seed=${seed}`],
    },
  ],
  topic: [
    {
      key: "partitions", label: "Partitions", main: [1, 3, 6],
      note: "A group gives each partition to one member, so more members need more partitions.",
      current: ({ values }) => values.partitions,
      choices: () => [1, 2, 3, 4, 6, 8, 12],
      edits: ({ run, name }, count) => placement(run, name, { partitions: Number(count) }),
    },
    {
      key: "replicas", label: "Replicas", main: [1, 2, 3],
      note: "The number of brokers that have a copy of each partition.",
      current: ({ values }) => values["replication factor"],
      choices: ({ run }) => upTo(Math.min(7, brokerCount(run))),
      edits: ({ run, name }, count) => placement(run, name, { replicas: Number(count) }),
    },
    {
      key: "min-isr", label: "Minimum ISR", main: [1, 2, 3],
      note: "min.insync.replicas. With fewer in-sync replicas, writes with acks=all fail. "
        + "Kafka limits it to the number of replicas.",
      current: ({ run, name }) => run.settings.min_isr[name],
      choices: ({ values }) => upTo(Math.min(7, Number(values["replication factor"]))),
      edits: ({ name }, count) => [`topics.${name}.config.min.insync.replicas=${count}`],
    },
    {
      key: "unclean", label: "Unclean elections",
      note: "If no in-sync replica is left, a replica that lacks records may become the leader.",
      ...config("topics", "unclean.leader.election.enable", ON_OFF),
    },
  ],
  producer: [
    {
      key: "rate", label: "Rate", main: ["1/s", "10/s", "1,000/s"],
      note: "The records that each instance of the application sends.",
      ...listed("producers.NAME.rate", "rate", literals(["1/s", "10/s", "50/s", "100/s", "200/s", "1,000/s"])),
    },
    {
      key: "keys", label: "Keys", note: "Records with the same key belong together, such as those of one customer.",
      ...listed("producers.NAME.key", "key", {
        "none": "none", "one": pair("constant(k0)", "always k0"),
        "four": pair("sequence(4)", "4 keys, round-robin"), "ten": pair("uniform(10)", "10 keys"),
        "hundred": pair("uniform(100)", "100 keys"), "hot key": pair("hot(80%, 100)", "100 keys, one hot key"),
      }),
    },
    {
      key: "partitioner", label: "Partitioner",
      note: "By key, all records of a key go to one partition. Round-robin ignores the key.",
      ...listed("producers.NAME.partition", "partitioner",
        { "by key": pair("null", "default"), "round-robin": pair("round_robin", "round-robin") }),
    },
    {
      key: "acks", label: "acks", main: ["0", "1", "all"],
      note: "The producer waits for no broker, the leader, or all in-sync replicas.",
      current: ({ values }) => values.acks,
      choices: () => ["0", "1", "all"],
      // Kafka rejects an explicit enable.idempotence=true without acks=all.
      edits: ({ name, values }, acks) => [`acks=${acks}`,
        ...values["enable.idempotence"] === "true" ? ["enable.idempotence=null"] : [],
      ].map(setting => `producers.${name}.config.${setting}`),
    },
    {
      key: "idempotence", label: "Idempotence",
      note: "The broker detects retries, so they neither duplicate nor reorder records. It also sets acks=all.",
      ...config("producers", "enable.idempotence", ON_OFF),
      edits: ({ name }, choice) => [`enable.idempotence=${choice === "on"}`, ...choice === "on" ? ["acks=all"] : []]
        .map(setting => `producers.${name}.config.${setting}`),
    },
  ],
  group: [
    {
      key: "members", label: "Members", main: [1, 2, 3],
      note: "The consumers that share the partitions when the run starts.",
      current: ({ values }) => values.members,
      choices: () => [1, 2, 3, 4, 6, 8, 12],
      edits: ({ name }, count) => [`consumers.${name}.members=${count}`],
    },
    {
      key: "process", label: "Processing time", note: "The time that a member needs for one record.",
      ...listed("consumers.NAME.process", "time per record",
        literals(["0 s", "1 ms", "5 ms", "20 ms", "50 ms", "200 ms", "1 s"])),
    },
    {
      key: "commit", label: "Commits",
      note: "After a crash, the group continues at the last commit. Later records are redelivered.",
      ...listed("consumers.NAME.commit", "commit", {
        "automatic": pair("auto", "automatic"), "after each poll": pair("sync", "sync"),
        "after each record": pair("sync.record", "sync after each record"),
        "before processing": pair("before", "before processing"),
      }),
    },
    {
      key: "protocol", label: "Rebalance protocol",
      note: "An eager rebalance revokes all partitions. The other two revoke only the partitions that move.",
      current: protocolOf,
      choices: () => ["eager", "cooperative", "consumer"],
      edits: protocolEdits,
    },
    {
      key: "session", label: "Session timeout",
      note: "The group removes a member that sends no heartbeat for this time.",
      ...config("consumers", "session.timeout.ms", { "6 s": "6000", "10 s": "10000", "45 s": "45000" }),
    },
    {
      key: "poll-interval", label: "Poll interval",
      note: "max.poll.interval.ms. A member that does not poll for this time leaves the group.",
      ...config("consumers", "max.poll.interval.ms",
        { "3 s": "3000", "10 s": "10000", "30 s": "30000", "5 min": "300000" }),
    },
    {
      key: "poll-records", label: "Records per poll",
      note: "max.poll.records. A member processes up to this many records before it polls again.",
      ...config("consumers", "max.poll.records", { 1: "1", 10: "10", 100: "100", 500: "500" }),
    },
  ],
  pipeline: [
    {
      key: "delivery", label: "Delivery", main: ["at_least_once", "at_most_once", "transactional"],
      note: "Whether a crash can repeat outputs, skip them, or do neither.",
      current: ({ values }) => values.delivery,
      choices: () => ["at_least_once", "at_most_once", "transactional"],
      edits: ({ name }, choice) => [`pipelines.${name}.delivery=${choice}`],
    },
  ],
};

/**
 * The part that has the settings of a target, and the keys of the settings that it lacks.
 * @param {Run} run @param {MenuTarget} target @returns {Part & {kind: string, lacks: string[]}}
 */
function partOf(run, { kind, name: machine = "" }) {
  const { values, switches = [] } = run.settings;
  const name = kind === "topic" ? machine : clientOf(machine);
  const frames = run.diagram.frames;  // a client may be down in the current frame
  const producers = frames.flatMap(frame => frame.producers);
  const part = { run, kind, name, values: values[machine] ?? values[name] ?? values[`${name}/1`], lacks: [] };
  if (kind === "producer") {
    const isTransactional = producers.some(card => card.transaction && clientOf(card.name) === name);
    return { ...part, lacks: isTransactional ? ["acks", "idempotence"] : [] };
  }
  if (kind !== "group" && kind !== "member") return part;
  const pipeline = clientOf(producers.find(card => card.pipeline === name)?.name ?? "");
  const delivery = switches.find(setting => setting.name === "delivery" && setting.who === pipeline)?.value;
  if (pipeline) return { ...part, kind: "pipeline", name: pipeline, values: delivery ? { delivery } : {} };
  const groupKind = frames[0]?.groups.find(group => group.name === name)?.kind;
  const lacks = groupKind === "share" ? ["commit", "protocol", "session"]
    : groupKind === "manual" ? ["members", "protocol", "session", "poll-interval"] : [];
  return { ...part, kind: "group", values: values[name] && { "time per record": "varies", ...values[name] }, lacks };
}

/** @param {Run} run @param {MenuTarget} target @returns {{owner: string, settings: MenuSetting[]}} */
export function settingsOf(run, target) {
  const part = partOf(run, target);
  const owner = part.kind === "cluster" ? "the cluster" : `${part.kind} ${part.name}`;
  const rows = (part.values && SETTINGS[part.kind] || [])
    .filter(setting => !part.lacks.includes(setting.key) && setting.current(part) !== undefined);
  const settings = rows.map(({ key, label, note, main, current, choices, edits }) => {
    const before = String(current(part));
    const texts = [...new Set([...choices(part).map(String), before])];
    const changeTo = (/** @type {string} */ text) => ({
      label: `${label} of ${owner}: ${before} → ${text}`, name: `${label}: ${text}`,
      edits: text === before ? [] : edits(part, text),
    });
    const isMain = (/** @type {string} */ text) => !!main && (text === before || main.map(String).includes(text));
    const offered = texts
      .map(text => ({ text, isCurrent: text === before, isMain: isMain(text), change: changeTo(text) }));
    return { key, label, note, choices: offered };
  });
  return { owner, settings };
}

/**
 * The parts that have settings, in the order in which a record passes them. The cluster comes last.
 * @param {Run} run @returns {MenuTarget[]}
 */
export function partsOf(run) {
  const producers = [...new Set(Object.keys(run.settings.producers).map(clientOf))];
  return [
    ...producers.map(name => ({ kind: "producer", name })),
    ...topicsOf(run).map(name => ({ kind: "topic", name })),
    ...Object.keys(run.groups).map(name => ({ kind: "group", name })),
    { kind: "cluster", name: "cluster" },
  ];
}

/** @param {Run} run @param {string[]} names @param {string} stem */
function freeName(run, names, stem) {
  const taken = [...Object.keys(run.settings.values), ...Object.keys(run.machines)].map(clientOf);
  return [...names, ...upTo(taken.length + 1).map(number => stem + number)].find(name => !taken.includes(name));
}

/**
 * The parts that the user can add to the cluster or to a topic. The cluster adds clients to its first topic.
 * @param {Run} run @param {MenuTarget} target @returns {MenuAction[]}
 */
export function additionsOf(run, { kind, name }) {
  const topic = kind === "cluster" ? topicsOf(run)[0] : kind === "topic" && topicsOf(run).find(other => other === name);
  const producer = freeName(run, NEW_PRODUCERS, "producer");
  const group = freeName(run, NEW_GROUPS, "group");
  const newTopic = freeName(run, NEW_TOPICS, "topic");
  const clients = [
    { key: "add-producer", label: "Add a producer", note: `Producer ${producer} sends 50 records/s to ${topic}.`,
      edits: [`producers.${producer}={ topic: ${topic}, rate: 50/s }`] },
    { key: "add-group", label: "Add a consumer group", note: `Group ${group} reads all records of ${topic}.`,
      edits: [`consumers.${group}={ topics: [${topic}], config: { auto.offset.reset: earliest } }`] },
  ];
  const topics = [{ key: "add-topic", label: "Add a topic", note: `Topic ${newTopic} starts without clients.`,
    edits: [`topics.${newTopic}={ partitions: 1 }`] }];
  return [...topic ? clients : [], ...kind === "cluster" ? topics : []];
}
