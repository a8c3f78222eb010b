// Prints a page once all of its sections are calculated.

import {el} from "./dom.js";
import {getScenarioStore} from "./page-scenario.js";
import {calculateAllSections} from "./sections.js";
import {isServedLocally} from "./state/url.js";

const INCOMPLETE_NOTE =
  "This printout is incomplete, because some results were still being calculated. " +
  "For a complete one, choose “Print or save as PDF” from the File menu.";

let isPreparing = false;

/** Calculates the sections that have not been in view, and then opens the print dialog. */
export async function printCompletePage(): Promise<void> {
  const store = await getScenarioStore();
  if (isPreparing) return;

  store.settle();
  if (listUnfinishedElements().length) {
    isPreparing = true;
    store.notify("Preparing the page for printing…");
    await waitUntil(() => {
      calculateAllSections(); // The scenario can change in the meantime.
      return !listUnfinishedElements().length || document.querySelector(".unloaded, .observablehq--error") !== null;
    });
    store.notify("");
    isPreparing = false;
  }
  print();
}

/**
 * Makes Ctrl+P print the complete page. The browser's own Print command cannot be delayed, so the returned note appears
 * on its printout if any result is missing.
 */
export function listenForPrinting(): HTMLElement {
  addEventListener("keydown", (event) => {
    if (!(event.ctrlKey || event.metaKey) || event.shiftKey || event.altKey || event.key !== "p") return;
    event.preventDefault();
    printCompletePage();
  });

  const note = el("p", "print-only incomplete-printout");
  addEventListener("beforeprint", () => {
    note.textContent = listUnfinishedElements().length ? INCOMPLETE_NOTE : "";
    calculateAllSections();
    if (isServedLocally()) unlinkSiteUntilPrinted();
  });
  addEventListener("afterprint", () => note.replaceChildren());
  return note;
}

/** Turns the links to other pages into text, because the reader of a PDF cannot open them on this computer. */
function unlinkSiteUntilPrinted(): void {
  for (const link of document.querySelectorAll<HTMLAnchorElement>("a[href]:not([href^='#'])")) {
    if (link.origin !== location.origin) continue;

    const href = link.getAttribute("href") ?? "";
    link.removeAttribute("href");
    addEventListener("afterprint", () => link.setAttribute("href", href), {once: true});
  }
}

/** Lists the sections that are pending, and the displayed elements that are stale or still loading. */
function listUnfinishedElements(): Element[] {
  const busy = document.querySelectorAll("[aria-busy=true], observablehq-loading");
  return [...document.querySelectorAll("[data-pending]"), ...[...busy].filter(isDisplayed)];
}

const isDisplayed = (element: Element) =>
  !element.closest("details:not([open])") && element.getClientRects().length > 0;

/** Resolves once `test` passes. It runs after each frame, when the layout costs nothing to read. */
async function waitUntil(test: () => boolean): Promise<void> {
  do await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  while (!test());
}
