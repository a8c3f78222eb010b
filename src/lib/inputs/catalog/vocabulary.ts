// Defines the fixed identifiers that the data tables and the model share, along with their display names.

import {
  type BomComponentRole,
  type BomTierId,
  bomTiers,
  getBomComponentRoleDefinition,
  listBomTierRoles
} from "../tiers/registry.js";
import {
  addOnOperatorIds,
  componentIds,
  generatedProviderMetadata,
  hostedControlPlaneProductIds,
  platformLabelsById
} from "./names.js";
import type {ProviderMetadata} from "./provider-schema.js";

const listKeys = <Id extends string>(record: Readonly<Record<Id, unknown>>) => Object.keys(record) as [Id, ...Id[]];

export {addOnOperatorIds, componentIds, hostedControlPlaneProductIds as hostedFlavours};

export const providers = listKeys(generatedProviderMetadata);
export type InfrastructureProviderId = keyof typeof generatedProviderMetadata;

export const getProviderMetadata = (provider: InfrastructureProviderId): ProviderMetadata =>
  generatedProviderMetadata[provider];

type ProviderManager = Extract<
  (typeof generatedProviderMetadata)[InfrastructureProviderId],
  {manager: string}
>["manager"];

/**
 * The providers that have their own controller manager and releases. This excludes the in-memory provider, which ships
 * with Cluster API, and the generic provider "other".
 */
export const providersWithOwnController = providers.filter((id) => getProviderMetadata(id).manager);
/** Returns the ID of a provider's controller manager, such as "capa", or `undefined` if it has none. */
export const getProviderControllerId = (provider: InfrastructureProviderId): ProviderManager | undefined =>
  getProviderMetadata(provider).manager as ProviderManager | undefined;
export const providerControllerIds = providers.flatMap((id) => getProviderControllerId(id) ?? []);

/** Maps each alias of a provider, such as "pve" or the resource kind prefix "hcloud", to the provider's ID. */
export const providersByAlias: ReadonlyMap<string, InfrastructureProviderId> = new Map(
  providers.flatMap((id) =>
    [id.replace("-", ""), ...(getProviderMetadata(id).alsoCalled ?? [])].map((alias) => [alias, id] as const)
  )
);
export const genericProviderId = "other" satisfies InfrastructureProviderId;

/** Finds a provider's metadata by its ID or its controller manager's ID. Returns `undefined` if none matches. */
export function findProviderMetadata(name: string): ProviderMetadata | undefined {
  const provider = providers.find((id) => id === name || getProviderControllerId(id) === name);
  return provider && getProviderMetadata(provider);
}

/** The kinds of evidence behind a parameter, from most to least reliable. "guide" is the NKP scaling guide. */
export const parameterProvenanceKinds = ["measured", "published", "guide", "estimate"] as const;

export const scalingGuideTierIds = ["small", "medium", "large", "xl", "extreme"] as const;

/** The parts of the BOM, such as Control plane or Thanos, each with its types of BOM line (`roles`). */
export const bomTiersWithRoleIds: readonly {
  readonly id: BomTierId;
  readonly name: string;
  readonly roles: readonly BomComponentRole[];
}[] = bomTiers.map((tier) => ({id: tier.id, name: tier.name, roles: listBomTierRoles(tier)}));
export const bomLineRoleIds = bomTiersWithRoleIds.flatMap(({roles}) => roles);

/** Returns the capitalized display name for the `role` of a BOM line. */
export const getBomRoleDisplayName = (role: BomComponentRole): string => getBomComponentRoleDefinition(role).name;

export const scalingGuideBomTableIds = ["small", "medium", "large", "xl", "fleet", "federated", "extreme"] as const;
export const recommendedControlPlaneSettingLabels = {
  "disk-class": "Disk class",
  iops: "IOPS (parallel I/O)",
  "sequential-iops": "Sequential IOPS (with fdatasync)",
  "recovery-throughput": "Disk throughput for member recovery",
  "fsync-p99": "WAL fsync latency (p99)",
  "backend-commit-p99": "Backend commit latency (p99)",
  "write-iops": "Write IOPS",
  "write-throughput": "Peak write throughput",
  "write-p99": "Write latency (p99)",
  quota: "Database quota",
  "quota-alarm": "Database size alert threshold",
  compaction: "Compaction interval",
  "snapshot-count": "Snapshot count",
  heartbeat: "Heartbeat interval",
  election: "Election timeout",
  network: "Bandwidth between members",
  "max-wals": "Retained WAL files",
  "api-mutating-p99": "Mutating API call latency (p99)",
  "api-read-p99": "Single-object read latency (p99)",
  "api-list-p99": "Namespace or cluster LIST latency (p99)",
  "api-p99-alert": "API latency alert threshold (p99)",
  "max-requests-inflight": "Max. in-flight requests",
  "max-mutating-requests-inflight": "Max. in-flight mutating requests",
  "watch-cache-size of clusters": "Watch cache size for Clusters",
  "watch-cache-size of machines": "Watch cache size for Machines",
  "kube-api-qps": "Client QPS",
  "kube-api-burst": "Client burst",
  percentageOfNodesToScore: "Percentage of nodes to score"
} as const;
export const recommendedControlPlaneSettingIds = listKeys(recommendedControlPlaneSettingLabels);
export const sitePageIds = ["home", "bill", "targets", "workload", "operations", "sources"] as const;

export type ParameterProvenanceKind = (typeof parameterProvenanceKinds)[number];
export type ScalingGuideTierId = (typeof scalingGuideTierIds)[number];
export type {BomComponentRole};
export type RecommendedControlPlaneSettingId = (typeof recommendedControlPlaneSettingIds)[number];

/** Returns the path of the data file that contains a row. A provider's rows are in that provider's folder. */
export function getDataFilePathForRow(table: string, row: object): string {
  return "provider" in row && row.provider ? table.replace(/^(.*\/)?/, `providers/${row.provider}/`) : table;
}

export const platformIds = listKeys(platformLabelsById);
export type PlatformId = keyof typeof platformLabelsById;
/** The categories, such as "gitops" and "logs", under which reports group a platform's small components. */
export const platformComponentCategories = [
  "console",
  "gitops",
  "metrics",
  "logs",
  "storage",
  "services",
  "kubernetes",
  "extra"
] as const;
/** The categories into which a management cluster's resource usage is broken down, such as "monitoring". */
export const resourceUsageCategories = ["control-plane", "cluster-api", "monitoring", "platform", "node"] as const;

/** The resource types that can manage workers: MachineDeployments, MachinePools or a cloud's managed node pools. */
export const capiWorkerPoolResourceTypes = [
  "machine-deployments",
  "machine-pools",
  "pool-machines",
  "managed-pools"
] as const;
/** The display names of the units that object counts scale with, as in "3 objects per control plane machine". */
export const scalingUnitLabels = {
  cluster: "cluster",
  machineDeployment: "MachineDeployment",
  controlPlaneMachine: "control plane machine",
  worker: "worker",
  machinePool: "machine pool",
  managedPool: "managed node pool",
  poolMachine: "pool machine"
} as const;
export const scalingUnitIds = listKeys(scalingUnitLabels);
/**
 * The kinds of capacity limit: "hard" causes failures, "advice" is a published soft limit, and "policy" is user-set.
 */
export const capacityLimitSeverities = ["hard", "advice", "policy"] as const;
export const capiControllerManagerDisplayNames = {
  core: "Core controller",
  kcp: "Control plane controller",
  cabpk: "Bootstrap controller",
  infrastructure: "Infrastructure controller"
} as const;
export const capiControllerManagerIds = listKeys(capiControllerManagerDisplayNames);

const limitSubjectNames: ReadonlyMap<string, string> = new Map([
  ["core", "core CAPI"],
  ["kcp", "kubeadm control plane"],
  ["cabpk", "kubeadm bootstrap"],
  ["infrastructure", "infrastructure provider"]
]);

/** Returns the display name of the controller or resource type that a capacity limit applies to. */
export function getLimitSubjectDisplayName(subject: string): string {
  return limitSubjectNames.get(subject) ?? subject;
}

/**
 * The display names of the additional controllers, such as Ironic and Kamaji, that some providers and hosted control
 * plane types install.
 */
export const auxiliaryControllerLabels = {
  ironic: "Ironic",
  bmo: "Bare Metal Operator",
  ipam: "IPAM controller",
  kamaji: "Kamaji",
  "kamaji-provider": "Kamaji control plane provider",
  k0smotron: "k0smotron",
  "hypershift-operator": "HyperShift operator",
  "kkp-seed": "Kubermatic seed controller manager",
  aso: "Azure Service Operator",
  orc: "OpenStack Resource Controller",
  "in-cluster-ipam": "In-cluster IPAM provider"
} as const;
export type AuxiliaryControllerId = keyof typeof auxiliaryControllerLabels;
export const auxiliaryControllerIds = listKeys(auxiliaryControllerLabels);

export type LimitSeverity = (typeof capacityLimitSeverities)[number];

export const capacityLimitSeverityLabels: Readonly<Record<LimitSeverity, string>> = {
  hard: "hard limit",
  advice: "soft limit",
  policy: "policy limit"
};
export type CapiControllerManagerId = (typeof capiControllerManagerIds)[number];

/**
 * The controllers whose default settings Headroom knows: the Cluster API and provider controller managers, and Metal3's
 * Bare Metal Operator (BMO). The in-memory provider is CAPIM up to Cluster API v1.9, and part of CAPD from v1.10.
 */
export const capiControllerIds = ["core", "kcp", "cabpk", ...providerControllerIds, "bmo", "capim", "capd"] as const;
/**
 * The products that have their own version numbers: Cluster API and each provider. The remaining controllers use
 * Cluster API's version, except Bare Metal Operator, which uses the Metal3 provider's.
 */
export const independentlyVersionedCapiProjects = ["capi", ...providerControllerIds] as const;
export const capiControllerSettingIds = [
  "qps",
  "burst",
  "concurrency",
  "sync-period-min",
  "clustercache-qps",
  "clustercache-burst",
  "clustercache-concurrency",
  "rate-limiter-qps",
  "rate-limiter-burst",
  "rate-limiter-base-delay-ms",
  "rate-limiter-max-delay-min"
] as const;

export type CapiControllerId = (typeof capiControllerIds)[number];
export type CapiControllerSettingId = (typeof capiControllerSettingIds)[number];

interface DemandMetricInfo {
  readonly label: string;
  readonly unit: string;
  /** How to aggregate the metric across management clusters, or `null` if it has no fleet-wide value. */
  readonly fleet: "sum" | "largest" | null;
  readonly group: "etcd" | "API server" | "Controllers" | "Metrics" | "Infrastructure";
}

const defineSummedMetric = (group: DemandMetricInfo["group"], label: string, unit: string) =>
  ({group, label, unit, fleet: "sum"}) as const;
const definePerClusterMetric = (group: DemandMetricInfo["group"], label: string, unit: string) =>
  ({group, label, unit, fleet: null}) as const;

/**
 * The label, unit and group of each load metric that the model estimates, such as etcd database size or API server
 * memory. MB, GB and TB are decimal units, and MiB and GiB are binary.
 */
export const predictedLoadMetricDefinitions = {
  objects: defineSummedMetric("etcd", "Objects", "objects"),
  customResources: defineSummedMetric("etcd", "Custom resources", "objects"),
  logicalMB: defineSummedMetric("etcd", "Logical data size", "MB"),
  etcdDbMB: defineSummedMetric("etcd", "etcd database size", "MB"),
  etcdCleanMB: defineSummedMetric("etcd", "etcd database size after defragmentation", "MB"),
  etcdQuotaGiB: definePerClusterMetric("etcd", "etcd quota", "GiB"),
  etcdAlarmMB: definePerClusterMetric("etcd", "Database size alert threshold", "MB"),
  etcdMemoryGiB: definePerClusterMetric("etcd", "Memory per etcd member", "GiB"),
  steadyWritesPerSecond: defineSummedMetric("etcd", "Steady-state write rate", "writes/s"),
  peakWritesPerSecond: defineSummedMetric("etcd", "Write rate during an upgrade", "writes/s"),
  apiServerMemoryGB: defineSummedMetric("API server", "Memory per API server", "GB"),
  apiServerRestartMemoryGB: defineSummedMetric("API server", "Memory per API server after a restart", "GB"),
  apiServerCores: defineSummedMetric("API server", "Total API server CPU", "cores"),
  reconcilesPerSecond: defineSummedMetric("Controllers", "Reconcile rate", "reconciles/s"),
  controllerQps: defineSummedMetric("Controllers", "Controller API call rate", "calls/s"),
  restartDrainMinutes: definePerClusterMetric("Controllers", "Controller catch-up time after a restart", "min"),
  probesPerSecond: defineSummedMetric("Controllers", "Workload cluster health probes", "probes/s"),
  workloadConnections: defineSummedMetric("Controllers", "Connections to workload clusters", "connections"),
  controllerMemoryGiB: defineSummedMetric("Controllers", "Controller memory", "GiB"),
  controllerCores: defineSummedMetric("Controllers", "Controller CPU", "cores"),
  shards: definePerClusterMetric("Controllers", "Namespace shards required", "shards"),
  capiSeries: defineSummedMetric("Metrics", "Series from Cluster API objects", "series"),
  series: defineSummedMetric("Metrics", "Total series", "series"),
  stateMetricsMemoryGB: defineSummedMetric("Metrics", "kube-state-metrics memory", "GB"),
  prometheusMemoryGB: defineSummedMetric("Metrics", "Prometheus memory (all series)", "GB"),
  prometheusCores: defineSummedMetric("Metrics", "Prometheus CPU (all series)", "cores"),
  prometheusDiskGB: defineSummedMetric("Metrics", "Prometheus disk (all series)", "GB"),
  objectStorageTB: defineSummedMetric("Metrics", "Object storage (all resolutions)", "TB"),
  compactorDiskGB: {...definePerClusterMetric("Metrics", "Thanos Compactor disk", "GB"), fleet: "largest"},
  prismVms: defineSummedMetric("Infrastructure", "Provisioned machines", "machines"),
  createSeconds: definePerClusterMetric("Infrastructure", "Provisioning time per machine", "s"),
  createdAtOnce: definePerClusterMetric("Infrastructure", "Provisioning concurrency", "machines"),
  provisioningHours: definePerClusterMetric("Infrastructure", "Time to provision all machines", "h"),
  ipAddresses: defineSummedMetric("Infrastructure", "IP addresses", "addresses")
} as const satisfies Record<string, DemandMetricInfo>;

export type PredictedLoadMetricKey = keyof typeof predictedLoadMetricDefinitions;
export const predictedLoadMetricKeys = listKeys(predictedLoadMetricDefinitions);

/** The key of a load metric that can be combined across management clusters into one value for the fleet. */
export type FleetAggregatedLoadMetricKey = {
  [K in PredictedLoadMetricKey]: (typeof predictedLoadMetricDefinitions)[K]["fleet"] extends null ? never : K;
}[PredictedLoadMetricKey];
export const fleetAggregatedLoadMetricKeys = predictedLoadMetricKeys.filter(
  (key): key is FleetAggregatedLoadMetricKey => predictedLoadMetricDefinitions[key].fleet !== null
);

/** The load metrics that can be measured on a running management cluster without Prometheus. */
export const metricKeysMeasurableWithoutPrometheus = [
  "etcdDbMB",
  "apiServerMemoryGB",
  "apiServerCores",
  "controllerMemoryGiB",
  "controllerCores"
] as const satisfies readonly PredictedLoadMetricKey[];

/** The scenario fields, such as `clusters` and `machines`, whose real values can be counted on a running cluster. */
export const fleetSizeFieldKeys = ["clusters", "machines", "machineDeployments", "controlPlaneMachines"] as const;

export const commitmentTerms = ["on-demand", "1yr", "3yr"] as const;
export const cpuArchitectures = ["x86", "arm"] as const;
export const confidenceLevels = ["high", "medium", "low"] as const;
export const continents = ["north-america", "south-america", "europe", "asia", "oceania", "africa"] as const;
/** The units of cloud prices. A month has 730 hours, and capacity is in GiB (2^30 bytes). */
export const priceUnits = [
  "USD/h",
  "USD/GiB-month",
  "USD/IOPS-month",
  "USD/MiBps-month",
  "USD/disk-month",
  "USD/1k requests",
  "USD/1M samples",
  "USD/GiB",
  "USD/GiB at each end"
] as const;
export type CommitmentTerm = (typeof commitmentTerms)[number];
export type ConfidenceLevel = (typeof confidenceLevels)[number];

/** The kinds of item in an order. */
export const orderItemKinds = [
  "vcpu",
  "memoryGiB",
  "diskGiB",
  "objectTB",
  "server",
  "drives",
  "license",
  "instance",
  "vm",
  "volume",
  "service",
  "commitment",
  "renewal",
  "node",
  "management-cluster",
  "recurring",
  "one-time",
  "support",
  "equipment",
  "workload-license"
] as const;
