// Builds a plan from a scenario by sizing the fleet and attaching quotas, cost and notices as lazy properties.

import type {Catalog} from "../catalog/tables.js";
import {isReplaceableByManagedControlPlane} from "../cost/cloud.js";
import {computeCost} from "../cost/cost.js";
import {buildPriceWarningsAndNotes} from "../cost/notices.js";
import {createPricingContext} from "../cost/pricing.js";
import {summarizeProvisionedHardware} from "../cost/purchase-summary.js";
import type {LowPlanHigh} from "../engine/estimates.js";
import {memoize} from "../engine/memoize.js";
import {defineLazyProperties, evaluateAsNumbers, lazy, toNumberBranchingOnSamples} from "../engine/value.js";
import type {Notice, TraceableBomLine} from "../model/bill.js";
import {getRowById} from "../model/catalog-lookup.js";
import {createNotice} from "../model/messages.js";
import type {Scenario, ScenarioInput} from "../scenario/fields.js";
import {applyOverrides} from "../scenario/overrides/apply.js";
import {completeScenario} from "../scenario/scenario.js";
import type {ManagementClusterFleetShare, SizingContext} from "../sizing/base/context.js";
import {getCapacityLimitRow} from "../sizing/base/context.js";
import {
  interpolatePublishedControlPlaneSizes,
  mapNodeGroupSizeFields,
  type NodeGroupSizeField
} from "../sizing/base/guide.js";
import type {ManagementClusterDemand} from "../sizing/demand/demand.js";
import {findLimitForcingMoreManagementClusters, findPeakScaleOutUtilization} from "../sizing/fleet/cluster-count.js";
import {checkProviderQuotas, sumManagementResourcesByRegion} from "../sizing/fleet/quotas.js";
import {findLargestManagementCluster, sizeFleet} from "../sizing/fleet/size-fleet.js";
import {buildNodeOverflowNotices, NODE_OVERFLOW_NOTICE_CODE} from "./node-utilization.js";
import {buildInfeasibilityNotices, buildPlanNotices, sortWarningsFirst} from "./notices.js";
import type {Plan, TraceablePlan} from "./values.js";

export type {Plan, TraceablePlan};

/**
 * Plans the management plane for a fleet. It is pure: the same scenario and catalog always give the same plan.
 *
 * @param scenario the fields that differ from the defaults. They must already be validated.
 */
export function plan(scenario: ScenarioInput, catalog: Catalog): Plan {
  return evaluateAsNumbers(() => buildTraceablePlan(scenario, catalog));
}

/**
 * Sizes and prices a fleet's management plane. The caller's evaluator decides what each value in the result is: a plain
 * number, a tree of formulas (inside `evaluateWithExplanations()`), or a set of Monte Carlo samples.
 */
export function buildTraceablePlan(input: ScenarioInput, tables: Catalog): TraceablePlan {
  const catalog = applyOverrides(tables, input);
  const scenario = completeScenario(input, catalog);
  const sizing = sizeFleet(scenario, catalog);
  const {figures, sized, context} = sizing;
  const {management} = figures;

  const notices = lazy(() => buildPlanNotices(plan, sizing));
  const quotaReport = lazy(() =>
    checkProviderQuotas(
      {scenario, regions: management.regions, managementUsage: sumManagementResourcesByRegion(figures)},
      catalog
    )
  );
  const plan: TraceablePlan = defineLazyProperties(figures, {
    ladder: () => buildLadder(findLargestManagementCluster(sized)?.fleetShare, context),
    quotas: () => quotaReport().quotas,
    uncheckedQuotas: () => quotaReport().unchecked,
    notices
  });

  detailsByPlan.set(plan, {
    blockingNotices: lazy(() => sortWarningsFirst(buildInfeasibilityNotices(plan, sizing))),
    sizingWarnings: lazy(() => buildPlanNotices(plan, sizing, true).filter(isWarning)),
    untunableLimits: sizing.untunableLimits,
    countLimitId: lazy(() => findLimitForcingMoreManagementClusters(sizing)?.id),
    scaleOutUtilization: lazy(() => findPeakScaleOutUtilization(sizing.subfleets))
  });
  return addCost(plan, notices, catalog);
}

/** Lazy results that are not part of a plan's JSON. A copied or parsed plan does not have them. */
interface PlanDetails {
  /** Returns only the messages that can make a plan infeasible, so that checking feasibility skips all others. */
  readonly blockingNotices: () => readonly Notice[];
  readonly sizingWarnings: () => readonly Notice[];
  readonly untunableLimits: () => TraceablePlan["limits"];
  readonly countLimitId: () => string | undefined;
  readonly scaleOutUtilization: () => number | undefined;
}

const detailsByPlan = new WeakMap<object, PlanDetails>();

/** Returns the entries of `plan.limits` that controller flags cannot raise. It is faster than filtering that list. */
export function listUntunableLimits(plan: Plan, catalog: Catalog): Plan["limits"] {
  const limits = detailsByPlan.get(plan)?.untunableLimits() as Plan["limits"] | undefined;
  return limits ?? plan.limits.filter(({id}) => getCapacityLimitRow(id, catalog).mend !== "flags");
}

/**
 * Estimates the number of workload clusters at which a plan's management clusters are full, assuming that load is
 * proportional to fleet size. Returns `undefined` if limits do not determine the management cluster count.
 */
export function estimateClustersAtScaleOut(plan: Plan): number | undefined {
  const utilization = detailsByPlan.get(plan)?.scaleOutUtilization();
  return utilization ? Math.floor(plan.scenario.clusters / utilization) : undefined;
}

/** Returns the ID of the limit that made a plan add management clusters, or `undefined` if no limit did. */
export const getLimitIdThatAddedManagementClusters = (plan: Plan): string | undefined =>
  detailsByPlan.get(plan)?.countLimitId();

const isWarning = ({level}: Notice) => level === "warning";

/**
 * Returns the warnings in `plan.notices`, in the same order. It is much faster than filtering `plan.notices`, because
 * it skips informational messages that require planning the fleet a second time.
 */
export function listPlanWarnings(plan: Plan, catalog: Catalog): Notice[] {
  const sizingWarnings = detailsByPlan.get(plan)?.sizingWarnings();
  if (!sizingWarnings) return plan.notices.filter(isWarning);

  const costNotices = evaluateAsNumbers(() => {
    const pricing = createPricingContext(plan.scenario, catalog);
    return pricing && plan.cost ? buildPriceWarningsAndNotes(plan, plan.cost, pricing.book, catalog) : [];
  });
  return [...sizingWarnings, ...buildNodeOverflowNotices(plan, catalog), ...costNotices.filter(isWarning)];
}

/** Returns a plan's warnings about sizing and layout, without pricing the plan. */
export function listSizingWarnings(plan: Plan): readonly Notice[] {
  return detailsByPlan.get(plan)?.sizingWarnings() ?? plan.notices.filter(isWarning);
}

/** Returns the reasons why a plan cannot be built as specified. The list is empty for a feasible plan. */
export const listInfeasibilityReasons = (plan: Pick<Plan, "notices">): string[] =>
  (detailsByPlan.get(plan)?.blockingNotices() ?? plan.notices).flatMap(({obstacle}) => obstacle ?? []);

/**
 * Returns a priced copy of a plan that was built without prices. `scenario` may differ from `plan.scenario` only in
 * fields that affect cost.
 */
export function addPricesToPlan(plan: TraceablePlan, scenario: Scenario, catalog: Catalog): TraceablePlan {
  const copy: TraceablePlan = Object.defineProperties({} as TraceablePlan, Object.getOwnPropertyDescriptors(plan));
  return addCost(Object.assign(copy, {scenario}), () => plan.notices, catalog);
}

function addCost(plan: TraceablePlan, notices: () => TraceablePlan["notices"], catalog: Catalog): TraceablePlan {
  const pricing = createPricingContext(plan.scenario, catalog);
  const sizingNotices = () => {
    // An unpriced plan may have warned about nodes that are smaller than the instances that this plan buys.
    const inherited = notices().filter(({code}) => code !== NODE_OVERFLOW_NOTICE_CODE);
    return sortWarningsFirst([
      ...addBenchmarkLimitNotices(inherited, plan, catalog),
      ...buildNodeOverflowNotices(plan, catalog)
    ]);
  };
  if (pricing === undefined) return defineLazyProperties(plan, {notices: sizingNotices});

  const cost = lazy(() => computeCost(plan, pricing));
  return defineLazyProperties(plan, {
    cost,
    bought: () => summarizeProvisionedHardware(plan, cost(), pricing),
    notices: () =>
      sortWarningsFirst([...sizingNotices(), ...buildPriceWarningsAndNotes(plan, cost(), pricing.book, catalog)])
  });
}

/** Returns a copy of the catalog that lets a management cluster manage more machines than any benchmark has tested. */
const liftMachineBenchmarkLimit = memoize((catalog: Catalog): Catalog => {
  const largestRuns = catalog.largestRuns.map((row) => (row.id === "machine" ? {...row, objects: 1e9} : row));
  return {...catalog, largestRuns};
});

/**
 * Adds a message to `notices` if the plan has extra management clusters only because no benchmark has tested more
 * machines on one. The message states how many are extra and what they cost.
 */
function addBenchmarkLimitNotices(notices: readonly Notice[], current: TraceablePlan, catalog: Catalog): Notice[] {
  return notices.flatMap((notice) => {
    // Drop this notice if an unpriced plan already added it, because it is rebuilt below with the cost.
    if (notice.code !== "raised-by-limit") return notice.code === "not-measured-further" ? [] : notice;

    const clusters = toNumberBranchingOnSamples(current.management.clusters);
    const unrestricted = plan(current.scenario, liftMachineBenchmarkLimit(catalog));
    const extraClusters = clusters - unrestricted.management.clusters;
    if (extraClusters <= 0) return notice;

    const usd =
      current.cost && unrestricted.cost
        ? Math.max(0, Math.round(toNumberBranchingOnSamples(current.cost.month.plan) - unrestricted.cost.month.plan))
        : 0;
    const maxMachines = getRowById(catalog.largestRuns, "machine", "demand/largest-runs.csv").objects;
    return [
      notice,
      createNotice(catalog, "not-measured-further", {clusters, more: extraClusters, most: maxMachines, usd})
    ];
  });
}

function buildLadder(
  largest: ManagementClusterFleetShare | undefined,
  {input, catalog}: SizingContext
): TraceablePlan["ladder"] {
  const fleet = interpolatePublishedControlPlaneSizes(input("clusters"), input("machines"), catalog);
  return {
    fleet,
    largest: largest ? interpolatePublishedControlPlaneSizes(largest.clusters, largest.machines, catalog) : fleet,
    largestManagementCluster: largest?.id ?? ""
  };
}

/** The total nodes, vCPU, memory and disk of a plan. */
export interface PlanHardwareTotals extends Readonly<Record<NodeGroupSizeField, LowPlanHigh>> {
  /** For each total, the dotted path to pass to `explain()`, such as `totals.vcpu`. */
  readonly paths: Readonly<Record<NodeGroupSizeField, string>>;
  /** The number of physical servers, if the plan buys any. */
  readonly hosts?: LowPlanHigh;
}

/**
 * Returns the total hardware that a plan buys or, if it has no prices, the total that it requires. The purchased total
 * can exceed the required total, because instances come in fixed sizes and pod-based components need VMs to run on.
 */
export function getPlanHardwareTotals(plan: Pick<Plan, "bought" | "totals">): PlanHardwareTotals {
  const {bought} = plan;
  if (!bought) return {...plan.totals, paths: buildTotalPaths("totals", "nodes")};
  const hosts = getPurchasedServerCount(bought);
  const machines = {
    ...bought.totals,
    nodes: bought.totals.instances,
    paths: buildTotalPaths("bought.totals", "instances")
  };
  return hosts ? {...machines, hosts} : machines;
}

/** Returns the number of physical servers that a plan buys, or `undefined` if it buys none. */
export function getPurchasedServerCount(bought: Plan["bought"]): LowPlanHigh | undefined {
  return bought?.orders.find(({id}) => id === "host")?.count;
}

function buildTotalPaths(prefix: string, nodes: string): PlanHardwareTotals["paths"] {
  return mapNodeGroupSizeFields((column) => `${prefix}.${column === "nodes" ? nodes : column}`);
}

/** Returns whether a managed Kubernetes service provides a BOM line, so that no machines are purchased for it. */
export function isProvidedByManagedService(
  line: Pick<TraceableBomLine, "role">,
  {scenario, cost}: Pick<TraceablePlan, "scenario" | "cost">
): boolean {
  return (
    scenario.managedControlPlane &&
    cost !== undefined &&
    cost.priceBook !== "onprem" &&
    isReplaceableByManagedControlPlane(line)
  );
}

/**
 * Returns the estimated load on the management cluster that configuration files are sized for, by default the largest.
 */
export function findLargestManagementClusterDemand(
  plan: Pick<Plan, "demand" | "ladder">
): ManagementClusterDemand | undefined {
  return listManagementClusterDemands(plan).find(({id}) => id === plan.ladder.largestManagementCluster);
}

/** Returns the estimated load on each management cluster, with the canary management cluster last. */
export const listManagementClusterDemands = ({demand}: Pick<Plan, "demand">): ManagementClusterDemand[] =>
  demand.managementClusters.concat(demand.canary ?? []);

/**
 * Returns a copy of a plan whose configuration files are sized for the management cluster `id` instead of the largest.
 */
export const targetConfigFilesAtManagementCluster = (plan: Plan, id: string): Plan => ({
  ...plan,
  ladder: {...plan.ladder, largestManagementCluster: id}
});

/**
 * Returns whether the metrics in a PromQL query exist on the plan's management clusters. Managed control planes do not
 * expose etcd or scheduler metrics.
 */
export const arePromqlMetricsAvailable = (expr: string, {plan}: {readonly plan: Pick<Plan, "scenario">}): boolean =>
  !plan.scenario.managedControlPlane || !/\b(?:etcd|scheduler)_|"kube-scheduler"/.test(expr);
