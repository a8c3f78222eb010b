import {componentIds, hostedFlavours, platformNames, providerFacts, tenantIds} from "./names.js";
import type {ProviderFacts} from "./provider-schema.js";

const idsOf = <Id extends string>(named: Readonly<Record<Id, unknown>>) => Object.keys(named) as [Id, ...Id[]];

export {componentIds, hostedFlavours, tenantIds};

export const providers = idsOf(providerFacts);
export type Provider = keyof typeof providerFacts;

export const factsOf = (provider: Provider): ProviderFacts => providerFacts[provider];

type ProviderManager = Extract<(typeof providerFacts)[Provider], {manager: string}>["manager"];

/** Providers with a manager and versions of their own: clusters in memory come with Cluster API, and of `other` nothing is known. */
export const ownProviders = providers.filter((id) => factsOf(id).manager);
export const managerOf = (provider: Provider) => factsOf(provider).manager as ProviderManager | undefined;
export const providerManagers = providers.flatMap((id) => managerOf(id) ?? []);

/** Providers by the words that people type for them, and that the kinds of their objects begin with. */
export const providerWords: ReadonlyMap<string, Provider> = new Map(
  providers.flatMap((id) => [id.replace("-", ""), ...(factsOf(id).alsoCalled ?? [])].map((word) => [word, id] as const))
);
export const unknownProvider = "other" satisfies Provider;

/** The provider that has the name of a price book, or a manager of the name of a component. */
export function factsNamed(name: string): ProviderFacts | undefined {
  const provider = providers.find((id) => id === name || managerOf(id) === name);
  return provider && factsOf(provider);
}

/** How well a figure is known, from best to least. */
export const kinds = ["measured", "published", "guide", "estimate"] as const;

export const tierIds = ["small", "medium", "large", "xl", "extreme"] as const;
/** The roles of the lines of a bill, by the tiers in which a planner buys them. */
export const tierGroups = [
  {id: "control-plane", name: "Control plane", roles: ["control-plane"]},
  {id: "etcd", name: "Dedicated etcd", roles: ["etcd"]},
  {id: "observability", name: "Observability", roles: ["observability"]},
  {id: "controllers", name: "Controllers", roles: ["controllers"]},
  {id: "platform", name: "Platform workers", roles: ["platform"]},
  {id: "hosted-control-planes", name: "Hosted control planes", roles: ["hosted-control-planes"]},
  {
    id: "fleet",
    name: "Fleet controller",
    roles: ["fleet-control-plane", "fleet-workers", "federation-controller"]
  },
  {
    id: "thanos",
    name: "Thanos",
    roles: [
      "central-observability",
      "regional-observability",
      "prometheus",
      "thanos-sidecar",
      "thanos-query",
      "thanos-store",
      "thanos-compactor"
    ]
  },
  {id: "object-storage", name: "Object storage", roles: ["object-storage"]}
] as const;
export const roles = tierGroups.flatMap((tier): readonly Role[] => tier.roles);

const roleNames: Readonly<Record<Role, string>> = {
  "control-plane": "Control plane",
  etcd: "Dedicated etcd",
  observability: "Observability",
  controllers: "Controllers",
  platform: "Platform workers",
  "hosted-control-planes": "Hosted control planes",
  "fleet-control-plane": "Fleet controller control plane",
  "fleet-workers": "Fleet controller workers",
  "federation-controller": "Federation controller",
  "central-observability": "Central observability",
  "regional-observability": "Regional observability",
  prometheus: "Prometheus",
  "thanos-sidecar": "Thanos Sidecar",
  "thanos-query": "Thanos Query",
  "thanos-store": "Thanos Store",
  "thanos-compactor": "Thanos Compactor",
  "object-storage": "Object storage"
};

/** Returns the display name of a BOM role, capitalized for use as a label. */
export const roleName = (role: Role): string => roleNames[role];

export const billTables = ["small", "medium", "large", "xl", "fleet", "federated", "extreme"] as const;
export const metricLabels = {
  "disk-class": "Disk class",
  iops: "IOPS (parallel I/O)",
  "sequential-iops": "Sequential IOPS (with fdatasync)",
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
export const metrics = idsOf(metricLabels);
export const pages = ["home", "bill", "targets", "workload", "operations", "sources"] as const;

export type Kind = (typeof kinds)[number];
export type TierId = (typeof tierIds)[number];
export type Role = (typeof tierGroups)[number]["roles"][number];
export type Metric = (typeof metrics)[number];

/** The file of a table that a row stands in: that of the same name in the folder of its provider, if it has one. */
export function fileOf(table: string, row: object): string {
  return "provider" in row && row.provider ? table.replace(/^(.*\/)?/, `providers/${row.provider}/`) : table;
}

export const platformIds = idsOf(platformNames);
export type PlatformId = keyof typeof platformNames;
/** Many small components can be told of as one. */
export const componentTopics = [
  "console",
  "gitops",
  "metrics",
  "logs",
  "storage",
  "services",
  "kubernetes",
  "extra"
] as const;
export const platformGroups = ["control-plane", "cluster-api", "monitoring", "platform", "node"] as const;

/** What keeps the workers of clusters: MachineDeployments, pools on scaling groups, or node pools of managed clusters. */
export const workerKeepers = ["machine-deployments", "machine-pools", "pool-machines", "managed-pools"] as const;
/** What objects are counted for. */
export const perLabels = {
  cluster: "cluster",
  machineDeployment: "MachineDeployment",
  controlPlaneMachine: "control plane machine",
  worker: "worker",
  machinePool: "machine pool",
  managedPool: "managed node pool",
  poolMachine: "pool machine"
} as const;
export const perUnits = idsOf(perLabels);
/** A hard limit fails when passed, an advice is a published suggested maximum, a policy is one's own cap. */
export const limitClasses = ["hard", "advice", "policy"] as const;
export const managerNames = {
  core: "Core controller",
  kcp: "Control plane controller",
  cabpk: "Bootstrap controller",
  infrastructure: "Infrastructure controller"
} as const;
export const managers = idsOf(managerNames);

const limitSubjectNames: ReadonlyMap<string, string> = new Map([
  ["core", "core CAPI"],
  ["kcp", "kubeadm control plane"],
  ["cabpk", "kubeadm bootstrap"],
  ["infrastructure", "infrastructure provider"]
]);

/** Returns the display name of a limit's `of`, which is either a controller ID or the name of a resource type. */
export function limitSubjectName(of: string): string {
  return limitSubjectNames.get(of) ?? of;
}

/** Programs beside the managers that some providers bring along. */
export const operatorNames = {
  ironic: "Ironic",
  bmo: "Bare Metal Operator",
  ipam: "IPAM controller",
  kamaji: "Kamaji"
} as const;
export type OperatorId = keyof typeof operatorNames;
export const operatorIds = idsOf(operatorNames);

export type LimitClass = (typeof limitClasses)[number];

export const limitClassWords: Readonly<Record<LimitClass, string>> = {
  hard: "hard limit",
  advice: "soft limit",
  policy: "policy limit"
};
export type Manager = (typeof managers)[number];

/**
 * Whose defaults the tables of Cluster API hold: the project's managers, those of providers, and BMO beside CAPM3.
 * The in-memory provider is CAPIM to Cluster API v1.9 and a part of CAPD from v1.10 on.
 */
export const capiComponents = ["core", "kcp", "cabpk", ...providerManagers, "bmo", "capim", "capd"] as const;
/** Products with versions of their own; the others go with those of Cluster API, and BMO with CAPM3's. */
export const capiProducts = ["capi", ...providerManagers] as const;
export const capiSettings = [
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

export type CapiComponent = (typeof capiComponents)[number];
export type CapiSetting = (typeof capiSettings)[number];

interface Figure {
  readonly label: string;
  readonly unit: string;
  /** What the fleet's figure is of those of its management clusters; null where the fleet has none. */
  readonly fleet: "sum" | "largest" | null;
  readonly group: "etcd" | "API server" | "Controllers" | "Metrics" | "Infrastructure";
}

const summed = (group: Figure["group"], label: string, unit: string) => ({group, label, unit, fleet: "sum"}) as const;
const single = (group: Figure["group"], label: string, unit: string) => ({group, label, unit, fleet: null}) as const;

/** MB, GB and TB are decimal, GiB and MiB binary. */
export const demandFigures = {
  objects: summed("etcd", "Objects", "objects"),
  customResources: summed("etcd", "Custom resources", "objects"),
  logicalMB: summed("etcd", "Logical data size", "MB"),
  etcdDbMB: summed("etcd", "etcd database size", "MB"),
  etcdCleanMB: summed("etcd", "etcd database size after defragmentation", "MB"),
  etcdQuotaGiB: single("etcd", "etcd quota", "GiB"),
  etcdAlarmMB: single("etcd", "Database size alert threshold", "MB"),
  etcdMemoryGiB: single("etcd", "Memory per etcd member", "GiB"),
  steadyWritesPerSecond: summed("etcd", "Steady-state write rate", "writes/s"),
  peakWritesPerSecond: summed("etcd", "Write rate during an upgrade", "writes/s"),
  apiServerMemoryGB: summed("API server", "Memory per API server", "GB"),
  apiServerRestartMemoryGB: summed("API server", "Memory per API server after a restart", "GB"),
  apiServerCores: summed("API server", "Total API server CPU", "cores"),
  reconcilesPerSecond: summed("Controllers", "Reconcile rate", "reconciles/s"),
  controllerQps: summed("Controllers", "Controller API call rate", "calls/s"),
  restartDrainMinutes: single("Controllers", "Controller restart time", "min"),
  probesPerSecond: summed("Controllers", "Workload cluster health probes", "probes/s"),
  workloadConnections: summed("Controllers", "Connections to workload clusters", "connections"),
  controllerMemoryGiB: summed("Controllers", "Controller memory", "GiB"),
  controllerCores: summed("Controllers", "Controller CPU", "cores"),
  shards: single("Controllers", "Namespace shards required", "shards"),
  capiSeries: summed("Metrics", "Series from Cluster API objects", "series"),
  series: summed("Metrics", "Total series", "series"),
  stateMetricsMemoryGB: summed("Metrics", "kube-state-metrics memory", "GB"),
  prometheusMemoryGB: summed("Metrics", "Prometheus memory (all series)", "GB"),
  prometheusCores: summed("Metrics", "Prometheus CPU (all series)", "cores"),
  prometheusDiskGB: summed("Metrics", "Prometheus disk (all series)", "GB"),
  objectStorageTB: summed("Metrics", "Object storage (all resolutions)", "TB"),
  compactorDiskGB: {...single("Metrics", "Thanos Compactor disk", "GB"), fleet: "largest"},
  prismVms: summed("Infrastructure", "Provisioned machines", "machines"),
  createSeconds: single("Infrastructure", "Provisioning time per machine", "s"),
  createdAtOnce: single("Infrastructure", "Provisioning concurrency", "machines"),
  provisioningHours: single("Infrastructure", "Time to provision all machines", "h"),
  ipAddresses: summed("Infrastructure", "IP addresses", "addresses")
} as const satisfies Record<string, Figure>;

export type DemandFigure = keyof typeof demandFigures;
export const demandFigureKeys = idsOf(demandFigures);

export type FleetFigure = {
  [K in DemandFigure]: (typeof demandFigures)[K]["fleet"] extends null ? never : K;
}[DemandFigure];
export const fleetFigureKeys = demandFigureKeys.filter((key): key is FleetFigure => demandFigures[key].fleet !== null);

/** What a running management cluster tells of itself without a Prometheus. */
export const measurableFigures = [
  "etcdDbMB",
  "apiServerMemoryGB",
  "apiServerCores",
  "controllerMemoryGiB",
  "controllerCores"
] as const satisfies readonly DemandFigure[];

/** What a management cluster looks after is no estimate, but can be measured like one. */
export const loadKeys = ["clusters", "machines", "machineDeployments", "controlPlaneMachines"] as const;

export const commitments = ["on-demand", "1yr", "3yr"] as const;
export const architectures = ["x86", "arm"] as const;
export const confidences = ["high", "medium", "low"] as const;
export const continents = ["north-america", "south-america", "europe", "asia", "oceania", "africa"] as const;
/** What a price is for; a month has 730 hours, and capacity is in GiB (2^30 B). */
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
export type Commitment = (typeof commitments)[number];
export type Confidence = (typeof confidences)[number];
