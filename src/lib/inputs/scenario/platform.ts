// Resolves the platform and the platform components that a scenario selects.

import {capiVersionsByPlatform} from "../catalog/names.js";
import type {PlatformRow} from "../catalog/platform-schemas.js";
import type {Catalog} from "../catalog/tables.js";
import {componentIds, getProviderMetadata, type PlatformId, platformIds} from "../catalog/vocabulary.js";
import {type Scenario, type ScenarioInput, scenarioFields} from "./fields.js";

/**
 * Returns the ID of the scenario's platform. "auto" resolves to the infrastructure provider's own platform in the
 * chosen edition, such as NKP on Nutanix, or else to Argo CD.
 */
export function resolvePlatformId({
  platform,
  provider,
  edition
}: Pick<Scenario, "platform" | "provider" | "edition">): PlatformId {
  if (platform !== "auto") return platform;
  const entered = getProviderMetadata(provider).platform ?? "argo-cd";
  if (edition === "none") return entered as PlatformId;

  const editionId = `${entered}-${edition}`;
  return platformIds.find((id) => id === editionId) ?? (entered as PlatformId);
}

/** Returns whether the platform is NKP Starter or Pro. */
export function isBelowUltimate(scenario: PlatformSettings): boolean {
  const id = resolvePlatformId(scenario);
  return id === "nkp-starter" || (id === "nkp" && ["starter", "pro"].includes(scenario.edition));
}

/** Returns the Cluster API version that the platform installs itself, or `undefined` if the user installs Cluster API. */
export function findBundledCapiVersion({
  platform = scenarioFields.platform.default,
  provider = scenarioFields.provider.default,
  edition = scenarioFields.edition.default
}: Pick<ScenarioInput, "platform" | "provider" | "edition">): Scenario["capiVersion"] | undefined {
  const versions: Partial<Record<PlatformId, Scenario["capiVersion"]>> = capiVersionsByPlatform;
  return versions[resolvePlatformId({platform, provider, edition})];
}

const separatePools = ["etcd", "observability", "controllers", "platform"];

/**
 * The node pools that a platform's management cluster cannot have. Sources: OpenShift's telco hub design, NKP's installer,
 * "Choose a deployment model" for Google Distributed Cloud, and the Arc resource bridge, which is one appliance VM.
 */
const missingPools: Partial<Record<PlatformId, readonly string[]>> = {
  acm: ["etcd"],
  nkp: ["etcd"],
  "nkp-starter": ["etcd"],
  gdc: separatePools,
  "aks-local": separatePools
};

type PlatformSettings = Pick<Scenario, "platform" | "provider" | "edition">;

/** Returns whether the platform's own installer cannot give a role dedicated nodes. */
export const lacksPool = (role: string, scenario: PlatformSettings): boolean =>
  missingPools[resolvePlatformId(scenario)]?.includes(role) ?? false;

/**
 * Returns whether the site offers no switch for a role's nodes. NKP's etcd keeps its switch, so that users can price the
 * dedicated etcd of the scaling guide.
 */
export const cannotUsePool = (role: string, scenario: PlatformSettings): boolean =>
  lacksPool(role, scenario) && !resolvePlatformId(scenario).startsWith("nkp");

/** The generated files configure the management nodes of these platforms. The others have installers of their own. */
const configuredPlatformIds: readonly PlatformId[] = ["cluster-api", "flux", "argo-cd", "nkp-starter", "nkp"];

/** Returns whether the generated files can set the kubelet's options on the workers of a management cluster. */
export const canConfigureKubelet = (scenario: PlatformSettings & Pick<ScenarioInput, "managedControlPlane">): boolean =>
  !scenario.managedControlPlane && configuredPlatformIds.includes(resolvePlatformId(scenario));

/** The override with which a user gives the etcd quota, in GiB. */
export const ETCD_QUOTA_OVERRIDE_ID = "limit/etcd-db";

/** The rule in rules.csv with the quota of an etcd that nobody configures. */
export const DEFAULT_QUOTA_RULE = "etcd-default-quota";

/**
 * The installers of these platforms build the control plane, and publish no larger quota than etcd's default. Rancher
 * and Palette run on a generated control plane, and OpenShift sets 8 GiB. Sources: the `Etcd` type of Nutanix's runtime
 * extensions, which has only an image, and `backendQuotaGiB` in OpenShift's API.
 */
const defaultQuotaPlatformIds: readonly PlatformId[] = ["nkp", "nkp-starter", "gdc", "aks-local"];

/** Returns the ID of the rule with the etcd quota, if that is below the recommended one and no generated file raises it. */
export function findInstalledQuotaRule(
  scenario: PlatformSettings & Pick<Scenario, "managedControlPlane" | "priceBook">
): string | undefined {
  if (scenario.managedControlPlane) return scenario.priceBook === "gcp" ? "gke-etcd-quota" : undefined;
  return defaultQuotaPlatformIds.includes(resolvePlatformId(scenario)) ? DEFAULT_QUOTA_RULE : undefined;
}

/**
 * Returns whether the site offers a choice of sizing method. The guide describes only NKP, but a scenario that already
 * follows it keeps the choice, so that the user can switch back.
 */
export function offersGuideSizing(scenario: Pick<Scenario, "platform" | "provider" | "edition" | "basis">): boolean {
  return scenario.basis !== "demand" || resolvePlatformId(scenario).startsWith("nkp");
}

/** The components that NKP Ultimate installs and NKP Pro does not. A plan without an edition has them. */
export const ultimateComponentIds: readonly string[] = [
  "nkp-thanos-query",
  "nkp-central-grafana",
  "nkp-opencost",
  "nkp-insights"
];

/**
 * Lists the IDs of the enabled platform components. A bundled component is omitted if the platform's published or
 * benchmarked total already includes it.
 */
export function listEnabledComponentIds(
  scenario: PlatformSettings & Pick<Scenario, "components" | "tenants">,
  {sizedBy, components: builtInIds}: PlatformRow
): (typeof componentIds)[number][] {
  const {components, tenants} = scenario;
  const omitted = isBelowUltimate(scenario) ? ultimateComponentIds : [];
  const isSummed = sizedBy === "requests" || sizedBy === "demand";
  return componentIds.filter((id) => {
    const isBuiltIn = builtInIds?.includes(id) && !omitted.includes(id);
    const chosen = components[id];
    if (chosen !== undefined) return chosen > 0;
    return isBuiltIn ? isSummed || id === "kubelet" : (tenants[id] ?? 0) > 0;
  });
}

/** Returns whether Argo CD or Flux deploys applications from the management clusters. */
export function usesGitOps(scenario: Scenario, {platforms}: Catalog): boolean {
  const platform = platforms.find(({id}) => id === resolvePlatformId(scenario));
  const components = platform ? listEnabledComponentIds(scenario, platform) : [];
  return components.includes("argo-cd") || components.includes("flux");
}
