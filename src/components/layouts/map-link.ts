// Renders the link that stands in for the map of the Layouts page.

import {isMappable} from "../../lib/model/base/round-trips.js";
import {createButton, el} from "../dom.js";
import {openFieldEditor} from "../page-scenario.js";
import type {PlanRenderContext} from "../state/live-plan.js";

/** Offers to enter what the map lacks. Returns "" if the fleet has a map. */
export function renderMapLink({plan: {scenario}, catalog}: PlanRenderContext): HTMLElement | string {
  if (isMappable(scenario, catalog)) return "";

  const [label, purpose] =
    scenario.regions.length > 1
      ? ["Set the regions' locations", " to see their round trips on a map."]
      : ["Add regions", " to compare hubs on a map."];
  const link = createButton(label, () => openFieldEditor("regions"), "text-link");
  return el("p", "footnote screen-only", link, purpose);
}
