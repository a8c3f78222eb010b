import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {
  formatScenarioFile,
  parseGrowthSettingsFile,
  parseScenarioFile
} from "../../../../src/lib/inputs/scenario/file.js";
import {growthSettingsFileSchemaId} from "../../../../src/lib/inputs/scenario/file-version.js";
import {
  extractPageSpecificQueryParams,
  formatScenarioQuery,
  parseScenarioQuery
} from "../../../../src/lib/inputs/scenario/link.js";
import {pickNonDefaultFields} from "../../../../src/lib/inputs/scenario/scenario.js";
import {catalog} from "../../../support/library.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const growthInput: fc.Arbitrary<ScenarioInput> = fc.record(
  {
    start: fc.constantFrom("auto", "2027-01-01", "2028-02-29"),
    mode: fc.constantFrom("compound", "linear", "milestones"),
    per: fc.constantFrom("month", "year"),
    clustersPercent: fc.integer({min: -990, max: 10_000}).map((tenths) => tenths / 10),
    machinesPercent: fc.oneof(fc.constant<"auto">("auto"), fc.integer({min: -99, max: 1_000})),
    clustersNumber: fc.integer({min: -50_000, max: 50_000}),
    machinesNumber: fc.oneof(fc.constant<"auto">("auto"), fc.integer({min: -2_000_000, max: 2_000_000})),
    milestones: fc.constantFrom([{date: "2027-01-31", clusters: 5, machines: 90}]),
    horizon: fc.integer({min: 1, max: 120}),
    leadMonths: fc.integer({min: 0, max: 60}),
    leadDays: fc.integer({min: 0, max: 365}),
    purchaseMonths: fc.integer({min: 1, max: 60})
  },
  {requiredKeys: []}
);

describe("growth settings", () => {
  test('are read from older URL parameters that have the "g." prefix', () => {
    const query = "?clusters=300&g.mode=milestones&g.start=2027-02&g.milestones=2027-01:5:90&w.nodes=500&g.step=6";
    const milestones = [{date: "2027-01-01", clusters: 5, machines: 90}];
    const growth = {mode: "milestones", start: "2027-02-01", milestones, purchaseMonths: 6};
    const {input, problems, readings} = parseScenarioQuery(query, catalog);
    expect([input, problems]).toEqual([{clusters: 300, ...growth}, []]);
    // Version 1 also wrote such links.
    expect(readings?.[0]?.input).toMatchObject({basis: "larger", ...growth});
    expect(extractPageSpecificQueryParams(query)).toBe("w.nodes=500");
    expect(parseScenarioQuery("?purchaseMonths=4&g.step=auto", catalog).input).toEqual({purchaseMonths: 4});
    expect(parseScenarioQuery("?g.horizon=500", catalog)).toMatchObject({
      input: {horizon: 120},
      problems: [expect.any(String)]
    });
  });

  test("round-trip through links, scenario files and growth files", async () => {
    await fc.assert(
      fc.property(scenario, growthInput, (fleet, growth) => {
        const changed = pickNonDefaultFields({...fleet, ...growth}, catalog);
        expect(
          pickNonDefaultFields(parseScenarioQuery(formatScenarioQuery(changed, catalog), catalog).input, catalog)
        ).toEqual(changed);
        expect(parseScenarioFile(formatScenarioFile(growth)).input).toEqual(growth);
        const {purchaseMonths: step, ...others} = growth;
        expect(
          parseGrowthSettingsFile(JSON.stringify({schema: growthSettingsFileSchemaId, step, ...others})).input
        ).toEqual(growth);
      }),
      {numRuns: tries(100)}
    );
  });
});
