import {describe, expect, test} from "vitest";
import {buildActionPlan} from "../../../src/lib/growth/actions.js";
import {forecastGrowth} from "../../../src/lib/growth/forecast.js";
import {computeRebalancingOverlap, describeCapacityToBorrow} from "../../../src/lib/growth/rebalancing.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {pricedCatalog} from "../../library.js";

const catalog = await pricedCatalog("onprem");
const TODAY = "2026-12-28";

// Rancher's sizing table has nodes with 16 vCPU and 64 GiB for up to 5,000 machines, and 8 vCPU and 32 GiB for up to
// 3,000. Splitting 5,200 machines in two therefore halves the three original nodes.
const rancher = {platform: "rancher", provider: "vsphere", observabilityNodes: "shared"} as const;
const nearlyFull = {...rancher, clusters: 240, machines: 4_800};

describe("capacity during a scale-out", () => {
  test("counts the original nodes at their old size, next to the new management cluster", () => {
    const split = plan({...rancher, clusters: 260, machines: 5_200}, catalog);
    const overlap = computeRebalancingOverlap(plan(nearlyFull, catalog), split);
    expect(overlap?.released.vcpu).toBe(3 * 8);
    expect(overlap?.peak.vcpu).toBe(3 * 16 + 3 * 8);
  });

  test("needs no overlap if the original management cluster already has the minimum size", () => {
    const split = plan({clusters: 20, managementClusters: 2}, catalog);
    expect(computeRebalancingOverlap(plan({clusters: 20}, catalog), split)).toBeUndefined();
  });

  test("gives the peak in the step that adds the management cluster", () => {
    const steps = buildActionPlan(forecastGrowth(nearlyFull, catalog, TODAY), catalog);
    expect(steps.find(({kind}) => kind === "management-clusters")?.why).toMatch(
      /requires 72 vCPU.* exceeds the reservation/
    );
  });

  test("asks for temporary capacity if the peak exceeds the first reservation", () => {
    const forecast = forecastGrowth(nearlyFull, catalog, TODAY);
    expect(describeCapacityToBorrow(forecast)).toEqual([expect.stringContaining("another 24 vCPU")]);
  });

  test("asks for no temporary capacity without a scale-out", () => {
    expect(describeCapacityToBorrow(forecastGrowth({clusters: 60}, catalog, TODAY))).toEqual([]);
  });
});
