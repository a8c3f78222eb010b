import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";
import {scenarioPresets} from "../../../support/presets.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const SEED = 20_261_221;

describe("fleet sizing", () => {
  test("reports both the NKP scaling guide's totals and the calculated totals with any sizing method", async () => {
    const inputs = [
      ...scenarioPresets.map(({input}) => input),
      ...(await fc.sample(scenario, {numRuns: tries(60), seed: SEED}))
    ];
    let differingPlans = 0;
    for (const input of inputs) {
      const [guide, demand] = (["guide", "demand"] as const).map((basis) => plan({...input, basis}, catalog));
      if (guide?.management.clusters !== demand?.management.clusters) differingPlans++;
      for (const basis of ["guide", "demand", "larger"] as const)
        expect([input, plan({...input, basis}, catalog).bases]).toEqual([
          input,
          {guide: guide?.totals, demand: demand?.totals}
        ]);
    }
    expect(differingPlans).toBeGreaterThan(0);
  });

  const regions = ["eu", "us", "asia"].map((name) => ({name, share: 1 / 3}));
  const listDiskTargets = (role: string, input: ScenarioInput) =>
    plan({clusters: 3_000, machines: 60_000, regions, ...input}, catalog)
      .bill.filter((line) => line.role === role)
      .map(({hostsEtcd, iops, latencyMs}) => ({hostsEtcd, iops, latencyMs}));

  test("gives the fleet controller's etcd the disk targets of a small cluster", () => {
    for (const [role, layout] of [
      ["fleet-control-plane", "regional"],
      ["federation-controller", "hierarchical"]
    ] as const) {
      // etcd's guide recommends 500 IOPS for heavily loaded clusters and a p99 latency below 10 ms.
      expect(listDiskTargets(role, {layout, basis: "demand", fleetController: true})).toEqual([
        {hostsEtcd: true, iops: 500, latencyMs: 10}
      ]);
      // S001 (Tier: Small, etcd Configuration) requires 1,000+ IOPS. S000 requires under 10 ms below 1,000 clusters.
      expect(listDiskTargets(role, {layout, basis: "guide"})).toEqual([{hostsEtcd: true, iops: 1_000, latencyMs: 10}]);
      expect(listDiskTargets("fleet-workers", {layout, basis: "demand", fleetController: true})).toEqual([
        {hostsEtcd: false, iops: null, latencyMs: null}
      ]);
    }
  });

  test("adds Thanos and object storage for centralized metrics, unless sized by the NKP scaling guide", () => {
    const fleet = {clusters: 1_000, machines: 5_000, layout: "single", managementClusters: 1} as const;
    const listRoles = (input: ScenarioInput) => plan({...fleet, ...input}, catalog).bill.map(({role}) => role);
    const thanos = ["thanos-query", "thanos-store", "thanos-compactor", "object-storage"];
    for (const basis of ["demand", "larger"] as const) {
      const {totals, demand, bill} = plan({...fleet, basis, centraliseMetrics: true}, catalog);
      expect(totals.objectTB.plan).toBe(demand.fleet.objectStorageTB.likely);
      expect(bill.filter(({region}) => region === "global").map(({role}) => role)).toEqual(thanos);
    }
    expect(listRoles({}).filter((role) => thanos.includes(role))).toEqual([]);
    expect(listRoles({basis: "guide", centraliseMetrics: true}).filter((role) => thanos.includes(role))).toEqual([]);
  });
});
