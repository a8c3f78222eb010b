// Writes what a file must say beside a plan's price: its biggest risks with their remedies, and what the price excludes.

import {memoize} from "../../common/engine/memoize.js";
import {convertDollarAmountsInText, getDisplayCurrency} from "../../common/text/currency.js";
import {createFleet} from "../designs/candidates/settings.js";
import {listOptions} from "../designs/options/list.js";
import {runSteps} from "../designs/steps.js";
import type {GrowthForecast} from "../growth/forecast.js";
import type {Risk} from "./design-risks.js";
import {listLargestExcludedCosts} from "./excluded-costs.js";
import {type RiskWithRemedy, stateRisk} from "./remedies.js";
import {rankRisks} from "./risks.js";

const listRows = memoize(
  ({bomPlan, catalog, growth}: GrowthForecast) =>
    runSteps(listOptions(createFleet(bomPlan.inputs, catalog, growth.today, bomPlan))).rows
);

/** States the first `count` risks of a plan. */
export const stateTopRisks = (forecast: GrowthForecast, count: number): RiskWithRemedy[] =>
  rankRisks(forecast)
    .slice(0, count)
    .map((risk) => stateRisk(risk, forecast, () => listRows(forecast)));

/** States the risk that blocks a plan or could change the decision. Most plans have none. */
export function stateBiggestRisk(forecast: GrowthForecast): RiskWithRemedy | undefined {
  const kind = rankRisks(forecast)[0]?.kind;
  return kind === "blocker" || kind === "decisive" ? stateTopRisks(forecast, 1)[0] : undefined;
}

/** The caveats of a slide or a saved page, in the plan's currency. */
export interface Caveats {
  readonly risk: Risk | undefined;
  /** The largest costs that the totals leave out, as sentences. */
  readonly excludedCosts: readonly string[];
  /** The licenses that have no price, such as "platform licenses", or "". */
  readonly missingLicenses: string;
  readonly hasDepreciation: boolean;
}

export function listCaveats(forecast: GrowthForecast): Caveats {
  const currency = getDisplayCurrency(forecast.plan.scenario);
  const excluded = listLargestExcludedCosts(forecast.bomPlan, forecast.catalog);
  return {
    risk: stateBiggestRisk(forecast),
    excludedCosts: excluded.map((text) => convertDollarAmountsInText(text, currency)),
    missingLicenses: forecast.money?.missingLicenses ?? "",
    hasDepreciation: Boolean(forecast.money?.depreciation)
  };
}
