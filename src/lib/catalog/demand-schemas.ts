// Defines the row schemas of the tables that drive the demand model and its scaling limits.

import {z} from "zod";
import {
  date,
  ids,
  note,
  oneOf,
  orNull,
  provider,
  quantity,
  sourcedRow,
  text,
  wholeNumber,
  yesNo
} from "./read-table.js";
import {hostedFlavours, limitClasses, managers, perUnits, providers, tenantIds} from "./vocabulary.js";

/** Validates a Kubernetes object type with its count and size in etcd. A row with a provider applies only to it. */
export const objectKindRow = sourcedRow({
  type: text,
  provider: oneOf(providers).nullable().default(null),
  per: oneOf(perUnits),
  count: wholeNumber,
  customResource: yesNo,
  bytes: wholeNumber,
  why: note
});

/**
 * Validates the disk write load of a tier. `bytes` is the volume per sample, per write, or per second for each node
 * that sends logs. Peak load is `times` the mean, in writes of `kBPerWrite` with a p99 latency of at most `writeMs`.
 */
export const diskWritesRow = sourcedRow({
  label: text,
  per: oneOf(["sample", "node", "write"]),
  bytes: quantity,
  times: quantity,
  kBPerWrite: quantity,
  iopsAtLeast: quantity,
  writeMs: quantity,
  why: text
});

/** Validates a type that a provider's controller caches besides its own. A row without a provider applies to all. */
export const cachedKindRow = sourcedRow({
  type: text,
  provider: oneOf(providers).nullable().default(null),
  why: note
});

/** Validates the number of series that kube-state-metrics exposes per object, and the conditions that they cover. */
export const seriesRow = sourcedRow({
  type: text,
  per: oneOf(perUnits),
  series: wholeNumber,
  conditions: wholeNumber,
  why: note
});

/**
 * Validates an uncertain model parameter with low, likely and high values. It was measured from `measuredFrom` to
 * `measuredTo` (in `measuredUnit`), and results outside that range are extrapolated. `fittedTo` lists the IDs of the
 * measurements from which its value or bounds were derived.
 */
export const constantRow = sourcedRow({
  provider,
  label: text,
  low: quantity,
  likely: quantity,
  high: quantity,
  unit: note,
  date,
  measuredUnit: orNull(oneOf(["clusters", "machines", "objects", "series", "database MB"])),
  measuredFrom: orNull(quantity),
  measuredTo: orNull(quantity),
  measuredRange: note,
  fittedTo: ids,
  reviewBy: date,
  why: note
});

/** Validates the footprint of a hosted control plane. If it varies with worker count, rows go from small to large. */
export const hostedRow = sourcedRow({
  flavour: oneOf(hostedFlavours),
  label: text,
  /** The maximum worker count for this size. It is empty for the largest size. */
  workersTo: orNull(wholeNumber),
  pods: wholeNumber,
  /** The number of pods that need their own cloud network interface. */
  routers: wholeNumber,
  /** The number of load balancers per control plane, or 0 if the control planes share one. */
  balancers: wholeNumber,
  volumes: wholeNumber,
  /** The percentage of the control plane's pods that run twice during an upgrade. */
  surgePercent: quantity,
  /** The number of control planes that the operator upgrades concurrently. */
  atOnce: wholeNumber,
  coresLow: quantity,
  cores: quantity,
  coresHigh: quantity,
  memoryGiBLow: quantity,
  memoryGiB: quantity,
  memoryGiBHigh: quantity,
  storageGB: quantity,
  objectKB: quantity,
  why: note
});

/**
 * Validates the API load of another operator on the management cluster, such as Argo CD: mean object size, CRD count,
 * watches per workload cluster and write rates. Its CPU and memory are in the platform component with the same ID.
 */
export const tenantRow = sourcedRow({
  id: oneOf(tenantIds),
  label: text,
  meanKB: quantity,
  crds: wholeNumber,
  watchers: quantity,
  writesPerObjectHour: quantity,
  writesPerClusterHour: quantity,
  why: note
});

/**
 * Validates the largest published count of one object type in a single cluster. If `whole` is set, a complete
 * management cluster ran at that count or the vendor supports it, so a plan may use all of it. Otherwise only an API
 * server was tested, and a plan keeps a share in reserve.
 */
export const largestRunRow = sourcedRow({
  id: oneOf(["machine", ...tenantIds]),
  label: text,
  /** The resource name as it appears in API server metrics. */
  resource: text,
  objects: wholeNumber,
  by: text,
  sentence: text,
  whole: yesNo,
  date,
  reviewBy: date,
  why: text
});

/** Validates a scaling limit. `mend` gives the remedy: more management clusters, different flags, or none. */
export const limitRow = sourcedRow({
  provider,
  label: text,
  /** The noun that follows the limit's number. The placeholder {of} stands for the resource type or controller. */
  noun: text,
  /** The attribution that follows the limit's number in messages. */
  by: text,
  /** The message template for the limit's utilization, with the placeholders {demand}, {capacity} and {of}. */
  sentence: text,
  value: quantity,
  unit: text,
  class: oneOf(limitClasses),
  mend: oneOf(["clusters", "flags", "nothing"]),
  /** The scenario field that affects the limit. A test checks that the field exists. */
  field: text,
  date,
  reviewBy: date,
  measuredRange: note,
  why: text
});

export const reconcilerRow = sourcedRow({
  manager: oneOf(managers),
  counts: oneOf(["cluster", "machineDeployment", "machine", "machineHealthCheck"]),
  flag: text
});

/** Validates a formula of the workload cluster model. The header of data/workload/figures.yaml explains the syntax. */
export const workloadFigureRow = z.strictObject({
  id: text,
  field: text.optional(),
  label: text.default(""),
  unit: note.default(""),
  formula: text
});

/** Validates a workload cluster limit. `demand` and `capacity` use the operand syntax of data/workload/figures.yaml. */
export const workloadLimitRow = z.strictObject({
  id: text,
  label: text,
  unit: text,
  class: oneOf(limitClasses),
  source: text,
  demand: text,
  capacity: text
});

export type ObjectKind = z.infer<typeof objectKindRow>;
export type HostedRow = z.infer<typeof hostedRow>;
export type TenantRow = z.infer<typeof tenantRow>;
export type SeriesRow = z.infer<typeof seriesRow>;
export type Constant = z.infer<typeof constantRow>;
export type LimitRow = z.infer<typeof limitRow>;
export type Reconciler = z.infer<typeof reconcilerRow>;
