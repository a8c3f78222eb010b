import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {toPlanV2} from "../../../../src/lib/analyses/explain/plan-v2.js";
import {scenarioFields} from "../../../../src/lib/inputs/scenario/fields.js";
import {countManageableClusters} from "../../../../src/lib/model/plan/capacity.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {extremeScenario} from "../../../formula/extreme-scenario.js";
import {catalog, priceBook} from "../../../support/library.js";
import {tries} from "../../../support/tries.js";

describe("management cluster capacity", () => {
  test("is a valid cluster count even with extreme inputs", async () => {
    const anyFleet = extremeScenario(await priceBook("onprem"));
    await fc.assert(
      fc.property(anyFleet, (input) => {
        const {clusters, next} = toPlanV2(plan(input, catalog), catalog).room;
        expect(Number.isInteger(clusters) && clusters >= 0 && clusters <= scenarioFields.clusters.max).toBe(true);
        expect(next === null || next.managementClusters >= 1).toBe(true);
      }),
      {numRuns: tries(60)}
    );
  });

  test("equals the current cluster count when policy allows one cluster per management cluster", () => {
    const {room: capacity, management} = toPlanV2(
      plan({clusters: 60, policyCap: 1, headroomPercent: 0}, catalog),
      catalog
    );
    expect([management.clusters, capacity.clusters, capacity.next?.limit]).toEqual([
      60,
      60,
      "clusters-per-management-cluster"
    ]);
  });

  test("is zero when there are too few IP addresses for one cluster", () => {
    expect(countManageableClusters(plan({clusters: 60, policyCap: 1, ipAddresses: 1}, catalog))).toBe(0);
  });
});
