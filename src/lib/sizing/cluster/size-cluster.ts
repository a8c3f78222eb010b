import {flatGroup, group} from "d3-array";
import {memoize} from "../../engine/memoize.js";
import {
  branchOn,
  cacheKey,
  currentEvaluator,
  estimateOf,
  figure,
  fromScenario,
  holdsForAllSamples,
  lazy,
  type Value,
  withLocation
} from "../../engine/value.js";
import type {BillLineSpec} from "../../model/bill.js";
import type {FleetShare, PartLoad, SizingContext} from "../base/context.js";
import {type GuidePosition, tableFor, tierOf} from "../base/guide.js";
import {fullestOf, type LimitUse, share} from "../base/limits.js";
import {type DemandValues, demandAt, demandOf} from "../demand/demand.js";
import {hostedRow} from "../demand/hosted-control-planes.js";
import {platformRequests, resolvePlatform} from "../demand/platform.js";
import {knownTargets, type TargetValues} from "../demand/targets.js";
import {largerRow, managementNodeCount, sizeNodeGroupsByDemand} from "../nodes/node-groups.js";
import {monitoringRequests, selectDedicatedTiers} from "../nodes/node-sizes.js";
import type {Placement} from "../placement/placement.js";
import {basisOf} from "./basis.js";
import {type DiskWrites, disksOf} from "./disk-writes.js";
import {apiMemoryOf, limitUsage, scaleOutLimitUsage} from "./limit-usage.js";

/** A management cluster with everything that follows from its part of the fleet; most is worked out when asked for. */
export interface SizedManagementCluster {
  readonly part: FleetShare;
  /** Of the environments that it manages. */
  readonly context: SizingContext;
  readonly table: GuidePosition;
  readonly demand: () => DemandValues;
  /** What demand alone would buy. */
  readonly asked: () => readonly BillLineSpec[];
  readonly rows: () => readonly BillLineSpec[];
  readonly rowsWithDisks: () => readonly (BillLineSpec & DiskWrites)[];
  readonly targets: () => readonly TargetValues[];
  readonly uses: () => readonly LimitUse[];
  /** The uses of limits that more management clusters mend. */
  readonly mendable: () => readonly LimitUse[];
  /** How near it has come to the size beyond which there are more of them instead; above 1 it is too large. */
  readonly grown: Value;
  readonly isStandard?: boolean;
}

type Setting = Pick<Placement, "layout" | "shards">;

/** `known` is what need not be worked out again, or is given. */
function sizePart(
  part: FleetShare,
  setting: Setting,
  context: SizingContext,
  known: Partial<Pick<SizedManagementCluster, "demand" | "asked">> = {}
): SizedManagementCluster {
  const [basis, fleetTier] = [basisOf(context), tierOf(context).id];
  const table = tableFor(part, fleetTier, context);
  const {demand = lazy(() => demandOf(part, managementNodeCount(context), context))} = known;
  const {asked = lazy(() => sizeNodeGroupsByDemand(demand(), context))} = known;
  const load = {table, demand, asked};
  const rows = lazy(() => basis.rows(load, context).concat(hostedRow(part, context) ?? []));
  const targets = lazy(() => basis.targets(knownTargets(table.tier, part.clusters, context), load, context));
  const rowsWithDisks = lazy(() => {
    const disks = disksOf(rows(), demand(), targets, context);
    return rows().map((row) => ({...row, ...disks(row)}));
  });
  const site = () => ({...setting, demand: demand(), rows: rows(), fleetTier, context});
  const mendable = lazy(() => scaleOutLimitUsage(site()));
  const uses = lazy(() => limitUsage(site(), mendable()));
  const ofMeasured = "Workload clusters relative to the largest benchmarked hub";
  const grown = figure(ofMeasured, "ratio", share, part.clusters, context.rule("hub-clusters"));
  return {part, context, table, demand, asked, rows, rowsWithDisks, targets, uses, mendable, grown};
}

/** From so many in a region on, management clusters are built alike: two full ones would cost twice as much as one. */
const MANY = 3;

/** The standard management cluster, and whether those there are shall be like it: limits ask for as many. */
export interface Standard {
  readonly one: () => SizedManagementCluster;
  readonly applies: boolean;
}

/** Parts with the same numbers are sized once: a fleet of a hundred has few sizes. */
export function sizeManagementClusters(
  parts: readonly FleetShare[],
  {layout, shards}: Setting,
  context: SizingContext,
  standard?: Standard
): SizedManagementCluster[] {
  const setting = {layout, shards};
  if (parts.length === 1) return parts.map((part) => sizePart(part, setting, context)); // as of most fleets
  const inRegions = group(parts, ({region}) => region);
  const groups = flatGroup(
    parts,
    ({region}) => Math.min(MANY, inRegions.get(region)?.length ?? 1),
    ({clusters}) => cacheKey(clusters),
    ({machines}) => cacheKey(machines)
  );
  const found = new Map<FleetShare, SizedManagementCluster>();
  for (const [count, , , alike] of groups) {
    let sized = sizePart(forAll(alike as [FleetShare, ...FleetShare[]]), setting, context);
    if (standard && count > 1) sized = {...sized, grown: shareOfStandard(sized.demand(), standard.one().demand())};
    if (standard?.applies && count === MANY) sized = raiseToStandardSize(sized, standard.one(), setting, context);
    const {demand} = sized;
    for (const part of alike) found.set(part, {...sized, part, demand: lazy(() => demandAt(demand(), part))});
  }
  return parts.map((part) => found.get(part) as SizedManagementCluster);
}

/** The first of some parts of the same size, in whose place the others are sized as well. */
function forAll([first, ...others]: readonly [FleetShare, ...FleetShare[]]): FleetShare {
  if (!others.length) return first;
  const place = `one of ${others.length + 1} identical management clusters`;
  return {...first, clusters: withLocation(place, first.clusters), machines: withLocation(place, first.machines)};
}

function raiseToStandardSize(
  own: SizedManagementCluster,
  standard: SizedManagementCluster,
  setting: Setting,
  context: SizingContext
): SizedManagementCluster {
  const {part, demand, grown} = own;
  const fits = fitsStandard(demand(), standard.demand(), grown, context);
  const rolesOf = ({asked}: SizedManagementCluster) =>
    asked()
      .map(({role}) => role)
      .join();
  const isLaidOutAlike = rolesOf(own) === rolesOf(standard);
  const asked = isLaidOutAlike
    ? own.asked()
    : sizeNodeGroupsByDemand(demand(), context, selectDedicatedTiers(standard.demand(), context));
  const rows = asked.map((row, index) => {
    // metrics of workload clusters follow their machines, of which the standard one has few
    const isOwn = row.role === "observability" && context.scenario.centraliseMetrics;
    return isOwn ? row : standardRow(standard.asked()[index] ?? row, row, fits);
  });
  return {...sizePart(part, setting, context, {demand, asked: () => rows}), grown, isStandard: true};
}

/**
 * The standard management cluster: full to what may be used, with the machines for each cluster that rules.csv says. Its
 * size follows from everything but the fleet's, so that a fleet that grows buys more of the same and never asks for less.
 */
export const standardManagementCluster = memoize(
  (context: SizingContext): SizedManagementCluster => {
    const setting = {layout: "multi", shards: fromScenario("layout", "Not sharded", "shards", 1)} as const;
    const size = (load: PartLoad) => sizePart({id: "standard", region: "", ...load}, setting, context);
    const machines = context.limit("objects-per-type"); // each is an object, so that about as many fit
    const clusters = figure("Workload clusters at the object limit", "clusters")`
      {machines}${machines} / {machines per cluster}${context.rule("standard-density")}`;
    // the first step is exact where use grows in proportion, the second makes up for what an empty one uses already
    return scaleToLimit(scaleToLimit(size({clusters, machines}), size), size);
  },
  ({scenario, catalog}) => [currentEvaluator(), catalog, JSON.stringify({...scenario, clusters: 0, machines: 0})],
  16
);

/** What decides how large a management cluster is: there can be more workers, and a Prometheus is split. */
const loads = [(demand: DemandValues) => apiMemoryOf(demand), ({apiServerCores}: DemandValues) => apiServerCores];

/** A management cluster that has grown until it uses all that may be used of a limit that more of them mend. */
function scaleToLimit(
  one: SizedManagementCluster,
  size: (load: PartLoad) => SizedManagementCluster
): SizedManagementCluster {
  const {filled: used} = fullestOf(one.mendable(), ({filled}) => filled);
  if (holdsForAllSamples((share) => Math.abs(share - 1) < 1e-9, used)) return one;
  const full = (label: string, unit: string, load: Value) => figure(
    `${label} per management cluster at capacity`,
    unit
  )`
    {load}${load} / {share of usable capacity}${used}`;
  return size({
    clusters: full("Workload clusters", "clusters", one.part.clusters),
    machines: full("Machines", "machines", one.part.machines)
  });
}

/** How much of the standard management cluster's nodes one would use; above 1 it is larger. */
function shareOfStandard(own: DemandValues, standard: DemandValues): Value {
  const likely = loads.map((load) => [load(own).likely, load(standard).likely]);
  const shares = likely.map((both) =>
    figure("Load relative to a standard management cluster", "ratio", share, ...both)
  );
  return fullestOf(shares, (one) => one);
}

/** Whether the standard management cluster's workers carry one's own controllers, metrics and platform. */
function fitsStandard(own: DemandValues, standard: DemandValues, used: Value, context: SizingContext): boolean {
  const platform = resolvePlatform(context);
  const asked = (demand: DemandValues) => {
    const metrics = monitoringRequests(platform, demand, context);
    const {controllerCores, controllerMemoryGiB} = demand;
    const carried = [metrics.vcpu, metrics.memoryGiB, controllerCores, controllerMemoryGiB];
    const requests = platformRequests(platform, demand, context);
    return [requests.vcpu, requests.memoryGiB, ...carried.map((of) => estimateOf(of).likely)];
  };
  const [here, there] = [asked(own), asked(standard)];
  const isCarried = (share: number, ...amounts: number[]) =>
    share <= 1 && here.every((_, index) => (amounts[index] ?? 0) <= (amounts[index + here.length] ?? 0));
  return branchOn(isCarried, used, ...here, ...there);
}

/** Workers that fit are the same in number and size; other figures, such as the disks, may be larger. */
function standardRow(standard: BillLineSpec, own: BillLineSpec, fits: boolean): BillLineSpec {
  const {nodes, vcpu, memoryGiB} = standard;
  return largerRow(standard, fits && own.role === "platform" ? {...own, nodes, vcpu, memoryGiB} : own);
}
