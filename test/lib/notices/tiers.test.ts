import {describe, expect, test} from "vitest";
import {offerBomTiers, priceTier} from "../../../src/lib/analyses/designs/offers/components.js";
import {forecastGrowth} from "../../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {planBom, withoutOrder} from "../../../src/lib/model/plan/bom-plan.js";
import {countManageableClusters} from "../../../src/lib/model/plan/capacity.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {
  describeHardwareChange,
  listDisabledOptionalBomTiers,
  summarizeBomTiers
} from "../../../src/lib/notices/tiers.js";
import {pricedCatalog} from "../../support/library.js";

const onprem = await pricedCatalog("onprem");

describe("the table of BOM tiers", () => {
  const planned = plan({clusters: 60}, onprem);
  const rows = summarizeBomTiers(withoutOrder(planned), onprem);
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

  test("gives disk I/O isolation, not fleet size, as the reason for dedicated etcd", () => {
    const onArgoCd = summarizeBomTiers(withoutOrder(plan({clusters: 60, platform: "argo-cd"}, onprem)), onprem);
    expect(onArgoCd.find(({id}) => id === "etcd")).toMatchObject({
      thresholdClusters: null,
      why: expect.stringContaining("other disk I/O")
    });
  });

  test("says that NKP cannot build dedicated etcd", () => {
    expect(etcd).toMatchObject({thresholdClusters: null, why: "This platform runs it on the control plane nodes."});
  });

  test.each(["argo-cd", "rancher", "acm"] as const)(
    "shows a cluster count for moving to dedicated nodes only if it is reachable on %s",
    (platform) => {
      const input = {growthPercent: 0, clusters: 20, platform, centraliseMetrics: true};
      const small = plan(input, onprem);
      const full = plan({...input, clusters: countManageableClusters(small)}, onprem);
      const announced = summarizeBomTiers(withoutOrder(small), onprem).filter(
        ({thresholdClusters}) => thresholdClusters !== null
      );
      const dedicated = full.bill.filter(({role}) => ["etcd", "observability", "controllers"].includes(role));
      expect(announced.map(({id}) => id)).toEqual(dedicated.map(({role}) => role));
    }
  );

  test("shows the added hardware of enabling a disabled BOM tier", () => {
    const countVcpu = (input: ScenarioInput) =>
      plan({clusters: 60, ...input}, onprem).provisioned?.totals.vcpu.plan ?? 0;
    expect(etcd?.added?.vcpu).toBe(countVcpu(etcd?.input ?? {}) - countVcpu({}));
    expect(etcd?.added?.nodes).toBe(3);
  });

  test("shows no added cost for optional BOM tiers that fit on the planned servers", () => {
    const input = {clusters: 40, hosts: "new", serverSize: "64-cores", growthPercent: 0} as const;
    const forecast = forecastGrowth(input, onprem, "2026-11-22");
    const optional = listDisabledOptionalBomTiers(forecast.bomPlan, onprem);
    expect(optional.map((tier) => priceTier(tier, forecast).amortizedChange)).toEqual([0, 0, 0, 0, 0]);
  });

  test("shows the vCPU and memory that enabling a tier would use on the planned servers", () => {
    const offers = offerBomTiers(
      {clusters: 40, hosts: "new", serverSize: "64-cores", horizon: 1},
      onprem,
      "2026-11-22"
    );
    expect(offers.find(({id}) => id === "etcd")?.note).toMatch(/^using \d+ vCPU and \d+ GiB RAM/);
  });

  test("names the hardware that a tier frees", () => {
    const added = {nodes: 2, vcpu: 0, memoryGiB: -32, objectTB: 0, month: -39.2};
    expect(describeHardwareChange(added, onprem)).toBe("2 nodes (frees 32 GiB RAM)");
  });

  test("shows the clusters per management cluster beside the threshold for dedicated nodes", () => {
    const input = {clusters: 60, managementClusters: 2, layout: "multi", centraliseMetrics: true} as const;
    const row = summarizeBomTiers(planBom(input, onprem), onprem).find(({id}) => id === "observability");
    // The first order is for 60 × 1.2 clusters.
    expect(row?.why).toMatch(/per management cluster \(yours have up to 36\)[.]$/);
  });
});
