// Defines the inputs for generating configuration, and derives the facts and names that several generators share.

import {range} from "d3-array";
import {evaluateAsNumbers} from "../../lib/common/engine/value.js";
import {getDeploymentConfigParameterValue} from "../../lib/inputs/catalog/flags.js";
import type {Catalog, OperationsTables} from "../../lib/inputs/catalog/tables.js";
import type {CapiControllerId} from "../../lib/inputs/catalog/vocabulary.js";
import {getCapacityLimitRow} from "../../lib/model/base/context.js";
import {resolvePlatformId} from "../../lib/model/demand/platform.js";
import {findCrdClosestToLimit} from "../../lib/model/evaluation/object-limits.js";
import type {BomPlan} from "../../lib/model/plan/bom-plan.js";
import {findLargestManagementClusterDemand, listManagementClusterDemands} from "../../lib/model/plan/hardware.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {countPlanWorkspaces} from "../../lib/model/plan/workspaces.js";
import {coversRegion} from "./folder-scope.js";
import type {DeploymentConfigTables} from "./tables.js";

/** The plan, data tables and component versions that configuration files are generated from. */
export interface ConfigGenerationInputs {
  readonly plan: Plan;
  /** The BOM that `plan` comes from. */
  readonly bomPlan: BomPlan;
  readonly catalog: Catalog;
  readonly tables: DeploymentConfigTables;
  readonly versions: TargetComponentVersions;
  /** Extra labels to add to every object rendered from data/manifests. */
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * The endpoints and Git URL that the user entered in values.sh, keyed by variable name. Generated files get a
   * placeholder for any that is missing.
   */
  readonly addresses?: ReadonlyMap<string, readonly string[]>;
  /** Whether on-premises ingesters stay in one StatefulSet. */
  readonly omitsHostGroups?: boolean;
  /** The NKP workspaces that an existing folder has beyond the planned ones. */
  readonly keptWorkspaces?: readonly string[];
  /** The other namespaces that an existing folder backs up. They get no new clusters. */
  readonly keptBackups?: readonly string[];
}

/**
 * The minor or patch versions of the components to generate configuration for. `provider` is the infrastructure
 * provider's version, or "" if the catalog lists no versions of that provider.
 */
export interface TargetComponentVersions {
  readonly capi: string;
  readonly provider: string;
  readonly etcd: string;
  readonly kubernetes: string;
  /**
   * The plan's infrastructure controller, such as CAPX (Nutanix). If set, the `provider` version applies only to this
   * controller. Otherwise it applies to any infrastructure controller.
   */
  readonly infrastructure?: CapiControllerId;
  /** The version of the Bare Metal Operator, which runs alongside CAPM3. */
  readonly bmo?: string;
  /** The Thanos version, which defaults to the newest in the catalog. */
  readonly thanos?: string;
  readonly stateMetrics?: string;
}

/**
 * Everything needed to generate the deployment files, including monitoring: the plan, data tables, component versions,
 * alert definitions and PromQL queries.
 */
export interface ConfigAndAlertGenerationInputs extends ConfigGenerationInputs {
  readonly operations: Pick<OperationsTables, "alerts" | "queries">;
  /** Sentences for the generated README that say what to do, and by when, as the fleet grows. */
  readonly actions?: readonly string[];
}

type PlatformSetup = DeploymentConfigTables["platformSetups"][number];

/** Returns the setup instructions for the plan's platform, or `undefined` if it needs none. */
export const findPlatformSetupInstructions = ({
  plan,
  tables
}: Pick<ConfigGenerationInputs, "plan" | "tables">): PlatformSetup | undefined =>
  tables.platformSetups.find(({id}) => id === resolvePlatformId(plan.scenario));

/**
 * Returns the installer details of a platform, such as NKP, that bundles Cluster API and creates the management cluster
 * itself. Returns `undefined` for other platforms. Headroom generates no files for components that the installer sets
 * up.
 */
export const findPlatformInstaller = (
  context: Pick<ConfigGenerationInputs, "plan" | "tables">
): PlatformSetup["installer"] => findPlatformSetupInstructions(context)?.installer;

/** Returns whether the platform's installer brings its own Prometheus, operator and Alertmanager. */
export const hasPlatformPrometheus = (context: Pick<ConfigGenerationInputs, "plan" | "tables">): boolean =>
  findPlatformInstaller(context) !== undefined && !findPlatformSetupInstructions(context)?.lacksPrometheus;

/** Returns whether the user must run the platform's installer, because the scripts cover it only on another provider. */
export function needsManualInstall(context: Pick<ConfigGenerationInputs, "plan" | "tables">): boolean {
  const installer = findPlatformInstaller(context);
  return installer !== undefined && installer.provider !== context.plan.scenario.provider;
}

/** Returns the BOM lines of the largest management cluster that have at least one node. */
export const listLargestManagementClusterBomLines = ({
  plan
}: Pick<ConfigGenerationInputs, "plan">): Plan["bill"][number][] =>
  plan.bill.filter((line) => line.managementCluster === plan.selectedClusterId && line.nodes.plan > 0);

/**
 * Returns the estimated load on the largest management cluster. Throws if the plan has no estimate for that cluster.
 */
export function getLargestManagementClusterLoad({
  plan
}: Pick<ConfigGenerationInputs, "plan">): Plan["demand"]["managementClusters"][number] {
  const {selectedClusterId: id} = plan;
  // Quotas and memory limits must also hold once a management cluster has taken over from another.
  const demand =
    plan.demand.afterFailover?.find(({id}) => id === plan.selectedClusterId) ??
    findLargestManagementClusterDemand(plan);
  if (!demand) throw new Error(`the plan has no management cluster ${id}`);
  return demand;
}

/** Returns whether the fleet is too small to need controller tuning or the alerts for large fleets. */
export const isFleetTooSmallToNeedTuning = (context: Pick<ConfigGenerationInputs, "plan" | "tables">): boolean =>
  context.plan.scenario.machines <= getDeploymentConfigParameterValue(context, "small-fleet") &&
  !context.plan.scenario.centraliseMetrics;

const DEFAULT_NAMESPACE = "fleet-clusters";

type NamespaceInputs = Pick<ConfigGenerationInputs, "plan" | "catalog" | "tables" | "keptWorkspaces">;

/**
 * Returns the management cluster namespaces that hold the workload clusters' Cluster API objects: one per controller
 * shard, plus NKP's workspaces if NKP installs the cluster. With neither, returns enough namespaces to stay
 * within the Kubernetes scalability thresholds.
 */
export function listWorkloadClusterNamespaces(context: NamespaceInputs): string[] {
  const shards = listShardNumbers(context).map(formatShardWatchNamespace);
  const workspaces = listWorkspaces(context);
  if (workspaces.length) return [...workspaces, ...shards];
  if (shards.length) return shards;
  const count = countNamespaces(context);
  return count > 1 ? range(1, count + 1).map((number) => `${DEFAULT_NAMESPACE}-${number}`) : [DEFAULT_NAMESPACE];
}

/** Returns the namespaces of the NKP workspaces, starting with the default one. It is empty without NKP's installer. */
export function listWorkspaces(context: NamespaceInputs): string[] {
  const installer = findPlatformInstaller(context);
  if (!installer) return [];
  const added = range(2, countPlanWorkspaces(context.plan) + 1).map((number) => `${DEFAULT_NAMESPACE}-${number}`);
  return [installer.namespace, ...added, ...(context.keptWorkspaces ?? [])];
}

export const listBackupNamespaces = (context: ConfigGenerationInputs): string[] => [
  ...listWorkloadClusterNamespaces(context),
  ...(context.keptBackups ?? [])
];

/** Returns the controller shard numbers, starting at 1, or an empty list if the controllers are not sharded. */
export const listShardNumbers = ({plan}: Pick<ConfigGenerationInputs, "plan">): number[] =>
  plan.management.shards > 1 ? range(1, plan.management.shards + 1) : [];

function countNamespaces({plan, catalog}: Pick<ConfigGenerationInputs, "plan" | "catalog">): number {
  const load = getLargestManagementClusterLoad({plan});
  const limits = {
    count: getCapacityLimitRow("objects-per-namespace", catalog).value,
    megabytes: getCapacityLimitRow("bytes-per-namespace", catalog).value
  };
  const {by, all} = evaluateAsNumbers(() => findCrdClosestToLimit(load, limits, catalog, plan.scenario.provider));
  // A cluster cannot span namespaces.
  return Math.min(load.clusters, Math.ceil(all / limits[by]));
}

/**
 * Returns the namespace that holds the Cluster API objects of the workload clusters that a controller shard manages.
 */
export const formatShardWatchNamespace = (shard: number): string => `capi-shard-${shard}`;

/** Returns the namespace that the controllers of a shard run in. */
export const formatShardControllerNamespace = (shard: number): string => `${formatShardWatchNamespace(shard)}-system`;

/** Returns the suffix for the names of a shard's controllers, roles and service accounts. */
export const formatShardNameSuffix = (shard: number): string => `-shard-${shard}`;

/** A management cluster with its region and its directory in the generated files. */
export interface ManagementClusterLocation {
  id: string;
  region: string;
  regionSlug: string;
  /** The directory for this management cluster's files, such as regions/eu-west/mc1. */
  path: string;
  /** The number of workload clusters that it manages. */
  clusters: number;
}

/** Returns each management cluster that the folder sets up, with its region and output directory. */
export const listManagementClusterLocations = (plan: Pick<Plan, "demand" | "scenario">): ManagementClusterLocation[] =>
  listFleetLocations(plan).filter(({region}) => coversRegion(region, plan));

/** Returns whether the fleet has several management clusters, so that scripts need the name of one. */
export const hasSeveralManagementClusters = (plan: Pick<Plan, "demand">): boolean =>
  listManagementClusterDemands(plan).length > 1;

/** Returns every management cluster of the fleet, including those of other providers. */
export function listFleetLocations(plan: Pick<Plan, "demand">): ManagementClusterLocation[] {
  const regions = [...new Set(listManagementClusterDemands(plan).map(({region}) => region))];
  const regionSlugs = new Map(toUniqueSlugs(regions).map((name, index) => [regions[index], name]));
  return listManagementClusterDemands(plan).map(({id, region, clusters}) => {
    const regionSlug = regionSlugs.get(region) ?? toKubernetesSlug(region);
    return {id, region, regionSlug, path: `regions/${regionSlug}/${toKubernetesSlug(id)}`, clusters};
  });
}

/**
 * Converts a name to at most 40 lowercase letters, digits and dashes, which Kubernetes and file systems accept.
 * Non-Latin letters become their Unicode code points, so 本番 becomes u672c-u756a.
 */
export function toKubernetesSlug(name: string): string {
  const ascii = [...name.normalize("NFC")]
    .map(transliterate)
    .join("")
    .replace(/-+/g, "-")
    .replace(/^-/, "")
    .slice(0, 40)
    .replace(/-$/, "");
  return ascii || "unnamed";
}

function transliterate(letter: string): string {
  const ascii = letter
    .normalize("NFKD")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-");
  const isNonLatin = ascii === "-" && /(?!\p{Script=Latin})[\p{L}\p{M}\p{N}]/u.test(letter);
  return isNonLatin ? `-u${letter.codePointAt(0)?.toString(16)}-` : ascii;
}

/** Converts names to slugs, and appends a number to any slug that is reserved or repeats an earlier one. */
export function toUniqueSlugs(names: readonly string[], reserved: readonly string[] = []): string[] {
  const taken = new Set(reserved);
  return names.map((name) => {
    const ascii = toKubernetesSlug(name);
    let unique = ascii;
    for (let number = 2; taken.has(unique); number++) unique = `${ascii}-${number}`;
    taken.add(unique);
    return unique;
  });
}

/** The label that each Prometheus adds to its samples to identify its management cluster. */
export const MANAGEMENT_CLUSTER_PROMETHEUS_LABEL = "management_cluster";

/** Formats a name as `${NAME}`, for clusterctl or envsubst to substitute. */
export const formatEnvsubstPlaceholder = (name: string): string => `\${${name}}`;

/** Formats a number with at most six significant digits, for display in a formula. */
export const formatSixSignificantDigits = (value: number): string => String(Number(value.toPrecision(6)));

/** The port on which kubeadm configures etcd to serve only metrics. */
export const ETCD_METRICS_PORT = 2381;

/** The name of the manifest that configures Prometheus to scrape external etcd. */
export const ETCD_METRICS_FILE_NAME = "etcd-metrics.yaml";

export function hasStackedEtcd({plan}: Pick<ConfigGenerationInputs, "plan">): boolean {
  return (
    !plan.scenario.managedControlPlane &&
    plan.bill.some(({role, region, hostsEtcd}) => role === "control-plane" && hostsEtcd && coversRegion(region, plan))
  );
}

/** Returns whether etcd runs on dedicated machines, where a PodMonitor or ServiceMonitor cannot discover it. */
export const hasExternalEtcd = (context: Pick<ConfigGenerationInputs, "plan">): boolean =>
  !context.plan.scenario.managedControlPlane && !hasStackedEtcd(context);

/** Returns a placeholder host name for each etcd member of a management cluster, whether stacked or external. */
export function listEtcdPlaceholderHosts({plan}: Pick<ConfigGenerationInputs, "plan">, id: string): string[] {
  const line = plan.bill.find(({hostsEtcd, managementCluster}) => hostsEtcd && managementCluster === id);
  if (!line) throw new Error(`the BOM has no etcd nodes for ${id}`);
  return Array.from({length: line.nodes.plan}, (_, index) => `etcd-${index}.example.com`);
}
