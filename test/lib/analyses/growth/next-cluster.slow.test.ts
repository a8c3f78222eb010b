import {describe, expect, test} from "vitest";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {findNextCluster} from "../../../../src/lib/analyses/growth/next-cluster.js";
import {planFleetSizesForScaleMap} from "../../../../src/lib/analyses/sweep/fleet-summary.js";
import {withoutFleetSize} from "../../../../src/lib/inputs/scenario/machine-ratio.js";
import {referenceCases} from "../../../answers/cases.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";
import {onprem} from "../../../support/priced.js";

describe("findNextCluster", () => {
  const find = (growthPercent: number) =>
    findNextCluster(
      forecastGrowth({clusters: 100, machines: 500, growthPercent, scaleOutAt: 270}, onprem, "2027-01-01")
    );

  test("gives the first fleet over the cap, and the year in which growth reaches it", () => {
    // 100 × 1.2^t = 271 after 5.5 years.
    expect(find(20)).toEqual({clusters: 271, machines: 1_355, year: 2032});
  });

  test("gives no year for a fleet that does not grow", () => {
    expect(find(0)).toEqual({clusters: 271, machines: 1_355, year: undefined});
  });

  test("gives nothing if the forecast adds a management cluster", () => {
    expect(find(60)).toBeUndefined();
  });

  test.each(Object.entries(referenceCases))(
    "lies on the map's border to more management clusters, for the %s",
    (_, draw) => {
      const {input, today} = draw();
      const forecast = forecastGrowth(input, getCatalog(input), today);
      const {clusters = 0, machines = 0} = findNextCluster(forecast) ?? {};
      const settings = {...withoutFleetSize(input), classes: forecast.bomPlan.inputs.classes};
      const smaller = {clusters: Math.round(0.99 * clusters), machines: Math.round(0.99 * machines)};
      const fleets = [smaller, {clusters, machines}];
      const [before, cell] = planFleetSizesForScaleMap(settings, fleets, forecast.catalog, false);
      expect(before?.managementClusters).toBe(forecast.plan.management.clusters);
      expect(cell?.managementClusters).toBeGreaterThan(forecast.plan.management.clusters);
    }
  );
});
