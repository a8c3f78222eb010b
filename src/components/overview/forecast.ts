/** The Overview's forecast section: the capacity chart with the action plan below it. */

import {hasKnownHosts} from "../../lib/cost/existing-hosts.js";
import type {Forecast} from "../../lib/queries/overview.js";
import {ownNodesOf} from "../../lib/sizing/nodes/existing-nodes.js";
import {actionList, capacityChart} from "../capacity-chart.js";
import {deferred, el} from "../dom.js";
import type {Background} from "../live-plan.js";
import {isCurrent} from "../scenario.js";

export function forecastSection(current?: Background<Forecast>, baseline?: Background<Forecast>): HTMLElement {
  if (!current) return el("p", "aside", "Calculating the forecast…");

  const {plan, currency, input, value: forecast} = current;
  const describesOwnHardware = hasKnownHosts(plan.scenario) || ownNodesOf(plan.scenario).length > 0;
  return deferred(
    el(
      "div",
      "forecast",
      describesOwnHardware && el("p", "verdict", forecast.verdict),
      capacityChart(forecast, baseline?.value),
      el("div", {id: "purchases"}, actionList(forecast.actions, currency))
    ),
    isCurrent(input)
  );
}
