import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {createEqualRegions} from "../../../../src/lib/inputs/scenario/parse.js";
import {initialExampleScenario} from "../../../../src/lib/inputs/scenario/scale-tiers.js";
import {aws, onprem} from "../../../support/priced.js";

const today = "2026-11-22";
const eks: ScenarioInput = {
  clusters: 180,
  regions: createEqualRegions(3),
  provider: "aws",
  controlPlaneMachines: 0,
  managedControlPlane: true
};

describe("findDesignOptions", () => {
  test("gives XL one management cluster per region, between a cheaper design and one that survives a region", () => {
    const {options} = findDesignOptions(initialExampleScenario, onprem, today);
    expect(options.map(({roles}) => roles)).toEqual([["lowest-cost"], ["recommended"], ["survives-region"]]);
    expect(options.map(({isCurrent}) => isCurrent)).toEqual([false, true, false]);

    const costs = options.map(({design}) => design.tco);
    expect(costs).toEqual(costs.toSorted((a, b) => a - b));
    expect(options[0]?.verdict).toMatch(/remotely/);
  });

  test("commits for the lowest cost in a cloud, and only there", () => {
    const {options} = findDesignOptions(eks, aws, today);
    expect(options.map(({changes}) => changes.commitment)).toEqual(["3yr", undefined, undefined]);
    expect(options[2]?.changes.survive).toBe("region");
  });

  test("using the recommended design and its server does not change what the other options cost", () => {
    const fleet: ScenarioInput = {
      clusters: 140,
      machines: 3_100,
      provider: "vsphere",
      regions: createEqualRegions(2),
      hosts: "new",
      rtoMinutes: 60,
      growthEvents: ["2028-07:+150"]
    };
    const findOption = (input: ScenarioInput, role: DesignRole) =>
      findDesignOptions(input, onprem, "2026-12-29").options.find(({roles}) => roles.includes(role));

    const changes = findOption(fleet, "recommended")?.changes;
    expect(changes?.server).toHaveLength(1);
    expect(findOption({...fleet, ...changes}, "survives-region")?.design.tco).toBe(
      findOption(fleet, "survives-region")?.design.tco
    );
  });

  test("merges options that coincide", () => {
    const {options} = findDesignOptions({...eks, commitment: "3yr", survive: "region"}, aws, today);
    expect(options.find(({roles}) => roles.includes("recommended"))?.roles).toContain("survives-region");
  });

  test("keeps the user's requirements, and shows the plan that misses them beside the options", () => {
    const {options} = findDesignOptions({...eks, maxBlastRadius: 25, horizon: 6}, aws, today);
    for (const {roles, design} of options) expect(design.blastRadius <= 0.25).toBe(roles.length > 0);
    expect(options.at(-1)).toMatchObject({label: "This plan", isCurrent: true, changes: {}});
  });

  test("says why a fleet in one region has no option that survives it", () => {
    const {options, notes} = findDesignOptions({clusters: 60, horizon: 6}, onprem, today);
    expect(options.flatMap(({roles}) => roles)).toEqual(["lowest-cost", "recommended"]);
    expect(notes).toEqual([expect.stringContaining("only one region")]);
  });
});
