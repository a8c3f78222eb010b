// Writes the parts of a decision memo that call for action: what to approve, and how to add failover capacity.

import {MONTHS_PER_YEAR} from "../../common/engine/common-formulas.js";
import {formatUsdDelta, lowerFirst} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {scenarioFields} from "../../inputs/scenario/fields.js";
import {listLargerManagementClusterCounts} from "../../model/plan/design-options.js";
import {type Plan, plan} from "../../model/plan/plan.js";
import {describeInfeasibilityOrExceededLimit} from "../../model/plan/summary.js";
import {diffPlans} from "../../model/plan/tiers.js";
import {analyzeZoneClusterAndRegionOutages} from "../failure/failure.js";
import {type FailureAnalysisRow, findWorstFailure, recoversWithoutRestore} from "../failure/messages.js";
import {buildActionPlan} from "../growth/actions.js";
import {addMonths, formatForecastDate} from "../growth/dates.js";
import type {GrowthForecast} from "../growth/forecast.js";

/** States what the memo's readers are asked to approve: the design, and the hardware that it requires at the start. */
export function describeRequestedDecision(forecast: GrowthForecast, lacksFailover: boolean): string {
  const {catalog, growth} = forecast;
  const purchases = buildActionPlan(forecast, catalog).filter(({kind}) => kind === "order" || kind === "reserve");
  const steps = purchases.filter(({neededBy}) => neededBy <= growth.start).map(({what}) => lowerFirst(what));
  const decision = formatMessage(catalog, "memo-decision", {steps, lacksFailover});

  // A purchase that is due within a year affects the same budget.
  const inOneYear = addMonths(growth.today, MONTHS_PER_YEAR);
  const next = purchases.find(({neededBy, date}) => neededBy > growth.start && date <= inOneYear);
  const followUp =
    next &&
    formatMessage(catalog, "memo-next-purchase", {date: formatForecastDate(next.date), step: lowerFirst(next.what)});
  return [decision, followUp].filter(Boolean).join(" ");
}

/**
 * Describes the smallest change that lets the other management clusters take over from a failed one: more management
 * clusters, spare hardware or both. Returns "" if none of the counts that it tries allows that.
 */
export function describeFailoverRemedy(planned: Plan, catalog: Catalog): string {
  const {scenario, management, cost} = planned;
  if (!cost) return "";

  const maxCount = Math.min(scenario.clusters, scenarioFields.managementClusters.max);
  const layout = scenario.layout === "single" || scenario.layout === "sharded" ? "auto" : scenario.layout;

  // If every region manages its own clusters, every region needs a spare management cluster.
  const step = management.regions.every(({managementClusters}) => managementClusters > 0)
    ? management.regions.length
    : 1;
  const larger = listLargerManagementClusterCounts(management.clusters, scenario.regions.length).filter(
    (count) => (count - management.clusters) % step === 0
  );
  for (const managementClusters of [management.clusters, ...larger.filter((count) => count <= maxCount)]) {
    const isLarger = managementClusters > management.clusters;
    const changed = isLarger ? plan({...scenario, layout, managementClusters}, catalog) : planned;
    const spare = findSpareHardwareForFailover(changed, catalog);
    if (!spare) continue;

    const {vcpu, memoryGiB} = spare;
    if (!isLarger && !vcpu && !memoryGiB) return "";

    const usd = (diffPlans(planned, changed, catalog).month ?? 0) + (spare.month ?? 0);
    const params = {
      clusters: isLarger && managementClusters,
      vcpu,
      memoryGiB,
      price: Math.round(usd) !== 0 && formatUsdDelta(Math.round(usd))
    };
    return formatMessage(catalog, "memo-failover", params);
  }
  return "";
}

/** Returns the hardware that failover lacks, which can be none, or `undefined` if hardware alone would not allow it. */
function findSpareHardwareForFailover(planned: Plan, catalog: Catalog): FailureAnalysisRow["missing"] | undefined {
  if (describeInfeasibilityOrExceededLimit(planned, catalog)) return undefined;

  const failure = findWorstFailure(analyzeZoneClusterAndRegionOutages(planned, catalog), "management-cluster");
  const canFailOver = recoversWithoutRestore(failure) && !failure.down.clusters && !failure.limitsPassed;
  return canFailOver ? failure.missing : undefined;
}
