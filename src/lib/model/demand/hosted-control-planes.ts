// Sizes the workers that run hosted control planes, which are workload control planes that run as pods on the
// management cluster.

import {pairs, sort} from "d3-array";
import {maxFormula, minFormula, sumValues, variadicProductFormula} from "../../common/engine/common-formulas.js";
import {buildLowPlanHigh, createExactLowPlanHigh, type LowPlanHighKey} from "../../common/engine/estimates.js";
import {defineVariadicFormula, formatOperandsInChunks, formula} from "../../common/engine/formula.js";
import {memoize} from "../../common/engine/memoize.js";
import {
  branchOnModelValues,
  createValueCitingScenarioField,
  createValueCitingTableCell,
  figure,
  holdsForAllSamples,
  labelValueWithPlanSection,
  type ModelValue,
  toNumberBranchingOnSamples
} from "../../common/engine/value.js";
import type {HostedControlPlaneUsageRow} from "../../inputs/catalog/demand-schemas.js";
import {findRowById, getModelParameterRow} from "../../inputs/catalog/lookup.js";
import {getProviderMetadata} from "../../inputs/catalog/vocabulary.js";
import {listRows} from "../../inputs/scenario/fleet/normalize.js";
import {roundMean} from "../../inputs/scenario/fleet/profiles.js";
import {type BomLineHardware, createBomLineHardware} from "../base/bill.js";
import {type ClusterAndMachineCounts, type ClusterContext, type SizingContext, takeShare} from "../base/context.js";
import {getExternalShare, mergeAlike} from "../base/mix.js";
import {estimateHostedMemoryGiB} from "./hosted-memory.js";

const HOSTED_CONTROL_PLANES_FILE = "demand/hosted-control-planes.csv";

/**
 * Counts the workload clusters whose control planes run as pods on their management cluster. Returns null if none do.
 */
export function countHostedControlPlanes(
  {clusters}: Pick<ClusterAndMachineCounts, "clusters">,
  context: ClusterContext
): ModelValue | null {
  const {scenario, mix} = context;
  if (scenario.hostedControlPlanes === "managed" || !mix.external.length) return null;
  const quantity = {label: "Clusters with a hosted control plane", unit: "clusters"};
  return takeShare(quantity, clusters, getExternalShare(mix, "clusters"), context);
}

const labels = {
  pods: ["Pods per hosted control plane", "pods"],
  cores: ["Cores per hosted control plane", "cores"],
  memoryGiB: ["Memory per hosted control plane", "GiB"],
  storageGB: ["Disk per hosted control plane", "GB"],
  balancers: ["Load balancers per hosted control plane", "load balancers"],
  volumes: ["Volumes per hosted control plane", "volumes"],
  nodeVolumes: ["Attachable volumes per node", "volumes"]
} as const;

/**
 * Returns how much of one resource (`figure`), such as pods or cores, each hosted control plane needs. It is the user's
 * value, or else the vendor's value for its smallest control plane size.
 */
export function getHostedControlPlaneRequirement(
  figure: Exclude<keyof typeof labels, "nodeVolumes">,
  context: ClusterContext
): ModelValue {
  return (
    getEnteredValue(figure, context) ??
    createValueCitingTableCell(HOSTED_CONTROL_PLANES_FILE, getSmallestHostedControlPlaneSize(context), figure)
  );
}

function getEnteredValue(figure: keyof typeof labels, {scenario}: ClusterContext): ModelValue | undefined {
  const entered = scenario.hostedFigures[figure];
  const [label, unit] = labels[figure];
  return entered === undefined ? undefined : createValueCitingScenarioField("hostedFigures", label, unit, entered);
}

function listHostedSizes({
  scenario,
  catalog
}: Pick<ClusterContext, "scenario" | "catalog">): readonly HostedControlPlaneUsageRow[] {
  return catalog.hostedFlavours.filter(({flavour}) => flavour === scenario.hostedControlPlanes);
}

/** Returns the vendor's data for the smallest control plane size of the selected implementation, such as HyperShift. */
export function getSmallestHostedControlPlaneSize(
  context: Pick<ClusterContext, "scenario" | "catalog">
): HostedControlPlaneUsageRow {
  const [first] = listHostedSizes(context);
  if (!first) throw new Error(`${HOSTED_CONTROL_PLANES_FILE}: no row for ${context.scenario.hostedControlPlanes}`);
  return first;
}

const hostedColumns = {
  cores: {low: "coresLow", plan: "cores", high: "coresHigh"},
  memoryGiB: {low: "memoryGiBLow", plan: "memoryGiB", high: "memoryGiBHigh"}
} as const;

/**
 * Computes the total CPU or memory requests of hosted control planes. Vendors define control plane sizes by worker
 * count. If a row's average cluster falls between two sizes, the row is assumed to mix both, so the total rises gradually
 * and never drops when the same workers are spread over more clusters.
 *
 * The operands are the cluster count, the worker count and the smallest size's request. Each larger size adds its
 * request, the request of a cluster just above the previous size, and the previous size's maximum worker count.
 */
const tieredRequestsFormula = defineVariadicFormula((clusters = "", workers = "", first = "", ...larger) => {
  const inSize = (size = "", passed = "", bound = "") =>
    `min(${clusters} × ${size}, ${workers} × ${passed} / ${bound})`;
  const others = formatOperandsInChunks(3, larger, inSize);
  return `max(${[`${clusters} × ${first}`, ...others].join(", ")})`;
});

type Request = keyof typeof hostedColumns;

/** Returns the vendor's requests, with the memory raised to what control planes of this size are estimated to use. */
function sumRequests(
  requestKey: Request,
  bound: LowPlanHighKey,
  hosted: ModelValue,
  load: ClusterAndMachineCounts,
  context: ClusterContext
): ModelValue {
  const published = sumPublishedRequests(requestKey, bound, hosted, load, context);
  return requestKey === "cores" || bound === "low" ? published : raiseToEstimate(published, hosted, load, context);
}

function raiseToEstimate(
  published: ModelValue,
  hosted: ModelValue,
  load: ClusterAndMachineCounts,
  context: ClusterContext
): ModelValue {
  const row = getSmallestHostedControlPlaneSize(context);
  const {hostedFigures, overrides} = context.scenario;
  const isEntered = "memoryGiB" in hostedFigures || `hosted/${row.id}/memoryGiB` in overrides;
  if (isEntered || row.apiServers === null) return published;

  const apiServers = createValueCitingTableCell(HOSTED_CONTROL_PLANES_FILE, row, "apiServers");
  const estimated = estimateHostedMemoryGiB(hosted, apiServers, load, context);
  return figure("Hosted control plane memory", "GiB", maxFormula, published, estimated);
}

function sumPublishedRequests(
  requestKey: Request,
  bound: LowPlanHighKey,
  hosted: ModelValue,
  {clusters, machines}: ClusterAndMachineCounts,
  context: ClusterContext
) {
  const [, unit] = labels[requestKey];
  const label = `Hosted control plane ${requestKey === "cores" ? "CPU" : "memory"} requests`;
  const entered = getEnteredValue(requestKey, context);
  if (entered !== undefined) return figure(label, unit, variadicProductFormula, hosted, entered);

  const cell = (row: HostedControlPlaneUsageRow) =>
    createValueCitingTableCell(HOSTED_CONTROL_PLANES_FILE, row, hostedColumns[requestKey][bound]);
  const smallest = cell(getSmallestHostedControlPlaneSize(context));
  const larger = pairs(listHostedSizes(context)).flatMap(([previous, row]) => [
    cell(row),
    cell(bound === "high" ? row : previous),
    createValueCitingTableCell(HOSTED_CONTROL_PLANES_FILE, previous, "workersTo")
  ]);
  if (!larger.length) return figure(label, unit, variadicProductFormula, hosted, smallest);

  const {external} = context.mix;
  const requests = external.map((row) => {
    const count = takeShare({label: `Clusters in ${row.name}`, unit: "clusters"}, clusters, row.clusters, context);
    const workers = takeShare({label: `Workers in ${row.name}`, unit: "machines"}, machines, row.machines, context);
    const interpolated = figure(label, unit, tieredRequestsFormula, count, workers, smallest, ...larger);

    // At least one cluster is as large as the row's average, so a row of one cluster gets the vendor's size.
    const size = branchOnModelValues((all, each) => findSizeForWorkers(roundMean(all / each), context), workers, count);
    if (holdsForAllSamples((total, one) => total >= one, interpolated, cell(size))) return interpolated;
    return figure(
      label,
      unit
    )`max({interpolated}${interpolated}, min(1, {clusters}${count}) × {one cluster}${cell(size)})`;
  });
  if (requests.length === 1) return requests[0] as ModelValue;
  const named = requests.map((value, index) => labelValueWithPlanSection(external[index]?.name ?? "", value));
  return sumValues(label, unit, named);
}

function findSizeForWorkers(
  workers: number,
  context: Pick<ClusterContext, "scenario" | "catalog">
): HostedControlPlaneUsageRow {
  return (
    listHostedSizes(context).find(({workersTo}) => workersTo === null || workers <= workersTo) ??
    getSmallestHostedControlPlaneSize(context)
  );
}

/** A row of hosted control planes, with the vendor's size for its average cluster. */
export interface UndersizedRow {
  readonly workers: number;
  readonly size: HostedControlPlaneUsageRow;
}

/**
 * Returns the largest row for which the plan budgets less than 80% of the CPU of its average cluster's size. This can
 * happen because the plan interpolates between sizes. Returns `undefined` if there is none, or if the user entered a CPU
 * request.
 */
export function detectUndersizedHostedControlPlanes(
  context: Pick<SizingContext, "scenario" | "catalog">
): UndersizedRow | undefined {
  if (context.scenario.hostedFigures.cores !== undefined) return undefined;

  // Nodes are not filled completely, so they absorb a smaller difference.
  const targetShare = getModelParameterRow(context.catalog, "hosted-node-use").value / 100;
  const sizes = listHostedSizes(context);
  const rows = mergeAlike(listRows(context.scenario)).filter((row) => !row.controlPlaneMachines && row.clusters > 1);
  return sort(rows, ({clusters}) => -clusters)
    .map(({workers}) => ({workers, size: findSizeForWorkers(workers, context)}))
    .find(({workers, size}) => {
      const previous = sizes[sizes.indexOf(size) - 1];
      return previous?.workersTo && (previous.cores * workers) / previous.workersTo < targetShare * size.cores;
    });
}

/**
 * Sizes a worker node for hosted control planes. If its limit on attached volumes restricts how many control planes it
 * can run, its CPU and memory are reduced to match.
 */
const sizeHostedNode = memoize((context: ClusterContext) => {
  const {rule, catalog, scenario} = context;
  const row = findRowById(catalog.rolloutConstants, `node-volumes-${scenario.provider}`);
  const volumes =
    getEnteredValue("nodeVolumes", context) ??
    (row && createValueCitingTableCell("rollout/constants.csv", row, "likely"));
  const volumesPerControlPlane = getHostedControlPlaneRequirement("volumes", context);
  const node = {vcpu: rule("hosted-node-vcpu"), memoryGiB: rule("hosted-node-memory"), pods: rule("hosted-node-pods")};

  const byPods = figure("Control planes per node, limited by pods", "")`
    ${node.pods} / max(1, ${getHostedControlPlaneRequirement("pods", context)})`;
  if (volumes === undefined || !toNumberBranchingOnSamples(volumesPerControlPlane))
    return {...node, volumes, controlPlanes: byPods};

  const byVolumes = figure(
    "Control planes per node, limited by volumes",
    ""
  )`max(1, ${volumes}) / ${volumesPerControlPlane}`;
  const one = createValueCitingScenarioField("hostedControlPlanes", "Control planes", "", 1);
  const typical = {clusters: one, machines: rule("machines-per-cluster")};
  const requests = {
    cores: getHostedControlPlaneRequirement("cores", context),
    memoryGiB: raiseToEstimate(getHostedControlPlaneRequirement("memoryGiB", context), one, typical, context)
  };
  const shrinkToFit = (requestKey: Request, minRuleId: string, standardSize: ModelValue) => figure(
    "Node size",
    labels[requestKey][1]
  )`
    min({standard size}${standardSize}, max({minimum size}${rule(minRuleId)}, ceil({control planes}${byVolumes}
    × {request per control plane}${requests[requestKey]} / ({target utilization}${rule("hosted-node-use")}%))))`;
  const controlPlanes = figure("Control planes per node", "", minFormula, byPods, byVolumes);
  if (attachesVolumesBySize(context)) return {...node, volumes, controlPlanes};

  const vcpu = shrinkToFit("cores", "node-vcpu-floor", node.vcpu);
  return {
    ...node,
    volumes,
    controlPlanes,
    vcpu,
    memoryGiB: shrinkToFit("memoryGiB", "node-memory-floor", node.memoryGiB)
  };
});

/**
 * Computes the unrounded number of nodes that hosted control planes need for one resource, such as CPU. Extra pods
 * during upgrades (surge) add nodes only if they do not fit in the capacity above the target utilization.
 */
const nodeCountFormula = formula(
  "{total} / (max(1, {node capacity})[ × min({target utilization}%, 1 / (1 + {surge}))])"
);

export const countHostedControlPlanePods = (clusters: ModelValue, context: ClusterContext): ModelValue =>
  figure(
    "Hosted control plane pods",
    "pods",
    variadicProductFormula,
    clusters,
    getHostedControlPlaneRequirement("pods", context)
  );

/** The hosted control planes' total usage of one node resource, and the number of nodes that it requires. */
export interface HostedControlPlaneResourceTotal {
  readonly resource: "pods" | "vcpu" | "memoryGiB" | "volumes" | "routers";
  readonly name: string;
  readonly used: ModelValue;
  /** The required node count, before rounding up. */
  readonly nodes: ModelValue;
}

/**
 * Totals the pods, CPU, memory, volumes and routers of all hosted control planes, in that order, each with the nodes
 * that it requires. Resources without a per-node limit are omitted. The list is empty if no control plane is hosted.
 * @param areAllUpgraded whether to assume that all control planes are upgraded at once
 */
export function computeHostedControlPlaneResourceTotals(
  load: ClusterAndMachineCounts,
  context: ClusterContext,
  bound: LowPlanHighKey = "plan",
  areAllUpgraded = false
): HostedControlPlaneResourceTotal[] {
  const clusters = countHostedControlPlanes(load, context);
  if (clusters === null) return [];

  const {rule, scenario} = context;
  const node = sizeHostedNode(context);
  const cell = (column: "routers") =>
    createValueCitingTableCell(HOSTED_CONTROL_PLANES_FILE, getSmallestHostedControlPlaneSize(context), column);
  const surge = computeUpgradeSurge(clusters, context, areAllUpgraded);
  const getRequests = (requestKey: Request) => sumRequests(requestKey, bound, clusters, load, context);
  const volumes = figure(
    "Hosted control plane volumes",
    "volumes"
  )`${clusters} × ${getHostedControlPlaneRequirement("volumes", context)}`;
  const routers = figure("Hosted control plane routers", "pods", variadicProductFormula, clusters, cell("routers"));
  const targetUtilization = rule("hosted-node-use");
  const podUtilization = createValueCitingScenarioField(
    "hostedControlPlanes",
    "Usable share of the pod limit",
    "%",
    100
  );
  // With other providers, router pods share their node's network interfaces.
  const hasInterfaces = getProviderMetadata(scenario.provider).routersNeedInterfaces;

  const totals: HostedControlPlaneResourceTotal[] = [];
  const addTotal = (
    resource: HostedControlPlaneResourceTotal["resource"],
    name: string,
    used: ModelValue,
    ...capacity: ModelValue[]
  ) =>
    totals.push({
      resource,
      name,
      used,
      nodes: figure(`Nodes required for ${name}`, "nodes", nodeCountFormula, used, ...capacity)
    });

  addTotal("pods", "pods", countHostedControlPlanePods(clusters, context), node.pods, podUtilization, surge);
  addTotal("vcpu", "cores", getRequests("cores"), node.vcpu, targetUtilization, surge);
  addTotal("memoryGiB", "memory", getRequests("memoryGiB"), node.memoryGiB, targetUtilization, surge);
  if (node.volumes !== undefined) addTotal("volumes", "volumes", volumes, node.volumes);
  if (hasInterfaces) addTotal("routers", "routers", routers, rule("hosted-node-interfaces"));
  return totals;
}

/** Returns the share of extra pods that exist while control planes are upgraded. */
function computeUpgradeSurge(clusters: ModelValue, context: ClusterContext, areAllUpgraded = false): ModelValue {
  const cell = (column: "surgePercent" | "atOnce") =>
    createValueCitingTableCell(HOSTED_CONTROL_PLANES_FILE, getSmallestHostedControlPlaneSize(context), column);
  return figure("Pod surge during upgrades", "ratio")`
    {surge per control plane}${cell("surgePercent")}%
    × min(1, {concurrent upgrades}${areAllUpgraded ? clusters : cell("atOnce")} / max(1, {control planes}${clusters}))`;
}

/** Returns the highest CPU and memory utilization (%) of a hosting node that leaves room for upgrades. */
export function getHostedNodeTargetPercent(load: ClusterAndMachineCounts, context: ClusterContext): ModelValue {
  const surge = computeUpgradeSurge(countHostedControlPlanes(load, context) ?? load.clusters, context);
  return figure("Target utilization of hosting nodes", "%")`
    min({target utilization}${context.rule("hosted-node-use")}, 100 / (1 + {surge}${surge}))`;
}

const component = "Hosted control plane workers";

/**
 * Counts the worker nodes for hosted control planes: enough for the scarcest resource, plus one spare. Source: OKD
 * documentation, hosted control planes.
 */
export function countHostedControlPlaneNodes(loads: readonly HostedControlPlaneResourceTotal[]): ModelValue {
  const fractionalNodes = figure(
    "Nodes required for hosted control planes",
    "nodes",
    maxFormula,
    ...loads.map(({nodes}) => nodes)
  );
  return figure(`${component}: nodes`, "nodes")`ceil({required nodes}${fractionalNodes}) + 1`;
}

/** Returns the BOM line for the workers that run hosted control planes, or null if none are hosted. */
export function buildHostedControlPlaneBomLine(
  load: ClusterAndMachineCounts,
  context: ClusterContext
): BomLineHardware | null {
  if (countHostedControlPlanes(load, context) === null) return null;
  const nodes = buildLowPlanHigh((bound) => {
    const forLoad = countHostedControlPlaneNodes(computeHostedControlPlaneResourceTotals(load, context, bound));
    return figure(`${component}: nodes`, "nodes", maxFormula, context.rule("hosted-nodes"), forLoad);
  });
  const {vcpu, memoryGiB, controlPlanes} = sizeHostedNode(context);
  const disk = figure(`${component}: disk per node`, "GB")`{minimum disk}${context.rule("node-storage-floor")}
    + ceil({control planes}${controlPlanes} × {disk per control plane}${getHostedControlPlaneRequirement("storageGB", context)})`;

  const sizes = {
    nodes,
    vcpu: createExactLowPlanHigh(vcpu),
    memoryGiB: createExactLowPlanHigh(memoryGiB),
    storageGB: createExactLowPlanHigh(disk)
  };
  const identity = {role: "hosted-control-planes", component, hostsEtcd: false, storageClass: "SSD"} as const;
  return createBomLineHardware(
    {basis: "demand", source: getSmallestHostedControlPlaneSize(context).source, ...identity},
    sizes,
    nodes
  );
}

/** The number and total size of the Kubernetes objects that hosted control planes add to a management cluster. */
export interface HostedControlPlaneEtcdFootprint {
  readonly objects: ModelValue;
  readonly megabytes: ModelValue;
}

export function estimateHostedControlPlaneEtcdUsage(
  clusters: ModelValue,
  context: ClusterContext
): HostedControlPlaneEtcdFootprint {
  const objects = figure("Hosted control plane objects", "objects")`
    {pods}${countHostedControlPlanePods(clusters, context)} × {objects per pod}${context.rule("hosted-objects-per-pod")}`;
  const megabytes = figure("Size of hosted control plane objects", "MB")`
    (${objects} × ${createValueCitingTableCell(HOSTED_CONTROL_PLANES_FILE, getSmallestHostedControlPlaneSize(context), "objectKB")}) / 1000`;
  return {objects, megabytes};
}

/** Returns whether the provider's smaller nodes attach fewer volumes, so that hosting nodes keep their size. */
export function attachesVolumesBySize({catalog, scenario}: ClusterContext): boolean {
  const row = findRowById(catalog.rolloutConstants, `node-volumes-${scenario.provider}`);
  return row !== undefined && row.low < row.likely;
}
