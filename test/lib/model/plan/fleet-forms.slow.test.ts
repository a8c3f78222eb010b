// Checks that one fleet gets one answer, in whichever form it was entered.

import {describe, expect, test} from "vitest";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import type {ClusterProfile} from "../../../../src/lib/inputs/scenario/field-kinds.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {normalizeFleet} from "../../../../src/lib/inputs/scenario/fleet/normalize.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {createSizingContext} from "../../../../src/lib/model/base/context.js";
import {countByRegion} from "../../../../src/lib/model/base/region-loads.js";
import {computeHostedControlPlaneResourceTotals} from "../../../../src/lib/model/demand/hosted-control-planes.js";
import {scaleScenarioToClusterCount} from "../../../../src/lib/model/placement/fleet-scaling.js";
import {bom, explain, forecast, parseScenario, plan, regions} from "../../../../src/library.js";
import {catalog} from "../../../support/library.js";

const options = {today: "2027-01-04"};
const shares = [
  {name: "r1", share: 0.6},
  {name: "r2", share: 0.4}
];

function row(clusters: number, controlPlaneMachines: number, workers: number, region?: string): ClusterProfile {
  return {
    name: "Default",
    clusters,
    controlPlaneMachines,
    workers,
    machineDeployments: 1,
    ...(region && {region})
  };
}

describe.each<[string, ScenarioInput]>([
  ["by default", {}],
  ["with region failover", {survive: "region"}],
  ["with a standby", {survive: "management-cluster", failoverReserve: "standby"}],
  ["on AWS with Thanos", {provider: "aws", centraliseMetrics: true}],
  ["in two environments", {environments: ["production", "test"].map((name) => ({name, share: 0.5}))}]
])("2,000 clusters %s", (_, settings) => {
  const summarize = (fleet: ScenarioInput) => {
    const scenario = {...settings, regions: shares, clustersPercent: 0, ...fleet};
    return {bom: bom(scenario, options), regions: regions(scenario, options), forecast: forecast(scenario, options)};
  };

  test.each<[string, ScenarioInput]>([
    ["totals by region", {regionClusters: {r1: 1_200, r2: 800}, regionMachines: {r1: 30_000, r2: 20_000}}],
    ["one row", {classes: [row(2_000, 3, 22)]}],
    ["a row in each region", {classes: [row(1_200, 3, 22, "r1"), row(800, 3, 22, "r2")]}]
  ])("are planned alike as totals and as %s", (_form, fleet) => {
    expect(summarize(fleet)).toEqual(summarize({clusters: 2_000, machines: 50_000}));
  });
});

test("a remote region keeps its hub when rounding makes another hub smaller", () => {
  const thirds = ["r1", "r2", "r3"].map((name) => ({name, share: 1 / 3}));
  const settings = {provider: "aws", centraliseMetrics: true, regions: thirds} as const;
  const classes = thirds.map(({name}) => row(500, 3, 3, name));
  expect(forecast({...settings, classes}, options)).toEqual(
    forecast({...settings, clusters: 1_500, machines: 9_000}, options)
  );
});

describe("region failover", () => {
  const fleet = {clusters: 2_000, machines: 50_000, regions: shares, survive: "region", clustersPercent: 0} as const;
  const settings = {...fleet, overrides: {"tested/machine": 20_000}};
  const count = (scenario: ScenarioInput) => regions(scenario, options).map((region) => region.managementClusters);

  test("gives each of two regions enough for the whole fleet, and no more", () => {
    // 50,000 Machines need three management clusters of at most 20,000.
    expect(count(settings)).toEqual([3, 3]);
  });

  test("keeps the split by share in a file from 0.11.0", () => {
    // Split 60:40, the smaller region gets its third management cluster with the seventh.
    expect(count(parseScenario({...settings, version: 18}))).toEqual([4, 3]);
  });
});

describe("HyperShift's requests", () => {
  function countCores(fleet: ScenarioInput): number {
    const scenario = completeScenario({...fleet, hostedControlPlanes: "hypershift"}, catalog);
    const totals = evaluateAsNumbers(() =>
      computeHostedControlPlaneResourceTotals(scenario, createSizingContext(scenario, catalog))
    );
    return totals.find(({resource}) => resource === "vcpu")?.used ?? 0;
  }

  // A control plane requests 6 cores for up to 10 workers, and 14 for up to 100.
  test.each<[string, ScenarioInput, number]>([
    ["totals", {clusters: 300, machines: 3_600}, (3_600 * 6) / 10],
    ["a row", {classes: [row(300, 0, 12)]}, (3_600 * 6) / 10],
    ["one cluster as totals", {clusters: 1, machines: 12}, 14],
    ["one cluster beside a row", {classes: [row(10, 0, 5), {...row(1, 0, 12), name: "Large"}]}, 10 * 6 + 14]
  ])("for %s", (_, fleet, cores) => {
    expect(countCores(fleet)).toBeCloseTo(cores);
  });
});

test("clusters of two machines have one control plane machine and one worker, as the table shows", () => {
  const fleet = {clusters: 100, machines: 200, sizedFor: "today"} as const;
  const [demand] = plan(fleet, {details: true}).demand?.managementClusters ?? [];
  expect(demand).toMatchObject({controlPlaneMachines: 100, workers: 100, machineDeployments: 100});
});

test("no region loses machines as a fleet of small and large clusters grows", () => {
  const classes = [row(90, 1, 2), {...row(5, 3, 57), name: "Large"}];
  const scenario = completeScenario({classes, regions: shares}, catalog);
  const countMachines = (clusters: number) =>
    countByRegion(normalizeFleet(scaleScenarioToClusterCount(scenario, clusters))).map(({machines}) => machines);
  for (let clusters = 95; clusters < 200; clusters++)
    for (const [index, machines] of countMachines(clusters + 1).entries())
      expect(machines).toBeGreaterThanOrEqual(Number(countMachines(clusters)[index]));
});

describe("an explanation", () => {
  function listFields(scenario: ScenarioInput): Set<string | undefined> {
    const collect = (step: ReturnType<typeof explain>): (string | undefined)[] => [
      step.field,
      ...(step.terms ?? []).flatMap(collect)
    ];
    return new Set(
      collect(explain({regions: shares, layout: "regional", ...scenario}, "demand.managementClusters.0.workers"))
    );
  }

  test("cites the totals that the user typed", () => {
    const fields = listFields({clusters: 101, machines: 1_234});
    expect([...fields]).toEqual(expect.arrayContaining(["clusters", "machines", "regions", "controlPlaneMachines"]));
    expect(fields).not.toContain("classes");
  });

  test("cites the rows that the user typed", () => {
    const fields = listFields({classes: [row(60, 3, 9, "r1"), row(40, 1, 2, "r2")]});
    expect(fields).toContain("classes");
    expect(fields).not.toContain("controlPlaneMachines");
  });
});
