// Writes the parts of a decision memo that call for action: what to approve, and how to add failover capacity.

import {MONTHS_PER_YEAR} from "../../common/engine/common-formulas.js";
import {formatLongDate} from "../../common/text/dates.js";
import {lowerFirst} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {ScenarioInput} from "../../inputs/scenario/fields.js";
import {addMonths, formatForecastDate} from "../../model/base/forecast-dates.js";
import {automaticPlacement} from "../designs/assessment/trade-offs.js";
import {priceOffer} from "../designs/offers/offer.js";
import {buildActionPlan} from "../growth/actions.js";
import type {GrowthForecast} from "../growth/forecast.js";

/** States what the memo's readers are asked to approve: the design and its hardware, or only what is added to theirs. */
export function describeRequestedDecision(forecast: GrowthForecast, lacksFailover: boolean): string {
  const {catalog, growth} = forecast;
  const purchases = buildActionPlan(forecast, catalog).filter(({kind}) => kind === "order" || kind === "reserve");
  const steps = purchases.filter(({neededBy}) => neededBy <= growth.start).map(({what}) => lowerFirst(what));
  const {approved} = growth.scenario;
  const hasOwned = forecast.installed.length > 0;
  const id = !hasOwned ? "memo-decision" : steps.length ? "memo-decision/addition" : "memo-decision/nothing";
  const approvedOn = approved && formatLongDate(approved.date);
  const decision = formatMessage(catalog, id, {steps, lacksFailover, approvedOn});

  // A purchase that is due within a year affects the same budget.
  const inOneYear = addMonths(growth.today, MONTHS_PER_YEAR);
  const next = purchases.find(({neededBy, date}) => neededBy > growth.start && date <= inOneYear);
  const followUp =
    next &&
    formatMessage(catalog, "memo-next-purchase", {date: formatForecastDate(next.date), step: lowerFirst(next.what)});
  return [decision, followUp].filter(Boolean).join(" ");
}

/** The change that lets other management clusters take over from a failed one, with its cost. */
export interface FailoverOffer {
  readonly text: string;
  readonly changes: ScenarioInput;
}

/** Prices the requirement to survive the loss of a management cluster. Returns `undefined` if no reserve meets it. */
export function offerFailover({growth, money, catalog}: GrowthForecast): FailoverOffer | undefined {
  const {scenario, today} = growth;
  if (!money || scenario.survive !== "none") return undefined;

  const isFixed = scenario.managementClusters !== "auto" || ["single", "sharded"].includes(scenario.layout);
  const changes: ScenarioInput = {
    survive: "management-cluster",
    failoverReserve: "auto",
    ...(isFixed && !scenario.lockHardware && automaticPlacement)
  };
  const {design, priceWithTco: price} = priceOffer(scenario, changes, catalog, today);
  if (design.fault || design.misses.some(({requirement}) => requirement === "survive")) return undefined;

  const params = {clusters: design.managementClusters, price};
  return {text: formatMessage(catalog, "memo-failover", params), changes};
}
