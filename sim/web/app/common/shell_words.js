// Quotes the words of suggested commands, with the same rules as shell_word() in sim/scenario/change/shell_text.cpp.

const UNPRINTABLE = /[\p{Cc}\u200e\u200f\u202a-\u202e\u2066-\u2069\ufffe\uffff]/u;

/** @param {string} character */
const octalBytes = character =>
  [...new TextEncoder().encode(character)].map(byte => `\\${byte.toString(8).padStart(3, "0")}`).join("");

/** @param {string} word */
export function shellWord(word) {
  if (/^(?!=)[\w./:,+@=-]+$/.test(word)) return word;
  if (!UNPRINTABLE.test(word)) return `'${word.replace(/'/g, "'\\''")}'`;
  const start = word.replace(/\n+$/, ""), newlines = "${IFS#??}".repeat(word.length - start.length);
  return `"$(printf '${start.replace(/^-|[^\w./:,+@=-]/gu, octalBytes)}')${newlines}"`;
}

/** @param {string} path */
export const shellPath = path => shellWord(path.replace(/^-(?!$)/, "./-"));

/** @param {string[]} sets in the form PATH=VALUE or "--vary PATH=VALUES" */
export const setOptions = sets =>
  sets.map(set => set.startsWith("--vary ") ? `--vary ${shellWord(set.replace("--vary ", ""))}` : `--set ${shellWord(set)}`).join(" ");
