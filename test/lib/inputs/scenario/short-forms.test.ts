import {describe, expect, test} from "vitest";
import {parseScenarioFile, validateScenario} from "../../../../src/lib/inputs/scenario/file.js";
import {parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {completeScenario} from "../../../../src/lib/inputs/scenario/scenario.js";
import {catalog} from "../../../support/library.js";

const halves = (...names: string[]) => names.map((name) => ({name, share: 0.5}));
const eks = {provider: "aws", workersIn: "managed-pools", controlPlaneMachines: 0, managedControlPlane: true};

describe("a handwritten scenario", () => {
  test.each([
    [{regions: 2}, {regions: halves("region-1", "region-2")}],
    [{regions: ["fra", "ams"]}, {regions: halves("fra", "ams")}],
    [{provider: "eks"}, eks],
    [
      {controlPlaneMachines: 3, provider: "eks"},
      {...eks, controlPlaneMachines: 3}
    ],
    [
      {centralizeMetrics: true, licenses: {fleetVcpu: 100}},
      {centraliseMetrics: true, licences: {fleetVcpu: 100}}
    ],
    [
      {layout: "centralized", etcdNodes: "dedicated", monthlyCosts: {licenses: 50}},
      {layout: "multi", etcdNodes: "own", ownCosts: {licences: 50}}
    ]
  ])("%j means %j", (written, stored) => {
    expect(validateScenario(written, catalog)).toEqual(stored);
  });

  test.each([
    [{centralizeMetrics: true, centraliseMetrics: false}, "centralizeMetrics is the same setting as centraliseMetrics"],
    [{regions: 51}, "regions"],
    [{clusers: 5}, "Did you mean clusters?"],
    [
      {clusters: 10, machines: 50, machinesPerCluster: 7},
      "machinesPerCluster cannot be combined with a machine count of 50"
    ]
  ])("%j is an error", (written, message) => {
    expect(() => validateScenario(written, catalog)).toThrow(message);
  });

  test("gets its machines from machinesPerCluster", () => {
    expect(completeScenario({clusters: 33, machinesPerCluster: 12.5}, catalog).machines).toBe(413);
  });

  test("uses its milestones, unless the site saved it with another growth mode", () => {
    const milestones = [{date: "2028-01-01", clusters: 90}];
    expect(parseScenarioFile(JSON.stringify({milestones})).input.mode).toBe("milestones");
    const saved = {schema: "headroom.scenario/2", version: 13, milestones};
    expect(parseScenarioFile(JSON.stringify(saved)).input.mode).toBeUndefined();
  });

  test("can also be a link", () => {
    const {input, problems} = parseScenarioQuery("?provider=eks&centralizeMetrics=true&v=15", catalog);
    expect([input, problems]).toEqual([
      {
        ...eks,
        capiVersion: "v1.13",
        centraliseMetrics: true,
        sizedFor: "today",
        overrides: {"rule/trim-metrics": 0, "rule/alert-metrics": 0}
      },
      []
    ]);
  });
});
