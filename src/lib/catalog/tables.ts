import type {z} from "zod";
import * as demand from "./demand-schemas.js";
import * as configuration from "./flag-schemas.js";
import * as operations from "./operations-schemas.js";
import * as platform from "./platform-schemas.js";
import type {CloudProvider, PriceBook} from "./price-books.js";
import type {ShapeRow} from "./price-schemas.js";
import {anyRow, quotedRow} from "./read-table.js";
import * as reference from "./reference-schemas.js";
import * as guide from "./schemas.js";

/** Which folders of data/providers must have rows of a table: all, those with versions of their own, or none. */
type Need = "all" | "versioned" | "none";

export interface Table<Row extends z.ZodType<{id: string}> = z.ZodType<{id: string}>> {
  /** The folders of providers add to it by a file of the same name; one below `providers/*` has no other rows. */
  readonly file: string;
  readonly row: Row;
  readonly ofProviders?: Need | undefined;
  /** The CSV files that make up the table, without their extension, if `file` is a directory. */
  readonly parts?: readonly string[];
}

function table<Row extends Table["row"]>(file: string, row: Row, ofProviders?: Need): Table<Row> {
  return {file, row, ofProviders};
}

/** The tables the model computes with; every page loads them. */
export const modelTables = {
  sources: table("sources.csv", guide.sourceRow, "none"),
  tiers: table("guide/tiers.csv", guide.tierRow),
  bill: table("guide/bill.csv", guide.billRow),
  stated: table("guide/stated-totals.csv", guide.statedRow),
  settings: table("guide/settings.csv", guide.settingRow),
  editions: table("guide/editions.csv", guide.editionRow),
  ladder: table("ladder/control-plane.csv", guide.rungRow),
  storagePerformance: table("ladder/storage-performance.csv", guide.storagePerformanceRow),
  targets: table("upstream/targets.csv", guide.settingRow),
  rules: table("rules.csv", guide.ruleRow),
  objectKinds: table("demand/object-kinds.csv", demand.objectKindRow, "all"),
  cachedKinds: table("demand/cached-kinds.csv", demand.cachedKindRow, "none"),
  seriesPerObject: table("demand/series-per-object.csv", demand.seriesRow),
  diskWrites: table("demand/disk-writes.csv", demand.diskWritesRow),
  hostedFlavours: table("demand/hosted-control-planes.csv", demand.hostedRow),
  tenants: table("demand/tenants.csv", demand.tenantRow),
  platforms: table("platform/platforms.csv", platform.platformRow),
  components: table("platform/components.csv", platform.componentRow),
  watchers: table("platform/watchers.csv", platform.watcherRow),
  makerSizes: table("platform/sizes.csv", platform.makerSizeRow),
  platformUse: table("platform/use.csv", platform.platformUseRow),
  largestRuns: table("demand/largest-runs.csv", demand.largestRunRow),
  constants: table("demand/constants.csv", demand.constantRow),
  limits: table("limits.csv", demand.limitRow, "none"),
  providerLimits: table("providers/*/quotas.csv", operations.providerLimitRow, "all"),
  spreads: table("risk/spreads.csv", demand.constantRow),
  reconcilers: table("capi/reconcilers.csv", demand.reconcilerRow),
  acmObservability: table("upstream/acm-observability.csv", reference.acmCoefficientRow),
  etcdClasses: table("upstream/etcd-hardware-classes.csv", reference.etcdClassRow),
  capiDefaults: table("capi/flag-defaults.csv", reference.capiDefaultRow, "versioned"),
  capiVersions: table("capi/versions.csv", reference.capiVersionRow, "versioned"),
  capiContracts: table("capi/contracts.csv", reference.capiContractRow),
  rolloutConstants: table("rollout/constants.csv", demand.constantRow, "all"),
  rolloutBatches: table("rollout/batches.csv", guide.batchRow),
  rolloutChecks: table("rollout/checks.csv", guide.checkRow),
  metal3ScaleOut: table("measurements/metal3-scale-out.csv", reference.scaleOutRow),
  layoutConstants: table("layouts/constants.csv", demand.constantRow),
  clusterctl: table("layouts/clusterctl.csv", guide.clusterctlRow),
  notIncluded: table("not-included.csv", guide.notIncludedRow),
  noticeTexts: table("text/notices.csv", guide.noticeTextRow),
  sentences: {
    ...table("text/messages", guide.sentenceRow),
    parts: ["comparison", "cost", "failures", "growth", "layouts", "plan", "rollout"]
  }
};

/** The tables of which no code reads a column: they are shown as they are, and tests hold the model against them. */
const shownTables = {
  inMemoryProvider: table("capi/in-memory-provider.csv", quotedRow),
  creationWrites: table("demand/creation-writes.csv", quotedRow),
  karmada: table("guide/karmada.csv", quotedRow),
  paypal: table("guide/paypal.csv", quotedRow),
  prismOperations: table("guide/prism-central-operations.csv", quotedRow),
  ladderBeyond: table("ladder/beyond.csv", quotedRow),
  etcdHardware: table("ladder/etcd-hardware.csv", quotedRow),
  regionLatency: table("layouts/region-latency.csv", quotedRow),
  acmHub: table("measurements/acm-hub.csv", quotedRow),
  capiFigures: table("measurements/capi-figures.csv", anyRow),
  capiObjects: table("measurements/capi-objects.csv", anyRow),
  capiRuns: table("measurements/capi-runs.csv", quotedRow),
  etcdBenchmarks: table("measurements/etcd-benchmarks.csv", quotedRow),
  etcdLoad: table("measurements/etcd-load.csv", quotedRow),
  fieldReports: table("measurements/field-reports.csv", quotedRow),
  hostedControlPlanes: table("measurements/hosted-control-planes.csv", quotedRow),
  hubDatabase: table("measurements/hub-database.csv", quotedRow),
  metal3Idle: table("measurements/metal3-idle.csv", quotedRow),
  metal3Setups: table("measurements/metal3-setups.csv", quotedRow),
  openshiftNodes: table("measurements/openshift-nodes.csv", quotedRow),
  otherSystems: table("measurements/other-systems.csv", quotedRow),
  prometheusHosts: table("measurements/prometheus-hosts.csv", quotedRow),
  prometheusLoad: table("measurements/prometheus-load.csv", quotedRow),
  diagrams: table("operations/diagrams.csv", quotedRow),
  nkpFeatures: table("operations/nkp-features.csv", quotedRow),
  reading: table("operations/reading.csv", quotedRow),
  tools: table("operations/tools.csv", quotedRow),
  figures: table("text/figures.csv", anyRow),
  kep95: table("upstream/kep-95.csv", quotedRow),
  lokiSizes: table("upstream/loki-sizes.csv", quotedRow),
  prometheusGuidance: table("upstream/prometheus-guidance.csv", quotedRow),
  thanosGuidance: table("upstream/thanos-guidance.csv", quotedRow)
};

/** The tables that are only shown, that explain why another figure is used, or that the model of one page needs. */
export const referenceTables = {
  ...shownTables,
  corrections: table("corrections.yaml", guide.correctionRow),
  prismSizes: table("guide/prism-central-sizes.csv", guide.prismSizeRow),
  kubernetesThresholds: table("upstream/kubernetes-thresholds.csv", reference.thresholdRow),
  workloadConstants: table("workload/constants.csv", demand.constantRow),
  workloadFigures: table("workload/figures.yaml", demand.workloadFigureRow),
  workloadLimits: table("workload/limits.csv", demand.workloadLimitRow),
  workloadPractices: table("workload/practices.csv", guide.practiceRow),
  notPredicted: table("not-predicted.csv", guide.notPredictedRow)
};

/** The tables that configuration is generated from; only the pages that do so load them. */
export const configTables = {
  flags: table("flags/flags.csv", configuration.flagRow, "versioned"),
  changedDefaults: table("flags/changed-defaults.csv", configuration.changedDefaultRow, "none"),
  wrongFlags: table("flags/wrong-flags.csv", configuration.wrongFlagRow, "none"),
  featureGates: table("flags/feature-gates.csv", configuration.featureGateRow, "none"),
  admissionPlugins: table("flags/admission-plugins.csv", configuration.featureGateRow),
  flagRanges: table("flags/flag-ranges.csv", configuration.flagRangeRow, "none"),
  componentNames: table("flags/component-names.csv", configuration.componentNameRow),
  oldestVersions: table("flags/oldest-versions.csv", configuration.oldestVersionRow, "versioned"),
  configVersions: table("flags/versions.csv", configuration.configVersionRow),
  managers: table("flags/managers.csv", configuration.managerRow, "versioned"),
  capiSupport: table("flags/capi-support.csv", configuration.capiSupportRow),
  providerContracts: table("providers/*/contracts.csv", configuration.providerContractRow, "versioned"),
  operators: table("providers/*/operators.csv", configuration.operatorRow, "none"),
  providerReconcilers: table("providers/*/reconcilers.csv", configuration.providerReconcilerRow, "none"),
  infrastructure: table("providers/*/infrastructure.csv", configuration.infrastructureRow, "versioned"),
  providerTemplates: table("providers/*/template.yaml", configuration.providerTemplateRow, "versioned"),
  platformSetups: table("flags/platform-setups.yaml", configuration.platformSetupRow),
  controlPlaneProviders: table("flags/control-plane-providers.yaml", configuration.controlPlaneProviderRow),
  variables: table("flags/variables.yaml", configuration.variableRow, "none"),
  objects: table("flags/objects.yaml", configuration.objectsRow, "none"),
  addons: table("providers/*/addons.csv", configuration.addonRow, "versioned"),
  stateMetrics: table("flags/state-metrics.csv", configuration.stateMetricRow),
  panels: table("flags/panels.csv", configuration.panelRow),
  settings: table("flags/settings.yaml", configuration.settingRow),
  priorityLevels: table("flags/priority-levels.csv", configuration.priorityLevelRow),
  configRules: table("flags/rules.csv", guide.ruleRow)
};

/** The tables of what to do and to order, which only the pages load that tell it. */
export const operationsTables = {
  stepLists: table("operations/lists.csv", operations.stepListRow),
  phases: table("operations/phases.csv", operations.phaseRow),
  steps: table("operations/steps.csv", operations.stepRow),
  stepValues: table("operations/values.csv", operations.stepValueRow),
  orders: table("text/orders.csv", guide.orderTextRow),
  headings: table("lists/headings.csv", operations.headingRow),
  quoted: table("lists/quoted.csv", operations.quotedItemRow),
  listSentences: table("lists/sentences.csv", guide.sentenceRow),
  alerts: table("operations/alerts.yaml", operations.alertRow),
  queries: table("operations/queries.yaml", operations.queryRow),
  troubleshooting: table("operations/troubleshooting.yaml", operations.troubleRow),
  knownFixes: table("operations/known-fixes.csv", operations.fixRow)
};

export type LargestInstance = Pick<ShapeRow, "id" | "vcpu" | "memoryGiB" | "source" | "section" | "kind"> & {
  readonly label: string;
};

export type Tables<T extends Record<string, {row: z.ZodType}>> = {
  readonly [K in keyof T]: readonly z.infer<T[K]["row"]>[];
};

/**
 * What the model computes with; `version` names the state of all files that it is read from. Pages add the price book of
 * the scenario once they have loaded it; without one a plan has no cost.
 */
export type Catalog = Tables<typeof modelTables> & {
  readonly version: string;
  readonly largestInstances: Readonly<Record<CloudProvider, LargestInstance>>;
  readonly prices?: PriceBook;
};

export type Reference = Tables<typeof referenceTables>;

export interface Manifest {
  /** The comment on its top: what it is and how it is applied. */
  readonly about: string;
  readonly documents: readonly object[];
}

export type ConfigTables = Tables<typeof configTables> & {
  /** The files of data/scripts and data/manifests, by their paths there. */
  readonly scripts: Readonly<Record<string, string>>;
  readonly manifests: Readonly<Record<string, Manifest>>;
};
export type Operations = Tables<typeof operationsTables>;

/** What the operations page loads, so that it needs no other table of the reference. */
export type OperationsPage = Operations & Pick<Reference, "prismSizes">;
