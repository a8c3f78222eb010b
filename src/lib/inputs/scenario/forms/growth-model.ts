// Presents the growth fields of a scenario as one choice.

import {formatCount, formatNumber} from "../../../common/text/format.js";
import type {Scenario} from "../fields.js";
import {DEFAULT_GROWTH_PERCENT} from "../growth-fields.js";

export type GrowthModel = Scenario["mode"] | "target";

/**
 * Returns how the fleet grows: "target" if the scenario sets a target cluster count, "compound" if it sets an annual
 * growth rate, and otherwise the scenario's `mode`.
 */
export function getGrowthModel({to, growthPercent, mode}: Scenario): GrowthModel {
  if (to !== "none") return "target";
  return growthPercent === "auto" ? mode : "compound";
}

export const growthModelLabels: Readonly<Record<GrowthModel, string>> = {
  compound: "Percentage",
  target: "Target cluster count",
  linear: "Linear (clusters per period)",
  milestones: "Milestones"
};

/** Summarizes the growth in a few words: "+20%/year" or "Grows to 600, 1 event". */
export function describeGrowth(scenario: Scenario): string {
  const {length: events} = scenario.growthEvents;
  return describeOrganicGrowth(scenario) + (events ? `, ${formatCount(events, "events")}` : "");
}

function describeOrganicGrowth(scenario: Scenario): string {
  const {to, growthPercent, clustersPercent, clustersNumber, per} = scenario;
  const formatSigned = (value: number) => `${value < 0 ? "−" : "+"}${Math.abs(value)}`;
  const model = getGrowthModel(scenario);

  if (scenario.profileGrowth.length && to === "none") return "Growth by profile";
  if (to !== "none") return `${to < scenario.clusters ? "Shrinks" : "Grows"} to ${formatNumber(to)}`;
  if (model === "linear") return `${formatSigned(clustersNumber)} clusters/${per}`;
  if (model === "milestones") return "Milestones";
  if (growthPercent !== "auto") return `${formatSigned(growthPercent)}%/year`;
  return `${formatSigned(clustersPercent === "auto" ? DEFAULT_GROWTH_PERCENT : clustersPercent)}%/${per}`;
}
