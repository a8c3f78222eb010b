import type {Reconciler} from "../../catalog/demand-schemas.js";
import {defaultRow, hasReached} from "../../catalog/versions.js";
import {
  type CapiComponent,
  type CapiSetting,
  demandFigures,
  factsOf,
  type Manager,
  managerNames,
  managerOf,
  managers,
  type OperatorId,
  type Provider,
  providerManagers
} from "../../catalog/vocabulary.js";
import {largest, sumOfProducts, sumValues, thousandthsOfProducts} from "../../engine/common-formulas.js";
import {certain, type Estimate} from "../../engine/estimates.js";
import {formula, variadicFormula} from "../../engine/formula.js";
import {memoize} from "../../engine/memoize.js";
import {figure, fromScenario, fromTable, type Value} from "../../engine/value.js";
import {estimateIn} from "../../model/catalog-lookup.js";
import {capiVersions, type Scenario} from "../../scenario/fields.js";
import {newestFitting} from "../../scenario/scenario.js";
import {
  type ClusterLoad,
  clustersOfClasses,
  countIn,
  creationLoad,
  figureOf,
  type SizingContext
} from "../base/context.js";
import {tierOf} from "../base/guide.js";
import {hostedClusters} from "./hosted-control-planes.js";

type TotalKey = "reconcilesPerSecond" | "controllerQps" | "controllerMemoryGiB" | "controllerCores";

function total(key: TotalKey, parts: readonly Estimate<Value>[]): Estimate<Value> {
  const {label, unit} = demandFigures[key];
  return sumValues(label, unit, parts);
}

type Pod = ReturnType<typeof podOf>;

/** What the pods of Cluster API and its operators ask for, by which nodes are sized. Sources: S002, S003. */
export function podsOf(load: ClusterLoad, context: SizingContext) {
  const reconciles = ownReconciles(load, context);
  const pods = managers.map((id) => podOf(id, reconciles, load, context));
  const operators = operatorsOf(load, context);
  const all = [...pods, ...operators];
  const controllerMemoryGiB = total(
    "controllerMemoryGiB",
    all.map(({memoryGiB}) => memoryGiB)
  );
  const controllerCores = total(
    "controllerCores",
    all.map(({cores}) => cores)
  );
  return {pods, sizes: {controllerMemoryGiB, controllerCores, operators}};
}

/** What the managers of Cluster API do, and how fast their clients may be. Sources: S002, and the flags of Cluster API. */
export function controllersOf(pods: readonly Pod[], load: ClusterLoad, context: SizingContext) {
  const {constant} = context;
  const reconcilers = context.catalog.reconcilers.map((row) => reconcilerOf(row, load, context));
  const controllers = pods.map((pod) => controllerOf(pod, reconcilers, load, context));
  const restarts = controllers.flatMap(({restartMinutes}) => restartMinutes ?? []);
  return {
    reconcilesPerSecond: total(
      "reconcilesPerSecond",
      reconcilers.map(({perSecond}) => certain(perSecond))
    ),
    controllerQps: total(
      "controllerQps",
      controllers.map(({callsPerSecond}) => callsPerSecond)
    ),
    restartDrainMinutes: figureOf("restartDrainMinutes", largest, ...restarts),
    probesPerSecond: figureOf("probesPerSecond")`
      {probes per cluster every 10 s}${constant("probes-per-cluster")} × {clusters}${load.clusters} / 10`,
    workloadConnections: figureOf("workloadConnections")`
      ${constant("connections-per-cluster")} × ${load.clusters}`,
    controllers,
    reconcilers
  };
}

export const perSync = formula("{objects} / ({sync period in minutes} × 60)");

/** Little's law: workers so that 70 % of them are busy, not below the default. */
export const workersFor = formula(
  "max({default}, ceil({reconciles/s} × {seconds per reconcile} / {target utilization}%))"
);

export type ReconcilerDemand = ReturnType<typeof reconcilerOf>;

function reconcilerOf(row: Reconciler, load: ClusterLoad, context: SizingContext) {
  const {constant, rule} = context;
  const objects = objectsOf(row, watchedLoad(row.manager, load, context));
  const perSecond = resyncOf(`Reconcile rate (${row.id})`, objects, row.manager, context);
  const workers = managerDefault(row.manager, "concurrency", context, row.id);
  const given = workers ?? fromScenario("capiVersion", "No known default", "workers", 1);
  const busy = [perSecond, constant("seconds-per-reconcile"), rule("workers-busy")];
  return {
    id: row.id,
    manager: row.manager,
    flag: row.flag,
    perSecond,
    defaultConcurrency: workers,
    concurrency: figure(`Reconciler concurrency (${row.id})`, "workers", workersFor, given, ...busy)
  };
}

function objectsOf({counts, id}: Reconciler, load: ClusterLoad): Value {
  if (counts === "cluster") return load.clusters;
  if (counts === "machine") return load.machines;
  if (counts === "machineDeployment") return load.machineDeployments;
  return sumValues(`Reconciled objects (${id})`, "objects", [load.clusters, load.machineDeployments]);
}

const restPer = {core: "cluster", kcp: "cluster", cabpk: "machine", infrastructure: "reconcile"} as const;

function podOf(id: Manager, reconcile: Value, load: ClusterLoad, context: SizingContext) {
  const {constant, input} = context;
  const seen = watchedLoad(id, load, context);
  const counts = {cluster: seen.clusters, machine: seen.machines, reconcile};
  const creation = {label: `${managerNames[id]} CPU time to create all machines`, unit: "s"};
  return {
    id,
    memoryGiB: memoryOf(id, load, context),
    cores: figure(`${managerNames[id]} CPU`, "cores")`
      {steady-state millicores per unit}${constant(`${id}-cpu-per-${restPer[id]}`)} × {units}${counts[restPer[id]]}
      / 1000
      + {CPU seconds to create all machines}${creationLoad(creation, `${id}-seconds`, seen, context)}
      / ({upgrade window in hours}${input("upgradeWindowHours")} × 3600)`
  };
}

function controllerOf(
  {id, memoryGiB, cores}: Pod,
  reconcilers: readonly ReconcilerDemand[],
  load: ClusterLoad,
  context: SizingContext
) {
  const {constant} = context;
  const seen = watchedLoad(id, load, context);
  const qps = qpsOf(id, reconcilers, load, context);
  return {
    id,
    ...qps,
    memoryGiB,
    restMemoryGiB: figure(`${managerNames[id]} steady-state memory`, "GiB")`
      {retained share}${constant("manager-memory-at-rest")} × {peak memory}${memoryGiB}
      + (1 − {retained share}) × {base memory}${constant(`${id}-memory`)} / 1024`,
    cores,
    restartMinutes: restartOf(id, qps.defaultQps, seen, context),
    /** With the client limit that the configuration sets. */
    tunedRestartMinutes: restartOf(id, qps.tunedQps, seen, context)
  };
}

export function managersMemory(load: ClusterLoad, context: SizingContext): Estimate<Value>[] {
  return managers.map((id) => memoryOf(id, load, context));
}

/** Those that reconcile whole clusters: what they take while they do, and after a restart, is measured. */
const worksOnClusters = (id: Manager) => id === "core" || id === "kcp";

const peakMemory = formula(
  "({base memory} + {cache memory}[ + {memory per active cluster} × min({clusters}, {concurrency})]) / 1024"
);

/** Memory while clusters are created or it has just started, which its limit has to hold. */
function memoryOf(id: Manager, load: ClusterLoad, context: SizingContext): Estimate<Value> {
  const {constant} = context;
  const work = worksOnClusters(id)
    ? [constant("memory-per-busy-cluster"), load.clusters, constant("busy-clusters")]
    : [];
  const kept = [constant(`${id}-memory`), cacheOf(id, load, context)];
  return figure(`${managerNames[id]} memory`, "GiB", peakMemory, ...kept, ...work);
}

/** A provider's follows the objects that it caches. The others cache all clusters and machines, whoever works on them. */
function cacheOf(id: Manager, load: ClusterLoad, {constant, counts}: SizingContext): Estimate<Value> {
  const each = (unit: string) => constant(`${id}-memory-per-${unit}`);
  const memory = figure(`${managerNames[id]} cache memory`, "MiB");
  if (id !== "infrastructure")
    return memory`${each("cluster")} × ${load.clusters} + ${each("machine")} × ${load.machines}`;
  const size = {label: "Provider cache size", unit: "MB"};
  return memory`${each("byte")} × ${countIn(size, counts.cachedKB, load, thousandthsOfProducts)} MB in GiB × 1024`;
}

export const restartCalls = formula(
  "{startup calls} + {calls per cluster} × {clusters} + {calls per machine} × {machines}"
);

export const restartTime = variadicFormula(
  (start, calls, each, qps) =>
    `(${start} + ${calls} × ${qps === undefined ? `${each} / 1000` : `max(${each} / 1000, 1 / ${qps})`}) / 60`,
  ["startup seconds", "calls", "ms per call", "client QPS limit"]
);

/** After a restart a manager applies what is there already. Null where nobody measured how long that takes. */
function restartOf(id: Manager, qps: Value | null, {clusters, machines}: ClusterLoad, context: SizingContext) {
  if (!worksOnClusters(id)) return null;
  const constant = (name: string) => context.constant(`${id}-restart-${name}`);
  const each = [constant("calls-per-cluster"), clusters, constant("calls-per-machine"), machines];
  const name = managerNames[id];
  const calls = figure(`${name} API calls after a restart`, "calls", restartCalls, constant("calls"), ...each);
  const started = context.constant("manager-start");
  const slowly = () => figure(`${name} warm-up time`, "s")`
    {startup seconds}${started} + min({calls}${calls}, {warm-up calls}${constant("first-calls")})
    × {extra ms per call}${constant("first-ms")} / 1000`;
  const terms = [id === "core" ? slowly() : started, calls, constant("ms-per-call"), ...(qps === null ? [] : [qps])];
  return figure(`${name} restart time`, "min", restartTime, ...terms);
}

export const qpsFor = formula("max({default}, ceil({calls/s} / {target utilization}%)[, {default in newer versions}])");

/** Calls a second: reconciles times the calls of an idle one. Null where nothing limits the client. */
function qpsOf(id: Manager, reconcilers: readonly ReconcilerDemand[], load: ClusterLoad, context: SizingContext) {
  const {constant, rule} = context;
  const rates =
    id === "infrastructure"
      ? [infrastructureRate(load, context)]
      : reconcilers.filter(({manager}) => manager === id).map(({perSecond}) => perSecond);
  const calls = rates.flatMap((rate) => [rate, constant("calls-per-reconcile")]);
  const callsPerSecond = figure(`${managerNames[id]} API call rate`, "calls/s", sumOfProducts, ...calls);
  const {likely} = callsPerSecond;
  const defaultQps = managerDefault(id, "qps", context);
  const hasFlag = managerRow(context, id, "qps", "")?.flag; // some versions have a limit that no flag raises
  if (!defaultQps || !hasFlag) return {callsPerSecond, defaultQps, tunedQps: defaultQps};
  const terms = [defaultQps, likely, rule("qps-used"), ...scaledQps(id, context)];
  const tunedQps = figure(`${managerNames[id]} client QPS (tuned)`, "calls/s", qpsFor, ...terms);
  return {callsPerSecond, defaultQps, tunedQps};
}

const newestQps = memoize((catalog: SizingContext["catalog"], component: CapiComponent) =>
  defaultRow(catalog, component, "qps", capiVersions.at(-1) ?? "")
);

/** The newest default of Cluster API's own managers, which scale tests led to, for older ones from the medium tier on. */
function scaledQps(id: Manager, context: SizingContext): Value[] {
  const component = componentOf(id, context.scenario);
  if (!component || hasOwnVersion(component) || tierOf(context).id === "small") return [];
  const row = newestQps(context.catalog, component);
  return row ? [fromTable("capi/flag-defaults.csv", row, "value")] : [];
}

/** Reconciles that call the API server: those of the provider's cluster and machine objects. */
function infrastructureRate(load: ClusterLoad, context: SizingContext): Value {
  const pools = load.pools ? [load.pools.count] : [];
  const objects = [load.clusters, load.machines, ...pools];
  const all = sumValues("Provider clusters, machines and pools", "objects", objects);
  return resyncOf("Provider cluster and machine reconcile rate", all, "infrastructure", context);
}

function ownReconciles(load: ClusterLoad, context: SizingContext): Value {
  const {counts} = context;
  const objects = countIn({label: "Provider objects", unit: "objects"}, counts.ownObjects, load);
  return resyncOf("Provider reconcile rate", objects, "infrastructure", context);
}

function resyncOf(label: string, objects: Value, manager: Manager, context: SizingContext): Value {
  return figure(label, "reconciles/s", perSync, objects, syncPeriod(manager, context));
}

/** The component of the flag catalogue behind a manager, if it has one; the in-memory provider is a part of CAPD since v1.10. */
export function componentOf(
  manager: Manager,
  {provider, capiVersion}: {provider: Provider; capiVersion: string}
): CapiComponent | undefined {
  if (manager !== "infrastructure") return manager;
  if (factsOf(provider).isUnknown) return undefined;
  return managerOf(provider) ?? (hasReached(capiVersion, "v1.10") ? "capd" : "capim");
}

export function hasOwnVersion(component: string): boolean {
  return (providerManagers as readonly string[]).includes(component);
}

export function isOfProvider(component: string): boolean {
  return hasOwnVersion(component) || component === "capim" || component === "capd";
}

/** Of a manager without a sync period of its own, controller-runtime's stands in the flag catalogue. */
function syncPeriod(manager: Manager, context: SizingContext): Value {
  const fixed = manager === "infrastructure" && factsOf(context.scenario.provider).hasFixedSyncPeriod;
  return (fixed ? managerDefault(manager, "sync-period-min", context) : undefined) ?? context.input("syncPeriodMin");
}

const managerRow = memoize(
  ({scenario, catalog}: SizingContext, manager: Manager, what: CapiSetting, reconciler: string) => {
    const component = componentOf(manager, scenario);
    return component && defaultRow(catalog, component, what, versionOf(component, scenario), reconciler);
  },
  ({catalog, scenario: {provider, capiVersion, providerVersion}}, ...asked) => [
    catalog,
    provider,
    capiVersion,
    providerVersion,
    ...asked
  ]
);

function managerDefault(manager: Manager, what: CapiSetting, context: SizingContext, reconciler = ""): Value | null {
  const row = managerRow(context, manager, what, reconciler);
  return row && row.value !== null ? fromTable("capi/flag-defaults.csv", row, "value") : null;
}

export type Versions = Pick<Scenario, "capiVersion" | "provider" | "providerVersion">;

export function versionOf(component: CapiComponent, {capiVersion, provider, providerVersion}: Versions): string {
  if (!hasOwnVersion(component)) return capiVersion;
  return providerVersion === "newest" ? (newestFitting(provider, capiVersion) ?? "") : providerVersion;
}

/** That of control planes looks after KubeadmControlPlanes, which only clusters with control-plane machines have. */
function watchedLoad(manager: Manager, load: ClusterLoad, {scenario}: SizingContext): ClusterLoad {
  const {classes, controlPlaneMachines} = scenario;
  if (manager !== "kcp") return load;
  const own = classes.filter((row) => row.controlPlaneMachines > 0);
  if (classes.length ? own.length === classes.length : controlPlaneMachines > 0) return load;
  if (own.length) {
    const clusters = clustersOfClasses(
      "Clusters with control plane machines",
      load.clusters,
      "with control plane machines",
      own,
      scenario
    );
    return {...load, clusters};
  }
  const field = classes.length ? "classes" : "controlPlaneMachines";
  const none = (of: string) => fromScenario(field, `${of} with a KubeadmControlPlane`, of.toLowerCase(), 0);
  return {...load, clusters: none("Clusters"), machines: none("Machines")};
}

export function infrastructureOf(load: ClusterLoad, context: SizingContext) {
  const machines = certain(load.machines);
  const {seconds, atOnce} = paceOf(context);
  return {
    createSeconds: seconds,
    createdAtOnce: certain(atOnce),
    provisioningHours: figureOf("provisioningHours")`
      {machines}${machines} × {seconds per machine}${seconds} / ({concurrency}${atOnce} × 3600)`,
    ipAddresses: figureOf("ipAddresses")`${context.constant("addresses-per-machine")} × ${machines}`
  };
}

export type CreationPace = ReturnType<typeof paceOf>;

/** How long the provider takes for a machine, and how many it creates at once for a management cluster: as set or published. */
export function paceOf({scenario, catalog}: Pick<SizingContext, "scenario" | "catalog">) {
  const {provider, prismCreateSeconds, prismConcurrency} = scenario;
  const published = (id: string) => estimateIn("rollout/constants.csv", catalog.rolloutConstants, id);
  const own = `created-at-once-${provider}`;
  const atOnce = "Provisioning concurrency per management cluster";
  return {
    seconds:
      prismCreateSeconds === "auto"
        ? published(`create-${provider}`)
        : certain(fromScenario("prismCreateSeconds", "Provisioning time per machine", "s", prismCreateSeconds)),
    atOnce:
      prismConcurrency === "auto"
        ? published(catalog.rolloutConstants.some(({id}) => id === own) ? own : "created-at-once").likely
        : fromScenario("prismConcurrency", atOnce, "machines", prismConcurrency)
  };
}

/** What a program takes in thousandths, or in MiB, of its unit: its own, and so much for each of a count. */
const programUse = (divisor: number) =>
  variadicFormula(
    (own, each, count) => `${each === undefined ? own : `(${own} + ${each} × ${count})`} / ${divisor}`,
    ["base usage", "usage per unit", "units"]
  );
const [programMemory, programCores] = [programUse(1024), programUse(1000)];

/** The same of a program that cannot use more than so many millicores, however much there is to do. */
const programCoresUpTo = formula("min({base usage} + {usage per unit} × {units}, {maximum}) / 1000");

/** Ironic makes hosts, the Bare Metal Operator asks it to, and both know no clusters; Kamaji has each control plane. */
function operatorsOf(load: ClusterLoad, context: SizingContext) {
  const {constant, scenario} = context;
  const operator = (
    id: OperatorId,
    name: string,
    memory: Estimate<Value>[],
    cores: Estimate<Value>[],
    rule = programCores
  ) => ({
    id,
    memoryGiB: figure(`${name} memory`, "GiB", programMemory, ...memory),
    cores: figure(`${name} CPU`, "cores", rule, ...cores)
  });
  const hosts = certain(load.machines);
  const ofMetal3 = () => [
    operator(
      "ironic",
      "Ironic",
      [constant("ironic-memory")],
      [constant("ironic-cpu"), constant("ironic-cpu-per-host"), hosts, constant("ironic-cpu-most")],
      programCoresUpTo
    ),
    operator(
      "bmo",
      "Bare Metal Operator",
      [constant("bmo-memory"), constant("bmo-memory-per-host"), hosts],
      [constant("bmo-cpu"), constant("bmo-cpu-per-host"), hosts]
    ),
    operator("ipam", "IPAM controller", [constant("ipam-memory")], [constant("ipam-cpu")])
  ];
  const hosted = scenario.hostedControlPlanes === "kamaji" ? hostedClusters(load, context) : null;
  const ofKamaji = (clusters: Estimate<Value>) =>
    operator(
      "kamaji",
      "Kamaji",
      [constant("kamaji-memory"), constant("kamaji-memory-per-cluster"), clusters],
      [constant("kamaji-cpu"), constant("kamaji-cpu-per-cluster"), clusters]
    );
  return [
    ...(factsOf(scenario.provider).hostOperator ? ofMetal3() : []),
    ...(hosted === null ? [] : [ofKamaji(certain(hosted))])
  ];
}
