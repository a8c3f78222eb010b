// States how likely the growing fleet is to exceed a limit.

import type {GrowthRisk} from "../../lib/risk/growth-risk.js";
import {describeLikeliestLimitBreach} from "../../lib/risk/summary.js";
import {el} from "../dom.js";
import type {Background} from "../live-plan.js";

export function limitRisk({value, catalog}: Background<GrowthRisk | undefined>): HTMLElement {
  return el("p", "", value && describeLikeliestLimitBreach(value, catalog));
}
