// Finds the risks that come from where a plan runs and how long it lasts. Only these can be decisive, so finding the
// Overview's headline risk needs nothing else.

import {splitSentences} from "../../common/text/format.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import {formatForecastDate} from "../../model/base/forecast-dates.js";
import {isWorkable} from "../../model/evaluation/violations.js";
import {listRemoteManagementPairs} from "../../model/placement/latency.js";
import {findLoadMargin, fitsWithLoad, toMarginParams} from "../../notices/other-load.js";
import {listWarnings} from "../../notices/plan-notices.js";
import {explainWhyLayoutIsRuledOut} from "../designs/candidates/layouts.js";
import {formatRecoveryTime, formatWait} from "../failure/hardware-wait.js";
import {toRecoveryTime} from "../failure/messages.js";
import {analyzeUncoveredFailures} from "../failure/slowest.js";
import type {GrowthForecast} from "../growth/forecast.js";

/**
 * The kinds of risk, most serious first:
 *
 * - "blocker": the plan cannot be built, or exceeds a limit.
 * - "decisive": a reader who knew this would probably choose another plan. Most plans have none.
 * - "design": it puts the design or its price in question.
 * - "failover": the management clusters have no failover capacity.
 * - "assumption": sizes that no benchmark supports.
 * - "warning" and "note": the plan's other notices.
 */
export const riskKinds = ["blocker", "decisive", "design", "failover", "assumption", "warning", "note"] as const;

export interface Risk {
  /** The code of the plan's notice, or another ID if the risk is not a notice. */
  readonly id: string;
  readonly kind: (typeof riskKinds)[number];
  /** The risk in a few sentences, with amounts in USD. The first sentence can stand alone as its title. */
  readonly text: string;
}

/** Lists the risks in order of seriousness within each kind. */
export function listDesignRisks(forecast: GrowthForecast): Risk[] {
  const fromWarning = (id: string): Risk | undefined => {
    const warning = listWarnings(forecast.plan).find(({code}) => code === id);
    return warning && {id, kind: "decisive", text: warning.message};
  };
  return [
    checkLifetime(forecast),
    fromWarning("hosted-from-afar"),
    fromWarning("latency"),
    checkHardwareWait(forecast),
    checkOtherLoad(forecast)
  ].flatMap((risk) => risk ?? []);
}

/** Reports a design that works today, but not through the horizon. Locked hardware is expected to run out. */
function checkLifetime({months, plan, catalog}: GrowthForecast): Risk | undefined {
  const failing = months.find(
    (month) => !isWorkable(month.period.plan.evaluation.verdict) && !isWorkable(month.plan.evaluation.verdict)
  );
  if (!failing || failing === months[0]) return undefined;

  const params = {date: formatForecastDate(failing.fleet.date), reason: explainWhyLayoutIsRuledOut(failing.plan)};
  const kind = plan.scenario.lockHardware ? "design" : "decisive";
  return {id: "outgrown", kind, text: formatMessage(catalog, "risk/outgrown", params)};
}

/**
 * Reports a region whose loss leaves others unmanaged until hardware arrives. If a requirement covers that failure, its
 * own check reports it.
 */
function checkHardwareWait({plan, catalog}: GrowthForecast): Risk | undefined {
  const {scenario} = plan;
  if (scenario.rtoMinutes !== "none" || scenario.survive === "region") return undefined;

  const failure = Array.from(analyzeUncoveredFailures(plan, catalog, ["region"])).find((row) => row.hardwareWaitDays);
  if (!failure) return undefined;

  const text = formatMessage(catalog, "risk/hardware-wait", {
    region: failure.region,
    others: listRemoteManagementPairs(plan).flatMap(([manager, region]) => (manager === failure.region ? region : [])),
    clusters: failure.unmanaged.clusters,
    wait: formatWait(failure.hardwareWaitDays),
    time: formatRecoveryTime(toRecoveryTime(failure))
  });
  return {id: "hardware-wait", kind: "decisive", text};
}

/** Reports hosts that would fill up within the horizon if their other load grew like the fleet's machines. */
function checkOtherLoad({plan, current, months, catalog}: GrowthForecast): Risk | undefined {
  const margin = findLoadMargin(plan);
  const full =
    margin &&
    months.find(({fleet}) => !fitsWithLoad(plan, (percent) => (percent * fleet.machines) / current.scenario.machines));
  if (!full) return undefined;

  const params = {...toMarginParams(margin), date: formatForecastDate(full.fleet.date)};
  return {id: "other-load", kind: "decisive", text: formatMessage(catalog, "risk/other-load", params)};
}

/** Removes the sentences that ask the user to enter a value, because a file has no input fields. */
export function withoutInputHints(message: string): string {
  return splitSentences(message)
    .filter((sentence) => !sentence.startsWith("Enter "))
    .join(" ");
}
