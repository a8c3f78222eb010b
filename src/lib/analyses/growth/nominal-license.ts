// Tells whether the nominal license price decided a plan's server, and prices the server that it ruled out.

import {sum} from "d3-array";
import {formatUsd} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {describeServerSize} from "../../inputs/scenario/server-spec.js";
import {HYPERVISOR_LICENSE_PRICE_ID} from "../../model/cost/licensed-cores.js";
import {getServerModel} from "../../model/plan/hardware.js";
import {plan} from "../../model/plan/plan.js";
import {formatNominalPrice} from "../explain/effects.js";
import {forecastGrowth, type GrowthForecast} from "./forecast.js";

/** Describes the servers that the plan would buy without a license cost, or returns "" if they are the same model. */
export function describeServerWithoutLicense({bomPlan, growth}: GrowthForecast, catalog: Catalog): string {
  const {inputs, today} = bomPlan;
  const price = formatNominalPrice(today, catalog);
  if (price === undefined) return "";

  const unlicensed = {...inputs, prices: {...inputs.prices, [HYPERVISOR_LICENSE_PRICE_ID]: 0}};
  if (getServerModel(plan(unlicensed, catalog)) === getServerModel(today)) return "";

  const {money, bomPlan: other} = forecastGrowth(unlicensed, catalog, growth.today);
  const servers = other.ordered.cost?.hosts.filter(({ownedId}) => !ownedId) ?? [];
  const [first] = servers;
  if (!money || !first) return "";

  return formatMessage(catalog, "nominal-license-decided", {
    price,
    servers: `${sum(servers, ({hosts}) => hosts.plan)} × ${describeServerSize(first)}`,
    upfront: formatUsd(money.atStart),
    tco: formatUsd(money.tco)
  });
}
