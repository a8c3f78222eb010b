import {sort} from "d3-array";
import {configRule, fileIn} from "../catalog/flags.js";
import type {Catalog, ConfigTables} from "../catalog/tables.js";
import {compareVersions, minorOf} from "../catalog/versions.js";
import type {CapiComponent} from "../catalog/vocabulary.js";
import {nodeChanges, nodesVerdict, quotaWords} from "../growth/existing-node-check.js";
import type {RoomRow} from "../growth/headroom/table.js";
import {rowById} from "../model/catalog-lookup.js";
import {formatMessage} from "../model/messages.js";
import {lacks} from "../plan/capacity.js";
import {type Plan, plan as planOf} from "../plan/plan.js";
import {capiVersions} from "../scenario/fields.js";
import {type Limit, limitUsed} from "../sizing/base/limits.js";
import {componentOf} from "../sizing/demand/controllers.js";
import {PLATFORMS} from "../sizing/demand/platform.js";
import {targetValue} from "../sizing/demand/targets.js";
import {type OwnNodes, ownNodesOf} from "../sizing/nodes/existing-nodes.js";
import {dayText} from "../text/dates.js";
import {formatPercent} from "../text/format.js";
import {secondsOf} from "./config/check/values.js";
import type {ConfigValue} from "./config/config-file.js";
import {withPlanned} from "./config/config-file.js";
import type {ConfigContext} from "./config/context.js";
import {type TunedManager, tunedManagers} from "./config/controllers/settings.js";
import {defaultOf} from "./config/flags.js";
import {supportOf, versionsFor} from "./config/versions.js";
import {CORE, GIB, nodeFigures, type OwnCluster, type OwnManager, quotaOf} from "./health-check/cluster.js";
import type {VerifyTexts} from "./health-check/tables.js";

/** Something of a running management cluster that has to change, with the setting and the command that change it. */
export interface Mend {
  /** What a growing fleet asks for as well, and has a date for; all else is due at once. */
  readonly kind?: "quota" | "nodes" | "flags";
  readonly problem: string;
  readonly setting: string;
  readonly value: string;
  /** "" for what no command does, such as nodes, which come from wherever the others did. Without comments: not every shell takes them from a person. */
  readonly command: string;
}

/** What is said stands beside the queries, and what is needed in the tables of the configuration. */
type Tables = ConfigTables & VerifyTexts;

const FLAG = "--quota-backend-bytes";

/** The kubelet starts whatever lies among its manifests: the new one is made beside them, and moved there as a whole. */
const raiseQuota = (quota: number) =>
  `cd /etc/kubernetes && sudo cp manifests/etcd.yaml . && sudo sed -i -e '/${FLAG}=/d' -e 's/^\\( *\\)- etcd$/&\\n\\1- ${FLAG}=${quota}/' etcd.yaml && sudo mv etcd.yaml manifests/`;

/** What gives room to an etcd that has filled half of its quota, now and after the next upgrade of its nodes. */
function etcdMends(own: OwnCluster, {targets}: Plan, tables: ConfigTables & VerifyTexts) {
  const size = own.databaseBytes ?? 0;
  const [real, quota] = [quotaOf(own), (targetValue(targets, "quota") ?? 0) * GIB];
  if (!real || size < real / 2) return [];
  const defragment = {
    problem: formatMessage(tables, "mend/defragment", {share: formatPercent(size / real), quota: real / GIB}),
    ...{setting: "etcd", value: "defragmented", command: fileIn(tables.scripts, "etcd/defragment.sh").trimEnd()}
  };
  if (real >= quota) return [defragment];
  const raised = {kind: "quota", setting: FLAG, value: String(quota)} as const;
  const keepQuota = withPlanned(fileIn(tables.scripts, "etcd/keep-quota.sh"), {quota}).trimEnd();
  return [
    defragment,
    {problem: formatMessage(tables, "mend/quota", {quota: quota / GIB}), ...raised, command: raiseQuota(quota)},
    {problem: formatMessage(tables, "mend/keep-quota"), ...raised, command: keepQuota}
  ];
}

const nodeMend = ({needed, what, why}: ReturnType<typeof nodeChanges>[number]): Mend => ({
  kind: "nodes",
  problem: `${what} ${why}`,
  setting: needed.role,
  value: `${needed.nodes} × ${needed.vcpu} vCPU, ${needed.memoryGiB} GiB`,
  command: ""
});

/** Of the limits that neither nodes, flags nor a quota mend: one that is tight as measured, or that the plan's fleet is beyond. */
function limitMends(limits: readonly Limit[], beyond: RoomRow | undefined, catalog: Catalog, texts: Tables): Mend[] {
  const isOpen = (id: string) => id !== "etcd-db" && lacks.every(({limit}) => limit !== id);
  const uses = [
    ...limits
      .filter(({id, status}) => status !== "ok" && isOpen(id))
      .map((limit) => ({id: limit.id, use: limitUsed(limit)})),
    ...(beyond
      ? [{id: beyond.id, use: formatMessage(texts, "mend/beyond", {name: beyond.name, clusters: beyond.clusters})}]
      : [])
  ];
  const mendOf = (id: string) =>
    id === "series" ? id : (catalog.limits.find((row) => row.id === id)?.mend ?? "clusters");
  return ["clusters", "series"].flatMap((mend) => {
    const {id, use} = uses.find((one) => mendOf(one.id) === mend) ?? {};
    return id
      ? {problem: formatMessage(texts, `mend-limit/${mend}`, {use}), setting: id, value: "lower", command: ""}
      : [];
  });
}

/** As Cluster API labels the Deployment of a manager. */
function providerLabel(component: CapiComponent, {scenario}: Pick<Plan, "scenario">): string {
  const known: Readonly<Partial<Record<CapiComponent, string>>> = {
    core: "cluster-api",
    kcp: "control-plane-kubeadm",
    cabpk: "bootstrap-kubeadm",
    bmo: "baremetal-operator",
    capd: "infrastructure-docker"
  };
  return known[component] ?? `infrastructure-${scenario.provider}`;
}

/** What a plan sets for the versions that run, as far as the catalogue has them, and not for those of the plan. */
function contextOf({managers}: OwnCluster, plan: Plan, catalog: Catalog, tables: Tables): ConfigContext {
  const {scenario} = plan;
  const versionOf = (component: CapiComponent, product: string = component) =>
    managers.find(
      ({provider, version}) =>
        provider === providerLabel(component, plan) &&
        catalog.capiVersions.some((row) => row.component === product && row.version === minorOf(version))
    )?.version;
  const capi = versionOf("core", "capi") ?? scenario.capiVersion;
  const infrastructure = componentOf("infrastructure", {...scenario, capiVersion: capi});
  const provider = infrastructure && versionOf(infrastructure);
  const versions = {
    ...versionsFor(scenario, {}, tables),
    capi,
    ...(infrastructure && {infrastructure}),
    ...(provider && {provider})
  };
  return {plan, catalog, tables, versions};
}

interface Running {
  readonly own: OwnManager;
  readonly tuned: TunedManager;
}

/** Those of the context's versions alone: with flags of another one a manager does not start. */
function runningManagers(managers: readonly OwnManager[], context: ConfigContext): Running[] {
  return tunedManagers(context).flatMap((tuned) => {
    const label = providerLabel(tuned.component, context.plan);
    const isIt = ({provider, version}: OwnManager) => provider === label && minorOf(version) === minorOf(tuned.version);
    return managers.filter(isIt).map((own) => ({own, tuned}));
  });
}

/** Two pods that both work can give one host to two machines. */
function leaderMends({own: {copies, flags}, tuned}: Running, context: ConfigContext, texts: Tables): Mend[] {
  const name = [...flags.keys()].find((flag) => /leader-elect/.test(flag)) ?? "--leader-elect";
  const elects = flags.get(name) ?? String(defaultOf(context, tuned.component, name, tuned.version) ?? "false");
  if (copies < 2 || elects === "true") return [];
  const problem = formatMessage(texts, "mend/leader", {copies, deployment: tuned.row.deployment});
  return [{problem, ...withFlags(tuned, [{name, value: true}])}];
}

/** Flags that are lower than the fleet needs: calls to the API server, workers, and a sync period that a restart outlasts. */
function flagMends({own, tuned}: Running, context: ConfigContext, texts: Tables): Mend[] {
  const {component, version, row, settings} = tuned;
  const valueNow = (name: string) => own.flags.get(name) ?? String(defaultOf(context, component, name, version) ?? "");
  const isLower = ({name, value, isDefault}: ConfigValue) => {
    const amount = name === "--sync-period" ? secondsOf : Number;
    return !isDefault && valueNow(name) !== "" && amount(valueNow(name)) < amount(String(value));
  };
  const low = settings.filter(isLower);
  const [first, ...others] = low;
  if (!first) return [];
  const told = {flag: first.name, own: valueNow(first.name), needed: String(first.value), more: others.length};
  const problem = formatMessage(texts, "mend/flags", {...told, deployment: row.deployment, version: minorOf(version)});
  return [{kind: "flags", problem, ...withFlags(tuned, low)}];
}

/** Of a flag that is given twice the last one counts. */
function withFlags({row}: TunedManager, flags: readonly Pick<ConfigValue, "name" | "value">[]) {
  const path = `/spec/template/spec/containers/${row.containerIndex}/args/-`;
  const patch = JSON.stringify(flags.map(({name, value}) => ({op: "add", path, value: `${name}=${value}`})));
  const command = `kubectl -n ${row.namespace} patch deployment ${row.deployment} --type json -p '${patch}'`;
  return {setting: flags.map(({name}) => name).join(" "), value: flags.map(({value}) => value).join(" "), command};
}

/** How clusterctl calls the managers that are released as one, by their labels. */
const released: Readonly<Record<string, string>> = {
  "cluster-api": "--core cluster-api",
  "bootstrap-kubeadm": "--bootstrap kubeadm",
  "control-plane-kubeadm": "--control-plane kubeadm",
  "infrastructure-docker": "--infrastructure docker"
};

/** Platforms on which one installs Cluster API oneself; others bring it along. */
const withoutClusterApi: readonly OwnCluster["platform"][] = ["cluster-api", "flux", "argo-cd"];

/** The newest version that runs on this Kubernetes, and those on the way to it. */
function upgradesFrom(capi: string, kubernetes: string, context: ConfigContext): string[] {
  const next = capiVersions
    .filter((version) => compareVersions(version, capi) > 0)
    .slice(0, configRule(context, "capi-skip"))
    .findLast((version) => compareVersions(supportOf(context.tables, version).managementFrom, kubernetes) <= 0);
  return next ? [next, ...upgradesFrom(next, kubernetes, context)] : [];
}

/**
 * Flags that are too low, and an upgrade of a Cluster API without fixes. It takes flags away that were set by hand, so it
 * comes first, and the flags are those of the new version. Where something else has to come before it, it stands last.
 */
function versionMends(own: OwnCluster, context: ConfigContext, texts: Tables, today: string): Mend[] {
  const {tables, versions, catalog} = context;
  const flagsAt = (managers: readonly OwnManager[], at: ConfigContext) =>
    runningManagers(managers, at).flatMap((running) => flagMends(running, at, texts));
  const capi = minorOf(versions.capi);
  const supported = tables.capiSupport.filter(({ended}) => ended === null || ended > today);
  if (supported.some((row) => row.capi === capi)) return flagsAt(own.managers, context);
  const endOfLife = supportOf(tables, capi).ended;
  const ended = endOfLife && dayText(endOfLife);
  const isOwn = withoutClusterApi.includes(own.platform);
  const path = isOwn && own.kubernetes ? upgradesFrom(capi, own.kubernetes, context) : [];
  const next = path.at(-1);
  const setting = "Cluster API";
  if (!supported.some((row) => row.capi === next)) {
    const platform = !isOwn && own.platform && rowById(catalog.platforms, own.platform, PLATFORMS).label;
    const told = {version: capi, ended, platform, kubernetes: supported[0]?.managementFrom};
    const problem = formatMessage(texts, "mend/version", told);
    return [...flagsAt(own.managers, context), {problem, setting, value: "a version that is supported", command: ""}];
  }
  const patches = path.map((version) => rowById(catalog.capiVersions, `capi-${version}`, "capi/versions.csv").patch);
  const [patch = ""] = patches.slice(-1);
  const names = Object.keys(released).filter((label) => own.managers.some(({provider}) => provider === label));
  const commandTo = (version: string) =>
    `${own.objects.get(`clusterclasses.${CORE}`) ? "CLUSTER_TOPOLOGY=true " : ""}clusterctl upgrade apply --wait-providers ${names.map((label) => `${released[label]}:${version}`).join(" ")}`;
  const upgraded = own.managers.map((manager) =>
    names.includes(manager.provider) ? {...manager, version: patch, flags: new Map<string, string>()} : manager
  );
  return [
    {
      problem: formatMessage(texts, "mend/upgrade", {version: capi, ended, next, between: path.slice(0, -1)}),
      ...{setting, value: patch, command: patches.map(commandTo).join("\n")}
    },
    ...flagsAt(upgraded, {...context, versions: {...versions, capi: patch}})
  ];
}

/**
 * Whether a running management cluster is large enough for a plan, and what to change in it, in an order that one can
 * follow: nothing has to be done twice, and no step keeps a manager from starting.
 *
 * @param today an ISO date, by which versions have ended or not
 * @param limits as they were measured there
 */
export function judgeCluster(
  own: OwnCluster,
  plan: Plan,
  catalog: Catalog,
  tables: Tables,
  today: string,
  limits: readonly Limit[] = []
) {
  const ownNodes = nodeFigures(own.nodes, catalog);
  const onIts =
    ownNodesOf({ownNodes}).length > 0 &&
    planOf({...plan.scenario, ownNodes: {...plan.scenario.ownNodes, ...ownNodes}}, catalog);
  const verdict = onIts
    ? nodesVerdict(onIts, catalog)
    : {
        enough: null,
        clusters: null,
        sentence: quotaWords(plan, catalog) + formatMessage(catalog, "nodes/unread"),
        room: []
      };
  const place = ({needed: {role}}: {needed: OwnNodes}) =>
    verdict.room.findIndex(({id}) => id === `machines/${role === "worker" ? "platform" : role}`);
  const beyond = verdict.room.find(({id, used, capacity}) => used > capacity && !/^machines|^etcd-db/.test(id));
  const context = contextOf(own, plan, catalog, tables);
  const mends = [
    ...etcdMends(own, plan, tables),
    ...runningManagers(own.managers, context).flatMap((running) => leaderMends(running, context, tables)),
    ...sort(onIts ? nodeChanges(onIts, limits, catalog) : [], place).map(nodeMend),
    ...limitMends(limits, beyond, catalog, tables),
    ...versionMends(own, context, tables, today)
  ];
  return {...verdict, mends};
}
