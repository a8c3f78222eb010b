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
  productsOf,
  resourceController,
  signsIn,
  versionVariable
} from "./installed.js";
import {allManagers, manifestsOf, patchFiles} from "./kustomize.js";
import {affinityOf, missingFlags, replicasOf, resourcesOf, type TunedManager, tunedManagers} from "./settings.js";

/** The managers by Kustomize; clusterctl knows one instance of each, so that its script is for plans without shards. */
export function kustomizeFiles(context: ConfigContext): ConfigFile[] {
  const managers = tunedManagers(context);
  const places = installPlaces(managers, context);
  return [
    ...patchFiles(managers, context),
    ...credentialsFile(managers, context),
    scriptFile("controllers/fetch-components.sh", context, {places}),
    ...(places.isSharded
      ? [scriptFile("controllers/install-shards.sh", context, {places})]
      : [
          allManagers(managers, context),
          scriptFile("controllers/install.sh", context, {places}),
          patchScript(context)
        ]),
    configFile({
      path: "controllers/README.md",
      text: renderTextTemplate(fileIn(context.tables.scripts, "readme/controllers.md"), places),
      about: "How to apply the patches, which settings keep their defaults and what is not generated."
    })
  ];
}

function installPlaces(managers: readonly TunedManager[], context: ConfigContext): TemplateParams {
  const {plan, versions} = context;
  const {shards} = plan.management;
  const products = productsOf(managers, context);
  const ofClusterctl = products.filter(({variable}) => variable !== "operator");
  const hosts = managers.find(({component}) => component === "bmo");
  const own = managers.filter(({manager}) => manager === "infrastructure");
  const all = installed(managers, context);
  const credentials = credentialCommand(managers, context);
  return {
    ...versions,
    id: plan.ladder.largestManagementCluster,
    name: plan.scenario.provider,
    shards,
    isSharded: shards > 1,
    versions: products.map(({version}) => version).join(" "),
    arguments: products.map(argumentLine),
    clusterctlVersions: ofClusterctl.map(({version}) => version).join(" "),
    clusterctlArguments: ofClusterctl.map(argumentLine),
    hostOperator: hosts?.version,
    hostNamespace: hosts?.row.namespace,
    hostDeployment: hosts?.row.deployment,
    resourceController: resourceController(managers, context),
    wanted: all.map((one) => `want ${one.kind} ${one.flag} ${quotedName(one)}`),
    fetched: [
      ...all.filter(({manager}) => manager).map(fetchLine),
      ...(hosts
        ? [`kubectl kustomize "${HOST_OPERATOR}?ref=$operator" >${manifestsOf({manager: hosts, name: ""})}`]
        : []),
      ...helpers(managers, context).map(fetchLine)
    ],
    secrets: withoutCredentials(context),
    credentials,
    credentialsHere: credentials?.replace("controllers/", ""),
    hasInfrastructure: managers.some(({row}) => !row.shardable),
    hasHelpers: helpers(managers, context).length > 0,
    managers: managers.map(describe),
    noProvider: !own.length,
    missing: [...own.flatMap((manager) => missingFlags(manager, context)), ...own.flatMap(besideLines)],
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

const argumentLine = ({variable: name, called, version}: ReturnType<typeof productsOf>[number], index: number) =>
  `${name}=\${${index + 1}:?"pass the version of ${called}: ${version} or a later patch release"}`;

const quotedName = ({manager, name}: Installed) => (manager ? `"${name}:$${versionVariable(manager)}"` : name);

const fetchLine = (one: Installed) =>
  `clusterctl generate provider ${one.flag} ${quotedName(one)} --write-to ${manifestsOf(one)}`;

function describe({row, settings: flags, environment}: TunedManager): string {
  const settings = [...flags, ...environment];
  const changed = changedOf(settings).map(({name, value}) => `\`${name}=${value}\``);
  const left = settings.filter(({isDefault}) => isDefault).map(({name, value}) => `\`${name}\` (${value})`);
  const set = changed.length ? `Sets ${changed.join(", ")}.` : "No flags are changed.";
  return `- ${row.deployment}: ${set}${left.length ? ` Left at the default: ${left.join(", ")}.` : ""}`;
}

const besideLines = ({row: {deployment, note, singletons}}: TunedManager) =>
  note && singletons.length ? [`- ${deployment}: ${note}. Bundled components are not patched.`] : [];

const CREDENTIALS = "controllers/credentials.yaml";

function credentialsFile(managers: readonly TunedManager[], context: ConfigContext): ConfigFile[] {
  const own = managerCredentials(context);
  const manager = signsIn(managers, context);
  if (!own || !manager) return [];
  const {name, ...content} = own.secret;
  return [manifestFile(CREDENTIALS, context, {places: {...manager.row, name, content}})];
}

/** Keeps clusterctl from writing credentials into manifests: variables win over its own file. */
function withoutCredentials(context: ConfigContext): string | undefined {
  const own = managerCredentials(context)?.variables.map((name) => `${name}=none`);
  return own
    ? own.join(" ")
    : managerExtras(context)
        .emptyVariables?.map((name) => `${name}=`)
        .join(" ");
}

function credentialCommand(managers: readonly TunedManager[], context: ConfigContext): string | undefined {
  const manager = signsIn(managers, context);
  if (!manager) return undefined;
  const {namespace, shardable} = manager.row;
  const ofShards = shardable ? shardNumbers(context).map(managerNamespace) : [];
  if (!ofShards.length) return `envsubst <${CREDENTIALS} | kubectl -n ${namespace} apply -f -`;
  return `for namespace in ${[namespace, ...ofShards].join(" ")}; do envsubst <${CREDENTIALS} | kubectl -n "$namespace" apply -f -; done`;
}

/** A small fleet runs on managers as they are shipped, unless the plan changes a flag. */
export function plannedPatches(context: ConfigContext): ConfigFile[] {
  const changed = tunedManagers(context).flatMap((one) => changedOf([...one.settings, ...one.environment]));
  // Neither is for a load: the burst follows the rate, and up.sh sees to the election.
  const isTuned = changed.some(({name}) => !["--kube-api-burst", "--leader-elect"].includes(name));
  return isTuned || !isSmall(context) ? [patchScript(context)] : [];
}

export function patchScript(context: ConfigContext): ConfigFile {
  const managers = tunedManagers(context);
  return scriptFile("controllers/patch-controllers.sh", context, {
    places: {calls: managers.map((manager) => callOf(manager, context))},
    values: managers.flatMap(({settings, environment, resources}) => [...settings, ...environment, ...resources])
  });
}

function callOf(manager: TunedManager, context: ConfigContext): string {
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

/** Their webhooks refuse templates of a ClusterClass without the gate: Cluster API, config/manager/manager.yaml. */
const withTopology: readonly string[] = ["core", "kcp", "capd", "capim"];

export function operatorProviders(context: ConfigContext): ConfigFile {
  const managers = tunedManagers(context);
  const all = installed(managers, context);
  const own = managerCredentials(context);
  const login = signsIn(managers, context);
  const secret = {name: `${context.plan.scenario.provider}-variables`, namespace: login?.row.namespace};
  const values = [...(own?.variables ?? []), ...(own?.others ?? [])].map((one) => `--from-literal=${one}="$${one}"`);
  const variables = login
    ? ` Store the credentials for ${login.row.deployment} in a Secret, and never commit them to Git: kubectl -n ${secret.namespace} create secret generic ${secret.name} ${values.join(" ")}.`
    : "";
  const namespaces = [...new Set(all.map(({namespace}) => namespace))].map((name) => ({name, labels: undefined}));
  const providers = all.flatMap(({manager, ...one}) =>
    objectsOf(context.tables, "operator-provider", {
      ...one,
      version: manager && versionOf(manager),
      configSecret: manager && manager === login ? secret : undefined,
      hasTopology: manager && withTopology.includes(manager.component),
      deployment: manager && deploymentOf(manager, context)
    })
  );
  return configFile({
    path: "operator/providers.yaml",
    text: templateYaml([...objectsOf(context.tables, "namespaces", {namespaces}), ...providers]),
    about: `Installs the controllers with the Cluster API Operator, as an alternative to controllers/. First install the operator and cert-manager from their Helm charts, and fill in the latest patch versions.${variables}${resourceController(managers, context) ? " CAPO does not start without the OpenStack Resource Controller. To install it, see controllers/README.md." : ""}`,
    values: all.flatMap(({manager}) => (manager ? [...manager.settings, ...manager.resources] : []))
  });
}

const versionOf = (manager: TunedManager) =>
  isMinor(manager.version) ? variable(`${versionVariable(manager).toUpperCase()}_VERSION`) : manager.version;

function deploymentOf(manager: TunedManager, context: ConfigContext): object {
  const args = Object.fromEntries(changedOf(manager.settings).map(({name, value}) => [name, String(value)]));
  const container = {
    name: manager.row.container,
    ...(Object.keys(args).length ? {args} : {}),
    resources: resourcesOf(manager.resources)
  };
  return {replicas: replicasOf(manager), affinity: affinityOf(manager, context), containers: [container]};
}
