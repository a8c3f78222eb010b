// Defines the row schemas of the tables in data/measurements.

import {z} from "zod";
import {
  createRowSchemaWithCitation,
  createRowSchemaWithCitationAndNote,
  dateCellSchema,
  enumCellSchema,
  integerCellSchema,
  nonNegativeNumberCellSchema,
  nullableCellSchema,
  textCellSchema
} from "../lib/inputs/catalog/read-table.js";

/**
 * A run measures a fleet in one of these states, in order: idle after creation, being created, restarting a manager,
 * stored without controllers, being taken over after copying, idle after copying, and replacing machines.
 */
const runStates = ["rest", "create", "restart", "stored", "takeover", "copied", "replace"] as const;

const runComponents = ["store", "fleet", "etcd", "api-server", "controller-manager", "core", "kcp", "cabpk"] as const;

/**
 * A run measures these quantities.
 * `memory` is resident memory, and `live-heap` is the heap after garbage collection.
 */
const runQuantities = [
  "stored",
  "objects",
  "custom-resources",
  "database",
  "database-in-use",
  "memory",
  "live-heap",
  "peak-memory",
  "cpu",
  "writes",
  "requests",
  "duration"
] as const;

/**
 * A row of capi-runs.csv describes one run: the fleet, its state, the duration, and the versions, flags and machine.
 */
export const capiRunRowSchema = createRowSchemaWithCitationAndNote({
  state: enumCellSchema(runStates),
  clusters: integerCellSchema,
  machines: integerCellSchema,
  controlPlaneMachines: integerCellSchema,
  machineDeployments: integerCellSchema,
  /** The API server serves Cluster API's kinds in this many API versions. */
  servedVersions: integerCellSchema,
  seconds: nonNegativeNumberCellSchema,
  date: dateCellSchema,
  versions: textCellSchema,
  flags: textCellSchema,
  machine: textCellSchema
});

/** A row of capi-figures.csv holds one quantity that was measured for one component in a run. */
export const capiMeasurementRowSchema = z.strictObject({
  id: textCellSchema,
  run: textCellSchema,
  of: enumCellSchema(runComponents),
  quantity: enumCellSchema(runQuantities),
  value: nonNegativeNumberCellSchema,
  unit: enumCellSchema(["MB", "objects", "s", "writes", "requests"])
});

/** A row of capi-objects.csv gives the count and size of one kind's objects in a run, and their managedFields share. */
export const capiObjectsRowSchema = z.strictObject({
  id: textCellSchema,
  run: textCellSchema,
  type: textCellSchema,
  count: integerCellSchema,
  meanBytes: integerCellSchema,
  largestBytes: integerCellSchema,
  managedFieldsShare: nonNegativeNumberCellSchema,
  /** This counts the writes to the existing objects since their creation. It is null if the run did not count them. */
  writes: nullableCellSchema(integerCellSchema)
});

export type CapiRunRow = z.infer<typeof capiRunRowSchema>;

export type CapiMeasurementRow = z.infer<typeof capiMeasurementRowSchema>;

export type CapiObjectsRow = z.infer<typeof capiObjectsRowSchema>;

const createLoadRowSchema = <T extends z.ZodRawShape>(columns: T) =>
  createRowSchemaWithCitation(columns).extend({date: dateCellSchema, version: textCellSchema, machine: textCellSchema});

/**
 * A row of etcd-load.csv describes an etcd that was loaded with custom resources, after which every Machine was updated
 * twice. It gives the database size after the load, the updates, compaction and defragmentation.
 */
export const etcdLoadRowSchema = createLoadRowSchema({
  resources: integerCellSchema,
  clusters: integerCellSchema,
  valueMB: nonNegativeNumberCellSchema,
  keyMB: nonNegativeNumberCellSchema,
  loadedMB: nonNegativeNumberCellSchema,
  loadedInUseMB: nonNegativeNumberCellSchema,
  wavesMB: nonNegativeNumberCellSchema,
  compactedMB: nonNegativeNumberCellSchema,
  compactedInUseMB: nonNegativeNumberCellSchema,
  defragmentedMB: nonNegativeNumberCellSchema,
  rssMiB: integerCellSchema,
  anonymousMiB: integerCellSchema,
  peakMiB: integerCellSchema,
  puts: integerCellSchema,
  putsPerSecond: integerCellSchema,
  putP50Ms: nonNegativeNumberCellSchema,
  putP99Ms: nonNegativeNumberCellSchema,
  walFsyncP99Ms: nullableCellSchema(nonNegativeNumberCellSchema),
  backendCommitP99Ms: nullableCellSchema(nonNegativeNumberCellSchema)
});

/**
 * A row of prometheus-load.csv describes a Prometheus that scraped synthetic series. The `block...` columns measure its
 * in-memory samples once written to disk. `idleMiB` is its memory before the first scrape, and `createEvenSplitFormula`
 * is the fraction of scrapes that came exactly one interval after the previous scrape.
 */
export const prometheusLoadRowSchema = createLoadRowSchema({
  series: integerCellSchema,
  clusters: integerCellSchema,
  intervalSeconds: integerCellSchema,
  scrapes: integerCellSchema,
  evenShare: nonNegativeNumberCellSchema,
  pageMB: nonNegativeNumberCellSchema,
  samples: integerCellSchema,
  idleMiB: integerCellSchema,
  rssMiB: integerCellSchema,
  peakMiB: integerCellSchema,
  heapInUseMiB: integerCellSchema,
  nextGcMiB: integerCellSchema,
  scrapeP50Seconds: nonNegativeNumberCellSchema,
  scrapeMaxSeconds: nonNegativeNumberCellSchema,
  cpuSeconds: integerCellSchema,
  walMB: nonNegativeNumberCellSchema,
  blockSamples: integerCellSchema,
  blockChunks: integerCellSchema,
  blockChunksMB: nonNegativeNumberCellSchema,
  blockIndexMB: nonNegativeNumberCellSchema
});

/** A row of thanos-load.csv is one figure from one run of an experiment in thanos-experiments.ts. */
export const thanosLoadRowSchema = createLoadRowSchema({
  experiment: textCellSchema,
  use: enumCellSchema(["fit", "held-out"]),
  series: integerCellSchema,
  blocks: integerCellSchema,
  hours: nonNegativeNumberCellSchema,
  intervalSeconds: integerCellSchema,
  churnPerDay: nonNegativeNumberCellSchema,
  streams: integerCellSchema,
  figure: textCellSchema,
  value: nonNegativeNumberCellSchema
});

/** A row of workload-series.csv describes a synthetic cluster, with the filtered series of each exporter and in total. */
export const workloadSeriesRowSchema = createLoadRowSchema({
  nodes: integerCellSchema,
  controlPlaneNodes: integerCellSchema,
  vcpuPerNode: integerCellSchema,
  podsPerNode: integerCellSchema,
  containersPerPod: integerCellSchema,
  resources: enumCellSchema(["requests", "limits"]),
  metricsFilter: enumCellSchema(["filtered", "trimmed", "alerts"]),
  stateMetrics: integerCellSchema,
  cadvisor: integerCellSchema,
  nodeExporter: integerCellSchema,
  apiServer: integerCellSchema,
  series: integerCellSchema
});

const createRunRowSchema = <T extends z.ZodRawShape>(columns: T) =>
  createLoadRowSchema({use: enumCellSchema(["fit", "held-out"]), ...columns});

/** All counts but `clusters` are per workload cluster, and `objects` is per application. */
const gitopsColumns = {
  clusters: integerCellSchema,
  pods: integerCellSchema,
  crds: integerCellSchema,
  applications: integerCellSchema,
  objects: integerCellSchema,
  restMiB: nonNegativeNumberCellSchema,
  restartMiB: nonNegativeNumberCellSchema,
  restMillicores: nonNegativeNumberCellSchema,
  restartCpuSeconds: nonNegativeNumberCellSchema,
  syncSeconds: nonNegativeNumberCellSchema
};

/**
 * A row of argo-cd-load.csv is one run. The sync changes one application per cluster, and the resync compares them all.
 * Memory is the controller's, unless a column names another program.
 */
export const argoCdLoadRowSchema = createRunRowSchema({
  ...gitopsColumns,
  applicationKB: nonNegativeNumberCellSchema,
  historyEntryKB: nonNegativeNumberCellSchema,
  liveHeapMiB: nonNegativeNumberCellSchema,
  syncMiB: nonNegativeNumberCellSchema,
  repoServerMiB: nonNegativeNumberCellSchema,
  redisMiB: nonNegativeNumberCellSchema,
  resyncCpuSeconds: nonNegativeNumberCellSchema,
  syncCpuSeconds: nonNegativeNumberCellSchema,
  renderCpuSeconds: nonNegativeNumberCellSchema
});

/** A row of flux-load.csv is one run. A controller's own columns describe a sync that changes every application. */
export const fluxLoadRowSchema = createRunRowSchema({
  ...gitopsColumns,
  workers: integerCellSchema,
  kustomizationKB: nonNegativeNumberCellSchema,
  helmReleaseKB: nonNegativeNumberCellSchema,
  helmChartKB: nonNegativeNumberCellSchema,
  sourceMiB: nonNegativeNumberCellSchema,
  kustomizeMiB: nonNegativeNumberCellSchema,
  helmMiB: nonNegativeNumberCellSchema,
  sourceCpuSeconds: nonNegativeNumberCellSchema,
  kustomizeCpuSeconds: nonNegativeNumberCellSchema,
  helmCpuSeconds: nonNegativeNumberCellSchema
});

/** A row of autoscaler-load.csv describes one autoscaler, whose namespace has `clusters` clusters of the same size. */
export const autoscalerLoadRowSchema = createRunRowSchema({
  clusters: integerCellSchema,
  nodes: integerCellSchema,
  podsPerNode: integerCellSchema,
  machineBytes: integerCellSchema,
  restMiB: nonNegativeNumberCellSchema,
  peakMiB: nonNegativeNumberCellSchema,
  millicores: nonNegativeNumberCellSchema,
  readsPerSecond: nonNegativeNumberCellSchema,
  apiServerMsPerRead: nonNegativeNumberCellSchema,
  etcdMsPerRead: nonNegativeNumberCellSchema
});

/** A row of remote-write-load.csv is at least a minute of an agent's traffic. The wire adds metadata, HTTP and TLS. */
export const remoteWriteLoadRowSchema = createRunRowSchema({
  nodes: integerCellSchema,
  podsPerNode: integerCellSchema,
  containersPerPod: integerCellSchema,
  metricsFilter: enumCellSchema(["alerts", "trimmed", "filtered", "all"]),
  samples: integerCellSchema,
  bodyBytesPerSample: nonNegativeNumberCellSchema,
  wireBytesPerSample: nonNegativeNumberCellSchema
});

/** A row of a *-wan.csv table is one load at one round trip. `otherCpuPercent` is what other programs used meanwhile. */
const createWanRowSchema = <T extends z.ZodRawShape>(columns: T) =>
  createRunRowSchema({roundTripMs: integerCellSchema, otherCpuPercent: integerCellSchema, ...columns});

/**
 * A row of capi-wan.csv restarts the core controller, and then the control plane controller with 10 workers and with its
 * default of 100. Bytes and reconciles are per cluster. Health checks and errors count from the restarts.
 */
export const capiWanRowSchema = createWanRowSchema({
  clusters: integerCellSchema,
  nodes: integerCellSchema,
  coreRestartSeconds: nonNegativeNumberCellSchema,
  machineReconcileMs: nonNegativeNumberCellSchema,
  coreRestartKB: nonNegativeNumberCellSchema,
  kcpRestartSeconds: nonNegativeNumberCellSchema,
  kcpReconcileMs: nonNegativeNumberCellSchema,
  kcpReconciles: nonNegativeNumberCellSchema,
  kcpRestartKB: nonNegativeNumberCellSchema,
  tenWorkersRestartSeconds: nonNegativeNumberCellSchema,
  tenWorkersReconcileMs: nonNegativeNumberCellSchema,
  tenWorkersReconciles: nonNegativeNumberCellSchema,
  restKBPerHour: nonNegativeNumberCellSchema,
  healthChecks: integerCellSchema,
  failedHealthChecks: integerCellSchema,
  reconcileErrors: integerCellSchema,
  availableClusters: integerCellSchema
});

/** Bytes are per cluster. A sync changes every application, and is the fastest of three. */
const gitopsWanColumns = {
  clusters: integerCellSchema,
  pods: integerCellSchema,
  crds: integerCellSchema,
  applications: integerCellSchema,
  objects: integerCellSchema,
  syncSeconds: nonNegativeNumberCellSchema,
  syncKB: nonNegativeNumberCellSchema,
  restartSeconds: nonNegativeNumberCellSchema,
  restartKB: nonNegativeNumberCellSchema,
  restKBPerHour: nonNegativeNumberCellSchema
};

export const argoCdWanRowSchema = createWanRowSchema({
  ...gitopsWanColumns,
  resyncSeconds: nonNegativeNumberCellSchema,
  resyncKB: nonNegativeNumberCellSchema
});

export const fluxWanRowSchema = createWanRowSchema({...gitopsWanColumns, workers: integerCellSchema});

/** A row of remote-write-wan.csv is 30 seconds of an agent. Its shards and lag are the highest in that time. */
export const remoteWriteWanRowSchema = createWanRowSchema({
  nodes: integerCellSchema,
  podsPerNode: integerCellSchema,
  containersPerPod: integerCellSchema,
  metricsFilter: enumCellSchema(["trimmed"]),
  scrapeSeconds: integerCellSchema,
  maxShards: integerCellSchema,
  samplesPerSecond: nonNegativeNumberCellSchema,
  requestMs: nonNegativeNumberCellSchema,
  shards: integerCellSchema,
  lagSeconds: nonNegativeNumberCellSchema,
  failedSamples: integerCellSchema
});
