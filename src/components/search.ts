// Shows the site's search dialog. This module and the search index load only when the user opens the search.

import {FileAttachment} from "observablehq:stdlib";
import {html} from "htl";
import type {SearchEntry, SearchIndex} from "../data/search-index.js";
import {createSearchFunction} from "../lib/common/text/search.js";
import {createDialog, showDialog} from "./dialog.js";
import {openFieldEditor} from "./page-scenario.js";
import {getSiteRootUrl} from "./site-root.js";

const MAX_RESULTS = 8;

const input = html<HTMLInputElement>`<input type="search" aria-label="Search by keyword or question" placeholder="Why is etcd full? Which instance type?" oninput=${showResults}>`;
const list = html`<ul class="results"></ul>`;
const dialog = createDialog("Search", [input, list], {className: "search-dialog"});
let search: ((query: string) => readonly SearchEntry[]) | undefined;

dialog.addEventListener("click", ({target}) => target === dialog && dialog.close());
dialog.addEventListener("keydown", (event) => {
  const step = {ArrowDown: 1, ArrowUp: -1}[event.key];
  if (event.key === "Enter" && event.target === input) {
    event.preventDefault(); // The key would also press the button that gets the focus back, which reopens the dialog.
    list.querySelector("a")?.click();
  }
  if (event.key === "Escape") dialog.close(); // By default, Escape only clears a search box that contains text.
  if (!step) return;
  event.preventDefault();
  const focusTargets: Element[] = [input, ...list.querySelectorAll("a")];
  const next = focusTargets[focusTargets.indexOf(document.activeElement ?? input) + step];
  if (next instanceof HTMLElement) next.focus();
});

/** Opens the search dialog and loads the search index. */
export async function openSearchDialog(): Promise<void> {
  showDialog(dialog);
  input.focus();
  try {
    if (!search) {
      const {entries, ...vocabulary}: SearchIndex = await FileAttachment("../data/search.json").json();
      search = createSearchFunction(entries, vocabulary);
    }
  } catch (error) {
    dialog.close(); // The dialog would cover the page's error message.
    throw error;
  }
  showResults();
}

function showResults(): void {
  const results = search?.(input.value).slice(0, MAX_RESULTS).map(renderResult) ?? [];
  const hasQuery = search && input.value.trim();
  list.replaceChildren(...(results.length || !hasQuery ? results : [html`<li>No results found.</li>`]));
}

function renderResult({title, note, place, address, field}: SearchEntry): HTMLElement {
  const open = (event: Event) => {
    if (field && !openFieldEditor(field)) return;
    if (field) event.preventDefault();
    dialog.close();
  };
  return html`<li><a href=${getSiteRootUrl() + address} onclick=${open}>${title}<small>${[title.startsWith(place) ? "" : place, note].filter(Boolean).join(" · ")}</small></a></li>`;
}
