// Ranks the risks of a plan. The Overview, the memo, the slides, the Excel file, the saved page and the terminal all show
// the top of this list.

import {sort} from "d3-array";
import {memoize} from "../../common/engine/memoize.js";
import type {Notice} from "../../model/base/bill.js";
import {listNotices} from "../../notices/plan-notices.js";
import {findForecastMisses} from "../designs/assessment/requirements.js";
import {analyzeZoneClusterAndRegionOutages} from "../failure/failure.js";
import {explainMissingNPlusOneRedundancy} from "../failure/messages.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {describeMigrations} from "../growth/migrations.js";
import {listDesignRisks, type Risk, riskKinds} from "./design-risks.js";
import {listSizingRisk} from "./sizing-risk.js";

/** The codes of the warnings that put the design or its price in question, most serious first. */
const designWarningCodes: readonly string[] = [
  "no-price",
  "provider-prices",
  "own-book-missing",
  "metrics-history",
  "metrics-replica",
  "control-plane-terms",
  "edition-fleet-management",
  "edition-limit",
  "largest-node-reached",
  "compact-topology",
  "beyond-guide"
];

/**
 * Estimated prices and series are among the open facts. A comparison with the NKP scaling guide is not a risk, and
 * Deploy has the provider's next upgrade.
 */
const omittedCodes: readonly string[] = [
  "estimated-prices",
  "series-not-measured",
  "guide-above-demand",
  "contract-ends"
];

/** These warnings say only that a region is managed remotely, which the risks of doing so already say. */
const remoteCodes: readonly string[] = ["regions-ignored", "regions-without-management-cluster"];
const remoteRiskIds: readonly string[] = ["hosted-from-afar", "latency", "hardware-wait"];

/** The number of risks that a memo or an Excel file shows. */
export const MAX_TOP_RISKS = 3;

/** Lists every risk of a plan, most serious first. */
export const rankRisks = memoize((forecast: GrowthForecast): readonly Risk[] => {
  const design = listDesignRisks(forecast);
  const ids = design.map(({id}) => id);
  const covered = [...ids, ...omittedCodes, ...(ids.some((id) => remoteRiskIds.includes(id)) ? remoteCodes : [])];
  const notices = sort(
    listNotices(forecast.plan).filter(({code}) => !covered.includes(code)),
    ({obstacle}) => !obstacle,
    ({code}) => designWarningCodes.indexOf(code)
  );

  const risks: Risk[] = [
    ...design,
    ...notices.map((notice) => ({id: notice.code, kind: classify(notice), text: notice.message})),
    ...describeMigrations(forecast).map((text) => ({id: "migration", kind: "design", text}) as const),
    ...listFailoverGap(forecast),
    ...listSizingRisk(forecast)
  ];
  return sort(risks, ({kind}) => riskKinds.indexOf(kind));
});

function classify({level, code, obstacle}: Notice): Risk["kind"] {
  if (level === "info") return "note";
  if (obstacle || code.startsWith("limit-")) return "blocker";
  return designWarningCodes.includes(code) ? "design" : "warning";
}

/** A plan that must survive a failure and does not has a missed requirement instead. */
function listFailoverGap(forecast: GrowthForecast): Risk[] {
  const {plan, catalog} = forecast;
  const failures = analyzeZoneClusterAndRegionOutages(plan, catalog);
  const text = explainMissingNPlusOneRedundancy(failures, catalog, {namesLimits: false});
  if (!text || findForecastMisses(forecast).some(({requirement}) => requirement === "survive")) return [];
  return [{id: "failover", kind: "failover", text}];
}
