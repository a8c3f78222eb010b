// Renders the BOM page's table and the controls that select its scope and grouping.

import {explainPlanOrBomNumberAtPath} from "../../lib/analyses/bom/explain.js";
import {describeVmManagers} from "../../lib/analyses/bom/vm-managers.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {describeRegionsUsingDefaultPrices} from "../../lib/notices/cost-notices.js";
import {checkExistingHostCapacity, describeExistingHostCapacityCheck} from "../../lib/notices/existing-host-fit.js";
import {listNotices} from "../../lib/notices/plan-notices.js";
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
  const isSeriesCountEstimated = listNotices(plan).some(({code}) => code === "series-not-measured");
  const notes = [
    scope === "reserve" && "Monthly costs apply at this fleet size. The rest of this page describes today's fleet.",
    existingHosts &&
      convertDollarAmountsInText(describeExistingHostCapacityCheck(existingHosts, plan.scenario, catalog), currency),
    plan.cost && describeRegionsUsingDefaultPrices(plan.cost, catalog),
    isSeriesCountEstimated && "Thanos sizing uses an estimated series count; measure yours before you order.",
    describeVmManagers(plan)
  ].flatMap((note) => note || []);

  const footnote = renderBomFootnote(view.live, notes, scope === "today");
  return dimIfGrowthBomIsStale(el("div", {"data-plan": PLAN_NAME}, renderBomTable(view, grouping), footnote), shown);
}
