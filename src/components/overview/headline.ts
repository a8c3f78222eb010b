// Renders the paragraph below the Overview's heading.

import {resolvePlatformId} from "../../lib/model/demand/platform.js";
import {
  describeClusterCountReason,
  describeInfeasibilityOrExceededLimit,
  describePlanUnderOtherSizingMethod
} from "../../lib/model/plan/summary.js";
import {createButton, dimElementWhenStale, el} from "../dom.js";
import {changeScenario, isCurrentScenario, isScenarioSettled, waitUntilScenarioSettles} from "../scenario.js";
import type {PlanRenderContext} from "../state/live-plan.js";

/**
 * Renders the Overview's lead paragraph, which says what constrains the plan. For NKP, it also compares Headroom's
 * calculated sizing with the NKP scaling guide's.
 */
export function renderOverviewLeadParagraph(live: PlanRenderContext): HTMLElement {
  const {plan, catalog} = live;
  const isGuide = plan.scenario.basis === "guide";
  const problem = describeInfeasibilityOrExceededLimit(plan, catalog);
  const showOther = createButton(
    isGuide ? "Show the calculated design" : "Show the NKP guide's design",
    () => changeScenario({basis: isGuide ? "demand" : "guide"}),
    "text-link"
  );
  showOther.id = "other-sizing"; // keeps the focus when the text changes
  const constraint = problem ? el("b", "warning", problem) : describeClusterCountReason(plan, catalog);
  // The guide is about NKP. On other platforms, "Sizing method" still offers its design.
  if (!isGuide && !resolvePlatformId(plan.scenario).startsWith("nkp")) return el("span", "", constraint);
  return el("span", "", constraint, " ", renderOtherSizingMethod(live), " ", showOther);
}

let latestComparison: {readonly basis: string; readonly text: string} | undefined;

/**
 * Renders the sentence about the other sizing method. It requires a second plan, so while an input moves, the previous
 * sentence stays in place and is dimmed.
 */
function renderOtherSizingMethod({input, plan, catalog}: PlanRenderContext): HTMLElement {
  const {basis} = plan.scenario;
  const element = dimElementWhenStale(el("span", "", latestComparison?.text), false);
  const update = () => {
    latestComparison = {basis, text: describePlanUnderOtherSizingMethod(plan, catalog)};
    element.textContent = latestComparison.text;
    element.ariaBusy = null;
  };

  if (isScenarioSettled() || basis !== latestComparison?.basis) update();
  else waitUntilScenarioSettles(undefined).then(() => isCurrentScenario(input) && update());
  return element;
}
