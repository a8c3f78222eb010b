// Renders the BOM page's table and the controls that select its scope and grouping.

import {explainPlanOrBomNumberAtPath} from "../../lib/analyses/bom/explain.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {checkExistingHostCapacity, describeExistingHostCapacityCheck} from "../../lib/model/cost/existing-hosts.js";
import {describeRegionsUsingDefaultPrices} from "../../lib/model/cost/notices.js";
import {bomGroupingLabels, renderBomFootnote, renderBomTable} from "../bom-table.js";
import {createSegmentedControl, el} from "../dom.js";
import {registerDisplayedPlan} from "../explain.js";
import {dimIfGrowthBomIsStale} from "./headline.js";
import {type DisplayedBom, updateBomDisplayOptions} from "./selection.js";

const PLAN_NAME = "bom";

export function createBomTimeframeToggle({scope, reserveLabel}: DisplayedBom): HTMLElement {
  if (!reserveLabel) return el("span", "");
  const options = {today: "Required today", reserve: reserveLabel};
  return createSegmentedControl("Hardware to show", options, scope, (next) => updateBomDisplayOptions({scope: next}));
}

export function createBomGroupingControl({grouping}: DisplayedBom): HTMLElement {
  return createSegmentedControl("Group the BOM", bomGroupingLabels, grouping, (next) =>
    updateBomDisplayOptions({grouping: next})
  );
}

export function renderBomTableWithFootnote(shown: DisplayedBom): HTMLElement {
  const {view, scope, grouping} = shown;
  const {plan, catalog, currency} = view.live;
  registerDisplayedPlan(plan, catalog, PLAN_NAME, explainPlanOrBomNumberAtPath);

  const existingHosts = checkExistingHostCapacity(plan, catalog);
  const notes = [
    scope === "reserve" && "Monthly costs apply once the fleet has grown to this size.",
    scope === "reserve" && "The other downloads and the sections below describe today's fleet.",
    existingHosts && convertDollarAmountsInText(describeExistingHostCapacityCheck(existingHosts, catalog), currency),
    plan.cost && describeRegionsUsingDefaultPrices(plan.cost, catalog),
    grouping !== "line" && "The CSV file has the same totals, with one row per line item."
  ].filter(Boolean);

  const footnote = renderBomFootnote(view, scope === "today");
  footnote.append(` ${notes.join(" ")}`);
  return dimIfGrowthBomIsStale(el("div", {"data-plan": PLAN_NAME}, renderBomTable(view, grouping), footnote), shown);
}
