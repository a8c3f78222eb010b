// Renders the BOM page's table and the controls that select its scope and grouping.

import {explainWithBom} from "../../lib/bom/explain.js";
import {checkExistingHostFit, describeExistingHostFit} from "../../lib/cost/existing-hosts.js";
import {describeDefaultedPriceRegions} from "../../lib/cost/notices.js";
import {convertDollarAmountsInText} from "../../lib/text/currency.js";
import {bomFootnote, bomTable, groupingNames} from "../bom-table.js";
import {el, segmentedControl} from "../dom.js";
import {show} from "../explain.js";
import {dimUntilCurrent} from "./headline.js";
import {type ShownBom, select} from "./selection.js";

const PLAN_NAME = "bom";

export function scopeControl({scope, reserveLabel}: ShownBom): HTMLElement {
  if (!reserveLabel) return el("span", "");
  const options = {today: "Required today", reserve: reserveLabel};
  return segmentedControl("Hardware to show", options, scope, (next) => select({scope: next}));
}

export function groupingControl({grouping}: ShownBom): HTMLElement {
  return segmentedControl("Group the BOM", groupingNames, grouping, (next) => select({grouping: next}));
}

export function bomLines(shown: ShownBom): HTMLElement {
  const {view, scope, grouping} = shown;
  const {plan, catalog, currency} = view.live;
  show(plan, catalog, PLAN_NAME, explainWithBom);

  const existingHosts = checkExistingHostFit(plan, catalog);
  const notes = [
    scope === "reserve" && "Monthly costs apply once the fleet has grown to this size.",
    scope === "reserve" && "The other downloads and the sections below describe today's fleet.",
    existingHosts && convertDollarAmountsInText(describeExistingHostFit(existingHosts, catalog), currency),
    plan.cost && describeDefaultedPriceRegions(plan.cost, catalog),
    grouping !== "line" && "The CSV file has the same totals, with one row per line item."
  ].filter(Boolean);

  const footnote = bomFootnote(view, scope === "today");
  footnote.append(` ${notes.join(" ")}`);
  return dimUntilCurrent(el("div", {"data-plan": PLAN_NAME}, bomTable(view, grouping), footnote), shown);
}
