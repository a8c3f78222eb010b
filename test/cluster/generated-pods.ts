// Reads the pods of a management cluster from its generated files, as Helm and the operators would create them.

import {range} from "d3-array";
import {parse, parseAllDocuments} from "yaml";
import {
  type ConfigAndAlertGenerationInputs,
  listManagementClusterLocations
} from "../../src/operations/config/context.js";
import {generateConfigFiles} from "../../src/operations/config/files.js";

/** The fields of a generated workload, custom resource or Helm value that affect scheduling. */
interface Scheduling {
  readonly replicas?: number;
  readonly resources?: {readonly requests?: object};
  readonly affinity?: object;
  readonly tolerations?: readonly object[];
  readonly topologySpreadConstraints?: readonly object[];
  readonly priorityClassName?: string;
}

export interface GeneratedPod {
  /** The name of the Deployment, StatefulSet or chart component. */
  readonly workload: string;
  readonly name: string;
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly spec: object;
}

function listReplicas(workload: string, scheduling: Scheduling, labels = {}, namespace = "default"): GeneratedPod[] {
  const {replicas = 1, resources, affinity, tolerations, topologySpreadConstraints, priorityClassName} = scheduling;
  const containers = [{name: "main", image: "unused", resources: {requests: resources?.requests}}];
  const spec = {containers, affinity, tolerations, topologySpreadConstraints, priorityClassName};
  const name = workload.toLowerCase().replaceAll(/[^a-z0-9]+/g, "-");
  return range(replicas).map((index) => ({workload, name: `${name}-${index}`, namespace, labels, spec}));
}

// biome-ignore lint/suspicious/noExplicitAny: The files have many kinds of objects.
type Parsed = any;

function listObjectPods({kind, metadata, spec}: Parsed): GeneratedPod[] {
  if (kind === "Prometheus") return listReplicas("prometheus", spec, {"operator.prometheus.io/name": metadata.name});
  if (kind === "ThanosRuler")
    return listReplicas(`thanos-ruler-${metadata.name}`, spec, {"app.kubernetes.io/name": "thanos-ruler"});
  // The Prometheus Operator requests 200 MiB for an Alertmanager by default.
  if (kind === "Alertmanager") return listReplicas("alertmanager", {resources: {requests: {memory: "200Mi"}}, ...spec});
  if (kind !== "Deployment" && kind !== "StatefulSet") return [];

  const pod = spec.template.spec;
  // A patch has no labels, but its anti-affinity selects those of the upstream Deployment.
  const [term] = pod.affinity?.podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [];
  const labels = spec.template.metadata?.labels ?? {
    ...term?.podAffinityTerm.labelSelector.matchLabels,
    "pod-template-hash": "1"
  };
  const scheduling = {...pod, replicas: spec.replicas, resources: pod.containers[0].resources};
  return listReplicas(metadata.name, scheduling, labels, metadata.namespace);
}

const getValue = (values: Parsed, path: string) => path.split(".").reduce((parent, key) => parent[key], values);

/** Lists the pods of the first management cluster, which also runs the global tier, except for DaemonSets. */
export function listGeneratedPods(context: ConfigAndAlertGenerationInputs): GeneratedPod[] {
  const files = generateConfigFiles(context, ["kustomize"]);
  const read = (path: string) => parse(files.find((file) => file.path === path)?.text ?? "{}");
  const readPods = (isWanted: (path: string) => boolean) =>
    files
      .filter(({path, language}) => language === "yaml" && isWanted(path))
      .flatMap(({text}) => parseAllDocuments(text))
      .flatMap((document) => listObjectPods(document.toJS() ?? {}));

  const isOnEveryNode = (id: string) => context.catalog.components.some((row) => row.id === id && row.per === "node");
  const chartPods = context.tables.platformCharts.flatMap(({id, chart, containers}) => {
    const values = read(`values/${id === "ingress-nginx" ? chart : id}.yaml`);
    if (isOnEveryNode(id) || !Object.keys(values).length) return [];
    return containers.flatMap(({resourcesAt, replicasAt}) =>
      listReplicas(`${id}.${resourcesAt}`, {
        replicas: replicasAt ? getValue(values, replicasAt) : 1,
        resources: getValue(values, resourcesAt)
      })
    );
  });
  const argoPods = Object.entries<Scheduling>(read("values/argo-cd.yaml")).flatMap(([name, values]) =>
    values.resources ? listReplicas(`argo-cd.${name}`, values) : []
  );

  // No generated file installs these, but they take room on the workers.
  const planned = context.catalog.platforms.find(({id}) => id === context.plan.scenario.platform)?.components;
  const clusterPods = context.catalog.components
    .filter(({id}) => (id === "coredns" || id === "csi") && planned?.includes(id))
    .flatMap(({id, cores, memoryGiB}) =>
      listReplicas(id, {replicas: 2, resources: {requests: {cpu: cores / 2, memory: Math.ceil(memoryGiB * 2 ** 29)}}})
    );

  const site = listManagementClusterLocations(context.plan)[0]?.path;
  return [
    ...clusterPods,
    ...readPods((path) => /^controllers\/.*-resources\.yaml$/.test(path)),
    ...chartPods,
    ...argoPods,
    ...readPods((path) => path === "values/flux-patches.yaml"),
    ...listReplicas("kube-state-metrics", read("monitoring/stack-values.yaml")["kube-state-metrics"]),
    ...readPods((path) => path.startsWith("management/") || path === "monitoring/remote-write.yaml"),
    ...readPods((path) => path.startsWith(`${site}/`)),
    ...readPods((path) => path === "thanos.yaml")
  ];
}
