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

/** The guide's script, with certificates; where etcd is out of space, what its manual says: etcd, maintenance. */
export function etcdMaintenance(context: ConfigContext): ConfigFile {
  const rule = (id: string) => configRuleRow(context, id);
  const [share, free, pause] = [rule("defrag-free-share"), rule("defrag-free-mb"), rule("maintenance-pause")];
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

/** The flags of etcd with the targets of the plan; auto-compaction stays off, as the API server compacts. */
export function etcdSettings(context: ConfigContext): ConfigValue[] {
  const {targets} = context.plan;
  const followed = etcdFlags.flatMap(([name, metric]) => {
    const target = targets.find((one) => one.metric === metric);
    return target && typeof target.value === "number" ? [settingOf(name, target, target.value, context)] : [];
  });
  return [...followed, compaction(targets, context)];
}

function settingOf(name: string, target: Target, amount: number, context: ConfigContext): ConfigValue {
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

function compaction(targets: readonly Target[], context: ConfigContext): ConfigValue {
  const reason = targets.find(({metric}) => metric === "compaction")?.reason;
  const why = reason || "kube-apiserver compacts every 5 minutes, so etcd auto-compaction is not needed";
  const name = "--auto-compaction-retention";
  return setting(context, {component: "etcd", name, value: 0, why, source: "kubernetes"});
}

/** The same where kubeadm runs etcd: it writes a snapshot count of its own, and has metrics listen where nobody reads them. */
function stackedEtcdSettings(context: ConfigContext): ConfigValue[] {
  const own = etcdSettings(context).map((value) => {
    if (value.name !== "--snapshot-count") return value;
    const why = `${value.why}. You do not need to set this flag, because kubeadm adds it`;
    const name = "etcd.local.extraArgs.snapshot-count";
    const byKubeadm = setting(context, {...value, component: "kubeadm", name, why});
    return byKubeadm.isDefault ? byKubeadm : value;
  });
  return [...own, ...settingsOf("etcd", context, {port: ETCD_METRICS_PORT})];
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
  const places = {
    ...extraArguments(values, api !== "kubeadm.k8s.io/v1beta3"),
    api,
    endpoints,
    kubernetes: versions.kubernetes,
    planned: hasStackedEtcd(context) === (etcd === "stacked")
  };
  return manifestFile(`kubeadm/${etcd}-etcd.yaml`, context, {places, values});
}

/** Of each program that kubeadm runs: lists in newer API versions, maps before. */
export function extraArguments(values: readonly ConfigValue[], asLists: boolean, ofControllerManager: object = {}) {
  const of = (component: keyof typeof programs, others: object = {}) => {
    const own = changedOf(values).filter((value) => value.component === component);
    const pairs = [...Object.entries(others), ...own.map(({name, value}) => [name.replace(/^--/, ""), String(value)])];
    return asLists ? pairs.map(([name, value]) => ({name, value})) : Object.fromEntries(pairs);
  };
  return {
    etcd: of("etcd"),
    apiServer: of("kube-apiserver"),
    controllerManager: of("kube-controller-manager", ofControllerManager),
    scheduler: of("kube-scheduler")
  };
}

export function stackedSettings(context: ConfigContext): ConfigValue[] {
  return [...stackedEtcdSettings(context), ...programSettings(context)];
}

/** kubeadm has what serves metrics listen on 127.0.0.1, so that the address counts though it is the default. */
function programSettings(context: ConfigContext): ConfigValue[] {
  const opened = (["kube-controller-manager", "kube-scheduler"] as const).flatMap((program) =>
    settingsOf(program, context, {isFlag: true, isLarge: false, isSmall: false})
  );
  return [...apiServerSettings(context), ...opened.map((value) => ({...value, isDefault: false}))];
}

export function apiServerSettings(context: ConfigContext): ConfigValue[] {
  const {total, mutating, whyTotal} = seatsOf(context);
  return settingsOf("kube-apiserver", context, {total, mutating, whyTotal, reading: total - mutating});
}

/** What kubeadm runs as pods of its own, by the names that it finds patches by. */
const programs = {
  etcd: "etcd",
  "kube-apiserver": "the API server",
  "kube-controller-manager": "the controller manager",
  "kube-scheduler": "the scheduler"
} as const;

/** For control planes that exist. The flags come last, and win over those that kubeadm writes. */
export function kubeadmPatches(context: ConfigContext): ConfigFile[] {
  const hasEtcd = hasStackedEtcd(context); // elsewhere kubeadm has no pod of it to patch
  const settings = stackedSettings(context).filter(({component}) => hasEtcd || component !== "etcd");
  return Object.entries(programs).flatMap(([component, called]): ConfigFile[] => {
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
        about: `Adds flags to ${called} on an existing control plane. Run kubeadm upgrade node --patches kubeadm/patches. Use either this patch or extraArgs in the ClusterConfiguration, not both.`,
        values
      })
    ];
  });
}

/** For a cluster of so many nodes: below a thousand every default stands. */
export function schedulerFile(
  context: ConfigContext,
  nodes = sum(managementLines(context), (line) => line.nodes.plan)
) {
  const from = configRule(context, "scheduler-large-cluster");
  const ofGuide = ["kube-api-qps", "kube-api-burst", "percentageOfNodesToScore"].map((metric) => {
    const row = context.catalog.settings.find((one) => one.component === "kube-scheduler" && one.metric === metric);
    if (!row) throw new Error(`guide/settings.csv: no ${metric} row for kube-scheduler`);
    return row.value;
  });
  const named = ([qps, burst, percentage]: readonly unknown[]) => ({qps, burst, percentage});
  const size = {from, nodes, isLarge: nodes >= from, isSmall: nodes < from, chooses: nodes > 100};
  const values = settingsOf("kube-scheduler", context, {...size, ...named(ofGuide), isFlag: false});
  const set = named(values.map(({value, isDefault}) => (isDefault ? undefined : value)));
  const api = newestApiVersion(context.tables, "kube-scheduler", context.versions.kubernetes);
  const places = {...set, api, nodes, needless: set.percentage === undefined};
  return manifestFile("scheduler/kube-scheduler-config.yaml", context, {places, values});
}

export function apfFile(context: ConfigContext): ConfigFile {
  const {tables, versions, plan} = context;
  const seats = seatsOf(context);
  const values = settingsOf("flowcontrol", context, seats);
  const planned = (name: string, of?: string) => values.find((one) => one.name.endsWith(name) && one.of === of)?.value;
  const managed = plan.scenario.managedControlPlane;
  const accounts = shippedManagers(context).flatMap((shipped) => accountsOf(shipped, context));
  const places = {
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
  return manifestFile("priority/cluster-api.yaml", context, {places, values});
}

/** The service accounts that a manager works by. */
export function accountsOf({row}: ShippedManager, context: ConfigContext) {
  const {serviceAccount: name, namespace} = row;
  const ofShards = (row.shardable ? shardNumbers(context) : []).map((shard) => ({
    name: `${name}${nameSuffix(shard)}`,
    namespace: managerNamespace(shard)
  }));
  return [{name, namespace}, ...ofShards];
}

/** Seats of a priority level: its shares of all seats, rounded up. Source: KEP-1040. */
export function nominalSeats(total: number, shares: number, sumOfShares: number): number {
  return Math.ceil((total * shares) / sumOfShares);
}

/** The fewest shares of a new level that give it more seats than shares of an existing one have without it. */
export function sharesToExceed(total: number, shares: number, sumOfShares: number): number {
  const goal = nominalSeats(total, shares, sumOfShares);
  let own = shares;
  while (nominalSeats(total, own, sumOfShares + own) <= goal) own++;
  return own;
}

/** The level in which all controllers are unless a schema says otherwise. */
const SHARED = "workload-low";

/** Of an API server, before and with a priority level of Cluster API: they rise even where nobody raises the in-flight limits; with them raised no other level loses any. */
export function seatsOf(context: ConfigContext) {
  const {priorityLevels} = context.tables;
  const all = sum(priorityLevels, ({shares}) => shares);
  const low = priorityLevels.find(({id}) => id === SHARED)?.shares ?? 0;
  const given = inflightOf(context);
  const seats = wantedSeats(context);
  const wanted = Math.ceil((seats * all) / given);
  const least = sharesToExceed(given, low, all);
  const shares = Math.max(least, wanted);
  const total = Math.ceil((given * (all + shares)) / all);
  return {
    /** Of the shared level as Kubernetes comes. */
    before: nominalSeats(given, low, all),
    /** As many as the managers' calls can fill. */
    wanted: seats,
    shares,
    whyShares:
      wanted >= least
        ? `${wanted} shares cover the controllers' request rate`
        : `With ${least} shares, the controllers get more concurrency than in ${SHARED}, their default priority level. Their request rate alone requires only ${wanted}`,
    /** Of the new level with the in-flight limits raised, and with them left as they are. */
    own: nominalSeats(total, shares, all + shares),
    ownUnraised: nominalSeats(given, shares, all + shares),
    /** What the shared level keeps, raised and not. */
    shared: nominalSeats(total, low, all + shares),
    sharedUnraised: nominalSeats(given, low, all + shares),
    /** All seats that keep every other level as it is. */
    total,
    mutating: Math.ceil(total / 3),
    whyTotal: `The total is raised from the default of ${given} so that the new Cluster API priority level takes no seats from the other levels`
  };
}

function inflightOf(context: ConfigContext): number {
  const at = (name: string) => Number(defaultOf(context, "kube-apiserver", name, context.versions.kubernetes) ?? 0);
  return at("--max-requests-inflight") + at("--max-mutating-requests-inflight");
}

/**
 * Twice the calls a second that the plan has the managers make, each taking its seat for a second at most: the objective
 * of Kubernetes. The limits of their clients say nothing: controller-runtime makes a client for each kind.
 */
function wantedSeats(context: ConfigContext): number {
  const calls = sum(shippedManagers(context), (one) => likelyCalls(one, context) * instancesOf(one, context));
  const share = evaluateAsNumbers(() => ruleValue(context.catalog, "qps-used"));
  return Math.ceil(calls / (share / 100));
}
