// Defines the scenario fields for the requirements that a design must meet.

import {defineField, defineIntegerConstraints} from "./field-kinds.js";

export const requirementFields = {
  outageMinutes: defineField(
    "Upgrades and recovery",
    "Management plane RTO",
    defineIntegerConstraints(0, 10_080, "min"),
    "none"
  )`
    Recovery time objective (RTO): the longest acceptable time, in minutes, for the whole fleet to be unmanaged after a single failure. If restoring a management cluster takes longer, the plan splits the fleet across at least two management clusters.`
};
