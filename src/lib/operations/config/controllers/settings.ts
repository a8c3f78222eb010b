import {configRule} from "../../../catalog/flags.js";
import type {CapiDefault} from "../../../catalog/reference-schemas.js";
import {defaultOf as capiDefault} from "../../../catalog/versions.js";
import {type CapiComponent, factsNamed, type Manager} from "../../../catalog/vocabulary.js";
import {evaluateAsNumbers} from "../../../engine/value.js";
import type {BillLine} from "../../../model/bill.js";
import {ruleValue} from "../../../model/catalog-lookup.js";
import {constantRowOf, limitRowOf} from "../../../sizing/base/context.js";
import {controllersAt} from "../../../sizing/cluster/limit-usage.js";
import {paceOf, perSync, qpsFor, workersFor} from "../../../sizing/demand/controllers.js";
import {formatShort} from "../../../text/format.js";
import type {ConfigValue} from "../config-file.js";
import {type ConfigContext, largestDemand, sixDigits} from "../context.js";
import {defaultOf, flagOf, isDeprecated, isKnown, rangesOf, scaledDefault, setting} from "../flags.js";
import {instancesOf, isPlansVersion, type ShippedManager, shippedManagers} from "../providers.js";
import {objectsOf} from "../yaml.js";

/** A manager that elects no leader works in every pod: two of CAPM3 give one host to two machines. */
function leaderSettings({component, version, row}: ShippedManager, context: ConfigContext): ConfigValue[] {
  const name = "--leader-elect";
  if (row.elects || !isKnown(context.tables, component, name, version)) return [];
  const why =
    "The upstream manifest omits this flag. Without leader election, two active pods can create duplicate resources";
  return [setting(context, {component, name, value: true, why, source: row.source})];
}

/** Connections to workload clusters that are looked after at once, under the name of the version. */
function cacheSettings(shipped: ShippedManager, context: ConfigContext): ConfigValue[] {
  const {component, version} = shipped;
  const names = ["--clustercache-concurrency", "--clustercachetracker-concurrency"];
  return names
    .filter((name) => isKnown(context.tables, component, name, version))
    .map((name) => {
      const given = defaultNumber(name, shipped, context);
      const scaled = scaledDefault(shipped, "--clustercache-concurrency", context) ?? given;
      const why = scaled > given ? atLeast(scaled) : "The default, which matches the other concurrency settings";
      return setting(context, {component, name, value: Math.max(given, scaled), why, source: "capi"});
    });
}

function syncSettings(shipped: ShippedManager, context: ConfigContext): ConfigValue[] {
  const {component, version} = shipped;
  const name = "--sync-period";
  if (!isKnown(context.tables, component, name, version)) return [];
  const {syncPeriodMin} = context.plan.scenario;
  const limit = syncLimit(shipped, context);
  if (limit) {
    const why = `Capped at ${limit.minutes} minutes instead of the planned ${syncPeriodMin}. ${limit.reason}`;
    return [setting(context, {component, name, value: `${limit.minutes}m`, why, source: limit.source})];
  }
  const restart = largestDemand(context).controllers.find(({id}) => id === shipped.manager)?.tunedRestartMinutes;
  const catchUp = Math.ceil(restart?.likely ?? 0);
  const longest = evaluateAsNumbers(() => ruleValue(context.catalog, "longest-sync-period"));
  if (catchUp > syncPeriodMin && longest > syncPeriodMin) {
    const times = configRule(context, "sync-period-restarts");
    const why = `The controller needs ${catchUp} minutes to catch up after a restart, and must finish before the next resync. The period is ${times} times that long, up to ${longest} minutes. Formula: min(${longest}, ${times} × ${catchUp})`;
    const value = `${Math.min(longest, times * catchUp)}m`;
    return [setting(context, {component, name, value, why, source: "headroom"})];
  }
  const why = "Matches the plan's sync period";
  const explain = "scenario.syncPeriodMin";
  return [setting(context, {component, name, value: `${syncPeriodMin}m`, why, source: "headroom", explain})];
}

/** The longest sync period that a manager starts with, where the scenario has a longer one. */
export function syncLimit({component, version}: ShippedManager, {plan, tables}: ConfigContext) {
  const {syncPeriodMin} = plan.scenario;
  const row = rangesOf({component, name: "--sync-period", version}, tables).find(({max}) => max !== null);
  if (!row?.max || syncPeriodMin * 60 <= row.max) return undefined;
  return {minutes: row.max / 60, reason: row.why, source: row.source};
}

/** The flag of managers that have no other for their workers. */
const ONE_FOR_ALL = "--max-concurrent-reconciles";

function concurrencySettings(shipped: ShippedManager, context: ConfigContext): ConfigValue[] {
  const {component, version} = shipped;
  const rows = context.catalog.capiDefaults.filter(
    (row) => row.component === component && row.what === "concurrency" && row.flag !== ""
  );
  const flags = new Map(rows.map((row) => [row.flag, row]));
  return [...flags.values()].flatMap((row) => {
    const flag = flagOf(context.tables, component, row.flag, version);
    return flag && !isDeprecated(flag, version) ? [concurrencyOf(row, shipped, context)] : [];
  });
}

function concurrencyOf(row: CapiDefault, shipped: ShippedManager, context: ConfigContext): ConfigValue {
  const {component} = shipped;
  const name = row.flag;
  const given = defaultNumber(name, shipped, context);
  if (factsNamed(component)?.hasOneConcurrency) return soleConcurrency(component, name, given, context);
  if (component === "bmo")
    return setting(context, {component, name, source: row.source, ...hostWorkers(shipped, context)});
  const needed = enoughToCreate(workersOf(row.reconciler, given, shipped, context), row, context);
  const scaled = scaledDefault(shipped, name, context);
  const isScaled = scaled !== undefined && scaled > needed.value;
  const value = isScaled
    ? {value: scaled, why: atLeast(scaled)}
    : {value: needed.value, why: needed.why, explain: needed.explain};
  return setting(context, {component, name, source: row.source, ...value});
}

interface Workers {
  readonly value: number;
  readonly why: string;
  readonly explain?: string | undefined;
}

/** What makes machines has a worker for each that the provider creates at once, or the provider waits for workers. */
function enoughToCreate(needed: Workers, {component, reconciler, flag}: CapiDefault, context: ConfigContext): Workers {
  const atOnce = createdAtOnce(context);
  const makesMachines = countedBy(component, reconciler, context) === "machine" || flag === ONE_FOR_ALL;
  if (!makesMachines || atOnce <= needed.value) return needed;
  return {value: atOnce, why: `One worker per machine that the provider creates concurrently`};
}

function workersOf(id: string, given: number, shipped: ShippedManager, context: ConfigContext): Workers {
  const {id: cluster, reconcilers} = largestDemand(context);
  const reconciler = reconcilers.find((one) => one.id === id && one.manager === shipped.manager);
  const rate = reconciler?.perSecond ?? providerRate(id, shipped, context);
  if (rate === undefined) {
    const why = `The default of ${given}. Nothing in the plan requires more`;
    return {value: given, why};
  }
  const {value, formula, load} = workersAt(rate / instancesOf(shipped, context), given, context);
  const isPlans = reconciler && isPlansVersion(shipped, context) && value === reconciler.concurrency.likely;
  const path = `demand.managementClusters.${cluster}.reconcilers.${id}.concurrency.likely`;
  const why = `Enough workers for ${load}, and at least the default of ${given}. Formula: ${formula}`;
  return {value, why, explain: isPlans ? path : undefined};
}

/** One flag for all reconcilers should not be what keeps the maker of machines from its concurrent creations. */
function soleConcurrency(component: CapiComponent, name: string, given: number, context: ConfigContext): ConfigValue {
  const atOnce = createdAtOnce(context);
  return setting(context, {
    component,
    name,
    value: Math.max(given, atOnce),
    why: `Covers the ${atOnce} machines that ${factsNamed(component)?.maker?.name ?? "the provider"} creates concurrently, and is at least the default of ${given}`,
    source: "headroom"
  });
}

const defaultNumber = (name: string, {component, version}: ShippedManager, context: ConfigContext) =>
  Number(defaultOf(context, component, name, version) ?? 0);

const QPS = "--kube-api-qps";
const BURST = "--kube-api-burst";

function rateSettings(shipped: ShippedManager, context: ConfigContext): ConfigValue[] {
  const {component, version} = shipped;
  if (!isKnown(context.tables, component, QPS, version)) return [];
  const rate = rateOf(shipped, context);
  const times = defaultNumber(BURST, shipped, context);
  return [
    setting(context, {component, name: QPS, ...rate, source: "headroom"}),
    setting(context, {
      component,
      name: BURST,
      value: Math.max(times, 2 * rate.value),
      why: `Twice the QPS limit of ${rate.value}, and at least the default of ${times}`,
      source: "headroom"
    })
  ];
}

function rateOf(shipped: ShippedManager, context: ConfigContext) {
  const {id: cluster, controllers} = largestDemand(context);
  const controller = controllers.find(({id}) => id === shipped.manager);
  const calls = likelyCalls(shipped, context);
  const share = evaluateAsNumbers(() => ruleValue(context.catalog, "qps-used"));
  const given = defaultNumber(QPS, shipped, context);
  const needed = qpsFor.apply(given, calls, share);
  const scaled = scaledDefault(shipped, QPS, context);
  const value = Math.max(needed, scaled ?? 0);
  const formula = qpsFor.write(String(given), sixDigits(calls), String(share));
  const why = `Enough for ${formatShort(calls)} requests/s at ${share}% utilization, and at least the default of ${given}. Formula: ${formula}`;
  const isPlans = isPlansVersion(shipped, context) && value === controller?.tunedQps;
  return {
    value,
    why: scaled !== undefined && scaled > needed ? atLeast(scaled) : why,
    explain: isPlans ? `demand.managementClusters.${cluster}.controllers.${shipped.manager}.tunedQps` : undefined
  };
}

/** Returns the reason for a value that comes from the scale-tested default of a newer version. */
const atLeast = (scaled: number) =>
  `Newer versions raised the default to ${scaled} after scale testing. The plan uses that value in the Medium scale tier and above`;

function workersAt(rate: number, given: number, context: ConfigContext) {
  const seconds = constantRowOf("seconds-per-reconcile", context.catalog).likely;
  const busy = evaluateAsNumbers(() => ruleValue(context.catalog, "workers-busy"));
  return {
    value: workersFor.apply(given, rate, seconds, busy),
    formula: workersFor.write(String(given), sixDigits(rate), String(seconds), String(busy)),
    load: `${formatShort(rate)} reconciles/s of ${seconds} s each at ${busy}% utilization`
  };
}

function providerRate(id: string, {component}: ShippedManager, context: ConfigContext): number | undefined {
  const counts = countedBy(component, id, context);
  const {clusters, machines} = largestDemand(context);
  return counts && perSync.apply(counts === "cluster" ? clusters : machines, context.plan.scenario.syncPeriodMin);
}

const countedBy = (component: CapiComponent, id: string, {tables}: ConfigContext) =>
  tables.providerReconcilers.find((row) => row.component === component && row.reconciler === id)?.counts;

/** The default follows the CPUs of the node. More workers than Ironic's limit of hosts would start too many. */
function hostWorkers(shipped: ShippedManager, context: ConfigContext) {
  // it looks at one host for each machine, whatever the sync period
  const perSecond = largestDemand(context).machines / configRule(context, "bmo-poll-seconds");
  const {value, load} = workersAt(perSecond / instancesOf(shipped, context), 0, context);
  const [fewest, most] = [configRule(context, "bmo-fewest-workers"), configRule(context, "bmo-default-workers")];
  if (value <= fewest) {
    const why = `0 selects the default of at least ${fewest} workers. The plan requires only ${value}`;
    return {value: 0, why};
  }
  const limit = hostsAtOnce(context) - 1;
  const why = `The default (0) selects up to ${most} workers based on CPU count. The plan needs ${value} for ${load}. It sets at least ${most}, but stays below Ironic's limit of ${limit + 1} concurrent provisions`;
  return {value: Math.min(limit, Math.max(most, value)), why};
}

/** The Bare Metal Operator writes only about hosts that are being made or cleaned; about others it asks Ironic. */
export function likelyCalls(shipped: ShippedManager, context: ConfigContext): number {
  const controller = largestDemand(context).controllers.find(({id}) => id === shipped.manager);
  const calls =
    shipped.component === "bmo"
      ? (hostsAtOnce(context) / configRule(context, "bmo-busy-seconds")) *
        constantRowOf("calls-per-reconcile", context.catalog).likely
      : (controller?.callsPerSecond.likely ?? 0);
  return calls / instancesOf(shipped, context);
}

const LIMIT = "PROVISIONING_LIMIT";

/** Hosts that the Bare Metal Operator has Ironic make or clean at once: the default, or as many as the plan counts on. */
function hostsAtOnce(context: ConfigContext): number {
  const given = Number(defaultOf(context, "bmo", LIMIT, context.versions.bmo ?? ""));
  return Math.max(given, createdAtOnce(context));
}

function createdAtOnce({plan, catalog}: Pick<ConfigContext, "plan" | "catalog">): number {
  return evaluateAsNumbers(() => paceOf({scenario: plan.scenario, catalog}).atOnce);
}

/** Environment variables of a manager; only the Bare Metal Operator has one that scales it and no flag for it. */
function environmentSettings({component}: ShippedManager, context: ConfigContext): ConfigValue[] {
  if (component !== "bmo") return [];
  const why = `The number of machines that the plan provisions concurrently (${createdAtOnce(context)}), and at least the default. Ironic must keep up, so check its response times before you raise this limit`;
  return [setting(context, {component, name: LIMIT, value: hostsAtOnce(context), why, source: "bmo"})];
}

export type TunedManager = ReturnType<typeof tunedManagers>[number];

export function tunedManagers(context: ConfigContext) {
  return shippedManagers(context).map((shipped) => ({
    ...shipped,
    settings: [leaderSettings, rateSettings, concurrencySettings, cacheSettings, syncSettings].flatMap((make) =>
      make(shipped, context)
    ),
    environment: environmentSettings(shipped, context),
    resources: resourceSettings(shipped, context)
  }));
}

export function missingFlags(shipped: ShippedManager, context: ConfigContext): string[] {
  const {component, version, row} = shipped;
  const has = (name: string) => isKnown(context.tables, component, name, version);
  const takesNone = (what: string, instead: string) =>
    `- ${row.deployment} ${version} has no flag for ${what}: ${instead}.`;
  return [
    ...(has("--kube-api-qps") ? [] : [takesNone("the API rate limit", missingRate(shipped, context))]),
    ...(has("--sync-period") ? [] : [takesNone("the sync period", periodOf(shipped, context))]),
    ...(component === "bmo" && !has("--controller-concurrency")
      ? [takesNone("concurrency", "use the BMO_CONCURRENCY environment variable")]
      : [])
  ];
}

function missingRate({component, version}: ShippedManager, {catalog}: ConfigContext): string {
  const rate = capiDefault(catalog, component, "qps", version);
  return rate == null
    ? "its requests are throttled only by API Priority and Fairness"
    : `the limit is fixed at ${rate} QPS`;
}

function periodOf({component, version}: ShippedManager, context: ConfigContext): string {
  if (component === "bmo") return `it polls each host every ${configRule(context, "bmo-poll-seconds")} seconds`;
  const minutes = capiDefault(context.catalog, component, "sync-period-min", version);
  return minutes == null ? "the controller-runtime default applies" : `the period is fixed at ${minutes} minutes`;
}

type Tuned = Pick<ShippedManager, "row" | "component"> & {readonly settings: readonly ConfigValue[]};

const kinds = [
  {
    key: "cpu",
    unit: "m",
    figure: "cores",
    /** What a node has of it. */
    size: "vcpu",
    /** From the plan's unit to the manifest's. */
    times: 1_000,
    floor: "manager-cpu-floor",
    step: "manager-cpu-step",
    /** The limit of which the high demand may be that share. */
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
type Kind = (typeof kinds)[number];

/** Requests by the likely demand of one instance, limits by the high one, as far as its node goes. */
export function resourceSettings(
  shipped: ShippedManager,
  context: ConfigContext,
  instances = instancesOf(shipped, context)
): ConfigValue[] {
  return kinds.flatMap((kind) => settingsOf(kind, shipped, context, instances));
}

export function resourcesOf(values: readonly ConfigValue[]) {
  const at = (end: string) => String(values.find(({name}) => name.endsWith(end))?.value);
  return {
    requests: {cpu: at("requests.cpu"), memory: at("requests.memory")},
    limits: {memory: at("limits.memory")}
  };
}

function settingsOf(kind: Kind, shipped: ShippedManager, context: ConfigContext, instances: number): ConfigValue[] {
  const {manager, component, row} = shipped;
  const {key, unit, figure} = kind;
  const {request, limit, whyRequest, whyLimit, isWholeNode} = amountsOf(kind, manager, context, instances);
  const path = `demand.managementClusters.${largestDemand(context).id}.controllers`;
  const share = instances > 1 ? ` per shard (${instances} shards)` : "";
  const make = (end: "requests" | "limits", amount: number, why: string, level: Level) => {
    const from = demandOf(manager, figure, level, context);
    const ofNode = isWholeNode && end === "limits" ? ". Capped at the node's capacity" : "";
    const basis = end === "requests" ? "Covers the expected load" : "Covers the high load estimate";
    return setting(context, {
      component: "deployment",
      of: row.deployment,
      name: `spec.template.spec.containers.resources.${end}.${key}`,
      value: `${amount}${unit}`,
      why: `${basis}${share}${ofNode}${lentBy(from?.id, component)}. Formula: ${why}, rounded up to a multiple of ${configRule(context, kind.step)}${unit}`,
      source: "headroom",
      explain: `${path}.${from?.id}.${figure}.${level}`
    });
  };
  const requested = make("requests", request, whyRequest, "likely");
  // A manager that is held back misses its lease and its webhooks; what it takes beyond its request is idle time.
  return key === "cpu" ? [requested] : [requested, make("limits", limit, whyLimit, "high")];
}

type Level = "likely" | "high";

/**
 * The manager whose demand counts. That of a provider is scaled from CAPM3, which was measured with one machine a
 * cluster: with more it could outgrow the core manager, which took more of everything at 1,000 clusters. So no more than
 * for that one is kept free; its limit leaves room for the rest. Source: S003, Resource usage at 1,000 clusters.
 */
function demandOf(manager: Manager, figure: Kind["figure"], level: Level, {plan}: Pick<ConfigContext, "plan">) {
  const {controllers} = largestDemand({plan});
  const [own, core] = [manager, "core"].map((wanted) => controllers.find(({id}) => id === wanted));
  const isMore = own && core && own[figure][level] > core[figure][level];
  return manager === "infrastructure" && level === "likely" && isMore ? core : own;
}

/** Where the figures of a provider come from that nobody measured. */
function lentBy(from: Manager | undefined, component: CapiComponent): string {
  if (from === "core" && component !== "core")
    return ". Capped at the value for the core controller, which used more in a test with 1,000 clusters";
  const isMeasured = ["core", "kcp", "cabpk"].includes(component) || factsNamed(component)?.measured === "manager";
  return isMeasured ? "" : ". This controller has no benchmark, so the estimate is scaled from CAPM3 by object count";
}

/** A request that holds the likely demand of an instance, and a limit of which its high demand is a safe share. */
function amountsOf(kind: Kind, manager: Manager, context: ConfigContext, instances: number) {
  const at = (level: Level) =>
    ((demandOf(manager, kind.figure, level, context)?.[kind.figure][level] ?? 0) * kind.times) / instances;
  const rule = (id: string) => configRule(context, id);
  const [floor, step, times] = [rule(kind.floor), rule(kind.step), rule("manager-limit-times")];
  const share = limitRowOf(kind.share, context.catalog).value;
  const upTo = (amount: number) => Math.ceil(amount / step - 1e-9) * step;
  const request = upTo(Math.max(floor, at("likely")));
  const most = upTo(Math.max(times * request, at("high") / (share / 100)));
  const whyMost = `max(${times} × ${request}, ${sixDigits(at("high"))} / ${share}%)`;
  const node = managerNode(context)[kind.size].plan * kind.times;
  return {
    request,
    limit: Math.min(most, node),
    whyRequest: `max(${floor}, ${sixDigits(at("likely"))})`,
    whyLimit: most > node ? `min(${whyMost}, ${node})` : whyMost,
    isWholeNode: most > node
  };
}

/** The nodes that the managers of the largest management cluster run on: its control plane where there are no others. */
function managerNode({plan}: Pick<ConfigContext, "plan">): BillLine {
  const {largestManagementCluster: id} = plan.ladder;
  const lines = plan.bill.filter(({managementCluster}) => managementCluster === id);
  const line = controllersAt(lines)?.row ?? lines[0];
  if (!line) throw new Error(`the BOM has no nodes for ${id}`);
  return line;
}

/** The simulated clusters live in the memory of one process. */
const alone: readonly string[] = ["capd", "capim"];

/** One where nothing makes them elect a leader. */
export function replicasOf({row, component, settings}: Tuned): number {
  const elects = row.elects !== "" || settings.some(({name, value}) => name === "--leader-elect" && value === true);
  return elects && !alone.includes(component) ? 2 : 1;
}

export const affinityOf = ({row}: Pick<ShippedManager, "row">, {tables}: Pick<ConfigContext, "tables">) =>
  objectsOf(tables, "manager-affinity", {podLabel: row.podLabel})[0];
