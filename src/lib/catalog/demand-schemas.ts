// Defines the row schemas of the tables that drive the demand model and its scaling limits.

import {z} from "zod";
import {
  createSourcedRowSchema,
  dateCellSchema,
  enumCellSchema,
  idListCellSchema,
  integerCellSchema,
  nullableCellSchema,
  optionalTextCellSchema,
  providerCellSchema,
  quantityCellSchema,
  textCellSchema,
  yesNoCellSchema
} from "./read-table.js";
import {
  controllerManagerIds,
  hostedFlavours,
  limitClasses,
  objectCountUnits,
  providers,
  tenantIds
} from "./vocabulary.js";

/** Validates a Kubernetes object type with its count and size in etcd. A row with a provider applies only to it. */
export const objectKindSchema = createSourcedRowSchema({
  type: textCellSchema,
  provider: enumCellSchema(providers).nullable().default(null),
  per: enumCellSchema(objectCountUnits),
  count: integerCellSchema,
  customResource: yesNoCellSchema,
  bytes: integerCellSchema,
  why: optionalTextCellSchema
});

/**
 * Validates the disk write load of a tier. `bytes` is the volume per sample, per write, or per second for each node
 * that sends logs. Peak load is `times` the mean, in writes of `kBPerWrite` with a p99 latency of at most `writeMs`.
 */
export const diskWriteLoadSchema = createSourcedRowSchema({
  label: textCellSchema,
  per: enumCellSchema(["sample", "node", "write"]),
  bytes: quantityCellSchema,
  times: quantityCellSchema,
  kBPerWrite: quantityCellSchema,
  iopsAtLeast: quantityCellSchema,
  writeMs: quantityCellSchema,
  why: textCellSchema
});

/** Validates a type that a provider's controller caches besides its own. A row without a provider applies to all. */
export const cachedKindSchema = createSourcedRowSchema({
  type: textCellSchema,
  provider: enumCellSchema(providers).nullable().default(null),
  why: optionalTextCellSchema
});

/** Validates the number of series that kube-state-metrics exposes per object, and the conditions that they cover. */
export const seriesPerObjectSchema = createSourcedRowSchema({
  type: textCellSchema,
  per: enumCellSchema(objectCountUnits),
  series: integerCellSchema,
  conditions: integerCellSchema,
  why: optionalTextCellSchema
});

/**
 * Validates an uncertain model parameter with low, likely and high values. It was measured from `measuredFrom` to
 * `measuredTo` (in `measuredUnit`), and results outside that range are extrapolated. `fittedTo` lists the IDs of the
 * measurements from which its value or bounds were derived.
 */
export const uncertainParameterSchema = createSourcedRowSchema({
  provider: providerCellSchema,
  label: textCellSchema,
  low: quantityCellSchema,
  likely: quantityCellSchema,
  high: quantityCellSchema,
  unit: optionalTextCellSchema,
  date: dateCellSchema,
  measuredUnit: nullableCellSchema(enumCellSchema(["clusters", "machines", "objects", "series", "database MB"])),
  measuredFrom: nullableCellSchema(quantityCellSchema),
  measuredTo: nullableCellSchema(quantityCellSchema),
  measuredRange: optionalTextCellSchema,
  fittedTo: idListCellSchema,
  reviewBy: dateCellSchema,
  why: optionalTextCellSchema
});

/** Validates the footprint of a hosted control plane. If it varies with worker count, rows go from small to large. */
export const hostedControlPlaneSchema = createSourcedRowSchema({
  flavour: enumCellSchema(hostedFlavours),
  label: textCellSchema,
  /** The maximum worker count for this size. It is empty for the largest size. */
  workersTo: nullableCellSchema(integerCellSchema),
  pods: integerCellSchema,
  /** The number of pods that need their own cloud network interface. */
  routers: integerCellSchema,
  /** The number of load balancers per control plane, or 0 if the control planes share one. */
  balancers: integerCellSchema,
  volumes: integerCellSchema,
  /** The percentage of the control plane's pods that run twice during an upgrade. */
  surgePercent: quantityCellSchema,
  /** The number of control planes that the operator upgrades concurrently. */
  atOnce: integerCellSchema,
  coresLow: quantityCellSchema,
  cores: quantityCellSchema,
  coresHigh: quantityCellSchema,
  memoryGiBLow: quantityCellSchema,
  memoryGiB: quantityCellSchema,
  memoryGiBHigh: quantityCellSchema,
  storageGB: quantityCellSchema,
  objectKB: quantityCellSchema,
  why: optionalTextCellSchema
});

/**
 * Validates the API load of another operator on the management cluster, such as Argo CD: mean object size, CRD count,
 * watches per workload cluster and write rates. Its CPU and memory are in the platform component with the same ID.
 */
export const operatorApiLoadSchema = createSourcedRowSchema({
  id: enumCellSchema(tenantIds),
  label: textCellSchema,
  meanKB: quantityCellSchema,
  crds: integerCellSchema,
  watchers: quantityCellSchema,
  writesPerObjectHour: quantityCellSchema,
  writesPerClusterHour: quantityCellSchema,
  why: optionalTextCellSchema
});

/**
 * Validates the largest published count of one object type in a single cluster. If `whole` is set, a complete
 * management cluster ran at that count or the vendor supports it, so a plan may use all of it. Otherwise only an API
 * server was tested, and a plan keeps a share in reserve.
 */
export const largestTestedCountSchema = createSourcedRowSchema({
  id: enumCellSchema(["machine", ...tenantIds]),
  label: textCellSchema,
  /** The resource name as it appears in API server metrics. */
  resource: textCellSchema,
  objects: integerCellSchema,
  by: textCellSchema,
  sentence: textCellSchema,
  whole: yesNoCellSchema,
  date: dateCellSchema,
  reviewBy: dateCellSchema,
  why: textCellSchema
});

/** Validates a scaling limit. `mend` gives the remedy: more management clusters, different flags, or none. */
export const scalingLimitSchema = createSourcedRowSchema({
  provider: providerCellSchema,
  label: textCellSchema,
  /** The noun that follows the limit's number. The placeholder {of} stands for the resource type or controller. */
  noun: textCellSchema,
  /** The attribution that follows the limit's number in messages. */
  by: textCellSchema,
  /** The message template for the limit's utilization, with the placeholders {demand}, {capacity} and {of}. */
  sentence: textCellSchema,
  value: quantityCellSchema,
  unit: textCellSchema,
  class: enumCellSchema(limitClasses),
  mend: enumCellSchema(["clusters", "flags", "nothing"]),
  /** The scenario field that affects the limit. A test checks that the field exists. */
  field: textCellSchema,
  date: dateCellSchema,
  reviewBy: dateCellSchema,
  measuredRange: optionalTextCellSchema,
  why: textCellSchema
});

export const reconcilerSchema = createSourcedRowSchema({
  manager: enumCellSchema(controllerManagerIds),
  counts: enumCellSchema(["cluster", "machineDeployment", "machine", "machineHealthCheck"]),
  flag: textCellSchema
});

/** Validates a formula of the workload cluster model. The header of data/workload/figures.yaml explains the syntax. */
export const workloadFigureSchema = z.strictObject({
  id: textCellSchema,
  field: textCellSchema.optional(),
  label: textCellSchema.default(""),
  unit: optionalTextCellSchema.default(""),
  formula: textCellSchema
});

/** Validates a workload cluster limit. `demand` and `capacity` use the operand syntax of data/workload/figures.yaml. */
export const workloadLimitSchema = z.strictObject({
  id: textCellSchema,
  label: textCellSchema,
  unit: textCellSchema,
  class: enumCellSchema(limitClasses),
  source: textCellSchema,
  demand: textCellSchema,
  capacity: textCellSchema
});

export type ObjectKind = z.infer<typeof objectKindSchema>;
export type HostedControlPlaneRow = z.infer<typeof hostedControlPlaneSchema>;
export type OperatorApiLoadRow = z.infer<typeof operatorApiLoadSchema>;
export type SeriesPerObjectRow = z.infer<typeof seriesPerObjectSchema>;
export type UncertainParameterRow = z.infer<typeof uncertainParameterSchema>;
export type ScalingLimitRow = z.infer<typeof scalingLimitSchema>;
export type ReconcilerRow = z.infer<typeof reconcilerSchema>;
