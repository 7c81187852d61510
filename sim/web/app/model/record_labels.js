// Gives each record of a run with few records a short label and the colour of its key.

const KEY_COLOURS = 8;
const LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";

/**
 * @typedef {object} RecordLabel
 * @property {string} text Such as "A2" for the second record of the key k0, "alice 2", or "7" without a key.
 * @property {string} key Such as "A" or "alice". It is empty for a record without a key.
 * @property {number} number The place of the record among those of its key, from 1 on.
 * @property {string} className Sets the CSS variable --key. It is empty for a record without a key.
 */

/**
 * The labels by the id of a record. A generated key, from k0 to k25, becomes a letter.
 * @param {Pictures} pictures @returns {Map<string, RecordLabel>}
 */
export function recordLabels({ boxes }) {
  const keyOf = new Map(boxes.filter(box => box[4] !== "marker").map(([, id, key]) => [id, key]));
  const inOrder = (/** @type {Iterable<string>} */ names) =>
    [...names].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  const keys = inOrder(new Set(keyOf.values())).filter(Boolean);
  const hasLetters = keys.every(key => /^k\d+$/.test(key) && Number(key.slice(1)) < LETTERS.length);
  /** @type {Map<string, number>} */
  const counts = new Map();
  return new Map(inOrder(keyOf.keys()).map(id => {
    const written = keyOf.get(id) ?? "";
    const number = (counts.get(written) ?? 0) + 1;
    counts.set(written, number);
    if (!written) return [id, { text: String(number), key: "", number, className: "" }];
    const index = hasLetters ? Number(written.slice(1)) : keys.indexOf(written);
    const key = hasLetters ? LETTERS[index] : written;
    const text = `${key}${hasLetters ? "" : " "}${number}`;
    return [id, { text, key, number, className: `key${index % KEY_COLOURS}` }];
  }));
}

/**
 * Explains the boxes of a run. It is empty for a run without them.
 * @param {Run} run
 */
export function boxLegend({ pictures }) {
  const hasLetters = pictures && [...recordLabels(pictures).values()].some(({ text }) => text === "A2");
  return pictures ? `Boxes are records.${hasLetters ? " A2 is key A’s second record." : ""}` : "";
}

/**
 * The followed records of a run. Their keys have the names of the boxes.
 * @param {Run} run
 */
export function followedRecords({ followed, pictures }) {
  if (!followed || !pictures) return followed;
  const labels = recordLabels(pictures);
  const names = new Map(pictures.boxes.map(([, id, key]) => [key, labels.get(id)?.key]));
  return followed.map(record => ({ ...record, key: record.key && (names.get(record.key) ?? record.key) }));
}
