// Renders the one sentence that says which fleet a page's figures are sized for.

import {findPeak, findPeriodEnd, resolveGrowth} from "../lib/model/fleet/calendar.js";
import {isFleetSmallerOrEqual} from "../lib/model/fleet/projection.js";
import {describeSizedFleet} from "../lib/notices/summary.js";
import {createButton, type ElementChild, el} from "./dom.js";
import {changeScenario} from "./page-scenario.js";
import type {PlanRenderContext} from "./state/live-plan.js";
import {getTodayIsoDate} from "./state/today.js";

/**
 * Renders "Sized for growth to 2,160 clusters by January 2028", followed by a space. A growing fleet that is sized for
 * today gets a button to switch, and any other plan gets nothing.
 */
export function renderSizedFor({plan, bomPlan, catalog}: PlanRenderContext): ElementChild {
  const text = describeSizedFleet(bomPlan, getTodayIsoDate());
  if (text) return el("span", "sized-for", `${text}. `);
  if (plan.scenario.sizedFor !== "today") return undefined;

  const growth = resolveGrowth(plan.scenario, catalog);
  if (isFleetSmallerOrEqual(findPeak(0, findPeriodEnd(0, growth), growth), plan.scenario)) return undefined;

  const select = () => changeScenario({sizedFor: "first-order"}, "The BOM now shows the first order.");
  return el(
    "span",
    "sized-for",
    "Sized for today's fleet. ",
    el("span", "screen-only", createButton("Size for growth", select, "text-link"), ". ")
  );
}
