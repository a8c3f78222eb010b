// Compares a reopened plan's fleet and cost with those that were approved.

import {memoize} from "../../common/engine/memoize.js";
import {memoizeByValue} from "../../common/engine/memoize-by-value.js";
import {formatUsdInCurrency, getDisplayCurrency} from "../../common/text/currency.js";
import {formatCount, formatList, formatNumber} from "../../common/text/format.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {type Approval, formatApprovalDate} from "../../inputs/scenario/approval.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {countMonthsUntil, formatForecastDate} from "../../model/base/forecast-dates.js";
import {formatTcoLabel} from "../../model/cost/cost.js";
import {compareRegions, scaleAsApproved} from "../../model/fleet/approved-peaks.js";
import {resolveForecastInputs} from "../../model/fleet/projection.js";
import {buildForecast, type GrowthForecast} from "./forecast.js";

/** Returns the number of clusters that the approved forecast has at a date, or `undefined` if it has ended. */
const findExpectedClusters = ({clusters, start}: Approval, date: string): number | undefined =>
  clusters[Math.max(0, countMonthsUntil(date, start))];

/** Returns whether the fleet still has its approved size, although the forecast has moved on. */
export function hasStaleFleet({growth: {scenario, start}}: GrowthForecast): boolean {
  const {approved, clusters, machines} = scenario;
  return (
    clusters === approved?.clusters[0] &&
    machines === approved.machines &&
    compareRegions(scenario, 0).every((region) => region.clusters === region.expected) &&
    approved.clusters.length > 1 &&
    clusters !== findExpectedClusters(approved, start)
  );
}

/** Returns how the fleet and the TCO differ from those of the approved plan, or "" if no plan is approved. */
export const describeChangeSinceApproval = memoize((forecast: GrowthForecast): string => {
  const {scenario, start} = forecast.growth;
  const {approved} = scenario;
  if (!approved) return "";

  const date = formatApprovalDate(approved);
  const expected = findExpectedClusters(approved, start);
  if (approved.clusters.length === 1)
    return `The plan was approved on ${date} for ${formatCount(approved.clusters[0] ?? 0, "clusters")}, without a forecast.`;

  if (hasStaleFleet(forecast)) {
    const outlook = expected
      ? `expected ${formatNumber(expected)} by ${formatForecastDate(start)}`
      : "its forecast has ended";
    return `Enter today's fleet size. The plan approved on ${date} started with ${formatCount(scenario.clusters, "clusters")}, and ${outlook}.`;
  }

  const regions =
    expected === undefined ? "" : describeRegionChanges(scenario, Math.max(0, countMonthsUntil(start, approved.start)));
  const fleet = [describeFleetChange(approved, scenario, expected), regions].filter(Boolean).join(", with ");
  const lead = fleet
    ? `Since the plan was approved on ${date}, the fleet has ${fleet}.`
    : `The plan was approved on ${date}, and the fleet is on its forecast.`;
  return [lead, describeTcoChange(approved, forecast, expected)].filter(Boolean).join(" ");
});

/** Names the regions that are off their forecast by more than rounding, as in "128 clusters in Warsaw instead of 70". */
function describeRegionChanges(scenario: Scenario, month: number): string {
  const regions = compareRegions(scenario, month);
  if (regions.length < 2) return "";
  return formatList(
    regions
      .filter(({clusters, expected}) => Math.abs(clusters - expected) > 1)
      .map(
        ({name, clusters, expected}) =>
          `${formatCount(clusters, "clusters")} in ${name} instead of ${formatNumber(expected)}`
      )
  );
}

/** Returns a phrase such as "grown to 320 clusters instead of 254", or "" if the fleet is as it was forecast. */
function describeFleetChange(approved: Approval, {clusters, machines}: Scenario, expected: number | undefined): string {
  const [initial = clusters] = approved.clusters;
  if (clusters === initial)
    return machines === approved.machines
      ? ""
      : `gone from ${formatNumber(approved.machines)} to ${formatCount(machines, "machines")}`;

  const change = `${clusters > initial ? "grown" : "shrunk"} to ${formatCount(clusters, "clusters")}`;
  if (expected === undefined) return `${change}, and the approved forecast has ended`;
  return clusters === expected ? "" : `${change} instead of ${formatNumber(expected)}`;
}

/** Compares TCOs over the same months. If the approved TCO covers others, the expected fleet is priced for these. */
function describeTcoChange(
  approved: Approval,
  {money, growth, catalog}: GrowthForecast,
  expected: number | undefined
): string {
  if (!money) return "";

  const {scenario, start, today} = growth;
  const format = (usd: number) => formatUsdInCurrency(usd, getDisplayCurrency(scenario));
  const compare = (usd: number) =>
    Math.abs(money.tco - usd) >= 1 && `${format(Math.abs(money.tco - usd))} ${money.tco > usd ? "higher" : "lower"}`;
  const label = formatTcoLabel(money.months);
  if (approved.tco !== undefined && start === approved.start && money.months === approved.clusters.length - 1)
    return `The ${label} is ${compare(approved.tco) || "unchanged"}.`;

  const total = `The ${label} to ${formatForecastDate(money.until)} is ${format(money.tco)}`;
  if (expected === undefined || expected === scenario.clusters) return `${total}.`;

  // The expected fleet cannot be priced if one of its regions is gone.
  const expectedFleet = scaleAsApproved(scenario, expected);
  if (expectedFleet.clusters !== expected) return `${total}.`;

  const onForecast = getTcoForecaster(catalog)(expectedFleet, today);
  const change = compare(onForecast ?? money.tco);
  return `${total}, which is ${change ? `${change} than` : "the same as"} with ${formatCount(expected, "clusters")}.`;
}

/** The expected fleet is the same at every stop of the Clusters slider, so its TCO is kept. */
const getTcoForecaster = memoize((catalog: Catalog) =>
  memoizeByValue(
    (scenario: Scenario, today: string) => buildForecast(resolveForecastInputs(scenario, today), catalog).money?.tco
  )
);
