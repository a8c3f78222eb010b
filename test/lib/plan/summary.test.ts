import {describe, expect, test} from "vitest";
import {plan} from "../../../src/lib/plan/plan.js";
import {
  describeClusterCountReason,
  describeInfeasibilityOrExceededLimit,
  describeManagementClusterCount,
  describePlanUnderOtherSizingMethod
} from "../../../src/lib/plan/summary.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {initialExampleScenario as xl} from "../../../src/lib/scenario/scale-tiers.js";
import {catalog} from "../../library.js";

// A Prism Central manages 12,500 VMs. Each XL region has 15,000, so it needs two management clusters; the guide has
// one.
describe("the plan's headline", () => {
  test.each<[ScenarioInput, string]>([
    [{clusters: 1}, "1 cluster needs 1 management cluster"],
    [xl, "1,800 clusters need 6 management clusters in 3 regions"],
    [{...xl, managementClusters: 9}, "1,800 clusters on 9 management clusters in 3 regions"],
    [
      {clusters: 60, layout: "regional", regions: xl.regions ?? []},
      "60 clusters on 3 management clusters in 3 regions"
    ],
    [{...xl, basis: "guide"}, "The NKP scaling guide recommends 3 management clusters in 3 regions for 1,800 clusters"]
  ])("states the workload and management cluster counts (case %#)", (input, headline) => {
    expect(describeManagementClusterCount(plan(input, catalog))).toBe(headline);
  });
});

describe("exceeded limit summary", () => {
  test("is empty when the plan is within all limits", () => {
    expect(describeInfeasibilityOrExceededLimit(plan(xl, catalog), catalog)).toBe("");
  });

  test("names the load and the limit that it exceeds", () => {
    expect(describeInfeasibilityOrExceededLimit(plan({...xl, managementClusters: 3}, catalog), catalog)).toMatch(
      /15,000.*12,500/
    );
  });
});

describe("limiting factor summary", () => {
  test("names the limit that sets the number of management clusters", () => {
    expect(describeClusterCountReason(plan(xl, catalog), catalog)).toMatch(
      /determined by a limit.* 7,500 VMs per Prism Central.* 12,500/
    );
  });

  test("names the deciding capacity limit if there are fewer management clusters than regions", () => {
    // 14,000 VMs exceed one Prism Central, and fit two.
    const planned = plan({clusters: 700, regions: xl.regions ?? []}, catalog);
    expect(planned.management.clusters).toBe(2);
    expect(describeClusterCountReason(planned, catalog)).toContain("VMs per Prism Central");
  });

  test("compares a larger count that the user chose with the minimum", () => {
    // One management cluster would have 6,000 of the 12,500 VMs allowed.
    expect(describeClusterCountReason(plan({clusters: 300, managementClusters: 2}, catalog), catalog)).toContain(
      "minimum of 1 management cluster would run at 48%"
    );
  });

  test("names the most utilized capacity limit if one management cluster is enough", () => {
    // The fleet has 1,200 of the 12,500 VMs allowed.
    expect(describeClusterCountReason(plan({clusters: 60}, catalog), catalog)).toMatch(
      /fits on one .*Closest limit: 1,200 VMs per Prism Central.* 12,500/
    );
  });
});

describe("sizing method comparison", () => {
  test("compares calculated sizing with the NKP scaling guide, whichever one is selected", () => {
    expect(describePlanUnderOtherSizingMethod(plan(xl, catalog), catalog)).toMatch(
      /XL design uses 3 management .* exceeds the limit on /
    );
    expect(describePlanUnderOtherSizingMethod(plan({...xl, basis: "guide"}, catalog), catalog)).toMatch(
      /^For comparison, calculated sizing uses 6 management clusters and [\d,]+ vCPU\.$/
    );
  });
});
