// Computes the flags, environment variables, resources and replica count of each Cluster API controller from the plan's
// demand.

import {forecastGrowth} from "../../../lib/analyses/growth/forecast.js";
import {evaluateAsNumbers} from "../../../lib/common/engine/value.js";
import {formatToAboutThreeDigits} from "../../../lib/common/text/format.js";
import {getDeploymentConfigParameterValue} from "../../../lib/inputs/catalog/flags.js";
import {getModelParameterRow, getModelParameterValue} from "../../../lib/inputs/catalog/lookup.js";
import type {CapiControllerDefaultRow} from "../../../lib/inputs/catalog/reference-schemas.js";
import {getControllerSettingDefault, isVersionAtLeast} from "../../../lib/inputs/catalog/versions.js";
import {
  type CapiControllerId,
  type CapiControllerManagerId,
  findProviderMetadata
} from "../../../lib/inputs/catalog/vocabulary.js";
import type {PlanBomLine} from "../../../lib/model/base/bill.js";
import {getCapacityLimitRow, getLoadCoefficientRow} from "../../../lib/model/base/context.js";
import {recommendedClientQpsFormula, reconcilerConcurrencyFormula} from "../../../lib/model/demand/controllers.js";
import type {ManagementClusterDemand} from "../../../lib/model/demand/demand.js";
import {resyncsPerSecondFormula} from "../../../lib/model/demand/managers.js";
import {getMachineProvisioningSpeed} from "../../../lib/model/demand/provisioning.js";
import {findPeak, resolveGrowth} from "../../../lib/model/fleet/calendar.js";
import {withFleetSize} from "../../../lib/model/fleet/projection.js";
import {findNodeGroupRunningControllers} from "../../../lib/model/nodes/pool-pods.js";
import {findAverageRttMs} from "../../../lib/model/placement/latency.js";
import type {ConfigSettingWithRationale} from "../config-file.js";
import {type ConfigGenerationInputs, formatSixSignificantDigits, getLargestManagementClusterLoad} from "../context.js";
import {
  createFlagSetting,
  findFlagDefault,
  findFlagDefaultToBackport,
  findFlagDefinitionForVersion,
  isFlagDeprecated,
  isFlagSupportedInVersion,
  listFlagValueConstraints
} from "../flags.js";
import {buildPoolPlacement} from "../node-pools.js";
import {
  type CapiControllerDeployment,
  countControllerInstances,
  isUnshardedAtPlannedVersion,
  listCapiControllerDeployments
} from "../providers.js";
import {renderKubernetesObjectsByTemplateId} from "../template-renderer.js";

/**
 * Returns the flag that enables leader election, if the upstream manifest omits it. Without leader election, two CAPM3
 * pods can assign one host to two machines.
 */
function leaderSettings(
  {component, version, row}: CapiControllerDeployment,
  context: ConfigGenerationInputs
): ConfigSettingWithRationale[] {
  const name = "--leader-elect";
  if (row.elects || !isFlagSupportedInVersion(context.tables, component, name, version)) return [];
  const why =
    "The upstream manifest omits this flag. Without leader election, two active pods can create duplicate resources";
  return [createFlagSetting(context, {component, name, value: true, why, source: row.source})];
}

/**
 * Returns the setting for how many workload cluster connections a controller reconciles concurrently:
 * --clustercache-concurrency or --clustercachetracker-concurrency, whichever the controller's version supports.
 */
function cacheSettings(
  deployment: CapiControllerDeployment,
  context: ConfigGenerationInputs
): ConfigSettingWithRationale[] {
  const {component, version} = deployment;
  const names = ["--clustercache-concurrency", "--clustercachetracker-concurrency"];
  return names
    .filter((name) => isFlagSupportedInVersion(context.tables, component, name, version))
    .map((name) => {
      const defaultValue = defaultNumber(name, deployment, context);
      const scaled = findFlagDefaultToBackport(deployment, "--clustercache-concurrency", context) ?? defaultValue;
      const why =
        scaled > defaultValue
          ? explainScaledDefault(scaled)
          : "The default, which matches the other concurrency settings";
      return createFlagSetting(context, {component, name, value: Math.max(defaultValue, scaled), why, source: "capi"});
    });
}

function syncSettings(
  deployment: CapiControllerDeployment,
  context: ConfigGenerationInputs
): ConfigSettingWithRationale[] {
  const {component, version} = deployment;
  const name = "--sync-period";
  if (!isFlagSupportedInVersion(context.tables, component, name, version)) return [];

  const {syncPeriodMin} = context.plan.scenario;
  const limit = findExceededSyncPeriodLimit(deployment, context);
  if (limit) {
    const why = `Capped at ${limit.minutes} minutes instead of the planned ${syncPeriodMin}. ${limit.reason}`;
    return [createFlagSetting(context, {component, name, value: `${limit.minutes}m`, why, source: limit.source})];
  }

  const catchUp = Math.ceil(findLongestRestart(deployment.manager, context));
  const longest = evaluateAsNumbers(() => getModelParameterValue(context.catalog, "longest-sync-period"));
  if (catchUp > syncPeriodMin && longest > syncPeriodMin) {
    const multiplier = getDeploymentConfigParameterValue(context, "sync-period-restarts");
    const why = `Within the forecast, the controller needs up to ${catchUp} minutes to catch up after a restart, and must finish before the next resync. The period is ${multiplier} times that long, up to ${longest} minutes. Formula: min(${longest}, ${multiplier} × ${catchUp})`;
    const value = `${Math.min(longest, multiplier * catchUp)}m`;
    return [createFlagSetting(context, {component, name, value, why, source: "headroom"})];
  }

  const why = "Matches the plan's sync period";
  const explain = "scenario.syncPeriodMin";
  return [createFlagSetting(context, {component, name, value: `${syncPeriodMin}m`, why, source: "headroom", explain})];
}

/** Returns the minutes that a controller needs to catch up after a restart, at its highest load in the forecast. */
function findLongestRestart(manager: string, context: ConfigGenerationInputs): number {
  const {
    plan: {scenario},
    catalog
  } = context;
  const getMinutes = ({controllers}: ManagementClusterDemand) =>
    controllers.find(({id}) => id === manager)?.tunedRestartMinutes?.likely ?? 0;
  const today = getMinutes(getLargestManagementClusterLoad(context));

  // Most fleets stay far below the sync period, and need no forecast.
  const growth = resolveGrowth(withFleetSize(scenario, context.bomPlan.inputs), catalog);
  const peak = findPeak(0, growth.settings.horizon, growth);
  if (today * Math.max(peak.clusters / scenario.clusters, peak.machines / scenario.machines) <= scenario.syncPeriodMin)
    return today;

  const {periods} = forecastGrowth(growth.scenario, catalog, growth.today);
  return Math.max(today, ...periods.flatMap(({plan}) => plan.demand.managementClusters.map(getMinutes)));
}

interface SyncPeriodCap {
  minutes: number;
  reason: string;
  source: string;
}

/**
 * Returns a controller's maximum --sync-period, in minutes and with the reason for it, if the planned period exceeds
 * it. Otherwise returns `undefined`.
 */
export function findExceededSyncPeriodLimit(
  {component, version}: CapiControllerDeployment,
  {plan, tables}: ConfigGenerationInputs
): SyncPeriodCap | undefined {
  const {syncPeriodMin} = plan.scenario;
  const row = listFlagValueConstraints({component, name: "--sync-period", version}, tables).find(
    ({max}) => max !== null
  );
  if (!row?.max || syncPeriodMin * 60 <= row.max) return undefined;
  return {minutes: row.max / 60, reason: row.why, source: row.source};
}

/** The flag that sets the concurrency of all reconcilers at once, in controllers that have no flag per reconciler. */
const SHARED_CONCURRENCY_FLAG = "--max-concurrent-reconciles";

function concurrencySettings(
  deployment: CapiControllerDeployment,
  context: ConfigGenerationInputs
): ConfigSettingWithRationale[] {
  const {component, version} = deployment;
  const rows = context.catalog.capiDefaults.filter(
    (row) => row.component === component && row.what === "concurrency" && row.flag !== ""
  );
  const flags = new Map(rows.map((row) => [row.flag, row]));
  return [...flags.values()].flatMap((row) => {
    const flag = findFlagDefinitionForVersion(context.tables, component, row.flag, version);
    return flag && !isFlagDeprecated(flag, version) ? [computeConcurrency(row, deployment, context)] : [];
  });
}

function computeConcurrency(
  row: CapiControllerDefaultRow,
  deployment: CapiControllerDeployment,
  context: ConfigGenerationInputs
): ConfigSettingWithRationale {
  const {component} = deployment;
  const name = row.flag;
  const defaultValue = defaultNumber(name, deployment, context);
  if (findProviderMetadata(component)?.hasOneConcurrency)
    return soleConcurrency(component, name, defaultValue, context);
  if (component === "bmo")
    return createFlagSetting(context, {
      component,
      name,
      source: row.source,
      ...computeBareMetalWorkers(deployment, context)
    });

  const needed = raiseToProvisioningConcurrency(
    computeWorkers(row.reconciler, defaultValue, deployment, context),
    row,
    context
  );
  const scaled = findFlagDefaultToBackport(deployment, name, context);
  const isScaled = scaled !== undefined && scaled > needed.value;
  const value = isScaled
    ? {value: scaled, why: explainScaledDefault(scaled)}
    : {value: needed.value, why: needed.why, explain: needed.explain};
  return createFlagSetting(context, {component, name, source: row.source, ...value});
}

interface Workers {
  readonly value: number;
  readonly why: string;
  readonly explain?: string | undefined;
}

/**
 * Raises a machine reconciler's concurrency to the number of machines that the provider can create at once, so that the
 * reconciler is not the bottleneck.
 */
function raiseToProvisioningConcurrency(
  needed: Workers,
  {component, reconciler, flag}: CapiControllerDefaultRow,
  context: ConfigGenerationInputs
): Workers {
  const concurrentCreates = countConcurrentCreates(context);
  const makesMachines = countedBy(component, reconciler, context) === "machine" || flag === SHARED_CONCURRENCY_FLAG;
  if (!makesMachines || concurrentCreates <= needed.value) return needed;
  return {value: concurrentCreates, why: `One worker per machine that the provider creates concurrently`};
}

function computeWorkers(
  id: string,
  defaultValue: number,
  deployment: CapiControllerDeployment,
  context: ConfigGenerationInputs
): Workers {
  const {id: cluster, reconcilers} = getLargestManagementClusterLoad(context);
  const reconciler = reconcilers.find((candidate) => candidate.id === id && candidate.manager === deployment.manager);
  const rate = reconciler?.perSecond ?? providerRate(id, deployment, context);
  if (rate === undefined) {
    const why = `The default of ${defaultValue}. Nothing in the plan requires more`;
    return {value: defaultValue, why};
  }

  const {value, formula, load} = computeWorkersForRate(
    rate / countControllerInstances(deployment, context),
    defaultValue,
    context,
    deployment.manager === "kcp" ? estimateEtcdWaitSeconds(context) : 0
  );
  const matchesPlan =
    reconciler && isUnshardedAtPlannedVersion(deployment, context) && value === reconciler.concurrency.likely;
  const path = `demand.managementClusters.${cluster}.reconcilers.${id}.concurrency.likely`;
  const why = `Enough workers for ${load}, and at least the default of ${defaultValue}. Formula: ${formula}`;
  return {value, why, explain: matchesPlan ? path : undefined};
}

/**
 * Returns the concurrency setting of a controller that has just one concurrency flag. Its value is the number of
 * machines that the provider creates at once, and at least `defaultValue`.
 */
function soleConcurrency(
  component: CapiControllerId,
  name: string,
  defaultValue: number,
  context: ConfigGenerationInputs
): ConfigSettingWithRationale {
  const concurrentCreates = countConcurrentCreates(context);
  return createFlagSetting(context, {
    component,
    name,
    value: Math.max(defaultValue, concurrentCreates),
    why: `Covers the ${concurrentCreates} machines that ${findProviderMetadata(component)?.vmManager?.name ?? "the provider"} creates concurrently, and is at least the default of ${defaultValue}`,
    source: "headroom"
  });
}

const defaultNumber = (name: string, {component, version}: CapiControllerDeployment, context: ConfigGenerationInputs) =>
  Number(findFlagDefault(context, component, name, version) ?? 0);

const QPS = "--kube-api-qps";
const BURST = "--kube-api-burst";

function rateSettings(
  deployment: CapiControllerDeployment,
  context: ConfigGenerationInputs
): ConfigSettingWithRationale[] {
  const {component, version} = deployment;
  if (!isFlagSupportedInVersion(context.tables, component, QPS, version)) return [];
  const rate = computeQpsLimit(deployment, context);
  const defaultBurst = defaultNumber(BURST, deployment, context);
  return [
    createFlagSetting(context, {component, name: QPS, ...rate, source: "headroom"}),
    createFlagSetting(context, {
      component,
      name: BURST,
      value: Math.max(defaultBurst, 2 * rate.value),
      why: `Twice the QPS limit of ${rate.value}, and at least the default of ${defaultBurst}`,
      source: "headroom"
    })
  ];
}

function computeQpsLimit(deployment: CapiControllerDeployment, context: ConfigGenerationInputs) {
  const {id: cluster, controllers} = getLargestManagementClusterLoad(context);
  const controller = controllers.find(({id}) => id === deployment.manager);
  const calls = estimateControllerQps(deployment, context);
  const share = evaluateAsNumbers(() => getModelParameterValue(context.catalog, "qps-used"));

  const defaultValue = defaultNumber(QPS, deployment, context);
  const needed = recommendedClientQpsFormula.apply(defaultValue, calls, share);
  const scaled = findFlagDefaultToBackport(deployment, QPS, context);
  const value = Math.max(needed, scaled ?? 0);

  const formula = recommendedClientQpsFormula.format(
    String(defaultValue),
    formatSixSignificantDigits(calls),
    String(share)
  );
  const why = `Enough for ${formatToAboutThreeDigits(calls)} requests/s at ${share}% utilization, and at least the default of ${defaultValue}. Formula: ${formula}`;
  const matchesPlan = isUnshardedAtPlannedVersion(deployment, context) && value === controller?.tunedQps;
  return {
    value,
    why: scaled !== undefined && scaled > needed ? explainScaledDefault(scaled) : why,
    explain: matchesPlan ? `demand.managementClusters.${cluster}.controllers.${deployment.manager}.tunedQps` : undefined
  };
}

/**
 * Returns the text that tells the user why a flag is set to `scaled`: newer Cluster API versions made that the default.
 */
const explainScaledDefault = (scaled: number) =>
  `Newer versions raised the default to ${scaled} after scale testing. The plan uses that value in the Medium scale tier and above`;

/** Returns how long a control plane reconcile waits for the network while it checks a workload cluster's etcd. */
const estimateEtcdWaitSeconds = ({plan, catalog}: ConfigGenerationInputs): number =>
  (getLoadCoefficientRow("kcp-round-trips", catalog).likely * findAverageRttMs(plan, catalog)) / 1_000;

function computeWorkersForRate(rate: number, defaultValue: number, context: ConfigGenerationInputs, waitSeconds = 0) {
  const local = getLoadCoefficientRow("seconds-per-reconcile", context.catalog).likely;
  const seconds = Number(formatSixSignificantDigits(local + waitSeconds));
  const busy = evaluateAsNumbers(() => getModelParameterValue(context.catalog, "workers-busy"));
  return {
    value: reconcilerConcurrencyFormula.apply(defaultValue, rate, seconds, busy),
    formula: reconcilerConcurrencyFormula.format(
      String(defaultValue),
      formatSixSignificantDigits(rate),
      String(seconds),
      String(busy)
    ),
    load: `${formatToAboutThreeDigits(rate)} reconciles/s of ${seconds} s each at ${busy}% utilization`
  };
}

function providerRate(
  id: string,
  {component}: CapiControllerDeployment,
  context: ConfigGenerationInputs
): number | undefined {
  const counts = countedBy(component, id, context);
  const {clusters, machines} = getLargestManagementClusterLoad(context);
  return (
    counts &&
    resyncsPerSecondFormula.apply(counts === "cluster" ? clusters : machines, context.plan.scenario.syncPeriodMin)
  );
}

const countedBy = (component: CapiControllerId, id: string, {tables}: ConfigGenerationInputs) =>
  tables.providerReconcilers.find((row) => row.component === component && row.reconciler === id)?.counts;

/**
 * Returns the Bare Metal Operator's reconcile concurrency, where 0 selects a default based on the node's CPU count. The
 * value stays below Ironic's provisioning limit, because a higher one could start provisioning too many hosts.
 */
function computeBareMetalWorkers(deployment: CapiControllerDeployment, context: ConfigGenerationInputs) {
  // The operator polls one host per machine, regardless of the sync period.
  const perSecond =
    getLargestManagementClusterLoad(context).machines / getDeploymentConfigParameterValue(context, "bmo-poll-seconds");
  const {value, load} = computeWorkersForRate(perSecond / countControllerInstances(deployment, context), 0, context);
  const minDefaultWorkers = getDeploymentConfigParameterValue(context, "bmo-fewest-workers");
  const maxDefaultWorkers = getDeploymentConfigParameterValue(context, "bmo-default-workers");
  if (value <= minDefaultWorkers) {
    const why = `0 selects the default of at least ${minDefaultWorkers} workers. The plan requires only ${value}`;
    return {value: 0, why};
  }

  const limit = countConcurrentHosts(context) - 1;
  const why = `The default (0) selects up to ${maxDefaultWorkers} workers based on CPU count. The plan needs ${value} for ${load}. It sets at least ${maxDefaultWorkers}, but stays below Ironic's limit of ${limit + 1} concurrent provisions`;
  return {value: Math.min(limit, Math.max(maxDefaultWorkers, value)), why};
}

/** Returns the likely estimate of the API requests per second that one controller instance makes. */
export function estimateControllerQps(deployment: CapiControllerDeployment, context: ConfigGenerationInputs): number {
  // The Bare Metal Operator calls the API server only for hosts that it is provisioning or cleaning, and polls Ironic
  // for the others.
  const controller = getLargestManagementClusterLoad(context).controllers.find(({id}) => id === deployment.manager);
  const calls =
    deployment.component === "bmo"
      ? (countConcurrentHosts(context) / getDeploymentConfigParameterValue(context, "bmo-busy-seconds")) *
        getLoadCoefficientRow("calls-per-reconcile", context.catalog).likely
      : (controller?.callsPerSecond.likely ?? 0);
  return calls / countControllerInstances(deployment, context);
}

const LIMIT = "PROVISIONING_LIMIT";

/**
 * Returns how many hosts Ironic provisions or cleans concurrently: the default or the planned number, whichever is
 * higher.
 */
function countConcurrentHosts(context: ConfigGenerationInputs): number {
  const defaultValue = Number(findFlagDefault(context, "bmo", LIMIT, context.versions.bmo ?? ""));
  return Math.max(defaultValue, countConcurrentCreates(context));
}

function countConcurrentCreates({plan, catalog}: Pick<ConfigGenerationInputs, "plan" | "catalog">): number {
  return evaluateAsNumbers(() => getMachineProvisioningSpeed({scenario: plan.scenario, catalog}).atOnce);
}

/**
 * Returns the environment variables to set on a controller: PROVISIONING_LIMIT, which has no equivalent flag, for the
 * Bare Metal Operator, and none for other controllers.
 */
function environmentSettings(
  {component}: CapiControllerDeployment,
  context: ConfigGenerationInputs
): ConfigSettingWithRationale[] {
  if (component !== "bmo") return [];
  const why = `The number of machines that the plan provisions concurrently (${countConcurrentCreates(context)}), and at least the default. Ironic must keep up, so check its response times before you raise this limit`;
  return [
    createFlagSetting(context, {component, name: LIMIT, value: countConcurrentHosts(context), why, source: "bmo"})
  ];
}

/** A Cluster API controller with the flags, environment variables and resources that the plan calls for. */
export interface ControllerWithPlannedSettings extends CapiControllerDeployment {
  settings: ConfigSettingWithRationale[];
  environment: ConfigSettingWithRationale[];
  resources: ConfigSettingWithRationale[];
}

/** Returns each Cluster API controller with its planned flags, environment variables and resources. */
export function listControllersWithPlannedSettings(context: ConfigGenerationInputs): ControllerWithPlannedSettings[] {
  return listCapiControllerDeployments(context).map((deployment) => ({
    ...deployment,
    settings: [leaderSettings, rateSettings, concurrencySettings, cacheSettings, syncSettings].flatMap(
      (computeSettings) => computeSettings(deployment, context)
    ),
    environment: environmentSettings(deployment, context),
    resources: computeControllerResources(deployment, context)
  }));
}

/** Returns a Markdown list item for each tuning flag that this version of the controller lacks. */
export function describeUnsupportedFlags(
  deployment: CapiControllerDeployment,
  context: ConfigGenerationInputs
): string[] {
  const {component, version, row} = deployment;
  const has = (name: string) => isFlagSupportedInVersion(context.tables, component, name, version);
  const describeMissing = (what: string, instead: string) =>
    `- ${row.deployment} ${version} has no flag for ${what}: ${instead}.`;
  return [
    ...(has("--kube-api-qps")
      ? []
      : [describeMissing("the API rate limit", describeFixedRateLimit(deployment, context))]),
    ...(has("--sync-period") ? [] : [describeMissing("the sync period", describeFixedSyncPeriod(deployment, context))]),
    ...(component === "bmo" && !has("--controller-concurrency")
      ? [describeMissing("concurrency", "use the BMO_CONCURRENCY environment variable")]
      : [])
  ];
}

function describeFixedRateLimit(
  {component, version}: CapiControllerDeployment,
  {catalog}: ConfigGenerationInputs
): string {
  const rate = getControllerSettingDefault(catalog, component, "qps", version);
  return rate == null
    ? "its requests are throttled only by API Priority and Fairness"
    : `the limit is fixed at ${rate} QPS`;
}

function describeFixedSyncPeriod(
  {component, version}: CapiControllerDeployment,
  context: ConfigGenerationInputs
): string {
  if (component === "bmo")
    return `it polls each host every ${getDeploymentConfigParameterValue(context, "bmo-poll-seconds")} seconds`;
  const minutes = getControllerSettingDefault(context.catalog, component, "sync-period-min", version);
  return minutes == null ? "the controller-runtime default applies" : `the period is fixed at ${minutes} minutes`;
}

type Tuned = Pick<CapiControllerDeployment, "row" | "component"> & {
  readonly settings: readonly ConfigSettingWithRationale[];
};

const resourceKinds = [
  {
    key: "cpu",
    unit: "m",
    figure: "cores",
    /** The BOM line field that holds a node's CPU capacity. */
    size: "vcpu",
    /** The factor that converts cores, which the plan uses, to millicores, which manifests use. */
    times: 1_000,
    floor: "manager-cpu-floor",
    step: "manager-cpu-step",
    /** The ID of the catalog entry that says what percentage of its CPU limit a controller may use. */
    share: "controller-cpu"
  },
  {
    key: "memory",
    unit: "Mi",
    figure: "memoryGiB",
    size: "memoryGiB",
    times: 1_024,
    floor: "manager-memory-floor",
    step: "manager-memory-step",
    share: "controller-memory"
  }
] as const;
type ResourceKind = (typeof resourceKinds)[number];

/**
 * Returns the CPU and memory requests and limits of one controller instance. Requests cover the likely estimate of its
 * usage. Limits cover the high estimate, but never exceed the size of the node.
 */
export function computeControllerResources(
  deployment: CapiControllerDeployment,
  context: ConfigGenerationInputs,
  instances = countControllerInstances(deployment, context)
): ConfigSettingWithRationale[] {
  return resourceKinds.flatMap((kind) => computeResourceSettings(kind, deployment, context, instances));
}

interface ContainerResources {
  requests: {cpu: string; memory: string};
  limits: {memory: string};
}

/** Converts resource settings to the `resources` field of a container. */
export function toContainerResources(values: readonly ConfigSettingWithRationale[]): ContainerResources {
  const findValue = (end: string) => String(values.find(({name}) => name.endsWith(end))?.value);
  return {
    requests: {cpu: findValue("requests.cpu"), memory: findValue("requests.memory")},
    limits: {memory: findValue("limits.memory")}
  };
}

function computeResourceSettings(
  kind: ResourceKind,
  deployment: CapiControllerDeployment,
  context: ConfigGenerationInputs,
  instances: number
): ConfigSettingWithRationale[] {
  const {manager, component, row} = deployment;
  const {key, unit, figure} = kind;
  const {request, limit, whyRequest, whyLimit, isWholeNode} = computeRequestAndLimit(kind, manager, context, instances);
  const path = `demand.managementClusters.${getLargestManagementClusterLoad(context).id}.controllers`;
  const share = instances > 1 ? ` per shard (${instances} shards)` : "";

  const createSetting = (end: "requests" | "limits", amount: number, why: string, level: Level) => {
    const from = selectDemand(manager, figure, level, context);
    const capNote = isWholeNode && end === "limits" ? ". Capped at the node's capacity" : "";
    const basis = end === "requests" ? "Covers the expected load" : "Covers the high load estimate";
    return createFlagSetting(context, {
      component: "deployment",
      of: row.deployment,
      name: `spec.template.spec.containers.resources.${end}.${key}`,
      value: `${amount}${unit}`,
      why: `${basis}${share}${capNote}${explainBorrowedEstimate(from?.id, component)}. Formula: ${why}, rounded up to a multiple of ${getDeploymentConfigParameterValue(context, kind.step)}${unit}`,
      source: "headroom",
      explain: `${path}.${from?.id}.${figure}.${level}`
    });
  };

  const requested = createSetting("requests", request, whyRequest, "likely");
  // CPU has no limit. A throttled controller misses lease renewals and webhook calls, and bursting only uses idle CPU.
  return key === "cpu" ? [requested] : [requested, createSetting("limits", limit, whyLimit, "high")];
}

type Level = "likely" | "high";

/**
 * Returns the controller load estimate from which to size a container's CPU or memory. This is the controller's own
 * estimate, except that the infrastructure controller's likely usage is capped at the core controller's.
 */
function selectDemand(
  manager: CapiControllerManagerId,
  figure: ResourceKind["figure"],
  level: Level,
  {plan}: Pick<ConfigGenerationInputs, "plan">
) {
  // The infrastructure controller could be overestimated, because it is scaled from a CAPM3 test with one machine per
  // cluster. In that test, the core controller used more of every resource. Source: Metal3 scaling experiments,
  // "Resource usage at 1,000 clusters".
  const {controllers} = getLargestManagementClusterLoad({plan});
  const [controller, core] = [manager, "core"].map((wanted) => controllers.find(({id}) => id === wanted));
  const exceedsCore = controller && core && controller[figure][level] > core[figure][level];
  return manager === "infrastructure" && level === "likely" && exceedsCore ? core : controller;
}

/**
 * Returns a sentence that tells the user that a controller's CPU or memory estimate is derived from another
 * controller's. Returns "" if the estimate comes from the controller's own benchmark.
 */
function explainBorrowedEstimate(from: CapiControllerManagerId | undefined, component: CapiControllerId): string {
  if (from === "core" && component !== "core")
    return ". Capped at the value for the core controller, which used more in a test with 1,000 clusters";
  const isMeasured =
    ["core", "kcp", "cabpk"].includes(component) || findProviderMetadata(component)?.measured === "manager";
  return isMeasured ? "" : ". This controller has no benchmark, so the estimate is scaled from CAPM3 by object count";
}

/**
 * Computes one controller instance's request and limit for CPU or memory. The request covers the likely estimate of
 * usage, and the limit leaves headroom above the high estimate.
 */
function computeRequestAndLimit(
  kind: ResourceKind,
  manager: CapiControllerManagerId,
  context: ConfigGenerationInputs,
  instances: number
) {
  const demandAt = (level: Level) =>
    ((selectDemand(manager, kind.figure, level, context)?.[kind.figure][level] ?? 0) * kind.times) / instances;
  const rule = (id: string) => getDeploymentConfigParameterValue(context, id);
  const floor = rule(kind.floor);
  const step = rule(kind.step);
  const multiplier = rule("manager-limit-times");
  const share = getCapacityLimitRow(kind.share, context.catalog).value;
  const roundUp = (amount: number) => Math.ceil(amount / step - 1e-9) * step;

  const request = roundUp(Math.max(floor, demandAt("likely")));
  const uncappedLimit = roundUp(Math.max(multiplier * request, demandAt("high") / (share / 100)));
  const whyUncapped = `max(${multiplier} × ${request}, ${formatSixSignificantDigits(demandAt("high"))} / ${share}%)`;
  const node = managerNode(context)[kind.size].plan * kind.times;
  return {
    request,
    limit: Math.min(uncappedLimit, node),
    whyRequest: `max(${floor}, ${formatSixSignificantDigits(demandAt("likely"))})`,
    whyLimit: uncappedLimit > node ? `min(${whyUncapped}, ${node})` : whyUncapped,
    isWholeNode: uncappedLimit > node
  };
}

/**
 * Returns the BOM line for the nodes that run the controllers in the largest management cluster. These can be the
 * control plane nodes.
 */
function managerNode({plan}: Pick<ConfigGenerationInputs, "plan">): PlanBomLine {
  const {selectedClusterId: id} = plan;
  const lines = plan.bill.filter(({managementCluster}) => managementCluster === id);
  const line = findNodeGroupRunningControllers(lines)?.row ?? lines[0];
  if (!line) throw new Error(`the BOM has no nodes for ${id}`);
  return line;
}

/**
 * The test providers that must run a single replica, because their simulated clusters exist in one process's memory.
 */
const SINGLE_REPLICA_COMPONENTS: readonly string[] = ["capd", "capim"];

/** Returns a controller's replica count: the planned one if it supports a standby, and otherwise 1. */
export function chooseControllerReplicas({row, component, settings}: Tuned, context: ConfigGenerationInputs): number {
  const elects = row.elects !== "" || settings.some(({name, value}) => name === "--leader-elect" && value === true);
  if (!elects || SINGLE_REPLICA_COMPONENTS.includes(component)) return 1;
  return Math.ceil(getModelParameterRow(context.catalog, "controller-replicas").value);
}

/** The first Kubernetes version that supports `matchLabelKeys` in pod affinity by default. */
const MATCH_LABEL_KEYS_SINCE = "v1.31";

interface ControllerAffinity {
  readonly nodeAffinity?: object;
  readonly podAntiAffinity: object;
}

/** Returns the affinity that keeps a controller's replicas apart, on the controller nodes if the BOM has any. */
export function buildControllerAffinity(
  {row, component}: Pick<CapiControllerDeployment, "row" | "component">,
  context: ConfigGenerationInputs
): ControllerAffinity {
  const {role, nodes} = managerNode(context);
  // CAPA's own node affinity must stay, because it uses the IAM role of the control plane nodes.
  const prefersPool = role === "controllers" && component !== "capa";
  const [affinity] = renderKubernetesObjectsByTemplateId(context.tables, "manager-affinity", {
    podLabel: row.podLabel,
    nodeAffinity: prefersPool ? buildPoolPlacement(role).affinity : {},
    hasTwoNodes: nodes.plan === 2 && isVersionAtLeast(context.versions.kubernetes, MATCH_LABEL_KEYS_SINCE)
  });
  return affinity as ControllerAffinity;
}
