import {expect, test} from "vitest";
import {formatPlanReport} from "../../../src/lib/export/plan-text.js";
import {plan} from "../../../src/lib/plan/plan.js";
import {quoteManagedControlPlane, listOptionalTiers, buildTierRows} from "../../../src/lib/plan/tiers.js";
import {pricedCatalog} from "../../library.js";

test("tierRows(plan) has a row for what is off, with what it adds once it is switched on, and in no total", async () => {
  const catalog = await pricedCatalog("onprem");
  const planned = plan({clusters: 60}, catalog);
  const rows = buildTierRows(planned, catalog);
  const sum = rows.reduce((total, {month}) => total + (month?.plan ?? 0), 0);
  expect(sum).toBeCloseTo(planned.cost?.month.plan ?? Number.NaN, 1);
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
  const etcd = rows.find(({id}) => id === "etcd");
  expect(etcd?.why).toMatch(
    /^Placed on the control plane nodes\. Dedicated nodes are needed above about [\d,]+ clusters per management cluster \(yours has \d+\)\.$/
  );
  const own = plan({clusters: 60, ...etcd?.input}, catalog);
  expect(etcd?.added?.month).toBeCloseTo((own.cost?.month.plan ?? 0) - (planned.cost?.month.plan ?? 0), 2);
});

test("optionalTiers(plan) has no price below nothing where new servers have room for all", async () => {
  const catalog = await pricedCatalog("onprem");
  const optional = listOptionalTiers(plan({clusters: 60, hosts: "new"}, catalog), catalog);
  expect(optional.map(({added}) => added.month)).toEqual([0, 0, 0, 0, 0]);
});

test("managedOffer(plan) is the fee of the cloud in place of what the control plane costs, and only where there is one to take", async () => {
  const catalog = await pricedCatalog("azure");
  const planned = plan({clusters: 12, provider: "azure"}, catalog);
  const offer = quoteManagedControlPlane(planned, catalog);
  const managed = plan({clusters: 12, provider: "azure", managedControlPlane: true}, catalog);
  const saved = (planned.cost?.month.plan ?? 0) - (managed.cost?.month.plan ?? 0);
  expect(saved).toBeGreaterThan(100);
  expect(offer).toEqual({
    name: "AKS",
    input: {managedControlPlane: true},
    month: expect.closeTo(-saved, 2),
    price: `−$${Math.round(saved)}/month`
  });
  expect(formatPlanReport(planned, catalog, undefined, {details: true})).toContain(
    `Running the management cluster on AKS would cost $${Math.round(saved)}/month less`
  );
  expect(quoteManagedControlPlane(managed, catalog)).toBeUndefined();
  const own = await pricedCatalog("onprem");
  expect(quoteManagedControlPlane(plan({provider: "azure", priceBook: "onprem"}, own), own)).toBeUndefined();
});

test("a tier without nodes of its own counts clusters in one of several management clusters", async () => {
  const catalog = await pricedCatalog("onprem");
  const rows = buildTierRows(plan({clusters: 1_800, managementClusters: 6, layout: "multi"}, catalog), catalog);
  expect(rows.find(({id}) => id === "etcd")?.why).toMatch(/per management cluster \(yours have up to 300\)[.]$/);
});
