import {expect, test} from "vitest";
import {capacityOfNodes, capacityReached} from "../../../src/lib/plan/capacity.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {catalog} from "../../library.js";

const fleets: readonly (readonly [string, ScenarioInput])[] = [
  ["300 clusters", {clusters: 300, machines: 6_000, headroomPercent: 0}],
  ["one small cluster", {clusters: 1, machines: 1, controlPlaneMachines: 1}],
  ["control planes as pods", {clusters: 150, machines: 900, controlPlaneMachines: 0, hostedControlPlanes: "hypershift"}]
];

test.each(fleets)(
  "capacityOfNodes(%s) ends where the plan of one cluster more asks for larger or further nodes",
  (_, input) => {
    const {scenario, bill} = plan(input, catalog);
    const {clusters, lack, stoppedBy} = capacityOfNodes(
      scenario,
      {managementClusters: 1, rows: bill},
      "advice",
      catalog
    );
    // the limit of the memory that may be used is what larger nodes mend
    expect(lack !== undefined || stoppedBy?.id === "api-memory").toBe(true);
    const density = scenario.machines / scenario.clusters;
    const totalsAt = (count: number) => {
      const {totals} = plan({...input, clusters: count, machines: Math.round(density * count)}, catalog);
      return [totals.vcpu.plan, totals.memoryGiB.plan];
    };
    const own = totalsAt(scenario.clusters);
    expect(clusters).toBeGreaterThanOrEqual(scenario.clusters);
    expect(totalsAt(clusters)).toEqual(own);
    expect(totalsAt(clusters + 1).some((total, index) => total > (own[index] ?? 0))).toBe(true);
  }
);

test("capacityReached(plan) is where too few Machine objects are free, whatever money buys", () => {
  const reached = capacityReached(plan({clusters: 300, machines: 6_000}, catalog));
  expect(reached).toEqual({clusters: 481, machines: 9_620, takes: 2}); // of 12,020 of them 9,616 may be used
});
