// Checks that the failure analysis takes the surviving hardware as it is.

import {describe, expect, test} from "vitest";
import {explainPlanOrFailureValue} from "../../../../src/lib/analyses/failure/explain.js";
import {analyzeZoneClusterAndRegionOutages} from "../../../../src/lib/analyses/failure/failure.js";
import type {FailureScope} from "../../../../src/lib/analyses/failure/losses.js";
import {findWorstFailure} from "../../../../src/lib/analyses/failure/messages.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {onprem} from "../../../support/priced.js";

const inRegions = (...shares: number[]) => shares.map((share, index) => ({name: "abc".charAt(index), share}));

function findWorst(input: ScenarioInput, scope: FailureScope) {
  const planned = plan(input, onprem);
  return {planned, row: findWorstFailure(analyzeZoneClusterAndRegionOutages(planned, onprem), scope)};
}

describe("the failure of a management cluster", () => {
  test("overloads the only survivor in its region", () => {
    const {planned, row} = findWorst(
      {
        clusters: 2_100,
        machines: 52_500,
        regions: inRegions(0.4, 0.36, 0.24),
        managementClusters: 7,
        components: {"nkp-autoscaler": 0},
        tenants: {nkp: 0}
      },
      "management-cluster"
    );
    expect(planned.management.regions.map(({managementClusters}) => managementClusters)).toEqual([3, 2, 2]);
    expect(row).toMatchObject({region: "b", outcome: "taken-over-with-more", survived: false});
    // The survivor's 18,900 machines need three control plane nodes of 6 vCPU and 24 GiB instead of 4 and 16.
    // The next standard size is 8 vCPU and 32 GiB.
    expect(row.missing.byRole.find(({role}) => role === "control-plane")).toMatchObject({
      vcpu: 3 * 4,
      memoryGiB: 3 * 16
    });
    expect(explainPlanOrFailureValue(withoutOrder(planned), onprem, "failure.rows.1.missing.vcpu").value).toBe(
      row.missing.vcpu
    );
  });

  test("is tested in a region that does not have the largest management cluster", () => {
    // In a, two survivors share 46,800 machines. In b, one would have 28,600, which exceeds the limit of 26,000.
    const {row} = findWorst(
      {
        clusters: 2_900,
        machines: 75_400,
        provider: "other",
        regions: inRegions(36 / 58, 22 / 58),
        managementClusters: 5
      },
      "management-cluster"
    );
    expect(row.region).toBe("b");
    expect(row.exceeds).toContainEqual(expect.stringContaining("28,600"));
  });
});

describe("the global tier", () => {
  const fleet = {clusters: 900, regions: inRegions(0.3, 0.7), centraliseMetrics: true};

  test("loses a third of its VMs with a zone of the first region, of which one is a spare", () => {
    const {planned, row} = findWorst({...fleet, regions: inRegions(0.5, 0.5), seriesPerCluster: 200_000}, "site");
    const stores = Number(planned.bill.find(({role}) => role === "thanos-store")?.instances);
    expect(row.region).toBe("a");
    expect(row.missing.byRole.find(({role}) => role === "thanos-store")?.nodes).toBe(Math.ceil(stores / 3) - 1);
  });

  test("loses its metrics history with the first region", () => {
    const rows = analyzeZoneClusterAndRegionOutages(plan(fleet, onprem), onprem).rows.filter(
      ({losesMetrics}) => losesMetrics
    );
    expect(rows).toMatchObject([{scope: "region", id: "a", message: expect.stringContaining("without history")}]);
  });
});

describe("with a reserve for a region", () => {
  const fleet: ScenarioInput = {
    clusters: 1_800,
    machines: 45_000,
    provider: "vsphere",
    regions: inRegions(1 / 3, 1 / 3, 1 / 3),
    managementClusters: 6,
    survive: "region"
  };

  // Four management clusters share the fleet after a region fails, and one takes a whole region after its peer fails.
  test.each<[string, ScenarioInput, number[]]>([
    ["other regions take over from a management cluster", {}, [450, 450, 450]],
    ["its peer takes over if remote management is ruled out", {remoteManagement: false}, [600, 600, 600]],
    ["its peer takes over if the user asks for that", {failoverReserve: "in-region"}, [600, 600, 600]],
    ["its peer takes over in a region with data residency", {residency: ["c"]}, [450, 450, 600]]
  ])("%s", (_, changes, expected) => {
    const {planned, row} = findWorst({...fleet, ...changes}, "management-cluster");
    const sizedFor = planned.demand.afterFailover?.map(({clusters}) => clusters);
    expect(sizedFor).toEqual(expected.flatMap((clusters) => [clusters, clusters]));
    expect(row).toMatchObject({outcome: "taken-over", survived: true, exceeds: []});
  });

  test.each<ScenarioInput>([
    {regions: inRegions(0.6, 0.3, 0.1), managementClusters: "auto"},
    {regions: inRegions(0.5, 0.5), managementClusters: "auto", centraliseMetrics: true, residency: ["b"]},
    {regionMachines: {a: 25_000, b: 12_000, c: 8_000}, managementClusters: "auto"},
    {
      environments: [
        {name: "production", share: 0.8},
        {name: "test", share: 0.2}
      ],
      managementClusters: "auto"
    },
    {layout: "multi"}
  ])("the loss of a management cluster needs no hardware with %j", (changes) => {
    expect(findWorst({...fleet, ...changes}, "management-cluster").row).toMatchObject({
      outcome: "taken-over",
      exceeds: []
    });
  });
});
