/** Presents the growth fields of a scenario as one choice. */

import type {Scenario} from "../fields.js";

export type GrowthModel = Scenario["mode"] | "target";

/** Returns how the fleet grows. A target cluster count and an annual rate both take precedence over `mode`. */
export function growthModelOf({to, growthPercent, mode}: Scenario): GrowthModel {
  if (to !== "none") return "target";
  return growthPercent === "auto" ? mode : "compound";
}

export const growthModelNames: Readonly<Record<GrowthModel, string>> = {
  compound: "Percentage",
  target: "Target cluster count",
  linear: "Fixed number",
  milestones: "Milestones"
};
