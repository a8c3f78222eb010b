import {group} from "d3-array";
import type {InfrastructureRow} from "../../../catalog/flag-schemas.js";
import {configRule} from "../../../catalog/flags.js";
import type {Catalog} from "../../../catalog/tables.js";
import {appliesAt, hasReached} from "../../../catalog/versions.js";
import {managerOf} from "../../../catalog/vocabulary.js";
import {ruleRow} from "../../../model/catalog-lookup.js";
import {formatCount, formatNumber} from "../../../text/format.js";
import {type ConfigFile, type ConfigValue, configFile} from "../config-file.js";
import {type ConfigContext, type FleetContext, variable} from "../context.js";
import {metricsLabels} from "../monitoring/prometheus.js";
import {makesClusters} from "../providers.js";
import {clusterApi} from "../versions.js";
import {
  kustomization,
  objectsOf,
  renderObjectTemplate,
  scriptFile,
  type TemplateParams,
  templateYaml
} from "../yaml.js";
import {addonLabels, addonLines, addonsOf} from "./addons.js";
import {startupTime} from "./creation.js";
import {type ClusterSize, templateSizes} from "./sizes.js";

export type Infrastructure = NonNullable<ReturnType<typeof infrastructureOf>>;

/**
 * The provider's kinds at the versions, and what it makes of them; undefined where it has none yet, as in-memory before v1.5.
 *
 * @throws Error that names the table which has nothing for the provider
 */
export function infrastructureOf(context: ConfigContext) {
  const {plan, catalog, tables, versions} = context;
  const {provider} = plan.scenario;
  const versionOf = ({by}: InfrastructureRow) => (by === "capi" ? versions.capi : versions.provider);
  const row = tables.infrastructure.find((one) => one.provider === provider && holds(one, versionOf(one)));
  const template = tables.providerTemplates.find(({id}) => id === row?.clusterKind);
  if (managerOf(provider) && !tables.infrastructure.some((one) => one.provider === provider))
    throw new Error(`providers/${provider}/infrastructure.csv: no rows`);
  if (!row) return undefined;
  if (!template) throw new Error(`providers/${provider}/template.yaml: no entry ${row.clusterKind}`);
  const api = clusterApi(context);
  const places = {
    version: versionOf(row),
    api: api.version,
    apiVersion: row.apiVersion,
    machines: formatNumber(plan.scenario.machines),
    diskGB: systemDisk(catalog).value,
    clusterNameArgument: api.isV1beta2 ? "2/value" : "cluster-name"
  };
  return {row, ...(renderObjectTemplate(template, places) as typeof template)};
}

/** A provider whose versions the catalogue does not follow is taken at its newest. */
const holds = (row: InfrastructureRow, version: string) =>
  version === "" ? row.until === null : appliesAt(row, version);

export const systemDisk = (catalog: Catalog) => ruleRow(catalog, "node-system-storage");

const UPSTREAM = "clusters/upstream";

/** The provider's own template; undefined for what it cannot be: it has a control plane and one group of workers. */
export function upstreamOf(size: Pick<ClusterSize, "controlPlaneMachines" | "workers">, context: ConfigContext) {
  const {upstream} = infrastructureOf(context) ?? {};
  const {provider} = context.versions;
  const isKnown = provider === "" || !upstream?.since || hasReached(provider, upstream.since);
  return isKnown && size.controlPlaneMachines > 0 && size.workers.length === 1 ? upstream : undefined;
}

/** A provider tests its own template: ours is for the sizes that it has none for. */
export const sizesOfOurs = (context: ConfigContext) =>
  templateSizes(context).filter((size) => !upstreamOf(size, context));

export function clusterTemplates(context: FleetContext, sizes = templateSizes(context)): ConfigFile[] {
  const makers = clusterContextOf(context);
  if (!makers) return [];
  const comments = addonLines(addonsOf(context));
  return sizes.map((size) =>
    configFile({
      path: `clusters/template-${size.id}.yaml`,
      text: templateYaml(clusterObjects(makers, size), {comments}),
      about: aboutOf(makers, size, context),
      values: [...size.values, ...makers.values]
    })
  );
}

export function sharedFiles(context: FleetContext): ConfigFile[] {
  const {shared = []} = infrastructureOf(context) ?? {};
  if (!shared.length || !makesClusters(context)) return [];
  const about = `Resources shared by all clusters in a namespace (${shared.map(({kind}) => kind).join(", ")}). Fill in the variables and apply this file once per namespace, before you create the first cluster.`;
  return [configFile({path: "clusters/shared.yaml", text: templateYaml(shared), about})];
}

const CREDENTIALS = "clusters/credentials.yaml";

/** Templates of our own with the Secret that they name. */
export function withCredentials(templates: ConfigFile[], context: FleetContext, path = CREDENTIALS): ConfigFile[] {
  const {credentials} = infrastructureOf(context) ?? {};
  if (!credentials || !templates.length) return templates;
  const about = `Provider credentials for a workload cluster. Never commit this file with the values filled in. Apply it to the cluster's namespace: clusterctl generate yaml --from ${path} | kubectl -n NAMESPACE apply -f -.`;
  return [...templates, configFile({path, text: templateYaml([credentials]), about})];
}

export const credentialsNote = ({credentials}: Pick<Infrastructure, "credentials">) =>
  credentials ? ` The credentials are in ${CREDENTIALS}.` : "";

function aboutOf({api, infrastructure}: ClusterContext, size: ClusterSize, context: FleetContext): string {
  const machines = size.workers.reduce((sum, count) => sum + count, size.controlPlaneMachines);
  const hosted = size.controlPlaneMachines
    ? ""
    : " The cluster requires a control plane provider such as Kamaji. Set CONTROL_PLANE_KIND to that provider's kind in controlplane.cluster.x-k8s.io (such as KamajiControlPlane), and add the control plane object yourself.";
  const older = upstreamOf(size, context)
    ? ` Use this template only for clusters that were already created from it. For new clusters, use ${UPSTREAM}/template-${size.id}.yaml, which is based on the provider's template.`
    : "";
  return `Template for ${size.title} (${formatCount(machines, "machines")}). It targets Cluster API ${context.versions.capi} (${api}).${older} Render this file with clusterctl generate yaml --from FILE. The comments before the first object list the required add-ons.${credentialsNote(infrastructure)} ${infrastructure.note}${hosted}`;
}

function clusterObjects({make, healthCheck}: ClusterContext, {controlPlaneMachines, workers}: ClusterSize): object[] {
  const name = variable("CLUSTER_NAME");
  const ofControlPlane = {matchLabels: {"cluster.x-k8s.io/control-plane": ""}};
  const taints = workers.length ? undefined : [];
  const controlPlane = () => [
    ...make("control-plane", {replicas: controlPlaneMachines, taints}),
    ...healthCheck(`${name}-control-plane`, ofControlPlane, controlPlaneMachines)
  ];
  return [
    ...make("cluster", {
      controlPlaneKind: controlPlaneMachines ? "KubeadmControlPlane" : variable("CONTROL_PLANE_KIND")
    }),
    ...(controlPlaneMachines ? controlPlane() : []),
    ...(workers.length ? make("workers") : []),
    ...workers.flatMap((replicas, index) => {
      const group = `${name}-md-${index}`;
      const selector = {matchLabels: {"cluster.x-k8s.io/deployment-name": group}};
      return [...make("machine-deployment", {name: group, replicas}), ...healthCheck(group, selector, replicas)];
    })
  ];
}

export type ClusterContext = NonNullable<ReturnType<typeof clusterContextOf>>;

export function clusterContextOf(context: FleetContext) {
  const infrastructure = infrastructureOf(context);
  if (!infrastructure) return undefined;
  const {machines, row} = infrastructure;
  const api = clusterApi(context);
  const startup = startupTime(context);
  const common: TemplateParams = {
    annotations: undefined,
    remediation: undefined,
    ...row,
    ...infrastructure,
    ...deletionSeconds(context),
    ...kubeadmValues(infrastructure, api.isV1beta2),
    api: api.version,
    version: context.versions.capi,
    mostUnhealthy: mostUnhealthy(),
    /** By which the add-ons find the cluster. */
    labels: notEmpty({
      ...addonLabels(addonsOf(context)),
      ...(context.plan.scenario.centraliseMetrics ? metricsLabels : {})
    }),
    startupSeconds: startup.value * 60,
    controlPlaneMachine: machines["control-plane"],
    workerMachine: machines.worker
  };
  const make = (id: string, places: TemplateParams = {}) => objectsOf(context.tables, id, {...common, ...places});
  return {
    api: api.version,
    infrastructure,
    make,
    /** @param selector the labels of its machines; Cluster API looks among those of the cluster only */
    healthCheck: (name: string, selector: object, replicas: number) =>
      make("machine-health-check", {name, selector, mostUnhealthy: mostUnhealthy(replicas)}),
    values: [startup, ...diskValue(infrastructure, context)]
  };
}

const notEmpty = (fields: object) => (Object.keys(fields).length ? fields : undefined);

/** How long a machine that goes is given. */
function deletionSeconds(context: Pick<FleetContext, "tables">) {
  return {
    drainSeconds: configRule(context, "drain-timeout") * 60,
    deletionSeconds: configRule(context, "node-deletion-timeout") * 60
  };
}

/** Arguments are a list from v1beta2 on, and a map before. */
function kubeadmValues(
  {kubeletArgs, controllerManagerArgs, etcdDataDir, setup, nodeName}: Infrastructure,
  isV1beta2: boolean
): TemplateParams {
  const extraArgs = (args: Readonly<Record<string, string>>) =>
    isV1beta2 ? Object.entries(args).map(([name, value]) => ({name, value})) : args;
  return {
    nodeName,
    kubeletExtraArgs: extraArgs(kubeletArgs),
    clusterConfiguration: notEmpty({
      ...(controllerManagerArgs && {controllerManager: {extraArgs: extraArgs(controllerManagerArgs)}}),
      ...(etcdDataDir && {etcd: {local: {dataDir: etcdDataDir}}})
    }),
    controlPlaneSetup: setup["control-plane"],
    workerSetup: setup.worker
  };
}

function diskValue({disk}: Infrastructure, {catalog}: FleetContext): ConfigValue[] {
  if (!disk) return [];
  const {value, why, source} = systemDisk(catalog);
  const isDefault = value === disk.default;
  return [{name: `${disk.field} (GB)`, component: "cluster", value, default: disk.default, isDefault, why, source}];
}

const exportsOf = (variables: Readonly<Record<string, string>>) =>
  Object.entries(variables).map(([name, value]) => `export ${name}='${value}'`);

/** clusterctl fetches the provider's own template, and a kustomization for each size adds what the plan does. */
export function upstreamFiles(context: FleetContext, sizes = templateSizes(context), changes: object[] = []) {
  const makers = clusterContextOf(context);
  return sizes.flatMap((size): ConfigFile[] => {
    const upstream = upstreamOf(size, context);
    if (!makers || !upstream) return [];
    const places = {provider: context.plan.scenario.provider, values: exportsOf(upstream.variables)};
    const patches = [
      ...upstream.leftOut.map((target) => ({target, patch: patchText({$patch: "delete"})})),
      ...[...byTarget([...plannedChanges(size, makers, context), ...upstream.changes]), ...changes].map(patchOf)
    ];
    const about = `Patches the provider's template for ${size.title}. The script build.sh downloads the template to this directory. Rerun build.sh after any change.`;
    const fields = {resources: ["template.yaml", "health-checks.yaml"], patches};
    const files = [
      scriptFile("clusters/upstream/build.sh", context, {places}),
      kustomization(`${UPSTREAM}/${size.id}`, fields, about, [...size.values, ...makers.values]),
      healthChecks(size, makers)
    ];
    return upstream.lacksCredentials ? withCredentials(files, context, `${UPSTREAM}/credentials.yaml`) : files;
  });
}

export function upstreamVariables(context: FleetContext): ConfigFile[] {
  const upstream = templateSizes(context).flatMap((size) => upstreamOf(size, context) ?? [])[0];
  if (!upstream) return [];
  const text = ["# shellcheck shell=bash disable=SC2016", ...exportsOf(upstream.variables), ""].join("\n");
  const about =
    "Values that build.sh substitutes into the provider's template. All other template variables are set per cluster. If a value is the same for all clusters, you can add it here. After you edit this file, headroom config no longer overwrites it.";
  return [configFile({path: `${UPSTREAM}/variables.sh`, text, about})];
}

function plannedChanges({controlPlaneMachines, workers}: ClusterSize, makers: ClusterContext, context: FleetContext) {
  const {only} = makers.infrastructure.upstream ?? {};
  const isOne = only && makers.api === "v1beta2" && (!only.since || hasReached(context.versions.provider, only.since));
  const versions = [
    ["v1beta1", "v1.10"] as const,
    ...(makers.api === "v1beta2" ? [["v1beta2", "v1.11"] as const] : [])
  ].filter(([api]) => !isOne || api === only.api);
  return [
    ...makers.make("upstream-changes", {controlPlaneMachines, workers: workers[0]}),
    ...versions.flatMap(([api, version]) =>
      objectsOf(context.tables, "upstream-deletion", {...deletionSeconds(context), api, version})
    )
  ];
}

const isFields = (value: unknown): value is TemplateParams => value?.constructor === Object;
const merged = (one: unknown, other: unknown): unknown =>
  isFields(one) && isFields(other)
    ? {...one, ...Object.fromEntries(Object.entries(other).map(([key, value]) => [key, merged(one[key], value)]))}
    : other;

function byTarget(
  changes: readonly {kind?: string; name?: string | undefined; version?: string | undefined}[]
): object[] {
  const groups = group(changes, ({kind, name, version}) => `${kind} ${name} ${version}`);
  return [...groups.values()].map((same) => same.reduce<unknown>(merged, {}) as object);
}

/** Kustomize takes the object from the target; kind and name of the patch are not looked at. */
const patchOf = ({fields, ...target}: {readonly fields?: object}) => ({target, patch: patchText(fields)});
const patchText = ({metadata, ...fields}: {readonly metadata?: object; readonly $patch?: string} = {}) =>
  templateYaml([{apiVersion: "v1", kind: "any", metadata: {name: "any", ...metadata}, ...fields}]);

function healthChecks({id, title, controlPlaneMachines, workers}: ClusterSize, makers: ClusterContext): ConfigFile {
  const name = variable("CLUSTER_NAME");
  const key = "cluster.x-k8s.io/control-plane";
  return configFile({
    path: `${UPSTREAM}/${id}/health-checks.yaml`,
    text: templateYaml([
      ...makers.healthCheck(`${name}-control-plane`, {matchLabels: {[key]: ""}}, controlPlaneMachines),
      ...makers.healthCheck(`${name}-workers`, {matchExpressions: [{key, operator: "DoesNotExist"}]}, workers[0] ?? 0)
    ]),
    about: `MachineHealthChecks that replace unhealthy machines in ${title}.`,
    values: makers.values
  });
}

/** Above this share of unhealthy machines something else is wrong, and nothing is replaced. As in CAPX's templates. */
const MOST_UNHEALTHY_PERCENT = 40;

/**
 * Whether the share of a group is less than one machine. Cluster API rounds it down, so that such a group would never
 * have any replaced. Source: Cluster API v1.14.0, getMaxUnhealthy.
 */
export const isBelowShare = (machines: number) => machines * MOST_UNHEALTHY_PERCENT < 100;

export const mostUnhealthy = (machines = Number.POSITIVE_INFINITY) =>
  isBelowShare(machines) ? 1 : `${MOST_UNHEALTHY_PERCENT}%`;
