// States how likely the growing fleet is to exceed a limit.

import type {GrowthRisk} from "../../lib/risk/growth-risk.js";
import {describeLikeliestLimitBreach} from "../../lib/risk/summary.js";
import {el} from "../dom.js";
import type {BackgroundResult} from "../live-plan.js";

export function limitBreachRiskParagraph({value, catalog}: BackgroundResult<GrowthRisk | undefined>): HTMLElement {
  return el("p", "", value && describeLikeliestLimitBreach(value, catalog));
}
