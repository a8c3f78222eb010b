// Defines the row schemas of the tables from which Headroom generates and checks flags, manifests and install scripts.

import {z} from "zod";
import {configurableComponentIds} from "../../lib/inputs/catalog/flags.js";
import {
  createRowSchemaWithCitation,
  createRowSchemaWithCitationAndNote,
  dateCellSchema,
  enumCellSchema,
  enumListCellSchema,
  idListCellSchema,
  integerCellSchema,
  nonNegativeNumberCellSchema,
  nullableCellSchema,
  optionalTextCellSchema,
  textCellSchema,
  versionCellSchema,
  yesNoCellSchema
} from "../../lib/inputs/catalog/read-table.js";
import {capiControllerIds, componentIds, platformIds, providers} from "../../lib/inputs/catalog/vocabulary.js";

/**
 * A table row for a component's flag or configuration field, which exists from version `since` up to, but not
 * including, `removed`. A reintroduced flag has one row per version range. `default` is empty if the flag has no
 * default, or if data/capi/flag-defaults.csv defines the default.
 */
export const componentFlagSchema = createRowSchemaWithCitationAndNote({
  component: enumCellSchema(configurableComponentIds),
  name: textCellSchema,
  type: enumCellSchema(["int", "float", "bool", "duration", "string", "list", "map", "object", "api-version"]),
  since: versionCellSchema,
  deprecated: nullableCellSchema(versionCellSchema),
  removed: nullableCellSchema(versionCellSchema),
  default: optionalTextCellSchema,
  meaning: textCellSchema
});

export const changedFlagDefaultSchema = createRowSchemaWithCitation({
  component: enumCellSchema(configurableComponentIds),
  name: textCellSchema,
  since: versionCellSchema,
  default: textCellSchema
});

/**
 * A table row for a flag or service account name that a published guide gets wrong, with its replacement. Unless
 * `always` is true, the correction applies only to versions in which the name is missing or deprecated.
 */
export const flagNameCorrectionRowSchema = createRowSchemaWithCitation({
  component: enumCellSchema(configurableComponentIds),
  what: enumCellSchema(["flag", "service-account"]),
  name: textCellSchema,
  replacement: textCellSchema,
  always: yesNoCellSchema,
  why: textCellSchema,
  foundIn: idListCellSchema,
  correction: optionalTextCellSchema
});

/** A table row for a feature gate or admission plugin that was added in version `since` and dropped in `removed`. */
export const featureGateSchema = createRowSchemaWithCitation({
  component: enumCellSchema(configurableComponentIds),
  name: textCellSchema,
  since: versionCellSchema,
  removed: nullableCellSchema(versionCellSchema)
});

/**
 * A table row for an alias that identifies a component in program names, images, provider labels or configuration keys.
 */
export const componentAliasSchema = z.strictObject({
  id: textCellSchema,
  component: enumCellSchema(configurableComponentIds)
});

/** A table row for the oldest version of a component whose flags Headroom knows. */
export const oldestVersionWithKnownFlagsSchema = createRowSchemaWithCitation({
  components: enumListCellSchema(configurableComponentIds),
  version: versionCellSchema
});

/**
 * A table row for the allowed values of a flag, as a list or as a minimum and maximum (in seconds for durations).
 *
 * `above` compares the flag with a second flag: `--x` means greater than --x, `1.2*--x` means greater than 1.2 times
 * --x, and `=--x` means at least --x. `unless` is a feature gate setting, such as `EKS=false`, that disables the
 * minimum and maximum.
 */
export const flagAllowedValuesSchema = createRowSchemaWithCitation({
  components: enumListCellSchema(configurableComponentIds),
  name: textCellSchema,
  since: nullableCellSchema(versionCellSchema),
  removed: nullableCellSchema(versionCellSchema),
  min: nullableCellSchema(nonNegativeNumberCellSchema),
  max: nullableCellSchema(nonNegativeNumberCellSchema),
  among: idListCellSchema,
  above: z.union([z.literal(""), z.string().regex(/^(?:=|[\d.]+\*)?--[\w-]+$/, "must be a flag such as --other")]),
  unless: optionalTextCellSchema,
  why: textCellSchema
});

/**
 * A table row for a minor version of Kubernetes, etcd, Thanos or kube-state-metrics. In Kubernetes rows, `etcd` is the
 * etcd version that kubeadm installs.
 */
export const componentVersionSchema = createRowSchemaWithCitationAndNote({
  component: enumCellSchema(["etcd", "kubernetes", "thanos", "kube-state-metrics"]),
  version: versionCellSchema,
  rank: integerCellSchema,
  etcd: nullableCellSchema(versionCellSchema),
  patch: nullableCellSchema(versionCellSchema)
});

/**
 * A table row that describes a controller manager's Deployment in the versions from `since` to `until`. `metricsPort`
 * is a port name, or a number if the pod declares no port. `singletons` lists the objects (Kind/name) to omit when the
 * manager is copied for each shard.
 */
export const controllerDeploymentSchema = createRowSchemaWithCitationAndNote({
  component: enumCellSchema(capiControllerIds),
  since: versionCellSchema,
  until: nullableCellSchema(versionCellSchema),
  namespace: textCellSchema,
  deployment: textCellSchema,
  container: textCellSchema,
  containerIndex: integerCellSchema,
  serviceAccount: textCellSchema,
  lease: textCellSchema,
  /** The leader election Leases (namespace/name) of other controllers that act on the same machines. */
  otherLeases: idListCellSchema,
  /** The argument that enables leader election in the upstream manifest. It is empty if the manifest passes none. */
  elects: optionalTextCellSchema,
  shardable: yesNoCellSchema,
  podLabel: textCellSchema,
  /** How Prometheus reaches the metrics: per pod, through a Service, or not at all from outside the pod. */
  metricsBy: enumCellSchema(["pod", "service", "nothing"]),
  metricsPort: optionalTextCellSchema,
  metricsAuth: enumCellSchema(["token", "none"]),
  singletons: idListCellSchema,
  inShards: optionalTextCellSchema
});

/**
 * A table row for the version of a separately installed operator, such as Bare Metal Operator, that a provider needs.
 */
export const providerRequiredOperatorVersionSchema = createRowSchemaWithCitation({
  component: enumCellSchema(capiControllerIds),
  version: versionCellSchema,
  operator: versionCellSchema
});

/**
 * A table row for the minimum Cluster API version that a provider requires, starting with the provider version `since`.
 */
export const providerMinCapiVersionSchema = createRowSchemaWithCitation({
  component: enumCellSchema(capiControllerIds),
  since: versionCellSchema,
  capi: versionCellSchema
});

/** A table row for the Kubernetes versions that a Cluster API minor version supports, and its end-of-support date. */
export const capiKubernetesSupportSchema = createRowSchemaWithCitation({
  capi: versionCellSchema,
  managementFrom: versionCellSchema,
  managementTo: versionCellSchema,
  workloadFrom: versionCellSchema,
  workloadTo: versionCellSchema,
  /** A newer Kubernetes version that only the latest Cluster API patch supports. Headroom never defaults to it. */
  laterTo: nullableCellSchema(versionCellSchema),
  ended: nullableCellSchema(dateCellSchema)
});

/**
 * A table row that says whether a provider's reconciler handles one object per cluster or per machine. The object count
 * determines the reconciler's concurrency.
 */
export const providerReconcilerObjectKindSchema = createRowSchemaWithCitation({
  component: enumCellSchema(capiControllerIds),
  reconciler: textCellSchema,
  counts: enumCellSchema(["cluster", "machine"])
});

/** A table row for a provider's CNI, CCM or CSI add-on and how to install it. `label` selects the target clusters. */
export const clusterAddonSchema = createRowSchemaWithCitationAndNote({
  provider: enumCellSchema(providers),
  addon: enumCellSchema(["cni", "ccm", "csi"]),
  name: textCellSchema,
  by: enumCellSchema(["HelmChartProxy", "ClusterResourceSet", "yourself", "nothing"]),
  label: optionalTextCellSchema,
  repo: optionalTextCellSchema,
  chart: optionalTextCellSchema,
  /** The Helm chart with the add-on's CRDs, if they are in a separate chart. */
  crdChart: optionalTextCellSchema,
  release: optionalTextCellSchema,
  namespace: optionalTextCellSchema,
  versionVariable: optionalTextCellSchema,
  /** The latest chart version when the row was last checked. If it is empty, the chart version is not pinned. */
  version: optionalTextCellSchema
});

/** A table row for a provider's cluster and machine resource kinds for a range of provider or Cluster API versions. */
export const providerCrdKindsByVersionRowSchema = createRowSchemaWithCitationAndNote({
  provider: enumCellSchema(providers),
  by: enumCellSchema(["capi", "provider"]),
  since: versionCellSchema,
  until: nullableCellSchema(versionCellSchema),
  apiVersion: textCellSchema,
  clusterKind: textCellSchema,
  machineKind: textCellSchema,
  /** The first minor version that supports ClusterClass, if that is later than `since`. */
  classSince: nullableCellSchema(versionCellSchema)
});

const fieldMapSchema = z.record(z.string(), z.unknown());
const stringMapSchema = z.record(z.string(), z.string());

/**
 * A YAML entry for a group of Kubernetes objects for the generated configuration, with placeholders for plan values.
 */
export const kubernetesManifestTemplatesSchema = z.strictObject({
  id: textCellSchema,
  objects: z.array(z.union([fieldMapSchema, textCellSchema]))
});

/** A ClusterClass patch, which writes a variable or a built-in cluster value into the templates. */
const classPatchSchema = z.strictObject({
  name: textCellSchema,
  variable: z.strictObject({description: textCellSchema, value: textCellSchema}).optional(),
  targets: z.array(
    z.strictObject({
      in: enumCellSchema(["cluster", "control-plane", "control-plane-machines", "workers", "worker-machines"]),
      path: textCellSchema,
      template: textCellSchema.optional()
    })
  )
});

/** The fields to merge into the objects of a cluster template that match a kind, name and API version. */
const templateChangesSchema = z
  .array(
    z.strictObject({
      kind: textCellSchema,
      name: textCellSchema.optional(),
      version: textCellSchema.optional(),
      fields: fieldMapSchema
    })
  )
  .default([]);

/** The edits that Headroom makes to the clusterctl cluster template that an infrastructure provider publishes. */
const upstreamTemplateSchema = z.strictObject({
  /** The first provider version whose cluster template uses an external cloud controller manager, not in-tree code. */
  since: versionCellSchema.optional(),
  later: textCellSchema.optional(),
  /** Restricts the template edits to one Cluster API `apiVersion`. If absent, they apply to every `apiVersion`. */
  only: z.strictObject({api: textCellSchema, since: versionCellSchema.optional()}).optional(),
  /** The environment variables that the user must set to render the provider's template, such as NUTANIX_USER. */
  asks: z.array(textCellSchema),
  /** The template variables that Headroom sets to a value or renames. */
  variables: stringMapSchema.default({}),
  /** Maps each optional variable to the field to remove if it is empty, because the API server rejects empty values. */
  optional: stringMapSchema.default({}),
  changes: templateChangesSchema,
  /**
   * The objects whose names are hard-coded in the template. Headroom prefixes them with the cluster name, so that
   * clusters in one namespace do not overwrite each other's objects.
   */
  sharedNames: z
    .array(
      z.strictObject({
        kind: textCellSchema,
        name: textCellSchema.optional(),
        field: textCellSchema.default("metadata.name")
      })
    )
    .default([]),
  /** Whether the provider's cluster template installs the cloud controller manager, which then needs no add-on. */
  bringsCloudProvider: z.boolean().default(false),
  /** Whether the control plane and the workers share one machine template. */
  hasOneMachineTemplate: z.boolean().optional(),
  /**
   * The control plane components whose `extraArgs` from the template must be preserved. In v1beta2, `extraArgs` is a
   * list, so Headroom appends its flags instead of replacing the list.
   */
  keepsArgsOf: z.array(z.enum(["apiServer", "scheduler"])).default([]),
  /** Whether Headroom must generate the credentials Secret, because the edited template does not contain it. */
  lacksCredentials: z.boolean().default(false),
  /** The objects to remove from the template because another file provides them. */
  leftOut: z.array(z.strictObject({kind: textCellSchema, name: textCellSchema.optional()})).default([])
});

/** The credentials of a provider's controller manager, which clusterctl writes into its manifests. */
const managerCredentialsSchema = z.strictObject({
  variables: z.array(textCellSchema),
  /** The nonsecret environment variables that clusterctl requires to install the provider's controller manager. */
  others: z.array(textCellSchema).default([]),
  tools: z.array(textCellSchema).default([]),
  commands: z.array(textCellSchema),
  /** The credentials for the controller manager while it runs in a local kind cluster, which has no cloud IAM role. */
  keysOfKind: textCellSchema.optional(),
  /** The Secret without which the manager cannot start or create machines. */
  secret: z.looseObject({name: textCellSchema})
});

/** A YAML entry with the manifest templates and shell snippets that create a provider's clusters and machines. */
export const providerClusterManifestTemplateSchema = z.strictObject({
  id: textCellSchema,
  provider: enumCellSchema(providers),
  cluster: fieldMapSchema,
  /** The cluster fields for a ClusterClass template, if they differ from `cluster`. */
  classCluster: fieldMapSchema.optional(),
  annotations: stringMapSchema.optional(),
  machines: z.record(z.string(), fieldMapSchema),
  /** The machine field that sets the size of the system disk, in GB. */
  disk: z.strictObject({field: textCellSchema, default: z.number().nullable()}).optional(),
  /** The node name that the provider uses to match a node to its machine. */
  nodeName: textCellSchema.optional(),
  kubeletArgs: stringMapSchema,
  controllerManagerArgs: stringMapSchema.optional(),
  etcdDataDir: textCellSchema.optional(),
  setup: z.record(z.string(), fieldMapSchema).default({}),
  beside: z.array(fieldMapSchema).default([]),
  /** The Secret with a cluster's provider credentials. It is written to a separate file to keep it out of Git. */
  credentials: fieldMapSchema.optional(),
  /** The objects that all clusters in a namespace share. */
  shared: z.array(fieldMapSchema).default([]),
  /** The remediation for unhealthy machines. By default, Cluster API deletes the machine and creates a new one. */
  remediation: fieldMapSchema.optional(),
  patches: z.array(classPatchSchema).default([]),
  upstream: upstreamTemplateSchema.optional(),
  note: textCellSchema,
  needs: z.array(textCellSchema).default([]),
  later: z.array(textCellSchema).default([]),
  tools: z.array(textCellSchema).default([]),
  /** The environment variables that the provider's shell commands require. */
  asks: z.array(textCellSchema).default([]),
  /**
   * Example IP address variables for the generated README, such as NODE_IP_RANGE=10.0.1.1-10.0.1.254. Set it if a new
   * cluster needs more than an API server address.
   */
  addresses: textCellSchema.optional(),
  checks: textCellSchema.optional(),
  /** A command that prints the machine image, or prints nothing if the image does not exist. */
  findsImage: textCellSchema.optional(),
  signIn: textCellSchema.optional(),
  /** The commands that configure the controller manager after installation and after each upgrade. */
  afterInstall: textCellSchema.optional(),
  /**
   * A shell condition (`test`) that checks whether a namespace has enough free hosts for a new cluster, and the error
   * to print if no namespace does (`otherwise`).
   */
  room: z.strictObject({test: textCellSchema, otherwise: textCellSchema}).optional(),
  beforeCluster: textCellSchema.optional(),
  /** A shell word that expands to the management cluster's zones. It is absent if all machines run in one zone. */
  zones: textCellSchema.optional(),
  /** The commands that management.sh runs before it creates anything. */
  beforeManagement: textCellSchema.optional(),
  /** The command that management.sh runs to make LoadBalancer Services work in the new cluster. */
  enableLoadBalancers: textCellSchema.optional(),
  /** The additional scripts from data/scripts that the provider's clusters need. */
  scripts: z.array(textCellSchema).default([]),
  /** The JSON pointers of cluster fields that the provider overwrites, and that Argo CD must not reset. */
  controllerOwnedFields: z.array(textCellSchema).optional(),
  /** The clusterctl metadata to use instead of the metadata of one provider release. */
  metadataOverride: z.strictObject({release: versionCellSchema, releaseSeries: z.array(fieldMapSchema)}).optional(),
  /** Text for the generated README on how this provider's configuration was tested. It replaces the default text. */
  verified: textCellSchema.optional(),
  /** The smallest system disk that the provider accepts, in GB. */
  minDiskGB: z.number().optional(),
  /** Maps a prefix of a price book's volume type to the provider's name for it, if the two differ. */
  diskTypes: z.record(z.string(), z.union([z.string(), z.number()])).optional(),
  /** Whether a machine's first network interface is public, so that the network plugin must not use it. */
  hasPublicInterface: z.boolean().optional(),
  /** The CSI driver for a management cluster that Cluster API creates. */
  storage: z
    .strictObject({driver: textCellSchema, comesWithCluster: z.boolean(), parameters: stringMapSchema.optional()})
    .optional(),
  /** The MTU for the network plugin, if the value that it detects automatically is too large. */
  mtu: z.number().optional(),
  isRouted: z.boolean().optional(),
  manager: managerCredentialsSchema.optional(),
  extras: z
    .strictObject({
      /** The variables that clusterctl requires for the manager's manifests, although the manager does not use them. */
      emptyVariables: z.array(textCellSchema).optional(),
      /** The IPAM provider that must be installed separately, starting with the provider version `since`. */
      ipam: z.strictObject({name: textCellSchema, namespace: textCellSchema, since: versionCellSchema}).optional(),
      /** The download location of the releases of an operator that the provider requires. Each has an install.yaml. */
      operatorReleases: textCellSchema.optional()
    })
    .optional()
});

/** A YAML entry that says how to install a platform, such as Argo CD, on a management cluster. */
export const platformInstallInstructionsSchema = z.strictObject({
  id: enumCellSchema(platformIds),
  asks: z.array(textCellSchema).default([]),
  install: textCellSchema.optional(),
  delivery: z.strictObject({file: enumCellSchema(["argo-cd.yaml", "flux.yaml"]), how: textCellSchema}).optional(),
  /** Whether the installer's edition has no Prometheus, and so no types for monitors and alerts. */
  lacksPrometheus: z.boolean().optional(),
  installer: z
    .strictObject({
      /** The release whose documentation the scripts follow. */
      release: textCellSchema,
      /** The only provider on which the scripts create clusters. */
      provider: textCellSchema,
      namespace: textCellSchema,
      labels: stringMapSchema,
      unread: textCellSchema,
      /** The installer's default root disk, which is the smallest that its nodes get. */
      rootDiskGiB: z.number().positive(),
      addresses: textCellSchema,
      variables: textCellSchema
    })
    .optional()
});

/** A YAML entry for the Helm chart that installs a platform component. */
export const platformComponentHelmChartSchema = z.strictObject({
  id: enumCellSchema(componentIds),
  chart: textCellSchema,
  /** A chart with the CRDs, which is installed first. */
  crdChart: textCellSchema.optional(),
  repo: textCellSchema,
  version: textCellSchema,
  namespace: textCellSchema,
  image: textCellSchema.optional(),
  containers: z.array(
    z.strictObject({
      resourcesAt: textCellSchema,
      replicasAt: textCellSchema.optional(),
      replicas: z.number().default(1),
      /** The most memory per replica in GiB, beyond which another replica is added. If set, it overrides `replicas`. */
      maxGiB: z.number().optional(),
      cpu: z.number().default(1),
      memory: z.number().default(1),
      grows: z.boolean().optional()
    })
  ),
  hasLimits: z.boolean().default(false),
  values: fieldMapSchema.default({}),
  /** Whether the user must supply Helm values, because the chart is unsafe or cannot start with its defaults. */
  needsSettings: z.boolean().default(false),
  note: textCellSchema.optional()
});

/** A YAML entry for a product that runs hosted or managed control planes, such as HyperShift or EKS. */
export const controlPlaneProviderSchema = z.strictObject({
  id: textCellSchema,
  name: textCellSchema,
  of: textCellSchema,
  platforms: stringMapSchema.default({}),
  flavor: textCellSchema.optional(),
  flavors: stringMapSchema.default({}),
  asks: z.array(textCellSchema).default([]),
  poolMachines: textCellSchema.default("$workers"),
  changes: templateChangesSchema,
  /** The further changes that one flavor needs. */
  flavorChanges: z.record(z.string(), templateChangesSchema).default({}),
  gate: textCellSchema.optional(),
  source: textCellSchema
});

const falseByDefaultSchema = z.boolean().default(false);

export const shellScriptVariableSchema = z.strictObject({
  id: textCellSchema,
  about: textCellSchema,
  example: textCellSchema.optional(),
  find: textCellSchema.optional(),
  value: textCellSchema.optional(),
  optional: falseByDefaultSchema,
  secret: falseByDefaultSchema,
  elsewhere: falseByDefaultSchema
});

/**
 * A table row for a metric that kube-state-metrics exposes for Cluster API objects in a range of versions. Each entry
 * in `labels` has the form `labelName=fieldPath`.
 */
export const kubeStateMetricDefinitionSchema = createRowSchemaWithCitationAndNote({
  group: textCellSchema,
  object: textCellSchema,
  resource: textCellSchema,
  metric: textCellSchema,
  /**
   * What the metric reports: "Info" has only labels, "Gauge" is a number, "StateSet" has one series per state, and
   * "Conditions" has one series per condition type and status.
   */
  type: enumCellSchema(["Info", "Gauge", "StateSet", "Conditions"]),
  path: optionalTextCellSchema,
  labels: idListCellSchema,
  states: idListCellSchema,
  since: versionCellSchema,
  until: nullableCellSchema(versionCellSchema),
  help: textCellSchema
});

/** A YAML entry for a setting in a generated configuration file, with placeholders for plan values. */
export const deploymentConfigSettingTemplateSchema = z.strictObject({
  id: textCellSchema,
  component: enumCellSchema(configurableComponentIds),
  of: textCellSchema.optional(),
  name: textCellSchema,
  value: z.union([textCellSchema, z.number(), z.boolean()]),
  why: textCellSchema,
  source: textCellSchema,
  explain: textCellSchema.optional(),
  when: textCellSchema.optional(),
  rule: textCellSchema.optional()
});

/** A table row for a default API Priority and Fairness priority level, with its concurrency shares. */
export const apiPriorityLevelSchema = createRowSchemaWithCitation({shares: integerCellSchema});

export const dashboardPanelSchema = createRowSchemaWithCitation({
  title: textCellSchema,
  type: enumCellSchema(["stat", "timeseries"]),
  unit: textCellSchema,
  legend: optionalTextCellSchema
});

export type ComponentFlagRow = z.infer<typeof componentFlagSchema>;
export type ControllerDeploymentRow = z.infer<typeof controllerDeploymentSchema>;
export type ProviderCrdKindsByVersionRow = z.infer<typeof providerCrdKindsByVersionRowSchema>;
export type CapiKubernetesSupportRow = z.infer<typeof capiKubernetesSupportSchema>;
export type ClusterAddonRow = z.infer<typeof clusterAddonSchema>;
export type DashboardPanelRow = z.infer<typeof dashboardPanelSchema>;
export type KubeStateMetricDefinitionRow = z.infer<typeof kubeStateMetricDefinitionSchema>;
