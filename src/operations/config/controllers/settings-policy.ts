// Generates the admission policies that reapply the controller settings when clusterctl or NKP resets them.

import {isVersionAtLeast, toMinorVersion} from "../../../lib/inputs/catalog/versions.js";
import type {ConfigFile} from "../config-file.js";
import {type ConfigGenerationInputs, findPlatformInstaller} from "../context.js";
import {formatFlagArgument, omitDefaultSettings} from "../flags.js";
import {renderManifestFile} from "../template-renderer.js";
import {
  buildControllerAffinity,
  chooseControllerReplicas,
  listControllersWithPlannedSettings,
  toContainerResources
} from "./settings.js";

export const CONTROLLER_ADMISSION_POLICY_PATH = "controllers/settings-policy.yaml";

/** The first Kubernetes version that serves MutatingAdmissionPolicy by default. */
const POLICY_SINCE = "v1.36";

/** Formats a list or map of strings as a Common Expression Language (CEL) literal, whose syntax is the same as JSON. */
const toCelLiteral = (value: object) => JSON.stringify(value, null, 2);

/** Formats any JSON value in CEL, where the fields of a map can differ in type only if each is wrapped in `dyn()`. */
function toDynamicCel(value: unknown, indent = ""): string {
  if (Array.isArray(value)) return `[${value.map((item) => toDynamicCel(item, indent)).join(", ")}]`;
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const inner = `${indent}  `;
  const fields = Object.entries(value).map(([key, field]) => `${inner}"${key}": dyn(${toDynamicCel(field, inner)})`);
  return `{\n${fields.join(",\n")}\n${indent}}`;
}

/**
 * Generates the MutatingAdmissionPolicies that reapply the planned controller flags and resources when clusterctl
 * upgrades a provider. Returns no file if Kubernetes is too old for the policies or the controllers are sharded.
 */
export function generateControllerAdmissionPolicies(context: ConfigGenerationInputs): ConfigFile[] {
  if (!isVersionAtLeast(context.versions.kubernetes, POLICY_SINCE) || context.plan.management.shards > 1) return [];
  const controllers = listControllersWithPlannedSettings(context)
    .filter(({component}) => component !== "bmo") // clusterctl does not upgrade the Bare Metal Operator
    .map((controller) => {
      const {podAntiAffinity, nodeAffinity} = buildControllerAffinity(controller, context);
      return {
        ...controller.row,
        minorVersion: toMinorVersion(controller.version),
        flags: toCelLiteral(omitDefaultSettings(controller.settings).map(formatFlagArgument)),
        resources: toCelLiteral(toContainerResources(controller.resources)),
        replicas: chooseControllerReplicas(controller, context),
        podAntiAffinity: toDynamicCel(podAntiAffinity),
        nodeAffinity: nodeAffinity && toDynamicCel(nodeAffinity)
      };
    });
  const params = {controllers, isInstaller: findPlatformInstaller(context) !== undefined};
  return [renderManifestFile(CONTROLLER_ADMISSION_POLICY_PATH, context, {params})];
}
