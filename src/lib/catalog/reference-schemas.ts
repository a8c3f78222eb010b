// Defines the row schemas of the tables that hold upstream reference data, such as Cluster API versions and defaults.

import type {z} from "zod";
import {
  date,
  note,
  notedRow,
  oneOf,
  orNull,
  provider,
  quantity,
  signed,
  sourcedRow,
  text,
  version,
  wholeNumber
} from "./read-table.js";
import {capiComponents, capiProducts, capiSettings} from "./vocabulary.js";

/** Validates a size class from etcd's hardware guide. The largest class has no upper bounds. IOPS are concurrent. */
export const etcdClassRow = notedRow({
  id: oneOf(["small", "medium", "large", "xlarge"]),
  clientsBelow: orNull(wholeNumber),
  requestsPerSecondBelow: orNull(wholeNumber),
  dataMBTo: orNull(wholeNumber),
  vcpu: wholeNumber,
  memoryGiB: wholeNumber,
  concurrentIops: wholeNumber,
  bandwidthMBps: quantity,
  exampleNodes: wholeNumber
});

/** Validates a Kubernetes scalability threshold, such as the maximum number of pods per cluster. */
export const thresholdRow = notedRow({
  quantity: text,
  scope: oneOf(["cluster", "namespace", "node", "type", "object", "service"]),
  value: quantity,
  unit: text
});

/** Validates a coefficient of Red Hat ACM's observability sizing formula. Volume rows also give a replica count. */
export const acmCoefficientRow = notedRow({
  label: text,
  value: signed,
  unit: text,
  replicas: orNull(wholeNumber)
});

/**
 * Validates a controller default that applies from version `since` through every patch of `until`, or indefinitely if
 * `until` is empty. An empty `flag` means that the value is hard-coded. An empty `value` means no client-side limit.
 */
export const capiDefaultRow = notedRow({
  provider,
  component: oneOf(capiComponents),
  flag: note,
  what: oneOf(capiSettings),
  reconciler: note,
  since: version,
  until: orNull(version),
  value: orNull(quantity)
});

/** Validates a minor release of Cluster API or of a provider. */
export const capiVersionRow = notedRow({
  component: oneOf(capiProducts),
  version,
  rank: wholeNumber,
  /** The latest patch release of the minor version at the time the row was last checked. */
  patch: version,
  /** The number of API versions that the API server serves, each with its own cache. Only Cluster API rows set it. */
  servedVersions: orNull(wholeNumber),
  /** The Cluster API minor version that the provider's latest patch was built with. Only provider rows set it. */
  builtWith: orNull(version),
  /** The Cluster API contract that the provider implements. */
  contract: note,
  /** The minimum infrastructure versions that the release requires. */
  needs: note
});

/** Validates a Cluster API provider contract, with the release and date that remove it, if they are announced. */
export const capiContractRow = sourcedRow({
  endsWith: orNull(version),
  endsOn: orNull(date)
});

/** Validates a measured time to scale from one cluster count to another. Rows that report only a total start at 0. */
export const scaleOutRow = notedRow({
  setup: text,
  from: wholeNumber,
  to: wholeNumber,
  minutes: quantity,
  qps: orNull(wholeNumber),
  burst: orNull(wholeNumber),
  concurrency: orNull(wholeNumber)
});

export type CapiDefault = z.infer<typeof capiDefaultRow>;
export type ScaleOutRow = z.infer<typeof scaleOutRow>;
export type Threshold = z.infer<typeof thresholdRow>;
