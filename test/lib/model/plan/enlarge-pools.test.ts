// Checks that a forecast enlarges a management cluster with as little new hardware as possible.

import {expect, test} from "vitest";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {getOrder} from "../../../../src/lib/analyses/growth/orders/schedule.js";
import {listClusters} from "../../../../src/lib/model/design/design.js";
import {gcp, onprem} from "../../../support/priced.js";

const forecast = (clusters: number) =>
  forecastGrowth(
    {provider: "metal3", clusters, machines: 25 * clusters, overrides: {"tested/machine": 20_000}},
    onprem,
    "2026-12-30"
  );

/** Lists the distinct worker pools of a forecast, without their node counts. */
function listWorkerSizes(clusters: number): string[] {
  const pools = forecast(clusters).periods.flatMap(({design}) => listClusters(design).flatMap(({pools}) => pools));
  const workers = pools.filter(({role}) => role !== "control-plane");
  return [...new Set(workers.map(({role, vcpu, memoryGiB}) => `${role} ${vcpu.plan}x${memoryGiB.plan}`))];
}

test.each([
  ["a running cluster", 402],
  ["an added cluster", 3_532]
])("%s gets more workers instead of a controller pool or larger nodes", (_, clusters) => {
  expect(listWorkerSizes(clusters)).toEqual(["platform 8x32"]);
});

test("a first order gets more worker capacity instead of a controller pool", () => {
  expect(forecast(1_923).periods[0].plan.bill.filter(({role}) => role === "controllers")).toEqual([]);
});

test.each([
  [402, 420],
  [806, 842],
  [1_763, 1_841]
])("%i clusters cost no more than %i", (smaller, larger) => {
  expect(forecast(smaller).money?.tco).toBeLessThanOrEqual(1.02 * Number(forecast(larger).money?.tco));
});

test("a compact cluster keeps its nodes while they carry its load", () => {
  const input = {clusters: 162, machines: 4_050, provider: "gcp", controlPlaneMachines: 0} as const;
  const growth = {managementTopology: "compact", mode: "linear", per: "month", horizon: 18} as const;
  const {periods} = forecastGrowth({...input, ...growth}, gcp, "2026-12-30");

  const nodes = periods.map(({plan}) => plan.provisioned?.lines.map(({item, count}) => `${count.plan} ${item}`).join());
  expect(nodes).toHaveLength(3);
  expect(new Set(nodes).size).toBe(1);
});

test("a cluster that needs no workers today keeps those that were approved for its growth", () => {
  const fleet = {clusters: 36, machines: 900, provider: "vsphere", managementTopology: "single-node"} as const;
  const input = {...fleet, mode: "linear", per: "quarter", clustersNumber: 12} as const;
  const first = forecastGrowth(input, onprem, "2026-12-30");
  const reopened = forecastGrowth({...input, ...approvePlan(first)}, onprem, "2026-12-30");

  expect(first.current.bill.map(({role}) => role)).toEqual(["control-plane"]);
  expect(reopened.current.bill.map(({role}) => role)).toEqual(["control-plane", "platform"]);
  expect(getOrder(reopened, 0)).toEqual([]);
});
