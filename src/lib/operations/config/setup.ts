// Generates the scripts for the three deployment steps: variables.sh, up.sh and cluster.sh.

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

/** Generates variables.sh and up.sh, and also cluster.sh if there is a cluster size that it can create. */
export function setupScripts(
  variables: readonly ShellVariable[],
  groups: readonly PartName[],
  context: FleetContext
): ConfigFile[] {
  return [
    variablesFile(variables, groups, context),
    upScript(context),
    ...(madeSizes(context).length ? [clusterScript(context)] : [])
  ];
}

/** Returns the workload cluster sizes that cluster.sh can create. */
export function madeSizes(context: FleetContext): ClusterSize[] {
  if (!infrastructureOf(context)) return [];
  return controlPlaneProviderOf(context)?.flavor ? clusterSizes(context.plan) : templateSizes(context);
}

function upScript(context: FleetContext): ConfigFile {
  const {plan, tables} = context;
  const managers = tunedManagers(context);
  const {tools = [], checks, signIn, afterInstall, findsImage, room: capacityCheck} = infrastructureOf(context) ?? {};
  const bareMetalOperator = managers.find(({component}) => component === "bmo")?.row;
  const accounts = managers.flatMap((controller) =>
    controller.manager === "infrastructure" ? accountsOf(controller, context) : []
  );
  const severalSites = sitesOf(plan).length > 1;

  const params = {
    checks,
    findsImage: templateSizes(context).length > 0 && findsImage,
    signIn,
    afterInstall,
    namesAccounts: `${signIn}${afterInstall}`.includes("accounts[@]"),
    room: madeSizes(context).length > 0 && capacityCheck?.test,
    noRoom: capacityCheck?.otherwise,
    hasOwnEtcd: hasOwnEtcd(context),
    hasLoadBalancers: usesThanos(plan),
    hasMetricsScript: usesThanos(plan),
    tools: tools.join(" "),
    accounts: accounts.map(({namespace, name}) => `${namespace}:${name}`).join(" "),
    hostOperator: bareMetalOperator && `${bareMetalOperator.namespace} wait deployment ${bareMetalOperator.deployment}`,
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
  return scriptFile(installerOf(context) ? "up-nkp.sh" : "up.sh", context, {path: "up.sh", places: params});
}

function clusterScript(context: FleetContext): ConfigFile {
  const {upstream, room: capacityCheck, beforeCluster} = infrastructureOf(context) ?? {};
  const {flavor, edit: flavorEdit, poolMachines} = controlPlaneProviderOf(context) ?? {};
  const capacityParams = {room: capacityCheck?.test, noRoom: capacityCheck?.otherwise};
  const hasOneNamespace = clusterNamespaces(context).length === 1;

  const params = {
    size: fileIn(context.tables.scripts, "size.sh").trimEnd(),
    optional: Object.values(upstream?.optional ?? {}).join("|"),
    ...capacityParams,
    choice: hasOneNamespace
      ? undefined
      : renderTextTemplate(fileIn(context.tables.scripts, "choose-namespace.sh"), capacityParams).trimEnd(),
    roomInOne: hasOneNamespace && capacityCheck,
    beforeCluster,
    sizesWithOwnTemplate: sizesOfOurs(context)
      .map(({id}) => `"${id}"`)
      .join(" | "),
    sendsMetrics: context.plan.scenario.centraliseMetrics && usesThanos(context.plan),
    flavor,
    flavorEdit,
    poolMachines
  };
  return scriptFile(installerOf(context) ? "cluster-nkp.sh" : "cluster.sh", context, {
    path: "cluster.sh",
    places: params
  });
}

function variablesFile(
  variables: readonly ShellVariable[],
  groups: readonly PartName[],
  context: FleetContext
): ConfigFile {
  const {plan, catalog} = context;
  const installer = installerOf(context);
  const managers = tunedManagers(context);
  const providerController = managers.find(({manager}) => manager === "infrastructure");
  const providers = installed(managers, context).map(
    ({kind, flag, name, manager, release = manager && releaseOf(manager, catalog)}) =>
      `"${kind} ${flag} ${name}${release ? `:${release}` : ""}"`
  );
  const bootstrapSize = groups.includes("bootstrap") ? managementSize(context) : undefined;
  const sizes = [...madeSizes(context), ...(bootstrapSize ? [bootstrapSize] : [])];

  const params = {
    variables: variables.flatMap(({name, comment, defaultValue}) => [`# ${comment}`, formatExport(name, defaultValue)]),
    gates: installer ? "" : listFeatureGates(groups, context).join(" "),
    ofInstaller: renderObjectTemplate(installer?.variables, managementMachines(context)),
    provider: plan.scenario.provider,
    providerVersion: providerController ? releaseOf(providerController, catalog) : "",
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
  return scriptFile("variables.sh", context, {places: params});
}

/**
 * Returns assignments that enable the feature gates that the plan or an optional file needs, since they can be off by
 * default.
 */
function listFeatureGates(groups: readonly PartName[], context: FleetContext): string[] {
  const {workersIn} = context.plan.scenario;
  const controlPlaneProvider = controlPlaneProviderOf(context);
  return [
    groups.includes("clusterclass") && "CLUSTER_TOPOLOGY",
    (controlPlaneProvider?.flavor || workersIn !== "machine-deployments") && "EXP_MACHINE_POOL",
    workersIn === "pool-machines" && "EXP_MACHINE_POOL_MACHINES",
    controlPlaneProvider?.gate
  ].flatMap((gate) => (gate ? `${gate}=true` : []));
}

/**
 * Returns the shell variables that the controllers, templates and files require, in the order of flags/variables.yaml.
 */
export function findVariables(planned: readonly ConfigFile[], context: FleetContext): ShellVariable[] {
  const {variables = [], others = []} = managerCredentials(context) ?? {};
  const upstream = templateSizes(context).flatMap((size) => upstreamOf(size, context) ?? []);
  const providerVariables = [
    ...variables,
    ...others,
    "KUBERNETES_VERSION",
    ...upstream.flatMap(({asks, variables}) => [...asks, ...Object.values(variables).flatMap(namesIn)]),
    ...(controlPlaneProviderOf(context)?.asks ?? []),
    ...(infrastructureOf(context)?.asks ?? [])
  ];
  const names = new Set([
    ...(platformSetupOf(context)?.asks ?? []),
    ...(installerOf(context) ? [] : providerVariables),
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
  const sentences = [
    `${about}${example ? `, such as ${example}` : ""}.`,
    optional && !value && "Optional.",
    secret && "Secret: export it in your shell instead of writing it here.",
    find && `Find it with \`${find}\`.`,
    value && `Default: ${value}`
  ];
  const comment = renderObjectTemplate(sentences.filter(Boolean).join(" "), {...supportOf(tables, versions.capi)});
  return {name: id, comment: String(comment), defaultValue: value, isRequired: !optional, isSecret: Boolean(secret)};
}
