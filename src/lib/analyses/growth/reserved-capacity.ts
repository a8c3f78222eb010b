// Works out the capacity to order in addition to today's VMs, so that each order lasts until the next.

import {max, sum} from "d3-array";
import {GLOBAL_REGION} from "../../inputs/scenario/parse.js";
import {computeTotalDiskGiB} from "../../model/cost/disk-size.js";
import {hasExistingHostInventory} from "../../model/cost/existing-hosts.js";
import {selectItems} from "../../model/cost/line-items.js";
import {listExistingNodeGroups} from "../../model/nodes/existing-nodes.js";
import type {Plan} from "../../model/plan/plan.js";
import type {GrowthForecast} from "./forecast.js";

const hostResources = ["vcpu", "memoryGiB", "diskGiB", "objectTB"] as const;
type HostResource = (typeof hostResources)[number];

interface ExtraCapacity {
  readonly resource: HostResource;
  readonly quantity: number;
}

/** Capacity that a region requires by the ISO date `until`, but not today. */
export interface CapacityForGrowth extends ExtraCapacity {
  readonly region: string;
  readonly until: string;
}

/** Lists how far each region's peak before the second order exceeds today's plan. Servers are not included. */
export function listCapacityForGrowth(forecast: GrowthForecast): CapacityForGrowth[] {
  const {purchases, months, growth} = forecast;
  const [first] = purchases;
  if (first?.month !== 0) return [];

  const covered = months.slice(0, first.lastsTo + 1);
  const until = covered.at(-1)?.fleet.date ?? growth.start;
  const resources = hostResources.filter(
    (resource) => reservesHostCapacity(forecast) || (resource === "objectTB" && first.ordersObjects)
  );
  return growth.scenario.regions.flatMap(({name: region}) =>
    resources.flatMap((resource) => {
      const required = covered.map(({plan}) => sumRequiredInRegion(resource, region, plan));
      const quantity = Math.ceil((max(required) ?? 0) - (required[0] ?? 0));
      return quantity > 0 ? {region, resource, quantity, until} : [];
    })
  );
}

/** A plan that lists its hosts or nodes grows into them, so it has no reservation to enlarge. */
function reservesHostCapacity({purchases: [first], growth: {scenario}}: GrowthForecast): boolean {
  return Boolean(first?.reserved) && !hasExistingHostInventory(scenario) && !listExistingNodeGroups(scenario).length;
}

function sumRequiredInRegion(resource: HostResource, name: string, {lineItems, scenario}: Plan): number {
  const items = selectItems(lineItems, "hardware").filter(
    ({required: {region}}) => (region === GLOBAL_REGION ? scenario.regions[0]?.name : region) === name
  );
  if (resource === "objectTB") return sum(items, ({required}) => required.objectTB?.plan);

  const lines = items.flatMap(({machines}) => machines ?? []);
  if (resource === "diskGiB") return computeTotalDiskGiB(lines);
  return sum(lines, (line) => line.count.plan * line[resource].plan);
}
