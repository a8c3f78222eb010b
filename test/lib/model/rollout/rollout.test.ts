import {describe, expect, test} from "vitest";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {estimateCreationAndUpgradeTimes} from "../../../../src/lib/model/rollout/rollout.js";
import {catalog} from "../../../support/library.js";

describe("rollout estimate", () => {
  test("describes the largest management cluster and sums surge machines across the fleet", () => {
    const {managementCluster, clusters, machines, upgrade, fleet} = estimateCreationAndUpgradeTimes(
      plan({clusters: 1_801, machines: 60_000, managementClusters: 4}, catalog),
      catalog
    );
    expect([managementCluster, clusters, machines]).toEqual(["mc1", 451, 15_000]);
    expect(fleet.surgeMachines.low).toBeGreaterThan(upgrade.surgeMachines.low * 3);
  });
});
