// Decides how each management cluster ingests centralized metrics, and divides its requests among the pods.

import {group, range} from "d3-array";
import type {LowLikelyHigh} from "../../../lib/common/engine/estimates.js";
import {memoize} from "../../../lib/common/engine/memoize.js";
import {
  evaluateAsNumbers,
  type Operand,
  toLowLikelyHigh,
  toNumberFromOneSample
} from "../../../lib/common/engine/value.js";
import {getModelParameterRow} from "../../../lib/inputs/catalog/lookup.js";
import {GLOBAL_REGION} from "../../../lib/inputs/scenario/parse.js";
import type {PlanBomLine} from "../../../lib/model/base/bill.js";
import type {SizingContext} from "../../../lib/model/base/context.js";
import {createSizingContext} from "../../../lib/model/base/context.js";
import type {ManagementClusterDemand} from "../../../lib/model/demand/demand.js";
import {usesThanos} from "../../../lib/model/fleet/size-fleet.js";
import {listManagementClusterDemands} from "../../../lib/model/plan/hardware.js";
import {sizePrometheusVolumeGB} from "../../../lib/model/tiers/observability/metrics-volumes.js";
import {estimateLargestRuleSeries} from "../../../lib/model/tiers/observability/mixin-pods.js";
import {sizeReceivePods} from "../../../lib/model/tiers/observability/receive-pods.js";
import type {ByReceiveComponent} from "../../../lib/model/tiers/observability/receive-types.js";
import {runsReceive} from "../../../lib/model/tiers/observability/thanos-receive.js";
import type {ConfigGenerationInputs, ManagementClusterLocation} from "../context.js";
import {listFleetLocations} from "../context.js";
import {coversRegion} from "../folder-scope.js";
import {countZones, hasZoneAwareIngesters, routesWithinZone} from "./zones.js";

type Inputs = Pick<ConfigGenerationInputs, "plan" | "catalog">;

/** The replica count of a component, and the size of each pod. */
export interface PodSize {
  readonly replicas: number;
  readonly cores: number;
  readonly memoryGiB: LowLikelyHigh;
  readonly diskGB: number;
}

/** A management cluster and the way it ingests metrics. */
export interface MetricsSite extends ManagementClusterLocation {
  readonly demand: ManagementClusterDemand;
  /** The dedicated observability nodes, if there are any. */
  readonly pool: PlanBomLine | undefined;
  /** The memory of the nodes that run Prometheus, whether they are dedicated or not. */
  readonly nodeGiB: number;
  /** The pods if the cluster runs Thanos Receive, or `undefined` if its Prometheus pair receives the metrics. */
  readonly receive: ByReceiveComponent<PodSize> | undefined;
  /** The high estimate of the series that one standard alert reads from Thanos Receive. */
  readonly largestRuleSeries?: number;
  /** The volume of each Prometheus replica. */
  readonly prometheusDiskGB: number;
  /** The volumes of all Prometheus replicas and ingesters. */
  readonly claimedGB: number;
}

/** The share of a dedicated node's memory that one pod can use. The rest is for the system. */
export const USABLE_NODE_MEMORY = 0.9;

/** No generated volume claim is smaller. */
export const MIN_CLAIM_GB = 10;

/** Returns the size of the volume claim that holds this much data. */
export const sizeClaimGB = (diskGB: number): number => Math.max(MIN_CLAIM_GB, Math.ceil(diskGB));

/** Lists the management clusters that the folder sets up. */
export const listMetricsSites = ({plan, catalog}: Inputs): MetricsSite[] =>
  describeSites(plan, catalog).filter(({region}) => coversRegion(region, plan));

/** Lists the management clusters of every provider. */
export const listFleetMetricsSites = ({plan, catalog}: Inputs): MetricsSite[] => describeSites(plan, catalog);

const describeSites = memoize((plan: Inputs["plan"], catalog: Inputs["catalog"]): MetricsSite[] => {
  const demands = listManagementClusterDemands(plan);
  return listFleetLocations(plan).map((site, index) => {
    const demand = demands[index] as ManagementClusterDemand;
    const pool = plan.bill.find(
      ({role, managementCluster}) => role === "observability" && managementCluster === site.id
    );
    const pods = evaluateAsNumbers(() => {
      const context = createSizingContext(plan.scenario, catalog);
      const hasReceive = usesThanos(plan) && needsReceive(demand, pool, context);
      return hasReceive ? describeReceive(demand, pool, context) : describePrometheusPair(demand, pool, context);
    });
    const lines = plan.bill.filter(({managementCluster}) => managementCluster === site.id);
    const host = pool ?? lines.find(({role}) => role === "platform");
    return {...site, demand, pool, nodeGiB: host?.memoryGiB.plan ?? Infinity, ...pods};
  });
});

type SitePods = Pick<MetricsSite, "receive" | "largestRuleSeries" | "prometheusDiskGB" | "claimedGB">;

/** Returns the volume capacity on each dedicated node if the user chose its disk, and otherwise 0. */
function getChosenVolumeGB(pool: PlanBomLine | undefined, {rule}: SizingContext): number {
  if (pool?.choice?.diskGB === undefined) return 0;
  return pool.storageGB.plan - toNumberFromOneSample(rule("node-system-storage"));
}

function describePrometheusPair(
  demand: ManagementClusterDemand,
  pool: PlanBomLine | undefined,
  context: SizingContext
): SitePods {
  const neededGB = toNumberFromOneSample(toLowLikelyHigh(sizePrometheusVolumeGB(demand, context)).likely);
  const prometheusDiskGB = Math.max(neededGB, getChosenVolumeGB(pool, context));
  const replicas = toNumberFromOneSample(context.rule("prometheus-replicas"));
  return {receive: undefined, prometheusDiskGB, claimedGB: replicas * sizeClaimGB(prometheusDiskGB)};
}

/** The ingesters get whatever Prometheus leaves of a chosen disk. */
function describeReceive(
  demand: ManagementClusterDemand,
  pool: PlanBomLine | undefined,
  context: SizingContext
): SitePods {
  const pods = sizePods(demand, pool, context);
  const {prometheus, ingester} = pods;
  const prometheusGB = prometheus.replicas * prometheus.diskGB;
  const chosenGB = (pool?.nodes.plan ?? 0) * getChosenVolumeGB(pool, context);
  const diskGB = Math.max(ingester.diskGB, (chosenGB - prometheusGB) / ingester.replicas);
  return {
    receive: {...pods, ingester: {...ingester, diskGB}},
    ...(pods["mixin-query"] && {
      largestRuleSeries: toNumberFromOneSample(estimateLargestRuleSeries(demand, context).high)
    }),
    prometheusDiskGB: prometheus.diskGB,
    claimedGB: prometheus.replicas * sizeClaimGB(prometheus.diskGB) + ingester.replicas * sizeClaimGB(diskGB)
  };
}

/** Returns whether the plan has Thanos Receive, or a replica would not fit on a node of its pool. */
function needsReceive(demand: ManagementClusterDemand, pool: PlanBomLine | undefined, context: SizingContext): boolean {
  const nodeGB = pool ? (USABLE_NODE_MEMORY * pool.memoryGiB.plan * 2 ** 30) / 1e9 : Infinity;
  const isTooLarge = context.scenario.centraliseMetrics && demand.prometheusMemoryGB.likely > nodeGB;
  return isTooLarge || runsReceive(demand, context);
}

function sizePods(
  demand: ManagementClusterDemand,
  pool: PlanBomLine | undefined,
  context: SizingContext
): ByReceiveComponent<PodSize> {
  const sizes = Object.entries(sizeReceivePods(demand, context)).map(([component, totals]) => {
    const replicas = countReplicas(component, toNumberFromOneSample(totals.replicas), pool, context);
    const perPod = (total: Operand, level: keyof LowLikelyHigh = "likely") =>
      toNumberFromOneSample(toLowLikelyHigh(total)[level]) / replicas;
    const {vcpu, memoryGiB} = totals.requests;
    const size: PodSize = {
      replicas,
      cores: perPod(vcpu),
      memoryGiB: {low: perPod(memoryGiB, "low"), likely: perPod(memoryGiB), high: perPod(memoryGiB, "high")},
      diskGB: perPod(totals.volumeGB ?? 0)
    };
    return [component, size];
  });
  return Object.fromEntries(sizes);
}

/** Counts a component's pods. If each zone takes an equal share of its load, each zone gets the same number of pods. */
function countReplicas(
  component: string,
  minimum: number,
  pool: PlanBomLine | undefined,
  context: SizingContext
): number {
  const isIngester = component === "ingester";
  const isPerZone = isIngester
    ? hasZoneAwareIngesters(context.scenario)
    : component === "router" && routesWithinZone(context.scenario);
  const zones = isPerZone ? countZones(context) : 1;
  // A dedicated pool runs one ingester per node.
  const nodes = isIngester ? (pool?.nodes.plan ?? 0) : 0;
  return zones * Math.max(Math.floor(nodes / zones), Math.ceil(minimum / zones));
}

/** Returns the suffixes of a management cluster's thanos-sidecar-* Services, which expose its recent samples. */
export function listExposedServiceSuffixes({receive}: MetricsSite, {catalog}: Inputs): string[] {
  return receive ? ["query"] : range(getModelParameterRow(catalog, "prometheus-replicas").value).map(String);
}

/** A bucket, with the management clusters that upload to it. The first of them runs its Thanos components. */
export interface MetricsBucket {
  /** The region of its BOM lines. */
  readonly region: string;
  /** The name of a region with data residency, for use in file and variable names. It is "" for the global tier. */
  readonly slug: string;
  readonly sites: readonly MetricsSite[];
}

/** Lists the global tier's bucket, followed by one for each region whose BOM has its own. */
export function listMetricsBuckets(context: Inputs): MetricsBucket[] {
  const hasOwnBucket = (name: string) =>
    context.plan.bill.some(({role, region}) => role === "object-storage" && region === name);
  const byRegion = group(listFleetMetricsSites(context), ({region}) => (hasOwnBucket(region) ? region : GLOBAL_REGION));
  const regional = [...byRegion].filter(([region]) => region !== GLOBAL_REGION);
  return [
    {region: GLOBAL_REGION, slug: "", sites: byRegion.get(GLOBAL_REGION) ?? []},
    ...regional.map(([region, sites]) => ({region, slug: sites[0]?.regionSlug ?? "", sites}))
  ];
}

/** Lists the buckets that the folder's management clusters upload to. */
export const listUsedBuckets = (context: Inputs): MetricsBucket[] =>
  listMetricsBuckets(context).filter(({sites}) => sites.some(({region}) => coversRegion(region, context.plan)));

/** Lists the buckets whose Thanos components run on one of the folder's management clusters. */
export const listHostedBuckets = (context: Inputs): MetricsBucket[] =>
  listMetricsBuckets(context).filter(({region}) => coversRegion(region, context.plan));

/** Returns the suffix of a bucket's shell variables, as in OBJECT_STORE_BUCKET_EU. */
export const formatBucketVariableSuffix = ({slug}: MetricsBucket): string =>
  slug && `_${slug.toUpperCase().replaceAll("-", "_")}`;

/** Returns the path of the manifest with a bucket's Thanos components. */
export const formatThanosManifestPath = ({slug}: MetricsBucket): string => `thanos${slug && `-${slug}`}.yaml`;

/** A cluster or region that a querier reaches through load balancers, whose addresses the user supplies. */
export interface RemoteEndpoint {
  readonly id: string;
  readonly services: readonly string[];
}

export const formatRegionEndpointId = ({slug}: MetricsBucket): string => `region-${slug}`;

/** Lists what a bucket's querier reads: its management clusters and, in the global tier, the other regions' queriers. */
export function listRemoteEndpoints(bucket: MetricsBucket, context: Inputs): RemoteEndpoint[] {
  const regions = bucket.slug ? [] : listMetricsBuckets(context).slice(1);
  return [
    ...bucket.sites.map((site) => ({id: site.id, services: listExposedServiceSuffixes(site, context)})),
    ...regions.map((region) => ({id: formatRegionEndpointId(region), services: ["region"]}))
  ];
}
