// The search of the site. It replaces that of MkDocs, which needs a web server for its worker and its index.
"use strict";

/** @typedef {{location: string, title: string, text: string}} Section */
/** @typedef {{search: (query: string) => {ref: string}[]}} Index */
/** @typedef {{ref: Function, field: Function, add: Function}} IndexBuilder */
/** @typedef {{lunr: (fill: (this: IndexBuilder) => void) => Index, searchIndex: {docs: Section[]}}} Loaded */

/** @param {Section} section */
function resultOf(section) {
  const link = Object.assign(document.createElement("a"), { href: section.location, textContent: section.title });
  const heading = document.createElement("h3"), article = document.createElement("article");
  heading.append(link);
  article.append(heading, Object.assign(document.createElement("p"), { textContent: section.text.slice(0, 200) }));
  return article;
}

/** @param {HTMLInputElement} input @param {HTMLElement} results */
function startSearch(input, results) {
  const { lunr, searchIndex } = /** @type {Loaded} */ (/** @type {unknown} */ (window));
  const index = lunr(function () {
    this.ref("id");
    this.field("title", { boost: 5 });
    this.field("text");
    searchIndex.docs.forEach((section, id) => this.add({ ...section, id }));
  });
  const show = () => {
    const words = input.value.replace(/[:^~+*-]/g, " ").trim();  // these are operators of lunr
    const found = words ? index.search(words).slice(0, 40) : [];
    results.textContent = found.length ? "" : "No results found";
    results.append(...found.map(match => resultOf(searchIndex.docs[Number(match.ref)])));
  };
  input.value = new URLSearchParams(location.search).get("q") || "";
  input.addEventListener("input", show);
  show();
}

const field = document.querySelector("input"), list = document.getElementById("results");
if (field && list) startSearch(field, list);
