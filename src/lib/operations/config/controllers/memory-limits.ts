import {configRule} from "../../../catalog/flags.js";
import {estimateOf, evaluateAsNumbers} from "../../../engine/value.js";
import {createSizingContext} from "../../../sizing/base/context.js";
import {contextOfPart} from "../../../sizing/base/environments.js";
import {requestRange, resolvePlatform, watchedBy} from "../../../sizing/demand/platform.js";
import type {ConfigFile} from "../config-file.js";
import {type ConfigContext, isSmall, largestDemand} from "../context.js";
import {scriptFile} from "../yaml.js";

/** A limit holds the high end of the pod's cache beside all that its component asks for. clusterctl brings cert-manager. */
export function memoryLimits(config: ConfigContext): ConfigFile[] {
  const {plan, catalog} = config;
  const demand = largestDemand(config);
  const context = contextOfPart(demand.id, plan.management, createSizingContext(plan.scenario, catalog));
  const {components} = resolvePlatform(context);
  const [floor, step] = [configRule(config, "manager-memory-floor"), configRule(config, "manager-memory-step")];
  const inSteps = (...mib: number[]) => mib.map((one) => step * Math.ceil(one / step)).join(" ");
  const rows = catalog.components.filter(
    (row) => row.id === "cert-manager" || components.some((one) => one.row === row)
  );
  const calls = catalog.watchers.flatMap((pod) => {
    const row = rows.findLast(({id}) => pod.components.includes(id));
    const cache = (kB: number) => (kB * 1_000 * evaluateAsNumbers(() => watchedBy(pod, demand, context))) / 2 ** 20;
    if (!row) return [];
    return `limit_memory ${pod.selector} ${inSteps(pod.requestMiB + cache(pod.likely), floor + 1_024 * row.memoryGiB + cache(pod.high))}`;
  });
  const operators = components.find(({row}) => row.id === "own");
  const gib =
    operators &&
    evaluateAsNumbers(() => estimateOf(requestRange({...operators, count: undefined}, demand, context).memoryGiB));
  const places = {calls, own: gib && inSteps(1_024 * gib.likely, 1_024 * gib.high)};
  return isSmall(config) && !operators ? [] : [scriptFile("controllers/limit-memory.sh", config, {places})];
}
