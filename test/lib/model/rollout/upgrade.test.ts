import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {lowLikelyHighKeys} from "../../../../src/lib/common/engine/estimates.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {estimateCreationAndUpgradeTimes} from "../../../../src/lib/model/rollout/rollout.js";
import {classifyUpgradeWindowFit} from "../../../../src/lib/model/rollout/upgrade.js";
import {catalog} from "../../../support/library.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const planRollout = (input: ScenarioInput) => estimateCreationAndUpgradeTimes(plan(input, catalog), catalog);
const upgrade = (input: ScenarioInput) => planRollout(input).upgrade;

describe("a fleet upgrade", () => {
  test("replaces control plane machines and then workers, one at a time", () => {
    // The 3 + 17 machines are replaced in sequence at 7, 11 or 15 minutes each, so 3, 2 or 1 clusters fit in 8 hours.
    const {minutesPerMachine, clusterHours, clustersAtOnce, surgeMachines} = upgrade({clusters: 60});
    expect(minutesPerMachine).toEqual({low: 7, likely: 11, high: 15});
    expect(clusterHours.high).toBe(5);
    expect(clustersAtOnce).toEqual({low: 20, likely: 30, high: 60});
    expect(surgeMachines).toEqual({low: 40, likely: 60, high: 120});
  });

  test("is faster but needs more surge machines with more MachineDeployments", () => {
    const {clusterHours, clustersAtOnce, surgeMachines} = upgrade({clusters: 60, machineDeployments: 17});
    // Only 3 + 1 machines are replaced in sequence.
    expect(clusterHours.likely).toBeCloseTo((4 * 11) / 60, 12);
    // Ten clusters fit in the window one after another.
    expect(clustersAtOnce.likely).toBe(6);
    expect(surgeMachines.likely).toBe(6 * 18);
  });

  test("fits its time window only if both the slowest cluster and the provider's machine creation finish in time", () => {
    expect(classifyUpgradeWindowFit(upgrade({clusters: 60}))).toBe("holds");
    // The provider takes 10 hours.
    expect(classifyUpgradeWindowFit(upgrade({clusters: 300, prismCreateSeconds: 60}))).toBe("does not hold");
    expect(upgrade({clusters: 300})).toMatchObject({providerHours: 10, providerAtOnce: 13});
    expect(classifyUpgradeWindowFit(upgrade({clusters: 300, prismCreateSeconds: 60, prismConcurrency: 13}))).toBe(
      "holds"
    );
    // A cluster takes 2.3 to 5 hours.
    expect(classifyUpgradeWindowFit(upgrade({clusters: 60, upgradeWindowHours: 4}))).toBe("may hold");
  });

  test("calculates how many clusters to upgrade at once for each cluster profile", () => {
    const classes = [
      {name: "big", clusters: 2, controlPlaneMachines: 3, workers: 60, machineDeployments: 3},
      {name: "tiny", clusters: 30, controlPlaneMachines: 1, workers: 0, machineDeployments: 0}
    ];
    const {clusterHours, clustersAtOnce} = upgrade({classes});
    expect(clusterHours.likely).toBeCloseTo((23 * 11) / 60, 12);
    // The clusters take 253 and 11 minutes each, so 1 and 43 of them fit in the window in sequence.
    expect(clustersAtOnce.likely).toBe(2 + 1);
  });

  test("has low <= likely <= high estimates and completes within its reported minimum duration, for any scenario", async () => {
    await fc.assert(
      fc.property(scenario, (input) => {
        const planned = plan(input, catalog);
        const {upgrade: estimate, fleet, provisioning} = estimateCreationAndUpgradeTimes(planned, catalog);
        // These are pinned because a different window could change them.
        const {layout, clusters: managementClusters} = planned.management;
        for (const key of ["clusterHours", "clustersAtOnce", "surgeMachines"] as const) {
          expect(estimate[key].low).toBeLessThanOrEqual(estimate[key].likely);
          expect(estimate[key].likely).toBeLessThanOrEqual(estimate[key].high);
          expect(Number.isFinite(estimate[key].high)).toBe(true);
        }
        expect(estimate.providerHours).toBe(provisioning.hours);
        for (const level of lowLikelyHighKeys) {
          expect(fleet.surgeMachines[level]).toBeGreaterThanOrEqual(estimate.surgeMachines[level]);
          const hours = Math.min(720, Math.max(0.5, estimate.shortestHours[level] + 1e-9));
          if (hours === 720 || hours === 0.5) continue;
          const same = {...input, layout, managementClusters, upgradeWindowHours: hours};
          expect(upgrade(same).holds[level]).toBe(true);
        }
      }),
      {numRuns: tries(60)}
    );
  });
});
