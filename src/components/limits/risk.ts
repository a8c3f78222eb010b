// States how likely the growing fleet is to exceed a limit.

import type {GrowthSimulationResults} from "../../lib/risk/growth-risk.js";
import {describeLikeliestLimitBreach} from "../../lib/risk/summary.js";
import {el} from "../dom.js";
import type {BackgroundResult} from "../live-plan.js";

export function renderLimitBreachRiskParagraph({
  value,
  catalog
}: BackgroundResult<GrowthSimulationResults | undefined>): HTMLElement {
  return el("p", "", value && describeLikeliestLimitBreach(value, catalog));
}
