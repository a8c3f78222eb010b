// Adds up a forecast's ledger by purchase.

import {sum} from "d3-array";
import type {GrowthForecast} from "../../src/lib/analyses/growth/forecast.js";
import type {OrderItem, OrderItemKind} from "../../src/lib/analyses/growth/orders/item.js";
import {computePurchaseDeadline} from "../../src/lib/analyses/growth/orders/ledger.js";
import {getOrder, listPurchaseMonths} from "../../src/lib/analyses/growth/orders/schedule.js";
import type {OrderDeadline} from "../../src/lib/model/fleet/projection.js";

interface ForecastPurchase extends OrderDeadline {
  /** The last month before the next purchase. */
  readonly lastsTo: number;
  readonly items: readonly OrderItem[];
  /** The one-time payment in USD, without renewals. */
  readonly upfront: number | undefined;
}

export function listForecastPurchases(forecast: GrowthForecast): ForecastPurchase[] {
  const starts = listPurchaseMonths(forecast);
  return forecast.months
    .filter(({fleet}) => starts.includes(fleet.month))
    .map(({fleet, paid}, index) => ({
      ...computePurchaseDeadline(fleet, forecast),
      lastsTo: (starts[index + 1] ?? forecast.months.length) - 1,
      items: getOrder(forecast, fleet.month),
      upfront: paid?.purchased
    }));
}

/** Returns the quantity of one kind of item that is ordered up to and including a month. */
export function sumOrdered({orders}: GrowthForecast, kind: OrderItemKind, month: number, region?: string): number {
  const isCounted = (item: OrderItem) =>
    item.kind === kind && item.month <= month && item.region === (region ?? item.region);
  return sum(orders.filter(isCounted), ({quantity}) => quantity);
}
