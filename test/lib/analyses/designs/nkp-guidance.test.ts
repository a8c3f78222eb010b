import {describe, expect, test} from "vitest";
import {describeNkpClusterGuidance} from "../../../../src/lib/analyses/designs/offers/nkp-guidance.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {planBom} from "../../../../src/lib/model/plan/bom-plan.js";
import {pricedCatalog} from "../../../support/library.js";

const onprem = await pricedCatalog("onprem");
const describeFleet = (input: ScenarioInput) =>
  describeNkpClusterGuidance(planBom({...input, horizon: 1}, onprem), onprem, "2026-11-22");

describe("the NKP guide's clusters per management cluster", () => {
  test.each(["auto", "single"] as const)("is priced for a larger plan with the %s layout", (layout) => {
    expect(describeFleet({growthPercent: 0, clusters: 2_800, machines: 8_400, layout})).toMatch(
      /50 to 100\+.* 28 management clusters \(\+\$/
    );
  });

  test("has no cost for a plan that follows it", () => {
    expect(describeFleet({growthPercent: 0, clusters: 100})).toMatch(/50 to 100\+[^$]*$/);
  });

  test("is omitted for other platforms", () => {
    expect(describeFleet({clusters: 2_800, platform: "flux"})).toBe("");
  });
});
