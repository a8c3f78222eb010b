// Loads the measurement tables and validates every column.

import {z} from "zod";
import {readDataFile} from "../data/read-data.js";
import {
  createRowSchemaWithCitation,
  createRowSchemaWithCitationAndNote,
  enumCellSchema,
  integerCellSchema,
  nonNegativeNumberCellSchema,
  nullableCellSchema,
  optionalTemplateCellSchema,
  optionalTextCellSchema,
  parseDataTable,
  signedNumberCellSchema,
  templateCellSchema,
  textCellSchema,
  yesNoCellSchema
} from "../lib/inputs/catalog/read-table.js";
import {referenceTableDefinitions, type ReferenceTables as Shown} from "../lib/inputs/catalog/tables.js";
import {
  argoCdLoadRowSchema,
  argoCdWanRowSchema,
  autoscalerLoadRowSchema,
  capiMeasurementRowSchema,
  capiObjectsRowSchema,
  capiRunRowSchema,
  capiWanRowSchema,
  etcdLoadRowSchema,
  fluxLoadRowSchema,
  fluxWanRowSchema,
  prometheusLoadRowSchema,
  remoteWriteLoadRowSchema,
  remoteWriteWanRowSchema,
  thanosLoadRowSchema,
  workloadSeriesRowSchema
} from "./lab-schemas.js";

/** One component of a Loki installation, sized for an ingest range that excludes its upper bound. */
const lokiSizeRow = createRowSchemaWithCitationAndNote({
  tier: enumCellSchema(["below-3", "3-to-30", "30"]),
  ingestTBPerDayFrom: integerCellSchema,
  ingestTBPerDayTo: nullableCellSchema(integerCellSchema),
  component: textCellSchema,
  replicas: integerCellSchema,
  vcpuEach: nonNegativeNumberCellSchema,
  memoryGiBEach: nonNegativeNumberCellSchema
});

const podUseRow = createRowSchemaWithCitationAndNote({
  component: textCellSchema,
  instance: integerCellSchema,
  cpuMillicores: integerCellSchema,
  memoryMiB: integerCellSchema
});

/** A hub's peak usage. Each component's peak is independent, so they do not add up to the hub's total. */
const hubUseRow = createRowSchemaWithCitationAndNote({
  clusters: integerCellSchema,
  etcdDbMB: nonNegativeNumberCellSchema,
  kubeApiMemoryGB: nonNegativeNumberCellSchema,
  otherMemoryGB: nonNegativeNumberCellSchema,
  obsMemoryGB: nonNegativeNumberCellSchema,
  acmOtherMemoryGB: nonNegativeNumberCellSchema,
  hubMemoryGB: nonNegativeNumberCellSchema,
  kubeApiCores: nonNegativeNumberCellSchema,
  otherCores: nonNegativeNumberCellSchema,
  obsCores: nonNegativeNumberCellSchema,
  acmOtherCores: nonNegativeNumberCellSchema,
  hubCores: nonNegativeNumberCellSchema,
  timeSeries: integerCellSchema
});

/** Another cluster manager, with the total hardware that it used or that its vendor requires. */
const otherSystemRow = createRowSchemaWithCitationAndNote({
  system: textCellSchema,
  clusters: integerCellSchema,
  machines: nullableCellSchema(integerCellSchema),
  nodes: nullableCellSchema(integerCellSchema),
  vcpu: nullableCellSchema(nonNegativeNumberCellSchema),
  memoryGiB: nullableCellSchema(nonNegativeNumberCellSchema),
  isUse: yesNoCellSchema,
  withdrawn: yesNoCellSchema
});

const hubDatabaseRow = createRowSchemaWithCitationAndNote({
  hubs: integerCellSchema,
  clusters: integerCellSchema,
  policies: integerCellSchema,
  days: integerCellSchema,
  databaseRows: integerCellSchema,
  memoryGB: nonNegativeNumberCellSchema,
  diskGB: nonNegativeNumberCellSchema
});

const hostedControlPlaneRow = createRowSchemaWithCitationAndNote({
  requestsPerSecond: integerCellSchema,
  printed: textCellSchema,
  vcpu: nonNegativeNumberCellSchema,
  memoryGiB: nonNegativeNumberCellSchema
});

const openshiftNodeRow = createRowSchemaWithCitationAndNote({
  role: enumCellSchema(["control-plane", "infrastructure"]),
  network: optionalTextCellSchema,
  workers: integerCellSchema,
  namespaces: integerCellSchema,
  vcpu: integerCellSchema,
  memoryGiB: integerCellSchema
});

const prometheusHostRow = createRowSchemaWithCitationAndNote({
  workers: integerCellSchema,
  pods: integerCellSchema,
  samplesPerSecond: integerCellSchema,
  vcpu: integerCellSchema,
  memoryGiB: integerCellSchema,
  days: integerCellSchema,
  writtenGB: integerCellSchema,
  diskGB: integerCellSchema
});

/** A publicly reported value that the model can predict from a scenario or a series count. */
const fieldReportRow = createRowSchemaWithCitationAndNote({
  figure: enumCellSchema([
    "prometheus-memory",
    "state-metrics-memory",
    "object-storage",
    "thanos-store-memory",
    "thanos-scratch",
    "metrics-stack-memory",
    "ironic-memory",
    "ironic-cpu",
    "kamaji-memory",
    "kamaji-cpu",
    "creation-hours",
    "repo-server-memory",
    "argo-controller-memory",
    "operator-objects",
    "platform-memory",
    "worker-cpu-requests",
    "worker-memory-requests",
    "api-server-cpu",
    "api-server-memory",
    "etcd-database",
    "autoscaler-memory",
    "thanos-query-memory",
    "fleet-prometheus-memory",
    "prometheus-disk"
  ]),
  /** Whether the report counts as a check. If it does not, the note says why. */
  isCheck: yesNoCellSchema,
  /** Describes the scale at which the value was observed. */
  at: textCellSchema,
  /** The system as a link query, or empty if the series count is enough. */
  scenario: optionalTextCellSchema,
  series: nullableCellSchema(integerCellSchema),
  seriesChurn: nullableCellSchema(nonNegativeNumberCellSchema),
  value: nonNegativeNumberCellSchema,
  unit: textCellSchema
});

export type FieldReport = z.infer<typeof fieldReportRow>;

const prismOperationRow = createRowSchemaWithCitation({
  operation: textCellSchema,
  secondsLow: integerCellSchema,
  secondsHigh: integerCellSchema,
  concurrencyLow: nullableCellSchema(integerCellSchema),
  concurrencyHigh: nullableCellSchema(integerCellSchema),
  advice: textCellSchema
});

const regionLatencyRow = createRowSchemaWithCitation({
  from: textCellSchema,
  fromLatitude: signedNumberCellSchema,
  fromLongitude: signedNumberCellSchema,
  to: textCellSchema,
  toLatitude: signedNumberCellSchema,
  toLongitude: signedNumberCellSchema,
  rttMs: nonNegativeNumberCellSchema
});

/** The message templates that label a measurement. `shown` measurements are for reference only. */
const figureRow = z.strictObject({
  id: textCellSchema,
  system: textCellSchema,
  what: templateCellSchema,
  unit: optionalTextCellSchema,
  shown: yesNoCellSchema,
  note: optionalTemplateCellSchema
});

const scaleSetupRow = createRowSchemaWithCitationAndNote({
  label: textCellSchema,
  simulates: textCellSchema,
  apiServerMiBPerCluster: nullableCellSchema(integerCellSchema),
  backingClusters: nullableCellSchema(integerCellSchema),
  vmVcpu: nullableCellSchema(integerCellSchema),
  vmMemoryGiB: nullableCellSchema(integerCellSchema),
  capiVersion: optionalTextCellSchema
});

function loadTable<Row extends z.ZodType<{id: string}>>(name: keyof Shown, row: Row): readonly z.infer<Row>[] {
  const {file} = referenceTableDefinitions[name];
  return parseDataTable(file, readDataFile(file), row);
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
  etcdLoad: loadTable("etcdLoad", etcdLoadRowSchema),
  capiRuns: loadTable("capiRuns", capiRunRowSchema),
  capiFigures: loadTable("capiFigures", capiMeasurementRowSchema),
  capiObjects: loadTable("capiObjects", capiObjectsRowSchema),
  regionLatency: loadTable("regionLatency", regionLatencyRow),
  thanosLoad: loadTable("thanosLoad", thanosLoadRowSchema),
  workloadSeries: loadTable("workloadSeries", workloadSeriesRowSchema),
  prometheusLoad: loadTable("prometheusLoad", prometheusLoadRowSchema),
  argoCdLoad: loadTable("argoCdLoad", argoCdLoadRowSchema),
  fluxLoad: loadTable("fluxLoad", fluxLoadRowSchema),
  autoscalerLoad: loadTable("autoscalerLoad", autoscalerLoadRowSchema),
  remoteWriteLoad: loadTable("remoteWriteLoad", remoteWriteLoadRowSchema),
  capiWan: loadTable("capiWan", capiWanRowSchema),
  argoCdWan: loadTable("argoCdWan", argoCdWanRowSchema),
  fluxWan: loadTable("fluxWan", fluxWanRowSchema),
  remoteWriteWan: loadTable("remoteWriteWan", remoteWriteWanRowSchema),
  figures: loadTable("figures", figureRow)
};

export type Reference = Omit<Shown, keyof typeof measuredTables> & typeof measuredTables;
