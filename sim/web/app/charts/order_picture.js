// Draws single records from sent to stored, delivered and processed. It matches `kafkasim plot --plot ordering`.
import { fontScale, make, svg } from "../common/dom.js";
import { LABEL_SIZE, addImage, addLegend, labelWidth } from "./picture_parts.js";

/** @typedef {{title: string, clients: string, excerpt?: OrderExcerpt}} OrderColumn */
/** @typedef {{left: number, width: number, pitch: number, rows: OrderExcerpt["rows"]}} OrderLayout */

const MAX_EXCERPTS = 3, SHADES = 5;
const NAMES_WIDTH = 96, MIN_COLUMN = 270, MAX_COLUMN = 520, COLUMN_GAP = 20;
const MAX_PITCH = 46, BOX_HEIGHT = 30, ROW_STEP = 74, PLACE_NAME = 19, PLACE_GAP = 4;
/** @type {Record<string, string>} The excerpt has the meaning of the mark "late". */
const MARKS = { repeated: "a duplicate or a redelivery", lost: "acknowledged, then lost", failed: "failed" };

/** @param {number} sequence */
const shadeOf = sequence => `sequence${sequence % SHADES + 1}`;
/** @param {OrderExcerpt} excerpt @param {OrderCell} cell */
const meaningOf = (excerpt, cell) => MARKS[cell.mark] ?? excerpt.late;
/**
 * The top of the boxes in a row. The names of the partitions are below the second row.
 * @param {number} row
 */
const topOf = row => 4 + row * ROW_STEP + (row > 1 ? PLACE_NAME : 0);

/**
 * The worst excerpt of each run, or the worst excerpts of a single run.
 * @param {Run[]} runs @returns {OrderColumn[]}
 */
export function orderColumns(runs) {
  return runs.filter(run => run.drawings).flatMap(run => {
    const excerpts = run.drawings?.order ?? [], title = runs.length > 1 ? run.label : "";
    if (!excerpts.length) return [{ title, clients: "" }];
    return excerpts.slice(0, runs.length > 1 ? 1 : MAX_EXCERPTS).map(excerpt => {
      const kinds = /** @type {const} */ (["producer", "group"])
        .filter(kind => excerpt[kind] && excerpts.some(other => other[kind] !== excerpt[kind]));
      const settings = title ? [run.drawings?.variant_settings] : [];
      const clients = [...settings, ...kinds.map(kind => `${kind} ${excerpt[kind]}`)].filter(Boolean).join(", ");
      return { title, clients, excerpt };
    });
  });
}

/**
 * The partitions of a row, each with the number of its cells.
 * @param {OrderCell[]} cells
 */
function placesOf(cells) {
  /** @type {{name: string, count: number}[]} */
  const places = [];
  for (const { place } of cells) {
    if (places[places.length - 1]?.name !== place) places.push({ name: place, count: 0 });
    ++places[places.length - 1].count;
  }
  return places;
}

/**
 * Draws the partitions of a row, and returns the middle of each cell. A partition is as wide as its name if the row has
 * space for that.
 * @param {Element} image @param {OrderCell[]} cells @param {number} row @param {OrderLayout} layout
 */
function drawPlaces(image, cells, row, { left, width, pitch }) {
  const places = placesOf(cells);
  const total = (/** @type {number[]} */ parts) => parts.reduce((sum, part) => sum + part + PLACE_GAP, -PLACE_GAP);
  const wide = places.map(({ name, count }) => Math.max(pitch * count, labelWidth(name) + 4) + PLACE_GAP);
  const widths = total(wide) <= width ? wide : places.map(({ count }) => pitch * count + PLACE_GAP);
  let x = left + (width - total(widths)) / 2;
  return places.flatMap(({ name, count }, i) => {
    const middle = x + widths[i] / 2, y = topOf(row) - 3, height = BOX_HEIGHT + PLACE_NAME + 3;
    if (name) {
      const number = /-(\d+)$/.exec(name);
      const text = labelWidth(name) <= widths[i] ? name : number ? "p" + number[1] : "none";
      svg(image, "rect", { x, y, width: widths[i], height, class: "order-place" });
      svg(image, "text", { x: middle, y: y + height - 5, class: "middle" }, text);
    }
    x += widths[i] + PLACE_GAP;
    return Array.from({ length: count }, (_, k) => middle + pitch * (k + 0.5 - count / 2));
  });
}

/** @param {Element} parent @param {OrderCell} cell @param {number} from @param {number} to @param {number} row */
function drawLink(parent, cell, from, to, row) {
  const top = topOf(row - 1) + BOX_HEIGHT + (row === 2 ? PLACE_NAME : 0), bottom = topOf(row);
  const third = (bottom - top) / 3;
  const d = `M${from},${top}C${from},${top + third} ${to},${bottom - third} ${to},${bottom}`;
  svg(parent, "path", { d, class: `order-link ${cell.breaks ? "breaks-order" : shadeOf(cell.sequence)}` });
}

/**
 * Every second sequence has round corners.
 * @param {Element} parent @param {OrderCell} cell @param {number} x @param {number} row @param {number} pitch
 */
function drawRecord(parent, { label, sequence, mark }, x, row, pitch) {
  const record = svg(parent, "g", { class: `order-record ${mark ? "mark-" + mark : shadeOf(sequence)}` });
  const width = 0.86 * pitch, y = topOf(row), rx = Math.min(width, BOX_HEIGHT) * (sequence % 2 ? 0.45 : 0.1);
  const size = LABEL_SIZE * Math.min(1.05, (width - 2) / labelWidth(label));
  svg(record, "rect", { x: x - width / 2, y, width, height: BOX_HEIGHT, rx });
  svg(record, "text", { x, y: y + BOX_HEIGHT / 2 + 0.36 * size, style: `font-size: ${size}px` }, label);
}

/**
 * The rows as text for screen readers.
 * @param {OrderExcerpt} excerpt @param {number} count of the rows that are drawn
 */
function describeRows(excerpt, count) {
  const describe = (/** @type {OrderCell} */ cell) =>
    cell.label + (cell.place ? ` (${cell.place})` : "") + (cell.mark ? ` (${meaningOf(excerpt, cell)})` : "");
  return excerpt.rows.slice(0, count).map(row => `${row.name}: ${row.cells.map(describe).join(", ")}`).join(". ");
}

/** @param {HTMLElement} parent @param {OrderExcerpt | undefined} excerpt @param {OrderLayout} layout */
function drawExcerpt(parent, excerpt, layout) {
  const { left, width, pitch, rows } = layout, absent = "no record reached a log";
  const height = topOf(rows.length - 1) + BOX_HEIGHT + (rows.length === 2 ? PLACE_NAME : 0) + 6;
  const image = addImage(parent, left + width, height, excerpt ? describeRows(excerpt, rows.length) : absent);
  if (left) rows.forEach(({ name, by }, row) => {
    svg(image, "text", { y: topOf(row) + 12, class: "strong" }, name);
    svg(image, "text", { y: topOf(row) + 28 }, by);
  });
  const addRemark = (/** @type {string} */ text, /** @type {number} */ row) =>
    svg(image, "text", { x: left + width / 2, y: topOf(row) + 20, class: "middle" }, text);
  if (!excerpt) addRemark(absent, 0);
  if (excerpt?.rows.length === 3 && rows.length === 4) addRemark("no worker threads", 3);
  const [places, links, breaks] = [0, 1, 2].map(() => svg(image, "g"));
  /** @type {number[]} */
  let above = [];
  excerpt?.rows.slice(0, rows.length).forEach(({ cells }, row) => {
    const middles = drawPlaces(places, cells, row, layout), records = svg(image, "g", { class: "order-row" });
    cells.forEach((cell, i) => {
      if (cell.from in above) drawLink(cell.breaks ? breaks : links, cell, above[cell.from], middles[i], row);
      drawRecord(records, cell, middles[i], row, pitch);
    });
    above = middles;
  });
}

/** @param {HTMLElement} parent @param {OrderExcerpt} excerpt */
function addVerdict(parent, { in_order: isInOrder, headline, cause, totals, cost, note }) {
  const verdict = make(parent, "div", "order-verdict");
  make(verdict, "b", isInOrder ? "in-order" : "out-of-order", headline);
  if (cause) make(verdict, "div", "", cause);
  if (totals.length) make(verdict, "div", "", "Also: " + totals.join("; "));
  if (cost) make(verdict, "div", "", cost);
  if (note) make(verdict, "small", "", note);
}

/** @param {OrderExcerpt[]} excerpts @param {number} count of the rows that are drawn */
function orderLegend(excerpts, count) {
  const legend = new Map(excerpts.flatMap(({ sequences }) => sequences.map((name, i) => [name, "area " + shadeOf(i)])));
  for (const excerpt of excerpts) for (const cell of excerpt.rows.slice(0, count).flatMap(row => row.cells)) {
    if (cell.breaks) legend.set("the step that breaks the order", "order-link breaks-order");
    if (cell.mark) legend.set(meaningOf(excerpt, cell), "area mark-" + cell.mark);
  }
  return legend;
}

/**
 * The columns wrap into lines. The first column of each line has the names of the rows.
 * @param {HTMLElement} root @param {OrderColumn[]} columns At least one has an excerpt. @param {number} space
 */
export function drawOrderPicture(root, columns, space) {
  const excerpts = columns.flatMap(({ excerpt }) => excerpt ? [excerpt] : []);
  const rows = excerpts.map(excerpt => excerpt.rows.slice(0, excerpt.needs_processed ? 4 : 3))
    .reduce((a, b) => b.length > a.length ? b : a);
  const free = space - NAMES_WIDTH + COLUMN_GAP, fitting = Math.max(1, Math.floor(free / (MIN_COLUMN + COLUMN_GAP)));
  const perLine = Math.ceil(columns.length / Math.ceil(columns.length / fitting));
  const width = Math.min(MAX_COLUMN, free / perLine - COLUMN_GAP), unit = fontScale();
  const pitch = Math.min(MAX_PITCH, ...excerpts.flatMap(excerpt => excerpt.rows.slice(0, rows.length))
    .map(({ cells }) => (width - 2 * PLACE_GAP * placesOf(cells).length) / Math.max(1, cells.length)));
  const grid = make(root, "div", "order-columns");
  grid.style.gridTemplateColumns = `${(NAMES_WIDTH + width) * unit}px` + ` ${width * unit}px`.repeat(perLine - 1);
  grid.style.columnGap = `${COLUMN_GAP * unit}px`;
  columns.forEach(({ title, clients, excerpt }, i) => {
    const column = make(grid, "div", "order-column"), left = i % perLine ? 0 : NAMES_WIDTH;
    column.style.setProperty("--indent", `${perLine > 1 ? left * unit : 0}px`);
    const heading = make(column, "div", "order-heading");
    if (title || clients) make(heading, "b", "", title || clients);
    if (title && clients) make(heading, "small", "", " " + clients);
    drawExcerpt(column, excerpt, { left, width, pitch, rows });
    if (excerpt) addVerdict(column, excerpt);
  });
  addLegend(root, orderLegend(excerpts, rows.length));
}
