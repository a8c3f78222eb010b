// Generates the clusterctl metadata for a provider release whose own metadata might not list that release.

import {type ConfigFile, createConfigFile} from "../config-file.js";
import type {ConfigGenerationInputs} from "../context.js";
import {listCapiControllerDeployments} from "../providers.js";
import {toYaml} from "../template-renderer.js";
import {resolveControllerRelease} from "./installed.js";

/**
 * Generates a corrected metadata.yaml if the plan installs a provider release that is known to be missing from its own
 * metadata, which clusterctl rejects. Returns no file for other releases.
 */
export function generateClusterctlMetadataOverride(context: ConfigGenerationInputs): ConfigFile[] {
  const {provider} = context.plan.scenario;
  const override = context.tables.providerTemplates.find(
    (template) => template.provider === provider
  )?.metadataOverride;
  if (!override) return [];

  const {release, releaseSeries} = override;
  const controller = listCapiControllerDeployments(context).find(({manager}) => manager === "infrastructure");
  if (!controller || resolveControllerRelease(controller, context.catalog) !== release) return [];

  return [
    createConfigFile({
      path: `controllers/overrides/infrastructure-${provider}/${release}/metadata.yaml`,
      text: toYaml({apiVersion: "clusterctl.cluster.x-k8s.io/v1alpha3", kind: "Metadata", releaseSeries}),
      about: `Provider metadata for clusterctl, which rejects copies of ${release} that do not list their own release series. The install scripts use this file. If you run clusterctl init or upgrade yourself, set OVERRIDESFOLDER to the path of controllers/overrides.`
    })
  ];
}
