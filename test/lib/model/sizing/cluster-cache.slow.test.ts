import {describe, expect, test} from "vitest";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import type {Catalog} from "../../../../src/lib/inputs/catalog/tables.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {getPlanner} from "../../../../src/lib/model/base/planner.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";
import {numberedRegions} from "../../analyses/designs/fleets.js";

/**
 * Fleets that differ in size, scale tier, regions and layout, but mostly put 200 clusters on each management cluster.
 */
const fleets: readonly ScenarioInput[] = [
  {clusters: 200},
  {clusters: 200, layout: "sharded"},
  {clusters: 400, layout: "multi", managementClusters: 2},
  {clusters: 600, layout: "regional", regions: numberedRegions(3)},
  {clusters: 800, layout: "hierarchical", regions: numberedRegions(4)},
  {clusters: 4_000},
  {clusters: 1_600}
];

const settings: Readonly<Record<string, ScenarioInput>> = {
  "the defaults": {},
  "Rancher with central metrics": {provider: "vsphere", platform: "rancher", centraliseMetrics: true},
  "hosted control planes": {provider: "openstack", controlPlaneMachines: 0, hostedControlPlanes: "kamaji"},
  "the larger of both sizing methods": {basis: "larger"}
};

function serializeSizing(input: ScenarioInput, tables: Catalog): string {
  const {bill, limits, demand, platform} = plan(input, tables);
  return JSON.stringify({bill, limits, demand, platform});
}

describe("the cache of sized management clusters", () => {
  test.each(Object.entries(settings))("gives the same results as an empty cache with %s", (_, setting) => {
    const sharedCatalog = {...catalog};
    for (const fleet of fleets) {
      const input = {...setting, ...fleet};
      const freshCatalog = structuredClone(catalog); // A deep copy also has none of the indexes of its tables.
      expect(getPlanner(freshCatalog).isEmpty).toBe(true);
      expect(serializeSizing(input, sharedCatalog), JSON.stringify(fleet)).toBe(serializeSizing(input, freshCatalog));
      expect(getPlanner(freshCatalog).isEmpty).toBe(false);
    }
  });

  const getTotals = (input: ScenarioInput, tables: Catalog) => plan({clusters: 200, ...input}, tables).bill[0]?.total;

  test("shares nothing between planners", () => {
    expect(getTotals({}, {...catalog})).not.toBe(getTotals({}, {...catalog}));
  });

  test("reuses the sizing when only prices change", () => {
    const totals = getTotals({}, catalog);
    expect(getTotals({commitment: "3yr", discountPercent: 10}, catalog)).toBe(totals);
    expect(getTotals({headroomPercent: 35}, catalog)).not.toBe(totals);
  });
});

describe("management clusters with different node pools", () => {
  test("have an explained count although a limit applies to only some of them", () => {
    // With three management clusters, the smallest region's has no workers, and therefore no controller node limits.
    const regions = [2, 1, 2].map((share, index) => ({name: `region-${index}`, share}));
    const planned = plan({clusters: 253, machines: 2_948, regions, provider: "vsphere", policyCap: 150}, catalog);
    expect(planned.bill.filter(({role}) => role === "platform")).toHaveLength(2);
    expect(explain(withoutOrder(planned), catalog, "management.clusters").value).toBe(3);
  });
});
