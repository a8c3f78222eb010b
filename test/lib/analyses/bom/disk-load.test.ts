// Checks that disk loads and targets are on the pools whose disks carry them.

import {describe, expect, test} from "vitest";
import {listDiskLoads} from "../../../../src/lib/analyses/bom/disk-load.js";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import type {PlanBomLine} from "../../../../src/lib/model/base/bill.js";
import {createPricingContext, type PricingContext} from "../../../../src/lib/model/cost/pricing.js";
import {getCatalog, planScenario} from "../../../sizing-properties/fleets.js";

describe("with dedicated controller nodes", () => {
  const findLatencies = (input: ScenarioInput) => {
    const {bill} = planScenario({clusters: 300, controllerNodes: "own", ...input});
    return ["controllers", "platform"].map((role) => bill.find((line) => line.role === role)?.latencyMs);
  };

  // The log store's target is 50 ms, and that of Prometheus is 20 ms.
  test("the platform workers have the log store's target", () => {
    expect(findLatencies({observabilityNodes: "own"})).toEqual([null, 50]);
  });

  test("the platform workers have Prometheus's target if they run it", () => {
    expect(findLatencies({observabilityNodes: "shared", centraliseMetrics: true})).toEqual([null, 20]);
  });
});

test("the fleet cluster's etcd writes its leases to every member's disk", () => {
  const input: ScenarioInput = {clusters: 300, managementClusters: 2, fleetController: true};
  const planned = planScenario(input);
  const [controlPlane, workers] = ["fleet-control-plane", "fleet-workers"].map((role) =>
    planned.bill.find((line) => line.role === role)
  ) as [PlanBomLine, PlanBomLine];
  const pricing = createPricingContext(planned.scenario, getCatalog(input)) as PricingContext;
  const [load] = evaluateAsNumbers(() => listDiskLoads(controlPlane, planned, pricing));

  // A kubelet renews its lease every 10 s, and each of 8 leaders every 2 s. A write has 3 kB, which etcd writes 3 times.
  const writes = (3 + workers.nodes.plan) / 10 + 8 / 2;
  expect(load?.writeMBps).toBeCloseTo((3 * writes * 3 * 3) / 1000, 6);
});
