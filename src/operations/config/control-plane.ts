// Generates the configuration of the management cluster's control plane: etcd, kubeadm, the scheduler, and API Priority
// and Fairness (APF).

import {sum} from "d3-array";
import {evaluateAsNumbers} from "../../lib/common/engine/value.js";
import {formatQuantity} from "../../lib/common/text/format.js";
import {getDeploymentConfigParameterRow, getDeploymentConfigParameterValue} from "../../lib/inputs/catalog/flags.js";
import {getModelParameterValue} from "../../lib/inputs/catalog/lookup.js";
import type {RecommendedControlPlaneSettingId} from "../../lib/inputs/catalog/vocabulary.js";
import type {PerformanceTarget} from "../../lib/model/demand/targets.js";
import {
  type ConfigFile,
  type ConfigSettingWithRationale,
  createConfigFile,
  createSettingWithoutDefault,
  formatBashArray,
  joinYamlFiles
} from "./config-file.js";
import {
  type ConfigGenerationInputs,
  ETCD_METRICS_PORT,
  formatShardControllerNamespace,
  formatShardNameSuffix,
  hasStackedEtcd,
  listEtcdPlaceholderHosts,
  listLargestManagementClusterBomLines,
  listShardNumbers
} from "./context.js";
import {estimateControllerQps} from "./controllers/settings.js";
import {createFlagSetting, findFlagDefault, formatFlagArgument, omitDefaultSettings} from "./flags.js";
import {findMaxPods, findNodeMask, findPodSubnet} from "./pod-limit.js";
import {type CapiControllerDeployment, countControllerInstances, listCapiControllerDeployments} from "./providers.js";
import {renderComponentFlagSettings, renderManifestFile, renderScriptFile, toYaml} from "./template-renderer.js";
import {ETCD_ENDPOINTS_VARIABLE} from "./user-values/address-names.js";
import {findNewestComponentConfigApiVersion} from "./versions.js";

export function generateExternalEtcdScripts(context: ConfigGenerationInputs): ConfigFile[] {
  const values = computeEtcdFlags(context);
  const planned = {flags: formatBashArray(omitDefaultSettings(values).map(formatFlagArgument))};
  return [
    renderScriptFile("etcd/start-member.sh", context, {planned, values}),
    renderScriptFile("etcd/certificates.sh", context),
    renderScriptFile("etcd/install-member.sh", context),
    generateEtcdMaintenanceScript(context)
  ];
}

/**
 * Generates the etcd defragmentation script. Unlike the script in the NKP scaling guide, it supports TLS certificates
 * and recovers from a full quota. Source: etcd, maintenance.
 */
export function generateEtcdMaintenanceScript(context: ConfigGenerationInputs): ConfigFile {
  const rule = (id: string) => getDeploymentConfigParameterRow(context, id);
  const share = rule("defrag-free-share");
  const free = rule("defrag-free-mb");
  const pause = rule("maintenance-pause");

  const values = [share, free, pause].map(({label: name, value, unit, why, source}) =>
    createSettingWithoutDefault({name, component: "etcd", value: formatQuantity(value, unit), why, source})
  );
  const planned = {free_share: share.value, free_bytes: free.value * 1e6, pause: `\${PAUSE:-${pause.value}}`};
  return renderScriptFile("etcd/maintain.sh", context, {planned, values});
}

const BYTES_PER_GIB = 1_073_741_824;

const QUOTA = "--quota-backend-bytes";
const etcdFlags: readonly (readonly [name: string, metric: RecommendedControlPlaneSettingId])[] = [
  [QUOTA, "quota"],
  ["--snapshot-count", "snapshot-count"],
  ["--heartbeat-interval", "heartbeat"],
  ["--election-timeout", "election"]
];

/**
 * Returns the etcd flags that the plan requires. Auto-compaction stays off, because the API server already compacts
 * etcd's history.
 */
export function computeEtcdFlags(context: ConfigGenerationInputs): ConfigSettingWithRationale[] {
  const {targets} = context.plan;
  const fromTargets = etcdFlags.flatMap(([name, metric]) => {
    const target = targets.find((candidate) => candidate.metric === metric);
    return target && typeof target.value === "number" ? [targetToSetting(name, target, target.value, context)] : [];
  });
  return [...fromTargets, compactionSetting(targets, context)];
}

function targetToSetting(
  name: string,
  target: PerformanceTarget,
  amount: number,
  context: ConfigGenerationInputs
): ConfigSettingWithRationale {
  const isTwoGib = name === QUOTA && amount === 2;
  const value = name === QUOTA ? amount * BYTES_PER_GIB : amount;
  const formula = name === QUOTA ? `${amount} GiB in bytes` : "";
  return createFlagSetting(context, {
    component: "etcd",
    name,
    value: isTwoGib ? 0 : value,
    why: [isTwoGib ? "0 means 2 GiB" : formula, target.reason].filter(Boolean).join(". ") || "The plan's etcd target",
    source: target.source,
    explain: `targets.${target.role}.${target.metric}`
  });
}

function compactionSetting(
  targets: readonly PerformanceTarget[],
  context: ConfigGenerationInputs
): ConfigSettingWithRationale {
  const reason = targets.find(({metric}) => metric === "compaction")?.reason;
  const why = reason || "kube-apiserver compacts every 5 minutes, so etcd auto-compaction is not needed";
  const name = "--auto-compaction-retention";
  return createFlagSetting(context, {component: "etcd", name, value: 0, why, source: "kubernetes"});
}

/**
 * Returns the planned flags for etcd on kubeadm control plane nodes. They expose etcd's metrics, which kubeadm serves
 * only on localhost. --snapshot-count is marked as a default if kubeadm already sets the planned value.
 */
function stackedEtcdSettings(context: ConfigGenerationInputs): ConfigSettingWithRationale[] {
  const etcdValues = computeEtcdFlags(context).map((value) => {
    if (value.name !== "--snapshot-count") return value;
    const why = `${value.why}. You do not need to set this flag, because kubeadm adds it`;
    const name = "etcd.local.extraArgs.snapshot-count";
    const byKubeadm = createFlagSetting(context, {...value, component: "kubeadm", name, why});
    return byKubeadm.isDefault ? byKubeadm : value;
  });
  return [...etcdValues, ...renderComponentFlagSettings("etcd", context, {port: ETCD_METRICS_PORT})];
}

export function generateKubeadmConfig(etcd: "stacked" | "external", context: ConfigGenerationInputs): ConfigFile {
  const {plan, tables, versions} = context;
  const placeholders = listEtcdPlaceholderHosts(context, plan.selectedClusterId).map((host) => `https://${host}:2379`);
  const endpoints = context.addresses?.get(ETCD_ENDPOINTS_VARIABLE) ?? placeholders;
  const values =
    etcd === "stacked"
      ? computeStackedControlPlaneFlags(context)
      : [
          ...renderComponentFlagSettings("kubeadm", context, {endpoints: String(endpoints)}),
          ...programSettings(context)
        ];

  const api = findNewestComponentConfigApiVersion(tables, "kubeadm", versions.kubernetes);
  const params = {
    ...buildKubeadmExtraArgs(values, api !== "kubeadm.k8s.io/v1beta3"),
    api,
    endpoints,
    kubernetes: versions.kubernetes,
    podSubnet: findPodSubnet(context),
    planned: hasStackedEtcd(context) === (etcd === "stacked")
  };
  const cluster = renderManifestFile(`kubeadm/${etcd}-etcd.yaml`, context, {params, values});
  const maxPods = findMaxPods("platform", context);
  if (!maxPods) return cluster;
  const kubelet = renderManifestFile("kubeadm/kubelet.yaml", context, {params: {maxPods}});
  return joinYamlFiles(cluster.path, cluster.about, [cluster, kubelet]);
}

/** The `extraArgs` of each control plane component, as a list of name and value pairs or as a map. */
type KubeadmExtraArgs = Record<"etcd" | "apiServer" | "controllerManager" | "scheduler", unknown>;

/**
 * Groups the non-default settings into kubeadm `extraArgs`: lists in newer kubeadm API versions, and maps in older
 * ones.
 */
export function buildKubeadmExtraArgs(
  values: readonly ConfigSettingWithRationale[],
  asLists: boolean,
  controllerManagerArgs: object = {}
): KubeadmExtraArgs {
  const argsFor = (component: keyof typeof programs, others: object = {}) => {
    const changed = omitDefaultSettings(values).filter((value) => value.component === component);
    const pairs = [
      ...Object.entries(others),
      ...changed.map(({name, value}) => [name.replace(/^--/, ""), String(value)])
    ];
    return asLists ? pairs.map(([name, value]) => ({name, value})) : Object.fromEntries(pairs);
  };
  return {
    etcd: argsFor("etcd"),
    apiServer: argsFor("kube-apiserver"),
    controllerManager: argsFor("kube-controller-manager", controllerManagerArgs),
    scheduler: argsFor("kube-scheduler")
  };
}

/** Returns the flags of etcd, the API server, the controller manager and the scheduler for a stacked control plane. */
export function computeStackedControlPlaneFlags(context: ConfigGenerationInputs): ConfigSettingWithRationale[] {
  return [...stackedEtcdSettings(context), ...programSettings(context)];
}

/**
 * Returns the flags of the Kubernetes control plane components. kubeadm binds metrics to 127.0.0.1, so the bind address
 * must be set even though it equals the component's default.
 */
function programSettings(context: ConfigGenerationInputs): ConfigSettingWithRationale[] {
  const metricsFlags = (["kube-controller-manager", "kube-scheduler"] as const).flatMap((program) =>
    renderComponentFlagSettings(program, context, {
      isFlag: true,
      isLarge: false,
      isSmall: false,
      nodeMask: findNodeMask(context)
    })
  );
  return [...computeApiServerFlags(context), ...metricsFlags.map((value) => ({...value, isDefault: false}))];
}

export function computeApiServerFlags(context: ConfigGenerationInputs): ConfigSettingWithRationale[] {
  const {total, mutating, totalReason} = allocateApfSeats(context);
  return renderComponentFlagSettings("kube-apiserver", context, {
    total,
    mutating,
    totalReason,
    reading: total - mutating
  });
}

/** Maps the kubeadm patch target of each static pod to its display name. */
const programs = {
  etcd: "etcd",
  "kube-apiserver": "the API server",
  "kube-controller-manager": "the controller manager",
  "kube-scheduler": "the scheduler"
} as const;

/**
 * Generates kubeadm patches for an existing control plane. They append flags, which override those that kubeadm sets.
 */
export function generateKubeadmPatches(context: ConfigGenerationInputs): ConfigFile[] {
  // External etcd has no static pod to patch.
  const hasEtcd = hasStackedEtcd(context);
  const settings = computeStackedControlPlaneFlags(context).filter(({component}) => hasEtcd || component !== "etcd");
  return Object.entries(programs).flatMap(([component, displayName]): ConfigFile[] => {
    const values = settings.filter((value) => value.component === component);
    const operations = omitDefaultSettings(values).map((value) => ({
      op: "add",
      path: "/spec/containers/0/command/-",
      value: formatFlagArgument(value)
    }));
    if (!operations.length) return [];
    return [
      createConfigFile({
        path: `kubeadm/patches/${component}0+json.yaml`,
        text: toYaml(operations),
        about: `Adds flags to ${displayName} on an existing control plane. Run kubeadm upgrade node --patches kubeadm/patches. Use either this patch or extraArgs in the ClusterConfiguration, not both.`,
        values
      })
    ];
  });
}

/** Generates the kube-scheduler configuration for a given node count. Below 1,000 nodes, it keeps the defaults. */
export function generateSchedulerConfig(
  context: ConfigGenerationInputs,
  nodes = sum(listLargestManagementClusterBomLines(context), (line) => line.nodes.plan)
): ConfigFile {
  const from = getDeploymentConfigParameterValue(context, "scheduler-large-cluster");
  const guideValues = ["kube-api-qps", "kube-api-burst", "percentageOfNodesToScore"].map((metric) => {
    const row = context.catalog.settings.find(
      (candidate) => candidate.component === "kube-scheduler" && candidate.metric === metric
    );
    if (!row) throw new Error(`guide/settings.csv: no ${metric} row for kube-scheduler`);
    return row.value;
  });

  const toParams = ([qps, burst, percentage]: readonly unknown[]) => ({qps, burst, percentage});
  const size = {from, nodes, isLarge: nodes >= from, isSmall: nodes < from, chooses: nodes > 100};
  const values = renderComponentFlagSettings("kube-scheduler", context, {
    ...size,
    ...toParams(guideValues),
    isFlag: false
  });

  const set = toParams(values.map(({value, isDefault}) => (isDefault ? undefined : value)));
  const api = findNewestComponentConfigApiVersion(context.tables, "kube-scheduler", context.versions.kubernetes);
  const params = {...set, api, nodes, needless: set.percentage === undefined};
  return renderManifestFile("scheduler/kube-scheduler-config.yaml", context, {params, values});
}

/** Generates the API Priority and Fairness objects that give the Cluster API controllers their own priority level. */
export function generateApfManifest(context: ConfigGenerationInputs): ConfigFile {
  const {tables, versions, plan} = context;
  const seats = allocateApfSeats(context);
  const values = renderComponentFlagSettings("flowcontrol", context, seats);
  const planned = (name: string, owner?: string) =>
    values.find((candidate) => candidate.name.endsWith(name) && candidate.of === owner)?.value;
  const managed = plan.scenario.managedControlPlane;

  const accounts = listCapiControllerDeployments(context).flatMap((shipped) =>
    listControllerServiceAccounts(shipped, context)
  );
  const params = {
    ...seats,
    api: findNewestComponentConfigApiVersion(tables, "flowcontrol", versions.kubernetes),
    enough: seats.required <= seats.before,
    managed,
    ownControlPlane: !managed,
    lendable: planned("lendablePercent"),
    precedence: planned("matchingPrecedence"),
    leasePrecedence: planned("matchingPrecedence", "cluster-api-leases"),
    accounts,
    namespaces: [...new Set(accounts.map(({namespace}) => namespace))]
  };
  return renderManifestFile("priority/cluster-api.yaml", context, {params, values});
}

/** Returns the service accounts that a controller runs as, including those of its shards. */
export function listControllerServiceAccounts(
  {row}: CapiControllerDeployment,
  context: ConfigGenerationInputs
): {name: string; namespace: string}[] {
  const {serviceAccount: name, namespace} = row;
  const shardAccounts = (row.shardable ? listShardNumbers(context) : []).map((shard) => ({
    name: `${name}${formatShardNameSuffix(shard)}`,
    namespace: formatShardControllerNamespace(shard)
  }));
  return [{name, namespace}, ...shardAccounts];
}

/**
 * Returns the concurrency limit, in seats, of an API Priority and Fairness (APF) priority level: `total × shares /
 * sumOfShares`, rounded up. Source: KEP-1040.
 */
export function computeNominalApfSeats(total: number, shares: number, sumOfShares: number): number {
  return Math.ceil((total * shares) / sumOfShares);
}

/**
 * Returns the fewest concurrency shares that a new API Priority and Fairness level needs to get more seats (concurrent
 * requests) than an existing level has today.
 *
 * @param total the API server's total seats
 * @param shares the existing level's shares
 * @param sumOfShares the shares of all existing levels
 */
export function findMinSharesForNewPriorityLevel(total: number, shares: number, sumOfShares: number): number {
  const goal = computeNominalApfSeats(total, shares, sumOfShares);
  let newShares = shares;
  while (computeNominalApfSeats(total, newShares, sumOfShares + newShares) <= goal) newShares++;
  return newShares;
}

/** The built-in priority level that controllers use unless a FlowSchema assigns another. */
const SHARED_LEVEL = "workload-low";

/** The API Priority and Fairness seats of one API server, with and without a priority level for Cluster API. */
type ApfSeatAllocation = {
  /** The seats of the built-in workload-low priority level in a default Kubernetes installation. */
  before: number;
  /** The API Priority and Fairness seats that the Cluster API controllers need at their request rate. */
  required: number;
  /** The nominal concurrency shares of the new priority level. */
  shares: number;
  sharesReason: string;
  /** The seats (concurrent requests) of the Cluster API priority level, with the planned in-flight request limits. */
  capi: number;
  /** The seats of the Cluster API priority level if the in-flight request limits keep their defaults. */
  capiAtDefaults: number;
  /**
   * The seats (concurrent requests) of the built-in workload-low priority level, with the planned in-flight request
   * limits.
   */
  shared: number;
  /**
   * The seats left to the built-in workload-low priority level if the Cluster API level is added without raising the
   * in-flight request limits.
   */
  sharedAtDefaults: number;
  /**
   * The planned sum of --max-requests-inflight and --max-mutating-requests-inflight. It is high enough that adding the
   * Cluster API priority level takes no seats from other levels.
   */
  total: number;
  mutating: number;
  totalReason: string;
};

/**
 * Sizes a dedicated API Priority and Fairness level for the Cluster API controllers, with more seats than they get by
 * default. Also returns the API server's in-flight request limit (`total`) at which no other level loses seats.
 */
export function allocateApfSeats(context: ConfigGenerationInputs): ApfSeatAllocation {
  const {priorityLevels} = context.tables;
  const defaultShares = sum(priorityLevels, ({shares}) => shares);
  const sharedLevelShares = priorityLevels.find(({id}) => id === SHARED_LEVEL)?.shares ?? 0;
  const defaultInflight = getDefaultInflightLimit(context);

  const seats = computeRequiredSeats(context);
  const wanted = Math.ceil((seats * defaultShares) / defaultInflight);
  const minShares = findMinSharesForNewPriorityLevel(defaultInflight, sharedLevelShares, defaultShares);
  const shares = Math.max(minShares, wanted);
  const total = Math.ceil((defaultInflight * (defaultShares + shares)) / defaultShares);
  return {
    before: computeNominalApfSeats(defaultInflight, sharedLevelShares, defaultShares),
    required: seats,
    shares,
    sharesReason:
      wanted >= minShares
        ? `${wanted} shares cover the controllers' request rate`
        : `By default, the controllers use ${SHARED_LEVEL} (${sharedLevelShares} shares). A dedicated level needs ${minShares} shares to give them more seats than that, although their request rate needs only ${wanted} shares`,
    capi: computeNominalApfSeats(total, shares, defaultShares + shares),
    capiAtDefaults: computeNominalApfSeats(defaultInflight, shares, defaultShares + shares),
    shared: computeNominalApfSeats(total, sharedLevelShares, defaultShares + shares),
    sharedAtDefaults: computeNominalApfSeats(defaultInflight, sharedLevelShares, defaultShares + shares),
    total,
    mutating: Math.ceil(total / 3),
    totalReason: `The total is raised from the default of ${defaultInflight} so that the new Cluster API priority level takes no seats from the other levels`
  };
}

function getDefaultInflightLimit(context: ConfigGenerationInputs): number {
  const flagDefault = (name: string) =>
    Number(findFlagDefault(context, "kube-apiserver", name, context.versions.kubernetes) ?? 0);
  return flagDefault("--max-requests-inflight") + flagDefault("--max-mutating-requests-inflight");
}

/** Returns the API Priority and Fairness seats that the controllers need, which is twice their requests per second. */
function computeRequiredSeats(context: ConfigGenerationInputs): number {
  // The Kubernetes latency objective lets each request hold a seat for up to one second. Client QPS limits do not
  // predict the request rate, because controller-runtime creates a client for each kind.
  const calls = sum(
    listCapiControllerDeployments(context),
    (controller) => estimateControllerQps(controller, context) * countControllerInstances(controller, context)
  );
  const share = evaluateAsNumbers(() => getModelParameterValue(context.catalog, "qps-used"));
  return Math.ceil(calls / (share / 100));
}
