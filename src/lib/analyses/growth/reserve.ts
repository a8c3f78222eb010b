// Describes the hardware to reserve or order now, for pages and files that also show what is required today.

import {sum} from "d3-array";
import {formatMessage} from "../../inputs/catalog/messages.js";
import {formatForecastDate} from "../../model/base/forecast-dates.js";
import {roundUpQuantity} from "../../model/cost/disk-size.js";
import {sumReservedCapacity} from "../../model/evaluation/host-usage.js";
import type {Plan} from "../../model/plan/plan.js";
import type {HardwarePrepurchasedForGrowth} from "../bom/bom.js";
import type {GrowthForecast} from "./forecast.js";
import {findExtraHostPurchase} from "./money.js";
import {sumCapacity, sumQuantity} from "./orders/describe.js";
import {type CapacityKind, capacityKinds} from "./orders/item.js";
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
 * that hardware is no more than today's fleet requires.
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

/**
 * Returns the plan of the largest fleet that the first purchase or reservation supports, or `undefined` if that
 * purchase covers only today's fleet.
 */
export function findLargestPlanOnInitialHardware(forecast: GrowthForecast): Plan | undefined {
  return describeHardwareToReserveNow(forecast) && forecast.periods[0].plan;
}

/** Capacity that the first order includes beyond the hardware of one plan. */
export interface ExtraCapacity {
  readonly region: string;
  readonly kind: CapacityKind;
  readonly quantity: number;
}

/** Subtracts a plan's hardware from the capacity that is held after the first order. Servers are not included. */
export function listCapacityBeyondPlan(forecast: GrowthForecast, planned: Plan): ExtraCapacity[] {
  return getOrder(forecast, 0).flatMap(({kind: itemKind, region, total: quantity = 0}) => {
    const kind = capacityKinds.find((candidate) => candidate === itemKind);
    if (!kind) return [];
    const load = planned.design.hosted.find((other) => other.region === region);
    // The order list states today's object storage without rounding.
    const listed = load ? sumReservedCapacity(load)[kind] : 0;
    return quantity > roundUpQuantity(listed) ? {region, kind, quantity: roundUpQuantity(quantity - listed)} : [];
  });
}

/**
 * Returns the part of the first order that the hardware of `planned` does not account for: other servers, or host
 * capacity that peaks in another month. Returns `undefined` if there is none.
 */
export function findRestOfFirstOrder(
  forecast: GrowthForecast,
  planned: Plan
): HardwarePrepurchasedForGrowth | undefined {
  const {money, current} = forecast;
  const {paid: today} = findExtraHostPurchase(current, money) ?? {};
  const difference = Math.round((money?.atStart ?? 0) + (today?.usd ?? 0) - (planned.cost?.upfront.plan ?? 0));
  const usd = Math.max(0, difference);
  // A larger fleet can also use servers that the user has, but does not need yet.
  const paid = today && {paid: {...today, usd: today.usd + usd - difference}};
  const extra = listCapacityBeyondPlan(forecast, planned);
  const total = (wanted: CapacityKind) => sum(extra, ({kind, quantity}) => (kind === wanted ? quantity : 0));
  const capacity = {vcpu: total("vcpu"), memoryGiB: total("memoryGiB"), diskGiB: total("diskGiB")};

  if (Object.values(capacity).some(Boolean)) return {name: "Capacity for later growth", usd, capacity, ...paid};
  return usd || paid ? {name: "Other servers in the first order", usd, ...paid} : undefined;
}
