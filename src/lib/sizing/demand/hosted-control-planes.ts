import type {HostedRow} from "../../catalog/demand-schemas.js";
import {factsOf} from "../../catalog/vocabulary.js";
import {largest, productOf, smallest, sumOfProducts} from "../../engine/common-formulas.js";
import {type Bound, eachBound, fixedRange} from "../../engine/estimates.js";
import {formula, inGroups, variadicFormula} from "../../engine/formula.js";
import {figure, fromScenario, fromTable, numberOf, type Value} from "../../engine/value.js";
import {type BillLineSpec, withTotals} from "../../model/bill.js";
import {clustersOfClasses, type PartLoad, type SizingContext} from "../base/context.js";

const HOSTED = "demand/hosted-control-planes.csv";

/** Clusters whose control planes run as pods on their management cluster; null where there are none. */
export function hostedClusters({clusters}: Pick<PartLoad, "clusters">, context: SizingContext): Value | null {
  const {scenario} = context;
  const {classes, hostedControlPlanes, controlPlaneMachines} = scenario;
  if (hostedControlPlanes === "managed") return null;
  if (!classes.length) return controlPlaneMachines === 0 ? clusters : null;
  const hosted = classes.filter((row) => row.controlPlaneMachines === 0);
  const label = "Clusters with a hosted control plane";
  return hosted.length ? clustersOfClasses(label, clusters, "without control plane machines", hosted, scenario) : null;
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

export function eachOf(figure: Exclude<keyof typeof labels, "nodeVolumes">, context: SizingContext): Value {
  return ownFigure(figure, context) ?? fromTable(HOSTED, flavourOf(context), figure);
}

function ownFigure(figure: keyof typeof labels, {scenario}: SizingContext): Value | undefined {
  const own = scenario.hostedFigures[figure];
  const [label, unit] = labels[figure];
  return own === undefined ? undefined : fromScenario("hostedFigures", label, unit, own);
}

function sizesOf({scenario, catalog}: Pick<SizingContext, "scenario" | "catalog">): readonly HostedRow[] {
  return catalog.hostedFlavours.filter(({flavour}) => flavour === scenario.hostedControlPlanes);
}

export function flavourOf(context: Pick<SizingContext, "scenario" | "catalog">): HostedRow {
  const [first] = sizesOf(context);
  if (!first) throw new Error(`${HOSTED}: no row for ${context.scenario.hostedControlPlanes}`);
  return first;
}

const hostedColumns = {
  cores: {low: "coresLow", plan: "cores", high: "coresHigh"},
  memoryGiB: {low: "memoryGiBLow", plan: "memoryGiB", high: "memoryGiBHigh"}
} as const;

/**
 * What control planes ask for that come in sizes by the workers of their cluster. Behind clusters, workers and the smallest
 * size follow for each larger one its size, what a cluster asks for that has just passed the size before, and the workers
 * that this one ends with. Between two sizes it grows with the workers: a fleet of such an average has clusters of both,
 * and never asks for less when the same workers are spread over more clusters.
 */
const inSizes = variadicFormula((clusters = "", workers = "", first = "", ...larger) => {
  const inSize = (size = "", passed = "", bound = "") =>
    `min(${clusters} × ${size}, ${workers} × ${passed} / ${bound})`;
  const others = inGroups(3, larger, inSize);
  return `max(${[`${clusters} × ${first}`, ...others].join(", ")})`;
});

type Request = keyof typeof hostedColumns;

function requestsOf(
  what: Request,
  bound: Bound,
  hosted: Value,
  {clusters, machines}: PartLoad,
  context: SizingContext
) {
  const {scenario} = context;
  const [, unit] = labels[what];
  const label = `Hosted control plane ${what === "cores" ? "CPU" : "memory"} requests`;
  const own = ownFigure(what, context);
  if (own !== undefined) return figure(label, unit, productOf, hosted, own);
  const cell = (row: HostedRow) => fromTable(HOSTED, row, hostedColumns[what][bound]);
  if (scenario.classes.length) {
    const total = (of: string, number: number) => fromScenario("classes", `Clusters in ${of}`, "clusters", number);
    const without = scenario.classes.filter(({controlPlaneMachines}) => controlPlaneMachines === 0);
    const terms = without.flatMap((row) => [
      total(`profile ${row.name}`, row.clusters),
      cell(sizeFor(row.workers, context))
    ]);
    const inFleet = figure(label, unit, sumOfProducts, ...terms);
    return figure(`${label} in this management cluster`, unit)`
      {clusters}${clusters} / {fleet clusters}${total("all cluster profiles", scenario.clusters)}
      × {fleet requests}${inFleet}`;
  }
  const sizes = sizesOf(context);
  const larger = sizes.slice(1).flatMap((row, index) => {
    const before = sizes[index] as HostedRow;
    return [cell(row), cell(bound === "high" ? row : before), fromTable(HOSTED, before, "workersTo")];
  });
  return figure(label, unit, inSizes, hosted, machines, cell(flavourOf(context)), ...larger);
}

function sizeFor(workers: number, context: Pick<SizingContext, "scenario" | "catalog">): HostedRow {
  return sizesOf(context).find(({workersTo}) => workersTo === null || workers <= workersTo) ?? flavourOf(context);
}

/**
 * The size by its maker where all clusters have the average number of workers, if the plan, which takes them for a mix
 * of two sizes, has markedly less.
 */
export function sizeIfAlike(context: Pick<SizingContext, "scenario" | "catalog">): HostedRow | undefined {
  const {clusters, machines, classes, hostedFigures} = context.scenario;
  const workers = machines / clusters;
  const size = sizeFor(workers, context);
  const before = sizesOf(context)[sizesOf(context).indexOf(size) - 1];
  if (classes.length || hostedFigures.cores !== undefined || !before?.workersTo) return undefined;
  // nodes are filled to 80 % and carry what lies within the rest
  return (before.cores * workers) / before.workersTo < 0.8 * size.cores ? size : undefined;
}

/** A node, and the volumes that it attaches where that is known. It is no larger than their control planes fill. */
function nodeOf(context: SizingContext) {
  const {rule, catalog, scenario} = context;
  const row = catalog.rolloutConstants.find(({id}) => id === `node-volumes-${scenario.provider}`);
  const volumes = ownFigure("nodeVolumes", context) ?? (row && fromTable("rollout/constants.csv", row, "likely"));
  const each = eachOf("volumes", context);
  const node = {vcpu: rule("hosted-node-vcpu"), memoryGiB: rule("hosted-node-memory"), pods: rule("hosted-node-pods")};
  const byPods = figure("Control planes per node, limited by pods", "")`
    ${node.pods} / max(1, ${eachOf("pods", context)})`;
  if (volumes === undefined || !numberOf(each)) return {...node, volumes, controlPlanes: byPods};
  const byVolumes = figure("Control planes per node, limited by volumes", "")`max(1, ${volumes}) / ${each}`;
  const fitted = (what: Request, least: string, usual: Value) => figure("Node size", labels[what][1])`
    min({standard size}${usual}, max({minimum size}${rule(least)}, ceil({control planes}${byVolumes}
    × {request per control plane}${eachOf(what, context)} / ({target utilization}${rule("hosted-node-use")}%))))`;
  const controlPlanes = figure("Control planes per node", "", smallest, byPods, byVolumes);
  if (row && row.low < row.likely) return {...node, volumes, controlPlanes}; // smaller nodes attach fewer
  const vcpu = fitted("cores", "node-vcpu-floor", node.vcpu);
  return {...node, volumes, controlPlanes, vcpu, memoryGiB: fitted("memoryGiB", "node-memory-floor", node.memoryGiB)};
}

/** While versions change, new pods start before the old ones end: in the room that is kept free, where that is enough. */
const nodesFilled = formula("{total} / (max(1, {node capacity})[ × min({target utilization}%, 1 / (1 + {surge}))])");

export const hostedPods = (clusters: Value, context: SizingContext) =>
  figure("Hosted control plane pods", "pods", productOf, clusters, eachOf("pods", context));

/** What hosted control planes take of their nodes, pods first, and how many nodes each of that fills. */
export function hostedLoads(load: PartLoad, context: SizingContext, bound: Bound = "plan", areAllUpgraded = false) {
  const clusters = hostedClusters(load, context);
  if (clusters === null) return [];
  const [{rule, scenario}, node] = [context, nodeOf(context)];
  const cell = (column: "surgePercent" | "atOnce" | "routers") => fromTable(HOSTED, flavourOf(context), column);
  const twice = figure("Pod surge during upgrades", "ratio")`
    {surge per control plane}${cell("surgePercent")}%
    × min(1, {concurrent upgrades}${areAllUpgraded ? clusters : cell("atOnce")} / max(1, {control planes}${clusters}))`;
  const asked = (what: Request) => requestsOf(what, bound, clusters, load, context);
  const volumes = figure("Hosted control plane volumes", "volumes")`${clusters} × ${eachOf("volumes", context)}`;
  const routers = figure("Hosted control plane routers", "pods", productOf, clusters, cell("routers"));
  const [use, everyPod] = [
    rule("hosted-node-use"),
    fromScenario("hostedControlPlanes", "Usable share of the pod limit", "%", 100)
  ];
  const hasInterfaces = factsOf(scenario.provider).routersNeedInterfaces; // elsewhere pods share those of their node
  const all = [
    ["pods", "pods", hostedPods(clusters, context), node.pods, everyPod, twice],
    ["vcpu", "cores", asked("cores"), node.vcpu, use, twice],
    ["memoryGiB", "memory", asked("memoryGiB"), node.memoryGiB, use, twice],
    ["volumes", "volumes", volumes, node.volumes],
    ["routers", "routers", routers, hasInterfaces && rule("hosted-node-interfaces")]
  ] as const;
  return all.flatMap(([of, name, used, size, ...shares]) => {
    if (size === undefined) return [];
    return {of, name, used, nodes: figure(`Nodes required for ${name}`, "nodes", nodesFilled, used, size, ...shares)};
  });
}

const component = "Hosted control plane workers";

/** One node is to spare. Source: OKD, hosted control planes. */
export function hostedNodes(loads: ReturnType<typeof hostedLoads>): Value {
  const filled = figure("Nodes required for hosted control planes", "nodes", largest, ...loads.map(({nodes}) => nodes));
  return figure(`${component}: nodes`, "nodes")`ceil({required nodes}${filled}) + 1`;
}

export function hostedRow(load: PartLoad, context: SizingContext): BillLineSpec | null {
  if (hostedClusters(load, context) === null) return null;
  const nodes = eachBound((bound) => hostedNodes(hostedLoads(load, context, bound)));
  const {vcpu, memoryGiB, controlPlanes} = nodeOf(context);
  const disk = figure(`${component}: disk per node`, "GB")`{minimum disk}${context.rule("node-storage-floor")}
    + ceil({control planes}${controlPlanes} × {disk per control plane}${eachOf("storageGB", context)})`;
  const sizes = {nodes, vcpu: fixedRange(vcpu), memoryGiB: fixedRange(memoryGiB), storageGB: fixedRange(disk)};
  const what = {role: "hosted-control-planes", component, hostsEtcd: false, storageClass: "SSD"} as const;
  return withTotals({...what, basis: "demand", source: flavourOf(context).source}, sizes, nodes);
}

export function hostedObjects(clusters: Value, context: SizingContext) {
  const objects = figure("Hosted control plane objects", "objects")`
    {pods}${hostedPods(clusters, context)} × {objects per pod}${context.rule("hosted-objects-per-pod")}`;
  const megabytes = figure("Size of hosted control plane objects", "MB")`
    (${objects} × ${fromTable(HOSTED, flavourOf(context), "objectKB")}) / 1000`;
  return {objects, megabytes};
}
