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

/** One component of a Loki installation, sized for an ingest from, inclusive, to, exclusive. */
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

/** Use of a hub at its peak: parts are maxima of their own, so they do not add up to the hub's. */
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

/** Another system that manages clusters, with the hardware it used or its maker asks for, in total. */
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

/** What others told of their systems: a figure that the model has as well, for a scenario or for a number of series. */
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
  /** The note says why one is none. */
  isCheck: yesNo,
  /** Where it was seen, in words. */
  at: text,
  /** The system as a link has it; empty where the number of series says enough. */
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

/** The words of a measured figure that the model predicts, with places; `shown` figures are no checks. */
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

function typed<Row extends z.ZodType<{id: string}>>(name: keyof Shown, row: Row): readonly z.infer<Row>[] {
  const {file} = referenceTables[name];
  return readTable(file, readData(file), row);
}

/** What the model is held against, with every column checked. */
export const measuredTables = {
  otherSystems: typed("otherSystems", otherSystemRow),
  prismOperations: typed("prismOperations", prismOperationRow),
  lokiSizes: typed("lokiSizes", lokiSizeRow),
  metal3Setups: typed("metal3Setups", scaleSetupRow),
  metal3Idle: typed("metal3Idle", podUseRow),
  acmHub: typed("acmHub", hubUseRow),
  hubDatabase: typed("hubDatabase", hubDatabaseRow),
  hostedControlPlanes: typed("hostedControlPlanes", hostedControlPlaneRow),
  openshiftNodes: typed("openshiftNodes", openshiftNodeRow),
  prometheusHosts: typed("prometheusHosts", prometheusHostRow),
  fieldReports: typed("fieldReports", fieldReportRow),
  etcdBenchmarks: typed("etcdBenchmarks", etcdBenchmarkRow),
  etcdLoad: typed("etcdLoad", etcdLoadRow),
  capiRuns: typed("capiRuns", capiRunRow),
  capiFigures: typed("capiFigures", capiFigureRow),
  capiObjects: typed("capiObjects", capiObjectsRow),
  regionLatency: typed("regionLatency", regionLatencyRow),
  prometheusLoad: typed("prometheusLoad", prometheusLoadRow),
  figures: typed("figures", figureRow)
};

export type Reference = Omit<Shown, keyof typeof measuredTables> & typeof measuredTables;
