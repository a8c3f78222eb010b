// Computes the parts of the Overview that take many plans. They run in a worker, the forecast first.

import type {AddedPurchase} from "../bom/bom.js";
import {failureOf} from "../failure/failure.js";
import {survivedSentence} from "../failure/messages.js";
import {type Action, scheduleActions} from "../growth/actions.js";
import {quotaWords} from "../growth/existing-node-check.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {answerOf} from "../growth/headline.js";
import {forecastHeadroom, type Room, type RoomRow} from "../growth/headroom/table.js";
import type {GrowthMonth} from "../growth/inventory.js";
import {findAddedPurchase, type Money} from "../growth/money.js";
import {describeReserveNow, findReservedPlan, type ReserveNow} from "../growth/reserve.js";
import {canaryOffer, managedOffer, platformShare, tierRows} from "../plan/tiers.js";
import type {Scenario} from "../scenario/fields.js";

/** The capacity, cost and action plan that the Overview page shows. */
export interface Forecast extends Pick<Room, "enough" | "months" | "shortages"> {
  /** The headline costs, or `undefined` without prices. */
  readonly money: Money | undefined;
  readonly addedPurchase: AddedPurchase | undefined;
  readonly reserve: ReserveNow | undefined;
  /**
   * The fleet that `reserve` covers and the server model that it is planned on, from which a page can build its BOM.
   */
  readonly reservedFor: {readonly scenario: Scenario; readonly server: string | undefined} | undefined;
  readonly actions: readonly Action[];
  /** Whether the hardware is enough and until when, in a sentence or two. */
  readonly verdict: string;
}

/** Extracts the capacity, cost and action plan for the Overview page from a forecast. */
export function summarizeForecast(forecast: GrowthForecast): Forecast {
  const {money, catalog} = forecast;
  const {plan} = forecast.months[0] as GrowthMonth;
  const {enough, months, shortages} = forecastHeadroom(forecast);
  const reserved = findReservedPlan(forecast);
  return {
    enough,
    months,
    shortages,
    money,
    addedPurchase: findAddedPurchase(plan, money),
    reserve: describeReserveNow(forecast),
    reservedFor: reserved && {scenario: reserved.scenario, server: reserved.cost?.hosts[0]?.server},
    actions: scheduleActions(forecast, catalog),
    verdict: [quotaWords(plan, catalog), answerOf(forecast).heading].filter(Boolean).join(" ")
  };
}

/** The secondary results of the Overview page, which are computed after the forecast. */
export interface OverviewDetails {
  readonly utilization: readonly RoomRow[];
  /** What switching a tier on would add, in words, by the id of each tier that is off. */
  readonly tierPrices: Readonly<Record<string, string>>;
  readonly managed: ReturnType<typeof managedOffer>;
  readonly canary: ReturnType<typeof canaryOffer>;
  /** Which platform is assumed; `undefined` if the user chose one. */
  readonly platform: string | undefined;
  /** Which failures the management plane tolerates. */
  readonly resilience: string;
}

/** Computes the utilization, optional tier prices and failure tolerance for the Overview page. */
export function computeOverviewDetails(forecast: GrowthForecast): OverviewDetails {
  const {catalog} = forecast;
  const {plan} = forecast.months[0] as GrowthMonth;
  const prices = tierRows(plan, catalog).flatMap(({id, added}) => (added ? [[id, added.price]] : []));
  return {
    utilization: forecastHeadroom(forecast).rows,
    tierPrices: Object.fromEntries(prices),
    managed: managedOffer(plan, catalog),
    canary: canaryOffer(plan, catalog),
    platform: platformShare(plan, catalog),
    resilience: survivedSentence(failureOf(plan, catalog), catalog)
  };
}
