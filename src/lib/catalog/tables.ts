// Lists every table in data/ with its row schema, grouped by which pages load it, and derives the catalog types.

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

/** The providers that must supply rows for a table: all of them, those with their own releases, or none. */
type RequiredProviders = "all" | "versioned" | "none";

/** Describes where a data table is stored and how its rows are validated. */
export interface Table<Row extends z.ZodType<{id: string}> = z.ZodType<{id: string}>> {
  /** The path below data/. A path that starts with `providers/*` means that only providers supply rows. */
  readonly file: string;
  readonly row: Row;
  /** The providers that must add rows in a file of the same name. If it is absent, provider folders are not read. */
  readonly ofProviders?: RequiredProviders | undefined;
  /** The CSV files that make up the table, without their extension, if `file` is a directory. */
  readonly parts?: readonly string[];
}

function defineTable<Row extends Table["row"]>(
  file: string,
  schema: Row,
  requiredProviders?: RequiredProviders
): Table<Row> {
  return {file, row: schema, ofProviders: requiredProviders};
}

/** Every page loads these tables, which the sizing model requires. */
export const modelTables = {
  sources: defineTable("sources.csv", guide.sourceRow, "none"),
  tiers: defineTable("guide/tiers.csv", guide.tierRow),
  bill: defineTable("guide/bill.csv", guide.billRow),
  stated: defineTable("guide/stated-totals.csv", guide.statedRow),
  settings: defineTable("guide/settings.csv", guide.settingRow),
  editions: defineTable("guide/editions.csv", guide.editionRow),
  ladder: defineTable("ladder/control-plane.csv", guide.rungRow),
  storagePerformance: defineTable("ladder/storage-performance.csv", guide.storagePerformanceRow),
  targets: defineTable("upstream/targets.csv", guide.settingRow),
  rules: defineTable("rules.csv", guide.ruleRow),
  objectKinds: defineTable("demand/object-kinds.csv", demand.objectKindRow, "all"),
  cachedKinds: defineTable("demand/cached-kinds.csv", demand.cachedKindRow, "none"),
  seriesPerObject: defineTable("demand/series-per-object.csv", demand.seriesRow),
  diskWrites: defineTable("demand/disk-writes.csv", demand.diskWritesRow),
  hostedFlavours: defineTable("demand/hosted-control-planes.csv", demand.hostedRow),
  tenants: defineTable("demand/tenants.csv", demand.tenantRow),
  platforms: defineTable("platform/platforms.csv", platform.platformRow),
  components: defineTable("platform/components.csv", platform.componentRow),
  watchers: defineTable("platform/watchers.csv", platform.watcherRow),
  makerSizes: defineTable("platform/sizes.csv", platform.makerSizeRow),
  platformUse: defineTable("platform/use.csv", platform.platformUseRow),
  largestRuns: defineTable("demand/largest-runs.csv", demand.largestRunRow),
  constants: defineTable("demand/constants.csv", demand.constantRow),
  limits: defineTable("limits.csv", demand.limitRow, "none"),
  providerLimits: defineTable("providers/*/quotas.csv", operations.providerLimitRow, "all"),
  spreads: defineTable("risk/spreads.csv", demand.constantRow),
  reconcilers: defineTable("capi/reconcilers.csv", demand.reconcilerRow),
  acmObservability: defineTable("upstream/acm-observability.csv", reference.acmCoefficientRow),
  etcdClasses: defineTable("upstream/etcd-hardware-classes.csv", reference.etcdClassRow),
  capiDefaults: defineTable("capi/flag-defaults.csv", reference.capiDefaultRow, "versioned"),
  capiVersions: defineTable("capi/versions.csv", reference.capiVersionRow, "versioned"),
  capiContracts: defineTable("capi/contracts.csv", reference.capiContractRow),
  rolloutConstants: defineTable("rollout/constants.csv", demand.constantRow, "all"),
  rolloutBatches: defineTable("rollout/batches.csv", guide.batchRow),
  rolloutChecks: defineTable("rollout/checks.csv", guide.checkRow),
  metal3ScaleOut: defineTable("measurements/metal3-scale-out.csv", reference.scaleOutRow),
  layoutConstants: defineTable("layouts/constants.csv", demand.constantRow),
  clusterctl: defineTable("layouts/clusterctl.csv", guide.clusterctlRow),
  notIncluded: defineTable("not-included.csv", guide.notIncludedRow),
  noticeTexts: defineTable("text/notices.csv", guide.noticeTextRow),
  sentences: {
    ...defineTable("text/messages", guide.sentenceRow),
    parts: ["comparison", "cost", "failures", "growth", "layouts", "plan", "rollout"]
  }
};

/** No code reads specific columns of these tables. They are displayed as is, and tests compare the model with them. */
const displayOnlyTables = {
  inMemoryProvider: defineTable("capi/in-memory-provider.csv", quotedRow),
  creationWrites: defineTable("demand/creation-writes.csv", quotedRow),
  karmada: defineTable("guide/karmada.csv", quotedRow),
  paypal: defineTable("guide/paypal.csv", quotedRow),
  prismOperations: defineTable("guide/prism-central-operations.csv", quotedRow),
  ladderBeyond: defineTable("ladder/beyond.csv", quotedRow),
  etcdHardware: defineTable("ladder/etcd-hardware.csv", quotedRow),
  regionLatency: defineTable("layouts/region-latency.csv", quotedRow),
  acmHub: defineTable("measurements/acm-hub.csv", quotedRow),
  capiFigures: defineTable("measurements/capi-figures.csv", anyRow),
  capiObjects: defineTable("measurements/capi-objects.csv", anyRow),
  capiRuns: defineTable("measurements/capi-runs.csv", quotedRow),
  etcdBenchmarks: defineTable("measurements/etcd-benchmarks.csv", quotedRow),
  etcdLoad: defineTable("measurements/etcd-load.csv", quotedRow),
  fieldReports: defineTable("measurements/field-reports.csv", quotedRow),
  hostedControlPlanes: defineTable("measurements/hosted-control-planes.csv", quotedRow),
  hubDatabase: defineTable("measurements/hub-database.csv", quotedRow),
  metal3Idle: defineTable("measurements/metal3-idle.csv", quotedRow),
  metal3Setups: defineTable("measurements/metal3-setups.csv", quotedRow),
  openshiftNodes: defineTable("measurements/openshift-nodes.csv", quotedRow),
  otherSystems: defineTable("measurements/other-systems.csv", quotedRow),
  prometheusHosts: defineTable("measurements/prometheus-hosts.csv", quotedRow),
  prometheusLoad: defineTable("measurements/prometheus-load.csv", quotedRow),
  diagrams: defineTable("operations/diagrams.csv", quotedRow),
  nkpFeatures: defineTable("operations/nkp-features.csv", quotedRow),
  reading: defineTable("operations/reading.csv", quotedRow),
  tools: defineTable("operations/tools.csv", quotedRow),
  figures: defineTable("text/figures.csv", anyRow),
  kep95: defineTable("upstream/kep-95.csv", quotedRow),
  lokiSizes: defineTable("upstream/loki-sizes.csv", quotedRow),
  prometheusGuidance: defineTable("upstream/prometheus-guidance.csv", quotedRow),
  thanosGuidance: defineTable("upstream/thanos-guidance.csv", quotedRow)
};

/** These tables are only displayed, document corrections to sources, or serve the model of a single page. */
export const referenceTables = {
  ...displayOnlyTables,
  corrections: defineTable("corrections.yaml", guide.correctionRow),
  prismSizes: defineTable("guide/prism-central-sizes.csv", guide.prismSizeRow),
  kubernetesThresholds: defineTable("upstream/kubernetes-thresholds.csv", reference.thresholdRow),
  workloadConstants: defineTable("workload/constants.csv", demand.constantRow),
  workloadFigures: defineTable("workload/figures.yaml", demand.workloadFigureRow),
  workloadLimits: defineTable("workload/limits.csv", demand.workloadLimitRow),
  workloadPractices: defineTable("workload/practices.csv", guide.practiceRow),
  notPredicted: defineTable("not-predicted.csv", guide.notPredictedRow)
};

/** These tables drive the generated configuration. Only the pages that generate configuration load them. */
export const configTables = {
  flags: defineTable("flags/flags.csv", configuration.flagRow, "versioned"),
  changedDefaults: defineTable("flags/changed-defaults.csv", configuration.changedDefaultRow, "none"),
  wrongFlags: defineTable("flags/wrong-flags.csv", configuration.wrongFlagRow, "none"),
  featureGates: defineTable("flags/feature-gates.csv", configuration.featureGateRow, "none"),
  admissionPlugins: defineTable("flags/admission-plugins.csv", configuration.featureGateRow),
  flagRanges: defineTable("flags/flag-ranges.csv", configuration.flagRangeRow, "none"),
  componentNames: defineTable("flags/component-names.csv", configuration.componentNameRow),
  oldestVersions: defineTable("flags/oldest-versions.csv", configuration.oldestVersionRow, "versioned"),
  configVersions: defineTable("flags/versions.csv", configuration.configVersionRow),
  managers: defineTable("flags/managers.csv", configuration.managerRow, "versioned"),
  capiSupport: defineTable("flags/capi-support.csv", configuration.capiSupportRow),
  providerContracts: defineTable("providers/*/contracts.csv", configuration.providerContractRow, "versioned"),
  operators: defineTable("providers/*/operators.csv", configuration.operatorRow, "none"),
  providerReconcilers: defineTable("providers/*/reconcilers.csv", configuration.providerReconcilerRow, "none"),
  infrastructure: defineTable("providers/*/infrastructure.csv", configuration.infrastructureRow, "versioned"),
  providerTemplates: defineTable("providers/*/template.yaml", configuration.providerTemplateRow, "versioned"),
  platformSetups: defineTable("flags/platform-setups.yaml", configuration.platformSetupRow),
  controlPlaneProviders: defineTable("flags/control-plane-providers.yaml", configuration.controlPlaneProviderRow),
  variables: defineTable("flags/variables.yaml", configuration.variableRow, "none"),
  objects: defineTable("flags/objects.yaml", configuration.objectsRow, "none"),
  addons: defineTable("providers/*/addons.csv", configuration.addonRow, "versioned"),
  stateMetrics: defineTable("flags/state-metrics.csv", configuration.stateMetricRow),
  panels: defineTable("flags/panels.csv", configuration.panelRow),
  settings: defineTable("flags/settings.yaml", configuration.settingRow),
  priorityLevels: defineTable("flags/priority-levels.csv", configuration.priorityLevelRow),
  configRules: defineTable("flags/rules.csv", guide.ruleRow)
};

/** These tables hold runbooks, alerts and order texts. Only the pages that display them load them. */
export const operationsTables = {
  stepLists: defineTable("operations/lists.csv", operations.stepListRow),
  phases: defineTable("operations/phases.csv", operations.phaseRow),
  steps: defineTable("operations/steps.csv", operations.stepRow),
  stepValues: defineTable("operations/values.csv", operations.stepValueRow),
  orders: defineTable("text/orders.csv", guide.orderTextRow),
  headings: defineTable("lists/headings.csv", operations.headingRow),
  quoted: defineTable("lists/quoted.csv", operations.quotedItemRow),
  listSentences: defineTable("lists/sentences.csv", guide.sentenceRow),
  alerts: defineTable("operations/alerts.yaml", operations.alertRow),
  queries: defineTable("operations/queries.yaml", operations.queryRow),
  troubleshooting: defineTable("operations/troubleshooting.yaml", operations.troubleRow),
  knownFixes: defineTable("operations/known-fixes.csv", operations.fixRow)
};

/** The largest instance type in a cloud's price book, which caps the size of a node. */
export type LargestInstance = Pick<ShapeRow, "id" | "vcpu" | "memoryGiB" | "source" | "section" | "kind"> & {
  readonly label: string;
};

/** The validated rows of each table in a set of table definitions. */
export type Tables<T extends Record<string, {row: z.ZodType}>> = {
  readonly [K in keyof T]: readonly z.infer<T[K]["row"]>[];
};

/**
 * The catalog holds all data that the model needs. `version` is a hash of its source files. Pages add the scenario's
 * price book once it has loaded, and a plan has no cost without one.
 */
export type Catalog = Tables<typeof modelTables> & {
  readonly version: string;
  readonly largestInstances: Readonly<Record<CloudProvider, LargestInstance>>;
  readonly prices?: PriceBook;
};

export type Reference = Tables<typeof referenceTables>;

/** A Kubernetes manifest from data/manifests. */
export interface Manifest {
  /** The comment at the top of the file, which says what the manifest is and how to apply it. */
  readonly about: string;
  readonly documents: readonly object[];
}

export type ConfigTables = Tables<typeof configTables> & {
  /** The files in data/scripts, keyed by relative path. `manifests` holds data/manifests in the same way. */
  readonly scripts: Readonly<Record<string, string>>;
  readonly manifests: Readonly<Record<string, Manifest>>;
};
export type Operations = Tables<typeof operationsTables>;

/** The tables that the Operations page loads, including the only reference table that it needs. */
export type OperationsPage = Operations & Pick<Reference, "prismSizes">;
