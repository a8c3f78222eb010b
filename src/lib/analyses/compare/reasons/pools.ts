// Explains a change in the node pools of the management clusters, by running the larger load on the smaller pools.

import {greatest, sum} from "d3-array";
import {toLikelyNumber} from "../../../common/engine/value.js";
import {formatList, formatNumber} from "../../../common/text/format.js";
import type {FieldKey} from "../../../inputs/scenario/fields.js";
import type {BomTier} from "../../../inputs/tiers/registry.js";
import type {SizedManagementCluster} from "../../../model/cluster/size-cluster.js";
import {listClusters, type NodePool} from "../../../model/design/design.js";
import {isPoolOverloaded, measurePools} from "../../../model/evaluation/pool-usage.js";
import {assignWorkloadsToPools} from "../../../model/nodes/pool-pods.js";
import {isSizedForGrowth} from "../../../model/plan/bom-plan.js";
import {getPlanOrigin} from "../../../model/plan/origin.js";
import type {Plan} from "../../../model/plan/plan.js";
import type {BomTotals} from "../../bom/groups.js";
import {describeMetricsLoad} from "./metrics.js";
import {
  changesOnly,
  type Direction,
  type Finding,
  fleetSizeSettings,
  formatMove,
  fromSmaller,
  hasMoved,
  mapPair,
  type Pair,
  retentionSettings,
  seriesSettings,
  type WhatIf
} from "./what-if.js";

/** The other settings whose effect on a pool the sentences can name. */
const poolSettings: readonly FieldKey[] = [
  "regions",
  "survive",
  "failoverReserve",
  "etcdNodes",
  "observabilityNodes",
  "controllerNodes",
  "scrapeSeconds",
  "prometheusRetentionDays"
];

/** What a pool can run out of, and the BOM total that must then change. */
const resources = [
  {id: "vcpu", name: "CPU", total: "vcpu"},
  {id: "memoryGiB", name: "memory", total: "memoryGiB"},
  {id: "pods", name: "pod capacity", total: "vms"},
  {id: "storageGB", name: "disk", total: "diskGiB"}
] as const;

type Resource = (typeof resources)[number];

interface Cluster {
  readonly sized: SizedManagementCluster;
  readonly pools: readonly NodePool[];
}

/** A management cluster whose pool has changed. */
interface PoolChange {
  readonly clusters: Pair<Cluster>;
  readonly direction: Direction;
  /** What the smaller pool lacks for the larger load. */
  readonly shortages: readonly Resource[];
}

export function explainPools(tier: BomTier, totals: Pair<BomTotals>, whatIf: WhatIf): Finding | undefined {
  if (!changesOnly(whatIf, fleetSizeSettings, seriesSettings, retentionSettings, poolSettings)) return undefined;

  const [before, after] = mapPair(whatIf.plans, listSizedClusters);
  const [oldPlaces, places] = mapPair([before, after], (all) => all.map(({sized}) => sized.fleetShare.region).join());
  // Added management clusters bring their own pools, and have their own reason.
  if (oldPlaces !== places) return undefined;

  // The management clusters pair up by position.
  const changes = before.flatMap((old, index) => findPoolChange(tier, [old, after[index] ?? old]) ?? []);
  const largest = greatest(changes, ({clusters}) => {
    const [a, b] = mapPair(clusters, (cluster) => measureSize(tier, cluster));
    return Math.abs(b - a);
  });
  // The total follows from one pool only if all others moved with it, for lack of something or by being split off.
  const isExplained = ({clusters, shortages}: PoolChange) =>
    shortages.length > 0 || clusters.some((cluster) => !findPool(tier, cluster));
  if (!largest || changes.some((change) => change.direction !== largest.direction || !isExplained(change)))
    return undefined;

  const {direction} = largest;
  const lacking = largest.shortages.filter(({total}) => direction * (totals[1][total] - totals[0][total]) > 0);
  const isUneven = [before, after].some((all) => new Set(all.map(({sized}) => countLoad(sized).join())).size > 1);
  const getRegion = (change: PoolChange) => change.clusters[1].sized.fleetShare.region;
  const region = getRegion(largest);
  const subject = !isUneven
    ? `${after.length === 1 ? "the" : "each"} management cluster`
    : changes.every((change) => getRegion(change) === region)
      ? `a management cluster in ${region}`
      : `the change is largest in ${region}, where a management cluster`;
  const cause = lacking.length > 0 && describeCause(tier, {...largest, shortages: lacking}, subject, whatIf);
  if (!cause) return undefined;

  const swapsVms = direction * (totals[1].vms - totals[0].vms) < 0;
  const swap = direction > 0 ? " on fewer, larger nodes" : " on more, smaller nodes";
  return {tier: tier.name, need: describeNeed(direction, lacking) + (swapsVms ? swap : ""), cause};
}

const describeNeed = (direction: Direction, lacking: readonly Pick<Resource, "name">[]): string =>
  `${direction > 0 ? "more" : "less"} ${formatList(lacking.map(({name}) => name))}`;

function listSizedClusters(planned: Plan): Cluster[] {
  const designs = listClusters(planned.design);
  return getPlanOrigin(planned).sizing.sized.map((sized, index) => ({sized, pools: designs[index]?.pools ?? []}));
}

const findPool = ({id}: BomTier, {pools}: Cluster) => pools.find(({role}) => role === id);

/** Returns a number that grows with a pool's CPU, memory and disk. */
function measureSize(tier: BomTier, cluster: Cluster): number {
  const {vcpu, memoryGiB, storageGB} = findPool(tier, cluster)?.total ?? {};
  return (
    sum([vcpu, memoryGiB], (amount) => toLikelyNumber(amount?.plan ?? 0)) + toLikelyNumber(storageGB?.plan ?? 0) / 1_000
  );
}

function findPoolChange(tier: BomTier, clusters: Pair<Cluster>): PoolChange | undefined {
  const [before, after] = mapPair(clusters, (cluster) => measureSize(tier, cluster));
  if (before === after) return undefined;

  const direction = after > before ? 1 : -1;
  const [smaller, larger] = fromSmaller(clusters, direction);
  const pool = findPool(tier, smaller);
  // Monitoring can get its own pool because it outgrew the one that it shared.
  const isSplitOff = !pool && tier.id === "observability";
  const role = isSplitOff ? assignWorkloadsToPools(smaller.pools, smaller.sized.context).monitoring : tier.id;
  const pools = isSplitOff ? smaller.pools : larger.pools.map((other) => (other.role === pool?.role ? pool : other));
  const overloaded = measurePools(pools, larger.sized.clusterDemand).filter(
    (usage) => usage.role === role && isPoolOverloaded(usage)
  );
  return {clusters, direction, shortages: resources.filter(({id}) => overloaded.some(({resource}) => resource === id))};
}

function countLoad({clusterDemand}: SizedManagementCluster): [clusters: number, machines: number] {
  const {clusters, machines} = clusterDemand.load();
  return [toLikelyNumber(clusters), toLikelyNumber(machines)];
}

/** Names everything that moved with the pool, so that nothing is blamed alone. */
function describeCause(tier: BomTier, change: PoolChange, subject: string, whatIf: WhatIf): string {
  const {clusters, direction} = change;
  const homes = mapPair(clusters, ({pools, sized}) => assignWorkloadsToPools(pools, sized.context));
  const [fewer, more] = fromSmaller(homes, direction);
  const isForMonitoring = tier.id === "observability";
  const runsMonitoring = isForMonitoring || homes.every(({monitoring}) => monitoring === tier.id);
  const names = {monitoring: "monitoring", controllers: "the controllers"};
  const gained = (["monitoring", "controllers"] as const).filter(
    (key) => more[key] === tier.id && fewer[key] !== tier.id && !(isForMonitoring && key === "monitoring")
  );
  const [hadEtcd, hasEtcd] = mapPair(clusters, (cluster) => Boolean(findPool(tier, cluster)?.hostsEtcd));
  const pods = [
    ...gained.map((key) => names[key]),
    ...(direction * (Number(hasEtcd) - Number(hadEtcd)) > 0 ? ["etcd"] : [])
  ];

  const [hadZones, hasZones] = mapPair(whatIf.plans, ({scenario}) => Number(scenario.survive === "zone"));
  const causes = [
    pods.length > 0 && `these nodes ${direction > 0 ? "now" : "no longer"} run ${formatList(pods)}`,
    direction * (hasZones - hadZones) > 0 &&
      `the nodes ${direction > 0 ? "must" : "no longer have to"} carry the whole load with a zone down, not just one node`,
    describeLoad(tier, change, runsMonitoring, subject, whatIf)
  ];
  return causes.filter(Boolean).join(", and ");
}

function describeLoad(
  tier: BomTier,
  {clusters, direction, shortages}: PoolChange,
  runsMonitoring: boolean,
  subject: string,
  whatIf: WhatIf
): string {
  const sized = mapPair(clusters, (cluster) => cluster.sized);
  const counts = mapPair(sized, countLoad);
  const needsOnlyPods = shortages.every(({id}) => id === "pods");
  const fleet = (["clusters", "machines"] as const).flatMap((noun, index) => {
    const values = mapPair(counts, (count) => count[index] ?? 0);
    const applies = tier.id !== "observability" && !(needsOnlyPods && noun === "machines");
    return applies && hasMoved(values, direction) ? `${formatMove(values)} ${noun}` : [];
  });

  // On shared nodes, series that merely follow the fleet's size add nothing.
  const hasOwnMetricsCause = whatIf.changed.some((key) => key === "scrapeSeconds" || seriesSettings.includes(key));
  const series = mapPair(sized, ({clusterDemand}) => toLikelyNumber(clusterDemand.load().series.likely));
  const hasMetrics = runsMonitoring && !needsOnlyPods && (!fleet.length || hasOwnMetricsCause);
  const loads = [...fleet, ...(hasMetrics ? describeMetricsLoad(series, direction, whatIf) : [])];
  if (!loads.length) return "";

  // Retention alone repeats the input, but it is named beside another cause.
  const days = mapPair(whatIf.plans, ({scenario}) => scenario.prometheusRetentionDays);
  if (runsMonitoring && hasMoved(days, direction))
    loads.push(`${formatMove(days, formatNumber)} days of local retention`);

  const [hadReserve, hasReserve] = mapPair(sized, ({failoverShare}) => Boolean(failoverShare));
  const conditions = [
    whatIf.bomPlans.some(isSizedForGrowth) && "growth",
    hadReserve && hasReserve && "a failover"
  ].flatMap((condition) => condition || []);
  const when = conditions.length ? `allowing for ${formatList(conditions)}, ` : "";
  const reserve =
    hadReserve === hasReserve ? "" : `, ${hasReserve ? "to take" : "without taking"} over from one that fails`;
  const isCentral = whatIf.plans[1].scenario.centraliseMetrics;
  const source =
    hasMetrics && whatIf.changed.includes("centraliseMetrics")
      ? `, because it ${isCentral ? "now" : "no longer"} ingests the workload clusters' metrics`
      : "";
  return `${when}${subject} goes ${formatList(loads)}${reserve}${source}`;
}
