import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {readVersion} from "../../../../src/lib/inputs/scenario/file-version.js";
import {CURRENT_DEFAULTS_VERSION} from "../../../../src/lib/inputs/scenario/legacy-defaults.js";
import {bom, designs, parseFleet, parseScenario, plan} from "../../../../src/library.js";

const readLines = (file: string) =>
  readFileSync(`test/released/${file}.jsonl`, "utf8")
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));

describe("the version of an earlier release's file", () => {
  test.each([
    ["0.9.0", 16],
    ["0.10.0", 17],
    ["0.11.0", 18]
  ])("is that of release %s for its files and for the scenario of its plans", (release, version) => {
    const [{file, scenario}] = readLines(`saved-${release}`);
    expect([file, scenario].map(readVersion)).toEqual([version, version]);
  });

  test.each([
    ["0.3.0", 12],
    ["0.4.0", 12],
    ["0.5.0", 13],
    ["0.6.0", 13],
    ["0.7.0", 14],
    ["0.8.0", 15]
  ])("follows from the settings that release %s lists", (release, version) => {
    const [shared, {settings}] = readLines(`files/${release}`);
    expect(readVersion({...shared, ...settings})).toBe(version);
  });

  test.each([
    ["plan-1", 1],
    ["plan-2", 1],
    ["plans-0.4.0", 3],
    ["plans-0.8.0", 15]
  ])("is known for the plan in %s", (file, version) => {
    expect(readVersion(readLines(file)[0])).toBe(version);
  });

  test("is still that of 0.11.0 after that release's parseScenario() dropped `saved`", () => {
    const {saved: _, ...parsed} = readLines("saved-0.11.0")[0].scenario;
    expect(readVersion(parsed)).toBe(18);
  });

  test("is unknown for a handwritten scenario", () => {
    expect(readVersion({clusters: 300, workspaces: 2})).toBeUndefined();
  });
});

describe("a scenario that the library returns", () => {
  const input = {clusters: 30, provider: "aws", centralizeMetrics: true, horizon: 1} as const;
  const returned = {
    parseScenario: () => parseScenario(input),
    parseFleet: () => parseFleet("Cluster,Nodes\nshop,12", {scenario: input}).scenario,
    designs: () => designs(input)[0]?.scenario
  };

  test.each(Object.entries(returned))("from %s has its version and both spellings", (_, get) => {
    const scenario = get();
    expect(scenario).toMatchObject({version: CURRENT_DEFAULTS_VERSION, centraliseMetrics: true});
    expect(Reflect.get(scenario ?? {}, "centralizeMetrics")).toBe(true);
  });

  test.each(["centraliseMetrics", "centralizeMetrics"])("can be changed in a copy with %s", (key) => {
    expect(plan({...parseScenario(input), [key]: false}).scenario.centraliseMetrics).toBe(false);
  });

  test("still selects the milestones mode if a program adds milestones", () => {
    const milestones = [{date: "2028-01-01", clusters: 90}];
    expect(parseScenario({...parseScenario(input), milestones}).mode).toBe("milestones");
  });

  test("keeps a calculated number automatic, unless it is edited", () => {
    const {scenario} = plan(input);
    expect(parseScenario(scenario).seriesPerCluster).toBe("auto");
    expect(parseScenario({...scenario, seriesPerCluster: 5_000}).seriesPerCluster).toBe(5_000);
  });

  test("keeps the workspaces of an NKP Starter plan through validation", () => {
    const fleet = {clusters: 300, platform: "nkp-starter"} as const;
    expect(bom(parseScenario(plan(fleet).scenario))).toEqual(bom(fleet));
  });
});
