// Checks a fleet against its approved plan for --fail-on.

import {max} from "d3-array";
import {
  describeDeadline,
  describeFastGrowth,
  findNextOrder,
  findUrgentOrder
} from "../lib/analyses/growth/approval-status.js";
import {forecastGrowth, type GrowthForecast} from "../lib/analyses/growth/forecast.js";
import {findMissedDeadline} from "../lib/analyses/growth/missed-deadline.js";
import {describeNextOrder} from "../lib/analyses/growth/next-order.js";
import {addsHardware} from "../lib/analyses/growth/orders/item.js";
import {getOrder} from "../lib/analyses/growth/orders/schedule.js";
import {getRunway} from "../lib/analyses/growth/runway.js";
import {formatCount, formatList, lowerFirst} from "../lib/common/text/format.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {completeScenario} from "../lib/inputs/scenario/scenario.js";
import {formatForecastDate} from "../lib/model/base/forecast-dates.js";
import {scaleScenarioToClusterCount} from "../lib/model/placement/fleet-scaling.js";
import {planInstalledNodes} from "../lib/model/plan/existing-design.js";
import {listShortages, type Stock} from "../lib/model/plan/periods.js";
import type {Plan} from "../lib/model/plan/plan.js";
import {isElastic} from "../lib/model/plan/stock.js";
import {buildUnusedHardwareNotices} from "../lib/notices/owned-notices.js";
import {describePoolViolations} from "../lib/notices/pool-notices.js";
import {nameResource, readHosts, readPool} from "../lib/notices/resources.js";
import type {EarlierApprovalClaim} from "./approved.js";

/**
 * Lists why a fleet fails its approved plan. If it passes while an order is due, it logs a warning.
 *
 * @param enforcesDeadline Whether an order that cannot wait fails too, although today's fleet still fits.
 */
export function checkApproval(
  forecast: GrowthForecast,
  enforcesDeadline: boolean,
  log: (message: string) => void,
  earlier?: EarlierApprovalClaim
): string[] {
  const urgent = enforcesDeadline ? findUrgentOrder(forecast) : undefined;
  const problem = describeShortage(forecast) || (urgent && `the next order is ${describeDeadline(urgent, forecast)}`);
  if (problem)
    return [
      `approved: ${problem} (${describeNextOrder(forecast)})${earlier ? describeUpgrade(forecast, earlier) : ""}`
    ];

  const missed = enforcesDeadline && findMissedDeadline(forecast);
  if (missed)
    return [`approved: an order was due in ${formatForecastDate(missed)}, and the plan has not been approved since`];

  const next = findNextOrder(forecast);
  if (next?.isDue)
    log(`warning: the next order is ${describeDeadline(next, forecast)} (${describeNextOrder(forecast)})`);
  const fastGrowth = describeFastGrowth(forecast);
  if (fastGrowth) log(`warning: ${fastGrowth}`);
  return [];
}

/** Returns whether the approved hardware is short only because NKP's default workers are not N+1, and logs a warning if so. */
export function acceptDefaultWorkers(forecast: GrowthForecast, log: (message: string) => void): boolean {
  const {stock, current, catalog} = forecast;
  const installed = stock.isShort && planInstalledNodes(current);
  if (!installed) return false;

  const {pools, limits} = installed.evaluation.violations;
  const isOnlyShortage =
    pools.every(({defaultWorkerFit}) => defaultWorkerFit?.isDefaultCount) &&
    !limits.length &&
    listShortages(installed, stock.hosts).every((usage) => isElastic(usage, stock.hosts));
  const [notice] = isOnlyShortage ? describePoolViolations(pools, installed, catalog) : [];
  if (notice) log(`warning: ${notice.message} ${describeNextOrder(forecast)}.`);
  return notice !== undefined;
}

/** Says why today's fleet needs hardware that was not approved, or returns "" if it does not. */
function describeShortage(forecast: GrowthForecast): string {
  const {stock, plan, catalog, growth} = forecast;
  if (!getOrder(forecast, 0).some(addsHardware)) return "";
  if (stock.isShort || lacksDrives(forecast))
    return `the approved hardware is too small for ${formatCount(growth.scenario.clusters, "clusters")}`;

  // Hardware that the plan does not use, as in a renamed region, is ordered again.
  const [unused] = buildUnusedHardwareNotices(plan, catalog);
  return unused ? lowerFirst(unused.message).replace(/\.$/, "") : "";
}

/** A bucket does not move the purchase calendar, but its hard drives must be bought like any other hardware. */
function lacksDrives(forecast: GrowthForecast): boolean {
  return (
    getOrder(forecast, 0).some((item) => item.kind === "drives" && addsHardware(item)) &&
    getRunway(forecast).initial.within(["hardware"]).clusters < forecast.growth.scenario.clusters
  );
}

/** Blames an upgrade if the approved settings no longer carry a fleet that they were approved for. Otherwise, it returns "". */
function describeUpgrade(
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
