import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {scenarioFileSchema} from "../../../../src/data/scenario-schema.js";
import {
  formatScenarioFile,
  parseSavedScenarios,
  parseScenarioFile,
  serializeSavedScenarios
} from "../../../../src/lib/inputs/scenario/file.js";
import {addPlanToPage} from "../../../../src/lib/inputs/scenario/site-plan.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {buildPlanFile} from "../../../../src/lib/outputs/plan-file.js";
import {catalog} from "../../../support/library.js";
import {scenario} from "../../../support/scenarios.js";

const tryParse = (content: unknown) => () =>
  parseScenarioFile(typeof content === "string" ? content : JSON.stringify(content));

const toPlanFile = (planned: Plan) => {
  const {schema, scenario} = buildPlanFile(withoutOrder(planned), catalog, "2027-01-15");
  return {schema, scenario};
};

describe("scenario files", () => {
  test("reads a scenario from a scenario file or a saved plan", () => {
    expect(parseScenarioFile('{"schema": "headroom.scenario/2", "regions": [{"name": "us"}]}')).toEqual({
      input: {regions: [{name: "us", share: 1}]}
    });
    const planned = plan({clusters: 300}, catalog);
    expect({...parseScenarioFile(JSON.stringify(toPlanFile(planned))).input, saved: null}).toEqual(planned.scenario);
  });

  test("keeps a saved plan's machine count only if it was set explicitly", () => {
    const read = (value: object) => parseScenarioFile(JSON.stringify(value), catalog).input.machines;
    expect(read(toPlanFile(plan({clusters: 300}, catalog)))).toBeUndefined();
    expect(read(toPlanFile(plan({clusters: 300, machines: 5_000}, catalog)))).toBe(5_000);
    expect(
      read(
        toPlanFile(
          plan(
            {classes: [{name: "a", clusters: 2, controlPlaneMachines: 3, workers: 17, machineDeployments: 1}]},
            catalog
          )
        )
      )
    ).toBe(40);
    expect(read({clusters: 300, machines: 6_000}), "set by hand").toBe(6_000);
  });

  test("fills omitted fields with the defaults of the file's version", () => {
    const read = (content: object) => parseScenarioFile(JSON.stringify(content), catalog);
    const first = {basis: "larger", platform: "cluster-api", headroomPercent: 0, hosts: "new"};
    expect(read({clusters: 300}), "written by hand").toEqual({input: {clusters: 300}});
    expect(read({schema: "headroom.scenario/1", clusters: 300}).input).toMatchObject({clusters: 300, ...first});
    expect(read({schema: "headroom.scenario/1", basis: "guide"}).input).toMatchObject({...first, basis: "guide"});
    expect(read({schema: "headroom.scenario/2", version: 2, clusters: 300}).input.platform).toBe("cluster-api");
    expect(read({schema: "headroom.scenario/2", clusters: 300})).toMatchObject({
      input: {clusters: 300},
      readings: [{input: {platform: "cluster-api"}}]
    });
  });

  test("rejects a file from a future version", () => {
    expect(() => parseScenarioFile(JSON.stringify({version: 99}), catalog)).toThrow(
      "version must be a whole number from 1 to"
    );
  });

  test("accepts the same value notations as command-line flags", () => {
    const written = {
      clusters: "1,500",
      rttMs: "2.5 ms",
      provider: "AWS",
      capiVersion: "1.10",
      regions: "us-east;eu-west"
    };
    const regions = ["us-east", "eu-west"].map((name) => ({name, share: 0.5}));
    expect(parseScenarioFile(JSON.stringify(written))).toEqual({
      input: {clusters: 1500, rttMs: 2.5, provider: "aws", capiVersion: "v1.10", regions}
    });
  });

  test("prevents prototype pollution", () => {
    expect(tryParse('{"constructor": {"prototype": {"polluted": 1}}}')).toThrow();
    expect(({} as Record<string, unknown>).polluted).toBeUndefined();
  });

  test("round-trips any scenario as JSON that matches the schema", async () => {
    await fc.assert(
      fc.property(scenario, (input) => {
        fc.pre(Math.abs((input.regions ?? []).reduce((sum, {share}) => sum + share, 0) - 1) < 1e-3);
        const text = formatScenarioFile(input);
        expect(parseScenarioFile(text)).toEqual({input});
        expect(scenarioFileSchema.safeParse(JSON.parse(text)).error).toBeUndefined();
      })
    );
  });

  test("extracts a scenario from log output and trims region names", () => {
    const text = 'saved:\n{"clusters": 5, "regions": [{"name": " eu ", "share": 1}]}\nbye\n';
    expect(parseScenarioFile(text).input.regions).toEqual([{name: "eu", share: 1}]);
  });
});

const noneSaved = parseSavedScenarios("");
const names = (text: string) => parseSavedScenarios(text).scenarios.map(({name}) => name);

describe("saved scenarios", () => {
  test("round-trip through storage", () => {
    const saved = {
      ...noneSaved,
      scenarios: [
        {name: "Q3", query: "?clusters=300"},
        {name: "now", query: ""}
      ]
    };
    expect(parseSavedScenarios(serializeSavedScenarios(saved))).toEqual(saved);
    expect(names(serializeSavedScenarios(saved))).toEqual(["Q3", "now"]);
  });

  test("parse arbitrary text without throwing", async () => {
    await fc.assert(fc.property(fc.string(), (text) => Array.isArray(parseSavedScenarios(text).scenarios)));
    await fc.assert(fc.property(fc.json(), (text) => Array.isArray(parseSavedScenarios(text).scenarios)));
  });

  test("report malformed data or an unsupported schema version", () => {
    for (const text of [
      "{",
      "null",
      "[]",
      '{"schema":"headroom.saved/2","scenarios":[]}',
      '{"schema":"headroom.saved/1"}'
    ])
      expect(parseSavedScenarios(text)).toMatchObject({
        scenarios: [],
        problem: expect.stringContaining("headroom.saved/1")
      });
  });
});

describe("JSON nesting limit", () => {
  test("rejects a scenario file that is nested more than 100 levels deep", () => {
    for (const [open, close] of [
      ["[", "]"],
      ['{"a":', "}"]
    ] as const)
      expect(tryParse(`{"regions": ${open.repeat(6_000)}1${close.repeat(6_000)}}`)).toThrow(
        /^exceeds the maximum JSON nesting depth of 100$/
      );
  });

  test("ignores brackets inside strings", () => {
    const regions = ["a", "b", "c"].map((name) => ({name: name + "[".repeat(39)}));
    expect(parseScenarioFile(JSON.stringify({regions})).input.regions).toHaveLength(3);
  });
});

describe("a saved web page", () => {
  const page = "<!DOCTYPE html>\n<html><head>\n</head>\n<body><script>throw new Error()</script></body></html>";

  test("gives its plan and its price book", () => {
    const book = {name: 'a "b" <c>.csv', text: 'id,usd\n"x & y",1\n'};
    const parsed = parseScenarioFile(addPlanToPage(page, {query: "?clusters=70&basis=demand&v=17", book}), catalog);
    expect(parsed).toMatchObject({input: {clusters: 70, basis: "demand"}, earlierRelease: {version: 17}, book});
  });

  test.each([
    [page, "is a web page without a plan"],
    [addPlanToPage(page, {query: "?clusters=many&v=17"}), "has a damaged plan: clusters must be a whole number"]
  ])("is refused without a valid plan: %#", (text, message) => {
    expect(() => parseScenarioFile(text, catalog)).toThrow(message);
  });
});
