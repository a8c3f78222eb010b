// Checks that a pool is not left mostly empty when its nodes are rounded up to a size that can be ordered.

import {expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {planBom} from "../../../../src/lib/model/plan/bom-plan.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";

const vmSizes = ["4x16", "8x32", "32x256"];
const withReceive: ScenarioInput = {clusters: 533, centraliseMetrics: true, seriesPerCluster: 20_000};

function findPool(input: ScenarioInput, role: string) {
  const {bill, evaluation} = planBom(input, getCatalog(input)).ordered;
  expect(evaluation.violations.pools).toEqual([]);
  return bill.find((line) => line.role === role);
}

test("Thanos Receive takes more small VMs instead of a 256 GiB VM for each ingester", () => {
  expect(findPool({...withReceive, vmSizes}, "observability")?.memoryGiB.plan).toBeLessThanOrEqual(32);
});

test("Thanos Receive nodes are counted at the size of their instance type", () => {
  // Two replicas of 11.7 million series need five ingesters of at most 5 million, and each fits in 64 GiB.
  expect(findPool({...withReceive, provider: "aws", instanceFamilies: ["m6i"]}, "observability")?.nodes.plan).toBe(5);
});

test("a first order adds a controller node instead of moving to 256 GiB VMs", () => {
  const regions = [0.6, 0.4].map((share, index) => ({name: `r${index}`, share}));
  const fleet = {clusters: 2_181, machines: 26_172, regions, provider: "metal3", sizedFor: "first-order"} as const;
  expect(findPool({...fleet, vmSizes, lookahead: "first-period"}, "controllers")?.memoryGiB.plan).toBe(32);
});

test("Thanos Receive VMs do not double their vCPU to save one node", () => {
  const regions = [0.6, 0.4].map((share, index) => ({name: `r${index}`, share}));
  const bank = {clusters: 420, machines: 7_500, growthPercent: 25, regions, survive: "region", hosts: "new"} as const;
  expect(findPool({...bank, centraliseMetrics: true, sizedFor: "first-order"}, "observability")?.vcpu.plan).toBe(8);
});
