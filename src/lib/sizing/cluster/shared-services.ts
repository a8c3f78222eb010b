// Builds the BOM lines of the global tier, which serves all management clusters: the fleet controller, Thanos and
// object storage.

import type {BillRole} from "../../catalog/vocabulary.js";
import {apportionByWeight} from "../../engine/apportion.js";
import {minFormula} from "../../engine/common-formulas.js";
import type {Range} from "../../engine/estimates.js";
import {type Formula, formula} from "../../engine/formula.js";
import {
  branchOn,
  figure,
  fromScenario,
  fromTable,
  type Operand,
  toConcreteNumber,
  toValueRange,
  type Value
} from "../../engine/value.js";
import {
  type BillLineSpec,
  type BillLineValues,
  createLineSpecFromGuideRow,
  createLineSpecWithTotals,
  GUIDE_BILL_FILE
} from "../../model/bill.js";
import {getRowById} from "../../model/catalog-lookup.js";
import {GLOBAL_REGION} from "../../scenario/parse.js";
import type {FleetShare, SizingContext} from "../base/context.js";
import {
  classifyFleetScaleTier,
  computePositionInScaleTier,
  createGuideRowSizer,
  getScaleTierRow,
  isAboveLargeTier,
  mapSizeDimensions,
  roundedInterpolationFormula,
  sizeDimensionLabels
} from "../base/guide.js";
import {applyFormulaToResources, type Resources} from "../base/resources.js";
import type {FleetDemand} from "../demand/demand.js";
import {
  fractionalNodeCountFormula,
  getMinimumWorkerGroup,
  replicatedNodeCountFormula,
  roundUpSizeFormula
} from "../nodes/node-sizes.js";
import type {ManagementPlacement} from "../placement/placement.js";
import {computeSamplesPerSecond, estimateComponentDiskWrites, noDiskWriteRequirements} from "./disk-writes.js";

/** The placement and total demand of the management clusters, from which the global tier is sized. */
export interface GlobalTierInput {
  readonly management: ManagementPlacement;
  readonly parts: readonly FleetShare[];
  readonly demand: () => FleetDemand;
}

/** Returns whether a BOM has a federation controller ("hierarchical"), a fleet controller ("fleet") or neither. */
export function classifyGlobalTier({
  bill
}: {
  readonly bill: readonly {readonly role: BillRole}[];
}): "none" | "fleet" | "hierarchical" {
  const has = (wanted: BillRole) => bill.some(({role}) => role === wanted);
  return has("federation-controller") ? "hierarchical" : has("fleet-control-plane") ? "fleet" : "none";
}

const hasOneManagementCluster = ({clusters}: ManagementPlacement) => branchOn((count) => count < 2, clusters);

/**
 * Returns the guide's global tier: a fleet controller if there are several management clusters, plus federated
 * observability above the Large scale tier.
 * Source: S001, Fleet Controller, Federated Observability and Extreme tables.
 */
export function buildGuideGlobalTierLines(
  {management, parts: fleetShares}: GlobalTierInput,
  context: SizingContext
): BillLineValues[] {
  if (hasOneManagementCluster(management)) return [];
  const {catalog, input} = context;
  const isFederated = isAboveLargeTier(classifyFleetScaleTier(context).id);
  const position = computePositionInScaleTier(getScaleTierRow("xl", catalog), input("clusters"), input("machines"));
  const line = createGuideLineBuilder(position, context);

  if (isFederated && management.layout === "hierarchical") {
    const hubs = countHubs(management, context);
    return [
      line("extreme/federation-controller", {id: "federation-controller", region: GLOBAL_REGION}),
      line("extreme/central-observability", {id: "central-observability", region: GLOBAL_REGION}),
      ...distributeHubs(management, hubs).map((place) => line("extreme/regional-observability", place, hubs)),
      buildGuideObjectStorageLine(position, context, input("clusters"))
    ];
  }

  const controller = [
    line("fleet/control-plane", {id: "fleet-control-plane", region: GLOBAL_REGION}),
    line("fleet/workers", {id: "fleet-workers", region: GLOBAL_REGION})
  ];
  if (!isFederated) return controller;
  return [
    ...controller,
    ...fleetShares.flatMap(({id, region}) => [
      line("federated/prometheus", {id: `${id}-prometheus`, region, managementCluster: id}, management.clusters),
      line("federated/thanos-sidecar", {id: `${id}-thanos-sidecar`, region, managementCluster: id}, management.clusters)
    ]),
    line("federated/thanos-query", {id: "thanos-query", region: GLOBAL_REGION}),
    line("federated/thanos-store", {id: "thanos-store", region: GLOBAL_REGION}),
    buildGuideObjectStorageLine(position, context)
  ];
}

interface LineLocation {
  readonly id: string;
  readonly region: string;
  readonly managementCluster?: string | null;
}

function createGuideLineBuilder(position: Value, context: SizingContext) {
  return (rowId: string, place: LineLocation, instanceCount?: Value): BillLineValues => {
    const row = getRowById(context.catalog.bill, rowId, GUIDE_BILL_FILE);
    const sizes = mapSizeDimensions(createGuideRowSizer(row, position));
    const countInstances = () =>
      describeInstanceCount(row.component, fromTable(GUIDE_BILL_FILE, row, "instancesLow"), instanceCount);
    const instances = row.instancesLow === null ? undefined : countInstances();
    return buildLineAt(place, instances, (count = sizes.nodes) => createLineSpecFromGuideRow(row, sizes, count));
  };
}

function buildLineAt(
  place: LineLocation,
  instances: Operand | undefined,
  row: (count?: Range<Value>) => BillLineSpec
): BillLineValues {
  const {id, region, managementCluster = null} = place;
  const count = instances === undefined ? undefined : toValueRange(instances);
  const counted = {...(count && {instances: count.plan}), ...row(count)};
  return {id, region, managementCluster, ...counted, ...noDiskWriteRequirements};
}

const onePerLineFormula = formula("1, listed on one BOM line per instance", "count");

function describeInstanceCount(component: string, singleInstance: Value, instanceCount?: Value): Value {
  return instanceCount === undefined
    ? singleInstance
    : figure(`${component}: instances`, "instances", onePerLineFormula, instanceCount);
}

function distributeHubs({regions}: ManagementPlacement, hubs: Value): LineLocation[] {
  const shares = regions.map(({managementClusters}) => toConcreteNumber(managementClusters) || Number.MIN_VALUE);
  const hubsByRegion = apportionByWeight(toConcreteNumber(hubs), shares);
  let hub = 0;
  return regions.flatMap(({name}, index) =>
    Array.from({length: hubsByRegion[index] ?? 0}, () => ({id: `hub${++hub}-observability`, region: name}))
  );
}

/**
 * Counts observability hubs: one per region and at least three, capped at the management clusters. Source: S001,
 * Extreme.
 */
function countHubs({regions, clusters}: ManagementPlacement, context: SizingContext): Value {
  const {rule} = context;
  const count = fromScenario("regions", "Number of regions", "regions", regions.length);
  const wanted = figure("Recommended hubs", "hubs")`max(${rule("hubs-at-least")}, ${count})`;
  return figure("Hubs", "hubs")`min(${wanted}, ${clusters})`;
}

const scaledStorageFormula = formula("round({size} × max(1, {clusters} / {rated clusters}))");

const interpolatedScaled = formula(
  "round(({low} + {position} × ({high} − {low})) × max(1, {clusters} / {rated clusters}))"
);

/** Returns the guide's object storage line. If `clusters` is given, storage grows once they exceed the row's rating. */
function buildGuideObjectStorageLine(position: Value, context: SizingContext, clusters?: Value): BillLineValues {
  const {catalog, rule} = context;
  const row = getRowById(catalog.bill, "federated/object-storage", GUIDE_BILL_FILE);
  const low = fromTable(GUIDE_BILL_FILE, row, "objectTBLow");
  const high = fromTable(GUIDE_BILL_FILE, row, "objectTBHigh");
  const size = (sizeFormula: Formula, ...terms: Value[]) => figure(row.component, "TB", sizeFormula, ...terms);
  const line = createGuideLineBuilder(position, context)(row.id, {id: "object-storage", region: GLOBAL_REGION});
  if (clusters === undefined)
    return {...line, objectTB: {low, plan: size(roundedInterpolationFormula, position, low, high), high}};
  const covered = rule("object-storage-clusters");
  const plan = size(interpolatedScaled, low, position, high, clusters, covered);
  return {
    ...line,
    objectTB: {
      low: size(scaledStorageFormula, low, clusters, covered),
      plan,
      high: size(scaledStorageFormula, high, clusters, covered)
    }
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

/** The global tier roles that run their own API server, and therefore their own etcd. */
const controlPlanes: readonly BillRole[] = ["fleet-control-plane", "federation-controller"];

/** The count and size of a global tier component. Without `nodes`, it runs as pods and is counted in instances. */
interface ComponentSize {
  readonly nodes?: Value;
  readonly instances?: Operand;
  readonly vcpu: Operand;
  readonly memoryGiB: Operand;
  readonly storageGB: Operand;
}

/**
 * Returns the fleet controller's BOM lines under calculated sizing. A hierarchical layout with centralized metrics
 * also gets one Thanos per hub. Each management cluster's Prometheus runs on its platform workers and is not included.
 */
export function buildFleetControllerLines(
  {management, demand}: GlobalTierInput,
  context: SizingContext
): BillLineValues[] {
  const {rule, scenario} = context;
  const isGlobal = management.layout === "hierarchical";
  if (!(isGlobal || scenario.fleetController) || hasOneManagementCluster(management)) return [];

  const workers = getMinimumWorkerGroup(context);
  const control = {...workers, nodes: rule("control-plane-nodes")};
  return [
    isGlobal
      ? buildGlobalLine("federation-controller", "Fleet cluster control plane (Hierarchical)", control)
      : buildGlobalLine("fleet-control-plane", "Fleet cluster control plane", control),
    buildGlobalLine("fleet-workers", "Fleet cluster workers", workers),
    ...(isGlobal && scenario.centraliseMetrics ? buildHubLines(management, demand(), context) : [])
  ];
}

/** Returns the BOM lines for Thanos and its object storage, or no lines if metrics are not centralized. */
export function buildThanosLines({demand}: GlobalTierInput, context: SizingContext): BillLineValues[] {
  if (!context.scenario.centraliseMetrics) return [];

  const {rule} = context;
  const fleet = demand();
  const singleInstance = fromScenario("centraliseMetrics", "One shared instance", "instances", 1);
  const replicated = sizeThanosInstances(fleet, context);
  const instanceRange = toValueRange(replicated.instances);

  const samples = figure("Sample rate of all Prometheus replicas", "samples/s")`
    {replicas}${rule("prometheus-replicas")}
    × {samples/s per replica}${computeSamplesPerSecond(fleet.series.likely, context)}`;
  const samplesPerStore = figure("Sample rate per Thanos Store instance", "samples/s")`
    {replicas}${rule("thanos-instances")} × {total samples/s}${samples} / {instances}${replicated.instances.likely}`;

  const disk = figure("Thanos Compactor disk, rounded up", "GB", roundUpSizeFormula, fleet.compactorDiskGB);
  const compactor = figure("Thanos Compactor disk, at least the minimum size", "GB")`
    max(${rule("compactor-disk-floor")}, ${disk})`;
  const noCompute = {vcpu: none("vCPU"), memoryGiB: none("GiB"), storageGB: none("GB"), instances: singleInstance};

  return [
    {
      ...buildGlobalLine("thanos-query", "Thanos Query", {...replicated, memoryGiB: replicated.queryGiB}),
      instanceRange
    },
    {
      ...buildGlobalLine("thanos-store", "Thanos Store", {...replicated, storageGB: rule("node-storage-floor")}),
      instanceRange,
      ...estimateComponentDiskWrites("thanos-store", samplesPerStore, context)
    },
    {
      ...buildGlobalLine("thanos-compactor", "Thanos Compactor", {
        ...sizeCompactor(fleet, context),
        storageGB: compactor
      }),
      ...estimateComponentDiskWrites("thanos-compactor", samples, context)
    },
    {
      ...buildGlobalLine("object-storage", "Object storage", noCompute),
      storageClass: "object",
      objectTB: toValueRange(fleet.objectStorageTB),
      ...estimateComponentDiskWrites("object-storage", samples, context)
    }
  ];
}

/** Sizes Thanos Query and Store instances. Each holds a share of the series, and every series is on two instances. */
function sizeThanosInstances({series}: FleetDemand, context: SizingContext) {
  const {rule} = context;
  const replicas = rule("thanos-instances");
  const maxSeries = figure("Max. series per Thanos instance on a small node", "series")`
    min({series per vCPU}${rule("thanos-series-per-vcpu")} × {node vCPU}${rule("node-vcpu-floor")},
    ({node memory}${rule("node-memory-floor")} − {base memory}${rule("thanos-memory")})
    / {memory per million series}${rule("thanos-memory-per-million-series")} × 1,000,000)`;

  const instances = figure("Instances", "instances", replicatedNodeCountFormula, replicas, series, maxSeries);
  const fractionalInstances = figure(
    "Instances before rounding",
    "instances",
    fractionalNodeCountFormula,
    replicas,
    series,
    maxSeries
  );
  const seriesPerInstance = figure(
    "Series per instance",
    "series"
  )`{replicas}${replicas} × {series}${series} / {instances before rounding}${fractionalInstances}`;

  const query = [rule("thanos-memory"), rule("thanos-query-memory-per-million-series"), seriesPerInstance];
  const queryGiB = figure("Memory per Thanos Query instance", "GiB", thanosMemory, ...query);
  return {instances, ...sizeThanosInstance(seriesPerInstance, context), queryGiB, storageGB: none("GB")};
}

/** Sizes the Thanos Compactor. There is only one, because two compactors would corrupt the same blocks. */
function sizeCompactor({series}: FleetDemand, context: SizingContext) {
  const size = sizeThanosInstance(series, context);
  const maxSize = {vcpu: context.rule("node-vcpu-cap"), memoryGiB: context.rule("node-memory-cap")};
  return applyFormulaToResources<Operand>("Thanos Compactor", minFormula, size, maxSize);
}

function sizeThanosInstance(series: Operand, {rule}: SizingContext, hubs: readonly Value[] = []): Resources<Operand> {
  const cores = rule("thanos-vcpu");
  const seriesPerVcpu = rule("thanos-series-per-vcpu");
  const memory = [rule("thanos-memory"), rule("thanos-memory-per-million-series")];
  return {
    vcpu: figure("vCPU per Thanos instance", "vCPU", thanosVcpu, cores, series, seriesPerVcpu, ...hubs),
    memoryGiB: figure("Memory per Thanos instance", "GiB", thanosMemory, ...memory, series, ...hubs)
  };
}

function buildGlobalLine(id: BillRole, component: string, unit: ComponentSize): BillLineValues {
  return buildComponentLine({id, region: GLOBAL_REGION, role: id, component}, unit);
}

function none(unit: string): Value {
  return fromScenario("layout", "None required", unit, 0);
}

function buildHubLines(
  management: ManagementPlacement,
  {series}: FleetDemand,
  context: SizingContext
): BillLineValues[] {
  const hubs = countHubs(management, context);
  const unit = {...sizeThanosInstance(series, context, [hubs]), storageGB: context.rule("node-storage-floor")};
  const identity = {role: "regional-observability", component: "Regional observability"} as const;
  return distributeHubs(management, hubs).map(({id, region}) =>
    buildComponentLine({id, region, ...identity}, unit, hubs)
  );
}

/** Builds a BOM line of nodes or instances. `instanceCount` is the total if each instance has a separate line. */
function buildComponentLine(
  {id, region, role, component}: Pick<BillLineValues, "id" | "region" | "role" | "component">,
  unit: ComponentSize,
  instanceCount?: Value
): BillLineValues {
  const singleInstance = fromScenario("layout", "Single instance", "instances", 1);
  const instances =
    unit.nodes === undefined
      ? (unit.instances ?? describeInstanceCount(component, singleInstance, instanceCount))
      : undefined;
  const sizes = mapSizeDimensions((column) => toValueRange(unit[column] ?? none(sizeDimensionLabels[column].unit)));
  const hostsEtcd = controlPlanes.includes(role);
  const row = {role, component, hostsEtcd, storageClass: "SSD", basis: "demand", source: "headroom"} as const;
  return buildLineAt({id, region}, instances, (count = sizes.nodes) => createLineSpecWithTotals(row, sizes, count));
}
