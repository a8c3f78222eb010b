// Writes what --fail-on adds about an approved plan: its warnings, and whether an upgrade caused a failure.

import {max} from "d3-array";
import {describeDefaultWorkers} from "../lib/analyses/decision/approval-problems.js";
import {describeDeadline, describeFastGrowth, findNextOrder} from "../lib/analyses/growth/approval-status.js";
import {forecastGrowth, type GrowthForecast} from "../lib/analyses/growth/forecast.js";
import {describeNextOrder} from "../lib/analyses/growth/next-order.js";
import {formatCount, formatList} from "../lib/common/text/format.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {completeScenario} from "../lib/inputs/scenario/scenario.js";
import {scaleScenarioToClusterCount} from "../lib/model/placement/fleet-scaling.js";
import {planInstalledNodes} from "../lib/model/plan/existing-design.js";
import {listShortages, type Stock} from "../lib/model/plan/periods.js";
import type {Plan} from "../lib/model/plan/plan.js";
import {nameResource, readHosts, readPool} from "../lib/notices/resources.js";
import type {EarlierApprovalClaim} from "./approved.js";

/** Lists the warnings about an approved plan that passes. */
export function listApprovalWarnings(forecast: GrowthForecast): string[] {
  const workers = describeDefaultWorkers(forecast);
  if (workers) return [`${workers} ${describeNextOrder(forecast)}.`];

  const next = findNextOrder(forecast);
  const due = next?.isDue
    ? `the next order is ${describeDeadline(next, forecast)} (${describeNextOrder(forecast)})`
    : "";
  return [due, describeFastGrowth(forecast) || ""].filter(Boolean);
}

/** Blames an upgrade if the approved settings no longer carry a fleet that they were approved for. Otherwise, it returns "". */
export function describeUpgrade(
  {stock, growth, catalog, current}: GrowthForecast,
  {input, capacity}: EarlierApprovalClaim
): string {
  const {clusters, approved, owned, priceBook} = growth.scenario;
  const approvedFor = capacity ?? max(approved?.clusters.slice(0, growth.settings.step + 1) ?? []) ?? 0;
  const settings = completeScenario(input, catalog);
  if (!stock.isShort || clusters > approvedFor || settings.priceBook !== priceBook) return "";

  const unchanged = {...scaleScenarioToClusterCount(settings, clusters), approved, owned};
  if (!forecastGrowth(unchanged, catalog, growth.today).stock.isShort) return "";

  const lacking = formatList(listLackingResources(current, stock, catalog));
  return `. An earlier release of Headroom approved it for ${formatCount(approvedFor, "clusters")}, but this release sizes it differently${lacking && `, and finds too little ${lacking}`}`;
}

/** Names what the approved pools and hosts lack, such as "platform worker CPU". */
function listLackingResources(current: Plan, {hosts}: Stock, catalog: Catalog): string[] {
  const installed = planInstalledNodes(current) ?? current;
  const onHosts = {design: current.design, constraints: {hosts}};
  const names = [
    ...installed.evaluation.violations.pools.map((pool) => nameResource(readPool(pool, installed, catalog), catalog)),
    ...listShortages(current, hosts).map((host) => nameResource(readHosts(host, onHosts, catalog), catalog))
  ];
  return [...new Set(names)];
}
