import type {Catalog} from "../catalog/tables.js";
import {roleName} from "../catalog/vocabulary.js";
import {type CostLine, type foldCosts, termOfLine} from "../cost/cost.js";
import {itemName, kindName, purchasePlace} from "../cost/pricing.js";
import {formatMessage} from "../model/messages.js";
import {isOnExistingHosts, isSpread} from "../plan/headline.js";
import type {Plan} from "../plan/plan.js";
import {type Columns, column} from "../text/columns.js";
import {formatDecimal, formatPrice, formatUnitPrice} from "../text/format.js";
import {regionsText} from "./bill.js";

/** A line of the cost as a buyer reads it, or their total; amounts in USD. */
export interface CostRow {
  readonly line?: CostLine;
  readonly month: number;
  readonly upfront?: number;
  readonly eachMonth?: number;
  /** Where a page has lines that are alike in one row, as `foldCosts` gives them. */
  readonly alike?: ReturnType<typeof foldCosts>[number];
}

export function costColumns(plan: Plan, catalog: Catalog): Columns<CostRow> {
  const {prices} = catalog;
  const {cost, scenario} = plan;
  const at = (key: string) => (row: CostRow) => `${row.alike?.path}.${key}`;
  return {
    Part: column({title: "Component"}, ({line, alike}) => (line ? partOf(line, alike?.count) : "Total")),
    Region: column({title: "Region"}, ({line, alike}) =>
      line?.kind === "own" ? line.region : line && regionsText(alike?.regions ?? [line.region], plan)
    ),
    "Kind of cost": ({line}) => line && kindName(line.kind),
    Item: column({title: "Item"}, ({line, alike}) => {
      if (line) return alike && alike.count > 1 ? itemName(line.item).replace("/", ", ") : itemOf(line, plan, catalog);
      return explainAmortized(plan, catalog, ["Cost a month"]);
    }),
    Quantity: column(
      {title: "Quantity", path: at("quantity"), write: (value) => formatDecimal(value, 0, 4)},
      ({line, alike}) => (alike ?? line)?.quantity
    ),
    Unit: column({title: "Unit"}, ({line}) => line?.unit),
    "Unit price (USD)": column(
      {title: "Unit price (USD)", path: (row) => at("unitPrice")(row).replace("like=", ""), write: unitPriceText},
      ({line}) => line?.unitPrice
    ),
    "Cost a month (USD)": column({title: "Amortized monthly (USD)", path: at("month.plan")}, ({month}) => month),
    "Paid at the start (USD)": ({upfront}) => upfront,
    "Term (months)": ({line}) => line && prices && termOfLine(line, scenario, prices),
    "Prices from": ({line}) =>
      line && line.kind !== "own" ? purchasePlace(cost?.places ?? [], line.region)?.priceRegion : "",
    "Price as of": column({title: "As of"}, ({line}) => line && (line.asOf ?? "undated")),
    Confidence: ({line}) => line?.confidence,
    Source: column({title: "Source"}, ({line}) => line?.source)
  };
}

/** Returns a note on what the amortized cost includes and which `headings` hold it, or "" if nothing is amortized. */
export function explainAmortized({cost}: Plan, catalog: Catalog, headings: readonly string[] = []): string {
  if (!cost || !isSpread(cost)) return "";
  const columns = headings.map((heading) => `"${heading}"`);
  return formatMessage(catalog, "cost-contained", {columns, isOnExistingHosts: isOnExistingHosts(cost)});
}

const unitPriceText = (usd: number) => (usd < 10 ? formatUnitPrice(usd) : formatPrice(usd));

function partOf({role, managementCluster, kind}: CostLine, count = 1): string {
  const name = role ? roleName(role) : kindName(kind);
  return count > 1 ? `${name} × ${count}` : [name, role && managementCluster].filter(Boolean).join(" ");
}

/** What is bought: "3 × m6a.2xlarge", "gp3, capacity", what traffic is for, or the name of an own figure. */
function itemOf({id, kind, item, lineId}: CostLine, {cost, bought, scenario}: Plan, catalog: Catalog): string {
  const name = itemName(item).replace("/", ", ");
  if (kind === "own") return cost?.notIncluded.find(({id}) => id === item)?.item ?? item;
  if (kind === "compute") return `${bought?.lines.find((line) => line.lineId === lineId)?.count.plan ?? 0} × ${item}`;
  if (kind !== "transfer") return name;
  const [place = "", flow] = id.split("/"); // the place of the region that it is for, and the flow, such as region3/sync
  const region = scenario.regions[Number(place.replace("region", "")) - 1]?.name ?? place;
  return formatMessage(catalog, `traffic/${flow}`, {item: name, region});
}
