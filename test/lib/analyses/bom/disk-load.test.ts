// Checks that disk loads and targets are on the pools whose disks carry them.

import {describe, expect, test} from "vitest";
import {estimateEtcdMemberWrites, listDiskLoads} from "../../../../src/lib/analyses/bom/disk-load.js";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import type {PlanBomLine} from "../../../../src/lib/model/base/bill.js";
import {createPricingContext, type PricingContext} from "../../../../src/lib/model/cost/pricing.js";
import {getCatalog, planScenario} from "../../../sizing-properties/fleets.js";
import {catalog, reference} from "../../../support/library.js";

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

  // A kubelet renews its lease every 10 s, and each of 8 leaders every 2 s. etcd writes each 3 kB six times,
  // and at under ten writes per second adds a commit of 35 kB for each.
  const writes = (3 + workers.nodes.plan) / 10 + 8 / 2;
  expect(load?.writeMBps).toBeCloseTo((3 * writes * (3 * 6 + 35)) / 1000, 6);
});

describe("an etcd member's disk load", () => {
  const estimate = (writesPerSecond: number, sizeKB: number) => {
    const writes = evaluateAsNumbers(() => estimateEtcdMemberWrites(writesPerSecond, sizeKB, catalog));
    const kBps = 1_000 * Number(writes.writeMBps);
    return {kBps, iops: kBps / Number(writes.blockKB)};
  };
  const runs = reference.etcdWritesLoad as readonly Record<string, unknown>[];

  test.each(runs)("is at most 5% below and 30% above the bytes of the run $id", (run) => {
    const ratio = estimate(Number(run.writesPerSecond), Number(run.valueBytes) / 1_000).kBps / Number(run.diskKBps);
    expect(ratio).toSatisfy((value: number) => value > 0.95 && value < 1.3);
  });

  // The estimate is for a disk that flushes each write by itself, and the benchmark's disk batched the higher rates.
  test.each(runs)("covers the operations of the run $id, and is within 45% for its flushes", (run) => {
    expect(estimate(Number(run.writesPerSecond), 3).iops).toBeGreaterThan(Number(run.diskIops));
    expect(estimate(Number(run.walSyncsPerSecond), 3).iops).toBeLessThan(1.45 * Number(run.diskIops));
  });
});
