// Builds the controls in the comparison sheet's row headings. They stay in the document, and so keep the focus.

import {completeScenario} from "../../lib/inputs/scenario/scenario.js";
import {createButton, el, setText, type UpdatablePageSection} from "../dom.js";
import {createScenarioFieldControl, prefixFieldIds, setSelectOptions} from "../inputs.js";
import {findScenarioStore} from "../page-scenario.js";
import type {PageSheet} from "./columns.js";
import {showFailedRegion} from "./watch.js";

let count = 0;

/** Creates a link that becomes the box for the WAN's price. It is hidden if a cloud bills all traffic. */
export function createWanPriceControl(): UpdatablePageSection<PageSheet> {
  // A price is a fact, so it is true of the baseline too.
  const field = createScenarioFieldControl("wanPrice", (changes) => findScenarioStore()?.answer(changes) ?? "");
  const control = prefixFieldIds(field, `sheet-${++count}`);
  const open = createButton(
    "Enter your price",
    () => {
      reveal();
      control.querySelector("input")?.focus();
    },
    "text-link"
  );
  const element = el("div", "screen-only wan-price", open, control);
  control.hidden = true;

  function reveal(): void {
    open.hidden = true;
    control.hidden = false;
  }

  function show({wanPrice}: PageSheet): void {
    const store = findScenarioStore();
    element.hidden = wanPrice === undefined;
    if (typeof wanPrice === "number") reveal();
    if (store)
      control.show({
        input: store.value,
        scenario: completeScenario(store.value, store.catalog),
        catalog: store.catalog
      });
  }
  return {element, show};
}

/** Creates the heading "If Frankfurt fails", in which the region is a menu. */
export function createRegionChoice(): UpdatablePageSection<PageSheet> {
  const select = el("select", {class: "screen-only", "aria-label": "Region that fails"});
  const name = el("span", {"aria-hidden": "true"});
  select.addEventListener("change", () => showFailedRegion(select.value));
  const element = el("span", "", "If ", el("span", "region-choice", name, select), " fails");

  function show({regions, failedRegion}: PageSheet): void {
    setSelectOptions(
      select,
      regions.map((region) => [region, region])
    );
    select.value = failedRegion;
    setText(name, failedRegion);
  }
  return {element, show};
}
