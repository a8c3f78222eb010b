import type {Constant} from "../../catalog/demand-schemas.js";
import type {Catalog} from "../../catalog/tables.js";
import {
  demandFigures,
  type FleetFigure,
  fleetFigureKeys,
  measurableFigures,
  operatorIds
} from "../../catalog/vocabulary.js";
import {largest, sum, sumValues, thousandthsOfProducts} from "../../engine/common-formulas.js";
import {certain, type Estimate} from "../../engine/estimates.js";
import {formula, inGroups, variadicFormula} from "../../engine/formula.js";
import {memoize} from "../../engine/memoize.js";
import {
  defineLazyProperties,
  type Evaluated,
  estimateOf,
  evaluateAsNumbers,
  figure,
  fromScenario,
  fromTable,
  lazy,
  numberOf,
  type Operand,
  type Value,
  withLocation
} from "../../engine/value.js";
import {rowById} from "../../model/catalog-lookup.js";
import type {Scenario} from "../../scenario/fields.js";
import {
  type ClusterLoad,
  computeClusterLoad,
  constantFor,
  countIn,
  createSizingContext,
  creationLoad,
  type FleetShare,
  figureOf,
  fleetLoad,
  isOfRun2023,
  type SizingContext,
  withMachineObjects,
  workerVcpu
} from "../base/context.js";
import {controllersOf, infrastructureOf, podsOf} from "./controllers.js";
import {type TenantDemand, tenantDemandOf} from "./platform.js";

type MeasurableFigure = (typeof measurableFigures)[number];
type Stored = ReturnType<typeof storedOf>;
type Pods = ReturnType<typeof podsOf>["sizes"];
type Run = ReturnType<typeof controllersOf>;
type Metrics = ReturnType<typeof metricsOf>;
type Own = ReturnType<typeof infrastructureOf>;
type Kept = ReturnType<typeof objectStorageOf>;

export interface DemandValues extends ClusterLoad, Stored, Pods, Run, Metrics, Own, Kept {
  readonly prismVms: Estimate<Value>;
  readonly shards: Estimate<Value>;
}

export type Demand = Evaluated<DemandValues>;

export type FleetDemand = Readonly<Record<FleetFigure, Estimate<Value>>>;

export function demandOf(part: FleetShare, nodes: Value, context: SizingContext): DemandValues {
  const load = computeClusterLoad(part, context);
  const seen = withMachineObjects(load);
  const {pods: own, sizes} = podsOf(seen, context);
  const {pools, ...counts} = load;
  const machines = {prismVms: certain(load.machines), ...(pools && {pools})};
  const metrics = metricsOf(seen, nodes, context);
  // much quicker than to spread so many fields
  const sized: Omit<DemandValues, keyof Run | keyof Own | keyof Kept | "shards"> = Object.assign(
    counts,
    storedOf(seen, nodes, context),
    sizes,
    metrics,
    machines
  );
  const run = lazy(() => controllersOf(own, seen, context));
  const creation = lazy(() => infrastructureOf(load, context));
  const kept = lazy(() => objectStorageOf(metrics.series, context));
  return defineLazyProperties(asMeasured(sized, context), {
    reconcilesPerSecond: () => run().reconcilesPerSecond,
    controllerQps: () => run().controllerQps,
    restartDrainMinutes: () => run().restartDrainMinutes,
    probesPerSecond: () => run().probesPerSecond,
    workloadConnections: () => run().workloadConnections,
    controllers: () => run().controllers,
    reconcilers: () => run().reconcilers,
    createSeconds: () => creation().createSeconds,
    createdAtOnce: () => creation().createdAtOnce,
    provisioningHours: () => creation().provisioningHours,
    ipAddresses: () => creation().ipAddresses,
    objectStorageTB: () => kept().objectStorageTB,
    compactorDiskGB: () => kept().compactorDiskGB,
    shards: () => shardsOf(seen, context)
  });
}

/** What a running cluster showed of a figure, as a multiple of the model's, holds for every fleet planned from there. */
function asMeasured<Sized extends Pick<DemandValues, MeasurableFigure>>(
  demand: Sized,
  {scenario}: SizingContext
): Sized {
  const measured = measurableFigures.flatMap((key) => {
    const times = scenario.measured[key];
    if (times === undefined) return [];
    const factor = fromScenario("measured", "Calibration factor (measured / modeled)", "times", times);
    return [[key, figureOf(key)`{modeled value}${demand[key]} × {calibration factor}${factor}`]];
  });
  return measured.length ? {...demand, ...Object.fromEntries(measured)} : demand;
}

export function demandAt(demand: DemandValues, part: FleetShare): DemandValues {
  return demand.id === part.id && demand.clusters === part.clusters ? demand : {...demand, ...part};
}

/** Whole shards by clusters, and by machines where a second pair is given. */
const shardsFor = variadicFormula(
  (...terms) => `max(1, ${inGroups(2, terms, (load, capacity) => `ceil(${load} / ${capacity})`).join(", ")})`
);

/** Shards by clusters alone; the high figure also keeps each type within what a namespace may hold. */
function shardsOf({clusters, machines}: ClusterLoad, {rule, limit}: SizingContext): Estimate<Value> {
  const byClusters = [clusters, rule("clusters-per-shard")];
  const strict = figureOf("shards", shardsFor, ...byClusters, machines, limit("objects-per-namespace"));
  return {...figureOf("shards", shardsFor, ...byClusters), high: strict.high};
}

/**
 * The fleet's figures from those of its management clusters; a single one has the fleet's. The compactor works on the
 * blocks of one Prometheus at a time, so it needs room for the largest of them alone.
 */
export function fleetDemand(parts: readonly DemandValues[]): FleetDemand {
  const [only] = parts;
  const total = (key: FleetFigure) => {
    if (only && parts.length === 1) return only[key];
    const {label, unit, fleet: of} = demandFigures[key];
    const inAll = parts.map((part) => withLocation(part.id, part[key]));
    return figure(`${label}, fleet-wide`, unit, of === "largest" ? largest : sum, ...inAll);
  };
  return Object.fromEntries(fleetFigureKeys.map((key) => [key, total(key)])) as FleetDemand;
}

const measuredAs = {objects: "objects", series: "series", "database MB": "etcdDbMB"} as const;

/** The most that a management cluster has of a unit in which constants were measured, and its path in the plan. */
function mostOf(unit: NonNullable<Constant["measuredUnit"]>, parts: readonly DemandValues[]) {
  const isCount = unit === "clusters" || unit === "machines";
  const values = parts.map((part) => ({
    value: numberOf(isCount ? part[unit] : part[measuredAs[unit]].likely),
    path: `demand.managementClusters.${part.id}.${isCount ? unit : `${measuredAs[unit]}.likely`}`
  }));
  return values.reduce((most, next) => (next.value > most.value ? next : most));
}

type Planned = {readonly scenario: Scenario; readonly demand: {readonly managementClusters: readonly DemandValues[]}};

/**
 * Whether a plan lies beyond the measured range of each constant that it rests on: some are of programs that not every
 * fleet has, or of old releases. `here` is null where a constant names no range.
 */
export function measuredRanges({demand: {managementClusters: parts}, scenario}: Planned, catalog: Catalog) {
  const most = memoize(mostOf);
  const absent = operatorIds.filter((name) => !parts.some(({operators}) => operators.some(({id}) => id === name)));
  const isUsed = ({id}: Constant) =>
    constantFor(id, isOfRun2023(scenario.capiVersion), catalog) === id &&
    !absent.some((name) => id.startsWith(`${name}-`));
  return catalog.constants.map((constant) => {
    const here = constant.measuredUnit && most(constant.measuredUnit, parts);
    return {
      constant,
      here,
      beyond: here !== null && here.value > (constant.measuredTo ?? Infinity) && isUsed(constant)
    };
  });
}

/** The database is mapped into memory. */
export const etcdMemory = formula("({base memory} + {memory per database byte} × {database size}) MB in GiB");

function storedOf(load: ClusterLoad, nodes: Value, context: SizingContext) {
  const {constant, rule, input} = context;
  const others = tenantDemandOf(load, context);
  const counted = (key: "objects" | "customResources", ...more: Value[]) => {
    const {label, unit} = demandFigures[key];
    return certain(sumValues(label, unit, [countIn({label, unit}, context.counts[key], load), ...more]));
  };
  const objects = counted("objects", ...(others ? [others.customResources, others.nativeObjects] : []));
  const sizes = sizesOf(load, others, context);
  const writes = creationLoad({label: "Writes to create all machines", unit: "writes"}, "writes", load, context);
  const database = databaseOf(writes, sizes, others, context);
  const etcdQuotaGiB = certain(context.limit("etcd-db"));
  const steadyWritesPerSecond = steadyOf(load, nodes, others, context);
  const memory = [constant("etcd-memory"), constant("etcd-memory-per-byte"), database.etcdDbMB];
  return {
    objects,
    customResources: counted("customResources", ...(others ? [others.customResources] : [])),
    logicalMB: sizes.logicalMB,
    ...database,
    etcdQuotaGiB,
    etcdAlarmMB: figureOf("etcdAlarmMB", percentOfGib, rule("quota-alarm"), etcdQuotaGiB),
    etcdMemoryGiB: figureOf("etcdMemoryGiB", etcdMemory, ...memory),
    steadyWritesPerSecond,
    peakWritesPerSecond: figureOf("peakWritesPerSecond")`
      {steady-state writes/s}${steadyWritesPerSecond} + {writes to replace all machines}${writes}
      / ({upgrade window in hours}${input("upgradeWindowHours")} × 3600)`,
    ...apiServerOf(load, writes, objects, sizes, others, context)
  };
}

type StoredSizes = ReturnType<typeof sizesOf>;

function sizesOf(load: ClusterLoad, others: TenantDemand | null, context: SizingContext) {
  const {constant, counts, input} = context;
  const size = constant("object-size");
  const sized = (label: string, each: typeof counts.customKB) =>
    figure(label, "MB")`
      ${size}
      × ${countIn({label: `${label} (benchmarked)`, unit: "MB"}, each, load, thousandthsOfProducts)}`;
  const clusterApiMB = sized("Custom resource size", counts.customKB);
  const own = sized("Built-in object size", counts.nativeKB);
  const withSets = figure("Built-in object size, including ClusterResourceSets", "MB")`
    {built-in object size}${own} + {ClusterResourceSet kB per cluster}${input("crsPayloadKB")}
    × {clusters}${load.clusters} / 1000`;
  const withMore = (label: string, of: Estimate<Value>, more: Value) => figure(label, "MB")`${of} + ${more}`;
  const customMB = others ? withMore("Total custom resource size", clusterApiMB, others.customMB) : clusterApiMB;
  const nativeMB = others
    ? withMore("Total built-in object size (Secrets, pods and others)", withSets, others.nativeMB)
    : withSets;
  return {clusterApiMB, nativeMB, logicalMB: figureOf("logicalMB")`${customMB} + ${nativeMB}`};
}

export const percentOfGib = formula("{threshold}% × {quota} GiB in MB");

/** A wave of creation adds revisions that etcd has not compacted yet, as do other tenants; the file keeps their room. */
function databaseOf(
  writes: Estimate<Value>,
  {logicalMB}: StoredSizes,
  others: TenantDemand | null,
  context: SizingContext
) {
  const {constant} = context;
  const [base, bolt, seconds] = [constant("base-database"), constant("bolt-factor"), constant("revision-seconds")];
  const kept = figure(
    "Uncompacted revisions after a provisioning burst",
    "writes",
    storedWrites,
    writes,
    constant("burst-writes"),
    seconds
  );
  const ofOthers = others ? [others.writtenMBPerSecond, seconds] : [];
  const old = figure(
    "Size of uncompacted revisions",
    "MB",
    oldRevisions,
    kept,
    constant("written-object"),
    ...ofOthers
  );
  return {
    etcdDbMB: figureOf("etcdDbMB")`{empty database size}${base} + {storage overhead factor}${bolt}
      × ({object data}${logicalMB} + {uncompacted revisions}${old})`,
    etcdCleanMB: figureOf(
      "etcdCleanMB"
    )`{empty database size}${base} + {storage overhead factor}${bolt} × {object data}${logicalMB}`
  };
}

const oldRevisions = formula(
  "{writes} × {kB per write} / 1000[ + {MB/s from other operators} × {retention in seconds}]"
);

function steadyOf(
  load: ClusterLoad,
  nodes: Value,
  others: TenantDemand | null,
  context: SizingContext
): Estimate<Value> {
  const {constant} = context;
  // without upgrades: node leases, leader leases, events and status patches of machines
  const own = figureOf("steadyWritesPerSecond")`
    {lease writes/s per node}${constant("node-lease-writes")} × {nodes}${nodes}
    + {lease writes/s per leader}${constant("leader-lease-writes")} × {leaders}${constant("leaders")}
    + ({hourly events per machine}${constant("events-per-machine-hour")}
    + {hourly patches per machine}${constant("patches-per-machine-hour")}) × {machines}${load.machines} / 3600`;
  return others ? figureOf("steadyWritesPerSecond")`${own} + ${others.writesPerSecond}` : own;
}

const VERSIONS = "capi/versions.csv";

const liveHeap = formula("{base heap} + {CRDs} × {heap per CRD} + {decoded objects}[ + {watch cache history}]");

/**
 * An API server holds everything, each object decoded once for each version it is served in. The history of events that
 * a wave of creation fills stays until later writes push it out. Source: heap profiles of kube-apiserver v1.36.3, and
 * apiserver's watch_cache.go.
 */
function apiServerOf(
  load: ClusterLoad,
  writes: Estimate<Value>,
  objects: Estimate<Value>,
  sizes: StoredSizes,
  others: TenantDemand | null,
  context: SizingContext
) {
  const {constant, input} = context;
  const held = heldOf(sizes, others, context);
  const crds = others
    ? figure("CRDs, including other operators", "definitions")`${constant("crds")} + ${others.crds}`
    : constant("crds");
  const memory = (key: "apiServerMemoryGB" | "apiServerRestartMemoryGB", ...heap: Estimate<Value>[]) => {
    const definitions = [constant("api-base-heap"), crds, constant("heap-per-crd")];
    const live = figure("API server live heap", "MB", liveHeap, ...definitions, ...heap);
    // MB of its program, its live heap with the room the collector leaves, and kB of lists under way
    return figureOf(key)`
      ({base memory}${constant("api-program")} + {RSS-to-heap ratio}${constant("heap-factor")} × {live heap}${live}
      + {LIST memory per machine}${constant("list-memory-per-machine")} × {machines}${load.machines} / 1000) / 1000`;
  };
  const quantity = {label: "API server CPU time to create all machines", unit: "s"};
  return {
    apiServerMemoryGB: memory("apiServerMemoryGB", held, historyOf(writes, context)),
    apiServerRestartMemoryGB: memory("apiServerRestartMemoryGB", held),
    apiServerCores: figureOf("apiServerCores")`
      {idle cores}${constant("api-base-cores")}
      + {cores per 1,000 objects}${constant("api-cores-per-1000-objects")} × {objects}${objects} / 1000
      + {CPU seconds to create all machines}${creationLoad(quantity, "api-seconds", load, context)}
      / ({upgrade window in hours}${input("upgradeWindowHours")} × 3600)`
  };
}

/** Custom resources are held decoded, once for each version they are served in; others nearly as they are stored. */
export const decodedObjects = variadicFormula(
  (versions, each, custom, other, native, tenants) =>
    `${each} × ${tenants === undefined ? `${versions} × ${custom}` : `(${versions} × ${custom} + ${tenants})`} + ${other} × ${native}`,
  [
    "served versions",
    "heap per custom resource byte",
    "custom resource size",
    "heap per built-in object byte",
    "built-in object size",
    "size of other operators' objects"
  ]
);

function heldOf(
  {clusterApiMB, nativeMB}: StoredSizes,
  others: TenantDemand | null,
  context: SizingContext
): Estimate<Value> {
  const {constant} = context;
  const custom = [servedVersions(context), constant("heap-per-custom-byte"), clusterApiMB];
  const native = [constant("heap-per-native-byte"), nativeMB, ...(others ? [others.customMB] : [])];
  const decoded = figure("Decoded objects", "MB", decodedObjects, ...custom, ...native);
  if (!others) return decoded;
  const watches = figure("Watch memory for other operators", "MB")`
    (${others.watchers} × ${constant("memory-per-watcher")}) / 1000`;
  return figure("Decoded objects and watches", "MB")`${decoded} + ${watches}`;
}

/** Of the writes of a wave those that are kept: of a small one a share, of a long one those of some seconds. */
const storedWrites = formula(
  "min([{retained share} × ]{writes}, {writes/s} × {retention in seconds})",
  "writes",
  "writes/s",
  "retention in seconds",
  "retained share"
);

function historyOf(writes: Estimate<Value>, context: SizingContext): Estimate<Value> {
  const {constant} = context;
  const terms = [writes, constant("burst-writes"), constant("history-seconds"), constant("history-share")];
  const kept = figure("Writes in the watch cache history", "writes", storedWrites, ...terms);
  return figure("Decoded watch cache history", "MB")`
    {retained writes}${kept} × {kB per write}${constant("written-object")} × {served versions}${servedVersions(context)}
    × {heap per custom resource byte}${constant("heap-per-custom-byte")} / 1000`;
}

function servedVersions({scenario: {capiVersion}, catalog}: SizingContext): Value {
  const row = catalog.capiVersions.find(({component, version}) => component === "capi" && version === capiVersion);
  if (!row) throw new Error(`${VERSIONS}: ${capiVersion} is missing`);
  return fromTable(VERSIONS, row, "servedVersions");
}

export const samplesTB = formula(
  "{series} / {scrape interval in seconds} × {days} × 86,400 × {bytes per sample} × {downsampling factor} × {replicas} / 10^12"
);

/**
 * A downsampled sample holds several aggregates, and comes every 5 minutes and every hour; it never takes more than the
 * raw ones. Source: Thanos, issue 813.
 */
export const withDownsampled = formula(
  "1 + min(1, {resolutions} − 1) × min(1, {aggregates} × {scrape interval in seconds} / 300) + max(0, {resolutions} − 2) × min(1, {aggregates} × {scrape interval in seconds} / 3600)",
  "aggregates",
  "scrape interval in seconds",
  "resolutions"
);

/** Source: Prometheus documentation, storage. */
export const samplesGB = formula(
  "{series} / {scrape interval in seconds} × {days} × 86,400 × {bytes per sample} / 10^9"
);

/** Prometheus also keeps series that ended in the last hours: several for each active one where pods come and go. */
export const memoryForSeries = formula(
  "{base memory in MB} / 1000 + {kB per series} × {series}[ × {churn factor}] / 10^6"
);

function metricsOf(load: ClusterLoad, nodes: Value, context: SizingContext) {
  const {constant, input} = context;
  const capiSeries = certain(countIn(demandFigures.capiSeries, context.counts.series, load));
  const series = seriesOf(load, nodes, capiSeries, context);
  const stateMetrics = [constant("state-metrics-memory"), constant("state-metrics-memory-per-series"), capiSeries];
  const prometheus = [constant("prometheus-memory"), constant("prometheus-memory-per-series"), series];
  const kept = [series, input("scrapeSeconds"), input("prometheusRetentionDays"), constant("bytes-per-sample")];
  return {
    capiSeries,
    series,
    stateMetricsMemoryGB: figureOf("stateMetricsMemoryGB", memoryForSeries, ...stateMetrics),
    prometheusMemoryGB: figureOf("prometheusMemoryGB", memoryForSeries, ...prometheus, input("seriesChurn")),
    prometheusCores: figureOf("prometheusCores")`
      {cores per million series}${constant("prometheus-cores-per-million-series")} × {series}${series} / 1,000,000`,
    prometheusDiskGB: figureOf("prometheusDiskGB", samplesGB, ...kept)
  };
}

function objectStorageOf(series: Estimate<Value>, {constant, rule, input}: SizingContext) {
  const scrape = input("scrapeSeconds");
  const bytes = constant("bytes-per-sample");
  const aggregates = [constant("downsampled-aggregates"), scrape, input("resolutions")];
  const resolutions = figure(
    "Downsampling factor (all resolutions / raw samples)",
    "times",
    withDownsampled,
    ...aggregates
  );
  const days = figure("Days of samples in object storage", "days")`
    {retention}${input("objectRetentionDays")} + {deletion delay}${constant("object-days-beyond")}`;
  const stored = [series, scrape, days, bytes, resolutions, rule("prometheus-replicas")];
  return {
    objectStorageTB: figureOf("objectStorageTB", samplesTB, ...stored),
    // two blocks of its largest span, and a floor
    compactorDiskGB: figureOf("compactorDiskGB")`
      max({minimum}${rule("compactor-disk-floor")}, 2 × {series}${series} / {scrape interval in seconds}${scrape}
      × {days}${rule("compactor-days")} × 86,400 × {bytes per sample}${bytes} / 10^9)`
  };
}

export function scrapedSeries(capiSeries: Estimate<Value>, nodes: Value, {constant}: SizingContext): Operand[] {
  const ofNodes = figure("Series from management nodes", "series")`
    ${constant("series-per-management-node")} × ${nodes}`;
  return [capiSeries, constant("own-series"), ofNodes];
}

function seriesOf(
  load: ClusterLoad,
  nodes: Value,
  capiSeries: Estimate<Value>,
  context: SizingContext
): Estimate<Value> {
  const terms = scrapedSeries(capiSeries, nodes, context);
  if (context.scenario.centraliseMetrics) terms.push(sentSeries(load, context));
  return figureOf("series", sum, ...terms);
}

/** What workload clusters send to whoever collects their metrics. */
export function sentSeries(load: ClusterLoad, context: SizingContext): Operand {
  if (context.scenario.seriesPerCluster === "auto") return seriesOfClusters(load, context);
  return figure("Series from workload clusters", "series")`${context.input("seriesPerCluster")} × ${load.clusters}`;
}

const ACM = "upstream/acm-observability.csv";

/**
 * What Red Hat's filter lets through of clusters with so many machines, pods and cores. A cluster of one node and one of
 * six are published; those between them lie on the line. Its control plane counts as one machine without pods, so that
 * the same machines never send less when they are spread over more clusters.
 */
function seriesOfClusters(load: ClusterLoad, context: SizingContext): Operand {
  const {scenario, catalog, constant} = context;
  const {clusters, workers, controlPlaneMachines} = load;
  const row = (id: string) => fromTable(ACM, rowById(catalog.acmObservability, id, ACM), "value");
  const machines = figure("Machines in workload clusters", "machines")`${workers} + ${controlPlaneMachines}`;
  const nodes = figure("Nodes in Red Hat's reference cluster", "nodes")`
    ${row("base-control-plane-nodes")} + ${row("base-workers")}`;
  const small = figure("Series from machines up to the reference cluster size", "series")`
    {single-node cluster series}${row("series-single-node")} × {clusters}${clusters}
    + ({reference cluster series}${row("series-base")} − {single-node cluster series}) / ({reference nodes}${nodes} − 1)
    × min({machines}${machines} − {clusters}, ({reference nodes} − 1) × {clusters})`;
  const larger = figure("Series from additional machines", "series")`
    max(0, {machines}${machines} − {reference nodes}${nodes} × {clusters}${clusters})
    × ({series per worker}${row("series-per-worker")}
    + {vCPU per worker}${workerVcpu(context)} × {series per vCPU}${row("series-per-vcpu")})`;
  const pods = figure("Series from pods", "series")`
    ({machines}${machines} − {clusters}${clusters})
    × {pods per machine}${constant("pods-per-node")} × {series per pod}${row("series-per-pod")}`;
  const filtered = figure("Series from workload clusters", "series", sum, small, larger, pods);
  if (scenario.metricsFilter === "filtered") return filtered;
  return figure("Series from workload clusters (unfiltered)", "series")`
    {filtered series}${filtered} × {unfiltered-to-filtered ratio}${constant("unfiltered-series")}`;
}

/** What each workload cluster of a fleet sends, as set or as its size has it, were its metrics collected. */
export function seriesPerCluster(scenario: Scenario, catalog: Catalog): number {
  const {likely} = evaluateAsNumbers(() => {
    const context = createSizingContext(scenario, catalog);
    return estimateOf(sentSeries(fleetLoad(context), context));
  });
  return Math.round(likely / scenario.clusters);
}
