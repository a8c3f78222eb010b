// Generates the script that sets memory requests and limits for platform pods whose caches grow with the fleet.

import {evaluateAsNumbers, toLowLikelyHigh} from "../../../lib/common/engine/value.js";
import {getDeploymentConfigParameterValue} from "../../../lib/inputs/catalog/flags.js";
import {createSizingContext} from "../../../lib/model/base/context.js";
import {findManagementClusterContext} from "../../../lib/model/base/environments.js";
import {findControllersOverMemoryLimit} from "../../../lib/model/demand/auxiliary-controllers.js";
import {
  countWatchedObjects,
  estimateComponentRequestRange,
  getPlatformWithEnabledComponents
} from "../../../lib/model/demand/platform.js";
import type {ConfigFile} from "../config-file.js";
import {type ConfigGenerationInputs, getLargestManagementClusterLoad, isFleetTooSmallToNeedTuning} from "../context.js";
import {renderScriptFile} from "../template-renderer.js";

/**
 * Generates limit-memory.sh, which sets memory requests and limits on platform pods whose caches grow with the fleet.
 * It also raises the default limits of additional controllers. Returns no file if no limit needs to change.
 */
export function generatePlatformPodMemoryLimitScript(config: ConfigGenerationInputs): ConfigFile[] {
  // Each memory limit covers the high estimate of the pod's cache plus its component's request. cert-manager is always
  // included, because clusterctl installs it.
  const {plan, catalog} = config;
  const demand = getLargestManagementClusterLoad(config);
  const context = findManagementClusterContext(demand.id, plan.management, createSizingContext(plan.scenario, catalog));
  const {components} = getPlatformWithEnabledComponents(context);
  const floor = getDeploymentConfigParameterValue(config, "manager-memory-floor");
  const step = getDeploymentConfigParameterValue(config, "manager-memory-step");
  const formatRounded = (...mib: number[]) => mib.map((amount) => step * Math.ceil(amount / step)).join(" ");

  const rows = catalog.components.filter(
    (row) => row.id === "cert-manager" || components.some((component) => component.row === row)
  );
  const commands = catalog.watchers.flatMap((pod) => {
    const row = rows.findLast(({id}) => pod.components.includes(id));
    const cacheMiB = (kB: number) =>
      (kB * 1_000 * evaluateAsNumbers(() => countWatchedObjects(pod, demand, context))) / 2 ** 20;
    if (!row) return [];
    return `limit_memory ${pod.selector} ${formatRounded(pod.requestMiB + cacheMiB(pod.likely), floor + 1_024 * row.memoryGiB + cacheMiB(pod.high))}`;
  });

  const operators = components.find(({row}) => row.id === "own");
  const gib =
    operators &&
    evaluateAsNumbers(() =>
      toLowLikelyHigh(estimateComponentRequestRange({...operators, count: undefined}, demand, context).memoryGiB)
    );
  const controllerCommands = findControllersOverMemoryLimit(plan.demand.managementClusters, catalog).flatMap(
    ({row, memoryMiB}) =>
      row.selector ? `limit_memory ${row.selector} ${formatRounded(memoryMiB.likely, floor + memoryMiB.high)}` : []
  );
  const calls = [...(isFleetTooSmallToNeedTuning(config) && !operators ? [] : commands), ...controllerCommands];
  const params = {calls, own: gib && formatRounded(1_024 * gib.likely, 1_024 * gib.high)};
  return calls.length === 0 ? [] : [renderScriptFile("controllers/limit-memory.sh", config, {params})];
}
