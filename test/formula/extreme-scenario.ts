// Generates scenarios with extreme values, for property tests.

import * as fc from "fast-check";
import {onPremCostInputMinimums} from "../../src/lib/inputs/catalog/price-books.js";
import type {FieldDefinition} from "../../src/lib/inputs/scenario/field-kinds.js";
import {type ScenarioInput, scenarioFields} from "../../src/lib/inputs/scenario/fields.js";
import type {onprem} from "../support/price-books.js";
import {scenario} from "../support/scenarios.js";

/** Generates the minimum or maximum of each numeric field, except `machines`, which depends on the cluster count. */
const extremes = fc.record(
  Object.fromEntries(
    Object.entries<FieldDefinition>(scenarioFields).flatMap(([key, field]) =>
      field.type === "number" && !field.allowedValues && key !== "machines"
        ? [[key, fc.constantFrom(field.min, field.max)]]
        : []
    )
  ),
  {requiredKeys: []}
);

/** Generates scenarios with fields at their limits and with minimal, small or huge on-premises prices. */
export const extremeScenario = (book: typeof onprem): fc.Arbitrary<ScenarioInput> => {
  const ids = [...book.host, ...book.traffic].map(({id}) => id);
  const prices = fc.dictionary(fc.constantFrom(...ids), fc.constantFrom(0, 0.5, 1, 3.7, 1_000_000), {maxKeys: 4});
  return fc.tuple(scenario, extremes, prices).map(([all, extremeFields, drawn]): ScenarioInput => {
    const prices = Object.fromEntries(
      Object.entries(drawn).map(([id, value]) => [id, Math.max(value, onPremCostInputMinimums[id] ?? 0)])
    );
    const {machines, ...input} = {...all, ...extremeFields, prices};
    return machines === undefined ? input : {...input, machines: Math.max(machines, input.clusters ?? 0)};
  });
};
