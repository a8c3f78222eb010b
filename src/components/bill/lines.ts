// Renders the BOM page's table and the controls that select its scope and grouping.

import {explainPlanOrBomNumberAtPath} from "../../lib/analyses/bom/explain.js";
import {type BomGrouping, groupBom} from "../../lib/analyses/bom/groups.js";
import {listPoolRows} from "../../lib/analyses/hardware/pool-rows.js";
import {convertDollarAmountsInText, formatCurrencyAmount} from "../../lib/common/text/currency.js";
import {describeRegionsUsingDefaultPrices} from "../../lib/notices/cost-notices.js";
import {estimatesSeriesCount} from "../../lib/notices/demand-notices.js";
import {checkExistingHostCapacity, describeExistingHostCapacityCheck} from "../../lib/notices/existing-host-fit.js";
import {type CurrentAndBaselinePlans, renderBomFootnote, renderBomTable} from "../bom-table.js";
import {createSegmentedControl, dimElementWhenStale, el} from "../dom.js";
import {registerDisplayedPlan} from "../explain.js";
import {buildBomInCurrency} from "../state/live-plan.js";
import {dimIfGrowthBomIsStale} from "./headline.js";
import {renderPrerequisites} from "./prerequisites.js";
import {type DisplayedBom, updateBomDisplayOptions} from "./selection.js";

const PLAN_NAME = "bom";

const bomGroupingLabels: Readonly<Record<BomGrouping, string>> = {
  tier: "By tier",
  region: "By region",
  line: "All line items"
};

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

export function renderBomLineItems(shown: DisplayedBom): HTMLElement {
  const {view, scope, grouping} = shown;
  registerDisplayedPlan(view.live.plan, view.live.catalog, PLAN_NAME, explainPlanOrBomNumberAtPath);

  const note = "Monthly costs apply at this fleet size. The rest of this page describes today's fleet.";
  const footnote = scope === "reserve" && el("p", "footnote", note);
  return dimIfGrowthBomIsStale(el("div", {"data-plan": PLAN_NAME}, renderBomTable(view, grouping), footnote), shown);
}

/** Renders what the node pool table lacks: the BOM's other items, the hardware to reserve and the notes. */
export function renderRestOfBom(view: CurrentAndBaselinePlans): HTMLElement {
  const {live, forecast} = view;
  const {plan, catalog, currency} = live;
  const poolLineIds = new Set(listPoolRows(plan, catalog).flatMap(({lineIds}) => lineIds));
  const bom = buildBomInCurrency(live, currency);
  const others = groupBom({...bom, lines: bom.lines.filter(({id}) => !poolLineIds.has(id))}, "tier")
    .filter(({amortized}) => amortized)
    .map(({name, amortized}) => `${name}, ${formatCurrencyAmount(amortized, currency)}`);
  const reserve = forecast?.value.reserve;
  const reserveText =
    reserve && el("p", "", el("b", "", `First order (covers growth to ${reserve.until}): `), `${reserve.hardware}.`);

  const existingHosts = checkExistingHostCapacity(plan, catalog);
  const notes = [
    existingHosts &&
      convertDollarAmountsInText(describeExistingHostCapacityCheck(existingHosts, plan.scenario, catalog), currency),
    plan.cost && describeRegionsUsingDefaultPrices(plan.cost, catalog),
    estimatesSeriesCount(plan.scenario) &&
      "Thanos sizing uses an estimated series count; measure yours before you order."
  ].flatMap((note) => note || []);

  return el(
    "div",
    "rest-of-bom",
    others.length > 0 && el("p", "", el("b", "", "Other items (amortized monthly): "), `${others.join("; ")}.`),
    reserveText && dimElementWhenStale(reserveText, forecast.input === live.input),
    renderBomFootnote(live, notes.join(" ")),
    renderPrerequisites(plan)
  );
}
