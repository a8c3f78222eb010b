// Checks that hardware choices are kept, priced, reported when too small, and fixed.

import {describe, expect, test} from "vitest";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {checkExistingNodeCapacity} from "../../../../src/lib/analyses/growth/existing-node-check.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {editPools, fixUndersizedPools, lockHardware} from "../../../../src/lib/analyses/hardware/edits.js";
import type {PoolRow} from "../../../../src/lib/analyses/hardware/pool-rows.js";
import {listPoolRows} from "../../../../src/lib/analyses/hardware/pool-rows.js";
import {computePoolOutlook} from "../../../../src/lib/analyses/queries/pool-outlook.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {getCapacity} from "../../../../src/lib/model/plan/capacity.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import type {Plan} from "../../../../src/lib/model/plan/values.js";
import {listWarnings} from "../../../../src/lib/notices/plan-notices.js";
import {commandLine} from "../../../support/cli-files.js";
import {aws, onprem} from "../../../support/priced.js";

const regions = ["us", "eu"].map((name) => ({name, share: 0.5}));
const fleet: ScenarioInput = {clusters: 600, machines: 12_000, provider: "vsphere", regions, layout: "regional"};

const findLine = (planned: Plan, id: string) => buildBom(planned).lines.find((line) => line.id === id);
const listWarningCodes = (planned: Plan) => listWarnings(planned).map(({code}) => code);

describe("a chosen pool", () => {
  test("keeps what the user chose and leaves the rest automatic", () => {
    const planned = plan({...fleet, pools: ["control-plane=5:8x32:250GiB", "platform=16x64", "platform@eu=6"]}, onprem);
    expect(findLine(planned, "mc1-control-plane")).toMatchObject({quantity: 5, vcpu: 8, memoryGiB: 32, diskGiB: 250});
    expect(findLine(planned, "mc2-platform")).toMatchObject({region: "eu", quantity: 6, vcpu: 16, memoryGiB: 64});
    expect(findLine(planned, "mc1-platform")?.quantity).toBeLessThan(6);
    expect(listWarningCodes(planned)).not.toContain("pool-too-small");
  });

  test("is priced as the chosen instance type, even outside the allowed families", () => {
    const planned = plan(
      {clusters: 100, provider: "aws", pools: ["platform=6:m6i.4xlarge"], instanceFamilies: ["r6i"]},
      aws
    );
    // AWS lists m6i.4xlarge at $0.768 per hour in us-east-1.
    expect(planned.cost?.lines.find(({id}) => id === "mc1-platform/compute")?.month.plan).toBeCloseTo(6 * 730 * 0.768);
    expect(findLine(planned, "mc1-control-plane")?.item).toMatch(/^r6i\./);
  });

  test("applies to one environment", () => {
    const environments = [
      {name: "production", share: 0.7},
      {name: "test", share: 0.3}
    ];
    const planned = plan({clusters: 200, environments, pools: ["test/platform=9"]}, onprem);
    expect(planned.bill.filter(({id}) => /^mc\d-platform/.test(id)).map(({nodes}) => nodes.plan === 9)).toEqual([
      false,
      true
    ]);
  });

  test.each([
    "platform=2:4x16",
    "control-plane=3:2x4",
    "observability=2:2x8",
    "platform=20GiB",
    "thanos-compactor=1x1"
  ])("%s is reported as too small until it is fixed", (pool) => {
    const input = {...fleet, centraliseMetrics: true, pools: [pool]};
    const planned = plan(input, onprem);
    expect(listWarningCodes(planned)).toContain("pool-too-small");
    expect(planned.evaluation.verdict).toBe("infeasible");
    expect(buildBom(planned).lines.some(({shortfall}) => shortfall)).toBe(true);

    const fixed = plan({...input, ...fixUndersizedPools(withoutOrder(planned), onprem)}, onprem);
    expect(fixed.evaluation.violations.pools).toEqual([]);
    expect(fixed.scenario.pools).not.toEqual([]);
  });

  test("is full at the largest fleet that raises no warning", () => {
    const input = {
      clusters: 100,
      machines: 2_000,
      pools: ["platform=10:8x32", "control-plane=3:16x64"],
      lockHardware: true
    };
    const fullAt = getCapacity(plan(input, onprem)).ofPool(["mc1-platform"]).clusters ?? 0;
    const isTooSmall = (clusters: number) =>
      listWarningCodes(plan({...input, clusters, machines: 20 * clusters}, onprem)).includes("pool-too-small");
    expect([fullAt, fullAt + 1].map(isTooSmall)).toEqual([false, true]);
  });
});

describe("an edit", () => {
  test("of every region becomes one entry, and an edit of one region keeps the others", () => {
    const planned = plan(fleet, onprem);
    const workers = listPoolRows(planned, onprem).filter(({location}) => location.pool === "platform");
    const pools = editPools(
      planned,
      onprem,
      workers.map((row) => [row, {count: 6, size: "8x32"}])
    );
    expect(pools).toEqual(["platform=6:8x32"]);

    const edited = editPools(plan({...fleet, pools}, onprem), onprem, [[workers[1] as PoolRow, {count: undefined}]]);
    expect(edited).toEqual(["platform=8x32", "platform@us=6"]);
  });
});

describe("locked hardware", () => {
  test.each(["demand", "guide"] as const)("stays as it is while the fleet triples (%s)", (basis) => {
    const planned = plan({...fleet, basis}, onprem);
    const grown = plan(
      {...fleet, basis, ...lockHardware(withoutOrder(planned), onprem), clusters: 1_800, machines: 36_000},
      onprem
    );
    const describePools = (other: Plan) =>
      listPoolRows(other, onprem).flatMap(({id, hardware, lineIds}) =>
        planned.bill.some((line) => line.id === id) ? {lineIds, hardware} : []
      );
    expect(describePools(grown)).toEqual(describePools(planned));
    expect(grown.management.clusters).toBe(planned.management.clusters);
  });
});

describe("the user's VM sizes", () => {
  test("give the BOM their names and chargeback prices", () => {
    const prices: Readonly<Record<string, number>> = {small: 100, medium: 190, large: 350};
    const vmSizes = ["small=4x16@100", "medium=8x32@190", "large=16x64@350"];
    const vms = buildBom(plan({...fleet, centraliseMetrics: true, vmSizes}, onprem)).lines.filter(
      ({quantity}) => quantity
    );
    expect(vms.map(({amortized}) => amortized)).toEqual(
      vms.map(({item, quantity}) => quantity * (prices[item] ?? Number.NaN))
    );
  });

  test("name the pod that none of them can hold", () => {
    const warnings = listWarnings(plan({clusters: 900, machines: 15_000, layout: "single", vmSizes: ["2x4"]}, onprem));
    expect(warnings.map(({message}) => message).join()).toMatch(
      /No available size is large enough .* needs a node with [\d.]+ vCPU and [\d.]+ GiB/
    );
  });
});

test("existing nodes are the plan's pools, with their capacity", () => {
  const ownNodes = {
    controlPlanes: 3,
    controlPlaneVcpu: 8,
    controlPlaneGiB: 32,
    workers: 4,
    workerVcpu: 8,
    workerGiB: 32
  };
  const planned = plan({clusters: 140, provider: "openstack", ownNodes}, onprem);
  expect(listPoolRows(planned, onprem).map(({hardware}) => `${hardware.count}:${hardware.size}`)).toEqual([
    "3:8x32",
    "4:8x32"
  ]);

  const {clusters} = checkExistingNodeCapacity(planned, onprem);
  expect(
    computePoolOutlook(forecastGrowth(planned.scenario, onprem, "2026-12-28")).capacities["platform@region-1"]
  ).toEqual({clusters, isFixed: true});
});

describe("--pool", () => {
  test("can be repeated, and adds to the choices in a file", async () => {
    const files = {"plan.json": JSON.stringify({schema: "headroom.scenario/2", pools: ["platform=16x64"]})};
    const {output} = await commandLine(
      "plan --scenario plan.json --pool control-plane=5:8x32 --pool platform=6",
      files
    );
    expect(JSON.parse(output).scenario.pools).toEqual(["platform=6:16x64", "control-plane=5:8x32"]);
  });

  test("fails --fail-on hard if the pool is too small", async () => {
    const {over} = await commandLine("plan --clusters 600 --pool platform=2:4x16 --fail-on hard");
    expect(over).toContain("pool-too-small");
  });

  test.each([
    ["--pool workers=3", /must name a node pool.*control-plane=5:8x32/],
    ["--pool platform=0", /from 1 to 5000, such as platform=3/],
    ["--pool etcd=4", /odd number of nodes/],
    ["--clusters 50 --pool control-plane=4", /odd number of nodes because they run etcd/],
    ["--provider aws --pool platform=m6i.4xlarg", /such as platform=m6i\.4xlarge/],
    ["--pool platform@mars=3", /such as platform@region-1=3/],
    ["--pool prod/platform=3", /environments/],
    ["--provider aws --instance-families z9", /must be among .*m6i/],
    ["--vm-sizes 4x16@10,8x32", /a price for every size or for none/]
  ])("rejects %s", async (flags, message) => {
    await expect(commandLine(`plan ${flags}`)).rejects.toThrow(message);
  });
});
