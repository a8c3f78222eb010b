// Generates the scripts for the three deployment steps: variables.sh, up.sh and cluster.sh.

import {getBundledScriptOrManifest} from "../../lib/inputs/catalog/flags.js";
import {usesThanos} from "../../lib/model/fleet/size-fleet.js";
import {listManagementClusterSizes} from "./bootstrap.js";
import {computeClusterCreationTimeout} from "./clusters/creation.js";
import {formatInstanceTypeSizeHint} from "./clusters/machine-sizes.js";
import {
  buildOverlayToRemoveUnsetFields,
  findHostSiteOverlay,
  findManagedControlPlaneOverlay,
  findNetworkRangeOverlay
} from "./clusters/manifest-overlays.js";
import {
  type ClusterReplicaCounts,
  countClusterWorkers,
  listClusterSizesNeedingTemplates,
  listWorkloadClusterSizes
} from "./clusters/sizes.js";
import {
  findUpstreamClusterTemplate,
  listClusterSizesNeedingCustomTemplate,
  resolveInfrastructureProviderTemplates
} from "./clusters/templates.js";
import {type ConfigFile, formatBashArray} from "./config-file.js";
import {
  type ConfigAndAlertGenerationInputs,
  findPlatformInstaller,
  findPlatformSetupInstructions,
  hasExternalEtcd,
  hasPlatformPrometheus,
  hasSeveralManagementClusters,
  listManagementClusterLocations,
  listWorkloadClusterNamespaces,
  listWorkspaces,
  needsManualInstall
} from "./context.js";
import {listControllerServiceAccounts} from "./control-plane.js";
import {generateControllerPatchScriptIfNeeded} from "./controllers/install.js";
import {
  findPrerequisiteOperatorManifestUrl,
  findProviderCredentialRequirements,
  listProvidersToInstall,
  resolveControllerRelease
} from "./controllers/installed.js";
import {generateClusterctlMetadataOverride} from "./controllers/metadata-override.js";
import {listControllersWithPlannedSettings} from "./controllers/settings.js";
import {
  formatInstallerNodePools,
  formatInstallerPodLimit,
  formatInstallerSitePools,
  formatInstallerThanosPools,
  installerNeedsName
} from "./installer-pools.js";
import {
  formatBucketVariableSuffix,
  formatThanosManifestPath,
  listHostedBuckets,
  listMetricsBuckets
} from "./monitoring/ingestion.js";
import {HEADROOM_MANAGED_PROMETHEUS_LABEL} from "./monitoring/objects.js";
import {findAuthorityFolder} from "./monitoring/thanos.js";
import {formatZoneVariableName, hasWorkerNodes, listZoneNumbers} from "./node-pools.js";
import type {OptionalFileGroupName} from "./optional-files.js";
import {generateArgoCdHelmValues} from "./platform/argo-cd.js";
import {listPlatformHelmCharts} from "./platform/charts.js";
import {generateNkpOverrideFiles} from "./platform/nkp-overrides.js";
import {findHostedControlPlaneProvider} from "./providers.js";
import type {DeploymentConfigTables} from "./tables.js";
import {
  findVariableReferences,
  type ManifestTemplateParams,
  renderParsedYamlTemplate,
  renderScriptFile,
  renderTextTemplate
} from "./template-renderer.js";
import {formatShellExport} from "./user-values/assignments.js";
import {getClusterApiSupportWindow, resolveCapiObjectApiVersion} from "./versions.js";

/** A variable that the user sets in values.sh or in the environment. */
export interface UserSuppliedShellVariable {
  readonly name: string;
  /** The description above the variable. It ends with the default, if there is one. */
  readonly comment: string;
  /** The value that the variable takes if the user does not set it, or "" if it has no default. */
  readonly defaultValue: string;
  readonly isRequired: boolean;
  readonly isSecret: boolean;
}

/**
 * Generates variables.sh (the settings) and up.sh (management cluster setup). Also generates cluster.sh, which creates
 * a workload cluster, if it supports at least one of the planned cluster sizes.
 */
export function generateDeploymentScripts(
  variables: readonly UserSuppliedShellVariable[],
  groups: readonly OptionalFileGroupName[],
  context: ConfigAndAlertGenerationInputs
): ConfigFile[] {
  return [
    variablesFile(variables, groups, context),
    upScript(context),
    ...(listClusterSizesForCreateScript(context).length ? [clusterScript(context)] : [])
  ];
}

/** Returns the workload cluster sizes that cluster.sh can create. */
export function listClusterSizesForCreateScript(context: ConfigAndAlertGenerationInputs): ClusterReplicaCounts[] {
  if (!resolveInfrastructureProviderTemplates(context) || needsManualInstall(context)) return [];
  return findHostedControlPlaneProvider(context)?.flavor
    ? listWorkloadClusterSizes(context.plan)
    : listClusterSizesNeedingTemplates(context);
}

function upScript(context: ConfigAndAlertGenerationInputs): ConfigFile {
  const {plan, tables} = context;
  const managers = listControllersWithPlannedSettings(context);
  const {
    tools = [],
    checks,
    signIn,
    afterInstall,
    findsImage,
    room: capacityCheck
  } = resolveInfrastructureProviderTemplates(context) ?? {};
  const bareMetalOperator = managers.find(({component}) => component === "bmo")?.row;
  const accounts = managers.flatMap((controller) =>
    controller.manager === "infrastructure" ? listControllerServiceAccounts(controller, context) : []
  );
  const severalSites = hasSeveralManagementClusters(plan);
  const charts = listPlatformHelmCharts(context);
  const readPart = (name: string) => getBundledScriptOrManifest(tables.scripts, name).trimEnd();

  const params = {
    checks,
    hasMetadataOverride: generateClusterctlMetadataOverride(context).length > 0,
    hasPlatformCharts: charts.length > 0,
    podLimit: formatInstallerPodLimit(context),
    buildsNodes: !needsManualInstall(context),
    needsName: installerNeedsName(context),
    hasSite: usesThanos(plan) || installerNeedsName(context),
    sitePools: formatInstallerSitePools(context),
    needsHelm: charts.length > 0 || usesThanos(plan),
    thanosPools: formatInstallerThanosPools(context),
    // NKP's pools have no taints, so Thanos must take its nodes before other pods do.
    thanosHosts: (usesThanos(plan) ? listHostedBuckets(context) : []).map(
      (bucket) =>
        `if [[ $site == ${bucket.sites[0]?.path} ]]; then ./apply-thanos.sh ${formatThanosManifestPath(bucket)}; fi`
    ),
    installsStack: usesThanos(plan) && !hasPlatformPrometheus(context),
    tuneControllers: generateControllerPatchScriptIfNeeded(context).length > 0 && readPart("tune-nkp.sh"),
    hasOverrides: generateNkpOverrideFiles(context).length > 0,
    checkNutanix: readPart("check-nkp.sh"),
    createCluster: readPart("create-nkp.sh"),
    addPools: readPart("add-pools-nkp.sh"),
    license: !findPlatformSetupInstructions(context)?.lacksPrometheus && readPart("license-nkp.sh"),
    hasCertManager: charts.some(({id}) => id === "cert-manager"),
    findsImage: listClusterSizesNeedingTemplates(context).length > 0 && findsImage,
    signIn,
    afterInstall,
    namesAccounts: `${signIn}${afterInstall}`.includes("accounts[@]"),
    room: listClusterSizesForCreateScript(context).length > 0 && capacityCheck?.test,
    noRoom: capacityCheck?.otherwise,
    hasWorkers: hasWorkerNodes(context),
    hasOwnEtcd: hasExternalEtcd(context),
    hasLoadBalancers: usesThanos(plan),
    hasMetricsScript: usesThanos(plan),
    authorityFolder: findAuthorityFolder(context),
    tools: tools.join(" "),
    accounts: accounts.map(({namespace, name}) => `${namespace}:${name}`).join(" "),
    hostOperator: bareMetalOperator && `${bareMetalOperator.namespace} wait deployment ${bareMetalOperator.deployment}`,
    resourceController: findPrerequisiteOperatorManifestUrl(managers, context),
    isSharded: plan.management.shards > 1,
    severalSites,
    platform: listPlatformInstallCommands(context),
    ownPrometheus: HEADROOM_MANAGED_PROMETHEUS_LABEL,
    snapshotTarget: plan.scenario.managedControlPlane ? undefined : readPart("backup/snapshot-target.sh"),
    hasClusterScript: listClusterSizesForCreateScript(context).length > 0
  };
  return renderScriptFile(findPlatformInstaller(context) ? "up-nkp.sh" : "up.sh", context, {
    path: "up.sh",
    params
  });
}

/** Returns the commands that install the platform, and Argo CD if the scenario adds it to another platform. */
function listPlatformInstallCommands(context: ConfigAndAlertGenerationInputs): unknown[] {
  const hasValues = generateArgoCdHelmValues(context).length > 0;
  const platform = findPlatformSetupInstructions(context);
  return context.tables.platformSetups
    .filter((setup) => setup.install && (setup === platform || (hasValues && setup.id === "argo-cd")))
    .map(({install}) => renderParsedYamlTemplate(install, {hasValues}));
}

function clusterScript(context: ConfigAndAlertGenerationInputs): ConfigFile {
  const renderPart = (name: string, params: ManifestTemplateParams) =>
    renderTextTemplate(getBundledScriptOrManifest(context.tables.scripts, name), params).trimEnd();
  const network = findNetworkRangeOverlay(context);
  const zoneVariables = listZoneNumbers(context).map(
    (zone) => `${formatZoneVariableName(zone)}=\${zones[${zone - 1}]:-}`
  );
  const {room: capacityCheck, beforeCluster, zones} = resolveInfrastructureProviderTemplates(context) ?? {};
  const {flavor, poolMachines} = findHostedControlPlaneProvider(context) ?? {};
  const optionalFields = buildOverlayToRemoveUnsetFields(context)?.folder;
  const flavorOverlay = findManagedControlPlaneOverlay(context)?.folder;
  const siteOverlay = findHostSiteOverlay(context)?.folder;
  const capacityParams = {room: capacityCheck?.test, noRoom: capacityCheck?.otherwise};
  const hasOneNamespace = listWorkloadClusterNamespaces(context).length === 1;

  const params = {
    size: getBundledScriptOrManifest(context.tables.scripts, "size.sh").trimEnd(),
    optionalFields,
    flavorOverlay,
    networkOverlay: network?.folder,
    flavorNetworkOverlay: flavor && network?.folder,
    siteOverlay,
    hasOverlay: optionalFields ?? flavorOverlay ?? siteOverlay ?? network?.folder,
    spreadOverZones: zones && renderPart("zones.sh", {zones, variables: zoneVariables.join(" ")}),
    requireNetworkRange:
      network && renderPart("network-range.sh", {hasSubnets: JSON.stringify(network.changes).includes("SUBNET_CIDR")}),
    ...capacityParams,
    choice: hasOneNamespace ? undefined : renderPart("choose-namespace.sh", capacityParams),
    roomInOne: hasOneNamespace && capacityCheck,
    beforeCluster,
    sizesWithOwnTemplate: listClusterSizesNeedingCustomTemplate(context)
      .map(({id}) => `"${id}"`)
      .join(" | "),
    sendsMetrics: context.plan.scenario.centraliseMetrics && usesThanos(context.plan),
    flavor,
    poolMachines
  };
  return renderScriptFile(findPlatformInstaller(context) ? "cluster-nkp.sh" : "cluster.sh", context, {
    path: "cluster.sh",
    params
  });
}

function variablesFile(
  variables: readonly UserSuppliedShellVariable[],
  groups: readonly OptionalFileGroupName[],
  context: ConfigAndAlertGenerationInputs
): ConfigFile {
  const {plan, catalog} = context;
  const installer = findPlatformInstaller(context);
  const managers = listControllersWithPlannedSettings(context);
  const providerController = managers.find(({manager}) => manager === "infrastructure");
  const providers = listProvidersToInstall(managers, context).map(
    ({kind, flag, name, manager, release = manager && resolveControllerRelease(manager, catalog)}) =>
      `"${kind} ${flag} ${name}${release ? `:${release}` : ""}"`
  );
  const managementSizes = groups.includes("bootstrap") ? listManagementClusterSizes(context) : [];
  const sizes = [...listClusterSizesForCreateScript(context), ...managementSizes];

  const params = {
    variables: variables.flatMap(({name, comment, defaultValue}) => [
      `# ${comment}`,
      formatShellExport(name, defaultValue)
    ]),
    gates: installer ? "" : listFeatureGates(groups, context).join(" "),
    isInstaller: installer !== undefined,
    ofInstaller:
      installer && !needsManualInstall(context)
        ? renderParsedYamlTemplate(installer.variables, formatInstallerNodePools(context))
        : undefined,
    provider: plan.scenario.provider,
    providerVersion: providerController ? resolveControllerRelease(providerController, catalog) : "",
    providers: formatBashArray(plan.management.shards > 1 ? [] : providers),
    sites: `(${listManagementClusterLocations(plan)
      .map(({path}) => path)
      .join(" ")})`,
    namespaces: `(${listWorkloadClusterNamespaces(context).join(" ")})`,
    workspaces: `(${listWorkspaces(context).join(" ")})`,
    sizes: `(${sizes.map((size) => `"${size.id} ${size.controlPlaneMachines} ${countClusterWorkers(size)}"`).join(" ")})`,
    available: resolveCapiObjectApiVersion(context).condition,
    timeout: computeClusterCreationTimeout(context),
    needed: formatBashArray(variables.flatMap(({name, isRequired}) => (isRequired ? name : [])))
  };
  return renderScriptFile("variables.sh", context, {params});
}

/**
 * Returns the shell assignments that enable the feature gates that the generated files need, which can be off by
 * default.
 */
function listFeatureGates(groups: readonly OptionalFileGroupName[], context: ConfigAndAlertGenerationInputs): string[] {
  const {workersIn} = context.plan.scenario;
  const controlPlaneProvider = findHostedControlPlaneProvider(context);
  return [
    groups.includes("clusterclass") && "CLUSTER_TOPOLOGY",
    (controlPlaneProvider?.flavor || workersIn !== "machine-deployments") && "EXP_MACHINE_POOL",
    workersIn === "pool-machines" && "EXP_MACHINE_POOL_MACHINES",
    controlPlaneProvider?.gate
  ].flatMap((gate) => (gate ? `${gate}=true` : []));
}

/**
 * Returns the shell variables that the user can set for a deployment: those that the provider and platform need, and
 * each `${NAME}` in the `planned` YAML files. They follow the order of data/flags/variables.yaml, which must list them.
 */
export function collectDeploymentShellVariables(
  planned: readonly ConfigFile[],
  context: ConfigAndAlertGenerationInputs
): UserSuppliedShellVariable[] {
  const {variables = [], others = []} = findProviderCredentialRequirements(context) ?? {};
  const upstream = listClusterSizesNeedingTemplates(context).flatMap(
    (size) => findUpstreamClusterTemplate(size, context) ?? []
  );
  const providerVariables = [
    ...variables,
    ...others,
    "KUBERNETES_VERSION",
    ...upstream.flatMap(({asks, variables}) => [...asks, ...Object.values(variables).flatMap(findVariableReferences)]),
    ...(findHostedControlPlaneProvider(context)?.asks ?? []),
    ...(resolveInfrastructureProviderTemplates(context)?.asks ?? [])
  ];
  const names = new Set([
    ...(needsManualInstall(context)
      ? ["MANAGEMENT_CLUSTER_NAME"]
      : (findPlatformSetupInstructions(context)?.asks ?? [])),
    ...(findPlatformInstaller(context) ? [] : providerVariables),
    ...(context.plan.scenario.managedControlPlane ? [] : ["ETCD_SNAPSHOT_TARGET"]),
    ...(planned.some(({path}) => path === "platform.sh") ? ["SKIP_COMPONENTS"] : []),
    ...planned.flatMap(({text, language}) => (language === "yaml" ? findVariableReferences(text) : []))
  ]);

  // A region with data residency has its own copy of the bucket's variables.
  const regional = listMetricsBuckets(context)
    .slice(1)
    .flatMap((bucket) =>
      context.tables.variables.map((row) => ({
        ...row,
        id: row.id + formatBucketVariableSuffix(bucket),
        about: `${row.about} (for the metrics in ${bucket.slug})`
      }))
    );
  const rows = [...context.tables.variables, ...regional].filter(({id}) => names.delete(id));
  if (names.size) throw new Error(`flags/variables.yaml: no row for ${[...names].join(", ")}`);
  return rows.filter(({elsewhere}) => !elsewhere).map((row) => describeVariable(row, context));
}

function describeVariable(
  row: DeploymentConfigTables["variables"][number],
  context: ConfigAndAlertGenerationInputs
): UserSuppliedShellVariable {
  const {tables, versions} = context;
  const {id, about, example, find, secret, optional} = row;
  const value = row.value ?? tables.addons.find(({versionVariable}) => versionVariable === id)?.version ?? "";
  const sentences = [
    `${about}${example ? `, such as ${example}` : ""}.`,
    formatInstanceTypeSizeHint(id, context),
    optional && !value && "Optional.",
    secret && "Secret: export it in your shell instead of writing it here.",
    find && `Find it with \`${find}\`.`,
    value && `Default: ${value}`
  ];
  const comment = renderParsedYamlTemplate(sentences.filter(Boolean).join(" "), {
    ...getClusterApiSupportWindow(tables, versions.capi)
  });
  return {name: id, comment: String(comment), defaultValue: value, isRequired: !optional, isSecret: Boolean(secret)};
}
