// Finds the provider that a line in the Cluster API Operator's Helm values configures. The chart has two layouts:
// `infrastructure.aws.manager` in current versions, and `manager.featureGates.aws` in earlier ones.

import {type ParsedConfigLine, trimQuotesAndPunctuation} from "./lines.js";

export interface CapiProviderInHelmValues {
  /** The provider label, such as "infrastructure-aws". */
  readonly label: string;
  /** The provider version that the Helm values request, if any. */
  readonly version: string | undefined;
}

/**
 * Maps the sections of the Cluster API Operator's Helm values to the prefixes of provider labels, such as
 * "infrastructure" in "infrastructure-aws".
 */
const PROVIDER_TYPES = new Map([
  ["core", "core"],
  ["infrastructure", "infrastructure"],
  ["controlPlane", "control-plane"],
  ["bootstrap", "bootstrap"]
]);

const formatLabel = (section: string, name: string) =>
  section === "core" ? "cluster-api" : `${PROVIDER_TYPES.get(section)}-${name}`;

/**
 * Returns the provider and version that a key in the Cluster API Operator's Helm values configures, such as
 * `core.cluster-api`. Returns `undefined` for any other line.
 */
export function parseCapiProviderFromHelmKey({
  key,
  above,
  children
}: ParsedConfigLine): CapiProviderInHelmValues | undefined {
  if (!above || !PROVIDER_TYPES.has(above.key) || !(children.has("manager") || children.has("deployment")))
    return undefined;
  return {label: formatLabel(above.key, key), version: children.get("version")?.value};
}

/**
 * Returns the provider and version that a feature gate key in the Cluster API Operator's Helm values applies to, such
 * as `manager.featureGates.core`. Returns `undefined` for any other line.
 */
export function findProviderForHelmFeatureGates({
  key,
  above,
  children
}: ParsedConfigLine): CapiProviderInHelmValues | undefined {
  const manager = above?.above;
  if (above?.key !== "featureGates" || manager?.key !== "manager" || !children.size) return undefined;

  for (const section of PROVIDER_TYPES.keys()) {
    const providers = manager.siblings.get(section);
    // Providers are either a map or a string such as "namespace:name:version;name:version".
    const entries = providers?.children.size
      ? [...providers.children.values()].map((entry) => [entry.key, entry.children.get("version")?.value ?? ""])
      : trimQuotesAndPunctuation(providers?.value)
          .split(";")
          .map((entry) => entry.trim().split(":"));
    const entry = entries.find((parts) => key === "core" || parts.includes(key));
    if (entry) return {label: formatLabel(section, key), version: entry.at(-1)};
  }
  return {label: formatLabel("infrastructure", key), version: undefined};
}
