import {fileIn} from "../../catalog/flags.js";
import type {ConfigTables} from "../../catalog/tables.js";
import {usesThanos} from "../../sizing/fleet/size-fleet.js";
import {managementMachines, managementSize} from "./bootstrap.js";
import {clusterTimeout} from "./clusters/creation.js";
import {type ClusterSize, clusterSizes, templateSizes, workersOf} from "./clusters/sizes.js";
import {infrastructureOf, sizesOfOurs, upstreamOf} from "./clusters/templates.js";
import {bashList, type ConfigFile} from "./config-file.js";
import {clusterNamespaces, type FleetContext, hasOwnEtcd, installerOf, platformSetupOf, sitesOf} from "./context.js";
import {accountsOf} from "./control-plane.js";
import {installed, managerCredentials, releaseOf, resourceController} from "./controllers/installed.js";
import {tunedManagers} from "./controllers/settings.js";
import {OWN_PROMETHEUS} from "./monitoring/objects.js";
import type {PartName} from "./parts.js";
import {controlPlaneProviderOf} from "./providers.js";
import {formatExport} from "./user-values/assignments.js";
import {clusterApi, supportOf} from "./versions.js";
import {namesIn, renderObjectTemplate, renderTextTemplate, scriptFile} from "./yaml.js";

/** A variable that the user sets in values.sh or in the environment. */
export interface ShellVariable {
  readonly name: string;
  /** The description above the variable. It ends with the default, if there is one. */
  readonly comment: string;
  /** The value if the user sets none, or "". */
  readonly defaultValue: string;
  readonly isRequired: boolean;
  readonly isSecret: boolean;
}

/** The three steps: variables.sh for what the planned files ask for, up.sh, and cluster.sh where it can make a cluster. */
export function setupScripts(variables: readonly ShellVariable[], added: readonly PartName[], context: FleetContext) {
  return [
    variablesFile(variables, added, context),
    upScript(context),
    ...(madeSizes(context).length ? [clusterScript(context)] : [])
  ];
}

export function madeSizes(context: FleetContext): ClusterSize[] {
  if (!infrastructureOf(context)) return [];
  return controlPlaneProviderOf(context)?.flavor ? clusterSizes(context.plan) : templateSizes(context);
}

function upScript(context: FleetContext): ConfigFile {
  const {plan, tables} = context;
  const managers = tunedManagers(context);
  const {tools = [], checks, signIn, afterInstall, findsImage, room} = infrastructureOf(context) ?? {};
  const hosts = managers.find(({component}) => component === "bmo")?.row;
  const accounts = managers.flatMap((one) => (one.manager === "infrastructure" ? accountsOf(one, context) : []));
  const severalSites = sitesOf(plan).length > 1;
  const places = {
    checks,
    findsImage: templateSizes(context).length > 0 && findsImage,
    signIn,
    afterInstall,
    namesAccounts: `${signIn}${afterInstall}`.includes("accounts[@]"),
    room: madeSizes(context).length > 0 && room?.test,
    noRoom: room?.otherwise,
    hasOwnEtcd: hasOwnEtcd(context),
    hasLoadBalancers: usesThanos(plan),
    hasMetricsScript: usesThanos(plan),
    tools: tools.join(" "),
    accounts: accounts.map(({namespace, name}) => `${namespace}:${name}`).join(" "),
    hostOperator: hosts && `${hosts.namespace} wait deployment ${hosts.deployment}`,
    resourceController: resourceController(managers, context),
    isSharded: plan.management.shards > 1,
    severalSites,
    platform: renderObjectTemplate(platformSetupOf(context)?.install, {severalSites}),
    ownPrometheus: OWN_PROMETHEUS,
    snapshotTarget: plan.scenario.managedControlPlane
      ? undefined
      : fileIn(tables.scripts, "backup/snapshot-target.sh").trimEnd(),
    hasClusterScript: madeSizes(context).length > 0
  };
  return scriptFile(installerOf(context) ? "up-nkp.sh" : "up.sh", context, {path: "up.sh", places});
}

function clusterScript(context: FleetContext): ConfigFile {
  const {upstream, room, beforeCluster} = infrastructureOf(context) ?? {};
  const {flavor, edit: flavorEdit, poolMachines} = controlPlaneProviderOf(context) ?? {};
  const hosts = {room: room?.test, noRoom: room?.otherwise};
  const isOne = clusterNamespaces(context).length === 1;
  const places = {
    size: fileIn(context.tables.scripts, "size.sh").trimEnd(),
    optional: Object.values(upstream?.optional ?? {}).join("|"),
    ...hosts,
    choice: isOne
      ? undefined
      : renderTextTemplate(fileIn(context.tables.scripts, "choose-namespace.sh"), hosts).trimEnd(),
    roomInOne: isOne && room,
    beforeCluster,
    sizesWithOwnTemplate: sizesOfOurs(context)
      .map(({id}) => `"${id}"`)
      .join(" | "),
    sendsMetrics: context.plan.scenario.centraliseMetrics && usesThanos(context.plan),
    flavor,
    flavorEdit,
    poolMachines
  };
  return scriptFile(installerOf(context) ? "cluster-nkp.sh" : "cluster.sh", context, {path: "cluster.sh", places});
}

function variablesFile(
  variables: readonly ShellVariable[],
  added: readonly PartName[],
  context: FleetContext
): ConfigFile {
  const {plan, catalog} = context;
  const installer = installerOf(context);
  const managers = tunedManagers(context);
  const own = managers.find(({manager}) => manager === "infrastructure");
  const providers = installed(managers, context).map(
    ({kind, flag, name, manager, release = manager && releaseOf(manager, catalog)}) =>
      `"${kind} ${flag} ${name}${release ? `:${release}` : ""}"`
  );
  const first = added.includes("bootstrap") ? managementSize(context) : undefined;
  const sizes = [...madeSizes(context), ...(first ? [first] : [])];
  const places = {
    variables: variables.flatMap(({name, comment, defaultValue}) => [`# ${comment}`, formatExport(name, defaultValue)]),
    gates: installer ? "" : gatesOf(added, context).join(" "),
    ofInstaller: renderObjectTemplate(installer?.variables, managementMachines(context)),
    provider: plan.scenario.provider,
    providerVersion: own ? releaseOf(own, catalog) : "",
    providers: bashList(plan.management.shards > 1 ? [] : providers),
    sites: `(${sitesOf(plan)
      .map(({path}) => path)
      .join(" ")})`,
    namespaces: `(${clusterNamespaces(context).join(" ")})`,
    sizes: `(${sizes.map((size) => `"${size.id} ${size.controlPlaneMachines} ${workersOf(size)}"`).join(" ")})`,
    available: clusterApi(context).condition,
    timeout: clusterTimeout(context),
    needed: variables.flatMap(({name, isRequired}) => (isRequired ? name : [])).join(" ")
  };
  return scriptFile("variables.sh", context, {places});
}

/** Features of the managers that are off as shipped, or in some providers: on only where a file or the plan uses them. */
function gatesOf(added: readonly PartName[], context: FleetContext): string[] {
  const {workersIn} = context.plan.scenario;
  const maker = controlPlaneProviderOf(context);
  return [
    added.includes("clusterclass") && "CLUSTER_TOPOLOGY",
    (maker?.flavor || workersIn !== "machine-deployments") && "EXP_MACHINE_POOL",
    workersIn === "pool-machines" && "EXP_MACHINE_POOL_MACHINES",
    maker?.gate
  ].flatMap((gate) => (gate ? `${gate}=true` : []));
}

/** What the managers, the templates and the other files ask for, in the order of flags/variables.yaml. */
export function findVariables(planned: readonly ConfigFile[], context: FleetContext): ShellVariable[] {
  const {variables = [], others = []} = managerCredentials(context) ?? {};
  const upstream = templateSizes(context).flatMap((size) => upstreamOf(size, context) ?? []);
  const ofProvider = [
    ...[...variables, ...others, "KUBERNETES_VERSION"],
    ...upstream.flatMap(({asks, variables}) => [...asks, ...Object.values(variables).flatMap(namesIn)]),
    ...(controlPlaneProviderOf(context)?.asks ?? []),
    ...(infrastructureOf(context)?.asks ?? [])
  ];
  const names = new Set([
    ...(platformSetupOf(context)?.asks ?? []),
    ...(installerOf(context) ? [] : ofProvider),
    ...(context.plan.scenario.managedControlPlane ? [] : ["ETCD_SNAPSHOT_TARGET"]),
    ...planned.flatMap(({text, language}) => (language === "yaml" ? namesIn(text) : []))
  ]);
  const rows = context.tables.variables.filter(({id}) => names.delete(id));
  if (names.size) throw new Error(`flags/variables.yaml: no row for ${[...names].join(", ")}`);
  return rows.filter(({elsewhere}) => !elsewhere).map((row) => describeVariable(row, context));
}

function describeVariable(row: ConfigTables["variables"][number], {tables, versions}: FleetContext): ShellVariable {
  const {id, about, example, find, secret, optional} = row;
  const value = row.value ?? tables.addons.find(({versionVariable}) => versionVariable === id)?.version ?? "";
  const said = [
    `${about}${example ? `, such as ${example}` : ""}.`,
    optional && !value && "Optional.",
    secret && "Secret: export it in your shell instead of writing it here.",
    find && `Find it with \`${find}\`.`,
    value && `Default: ${value}`
  ];
  const comment = renderObjectTemplate(said.filter(Boolean).join(" "), {...supportOf(tables, versions.capi)});
  return {name: id, comment: String(comment), defaultValue: value, isRequired: !optional, isSecret: Boolean(secret)};
}
