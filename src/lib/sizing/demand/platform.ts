import type {TenantRow} from "../../catalog/demand-schemas.js";
import type {ComponentRow, PlatformRow, WatcherRow} from "../../catalog/platform-schemas.js";
import {componentIds, factsOf, type PlatformId, platformIds, tenantIds} from "../../catalog/vocabulary.js";
import {product, productOf, sum, sumValues, thousandthsOfProducts} from "../../engine/common-formulas.js";
import type {Estimate, Level} from "../../engine/estimates.js";
import {formula, variadicFormula} from "../../engine/formula.js";
import {memoize} from "../../engine/memoize.js";
import {currentEvaluator, figure, fromScenario, fromTable, type Operand, type Value} from "../../engine/value.js";
import {rowById} from "../../model/catalog-lookup.js";
import type {Scenario} from "../../scenario/fields.js";
import {type ClusterLoad, countIn, type SizingContext} from "../base/context.js";
import {amountBy, amountUnits, amountWords, mapResources, type Resources} from "../base/resources.js";
import {hostedClusters, hostedObjects, hostedPods} from "./hosted-control-planes.js";

export const PLATFORMS = "platform/platforms.csv";
const COMPONENTS = "platform/components.csv";

export const defaultWorkerSize = ({rule}: SizingContext): Resources => ({
  vcpu: rule("worker-vcpu"),
  memoryGiB: rule("worker-memory")
});

/** A component of the platform, and how many there are of it; undefined for one. */
export interface Component {
  readonly row: ComponentRow;
  readonly count: Value | undefined;
  readonly watchers: readonly WatcherRow[];
}

export type Platform = ReturnType<typeof withComponents>;

/** What the scenario's choice leads to: the provider's own platform, in the edition that is set, or else a GitOps hub. */
export function platformIdOf({platform, provider, edition}: Scenario): PlatformId {
  if (platform !== "auto") return platform;
  const own = factsOf(provider).platform ?? "argo-cd";
  return platformIds.find((id) => id === `${own}-${edition}`) ?? (own as PlatformId);
}

export const resolvePlatform = memoize(withComponents, ({scenario, catalog}) => [
  currentEvaluator(),
  catalog,
  platformIdOf(scenario),
  scenario.components,
  scenario.tenants
]);

/** Where the maker says how large its platform is, what it brings is in that figure. */
function componentsOf({components, tenants}: Scenario, {sizedBy, components: own}: PlatformRow) {
  const isSummed = sizedBy === "requests";
  return componentIds.filter((id) => {
    const isOwn = own?.includes(id) ?? false;
    const chosen = components[id];
    if (chosen !== undefined) return chosen > 0;
    return isOwn ? isSummed || id === "kubelet" : (tenants[id] ?? 0) > 0;
  });
}

function withComponents({scenario, catalog}: SizingContext) {
  const row = rowById(catalog.platforms, platformIdOf(scenario), PLATFORMS);
  const all = componentsOf(scenario, row).map((one) => ({
    row: rowById(catalog.components, one, COMPONENTS),
    count: countOf(one, scenario.components[one]),
    watchers: catalog.watchers.filter(({components}) => components.includes(one))
  }));
  const onHub = all.filter(({row}) => row.per === "hub");
  const components = onHub.filter(({row}) => row.standsFor === null);
  const onNodes = all.filter(({row}) => row.per === "node");
  const total = (what: string, list: readonly Component[]) => amountBy<Value>(what, sum, ...list.map(ownRequest));
  const steady = components.filter((one) => !grows(one));
  const volumes = components.map(({row, count}) => times(count, fromTable(COMPONENTS, row, "storageGB"), row, "GB"));
  return {
    row,
    /** What runs once on each management cluster, without the Prometheus. */
    components,
    /** The Prometheus that the platform brings, which the demand sizes as well. */
    prometheus: onHub.find(({row}) => row.standsFor === "prometheus"),
    onNodes,
    /** What the components ask for that no fleet makes larger, and what those on each node do. */
    fixed: total(`${row.label} fixed requests`, steady),
    eachNode: total("Per-node overhead", onNodes),
    storageGB: figure("Platform volumes", "GB", sum, ...volumes)
  };
}

function countOf(id: string, count: number | undefined): Value | undefined {
  return count === undefined || count === 1 ? undefined : fromScenario("components", `Instances of ${id}`, "", count);
}

function grows({row, watchers}: Component): boolean {
  const {coresPerCluster, coresPerObject, memoryGiBPerCluster, memoryGiBPerObject} = row;
  return coresPerCluster + coresPerObject + memoryGiBPerCluster + memoryGiBPerObject + watchers.length > 0;
}

const columns = {
  vcpu: ["cores", "coresPerCluster", "coresPerObject"],
  memoryGiB: ["memoryGiB", "memoryGiBPerCluster", "memoryGiBPerObject"]
} as const;

function times(count: Value | undefined, each: Value, {label}: ComponentRow, unit: string): Value {
  return count === undefined ? each : figure(label, unit, product, count, each);
}

export function ownRequest({row, count}: Component): Resources {
  return mapResources((key) => times(count, fromTable(COMPONENTS, row, columns[key][0]), row, amountUnits[key]));
}

type HubLoad = ClusterLoad & {readonly objects: Estimate<Value>};

const grownBy = formula("{base request} + {request per cluster} × {clusters}[ + {request per object} × {objects}]");

export function requestOf(one: Component, load: HubLoad, context: SizingContext): Resources {
  const {row, count} = one;
  if (one.watchers.length) return withCaches(one, load, context, "likely");
  if (!grows(one)) return ownRequest(one);
  const objects = row.coresPerObject + row.memoryGiBPerObject > 0 ? objectsOn(row, load.clusters, context) : undefined;
  return mapResources((key) => {
    const [own, perCluster, perObject] = columns[key];
    const cell = (column: typeof own | typeof perCluster | typeof perObject) => fromTable(COMPONENTS, row, column);
    const replicas =
      row.replicasFrom === null || objects === undefined
        ? cell(own)
        : figure(`${row.label}: base ${amountWords[key]} for all replicas`, amountUnits[key])`
          {request for 3 replicas}${cell(own)} × (1 + 2 × min(1, {objects}${objects}
          / {object threshold for 3 replicas}${fromTable(COMPONENTS, row, "replicasFrom")})) / 3`;
    const forObject = key === "memoryGiB" ? memoryOfObject(row.id, cell(perObject), context) : cell(perObject);
    const terms = [replicas, cell(perCluster), load.clusters, ...(objects === undefined ? [] : [forObject, objects])];
    const each = figure(`${row.label}: ${amountWords[key]}`, amountUnits[key], grownBy, ...terms);
    return times(count, each, row, amountUnits[key]);
  });
}

const isGitops = (id: string) => id === "argo-cd" || id === "flux";

/** As much more as an application has more objects than where it was measured, or as one's own objects are larger. */
function memoryOfObject(id: string, measured: Value, context: SizingContext): Value {
  if (id !== "own" && !isGitops(id)) return measured;
  const own = rowById(context.catalog.tenants, "own", TENANTS);
  const [here, there] = isGitops(id)
    ? [context.input("objectsPerApplication"), context.rule("application-objects")]
    : [givenOf(own, "meanKB", "kB", context), fromTable(TENANTS, own, "meanKB")];
  return figure(
    "Memory per object",
    "GiB"
  )`{benchmarked memory}${measured} × {object size}${here} / {benchmarked object size}${there}`;
}

/** Hosted control planes have about as many Secrets as pods. */
export function watchedBy({watches}: WatcherRow, load: HubLoad, context: SizingContext): Value {
  if (watches === "objects") return load.objects.likely;
  const own = countIn({label: "Secrets", unit: "objects"}, context.counts.secrets, load);
  const hosted = hostedClusters(load, context);
  return hosted === null ? own : figure("All Secrets", "objects", sum, own, hostedPods(hosted, context));
}

const memoryWithCaches = variadicFormula((own, ...kB) => `${own} + (${thousandthsOfProducts.write(...kB)}) MB in GiB`);

function withCaches(one: Component, load: HubLoad, context: SizingContext, level: Level): Resources {
  const {row, count, watchers} = one;
  const kB = watchers.flatMap((pod) => [fromTable("platform/watchers.csv", pod, level), watchedBy(pod, load, context)]);
  const own = fromTable(COMPONENTS, row, "memoryGiB");
  const each = figure(`${row.label}: memory`, "GiB", memoryWithCaches, own, ...kB);
  return {vcpu: ownRequest(one).vcpu, memoryGiB: times(count, each, row, "GiB")};
}

export function requestRange(one: Component, load: HubLoad, context: SizingContext): Resources<Operand> {
  const likely = requestOf(one, load, context);
  const {label, timesLow, timesHigh} = one.row;
  if (timesLow === 1 && timesHigh === 1 && !one.watchers.length) return likely;
  const at = (level: Level, end: "timesLow" | "timesHigh") =>
    one.watchers.length
      ? withCaches(one, load, context, level)
      : amountBy<Value>(label, product, fromTable(COMPONENTS, one.row, end), likely);
  const [low, high] = [at("low", "timesLow"), at("high", "timesHigh")];
  return mapResources((key) => ({low: low[key], likely: likely[key], high: high[key]}));
}

/**
 * Objects that a component keeps on the hub for each workload cluster: as many as the scenario says of it as a tenant, or
 * else the applications of a platform that brings Argo CD or Flux; null where there are none.
 */
export function objectsPerCluster(id: string, context: SizingContext): Value | null {
  const {scenario, input} = context;
  const own = scenario.tenants[id];
  if (own !== undefined) return own > 0 ? fromScenario("tenants", `Objects per cluster (${id})`, "objects", own) : null;
  const isThere = isGitops(id) && resolvePlatform(context).components.some(({row}) => row.id === id);
  return isThere && scenario.applicationsPerCluster > 0 ? input("applicationsPerCluster") : null;
}

export function objectsOn({id, label}: ComponentRow, clusters: Value, context: SizingContext): Value {
  const each = objectsPerCluster(id, context) ?? nothing(`${label} objects`, "objects");
  return figure(`${label} objects`, "objects", productOf, each, clusters);
}

/** What the components of the platform ask for on a management cluster, without the Prometheus. */
export function platformRequests(platform: Platform, load: HubLoad, context: SizingContext): Resources {
  const growing = platform.components.filter(grows).map((one) => requestOf(one, load, context));
  if (!growing.length) return platform.fixed;
  return amountBy<Value>(`${platform.row.label} requests`, sum, platform.fixed, ...growing);
}

/** The same for nodes that carry others as well, and not less than what the maker's workers carry with one lost. */
export function roomForPlatform(load: HubLoad, context: SizingContext): Resources | undefined {
  const platform = resolvePlatform(context);
  const {row} = platform;
  if (!platform.components.length) return undefined;
  const [requests, usual] = [platformRequests(platform, load, context), defaultWorkerSize(context)];
  return mapResources((key) => {
    const size = (what: string) => figure(`${row.label}: ${amountWords[key]}${what}`, amountUnits[key]);
    const asked = size(" including headroom")`
      {requests}${requests[key]} / (1 − {headroom}${context.input("headroomPercent")}%)`;
    if (row.workers === null) return asked;
    const workers = fromTable(PLATFORMS, row, "workers");
    const least = size(" at the vendor minimum")`({nodes}${workers} − 1) × {node size}${usual[key]}`;
    return size("")`max(${asked}, ${least})`;
  });
}

const TENANTS = "demand/tenants.csv";

export type TenantDemand = NonNullable<ReturnType<typeof tenantDemandOf>>;

/** What other tenants of the hub and hosted control planes store; null where there are neither. */
export function tenantDemandOf(load: ClusterLoad, context: SizingContext) {
  const found = tenantsOf(load, context);
  const hosted = hostedClusters(load, context);
  if (!found.length && hosted === null) return null;
  const total = (label: string, unit: string, of: (tenant: Tenant) => Value) =>
    found.length ? sumValues(label, unit, found.map(of)) : nothing(label, unit);
  const native = hosted === null ? null : hostedObjects(hosted, context);
  return {
    customResources: total("Objects from other operators", "objects", ({objects}) => objects),
    customMB: total("Size of other operators' objects", "MB", ({megabytes}) => megabytes),
    nativeObjects: native?.objects ?? nothing("Hosted control plane objects", "objects"),
    nativeMB: native?.megabytes ?? nothing("Size of hosted control plane objects", "MB"),
    crds: total("CRDs from other operators", "definitions", ({crds}) => crds),
    watchers: total("Watches from other operators", "watches", ({watchers}) => watchers),
    writesPerSecond: total("Writes from other operators", "writes/s", ({writesPerSecond}) => writesPerSecond),
    writtenMBPerSecond: total(
      "Write throughput of other operators",
      "MB/s",
      ({writtenMBPerSecond}) => writtenMBPerSecond
    )
  };
}

const nothing = (label: string, unit: string) => fromScenario("tenants", label, unit, 0);

export function tenantsOf({clusters}: Pick<ClusterLoad, "clusters">, context: SizingContext): Tenant[] {
  return tenantIds.flatMap((id) => {
    const each = objectsPerCluster(id, context);
    return each === null ? [] : [tenantOf(id, each, clusters, context)];
  });
}

type Tenant = ReturnType<typeof tenantOf>;

/** Writes a second, or their size, of so many in an hour for each object, and for each cluster. */
const hourlyWrites = variadicFormula(
  (object, objects, cluster, clusters) =>
    `${cluster === undefined ? `${object} × ${objects}` : `(${object} × ${objects} + ${cluster} × ${clusters})`} / 3600`,
  ["hourly writes per object", "objects", "hourly writes per cluster", "clusters"]
);

/** A tenant with the objects the scenario gives it, and the rest by its row, or as set for one's own operators. */
function tenantOf(id: (typeof tenantIds)[number], each: Value, clusters: Value, context: SizingContext) {
  const row: TenantRow = rowById(context.catalog.tenants, id, TENANTS);
  const {label} = row;
  const objects = figure(`${label} objects`, "objects", productOf, each, clusters);
  const megabytes = figure(`Size of ${label} objects`, "MB")`
    (${objects} × ${givenOf(row, "meanKB", "kB", context)}) / 1000`;
  const watches = givenOf(row, "watchers", "watches", context);
  const writes = fromTable(TENANTS, row, "writesPerObjectHour");
  const forEach = fromTable(TENANTS, row, "writesPerClusterHour");
  return {
    id,
    label,
    objects,
    megabytes,
    crds: givenOf(row, "crds", "definitions", context),
    watchers: figure(`${label} watches`, "watches", productOf, watches, clusters),
    writesPerSecond: figure(`${label} writes`, "writes/s", hourlyWrites, writes, objects, forEach, clusters),
    // of objects that are written anew, etcd keeps what stood there before until it compacts
    writtenMBPerSecond: figure(`${label} write throughput`, "MB/s", hourlyWrites, writes, megabytes)
  };
}

const tenantColumnLabels = {meanKB: "average object size", crds: "CRDs", watchers: "watches per cluster"} as const;

function givenOf(
  row: TenantRow,
  column: "meanKB" | "crds" | "watchers",
  unit: string,
  {scenario}: SizingContext
): Value {
  const own = row.id === "own" ? scenario.ownTenant[column] : undefined;
  if (own === undefined) return fromTable(TENANTS, row, column);
  return fromScenario("ownTenant", `${row.label}: ${tenantColumnLabels[column]}`, unit, own);
}
