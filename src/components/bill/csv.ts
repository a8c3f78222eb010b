// Formats the BOM CSV for a download. The Overview loads this module on demand.

import type {Bom} from "../../lib/analyses/bom/bom.js";
import {type FirstOrder, listPurchases} from "../../lib/analyses/bom/purchases.js";
import {formatBomAsCsv} from "../../lib/outputs/bom.js";
import type {PlanRenderContext} from "../state/live-plan.js";

export function formatBomWithPurchases(bom: Bom, {plan, catalog}: PlanRenderContext, firstOrder?: FirstOrder): string {
  return formatBomAsCsv(bom, listPurchases(plan, catalog, firstOrder));
}
