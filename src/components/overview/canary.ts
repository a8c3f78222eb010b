// Creates the Overview's button that adds a canary management cluster.

import type {PlannerQueryResults} from "../../lib/analyses/queries/protocol.js";
import {convertDollarAmountsInText} from "../../lib/common/text/currency.js";
import {createApplyButton} from "../designs/apply-button.js";
import {dimElementWhenStale} from "../dom.js";
import {isCurrentScenario} from "../page-scenario.js";
import type {BackgroundCalculationResult} from "../state/live-plan.js";

/** Returns the button with its price, or "" if the plan already has a canary or the user chose an upgrade strategy. */
export function createAddCanaryClusterButton({
  value: canary,
  currency,
  input
}: BackgroundCalculationResult<PlannerQueryResults["canary"]>): HTMLElement | string {
  if (!canary) return "";
  const text = convertDollarAmountsInText(canary.text, currency);
  return dimElementWhenStale(
    createApplyButton(text, "canary management cluster", canary.changes, input),
    isCurrentScenario(input)
  );
}
