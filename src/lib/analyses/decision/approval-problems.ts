// Finds why an approval does not cover the fleet.

import {formatCount, lowerFirst, upperFirst} from "../../common/text/format.js";
import {formatForecastDate} from "../../model/base/forecast-dates.js";
import {planInstalledNodes} from "../../model/plan/existing-design.js";
import {listShortages} from "../../model/plan/periods.js";
import {isElastic} from "../../model/plan/stock.js";
import {buildUnusedHardwareNotices} from "../../notices/owned-notices.js";
import {describePoolViolations} from "../../notices/pool-notices.js";
import type {Problem, Severity} from "../../notices/problems.js";
import {describeDeadline, findUrgentOrder} from "../growth/approval-status.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {findMissedDeadline} from "../growth/missed-deadline.js";
import {describeNextOrder} from "../growth/next-order.js";
import {addsHardware} from "../growth/orders/item.js";
import {getOrder} from "../growth/orders/schedule.js";
import {getRunway} from "../growth/runway.js";

export const APPROVAL_CODE = "approved";

/** @param enforcesDeadline Whether an order that cannot wait is a problem too, although today's fleet still fits. */
export function listApprovalProblems(forecast: GrowthForecast, enforcesDeadline = false): Problem[] {
  if (!forecast.bomPlan.inputs.approved) return [];
  const toProblems = (severity: Severity, reason: string): Problem[] => [
    {code: APPROVAL_CODE, severity, reason, message: `${upperFirst(reason)}.`}
  ];

  const urgent = enforcesDeadline ? findUrgentOrder(forecast) : undefined;
  const problem = describeShortage(forecast) || (urgent && `the next order is ${describeDeadline(urgent, forecast)}`);
  if (problem) return toProblems(judgeShortage(forecast), `${problem} (${describeNextOrder(forecast)})`);

  const missed = enforcesDeadline && findMissedDeadline(forecast);
  return missed
    ? toProblems("hard", `an order was due in ${formatForecastDate(missed)}, and the plan has not been approved since`)
    : [];
}

function judgeShortage(forecast: GrowthForecast): Severity {
  if (describeDefaultWorkers(forecast)) return "soft";
  const {current, stock} = forecast;
  const lacksHosts = stock.isShort && listShortages(current, stock.hosts).some((use) => !isElastic(use, stock.hosts));
  return lacksHosts ? "unapproved" : "hard";
}

/** Says that NKP's default workers are not N+1, if the approved hardware lacks nothing else. Otherwise, it returns "". */
export function describeDefaultWorkers({stock, current, catalog}: GrowthForecast): string {
  const installed = stock.isShort && planInstalledNodes(current);
  if (!installed) return "";

  const {pools, limits} = installed.evaluation.violations;
  const isOnlyShortage =
    pools.every(({defaultWorkerFit}) => defaultWorkerFit?.isDefaultCount) &&
    !limits.length &&
    listShortages(installed, stock.hosts).every((usage) => isElastic(usage, stock.hosts));
  return (isOnlyShortage && describePoolViolations(pools, installed, catalog)[0]?.message) || "";
}

/** Says why today's fleet needs hardware that was not approved, or returns "" if it does not. */
function describeShortage(forecast: GrowthForecast): string {
  const {stock, plan, catalog, growth} = forecast;
  if (!getOrder(forecast, 0).some(addsHardware)) return "";
  if (stock.isShort || lacksDrives(forecast))
    return `the approved hardware is too small for ${formatCount(growth.scenario.clusters, "clusters")}`;

  // Hardware that the plan does not use, as in a renamed region, is ordered again.
  const [unused] = buildUnusedHardwareNotices(plan, catalog);
  return unused ? lowerFirst(unused.message).replace(/\.$/, "") : "";
}

/** A bucket does not move the purchase calendar, but its hard drives must be bought like any other hardware. */
function lacksDrives(forecast: GrowthForecast): boolean {
  return (
    getOrder(forecast, 0).some((item) => item.kind === "drives" && addsHardware(item)) &&
    getRunway(forecast).initial.within(["hardware"]).clusters < forecast.growth.scenario.clusters
  );
}
