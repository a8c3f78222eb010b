// Lists the Cluster API providers to install, with their releases, credentials and dependencies.

import type {Catalog} from "../../../lib/inputs/catalog/tables.js";
import {isMinorVersion, isVersionAtLeast} from "../../../lib/inputs/catalog/versions.js";
import {getProviderControllerId, providersWithOwnController} from "../../../lib/inputs/catalog/vocabulary.js";
import {isVersionedSeparatelyFromCapi} from "../../../lib/model/demand/managers.js";
import type {ConfigGenerationInputs} from "../context.js";
import type {DeploymentConfigTables} from "../tables.js";
import {findPrerequisiteOperatorVersion} from "../versions.js";
import type {ControllerWithPlannedSettings} from "./settings.js";

type ProviderTemplate = DeploymentConfigTables["providerTemplates"][number];

/** A Cluster API provider to install, with its Cluster API Operator kind, its clusterctl flag and its name. */
export interface ProviderToInstall {
  readonly kind: string;
  readonly flag: string;
  readonly name: string;
  readonly namespace: string;
  /**
   * The provider's controller with its planned flags and resources. If this is `undefined`, the provider is installed
   * with upstream defaults, at the version in `release` or else at its newest version.
   */
  readonly manager?: ControllerWithPlannedSettings;
  readonly release?: string | undefined;
}

type ProviderIdentity = Pick<ProviderToInstall, "kind" | "flag" | "name">;

const infrastructure = (name: string): ProviderIdentity => ({
  kind: "InfrastructureProvider",
  flag: "--infrastructure",
  name
});

/**
 * Maps each controller to its provider kind, clusterctl flag and name. The Bare Metal Operator is absent because it is
 * not a clusterctl provider: it is installed beforehand, with a site-specific Ironic.
 */
const clusterctlNames: Readonly<Partial<Record<ControllerWithPlannedSettings["component"], ProviderIdentity>>> = {
  core: {kind: "CoreProvider", flag: "--core", name: "cluster-api"},
  kcp: {kind: "ControlPlaneProvider", flag: "--control-plane", name: "kubeadm"},
  cabpk: {kind: "BootstrapProvider", flag: "--bootstrap", name: "kubeadm"},
  ...Object.fromEntries(providersWithOwnController.map((id) => [getProviderControllerId(id), infrastructure(id)])),
  capim: infrastructure("in-memory"),
  capd: infrastructure("docker")
};

export function listProvidersToInstall(
  managers: readonly ControllerWithPlannedSettings[],
  context: ConfigGenerationInputs
): ProviderToInstall[] {
  const tuned = managers.flatMap((manager) => {
    const identity = clusterctlNames[manager.component];
    return identity ? [{...identity, namespace: manager.row.namespace, manager}] : [];
  });
  return [...tuned, ...listAddonAndIpamProviders(managers, context)];
}

/** Returns the infrastructure controller's requirements other than credentials, such as an IPAM provider. */
export const getProviderControllerDependencies = ({
  plan,
  tables
}: Pick<ConfigGenerationInputs, "plan" | "tables">): NonNullable<ProviderTemplate["extras"]> =>
  tables.providerTemplates.find(({provider}) => provider === plan.scenario.provider)?.extras ?? {};

const findProviderManager = (managers: readonly ControllerWithPlannedSettings[]) =>
  managers.find(({component}) => isVersionedSeparatelyFromCapi(component));

/** Returns the Helm add-on and IPAM providers that the clusters require. The plan does not tune them. */
export function listAddonAndIpamProviders(
  managers: readonly ControllerWithPlannedSettings[],
  {plan, tables, versions}: ConfigGenerationInputs
): ProviderToInstall[] {
  // This release implements the v1beta2 contract, according to its metadata.yaml.
  const release = isVersionAtLeast(versions.capi, "v1.11") ? "v0.6.4" : undefined;
  const hasCharts = tables.addons.some(
    ({provider, by}) => provider === plan.scenario.provider && by === "HelmChartProxy"
  );
  const providerManager = findProviderManager(managers);
  const {ipam} = getProviderControllerDependencies({plan, tables});

  return [
    ...(hasCharts ? [{kind: "AddonProvider", flag: "--addon", name: "helm", namespace: "caaph-system", release}] : []),
    ...(providerManager && ipam && isVersionAtLeast(providerManager.version, ipam.since)
      ? [{kind: "IPAMProvider", flag: "--ipam", name: ipam.name, namespace: ipam.namespace}]
      : [])
  ];
}

/**
 * Returns the release of a controller to install. A minor version resolves to its newest patch release in the catalog.
 * For the Bare Metal Operator, it resolves to the release branch instead.
 */
export function resolveControllerRelease(
  {component, version}: Pick<ControllerWithPlannedSettings, "component" | "version">,
  catalog: Catalog
): string {
  if (component === "bmo") return isMinorVersion(version) ? `release-${version.slice(1)}` : version;
  const product = isVersionedSeparatelyFromCapi(component) ? component : "capi";
  return catalog.capiVersions.find((row) => row.component === product && row.version === version)?.patch ?? version;
}

/** Returns the name of the shell variable that holds a controller's version in the install scripts. */
export const getControllerVersionShellVariable = ({
  component
}: Pick<ControllerWithPlannedSettings, "component">): "operator" | "provider" | "capi" =>
  component === "bmo" ? "operator" : isVersionedSeparatelyFromCapi(component) ? "provider" : "capi";

/**
 * An argument of the generated install scripts that selects the version of Cluster API, the infrastructure provider or
 * the Bare Metal Operator.
 */
export interface InstallScriptVersionArgument {
  /** The shell variable that holds the version. */
  variable: string;
  /** The product's name, for use in a sentence. */
  displayName: string;
  version: string;
}

/** Returns the versions that the install scripts take as arguments, in argument order. */
export function listInstallScriptVersionArguments(
  managers: readonly ControllerWithPlannedSettings[],
  {catalog}: Pick<ConfigGenerationInputs, "catalog">
): InstallScriptVersionArgument[] {
  const products = {capi: "Cluster API", provider: "the provider", operator: "the Bare Metal Operator"};
  return Object.entries(products).flatMap(([variable, displayName]) => {
    const manager = managers.find((candidate) => getControllerVersionShellVariable(candidate) === variable);
    return manager ? [{variable, displayName, version: resolveControllerRelease(manager, catalog)}] : [];
  });
}

/** Returns the credentials that the infrastructure controller needs, or `undefined` if it needs none. */
export const findProviderCredentialRequirements = ({
  plan,
  tables
}: Pick<ConfigGenerationInputs, "plan" | "tables">): ProviderTemplate["manager"] =>
  tables.providerTemplates.find(({provider, manager}) => provider === plan.scenario.provider && manager)?.manager;

/** Returns the infrastructure controller if it needs credentials, and otherwise `undefined`. */
export const findControllerNeedingCredentials = (
  managers: readonly ControllerWithPlannedSettings[],
  context: ConfigGenerationInputs
): ControllerWithPlannedSettings | undefined =>
  findProviderCredentialRequirements(context) &&
  managers.find(({manager, component}) => manager === "infrastructure" && component !== "bmo");

/**
 * Returns the manifest URL of an additional operator that the infrastructure provider depends on, such as the OpenStack
 * Resource Controller. Returns `undefined` if the provider needs none.
 */
export function findPrerequisiteOperatorManifestUrl(
  managers: readonly ControllerWithPlannedSettings[],
  context: Pick<ConfigGenerationInputs, "plan" | "tables">
): string | undefined {
  const providerManager = findProviderManager(managers);
  const releases = getProviderControllerDependencies(context).operatorReleases;
  const version =
    providerManager &&
    releases &&
    findPrerequisiteOperatorVersion(providerManager.component, providerManager.version, context.tables);
  return version && `${releases}/${version}/install.yaml`;
}
