// Loads the measurement tables and validates every column.

import {z} from "zod";
import {capiFigureRow, capiObjectsRow, capiRunRow, etcdLoadRow, prometheusLoadRow} from "../../lab/schemas.js";
import {readData} from "../../src/data/read-data.js";
import {
  note,
  notedRow,
  oneOf,
  orNull,
  quantity,
  readTable,
  signed,
  sourcedRow,
  text,
  wholeNumber,
  yesNo
} from "../../src/lib/catalog/read-table.js";
import {referenceTables, type Reference as Shown} from "../../src/lib/catalog/tables.js";

/** One component of a Loki installation, sized for an ingest range that excludes its upper bound. */
const lokiSizeRow = notedRow({
  tier: oneOf(["below-3", "3-to-30", "30"]),
  ingestTBPerDayFrom: wholeNumber,
  ingestTBPerDayTo: orNull(wholeNumber),
  component: text,
  replicas: wholeNumber,
  vcpuEach: quantity,
  memoryGiBEach: quantity
});

const podUseRow = notedRow({
  component: text,
  instance: wholeNumber,
  cpuMillicores: wholeNumber,
  memoryMiB: wholeNumber
});

/** A hub's peak usage. Each component's peak is independent, so they do not add up to the hub's total. */
const hubUseRow = notedRow({
  clusters: wholeNumber,
  etcdDbMB: quantity,
  kubeApiMemoryGB: quantity,
  otherMemoryGB: quantity,
  obsMemoryGB: quantity,
  acmOtherMemoryGB: quantity,
  hubMemoryGB: quantity,
  kubeApiCores: quantity,
  otherCores: quantity,
  obsCores: quantity,
  acmOtherCores: quantity,
  hubCores: quantity,
  timeSeries: wholeNumber
});

/** Another cluster manager, with the total hardware that it used or that its vendor requires. */
const otherSystemRow = notedRow({
  system: text,
  clusters: wholeNumber,
  machines: orNull(wholeNumber),
  nodes: orNull(wholeNumber),
  vcpu: orNull(quantity),
  memoryGiB: orNull(quantity),
  isUse: yesNo,
  withdrawn: yesNo
});

const hubDatabaseRow = notedRow({
  hubs: wholeNumber,
  clusters: wholeNumber,
  policies: wholeNumber,
  days: wholeNumber,
  databaseRows: wholeNumber,
  memoryGB: quantity,
  diskGB: quantity
});

const hostedControlPlaneRow = notedRow({
  requestsPerSecond: wholeNumber,
  printed: text,
  vcpu: quantity,
  memoryGiB: quantity
});

const openshiftNodeRow = notedRow({
  role: oneOf(["control-plane", "infrastructure"]),
  network: note,
  workers: wholeNumber,
  namespaces: wholeNumber,
  vcpu: wholeNumber,
  memoryGiB: wholeNumber
});

const prometheusHostRow = notedRow({
  workers: wholeNumber,
  pods: wholeNumber,
  samplesPerSecond: wholeNumber,
  vcpu: wholeNumber,
  memoryGiB: wholeNumber,
  days: wholeNumber,
  writtenGB: wholeNumber,
  diskGB: wholeNumber
});

/** A publicly reported value that the model can predict from a scenario or a series count. */
const fieldReportRow = notedRow({
  figure: oneOf([
    "prometheus-memory",
    "state-metrics-memory",
    "object-storage",
    "ironic-memory",
    "ironic-cpu",
    "kamaji-memory",
    "kamaji-cpu",
    "creation-hours"
  ]),
  /** Whether the report counts as a check. If it does not, the note says why. */
  isCheck: yesNo,
  /** Describes the scale at which the value was observed. */
  at: text,
  /** The system as a link query, or empty if the series count is enough. */
  scenario: note,
  series: orNull(wholeNumber),
  seriesChurn: orNull(quantity),
  value: quantity,
  unit: text
});

const etcdBenchmarkRow = notedRow({
  figure: text,
  clients: orNull(wholeNumber),
  keyBytes: orNull(wholeNumber),
  valueBytes: orNull(wholeNumber),
  value: quantity,
  unit: text
});

export type FieldReport = z.infer<typeof fieldReportRow>;

const prismOperationRow = sourcedRow({
  operation: text,
  secondsLow: wholeNumber,
  secondsHigh: wholeNumber,
  concurrencyLow: orNull(wholeNumber),
  concurrencyHigh: orNull(wholeNumber),
  advice: text
});

const regionLatencyRow = sourcedRow({
  from: text,
  fromLatitude: signed,
  fromLongitude: signed,
  to: text,
  toLatitude: signed,
  toLongitude: signed,
  rttMs: quantity
});

/** The message templates that label a measurement. `shown` measurements are for reference only. */
const figureRow = z.strictObject({id: text, system: text, what: text, unit: note, shown: yesNo, note});

const scaleSetupRow = notedRow({
  label: text,
  simulates: text,
  apiServerMiBPerCluster: orNull(wholeNumber),
  backingClusters: orNull(wholeNumber),
  vmVcpu: orNull(wholeNumber),
  vmMemoryGiB: orNull(wholeNumber),
  capiVersion: note
});

function loadTable<Row extends z.ZodType<{id: string}>>(name: keyof Shown, row: Row): readonly z.infer<Row>[] {
  const {file} = referenceTables[name];
  return readTable(file, readData(file), row);
}

/** The validated tables that the model is compared with. */
export const measuredTables = {
  otherSystems: loadTable("otherSystems", otherSystemRow),
  prismOperations: loadTable("prismOperations", prismOperationRow),
  lokiSizes: loadTable("lokiSizes", lokiSizeRow),
  metal3Setups: loadTable("metal3Setups", scaleSetupRow),
  metal3Idle: loadTable("metal3Idle", podUseRow),
  acmHub: loadTable("acmHub", hubUseRow),
  hubDatabase: loadTable("hubDatabase", hubDatabaseRow),
  hostedControlPlanes: loadTable("hostedControlPlanes", hostedControlPlaneRow),
  openshiftNodes: loadTable("openshiftNodes", openshiftNodeRow),
  prometheusHosts: loadTable("prometheusHosts", prometheusHostRow),
  fieldReports: loadTable("fieldReports", fieldReportRow),
  etcdBenchmarks: loadTable("etcdBenchmarks", etcdBenchmarkRow),
  etcdLoad: loadTable("etcdLoad", etcdLoadRow),
  capiRuns: loadTable("capiRuns", capiRunRow),
  capiFigures: loadTable("capiFigures", capiFigureRow),
  capiObjects: loadTable("capiObjects", capiObjectsRow),
  regionLatency: loadTable("regionLatency", regionLatencyRow),
  prometheusLoad: loadTable("prometheusLoad", prometheusLoadRow),
  figures: loadTable("figures", figureRow)
};

export type Reference = Omit<Shown, keyof typeof measuredTables> & typeof measuredTables;
