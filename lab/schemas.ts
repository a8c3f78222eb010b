import {z} from "zod";
import {date, notedRow, oneOf, orNull, quantity, sourcedRow, text, wholeNumber} from "../src/lib/catalog/read-table.js";

/**
 * Clusters at rest after they were created, being created, a program restarted, objects stored with an API server alone,
 * copies of a cluster being taken over by the managers, those at rest, and some of their machines being replaced.
 */
const runStates = ["rest", "create", "restart", "stored", "takeover", "copied", "replace"] as const;

const runParts = ["store", "fleet", "etcd", "api-server", "controller-manager", "core", "kcp", "cabpk"] as const;

/** What is measured of a run, in the unit that `unit` names; memory is resident, a live heap what survives a collection. */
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

/** A fleet in one state, measured for a number of seconds: with which programs, flags and machine. */
export const capiRunRow = notedRow({
  state: oneOf(runStates),
  clusters: wholeNumber,
  machines: wholeNumber,
  controlPlaneMachines: wholeNumber,
  machineDeployments: wholeNumber,
  /** Versions in which the API server serves Cluster API's kinds. */
  servedVersions: wholeNumber,
  seconds: quantity,
  date,
  versions: text,
  flags: text,
  machine: text
});

export const capiFigureRow = z.strictObject({
  id: text,
  run: text,
  of: oneOf(runParts),
  quantity: oneOf(runQuantities),
  value: quantity,
  unit: oneOf(["MB", "objects", "s", "writes", "requests"])
});

/** The objects of one kind in a run, and the share of their bytes that is managedFields. */
export const capiObjectsRow = z.strictObject({
  id: text,
  run: text,
  type: text,
  count: wholeNumber,
  meanBytes: wholeNumber,
  largestBytes: wholeNumber,
  managedFieldsShare: quantity,
  /** How often those that exist were written since each was created; not counted in every run. */
  writes: orNull(wholeNumber)
});

export type CapiRun = z.infer<typeof capiRunRow>;

export type CapiFigure = z.infer<typeof capiFigureRow>;

export type CapiObjects = z.infer<typeof capiObjectsRow>;

const loadRow = <T extends z.ZodRawShape>(columns: T) =>
  sourcedRow(columns).extend({date, version: text, machine: text});

/**
 * An etcd that `npm run measure` loaded with custom resources and then wrote all Machines of twice. Database sizes are
 * of the file and, where named so, of what is in use of it: after the load, after the waves of updates, after the
 * compaction that follows, and after a defrag.
 */
export const etcdLoadRow = loadRow({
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
 * A Prometheus that `npm run measure` had scrape a page of series. The block is what it held in memory, written to
 * disk as it does every two hours; `idleMiB` is its memory before the first scrape, `evenShare` the share of scrapes
 * that came exactly one interval after the one before.
 */
export const prometheusLoadRow = loadRow({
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
