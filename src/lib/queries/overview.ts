/** Computes the parts of the Overview that take many plans. They run in a worker, the forecast first. */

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

export interface Forecast extends Pick<Room, "enough" | "months" | "shortages"> {
  /** `undefined` without prices. */
  readonly money: Money | undefined;
  readonly addedPurchase: AddedPurchase | undefined;
  readonly reserve: ReserveNow | undefined;
  /** The fleet that `reserve` covers and the server model that it is planned on, from which a page can build its BOM. */
  readonly reservedFor: {readonly scenario: Scenario; readonly server: string | undefined} | undefined;
  readonly actions: readonly Action[];
  /** Whether the hardware is enough and until when, in a sentence or two. */
  readonly verdict: string;
}

export function summarizeForecast(ahead: GrowthForecast): Forecast {
  const {money, catalog} = ahead;
  const {plan} = ahead.months[0] as GrowthMonth;
  const {enough, months, shortages} = forecastHeadroom(ahead);
  const reserved = findReservedPlan(ahead);
  return {
    enough,
    months,
    shortages,
    money,
    addedPurchase: findAddedPurchase(plan, money),
    reserve: describeReserveNow(ahead),
    reservedFor: reserved && {scenario: reserved.scenario, server: reserved.cost?.hosts[0]?.server},
    actions: scheduleActions(ahead, catalog),
    verdict: [quotaWords(plan, catalog), answerOf(ahead).heading].filter(Boolean).join(" ")
  };
}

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

export function computeOverviewDetails(ahead: GrowthForecast): OverviewDetails {
  const {catalog} = ahead;
  const {plan} = ahead.months[0] as GrowthMonth;
  const prices = tierRows(plan, catalog).flatMap(({id, added}) => (added ? [[id, added.price]] : []));
  return {
    utilization: forecastHeadroom(ahead).rows,
    tierPrices: Object.fromEntries(prices),
    managed: managedOffer(plan, catalog),
    canary: canaryOffer(plan, catalog),
    platform: platformShare(plan, catalog),
    resilience: survivedSentence(failureOf(plan, catalog), catalog)
  };
}
