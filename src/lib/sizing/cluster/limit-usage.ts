// Compares one management cluster's demand with every limit in limits.csv. Each limit has one check function.

import type {LimitRow, ObjectKind} from "../../catalog/demand-schemas.js";
import type {Catalog} from "../../catalog/tables.js";
import {factsOf, managerNames, providers, type Role, type TierId} from "../../catalog/vocabulary.js";
import {largest, percentOf, sumOfProducts, thousandthsOfProducts} from "../../engine/common-formulas.js";
import {certain, type Estimate} from "../../engine/estimates.js";
import {formula} from "../../engine/formula.js";
import {memoize} from "../../engine/memoize.js";
import {
  branchOnFields,
  type Evaluated,
  estimateOf,
  figure,
  fromScenario,
  fromTable,
  type Value
} from "../../engine/value.js";
import type {BillLineSpec} from "../../model/bill.js";
import type {Field} from "../../scenario/field-kinds.js";
import {type FieldKey, fields} from "../../scenario/fields.js";
import {traitsOf} from "../base/basis-traits.js";
import {
  bytesOfKind,
  type ClusterLoad,
  kindsOf,
  limitRowOf,
  type SizingContext,
  sizeOfKind,
  unitsOf,
  type ValuePerLoadUnit
} from "../base/context.js";
import {fullestOf, type LimitUse, limitUseOf} from "../base/limits.js";
import type {Resources} from "../base/resources.js";
import {type DemandValues, percentOfGib} from "../demand/demand.js";
import {PLATFORMS, resolvePlatform, tenantsOf} from "../demand/platform.js";
import {largestNode} from "../nodes/node-groups.js";
import {prometheusShardCount} from "../nodes/node-sizes.js";
import type {Layout} from "../placement/placement.js";

/** The role, node count and node size of a BOM line, which is all that limit checks need. */
export type SizedNodes = Pick<BillLineSpec, "role" | "hostsEtcd" | "nodes" | "vcpu" | "memoryGiB">;

interface LimitCheckInput {
  readonly demand: DemandValues;
  readonly rows: readonly SizedNodes[];
  readonly layout: Layout;
  readonly fleetTier: TierId;
  readonly shards: Value;
  readonly context: SizingContext;
}

/** Returns the usage of the limits that adding management clusters relieves. These limits decide the cluster count. */
export function scaleOutLimitUsage(checkInput: LimitCheckInput): LimitUse[] {
  return listScaleOutChecks(checkInput.context.catalog).flatMap(([, check]) => check(checkInput) ?? []);
}

/** Returns a management cluster's usage of every applicable limit, reusing the scale-out results if they are given. */
export function limitUsage(checkInput: LimitCheckInput, scaleOutUsages = scaleOutLimitUsage(checkInput)): LimitUse[] {
  return listChecks(checkInput.context.catalog).flatMap(([id, check]) => {
    const use = isScaleOutLimit(id, checkInput.context.catalog)
      ? scaleOutUsages.find(({row}) => row.id === id)
      : check(checkInput);
    return use ?? [];
  });
}

const isScaleOutLimit = (id: string, catalog: Catalog) => limitRowOf(id, catalog).mend === "clusters";
const listScaleOutChecks = memoize((catalog: Catalog) =>
  listChecks(catalog).filter(([id]) => isScaleOutLimit(id, catalog))
);

type Check = (checkInput: LimitCheckInput) => LimitUse | undefined;
type Checks = readonly (readonly [id: string, check: Check])[];

const listChecks = memoize((catalog: Catalog) => [...checks, ...catalog.limits.flatMap(createUserLimitChecks)]);

const checks: Checks = [
  ["etcd-db", checkEtcdDatabase],
  ["objects-per-type", checkObjectsPerType],
  ["objects-per-namespace", checkObjectsPerNamespace],
  ["custom-resources", checkCustomResources],
  ["namespaces", checkNamespaces],
  ["api-memory", checkApiMemory],
  ["api-cpu", checkApiCpu],
  ["client-qps", checkClientQps],
  ["client-wave", checkRestartTime],
  [
    "controller-memory",
    createControllerCheck("controller-memory", "memoryGiB", "controllerMemoryGiB", sumControllerAndPrometheusMemory)
  ],
  [
    "controller-cpu",
    createControllerCheck("controller-cpu", "vcpu", "controllerCores", sumControllerAndPrometheusCores)
  ],
  ["etcd-writes", checkEtcdWrites],
  ["series", checkPrometheusSeries],
  ...[...new Set(providers.flatMap((id) => factsOf(id).maker?.limit ?? []))].map(
    (id) => [id, createProviderMachineCheck(id)] as const
  ),
  ["nodes-per-workload-cluster", checkNodesPerWorkloadCluster],
  ["clusters-per-management-cluster", checkClusterCap],
  ["platform-clusters", createVendorSupportCheck("platform-clusters", "clusters", "clustersTo")],
  ["platform-machines", createVendorSupportCheck("platform-machines", "machines", "machinesTo")]
];

function checkEtcdDatabase({demand, context}: LimitCheckInput): LimitUse {
  const {rule, limit, scenario} = context;
  const compareWithQuota = (which: string, quota: Value) => {
    const capacity = figure(`Alert threshold for ${which} etcd quota`, "MB", percentOfGib, rule("quota-alarm"), quota);
    return limitUseOf("etcd-db", demand.etcdDbMB, capacity, "MB", context);
  };

  const planned = compareWithQuota("the largest", limit("etcd-db"));
  const existingQuota = scenario.ownNodes.etcdQuotaGiB;
  if (!existingQuota) return planned;
  return {
    ...planned,
    withoutFlags: compareWithQuota("your", fromScenario("ownNodes", "Your etcd quota", "GiB", existingQuota))
  };
}

/** Checks the series per Prometheus shard, not the total, because a large Prometheus is sharded. */
function checkPrometheusSeries({demand, rows, context}: LimitCheckInput): LimitUse {
  const shardCount = prometheusShardCount(demand, metricsAt(rows) === "observability", context);
  const seriesPerShard = figure(
    "Series per Prometheus shard",
    "series"
  )`{total series}${demand.series} / {shards}${shardCount}`;
  return limitUseOf("series", seriesPerShard, context.limit("series"), "series", context);
}

function checkNamespaces({demand, layout, shards, context}: LimitCheckInput): LimitUse {
  const count = layout === "sharded" ? shards : demand.clusters;
  return limitUseOf("namespaces", certain(count), context.limit("namespaces"), "namespaces", context);
}

const memoryGib = formula("{memory} GB in GiB[ + {colocated memory}]");

/**
 * Returns the node size that a limit is measured against. Under calculated sizing, nodes grow with their load, so it
 * is the largest available node. Otherwise, it is the planned node.
 */
function getNodeSizeForLimits({vcpu, memoryGiB}: SizedNodes, context: SizingContext): Resources {
  if (traitsOf(context.scenario).nodesGrow) return largestNode(context);
  return {vcpu: vcpu.plan, memoryGiB: memoryGiB.plan};
}

function checkApiMemory({demand, rows, context}: LimitCheckInput): LimitUse | undefined {
  const {limit} = context;
  const row = rows.find(({role}) => role === "control-plane");
  if (!row) return undefined;
  const capacity = figure("Usable memory", "GiB")`
    {max. utilization}${limit("api-memory")}% × {node size}${getNodeSizeForLimits(row, context).memoryGiB}`;
  return limitUseOf("api-memory", apiMemoryOf(demand, row.hostsEtcd), capacity, "GiB", context);
}

/** Returns the memory (GiB) of one API server, plus one etcd member if it runs on the same node. */
export function apiMemoryOf(demand: DemandValues, hostsEtcd = true): Estimate<Value> {
  const memory = [demand.apiServerMemoryGB, ...(hostsEtcd ? [demand.etcdMemoryGiB] : [])];
  return figure("API server and etcd memory", "GiB", memoryGib, ...memory);
}

/** Computes the usable capacity of a node group with one node down. */
const usableOfNodes = formula("{max. utilization}% × max(1, {nodes} − 1) × {node size}");

function checkApiCpu({demand, rows, context}: LimitCheckInput): LimitUse | undefined {
  const {limit} = context;
  const row = rows.find(({role}) => role === "control-plane");
  if (!row) return undefined;
  const size = getNodeSizeForLimits(row, context).vcpu;
  const capacity = figure("Usable CPU (N+1)", "cores", usableOfNodes, limit("api-cpu"), row.nodes.plan, size);
  return limitUseOf("api-cpu", demand.apiServerCores, capacity, "cores", context);
}

/** Checks the controller manager that is closest to its client QPS limit, skipping managers that have no limit. */
function checkClientQps({demand, context}: LimitCheckInput): LimitUse | undefined {
  const {limit} = context;
  const usesWith = (qps: "tunedQps" | "defaultQps") =>
    demand.controllers.flatMap((controller) => {
      const {id, callsPerSecond, [qps]: qpsLimit} = controller;
      if (qpsLimit === null) return [];
      const capacity = figure(
        `${managerNames[id]} client QPS limit`,
        "calls/s",
        percentOf,
        limit("client-qps"),
        qpsLimit
      );
      return [limitUseOf("client-qps", callsPerSecond, capacity, "calls/s", context, {of: id})];
    });
  return withFlags(usesWith("tunedQps"), usesWith("defaultQps"));
}

/** Returns the highest usage with tuned flags, with the highest usage at the default flags attached. */
function withFlags(tuned: readonly LimitUse[], untuned: readonly LimitUse[]): LimitUse | undefined {
  if (!tuned.length) return undefined;
  const fullest = (uses: readonly LimitUse[]) => fullestOf(uses, ({filled: usableShare}) => usableShare);
  return {...fullest(tuned), withoutFlags: fullest(untuned)};
}

/**
 * Checks the manager that is slowest to catch up after a restart, when it lists all objects at its client QPS limit.
 */
function checkRestartTime({demand, context}: LimitCheckInput): LimitUse | undefined {
  const {limit, input, rule} = context;
  const usesWith = (restart: "tunedRestartMinutes" | "restartMinutes", period: Value) => {
    const capacity = figure("Time until the next resync", "min", percentOf, limit("client-wave"), period);
    return demand.controllers.flatMap(({id, [restart]: minutes}) =>
      minutes ? [limitUseOf("client-wave", minutes, capacity, "min", context, {of: id})] : []
    );
  };
  const longest = figure("Longest sync period", "min", largest, input("syncPeriodMin"), rule("longest-sync-period"));
  return withFlags(usesWith("tunedRestartMinutes", longest), usesWith("restartMinutes", input("syncPeriodMin")));
}

/** The node group that runs the Cluster API controllers. */
export interface ControllerNodeGroup<R> {
  readonly row: R;
  /** Whether Prometheus runs on the same nodes. */
  readonly shared: boolean;
}

/** Finds the node group that runs the controllers. Returns `undefined` if they run on the control plane. */
export function controllersAt<R extends {readonly role: string}>(
  rows: readonly R[]
): ControllerNodeGroup<R> | undefined {
  const dedicated = rows.find(({role}) => role === "controllers");
  const metrics = rows.find(({role}) => role === "observability");
  const workers = rows.find(({role}) => role === "platform");
  if (dedicated) return {row: dedicated, shared: false};
  const other = workers ?? metrics;
  return other && {row: other, shared: !(workers && metrics)};
}

/** Returns the role of the nodes that run Prometheus. */
export function metricsAt(rows: readonly {readonly role: Role}[]): Role {
  const dedicated = rows.find(({role}) => role === "observability");
  return dedicated?.role ?? controllersAt(rows)?.row.role ?? "control-plane";
}

function sumControllerAndPrometheusMemory(demand: DemandValues): Estimate<Value> {
  const {prometheusMemoryGB, controllerMemoryGiB} = demand;
  return figure("Controller and Prometheus memory", "GiB", memoryGib, prometheusMemoryGB, controllerMemoryGiB);
}

function sumControllerAndPrometheusCores({prometheusCores, controllerCores}: DemandValues): Estimate<Value> {
  return figure("Controller and Prometheus CPU", "cores")`${prometheusCores} + ${controllerCores}`;
}

/**
 * Creates a check of controller usage against its nodes with one down. It includes Prometheus if that shares the nodes.
 */
function createControllerCheck(
  id: string,
  size: "memoryGiB" | "vcpu",
  demandKey: "controllerMemoryGiB" | "controllerCores",
  withPrometheus: (demand: DemandValues) => Estimate<Value>
): Check {
  return ({demand, rows, context}) => {
    const group = controllersAt(rows);
    if (!group) return undefined;

    const nodeSize = getNodeSizeForLimits(group.row, context)[size];
    const unit = size === "vcpu" ? "cores" : "GiB";
    const terms = [context.limit(id), group.row.nodes.plan, nodeSize];
    const capacity = figure("Usable capacity (N+1)", unit, usableOfNodes, ...terms);
    return limitUseOf(id, group.shared ? withPrometheus(demand) : demand[demandKey], capacity, unit, context);
  };
}

function checkEtcdWrites({demand, context}: LimitCheckInput): LimitUse {
  return limitUseOf("etcd-writes", demand.peakWritesPerSecond, context.limit("etcd-writes"), "writes/s", context);
}

/** Creates a check of a provider's machine limit. Each management cluster has its own vCenter or Prism Central. */
function createProviderMachineCheck(id: string): Check {
  return ({demand, context}) =>
    factsOf(context.scenario.provider).maker?.limit === id
      ? limitUseOf(id, demand.prismVms, context.limit(id), "machines", context)
      : undefined;
}

function checkNodesPerWorkloadCluster({demand, context}: LimitCheckInput): LimitUse {
  const {limit, scenario} = context;
  const largest = Math.max(0, ...scenario.classes.map((row) => row.controlPlaneMachines + row.workers));
  const nodes = scenario.classes.length
    ? fromScenario("classes", "Nodes per cluster in the largest profile", "nodes", largest)
    : figure("Nodes per workload cluster", "nodes", averageFormula, demand.machines, demand.clusters);
  const id = "nodes-per-workload-cluster";
  return limitUseOf(id, certain(nodes), limit(id), "nodes", context);
}

/** Checks the scenario's cap on clusters per management cluster, or the guide's cap if the platform is not modeled. */
function checkClusterCap({demand, fleetTier, context}: LimitCheckInput): LimitUse | undefined {
  const {scenario, rule, limit, input} = context;
  const id = "clusters-per-management-cluster";
  if (scenario.policyCap === "auto" && traitsOf(scenario).hasPlatform) return undefined;
  const userCap = scenario.policyCap === "auto" ? undefined : input("policyCap");
  const cap = userCap ?? (fleetTier === "xl" ? rule("xl-policy-cap") : limit(id));
  return limitUseOf(id, certain(demand.clusters), cap, "clusters", context);
}

/** Creates a check of the platform vendor's supported maximum. It may be used in full, so no headroom applies. */
function createVendorSupportCheck(
  id: string,
  load: "clusters" | "machines",
  maxColumn: "clustersTo" | "machinesTo"
): Check {
  return ({demand, context}) => {
    const {row} = resolvePlatform(context);
    if (!traitsOf(context.scenario).hasPlatform || row[maxColumn] === null) return undefined;
    const capacity = figure(
      `Supported ${load}`,
      load,
      percentOf,
      context.limit(id),
      fromTable(PLATFORMS, row, maxColumn)
    );
    return limitUseOf(id, certain(demand[load]), capacity, load, context, {
      of: row.label,
      usable: capacity,
      source: row.supportedIn
    });
  };
}

/** Creates the check for a limit whose capacity is a scenario field. It applies only if that field is set. */
function createUserLimitChecks({id, field: key}: LimitRow): Checks {
  const field: Field | undefined = fields[key as FieldKey];
  if (field?.type !== "number" || !field.caps) return [];
  const {caps, unit} = field;
  const check: Check = ({demand, context}) => {
    const {scenario, limit, input} = context;
    if (scenario[key as FieldKey] === "none") return undefined;
    const capacity = figure("Your limit", unit, percentOf, limit(id), input(key as FieldKey));
    return limitUseOf(id, estimateOf(demand[caps]), capacity, unit, context);
  };
  return [[id, check]];
}

const OBJECT_KINDS_FILE = "demand/object-kinds.csv";
const LARGEST_RUNS_FILE = "demand/largest-runs.csv";

/** The maximum object count and total size (MB) of one custom resource type. */
interface PerTypeLimits {
  readonly count: number;
  /** The largest benchmarked count. For types with one object per machine, it replaces both other limits. */
  readonly ofMachines?: number;
  readonly megabytes: number;
}

/** A custom resource type with its rows in object-kinds.csv. */
interface ResourceType {
  readonly name: string;
  readonly rows: readonly ObjectKind[];
  /** Whether each machine has exactly one object of this type. */
  readonly isOfMachines: boolean;
}

/** The custom resource type that is closest to a per-type limit. */
export interface ResourceTypeUsage {
  readonly type: string;
  /** Whether the object count or the total size is closer to its limit. */
  readonly by: "count" | "megabytes";
  /** The total for the type, in objects or MB according to `by`. */
  readonly all: Value;
  /** Whether each machine has exactly one object of this type. */
  readonly isOfMachines: boolean;
}

/**
 * Finds the custom resource type that is closest to its limit on object count or total size. The search uses plain
 * numbers, and only the result is built as an explainable value.
 */
export function fullestType(
  load: ClusterLoad,
  maximums: PerTypeLimits,
  objectKinds: readonly ObjectKind[]
): ResourceTypeUsage {
  const units = unitsOf(load);
  const types = listResourceTypes(objectKinds);
  const encodedType = branchOnFields(units, (counts) => encodeClosestType(types, counts, maximums));
  const {
    name: type,
    rows,
    isOfMachines
  } = types[Math.floor(encodedType / 2)] ?? {name: "", rows: [], isOfMachines: false};

  const buildOperands = (getPerUnit: (row: ObjectKind) => Value) =>
    rows.flatMap((row) => {
      const unit = units[row.per];
      return unit === undefined ? [] : [getPerUnit(row), unit];
    });

  if (encodedType % 2 === 0) {
    const total = figure(
      `${type} objects`,
      "objects",
      sumOfProducts,
      ...buildOperands((row) => fromTable(OBJECT_KINDS_FILE, row, "count"))
    );
    return {type, by: "count", all: total, isOfMachines};
  }
  const total = figure(`Size of all ${type} objects`, "MB", thousandthsOfProducts, ...buildOperands(sizeOfKind));
  return {type, by: "megabytes", all: total, isOfMachines};
}

/**
 * Returns the type closest to a limit, encoded as one number so that the evaluator can branch on it: twice the type's
 * index, plus 1 if its size is closer to the limit than its count.
 */
function encodeClosestType(
  types: readonly ResourceType[],
  counts: Evaluated<Partial<ValuePerLoadUnit>>,
  maximums: PerTypeLimits
): number {
  let encodedType = 0;
  let maxRatio = -1;

  types.forEach(({rows, isOfMachines}, index) => {
    let count = 0;
    let bytes = 0;
    for (const row of rows) {
      count += row.count * (counts[row.per] ?? 0);
      bytes += bytesOfKind(row) * (counts[row.per] ?? 0);
    }

    const benchmarkedCount = isOfMachines && maximums.ofMachines;
    const countRatio = count / (benchmarkedCount || maximums.count);
    if (countRatio > maxRatio) {
      encodedType = 2 * index;
      maxRatio = countRatio;
    }

    const sizeRatio = bytes / 1e6 / maximums.megabytes;
    if (!benchmarkedCount && sizeRatio > maxRatio) {
      encodedType = 2 * index + 1;
      maxRatio = sizeRatio;
    }
  });
  return encodedType;
}

const listResourceTypes = memoize((objectKinds: readonly ObjectKind[]): ResourceType[] => {
  const rows = objectKinds.filter(({customResource}) => customResource);
  const names = [...new Set(rows.map(({type}) => type))];
  return names.map((name) => {
    const typeRows = rows.filter(({type}) => type === name);
    const isOfMachines = typeRows.some(({per, count}) => per === "worker" && count === 1);
    return {name, rows: typeRows, isOfMachines};
  });
});

/**
 * Finds the largest benchmark for `kind`, which is an operator ID, a resource name, or "machine" for per-machine types.
 */
const findLargestBenchmark = (kind: string, {catalog}: SizingContext) =>
  catalog.largestRuns.find(({id, resource}) => id === kind || resource === kind);

/**
 * Compares an object count with the largest count that a benchmark has run successfully. Returns `undefined` if no
 * benchmark for this kind exceeds the recommended limit.
 */
export function objectsAgainstRun(
  kind: string,
  objects: Value,
  subject: string,
  context: SizingContext
): LimitUse | undefined {
  const row = findLargestBenchmark(kind, context);
  if (!row) return undefined;
  const capacity = fromTable(LARGEST_RUNS_FILE, row, "objects");
  const details = {of: subject, source: row.source, said: row, usable: row.whole ? capacity : undefined};
  return limitUseOf("objects-per-type", certain(objects), capacity, "objects", context, details);
}

/**
 * Checks the resource type that is closest to its count or size limit. Another operator's objects count as one type,
 * because nearly all of them are, such as Argo CD Applications. A benchmark of a count also covers those objects' size.
 */
function checkObjectsPerType(checkInput: LimitCheckInput): LimitUse | undefined {
  const byCount = "objects-per-type";
  const byBytes = "bytes-per-type";
  const {demand, context} = checkInput;
  const clusterApiUsage = checkClosestType(checkInput, byCount, byBytes);

  const others = tenantsOf(demand, context).flatMap(({id, label: subject, objects, megabytes}) => {
    const benchmarkUsage = objectsAgainstRun(id, objects, subject, context);
    if (benchmarkUsage) return [benchmarkUsage];
    return [
      limitUseOf(byCount, certain(objects), context.limit(byCount), "objects", context, {of: subject}),
      limitUseOf(byBytes, certain(megabytes), context.limit(byBytes), "MB", context, {of: subject})
    ];
  });

  if (!clusterApiUsage || !others.length) return clusterApiUsage;
  const found = fullestOf([clusterApiUsage, ...others], ({filled: usableShare}) => usableShare);
  return {...found, row: limitRowOf(byCount, context.catalog)};
}

/** Checks the total of all custom resources, because they share one etcd regardless of which operator defines them. */
function checkCustomResources({demand, context}: LimitCheckInput): LimitUse {
  return limitUseOf("custom-resources", demand.customResources, context.limit("custom-resources"), "objects", context);
}

/** Checks objects per namespace in the sharded layout. Other layouts are assumed to use one namespace per cluster. */
function checkObjectsPerNamespace(checkInput: LimitCheckInput): LimitUse | undefined {
  return checkInput.layout === "sharded"
    ? checkClosestType(checkInput, "objects-per-namespace", "bytes-per-namespace", checkInput.shards)
    : undefined;
}

const averageFormula = formula("{total} / {count}");

function checkClosestType(
  {demand, context}: LimitCheckInput,
  id: string,
  byBytes: string,
  shards?: Value
): LimitUse | undefined {
  const {scenario, catalog, limit} = context;
  const run = shards === undefined ? findLargestBenchmark("machine", context) : undefined;
  const maximums = {
    count: limitRowOf(id, catalog).value,
    megabytes: limitRowOf(byBytes, catalog).value,
    ...(run && {ofMachines: run.objects})
  };

  const {
    type: subject,
    by,
    all: total,
    isOfMachines
  } = fullestType(demand, maximums, kindsOf(catalog, scenario.provider));
  const unit = by === "count" ? "objects" : "MB";
  const amount =
    shards === undefined ? total : figure(`${subject} objects per shard`, unit, averageFormula, total, shards);
  const benchmarkUsage = run && isOfMachines && objectsAgainstRun("machine", amount, subject, context);
  if (benchmarkUsage) return benchmarkUsage;

  const capacity = by === "count" ? id : byBytes;
  const use = limitUseOf(capacity, certain(amount), limit(capacity), unit, context, {of: subject});
  return {...use, row: limitRowOf(id, catalog)};
}
