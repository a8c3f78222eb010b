// Generates workload cluster templates. It patches the provider's upstream template where possible, and otherwise
// writes a complete template.

import {formatCount, formatNumber} from "../../../lib/common/text/format.js";
import {getDeploymentConfigParameterValue} from "../../../lib/inputs/catalog/flags.js";
import {getModelParameterRow} from "../../../lib/inputs/catalog/lookup.js";
import type {Catalog} from "../../../lib/inputs/catalog/tables.js";
import {isVersionAtLeast, isVersionInRowRange} from "../../../lib/inputs/catalog/versions.js";
import {getProviderControllerId} from "../../../lib/inputs/catalog/vocabulary.js";
import {type ConfigFile, type ConfigSettingWithRationale, createConfigFile, formatBashArray} from "../config-file.js";
import {
  type ConfigAndAlertGenerationInputs,
  type ConfigGenerationInputs,
  formatEnvsubstPlaceholder
} from "../context.js";
import {countCoveredFleet} from "../folder-scope.js";
import {CENTRAL_METRICS_OPT_IN_LABELS} from "../monitoring/remote-write.js";
import {isAnyClusterCreatedByClusterApi} from "../providers.js";
import type {ProviderCrdKindsByVersionRow} from "../table-schemas.js";
import type {DeploymentConfigTables} from "../tables.js";
import {
  createKustomizationFile,
  type ManifestTemplateParams,
  renderKubernetesObjectsByTemplateId,
  renderParsedYamlTemplate,
  renderScriptFile,
  toClusterctlTemplateYaml
} from "../template-renderer.js";
import {resolveCapiObjectApiVersion} from "../versions.js";
import {buildAddonSelectorLabels, formatAddonComments, listRequiredAddons} from "./addons.js";
import {computeNodeStartupTimeout} from "./creation.js";
import {applyWorkloadMachineSizes, buildMachineSizePatches} from "./machine-sizes.js";
import {type ClusterTemplatePatch, mergePatchesByTarget, toKustomizePatch, toObjectDeletionPatch} from "./patches.js";
import {groupPortsByTrafficKind, listPublicControlPlanePorts} from "./ports.js";
import {type ClusterReplicaCounts, listClusterSizesNeedingTemplates, MANAGEMENT_CLUSTER_TEMPLATE_ID} from "./sizes.js";
import {
  buildClusterNamePrefixReplacements,
  formatTemplateVariableExports,
  generateUpstreamTemplateBuildFiles
} from "./upstream-rendering.js";

/**
 * The templates for an infrastructure provider's Kubernetes objects, with the plan's values filled in. `row` lists the
 * API kinds, such as AWSCluster, that the selected provider version uses.
 */
export type InfrastructureProviderTemplates = DeploymentConfigTables["providerTemplates"][number] & {
  row: ProviderCrdKindsByVersionRow;
};

/**
 * Returns the provider's API kinds and rendered template for the target versions. Returns `undefined` if the provider
 * does not exist in those versions, such as the in-memory provider before v1.5.
 *
 * @throws Error if a provider table has no entry for the provider
 */
export function resolveInfrastructureProviderTemplates(
  context: ConfigGenerationInputs
): InfrastructureProviderTemplates | undefined {
  const {plan, catalog, tables, versions} = context;
  const {provider} = plan.scenario;
  const providerVersion = ({by}: ProviderCrdKindsByVersionRow) => (by === "capi" ? versions.capi : versions.provider);
  const row = tables.infrastructure.find(
    (candidate) => candidate.provider === provider && appliesToVersion(candidate, providerVersion(candidate))
  );
  const template = tables.providerTemplates.find(({id}) => id === row?.clusterKind);
  if (getProviderControllerId(provider) && !tables.infrastructure.some((candidate) => candidate.provider === provider))
    throw new Error(`providers/${provider}/infrastructure.csv: no rows`);
  if (!row) return undefined;
  if (!template) throw new Error(`providers/${provider}/template.yaml: no entry ${row.clusterKind}`);

  const api = resolveCapiObjectApiVersion(context);
  const params = {
    version: providerVersion(row),
    api: api.version,
    apiVersion: row.apiVersion,
    machines: formatNumber(countCoveredFleet(plan).machines),
    ...groupPortsByTrafficKind(context),
    diskGB: Math.max(getSystemDiskSizeParameter(catalog).value, template.minDiskGB ?? 0),
    clusterNameArgument: api.isV1beta2 ? "2/value" : "cluster-name"
  };
  const rendered = renderParsedYamlTemplate(template, params) as typeof template;
  return {row, ...rendered, machines: applyWorkloadMachineSizes(rendered.machines, context)};
}

/** Returns whether an infrastructure provider version is in the row's version range. "" means the newest version. */
const appliesToVersion = (row: ProviderCrdKindsByVersionRow, version: string) =>
  version === "" ? row.until === null : isVersionInRowRange(row, version);

/** Returns the model parameter for the size of a node's system disk, in GB. */
export const getSystemDiskSizeParameter = (catalog: Catalog): Catalog["rules"][number] =>
  getModelParameterRow(catalog, "node-system-storage");

const UPSTREAM = "clusters/upstream";

/**
 * Returns the cluster template that the provider publishes, if it can create a cluster of this size, and otherwise
 * `undefined`. Published templates require control plane machines and exactly one worker group.
 */
export function findUpstreamClusterTemplate(
  size: Pick<ClusterReplicaCounts, "controlPlaneMachines" | "workers">,
  context: ConfigGenerationInputs
): InfrastructureProviderTemplates["upstream"] {
  const {upstream} = resolveInfrastructureProviderTemplates(context) ?? {};
  const {provider} = context.versions;
  const isKnown = provider === "" || !upstream?.since || isVersionAtLeast(provider, upstream.since);
  return isKnown && size.controlPlaneMachines > 0 && size.workers.length === 1 ? upstream : undefined;
}

/**
 * Returns the cluster sizes that the provider's published template cannot create, for which Headroom writes its own
 * template. Published templates are preferred because providers test them.
 */
export const listClusterSizesNeedingCustomTemplate = (context: ConfigGenerationInputs): ClusterReplicaCounts[] =>
  listClusterSizesNeedingTemplates(context).filter((size) => !findUpstreamClusterTemplate(size, context));

export function generateClusterTemplates(
  context: ConfigAndAlertGenerationInputs,
  sizes = listClusterSizesNeedingTemplates(context)
): ConfigFile[] {
  const builder = createCapiManifestRenderer(context);
  if (!builder) return [];
  const comments = formatAddonComments(listRequiredAddons(context));
  return sizes.map((size) =>
    createConfigFile({
      path: `clusters/template-${size.id}.yaml`,
      text: toClusterctlTemplateYaml(buildClusterObjects(builder, size), {comments}),
      about: describeTemplate(builder, size, context),
      values: [...size.values, ...builder.values]
    })
  );
}

/** Generates the manifest of the resources that all clusters in a namespace share, if the provider has any. */
export function generatePerNamespaceResourcesManifest(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const {shared = []} = resolveInfrastructureProviderTemplates(context) ?? {};
  if (!shared.length || !isAnyClusterCreatedByClusterApi(context)) return [];
  const about = `Resources shared by all clusters in a namespace (${shared.map(({kind}) => kind).join(", ")}). Fill in the variables and apply this file once per namespace, before you create the first cluster.`;
  return [createConfigFile({path: "clusters/shared.yaml", text: toClusterctlTemplateYaml(shared), about})];
}

const CREDENTIALS = "clusters/credentials.yaml";

/**
 * Returns the cluster templates followed by a manifest for the provider's credentials Secret. Nothing is added if there
 * are no templates or the provider needs no Secret.
 */
export function appendCredentialsSecretManifest(
  templates: ConfigFile[],
  context: ConfigAndAlertGenerationInputs
): ConfigFile[] {
  const {credentials} = resolveInfrastructureProviderTemplates(context) ?? {};
  if (!credentials || !templates.length) return templates;
  const about = `Provider credentials for a workload cluster. Never commit this file with the values filled in. Apply it to the cluster's namespace: clusterctl generate yaml --from ${CREDENTIALS} | kubectl -n NAMESPACE apply -f -.`;
  return [...templates, createConfigFile({path: CREDENTIALS, text: toClusterctlTemplateYaml([credentials]), about})];
}

export const formatCredentialsNote = ({credentials}: Pick<InfrastructureProviderTemplates, "credentials">): string =>
  credentials ? ` The credentials are in ${CREDENTIALS}.` : "";

function describeTemplate(
  {api, infrastructure}: CapiManifestRenderer,
  size: ClusterReplicaCounts,
  context: ConfigAndAlertGenerationInputs
): string {
  const machines = size.workers.reduce((sum, count) => sum + count, size.controlPlaneMachines);
  const hosted = size.controlPlaneMachines
    ? ""
    : " The cluster requires a control plane provider such as Kamaji. Set CONTROL_PLANE_KIND to that provider's kind in controlplane.cluster.x-k8s.io (such as KamajiControlPlane), and add the control plane object yourself.";
  const older = findUpstreamClusterTemplate(size, context)
    ? " Use this template only for clusters that were already created from it. For new clusters, use cluster.sh, which patches the provider's template."
    : "";
  return `Template for ${size.title} (${formatCount(machines, "machines")}). It targets Cluster API ${context.versions.capi} (${api}).${older} Render this file with clusterctl generate yaml --from FILE. The comments before the first object list the required add-ons.${formatCredentialsNote(infrastructure)} ${infrastructure.note}${hosted}`;
}

function buildClusterObjects(
  {render, healthCheck}: CapiManifestRenderer,
  {controlPlaneMachines, workers}: ClusterReplicaCounts
): object[] {
  const name = formatEnvsubstPlaceholder("CLUSTER_NAME");
  const controlPlaneSelector = {matchLabels: {"cluster.x-k8s.io/control-plane": ""}};
  const taints = workers.length ? undefined : [];
  const controlPlane = () => [
    ...render("control-plane", {replicas: controlPlaneMachines, taints}),
    ...healthCheck(`${name}-control-plane`, controlPlaneSelector, controlPlaneMachines)
  ];

  return [
    ...render("cluster", {
      controlPlaneKind: controlPlaneMachines ? "KubeadmControlPlane" : formatEnvsubstPlaceholder("CONTROL_PLANE_KIND")
    }),
    ...(controlPlaneMachines ? controlPlane() : []),
    ...(workers.length ? render("workers") : []),
    ...workers.flatMap((replicas, index) => {
      const group = `${name}-md-${index}`;
      const selector = {matchLabels: {"cluster.x-k8s.io/deployment-name": group}};
      return [...render("machine-deployment", {name: group, replicas}), ...healthCheck(group, selector, replicas)];
    })
  ];
}

/** Renders Cluster API objects for the plan's provider and API version. */
export interface CapiManifestRenderer {
  /** The API version of Cluster API objects, such as "v1beta2". */
  api: string;
  infrastructure: InfrastructureProviderTemplates;
  /**
   * Renders the Kubernetes objects of a template in data/flags/objects.yaml, such as "machine-deployment". `overrides`
   * adds to or replaces the default template parameters.
   */
  render: (id: string, overrides?: ManifestTemplateParams) => object[];
  /** Renders a MachineHealthCheck. Cluster API applies the label selector only within the same cluster. */
  healthCheck: (name: string, selector: object, replicas: number) => object[];
  /**
   * The settings that all rendered clusters share, such as the node startup timeout, each with the reason for its
   * value.
   */
  values: ConfigSettingWithRationale[];
}

/** Creates the renderer for cluster objects, or returns `undefined` if the provider has no template in this version. */
export function createCapiManifestRenderer(context: ConfigAndAlertGenerationInputs): CapiManifestRenderer | undefined {
  const infrastructure = resolveInfrastructureProviderTemplates(context);
  if (!infrastructure) return undefined;
  const {machines, row} = infrastructure;
  const api = resolveCapiObjectApiVersion(context);

  const startup = computeNodeStartupTimeout(context);
  const common: ManifestTemplateParams = {
    annotations: undefined,
    remediation: undefined,
    ...row,
    ...infrastructure,
    ...deletionSeconds(context),
    ...kubeadmValues(infrastructure, api.isV1beta2),
    api: api.version,
    version: context.versions.capi,
    mostUnhealthy: computeMaxUnhealthy(),
    // The add-ons select clusters by these labels.
    labels: omitIfEmpty({
      ...buildAddonSelectorLabels(listRequiredAddons(context)),
      ...(context.plan.scenario.centraliseMetrics ? CENTRAL_METRICS_OPT_IN_LABELS : {})
    }),
    startupSeconds: startup.value * 60,
    controlPlaneMachine: machines["control-plane"],
    workerMachine: machines.worker
  };

  const render = (id: string, params: ManifestTemplateParams = {}) =>
    renderKubernetesObjectsByTemplateId(context.tables, id, {...common, ...params});
  return {
    api: api.version,
    infrastructure,
    render,
    healthCheck: (name: string, selector: object, replicas: number) =>
      render("machine-health-check", {name, selector, mostUnhealthy: computeMaxUnhealthy(replicas)}),
    values: [startup, ...diskValue(infrastructure, context)]
  };
}

const omitIfEmpty = (fields: object) => (Object.keys(fields).length ? fields : undefined);

/** Returns the node drain and node deletion timeouts, in seconds. */
function deletionSeconds(context: Pick<ConfigAndAlertGenerationInputs, "tables">) {
  return {
    drainSeconds: getDeploymentConfigParameterValue(context, "drain-timeout") * 60,
    deletionSeconds: getDeploymentConfigParameterValue(context, "node-deletion-timeout") * 60
  };
}

/**
 * Returns the provider's kubeadm settings, such as kubelet flags and the etcd data directory, as template parameters.
 * `extraArgs` is a list in v1beta2 and a map in earlier API versions.
 */
function kubeadmValues(
  {kubeletArgs, controllerManagerArgs, etcdDataDir, setup, nodeName}: InfrastructureProviderTemplates,
  isV1beta2: boolean
): ManifestTemplateParams {
  const extraArgs = (args: Readonly<Record<string, string>>) =>
    isV1beta2 ? Object.entries(args).map(([name, value]) => ({name, value})) : args;
  return {
    nodeName,
    kubeletExtraArgs: extraArgs(kubeletArgs),
    clusterConfiguration: omitIfEmpty({
      ...(controllerManagerArgs && {controllerManager: {extraArgs: extraArgs(controllerManagerArgs)}}),
      ...(etcdDataDir && {etcd: {local: {dataDir: etcdDataDir}}})
    }),
    controlPlaneSetup: setup["control-plane"],
    workerSetup: setup.worker
  };
}

function diskValue(
  {disk}: InfrastructureProviderTemplates,
  {catalog}: ConfigAndAlertGenerationInputs
): ConfigSettingWithRationale[] {
  if (!disk) return [];
  const {value, why, source} = getSystemDiskSizeParameter(catalog);
  const isDefault = value === disk.default;
  return [{name: `${disk.field} (GB)`, component: "cluster", value, default: disk.default, isDefault, why, source}];
}

/**
 * Generates one Kustomize overlay per cluster size on top of the provider's published cluster template, plus the
 * scripts that download and build the template. Sizes that the template cannot create are skipped.
 */
export function generateUpstreamTemplateOverlays(
  context: ConfigAndAlertGenerationInputs,
  sizes = listClusterSizesNeedingTemplates(context)
): ConfigFile[] {
  const builder = createCapiManifestRenderer(context);
  const upstream = builder?.infrastructure.upstream;
  const supported = sizes.filter((size) => findUpstreamClusterTemplate(size, context));
  if (!builder || !upstream || !supported.length) return [];

  const {row, credentials} = builder.infrastructure;
  const sizeChanges = buildMachineSizePatches(row.machineKind, Boolean(upstream.hasOneMachineTemplate), context);
  const overlays = supported.flatMap((size) => {
    const fields = {
      resources: ["template.yaml", "health-checks.yaml"],
      patches: [...buildUpstreamTemplatePatches(size, builder, context), ...sizeChanges].map(toKustomizePatch),
      replacements: buildClusterNamePrefixReplacements(upstream)
    };
    const about = `Patches the provider's template for ${size.title}. The script render.sh supplies template.yaml and fills in the variables.`;
    return [
      createKustomizationFile(`${UPSTREAM}/${size.id}`, fields, about, [...size.values, ...builder.values]),
      generateHealthChecks(size, builder)
    ];
  });
  return [...generateUpstreamTemplateBuildFiles(upstream, credentials, context), ...overlays];
}

export function generateUpstreamVariablesFile(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const upstream = listClusterSizesNeedingTemplates(context).flatMap(
    (size) => findUpstreamClusterTemplate(size, context) ?? []
  )[0];
  if (!upstream) return [];
  const text = ["# shellcheck shell=bash disable=SC2153", ...formatTemplateVariableExports(upstream), ""].join("\n");
  const about =
    "Maps your values to the variables of the provider's template. You can set other variables of that template here. After you edit this file, headroom config no longer overwrites it.";
  return [createConfigFile({path: `${UPSTREAM}/variables.sh`, text, about})];
}

/** Returns the Cluster API versions, such as v1beta2, that the provider's published template may be written in. */
export function listUpstreamTemplateApiVersions(
  {api, infrastructure}: CapiManifestRenderer,
  context: ConfigGenerationInputs
): string[] {
  const {only} = infrastructure.upstream ?? {};
  if (api !== "v1beta2") return ["v1beta1"];
  return only && (!only.since || isVersionAtLeast(context.versions.provider, only.since))
    ? [only.api]
    : ["v1beta1", api];
}

/**
 * Returns the patches that every cluster applies to the provider's published template. They set replica counts and
 * deletion timeouts, apply provider-specific changes, and remove Secrets and other unwanted objects.
 */
export function buildUpstreamTemplatePatches(
  {id, controlPlaneMachines, workers}: ClusterReplicaCounts,
  builder: CapiManifestRenderer,
  context: ConfigAndAlertGenerationInputs
): ClusterTemplatePatch[] {
  const {leftOut = [], changes = []} = builder.infrastructure.upstream ?? {};
  // A management cluster has its own Prometheus, so its labels must not select the metrics agent.
  const labels = id === MANAGEMENT_CLUSTER_TEMPLATE_ID && {
    labels: buildAddonSelectorLabels(listRequiredAddons(context))
  };
  const replicas = builder.render("upstream-changes", {controlPlaneMachines, workers: workers[0], ...labels});
  const timeouts = listUpstreamTemplateApiVersions(builder, context).flatMap((api) =>
    builder.render("upstream-deletion", {api, version: api === "v1beta2" ? "v1.11" : "v1.10"})
  );
  const removed = [{kind: "Secret"}, ...leftOut.filter(({kind}) => kind !== "Secret")];
  return [...removed.map(toObjectDeletionPatch), ...mergePatchesByTarget([...replicas, ...timeouts, ...changes])];
}

/** Generates the provider's additional scripts, such as its firewall setup. */
export function generateProviderSetupScripts(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const {scripts = []} = resolveInfrastructureProviderTemplates(context) ?? {};
  const publicPorts = formatBashArray(listPublicControlPlanePorts(context).map(({name, port}) => `"${port} ${name}"`));
  return scripts.map((name) => renderScriptFile(name, context, {params: {publicPorts}}));
}

function generateHealthChecks(
  {id, title, controlPlaneMachines, workers}: ClusterReplicaCounts,
  builder: CapiManifestRenderer
): ConfigFile {
  const name = formatEnvsubstPlaceholder("CLUSTER_NAME");
  const key = "cluster.x-k8s.io/control-plane";
  return createConfigFile({
    path: `${UPSTREAM}/${id}/health-checks.yaml`,
    text: toClusterctlTemplateYaml([
      ...builder.healthCheck(`${name}-control-plane`, {matchLabels: {[key]: ""}}, controlPlaneMachines),
      ...builder.healthCheck(`${name}-workers`, {matchExpressions: [{key, operator: "DoesNotExist"}]}, workers[0] ?? 0)
    ]),
    about: `MachineHealthChecks that replace unhealthy machines in ${title}.`,
    values: builder.values
  });
}

/**
 * The percentage of unhealthy machines above which a MachineHealthCheck stops remediating, because a wider fault is
 * likely. CAPX's templates use the same value.
 */
const MAX_UNHEALTHY_PERCENT = 40;

/**
 * Returns whether a group has so few machines that the `maxUnhealthy` percentage rounds down to zero, in which case
 * Cluster API would never remediate it. Source: Cluster API v1.14.0, getMaxUnhealthy.
 */
export const doesMaxUnhealthyRoundToZero = (machines: number): boolean => machines * MAX_UNHEALTHY_PERCENT < 100;

/**
 * Returns the MachineHealthCheck `maxUnhealthy` for a group of `machines` machines: "40%", or 1 if 40% would round down
 * to zero.
 */
export const computeMaxUnhealthy = (machines = Number.POSITIVE_INFINITY): number | string =>
  doesMaxUnhealthyRoundToZero(machines) ? 1 : `${MAX_UNHEALTHY_PERCENT}%`;
