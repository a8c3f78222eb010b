import {describe, expect, test} from "vitest";
import {computeCostOfAddingClusters} from "../../../../src/lib/analyses/whatif/marginal-cost.js";
import {scenarioFields} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";
import {onprem} from "../../../support/priced.js";

const fleet = (clusters: number) => ({clusters, machines: 25 * clusters});

describe("the marginal cost estimate for 100 more clusters", () => {
  test("equals the cost difference between the larger plan and the current one", () => {
    const [before, after] = [200, 300].map((clusters) => plan(fleet(clusters), onprem).cost);
    expect(computeCostOfAddingClusters(fleet(200), onprem)).toMatchObject({
      clusters: 100,
      monthly: expect.closeTo((after?.eachMonth.plan ?? 0) - (before?.eachMonth.plan ?? 0)),
      amortized: expect.closeTo((after?.month.plan ?? 0) - (before?.month.plan ?? 0)),
      addedManagementClusters: 0,
      threshold: undefined
    });
  });

  test("gives no estimate if the plan's VMs are too large for any priced server", () => {
    const input = {
      clusters: 2_400,
      machines: 9_600,
      provider: "metal3",
      platform: "acm",
      prices: {"onprem/cores": 16, "onprem/memory-gib": 128}
    } as const;
    expect(plan(input, onprem).cost?.unpriced).not.toEqual([]);
    expect(computeCostOfAddingClusters(input, onprem)).toBeUndefined();
  });

  test("finds the fleet size that needs another management cluster", () => {
    // 20,000 Machines are 800 clusters of 25 machines.
    expect(computeCostOfAddingClusters({...fleet(760), growthPercent: 0}, onprem)).toMatchObject({
      addedManagementClusters: 1,
      threshold: 801
    });
  });

  test("names the capacity limit that would be exceeded if the user has set the management cluster count", () => {
    expect(computeCostOfAddingClusters({...fleet(750), managementClusters: 1}, onprem)).toMatchObject({
      addedManagementClusters: 0,
      exceededLimit: "Objects per resource type"
    });
  });

  test("covers fewer than 100 clusters when the fleet is near the maximum cluster count", () => {
    const {max} = scenarioFields.clusters;
    expect(computeCostOfAddingClusters({clusters: max - 30, machines: max}, onprem)?.clusters).toBe(30);
    expect(computeCostOfAddingClusters({clusters: max, machines: max}, onprem)).toBeUndefined();
  });

  test("is undefined without prices", () => {
    expect(computeCostOfAddingClusters(fleet(200), catalog)).toBeUndefined();
  });
});
