// Defines the scenario fields that describe how the fleet grows.

import {choice, decimalFrom, field, toggle, wholeFrom} from "./field-kinds.js";

const rate = decimalFrom(-99, 1_000, "%");
const modeNames = {compound: "Compound", linear: "Linear", milestones: "Milestones"};
const formerModeNames = {compound: "by a rate", linear: "by a number", milestones: "by milestones"};

/** These fields describe fleet growth. The shorthand fields `to` and `growthPercent` take precedence over them. */
export const growthFields = {
  mode: field(
    "Growth",
    "Growth model",
    choice(["compound", "linear", "milestones"], modeNames, formerModeNames),
    "compound"
  )`
    How the fleet grows: by a percentage per period (compound), by a fixed number per period (linear), or according to a table of milestones.`,
  clustersPercent: field("Growth", "Cluster growth rate", rate, "auto")`
    Percentage growth in workload clusters per month or year. Use a negative value for a shrinking fleet. Auto assumes 20%.`,
  machinesPercent: field("Growth", "Machine growth rate", rate, "auto")`
    Percentage growth in machines per month or year. Auto keeps the current cluster sizes.`,
  clustersNumber: field("Growth", "New clusters per period", decimalFrom(-50_000, 50_000, "clusters"), 12)`
    Number of workload clusters added per month or year. Use a negative value for a shrinking fleet.`,
  machinesNumber: field("Growth", "New machines per period", decimalFrom(-2_000_000, 2_000_000, "machines"), "auto")`
    Number of machines added per month or year. Auto keeps the current cluster sizes.`,
  per: field("Growth", "Growth period", choice(["month", "year"], {month: "Month", year: "Year"}), "year")`
    The period for compound and linear growth. It does not apply to milestones.`,
  milestones: field("Growth", "Milestones", {type: "milestones", most: 120}, [])`
    Each milestone has a date, a cluster count and an optional machine count. If you omit the machine count, the current average cluster size is used.`,
  start: field("Growth", "Start date", {type: "date"}, "auto")`
    Start date of the forecast. Auto uses the first day of next month. If the plan requires new servers, Auto uses the first day of the month after delivery.`,
  startsOnDelivery: field("Growth", "Start after server delivery", toggle, true)`
    Start the forecast after new servers are delivered. Ignored if you set a target cluster count or milestones.`,
  horizon: field("Growth", "Planning horizon", wholeFrom(1, 120, "months"), 36)`
    Number of months to plan for if no end date is set, up to 10 years.`,
  leadMonths: field("Growth", "Hardware lead time", wholeFrom(0, 60, "months"), 3)`
    Calendar months from ordering hardware to using it, including racking and installation. Confirm the lead time with your vendor.`,
  leadDays: field("Growth", "Additional hardware lead time", wholeFrom(0, 365, "days"), 0)`
    Calendar days to add to the hardware lead time.`
};

export type GrowthKey = keyof typeof growthFields;

/** The default growth rate is a placeholder for users to replace. It has no source. */
export const ASSUMED_PERCENT = 20;

/** The fields that are specific to each growth mode. All other growth fields apply in every mode. */
export const fieldsOfMode: Readonly<Record<(typeof growthFields.mode.options)[number], readonly string[]>> = {
  compound: ["clustersPercent", "machinesPercent", "per"],
  linear: ["clustersNumber", "machinesNumber", "per"],
  milestones: ["milestones"]
};

/** Returns whether a field applies only to some growth modes. */
export const isOfMode = (key: string): boolean => Object.values(fieldsOfMode).some((keys) => keys.includes(key));

/** Returns the scenario field for a key in a `--growth` file or a `g.` link parameter, or `undefined` if unknown. */
export function growthFieldNamed(name: string): GrowthKey | "purchaseMonths" | undefined {
  return name === "step" ? "purchaseMonths" : Object.hasOwn(growthFields, name) ? (name as GrowthKey) : undefined;
}
