import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {scenarioFileSchema} from "../../../../src/data/scenario-schema.js";
import {onPremCostInputMinimums} from "../../../../src/lib/inputs/catalog/price-books.js";
import {type FieldKey, fieldKeys, scenarioFields} from "../../../../src/lib/inputs/scenario/fields.js";
import {parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {
  formatNameNumberPairs,
  formatRegions,
  parseFieldText,
  validateFieldValue
} from "../../../../src/lib/inputs/scenario/parse.js";
import {
  findConflictBetweenScenarioFields,
  omitFieldsWithNoEffect
} from "../../../../src/lib/inputs/scenario/scenario.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {logUniformReal, realInRange} from "../../../support/distributions.js";
import {catalog} from "../../../support/library.js";
import {onprem as priced} from "../../../support/priced.js";
import {regions} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

describe("price overrides", () => {
  test("round-trip through their text format", async () => {
    expect(parseFieldText(scenarioFields.prices, "")).toEqual({value: {}});
    expect(parseFieldText(scenarioFields.prices, "aws/us-east-1/m6i.4xlarge/on-demand:0.7, onprem/pue:1.4")).toEqual({
      value: {"aws/us-east-1/m6i.4xlarge/on-demand": 0.7, "onprem/pue": 1.4}
    });
    const key = fc.string({minLength: 1, maxLength: 20, unit: fc.constantFrom(..."abc/-.9".split(""))});
    await fc.assert(
      fc.property(fc.dictionary(key, realInRange(0, 1e9)), (amounts) => {
        expect(parseFieldText(scenarioFields.prices, formatNameNumberPairs(amounts))).toEqual({value: amounts});
      })
    );
  });

  test("reject zero for a value that is used as a divisor", () => {
    expect(parseFieldText(scenarioFields.prices, "onprem/overcommit:0")).toMatchInlineSnapshot(`
    {
      "problem": "must have values from 0.1 to 1000000000, got 0 for "onprem/overcommit"",
    }
  `);
    expect(parseScenarioQuery("?prices=onprem/amortisation-months:0", catalog)).toMatchInlineSnapshot(`
    {
      "input": {},
      "problems": [
        "prices must have values from 1 to 1000000000, got 0 for "onprem/amortisation-months". Using the default instead",
      ],
    }
  `);
  });

  test("give finite costs when any one cost input is set to its minimum", () => {
    const inputs = priced.prices?.host ?? [];
    for (const {id} of inputs) {
      const minimum = onPremCostInputMinimums[id] ?? 0;
      const {cost} = plan({clusters: 60, prices: {[id]: minimum}}, priced);
      expect([id, validateFieldValue(scenarioFields.prices, {[id]: minimum})]).toEqual([id, {value: {[id]: minimum}}]);
      expect([id, ...numbersIn(cost).filter((number) => !Number.isFinite(number))]).toEqual([id]);
    }
    expect(inputs.length).toBeGreaterThan(20);
  });
});

function numbersIn(value: unknown): number[] {
  if (typeof value === "number") return [value];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(numbersIn) : [];
}

describe("settings that refer to regions", () => {
  test("must name regions of the fleet, and are dropped when their region is removed", () => {
    const regions = [
      {name: "us", share: 0.5},
      {name: "eu", share: 0.5}
    ];
    expect(findConflictBetweenScenarioFields({regions, residency: ["eu"], regionRtt: {"eu/us": 80}})).toBeUndefined();
    expect(findConflictBetweenScenarioFields({regions, residency: ["mars"]})).toEqual({
      field: "residency",
      message: 'must refer to the fleet\'s regions (us, eu), got "mars"'
    });
    expect(findConflictBetweenScenarioFields({regions, regionRtt: {"eu/eu": 3}})).toEqual({
      field: "regionRtt",
      message: 'must use region/region pairs from the fleet\'s regions (us, eu), got "eu/eu"'
    });
    expect(
      omitFieldsWithNoEffect({regions: regions.slice(0, 1), residency: ["us", "eu"], regionRtt: {"us/eu": 80}})
    ).toEqual({
      regions: regions.slice(0, 1),
      residency: ["us"],
      regionRtt: {}
    });
  });
});

const parseValueOrError = (key: FieldKey, text: string) => {
  const checked = parseFieldText(scenarioFields[key], text);
  return "problem" in checked ? `${key} ${checked.problem}` : checked.value;
};

describe("field value parsing", () => {
  test("accepts valid numbers, keywords and empty text", () => {
    expect(parseValueOrError("clusters", "300")).toBe(300);
    expect(parseValueOrError("clusters", " 300 ")).toBe(300);
    expect(parseValueOrError("managementClusters", "auto")).toBe("auto");
    expect(parseValueOrError("rttMs", "0.5")).toBe(0.5);
    expect(parseValueOrError("name", "")).toBe("");
  });

  test("suggests the nearest valid value only for out-of-range numbers", () => {
    expect(validateFieldValue(scenarioFields.clusters, 1e9)).toMatchObject({nearest: 50_000});
    expect(validateFieldValue(scenarioFields.clusters, Number.NEGATIVE_INFINITY)).toMatchObject({nearest: 1});
    expect(validateFieldValue(scenarioFields.clusters, Number.NaN)).not.toHaveProperty("nearest");
    expect(validateFieldValue(scenarioFields.clusters, 1.5)).not.toHaveProperty("nearest");
    expect(validateFieldValue(scenarioFields.layout, 7)).not.toHaveProperty("nearest");
  });

  test("agrees with the Zod schema for any value", async () => {
    const values = fc.oneof(
      fc.anything(),
      fc.double(),
      logUniformReal(0.001, 1e7),
      fc.integer(),
      fc.string(),
      fc.constantFrom("auto", "none", "regional", "guide")
    );
    await fc.assert(
      fc.property(fc.constantFrom(...fieldKeys), values, (key, value) => {
        fc.pre(value !== undefined && key !== "providerVersion"); // Valid versions depend on the provider.
        // A file can abbreviate its regions as a count or as names, which are expanded before a field is validated.
        fc.pre(key !== "regions" || ![value].flat().some((item) => ["number", "string"].includes(typeof item)));
        const machines =
          key === "clusters" ? {machines: scenarioFields.machines.max} : key === "machines" ? {clusters: 1} : {};
        const parsed = scenarioFileSchema.safeParse({...machines, [key]: value});
        // Issues at other paths come from cross-field checks.
        const fieldIssues = parsed.error?.issues.filter(({path}) => path[0] === key) ?? [];
        expect("value" in validateFieldValue(scenarioFields[key], value)).toBe(fieldIssues.length === 0);
      }),
      {numRuns: tries(2_000)}
    );
  });

  test("accepts localized numbers and rejects ambiguous separators", () => {
    expect(parseFieldText(scenarioFields.clusters, "2.000")).toEqual({value: 2000});
    expect(parseFieldText(scenarioFields.clusters, "2.000", "link")).toEqual({value: 2000});
    expect(parseFieldText(scenarioFields.clusters, "1,500")).toEqual({value: 1500});
    expect(parseFieldText(scenarioFields.rttMs, "2,5", "box")).toEqual({value: 2.5});
    expect(parseFieldText(scenarioFields.upgradeWindowHours, "0,5 h", "box")).toEqual({value: 0.5});
    expect(parseFieldText(scenarioFields.managementClusters, "Auto")).toEqual({value: "auto"});
    expect(parseFieldText(scenarioFields.crsPayloadKB, "43.125", "link")).toEqual({value: 43.125});
    expect(parseValueOrError("crsPayloadKB", "43,750")).toBe(
      'crsPayloadKB must be written as 43750 or 43.75 to avoid ambiguity, got "43,750"'
    );
    expect(parseFieldText(scenarioFields.clusters, "300\t6000", "box")).toHaveProperty("problem");
  });

  test("accepts choices in any letter case, by label, or as full version strings", () => {
    expect(parseValueOrError("provider", "AWS")).toBe("aws");
    expect(parseValueOrError("provider", "in memory")).toBe("in-memory");
    expect(parseValueOrError("priceBook", "Google Cloud")).toBe("gcp");
    expect(parseValueOrError("workersIn", "MachineDeployments")).toBe("machine-deployments");
    expect(parseValueOrError("capiVersion", "1.10")).toBe("v1.10");
    expect(parseValueOrError("capiVersion", "v1.10.4")).toBe("v1.10");
    expect(parseValueOrError("capiVersion", "1.1")).toContain("must be one of");
    expect(parseValueOrError("providerVersion", "1.8.2")).toBe("v1.8");
    expect(parseValueOrError("providerVersion", "Newest")).toBe("newest");
    expect(parseValueOrError("centraliseMetrics", "TRUE")).toBe(true);
  });
});

const parse = (text: string) => parseFieldText(scenarioFields.regions, text);
const problem = (text: string) => {
  const checked = parse(text);
  return "problem" in checked ? checked.problem : undefined;
};

describe("region list parsing", () => {
  test("normalizes the key order of each region", () => {
    const regions = [{priceRegion: "eu-west-1", share: 1, name: "eu"}];
    expect(JSON.stringify(validateFieldValue(scenarioFields.regions, regions))).toBe(
      '{"value":[{"name":"eu","share":1,"priceRegion":"eu-west-1"}]}'
    );
  });

  test("accepts shares as percentages or fractions in several notations", () => {
    const shares = {
      value: [
        {name: "eu", share: 0.7},
        {name: "us", share: 0.3}
      ]
    };
    for (const text of ["eu 70%, us 30%", "eu (70%), us (30%)", "eu=0.7,us=0.3", "eu .7、us .3"])
      expect(parse(text), text).toEqual(shares);
  });

  test("accepts slashes, pipes and spaces between cloud region names", () => {
    const twoRegions = parse("us-east-1,eu-west-1");
    for (const text of ["us-east-1/eu-west-1", "us-east-1 | eu-west-1", "us-east-1 eu-west-1"])
      expect(parse(text), text).toEqual(twoRegions);
  });

  test('rejects "Berlin & Paris" as ambiguous but reads "Berlin & Paris:1" as one region', () => {
    expect(problem("Berlin & Paris")).toContain("use Berlin,Paris, or Berlin & Paris:1 for a single region");
    expect(parse("Berlin & Paris:1")).toEqual({value: [{name: "Berlin & Paris", share: 1}]});
  });

  test("splits names only at commas when reading a share link", () => {
    expect(parseFieldText(scenarioFields.regions, "dc1 hall-2", "link")).toEqual({
      value: [{name: "dc1 hall-2", share: 1}]
    });
  });

  test("accepts common list separators or a region count", () => {
    const list = (...names: string[]) => ({value: names.map((name) => ({name, share: 1 / names.length}))});
    expect(parse("us-east-1 eu-west-1")).toEqual(list("us-east-1", "eu-west-1"));
    expect(parse("a;b")).toEqual(list("a", "b"));
    expect(parse("a\nNew York\n")).toEqual(list("a", "New York"));
    expect(parse("3")).toEqual(list("region-1", "region-2", "region-3"));
    expect(parse("us:70%,eu:30%")).toEqual(parse("us:0,7;eu:0,3"));
    expect(parse("New York")).toEqual(list("New York"));
  });

  test("suggests a fix for an ambiguous name or an out-of-range fleet share", () => {
    expect(problem("westeurope northeurope")).toBe(
      'must be comma-separated, got "westeurope northeurope" (use westeurope,northeurope, or westeurope northeurope:1 for a single region)'
    );
    expect(problem("us:70,eu:30")).toBe('must have shares from 0 to 1, got 70 (use 0.7 or 70%) for "us"');
  });

  test("preserves names with spaces or digits, but rejects a bare number in links", () => {
    const singleRegion = (name: string) => ({value: [{name, share: 1}]});
    expect(parseFieldText(scenarioFields.regions, "data centre", "link")).toEqual(singleRegion("data centre"));
    expect(parseFieldText(scenarioFields.regions, "3", "link")).toEqual({
      problem: 'must list region names, got "3" (use region-1,region-2,region-3, or 3:1 for a region with that name)'
    });
    for (const name of ["3", "data centre", "a-1 b-2"])
      for (const source of ["link", "flag"] as const)
        expect(parseFieldText(scenarioFields.regions, formatRegions([{name, share: 1}]), source)).toEqual(
          singleRegion(name)
        );
  });

  test("round-trips any region list", async () => {
    await fc.assert(
      fc.property(regions, (list) => {
        const total = list.reduce((sum, {share}) => sum + share, 0);
        fc.pre(Math.abs(total - 1) < 1e-3);
        expect(parse(formatRegions(list))).toEqual({value: list});
      })
    );
  });
});
