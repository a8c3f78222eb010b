// Generates the admission policies that reapply the controller settings when clusterctl upgrades a provider.

import {isVersionAtLeast} from "../../../inputs/catalog/versions.js";
import type {ConfigFile} from "../config-file.js";
import type {ConfigGenerationInputs} from "../context.js";
import {formatFlagArgument, omitDefaultSettings} from "../flags.js";
import {renderManifestFile} from "../template-renderer.js";
import {chooseControllerReplicas, listControllersWithPlannedSettings, toContainerResources} from "./settings.js";

export const CONTROLLER_ADMISSION_POLICY_PATH = "controllers/settings-policy.yaml";

/** The first Kubernetes version that serves MutatingAdmissionPolicy by default. */
const POLICY_SINCE = "v1.36";

/** Formats a list or map of strings as a Common Expression Language (CEL) literal, whose syntax is the same as JSON. */
const toCelLiteral = (value: object) => JSON.stringify(value, null, 2);

/**
 * Generates the MutatingAdmissionPolicies that reapply the planned controller flags and resources when clusterctl
 * upgrades a provider. Returns no file if Kubernetes is too old for the policies or the controllers are sharded.
 */
export function generateControllerAdmissionPolicies(context: ConfigGenerationInputs): ConfigFile[] {
  if (!isVersionAtLeast(context.versions.kubernetes, POLICY_SINCE) || context.plan.management.shards > 1) return [];
  const controllers = listControllersWithPlannedSettings(context)
    .filter(({component}) => component !== "bmo") // clusterctl does not upgrade the Bare Metal Operator
    .map((controller) => ({
      ...controller.row,
      flags: toCelLiteral(omitDefaultSettings(controller.settings).map(formatFlagArgument)),
      resources: toCelLiteral(toContainerResources(controller.resources)),
      replicas: chooseControllerReplicas(controller)
    }));
  return [renderManifestFile(CONTROLLER_ADMISSION_POLICY_PATH, context, {params: {controllers}})];
}
