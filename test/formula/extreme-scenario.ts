import fc from "fast-check";
import {costInputMinimums} from "../../src/lib/catalog/price-books.js";
import type {FieldDefinition} from "../../src/lib/scenario/field-kinds.js";
import {fields, type ScenarioInput} from "../../src/lib/scenario/fields.js";
import type {onprem} from "../price-books.js";
import {scenario} from "../scenarios.js";

/** The least and the most that a field takes; machines are left to the clusters. */
const ends = fc.record(
  Object.fromEntries(
    Object.entries<FieldDefinition>(fields).flatMap(([key, field]) =>
      field.type === "number" && !field.among && key !== "machines"
        ? [[key, fc.constantFrom(field.min, field.max)]]
        : []
    )
  ),
  {requiredKeys: []}
);

/** Scenarios with fields at their ends, and with inputs of own hardware that are the least, little or a lot. */
export const extremeScenario = (book: typeof onprem): fc.Arbitrary<ScenarioInput> => {
  const ids = [...book.host, ...book.traffic].map(({id}) => id);
  const prices = fc.dictionary(fc.constantFrom(...ids), fc.constantFrom(0, 0.5, 1, 3.7, 1_000_000), {maxKeys: 4});
  return fc.tuple(scenario, ends, prices).map(([all, atEnds, drawn]): ScenarioInput => {
    const prices = Object.fromEntries(
      Object.entries(drawn).map(([id, value]) => [id, Math.max(value, costInputMinimums[id] ?? 0)])
    );
    const {machines, ...input} = {...all, ...atEnds, prices};
    return machines === undefined ? input : {...input, machines: Math.max(machines, input.clusters ?? 0)};
  });
};
