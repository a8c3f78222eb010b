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
  unitsOf
} from "../base/context.js";
import {fullestOf, type LimitUse, limitUseOf} from "../base/limits.js";
import type {Resources} from "../base/resources.js";
import {type DemandValues, percentOfGib} from "../demand/demand.js";
import {PLATFORMS, resolvePlatform, tenantsOf} from "../demand/platform.js";
import {largestNode} from "../nodes/node-groups.js";
import {prometheusShardCount} from "../nodes/node-sizes.js";
import type {Layout} from "../placement/placement.js";

/** What limits read of a line of the bill: how many nodes there are, and how large each is. */
export type SizedNodes = Pick<BillLineSpec, "role" | "hostsEtcd" | "nodes" | "vcpu" | "memoryGiB">;

interface LimitSite {
  readonly demand: DemandValues;
  readonly rows: readonly SizedNodes[];
  readonly layout: Layout;
  readonly fleetTier: TierId;
  readonly shards: Value;
  readonly context: SizingContext;
}

/** What is asked of the limits that more management clusters mend: their number follows from these alone. */
export function scaleOutLimitUsage(site: LimitSite): LimitUse[] {
  return mendableChecks(site.context.catalog).flatMap(([, check]) => check(site) ?? []);
}

export function limitUsage(site: LimitSite, mendable = scaleOutLimitUsage(site)): LimitUse[] {
  return checksOf(site.context.catalog).flatMap(([id, check]) => {
    const use = isMendable(id, site.context.catalog) ? mendable.find(({row}) => row.id === id) : check(site);
    return use ?? [];
  });
}

const isMendable = (id: string, catalog: Catalog) => limitRowOf(id, catalog).mend === "clusters";
const mendableChecks = memoize((catalog: Catalog) => checksOf(catalog).filter(([id]) => isMendable(id, catalog)));

type Check = (site: LimitSite) => LimitUse | undefined;
type Checks = readonly (readonly [id: string, check: Check])[];

const checksOf = memoize((catalog: Catalog) => [...checks, ...catalog.limits.flatMap(given)]);

const checks: Checks = [
  ["etcd-db", etcdDatabase],
  ["objects-per-type", objectsPerType],
  ["objects-per-namespace", objectsPerNamespace],
  ["custom-resources", customResources],
  ["namespaces", namespaces],
  ["api-memory", apiMemory],
  ["api-cpu", apiCpu],
  ["client-qps", clientQps],
  ["client-wave", clientWave],
  ["controller-memory", controllerUse("controller-memory", "memoryGiB", "controllerMemoryGiB", workerMemoryOf)],
  ["controller-cpu", controllerUse("controller-cpu", "vcpu", "controllerCores", workerCoresOf)],
  ["etcd-writes", etcdWrites],
  ["series", seriesOfPrometheus],
  ...[...new Set(providers.flatMap((id) => factsOf(id).maker?.limit ?? []))].map((id) => [id, machinesOf(id)] as const),
  ["nodes-per-workload-cluster", nodesPerWorkloadCluster],
  ["clusters-per-management-cluster", clustersPerManagementCluster],
  ["platform-clusters", supportedBy("platform-clusters", "clusters", "clustersTo")],
  ["platform-machines", supportedBy("platform-machines", "machines", "machinesTo")]
];

function etcdDatabase({demand, context}: LimitSite): LimitUse {
  const {rule, limit, scenario} = context;
  const useOf = (which: string, quota: Value) => {
    const capacity = figure(`Alert threshold for ${which} etcd quota`, "MB", percentOfGib, rule("quota-alarm"), quota);
    return limitUseOf("etcd-db", demand.etcdDbMB, capacity, "MB", context);
  };
  const planned = useOf("the largest", limit("etcd-db"));
  const own = scenario.ownNodes.etcdQuotaGiB;
  if (!own) return planned;
  return {...planned, withoutFlags: useOf("your", fromScenario("ownNodes", "Your etcd quota", "GiB", own))};
}

/** Too many series are split over several Prometheus. */
function seriesOfPrometheus({demand, rows, context}: LimitSite): LimitUse {
  const parts = prometheusShardCount(demand, metricsAt(rows) === "observability", context);
  const each = figure("Series per Prometheus shard", "series")`{total series}${demand.series} / {shards}${parts}`;
  return limitUseOf("series", each, context.limit("series"), "series", context);
}

function namespaces({demand, layout, shards, context}: LimitSite): LimitUse {
  const count = layout === "sharded" ? shards : demand.clusters;
  return limitUseOf("namespaces", certain(count), context.limit("namespaces"), "namespaces", context);
}

const memoryGib = formula("{memory} GB in GiB[ + {colocated memory}]");

/**
 * What a node may grow to: by demand the largest that money buys, since the plan sizes its nodes by what they carry;
 * otherwise the node as it is.
 */
function sizeOf({vcpu, memoryGiB}: SizedNodes, context: SizingContext): Resources {
  if (traitsOf(context.scenario).nodesGrow) return largestNode(context);
  return {vcpu: vcpu.plan, memoryGiB: memoryGiB.plan};
}

function apiMemory({demand, rows, context}: LimitSite): LimitUse | undefined {
  const {limit} = context;
  const row = rows.find(({role}) => role === "control-plane");
  if (!row) return undefined;
  const capacity = figure("Usable memory", "GiB")`
    {max. utilization}${limit("api-memory")}% × {node size}${sizeOf(row, context).memoryGiB}`;
  return limitUseOf("api-memory", apiMemoryOf(demand, row.hostsEtcd), capacity, "GiB", context);
}

/** Memory of an API server, in GiB, with that of the etcd beside it. */
export function apiMemoryOf(demand: DemandValues, hostsEtcd = true): Estimate<Value> {
  const memory = [demand.apiServerMemoryGB, ...(hostsEtcd ? [demand.etcdMemoryGiB] : [])];
  return figure("API server and etcd memory", "GiB", memoryGib, ...memory);
}

/** The usable part of several nodes with one lost. */
const usableOfNodes = formula("{max. utilization}% × max(1, {nodes} − 1) × {node size}");

function apiCpu({demand, rows, context}: LimitSite): LimitUse | undefined {
  const {limit} = context;
  const row = rows.find(({role}) => role === "control-plane");
  if (!row) return undefined;
  const size = sizeOf(row, context).vcpu;
  const capacity = figure("Usable CPU (N+1)", "cores", usableOfNodes, limit("api-cpu"), row.nodes.plan, size);
  return limitUseOf("api-cpu", demand.apiServerCores, capacity, "cores", context);
}

/** The manager that comes nearest to its client limit; a manager without one cannot be held back by it. */
function clientQps({demand, context}: LimitSite): LimitUse | undefined {
  const {limit} = context;
  const usesWith = (qps: "tunedQps" | "defaultQps") =>
    demand.controllers.flatMap((controller) => {
      const {id, callsPerSecond, [qps]: most} = controller;
      if (most === null) return [];
      const capacity = figure(`${managerNames[id]} client QPS limit`, "calls/s", percentOf, limit("client-qps"), most);
      return [limitUseOf("client-qps", callsPerSecond, capacity, "calls/s", context, {of: id})];
    });
  return withFlags(usesWith("tunedQps"), usesWith("defaultQps"));
}

/** The fullest with the flags that the configuration of the plan sets, and the fullest without them. */
function withFlags(set: readonly LimitUse[], unset: readonly LimitUse[]): LimitUse | undefined {
  if (!set.length) return undefined;
  const fullest = (uses: readonly LimitUse[]) => fullestOf(uses, ({filled}) => filled);
  return {...fullest(set), withoutFlags: fullest(unset)};
}

/** The manager that takes longest for its worst wave: after a restart it lists everything, and calls at its limit. */
function clientWave({demand, context}: LimitSite): LimitUse | undefined {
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

export function controllersAt<R extends {readonly role: string}>(rows: readonly R[]) {
  const own = rows.find(({role}) => role === "controllers");
  const metrics = rows.find(({role}) => role === "observability");
  const workers = rows.find(({role}) => role === "platform");
  if (own) return {row: own, shared: false};
  const other = workers ?? metrics;
  return other && {row: other, shared: !(workers && metrics)};
}

export function metricsAt(rows: readonly {readonly role: Role}[]): Role {
  const own = rows.find(({role}) => role === "observability");
  return own?.role ?? controllersAt(rows)?.row.role ?? "control-plane";
}

function workerMemoryOf(demand: DemandValues): Estimate<Value> {
  const {prometheusMemoryGB, controllerMemoryGiB} = demand;
  return figure("Controller and Prometheus memory", "GiB", memoryGib, prometheusMemoryGB, controllerMemoryGiB);
}

function workerCoresOf({prometheusCores, controllerCores}: DemandValues): Estimate<Value> {
  return figure("Controller and Prometheus CPU", "cores")`${prometheusCores} + ${controllerCores}`;
}

/** What the controllers use, with Prometheus where it shares their nodes, against those nodes with one lost. */
function controllerUse(
  id: string,
  size: "memoryGiB" | "vcpu",
  own: "controllerMemoryGiB" | "controllerCores",
  withPrometheus: (demand: DemandValues) => Estimate<Value>
): Check {
  return ({demand, rows, context}) => {
    const at = controllersAt(rows);
    if (!at) return undefined;
    const [each, unit] = [sizeOf(at.row, context)[size], size === "vcpu" ? "cores" : "GiB"];
    const terms = [context.limit(id), at.row.nodes.plan, each];
    const capacity = figure("Usable capacity (N+1)", unit, usableOfNodes, ...terms);
    return limitUseOf(id, at.shared ? withPrometheus(demand) : demand[own], capacity, unit, context);
  };
}

function etcdWrites({demand, context}: LimitSite): LimitUse {
  return limitUseOf("etcd-writes", demand.peakWritesPerSecond, context.limit("etcd-writes"), "writes/s", context);
}

/** The machines of the management cluster alone, which has a vCenter or Prism Central of its own. */
function machinesOf(id: string): Check {
  return ({demand, context}) =>
    factsOf(context.scenario.provider).maker?.limit === id
      ? limitUseOf(id, demand.prismVms, context.limit(id), "machines", context)
      : undefined;
}

function nodesPerWorkloadCluster({demand, context}: LimitSite): LimitUse {
  const {limit, scenario} = context;
  const largest = Math.max(0, ...scenario.classes.map((row) => row.controlPlaneMachines + row.workers));
  const nodes = scenario.classes.length
    ? fromScenario("classes", "Nodes per cluster in the largest profile", "nodes", largest)
    : figure("Nodes per workload cluster", "nodes", inEach, demand.machines, demand.clusters);
  const id = "nodes-per-workload-cluster";
  return limitUseOf(id, certain(nodes), limit(id), "nodes", context);
}

/** One's own cap; that of the guide only where its tiers count. */
function clustersPerManagementCluster({demand, fleetTier, context}: LimitSite): LimitUse | undefined {
  const {scenario, rule, limit, input} = context;
  const id = "clusters-per-management-cluster";
  if (scenario.policyCap === "auto" && traitsOf(scenario).hasPlatform) return undefined;
  const own = scenario.policyCap === "auto" ? undefined : input("policyCap");
  const cap = own ?? (fleetTier === "xl" ? rule("xl-policy-cap") : limit(id));
  return limitUseOf(id, certain(demand.clusters), cap, "clusters", context);
}

/** What the maker of the platform supports may be used whole. */
function supportedBy(id: string, load: "clusters" | "machines", most: "clustersTo" | "machinesTo"): Check {
  return ({demand, context}) => {
    const {row} = resolvePlatform(context);
    if (!traitsOf(context.scenario).hasPlatform || row[most] === null) return undefined;
    const capacity = figure(`Supported ${load}`, load, percentOf, context.limit(id), fromTable(PLATFORMS, row, most));
    return limitUseOf(id, certain(demand[load]), capacity, load, context, {
      of: row.label,
      usable: capacity,
      source: row.supportedIn
    });
  };
}

/** A limit that applies only where the scenario gives a capacity. */
function given({id, field: key}: LimitRow): Checks {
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

const FILE = "demand/object-kinds.csv";
const RUNS = "demand/largest-runs.csv";

/** Objects and MB that a type may have; one of which each machine has one may have as many as were run, with their bytes. */
interface MostOfType {
  readonly count: number;
  readonly ofMachines?: number;
  readonly megabytes: number;
}

/**
 * The custom-resource type that comes nearest to a limit. It is chosen by plain numbers; only its own figure becomes a
 * value.
 */
export function fullestType(load: ClusterLoad, most: MostOfType, objectKinds: readonly ObjectKind[]) {
  const units = unitsOf(load);
  const types = typesOf(objectKinds);
  const place = branchOnFields(units, (counts) => fullestAt(types, counts, most));
  const {name: type, rows, isOfMachines} = types[Math.floor(place / 2)] ?? {name: "", rows: [], isOfMachines: false};
  const termsOf = (each: (row: ObjectKind) => Value) =>
    rows.flatMap((row) => {
      const unit = units[row.per];
      return unit === undefined ? [] : [each(row), unit];
    });
  if (place % 2 === 0) {
    const all = figure(`${type} objects`, "objects", sumOfProducts, ...termsOf((row) => fromTable(FILE, row, "count")));
    return {type, by: "count", all, isOfMachines} as const;
  }
  const all = figure(`Size of all ${type} objects`, "MB", thousandthsOfProducts, ...termsOf(sizeOfKind));
  return {type, by: "megabytes", all, isOfMachines} as const;
}
/** Twice the index of the fullest type, and one more where its bytes fill it. */
function fullestAt(types: readonly Type[], counts: Evaluated<ReturnType<typeof unitsOf>>, most: MostOfType): number {
  let [place, top] = [0, -1];
  types.forEach(({rows, isOfMachines}, index) => {
    let [count, bytes] = [0, 0];
    for (const row of rows) {
      count += row.count * (counts[row.per] ?? 0);
      bytes += bytesOfKind(row) * (counts[row.per] ?? 0);
    }
    const run = isOfMachines && most.ofMachines;
    const byCount = count / (run || most.count);
    if (byCount > top) [place, top] = [2 * index, byCount];
    if (!run && bytes / 1e6 / most.megabytes > top) [place, top] = [2 * index + 1, bytes / 1e6 / most.megabytes];
  });
  return place;
}

type Type = ReturnType<typeof typesOf>[number];

const typesOf = memoize((objectKinds: readonly ObjectKind[]) => {
  const rows = objectKinds.filter(({customResource}) => customResource);
  const names = [...new Set(rows.map(({type}) => type))];
  return names.map((name) => {
    const own = rows.filter(({type}) => type === name);
    const isOfMachines = own.some(({per, count}) => per === "worker" && count === 1);
    return {name, rows: own, isOfMachines};
  });
});

/** A kind is a tenant, machine for the types of which each machine has one, or the name of a resource. */
const largestRunOf = (kind: string, {catalog}: SizingContext) =>
  catalog.largestRuns.find(({id, resource}) => id === kind || resource === kind);

/** Objects of a type against the most that were measured to work; undefined where nobody ran more than are advised. */
export function objectsAgainstRun(
  kind: string,
  objects: Value,
  of: string,
  context: SizingContext
): LimitUse | undefined {
  const row = largestRunOf(kind, context);
  if (!row) return undefined;
  const capacity = fromTable(RUNS, row, "objects");
  const details = {of, source: row.source, said: row, usable: row.whole ? capacity : undefined};
  return limitUseOf("objects-per-type", certain(objects), capacity, "objects", context, details);
}

/**
 * The fullest type, by its number of objects or by their bytes. Objects of another tenant count as one type: nearly all
 * of them are, such as Applications of Argo CD. A cluster that ran so many of them held their bytes as well.
 */
function objectsPerType(site: LimitSite): LimitUse | undefined {
  const [byCount, byBytes] = ["objects-per-type", "bytes-per-type"] as const;
  const {demand, context} = site;
  const own = fullest(site, byCount, byBytes);
  const others = tenantsOf(demand, context).flatMap(({id, label: of, objects, megabytes}) => {
    const ofRun = objectsAgainstRun(id, objects, of, context);
    if (ofRun) return [ofRun];
    return [
      limitUseOf(byCount, certain(objects), context.limit(byCount), "objects", context, {of}),
      limitUseOf(byBytes, certain(megabytes), context.limit(byBytes), "MB", context, {of})
    ];
  });
  if (!own || !others.length) return own;
  const found = fullestOf([own, ...others], ({filled}) => filled);
  return {...found, row: limitRowOf(byCount, context.catalog)};
}

/** All of them together: they share one etcd, whoever defines them. */
function customResources({demand, context}: LimitSite): LimitUse {
  return limitUseOf("custom-resources", demand.customResources, context.limit("custom-resources"), "objects", context);
}

/** Elsewhere each cluster counts as if it had a namespace of its own; the configuration has none over this limit. */
function objectsPerNamespace(site: LimitSite): LimitUse | undefined {
  return site.layout === "sharded"
    ? fullest(site, "objects-per-namespace", "bytes-per-namespace", site.shards)
    : undefined;
}

const inEach = formula("{total} / {count}");

function fullest({demand, context}: LimitSite, id: string, byBytes: string, shards?: Value): LimitUse | undefined {
  const {scenario, catalog, limit} = context;
  const run = shards === undefined ? largestRunOf("machine", context) : undefined;
  const most = {
    count: limitRowOf(id, catalog).value,
    megabytes: limitRowOf(byBytes, catalog).value,
    ...(run && {ofMachines: run.objects})
  };
  const {type: of, by, all, isOfMachines} = fullestType(demand, most, kindsOf(catalog, scenario.provider));
  const unit = by === "count" ? "objects" : "MB";
  const each = shards === undefined ? all : figure(`${of} objects per shard`, unit, inEach, all, shards);
  const ofRun = run && isOfMachines && objectsAgainstRun("machine", each, of, context);
  if (ofRun) return ofRun;
  const capacity = by === "count" ? id : byBytes;
  const use = limitUseOf(capacity, certain(each), limit(capacity), unit, context, {of});
  return {...use, row: limitRowOf(id, catalog)};
}
