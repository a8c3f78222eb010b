// Defines the row schemas of the tables that describe platforms and the components that they install.

import type {z} from "zod";
import {
  createSourcedRowSchema,
  enumCellSchema,
  enumListCellSchema,
  integerCellSchema,
  nullableCellSchema,
  optionalTextCellSchema,
  quantityCellSchema,
  textCellSchema
} from "./read-table.js";
import {componentIds, componentTopics, platformIds} from "./vocabulary.js";

const createVersionedRowSchema = <T extends z.ZodRawShape>(columns: T) =>
  createSourcedRowSchema(columns).extend({version: textCellSchema, why: optionalTextCellSchema});

/**
 * Validates a platform, with its components and the vendor's minimum vCPU, memory and worker count. `sizedBy` selects
 * what determines its node sizes: Cluster API demand alone, component requests, vendor-published sizes or measured use.
 */
export const platformSchema = createVersionedRowSchema({
  id: enumCellSchema(platformIds),
  label: textCellSchema,
  sizedBy: enumCellSchema(["demand", "requests", "sizes", "use"]),
  components: nullableCellSchema(enumListCellSchema(componentIds)),
  vcpu: nullableCellSchema(integerCellSchema),
  memoryGiB: nullableCellSchema(integerCellSchema),
  workers: nullableCellSchema(integerCellSchema),
  /** The vendor supports up to `clustersTo` and `machinesTo` per management cluster, according to `supportedIn`. */
  clustersTo: nullableCellSchema(integerCellSchema),
  machinesTo: nullableCellSchema(integerCellSchema),
  supportedIn: optionalTextCellSchema
});

/** Validates a component's resources per management cluster or node, plus those per workload cluster and object. */
export const platformComponentSchema = createVersionedRowSchema({
  id: enumCellSchema(componentIds),
  label: textCellSchema,
  topic: enumCellSchema(componentTopics),
  per: enumCellSchema(["hub", "node"]),
  cores: quantityCellSchema,
  memoryGiB: quantityCellSchema,
  storageGB: quantityCellSchema,
  coresPerCluster: quantityCellSchema,
  memoryGiBPerCluster: quantityCellSchema,
  coresPerObject: quantityCellSchema,
  memoryGiBPerObject: quantityCellSchema,
  /** The object count from which the component runs all three replicas that its figures assume. Empty means always. */
  replicasFrom: nullableCellSchema(integerCellSchema),
  /** `timesLow` and `timesHigh` are the lowest and highest usage that others reported, as multiples of the figures. */
  timesLow: quantityCellSchema,
  timesHigh: quantityCellSchema,
  /** The notice `part-memory/ID` appears if the high memory estimate is more than this far above the likely one. */
  warnsFromGiB: nullableCellSchema(quantityCellSchema),
  /** The component that the demand model also sizes. The plan uses the larger of the two results. */
  standsFor: nullableCellSchema(enumCellSchema(["prometheus"])),
  measuredUnit: nullableCellSchema(enumCellSchema(["clusters", "objects"])),
  measuredTo: nullableCellSchema(integerCellSchema)
});

/** Validates a pod that caches every Secret or every object in its cluster, with its memory use per item in kB. */
export const watcherPodSchema = createVersionedRowSchema({
  label: textCellSchema,
  components: enumListCellSchema(componentIds),
  watches: enumCellSchema(["secrets", "objects"]),
  low: quantityCellSchema,
  likely: quantityCellSchema,
  high: quantityCellSchema,
  unit: textCellSchema,
  requestMiB: integerCellSchema,
  /** The label selector of the pod's Deployment. */
  selector: textCellSchema
});

/** Validates a node size that a platform vendor publishes for fleets up to a given size. */
export const vendorNodeSizeSchema = createVersionedRowSchema({
  label: textCellSchema,
  platform: enumCellSchema(platformIds),
  role: enumCellSchema(["control-plane", "platform"]),
  clustersTo: integerCellSchema,
  machinesTo: integerCellSchema,
  nodes: integerCellSchema,
  vcpu: integerCellSchema,
  memoryGiB: integerCellSchema,
  storageGB: integerCellSchema
});

/** Validates the measured CPU and memory use of a whole management cluster at a given workload cluster count. */
export const measuredPlatformUsageSchema = createVersionedRowSchema({
  label: textCellSchema,
  platform: enumCellSchema(platformIds),
  clusters: integerCellSchema,
  cores: quantityCellSchema,
  memoryGiB: quantityCellSchema
});

export type PlatformRow = z.infer<typeof platformSchema>;
export type PlatformComponentRow = z.infer<typeof platformComponentSchema>;
export type VendorNodeSizeRow = z.infer<typeof vendorNodeSizeSchema>;
export type MeasuredPlatformUsageRow = z.infer<typeof measuredPlatformUsageSchema>;
export type WatcherPodRow = z.infer<typeof watcherPodSchema>;
