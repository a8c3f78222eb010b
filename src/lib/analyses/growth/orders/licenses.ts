// Lists the hypervisor licenses that are ordered with new servers.

import {sum} from "d3-array";
import type {Catalog} from "../../../inputs/catalog/tables.js";
import {usesBareMetalNodes} from "../../../inputs/scenario/scenario.js";
import {findServersOfLine} from "../../../model/cost/hosts.js";
import {getLicensedCores} from "../../../model/cost/licensed-cores.js";
import {getHypervisorName, HYPERVISOR_LICENSE_NAME, hasHypervisorLicensePrice} from "../../../model/cost/licenses.js";
import type {Plan} from "../../../model/plan/values.js";
import {roundToNearestCent} from "../prepayments.js";
import type {Holding, UndatedItem} from "./item.js";

/**
 * Returns a server order followed by the license for its cores, which takes over its part of the monthly payment. Any
 * other item is returned as it is.
 */
export function addHypervisorLicense(item: UndatedItem, {cost, scenario}: Plan, catalog: Catalog): UndatedItem[] {
  const {region, quantity, total} = item;
  const servers = item.kind === "server" && (cost?.hosts.find((hosts) => hosts.region === region) ?? cost?.hosts[0]);
  if (!servers || usesBareMetalNodes(scenario)) return [item];

  const usd = sum(cost?.lines ?? [], (line) =>
    line.kind === "licence" && findServersOfLine(line, cost?.hosts ?? []) === servers ? line.month.plan : 0
  );
  const monthly = roundToNearestCent((usd * quantity) / (servers.hosts.plan || 1));
  const cores = getLicensedCores(servers.cores, region, scenario, catalog);
  const license: UndatedItem = {
    kind: "license",
    name: HYPERVISOR_LICENSE_NAME,
    specification: getHypervisorName(region, scenario, catalog),
    region,
    unit: "cores",
    ...(!hasHypervisorLicensePrice(scenario, catalog.prices) && {priceNote: "Not priced"}),
    quantity: quantity * cores,
    total: total && total * cores,
    upfront: 0,
    monthly
  };
  return [{...item, monthly: roundToNearestCent(item.monthly - monthly)}, license];
}

/** Returns servers that the user has, followed by the license for their cores. Anything else is returned as it is. */
export function addHeldLicense({product, quantity}: Holding, plan: Plan, catalog: Catalog): Holding[] {
  const items = addHypervisorLicense({...product, quantity, total: quantity, upfront: 0, monthly: 0}, plan, catalog);
  return items.map(({quantity, total, upfront, monthly, ...item}) => ({product: item, quantity, unitMonthly: 0}));
}
