// Generates random workload cluster inputs for property tests.

import * as fc from "fast-check";
import {
  type PartialWorkloadClusterSettings,
  workloadClusterFieldDefinitions,
  workloadClusterFieldKeys
} from "../../src/lib/analyses/workload/fields.js";
import {realInRange} from "./distributions.js";

/** Generates values across the whole range of every field, including its limits. */
export const workloadInput: fc.Arbitrary<PartialWorkloadClusterSettings> = fc.record(
  Object.fromEntries(
    workloadClusterFieldKeys.map((key) => {
      const field = workloadClusterFieldDefinitions[key];
      if (field.type === "switch") return [key, fc.boolean()];
      const number = field.integer ? fc.integer({min: field.min, max: field.max}) : realInRange(field.min, field.max);
      const ends = fc.constantFrom(field.min, field.max);
      return [key, fc.oneof(number, ends, ...(field.default === "auto" ? [fc.constant("auto" as const)] : []))];
    })
  ),
  {requiredKeys: []}
);
