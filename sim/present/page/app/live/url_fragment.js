// What stands behind # in the address: run and instant, and behind a ~ which scenario was made of this page's.

/** @typedef {{file: string, text?: string, sets: [string, string][], seed: string, variant: string}} Made */

/** @param {Uint8Array} bytes */
const letters = bytes => btoa(String.fromCharCode(...bytes)).replace(/\+/g, "-").replace(/\//g, "_").replace(/=+$/, "");

/** @param {string | Uint8Array} from @param {CompressionStream | DecompressionStream} through */
const stream = async (from, through) => new Uint8Array(await new Response(new Blob([from]).stream().pipeThrough(through)).arrayBuffer());

/**
 * A shipped scenario as it is goes by its name; of others the link carries what differs.
 * @param {Made} made
 */
export async function pack(made) {
  if (made.text === undefined && !made.sets.length && !made.seed) return encodeURIComponent(made.file.replace(/\.yaml$/, ""));
  return "." + letters(await stream(JSON.stringify(made), new CompressionStream("deflate-raw")));
}

/** @param {string} word @returns {Promise<Made | null>} null: no such thing */
export async function unpack(word) {
  try {
    if (!word.startsWith(".")) return { file: decodeURIComponent(word) + ".yaml", sets: [], seed: "", variant: "" };
    const bytes = Uint8Array.from(atob(word.slice(1).replace(/-/g, "+").replace(/_/g, "/")), c => c.charCodeAt(0));
    const made = JSON.parse(new TextDecoder().decode(await stream(bytes, new DecompressionStream("deflate-raw"))));
    return typeof made.file === "string" && Array.isArray(made.sets) ? made : null;
  } catch (broken) {
    return null;
  }
}

/** @param {string} hash @returns {{run: string, t: number, made: string}} */
export function read(hash) {
  const [place, made = ""] = hash.replace(/^#/, "").split("~"), found = place.match(/^(\w+)@([\d.]+)$/);
  return { run: found ? found[1] : "", t: found ? Number(found[2]) : NaN, made };
}
