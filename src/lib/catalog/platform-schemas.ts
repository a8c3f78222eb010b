// Defines the row schemas of the tables that describe platforms and the components that they install.

import type {z} from "zod";
import {note, oneOf, orNull, quantity, someOf, sourcedRow, text, wholeNumber} from "./read-table.js";
import {componentIds, componentTopics, platformIds} from "./vocabulary.js";

const createVersionedRowSchema = <T extends z.ZodRawShape>(columns: T) =>
  sourcedRow(columns).extend({version: text, why: note});

/**
 * Validates a platform, with its components and the vendor's minimum vCPU, memory and worker count. `sizedBy` selects
 * what determines its node sizes: Cluster API demand alone, component requests, vendor-published sizes or measured use.
 */
export const platformRow = createVersionedRowSchema({
  id: oneOf(platformIds),
  label: text,
  sizedBy: oneOf(["demand", "requests", "sizes", "use"]),
  components: orNull(someOf(componentIds)),
  vcpu: orNull(wholeNumber),
  memoryGiB: orNull(wholeNumber),
  workers: orNull(wholeNumber),
  /** The vendor supports up to `clustersTo` and `machinesTo` per management cluster, according to `supportedIn`. */
  clustersTo: orNull(wholeNumber),
  machinesTo: orNull(wholeNumber),
  supportedIn: note
});

/** Validates a component's resources per management cluster or node, plus those per workload cluster and object. */
export const componentRow = createVersionedRowSchema({
  id: oneOf(componentIds),
  label: text,
  topic: oneOf(componentTopics),
  per: oneOf(["hub", "node"]),
  cores: quantity,
  memoryGiB: quantity,
  storageGB: quantity,
  coresPerCluster: quantity,
  memoryGiBPerCluster: quantity,
  coresPerObject: quantity,
  memoryGiBPerObject: quantity,
  /** The object count from which the component runs all three replicas that its figures assume. Empty means always. */
  replicasFrom: orNull(wholeNumber),
  /** `timesLow` and `timesHigh` are the lowest and highest usage that others reported, as multiples of the figures. */
  timesLow: quantity,
  timesHigh: quantity,
  /** The notice `part-memory/ID` appears if the high memory estimate is more than this far above the likely one. */
  warnsFromGiB: orNull(quantity),
  /** The component that the demand model also sizes. The plan uses the larger of the two results. */
  standsFor: orNull(oneOf(["prometheus"])),
  measuredUnit: orNull(oneOf(["clusters", "objects"])),
  measuredTo: orNull(wholeNumber)
});

/** Validates a pod that caches every Secret or every object in its cluster, with its memory use per item in kB. */
export const watcherRow = createVersionedRowSchema({
  label: text,
  components: someOf(componentIds),
  watches: oneOf(["secrets", "objects"]),
  low: quantity,
  likely: quantity,
  high: quantity,
  unit: text,
  requestMiB: wholeNumber,
  /** The label selector of the pod's Deployment. */
  selector: text
});

/** Validates a node size that a platform vendor publishes for fleets up to a given size. */
export const makerSizeRow = createVersionedRowSchema({
  label: text,
  platform: oneOf(platformIds),
  role: oneOf(["control-plane", "platform"]),
  clustersTo: wholeNumber,
  machinesTo: wholeNumber,
  nodes: wholeNumber,
  vcpu: wholeNumber,
  memoryGiB: wholeNumber,
  storageGB: wholeNumber
});

/** Validates the measured CPU and memory use of a whole management cluster at a given workload cluster count. */
export const platformUseRow = createVersionedRowSchema({
  label: text,
  platform: oneOf(platformIds),
  clusters: wholeNumber,
  cores: quantity,
  memoryGiB: quantity
});

export type PlatformRow = z.infer<typeof platformRow>;
export type ComponentRow = z.infer<typeof componentRow>;
export type MakerSize = z.infer<typeof makerSizeRow>;
export type PlatformUse = z.infer<typeof platformUseRow>;
export type WatcherRow = z.infer<typeof watcherRow>;
