import {hasReached} from "../../../catalog/versions.js";
import {type ConfigFile, configFile} from "../config-file.js";
import {type FleetContext, variable} from "../context.js";
import {templateYaml} from "../yaml.js";
import {addonLines, addonsOf} from "./addons.js";
import {CLASS_FILE, clusterSizes} from "./sizes.js";
import {
  type ClusterContext,
  clusterContextOf,
  credentialsNote,
  type Infrastructure,
  isBelowShare,
  mostUnhealthy
} from "./templates.js";

const DEFAULT_WORKER = "default-worker";

/** Its control planes are machines: where no cluster has any, there is none. */
export function clusterClassFiles(context: FleetContext): ConfigFile[] {
  const makers = clusterContextOf(context);
  const sizes = clusterSizes(context.plan).filter(({controlPlaneMachines}) => controlPlaneMachines > 0);
  if (!makers || !sizes.length || !hasClasses(makers.infrastructure, context)) return [];
  const {api, infrastructure, make} = makers;
  const name = `${infrastructure.provider}-standard`;
  const comments = addonLines(addonsOf(context));
  return [
    configFile({
      path: `clusterclass/${CLASS_FILE}.yaml`,
      text: templateYaml(classObjects(name, makers), placeholders(infrastructure)),
      about: `A ClusterClass for Cluster API ${context.versions.capi} (${api}). ClusterClass is an alpha feature in every version, so install the controllers with CLUSTER_TOPOLOGY=true. Render this file once with clusterctl generate yaml --from FILE. The ClusterClass patches set the per-cluster values. ${infrastructure.note}`,
      values: makers.values
    }),
    ...sizes.map(({id, title, controlPlaneMachines, workers, values}) => {
      const machineDeployments = workers.map((replicas, index) => ({
        class: DEFAULT_WORKER,
        name: `md-${index}`,
        ...machinesOf(replicas, makers)
      }));
      const topology = make("topology", {
        class: name,
        controlPlane: machinesOf(controlPlaneMachines, makers),
        workers: machineDeployments.length ? {machineDeployments} : undefined,
        variables: listOf(variablesOf(infrastructure).map((one) => ({name: one.name, value: one.value})))
      });
      return configFile({
        path: `clusterclass/${id}.yaml`,
        text: templateYaml(topology, {comments}),
        about: `Creates ${title} from the ClusterClass. Apply it in the same namespace as the ClusterClass. In a sharded layout, use the shard's namespace.${credentialsNote(infrastructure)}`,
        values
      });
    })
  ];
}

/** Some providers had no template for their clusters at first. */
function hasClasses({row}: Infrastructure, {versions}: FleetContext): boolean {
  const version = row.by === "capi" ? versions.capi : versions.provider;
  return row.classSince === null || version === "" || hasReached(version, row.classSince);
}

const variablesOf = ({patches}: Infrastructure) =>
  patches.flatMap(({name, variable: one}) => (one ? [{name, ...one}] : []));

/** What the patches of the class set for each cluster is no variable of clusterctl: CONTROL_PLANE_HOST stands there. */
function placeholders(infrastructure: Infrastructure) {
  const upper = (name: string) => name.replace(/[A-Z]/g, (letter) => `_${letter}`).toUpperCase();
  const own = variablesOf(infrastructure).map(({name, value}) => [value, upper(name)]);
  return {placeholders: {...Object.fromEntries(own), [variable("CLUSTER_NAME")]: "CLUSTER_NAME"}};
}

const listOf = <T>(items: readonly T[]) => (items.length ? items : undefined);

function classObjects(name: string, {make, infrastructure}: ClusterContext): object[] {
  const {machines, cluster, classCluster = cluster} = infrastructure;
  const classNames = Object.keys(machines).map((role) => (role === "worker" ? DEFAULT_WORKER : role));
  const workerNames = classNames.filter((role) => role !== "control-plane");
  return make("cluster-class", {
    class: name,
    cluster: classCluster,
    taints: undefined,
    workerClasses: workerNames.flatMap((worker) => make("worker-class", {class: name, worker})),
    machineTemplates: Object.values(machines).flatMap((machine, index) =>
      make("class-machine-template", {class: name, role: classNames[index], machine})
    ),
    /** Replicas are fields of the topology already. */
    variables: listOf(
      variablesOf(infrastructure).map(({name, description}) => ({
        name,
        required: true,
        schema: {openAPIV3Schema: {type: "string", minLength: 1, description}}
      }))
    ),
    patches: listOf(
      patchesOf(infrastructure, new Map(make("patched-templates", {workerNames}).flatMap(Object.entries)))
    )
  });
}

/** Each with the variable of its name, or with what Cluster API knows of a cluster. */
const patchesOf = ({patches}: Infrastructure, selectors: ReadonlyMap<string, unknown>) =>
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

/** The check of the class is one for groups of any size: a small one has its own. */
function machinesOf(replicas: number, {make}: ClusterContext): object {
  const [check] = make("class-health-check", {mostUnhealthy: mostUnhealthy(replicas)});
  return {replicas, ...(isBelowShare(replicas) ? check : {})};
}
