// Generates the configuration of the management cluster's control plane: etcd, kubeadm, the scheduler, and API Priority
// and Fairness (APF).

import {sum} from "d3-array";
import {configRule, configRuleRow} from "../../catalog/flags.js";
import type {Metric} from "../../catalog/vocabulary.js";
import {evaluateAsNumbers} from "../../engine/value.js";
import {ruleValue} from "../../model/catalog-lookup.js";
import type {Target} from "../../sizing/demand/targets.js";
import {formatQuantity} from "../../text/format.js";
import {bashList, type ConfigFile, type ConfigValue, configFile, plannedValue} from "./config-file.js";
import {
  type ConfigContext,
  ETCD_METRICS_PORT,
  hasStackedEtcd,
  managementLines,
  managerNamespace,
  memberHosts,
  nameSuffix,
  shardNumbers
} from "./context.js";
import {likelyCalls} from "./controllers/settings.js";
import {argumentOf, changedOf, defaultOf, setting} from "./flags.js";
import {instancesOf, type ShippedManager, shippedManagers} from "./providers.js";
import {ETCD_ENDPOINTS} from "./user-values/address-names.js";
import {newestApiVersion} from "./versions.js";
import {manifestFile, scriptFile, settingsOf, toYaml} from "./yaml.js";

export function etcdFiles(context: ConfigContext): ConfigFile[] {
  const values = etcdSettings(context);
  const planned = {flags: bashList(changedOf(values).map(argumentOf))};
  return [
    scriptFile("etcd/start-member.sh", context, {planned, values}),
    scriptFile("etcd/certificates.sh", context),
    scriptFile("etcd/install-member.sh", context),
    etcdMaintenance(context)
  ];
}

/**
 * Generates the etcd defragmentation script. It extends the guide's script with certificates, and with recovery from a
 * full quota. Source: etcd, maintenance.
 */
export function etcdMaintenance(context: ConfigContext): ConfigFile {
  const rule = (id: string) => configRuleRow(context, id);
  const share = rule("defrag-free-share");
  const free = rule("defrag-free-mb");
  const pause = rule("maintenance-pause");

  const values = [share, free, pause].map(({label: name, value, unit, why, source}) =>
    plannedValue({name, component: "etcd", value: formatQuantity(value, unit), why, source})
  );
  const planned = {free_share: share.value, free_bytes: free.value * 1e6, pause: `\${PAUSE:-${pause.value}}`};
  return scriptFile("etcd/maintain.sh", context, {planned, values});
}

const BYTES_PER_GIB = 1_073_741_824;

const QUOTA = "--quota-backend-bytes";
const etcdFlags: readonly (readonly [name: string, metric: Metric])[] = [
  [QUOTA, "quota"],
  ["--snapshot-count", "snapshot-count"],
  ["--heartbeat-interval", "heartbeat"],
  ["--election-timeout", "election"]
];

/**
 * Returns the etcd flags that implement the plan's targets. Auto-compaction stays off, because the API server compacts.
 */
export function etcdSettings(context: ConfigContext): ConfigValue[] {
  const {targets} = context.plan;
  const fromTargets = etcdFlags.flatMap(([name, metric]) => {
    const target = targets.find((candidate) => candidate.metric === metric);
    return target && typeof target.value === "number" ? [targetToSetting(name, target, target.value, context)] : [];
  });
  return [...fromTargets, compactionSetting(targets, context)];
}

function targetToSetting(name: string, target: Target, amount: number, context: ConfigContext): ConfigValue {
  const isTwoGib = name === QUOTA && amount === 2;
  const value = name === QUOTA ? amount * BYTES_PER_GIB : amount;
  const formula = name === QUOTA ? `${amount} GiB in bytes` : "";
  return setting(context, {
    component: "etcd",
    name,
    value: isTwoGib ? 0 : value,
    why: [isTwoGib ? "0 means 2 GiB" : formula, target.reason].filter(Boolean).join(". ") || "The plan's etcd target",
    source: target.source,
    explain: `targets.${target.role}.${target.metric}`
  });
}

function compactionSetting(targets: readonly Target[], context: ConfigContext): ConfigValue {
  const reason = targets.find(({metric}) => metric === "compaction")?.reason;
  const why = reason || "kube-apiserver compacts every 5 minutes, so etcd auto-compaction is not needed";
  const name = "--auto-compaction-retention";
  return setting(context, {component: "etcd", name, value: 0, why, source: "kubernetes"});
}

/**
 * Returns the flags for etcd run by kubeadm, which sets its own snapshot count and serves metrics only on localhost.
 */
function stackedEtcdSettings(context: ConfigContext): ConfigValue[] {
  const etcdValues = etcdSettings(context).map((value) => {
    if (value.name !== "--snapshot-count") return value;
    const why = `${value.why}. You do not need to set this flag, because kubeadm adds it`;
    const name = "etcd.local.extraArgs.snapshot-count";
    const byKubeadm = setting(context, {...value, component: "kubeadm", name, why});
    return byKubeadm.isDefault ? byKubeadm : value;
  });
  return [...etcdValues, ...settingsOf("etcd", context, {port: ETCD_METRICS_PORT})];
}

export function kubeadmFile(etcd: "stacked" | "external", context: ConfigContext): ConfigFile {
  const {plan, tables, versions} = context;
  const placeholders = memberHosts(context, plan.ladder.largestManagementCluster).map((host) => `https://${host}:2379`);
  const endpoints = context.addresses?.get(ETCD_ENDPOINTS) ?? placeholders;
  const values =
    etcd === "stacked"
      ? stackedSettings(context)
      : [...settingsOf("kubeadm", context, {endpoints: String(endpoints)}), ...programSettings(context)];

  const api = newestApiVersion(tables, "kubeadm", versions.kubernetes);
  const params = {
    ...extraArguments(values, api !== "kubeadm.k8s.io/v1beta3"),
    api,
    endpoints,
    kubernetes: versions.kubernetes,
    planned: hasStackedEtcd(context) === (etcd === "stacked")
  };
  return manifestFile(`kubeadm/${etcd}-etcd.yaml`, context, {places: params, values});
}

/** The `extraArgs` of each control plane component, as a list of name and value pairs or as a map. */
type KubeadmExtraArgs = Record<"etcd" | "apiServer" | "controllerManager" | "scheduler", unknown>;

/** Groups the non-default settings into kubeadm `extraArgs`, which are lists in newer API versions and maps before. */
export function extraArguments(
  values: readonly ConfigValue[],
  asLists: boolean,
  controllerManagerArgs: object = {}
): KubeadmExtraArgs {
  const argsFor = (component: keyof typeof programs, others: object = {}) => {
    const changed = changedOf(values).filter((value) => value.component === component);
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
export function stackedSettings(context: ConfigContext): ConfigValue[] {
  return [...stackedEtcdSettings(context), ...programSettings(context)];
}

/**
 * Returns the flags of the Kubernetes control plane components. kubeadm binds metrics to 127.0.0.1, so the bind address
 * must be set even though it equals the component's default.
 */
function programSettings(context: ConfigContext): ConfigValue[] {
  const metricsFlags = (["kube-controller-manager", "kube-scheduler"] as const).flatMap((program) =>
    settingsOf(program, context, {isFlag: true, isLarge: false, isSmall: false})
  );
  return [...apiServerSettings(context), ...metricsFlags.map((value) => ({...value, isDefault: false}))];
}

export function apiServerSettings(context: ConfigContext): ConfigValue[] {
  const {total, mutating, whyTotal} = seatsOf(context);
  return settingsOf("kube-apiserver", context, {total, mutating, whyTotal, reading: total - mutating});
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
export function kubeadmPatches(context: ConfigContext): ConfigFile[] {
  // External etcd has no static pod to patch.
  const hasEtcd = hasStackedEtcd(context);
  const settings = stackedSettings(context).filter(({component}) => hasEtcd || component !== "etcd");
  return Object.entries(programs).flatMap(([component, displayName]): ConfigFile[] => {
    const values = settings.filter((value) => value.component === component);
    const operations = changedOf(values).map((value) => ({
      op: "add",
      path: "/spec/containers/0/command/-",
      value: argumentOf(value)
    }));
    if (!operations.length) return [];
    return [
      configFile({
        path: `kubeadm/patches/${component}0+json.yaml`,
        text: toYaml(operations),
        about: `Adds flags to ${displayName} on an existing control plane. Run kubeadm upgrade node --patches kubeadm/patches. Use either this patch or extraArgs in the ClusterConfiguration, not both.`,
        values
      })
    ];
  });
}

/**
 * Generates the kube-scheduler configuration for a cluster with this many nodes. Below 1,000 nodes it keeps the
 * defaults.
 */
export function schedulerFile(
  context: ConfigContext,
  nodes = sum(managementLines(context), (line) => line.nodes.plan)
): ConfigFile {
  const from = configRule(context, "scheduler-large-cluster");
  const guideValues = ["kube-api-qps", "kube-api-burst", "percentageOfNodesToScore"].map((metric) => {
    const row = context.catalog.settings.find(
      (candidate) => candidate.component === "kube-scheduler" && candidate.metric === metric
    );
    if (!row) throw new Error(`guide/settings.csv: no ${metric} row for kube-scheduler`);
    return row.value;
  });

  const toParams = ([qps, burst, percentage]: readonly unknown[]) => ({qps, burst, percentage});
  const size = {from, nodes, isLarge: nodes >= from, isSmall: nodes < from, chooses: nodes > 100};
  const values = settingsOf("kube-scheduler", context, {...size, ...toParams(guideValues), isFlag: false});

  const set = toParams(values.map(({value, isDefault}) => (isDefault ? undefined : value)));
  const api = newestApiVersion(context.tables, "kube-scheduler", context.versions.kubernetes);
  const params = {...set, api, nodes, needless: set.percentage === undefined};
  return manifestFile("scheduler/kube-scheduler-config.yaml", context, {places: params, values});
}

/** Generates the API Priority and Fairness objects that give the Cluster API controllers their own priority level. */
export function apfFile(context: ConfigContext): ConfigFile {
  const {tables, versions, plan} = context;
  const seats = seatsOf(context);
  const values = settingsOf("flowcontrol", context, seats);
  const planned = (name: string, owner?: string) =>
    values.find((candidate) => candidate.name.endsWith(name) && candidate.of === owner)?.value;
  const managed = plan.scenario.managedControlPlane;

  const accounts = shippedManagers(context).flatMap((shipped) => accountsOf(shipped, context));
  const params = {
    ...seats,
    api: newestApiVersion(tables, "flowcontrol", versions.kubernetes),
    enough: seats.wanted <= seats.before,
    managed,
    ownControlPlane: !managed,
    lendable: planned("lendablePercent"),
    precedence: planned("matchingPrecedence"),
    leasePrecedence: planned("matchingPrecedence", "cluster-api-leases"),
    accounts,
    namespaces: [...new Set(accounts.map(({namespace}) => namespace))]
  };
  return manifestFile("priority/cluster-api.yaml", context, {places: params, values});
}

/** Returns the service accounts that a controller runs as, including those of its shards. */
export function accountsOf({row}: ShippedManager, context: ConfigContext): {name: string; namespace: string}[] {
  const {serviceAccount: name, namespace} = row;
  const shardAccounts = (row.shardable ? shardNumbers(context) : []).map((shard) => ({
    name: `${name}${nameSuffix(shard)}`,
    namespace: managerNamespace(shard)
  }));
  return [{name, namespace}, ...shardAccounts];
}

/** Returns a priority level's concurrency limit: its share of all seats, rounded up. Source: KEP-1040. */
export function nominalSeats(total: number, shares: number, sumOfShares: number): number {
  return Math.ceil((total * shares) / sumOfShares);
}

/**
 * Returns the fewest shares that give a new priority level more seats than an existing level with `shares` has today.
 */
export function sharesToExceed(total: number, shares: number, sumOfShares: number): number {
  const goal = nominalSeats(total, shares, sumOfShares);
  let newShares = shares;
  while (nominalSeats(total, newShares, sumOfShares + newShares) <= goal) newShares++;
  return newShares;
}

/** Controllers use this priority level unless a FlowSchema assigns another. */
const SHARED_LEVEL = "workload-low";

/** The API Priority and Fairness seats of one API server, with and without a priority level for Cluster API. */
type ApfSeatAllocation = {
  /** The seats of the shared priority level in a default Kubernetes installation. */
  before: number;
  /** The seats that the controllers' request rate requires. */
  wanted: number;
  /** The nominal concurrency shares of the new priority level. */
  shares: number;
  whyShares: string;
  /** The seats of the new priority level if the in-flight limits are raised. */
  own: number;
  /** The seats of the new priority level if the in-flight limits keep their defaults. */
  ownUnraised: number;
  /** The seats of the shared priority level if the in-flight limits are raised. */
  shared: number;
  /** The seats of the shared priority level if the in-flight limits keep their defaults. */
  sharedUnraised: number;
  /** The total in-flight limit at which no existing priority level loses seats. */
  total: number;
  mutating: number;
  whyTotal: string;
};

/**
 * Sizes a dedicated priority level for Cluster API. The controllers gain seats even if the in-flight limits keep their
 * defaults. If the limits are raised to `total`, no other level loses seats.
 */
export function seatsOf(context: ConfigContext): ApfSeatAllocation {
  const {priorityLevels} = context.tables;
  const defaultShares = sum(priorityLevels, ({shares}) => shares);
  const sharedLevelShares = priorityLevels.find(({id}) => id === SHARED_LEVEL)?.shares ?? 0;
  const defaultInflight = getDefaultInflightLimit(context);

  const seats = computeRequiredSeats(context);
  const wanted = Math.ceil((seats * defaultShares) / defaultInflight);
  const minShares = sharesToExceed(defaultInflight, sharedLevelShares, defaultShares);
  const shares = Math.max(minShares, wanted);
  const total = Math.ceil((defaultInflight * (defaultShares + shares)) / defaultShares);
  return {
    before: nominalSeats(defaultInflight, sharedLevelShares, defaultShares),
    wanted: seats,
    shares,
    whyShares:
      wanted >= minShares
        ? `${wanted} shares cover the controllers' request rate`
        : `With ${minShares} shares, the controllers get more concurrency than in ${SHARED_LEVEL}, their default priority level. Their request rate alone requires only ${wanted}`,
    own: nominalSeats(total, shares, defaultShares + shares),
    ownUnraised: nominalSeats(defaultInflight, shares, defaultShares + shares),
    shared: nominalSeats(total, sharedLevelShares, defaultShares + shares),
    sharedUnraised: nominalSeats(defaultInflight, sharedLevelShares, defaultShares + shares),
    total,
    mutating: Math.ceil(total / 3),
    whyTotal: `The total is raised from the default of ${defaultInflight} so that the new Cluster API priority level takes no seats from the other levels`
  };
}

function getDefaultInflightLimit(context: ConfigContext): number {
  const flagDefault = (name: string) =>
    Number(defaultOf(context, "kube-apiserver", name, context.versions.kubernetes) ?? 0);
  return flagDefault("--max-requests-inflight") + flagDefault("--max-mutating-requests-inflight");
}

/**
 * Returns the seats that the controllers need: twice their requests per second, since the Kubernetes latency objective
 * lets each request hold a seat for up to one second. Client QPS limits are no guide, because controller-runtime
 * creates a client for each kind.
 */
function computeRequiredSeats(context: ConfigContext): number {
  const calls = sum(
    shippedManagers(context),
    (controller) => likelyCalls(controller, context) * instancesOf(controller, context)
  );
  const share = evaluateAsNumbers(() => ruleValue(context.catalog, "qps-used"));
  return Math.ceil(calls / (share / 100));
}
