// Checks that every node size leaves allocatable CPU and memory after the kubelet and DaemonSets take their share.

import {greatest, least, sum} from "d3-array";
import {formatUpToTenDecimals} from "../../../common/text/format.js";
import type {Catalog} from "../../catalog/tables.js";
import type {Scenario, ScenarioInput} from "../fields.js";
import {listEnabledComponentIds, resolvePlatformId} from "../platform.js";
import {completeScenario} from "../scenario.js";
import type {OverrideProblem} from "./bounds.js";
import {indexAcceptedParameters} from "./parameters.js";

const resources = [
  {name: "CPU", column: "cores", unit: "vCPU", ruleName: "vcpu"},
  {name: "memory", column: "memoryGiB", unit: "GiB", ruleName: "memory"}
] as const;

type Resource = (typeof resources)[number];

/**
 * Returns the override or component count that leaves a node without allocatable capacity, or `undefined` if there is
 * none. The smallest usable node size is the first whole number above the per-node overhead.
 */
export function findNodeCapacityProblem(input: ScenarioInput, catalog: Catalog): OverrideProblem | undefined {
  const {overrides = {}, components = {}} = input;
  if (!Object.keys(overrides).length && Object.values(components).every((count) => count <= 1)) return undefined;

  const scenario = completeScenario(input, catalog);
  return resources.map((resource) => checkResource(resource, scenario, catalog)).find(Boolean);
}

function checkResource(resource: Resource, scenario: Scenario, catalog: Catalog): OverrideProblem | undefined {
  const {name, column, unit} = resource;
  const {overrides, components} = scenario;
  const getDefault = (id: string) => Number(indexAcceptedParameters(catalog).get(id)?.defaultValue);
  const getValue = (id: string) => overrides[id] ?? getDefault(id);
  const format = (amount: number) => `${formatUpToTenDecimals(amount)} ${unit}`;

  const requests = listPerNodeComponentIds(scenario, catalog).map((component) => {
    const id = `component/${component}/${column}`;
    return {component, id, amount: getValue(id) * (components[component] ?? 1)};
  });
  const overhead = sum(requests, ({amount}) => amount);
  const smallest = Math.floor(overhead + 1e-9) + 1;
  const sizeId = least(listNodeSizeIds(resource, scenario), getValue);
  if (!sizeId || getValue(sizeId) >= smallest) return undefined;

  // Name the node size if the user set it, and otherwise the request that the user raised the most.
  const raised = greatest(requests, ({id, amount}) => amount - getDefault(id));
  const cause = `the kubelet and DaemonSets reserve ${format(overhead)} per node`;
  if (sizeId in overrides || !raised) {
    const message = `${sizeId} must be at least ${format(smallest)}, got ${getValue(sizeId)}, because ${cause}`;
    return {field: "overrides", id: sizeId, message};
  }

  const field = getValue(raised.id) > getDefault(raised.id) ? "overrides" : "components";
  const id = field === "overrides" ? raised.id : raised.component;
  const remedy = `Lower it, or raise ${sizeId} from ${getValue(sizeId)} to at least ${format(smallest)}`;
  return {field, id, message: `${id} = ${scenario[field][id]} leaves no allocatable ${name}: ${cause}. ${remedy}`};
}

/** Lists the parameters that set or cap a node's size. Minimum sizes are omitted, because nodes grow beyond them. */
function listNodeSizeIds({ruleName}: Resource, {priceBook, hostedControlPlanes}: Scenario): string[] {
  const ids = [`rule/worker-${ruleName}`, `rule/node-${ruleName}-cap`];
  if (ruleName === "vcpu") ids.push("rule/metrics-node-vcpu");
  if (priceBook === "onprem") ids.push(`rule/largest-${ruleName}-onprem`);
  if (hostedControlPlanes !== "managed") ids.push(`rule/hosted-node-${ruleName}`);
  return ids;
}

function listPerNodeComponentIds(scenario: Scenario, {platforms, components}: Catalog): string[] {
  const platform = platforms.find(({id}) => id === resolvePlatformId(scenario));
  const enabled = platform ? listEnabledComponentIds(scenario, platform) : [];
  return components.filter(({id, per}) => per === "node" && enabled.some((other) => other === id)).map(({id}) => id);
}
