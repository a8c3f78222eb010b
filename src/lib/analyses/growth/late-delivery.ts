// Warns if a running fleet outgrows its hardware before an order can arrive.

import {formatLongDate} from "../../common/text/dates.js";
import {addMonths} from "../../model/base/forecast-dates.js";
import {computeDeliveryDate} from "../../model/fleet/projection.js";
import type {GrowthForecast} from "./forecast.js";
import {hasLeadTime} from "./orders/ledger.js";
import {getRunway} from "./runway.js";

/** Returns a sentence with the earliest delivery date, or "" if the next order arrives in time. */
export function describeLateDelivery(forecast: GrowthForecast): string {
  const {growth, stock, orders, months} = forecast;
  const arrival = computeDeliveryDate(growth.scenario, growth.today);
  const isLate = orders.some((item) => hasLeadTime(item) && addMonths(growth.start, item.month) < arrival);
  if (!stock.isBuilt || !isLate) return "";

  const month = months.find(({fleet}) => fleet.date >= arrival)?.fleet.month ?? growth.settings.horizon;
  const runsOut = getRunway(forecast)
    .listThrough(month)
    .some(({kind}) => kind === "hardware" || kind === "management");
  return runsOut
    ? `Capacity runs out before an order can arrive. The earliest delivery is on ${formatLongDate(arrival)}.`
    : "";
}
