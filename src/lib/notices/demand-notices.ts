// Builds the notices about demand: exceeded limits, extrapolation beyond benchmarks, and the model's assumptions.

import {extent, greatest, groups, sum} from "d3-array";
import {buildLowLikelyHigh} from "../common/engine/estimates.js";
import {toNumberBranchingOnSamples} from "../common/engine/value.js";
import {formatMinutesWithoutUnit, formatQuantity, formatToAboutThreeDigits, lowerFirst} from "../common/text/format.js";
import {toSentenceCase} from "../common/text/sentence-case.js";
import {getModelParameterRow} from "../inputs/catalog/lookup.js";
import {formatMessage} from "../inputs/catalog/messages.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {type BomComponentRole, getLimitSubjectDisplayName, getProviderMetadata} from "../inputs/catalog/vocabulary.js";
import {type FieldKey, type Scenario, scenarioFields} from "../inputs/scenario/fields.js";
import {listRows} from "../inputs/scenario/fleet/normalize.js";
import {getOptionLabel} from "../inputs/scenario/link.js";
import type {Notice, TraceableBomLine} from "../model/base/bill.js";
import {getCapacityLimitRow} from "../model/base/context.js";
import {
  type EvaluatedCapacityLimit,
  formatLimitUsage,
  isUnraisableHardLimitExceeded,
  toNumericLimitUsage
} from "../model/base/limits.js";
import {listCpuAndMemoryByComponent} from "../model/cluster/platform-breakdown.js";
import type {SizedManagementCluster} from "../model/cluster/size-cluster.js";
import {roundUpQuantity} from "../model/cost/disk-size.js";
import {checkCoefficientsAgainstMeasuredRange} from "../model/demand/demand.js";
import {
  computeHostedControlPlaneResourceTotals,
  countHostedControlPlaneNodes,
  countHostedControlPlanes,
  detectUndersizedHostedControlPlanes,
  getSmallestHostedControlPlaneSize
} from "../model/demand/hosted-control-planes.js";
import {formatSeriesCountQuery} from "../model/demand/metrics-filter.js";
import {MAX_FLUX_WORKERS} from "../model/demand/platform.js";
import {estimateSeriesRangePerWorkloadCluster} from "../model/demand/workload-series.js";
import {findLimitForcingMoreManagementClusters} from "../model/fleet/cluster-count.js";
import type {UnpricedPlanWithSizingDetails} from "../model/fleet/size-fleet.js";
import {findAverageRttMs} from "../model/placement/latency.js";
import type {TraceablePlan} from "../model/plan/values.js";
import {checkAlertMetrics, checkBucketSurvival, checkDownsampling, describeReplication} from "./metrics-history.js";
import {buildMetricsStorageSavingsNotice} from "./metrics-savings.js";
import {createNotice} from "./notice.js";
import {checkObjectSizes} from "./object-size.js";
import {buildQuotaActionRequiredNotice, findUnknownQuotaName, isRemovedQuota} from "./open-quotas.js";
import {buildPlatformNotices, checkUnusablePools} from "./platform-notices.js";
import {checkQuerySize} from "./query-size.js";
import {buildVersionNotices} from "./version-notices.js";

type PlanWithoutNotices = TraceablePlan;

/**
 * Builds a plan's warnings and informational messages about exceeded capacity limits, provider quotas, extrapolation
 * beyond benchmarks, and the model's assumptions.
 *
 * @param skipSlowNotes whether to omit the informational notes that are slow to build. No warning is omitted.
 */
export function buildCapacityAndAssumptionNotices(
  plan: PlanWithoutNotices,
  sizing: UnpricedPlanWithSizingDetails,
  skipSlowNotes = false
): Notice[] {
  const {sized, bills, context} = sizing;
  const {catalog} = context;
  const notices = [
    buildExceededLimitNotices(plan, catalog),
    !skipSlowNotes && checkRequiredFlags(plan, catalog),
    !skipSlowNotes && checkRecommendedObjectCount(plan, catalog),
    checkObjectSizes(context),
    buildQuotaActionRequiredNotice(plan, catalog),
    checkQuotaNames(plan, catalog),
    !skipSlowNotes && explainAddedClusters(plan, sizing),
    checkSharedProviderLimit(plan, catalog),
    !skipSlowNotes && compareGuideWithDemand(plan, bills, catalog),
    checkLargestMeasuredFleet(sized, catalog),
    !skipSlowNotes && checkExtrapolation(plan, catalog),
    plan.platform && buildPlatformNotices(sized, context),
    checkUnusablePools(sized, context),
    !skipSlowNotes && checkGitOpsSync(plan, catalog),
    plan.platform && checkNodeMemory(plan, sized.concat(sizing.canary ?? []), catalog),
    checkCustomOperatorQueue(plan, sized, catalog),
    isSmallFleet(plan, catalog) && createNotice(catalog, "small-fleet"),
    !skipSlowNotes && checkSeriesEstimate(plan, catalog),
    checkAlertMetrics(plan, catalog),
    checkDownsampling(plan, catalog),
    checkBucketSurvival(plan, catalog),
    describeReplication(plan, catalog),
    !skipSlowNotes && checkQuerySize(plan, catalog),
    !skipSlowNotes && buildMetricsStorageSavingsNotice(plan, catalog),
    buildVersionNotices(plan.scenario, catalog),
    checkProviderMeasurements(plan, catalog),
    checkMachinePools(plan, catalog),
    checkExternalControlPlanes(plan, catalog),
    checkHostedControlPlanes(plan, sized, catalog),
    checkHostedControlPlaneSize(plan, catalog),
    checkIgnoredShards(plan, catalog)
  ];
  return notices.flatMap((notice) => notice || []);
}

/** Builds a warning for each capacity limit that the plan exceeds, with a remedy if there is one. */
function buildExceededLimitNotices({limits, scenario}: PlanWithoutNotices, catalog: Catalog): Notice[] {
  return limits
    .filter(({status}) => status === "over")
    .map((limit) => {
      const {id, managementCluster, source} = limit;
      const remedy = describeLimitRemedy(
        {...limit, needs: limit.needs && toNumberBranchingOnSamples(limit.needs)},
        scenario,
        catalog
      );
      const use = formatLimitUsage(toNumericLimitUsage(limit));
      const params = {managementCluster, limit: lowerFirst(limit.label), use, detail: toSentenceCase(use), remedy};
      const {obstacle, ...notice} = createNotice(catalog, "limit-over", params, {
        field: getLimitField(id, catalog),
        source
      });
      return {
        ...notice,
        code: `limit-${limit.class}`,
        ...(obstacle && isUnraisableHardLimitExceeded(limit, catalog) && {obstacle})
      };
    });
}

/** Reports the limits that the plan meets only with tuned flags: the etcd quota, and the worst of the controllers'. */
function checkRequiredFlags({limits}: PlanWithoutNotices, catalog: Catalog): Notice[] {
  const exceeded = limits.flatMap(({id, withoutFlags, source, capacity}) =>
    withoutFlags?.status === "over" ? {id, source, capacity, use: toNumericLimitUsage(withoutFlags)} : []
  );
  const ofControllers = exceeded.filter(({id}) => id !== "etcd-db");
  const worst = ofControllers.find(({id}) => getCapacityLimitRow(id, catalog).class === "hard") ?? ofControllers[0];

  return exceeded.flatMap((limit) => {
    const {id, source, use} = limit;
    if (id !== "etcd-db" && limit !== worst) return [];
    const capacity = toNumberBranchingOnSamples(limit.capacity);
    const params = {
      use: formatLimitUsage(use),
      capacity: formatToAboutThreeDigits(use.capacity),
      raised: capacity > use.capacity && formatToAboutThreeDigits(capacity)
    };
    return createNotice(catalog, "flags-needed", params, {field: getLimitField(id, catalog), source});
  });
}

/**
 * Reports that a management cluster has more Kubernetes objects of one type than recommended, but no more than a
 * benchmark has tested.
 */
function checkRecommendedObjectCount({limits}: PlanWithoutNotices, catalog: Catalog): Notice[] {
  return limits.flatMap(({id, noun, demand, status, managementCluster, capacity, source}) => {
    const {value: advised, source: adviceSource} = getCapacityLimitRow(id, catalog);
    if (id !== "objects-per-type" || source === adviceSource) return [];
    if (status === "over" || toNumberBranchingOnSamples(demand) <= advised) return [];
    const measured = toNumberBranchingOnSamples(capacity);
    const params = {
      managementCluster,
      demand: formatToAboutThreeDigits(toNumberBranchingOnSamples(demand)),
      noun,
      advised,
      measured
    };
    return createNotice(catalog, `advice-passed/${id}`, params, {field: getLimitField(id, catalog), source});
  });
}

function checkQuotaNames({scenario}: PlanWithoutNotices, catalog: Catalog) {
  const problem = findUnknownQuotaName(scenario, catalog);
  if (problem) return createNotice(catalog, "quota-unknown", problem, {field: problem.field});

  const field = (["quota", "quotaEach"] as const).find((key) => Object.keys(scenario[key]).some(isRemovedQuota));
  return field && createNotice(catalog, "quota-removed", {}, {field});
}

function getLimitField(limit: string, catalog: Catalog): FieldKey {
  return getCapacityLimitRow(limit, catalog).field as FieldKey;
}

/** Builds a message that explains why the planner added management clusters, naming the capacity limit responsible. */
function explainAddedClusters({management, scenario}: PlanWithoutNotices, sizing: UnpricedPlanWithSizingDetails) {
  if (scenario.managementClusters !== "auto" || !management.raised) return undefined;

  const {sized, context} = sizing;
  const {catalog} = context;
  const limit = findLimitForcingMoreManagementClusters(sizing);
  const regions = new Set(sized.map(({fleetShare}) => fleetShare.region)).size;
  return createNotice(catalog, `raised-by-limit/${limit ? "limit" : "largest"}`, {
    clusters: toNumberBranchingOnSamples(management.clusters),
    regions: regions > 1 && regions,
    limit: limit && lowerFirst(limit.label),

    most: getModelParameterRow(catalog, "hub-clusters").value
  });
}

const MAX_NAMED_CONSTANTS = 3;

/**
 * Reports where the plan extrapolates beyond the benchmarks: one message per quantity, such as machines or series.
 * Estimated constants are skipped, because they are uncertain at every size.
 */
function checkExtrapolation(plan: PlanWithoutNotices, catalog: Catalog): Notice[] {
  const exceeded = checkCoefficientsAgainstMeasuredRange(plan, catalog).flatMap(
    ({constant, planValue, isExtrapolated}) =>
      isExtrapolated && constant.kind !== "estimate" ? {...constant, ...planValue} : []
  );

  return groups(exceeded, ({measuredUnit}) => measuredUnit ?? "").map(([unit, rows]) => {
    const {value = 0, source = ""} = rows[0] ?? {};
    const here = formatQuantity(Math.round(value), unit === "database MB" ? "MB of etcd data" : unit);
    const figures = rows.map(({label}) => (label.startsWith("Ironic") ? label : lowerFirst(label)));
    const [minMeasured = 0, maxMeasured = 0] = extent(rows, ({measuredTo}) => measuredTo);
    const params = {
      here,
      figures,
      count: figures.length,
      least: minMeasured,
      most: maxMeasured > minMeasured && maxMeasured
    };
    return createNotice(catalog, `extrapolated/${figures.length > MAX_NAMED_CONSTANTS ? "many" : "few"}`, params, {
      source
    });
  });
}

/** Warns if a management cluster manages more workload clusters than any measurement covers. */
function checkLargestMeasuredFleet(sized: readonly SizedManagementCluster[], catalog: Catalog) {
  const maxClusters = Math.max(...sized.map(({fleetShare}) => toNumberBranchingOnSamples(fleetShare.clusters)));
  const {value: known, source} = getModelParameterRow(catalog, "measured-clusters");
  return maxClusters > known && createNotice(catalog, "extrapolated/fleet", {known, most: maxClusters}, {source});
}

/** Reports the ratio of the NKP scaling guide's hardware to the calculated hardware, and which nodes cause the gap. */
function compareGuideWithDemand(
  {bases}: PlanWithoutNotices,
  bills: UnpricedPlanWithSizingDetails["bills"],
  catalog: Catalog
) {
  const {value: threshold} = getModelParameterRow(catalog, "guide-above-demand");
  const vcpu = toNumberBranchingOnSamples(bases.guide.vcpu.plan);
  const calculatedVcpu = toNumberBranchingOnSamples(bases.demand.vcpu.plan);
  const memory = toNumberBranchingOnSamples(bases.guide.memoryGiB.plan);
  const calculatedMemory = toNumberBranchingOnSamples(bases.demand.memoryGiB.plan);
  const times = Math.max(vcpu / calculatedVcpu, memory / calculatedMemory);
  if (times <= threshold) return undefined;

  const causes = sumVcpuByNodeGroup(bills)
    .filter((group) => group.calculated > 0 && group.guide > threshold * group.calculated)
    .sort((a, b) => b.guide - b.calculated - (a.guide - a.calculated))
    .map(({name, guide, calculated}) => `${name} (${Math.round(guide / calculated)}×)`);
  return createNotice(catalog, "guide-above-demand", {
    times: Math.round(10 * times) / 10,
    vcpu,
    memory,
    managers: countManagementClusters(bills.guide()),
    askedVcpu: calculatedVcpu,
    askedMemory: calculatedMemory,
    askedManagers: countManagementClusters(bills.demand()),
    causes
  });
}

function countManagementClusters(bill: readonly TraceableBomLine[]): number {
  return new Set(bill.flatMap(({managementCluster}) => managementCluster?.match(/^mc\d+$/) ?? [])).size;
}

/**
 * The node groups whose calculated size is compared with the NKP scaling guide. Fleet-wide services such as Thanos and
 * the workers for hosted control planes are excluded.
 */
const comparedNodeGroups: readonly {readonly name: string; readonly roles: readonly BomComponentRole[]}[] = [
  {name: "the control plane and etcd", roles: ["control-plane", "etcd"]},
  {name: "the workers", roles: ["observability", "controllers", "platform"]}
];

/**
 * Returns the total vCPU of the control planes and of the workers, under the NKP scaling guide and under calculated
 * sizing.
 */
function sumVcpuByNodeGroup(bills: UnpricedPlanWithSizingDetails["bills"]) {
  return comparedNodeGroups.map(({name, roles}) => {
    const sum = (bill: readonly TraceableBomLine[]) =>
      bill.reduce(
        (vcpuSum, {role, total}) => vcpuSum + (roles.includes(role) ? toNumberBranchingOnSamples(total.vcpu.plan) : 0),
        0
      );
    return {name, guide: sum(bills.guide()), calculated: sum(bills.demand())};
  });
}

function checkProviderMeasurements({scenario: {provider}}: PlanWithoutNotices, catalog: Catalog) {
  const {measured = "nothing", isUnknown} = getProviderMetadata(provider);
  if (isUnknown) return createNotice(catalog, "provider-not-counted/unknown");
  if (measured === "objects") return undefined;
  return createNotice(catalog, `provider-not-counted/${measured}-measured`, {
    provider: getProviderMetadata(provider).name
  });
}

function checkMachinePools({scenario, demand}: PlanWithoutNotices, catalog: Catalog) {
  const {workersIn, provider} = scenario;
  if (workersIn === "machine-deployments") return undefined;

  const pools = demand.managementClusters.flatMap(({pools}) => pools ?? []);
  if (!pools.length)
    return createNotice(catalog, "no-machine-pools", {provider: getOptionLabel(scenarioFields.provider, provider)});
  if (workersIn === "managed-pools" && listRows(scenario).every((row) => row.controlPlaneMachines > 0))
    return createNotice(catalog, "pools-not-managed");
  const hasMachineObjects = pools.some(({machineObjects}) => toNumberBranchingOnSamples(machineObjects) > 0);
  return createNotice(catalog, `machine-pools/${hasMachineObjects ? "each" : "others"}`);
}

/**
 * Reports either of two cases about where the workload clusters' control planes run:
 * - Some clusters have no control plane machines, so a service such as EKS is assumed.
 * - Hosted control planes are enabled but unused, because every cluster has control plane machines.
 */
function checkExternalControlPlanes({scenario}: PlanWithoutNotices, catalog: Catalog) {
  const isManaged = scenario.hostedControlPlanes === "managed";
  if (
    !listRows(scenario)
      .map((row) => row.controlPlaneMachines)
      .includes(0)
  )
    return !isManaged && createNotice(catalog, "nothing-hosted");
  return isManaged && createNotice(catalog, "control-planes-managed");
}

function checkHostedControlPlanes(
  {scenario, bill}: PlanWithoutNotices,
  sized: readonly SizedManagementCluster[],
  catalog: Catalog
) {
  const countHosted = ({fleetShare, context}: SizedManagementCluster) =>
    Math.round(toNumberBranchingOnSamples(countHostedControlPlanes(fleetShare, context) ?? -1));
  const busiest = greatest(sized, countHosted);
  if (!busiest || countHosted(busiest) < 0) return [];

  const {fleetShare, context} = busiest;
  const {flavour: flavor, atOnce, surgePercent, volumes} = getSmallestHostedControlPlaneSize(context);
  const loads = computeHostedControlPlaneResourceTotals(fleetShare, context);
  const allAtOnce = computeHostedControlPlaneResourceTotals(fleetShare, context, "plan", true);
  const extraNodes =
    toNumberBranchingOnSamples(countHostedControlPlaneNodes(allAtOnce)) -
    toNumberBranchingOnSamples(countHostedControlPlaneNodes(loads));
  const pods = Math.round((toNumberBranchingOnSamples(loads[0]?.used ?? 0) * surgePercent) / 100);
  const isOpen = (scenario.hostedFigures.volumes ?? volumes) > 0 && loads.every(({resource}) => resource !== "volumes");
  const nodes = sum(bill, ({role, nodes}) =>
    role === "hosted-control-planes" ? toNumberBranchingOnSamples(nodes.plan) : 0
  );
  // The loads are those of a standard node. The chosen one can have more CPU or memory, but no more pods or volumes.
  const largest = greatest(loads, ({nodes}) => toNumberBranchingOnSamples(nodes));
  const fullest = largest && ["pods", "volumes"].includes(largest.resource) && largest.name;

  const params = {
    nodes,
    fullest,
    isOpen,
    clusters: countHosted(busiest),
    pods,
    more: extraNodes > 0 && extraNodes,
    atOnce
  };
  const ids = [
    "control-planes-hosted",
    ...(countHosted(busiest) > atOnce ? [...(surgePercent ? ["hosted-surge"] : []), `hosted-pace/${flavor}`] : [])
  ];
  return ids.map((id) => createNotice(catalog, id, params));
}

/**
 * Warns that hosted control planes may be undersized when the average cluster has just enough worker nodes to need the
 * vendor's next larger control plane size.
 */
function checkHostedControlPlaneSize({scenario, bill}: PlanWithoutNotices, catalog: Catalog) {
  const row =
    bill.some(({role}) => role === "hosted-control-planes") && detectUndersizedHostedControlPlanes({scenario, catalog});
  if (!row) return undefined;
  const {label, cores, memoryGiB, source} = row.size;
  const workers = Math.round(row.workers);
  return createNotice(catalog, "hosted-between-sizes", {workers, size: label, cores, memoryGiB}, {source});
}

/** Returns whether a fleet is small enough to get a management cluster without worker nodes by default. */
export function isSmallFleet({scenario, bill}: Pick<TraceablePlan, "scenario" | "bill">, catalog: Catalog): boolean {
  const [only, ...others] = bill;
  const isAllInOne = only?.role === "control-plane" && !others.length && scenario.hosts === "existing";
  const isSmall = isAllInOne && scenario.clusters <= getModelParameterRow(catalog, "small-fleet-clusters").value;
  return isSmall && scenario.managementTopology === "standard";
}

/**
 * Warns if the components request more memory than the nodes have, which can happen when the vendor fixes the node
 * count.
 */
function checkNodeMemory({bill}: PlanWithoutNotices, clusters: readonly SizedManagementCluster[], catalog: Catalog) {
  const managementLines = bill.filter(
    ({managementCluster, role}) => managementCluster && role !== "hosted-control-planes"
  );
  const sumRequestedGiB = (cluster: SizedManagementCluster) =>
    sum(listCpuAndMemoryByComponent(cluster), ({memoryGiB}) => toNumberBranchingOnSamples(memoryGiB.plan));
  const requestedGiB = sum(clusters, (cluster) => sumRequestedGiB(cluster));
  const availableGiB = sum(managementLines, ({total}) => toNumberBranchingOnSamples(total.memoryGiB.plan));
  return (
    managementLines.length > 0 &&
    requestedGiB > availableGiB &&
    createNotice(catalog, "nodes-too-small", {asked: requestedGiB, has: availableGiB})
  );
}

/** Returns whether the centralized metrics are sized from an estimated series count. */
export const estimatesSeriesCount = ({centraliseMetrics, seriesPerCluster}: PlanWithoutNotices["scenario"]): boolean =>
  centraliseMetrics && seriesPerCluster === "auto";

/** Warns that the metric series per cluster are only an estimate, and gives the range that simulations sample. */
function checkSeriesEstimate({scenario, bill, demand}: PlanWithoutNotices, catalog: Catalog) {
  if (!estimatesSeriesCount(scenario)) return undefined;
  const formatLargest = (key: "prometheusMemoryGB" | "prometheusDiskGB") =>
    formatToAboutThreeDigits(
      Math.max(...demand.managementClusters.map((cluster) => toNumberBranchingOnSamples(cluster[key].likely)))
    );
  const series = estimateSeriesRangePerWorkloadCluster(scenario, catalog);
  return createNotice(catalog, "series-not-measured", {
    ...buildLowLikelyHigh((level) => Number(series[level].toPrecision(2))),
    query: formatSeriesCountQuery(scenario),
    memoryGB: formatLargest("prometheusMemoryGB"),
    diskGB: formatLargest("prometheusDiskGB"),
    stored: formatToAboutThreeDigits(
      sum(bill, ({objectTB}) => (objectTB ? roundUpQuantity(toNumberBranchingOnSamples(objectTB.plan)) : 0))
    )
  });
}

/** Warns if Argo CD cannot sync all applications within its reconciliation interval, or reports Flux's limits. */
function checkGitOpsSync(planned: PlanWithoutNotices, catalog: Catalog) {
  const sync = planned.platform?.syncMinutes;
  if (!sync) return checkFlux(planned, catalog);

  if (toNumberBranchingOnSamples(sync.byDefault.likely) <= getModelParameterRow(catalog, "argo-reconciliation").value)
    return undefined;
  const [byDefault, tuned] = [sync.byDefault, sync.tuned].map(({likely}) =>
    formatMinutesWithoutUnit(toNumberBranchingOnSamples(likely))
  );
  return createNotice(catalog, "gitops-sync", {byDefault, tuned: tuned !== byDefault && tuned});
}

/** Reports Flux's peak memory and the time of a fleet-wide change. It advises sharding if Helm outlasts the interval. */
function checkFlux(plan: PlanWithoutNotices, catalog: Catalog) {
  const {platform, scenario, demand} = plan;
  const flux = platform?.id === "flux" && platform.parts.find(({id}) => id === "flux");
  if (!flux) return undefined;

  const rule = (id: string) => getModelParameterRow(catalog, id).value;
  const clusters = Math.max(...demand.managementClusters.map((each) => toNumberBranchingOnSamples(each.clusters)));
  const objects = clusters * (scenario.tenants.flux ?? scenario.applicationsPerCluster);
  const waitSeconds = (rule("flux-round-trips") * findAverageRttMs(plan, catalog)) / 1_000 / MAX_FLUX_WORKERS;
  const seconds = Math.max(rule("flux-helm-release-seconds"), waitSeconds);
  const minutes = ((objects * rule("flux-helm-release-share")) / 100) * (seconds / 60);
  const forCpu = (objects * rule("flux-change-seconds")) / toNumberBranchingOnSamples(flux.vcpu.plan) / 60;
  return createNotice(catalog, "flux-at-once", {
    change: objects > 0 && formatMinutesWithoutUnit(Math.max(minutes, forCpu)),
    minutes: minutes > rule("flux-interval") && formatMinutesWithoutUnit(minutes),
    most: formatToAboutThreeDigits(toNumberBranchingOnSamples(flux.memoryGiB.high))
  });
}

/** Warns if the user's custom operator cannot reconcile all of its objects within one sync period. */
function checkCustomOperatorQueue(
  {scenario}: PlanWithoutNotices,
  sized: readonly SizedManagementCluster[],
  catalog: Catalog
) {
  const {seconds, workers = getModelParameterRow(catalog, "own-operator-workers").value} = scenario.ownTenant;
  const clusters = Math.max(...sized.map(({fleetShare}) => toNumberBranchingOnSamples(fleetShare.clusters)));
  const objects = Math.round((scenario.tenants.own ?? 0) * clusters);
  const secondsPerReconcile = seconds ?? getModelParameterRow(catalog, "own-operator-seconds").value;
  const periodMinutes = scenario.syncPeriodMin;
  const work = (secondsPerReconcile * objects) / 60;
  if (work <= periodMinutes * workers) return undefined;

  if (seconds === undefined)
    return createNotice(catalog, "own-pace-unknown", {
      objects,
      seconds: formatToAboutThreeDigits((60 * periodMinutes * workers) / objects)
    });
  const duration = formatMinutesWithoutUnit(work / Math.max(1, workers));
  return createNotice(catalog, "own-queue", {
    takes: duration,
    objects,
    every: `${periodMinutes} min`,
    workers: Math.ceil(work / periodMinutes)
  });
}

function checkIgnoredShards({scenario: {shards}, management: {layout}}: PlanWithoutNotices, catalog: Catalog) {
  return shards !== "auto" && layout !== "sharded" && createNotice(catalog, "shards-not-used", {shards});
}

/**
 * Reports that each management cluster needs its own vCenter or Prism Central, if the fleet has too many machines for a
 * shared instance. It applies only if the scenario asks for one instance per management cluster.
 */
function checkSharedProviderLimit({scenario, management}: PlanWithoutNotices, catalog: Catalog) {
  const {provider, machines, vmManagerScope} = scenario;
  if (vmManagerScope === "region") return undefined;

  const infrastructureManager = getProviderMetadata(provider).vmManager;
  if (!infrastructureManager || toNumberBranchingOnSamples(management.clusters) < 2) return undefined;
  const {value: maxMachines, source} = getCapacityLimitRow(infrastructureManager.limit, catalog);
  return (
    machines > maxMachines &&
    createNotice(catalog, "maker-each", {vmManager: infrastructureManager.name, machines, most: maxMachines}, {source})
  );
}

/** Describes how to resolve a limit that is exceeded even with tuned flags. Returns `undefined` if nothing helps. */
export function describeLimitRemedy(
  {id, of: subject, needs}: Pick<EvaluatedCapacityLimit, "id" | "of" | "needs">,
  scenario: Pick<Scenario, "clusters">,
  catalog: Catalog
): string | undefined {
  // Each management cluster must manage at least one workload cluster.
  const clusters = needs !== null && needs > 1 && needs <= scenario.clusters ? needs : undefined;
  if (id === "client-wave")
    return formatMessage(catalog, "remedy-sync-period", {of: getLimitSubjectDisplayName(subject), clusters});
  return clusters === undefined ? undefined : formatMessage(catalog, "remedy-clusters", {clusters});
}
