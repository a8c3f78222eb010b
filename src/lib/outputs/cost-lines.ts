// Defines the columns of the cost line items, which the Cost page, the CSV file and the Excel file share.

import {type ColumnDefinitions, defineColumn} from "../common/text/columns.js";
import {formatDecimal, formatPriceWithoutSymbol, formatUnitPrice} from "../common/text/format.js";
import {formatMessage, formatVariant} from "../inputs/catalog/messages.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {getBomRoleDisplayName} from "../inputs/catalog/vocabulary.js";
import type {PlanBomLine} from "../model/base/bill.js";
import {getHostRegion} from "../model/base/host-region.js";
import {findPriceRegionMapping} from "../model/base/price-regions.js";
import {findMachines} from "../model/cost/bom-costs.js";
import {findBorrowedPrice} from "../model/cost/borrowed-prices.js";
import {type CostLineItem, getCostLineTermMonths} from "../model/cost/cost.js";
import {usesListPrice} from "../model/cost/list-prices.js";
import {getCostCategoryLabel, getCostItemLabel} from "../model/cost/pricing.js";
import type {Plan} from "../model/plan/plan.js";
import {hasAmortizedCost, isOnExistingHosts} from "../notices/headline.js";
import {formatRegionList} from "./detailed-bom.js";

/** A row of the cost table: either one cost line or the total. All amounts are in USD. */
export interface CostTableRow {
  /** The cost line, or `undefined` in the total row. */
  readonly line?: CostLineItem;
  /** The hardware that the cost line pays for, if it belongs to a BOM line. */
  readonly required?: PlanBomLine | undefined;
  /** The amortized monthly cost. */
  readonly month: number;
  readonly upfront?: number;
  /** The recurring monthly payment, which excludes amortized upfront costs. */
  readonly eachMonth?: number;
  /** The combined values of identical cost lines, if a page merges them into this row. */
  readonly merged?: MergedCostLines;
}

/** The combined values of identical cost lines that are displayed as one row. */
interface MergedCostLines {
  readonly count: number;
  readonly regions: readonly string[];
  readonly quantity: CostLineItem["quantity"];
  /** The path for looking up the formula of the combined cost, such as "cost.lines.like=mc1-etcd/compute". */
  readonly path: string;
}

/** Returns the cost table's column definitions, such as Item, Quantity and Unit price, keyed by CSV heading. */
export function buildCostTableColumns(plan: Plan, catalog: Catalog): ColumnDefinitions<CostTableRow> {
  const {prices} = catalog;
  const {cost, scenario} = plan;
  const explanationPath = (key: string) => (row: CostTableRow) => `${row.merged?.path}.${key}`;

  return {
    Part: defineColumn({title: "Component"}, ({line, merged}) =>
      line ? describeComponent(line, merged?.count) : "Total"
    ),
    Region: defineColumn({title: "Region"}, ({line, merged}) =>
      line?.kind === "own" ? line.region : line && formatRegionList(merged?.regions ?? [line.region], plan)
    ),
    "Kind of cost": ({line}) => line && getCostCategoryLabel(line.kind),
    Item: defineColumn({title: "Item"}, ({line, merged}) => {
      if (line)
        return merged && merged.count > 1
          ? getCostItemLabel(line.item).replace("/", ", ")
          : describeItem(line, plan, catalog);
      return formatAmortizationNote(plan, catalog, ["Cost a month"]);
    }),
    Quantity: defineColumn(
      {title: "Quantity", path: explanationPath("quantity"), write: (value) => formatDecimal(value, 0, 4)},
      ({line, merged}) => (merged ?? line)?.quantity
    ),
    Unit: defineColumn({title: "Unit"}, ({line}) => line?.unit),
    "Unit price (USD)": defineColumn(
      {
        title: "Unit price (USD)",
        path: (row) => explanationPath("unitPrice")(row).replace("like=", ""),
        write: formatUnitPriceCell
      },
      ({line}) => line?.unitPrice
    ),
    "Cost a month (USD)": defineColumn(
      {title: "Amortized monthly (USD)", path: explanationPath("month.plan")},
      ({month}) => month
    ),
    "Paid at the start (USD)": ({upfront}) => upfront,
    "Term (months)": ({line}) => line && prices && getCostLineTermMonths(line, scenario, prices),
    "Prices from": ({line}) =>
      line && line.kind !== "own"
        ? (findBorrowedPrice(line, scenario, catalog)?.price.region ??
          findPriceRegionMapping(cost?.places ?? [], getHostRegion(line.region, plan.scenario))?.priceRegion)
        : "",
    "Price as of": defineColumn({title: "As of"}, ({line}) => line && (line.asOf ?? "undated")),
    Confidence: ({line}) => line?.confidence,
    Source: defineColumn({title: "Source"}, ({line}) => {
      const label = line && labelListPrice(line, scenario, catalog);
      return label ? `${label} from ${line.source}` : line?.source;
    })
  };
}

/** Returns "List price" or "Discounted list price" for a line that is based on a cloud's list price, or else "". */
export function labelListPrice(line: CostLineItem, {discountPercent}: Plan["scenario"], catalog: Catalog): string {
  if (!usesListPrice(line, catalog)) return "";
  return discountPercent > 0 ? "Discounted list price" : "List price";
}

/**
 * Returns a warning not to add the amortized monthly cost to the payments, because it already includes upfront costs or
 * depreciation. Returns "" if the plan has neither.
 * @param headings the amortized cost columns to name in the warning
 */
export function formatAmortizationNote({cost}: Plan, catalog: Catalog, headings: readonly string[] = []): string {
  if (!cost || !hasAmortizedCost(cost)) return "";
  const columns = headings.map((heading) => `"${heading}"`);
  return formatMessage(catalog, "cost-contained", {columns, isOnExistingHosts: isOnExistingHosts(cost)});
}

const formatUnitPriceCell = (usd: number) => (usd < 10 ? formatUnitPrice(usd) : formatPriceWithoutSymbol(usd));

function describeComponent({role, managementCluster, kind}: CostLineItem, count = 1): string {
  const name = role ? getBomRoleDisplayName(role) : getCostCategoryLabel(kind);
  return count > 1 ? `${name} × ${count}` : [name, role && managementCluster].filter(Boolean).join(" ");
}

/** Describes what a line item pays for, such as "3 × m6a.2xlarge", "gp3, capacity", a traffic flow or a custom cost. */
function describeItem({id, kind, item, lineId}: CostLineItem, plan: Plan, catalog: Catalog): string {
  const {cost, scenario} = plan;
  const name = getCostItemLabel(item).replace("/", ", ");
  if (kind === "own") return cost?.notIncluded.find(({id}) => id === item)?.item ?? item;
  if (kind === "compute") return `${findMachines(plan, lineId)?.count.plan ?? 0} × ${item}`;
  if (kind !== "transfer") return name;

  // A traffic line's ID consists of the region's position and the flow, such as region3/sync.
  const [place = "", flow = ""] = id.split("/");
  const region = scenario.regions[Number(place.replace("region", "")) - 1]?.name ?? place;
  return formatVariant(catalog, "traffic", flow, {item: name, region});
}
