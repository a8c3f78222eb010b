// Generates the files that install and tune the Cluster API controllers with Kustomize, clusterctl, kubectl patches or
// the Cluster API Operator.

import {getBundledScriptOrManifest} from "../../../lib/inputs/catalog/flags.js";
import {isMinorVersion} from "../../../lib/inputs/catalog/versions.js";
import {type ConfigFile, createConfigFile} from "../config-file.js";
import {
  type ConfigGenerationInputs,
  formatEnvsubstPlaceholder,
  formatShardControllerNamespace,
  isFleetTooSmallToNeedTuning,
  listShardNumbers
} from "../context.js";
import {formatFlagArgument, omitDefaultSettings} from "../flags.js";
import {
  type ManifestTemplateParams,
  renderKubernetesObjectsByTemplateId,
  renderManifestFile,
  renderScriptFile,
  renderTextTemplate,
  toClusterctlTemplateYaml
} from "../template-renderer.js";
import {
  findControllerNeedingCredentials,
  findPrerequisiteOperatorManifestUrl,
  findProviderCredentialRequirements,
  getControllerVersionShellVariable,
  getProviderControllerDependencies,
  type InstallScriptVersionArgument,
  listAddonAndIpamProviders,
  listInstallScriptVersionArguments,
  listProvidersToInstall,
  type ProviderToInstall
} from "./installed.js";
import {generateControllerPatches, generateControllersKustomization, getProviderManifestPath} from "./kustomize.js";
import {generateClusterctlMetadataOverride} from "./metadata-override.js";
import {
  buildControllerAffinity,
  type ControllerWithPlannedSettings,
  chooseControllerReplicas,
  describeUnsupportedFlags,
  listControllersWithPlannedSettings,
  toContainerResources
} from "./settings.js";
import {generateControllerAdmissionPolicies} from "./settings-policy.js";

/**
 * Generates the Kustomize patches and scripts that install the controllers. The clusterctl script is omitted for a
 * sharded plan, because clusterctl supports only one instance of each provider.
 */
export function generateControllerInstallFiles(context: ConfigGenerationInputs): ConfigFile[] {
  const managers = listControllersWithPlannedSettings(context);
  const params = buildInstallParams(managers, context);
  return [
    ...generateControllerPatches(managers, context),
    ...credentialsFile(managers, context),
    renderScriptFile("controllers/fetch-components.sh", context, {params}),
    ...(params.isSharded
      ? [renderScriptFile("controllers/install-shards.sh", context, {params})]
      : [
          generateControllersKustomization(managers, context),
          renderScriptFile("controllers/install.sh", context, {params}),
          generateControllerPatchScript(context)
        ]),
    createConfigFile({
      path: "controllers/README.md",
      text: renderTextTemplate(getBundledScriptOrManifest(context.tables.scripts, "readme/controllers.md"), params),
      about: "How to apply the patches, which settings keep their defaults and what is not generated."
    })
  ];
}

function buildInstallParams(
  managers: readonly ControllerWithPlannedSettings[],
  context: ConfigGenerationInputs
): ManifestTemplateParams {
  const {plan, versions} = context;
  const {shards} = plan.management;
  const products = listInstallScriptVersionArguments(managers, context);
  const clusterctlProducts = products.filter(({variable}) => variable !== "operator");
  const bareMetalOperator = managers.find(({component}) => component === "bmo");
  const infrastructureManagers = managers.filter(({manager}) => manager === "infrastructure");
  const installedProviders = listProvidersToInstall(managers, context);
  const credentials = credentialCommand(managers, context);

  return {
    ...versions,
    id: plan.selectedClusterId,
    name: plan.scenario.provider,
    shards,
    isSharded: shards > 1,
    hasMetadataOverride: generateClusterctlMetadataOverride(context).length > 0,
    versions: products.map(({version}) => version).join(" "),
    arguments: products.map(argumentLine),
    clusterctlVersions: clusterctlProducts.map(({version}) => version).join(" "),
    clusterctlArguments: clusterctlProducts.map(argumentLine),
    hostOperator: bareMetalOperator?.version,
    hostNamespace: bareMetalOperator?.row.namespace,
    hostDeployment: bareMetalOperator?.row.deployment,
    resourceController: findPrerequisiteOperatorManifestUrl(managers, context),
    wanted: installedProviders.map((provider) => `want ${provider.kind} ${provider.flag} ${quotedName(provider)}`),
    fetched: [
      ...installedProviders.filter(({manager}) => manager).map(fetchLine),
      ...(bareMetalOperator
        ? [
            `kubectl kustomize "${HOST_OPERATOR}?ref=$operator" >${getProviderManifestPath({manager: bareMetalOperator, name: ""})}`
          ]
        : []),
      ...listAddonAndIpamProviders(managers, context).map(fetchLine)
    ],
    secrets: withoutCredentials(context),
    credentials,
    credentialsHere: credentials?.replace("controllers/", ""),
    hasInfrastructure: managers.some(({row}) => !row.shardable),
    hasHelpers: listAddonAndIpamProviders(managers, context).length > 0,
    managers: managers.map(describeManager),
    noProvider: !infrastructureManagers.length,
    missing: [
      ...infrastructureManagers.flatMap((manager) => describeUnsupportedFlags(manager, context)),
      ...infrastructureManagers.flatMap(describeBundledComponents)
    ],
    inShards: [
      ...managers.flatMap(({row}) =>
        row.shardable
          ? []
          : [`${row.deployment} cannot be sharded: ${row.inShards}. A single instance serves all shards.`]
      ),
      ...managers.flatMap(({row}) => (row.shardable && row.inShards ? [`${row.deployment}: ${row.inShards}.`] : []))
    ]
  };
}

/** The URL of the Kustomize directory in the Bare Metal Operator's repository, from which its manifests are built. */
const HOST_OPERATOR = "https://github.com/metal3-io/baremetal-operator/config";

const argumentLine = ({variable: name, displayName, version}: InstallScriptVersionArgument, index: number) =>
  `${name}=\${${index + 1}:?"pass the version of ${displayName}: ${version} or a later patch release"}`;

const quotedName = ({manager, name}: ProviderToInstall) =>
  manager ? `"${name}:$${getControllerVersionShellVariable(manager)}"` : name;

const fetchLine = (provider: ProviderToInstall) =>
  `clusterctl generate provider ${provider.flag} ${quotedName(provider)} --write-to ${getProviderManifestPath(provider)}`;

function describeManager({row, settings: flags, environment}: ControllerWithPlannedSettings): string {
  const settings = [...flags, ...environment];
  const changed = omitDefaultSettings(settings).map(({name, value}) => `\`${name}=${value}\``);
  const unchanged = settings.filter(({isDefault}) => isDefault).map(({name, value}) => `\`${name}\` (${value})`);
  const set = changed.length ? `Sets ${changed.join(", ")}.` : "No flags are changed.";
  return `- ${row.deployment}: ${set}${unchanged.length ? ` Left at the default: ${unchanged.join(", ")}.` : ""}`;
}

const describeBundledComponents = ({row: {deployment, note, singletons}}: ControllerWithPlannedSettings) =>
  note && singletons.length ? [`- ${deployment}: ${note}. Bundled components are not patched.`] : [];

const CREDENTIALS = "controllers/credentials.yaml";

function credentialsFile(
  managers: readonly ControllerWithPlannedSettings[],
  context: ConfigGenerationInputs
): ConfigFile[] {
  const credentials = findProviderCredentialRequirements(context);
  const manager = findControllerNeedingCredentials(managers, context);
  if (!credentials || !manager) return [];
  const {name, ...content} = credentials.secret;
  return [renderManifestFile(CREDENTIALS, context, {params: {...manager.row, name, content}})];
}

/**
 * Returns shell assignments that set the provider's credential variables to dummy values. They override clusterctl's
 * configuration file, so that clusterctl cannot write real credentials into manifests.
 */
function withoutCredentials(context: ConfigGenerationInputs): string | undefined {
  const assignments = findProviderCredentialRequirements(context)?.variables.map((name) => `${name}=none`);
  return assignments
    ? assignments.join(" ")
    : getProviderControllerDependencies(context)
        .emptyVariables?.map((name) => `${name}=`)
        .join(" ");
}

function credentialCommand(
  managers: readonly ControllerWithPlannedSettings[],
  context: ConfigGenerationInputs
): string | undefined {
  const manager = findControllerNeedingCredentials(managers, context);
  if (!manager) return undefined;
  const {namespace, shardable} = manager.row;
  const shardNamespaces = shardable ? listShardNumbers(context).map(formatShardControllerNamespace) : [];
  if (!shardNamespaces.length) return `envsubst <${CREDENTIALS} | kubectl -n ${namespace} apply -f -`;
  return `for namespace in ${[namespace, ...shardNamespaces].join(" ")}; do envsubst <${CREDENTIALS} | kubectl -n "$namespace" apply -f -; done`;
}

/**
 * Generates the script that patches the installed controllers, and the admission policy that reapplies the settings
 * after a clusterctl upgrade. Returns no file if the fleet is small and all load-related flags keep their defaults.
 */
export function generateControllerPatchScriptIfNeeded(context: ConfigGenerationInputs): ConfigFile[] {
  const changed = listControllersWithPlannedSettings(context).flatMap((manager) =>
    omitDefaultSettings([...manager.settings, ...manager.environment])
  );
  // These flags do not indicate load: the burst follows the QPS limit, and up.sh enables leader election.
  const isTuned = changed.some(({name}) => !["--kube-api-burst", "--leader-elect"].includes(name));
  return isTuned || !isFleetTooSmallToNeedTuning(context)
    ? [generateControllerPatchScript(context), ...generateControllerAdmissionPolicies(context)]
    : [];
}

/** Generates the script that patches the planned flags and resources into controllers that are already installed. */
function generateControllerPatchScript(context: ConfigGenerationInputs): ConfigFile {
  const managers = listControllersWithPlannedSettings(context);
  return renderScriptFile("controllers/patch-controllers.sh", context, {
    params: {calls: managers.map((manager) => formatPatchCommand(manager, context))},
    values: managers.flatMap(({settings, environment, resources}) => [...settings, ...environment, ...resources])
  });
}

function formatPatchCommand(manager: ControllerWithPlannedSettings, context: ConfigGenerationInputs): string {
  const {row, settings, environment, resources} = manager;
  const {namespace, deployment, container} = row;
  const defaults = settings.filter(({isDefault}) => isDefault).map(formatFlagArgument);
  const variables = environment
    .map((value) => (value.isDefault ? `${value.name}-` : formatFlagArgument(value)))
    .join(" ");

  const {podAntiAffinity, nodeAffinity} = buildControllerAffinity(manager, context);
  const quoteJson = (value?: object) => `'${JSON.stringify(value, null, 2)?.replaceAll("\n", "\n  ") ?? ""}'`;

  const patch = [
    `patch_manager ${namespace} ${deployment} ${container}`,
    `'${JSON.stringify(toContainerResources(resources))}'`,
    chooseControllerReplicas(manager, context),
    quoteJson(podAntiAffinity),
    quoteJson(nodeAffinity),
    ...omitDefaultSettings(settings).map(formatFlagArgument),
    ...(defaults.length ? ["--", ...defaults] : [])
  ].join(" \\\n  ");

  const set = `"$kubectl" -n ${namespace} set env deployment/${deployment} \\\n  -c ${container} ${variables}`;
  return variables ? `${set}\n${patch}` : patch;
}

/**
 * The controllers that need the ClusterTopology feature gate, without which their webhooks reject ClusterClass
 * templates. Source: Cluster API, config/manager/manager.yaml.
 */
const TOPOLOGY_COMPONENTS: readonly string[] = ["core", "kcp", "capd", "capim"];

/** Generates the provider objects that make the Cluster API Operator install the tuned controllers. */
export function generateCapiOperatorProviderManifest(context: ConfigGenerationInputs): ConfigFile {
  const managers = listControllersWithPlannedSettings(context);
  const installedProviders = listProvidersToInstall(managers, context);
  const credentials = findProviderCredentialRequirements(context);
  const authenticatedManager = findControllerNeedingCredentials(managers, context);

  const secret = {name: `${context.plan.scenario.provider}-variables`, namespace: authenticatedManager?.row.namespace};
  const values = [...(credentials?.variables ?? []), ...(credentials?.others ?? [])].map(
    (variableName) => `--from-literal=${variableName}="$${variableName}"`
  );
  const variables = authenticatedManager
    ? ` Store the credentials for ${authenticatedManager.row.deployment} in a Secret, and never commit them to Git: kubectl -n ${secret.namespace} create secret generic ${secret.name} ${values.join(" ")}.`
    : "";

  const namespaces = [...new Set(installedProviders.map(({namespace}) => namespace))].map((name) => ({
    name,
    labels: undefined
  }));
  const providers = installedProviders.flatMap(({manager, ...provider}) =>
    renderKubernetesObjectsByTemplateId(context.tables, "operator-provider", {
      ...provider,
      version: manager && formatVersion(manager),
      configSecret: manager && manager === authenticatedManager ? secret : undefined,
      hasTopology: manager && TOPOLOGY_COMPONENTS.includes(manager.component),
      deployment: manager && buildDeploymentSpec(manager, context)
    })
  );

  return createConfigFile({
    path: "operator/providers.yaml",
    text: toClusterctlTemplateYaml([
      ...renderKubernetesObjectsByTemplateId(context.tables, "namespaces", {namespaces}),
      ...providers
    ]),
    about: `Installs the controllers with the Cluster API Operator, as an alternative to controllers/. First install the operator and cert-manager from their Helm charts, and fill in the latest patch versions.${variables}${findPrerequisiteOperatorManifestUrl(managers, context) ? " CAPO does not start without the OpenStack Resource Controller. To install it, see controllers/README.md." : ""}`,
    values: installedProviders.flatMap(({manager}) => (manager ? [...manager.settings, ...manager.resources] : []))
  });
}

const formatVersion = (manager: ControllerWithPlannedSettings) =>
  isMinorVersion(manager.version)
    ? formatEnvsubstPlaceholder(`${getControllerVersionShellVariable(manager).toUpperCase()}_VERSION`)
    : manager.version;

function buildDeploymentSpec(manager: ControllerWithPlannedSettings, context: ConfigGenerationInputs): object {
  const args = Object.fromEntries(omitDefaultSettings(manager.settings).map(({name, value}) => [name, String(value)]));
  const container = {
    name: manager.row.container,
    ...(Object.keys(args).length ? {args} : {}),
    resources: toContainerResources(manager.resources)
  };
  return {
    replicas: chooseControllerReplicas(manager, context),
    affinity: buildControllerAffinity(manager, context),
    containers: [container]
  };
}
