// States the result of one plan in a headline and a few sentences. It is fast enough to run on every frame of a
// slider drag.

import {formatCount, formatNumber, formatPercent, lowerFirst, upperFirst} from "../../common/text/format.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {formatLimitUsage} from "../base/limits.js";
import {describeInfeasibility} from "./headline.js";
import {getPlanHardwareTotals, type Plan, plan} from "./plan.js";

/**
 * Describes how many management clusters a fleet needs, such as "1,800 clusters need 6 management clusters in 3
 * regions".
 */
export function describeManagementClusterCount({scenario, management}: Plan): string {
  const regions = management.regions.filter(({managementClusters}) => managementClusters > 0).length;
  const fleet = formatCount(scenario.clusters, "clusters");
  const design =
    formatCount(management.clusters, "management clusters") + (regions > 1 ? ` in ${regions} regions` : "");

  if (scenario.basis === "guide") return `The NKP scaling guide recommends ${design} for ${fleet}`;
  if (scenario.managementClusters !== "auto" || scenario.layout !== "auto") return `${fleet} on ${design}`;
  return `${fleet} ${scenario.clusters === 1 ? "needs" : "need"} ${design}`;
}

/** Returns the reason why the plan cannot be built or exceeds a limit, or "" if there is none. */
export function describeInfeasibilityOrExceededLimit(planned: Plan, catalog: Catalog): string {
  const exceeded = planned.limits.find(({status}) => status === "over");
  return describeInfeasibility(planned, catalog) || (exceeded ? `Limit exceeded: ${formatLimitUsage(exceeded)}.` : "");
}

/** Explains whether a limit or a setting determines the number of management clusters, and gives the limit's usage. */
export function describeClusterCountReason(planned: Plan, catalog: Catalog): string {
  const {limits, binding} = planned;
  const deciding = limits.find(({id}) => id === planned.scaleOutLimitId);
  if (deciding)
    return `The number of management clusters is determined by a limit. In this design: ${formatLimitUsage(deciding)}.`;

  const closest = limits.find(({id}) => id === binding);
  const sentences = [describeCountSetting(planned, catalog), closest && `Closest limit: ${formatLimitUsage(closest)}.`];
  return sentences.filter(Boolean).join(" ");
}

/** Explains a management cluster count that no limit determines. Returns "" if there is nothing to add. */
function describeCountSetting({scenario, management}: Plan, catalog: Catalog): string {
  if (scenario.basis === "guide") return "";
  if (management.clusters === 1) return "Today's fleet fits on one management cluster.";
  if (scenario.layout === "auto" && scenario.managementClusters === "auto")
    return "The fleet's size and layout requirements determine the number of management clusters.";

  const automatic = plan({...scenario, layout: "auto", managementClusters: "auto"}, catalog);
  const closest = automatic.limits.find(({id}) => id === automatic.binding);
  if (!closest || automatic.management.clusters >= management.clusters) return "";

  const minimum = formatCount(automatic.management.clusters, "management clusters");
  const usage = `${formatPercent(closest.utilisation)} of the limit on ${closest.noun}`;
  return `The minimum of ${minimum} would run at ${usage}, with a larger blast radius.`;
}

/**
 * Describes what the other sizing method would require: the NKP scaling guide if the plan uses calculated sizing, and
 * vice versa.
 */
export function describePlanUnderOtherSizingMethod(planned: Plan, catalog: Catalog): string {
  const isGuide = planned.scenario.basis === "guide";
  const other = plan({...planned.scenario, basis: isGuide ? "demand" : "guide"}, catalog);
  const tier = catalog.tiers.find(({id}) => id === planned.tier.id)?.label ?? upperFirst(planned.tier.id);

  const subject = isGuide
    ? "For comparison, calculated sizing"
    : `For comparison, the unofficial NKP scaling guide's ${tier} design`;
  const clusters = formatCount(other.management.clusters, "management clusters");
  const vcpu = formatNumber(getPlanHardwareTotals(other).vcpu.plan);
  const exceeded = other.limits.find(({status}) => status === "over");
  const problem = exceeded ? `, but exceeds the limit on ${lowerFirst(exceeded.label)}` : "";
  return `${subject} uses ${clusters} and ${vcpu} vCPU${problem}.`;
}
