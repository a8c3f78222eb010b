import type {Role} from "../../catalog/vocabulary.js";
import {apportion} from "../../engine/apportion.js";
import {smallest} from "../../engine/common-formulas.js";
import type {Range} from "../../engine/estimates.js";
import {type Formula, formula} from "../../engine/formula.js";
import {
  branchOn,
  figure,
  fromScenario,
  fromTable,
  numberOf,
  type Operand,
  rangeOf,
  type Value
} from "../../engine/value.js";
import {BILL, type BillLineSpec, type BillLineValues, sizedRow, withTotals} from "../../model/bill.js";
import {rowById} from "../../model/catalog-lookup.js";
import {GLOBAL} from "../../scenario/parse.js";
import type {FleetShare, SizingContext} from "../base/context.js";
import {columns, eachColumn, interpolated, isBeyondLarge, positionIn, sizer, tierNamed, tierOf} from "../base/guide.js";
import {amountBy, type Resources} from "../base/resources.js";
import type {FleetDemand} from "../demand/demand.js";
import {machinesFilled, machinesFor, roundedUp, smallestNodes} from "../nodes/node-sizes.js";
import type {Placement} from "../placement/placement.js";
import {noWrites, samplesPerSecond, writesFor} from "./disk-writes.js";

export interface Fleet {
  readonly management: Placement;
  readonly parts: readonly FleetShare[];
  readonly demand: () => FleetDemand;
}

export function layerOf({bill}: {readonly bill: readonly {readonly role: Role}[]}): "none" | "fleet" | "hierarchical" {
  const has = (wanted: Role) => bill.some(({role}) => role === wanted);
  return has("federation-controller") ? "hierarchical" : has("fleet-control-plane") ? "fleet" : "none";
}

const isAlone = ({clusters}: Placement) => branchOn((count) => count < 2, clusters);

/**
 * A fleet controller wherever there are several management clusters, and beyond the large tier federated observability.
 * Source: S001, Fleet Controller, Federated Observability and Extreme tables.
 */
export function guideLayers({management, parts}: Fleet, context: SizingContext): BillLineValues[] {
  if (isAlone(management)) return [];
  const {catalog, input} = context;
  const isFederated = isBeyondLarge(tierOf(context).id);
  const position = positionIn(tierNamed("xl", catalog), input("clusters"), input("machines"));
  const line = lineMaker(position, context);
  if (isFederated && management.layout === "hierarchical") {
    const hubs = hubsOf(management, context);
    return [
      line("extreme/federation-controller", {id: "federation-controller", region: GLOBAL}),
      line("extreme/central-observability", {id: "central-observability", region: GLOBAL}),
      ...hubPlaces(management, hubs).map((place) => line("extreme/regional-observability", place, hubs)),
      objectStorage(position, context, input("clusters"))
    ];
  }
  const controller = [
    line("fleet/control-plane", {id: "fleet-control-plane", region: GLOBAL}),
    line("fleet/workers", {id: "fleet-workers", region: GLOBAL})
  ];
  if (!isFederated) return controller;
  return [
    ...controller,
    ...parts.flatMap(({id, region}) => [
      line("federated/prometheus", {id: `${id}-prometheus`, region, managementCluster: id}, management.clusters),
      line("federated/thanos-sidecar", {id: `${id}-thanos-sidecar`, region, managementCluster: id}, management.clusters)
    ]),
    line("federated/thanos-query", {id: "thanos-query", region: GLOBAL}),
    line("federated/thanos-store", {id: "thanos-store", region: GLOBAL}),
    objectStorage(position, context)
  ];
}

interface Place {
  readonly id: string;
  readonly region: string;
  readonly managementCluster?: string | null;
}

function lineMaker(position: Value, context: SizingContext) {
  return (rowId: string, place: Place, each?: Value): BillLineValues => {
    const row = rowById(context.catalog.bill, rowId, BILL);
    const sizes = eachColumn(sizer(row, position));
    const one = () => instancesOf(row.component, fromTable(BILL, row, "instancesLow"), each);
    const instances = row.instancesLow === null ? undefined : one();
    return lineAt(place, instances, (count = sizes.nodes) => sizedRow(row, sizes, count));
  };
}

function lineAt(
  place: Place,
  instances: Operand | undefined,
  row: (count?: Range<Value>) => BillLineSpec
): BillLineValues {
  const {id, region, managementCluster = null} = place;
  const count = instances === undefined ? undefined : rangeOf(instances);
  const counted = {...(count && {instances: count.plan}), ...row(count)};
  return {id, region, managementCluster, ...counted, ...noWrites};
}

const oneForEach = formula("1, listed on one BOM line per instance", "count");

function instancesOf(component: string, one: Value, each?: Value): Value {
  return each === undefined ? one : figure(`${component}: instances`, "instances", oneForEach, each);
}

function hubPlaces({regions}: Placement, hubs: Value): Place[] {
  const shares = regions.map(({managementClusters}) => numberOf(managementClusters) || Number.MIN_VALUE);
  const seats = apportion(numberOf(hubs), shares);
  let hub = 0;
  return regions.flatMap(({name}, index) =>
    Array.from({length: seats[index] ?? 0}, () => ({id: `hub${++hub}-observability`, region: name}))
  );
}

/** Hubs: at least three, one for each region, never more than management clusters. Source: S001, Extreme table. */
function hubsOf({regions, clusters}: Placement, context: SizingContext): Value {
  const {rule} = context;
  const count = fromScenario("regions", "Number of regions", "regions", regions.length);
  const wanted = figure("Recommended hubs", "hubs")`max(${rule("hubs-at-least")}, ${count})`;
  return figure("Hubs", "hubs")`min(${wanted}, ${clusters})`;
}

const scaled = formula("round({size} × max(1, {clusters} / {rated clusters}))");

const interpolatedScaled = formula(
  "round(({low} + {position} × ({high} − {low})) × max(1, {clusters} / {rated clusters}))"
);

/** Object storage by position; the hierarchical layer lets it grow with the clusters beyond those the row covers. */
function objectStorage(position: Value, context: SizingContext, clusters?: Value): BillLineValues {
  const {catalog, rule} = context;
  const row = rowById(catalog.bill, "federated/object-storage", BILL);
  const low = fromTable(BILL, row, "objectTBLow");
  const high = fromTable(BILL, row, "objectTBHigh");
  const size = (by: Formula, ...terms: Value[]) => figure(row.component, "TB", by, ...terms);
  const line = lineMaker(position, context)(row.id, {id: "object-storage", region: GLOBAL});
  if (clusters === undefined) return {...line, objectTB: {low, plan: size(interpolated, position, low, high), high}};
  const covered = rule("object-storage-clusters");
  const plan = size(interpolatedScaled, low, position, high, clusters, covered);
  return {
    ...line,
    objectTB: {low: size(scaled, low, clusters, covered), plan, high: size(scaled, high, clusters, covered)}
  };
}

const thanosMemory = formula("ceil({base memory} + {memory per million series} × {series}[ / {hubs}] / 1,000,000)");

const thanosVcpu = formula(
  "max({minimum}, ceil({series}[ / {hubs}] / {series per vCPU}))",
  "minimum",
  "series",
  "series per vCPU",
  "hubs"
);

/** What stands above the management clusters has an API server of its own, and so an etcd. */
const controlPlanes: readonly Role[] = ["fleet-control-plane", "federation-controller"];

/** The size of each node, and how many there are; without nodes it is a workload on others, counted by itself. */
interface Unit {
  readonly nodes?: Value;
  readonly instances?: Operand;
  readonly vcpu: Operand;
  readonly memoryGiB: Operand;
  readonly storageGB: Operand;
}

/**
 * By demand there are nodes for the fleet's own controllers. Under a global layer each hub has a Thanos of its own,
 * where metrics are collected; the Prometheus of a management cluster stands on its platform workers.
 */
export function fleetControlLines({management, demand}: Fleet, context: SizingContext): BillLineValues[] {
  const {rule, scenario} = context;
  const isGlobal = management.layout === "hierarchical";
  if (!(isGlobal || scenario.fleetController) || isAlone(management)) return [];
  const workers = smallestNodes(context);
  const control = {...workers, nodes: rule("control-plane-nodes")};
  return [
    isGlobal
      ? globalLine("federation-controller", "Federation controller", control)
      : globalLine("fleet-control-plane", "Fleet controller control plane", control),
    globalLine("fleet-workers", "Fleet controller workers", workers),
    ...(isGlobal && scenario.centraliseMetrics ? hubLines(management, demand(), context) : [])
  ];
}

/** Thanos and its object storage, for the metrics of all clusters in one place: by series, samples and retention. */
export function thanosLines({demand}: Fleet, context: SizingContext): BillLineValues[] {
  if (!context.scenario.centraliseMetrics) return [];
  const [{rule}, fleet] = [context, demand()];
  const one = fromScenario("centraliseMetrics", "One shared instance", "instances", 1);
  const pairs = thanosInstances(fleet, context);
  const instanceRange = rangeOf(pairs.instances);
  const samples = figure("Sample rate of all Prometheus replicas", "samples/s")`
    {replicas}${rule("prometheus-replicas")}
    × {samples/s per replica}${samplesPerSecond(fleet.series.likely, context)}`;
  const read = figure("Sample rate per Thanos Store instance", "samples/s")`
    {replicas}${rule("thanos-instances")} × {total samples/s}${samples} / {instances}${pairs.instances.likely}`;
  const disk = figure("Thanos Compactor disk, rounded up", "GB", roundedUp, fleet.compactorDiskGB);
  const compactor = figure("Thanos Compactor disk, at least the minimum size", "GB")`
    max(${rule("compactor-disk-floor")}, ${disk})`;
  const nothing = {vcpu: none("vCPU"), memoryGiB: none("GiB"), storageGB: none("GB"), instances: one};
  return [
    {...globalLine("thanos-query", "Thanos Query", {...pairs, memoryGiB: pairs.queryGiB}), instanceRange},
    {
      ...globalLine("thanos-store", "Thanos Store", {...pairs, storageGB: rule("node-storage-floor")}),
      instanceRange,
      ...writesFor("thanos-store", read, context)
    },
    {
      ...globalLine("thanos-compactor", "Thanos Compactor", {...compactorSize(fleet, context), storageGB: compactor}),
      ...writesFor("thanos-compactor", samples, context)
    },
    {
      ...globalLine("object-storage", "Object storage", nothing),
      storageClass: "object",
      objectTB: rangeOf(fleet.objectStorageTB),
      ...writesFor("object-storage", samples, context)
    }
  ];
}

/** Queries or stores of Thanos, each with its share of the series, which two of them have, and what it takes itself. */
function thanosInstances({series}: FleetDemand, context: SizingContext) {
  const {rule} = context;
  const copies = rule("thanos-instances");
  const most = figure("Max. series per Thanos instance on a small node", "series")`
    min({series per vCPU}${rule("thanos-series-per-vcpu")} × {node vCPU}${rule("node-vcpu-floor")},
    ({node memory}${rule("node-memory-floor")} − {base memory}${rule("thanos-memory")})
    / {memory per million series}${rule("thanos-memory-per-million-series")} × 1,000,000)`;
  const instances = figure("Instances", "instances", machinesFor, copies, series, most);
  const filled = figure("Instances before rounding", "instances", machinesFilled, copies, series, most);
  const held = figure(
    "Series per instance",
    "series"
  )`{replicas}${copies} × {series}${series} / {instances before rounding}${filled}`;
  const query = [rule("thanos-memory"), rule("thanos-query-memory-per-million-series"), held];
  const queryGiB = figure("Memory per Thanos Query instance", "GiB", thanosMemory, ...query);
  return {instances, ...thanosSize(held, context), queryGiB, storageGB: none("GB")};
}

/** Two compactors on the same blocks would destroy them: there is one, as large as it has to be. */
function compactorSize({series}: FleetDemand, context: SizingContext) {
  const size = thanosSize(series, context);
  const most = {vcpu: context.rule("node-vcpu-cap"), memoryGiB: context.rule("node-memory-cap")};
  return amountBy<Operand>("Thanos Compactor", smallest, size, most);
}

function thanosSize(series: Operand, {rule}: SizingContext, hubs: readonly Value[] = []): Resources<Operand> {
  const [cores, each] = [rule("thanos-vcpu"), rule("thanos-series-per-vcpu")];
  const memory = [rule("thanos-memory"), rule("thanos-memory-per-million-series")];
  return {
    vcpu: figure("vCPU per Thanos instance", "vCPU", thanosVcpu, cores, series, each, ...hubs),
    memoryGiB: figure("Memory per Thanos instance", "GiB", thanosMemory, ...memory, series, ...hubs)
  };
}

function globalLine(id: Role, component: string, unit: Unit): BillLineValues {
  return lineOf({id, region: GLOBAL, role: id, component}, unit);
}

function none(unit: string): Value {
  return fromScenario("layout", "None required", unit, 0);
}

function hubLines(management: Placement, {series}: FleetDemand, context: SizingContext): BillLineValues[] {
  const hubs = hubsOf(management, context);
  const unit = {...thanosSize(series, context, [hubs]), storageGB: context.rule("node-storage-floor")};
  const named = {role: "regional-observability", component: "Regional observability"} as const;
  return hubPlaces(management, hubs).map(({id, region}) => lineOf({id, region, ...named}, unit, hubs));
}

/** A line of nodes, or of one instance; `each` counts instances that have a line each. */
function lineOf(
  {id, region, role, component}: Pick<BillLineValues, "id" | "region" | "role" | "component">,
  unit: Unit,
  each?: Value
): BillLineValues {
  const one = fromScenario("layout", "Single instance", "instances", 1);
  const instances = unit.nodes === undefined ? (unit.instances ?? instancesOf(component, one, each)) : undefined;
  const sizes = eachColumn((column) => rangeOf(unit[column] ?? none(columns[column].unit)));
  const hostsEtcd = controlPlanes.includes(role);
  const row = {role, component, hostsEtcd, storageClass: "SSD", basis: "demand", source: "headroom"} as const;
  return lineAt({id, region}, instances, (count = sizes.nodes) => withTotals(row, sizes, count));
}
