// Formats numbers, times and names. Causes are not stated here: they come from the data.
import { leadership } from "./state.js";

export const formatCount = d3.format(",d");
/** @param {number} t */
export const formatDuration = t => (t < 0.0995 ? d3.format(".0f")(t * 1000) + " ms" : t < 99.5 ? d3.format(".1f")(t) + " s"
  : t < 600 ? d3.format(".0f")(t) + " s" : t >= 7200 ? `${Math.floor(t / 3600)} h ${Math.floor(t / 60) % 60} min` : `${Math.floor(t / 60)} min ${Math.round(t % 60)} s`);
/**
 * A latency with the digits and units of the terminal's summary.
 * @param {number} t
 */
export function formatLatency(t) {
  if (t < 119.95) {
    const [value, unit] = t && t < 0.0009995 ? [t * 1e6, "us"] : t && t < 0.9995 ? [t * 1000, "ms"] : [t, "s"];
    return `${value < 99.95 ? Math.round(value * 10) / 10 : Math.round(value)} ${unit}`;
  }
  const s = Math.round(t), counts = [s / 86400, s / 3600 % 24, s / 60 % 60, s % 60].map(Math.floor), first = counts.findIndex(Boolean);
  return ["d", "h", "min", "s"].flatMap((unit, i) => counts[i] && i < first + 2 ? [`${counts[i]} ${unit}`] : []).join(" ");
}
/**
 * The CSS class with a broker's colour: c1 to c6. Further brokers reuse them with a stripe.
 * @param {number} broker
 */
export const brokerColour = broker => `c${(broker + 5) % 6 + 1}${broker > 6 ? " again" : ""}`;
/**
 * A time as the event list and the player show it. Only long runs show minutes.
 * @param {number} t @param {number} end of the run @param {number} digits
 */
export function formatTime(t, end, digits) {
  if (end < 600) return d3.format(`.${digits}f`)(t);
  const minutes = Math.floor(t / 60), rest = Math.min(t - 60 * minutes, 60 - 0.1 ** digits), padded = (/** @type {string} */ text) => text.replace(/^\d(?!\d)/, "0$&");
  return `${end < 7200 ? minutes : `${Math.floor(minutes / 60)}:${padded(String(minutes % 60))}`}:${padded(d3.format(`.${digits}f`)(rest))}`;
}
/**
 * A time on the first screen. A short run gets more digits.
 * @param {number} t @param {number} end of the run
 */
export const formatMoment = (t, end) => end < 600 ? `${t.toFixed(end < 10 ? 3 : 2)} s` : formatTime(t, end, 1);
/**
 * Keeps a number and its unit on one line.
 * @param {string} text
 */
export const keepUnitsAttached = text => text.replace(/(\d) (?=(ms|s|min|h|kB|MB)\b)/g, "$1\u00a0");
/** @param {number} t */
export const formatSeconds = t => d3.format(".3f")(t) + " s";
/** @param {(string | number)[]} names */
export const joinWithAnd = names => names.length < 2 ? String(names.length ? names[0] : "")
  : names.slice(0, -1).join(", ") + " and " + names[names.length - 1];
/** @param {number} n @param {string} noun @param {string} [plural] */
export const pluralize = (n, noun, plural = noun + "s") => `${formatCount(n)} ${n === 1 ? noun : plural}`;

/**
 * Adds a capital letter and a full stop. An identifier such as acks=1 or a client's name keeps its first letter.
 * @param {string} text @param {string} [name]
 */
export function sentence(text, name) {
  const identifier = /^\S*[.=(_/\d]/.test(text) || text.split(" ")[0] === name;
  return (identifier ? text : text.charAt(0).toUpperCase() + text.slice(1)) + (text.endsWith(".") ? "" : ".");
}

/**
 * Makes a sentence of each text. The name of a client keeps its first letter.
 * @param {Run} run @param {string[]} texts
 */
export function asSentences(run, texts) {
  const names = [...Object.keys(run.producers), ...Object.keys(run.groups), ...(run.beside ?? []).map(row => row.who)];
  const sentences = texts.filter(Boolean).map(text => sentence(text, names.find(name => text.startsWith(name + " "))));
  return keepUnitsAttached(sentences.join(" "));
}

/**
 * For the state ids of the data: a short label, and a predicate.
 * @type {Record<string, [string, string]>}
 */
const STATES = {
  crashed: ["crashed", "has crashed"], halted: ["halted", "has halted"], exited: ["exited", "has exited"],
  "without power": ["no power", "has lost power"],
  "cut off": ["isolated", "is isolated by a network partition"], "partly cut off": ["partly isolated", "is partly isolated by a network partition"],
  "slow disk": ["slow disk", "has a slow disk"],
  "full disk": ["full disk", "has a full disk or an offline log directory"],
  "failed disk": ["failed disk", "has a failed disk or an offline log directory"],
  starting: ["not ready yet", "is starting"],
  "bad link": ["degraded link", "has a degraded network link"], "wrong clock": ["clock skew", "has a skewed clock"],
  "not started": ["not started", "has not started"], restarted: ["restarted", "has restarted and has no assignment yet"],
};
/** @param {string} state */
export const stateLabel = state => STATES[state] ? STATES[state][0] : state;
/** @param {string} state */
export const statePredicate = state => STATES[state] ? STATES[state][1] : "is " + state;
/** @param {MisplacedRecords} misplaced */
export const misplacedLabel = misplaced => misplaced.kind === "stored twice" ? "duplicated" : "reordered";

/**
 * A machine's name with its kind, if the name does not show it.
 * @param {Run} run @param {string} host
 */
export const hostName = (run, host) => run.producers[host] ? "producer " + host : run.groups[host.split("/")[0]] ? "consumer " + host : host;

/**
 * The leader of a partition, in a few words.
 * @param {Run} run @param {string} name @param {number} t
 */
export function describeLeader(run, name, t) {
  const status = leadership(run, name, t), leader = `broker ${status.elected}`;
  switch (status.kind) {
    case "none": return "offline: no leader";
    case "not created": return "not created yet";
    case "deleted": return "deleted";
    case "leader down": return `leader ${leader} is unavailable${status.leaders.length ? `; broker ${status.leaders[0]} still acts as leader` : ""}`;
    case "stale leader": return `${leader} is the leader; broker ${status.staleLeaders[0]} is a stale leader`;
    case "leader isolated": return `leader ${leader} is isolated from its followers`;
    case "taking over": return `${leader} is elected but has not taken over yet`;
    default: return `${leader} is the leader` + (status.underMinIsr ? "; the ISR is below min.insync.replicas" : status.notReplicating.length ? `; ${brokersAre(status.notReplicating)} not replicating` : "");
  }
}

/**
 * "broker 2 is", "brokers 2 and 3 are"
 * @param {number[]} ids
 */
const brokersAre = ids => ids.length > 1 ? `brokers ${joinWithAnd(ids)} are` : `broker ${ids[0]} is`;
