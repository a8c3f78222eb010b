// Generates the patches that give the Flux controllers the capacity that the plan reserves for them.

import {type ConfigFile, createConfigFile} from "../config-file.js";
import type {ConfigGenerationInputs} from "../context.js";
import {renderKubernetesObjectsByTemplateId, toYaml} from "../template-renderer.js";
import {findPlannedPlatformComponent} from "./components.js";
import {type ContainerResourceWeights, computeContainerRequests, toContainerResourceRequests} from "./requests.js";

type FluxController = ContainerResourceWeights & {readonly name: string};

/**
 * Generates the patches that give the Flux controllers their planned CPU and memory. Returns no file if the plan does
 * not include Flux.
 */
export function generateFluxResourcePatches(context: ConfigGenerationInputs): ConfigFile[] {
  const component = findPlannedPlatformComponent("flux", context);
  if (!component) return [];

  const controllers = renderKubernetesObjectsByTemplateId(context.tables, "flux-controllers", {}) as FluxController[];
  const patches = controllers.map((controller) => {
    const resources = {
      ...toContainerResourceRequests(computeContainerRequests(controller, controllers, component)),
      limits: null
    };
    return {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: {name: controller.name, namespace: "flux-system"},
      spec: {template: {spec: {containers: [{name: "manager", resources}]}}}
    };
  });
  const about =
    "The planned requests for the Flux controllers. Copy this file to the flux-system directory that flux bootstrap creates, and list it under patches in that directory's kustomization.yaml.";
  return [createConfigFile({path: "values/flux-patches.yaml", text: toYaml(...patches), about})];
}
