// Defines the row schemas of the tables that hold upstream reference data, such as Cluster API versions and defaults.

import type {z} from "zod";
import {
  createRowWithNoteSchema,
  createSourcedRowSchema,
  dateCellSchema,
  enumCellSchema,
  integerCellSchema,
  nullableCellSchema,
  optionalTextCellSchema,
  providerCellSchema,
  quantityCellSchema,
  signedCellSchema,
  textCellSchema,
  versionCellSchema
} from "./read-table.js";
import {capiComponents, capiProducts, capiSettings} from "./vocabulary.js";

/** Validates a size class from etcd's hardware guide. The largest class has no upper bounds. IOPS are concurrent. */
export const etcdHardwareClassSchema = createRowWithNoteSchema({
  id: enumCellSchema(["small", "medium", "large", "xlarge"]),
  clientsBelow: nullableCellSchema(integerCellSchema),
  requestsPerSecondBelow: nullableCellSchema(integerCellSchema),
  dataMBTo: nullableCellSchema(integerCellSchema),
  vcpu: integerCellSchema,
  memoryGiB: integerCellSchema,
  concurrentIops: integerCellSchema,
  bandwidthMBps: quantityCellSchema,
  exampleNodes: integerCellSchema
});

/** Validates a Kubernetes scalability threshold, such as the maximum number of pods per cluster. */
export const kubernetesThresholdSchema = createRowWithNoteSchema({
  quantity: textCellSchema,
  scope: enumCellSchema(["cluster", "namespace", "node", "type", "object", "service"]),
  value: quantityCellSchema,
  unit: textCellSchema
});

/** Validates a coefficient of Red Hat ACM's observability sizing formula. Volume rows also give a replica count. */
export const acmCoefficientSchema = createRowWithNoteSchema({
  label: textCellSchema,
  value: signedCellSchema,
  unit: textCellSchema,
  replicas: nullableCellSchema(integerCellSchema)
});

/**
 * Validates a controller default that applies from version `since` through every patch of `until`, or indefinitely if
 * `until` is empty. An empty `flag` means that the value is hard-coded. An empty `value` means no client-side limit.
 */
export const capiDefaultSchema = createRowWithNoteSchema({
  provider: providerCellSchema,
  component: enumCellSchema(capiComponents),
  flag: optionalTextCellSchema,
  what: enumCellSchema(capiSettings),
  reconciler: optionalTextCellSchema,
  since: versionCellSchema,
  until: nullableCellSchema(versionCellSchema),
  value: nullableCellSchema(quantityCellSchema)
});

/** Validates a minor release of Cluster API or of a provider. */
export const capiVersionSchema = createRowWithNoteSchema({
  component: enumCellSchema(capiProducts),
  version: versionCellSchema,
  rank: integerCellSchema,
  /** The latest patch release of the minor version at the time the row was last checked. */
  patch: versionCellSchema,
  /** The number of API versions that the API server serves, each with its own cache. Only Cluster API rows set it. */
  servedVersions: nullableCellSchema(integerCellSchema),
  /** The Cluster API minor version that the provider's latest patch was built with. Only provider rows set it. */
  builtWith: nullableCellSchema(versionCellSchema),
  /** The Cluster API contract that the provider implements. */
  contract: optionalTextCellSchema,
  /** The minimum infrastructure versions that the release requires. */
  needs: optionalTextCellSchema
});

/** Validates a Cluster API provider contract, with the release and date that remove it, if they are announced. */
export const capiContractSchema = createSourcedRowSchema({
  endsWith: nullableCellSchema(versionCellSchema),
  endsOn: nullableCellSchema(dateCellSchema)
});

/** Validates a measured time to scale from one cluster count to another. Rows that report only a total start at 0. */
export const scaleOutMeasurementSchema = createRowWithNoteSchema({
  setup: textCellSchema,
  from: integerCellSchema,
  to: integerCellSchema,
  minutes: quantityCellSchema,
  qps: nullableCellSchema(integerCellSchema),
  burst: nullableCellSchema(integerCellSchema),
  concurrency: nullableCellSchema(integerCellSchema)
});

export type CapiDefault = z.infer<typeof capiDefaultSchema>;
export type ScaleOutRow = z.infer<typeof scaleOutMeasurementSchema>;
export type KubernetesThreshold = z.infer<typeof kubernetesThresholdSchema>;
