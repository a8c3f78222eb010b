import {describe, expect, test} from "vitest";
import {
  AVERAGE_CLUSTER_PROFILE_NAME,
  findProfileOrLargest,
  withProfileNodeCount
} from "../../../../src/lib/analyses/workload/profiles.js";

const edge = {name: "edge", clusters: 2_400, controlPlaneMachines: 1, workers: 0, machineDeployments: 0};
const large = {name: "large", clusters: 12, controlPlaneMachines: 3, workers: 97, machineDeployments: 2};

describe("cluster profile lookup", () => {
  test("finds a profile by name", () => {
    expect(findProfileOrLargest([edge, large], "edge")).toBe(edge);
  });

  test("falls back to the profile with the most nodes", () => {
    expect(findProfileOrLargest([edge, large], "")).toBe(large);
    expect(findProfileOrLargest([edge, large], "deleted")).toBe(large);
  });

  test("returns undefined if the fleet average is selected or there are no profiles", () => {
    expect(findProfileOrLargest([edge, large], AVERAGE_CLUSTER_PROFILE_NAME)).toBeUndefined();
    expect(findProfileOrLargest([], "edge")).toBeUndefined();
  });
});

describe("applying a cluster profile", () => {
  test("counts control plane machines and workers as nodes", () => {
    expect(withProfileNodeCount({pods: 500}, large)).toEqual({pods: 500, nodes: 100});
  });

  test("keeps a node count that the user entered", () => {
    expect(withProfileNodeCount({nodes: 7}, large)).toEqual({nodes: 7});
  });
});
