import type {TierId} from "../../catalog/vocabulary.js";
import {apportion, evenShare, regionSeats, seatsOf} from "../../engine/apportion.js";
import {ceilingOfRatio, sum, sumValues} from "../../engine/common-formulas.js";
import type {Formula} from "../../engine/formula.js";
import {memoize} from "../../engine/memoize.js";
import {branchOn, figure, fromScenario, holdsForAllSamples, numberOf, type Value} from "../../engine/value.js";
import type {ClusterClass} from "../../scenario/field-kinds.js";
import {fields, type layouts, type Scenario} from "../../scenario/fields.js";
import {sumOfClasses} from "../../scenario/parse.js";
import {upperFirst} from "../../text/format.js";
import type {FleetShare, PartLoad, SizingContext} from "../base/context.js";
import type {Advice} from "../base/guide.js";
import {restoreExceedsOutageBudget} from "./recovery-time.js";

export type Layout = Exclude<(typeof layouts)[number], "auto">;

export interface Placement {
  readonly layout: Layout;
  readonly clusters: Value;
  readonly regions: readonly ManagedRegion[];
  /** Namespace shards of the controllers in each management cluster; 1 unless the layout is sharded. */
  readonly shards: Value;
  /** Whether limits that more management clusters mend, or by demand their size, raised their number. */
  readonly raised: boolean;
  /** Where the fleet is split: each part with management clusters of its own. `regions` has their sums. */
  readonly environments?: readonly ManagedEnvironment[];
}

/** Environments that share management clusters; the layout is that of these alone. */
interface ManagedEnvironment extends Pick<Placement, "layout" | "regions">, RegionLoad {
  /** Of its management clusters. */
  readonly ids: readonly string[];
}

export interface Management extends Placement {
  /** The guide's tables that size the management clusters, each once, smaller ones first. */
  readonly sizedAs: readonly Exclude<TierId, "extreme">[];
  /** The region of a small management cluster to try upgrades on. It is in the bill, and not among `clusters`. */
  readonly canary?: string;
}

export interface RegionLoad {
  readonly name: string;
  readonly workloadClusters: Value;
  readonly machines: Value;
}

/** A region with what lies in it; a region without management cluster of its own is managed from `managedFrom`. */
export interface ManagedRegion extends RegionLoad {
  readonly managementClusters: Value;
  readonly managedFrom: string;
}

/** Unless advised, there are several only where they are set or raised, or something forbids one for all. */
function layoutOf(context: SizingContext, count: Scenario["managementClusters"], advice: Advice | undefined): Layout {
  const {scenario} = context;
  if (scenario.layout !== "auto") return scenario.layout;
  if (advice?.isHierarchical) return "hierarchical";
  const areAskedFor =
    count === "auto" ? takesOneInEachRegion(scenario) || needsSecondManagementCluster(context) : count > 1;
  if (!(advice || areAskedFor || hasResidencyElsewhere(scenario))) return "single";
  return scenario.regions.length > 1 ? "regional" : "multi";
}

/** Whether clusters must be managed from inside a region other than the first, from which one for all would manage them. */
export function hasResidencyElsewhere({residency, regions}: Pick<Scenario, "residency" | "regions">): boolean {
  return residency.length > 0 && regions.slice(1).some(({name}) => residency.includes(name));
}

export function hostsControlPlanes(scenario: Scenario): boolean {
  const {hostedControlPlanes, classes} = scenario;
  return (
    hostedControlPlanes !== "managed" &&
    (classes.length ? classes.some(hasNoControlPlaneMachines) : hasNoControlPlaneMachines(scenario))
  );
}

const takesOneInEachRegion = (scenario: Scenario) =>
  scenario.regions.length > 1 && (!scenario.remoteManagement || hostsControlPlanes(scenario));

/** One cannot go before itself, nor stand in for itself. */
export const needsSecondManagementCluster = (context: SizingContext) =>
  context.scenario.upgradeFirst === "part" || restoreExceedsOutageBudget(context);

export function inOneRegion(layout: Layout): boolean {
  return layout === "single" || layout === "sharded" || layout === "multi";
}

export function raisedTo(count: number): Formula {
  return {
    prose: "searched",
    names: ["initial count"],
    write: (wanted) =>
      `smallest count (at least ${wanted}) that preserves headroom on every limit that scaling out relieves`,
    apply: () => count
  };
}

/** `raise` is the number of management clusters where limits ask for more. */
export function placeManagementClusters(context: SizingContext, advice?: Advice, raise?: number): Placement {
  const {scenario} = context;
  const layout = layoutOf(context, raise ?? scenario.managementClusters, advice);
  const wanted = countManagementClusters(layout, advice, context);
  const clusters =
    raise === undefined
      ? wanted
      : figure("Management clusters required to stay within limits", "clusters", raisedTo(raise), wanted);
  return {
    layout,
    clusters,
    regions: placed(layout, clusters, context),
    raised: raise !== undefined,
    shards: countShards(layout, context)
  };
}

function countManagementClusters(layout: Layout, advice: Advice | undefined, context: SizingContext): Value {
  const {input} = context;
  if (layout === "single" || layout === "sharded")
    return fromScenario("layout", `One management cluster (${upperFirst(layout)} layout)`, "clusters", 1);
  const wanted = wantedManagementClusters(advice, context);
  if (holdsForAllSamples((count, clusters) => count <= clusters, wanted, input("clusters"))) return wanted;
  return figure("Management clusters, capped at the workload cluster count", "clusters")`
    min(${wanted}, ${input("clusters")})`;
}

function wantedManagementClusters(advice: Advice | undefined, context: SizingContext): Value {
  const {managementClusters, regions, upgradeFirst} = context.scenario;
  if (managementClusters !== "auto")
    return fromScenario("managementClusters", "Management clusters (your setting)", "clusters", managementClusters);
  const places =
    regions.length < 2 && needsSecondManagementCluster(context)
      ? fromScenario(
          upgradeFirst === "part" ? "upgradeFirst" : "outageMinutes",
          "At least two management clusters required",
          "clusters",
          2
        )
      : fromScenario("regions", "Number of regions", "regions", regions.length);
  const wanted = figure("Management clusters", "clusters");
  return advice ? wanted`max(${places}, ${advice.counts[0]}, ${advice.counts[1]})` : wanted`${places}`;
}

/** In one region all stand in the first; else they are spread as the clusters are. */
function placed(layout: Layout, clusters: Value, context: SizingContext): ManagedRegion[] {
  const {scenario, input} = context;
  const {regions} = scenario;
  const first = regions[0]?.name ?? "";
  if (regions.length < 2)
    return [
      {
        name: first,
        managementClusters: clusters,
        workloadClusters: input("clusters"),
        machines: input("machines"),
        managedFrom: first
      }
    ];
  const isSpread = !inOneRegion(layout);
  const managers = isSpread ? branchOn((count) => seatsIn(count, regions), clusters) : [1];
  const shares = sharesOf(regions);
  const none = fromScenario("layout", "No management clusters outside the first region", "clusters", 0);
  const seats = (name: string, index: number) =>
    figure(`Management clusters in ${name}`, "clusters", regionSeats(index), clusters, ...shares);
  return loadsIn(context).map(({name, ...load}, index) => ({
    name,
    managementClusters: isSpread ? seats(name, index) : index ? none : clusters,
    ...load,
    managedFrom: regions[managerOf(index, managers)]?.name ?? name
  }));
}

/** What runs in each region, by the shares; machines go to regions that have clusters, which of few not all have. */
export function regionLoads(regions: Scenario["regions"], fleet: PartLoad): RegionLoad[] {
  const shares = sharesOf(regions);
  const counts = branchOn((count) => seatsIn(count, regions), fleet.clusters);
  const settled = regions.flatMap((_, index) => (counts[index] ? [index] : []));
  const settledShares = settled.flatMap((index) => shares[index] ?? []);
  return regions.map(({name}, index) => {
    const seats = (what: string, unit: string, house: Value, among: readonly Value[], at: number) =>
      figure(`${what} in ${name}`, unit, regionSeats(at), house, ...among);
    return {
      name,
      workloadClusters: seats("Workload clusters", "clusters", fleet.clusters, shares, index),
      machines: settled.includes(index)
        ? seats("Machines", "machines", fleet.machines, settledShares, settled.indexOf(index))
        : fromScenario("clusters", `No clusters or machines in ${name}`, "machines", 0)
    };
  });
}

/** However many management clusters are tried. */
const loadsIn = memoize(({scenario, input}: SizingContext) =>
  regionLoads(scenario.regions, {clusters: input("clusters"), machines: input("machines")})
);

function sharesOf(regions: Scenario["regions"]): Value[] {
  return regions.map(({name, share}) => fromScenario("regions", `Fleet share in ${name}`, "", share));
}

function seatsIn(house: number, regions: Scenario["regions"]): readonly number[] {
  return seatsOf(house, ...regions.map(({share}) => share));
}

/** The region that manages the one at an index: itself, else the nearest listed before, else the first one after. */
function managerOf(index: number, managers: readonly number[]): number {
  for (let i = index; i >= 0; i--) if (managers[i]) return i;
  return managers.findIndex(Boolean);
}

function countShards(layout: Layout, {scenario: {shards}, rule, input}: SizingContext): Value {
  if (layout !== "sharded") return fromScenario("layout", "Not sharded", "shards", 1);
  if (shards !== "auto") return fromScenario("shards", "Namespace shards (your setting)", "shards", shards);
  return figure("Namespace shards", "shards", ceilingOfRatio, input("clusters"), rule("clusters-per-shard"));
}

/** The management clusters with their parts: inside a region as even as whole numbers allow, larger first. */
export function splitFleet({regions, environments}: Pick<Placement, "regions" | "environments">): FleetShare[] {
  let numbered = 0;
  const partsIn = (region: ManagedRegion, _: number, regions: readonly ManagedRegion[]) => {
    const managed = regions.filter(({managedFrom}) => managedFrom === region.name);
    const total = (unit: string, of: (region: ManagedRegion) => Value) =>
      sumValues(`All ${unit} managed from ${region.name}`, unit, managed.map(of));
    const clusters = total("clusters", ({workloadClusters}) => workloadClusters);
    const machines = total("machines", ({machines}) => machines);
    const count = numberOf(region.managementClusters);
    return Array.from({length: count}, (_, index) => {
      const part = (label: string, unit: string, whole: Value) =>
        count === 1 ? whole : figure(label, unit, evenShare(index), whole, region.managementClusters);
      const id = `mc${++numbered}`;
      return {
        id,
        region: region.name,
        clusters: part(`Workload clusters managed by ${id}`, "clusters", clusters),
        machines: part(`Machines managed by ${id}`, "machines", machines)
      };
    });
  };
  return environments ? environments.flatMap((one) => one.regions.flatMap(partsIn)) : regions.flatMap(partsIn);
}

/** The regions of each environment by themselves: one may be managed from afar where another is not. */
export const managedRegions = <Region>(management: {
  readonly regions: readonly Region[];
  readonly environments?: readonly {readonly regions: readonly Region[]}[];
}) => management.environments?.flatMap(({regions}) => regions) ?? management.regions;

/**
 * At the same machines per cluster or in the proportions of its classes. Classes with more machines than a fleet can
 * have make way for one kind of cluster with the most.
 */
export function scaleScenario(scenario: Scenario, clusters: number): Scenario {
  const {max} = fields.machines;
  const classes = scenario.classes.length ? scaleClasses(scenario.classes, clusters) : [];
  const alike = Math.min(max, Math.max(clusters, Math.round((scenario.machines / scenario.clusters) * clusters)));
  const machines = classes.length ? sumOfClasses(classes).machines : alike;
  return machines > max
    ? {...scenario, classes: [], clusters, machines: max}
    : {...scenario, classes, clusters, machines};
}

/** Classes that would have none are left out. More clusters never take one from a class. */
export function scaleClasses(classes: readonly ClusterClass[], clusters: number): ClusterClass[] {
  const weights = classes.map((row) => row.clusters);
  const seats = apportion(clusters, weights);
  return classes.flatMap((row, index) => (seats[index] ? {...row, clusters: seats[index]} : []));
}

export const hasNoControlPlaneMachines = ({controlPlaneMachines}: {readonly controlPlaneMachines: number}) =>
  controlPlaneMachines === 0;

/** Those without control-plane machines, unless their control planes are hosted on the management cluster. */
export function managedClusters(scenario: Scenario): Value {
  const {classes, clusters, hostedControlPlanes} = scenario;
  const none = (field: "hostedControlPlanes" | "controlPlaneMachines" | "classes") =>
    fromScenario(field, "No cloud-managed control planes", "clusters", 0);
  if (hostedControlPlanes !== "managed") return none("hostedControlPlanes");
  if (!classes.length)
    return hasNoControlPlaneMachines(scenario)
      ? fromScenario("clusters", "Workload clusters", "clusters", clusters)
      : none("controlPlaneMachines");
  const managed = classes
    .filter(hasNoControlPlaneMachines)
    .map((each) => fromScenario("classes", `Clusters in profile ${each.name}`, "clusters", each.clusters));
  if (managed.length < 2) return managed[0] ?? none("classes");
  return figure("Clusters with a managed control plane", "clusters", sum, ...managed);
}

/** The clusters of a managed service in each region: classes are spread over regions as all clusters are. */
export function managedInRegions(clusters: Value, regions: Scenario["regions"]): Value[] {
  if (regions.length < 2) return [clusters];
  const shares = sharesOf(regions);
  return regions.map(({name}, index) =>
    figure(`Clusters with a managed control plane in ${name}`, "clusters", regionSeats(index), clusters, ...shares)
  );
}
