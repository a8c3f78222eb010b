// Defines the row schemas of the tables in data/measurements.

import {z} from "zod";
import {date, notedRow, oneOf, orNull, quantity, sourcedRow, text, wholeNumber} from "../src/lib/catalog/read-table.js";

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
export const capiRunRow = notedRow({
  state: oneOf(runStates),
  clusters: wholeNumber,
  machines: wholeNumber,
  controlPlaneMachines: wholeNumber,
  machineDeployments: wholeNumber,
  /** The API server serves Cluster API's kinds in this many API versions. */
  servedVersions: wholeNumber,
  seconds: quantity,
  date,
  versions: text,
  flags: text,
  machine: text
});

/** A row of capi-figures.csv holds one quantity that was measured for one component in a run. */
export const capiFigureRow = z.strictObject({
  id: text,
  run: text,
  of: oneOf(runComponents),
  quantity: oneOf(runQuantities),
  value: quantity,
  unit: oneOf(["MB", "objects", "s", "writes", "requests"])
});

/** A row of capi-objects.csv gives the count and size of one kind's objects in a run, and their managedFields share. */
export const capiObjectsRow = z.strictObject({
  id: text,
  run: text,
  type: text,
  count: wholeNumber,
  meanBytes: wholeNumber,
  largestBytes: wholeNumber,
  managedFieldsShare: quantity,
  /** This counts the writes to the existing objects since their creation. It is null if the run did not count them. */
  writes: orNull(wholeNumber)
});

export type CapiRun = z.infer<typeof capiRunRow>;

export type CapiFigure = z.infer<typeof capiFigureRow>;

export type CapiObjects = z.infer<typeof capiObjectsRow>;

const createLoadRowSchema = <T extends z.ZodRawShape>(columns: T) =>
  sourcedRow(columns).extend({date, version: text, machine: text});

/**
 * A row of etcd-load.csv describes an etcd that was loaded with custom resources, after which every Machine was updated
 * twice. It gives the database size after the load, the updates, compaction and defragmentation.
 */
export const etcdLoadRow = createLoadRowSchema({
  resources: wholeNumber,
  clusters: wholeNumber,
  valueMB: quantity,
  keyMB: quantity,
  loadedMB: quantity,
  loadedInUseMB: quantity,
  wavesMB: quantity,
  compactedMB: quantity,
  compactedInUseMB: quantity,
  defragmentedMB: quantity,
  rssMiB: wholeNumber,
  anonymousMiB: wholeNumber,
  peakMiB: wholeNumber,
  puts: wholeNumber,
  putsPerSecond: wholeNumber,
  putP50Ms: quantity,
  putP99Ms: quantity,
  walFsyncP99Ms: orNull(quantity),
  backendCommitP99Ms: orNull(quantity)
});

/**
 * A row of prometheus-load.csv describes a Prometheus that scraped synthetic series. The `block...` columns measure its
 * in-memory samples once written to disk. `idleMiB` is its memory before the first scrape, and `evenShare` is the
 * fraction of scrapes that came exactly one interval after the previous scrape.
 */
export const prometheusLoadRow = createLoadRowSchema({
  series: wholeNumber,
  clusters: wholeNumber,
  intervalSeconds: wholeNumber,
  scrapes: wholeNumber,
  evenShare: quantity,
  pageMB: quantity,
  samples: wholeNumber,
  idleMiB: wholeNumber,
  rssMiB: wholeNumber,
  peakMiB: wholeNumber,
  heapInUseMiB: wholeNumber,
  nextGcMiB: wholeNumber,
  scrapeP50Seconds: quantity,
  scrapeMaxSeconds: quantity,
  cpuSeconds: wholeNumber,
  walMB: quantity,
  blockSamples: wholeNumber,
  blockChunks: wholeNumber,
  blockChunksMB: quantity,
  blockIndexMB: quantity
});
