// Renders the controls that resolve the warnings at the top of the decision memo.

import {createApplyButton} from "../designs/apply-button.js";
import {el} from "../dom.js";
import type {DecisionMemoState} from "./follow-memo.js";

/** Renders a button that adds failover and a link to the design search, or "" if the memo needs neither. */
export function renderMemoRemedies({
  memo: {failover, missesRequirements},
  forecast
}: DecisionMemoState): HTMLElement | string {
  if (!failover && !missesRequirements) return "";
  return el(
    "p",
    "row",
    failover && createApplyButton("Add failover", failover.label, failover.changes, forecast.input),
    missesRequirements && el("a", {href: "./layouts.html#layouts"}, "Find a design that meets your requirements")
  );
}
