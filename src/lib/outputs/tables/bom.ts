// Builds the BOM table for the platform team, with one row per node pool, bucket or other cost. It has no total row, so
// that it can be pivoted.

import {ALREADY_PAID_BOM_LINE_ID, type BomLine, describeExistingNodes} from "../../analyses/bom/bom.js";
import {bomCostColumns, bomHardwareColumns} from "../../analyses/bom/columns.js";
import {sumEndpointCosts} from "../../analyses/bom/endpoints.js";
import {buildOrderBom, type CostedPlan} from "../../analyses/growth/order-bom.js";
import {locateInCloud} from "../../analyses/growth/orders/cloud-resources.js";
import {rowToRecord} from "../../common/text/columns.js";
import {formatUsdInCurrency} from "../../common/text/currency.js";
import {joinNotes, lowerFirst} from "../../common/text/format.js";
import {priceBookLabels} from "../../inputs/catalog/price-books.js";
import {getRegionPriceBookId} from "../../inputs/scenario/region-providers.js";
import {getHostRegion} from "../../model/base/host-region.js";
import {getPlanOrigin} from "../../model/plan/origin.js";
import type {Plan} from "../../model/plan/values.js";
import {formatSizedFleet} from "../../notices/summary.js";
import {buildBomColumns, buildInstallerColumn} from "../bom.js";
import {type ReadableTable, warnIfInfeasible} from "./table.js";

const targets = ["Min. IOPS per disk", "Max. p99 write latency (ms)"];

/** @param today the current ISO date */
export function buildBomTable(forecast: CostedPlan, today: string): ReadableTable {
  const {lines, currency, scope, overrides} = buildOrderBom(forecast);
  const {ordered} = forecast.bomPlan;
  const {scenario} = ordered;
  const optional = {...buildInstallerColumn(lines), ...(overrides && {Overrides: () => overrides})};
  const columns = {...buildBomColumns(currency), ...optional};
  const networkUsd = sumEndpointCosts(ordered, getPlanOrigin(ordered).catalog);
  const describeNetwork = (usd = 0) =>
    usd > 0 && `Includes ${formatUsdInCurrency(usd, currency)}/month for load balancers, gateways and IP addresses`;
  const sizedFor = formatSizedFleet(forecast.bomPlan, today);
  const rows = lines.map((line) => ({
    ...rowToRecord(columns, line),
    Region: getHostRegion(line.region, scenario),
    "Runs on": line.runsOn || nameCloud(line, ordered),
    "Sized for": sizedFor,
    Notes: joinNotes(
      line.shortfall,
      line.isUnpriced && "Not priced",
      describeNetwork(networkUsd.get(line.id)),
      line.existing !== line.quantity && describeExistingNodes([line]),
      line.id === ALREADY_PAID_BOM_LINE_ID && "Deducts the upfront cost of what is already owned or approved"
    )
  }));

  const totals = bomHardwareColumns.flatMap(({key, fileHeading}) => (key === "vms" ? [] : fileHeading));
  const amounts = bomCostColumns.map(({heading}) => `${heading} (${currency.code})`);
  const groups = ["Region", "Management cluster"];
  return {
    title: `Bill of materials (${lowerFirst(scope)})`,
    headings: [
      ...groups,
      "Tier",
      "Component",
      "Item",
      "Quantity",
      "vCPU each",
      "RAM each (GiB)",
      "Disk each (GiB)",
      ...totals,
      ...targets,
      ...amounts,
      ...(rows.some(({Notes}) => Notes) ? ["Notes"] : [])
    ],
    csvHeadings: ["Runs on", ...Object.keys(optional), "Sized for"],
    rows,
    amounts,
    warning: warnIfInfeasible(ordered),
    terminal: {groups, name: "Component", details: ["Tier", ...totals, ...targets, "Notes"]}
  };
}

/** Names the cloud region of a node pool or bucket, such as "AWS eu-central-1". Returns "" for any other line. */
function nameCloud({tier, region}: BomLine, plan: Plan): string {
  const book = getRegionPriceBookId(region, plan.scenario);
  if (!tier || book === "onprem") return "";
  return `${priceBookLabels[book]} ${locateInCloud(region, plan).cloudRegion ?? ""}`.trim();
}
