// Generates the scripts that download a provider's cluster template and run Kustomize on it, and the overlay that
// separates the template's Secrets from the objects that users commit.

import {type ConfigFile, createConfigFile} from "../config-file.js";
import type {ConfigGenerationInputs} from "../context.js";
import type {DeploymentConfigTables} from "../tables.js";
import {
  createKustomizationFile,
  findVariableReferences,
  renderScriptFile,
  toClusterctlTemplateYaml
} from "../template-renderer.js";
import {type ClusterTemplatePatch, toKustomizePatch, toObjectDeletionPatch} from "./patches.js";

type UpstreamTemplate = NonNullable<DeploymentConfigTables["providerTemplates"][number]["upstream"]>;

const SECRETS_FOLDER = "clusters/upstream/provider-secrets";

/**
 * Generates render.sh and build.sh, which download the provider's cluster template and run Kustomize on it. Also
 * generates an overlay that separates the template's Secrets, so that they stay out of Git.
 *
 * @param credentials the provider's credentials Secret, which is added if the template lacks one
 */
export function generateUpstreamTemplateBuildFiles(
  upstream: UpstreamTemplate,
  credentials: object | undefined,
  context: ConfigGenerationInputs
): ConfigFile[] {
  const references = [...new Set(Object.values(upstream.variables).flatMap(findVariableReferences))];
  const secrets = context.tables.variables.filter(({id, secret}) => secret && upstream.asks.includes(id));
  const ownCredentials = upstream.lacksCredentials && credentials ? [generateCredentialsFile(credentials)] : [];
  const params = {
    provider: context.plan.scenario.provider,
    secrets: secrets.map(({id}) => id).join(" "),
    references: references.join(" "),
    values: formatTemplateVariableExports(upstream),
    hasOwnCredentials: ownCredentials.length > 0
  };

  return [
    renderScriptFile("clusters/upstream/render.sh", context, {params}),
    renderScriptFile("clusters/upstream/build.sh", context),
    generateSecretsOverlay(upstream),
    ...ownCredentials
  ];
}

/**
 * Returns an `export NAME="value"` shell line for each variable that Headroom sets in the provider's cluster template.
 */
export const formatTemplateVariableExports = ({variables}: UpstreamTemplate): string[] =>
  Object.entries(variables).map(([name, value]) => `export ${name}="${value.replaceAll('"', '\\"')}"`);

/**
 * Returns the Kustomize `replacements` that prefix the cluster name to hard-coded object names in the provider's
 * template, so that two clusters do not collide. Returns `undefined` if the template has no such names.
 */
export function buildClusterNamePrefixReplacements(upstream: UpstreamTemplate | undefined): object[] | undefined {
  if (!upstream?.sharedNames.length) return undefined;
  const targets = upstream.sharedNames.map(({field, ...select}) => ({
    select,
    fieldPaths: [field],
    options: {delimiter: "-", index: -1} // a negative index adds a prefix
  }));
  return [{source: {kind: "Cluster", fieldPath: "metadata.name"}, targets}];
}

/** The annotation that lets Kustomize read an object but leaves the object out of the output. */
const LOCAL_ANNOTATION = "config.kubernetes.io/local-config";

function generateSecretsOverlay(upstream: UpstreamTemplate): ConfigFile {
  const changes: ClusterTemplatePatch[] = [
    ...upstream.leftOut.filter(({kind}) => kind === "Secret").map(toObjectDeletionPatch),
    {name: ".*", fields: {metadata: {annotations: {[LOCAL_ANNOTATION]: "true"}}}},
    {kind: "Secret", operations: [{op: "remove", path: `/metadata/annotations/${LOCAL_ANNOTATION.replace("/", "~1")}`}]}
  ];
  const fields = {
    resources: ["template.yaml"],
    patches: changes.map(toKustomizePatch),
    replacements: buildClusterNamePrefixReplacements(upstream)
  };
  const about =
    "Selects the Secrets in the provider's template. cluster.sh applies them directly, so that they never reach a manifest that you commit.";
  return createKustomizationFile(SECRETS_FOLDER, fields, about);
}

const generateCredentialsFile = (credentials: object): ConfigFile =>
  createConfigFile({
    path: `${SECRETS_FOLDER}/credentials.yaml`,
    text: toClusterctlTemplateYaml([credentials]),
    about:
      "Provider credentials for a cluster, which cluster.sh applies. Never commit this file with the values filled in."
  });
