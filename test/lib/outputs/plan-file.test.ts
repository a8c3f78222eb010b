// Checks that every field of plan JSON describes the same BOM.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {bom, explain, parseScenario, plan, planJson, type ScenarioInput} from "../../../src/library.js";
import {commandOutput} from "../../support/cli-files.js";
import {schemaProblems} from "../../support/plan-schema.js";

const options = {today: "2027-01-15"};
const firstOrder = {clusters: 300, sizedFor: "first-order"} as const;

describe.each<[string, ScenarioInput]>([
  ["new servers", {...firstOrder, hosts: "new"}],
  ["a cloud commitment", {...firstOrder, provider: "aws", commitment: "1yr"}],
  ["hosts that are too few", {...firstOrder, ownHosts: {hosts: 4, cores: 32, memoryGiB: 256, usedPercent: 35}}]
])("a plan on %s", (_, scenario) => {
  const file = plan(scenario, options);

  test("has the library's BOM, which adds up to its summary", () => {
    expect(file.bom).toEqual(bom(scenario, options));
    for (const column of ["nodes", "vcpu", "memoryGiB", "upfrontUsd", "monthlyUsd", "amortizedMonthlyUsd"] as const)
      expect(
        sum(file.bom, (row) => row[column]),
        column
      ).toBeCloseTo(file.summary[column], 1);
  });

  test("lists purchases that cost its upfront payment", () => {
    expect(sum(file.purchases, (row) => row.upfrontUsd)).toBeCloseTo(file.summary.upfrontUsd, 0);
  });

  test("explains its columns", () => {
    const [row] = file.bom;
    const [limit] = file.limits;
    const read = (path: string) => explain(scenario, path, options).value;
    for (const column of [
      "nodes",
      "vcpu",
      "memoryGiB",
      "vcpuPerNode",
      "memoryGiBPerNode",
      "monthlyUsd",
      "amortizedMonthlyUsd"
    ] as const)
      expect(read(`bom.${row?.id}.${column}`), column).toBeCloseTo(row?.[column] ?? Number.NaN, 1);
    for (const column of ["load", "maximum", "utilization"] as const)
      expect(read(`limits.${limit?.id}.${column}`), column).toBe(limit?.[column]);
  });
});

describe("plan JSON", () => {
  const text = planJson(firstOrder, options);
  const file = JSON.parse(text);

  test("is sized for a year of 20% growth, and keeps today's fleet in its scenario", () => {
    expect(file.summary).toMatchObject({clusters: 300, sizedForClusters: 360, sizedForMachines: 7_200});
    expect(file.scenario).toMatchObject({schema: "headroom.scenario/2", clusters: 300, machines: 6_000});
  });

  test("is valid, and under 20 kB", () => {
    expect(schemaProblems(file)).toBeUndefined();
    expect(text.length).toBeLessThan(20_000);
  });

  test("opens again from its scenario alone, as the same file", () => {
    expect(planJson(parseScenario({schema: file.schema, scenario: file.scenario}), options)).toBe(text);
  });

  test("gets five more fields with --details", async () => {
    const flags = `--clusters 300 --sized-for first-order --today ${options.today}`;
    const detailed = JSON.parse(await commandOutput(`plan ${flags} --format json --details`));
    expect(Object.keys(detailed).filter((key) => !(key in file))).toEqual([
      "demand",
      "targets",
      "quotas",
      "failure",
      "costLines"
    ]);
    expect(schemaProblems(detailed)).toBeUndefined();
  });

  test("is refused without a scenario", () => {
    expect(() => parseScenario({...file, scenario: undefined})).toThrow("is a plan without a scenario field");
  });
});
