// Forecasts the fleet under each possible layout, so that the layouts can be compared by cost and blast radius.

import {group, least, sum} from "d3-array";
import {evaluateAsNumbers} from "../../common/engine/value.js";
import {type Currency, formatUsdInCurrency, getDisplayCurrency} from "../../common/text/currency.js";
import {formatList, formatPercent} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {completeScenario} from "../../inputs/scenario/scenario.js";
import {formatTcoLabel} from "../../model/cost/cost.js";
import {isOnExistingHosts} from "../../model/plan/headline.js";
import {type Plan, plan} from "../../model/plan/plan.js";
import {analyzeOutageImpactAndRecovery} from "../failure/failure.js";
import {computeBlastRadiusPerFailureDomain, type FailureScope} from "../failure/losses.js";
import {type FailureAnalysisRow, findLargestBlastRadius} from "../failure/messages.js";
import {formatForecastDate} from "../growth/dates.js";
import {resolveForecastInputs} from "../growth/fleet.js";
import {forecastGrowth, type GrowthForecast} from "../growth/forecast.js";
import {buildPlanForForecastMonth} from "../growth/monthly-plans.js";
import {findFirstInfeasibleMonth} from "../growth/offers.js";
import {getLayoutNameAndDescription} from "../layout/compare.js";
import {
  type EvaluatedManagementLayout,
  explainWhyLayoutIsRuledOut,
  planAllLayouts,
  planLayoutsWithVariants
} from "../layout/layouts.js";

/** The cost and blast radius of one management cluster layout, such as one per region, for comparison with others. */
export interface LayoutCostAndBlastRadius extends Pick<EvaluatedManagementLayout, "id" | "isCurrent" | "hypothetical"> {
  readonly name: string;
  /** A short description of the layout's management clusters. */
  readonly description: string;
  /** The number of management clusters in each region. */
  readonly regions: readonly number[];
  /** The scenario changes that select this layout. */
  readonly changes: ScenarioInput;
  /** Why the layout is not viable, now or in any forecast month. It is "" if the layout is viable. */
  readonly infeasibleReason: string;
  /** Whether any month exceeds a limit. A viable layout can still exceed a policy limit. */
  readonly exceedsLimit: boolean;
  /** A description of the hardware to acquire at the start and by the planning horizon. */
  readonly hardware: string;
  /** The TCO in USD, or `undefined` without prices. */
  readonly usd: number | undefined;
  /** The recurring monthly payment in USD, or `undefined` without prices. */
  readonly monthlyUsd: number | undefined;
  readonly clusterFailure: BlastRadiusAndRecoveryTime;
  readonly regionFailure: BlastRadiusAndRecoveryTime;
  /** The fraction of workload clusters that the worst region failure affects. */
  readonly regionShare: number;
}

/** The comparison of a fleet's layouts up to the planning horizon. */
export interface ClusterLayoutComparison {
  /** The current layout, followed by the other viable layouts. */
  readonly columns: readonly LayoutCostAndBlastRadius[];
  /**
   * The cost and blast radius under the other sizing method: the NKP scaling guide if the plan uses Headroom's
   * calculation, and vice versa.
   */
  readonly otherSizing: LayoutCostAndBlastRadius;
  readonly clusters: number;
  readonly months: number;
  /** The planning horizon, formatted for display. */
  readonly date: string;
  readonly caption: string;
  /** The sentences that explain why the layouts missing from `columns` are not viable. */
  readonly infeasibleReasons: string;
  /** The text that compares the current layout with its best alternative. */
  readonly sentence: string;
}

/**
 * A layout's name and, if it is not viable, the reason. Viable layouts and the current layout also have their cost and
 * blast radius in `column`.
 */
interface LayoutCandidate extends Pick<LayoutCostAndBlastRadius, "name" | "infeasibleReason"> {
  readonly column?: LayoutCostAndBlastRadius;
}

/** The forecast cost and blast radius of the alternatives to the plan's management cluster layout. */
export interface AlternativeLayoutForecasts {
  /** Every layout other than the current one, in display order. */
  readonly candidates: readonly LayoutCandidate[];
  /** The index at which to insert the current layout into `candidates` to keep the display order. */
  readonly currentIndex: number;
  readonly otherSizing: LayoutCostAndBlastRadius;
}

/**
 * Forecasts every layout except the current one. A second Web Worker can do this while the first forecasts the plan.
 */
export function forecastAlternativeLayouts(
  input: ScenarioInput,
  catalog: Catalog,
  today: string
): AlternativeLayoutForecasts {
  const options = planLayoutsWithVariants(input, catalog).filter(({id, isCurrent, plan: {management}}) => {
    const duplicatesSingleLayout =
      management.clusters === (management.environments?.length ?? 1) && !["single", "sharded"].includes(id);
    return isCurrent || !duplicatesSingleLayout;
  });

  const candidates = options.flatMap((option): LayoutCandidate | [] => {
    if (option.isCurrent) return [];

    // A layout that does not work is only named, so it needs no forecast.
    const infeasibleReason = findLayoutFault(option, catalog, today);
    if (infeasibleReason) return {name: getLayoutNameAndDescription(option.plan, catalog).name, infeasibleReason};
    return buildCandidate(option, forecastGrowth(option.input, catalog, today), catalog);
  });
  const currentIndex = options.findIndex(({isCurrent}) => isCurrent);
  return {candidates, currentIndex, otherSizing: otherSizingColumn(input, catalog, today)};
}

function buildCandidate(
  option: EvaluatedManagementLayout,
  forecast: GrowthForecast,
  catalog: Catalog
): LayoutCandidate {
  const column = buildColumn(option, forecast, catalog);
  const {name, infeasibleReason} = column;
  return infeasibleReason && !option.isCurrent ? {name, infeasibleReason} : {name, infeasibleReason, column};
}

/**
 * Compares the cost and blast radius of the current management cluster layout with those of each alternative that stays
 * viable as the fleet grows.
 * @param currentForecast the scenario's growth forecast. If the layout setting is "auto", the layout can change over
 *   time.
 */
export function compareClusterLayoutsOverForecast(
  input: ScenarioInput,
  catalog: Catalog,
  today: string,
  currentForecast = forecastGrowth(input, catalog, today),
  {candidates: alternatives, currentIndex, otherSizing} = forecastAlternativeLayouts(input, catalog, today)
): ClusterLayoutComparison {
  const {clusters, date} = getLastMonth(currentForecast).fleet;
  const current = planAllLayouts(input, catalog).flatMap((option) =>
    option.isCurrent ? buildCandidate(option, currentForecast, catalog) : []
  );
  const candidates = alternatives.toSpliced(currentIndex, 0, ...current);

  const viable = candidates.filter(({infeasibleReason}) => !infeasibleReason);
  const shown = candidates.flatMap(({column}) => column ?? []);
  const columns = [...shown.filter(({isCurrent}) => isCurrent), ...shown.filter(({isCurrent}) => !isCurrent)];
  const months = currentForecast.months.length - 1;
  const params = {
    clusters,
    date: formatForecastDate(date),
    names: formatList(columns.flatMap(({name, infeasibleReason}) => (infeasibleReason ? [] : name))),
    isSeveral: viable.length > 1,
    unviable: otherSizing.infeasibleReason && otherSizing.name
  };
  const faults = Array.from(
    group(candidates, ({infeasibleReason}) => infeasibleReason),
    ([fault, layouts]) =>
      fault && formatMessage(catalog, "layouts/fault", {names: layouts.map(({name}) => `“${name}”`), fault})
  );

  return {
    columns,
    otherSizing,
    clusters: currentForecast.growth.scenario.clusters,
    months,
    date: params.date,
    caption: formatMessage(catalog, `layouts/${viable.length ? "work" : "none"}`, params),
    infeasibleReasons: faults.filter(Boolean).join(" "),
    sentence: viable.length
      ? compareWithBestAlternative(columns, months, getDisplayCurrency(input), catalog)
      : formatMessage(catalog, "layouts/none", params)
  };
}

/** Returns why a layout is not viable, either now or at the planning horizon, or "" if it is viable. */
function findLayoutFault({input, plan}: EvaluatedManagementLayout, catalog: Catalog, today: string): string {
  const growth = resolveForecastInputs(completeScenario(input, catalog), today);
  return (
    explainWhyLayoutIsRuledOut(plan) ||
    explainWhyLayoutIsRuledOut(buildPlanForForecastMonth(growth.settings.horizon, growth, catalog))
  );
}

function otherSizingColumn(input: ScenarioInput, catalog: Catalog, today: string): LayoutCostAndBlastRadius {
  const changes = {
    basis: input.basis === "guide" ? "demand" : "guide",
    layout: "auto",
    managementClusters: "auto"
  } as const;
  const other = {...input, ...changes};
  const planned = plan(other, catalog);
  const losses = evaluateAsNumbers(() => computeBlastRadiusPerFailureDomain(planned, catalog));
  const option = {
    id: planned.management.layout,
    isCurrent: false,
    hypothetical: false,
    input: other,
    plan: planned,
    losses
  };
  const tier = catalog.tiers.find(({id}) => id === planned.tier.id)?.label;
  const name = changes.basis === "guide" ? `NKP scaling guide design (${tier})` : "Calculated design";
  return {...buildColumn(option, forecastGrowth(other, catalog, today), catalog), name, changes};
}

const getLastMonth = ({months}: GrowthForecast) => months.reduce((_, month) => month);

function buildColumn(
  option: Pick<EvaluatedManagementLayout, "id" | "isCurrent" | "hypothetical" | "input" | "plan" | "losses">,
  forecast: GrowthForecast,
  catalog: Catalog
): LayoutCostAndBlastRadius {
  const {id, isCurrent, hypothetical, input, plan, losses} = option;
  const lastMonth = getLastMonth(forecast);
  const finalCount =
    lastMonth.plan.management.clusters > plan.management.clusters && lastMonth.plan.management.clusters;
  const describeWorstFailure = (scope: FailureScope) =>
    evaluateAsNumbers(() => analyzeOutageImpactAndRecovery(findLargestBlastRadius(losses, scope), plan, catalog));
  const clusterFailure = describeWorstFailure("management-cluster");
  const regionFailure = describeWorstFailure("region");
  const {name, description} = getLayoutNameAndDescription(plan, catalog);
  const {layout = "auto", managementClusters = "auto", regions} = input;
  const changes: ScenarioInput = {layout, managementClusters, ...(regions && {regions})};

  return {
    id,
    isCurrent,
    hypothetical,
    name,
    description: formatMessage(catalog, "layouts/what", {
      what: description,
      hypothetical,
      more: finalCount,
      date: formatForecastDate(lastMonth.fleet.date)
    }),
    regions: plan.management.regions.map(({managementClusters}) => managementClusters),
    changes,
    infeasibleReason:
      explainWhyLayoutIsRuledOut(plan) ||
      explainWhyLayoutIsRuledOut(lastMonth.plan) ||
      explainWhyLayoutIsRuledOut(findFirstInfeasibleMonth(forecast)?.plan ?? plan),
    exceedsLimit: forecast.months.some((month) => month.plan.limits.some(({status}) => status === "over")),
    hardware: describePurchases(forecast, plan, catalog),
    usd: forecast.money?.tco,
    monthlyUsd: plan.cost?.eachMonth.plan,
    clusterFailure: summarizeFailure(clusterFailure),
    regionFailure: summarizeFailure(regionFailure),
    regionShare: findLargestBlastRadius(losses, "region").clusterShare
  };
}

/** The number of workload clusters that one failure affects, and the time to recover from that failure. */
export interface BlastRadiusAndRecoveryTime {
  readonly down: number;
  readonly unmanaged: number;
  /** The minutes until all running workload clusters are managed again, or 0 if none become unmanaged. */
  readonly recoveryMinutes: number;
}

function summarizeFailure({down, unmanaged, recoveryMinutes}: FailureAnalysisRow): BlastRadiusAndRecoveryTime {
  return {down: down.clusters, unmanaged: unmanaged.clusters, recoveryMinutes: recoveryMinutes.likely};
}

/**
 * Describes the hardware that a layout needs now and by the planning horizon: servers to buy, host capacity to reserve,
 * or cloud instances to run.
 */
function describePurchases(forecast: GrowthForecast, plan: Plan, catalog: Catalog): string {
  const servers = (until: number) =>
    sum(forecast.purchases, ({month, hosts}) => (month <= until ? sum(hosts, ({added}) => added) : 0));
  const {fleet, plan: last} = getLastMonth(forecast);
  const isBuying = servers(fleet.month) > 0;
  const [purchaseKind, usageKind] =
    plan.cost && isOnExistingHosts(plan.cost) ? ["hosts", "room"] : ["servers", "machines"];
  const kind = isBuying ? purchaseKind : usageKind;
  const quantityFor = ({provisioned, totals}: Plan) =>
    (kind === "room" ? provisioned?.totals.vcpu : provisioned?.totals.instances) ?? totals.nodes;
  const [now, atHorizon] = isBuying
    ? [forecast.money?.servers ?? 0, servers(fleet.month)]
    : [quantityFor(plan).plan, quantityFor(last).plan];
  return formatMessage(catalog, `layouts-buy/${kind}`, {
    now,
    later: atHorizon > now && atHorizon,
    date: formatForecastDate(fleet.date)
  });
}

/**
 * Returns text that compares the current layout with the cheapest one. If the current layout is the cheapest, it is
 * compared with the cheapest layout that has a smaller regional blast radius.
 */
function compareWithBestAlternative(
  [current, ...others]: readonly LayoutCostAndBlastRadius[],
  months: number,
  currency: Currency,
  catalog: Catalog
): string {
  if (!current) return "";
  const real = others.filter(({hypothetical}) => !hypothetical);
  const cheaper = real.filter(({usd = 0}) => current.infeasibleReason || usd < (current.usd ?? 0));
  const safer = real.filter(({regionShare}) => regionShare < current.regionShare);
  const other = least(cheaper.length ? cheaper : safer, ({usd}) => usd);
  const params = {label: formatTcoLabel(months), tco: formatUsdInCurrency(current.usd ?? 0, currency)};
  const first = formatMessage(catalog, `layouts/${cheaper.length ? "own" : "cheapest"}`, params);
  if (!other) return first;
  const share = other.regionShare !== current.regionShare && formatPercent(other.regionShare);
  const alternative = {name: other.name, tco: formatUsdInCurrency(other.usd ?? 0, currency), share};
  return `${first} ${formatMessage(catalog, "layouts/other", {...alternative, own: formatPercent(current.regionShare)})}`;
}
