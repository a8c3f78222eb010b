import fc from "fast-check";
import {expect, test} from "vitest";
import {formatComparison, parseComparison} from "../../../src/lib/compare/link.js";
import {applyLegacyDefaults, CURRENT_DEFAULTS_VERSION} from "../../../src/lib/scenario/legacy-defaults.js";
import {pickNonDefaultFields} from "../../../src/lib/scenario/scenario.js";
import {catalog} from "../../library.js";
import {scenario} from "../../scenarios.js";
import {tries} from "../../tries.js";

const read = (query: string) => parseComparison(query, catalog);
/** What the first version took where a link says nothing; the others named the basis. */
const first = applyLegacyDefaults({}, 1);
const named = fc
  .tuple(scenario, fc.string({unit: "grapheme", maxLength: 20}))
  .map(([input, name]) => ({...input, name: name.replace(/\p{C}/gu, "").trim()}));

test("formatComparison(comparison) writes one readable query", () => {
  const scenarios = [{clusters: 300}, {clusters: 300, layout: "multi", name: "R&D; 50% + x"}, {}] as const;
  expect(formatComparison({scenarios, reason: ""}, catalog)).toBe(
    `?a=clusters=300;basis=demand;v=${CURRENT_DEFAULTS_VERSION}&b=name=R%2526D%253B+50%2525+%252B+x;clusters=300;layout=multi;basis=demand;v=${CURRENT_DEFAULTS_VERSION}&c=basis=demand;v=${CURRENT_DEFAULTS_VERSION}`
  );
  expect(formatComparison({scenarios: [{clusters: 300}], pick: 0, reason: "Cheap & calm"}, catalog)).toBe(
    `?a=clusters=300;basis=demand;v=${CURRENT_DEFAULTS_VERSION}&pick=a&reason=Cheap+%26+calm`
  );
});

test("parseComparison(formatComparison(comparison)) is the comparison, for every scenario", () => {
  const comparisons = fc.record({
    scenarios: fc.array(named, {minLength: 1, maxLength: 5}),
    pick: fc.option(fc.constant(0), {nil: undefined}),
    reason: fc.string({unit: "grapheme", maxLength: 60})
  });
  fc.assert(
    fc.property(comparisons, (comparison) => {
      const {comparison: back, problems} = read(formatComparison(comparison, catalog));
      expect([problems, back.pick, back.reason]).toEqual([[], comparison.pick, comparison.reason]);
      expect(back.scenarios.map((input) => pickNonDefaultFields(input, catalog))).toEqual(
        comparison.scenarios.map((input) => pickNonDefaultFields(input, catalog))
      );
    }),
    {numRuns: tries(60)}
  );
});

test("parseComparison(query) never throws", () => {
  fc.assert(fc.property(fc.string({unit: "binary"}), (text) => Array.isArray(read(`?a=${text}&${text}`).problems)));
});

test("parseComparison(query) names what is broken, and keeps the rest", () => {
  const {comparison, problems} = read(
    "?a=clusters=300&b=clusters=many;layout=multi&c=colour=red&f=&g=clusters=7&h=&clusters=5&pick=z&a=clusters=9"
  );
  expect(comparison).toEqual({
    scenarios: [{...first, clusters: 300}, {...first, layout: "multi"}, {}, first, {...first, clusters: 7}],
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

test("parseComparison(query) finds none in the link of one scenario, and takes ampersands for semicolons", () => {
  for (const query of ["?clusters=300&layout=multi", ""]) expect(read(query).comparison.scenarios).toEqual([]);
  expect(read("?a=clusters=300%26layout=multi").comparison.scenarios).toEqual([
    {...first, clusters: 300, layout: "multi"}
  ]);
  expect(read(`?a=&reason=${"x".repeat(700)}`).comparison.reason).toHaveLength(600);
});
