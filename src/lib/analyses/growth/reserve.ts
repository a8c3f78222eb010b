// Describes the hardware to reserve or order now, for the reports and files whose BOM is sized for today's fleet.

import {sum} from "d3-array";
import {formatMessage} from "../../inputs/catalog/messages.js";
import {formatForecastDate} from "../../model/base/forecast-dates.js";
import type {GrowthForecast} from "./forecast.js";
import {sumCapacity, sumQuantity} from "./orders/describe.js";
import type {CapacityKind} from "./orders/item.js";
import {coversGrowth, findLastCoveredMonth, getOrder} from "./orders/schedule.js";

/** The hardware to reserve or order now, which also covers growth up to a stated month. */
export type HardwareToReserveNow = {
  /** The last month that the hardware covers, such as "July 2028". */
  readonly until: string;
  /** The hardware as text, such as "196 vCPU, 872 GiB RAM" or "20 servers". */
  readonly hardware: string;
  /** The vCPUs to reserve on existing hosts, or 0 if servers are ordered instead. */
  readonly vcpu: number;
  readonly memoryGiB: number;
};

/**
 * Describes the hardware to reserve or order now, and the last month of growth that it covers. Returns `undefined` if
 * that hardware is no more than the BOM lists.
 */
export function describeHardwareToReserveNow(forecast: GrowthForecast): HardwareToReserveNow | undefined {
  const {money, catalog} = forecast;
  if (!money || !coversGrowth(forecast)) return undefined;

  const lastCovered = findLastCoveredMonth(forecast, 0);
  const {vcpu, memoryGiB} = sumCapacity(getOrder(forecast, 0));
  const owned = (kind: CapacityKind) =>
    sum(forecast.installed, ({product, quantity}) => (product.kind === kind ? quantity : 0));
  const {servers} = money;
  const instances = sumQuantity(getOrder(forecast, 0), "instance");
  if (!servers && vcpu <= 0 && memoryGiB <= 0 && instances <= 0) return undefined;

  const totals = {
    totalServers: money?.ownedServers && money.ownedServers + servers,
    totalVcpu: owned("vcpu") && owned("vcpu") + vcpu
  };

  return {
    until: formatForecastDate(lastCovered.fleet.date),
    hardware: formatMessage(catalog, "reserve-now/hardware", {
      servers,
      instances,
      vcpu,
      memoryGiB,
      ...totals,
      isHybrid: money?.isHybrid
    }),
    vcpu,
    memoryGiB
  };
}
