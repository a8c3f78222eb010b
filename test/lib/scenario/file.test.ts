import fc from "fast-check";
import {expect, test} from "vitest";
import {scenarioFileSchema} from "../../../src/data/scenario-schema.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {
  addSavedScenario,
  formatScenarioFile,
  MAX_SAVED_SCENARIOS,
  parseSavedScenarios,
  parseScenarioFile,
  serializeSavedScenarios
} from "../../../src/lib/scenario/file.js";
import {catalog} from "../../library.js";
import {scenario} from "../../scenarios.js";

const wrong = (content: unknown) => () =>
  parseScenarioFile(typeof content === "string" ? content : JSON.stringify(content));

test("parseScenarioFile(text) reads a scenario, and the scenario of a plan", () => {
  expect(parseScenarioFile('{"schema": "headroom.scenario/2", "regions": [{"name": "us"}]}')).toEqual({
    input: {regions: [{name: "us", share: 1}]}
  });
  const planned = plan({clusters: 300}, catalog);
  expect(parseScenarioFile(JSON.stringify(planned))).toEqual({input: planned.scenario});
});

test("parseScenarioFile(text, catalog) lets machines of a plan follow its clusters unless somebody set others", () => {
  const read = (value: object) => parseScenarioFile(JSON.stringify(value), catalog).input.machines;
  expect(read(plan({clusters: 300}, catalog))).toBeUndefined();
  expect(read(plan({clusters: 300, machines: 5_000}, catalog))).toBe(5_000);
  expect(
    read(
      plan({classes: [{name: "a", clusters: 2, controlPlaneMachines: 3, workers: 17, machineDeployments: 1}]}, catalog)
    )
  ).toBe(40);
  expect(read({clusters: 300, machines: 6_000}), "set by hand").toBe(6_000);
});

test("parseScenarioFile(text) takes what is left out from the version that saved it", () => {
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
  expect(() => read({version: 99})).toThrow("version must be a whole number from 1 to");
});

test("parseScenarioFile(text) reads what people write by hand as flags are read", () => {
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

test("parseScenarioFile(text) pollutes no prototype", () => {
  expect(wrong('{"constructor": {"prototype": {"polluted": 1}}}')).toThrow();
  expect(({} as Record<string, unknown>).polluted).toBeUndefined();
});

test("parseScenarioFile(formatScenarioFile(input)) gives the same input, which the zod schema takes as well", () => {
  fc.assert(
    fc.property(scenario, (input) => {
      fc.pre(Math.abs((input.regions ?? []).reduce((sum, {share}) => sum + share, 0) - 1) < 1e-3);
      const text = formatScenarioFile(input);
      expect(parseScenarioFile(text)).toEqual({input});
      expect(scenarioFileSchema.safeParse(JSON.parse(text)).error).toBeUndefined();
    })
  );
});

test("parseScenarioFile(text) finds the scenario in a log, and trims names as links and flags do", () => {
  const text = 'saved:\n{"clusters": 5, "regions": [{"name": " eu ", "share": 1}]}\nbye\n';
  expect(parseScenarioFile(text).input.regions).toEqual([{name: "eu", share: 1}]);
});

const none = parseSavedScenarios("");
const names = (text: string) => parseSavedScenarios(text).scenarios.map(({name}) => name);

test("parseSaved(formatSaved(saved)) is what was saved", () => {
  const saved = addSavedScenario(addSavedScenario(none, {name: "Q3", query: "?clusters=300"}), {
    name: "now",
    query: ""
  });
  expect(parseSavedScenarios(serializeSavedScenarios(saved))).toEqual(saved);
  expect(names(serializeSavedScenarios(saved))).toEqual(["Q3", "now"]);
});

test("parseSaved(text) never throws, keeps what is right, and says when it is of another version", () => {
  fc.assert(fc.property(fc.string(), (text) => Array.isArray(parseSavedScenarios(text).scenarios)));
  fc.assert(fc.property(fc.json(), (text) => Array.isArray(parseSavedScenarios(text).scenarios)));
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

test("withSaved(saved, scenario) never replaces one of the same name, and keeps 50", () => {
  const q3 = {name: "Q3", query: "?clusters=300"};
  let saved = addSavedScenario(none, q3);
  expect(addSavedScenario(saved, q3)).toBe(saved);
  saved = addSavedScenario(saved, {...q3, query: "?clusters=400"});
  expect(saved.scenarios.map(({name}) => name)).toEqual(["Q3", "Q3 (2)"]);
  for (let n = 2; n < MAX_SAVED_SCENARIOS; n++) saved = addSavedScenario(saved, {name: `n${n}`, query: ""});
  expect(() => addSavedScenario(saved, {name: "more", query: ""})).toThrow("the limit of 50 saved scenarios");
  expect(() => addSavedScenario(none, {name: "long", query: "x".repeat(20_001)})).toThrow("exceeds 20000 characters");
});

test("parseScenarioFile(text) says that it is nested too deeply, and counts no bracket in a name", () => {
  for (const [open, close] of [
    ["[", "]"],
    ['{"a":', "}"]
  ] as const)
    expect(wrong(`{"regions": ${open.repeat(6_000)}1${close.repeat(6_000)}}`)).toThrow(
      /^exceeds the maximum JSON nesting depth of 100$/
    );
  const regions = ["a", "b", "c"].map((name) => ({name: name + "[".repeat(39)}));
  expect(parseScenarioFile(JSON.stringify({regions})).input.regions).toHaveLength(3);
});
