import {describe, expect, test} from "vitest";
import {planFleetSizesForScaleMap} from "../../../../src/lib/analyses/sweep/fleet-summary.js";
import {planBom} from "../../../../src/lib/model/plan/bom-plan.js";
import {onprem} from "../../../support/priced.js";

describe("planFleetSizesForScaleMap", () => {
  const settings = {scaleOutAt: 270, growthPercent: 50, sizedFor: "first-order"} as const;
  const ofSize = (clusters: number) => ({clusters, machines: 5 * clusters});

  test.each([false, true])("counts what a fleet needs to run, with prices: %s", (isPriced) => {
    const cells = planFleetSizesForScaleMap(settings, [200, 270, 271, 540, 541].map(ofSize), onprem, isPriced);
    expect(cells.map(({managementClusters}) => managementClusters)).toEqual([1, 1, 2, 2, 3]);
  });

  test("leaves out the growth that a new plan starts with", () => {
    // A year of 50% growth takes 200 clusters to 300, which is over the cap of 270.
    expect(planBom({...settings, ...ofSize(200)}, onprem).ordered.management.clusters).toBe(2);
    const [growing, steady] = [50, 0].map((growthPercent) =>
      planFleetSizesForScaleMap({...settings, growthPercent}, [ofSize(200)], onprem, true)
    );
    expect(growing).toEqual(steady);
  });
});
