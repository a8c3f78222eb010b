import {greatest} from "d3-array";
import type {Catalog} from "../../catalog/tables.js";
import {type LimitClass, tierIds} from "../../catalog/vocabulary.js";
import {sumValues} from "../../engine/common-formulas.js";
import {fixedRange, type Range} from "../../engine/estimates.js";
import {
  defineLazyProperties,
  type Evaluated,
  fromScenario,
  lazy,
  representativeNumber,
  type Value,
  withLocation
} from "../../engine/value.js";
import type {BillLineSpec, BillLineValues} from "../../model/bill.js";
import type {Scenario} from "../../scenario/fields.js";
import {traitsOf} from "../base/basis-traits.js";
import {createSizingContext, type SizingContext} from "../base/context.js";
import {type FleetTier, tierOf} from "../base/guide.js";
import {type LimitValues, limitsOf, type NeededClusters, neededOf} from "../base/limits.js";
import {basisOf} from "../cluster/basis.js";
import {type DiskWrites, etcdWrites, noWrites, writeTargets} from "../cluster/disk-writes.js";
import {type PlannedPlatform, plannedPlatform} from "../cluster/platform-breakdown.js";
import type {SizedManagementCluster} from "../cluster/size-cluster.js";
import {type DemandValues, type FleetDemand, fleetDemand} from "../demand/demand.js";
import {knownTargets, type TargetValues} from "../demand/targets.js";
import type {Management} from "../placement/placement.js";
import {managementHeadroom, type RoomToGrow} from "./management-headroom.js";
import {type ManagedFleet, managedFleet} from "./subfleets.js";

export interface FiguresValues {
  readonly schema: "headroom.plan/2";
  readonly dataVersion: string;
  readonly scenario: Scenario;
  readonly tier: FleetTier;
  readonly management: Management;
  readonly bill: readonly BillLineValues[];
  /** What runs on the management clusters; by the guide nobody says. */
  readonly platform?: PlannedPlatform;
  readonly totals: Totals;
  /** The totals of the plan by the guide alone and of that by the demand alone, whatever the basis. */
  readonly bases: Readonly<Record<SizingBasis, Totals>>;
  readonly demand: {
    readonly fleet: FleetDemand;
    readonly managementClusters: readonly DemandValues[];
    readonly canary?: DemandValues;
  };
  /** Each limit once, at the management cluster nearest to it; the highest utilisation first. */
  readonly limits: readonly LimitValues[];
  readonly binding: string;
  readonly needed: Readonly<Record<LimitClass, NeededClusters>>;
  readonly room: RoomToGrow;
  /** Targets of the largest management cluster: the one with the highest table, then the most clusters. */
  readonly targets: readonly TargetValues[];
}

export type Figures = Evaluated<FiguresValues>;

type SizingBasis = "guide" | "demand";

export interface FleetSizing {
  readonly figures: FiguresValues;
  /** The bills by the guide alone and by the demand alone, made when asked for: draws of a plan never ask. */
  readonly bills: Readonly<Record<SizingBasis, () => readonly BillLineValues[]>>;
  readonly sized: readonly SizedManagementCluster[];
  readonly subfleets: ManagedFleet["subfleets"];
  readonly context: SizingContext;
}

export function sizeFleet(scenario: Scenario, catalog: Catalog): FleetSizing {
  const context = createSizingContext(scenario, catalog);
  const managed = managedFleet(context);
  const {management, sized} = managed;
  const demand = demandIn(managed);
  const bill = lazy(() => buildBill(managed, demand, (one) => one.rowsWithDisks()));
  const billBy = (basis: SizingBasis) =>
    basis === scenario.basis ? bill : lazy(() => sizesBy({...scenario, basis}, catalog));
  const bills = {guide: billBy("guide"), demand: billBy("demand")};
  const limits = lazy(() =>
    limitsOf(
      sized.map(({part: {id, region}, uses}) => ({id, region, uses: uses()})),
      context
    )
  );
  const known = {
    schema: "headroom.plan/2",
    dataVersion: catalog.version,
    scenario,
    tier: tierOf(context),
    management
  } as const;
  const figures: FiguresValues = defineLazyProperties(known, {
    bill,
    ...(traitsOf(scenario).hasPlatform && {
      platform: () => plannedPlatform(sized.concat(managed.canary ?? []), context)
    }),
    totals: () => totalsOf(bill()),
    bases: () =>
      defineLazyProperties({}, {guide: () => totalsOf(bills.guide()), demand: () => totalsOf(bills.demand())}),
    demand: () => demand,
    limits,
    binding: () => limits()[0]?.id ?? "",
    needed: () => neededOf(limits(), context),
    room: () => managementHeadroom(managed),
    targets: () => [...(largestPart(sized)?.targets() ?? []), ...writeTargets(bill())]
  });
  return {figures, sized, subfleets: managed.subfleets, bills, context};
}

function demandIn({sized, canary}: ManagedFleet): FiguresValues["demand"] {
  const managementClusters = lazy(() => sized.map((one) => one.demand()));
  return defineLazyProperties(
    {},
    {fleet: () => fleetDemand(managementClusters()), managementClusters, ...(canary && {canary: canary.demand})}
  );
}

function buildBill(
  {management, parts, sized, context, canary}: ManagedFleet,
  demand: FiguresValues["demand"],
  rowsOf: (one: SizedManagementCluster) => readonly (BillLineSpec & DiskWrites)[]
): BillLineValues[] {
  const own = sized.concat(canary ?? []).flatMap((one) => {
    const {id, region} = one.part;
    return rowsOf(one).map((row) => ({id: `${id}-${row.role}`, region, managementCluster: id, ...row}));
  });
  const layers = basisOf(context).layers({management, parts, demand: () => demand.fleet}, context);
  return [...own, ...layers.map((line) => withEtcdTargets(line, management.clusters, context))];
}

/** The bill of another plan without what its disks have to do, for which the guide would need a demand. */
function sizesBy(scenario: Scenario, catalog: Catalog): BillLineValues[] {
  const managed = managedFleet(createSizingContext(scenario, catalog));
  return buildBill(managed, demandIn(managed), (one) => one.rows().map((row) => ({...row, ...noWrites})));
}

export function largestPart(sized: readonly SizedManagementCluster[]): SizedManagementCluster | undefined {
  const rank = ({table}: SizedManagementCluster) => tierIds.indexOf(table.tier);
  const more = (a: Value, b: Value) => representativeNumber(a) - representativeNumber(b);
  return greatest(
    sized,
    (a, b) => rank(a) - rank(b) || more(a.part.clusters, b.part.clusters) || more(a.part.machines, b.part.machines)
  );
}

export type Totals = ReturnType<typeof totalsOf>;

function totalsOf(bill: readonly BillLineValues[]) {
  const total = (label: string, unit: string, of: (line: BillLineValues) => Range<Value> | undefined): Range<Value> => {
    const found = bill.flatMap((line) => {
      const range = of(line);
      return range ? [withLocation(line.id, range)] : [];
    });
    if (!found.length) return fixedRange(fromScenario("layout", `${label}: none in this layout`, unit, 0));
    return sumValues(label, unit, found);
  };
  return {
    nodes: total("Nodes", "nodes", ({nodes}) => nodes),
    vcpu: total("vCPU", "vCPU", (line) => line.total.vcpu),
    memoryGiB: total("RAM", "GiB", (line) => line.total.memoryGiB),
    storageGB: total("Block storage", "GB", (line) => line.total.storageGB),
    objectTB: total("Object storage", "TB", ({objectTB}) => objectTB)
  };
}

/** An etcd above the management clusters keeps them and not the fleet: it asks for what that of a small fleet does. */
function withEtcdTargets(line: BillLineValues, managementClusters: Value, context: SizingContext): BillLineValues {
  if (!line.hostsEtcd) return line;
  return {...line, ...etcdWrites(knownTargets("small", managementClusters, context), context)};
}

/** By the guide from the large tier on, where S001's action plan deploys it without a line of its own. */
export function usesThanos({scenario, tier, bill}: Pick<Figures, "scenario" | "tier" | "bill">): boolean {
  const isOfGuide = traitsOf(scenario).byTier && tier.id !== "small" && tier.id !== "medium";
  return isOfGuide || bill.some(({role}) => role === "thanos-query" || role === "central-observability");
}
