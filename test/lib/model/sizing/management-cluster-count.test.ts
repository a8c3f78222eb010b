// Checks that only the limits that apply to a fleet add management clusters.

import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";

const countManagementClusters = (input: ScenarioInput) => plan(input, catalog).management.clusters;

describe("the number of management clusters", () => {
  // Headroom's largest benchmark ran 26,000 machines on one management cluster.
  test.each<[ScenarioInput, number]>([
    [{clusters: 712, machines: 14_240, provider: "aws"}, 1],
    [{clusters: 1_041, machines: 52_050, provider: "gcp"}, 3],
    [{clusters: 2_400, machines: 60_000, provider: "metal3"}, 3]
  ])("depends on the machine count, not on the number of small custom resources: %j", (input, expected) => {
    expect(countManagementClusters({...input, lookahead: "first-period"})).toBe(expected);
  });

  // A HyperShift management cluster has run 440 control planes. 20% headroom leaves 352.
  test.each([
    [352, 1],
    [353, 2]
  ])("rises when HyperShift is at capacity (%i control planes require %i)", (clusters, expected) => {
    const fleet = {
      growthPercent: 0,
      clusters,
      machines: 6 * clusters,
      provider: "aws",
      hostedControlPlanes: "hypershift"
    } as const;
    expect(countManagementClusters(fleet)).toBe(expected);
  });
});
