// Writes the state of the page as a URL fragment, and reads it: #PLACE@TIME~SCENARIO?FIELD=VALUE&...
// PLACE is a view, or the number of a run of the report. SCENARIO is the name of a shipped scenario, or a dot and a
// compressed one. Each part is optional.

const TEXTS = /** @type {const} */ (["item", "stage", "variant", "seed", "answer", "query", "picture"]);
const FLAGS = /** @type {const} */ ([["edit", "isEditing"], ["compare", "isSideBySide"]]);
/** These places of a report open a dialog. */
const DIALOGS = ["card", "poster"];
export const FREE_PLAY = "free-play";
const DAMAGED = "It is incomplete or damaged. Check that the whole address was copied.";
/** The first byte of the format "deflate", which has a checksum. The links of release 0.8.0 have neither. */
const ZLIB_HEADER = 0x78;

/** @param {BlobPart} input @param {CompressionStream | DecompressionStream} transformer */
const transform = async (input, transformer) =>
  new Uint8Array(await new Response(new Blob([input]).stream().pipeThrough(transformer)).arrayBuffer());

/** @type {WeakMap<Scenario, string>} */
const compressed = new WeakMap();

/** @param {Scenario} scenario */
async function compress(scenario) {
  const known = compressed.get(scenario);
  if (known) return known;
  const bytes = await transform(JSON.stringify(scenario), new CompressionStream("deflate"));
  const text = btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(""))
    .replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "");
  compressed.set(scenario, text);
  return text;
}

/** @param {string} text */
async function decompress(text) {
  try {
    const bytes = Uint8Array.from(atob(text.replace(/-/g, "+").replace(/_/g, "/")), c => c.charCodeAt(0));
    const format = bytes[0] === ZLIB_HEADER ? "deflate" : "deflate-raw";
    return JSON.parse(new TextDecoder().decode(await transform(bytes, new DecompressionStream(format))));
  } catch (error) {
    throw new Error(DAMAGED, { cause: error });
  }
}

/** @param {unknown[]} values */
const areTexts = values => Array.isArray(values) && values.every(value => typeof value === "string");
/** @param {RunInput} input */
const isInput = ({ text, seed, variant, options }) => areTexts([text, seed, variant]) && areTexts(options);

/** @param {Scenario} scenario It comes from a link, so it can have any form. */
function isScenario(scenario) {
  const { file, data, ran = "", change } = scenario;
  return isInput(scenario) && areTexts([file, ran])
    && Array.isArray(data) && data.every(one => areTexts([one?.file, one?.text]))
    && (!change || areTexts([change.name, change.label]) && (!change.before || isInput(change.before)));
}

/** @typedef {(request: ConversionRequest) => Promise<EngineResponse | null>} SendRequest */

/**
 * The engine has the table of renamed metrics, plots, keys and lessons.
 * @param {SendRequest} send @param {string} lesson @param {string} [text] @param {string[]} [sets]
 */
async function withTodaysNames(send, lesson, text = "", sets = []) {
  const response = await send({ convert: true, lesson, text, sets });
  if (response?.status !== 0) throw new Error(response?.diagnostics.text || "The simulator has stopped.");
  return { lesson, scenario: text, sets, ...response.diagnostics };
}

/**
 * A setting of a released link as PATH=VALUE. It can have the time of an entry as a number of seconds.
 * @param {[string, string]} setting
 */
function optionOf([path, value]) {
  const lacksUnit = /^timeline\..+\.at$/.test(path) && !Number.isNaN(Number(value));
  return `${path}=${value}${lacksUnit ? "s" : ""}`;
}

/** @param {ReleasedLink} link @param {import("./catalogue.js").Catalogue} catalogue @param {SendRequest} send */
async function readReleasedLink(link, catalogue, send) {
  if (link.text !== undefined && typeof link.text !== "string") throw new Error(DAMAGED);
  const name = link.file.replace(/\.yaml$/, "");
  const { lesson, scenario, sets } = await withTodaysNames(send, name, link.text, link.sets.map(optionOf));
  // The text of a lesson that was merged into another one still runs as it is.
  const file = lesson === name || link.text !== undefined || catalogue.has(name) ? link.file : `${lesson}.yaml`;
  return catalogue.fromReleasedLink({ ...link, file, text: link.text === undefined ? undefined : scenario }, sets);
}

/**
 * @param {string} encoded @param {import("./catalogue.js").Catalogue} catalogue @param {SendRequest} send
 * @returns {Promise<{scenario?: Scenario, notice?: string}>}
 */
async function readScenario(encoded, catalogue, send) {
  if (!encoded) return {};
  if (!catalogue.canRun) throw new Error("It has a scenario, and this report does not include the simulator.");
  if (!encoded.startsWith(".")) {
    const name = decodeURIComponent(encoded);
    return catalogue.named(catalogue.has(name) ? name : (await withTodaysNames(send, name)).lesson);
  }
  const value = await decompress(encoded.slice(1)) ?? {};
  const isReleased = areTexts([value.file]) && Array.isArray(value.sets) && value.sets.every(areTexts);
  const scenario = isReleased ? await readReleasedLink(value, catalogue, send) : value;
  if (!isScenario(scenario)) throw new Error(DAMAGED);
  return { scenario };
}

/**
 * Throws an Error that says why the address does not open.
 * @param {string} hash @param {import("./catalogue.js").Catalogue} catalogue @param {SendRequest} send
 * @returns {Promise<PageState | null>} Null if the address asks for nothing.
 */
export async function readAddress(hash, catalogue, send) {
  if (hash.length <= 1) return null;
  const parts = hash.match(/^#([\w-]*)(?:@(\d+(?:\.\d*)?))?(?:~([^?]*))?(?:\?(.*))?$/);
  if (!parts) throw new Error(DAMAGED);
  const [, place, time, encoded = "", query = ""] = parts;
  const fields = new URLSearchParams(query);
  const isReport = /^(\d*|all)$/.test(place) || DIALOGS.includes(place) || place === FREE_PLAY && catalogue.canRun;
  if (!isReport && !catalogue.views.includes(place)) throw new Error(`This page has no part named “${place}”.`);
  /** @type {PageState} */
  const state = { view: isReport ? "report" : place, ...await readScenario(encoded, catalogue, send) };
  if (isReport && state.scenario && catalogue.isOwn(state.scenario)) state.scenario = undefined;
  if (isReport && !encoded && !catalogue.hasOwnRuns) {
    if (place !== FREE_PLAY) throw new Error("It shows a report that this page does not contain.");
    state.scenario = catalogue.clusters[0];
  }
  for (const name of TEXTS) state[name] = fields.get(name) ?? undefined;
  for (const [name, flag] of FLAGS) state[flag] = fields.has(name) || undefined;
  if (fields.has("choice")) state.choices = fields.getAll("choice").filter(Boolean);
  if (/^\d+$/.test(fields.get("step") ?? "")) state.step = Number(fields.get("step"));
  if (time) state.t = Number(time);
  if (/^\d+$/.test(place)) state.run = place;
  if (place === "all") state.isSideBySide = true;
  if (DIALOGS.includes(place)) state.stage = place;
  if (isReport && (!place || place === FREE_PLAY)) state.stage = state.stage ?? "start";
  return state;
}

/** @param {PageState} state @param {import("./catalogue.js").Catalogue} catalogue */
export async function writeAddress(state, catalogue) {
  const isReport = state.view === "report", isAtStart = isReport && state.stage === "start";
  // A playground that serves another file must not show its own runs for this link.
  const scenario = state.scenario ?? (isReport && catalogue.isPlayground ? catalogue.onlyOwn : undefined);
  const name = scenario && catalogue.nameOf(scenario);
  const encoded = name ? `~${encodeURIComponent(name)}` : scenario ? `~.${await compress(scenario)}` : "";
  const fields = new URLSearchParams();
  for (const field of TEXTS) {
    const value = state[field];
    if (value && !(field === "stage" && isAtStart)) fields.set(field, value);
  }
  for (const [field, flag] of FLAGS) if (state[flag]) fields.set(field, "yes");
  for (const choice of state.choices?.length === 0 ? [""] : state.choices ?? []) fields.append("choice", choice);
  if (state.step !== undefined) fields.set("step", String(state.step));
  const place = isAtStart ? "" : isReport ? state.run ?? "1" : state.view;
  const hasTime = state.t !== undefined && Number.isFinite(state.t);
  const time = hasTime ? `@${state.t?.toFixed(9).replace(/0{1,6}$/, "")}` : "";
  const query = String(fields);
  return `#${place}${time}${encoded}${query && `?${query}`}`;
}
