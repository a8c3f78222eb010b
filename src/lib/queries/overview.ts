// Computes the parts of the Overview that take many plans. They run in a worker, the forecast first.

import type {AddedPurchase} from "../bom/bom.js";
import {analyzeFailures} from "../failure/failure.js";
import {describeFailureTolerance} from "../failure/messages.js";
import {type GrowthAction, scheduleActions} from "../growth/actions.js";
import {describeEtcdQuotaAlarm} from "../growth/existing-node-check.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {buildForecastVerdict} from "../growth/headline.js";
import {forecastHeadroom, type HeadroomForecast, type HeadroomRow} from "../growth/headroom/table.js";
import type {GrowthMonth} from "../growth/inventory.js";
import {type CostSummary, findAddedPurchase} from "../growth/money.js";
import {describeInitialReservation, findReservedPlan, type InitialReservation} from "../growth/reserve.js";
import {
  buildTierRows,
  type CanaryQuote,
  type CompactTopologyQuote,
  describeAssumedPlatformCost,
  type ManagedControlPlaneQuote,
  quoteCanaryCluster,
  quoteCompactTopology,
  quoteManagedControlPlane
} from "../plan/tiers.js";
import type {Scenario} from "../scenario/fields.js";

/** The capacity, cost and action plan that the Overview page shows. */
export interface OverviewForecast extends Pick<HeadroomForecast, "enough" | "months" | "shortages"> {
  /** The headline costs, or `undefined` without prices. */
  readonly money: CostSummary | undefined;
  readonly addedPurchase: AddedPurchase | undefined;
  readonly reserve: InitialReservation | undefined;
  /**
   * The fleet that `reserve` covers and the server model that it is planned on, from which a page can build its BOM.
   */
  readonly reservedFor: {readonly scenario: Scenario; readonly server: string | undefined} | undefined;
  readonly actions: readonly GrowthAction[];
  /** Whether the hardware is enough and until when, in a sentence or two. */
  readonly verdict: string;
}

/** Extracts the capacity, cost and action plan for the Overview page from a forecast. */
export function buildOverviewForecast(forecast: GrowthForecast): OverviewForecast {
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
    reserve: describeInitialReservation(forecast),
    reservedFor: reserved && {scenario: reserved.scenario, server: reserved.cost?.hosts[0]?.server},
    actions: scheduleActions(forecast, catalog),
    verdict: [describeEtcdQuotaAlarm(plan, catalog), buildForecastVerdict(forecast).heading].filter(Boolean).join(" ")
  };
}

/** The secondary results of the Overview page, which are computed after the forecast. */
export interface OverviewDetails {
  readonly utilization: readonly HeadroomRow[];
  /** What switching a tier on would add, in words, by the id of each tier that is off. */
  readonly tierPrices: Readonly<Record<string, string>>;
  readonly managed: ManagedControlPlaneQuote | undefined;
  readonly compact: CompactTopologyQuote | undefined;
  readonly canary: CanaryQuote | undefined;
  /** Which platform is assumed; `undefined` if the user chose one. */
  readonly platform: string | undefined;
  /** Which failures the management plane tolerates. */
  readonly resilience: string;
}

/** Computes the utilization, optional tier prices and failure tolerance for the Overview page. */
export function computeOverviewDetails(forecast: GrowthForecast): OverviewDetails {
  const {catalog} = forecast;
  const {plan} = forecast.months[0] as GrowthMonth;
  const prices = buildTierRows(plan, catalog).flatMap(({id, added}) => (added ? [[id, added.price]] : []));
  return {
    utilization: forecastHeadroom(forecast).rows,
    tierPrices: Object.fromEntries(prices),
    managed: quoteManagedControlPlane(plan, catalog),
    compact: quoteCompactTopology(plan, catalog),
    canary: quoteCanaryCluster(plan, catalog),
    platform: describeAssumedPlatformCost(plan, catalog),
    resilience: describeFailureTolerance(analyzeFailures(plan, catalog), catalog)
  };
}
