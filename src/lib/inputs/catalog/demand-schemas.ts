// Defines the row schemas of the tables that drive the demand model and its scaling limits.

import {z} from "zod";
import {
  createRowSchemaWithCitation,
  dateCellSchema,
  enumCellSchema,
  idListCellSchema,
  integerCellSchema,
  nonNegativeNumberCellSchema,
  nullableCellSchema,
  optionalTextCellSchema,
  providerCellSchema,
  textCellSchema,
  yesNoCellSchema
} from "./read-table.js";
import {
  addOnOperatorIds,
  auxiliaryControllerIds,
  capacityLimitSeverities,
  capiControllerManagerIds,
  hostedFlavours,
  providers,
  scalingUnitIds
} from "./vocabulary.js";

/**
 * A table row for one kind of Kubernetes object in etcd: each cluster, worker or other `per` unit adds `count` objects
 * of `bytes` each. A row with a `provider` applies only to that infrastructure provider.
 */
export const etcdFootprintRowSchema = createRowSchemaWithCitation({
  type: textCellSchema,
  provider: enumCellSchema(providers).nullable().default(null),
  per: enumCellSchema(scalingUnitIds),
  count: integerCellSchema,
  customResource: yesNoCellSchema,
  bytes: integerCellSchema,
  why: optionalTextCellSchema
});

/**
 * A table row for the disk writes of a component such as Prometheus.
 * - `bytes`: the bytes written per metric sample, per write, or per node per second, as `per` specifies
 * - `times`: the ratio of peak to average load
 * - `kBPerWrite`: the size of one disk write
 * - `writeMs`: the highest acceptable p99 write latency
 */
export const componentDiskWriteLoadRowSchema = createRowSchemaWithCitation({
  label: textCellSchema,
  per: enumCellSchema(["sample", "node", "write"]),
  bytes: nonNegativeNumberCellSchema,
  times: nonNegativeNumberCellSchema,
  kBPerWrite: nonNegativeNumberCellSchema,
  iopsAtLeast: nonNegativeNumberCellSchema,
  writeMs: nonNegativeNumberCellSchema,
  why: textCellSchema
});

/**
 * A table row for a resource type, such as Machine, that an infrastructure provider's controller caches in addition to
 * the provider's own types. A row without `provider` applies to every provider.
 */
export const kindCachedByInfraControllerRowSchema = createRowSchemaWithCitation({
  type: textCellSchema,
  provider: enumCellSchema(providers).nullable().default(null),
  why: optionalTextCellSchema
});

/** A table row for a resource type: its kube-state-metrics series per object, and its number of status conditions. */
export const prometheusSeriesPerObjectRowSchema = createRowSchemaWithCitation({
  type: textCellSchema,
  per: enumCellSchema(scalingUnitIds),
  series: integerCellSchema,
  conditions: integerCellSchema,
  /** The series that the generated configuration exports, as defined in flags/state-metrics.csv. */
  exported: integerCellSchema,
  why: optionalTextCellSchema
});

/**
 * A table row for a model parameter with low, likely and high estimates. `measuredFrom` and `measuredTo` give the range
 * that benchmarks covered, such as 100 to 1,000 clusters. `fittedTo` lists the IDs of those measurements.
 */
export const uncertainParameterRowSchema = createRowSchemaWithCitation({
  provider: providerCellSchema,
  label: textCellSchema,
  low: nonNegativeNumberCellSchema,
  likely: nonNegativeNumberCellSchema,
  high: nonNegativeNumberCellSchema,
  unit: optionalTextCellSchema,
  date: dateCellSchema,
  measuredUnit: nullableCellSchema(enumCellSchema(["clusters", "machines", "objects", "series", "database MB"])),
  measuredFrom: nullableCellSchema(nonNegativeNumberCellSchema),
  measuredTo: nullableCellSchema(nonNegativeNumberCellSchema),
  measuredRange: optionalTextCellSchema,
  fittedTo: idListCellSchema,
  reviewBy: dateCellSchema,
  why: optionalTextCellSchema
});

/**
 * A table row for the resources that one hosted control plane uses. If usage depends on the number of worker nodes, the
 * table has one row per size, smallest first.
 */
export const hostedControlPlaneUsageRowSchema = createRowSchemaWithCitation({
  flavour: enumCellSchema(hostedFlavours),
  label: textCellSchema,
  /** The most worker nodes that a control plane of this size supports. It is empty for the largest size. */
  workersTo: nullableCellSchema(integerCellSchema),
  pods: integerCellSchema,
  /** The number of router pods per control plane. On some clouds, each needs its own network interface. */
  routers: integerCellSchema,
  /** The number of load balancers per control plane, or 0 if the control planes share one. */
  balancers: integerCellSchema,
  volumes: integerCellSchema,
  /** The percentage of the control plane's pods that run twice during an upgrade. */
  surgePercent: nonNegativeNumberCellSchema,
  /** The number of control planes that the operator upgrades concurrently. */
  atOnce: integerCellSchema,
  coresLow: nonNegativeNumberCellSchema,
  cores: nonNegativeNumberCellSchema,
  coresHigh: nonNegativeNumberCellSchema,
  memoryGiBLow: nonNegativeNumberCellSchema,
  memoryGiB: nonNegativeNumberCellSchema,
  memoryGiBHigh: nonNegativeNumberCellSchema,
  storageGB: nonNegativeNumberCellSchema,
  objectKB: nonNegativeNumberCellSchema,
  /** The API server replicas, whose memory is estimated. It is empty if the vendor's sizes follow the worker count. */
  apiServers: nullableCellSchema(integerCellSchema),
  why: optionalTextCellSchema
});

/**
 * A table row for an extra controller, such as Ironic or Kamaji, that runs next to the Cluster API controllers.
 * `installedWith` names the provider or hosted control plane product that requires it.
 */
export const auxiliaryControllerRowSchema = createRowSchemaWithCitation({
  id: enumCellSchema(auxiliaryControllerIds),
  installedWith: enumCellSchema([...providers, ...hostedFlavours]),
  /** Whether the controller's CPU and memory grow with the number of clusters, machines or hosts. */
  per: enumCellSchema(["cluster", "machine", "host"]),
  /** The memory limit in the upstream manifest, or null if there is none. */
  memoryLimitMiB: nullableCellSchema(integerCellSchema),
  /**
   * The label that selects the controller's Deployment. It is empty if the generated configuration does not change the
   * controller's memory limit.
   */
  selector: optionalTextCellSchema,
  why: optionalTextCellSchema
});

/**
 * A table row for the API server load that an operator such as Argo CD adds to the management cluster: mean object
 * size, CRD count, watches per workload cluster and write rates. The operator's own CPU and memory are in the platform
 * components table, under the same ID.
 */
export const addonOperatorApiLoadSchema = createRowSchemaWithCitation({
  id: enumCellSchema(addOnOperatorIds),
  label: textCellSchema,
  meanKBLow: nonNegativeNumberCellSchema,
  meanKB: nonNegativeNumberCellSchema,
  meanKBHigh: nonNegativeNumberCellSchema,
  crds: integerCellSchema,
  watchers: nonNegativeNumberCellSchema,
  writesPerObjectHour: nonNegativeNumberCellSchema,
  writesPerClusterHour: nonNegativeNumberCellSchema,
  why: optionalTextCellSchema
});

/**
 * A table row for the largest number of objects of one resource type that a published test ran in a single cluster.
 */
export const maxTestedObjectCountSchema = createRowSchemaWithCitation({
  id: enumCellSchema(["machine", "machine-v1.15", ...addOnOperatorIds]),
  label: textCellSchema,
  /** The resource name as it appears in API server metrics. */
  resource: textCellSchema,
  objects: integerCellSchema,
  by: textCellSchema,
  sentence: textCellSchema,
  date: dateCellSchema,
  reviewBy: dateCellSchema,
  why: textCellSchema
});

/**
 * A table row for a capacity limit, such as the etcd database size. `remedy` is the remedy for exceeding the limit:
 * "clusters" (add management clusters), "flags" (change component flags) or "nothing" (there is no remedy).
 */
export const managementClusterLimitRowSchema = createRowSchemaWithCitation({
  provider: providerCellSchema,
  label: textCellSchema,
  /** The words that follow the count in messages, such as "{of} objects". {of} stands for a resource type. */
  noun: textCellSchema,
  /** A phrase that says who set the limit, such as "recommended by Kubernetes". */
  by: textCellSchema,
  /** The message template for the limit's utilization, with the placeholders {demand}, {capacity} and {of}. */
  sentence: textCellSchema,
  value: nonNegativeNumberCellSchema,
  unit: textCellSchema,
  class: enumCellSchema(capacityLimitSeverities),
  remedy: enumCellSchema(["clusters", "flags", "nothing"]),
  /** The scenario field that affects the limit. A test checks that the field exists. */
  field: textCellSchema,
  date: dateCellSchema,
  reviewBy: dateCellSchema,
  measuredRange: optionalTextCellSchema,
  why: textCellSchema
});

/** A table row for a Cluster API reconciler: its controller manager, object type and concurrency flag. */
export const capiReconcilerConcurrencyFlagSchema = createRowSchemaWithCitation({
  manager: enumCellSchema(capiControllerManagerIds),
  counts: enumCellSchema(["cluster", "machineDeployment", "machine", "machineHealthCheck"]),
  flag: textCellSchema
});

/**
 * A YAML entry with the formula for one property of a workload cluster, such as its pod count.
 * data/workload/figures.yaml documents the syntax.
 */
export const workloadClusterSizingFormulaSchema = z.strictObject({
  id: textCellSchema,
  field: textCellSchema.optional(),
  label: textCellSchema.default(""),
  unit: optionalTextCellSchema.default(""),
  formula: textCellSchema
});

/**
 * A YAML entry for a capacity limit of a workload cluster. `demand` refers to the amount in use, such as the pod count,
 * and `capacity` to its maximum. data/workload/figures.yaml documents the reference syntax.
 */
export const workloadClusterLimitSchema = z.strictObject({
  id: textCellSchema,
  label: textCellSchema,
  unit: textCellSchema,
  class: enumCellSchema(capacityLimitSeverities),
  source: textCellSchema,
  demand: textCellSchema,
  capacity: textCellSchema
});

export type EtcdFootprintRow = z.infer<typeof etcdFootprintRowSchema>;
export type AuxiliaryControllerRow = z.infer<typeof auxiliaryControllerRowSchema>;
export type HostedControlPlaneUsageRow = z.infer<typeof hostedControlPlaneUsageRowSchema>;
export type AddonOperatorApiLoadRow = z.infer<typeof addonOperatorApiLoadSchema>;
export type PrometheusSeriesPerObjectRow = z.infer<typeof prometheusSeriesPerObjectRowSchema>;
export type UncertainParameterRow = z.infer<typeof uncertainParameterRowSchema>;
export type ManagementClusterLimitRow = z.infer<typeof managementClusterLimitRowSchema>;
export type CapiReconcilerConcurrencyFlagRow = z.infer<typeof capiReconcilerConcurrencyFlagSchema>;
