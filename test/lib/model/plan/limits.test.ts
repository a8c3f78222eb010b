import {describe, expect, test} from "vitest";
import {comparePlansOnAllMetrics} from "../../../../src/lib/analyses/compare/compare.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {controllerRestartMinutesFormula} from "../../../../src/lib/model/demand/controllers.js";
import {findNumericPerformanceTarget} from "../../../../src/lib/model/demand/targets.js";
import {planBom} from "../../../../src/lib/model/plan/bom-plan.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {formatPlanHeadline} from "../../../../src/lib/notices/headline.js";
import {createChecklistPlaceholderResolver} from "../../../../src/operations/checklists/values.js";
import {computeEtcdFlags} from "../../../../src/operations/config/control-plane.js";
import {contextFor} from "../../../support/config-context.js";
import {catalog, operations} from "../../../support/library.js";
import {scenarioPresets} from "../../../support/presets.js";
import {onprem as priced, toOption} from "../../../support/priced.js";

const GIB = 2 ** 30;
const threeRegions = ["a", "b", "c"].map((name) => ({name, share: 1 / 3}));
const twoRegions = ["us-east", "eu-west"].map((name) => ({name, share: 1 / 2}));
const limitOf = ({limits}: Plan, id: string) => limits.find((limit) => limit.id === id);

describe("plan()", () => {
  test("uses the same etcd quota in load estimates, targets, capacity limits, config and checklists", () => {
    for (const {input} of scenarioPresets) {
      const planned = plan(input, catalog);
      const quota = findNumericPerformanceTarget(planned.targets, "quota");
      const alarm = findNumericPerformanceTarget(planned.targets, "quota-alarm");
      expect([quota, alarm]).toEqual([8, 6]);
      for (const {etcdQuotaGiB, etcdAlarmMB} of planned.demand.managementClusters) {
        expect(etcdQuotaGiB).toEqual({low: 8, likely: 8, high: 8});
        expect(etcdAlarmMB.likely).toBeCloseTo((6 * GIB) / 1e6, 6);
      }
      expect(limitOf(planned, "etcd-db")?.capacity).toBeCloseTo((6 * GIB) / 1e6, 6);
      const flag = computeEtcdFlags(contextFor(input)).find(({name}) => name === "--quota-backend-bytes");
      expect(Number(flag?.value)).toBe(8 * GIB);
      expect(createChecklistPlaceholderResolver(planned, operations, catalog)("quota").value).toBe(8);
    }
  });

  test("plans at least as many management clusters as any capacity limit requires", () => {
    const fleets: ScenarioInput[] = [
      ...scenarioPresets.map(({input}) => input),
      {clusters: 1_800, machines: 36_000, regions: threeRegions}
    ];
    for (const input of fleets) {
      const {limits, management, needed} = plan(input, catalog);
      const scalableLimits = limits.filter(({needs, id}) => needs !== null && !id.startsWith("client-"));
      expect(scalableLimits.length).toBeGreaterThan(3);
      for (const {id, needs, utilisation} of scalableLimits) {
        expect([id, utilisation <= 1]).toEqual([id, true]);
        expect(needs).toBeLessThanOrEqual(management.clusters);
      }
      expect(needed.advice.managementClusters).toBeLessThanOrEqual(management.clusters);
    }
  });

  test("sizes fleet-wide services, such as object storage, from calculated load rather than the NKP scaling guide", () => {
    const {bill, demand, totals} = plan(
      {clusters: 1_800, machines: 45_000, regions: threeRegions, centraliseMetrics: true},
      catalog
    );
    expect(totals.objectTB.plan).toBe(demand.fleet.objectStorageTB.likely);
    expect(bill.every(({basis}) => basis === "demand")).toBe(true);
  });

  test("checks client rate limits against the load of a controller restart", () => {
    // 400 simultaneous calls at 20 per second take 20 seconds.
    expect(60 * controllerRestartMinutesFormula.apply(0, 400, 1, 20)).toBe(20);
    const wave = (input: ScenarioInput) => limitOf(plan(input, catalog), "client-wave");
    const old = wave({clusters: 400, capiVersion: "v1.12"});
    const tuned = wave({clusters: 400});
    // These are the default sync period and the longest one that a flag can set.
    expect([old?.withoutFlags?.capacity, old?.capacity]).toEqual([10, 20]);
    // The newer version allows five times the QPS, so the time spent in client throttling is shorter.
    expect(old?.withoutFlags?.demand).toBeGreaterThan(tuned?.demand ?? Number.POSITIVE_INFINITY);
    expect(wave({clusters: 400, syncPeriodMin: 25})).toMatchObject({capacity: 25, withoutFlags: {capacity: 25}});
  });

  test("caps an oversized fleet at 200 management clusters", () => {
    const input = {machines: 275_640, crsPayloadKB: 100_000, controlPlaneMachines: 0} as const;
    const [fewer, more, largest] = [6_891, 7_087, 50_000].map((clusters) => plan({...input, clusters}, catalog));
    expect(more?.management.clusters).toBeGreaterThanOrEqual(fewer?.management.clusters ?? Number.POSITIVE_INFINITY);
    expect(more && limitOf(more, "etcd-db")?.utilisation).toBeLessThanOrEqual(1);
    expect(largest?.management.clusters).toBe(200);
    expect(largest && limitOf(largest, "etcd-db")?.utilisation).toBeGreaterThan(1);
  });

  test("keeps surviving clusters managed after a region outage in the Regional layout, but not in Single", () => {
    const compared = (["single", "regional"] as const).map((layout) => {
      const planned = plan({clusters: 140, machines: 3_100, regions: twoRegions, layout}, catalog);
      return {name: layout, ...toOption(planned), catalog};
    });
    const [single] = compared;
    // Each region has its share of the fleet, even when the first region manages all of it.
    expect(single?.plan.management.regions.map(({workloadClusters}) => workloadClusters)).toEqual([70, 70]);
    const ofRegion = (figure: string) =>
      comparePlansOnAllMetrics(compared)
        .find((row) => row.id === "region" && row.figure === figure)
        ?.values.map((value) => value?.plan);
    expect(ofRegion("clustersDown")).toEqual([70, 70]);
    expect(ofRegion("clustersUnmanaged")).toEqual([70, 0]);
  });

  test("enforces a clusters-per-management-cluster cap only if the user sets one", () => {
    const cap = (input: ScenarioInput) =>
      limitOf(plan({clusters: 140, ...input}, catalog), "clusters-per-management-cluster");
    expect(cap({})).toBeUndefined();
    expect(cap({policyCap: 100, layout: "single"})).toMatchObject({
      class: "policy",
      capacity: 100,
      status: "over",
      needs: 2
    });
    // The first order adds 20% to 140 clusters.
    expect(formatPlanHeadline(planBom({clusters: 140, policyCap: 100, layout: "single"}, catalog), catalog)).toContain(
      "168 clusters per management cluster vs. a configured maximum of 100"
    );
  });
});

describe("fleet growth", () => {
  test("never lowers the cost of a small fleet on existing hosts when adding a cluster", () => {
    const costs = Array.from({length: 80}, (_, index) => plan({clusters: index + 1, provider: "vsphere"}, priced));
    const months = costs.map(({cost}) => cost?.month.plan ?? 0);
    expect(months.filter((month, index) => month < (months[index - 1] ?? 0))).toEqual([]);
  });
});
