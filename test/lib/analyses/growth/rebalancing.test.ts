import {describe, expect, test} from "vitest";
import {buildActionPlan} from "../../../../src/lib/analyses/growth/actions.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {listReleasedPurchases} from "../../../../src/lib/outputs/released-purchases.js";
import {pricedCatalog} from "../../../support/library.js";

const catalog = await pricedCatalog("onprem");
const TODAY = "2026-12-28";

// Rancher's sizing table has nodes with 16 vCPU and 64 GiB for up to 5,000 machines, and 8 vCPU and 32 GiB for up to
// 3,000. Splitting 5,200 machines in two therefore halves the three original nodes.
const rancher = {platform: "rancher", provider: "vsphere", observabilityNodes: "shared"} as const;
const nearlyFull = {...rancher, clusters: 240, machines: 4_800};

describe("capacity during a scale-out", () => {
  const forecast = forecastGrowth(nearlyFull, catalog, TODAY);
  const month = forecast.scaleOuts[0]?.month ?? Number.NaN;
  const [before, during, ...later] = forecast.months.slice(month - 1);

  test("keeps the original nodes next to the new management cluster, for at least a quarter", () => {
    const totals = [before, during, ...later.slice(0, 2)].map((entry) => entry?.plan.totals.vcpu.plan);
    expect(totals).toEqual([3 * 16, 3 * 16 + 3 * 8, 3 * 16 + 3 * 8, 3 * 16 + 3 * 8]);
  });

  test("reserves the peak", () => {
    expect(listReleasedPurchases(forecast).findLast((purchase) => purchase.month <= month)?.reserved?.after.vcpu).toBe(
      72
    );
  });

  test("pays for the peak", () => {
    // CPU and memory are 1.5× those of the previous month, and there are twice as many disks.
    const ratio = Number(during?.cost?.plan) / Number(before?.cost?.plan);
    expect(ratio).toBeGreaterThanOrEqual(1.5);
    expect(ratio).toBeLessThan(2);
  });

  test("gives the peak in the step that adds the management cluster", () => {
    const step = buildActionPlan(forecast, catalog).find(({kind}) => kind === "management-clusters");
    expect(step?.why).toMatch(/free 24 vCPU.* requires 72 vCPU/);
  });
});
