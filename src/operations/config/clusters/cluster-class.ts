// Generates a ClusterClass for the plan's provider, and a Cluster that uses it for each cluster size.

import {isVersionAtLeast} from "../../../lib/inputs/catalog/versions.js";
import {type ConfigFile, createConfigFile} from "../config-file.js";
import {type ConfigAndAlertGenerationInputs, formatEnvsubstPlaceholder} from "../context.js";
import {toClusterctlTemplateYaml} from "../template-renderer.js";
import {formatAddonComments, listRequiredAddons} from "./addons.js";
import {CLUSTER_CLASS_FILE_NAME, listWorkloadClusterSizes} from "./sizes.js";
import {
  type CapiManifestRenderer,
  computeMaxUnhealthy,
  createCapiManifestRenderer,
  doesMaxUnhealthyRoundToZero,
  formatCredentialsNote,
  type InfrastructureProviderTemplates
} from "./templates.js";

const DEFAULT_WORKER = "default-worker";

/**
 * Generates the ClusterClass, and a Cluster manifest for each workload cluster size that has control plane machines.
 */
export function generateClusterClassFiles(context: ConfigAndAlertGenerationInputs): ConfigFile[] {
  const builder = createCapiManifestRenderer(context);
  const sizes = listWorkloadClusterSizes(context.plan).filter(({controlPlaneMachines}) => controlPlaneMachines > 0);
  if (!builder || !sizes.length || !supportsClusterClass(builder.infrastructure, context)) return [];

  const {api, infrastructure, render} = builder;
  const name = `${infrastructure.provider}-standard`;
  const comments = formatAddonComments(listRequiredAddons(context));
  return [
    createConfigFile({
      path: `clusterclass/${CLUSTER_CLASS_FILE_NAME}.yaml`,
      text: toClusterctlTemplateYaml(buildClassObjects(name, builder), buildPlaceholders(infrastructure)),
      about: `A ClusterClass for Cluster API ${context.versions.capi} (${api}). ClusterClass is an alpha feature in every version, so install the controllers with CLUSTER_TOPOLOGY=true. Render this file once with clusterctl generate yaml --from FILE. The ClusterClass patches set the per-cluster values. ${infrastructure.note}`,
      values: builder.values
    }),
    ...sizes.map(({id, title, controlPlaneMachines, workers, values}) => {
      const machineDeployments = workers.map((replicas, index) => ({
        class: DEFAULT_WORKER,
        name: `md-${index}`,
        ...buildMachineGroup(replicas, builder)
      }));
      const topology = render("topology", {
        class: name,
        controlPlane: buildMachineGroup(controlPlaneMachines, builder),
        workers: machineDeployments.length ? {machineDeployments} : undefined,
        variables: omitIfEmpty(
          listClassVariables(infrastructure).map((definition) => ({name: definition.name, value: definition.value}))
        )
      });
      return createConfigFile({
        path: `clusterclass/${id}.yaml`,
        text: toClusterctlTemplateYaml(topology, {comments}),
        about: `Creates ${title} from the ClusterClass. Apply it in the same namespace as the ClusterClass. In a sharded layout, use the shard's namespace.${formatCredentialsNote(infrastructure)}`,
        values
      });
    })
  ];
}

/** Returns whether the provider version supports ClusterClass. Some early versions have no cluster template kind. */
function supportsClusterClass(
  {row}: InfrastructureProviderTemplates,
  {versions}: ConfigAndAlertGenerationInputs
): boolean {
  const version = row.by === "capi" ? versions.capi : versions.provider;
  return row.classSince === null || version === "" || isVersionAtLeast(version, row.classSince);
}

const listClassVariables = ({patches}: InfrastructureProviderTemplates) =>
  patches.flatMap(({name, variable: definition}) => (definition ? [{name, ...definition}] : []));

/**
 * Maps clusterctl variables to literal dummy values, such as CONTROL_PLANE_HOST, for use in a ClusterClass's templates.
 * The ClusterClass's patches replace the dummy values for each cluster.
 */
function buildPlaceholders(infrastructure: InfrastructureProviderTemplates) {
  const upper = (name: string) => name.replace(/[A-Z]/g, (letter) => `_${letter}`).toUpperCase();
  const replacements = listClassVariables(infrastructure).map(({name, value}) => [value, upper(name)]);
  return {
    placeholders: {...Object.fromEntries(replacements), [formatEnvsubstPlaceholder("CLUSTER_NAME")]: "CLUSTER_NAME"}
  };
}

const omitIfEmpty = <T>(items: readonly T[]) => (items.length ? items : undefined);

function buildClassObjects(name: string, {render, infrastructure}: CapiManifestRenderer): object[] {
  const {machines, cluster, classCluster = cluster} = infrastructure;
  const classNames = Object.keys(machines).map((role) => (role === "worker" ? DEFAULT_WORKER : role));
  const workerNames = classNames.filter((role) => role !== "control-plane");

  return render("cluster-class", {
    class: name,
    cluster: classCluster,
    taints: undefined,
    workerClasses: workerNames.flatMap((worker) => render("worker-class", {class: name, worker})),
    machineTemplates: Object.values(machines).flatMap((machine, index) =>
      render("class-machine-template", {class: name, role: classNames[index], machine})
    ),
    // Replica counts need no variables, because they are fields of the topology.
    variables: omitIfEmpty(
      listClassVariables(infrastructure).map(({name, description}) => ({
        name,
        required: true,
        schema: {openAPIV3Schema: {type: "string", minLength: 1, description}}
      }))
    ),
    patches: omitIfEmpty(
      buildPatches(infrastructure, new Map(render("patched-templates", {workerNames}).flatMap(Object.entries)))
    )
  });
}

/**
 * Builds a ClusterClass's `spec.patches`, which write per-cluster values into the provider's templates. Each value
 * comes from the ClusterClass variable with the patch's name, or from a Go template.
 */
const buildPatches = ({patches}: InfrastructureProviderTemplates, selectors: ReadonlyMap<string, unknown>) =>
  patches.map(({name, targets}) => ({
    name,
    definitions: targets.map(({in: patched, path, template}) => ({
      selector: selectors.get(patched),
      jsonPatches: [
        {
          op: path.endsWith("/-") ? "add" : "replace",
          path: `/spec/template/spec${path}`,
          valueFrom: template ? {template} : {variable: name}
        }
      ]
    }))
  }));

/**
 * Returns the `spec.topology` fields of a Cluster's control plane or MachineDeployment: `replicas`, plus a health check
 * override if the group is so small that the ClusterClass's `maxUnhealthy` percentage rounds down to zero.
 */
function buildMachineGroup(replicas: number, {render}: CapiManifestRenderer): object {
  const [check] = render("class-health-check", {mostUnhealthy: computeMaxUnhealthy(replicas)});
  return {replicas, ...(doesMaxUnhealthyRoundToZero(replicas) ? check : {})};
}
