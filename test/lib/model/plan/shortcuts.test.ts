// Checks that the caches and shortcuts that make forecasts fast give the same results as planning from scratch.

import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {createEqualRegions} from "../../../../src/lib/inputs/scenario/parse.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices, listWarnings} from "../../../../src/lib/notices/plan-notices.js";
import {onprem} from "../../../support/priced.js";

const regions = createEqualRegions(3);

describe("plan.warnings", () => {
  test.each<ScenarioInput>([
    {clusters: 3_000, layout: "single", regions},
    {clusters: 900, basis: "guide", edition: "pro", provider: "aws", priceBook: "onprem"},
    {clusters: 300, hostedControlPlanes: "hypershift", hosts: "new", regions}
  ])("returns only the plan's warning-level messages for %j", (input) => {
    const warnings = listNotices(plan(input, onprem)).filter(({level}) => level === "warning");
    expect(warnings).not.toEqual([]);
    expect(listWarnings(plan(input, onprem))).toEqual(warnings);
  });
});

describe("management clusters with the same number of workload clusters", () => {
  test("get the same sizes whether or not results from earlier plans are cached", () => {
    // Each fleet has management clusters with 20 workload clusters, but in other regions, layouts or scale tiers.
    const fleets: ScenarioInput[] = [
      {clusters: 40, managementClusters: 2},
      {clusters: 60, layout: "regional", regions},
      {clusters: 60, layout: "multi", managementClusters: 3},
      {clusters: 1_200, layout: "hierarchical", managementClusters: 60, regions},
      {clusters: 60, layout: "regional", regions, syncPeriodMin: 1}
    ];
    const sharedCatalog = {...onprem};

    for (const fleet of fleets) {
      // Caches are kept per catalog, so a copy starts without any.
      expect(JSON.stringify(plan(fleet, sharedCatalog))).toBe(JSON.stringify(plan(fleet, {...onprem})));
    }
  });
});
