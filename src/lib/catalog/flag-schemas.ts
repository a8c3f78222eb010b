// Defines the row schemas of the tables from which Headroom generates and checks flags, manifests and install scripts.

import {z} from "zod";
import {configComponents} from "./flags.js";
import {
  date,
  ids,
  note,
  notedRow,
  oneOf,
  orNull,
  quantity,
  someOf,
  sourcedRow,
  text,
  version,
  wholeNumber,
  yesNo
} from "./read-table.js";
import {capiComponents, platformIds, providers} from "./vocabulary.js";

/**
 * Validates a flag or field that exists from version `since` up to, but not including, `removed`. A reintroduced flag
 * has one row per version range. `default` is empty if there is none, or if capi/flag-defaults.csv defines it.
 */
export const flagRow = notedRow({
  component: oneOf(configComponents),
  name: text,
  type: oneOf(["int", "float", "bool", "duration", "string", "list", "map", "object", "api-version"]),
  since: version,
  deprecated: orNull(version),
  removed: orNull(version),
  default: note,
  meaning: text
});

export const changedDefaultRow = sourcedRow({
  component: oneOf(configComponents),
  name: text,
  since: version,
  default: text
});

/** Validates an incorrect name from a guide. It is wrong always, or only in versions that lack or deprecate it. */
export const wrongFlagRow = sourcedRow({
  component: oneOf(configComponents),
  what: oneOf(["flag", "service-account"]),
  name: text,
  replacement: text,
  always: yesNo,
  why: text,
  foundIn: ids,
  correction: note
});

/** Validates a feature gate or admission plugin that was added in version `since` and dropped in `removed`. */
export const featureGateRow = sourcedRow({
  component: oneOf(configComponents),
  name: text,
  since: version,
  removed: orNull(version)
});

/** Validates an alias that identifies a component in program names, images, provider labels or configuration keys. */
export const componentNameRow = z.strictObject({id: text, component: oneOf(configComponents)});

/** Validates the oldest version whose flags are cataloged. The flags of earlier versions are unknown. */
export const oldestVersionRow = sourcedRow({
  components: someOf(configComponents),
  version
});

/**
 * Validates the allowed values of a flag, as bounds (in seconds for durations) or as a list. `above` names a flag that
 * it must exceed, written as --other, 1.2*--other, or =--other if they may be equal. `unless` names a feature gate that
 * lifts the bounds, such as EKS=false.
 */
export const flagRangeRow = sourcedRow({
  components: someOf(configComponents),
  name: text,
  since: orNull(version),
  removed: orNull(version),
  min: orNull(quantity),
  max: orNull(quantity),
  among: ids,
  above: z.union([z.literal(""), z.string().regex(/^(?:=|[\d.]+\*)?--[\w-]+$/, "must be a flag such as --other")]),
  unless: note,
  why: text
});

/** Validates a minor version of a configured component. Kubernetes rows name the etcd version that kubeadm installs. */
export const configVersionRow = notedRow({
  component: oneOf(["etcd", "kubernetes", "thanos", "kube-state-metrics"]),
  version,
  rank: wholeNumber,
  etcd: orNull(version),
  patch: orNull(version)
});

/**
 * Validates how a controller manager is deployed in a range of minor versions. `metricsPort` is a port name, or a
 * number if the pod does not declare the port. `singletons` lists other objects that must exist only once.
 */
export const managerRow = notedRow({
  component: oneOf(capiComponents),
  since: version,
  until: orNull(version),
  namespace: text,
  deployment: text,
  container: text,
  containerIndex: wholeNumber,
  serviceAccount: text,
  lease: text,
  /** The leases, as namespace/name, of companion controllers that act on the same machines. */
  otherLeases: ids,
  /** The argument that enables leader election in the upstream manifest. It is empty if the manifest passes none. */
  elects: note,
  shardable: yesNo,
  podLabel: text,
  /** How Prometheus reaches the metrics: per pod, through a Service, or not at all from outside the pod. */
  metricsBy: oneOf(["pod", "service", "nothing"]),
  metricsPort: note,
  metricsAuth: oneOf(["token", "none"]),
  singletons: ids,
  inShards: note
});

/** Validates the version of an operator that a provider release requires but does not include, such as BMO. */
export const operatorRow = sourcedRow({component: oneOf(capiComponents), version, operator: version});

/** Validates the minimum Cluster API version that a provider requires, starting with the provider version `since`. */
export const providerContractRow = sourcedRow({
  component: oneOf(capiComponents),
  since: version,
  capi: version
});

/** Validates the Kubernetes versions that a Cluster API minor version supports, and its end-of-support date. */
export const capiSupportRow = sourcedRow({
  capi: version,
  managementFrom: version,
  managementTo: version,
  workloadFrom: version,
  workloadTo: version,
  /** The newer Kubernetes version that only the latest patch supports. It is never selected by default. */
  laterTo: orNull(version),
  ended: orNull(date)
});

/** Validates whether a provider's reconciler has one object per cluster or per machine, which sizes its workers. */
export const providerReconcilerRow = sourcedRow({
  component: oneOf(capiComponents),
  reconciler: text,
  counts: oneOf(["cluster", "machine"])
});

/** Validates an add-on that a provider's clusters need, and how it is installed. `label` selects the clusters. */
export const addonRow = notedRow({
  provider: oneOf(providers),
  addon: oneOf(["cni", "ccm", "csi"]),
  name: text,
  by: oneOf(["HelmChartProxy", "ClusterResourceSet", "yourself", "nothing"]),
  label: note,
  repo: note,
  chart: note,
  /** The Helm chart with the add-on's CRDs, if they are in a separate chart. */
  crdChart: note,
  release: note,
  namespace: note,
  versionVariable: note,
  /** The latest chart version when the row was last checked. If it is empty, clusters install the current latest. */
  version: note
});

/** Validates a provider's cluster and machine resource kinds for a range of provider or Cluster API versions. */
export const infrastructureRow = notedRow({
  provider: oneOf(providers),
  by: oneOf(["capi", "provider"]),
  since: version,
  until: orNull(version),
  apiVersion: text,
  clusterKind: text,
  machineKind: text,
  /** The first minor version with the cluster template that a ClusterClass requires, if it is later than `since`. */
  classSince: orNull(version)
});

const fieldMapSchema = z.record(z.string(), z.unknown());
const stringMapSchema = z.record(z.string(), z.string());

/** Validates a group of Kubernetes objects for the generated configuration, with placeholders for plan values. */
export const objectsRow = z.strictObject({id: text, objects: z.array(z.union([fieldMapSchema, text]))});

/** Validates a ClusterClass patch, which writes a variable or a built-in cluster value into the templates. */
const classPatchSchema = z.strictObject({
  name: text,
  variable: z.strictObject({description: text, value: text}).optional(),
  targets: z.array(
    z.strictObject({
      in: oneOf(["cluster", "control-plane", "control-plane-machines", "workers", "worker-machines"]),
      path: text,
      template: text.optional()
    })
  )
});

/** Validates the edits to a provider's upstream clusterctl template. A `null` in `fields` removes that field. */
const upstreamTemplateSchema = z.strictObject({
  /** The first version whose template uses an external cloud provider instead of the in-tree one. */
  since: version.optional(),
  later: text.optional(),
  /** The only Cluster API resource version that the edits support. If it is absent, they support both versions. */
  only: z.strictObject({api: text, since: version.optional()}).optional(),
  /** The variables that only this template requires. */
  asks: z.array(text),
  /** The template variables that Headroom sets to a value or renames. */
  variables: stringMapSchema.default({}),
  /** The variables that may be empty, each with the field to remove in that case, because the API server rejects it. */
  optional: stringMapSchema.default({}),
  changes: z
    .array(z.strictObject({kind: text, name: text.optional(), version: text.optional(), fields: fieldMapSchema}))
    .default([]),
  /** Whether the template installs the cloud controller manager, so that clusters/addons.yaml does not have to. */
  bringsCloudProvider: z.boolean().default(false),
  /** Whether the template refers to the `credentials` Secret without defining it. */
  lacksCredentials: z.boolean().default(false),
  /** The objects to remove from the template because another file provides them. */
  leftOut: z.array(z.strictObject({kind: text, name: text.optional()})).default([])
});

/** Validates the credentials of a provider's controller manager, which clusterctl writes into its manifests. */
const managerCredentialsSchema = z.strictObject({
  variables: z.array(text),
  /** The nonsecret variables that the manifests also require. */
  others: z.array(text).default([]),
  tools: z.array(text).default([]),
  commands: z.array(text),
  /** The credentials that the manager uses in a local kind cluster, where it has no cloud role. */
  keysOfKind: text.optional(),
  /** The Secret without which the manager cannot start or create machines. */
  secret: z.looseObject({name: text})
});

/** Validates the templates and script fragments that create a provider's clusters and machines, by cluster kind. */
export const providerTemplateRow = z.strictObject({
  id: text,
  provider: oneOf(providers),
  cluster: fieldMapSchema,
  /** The cluster fields for a ClusterClass template, if they differ from `cluster`. */
  classCluster: fieldMapSchema.optional(),
  annotations: stringMapSchema.optional(),
  machines: z.record(z.string(), fieldMapSchema),
  /** The machine field that sets the size of the system disk, in GB. */
  disk: z.strictObject({field: text, default: z.number().nullable()}).optional(),
  /** The node name that the provider uses to match a node to its machine. */
  nodeName: text.optional(),
  kubeletArgs: stringMapSchema,
  controllerManagerArgs: stringMapSchema.optional(),
  etcdDataDir: text.optional(),
  setup: z.record(z.string(), fieldMapSchema).default({}),
  beside: z.array(fieldMapSchema).default([]),
  /** The Secret with a cluster's provider credentials. It gets its own file so that the others can be kept in Git. */
  credentials: fieldMapSchema.optional(),
  /** The objects that all clusters in a namespace share. */
  shared: z.array(fieldMapSchema).default([]),
  /** The remediation for unhealthy machines. By default, Cluster API deletes the machine and creates a new one. */
  remediation: fieldMapSchema.optional(),
  patches: z.array(classPatchSchema).default([]),
  upstream: upstreamTemplateSchema.optional(),
  note: text,
  needs: z.array(text).default([]),
  later: z.array(text).default([]),
  tools: z.array(text).default([]),
  /** The environment variables that the provider's shell commands require. */
  asks: z.array(text).default([]),
  /** The per-cluster addresses that the README exports, if a cluster needs more than its API server address. */
  addresses: text.optional(),
  checks: text.optional(),
  /** A command that prints the machine image, or prints nothing if the image does not exist. */
  findsImage: text.optional(),
  signIn: text.optional(),
  /** The commands that configure the controller manager after installation and after each upgrade. */
  afterInstall: text.optional(),
  /** A shell test for whether a namespace has capacity for a cluster's machines, and the message if none has. */
  room: z.strictObject({test: text, otherwise: text}).optional(),
  beforeCluster: text.optional(),
  /** The CSI driver for a management cluster that Cluster API creates. */
  storage: z
    .strictObject({driver: text, comesWithCluster: z.boolean(), parameters: stringMapSchema.optional()})
    .optional(),
  /** The MTU for the network plugin, if the value that it detects automatically is too large. */
  mtu: z.number().optional(),
  isRouted: z.boolean().optional(),
  manager: managerCredentialsSchema.optional(),
  extras: z
    .strictObject({
      /** The variables that clusterctl requires for the manager's manifests, although the manager does not use them. */
      emptyVariables: z.array(text).optional(),
      /** The IPAM provider that must be installed separately, starting with the provider version `since`. */
      ipam: z.strictObject({name: text, namespace: text, since: version}).optional(),
      /** The location of the releases of the operator in operators.csv. Each release has an install.yaml. */
      operatorReleases: text.optional()
    })
    .optional()
});

export const platformSetupRow = z.strictObject({
  id: oneOf(platformIds),
  asks: z.array(text).default([]),
  install: text.optional(),
  delivery: z.strictObject({file: oneOf(["argo-cd.yaml", "flux.yaml"]), how: text}).optional(),
  installer: z
    .strictObject({namespace: text, labels: stringMapSchema, unread: text, addresses: text, variables: text})
    .optional()
});

export const controlPlaneProviderRow = z.strictObject({
  id: text,
  name: text,
  of: text,
  platforms: stringMapSchema.default({}),
  flavor: text.optional(),
  flavors: stringMapSchema.default({}),
  asks: z.array(text).default([]),
  poolMachines: text.default("$workers"),
  edit: text.optional(),
  gate: text.optional(),
  source: text
});

const falseByDefaultSchema = z.boolean().default(false);

export const variableRow = z.strictObject({
  id: text,
  about: text,
  example: text.optional(),
  find: text.optional(),
  value: text.optional(),
  optional: falseByDefaultSchema,
  secret: falseByDefaultSchema,
  elsewhere: falseByDefaultSchema
});

/** Validates a kube-state-metrics metric for Cluster API objects in a range of versions. Labels are name=path pairs. */
export const stateMetricRow = notedRow({
  group: text,
  object: text,
  resource: text,
  metric: text,
  /** The metric exposes labels (Info), a number (Gauge), a series per state, or a series per condition and status. */
  type: oneOf(["Info", "Gauge", "StateSet", "Conditions"]),
  path: note,
  labels: ids,
  states: ids,
  since: version,
  until: orNull(version),
  help: text
});

/** Validates a setting in a generated configuration file, with placeholders for plan values. */
export const settingRow = z.strictObject({
  id: text,
  component: oneOf(configComponents),
  of: text.optional(),
  name: text,
  value: z.union([text, z.number(), z.boolean()]),
  why: text,
  source: text,
  explain: text.optional(),
  when: text.optional(),
  rule: text.optional()
});

export const priorityLevelRow = sourcedRow({shares: wholeNumber});

export const panelRow = sourcedRow({title: text, type: oneOf(["stat", "timeseries"]), unit: text, legend: note});

export type Flag = z.infer<typeof flagRow>;
export type ManagerRow = z.infer<typeof managerRow>;
export type InfrastructureRow = z.infer<typeof infrastructureRow>;
export type CapiSupport = z.infer<typeof capiSupportRow>;
export type Addon = z.infer<typeof addonRow>;
export type Panel = z.infer<typeof panelRow>;
export type StateMetric = z.infer<typeof stateMetricRow>;
