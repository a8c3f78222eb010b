/** The figures of the current fleet, or of the fleet under the map's cursor. They always come from that fleet's own plan. */

import {plan} from "../../lib/plan/plan.js";
import {type FleetPoint, summarizePlanForScaleMap, withoutFleetSize} from "../../lib/sweep/fleet-summary.js";
import {convertDollarAmountsInText, formatCurrencyAmount} from "../../lib/text/currency.js";
import {formatCount, formatNumber, formatPercent, formatScaleTierName, lowerFirst} from "../../lib/text/format.js";
import {delta, moneyDelta} from "../delta.js";
import {type Child, el} from "../dom.js";
import type {LivePlan} from "../live-plan.js";
import {explainableNumber} from "../table.js";

export function describeFleet({clusters, machines}: FleetPoint): string {
  return `${formatCount(clusters, "clusters")}, ${formatCount(machines, "machines")}`;
}

/** @param pointed the fleet to compare with the current one */
export function fleetReadout(live: LivePlan, pointed: FleetPoint | undefined): HTMLElement {
  const {catalog, currency} = live;
  const own = summarizePlanForScaleMap(live.plan, catalog, true);
  const shown = pointed
    ? summarizePlanForScaleMap(plan({...withoutFleetSize(live.input), ...pointed}, catalog), catalog, true)
    : own;

  // Only the current fleet's figures have an explanation. A figure under the cursor has a delta instead.
  const count = (value: number, ownValue: number, path: string): Child =>
    pointed ? [formatNumber(value), " ", delta(value, ownValue)] : explainableNumber(value, path);
  const money = (key: "monthly" | "amortized", path: string): Child => {
    const amount = shown.bom?.[key] ?? 0;
    const format = (value: number) => formatCurrencyAmount(value, currency);
    return pointed
      ? [format(amount), " ", moneyDelta(amount, own.bom?.[key] ?? 0, currency)]
      : explainableNumber(amount, path, format);
  };
  const figure = (name: string, value: Child) => el("div", "", el("dt", "", name), el("dd", "", value));

  return el(
    "div",
    "",
    el(
      "p",
      "readout-title",
      el("span", "", el("b", "", describeFleet(shown)), ` · ${formatScaleTierName(shown.tier)}`),
      el("small", "", pointed ? "Compared with your fleet" : "Your fleet")
    ),
    el(
      "dl",
      "",
      figure("Management clusters", count(shown.managementClusters, own.managementClusters, "management.clusters")),
      figure("vCPU", count(shown.bom?.vcpu ?? 0, own.bom?.vcpu ?? 0, "bought.totals.vcpu.plan")),
      figure("Monthly", money("monthly", "cost.eachMonth.plan")),
      figure("Amortized monthly", money("amortized", "cost.month.plan"))
    ),
    shown.problem
      ? el("p", "warning", convertDollarAmountsInText(shown.problem, currency))
      : el("p", "", `Closest limit: ${lowerFirst(shown.closestLimit)} (${formatPercent(shown.utilization)} used)`)
  );
}
