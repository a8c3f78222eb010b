// Prices the alternatives to a plan's new servers: smaller servers, and bare-metal nodes.

import {sort} from "d3-array";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {smallServerSizes} from "../cost/servers.js";
import {type Plan, plan} from "./plan.js";
import {diffPlans, type PricedScenarioChange} from "./tiers.js";

/** An alternative to the servers that a plan buys. */
export interface ServerPurchaseAlternative extends PricedScenarioChange {
  readonly id: "smaller-servers" | "bare-metal";
  /** Text that describes the servers and the change in cost. */
  readonly text: string;
}

/**
 * Lists the alternatives for a plan that buys hypervisor hosts. Smaller servers are listed only if they cost less.
 * Bare metal is listed at any cost, because it also saves a hypervisor, which the plan does not price.
 */
export function listServerPurchaseAlternatives(planned: Plan, catalog: Catalog): ServerPurchaseAlternative[] {
  const {scenario, cost} = planned;
  if (!cost?.hosts.length || scenario.bareMetal) return [];

  const priceAll = (id: ServerPurchaseAlternative["id"], inputs: readonly ScenarioInput[]) =>
    sort(
      inputs.flatMap((input) => priceOption(id, input, planned, catalog) ?? []),
      ({month}) => month
    );

  // Every cheaper size is listed, because the cheapest for today's fleet can cost more once the fleet grows.
  const sizes = scenario.serverSize === "auto" ? smallServerSizes : [];
  const smaller = priceAll(
    "smaller-servers",
    sizes.map((serverSize) => ({serverSize}))
  );
  const compact =
    scenario.managementTopology === "standard" ? [{bareMetal: true, managementTopology: "compact"} as const] : [];
  const bareMetal = priceAll("bare-metal", [{bareMetal: true}, ...compact]);

  return [...smaller.filter(({month}) => month < 0), ...bareMetal.slice(0, 1)];
}

/** Prices one alternative. Returns `undefined` if the nodes do not fit the requested servers. */
function priceOption(
  id: ServerPurchaseAlternative["id"],
  input: ScenarioInput,
  planned: Plan,
  catalog: Catalog
): ServerPurchaseAlternative | undefined {
  const changed = plan({...planned.scenario, ...input}, catalog);
  const [order] = changed.provisioned?.orders ?? [];
  if (!order || changed.cost?.unpriced.length) return undefined;
  if (input.serverSize && input.serverSize !== `${order.cores}-cores`) return undefined;

  const {month = 0, price} = diffPlans(planned, changed, catalog);
  const params = {servers: order.count.plan, cores: order.cores, isCompact: "managementTopology" in input, price};
  const label = formatMessage(catalog, `design-label/${id}`, params);
  return {id, input, month, price, label, text: formatMessage(catalog, `server-offer/${id}`, params)};
}
