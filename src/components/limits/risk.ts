// States how likely the growing fleet is to exceed a limit.

import type {FleetGrowthMonteCarloResults} from "../../lib/analyses/risk/growth-risk.js";
import {describeLikeliestLimitBreach} from "../../lib/analyses/risk/summary.js";
import {el} from "../dom.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";

export function renderLimitBreachRiskParagraph({
  value,
  catalog
}: BackgroundCalculationResult<FleetGrowthMonteCarloResults | undefined>): HTMLElement {
  return el("p", "", value && describeLikeliestLimitBreach(value, catalog));
}
