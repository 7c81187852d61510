// Draws a few records of one key that the main group gets out of order, in a run that has no named records.
import { drawRecordLists, recordListsHeight } from "./named_records.js";
import { MARGIN } from "./plan.js";
import { wrap } from "./text_line.js";

const PADDING = 8, GAP = 4, LIST_GAP = 24, MIN_LIST_WIDTH = 150, BOX_PITCH = 38, KEY_COLOURS = 8;

/**
 * The excerpt of the picture "Order", if it has a late record.
 * @param {Plan} plan
 */
const excerptOf = plan => plan.pictures || !plan.most("late", scene => scene.mainGroup()?.late || 0) ? undefined
  : plan.excerpts.find(({ group, rows, sequences }) => group === plan.mainGroup
    && sequences.every(name => name.startsWith("key "))
    && rows[rows.length - 1].cells.some(cell => cell.mark === "late"));

/**
 * The records as they were sent, in each partition, and at the group.
 * @param {Plan} plan @returns {RecordList[][]} The lists of each line.
 */
function listLines(plan) {
  const excerpt = excerptOf(plan);
  if (!excerpt) return [];
  const { rows } = excerpt, last = rows[rows.length - 1];
  const space = plan.width - 2 * (MARGIN + PADDING);
  /** @param {string} title @param {OrderCell[]} cells @param {number} least its width @returns {RecordList} */
  const list = (title, cells, least) => ({
    title, colour: "soft", width: Math.min(space, Math.max(least, cells.length * BOX_PITCH)),
    records: cells.map(({ label, sequence, mark }, i) => ({
      box: [i, `${title} ${label}`, "", "", ""], text: label, keyClass: `key${sequence % KEY_COLOURS}`,
      remark: mark === "late" ? mark : "", mark,
    })),
  });
  const stored = rows.find(row => row.cells.some(cell => cell.place))?.cells ?? [];
  const places = [...new Set(stored.map(cell => cell.place))].filter(Boolean);
  const keys = excerpt.sequences.length === 1 ? excerpt.sequences[0] : "keys";
  const lists = [
    list(`Example: ${keys}, as sent`, rows[0].cells, MIN_LIST_WIDTH),
    ...places.map(place => list(`in ${place}`, stored.filter(cell => cell.place === place), 8 * place.length + 10)),
    list(`as ${last.name.toLowerCase()}`, last.cells, MIN_LIST_WIDTH / 1.5),
  ];
  return wrap(lists, ({ width }) => width + LIST_GAP, space + LIST_GAP);
}

/** @param {RecordList[]} line */
const lineHeight = line => Math.max(...line.map(list => recordListsHeight([list])));

/** @param {Plan} plan */
export const exampleHeight = plan => listLines(plan).reduce((h, line) => (h || 2 * GAP) + lineHeight(line), 0);

/**
 * The example appears with the first late record. Its own records can be sent later.
 * @param {Scene} scene @param {number} top
 */
export function drawOrderExample(scene, top) {
  const { plan } = scene;
  if (!scene.mainGroup()?.late || !excerptOf(plan)) return;
  const pen = scene.cards.group("example", { "data-card": "example", "data-name": plan.mainGroup, class: "spoiler" });
  pen.rect({ x: MARGIN, y: top + GAP, w: plan.width - 2 * MARGIN, h: exampleHeight(plan) - GAP }, 12, "panel");
  let y = top + GAP + 2;
  for (const line of listLines(plan)) {
    let x = MARGIN + PADDING;
    for (const list of line) {
      drawRecordLists(pen, { x, y }, [list]);
      x += list.width + LIST_GAP;
    }
    y += lineHeight(line);
  }
  scene.symbols.add("late");
}
