/** The sentences below the heading of the Layouts page. */

import {evaluateAsNumbers} from "../../lib/engine/value.js";
import {lossesOf} from "../../lib/failure/losses.js";
import {presentSentence} from "../../lib/layout/compare.js";
import {isInfeasible} from "../../lib/plan/headline.js";
import type {LayoutsAhead} from "../../lib/queries/layout-forecast.js";
import {deferred, el} from "../dom.js";
import type {Background, LivePlan} from "../live-plan.js";

/** The blast radius is live. The comparison of costs follows from the worker. */
export function layoutLead({plan, catalog, input}: LivePlan, layouts?: Background<LayoutsAhead>): HTMLElement {
  const losses = evaluateAsNumbers(() => lossesOf(plan, catalog));
  return el(
    "span",
    "",
    el("span", isInfeasible(plan) ? "warning" : "", presentSentence(plan, losses, catalog)),
    " ",
    layouts && deferred(el("span", "", layouts.value.sentence), layouts.input === input)
  );
}
