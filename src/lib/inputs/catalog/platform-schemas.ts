// Defines the row schemas of the tables that describe platforms and the components that they install.

import type {z} from "zod";
import {
  createRowSchemaWithCitation,
  enumCellSchema,
  enumListCellSchema,
  integerCellSchema,
  nonNegativeNumberCellSchema,
  nullableCellSchema,
  optionalTextCellSchema,
  textCellSchema
} from "./read-table.js";
import {componentIds, platformComponentCategories, platformIds} from "./vocabulary.js";

const createVersionedRowSchema = <T extends z.ZodRawShape>(columns: T) =>
  createRowSchemaWithCitation(columns).extend({version: textCellSchema, why: optionalTextCellSchema});

/**
 * A table row for a platform such as NKP, with its components and the vendor's minimum vCPU, memory and worker nodes.
 * `sizedBy` says what its node sizes are based on: Cluster API's load alone, the components' resource requests, sizes
 * that the vendor publishes, or measured usage.
 */
export const platformSchema = createVersionedRowSchema({
  id: enumCellSchema(platformIds),
  label: textCellSchema,
  sizedBy: enumCellSchema(["demand", "requests", "sizes", "use"]),
  components: nullableCellSchema(enumListCellSchema(componentIds)),
  vcpu: nullableCellSchema(integerCellSchema),
  memoryGiB: nullableCellSchema(integerCellSchema),
  workers: nullableCellSchema(integerCellSchema),
  /**
   * The most workload clusters that the vendor supports per management cluster. `machinesTo` is the same limit for
   * machines, and `supportedIn` cites the source.
   */
  clustersTo: nullableCellSchema(integerCellSchema),
  machinesTo: nullableCellSchema(integerCellSchema),
  supportedIn: optionalTextCellSchema,
  /** The Cluster API version that the platform's installer ships, if it has one. `bundledIn` cites the source. */
  capiVersion: optionalTextCellSchema,
  bundledIn: optionalTextCellSchema
});

/**
 * A table row for the resources of a platform component such as Velero: a base amount per management cluster or node,
 * plus amounts per workload cluster, per machine and per object.
 */
export const platformComponentSchema = createVersionedRowSchema({
  id: enumCellSchema(componentIds),
  label: textCellSchema,
  topic: enumCellSchema(platformComponentCategories),
  per: enumCellSchema(["hub", "node"]),
  cores: nonNegativeNumberCellSchema,
  memoryGiB: nonNegativeNumberCellSchema,
  storageGB: nonNegativeNumberCellSchema,
  coresPerCluster: nonNegativeNumberCellSchema,
  memoryGiBPerCluster: nonNegativeNumberCellSchema,
  coresPerObject: nonNegativeNumberCellSchema,
  memoryGiBPerObject: nonNegativeNumberCellSchema,
  memoryGiBPerMachine: nonNegativeNumberCellSchema,
  /**
   * The object count at which an autoscaled component reaches three replicas, starting from one. The row's base CPU and
   * memory are for three replicas. The cell is empty for a component that does not autoscale.
   */
  replicasFrom: nullableCellSchema(integerCellSchema),
  /** The component's lowest reported usage, as a multiple of the CPU and memory in its row: 0.5 means half. */
  timesLow: nonNegativeNumberCellSchema,
  timesHigh: nonNegativeNumberCellSchema,
  /** The plan shows a notice if the high memory estimate exceeds the likely estimate by more than this many GiB. */
  warnsFromGiB: nullableCellSchema(nonNegativeNumberCellSchema),
  /**
   * "prometheus" if the row is the platform's Prometheus, and otherwise empty. Prometheus gets the larger of the row's
   * size and the size that Headroom calculates from the fleet's load.
   */
  standsFor: nullableCellSchema(enumCellSchema(["prometheus"])),
  measuredUnit: nullableCellSchema(enumCellSchema(["clusters", "objects"])),
  measuredTo: nullableCellSchema(integerCellSchema)
});

/** A table row for the pods of a platform component: a fixed number, plus a number per workload cluster. */
export const componentPodsSchema = createVersionedRowSchema({
  id: enumCellSchema(componentIds),
  label: textCellSchema,
  pods: nonNegativeNumberCellSchema,
  podsPerCluster: nonNegativeNumberCellSchema
});

/** A table row for the etcd writes of a platform's own controllers. */
export const platformWritesSchema = createVersionedRowSchema({
  id: enumCellSchema(platformIds),
  label: textCellSchema,
  writesPerSecond: nonNegativeNumberCellSchema,
  writesPerClusterHour: nonNegativeNumberCellSchema
});

/** A table row for a pod that caches every Secret or every object in its cluster, with its memory per item in kB. */
export const podMemoryPerCachedObjectRowSchema = createVersionedRowSchema({
  label: textCellSchema,
  components: enumListCellSchema(componentIds),
  watches: enumCellSchema(["secrets", "objects"]),
  low: nonNegativeNumberCellSchema,
  likely: nonNegativeNumberCellSchema,
  high: nonNegativeNumberCellSchema,
  unit: textCellSchema,
  requestMiB: integerCellSchema,
  /** The label selector of the pod's Deployment. */
  selector: textCellSchema
});

/** A table row for a node size that a platform vendor publishes for fleets up to a given size. */
export const vendorRecommendedNodeSizeRowSchema = createVersionedRowSchema({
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

/** A table row for the measured CPU and memory use of a whole management cluster at a given workload cluster count. */
export const measuredPlatformUsageSchema = createVersionedRowSchema({
  label: textCellSchema,
  platform: enumCellSchema(platformIds),
  clusters: integerCellSchema,
  cores: nonNegativeNumberCellSchema,
  memoryGiB: nonNegativeNumberCellSchema,
  /** The database size of one etcd member. */
  etcdDbMB: nonNegativeNumberCellSchema
});

export type PlatformRow = z.infer<typeof platformSchema>;
export type PlatformComponentRow = z.infer<typeof platformComponentSchema>;
export type VendorRecommendedNodeSizeRow = z.infer<typeof vendorRecommendedNodeSizeRowSchema>;
export type MeasuredPlatformUsageRow = z.infer<typeof measuredPlatformUsageSchema>;
export type PodMemoryPerCachedObjectRow = z.infer<typeof podMemoryPerCachedObjectRowSchema>;
