// Lists the hypervisor licenses that are ordered with new servers.

import {sum} from "d3-array";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {usesBareMetalNodes} from "../../../inputs/scenario/scenario.js";
import {findServersOfLine} from "../../../model/cost/hosts.js";
import {getLicensedCores} from "../../../model/cost/licensed-cores.js";
import {getHypervisorName, HYPERVISOR_LICENSE_NAME, hasHypervisorLicensePrice} from "../../../model/cost/licenses.js";
import type {Plan} from "../../../model/plan/values.js";
import {roundToNearestCent, type ServerOrCloudCommitment} from "../prepayments.js";
import {type Holding, mergeHoldings, type Product, type UndatedItem} from "./item.js";
import {findServersOfAsset} from "./prepaid-items.js";

function describeLicense(region: string, {scenario}: Plan, catalog: Catalog): Product {
  return {
    kind: "license",
    name: HYPERVISOR_LICENSE_NAME,
    specification: getHypervisorName(region, scenario, catalog),
    region,
    unit: "cores",
    ...(!hasHypervisorLicensePrice(scenario, catalog.prices) && {priceNote: "Not priced"})
  };
}

/** Lists the licensed cores of each region, which cover its servers of every model. */
export function listLicenseHoldings(lots: readonly ServerOrCloudCommitment[], plan: Plan, catalog: Catalog): Holding[] {
  if (usesBareMetalNodes(plan.scenario)) return [];

  const holdings = lots.flatMap((lot) => {
    const servers = lot.family === "hosts" && findServersOfAsset(lot, plan);
    if (!servers) return [];
    const cores = getLicensedCores(servers.cores, lot.region, plan.scenario, catalog);
    return {product: describeLicense(lot.region, plan, catalog), quantity: lot.units * cores, unitMonthly: 0};
  });
  return mergeHoldings(holdings);
}

/**
 * Returns a server order followed by the license for its cores, which takes over its part of the monthly payment. Any
 * other item is returned as it is.
 *
 * @param held The servers after the order.
 */
export function addHypervisorLicense(
  item: UndatedItem,
  held: readonly ServerOrCloudCommitment[],
  plan: Plan,
  catalog: Catalog
): UndatedItem[] {
  const {cost, scenario} = plan;
  const {region, quantity} = item;
  const servers = item.kind === "server" && (cost?.hosts.find((hosts) => hosts.region === region) ?? cost?.hosts[0]);
  if (!servers || usesBareMetalNodes(scenario)) return [item];

  const usd = sum(cost?.lines ?? [], (line) =>
    line.kind === "licence" && findServersOfLine(line, cost?.hosts ?? []) === servers ? line.month.plan : 0
  );
  const monthly = roundToNearestCent((usd * quantity) / (servers.hosts.plan || 1));
  const license: UndatedItem = {
    ...describeLicense(region, plan, catalog),
    quantity: quantity * getLicensedCores(servers.cores, region, scenario, catalog),
    total: listLicenseHoldings(held, plan, catalog).find(({product}) => product.region === region)?.quantity,
    upfront: 0,
    monthly
  };
  return [{...item, monthly: roundToNearestCent(item.monthly - monthly)}, license];
}
