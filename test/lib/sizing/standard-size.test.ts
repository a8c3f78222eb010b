import {describe, expect, test} from "vitest";
import {type Plan, plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {catalog} from "../../library.js";

/** Lists the distinct combinations of role, node count, vCPU and GiB across the management clusters. */
function listSizes({bill}: Plan): string[] {
  const lines = bill.filter(({managementCluster}) => managementCluster);
  const sizes = lines.map(({role, nodes, vcpu, memoryGiB}) => [role, nodes.plan, vcpu.plan, memoryGiB.plan].join(" "));
  return [...new Set(sizes)];
}

describe("management cluster sizing", () => {
  test("uses the same nodes for all large fleets with the same machines per cluster", () => {
    const large = plan({clusters: 4_000, machines: 80_000}, catalog);
    const larger = plan({clusters: 9_600, machines: 192_000}, catalog);
    expect(large.management.clusters).toBeGreaterThan(2);
    expect(listSizes(large)).toHaveLength(2);
    expect(listSizes(larger)).toEqual(listSizes(large));
  });

  test("gives fewer workers to management clusters that manage fewer, larger workload clusters", () => {
    const countWorkers = (clusters: number) =>
      plan({clusters, machines: 70_000}, catalog).bill.find(({role}) => role === "platform")?.nodes.plan ?? Number.NaN;
    expect(countWorkers(1_000)).toBeLessThan(countWorkers(14_000));
  });

  test("adds a management cluster beyond the largest benchmarked cluster count", () => {
    // The largest hub in Red Hat's capacity planning guide had 3,619 clusters.
    const [within, beyond] = [3_619, 3_620].map((clusters) => plan({clusters, machines: clusters}, catalog));
    expect(within?.management.clusters).toBe(1);
    expect(beyond?.management.clusters).toBeGreaterThan(1);
    expect(beyond?.notices.find(({code}) => code === "raised-by-limit")?.message).toMatch(
      /^The plan uses 2 management clusters\. No benchmark has tested more than 3,619 workload clusters per management cluster\.$/
    );
  });

  test("uses smaller nodes if the user doubles the calculated management cluster count", () => {
    const fleet: ScenarioInput = {clusters: 9_000, machines: 27_000, crsPayloadKB: 1_000};
    const automatic = plan(fleet, catalog);
    const {clusters} = automatic.management;
    expect(plan({...fleet, managementClusters: clusters}, catalog).bill).toEqual(automatic.bill);
    const more = plan({...fleet, managementClusters: 2 * clusters}, catalog);
    const memory = ({bill}: Plan) => bill[0]?.memoryGiB.plan ?? Number.NaN;
    expect(memory(more)).toBeLessThan(memory(automatic));
  });
});
