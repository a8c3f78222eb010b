import {expect, test} from "vitest";
import {type Plan, plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {catalog} from "../../library.js";

/** Nodes, vCPU and GiB of every role of the management clusters, each size once. */
function sizesOf({bill}: Plan): string[] {
  const own = bill.filter(({managementCluster}) => managementCluster);
  const sizes = own.map(({role, nodes, vcpu, memoryGiB}) => [role, nodes.plan, vcpu.plan, memoryGiB.plan].join(" "));
  return [...new Set(sizes)];
}

test("many management clusters are alike, whatever the fleet, with more workers where each has many clusters", () => {
  const fleets = [
    {clusters: 2_500, machines: 50_000},
    {clusters: 9_000, machines: 27_000},
    {clusters: 1_167, machines: 70_000}
  ];
  const [one, small, large] = fleets.map((fleet) => plan(fleet, catalog));
  expect(one?.management.clusters).toBeGreaterThan(2);
  const [controlPlane, workers = "", ...more] = one ? sizesOf(one) : [];
  expect(more).toEqual([]);
  expect(large && sizesOf(large)).toEqual([controlPlane, workers]);
  const [ownControlPlane, ownWorkers = ""] = small ? sizesOf(small) : [];
  const [, count, ...size] = workers.split(" ");
  const [, ownCount, ...ownSize] = ownWorkers.split(" ");
  expect([ownControlPlane, ownSize]).toEqual([controlPlane, size]);
  expect(Number(ownCount)).toBeGreaterThan(Number(count));
});

test("one management cluster has no more clusters than anybody measured in one, then there are several", () => {
  // the largest hub of Red Hat's capacity planning had 3,619
  const [within, beyond] = [3_619, 3_620].map((clusters) => plan({clusters, machines: clusters}, catalog));
  expect(within?.management.clusters).toBe(1);
  expect(beyond?.management.clusters).toBeGreaterThan(1);
  expect(beyond?.notices.find(({code}) => code === "raised-by-limit")?.message).toMatch(
    /^The plan uses 2 management clusters\. No benchmark has tested more than 3,619 workload clusters per management cluster\.$/
  );
});

test("who types the number that was found gets the same plan, and with more of them each gets smaller", () => {
  const fleet: ScenarioInput = {clusters: 9_000, machines: 27_000, crsPayloadKB: 1_000};
  const found = plan(fleet, catalog);
  const {clusters} = found.management;
  expect(plan({...fleet, managementClusters: clusters}, catalog).bill).toEqual(found.bill);
  const more = plan({...fleet, managementClusters: 2 * clusters}, catalog);
  const memory = ({bill}: Plan) => bill[0]?.memoryGiB.plan ?? Number.NaN;
  expect(memory(more)).toBeLessThan(memory(found));
});
