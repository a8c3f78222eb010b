// Generates the files that install and tune the Cluster API controllers with Kustomize, clusterctl, kubectl patches or
// the Cluster API Operator.

import {fileIn} from "../../../catalog/flags.js";
import {isMinor} from "../../../catalog/versions.js";
import {type ConfigFile, configFile} from "../config-file.js";
import {type ConfigContext, isSmall, managerNamespace, shardNumbers, variable} from "../context.js";
import {argumentOf, changedOf} from "../flags.js";
import {manifestFile, objectsOf, renderTextTemplate, scriptFile, type TemplateParams, templateYaml} from "../yaml.js";
import {
  helpers,
  type Installed,
  installed,
  managerCredentials,
  managerExtras,
  type ProductVersion,
  productsOf,
  resourceController,
  signsIn,
  versionVariable
} from "./installed.js";
import {allManagers, manifestsOf, patchFiles} from "./kustomize.js";
import {affinityOf, missingFlags, replicasOf, resourcesOf, type TunedManager, tunedManagers} from "./settings.js";

/**
 * Generates the Kustomize patches and scripts that install the controllers. The clusterctl script is omitted for a
 * sharded plan, because clusterctl supports only one instance of each provider.
 */
export function kustomizeFiles(context: ConfigContext): ConfigFile[] {
  const managers = tunedManagers(context);
  const params = buildInstallParams(managers, context);
  return [
    ...patchFiles(managers, context),
    ...credentialsFile(managers, context),
    scriptFile("controllers/fetch-components.sh", context, {places: params}),
    ...(params.isSharded
      ? [scriptFile("controllers/install-shards.sh", context, {places: params})]
      : [
          allManagers(managers, context),
          scriptFile("controllers/install.sh", context, {places: params}),
          patchScript(context)
        ]),
    configFile({
      path: "controllers/README.md",
      text: renderTextTemplate(fileIn(context.tables.scripts, "readme/controllers.md"), params),
      about: "How to apply the patches, which settings keep their defaults and what is not generated."
    })
  ];
}

function buildInstallParams(managers: readonly TunedManager[], context: ConfigContext): TemplateParams {
  const {plan, versions} = context;
  const {shards} = plan.management;
  const products = productsOf(managers, context);
  const clusterctlProducts = products.filter(({variable}) => variable !== "operator");
  const bareMetalOperator = managers.find(({component}) => component === "bmo");
  const infrastructureManagers = managers.filter(({manager}) => manager === "infrastructure");
  const installedProviders = installed(managers, context);
  const credentials = credentialCommand(managers, context);

  return {
    ...versions,
    id: plan.ladder.largestManagementCluster,
    name: plan.scenario.provider,
    shards,
    isSharded: shards > 1,
    versions: products.map(({version}) => version).join(" "),
    arguments: products.map(argumentLine),
    clusterctlVersions: clusterctlProducts.map(({version}) => version).join(" "),
    clusterctlArguments: clusterctlProducts.map(argumentLine),
    hostOperator: bareMetalOperator?.version,
    hostNamespace: bareMetalOperator?.row.namespace,
    hostDeployment: bareMetalOperator?.row.deployment,
    resourceController: resourceController(managers, context),
    wanted: installedProviders.map((provider) => `want ${provider.kind} ${provider.flag} ${quotedName(provider)}`),
    fetched: [
      ...installedProviders.filter(({manager}) => manager).map(fetchLine),
      ...(bareMetalOperator
        ? [`kubectl kustomize "${HOST_OPERATOR}?ref=$operator" >${manifestsOf({manager: bareMetalOperator, name: ""})}`]
        : []),
      ...helpers(managers, context).map(fetchLine)
    ],
    secrets: withoutCredentials(context),
    credentials,
    credentialsHere: credentials?.replace("controllers/", ""),
    hasInfrastructure: managers.some(({row}) => !row.shardable),
    hasHelpers: helpers(managers, context).length > 0,
    managers: managers.map(describeManager),
    noProvider: !infrastructureManagers.length,
    missing: [
      ...infrastructureManagers.flatMap((manager) => missingFlags(manager, context)),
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

/** The manifests of the Bare Metal Operator are built from its repository. */
const HOST_OPERATOR = "https://github.com/metal3-io/baremetal-operator/config";

const argumentLine = ({variable: name, displayName, version}: ProductVersion, index: number) =>
  `${name}=\${${index + 1}:?"pass the version of ${displayName}: ${version} or a later patch release"}`;

const quotedName = ({manager, name}: Installed) => (manager ? `"${name}:$${versionVariable(manager)}"` : name);

const fetchLine = (provider: Installed) =>
  `clusterctl generate provider ${provider.flag} ${quotedName(provider)} --write-to ${manifestsOf(provider)}`;

function describeManager({row, settings: flags, environment}: TunedManager): string {
  const settings = [...flags, ...environment];
  const changed = changedOf(settings).map(({name, value}) => `\`${name}=${value}\``);
  const unchanged = settings.filter(({isDefault}) => isDefault).map(({name, value}) => `\`${name}\` (${value})`);
  const set = changed.length ? `Sets ${changed.join(", ")}.` : "No flags are changed.";
  return `- ${row.deployment}: ${set}${unchanged.length ? ` Left at the default: ${unchanged.join(", ")}.` : ""}`;
}

const describeBundledComponents = ({row: {deployment, note, singletons}}: TunedManager) =>
  note && singletons.length ? [`- ${deployment}: ${note}. Bundled components are not patched.`] : [];

const CREDENTIALS = "controllers/credentials.yaml";

function credentialsFile(managers: readonly TunedManager[], context: ConfigContext): ConfigFile[] {
  const credentials = managerCredentials(context);
  const manager = signsIn(managers, context);
  if (!credentials || !manager) return [];
  const {name, ...content} = credentials.secret;
  return [manifestFile(CREDENTIALS, context, {places: {...manager.row, name, content}})];
}

/**
 * Returns dummy variable assignments that keep clusterctl from writing credentials into manifests. Environment
 * variables override its configuration file.
 */
function withoutCredentials(context: ConfigContext): string | undefined {
  const assignments = managerCredentials(context)?.variables.map((name) => `${name}=none`);
  return assignments
    ? assignments.join(" ")
    : managerExtras(context)
        .emptyVariables?.map((name) => `${name}=`)
        .join(" ");
}

function credentialCommand(managers: readonly TunedManager[], context: ConfigContext): string | undefined {
  const manager = signsIn(managers, context);
  if (!manager) return undefined;
  const {namespace, shardable} = manager.row;
  const shardNamespaces = shardable ? shardNumbers(context).map(managerNamespace) : [];
  if (!shardNamespaces.length) return `envsubst <${CREDENTIALS} | kubectl -n ${namespace} apply -f -`;
  return `for namespace in ${[namespace, ...shardNamespaces].join(" ")}; do envsubst <${CREDENTIALS} | kubectl -n "$namespace" apply -f -; done`;
}

/** Generates the controller patch script, unless the fleet is small and the plan changes no load-related flag. */
export function plannedPatches(context: ConfigContext): ConfigFile[] {
  const changed = tunedManagers(context).flatMap((manager) => changedOf([...manager.settings, ...manager.environment]));
  // These flags do not indicate load: the burst follows the QPS limit, and up.sh enables leader election.
  const isTuned = changed.some(({name}) => !["--kube-api-burst", "--leader-elect"].includes(name));
  return isTuned || !isSmall(context) ? [patchScript(context)] : [];
}

/** Generates the script that patches the planned flags and resources into controllers that are already installed. */
export function patchScript(context: ConfigContext): ConfigFile {
  const managers = tunedManagers(context);
  return scriptFile("controllers/patch-controllers.sh", context, {
    places: {calls: managers.map((manager) => formatPatchCommand(manager, context))},
    values: managers.flatMap(({settings, environment, resources}) => [...settings, ...environment, ...resources])
  });
}

function formatPatchCommand(manager: TunedManager, context: ConfigContext): string {
  const {row, settings, environment, resources} = manager;
  const {namespace, deployment, container} = row;
  const defaults = settings.filter(({isDefault}) => isDefault).map(argumentOf);
  const variables = environment.map((value) => (value.isDefault ? `${value.name}-` : argumentOf(value))).join(" ");

  const patch = [
    `patch_manager ${namespace} ${deployment} ${container}`,
    `'${JSON.stringify(resourcesOf(resources))}'`,
    `${replicasOf(manager)} '${JSON.stringify(affinityOf(manager, context))}'`,
    ...changedOf(settings).map(argumentOf),
    ...(defaults.length ? [["--", ...defaults].join(" ")] : [])
  ].join(" \\\n  ");

  const set = `"$kubectl" -n ${namespace} set env deployment/${deployment} -c ${container} ${variables}`;
  return variables ? `${set}\n${patch}` : patch;
}

/**
 * The webhooks of these controllers reject ClusterClass templates unless the ClusterTopology gate is on. Source:
 * Cluster API, config/manager/manager.yaml.
 */
const TOPOLOGY_COMPONENTS: readonly string[] = ["core", "kcp", "capd", "capim"];

/** Generates the provider objects that make the Cluster API Operator install the tuned controllers. */
export function operatorProviders(context: ConfigContext): ConfigFile {
  const managers = tunedManagers(context);
  const installedProviders = installed(managers, context);
  const credentials = managerCredentials(context);
  const authenticatedManager = signsIn(managers, context);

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
    objectsOf(context.tables, "operator-provider", {
      ...provider,
      version: manager && formatVersion(manager),
      configSecret: manager && manager === authenticatedManager ? secret : undefined,
      hasTopology: manager && TOPOLOGY_COMPONENTS.includes(manager.component),
      deployment: manager && buildDeploymentSpec(manager, context)
    })
  );

  return configFile({
    path: "operator/providers.yaml",
    text: templateYaml([...objectsOf(context.tables, "namespaces", {namespaces}), ...providers]),
    about: `Installs the controllers with the Cluster API Operator, as an alternative to controllers/. First install the operator and cert-manager from their Helm charts, and fill in the latest patch versions.${variables}${resourceController(managers, context) ? " CAPO does not start without the OpenStack Resource Controller. To install it, see controllers/README.md." : ""}`,
    values: installedProviders.flatMap(({manager}) => (manager ? [...manager.settings, ...manager.resources] : []))
  });
}

const formatVersion = (manager: TunedManager) =>
  isMinor(manager.version) ? variable(`${versionVariable(manager).toUpperCase()}_VERSION`) : manager.version;

function buildDeploymentSpec(manager: TunedManager, context: ConfigContext): object {
  const args = Object.fromEntries(changedOf(manager.settings).map(({name, value}) => [name, String(value)]));
  const container = {
    name: manager.row.container,
    ...(Object.keys(args).length ? {args} : {}),
    resources: resourcesOf(manager.resources)
  };
  return {replicas: replicasOf(manager), affinity: affinityOf(manager, context), containers: [container]};
}
