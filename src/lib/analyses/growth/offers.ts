// Checks a proposed saving against the forecast. A design that is cheaper today can cost more as the fleet grows, or
// stop working.

import type {Plan} from "../../model/plan/plan.js";
import type {PricedScenarioChange} from "../../model/plan/tiers.js";
import {isLayoutViable} from "../layout/layouts.js";
import {forecastGrowth, type GrowthForecast} from "./forecast.js";
import type {GrowthForecastMonth} from "./inventory.js";

/** A change to a scenario that can be offered to the user. */
export type CheckedOffer<Offer> = Offer & {
  /** The reduction in TCO in USD, or 0 if the change is not offered as a saving. */
  readonly tcoSavingUsd: number;
};

/**
 * Removes the changes that cost less today, but do not lower the TCO or do not stay feasible. Changes that claim no
 * saving are kept, because they are offered for another benefit.
 *
 * @param current the forecast without the changes. If it is omitted, only today counts, so every change is kept.
 */
export function dropFalseSavings<Offer extends Pick<PricedScenarioChange, "input" | "month">>(
  offers: readonly (Offer | undefined)[],
  current: GrowthForecast | undefined
): CheckedOffer<Offer>[] {
  return offers.flatMap((offer) => {
    if (!offer) return [];
    if (offer.month >= 0 || !current?.money) return [{...offer, tcoSavingUsd: 0}];

    const {growth, catalog, money} = current;
    const changed = forecastGrowth({...growth.scenario, ...offer.input}, catalog, growth.today);
    const tcoSavingUsd = money.tco - (changed.money?.tco ?? money.tco);
    return tcoSavingUsd > 0 && staysFeasible(changed, current) ? [{...offer, tcoSavingUsd}] : [];
  });
}

/** Returns the first month whose plan is infeasible or exceeds a technical limit, or `undefined` if there is none. */
export function findFirstInfeasibleMonth({months}: GrowthForecast): GrowthForecastMonth | undefined {
  return months.find(({plan}) => !isLayoutViable(plan));
}

/** Returns whether every month's plan works, is fully priced, and exceeds no limit that the current plan meets. */
function staysFeasible(changed: GrowthForecast, current: GrowthForecast): boolean {
  if (findFirstInfeasibleMonth(changed)) return false;
  return changed.months.every(({plan}, month) => {
    const isAlreadyExceeded = (id: string) => listExceededLimitIds(current.months[month]?.plan).includes(id);
    return !plan.cost?.unpriced.length && listExceededLimitIds(plan).every(isAlreadyExceeded);
  });
}

function listExceededLimitIds(plan: Plan | undefined): string[] {
  return plan?.limits.flatMap(({id, status}) => (status === "over" ? id : [])) ?? [];
}
