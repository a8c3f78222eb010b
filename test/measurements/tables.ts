import {z} from "zod";
import {
  capiMeasurementRowSchema,
  capiObjectsRowSchema,
  capiRunRowSchema,
  etcdLoadRowSchema,
  prometheusLoadRowSchema
} from "../../lab/schemas.js";
import {readDataFile} from "../../src/data/read-data.js";
import {
  createRowWithNoteSchema,
  createSourcedRowSchema,
  enumCellSchema,
  integerCellSchema,
  nullableCellSchema,
  optionalTextCellSchema,
  parseDataTable,
  quantityCellSchema,
  signedCellSchema,
  textCellSchema,
  yesNoCellSchema
} from "../../src/lib/catalog/read-table.js";
import {referenceTables, type ReferenceTables as Shown} from "../../src/lib/catalog/tables.js";

/** One component of a Loki installation, sized for an ingest from, inclusive, to, exclusive. */
const lokiSizeRow = createRowWithNoteSchema({
  tier: enumCellSchema(["below-3", "3-to-30", "30"]),
  ingestTBPerDayFrom: integerCellSchema,
  ingestTBPerDayTo: nullableCellSchema(integerCellSchema),
  component: textCellSchema,
  replicas: integerCellSchema,
  vcpuEach: quantityCellSchema,
  memoryGiBEach: quantityCellSchema
});

const podUseRow = createRowWithNoteSchema({
  component: textCellSchema,
  instance: integerCellSchema,
  cpuMillicores: integerCellSchema,
  memoryMiB: integerCellSchema
});

/** Use of a hub at its peak: parts are maxima of their own, so they do not add up to the hub's. */
const hubUseRow = createRowWithNoteSchema({
  clusters: integerCellSchema,
  etcdDbMB: quantityCellSchema,
  kubeApiMemoryGB: quantityCellSchema,
  otherMemoryGB: quantityCellSchema,
  obsMemoryGB: quantityCellSchema,
  acmOtherMemoryGB: quantityCellSchema,
  hubMemoryGB: quantityCellSchema,
  kubeApiCores: quantityCellSchema,
  otherCores: quantityCellSchema,
  obsCores: quantityCellSchema,
  acmOtherCores: quantityCellSchema,
  hubCores: quantityCellSchema,
  timeSeries: integerCellSchema
});

/** Another system that manages clusters, with the hardware it used or its maker asks for, in total. */
const otherSystemRow = createRowWithNoteSchema({
  system: textCellSchema,
  clusters: integerCellSchema,
  machines: nullableCellSchema(integerCellSchema),
  nodes: nullableCellSchema(integerCellSchema),
  vcpu: nullableCellSchema(quantityCellSchema),
  memoryGiB: nullableCellSchema(quantityCellSchema),
  isUse: yesNoCellSchema,
  withdrawn: yesNoCellSchema
});

const hubDatabaseRow = createRowWithNoteSchema({
  hubs: integerCellSchema,
  clusters: integerCellSchema,
  policies: integerCellSchema,
  days: integerCellSchema,
  databaseRows: integerCellSchema,
  memoryGB: quantityCellSchema,
  diskGB: quantityCellSchema
});

const hostedControlPlaneRow = createRowWithNoteSchema({
  requestsPerSecond: integerCellSchema,
  printed: textCellSchema,
  vcpu: quantityCellSchema,
  memoryGiB: quantityCellSchema
});

const openshiftNodeRow = createRowWithNoteSchema({
  role: enumCellSchema(["control-plane", "infrastructure"]),
  network: optionalTextCellSchema,
  workers: integerCellSchema,
  namespaces: integerCellSchema,
  vcpu: integerCellSchema,
  memoryGiB: integerCellSchema
});

const prometheusHostRow = createRowWithNoteSchema({
  workers: integerCellSchema,
  pods: integerCellSchema,
  samplesPerSecond: integerCellSchema,
  vcpu: integerCellSchema,
  memoryGiB: integerCellSchema,
  days: integerCellSchema,
  writtenGB: integerCellSchema,
  diskGB: integerCellSchema
});

/** What others told of their systems: a figure that the model has as well, for a scenario or for a number of series. */
const fieldReportRow = createRowWithNoteSchema({
  figure: enumCellSchema([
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
  isCheck: yesNoCellSchema,
  /** Where it was seen, in words. */
  at: textCellSchema,
  /** The system as a link has it; empty where the number of series says enough. */
  scenario: optionalTextCellSchema,
  series: nullableCellSchema(integerCellSchema),
  seriesChurn: nullableCellSchema(quantityCellSchema),
  value: quantityCellSchema,
  unit: textCellSchema
});

const etcdBenchmarkRow = createRowWithNoteSchema({
  figure: textCellSchema,
  clients: nullableCellSchema(integerCellSchema),
  keyBytes: nullableCellSchema(integerCellSchema),
  valueBytes: nullableCellSchema(integerCellSchema),
  value: quantityCellSchema,
  unit: textCellSchema
});

export type FieldReport = z.infer<typeof fieldReportRow>;

const prismOperationRow = createSourcedRowSchema({
  operation: textCellSchema,
  secondsLow: integerCellSchema,
  secondsHigh: integerCellSchema,
  concurrencyLow: nullableCellSchema(integerCellSchema),
  concurrencyHigh: nullableCellSchema(integerCellSchema),
  advice: textCellSchema
});

const regionLatencyRow = createSourcedRowSchema({
  from: textCellSchema,
  fromLatitude: signedCellSchema,
  fromLongitude: signedCellSchema,
  to: textCellSchema,
  toLatitude: signedCellSchema,
  toLongitude: signedCellSchema,
  rttMs: quantityCellSchema
});

/** The words of a measured figure that the model predicts, with places; `shown` figures are no checks. */
const figureRow = z.strictObject({
  id: textCellSchema,
  system: textCellSchema,
  what: textCellSchema,
  unit: optionalTextCellSchema,
  shown: yesNoCellSchema,
  note: optionalTextCellSchema
});

const scaleSetupRow = createRowWithNoteSchema({
  label: textCellSchema,
  simulates: textCellSchema,
  apiServerMiBPerCluster: nullableCellSchema(integerCellSchema),
  backingClusters: nullableCellSchema(integerCellSchema),
  vmVcpu: nullableCellSchema(integerCellSchema),
  vmMemoryGiB: nullableCellSchema(integerCellSchema),
  capiVersion: optionalTextCellSchema
});

function typed<Row extends z.ZodType<{id: string}>>(name: keyof Shown, row: Row): readonly z.infer<Row>[] {
  const {file} = referenceTables[name];
  return parseDataTable(file, readDataFile(file), row);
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
  etcdLoad: typed("etcdLoad", etcdLoadRowSchema),
  capiRuns: typed("capiRuns", capiRunRowSchema),
  capiFigures: typed("capiFigures", capiMeasurementRowSchema),
  capiObjects: typed("capiObjects", capiObjectsRowSchema),
  regionLatency: typed("regionLatency", regionLatencyRow),
  prometheusLoad: typed("prometheusLoad", prometheusLoadRowSchema),
  figures: typed("figures", figureRow)
};

export type Reference = Omit<Shown, keyof typeof measuredTables> & typeof measuredTables;
