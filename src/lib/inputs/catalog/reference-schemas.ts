// Defines the row schemas of the tables that hold upstream reference data, such as Cluster API versions and defaults.

import type {z} from "zod";
import {
  createRowSchemaWithCitation,
  createRowSchemaWithCitationAndNote,
  dateCellSchema,
  enumCellSchema,
  integerCellSchema,
  nonNegativeNumberCellSchema,
  nullableCellSchema,
  optionalTextCellSchema,
  providerCellSchema,
  signedNumberCellSchema,
  textCellSchema,
  versionCellSchema
} from "./read-table.js";
import {capiControllerIds, capiControllerSettingIds, independentlyVersionedCapiProjects} from "./vocabulary.js";

/** A table row for a size class in etcd's hardware recommendations. The largest class has no upper bounds. */
export const etcdHardwareClassSchema = createRowSchemaWithCitationAndNote({
  id: enumCellSchema(["small", "medium", "large", "xlarge"]),
  clientsBelow: nullableCellSchema(integerCellSchema),
  requestsPerSecondBelow: nullableCellSchema(integerCellSchema),
  dataMBTo: nullableCellSchema(integerCellSchema),
  vcpu: integerCellSchema,
  memoryGiB: integerCellSchema,
  concurrentIops: integerCellSchema,
  bandwidthMBps: nonNegativeNumberCellSchema,
  exampleNodes: integerCellSchema
});

/** A table row for a Kubernetes scalability threshold, such as the maximum number of pods per cluster. */
export const kubernetesScalabilityLimitSchema = createRowSchemaWithCitationAndNote({
  quantity: textCellSchema,
  scope: enumCellSchema(["cluster", "namespace", "node", "type", "object", "service"]),
  value: nonNegativeNumberCellSchema,
  unit: textCellSchema
});

/**
 * A table row for a coefficient in Red Hat ACM's observability sizing formula. Rows for persistent volumes also give a
 * replica count.
 */
export const acmObservabilitySizingFactorSchema = createRowSchemaWithCitationAndNote({
  label: textCellSchema,
  value: signedNumberCellSchema,
  unit: textCellSchema,
  replicas: nullableCellSchema(integerCellSchema)
});

/**
 * A table row for the default of a Cluster API controller setting. It applies from version `since` through every patch
 * of `until`, or indefinitely if `until` is empty. An empty `flag` means that the setting is hard-coded. An empty
 * `value` is used for a rate limit setting that defaults to unlimited.
 */
export const capiControllerDefaultSchema = createRowSchemaWithCitationAndNote({
  provider: providerCellSchema,
  component: enumCellSchema(capiControllerIds),
  flag: optionalTextCellSchema,
  what: enumCellSchema(capiControllerSettingIds),
  reconciler: optionalTextCellSchema,
  since: versionCellSchema,
  until: nullableCellSchema(versionCellSchema),
  value: nullableCellSchema(nonNegativeNumberCellSchema)
});

/** A table row for a minor release of Cluster API or of a provider. */
export const capiVersionSchema = createRowSchemaWithCitationAndNote({
  component: enumCellSchema(independentlyVersionedCapiProjects),
  version: versionCellSchema,
  rank: integerCellSchema,
  /** The latest patch release of the minor version at the time the row was last checked. */
  patch: versionCellSchema,
  /**
   * The number of API versions, such as v1beta1, in which the release serves its resources. The API server caches each
   * version separately. Provider rows leave it empty.
   */
  servedVersions: nullableCellSchema(integerCellSchema),
  /** The Cluster API minor version that the provider's latest patch was built with. Only provider rows set it. */
  builtWith: nullableCellSchema(versionCellSchema),
  /** The version of the Cluster API provider contract that the provider implements, such as v1beta1. */
  contract: optionalTextCellSchema,
  /** The minimum infrastructure versions that the release requires. */
  needs: optionalTextCellSchema
});

/** A table row for a Cluster API provider contract, with the release and date that remove it, if they are announced. */
export const capiProviderContractSchema = createRowSchemaWithCitation({
  endsWith: nullableCellSchema(versionCellSchema),
  endsOn: nullableCellSchema(dateCellSchema)
});

/**
 * A table row for a measured time to grow a fleet from one cluster count to another. `from` is 0 if the source reports
 * only the total time.
 */
export const measuredFleetScaleOutDurationSchema = createRowSchemaWithCitationAndNote({
  setup: textCellSchema,
  from: integerCellSchema,
  to: integerCellSchema,
  minutes: nonNegativeNumberCellSchema,
  qps: nullableCellSchema(integerCellSchema),
  burst: nullableCellSchema(integerCellSchema),
  concurrency: nullableCellSchema(integerCellSchema)
});

export type CapiControllerDefaultRow = z.infer<typeof capiControllerDefaultSchema>;
export type MeasuredFleetScaleOutDurationRow = z.infer<typeof measuredFleetScaleOutDurationSchema>;
