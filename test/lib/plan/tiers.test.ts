import {describe, expect, test} from "vitest";
import {formatPlanReport} from "../../../src/lib/export/plan-text.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {
  buildBomTierRows,
  estimateManagedControlPlaneCost,
  listBomTiersAvailableToEnable
} from "../../../src/lib/plan/tiers.js";
import {pricedCatalog} from "../../library.js";

const onprem = await pricedCatalog("onprem");

describe("the table of BOM tiers", () => {
  const planned = plan({clusters: 60}, onprem);
  const rows = buildBomTierRows(planned, onprem);
  const etcd = rows.find(({id}) => id === "etcd");

  test("adds up to the plan's monthly cost", () => {
    const sum = rows.reduce((total, {month}) => total + (month?.plan ?? 0), 0);
    expect(sum).toBeCloseTo(planned.cost?.month.plan ?? Number.NaN, 1);
  });

  test("lists both enabled and disabled BOM tiers", () => {
    expect(rows.map(({id, isOn}) => [id, isOn])).toEqual([
      ["control-plane", true],
      ["etcd", false],
      ["observability", false],
      ["controllers", false],
      ["platform", true],
      ["fleet", false],
      ["thanos", false],
      ["object-storage", false]
    ]);
  });

  test("says at what cluster count etcd needs dedicated nodes", () => {
    expect(etcd?.why).toMatch(
      /^Placed on the control plane nodes\. Dedicated nodes are needed above about [\d,]+ clusters per management cluster \(yours has \d+\)\.$/
    );
  });

  test("shows the added cost of enabling a disabled BOM tier", () => {
    const enabled = plan({clusters: 60, ...etcd?.input}, onprem);
    expect(etcd?.added?.month).toBeCloseTo((enabled.cost?.month.plan ?? 0) - (planned.cost?.month.plan ?? 0), 2);
  });

  test("shows no added cost for optional BOM tiers that fit on the planned servers", () => {
    const optional = listBomTiersAvailableToEnable(plan({clusters: 60, hosts: "new"}, onprem), onprem);
    expect(optional.map(({added}) => added.month)).toEqual([0, 0, 0, 0, 0]);
  });

  test("shows the largest management cluster's workload cluster count next to the threshold for dedicated etcd", () => {
    const multiRows = buildBomTierRows(plan({clusters: 1_800, managementClusters: 6, layout: "multi"}, onprem), onprem);
    expect(multiRows.find(({id}) => id === "etcd")?.why).toMatch(/per management cluster \(yours have up to 300\)[.]$/);
  });
});

const azure = await pricedCatalog("azure");

describe("managed control plane suggestion", () => {
  const planned = plan({clusters: 12, provider: "azure"}, azure);
  const managed = plan({clusters: 12, provider: "azure", managedControlPlane: true}, azure);
  const saved = (planned.cost?.month.plan ?? 0) - (managed.cost?.month.plan ?? 0);

  test("estimates the monthly saving from switching to AKS", () => {
    expect(saved).toBeGreaterThan(100);
    expect(estimateManagedControlPlaneCost(planned, azure)).toEqual({
      name: "AKS",
      input: {managedControlPlane: true},
      month: expect.closeTo(-saved, 2),
      price: `−$${Math.round(saved)}/month`
    });
  });

  test("appears in the detailed terminal output", () => {
    expect(formatPlanReport(planned, azure, undefined, {details: true})).toContain(
      `Running the management cluster on AKS would cost $${Math.round(saved)}/month less`
    );
  });

  test("is omitted when the control plane is already managed", () => {
    expect(estimateManagedControlPlaneCost(managed, azure)).toBeUndefined();
  });

  test("is omitted when the management cluster runs on premises", () => {
    expect(
      estimateManagedControlPlaneCost(plan({provider: "azure", priceBook: "onprem"}, onprem), onprem)
    ).toBeUndefined();
  });
});
