import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {planBom, withoutOrder} from "../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {describeManagementClusters} from "../../../src/lib/notices/need.js";
import {describeDesignProblem} from "../../../src/lib/notices/problems.js";
import {describeClusterCountReason, describeManagementClusterCount} from "../../../src/lib/notices/summary.js";
import {catalog} from "../../support/library.js";
import {xlOnNkp as xl} from "../../support/xl.js";

// A management cluster holds 26,000 Machines, so the 54,000 of XL's first order require three.
describe("the plan's headline", () => {
  test.each<[ScenarioInput, string]>([
    [{clusters: 1}, "1 cluster needs 1 management cluster"],
    [xl, "1,800 clusters need 3 management clusters in 3 regions"],
    [{...xl, managementClusters: 9}, "1,800 clusters on 9 management clusters in 3 regions"],
    [
      {clusters: 60, layout: "regional", regions: xl.regions ?? []},
      "60 clusters on 3 management clusters in 3 regions"
    ],
    [{...xl, basis: "guide"}, "The NKP scaling guide recommends 3 management clusters in 3 regions for 1,800 clusters"]
  ])("states the workload and management cluster counts (case %#)", (input, headline) => {
    expect(describeManagementClusterCount(planBom(input, catalog))).toBe(headline);
  });
});

describe("exceeded limit summary", () => {
  test("is empty when the plan is within all limits", () => {
    expect(describeDesignProblem(plan(xl, catalog))).toBe("");
  });

  test("names the load and the limit that it exceeds", () => {
    expect(describeDesignProblem(plan({...xl, managementClusters: 1}, catalog))).toMatch(/45,000.*26,000/);
  });
});

describe("limiting factor summary", () => {
  test("names the limit that sets the number of management clusters", () => {
    // Two management clusters would each have 27,000 of the 26,000 Machines allowed.
    expect(describeClusterCountReason(planBom(xl, catalog), catalog)).toMatch(
      /fewer management clusters, one would exceed the 26,000 machines tested/
    );
  });

  test("names the deciding capacity limit if there are fewer management clusters than regions", () => {
    // 28,000 Machines exceed one management cluster, and fit two.
    const planned = plan({clusters: 1_000, machines: 28_000, regions: xl.regions ?? [], growthPercent: 0}, catalog);
    expect(planned.management.clusters).toBe(2);
    expect(describeClusterCountReason(withoutOrder(planned), catalog)).toContain("26,000 machines");
  });

  test("names the growth for which a region gets its management cluster at the start", () => {
    // 1,400 × 1.2³ = 2,419 clusters have 48,380 Machines, and two thirds of them exceed one management cluster.
    const planned = plan({clusters: 1_400, regions: xl.regions ?? []}, catalog);
    expect(planned.management.clusters).toBe(3);
    expect(describeClusterCountReason(withoutOrder(planned), catalog)).toMatch(
      /2,419 clusters within 36 months .* migration/
    );
  });

  test("compares a larger count that the user chose with the minimum", () => {
    // One management cluster would have 300 × 1.2 of the 1,200 clusters allowed.
    expect(describeClusterCountReason(planBom({clusters: 300, managementClusters: 2}, catalog), catalog)).toContain(
      "Just 1 management cluster would run at 30% of the 1,200 clusters estimated for NKP"
    );
  });

  test("names the most utilized capacity limit if one management cluster is enough", () => {
    // The first order is for 1,200 × 1.2 of the 26,000 Machines allowed.
    expect(describeClusterCountReason(planBom({clusters: 40, machines: 1_200}, catalog), catalog)).toMatch(
      /fits on one .* 5.5% of the 26,000 machines tested/
    );
  });
});

test("the Overview's lead counts the canary that the BOM prices", () => {
  expect(describeManagementClusters(plan({clusters: 60}, catalog))).toBe("One management cluster");
  expect(describeManagementClusters(plan({clusters: 60, upgradeFirst: "canary"}, catalog))).toBe(
    "One management cluster plus a canary"
  );
});
