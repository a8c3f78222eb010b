// Shows a table in a sheet at the bottom of the page, below the key figures that its edits change.

import {lowerFirst} from "../lib/common/text/format.js";
import {createCloseButton} from "./dialog.js";
import {type ElementChild, el, setText} from "./dom.js";
import {formatPlanLine} from "./scenario/plan-line.js";
import {loadPricesAndComputePlan} from "./state/live-plan.js";
import type {ScenarioStore} from "./state/store.js";

/** Closes the sheet that was opened last, because there is room for one. */
let closeLast: (() => void) | undefined;

/**
 * Adds a closed sheet to the page, and returns the function that opens it.
 *
 * @param update brings the contents up to date. It runs only while the sheet is open.
 */
export function createSheet(
  store: ScenarioStore,
  name: string,
  contents: ElementChild,
  update: () => void
): () => void {
  const result = el("p", {class: "result", role: "status"});
  const closeButton = createCloseButton(`Close the ${lowerFirst(name)}`, close);
  const title = el("h2", {tabindex: "-1"}, name);
  const element = el(
    "aside",
    {class: "fleet-sheet", "aria-label": name, hidden: ""},
    el("header", "", title, result, closeButton),
    contents
  );
  let opener: Element | null = null;
  let revealedScrollY: number | undefined;

  function reveal(): void {
    revealKeyFigures(element);
    revealedScrollY = scrollY;
  }

  function show(): void {
    if (element.hidden) return;
    update();
    result.ariaBusy = "true";
  }

  async function showResult(): Promise<void> {
    if (element.hidden) return;
    const input = store.value;
    // The page reports a plan that cannot be calculated.
    const text = await loadPricesAndComputePlan(store.catalog, input).then(formatPlanLine, () => "");
    if (input !== store.value) return;
    setText(result, text);
    result.ariaBusy = null;
  }

  function open(): void {
    if (element.hidden) {
      const focused = document.activeElement;
      closeLast?.();
      closeLast = close;
      opener = focused;
    }
    element.hidden = false;
    document.body.classList.add("has-fleet-sheet");
    show();
    showResult();
    title.focus({preventScroll: true});
    reveal();
  }

  function close(): void {
    element.hidden = true;
    closeLast = undefined;
    document.body.classList.remove("has-fleet-sheet");
    if (opener instanceof HTMLElement) opener.focus();
  }

  element.addEventListener("keydown", ({key}) => key === "Escape" && close());
  // Messages appear above the sheet, so that they cover none of its cells.
  new ResizeObserver(() => {
    if (!element.hidden)
      document.querySelector<HTMLElement>(".toast")?.style.setProperty("--sheet-height", `${element.offsetHeight}px`);
  }).observe(element);
  // An alert that arrives later would push the figures under the sheet. A page that the user has scrolled stays put.
  new ResizeObserver(() => {
    if (!element.hidden && scrollY === revealedScrollY) reveal();
  }).observe(document.body);
  store.on("change", show);
  store.on("settle", showResult);
  document.querySelector("main")?.after(element);
  return open;
}

/** Scrolls the page if the sheet would cover its key figures or its map, but keeps their top in view. */
function revealKeyFigures(sheet: HTMLElement): void {
  const {top = 0, bottom = 0} =
    document.querySelector(".key-figures, #layouts .map-canvas")?.getBoundingClientRect() ?? {};
  const overlap = bottom - sheet.getBoundingClientRect().top;
  const room = top - Math.max(0, document.querySelector(".site")?.getBoundingClientRect().bottom ?? 0);
  const distance = document.querySelector(".key-figures") ? overlap + 8 : Math.min(overlap, room);
  if (overlap > 0 && distance > 0) scrollBy({top: distance, behavior: "instant"});
}
