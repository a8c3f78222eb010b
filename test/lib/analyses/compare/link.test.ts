import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {formatComparisonQuery, parseComparisonQuery} from "../../../../src/lib/analyses/compare/link.js";
import {applyLegacyDefaults, CURRENT_DEFAULTS_VERSION} from "../../../../src/lib/inputs/scenario/legacy-defaults.js";
import {omitResult} from "../../../../src/lib/inputs/scenario/saved-result.js";
import {pickNonDefaultFields} from "../../../../src/lib/inputs/scenario/scenario.js";
import {catalog} from "../../../support/library.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const read = (query: string) => parseComparisonQuery(query, catalog);
/** The defaults of version 1, which apply to links without a sizing method. Later versions always include it. */
const legacyDefaults = applyLegacyDefaults({}, 1);
const namedScenario = fc
  .tuple(scenario, fc.string({unit: "grapheme", maxLength: 20}))
  .map(([input, name]) => ({...input, name: name.replace(/\p{C}/gu, "").trim()}));

describe("share links for a comparison", () => {
  test("encode all scenarios in one readable query string", () => {
    const scenarios = [{clusters: 300}, {clusters: 300, layout: "multi", name: "R&D; 50% + x"}, {}] as const;
    expect(formatComparisonQuery({scenarios, reason: ""}, catalog)).toBe(
      `?a=clusters=300;basis=demand;v=${CURRENT_DEFAULTS_VERSION}&b=name=R%2526D%253B+50%2525+%252B+x;clusters=300;layout=multi;basis=demand;v=${CURRENT_DEFAULTS_VERSION}&c=basis=demand;v=${CURRENT_DEFAULTS_VERSION}`
    );
    expect(formatComparisonQuery({scenarios: [{clusters: 300}], pick: 0, reason: "Cheap & calm"}, catalog)).toBe(
      `?a=clusters=300;basis=demand;v=${CURRENT_DEFAULTS_VERSION}&pick=a&reason=Cheap+%26+calm`
    );
  });

  test("round-trip any comparison", async () => {
    const comparisons = fc.record({
      scenarios: fc.array(namedScenario, {minLength: 1, maxLength: 5}),
      pick: fc.option(fc.constant(0), {nil: undefined}),
      reason: fc.string({unit: "grapheme", maxLength: 60})
    });
    await fc.assert(
      fc.property(comparisons, (comparison) => {
        const {comparison: parsed, problems} = read(formatComparisonQuery(comparison, catalog));
        expect([problems, parsed.pick, parsed.reason]).toEqual([[], comparison.pick, comparison.reason]);
        expect(parsed.scenarios.map((input) => pickNonDefaultFields(input, catalog))).toEqual(
          comparison.scenarios.map((input) => pickNonDefaultFields(input, catalog))
        );
      }),
      {numRuns: tries(60)}
    );
  });

  test("parse arbitrary text without throwing", async () => {
    await fc.assert(
      fc.property(fc.string({unit: "binary"}), (text) => Array.isArray(read(`?a=${text}&${text}`).problems))
    );
  });

  test("report invalid parameters and keep the valid ones", () => {
    const {comparison, problems} = read(
      "?a=clusters=300&b=clusters=many;layout=multi&c=colour=red&f=&g=clusters=7&h=&clusters=5&pick=z&a=clusters=9"
    );
    expect({...comparison, scenarios: comparison.scenarios.map(omitResult)}).toEqual({
      scenarios: [
        {...legacyDefaults, clusters: 300},
        {...legacyDefaults, layout: "multi"},
        {},
        legacyDefaults,
        {...legacyDefaults, clusters: 7}
      ],
      reason: ""
    });
    expect(problems).toMatchInlineSnapshot(`
    [
      "a appears twice; using the first value",
      "scenario b: clusters must be a whole number from 1 to 50000, got "many". Using the default instead",
      "scenario c: "colour" is not a valid setting for a scenario and was ignored",
      "scenario h was ignored: at most 5 scenarios can be compared",
      ""clusters" is not part of a comparison and was ignored",
      "pick must be one of a, b, c, f, g, got "z"; no scenario is selected",
    ]
  `);
  });

  test("are not confused with the share link for a single scenario", () => {
    for (const query of ["?clusters=300&layout=multi", ""]) expect(read(query).comparison.scenarios).toEqual([]);
  });

  test("accept encoded ampersands in place of semicolons", () => {
    expect(read("?a=clusters=300%26layout=multi").comparison.scenarios.map(omitResult)).toEqual([
      {...legacyDefaults, clusters: 300, layout: "multi"}
    ]);
  });

  test("truncate the user's reason for selecting a scenario to 600 characters", () => {
    expect(read(`?a=&reason=${"x".repeat(700)}`).comparison.reason).toHaveLength(600);
  });
});
