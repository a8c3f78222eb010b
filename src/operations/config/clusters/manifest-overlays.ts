// Generates the Kustomize overlays that cluster.sh applies to a finished cluster manifest.

import {getProviderMetadata} from "../../../lib/inputs/catalog/vocabulary.js";
import type {ConfigFile} from "../config-file.js";
import {type ConfigGenerationInputs, findPlatformInstaller, formatEnvsubstPlaceholder} from "../context.js";
import {CENTRAL_METRICS_OPT_IN_LABELS} from "../monitoring/remote-write.js";
import {findHostedControlPlaneProvider, needsClusterTemplates} from "../providers.js";
import {createKustomizationFile, renderObjectsIfTemplateExists} from "../template-renderer.js";
import {buildMachineTemplatePatch, type ClusterTemplatePatch, toKustomizePatch} from "./patches.js";
import {resolveInfrastructureProviderTemplates} from "./templates.js";

interface ManifestOverlay {
  readonly folder: string;
  readonly about: string;
  readonly changes: readonly ClusterTemplatePatch[];
}

/**
 * Returns the Kustomize overlay that removes the optional machine template fields that the user left unset, or
 * `undefined` if the provider has no optional fields.
 */
export function buildOverlayToRemoveUnsetFields(context: ConfigGenerationInputs): ManifestOverlay | undefined {
  const infrastructure = resolveInfrastructureProviderTemplates(context);
  const optional = Object.entries(infrastructure?.upstream?.optional ?? {});
  if (!infrastructure || !optional.length || !needsClusterTemplates(context)) return undefined;

  const fields = optional.map(([variable, field]) => [field, formatEnvsubstPlaceholder(`${variable}:=null`)]);
  return {
    folder: "clusters/optional-fields",
    about:
      "Removes optional fields that have no value, because the API server rejects empty strings. If a name is a number, enter its full path or put it in quotes.",
    changes: [buildMachineTemplatePatch(infrastructure.row.machineKind, Object.fromEntries(fields))]
  };
}

/**
 * Returns the Kustomize overlay that patches the provider's cluster template for a managed control plane such as EKS,
 * or `undefined` if that template needs no change.
 */
export function findManagedControlPlaneOverlay(context: ConfigGenerationInputs): ManifestOverlay | undefined {
  const provider = findHostedControlPlaneProvider(context);
  if (!provider) return undefined;

  const sendsMetrics = provider.flavor && context.plan.scenario.centraliseMetrics;
  const labels = {kind: "Cluster", fields: {metadata: {labels: CENTRAL_METRICS_OPT_IN_LABELS}}};
  const changes = [
    ...provider.changes,
    ...(provider.flavorChanges[provider.flavor ?? ""] ?? []),
    ...(sendsMetrics ? [labels] : [])
  ];
  if (!changes.length) return undefined;
  return {
    folder: `clusters/${provider.flavor}`,
    about: `Patches the provider's template for ${provider.name} clusters.`,
    changes
  };
}

/**
 * Returns the Kustomize overlay that keeps a bare-metal cluster on the hosts of its own edge site, or `undefined` if the
 * fleet has no such sites.
 */
export function findHostSiteOverlay(context: ConfigGenerationInputs): ManifestOverlay | undefined {
  const {provider, connection} = context.plan.scenario;
  const infrastructure = resolveInfrastructureProviderTemplates(context);
  if (provider !== "metal3" || connection !== "unsteady" || !infrastructure) return undefined;

  const hostSelector = {matchLabels: {site: formatEnvsubstPlaceholder("HOST_SITE")}};
  return {
    folder: "clusters/host-site",
    about: "Restricts the cluster's machines to the BareMetalHosts whose site label is HOST_SITE.",
    changes: [buildMachineTemplatePatch(infrastructure.row.machineKind, {hostSelector})]
  };
}

/** Returns whether workload clusters send their metrics over peered or shared cloud networks. */
export const usesPrivateNetwork = ({plan: {scenario}}: Pick<ConfigGenerationInputs, "plan">): boolean =>
  scenario.centraliseMetrics &&
  scenario.remoteWritePath === "private" &&
  getProviderMetadata(scenario.provider).machinesOn === "cloud";

/**
 * Returns the Kustomize overlay that gives a cluster's network its own address range, or `undefined` if the networks
 * are not peered or Headroom cannot set the provider's range.
 */
export function findNetworkRangeOverlay(context: ConfigGenerationInputs): ManifestOverlay | undefined {
  if (!usesPrivateNetwork(context) || findPlatformInstaller(context)) return undefined;
  const changes = renderObjectsIfTemplateExists(context.tables, `network/${context.plan.scenario.provider}`, {});
  if (!changes.length) return undefined;
  return {
    folder: "clusters/network",
    about: "Gives the cluster's network the range in NETWORK_CIDR, so that it can be peered.",
    changes
  };
}

export function generateManifestOverlays(context: ConfigGenerationInputs): ConfigFile[] {
  return [
    buildOverlayToRemoveUnsetFields(context),
    findManagedControlPlaneOverlay(context),
    findHostSiteOverlay(context),
    findNetworkRangeOverlay(context)
  ]
    .filter((overlay) => overlay !== undefined)
    .map(({folder, about, changes}) =>
      createKustomizationFile(
        folder,
        {resources: ["template.yaml"], patches: changes.map(toKustomizePatch)},
        `${about} The script cluster.sh supplies template.yaml.`
      )
    );
}
