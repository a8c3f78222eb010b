// Assesses whether a running management cluster is large enough for a plan, and lists the changes that it needs.

import {sort} from "d3-array";
import type {ResourceHeadroomRow} from "../lib/analyses/growth/capacity-table.js";
import {describeEtcdQuotaAlarm} from "../lib/analyses/growth/etcd-quota.js";
import {
  checkExistingNodeCapacity,
  nodePoolResourceLimits,
  recommendNodeUpgrades
} from "../lib/analyses/growth/existing-node-check.js";
import {formatLongDate} from "../lib/common/text/dates.js";
import {formatPercent} from "../lib/common/text/format.js";
import {getBundledScriptOrManifest, getDeploymentConfigParameterValue} from "../lib/inputs/catalog/flags.js";
import {getRowById} from "../lib/inputs/catalog/lookup.js";
import {formatMessage} from "../lib/inputs/catalog/messages.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {compareVersions, toMinorVersion} from "../lib/inputs/catalog/versions.js";
import type {CapiControllerId} from "../lib/inputs/catalog/vocabulary.js";
import {capiVersions} from "../lib/inputs/scenario/fields.js";
import {type EvaluatedCapacityLimit, formatLimitUsage} from "../lib/model/base/limits.js";
import {getControllerManagerComponentId, resolveComponentVersion} from "../lib/model/demand/managers.js";
import {PLATFORMS_FILE} from "../lib/model/demand/platform.js";
import {findNumericPerformanceTarget} from "../lib/model/demand/targets.js";
import {type ExistingNodeGroup, listExistingNodeGroups} from "../lib/model/nodes/existing-nodes.js";
import {withoutOrder} from "../lib/model/plan/bom-plan.js";
import {type Plan, plan as planOf} from "../lib/model/plan/plan.js";
import {parseDurationSeconds} from "./config/check/values.js";
import {type ConfigSettingWithRationale, setScriptVariables} from "./config/config-file.js";
import type {ConfigGenerationInputs} from "./config/context.js";
import {type ControllerWithPlannedSettings, listControllersWithPlannedSettings} from "./config/controllers/settings.js";
import {findFlagDefault} from "./config/flags.js";
import type {DeploymentConfigTables} from "./config/tables.js";
import {getClusterApiSupportWindow, resolveTargetComponentVersions} from "./config/versions.js";
import {
  BYTES_PER_GIBIBYTE,
  CLUSTER_API_GROUP,
  computeNodeCountAndMeanSizeByRole,
  getEtcdQuotaBytes,
  type ManagementClusterSnapshot,
  type ObservedControllerDeployment
} from "./health-check/snapshot.js";
import type {HealthCheckMessages} from "./health-check/tables.js";

/** A change that a running management cluster needs, with the setting to change and the command that does it. */
export interface ClusterRemediation {
  /**
   * What the remediation changes: the etcd quota, the nodes or the controller flags. It is absent for other changes.
   * These three kinds can be deferred until the growth forecast requires them.
   */
  readonly kind?: "quota" | "nodes" | "flags";
  readonly problem: string;
  readonly setting: string;
  readonly value: string;
  /**
   * The shell command, or "" for a manual change such as adding nodes. The command contains no `#` comments, because
   * some interactive shells reject them.
   */
  readonly command: string;
}

/** The data for building remediations: component flags and templates, and the health check's message texts. */
type Tables = DeploymentConfigTables & HealthCheckMessages;

const QUOTA_FLAG = "--quota-backend-bytes";

/**
 * Returns the command that raises the etcd quota. It edits a copy of etcd's static pod manifest and then moves it into
 * place, because the kubelet starts every file in the manifests directory.
 */
const raiseQuota = (quota: number) =>
  `cd /etc/kubernetes && sudo cp manifests/etcd.yaml . && sudo sed -i -e '/${QUOTA_FLAG}=/d' -e 's/^\\( *\\)- etcd$/&\\n\\1- ${QUOTA_FLAG}=${quota}/' etcd.yaml && sudo mv etcd.yaml manifests/`;

/**
 * Returns the fixes for an etcd database that fills at least half of its quota: defragment it and, if the quota is
 * lower than planned, raise the quota permanently. Returns an empty list for a smaller database.
 */
function remediateEtcd(
  snapshot: ManagementClusterSnapshot,
  {targets}: Plan,
  tables: DeploymentConfigTables & HealthCheckMessages
): ClusterRemediation[] {
  const size = snapshot.databaseBytes ?? 0;
  const currentQuota = getEtcdQuotaBytes(snapshot);
  const quota = (findNumericPerformanceTarget(targets, "quota") ?? 0) * BYTES_PER_GIBIBYTE;
  if (!currentQuota || size < currentQuota / 2) return [];

  const defragment = {
    problem: formatMessage(tables, "mend/defragment", {
      share: formatPercent(size / currentQuota),
      quota: currentQuota / BYTES_PER_GIBIBYTE
    }),
    setting: "etcd",
    value: "defragmented",
    command: getBundledScriptOrManifest(tables.scripts, "etcd/defragment.sh").trimEnd()
  };
  if (currentQuota >= quota) return [defragment];

  const quotaChange = {kind: "quota", setting: QUOTA_FLAG, value: String(quota)} as const;
  const keepQuota = setScriptVariables(getBundledScriptOrManifest(tables.scripts, "etcd/keep-quota.sh"), {
    quota
  }).trimEnd();
  return [
    defragment,
    {
      problem: formatMessage(tables, "mend/quota", {quota: quota / BYTES_PER_GIBIBYTE}),
      ...quotaChange,
      command: raiseQuota(quota)
    },
    {problem: formatMessage(tables, "mend/keep-quota"), ...quotaChange, command: keepQuota}
  ];
}

const toNodeRemediation = ({
  needed,
  what,
  why
}: {
  needed: ExistingNodeGroup;
  what: string;
  why: string;
}): ClusterRemediation => ({
  kind: "nodes",
  problem: `${what} ${why}`,
  setting: needed.role,
  value: `${needed.nodes} × ${needed.vcpu} vCPU, ${needed.memoryGiB} GiB`,
  command: ""
});

/**
 * Recommends reducing the cluster count or the Prometheus series count if a capacity limit is nearly reached or
 * exceeded. Limits that larger nodes, controller flags or a higher etcd quota would fix are skipped.
 */
function remediateLimits(
  limits: readonly EvaluatedCapacityLimit[],
  exceeded: ResourceHeadroomRow | undefined,
  catalog: Catalog,
  texts: Tables
): ClusterRemediation[] {
  const needsOtherRemedy = (id: string) => id !== "etcd-db" && nodePoolResourceLimits.every(({limit}) => limit !== id);
  const uses = [
    ...limits
      .filter(({id, status}) => status !== "ok" && needsOtherRemedy(id))
      .map((limit) => ({id: limit.id, use: formatLimitUsage(limit)})),
    ...(exceeded
      ? [
          {
            id: exceeded.id,
            use: formatMessage(texts, "mend/beyond", {name: exceeded.name, clusters: exceeded.clusters})
          }
        ]
      : [])
  ];

  const getRemedy = (id: string) =>
    id === "series" ? id : (catalog.limits.find((row) => row.id === id)?.remedy ?? "clusters");
  return (["clusters", "series"] as const).flatMap((remedy) => {
    const {id, use} = uses.find((candidate) => getRemedy(candidate.id) === remedy) ?? {};
    return id
      ? {problem: formatMessage(texts, `mend-limit/${remedy}`, {use}), setting: id, value: "lower", command: ""}
      : [];
  });
}

/** Returns the Cluster API provider label on a controller's Deployment, such as "control-plane-kubeadm". */
function providerLabel(component: CapiControllerId, {scenario}: Pick<Plan, "scenario">): string {
  const known: Readonly<Partial<Record<CapiControllerId, string>>> = {
    core: "cluster-api",
    kcp: "control-plane-kubeadm",
    cabpk: "bootstrap-kubeadm",
    bmo: "baremetal-operator",
    capd: "infrastructure-docker"
  };
  return known[component] ?? `infrastructure-${scenario.provider}`;
}

/**
 * Returns the inputs for generating configuration, using the Cluster API and provider versions found in a cluster
 * snapshot. A version that Headroom does not know is replaced by the planned version.
 */
function buildRunningContext(
  {controllers}: ManagementClusterSnapshot,
  plan: Plan,
  catalog: Catalog,
  tables: Tables
): ConfigGenerationInputs {
  const {scenario} = plan;
  const findRunningVersion = (component: CapiControllerId, product: string = component) =>
    controllers.find(
      ({provider, version}) =>
        provider === providerLabel(component, plan) &&
        catalog.capiVersions.some((row) => row.component === product && row.version === toMinorVersion(version))
    )?.version;
  const capi = findRunningVersion("core", "capi") ?? resolveComponentVersion("core", scenario);
  const infrastructure = getControllerManagerComponentId("infrastructure", {...scenario, capiVersion: capi});
  const provider = infrastructure && findRunningVersion(infrastructure);

  const versions = {
    ...resolveTargetComponentVersions(scenario, {}, tables),
    capi,
    ...(infrastructure && {infrastructure}),
    ...(provider && {provider})
  };
  return {plan, bomPlan: withoutOrder(plan), catalog, tables, versions};
}

interface RunningController {
  readonly deployment: ObservedControllerDeployment;
  readonly tuned: ControllerWithPlannedSettings;
}

/**
 * Pairs each running controller with its planned settings. A controller is skipped unless it runs the minor version in
 * `context`, because flags for another version can prevent it from starting.
 */
function runningManagers(
  managers: readonly ObservedControllerDeployment[],
  context: ConfigGenerationInputs
): RunningController[] {
  return listControllersWithPlannedSettings(context).flatMap((tuned) => {
    const label = providerLabel(tuned.component, context.plan);
    const matches = ({provider, version}: ObservedControllerDeployment) =>
      provider === label && toMinorVersion(version) === toMinorVersion(tuned.version);
    return managers.filter(matches).map((controller) => ({deployment: controller, tuned}));
  });
}

/**
 * Returns a remediation that enables leader election on a controller with several replicas. Without leader election,
 * two replicas could assign the same host to two machines.
 */
function remediateLeaderElection(
  {deployment: {copies: replicas, flags}, tuned}: RunningController,
  context: ConfigGenerationInputs,
  texts: Tables
): ClusterRemediation[] {
  const name = [...flags.keys()].find((flag) => /leader-elect/.test(flag)) ?? "--leader-elect";
  const elects = flags.get(name) ?? String(findFlagDefault(context, tuned.component, name, tuned.version) ?? "false");
  if (replicas < 2 || elects === "true") return [];
  const problem = formatMessage(texts, "mend/leader", {copies: replicas, deployment: tuned.row.deployment});
  return [{problem, ...withFlags(tuned, [{name, value: true}])}];
}

/** Returns a remediation that raises a controller's QPS, concurrency and sync period flags to the planned values. */
function remediateFlags(
  {deployment: controller, tuned}: RunningController,
  context: ConfigGenerationInputs,
  texts: Tables
): ClusterRemediation[] {
  const {component, version, row, settings} = tuned;
  const valueNow = (name: string) =>
    controller.flags.get(name) ?? String(findFlagDefault(context, component, name, version) ?? "");
  const isLower = ({name, value, isDefault}: ConfigSettingWithRationale) => {
    const amount = name === "--sync-period" ? parseDurationSeconds : Number;
    return !isDefault && valueNow(name) !== "" && amount(valueNow(name)) < amount(String(value));
  };

  const low = settings.filter(isLower);
  const [first, ...others] = low;
  if (!first) return [];
  const params = {flag: first.name, own: valueNow(first.name), needed: String(first.value), more: others.length};
  const problem = formatMessage(texts, "mend/flags", {
    ...params,
    deployment: row.deployment,
    version: toMinorVersion(version)
  });
  return [{kind: "flags", problem, ...withFlags(tuned, low)}];
}

/** Builds the kubectl command that appends flags to a controller. An appended flag overrides an earlier occurrence. */
function withFlags(
  {row}: ControllerWithPlannedSettings,
  flags: readonly Pick<ConfigSettingWithRationale, "name" | "value">[]
) {
  const path = `/spec/template/spec/containers/${row.containerIndex}/args/-`;
  const patch = JSON.stringify(flags.map(({name, value}) => ({op: "add", path, value: `${name}=${value}`})));
  const command = `kubectl -n ${row.namespace} patch deployment ${row.deployment} --type json -p '${patch}'`;
  return {setting: flags.map(({name}) => name).join(" "), value: flags.map(({value}) => value).join(" "), command};
}

/** Maps the labels of the providers that are released with Cluster API to their clusterctl arguments. */
const CORE_PROVIDER_ARGUMENTS: Readonly<Record<string, string>> = {
  "cluster-api": "--core cluster-api",
  "bootstrap-kubeadm": "--bootstrap kubeadm",
  "control-plane-kubeadm": "--control-plane kubeadm",
  "infrastructure-docker": "--infrastructure docker"
};

/** The platforms on which the user installs Cluster API. All other platforms bundle Cluster API. */
const SELF_INSTALLED_PLATFORMS: readonly ManagementClusterSnapshot["platform"][] = ["cluster-api", "flux", "argo-cd"];

/** Returns the Cluster API versions to upgrade through, ending with the newest that supports the Kubernetes version. */
function findUpgradePath(capi: string, kubernetes: string, context: ConfigGenerationInputs): string[] {
  const next = capiVersions
    .filter((version) => compareVersions(version, capi) > 0)
    .slice(0, getDeploymentConfigParameterValue(context, "capi-skip"))
    .findLast(
      (version) => compareVersions(getClusterApiSupportWindow(context.tables, version).managementFrom, kubernetes) <= 0
    );
  return next ? [next, ...findUpgradePath(next, kubernetes, context)] : [];
}

/**
 * Returns remediations that tune the controllers' flags, plus a Cluster API upgrade if the running version has reached
 * end of life.
 *
 * The upgrade precedes the flag changes, because upgrading resets manually set flags. If the cluster cannot be upgraded
 * to a supported version yet, the upgrade comes last.
 */
function remediateVersion(
  snapshot: ManagementClusterSnapshot,
  context: ConfigGenerationInputs,
  texts: Tables,
  today: string
): ClusterRemediation[] {
  const {tables, versions, catalog} = context;
  const remediateFlagsAt = (managers: readonly ObservedControllerDeployment[], targetContext: ConfigGenerationInputs) =>
    runningManagers(managers, targetContext).flatMap((running) => remediateFlags(running, targetContext, texts));
  const capi = toMinorVersion(versions.capi);
  const supported = tables.capiSupport.filter(({ended}) => ended === null || ended > today);
  if (supported.some((row) => row.capi === capi)) return remediateFlagsAt(snapshot.controllers, context);

  const endOfLife = getClusterApiSupportWindow(tables, capi).ended;
  const ended = endOfLife && formatLongDate(endOfLife);
  const isSelfInstalled = SELF_INSTALLED_PLATFORMS.includes(snapshot.platform);
  const path = isSelfInstalled && snapshot.kubernetes ? findUpgradePath(capi, snapshot.kubernetes, context) : [];
  const next = path.at(-1);
  const setting = "Cluster API";

  if (!supported.some((row) => row.capi === next)) {
    const platform =
      !isSelfInstalled && snapshot.platform && getRowById(catalog.platforms, snapshot.platform, PLATFORMS_FILE).label;
    const params = {version: capi, ended, platform, kubernetes: supported[0]?.managementFrom};
    const problem = formatMessage(texts, "mend/version", params);
    return [
      ...remediateFlagsAt(snapshot.controllers, context),
      {problem, setting, value: "a version that is supported", command: ""}
    ];
  }

  const patches = path.map((version) => getRowById(catalog.capiVersions, `capi-${version}`, "capi/versions.csv").patch);
  const [patch = ""] = patches.slice(-1);
  const names = Object.keys(CORE_PROVIDER_ARGUMENTS).filter((label) =>
    snapshot.controllers.some(({provider}) => provider === label)
  );
  const commandTo = (version: string) =>
    `${snapshot.objects.get(`clusterclasses.${CLUSTER_API_GROUP}`) ? "CLUSTER_TOPOLOGY=true " : ""}clusterctl upgrade apply --wait-providers ${names.map((label) => `${CORE_PROVIDER_ARGUMENTS[label]}:${version}`).join(" ")}`;
  const upgraded = snapshot.controllers.map((manager) =>
    names.includes(manager.provider) ? {...manager, version: patch, flags: new Map<string, string>()} : manager
  );
  return [
    {
      problem: formatMessage(texts, "mend/upgrade", {version: capi, ended, next, between: path.slice(0, -1)}),
      setting,
      value: patch,
      command: patches.map(commandTo).join("\n")
    },
    ...remediateFlagsAt(upgraded, {...context, versions: {...versions, capi: patch}})
  ];
}

/** Whether a running management cluster's nodes are large enough for a plan, and the changes that the cluster needs. */
export interface ClusterCapacityAssessment {
  /** Whether the nodes support the planned fleet, or `null` if the snapshot lists no nodes. */
  enough: boolean | null;
  /** The number of workload clusters that the nodes support, or `null` if the snapshot lists no nodes. */
  clusters: number | null;
  /** The date on which the nodes run out of capacity, if it is known. */
  until?: string | undefined;
  sentence: string;
  /** One row for each node resource and each capacity limit, comparing its usage with its capacity. */
  room: readonly ResourceHeadroomRow[];
  /** The changes to make, in order. */
  mends: ClusterRemediation[];
}

/**
 * Assesses whether a running management cluster is large enough for a plan, and lists the changes that it needs. The
 * changes are ordered so that none has to be repeated and none prevents a controller from starting.
 *
 * @param today the ISO date that determines which versions have reached end of life
 * @param limits the plan's capacity limits, evaluated with the usage measured on the cluster
 */
export function assessRunningCluster(
  snapshot: ManagementClusterSnapshot,
  plan: Plan,
  catalog: Catalog,
  tables: Tables,
  today: string,
  limits: readonly EvaluatedCapacityLimit[] = []
): ClusterCapacityAssessment {
  const ownNodes = computeNodeCountAndMeanSizeByRole(snapshot.nodes, catalog);
  const planOnCurrentNodes =
    listExistingNodeGroups({ownNodes}).length > 0 &&
    planOf({...plan.scenario, ownNodes: {...plan.scenario.ownNodes, ...ownNodes}}, catalog);
  const verdict = planOnCurrentNodes
    ? checkExistingNodeCapacity(planOnCurrentNodes, catalog)
    : {
        enough: null,
        clusters: null,
        sentence: describeEtcdQuotaAlarm(plan, catalog) + formatMessage(catalog, "nodes/unread"),
        room: []
      };

  const urgencyRank = ({needed: {role}}: {needed: ExistingNodeGroup}) =>
    verdict.room.findIndex(({id}) => id === `machines/${role === "worker" ? "platform" : role}`);
  const exceeded = verdict.room.find(({id, used, capacity}) => used > capacity && !/^machines|^etcd-db/.test(id));
  const context = buildRunningContext(snapshot, plan, catalog, tables);
  const versionsAndFlags = remediateVersion(snapshot, context, tables, today);
  const raisesQps = versionsAndFlags.some(({setting}) => setting.includes("--kube-api-qps"));
  const remediations = [
    ...remediateEtcd(snapshot, plan, tables),
    ...runningManagers(snapshot.controllers, context).flatMap((running) =>
      remediateLeaderElection(running, context, tables)
    ),
    ...sort(planOnCurrentNodes ? recommendNodeUpgrades(planOnCurrentNodes, limits, catalog) : [], urgencyRank).map(
      toNodeRemediation
    ),
    ...remediateLimits(
      limits.filter(({id}) => id !== "client-qps" || !raisesQps),
      exceeded,
      catalog,
      tables
    ),
    ...versionsAndFlags
  ];
  return {...verdict, mends: remediations};
}
