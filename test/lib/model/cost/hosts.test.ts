import {sum} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {readDataFile} from "../../../../src/data/read-data.js";
import {buildLowPlanHigh} from "../../../../src/lib/common/engine/estimates.js";
import {evaluateAsNumbers} from "../../../../src/lib/common/engine/value.js";
import {onPremCostInputMinimums, type PriceBook} from "../../../../src/lib/inputs/catalog/price-books.js";
import {loadPriceBook} from "../../../../src/lib/inputs/catalog/price-tables.js";
import type {PlanBomLine} from "../../../../src/lib/model/base/bill.js";
import {prorateCostByServerUtilization} from "../../../../src/lib/model/cost/cost.js";
import {priceNewServers} from "../../../../src/lib/model/cost/hosts.js";
import type {PricingContext, TraceableCostLine} from "../../../../src/lib/model/cost/pricing.js";
import {splitByLargestRemainder} from "../../../../src/lib/model/cost/rounding.js";
import {allocateServerCosts} from "../../../../src/lib/model/cost/server-shares.js";
import {
  type HostResourceAmounts,
  type IdenticalVmGroup,
  packFrom,
  packVmsCached
} from "../../../../src/lib/model/nodes/bin-packing.js";
import {type Plan, plan, type TraceablePlan} from "../../../../src/lib/model/plan/plan.js";
import {hostBook} from "../../../fixtures/host-book.js";
import {catalog} from "../../../support/library.js";
import {tries} from "../../../support/tries.js";

const onprem = await loadPriceBook("onprem", readDataFile);

function buildPricing(planned: Pick<TraceablePlan, "scenario">, book: PriceBook): PricingContext {
  return {book, scenario: planned.scenario, catalog};
}

type Sizes = Pick<PlanBomLine, "id" | "role"> & {
  count: number;
  vcpu: number;
  memoryGiB: number;
  storageGB: number;
  region?: string;
  iops?: number;
};

/** Builds a BOM line whose low, planned and high values are equal. */
function line({id, role, count, vcpu, memoryGiB, storageGB, region = "region-1", iops}: Sizes): PlanBomLine {
  const same = (value: number) => buildLowPlanHigh(() => value);
  return {
    id,
    region,
    managementCluster: "mc1",
    role,
    component: id,
    hostsEtcd: iops !== undefined,
    nodes: same(count),
    vcpu: same(vcpu),
    memoryGiB: same(memoryGiB),
    storageGB: same(storageGB),
    total: {vcpu: same(count * vcpu), memoryGiB: same(count * memoryGiB), storageGB: same(count * storageGB)},
    storageClass: "SSD",
    iops: iops ?? null,
    latencyMs: null,
    basis: "guide",
    source: "S001"
  };
}

/** Builds a single-region plan with the given BOM. */
function planWithBill(...bill: PlanBomLine[]): Plan {
  return {...plan({}, catalog), bill};
}

const smallBill = [
  line({id: "mc1-control-plane", role: "control-plane", count: 3, vcpu: 8, memoryGiB: 32, storageGB: 200, iops: 5_000}),
  line({id: "mc1-platform", role: "platform", count: 4, vcpu: 16, memoryGiB: 64, storageGB: 500})
];

const priceHosts = (planned: Plan, book: PriceBook = hostBook()) =>
  evaluateAsNumbers(() => priceNewServers(planned, buildPricing(planned, book)));

const findLine = <Line extends TraceableCostLine>(lines: readonly Line[], id: string) => {
  const found = lines.find((candidate) => candidate.id === id);
  if (!found) throw new Error(`${id} is not among the lines`);
  return found;
};

const host: HostResourceAmounts = {cores: 60, memoryGiB: 256, diskGB: 4_000, drivesGB: 0, iops: 100_000};

const machine = (vm: Partial<IdenticalVmGroup>): IdenticalVmGroup => ({
  id: "a",
  group: null,
  count: 1,
  cores: 1,
  memoryGiB: 1,
  diskGB: 0,
  drivesGB: 0,
  iops: 0,
  ...vm
});

/** Generates VMs that fit the host. Some belong to anti-affinity groups. */
const machines = fc
  .array(
    fc.record({
      grouped: fc.boolean(),
      count: fc.integer({min: 1, max: 12}),
      cores: fc.integer({min: 1, max: 120}).map((halves) => halves / 2),
      memoryGiB: fc.integer({min: 1, max: 256}),
      diskGB: fc.integer({min: 0, max: 2_000}),
      iops: fc.constantFrom(0, 5_000)
    }),
    {minLength: 1, maxLength: 25}
  )
  .map((list) =>
    list.map(
      ({grouped, ...vm}, index): IdenticalVmGroup => ({
        ...vm,
        drivesGB: 0,
        id: `vm${index}`,
        group: grouped ? `g${index % 7}` : null
      })
    )
  );

describe("host packing", () => {
  test("places every VM without exceeding any host's cores or memory", async () => {
    await fc.assert(
      fc.property(machines, (vms) => {
        const {hosts} = packVmsCached(vms, host);
        const bins = packFrom(hosts, host, vms)?.bins ?? [];
        expect(sum(bins, (hostGroup) => hostGroup.hosts)).toBe(hosts);
        const countPlaced = (id: string) =>
          sum(
            bins,
            (hostGroup) => hostGroup.hosts * sum(hostGroup.machines, ({vm, perHost}) => (vm.id === id ? perHost : 0))
          );
        for (const {id, count} of vms) expect(countPlaced(id)).toBe(count);
        for (const {machines} of bins)
          for (const size of ["cores", "memoryGiB"] as const)
            expect(sum(machines, ({vm, perHost}) => perHost * vm[size])).toBeLessThanOrEqual(host[size] + 1e-6);
      })
    );
  });

  test("never puts two VMs of an anti-affinity group on the same host", async () => {
    await fc.assert(
      fc.property(machines, (vms) => {
        for (const {machines} of packFrom(packVmsCached(vms, host).hosts, host, vms)?.bins ?? expect.unreachable()) {
          const groups = machines.flatMap(({vm, perHost}) => (vm.group === null ? [] : Array(perHost).fill(vm.group)));
          expect(new Set(groups).size).toBe(groups.length);
        }
      })
    );
  });

  test("packs ten million identical VMs without timing out", () => {
    // Four VMs of 15 cores fill a host of 60.
    const {hosts, gaps} = packVmsCached([machine({count: 10_000_000, cores: 15})], host);
    expect({hosts, gaps}).toEqual({hosts: 2_500_000, gaps: 0});
  });

  test("returns a host count or names the unplaceable VMs, even for extreme inputs", async () => {
    const extremeNumbers = fc.constantFrom(0, 1e-12, 0.5, 7, 61, 1e9, 1e300, Number.POSITIVE_INFINITY, Number.NaN);
    const vms = fc.array(
      fc.record({
        count: extremeNumbers,
        cores: extremeNumbers,
        memoryGiB: extremeNumbers,
        group: fc.constantFrom(null, "etcd")
      })
    );
    const outcome = (given: Partial<IdenticalVmGroup>[], cores: number) => {
      try {
        return `${packVmsCached(given.map(machine), {...host, cores}).hosts} hosts`;
      } catch (error) {
        return String(error);
      }
    };
    await fc.assert(
      fc.property(vms, extremeNumbers, (given, cores) => {
        expect(outcome(given, cores)).toMatch(
          /^(\d\S*|Infinity) hosts$|cannot place these VMs on any number of hosts: /
        );
      }),
      {numRuns: tries(2000)}
    );
    for (const cores of [Number.NaN, 61]) expect(outcome([{id: "etcd", cores}], 60)).toMatch(/number of hosts: etcd$/);
  });

  test("throws if a host parameter is overridden below its minimum and scenario validation was skipped", () => {
    for (const [id, minimum] of Object.entries(onPremCostInputMinimums))
      expect(() => plan({prices: {[id]: 0}}, {...catalog, prices: onprem})).toThrow(
        `"${id}" must be at least ${minimum}, got 0`
      );
  });

  test("uses at least the theoretical minimum of hosts and at most about twice that", async () => {
    await fc.assert(
      fc.property(machines, (vms) => {
        const {hosts, needs, gaps, reason} = packVmsCached(vms, host);
        const all = (key: "cores" | "memoryGiB" | "diskGB" | "iops") => sum(vms, (vm) => vm.count * vm[key]);
        const groups = new Map<string, number>();
        for (const {group, count} of vms) if (group) groups.set(group, (groups.get(group) ?? 0) + count);
        expect(needs).toEqual({
          cpu: Math.ceil(all("cores") / host.cores),
          memory: Math.ceil(all("memoryGiB") / host.memoryGiB),
          disk: Math.max(Math.ceil(all("diskGB") / host.diskGB), Math.ceil(all("iops") / host.iops)),
          "anti-affinity": Math.max(0, ...groups.values())
        });
        expect(needs[reason]).toBe(Math.max(...Object.values(needs)));
        expect(hosts).toBe(needs[reason] + gaps);
        // With first fit, each pair of hosts is more than half full in cores or memory.
        expect(hosts).toBeLessThanOrEqual(
          2 * (needs.cpu + needs.memory) + Math.max(needs.disk, needs["anti-affinity"]) + 1
        );
      })
    );
  });

  test("reports the limiting resource, breaking ties in the order CPU, memory, disk", () => {
    const limitingResource = (vm: Partial<IdenticalVmGroup>) => packVmsCached([machine(vm)], host).reason;
    expect(limitingResource({count: 7, cores: 30})).toBe("cpu");
    expect(limitingResource({count: 7, memoryGiB: 128})).toBe("memory");
    expect(limitingResource({count: 7, diskGB: 2_000})).toBe("disk");
    expect(limitingResource({count: 41, iops: 5_000})).toBe("disk");
    expect(limitingResource({count: 7, group: "etcd"})).toBe("anti-affinity");
    expect(limitingResource({count: 4, cores: 30, memoryGiB: 128, diskGB: 2_000})).toBe("cpu");
    expect(limitingResource({count: 4, cores: 15, memoryGiB: 128, diskGB: 2_000})).toBe("memory");
  });

  test("counts the extra hosts caused by fragmentation", () => {
    expect(packVmsCached([machine({count: 3, cores: 36})], host)).toMatchObject({hosts: 3, gaps: 1, reason: "cpu"});
    const full = [machine({id: "a", count: 2, cores: 36}), machine({id: "b", count: 2, cores: 24})];
    expect(packVmsCached(full, host)).toMatchObject({hosts: 2, gaps: 0});
  });

  test("mixes CPU-heavy and memory-heavy VMs to reduce fragmentation", () => {
    const vms = ["mc1", "mc2", "mc3"].flatMap((id) => [
      machine({id: `${id}-cp`, group: `${id}-cp`, count: 5, cores: 22, memoryGiB: 89}),
      machine({id: `${id}-etcd`, group: `${id}-etcd`, count: 5, cores: 16, memoryGiB: 64}),
      machine({id: `${id}-platform`, count: 11, cores: 15, memoryGiB: 121})
    ]);
    // The 1,065 cores fill 8.9 hosts of 120. Six platform nodes alone would fill a host's memory and strand 30 cores.
    expect(packVmsCached(vms, {...host, cores: 120, memoryGiB: 728})).toMatchObject({
      needs: {cpu: 9, memory: 9},
      gaps: 1
    });
  });

  test("spreads workers across hosts to leave room for a control plane VM on each", () => {
    const workers = (cores: number, memoryGiB: number) => [
      machine({id: "platform", count: 3, cores, memoryGiB}),
      machine({id: "cp", group: "cp", count: 3, cores: 20, memoryGiB: 80})
    ];
    // Two half-host workers on one host would leave no space for a control plane VM, and those need separate hosts.
    expect(packVmsCached(workers(30, 128), host)).toMatchObject({hosts: 3, gaps: 0});
    expect(packVmsCached(workers(40, 170), host)).toMatchObject({hosts: 3, gaps: 0});
  });
});

describe("server cost", () => {
  test("matches a hand calculation of server count, power and monthly cost", () => {
    // VMs can use 128 − 6 − 2 = 120 cores, 768 − 32 − 8 = 728 GiB and 30,720 / 2 × 0.7 = 10,752 GB per host. They
    // require 24 / 1 + 64 / 2 = 56 cores, 352 GiB and 2,600 GB, each of which fits on one host. The three etcd members
    // require three hosts, and one more is a spare.
    const {hosts, lines, unpriced} = priceHosts(planWithBill(...smallBill));
    expect(unpriced).toEqual([]);
    expect(hosts).toMatchObject([
      {region: "region-1", hosts: {low: 4, plan: 4, high: 4}, reserve: 1, reason: "anti-affinity", gaps: 0}
    ]);
    expect(hosts[0]?.needs).toEqual({cpu: 1, memory: 1, disk: 1, "anti-affinity": 3});
    // Memory (352 of 3 × 728 GiB) is fuller than CPU (56 of 3 × 120 cores), so it sets the used share of the
    // $5,601.53.
    expect(hosts[0]?.used).toBeCloseTo(352 / (3 * 728), 9);
    expect(prorateCostByServerUtilization({hosts, lines})).toEqual({
      part: expect.closeTo(0.161_172, 6),
      month: expect.closeTo(902.81, 2)
    });
    expect(hosts[0]?.watts).toBeCloseTo(3_522.56, 2);
    expect(hosts[0]?.wattsWithPue).toBeCloseTo(5_424.74, 2);
    expect(lines.map(({id, unit, month}) => [id, unit, month.plan])).toEqual([
      ["region1/server", "host-month", 2_916.67],
      ["region1/support", "host-month", 1_458.33],
      ["region1/power", "kWh", 578.17],
      ["region1/space", "kW-month", 648.36]
    ]);
    expect(findLine(lines, "region1/server").upfront).toEqual({low: 175_000, plan: 175_000, high: 175_000});
  });

  test("matches the reference server's power draw, energy cost and rack space cost", () => {
    const {hosts, lines} = priceHosts(planWithBill(...smallBill), hostBook({"reserve-hosts": 0}));
    const perHost = (value: number) => value / 3; // Each of the three etcd members has its own server.
    expect(Math.round(perHost(hosts[0]?.watts ?? 0))).toBe(881);
    expect(Math.round(perHost(findLine(lines, "region1/power").quantity.plan))).toBe(990);
    expect(Math.round(perHost(findLine(lines, "region1/power").month.plan))).toBe(145);
    expect(Math.round(perHost(findLine(lines, "region1/space").month.plan))).toBe(162);
  });

  /** Builds the BOM line for object storage. */
  function objects(tb: number): PlanBomLine {
    const none = {count: 0, vcpu: 0, memoryGiB: 0, storageGB: 0};
    const stored = line({id: "object-storage", role: "object-storage", region: "global", ...none});
    return {...stored, instances: 1, objectTB: buildLowPlanHigh(() => tb)};
  }

  test("buys no hard drives if object storage fits on the servers' SSDs", () => {
    // The 3 × 10,752 GB of flash, less 2,600 GB of VM disks, hold 29.6 TB.
    const few = priceHosts(planWithBill(...smallBill, objects(29)));
    expect(few.hosts).toMatchObject([{hosts: {plan: 4}, drives: {plan: 0}, needs: {disk: 3}}]);
    expect(few.lines).toEqual(priceHosts(planWithBill(...smallBill)).lines);
  });

  test("adds hard drives when object storage exceeds the servers' SSD capacity", () => {
    // Six drives hold 72 / 2 × 0.7 = 25.2 TB, so 72 TB require three servers with drives, plus one for N+1.
    const many = priceHosts(planWithBill(...smallBill, objects(72)));
    expect(many.hosts).toMatchObject([{hosts: {plan: 4}, drives: {low: 4, plan: 4, high: 4}, needs: {disk: 2}}]);
    expect(findLine(many.lines, "region1/drives")).toMatchObject({
      quantity: {plan: 4},
      month: {plan: 300}, // 4 × 4,500 / 60
      upfront: {plan: 18_000}
    });
    expect(findLine(many.lines, "region1/drives-support").month.plan).toBe(150);
    // Each server's drives draw 72 × 0.65 = 46.8 W.
    expect(findLine(many.lines, "region1/drives-space").month.plan).toBeCloseTo(4 * 0.0468 * 184.06, 2);
  });

  test("adds servers if object storage needs more servers than the VMs do", () => {
    // The 1,000 TB require 20 servers.
    expect(priceHosts(planWithBill(...smallBill, objects(1_000))).hosts).toMatchObject([
      {hosts: {plan: 21}, drives: {plan: 21}, reason: "disk"}
    ]);
  });
});

describe("largest remainder rounding", () => {
  test("gives a leftover cent to the earlier item when remainders are equal", () => {
    expect(splitByLargestRemainder(100, [1, 1, 1])).toEqual([34, 33, 33]);
    expect(splitByLargestRemainder(10, [0, 3, 1])).toEqual([0, 8, 2]);
    expect(splitByLargestRemainder(0, [1, 2])).toEqual([0, 0]);
  });

  test("preserves the total and keeps each item within one cent of its exact value", async () => {
    await fc.assert(
      fc.property(
        fc.nat(1e9),
        fc.array(fc.double({min: 0.001, max: 1e6, noNaN: true}), {minLength: 1, maxLength: 40}),
        (totalCents, weights) => {
          const parts = splitByLargestRemainder(totalCents, weights);
          const total = weights.reduce((a, b) => a + b, 0);
          expect(parts.reduce((a, b) => a + b, 0)).toBe(totalCents);
          parts.forEach((part, index) => {
            expect(Math.abs(part - (totalCents * (weights[index] ?? 0)) / total)).toBeLessThan(1 + 1e-6);
          });
        }
      )
    );
  });
});

describe("server cost allocation", () => {
  test("splits the cost across BOM lines by vCPU, memory and disk, to the cent", () => {
    const planned = planWithBill(...smallBill);
    const pricing = buildPricing(planned, hostBook());
    // The control plane's weight is 24 × 0.031611 + 96 × 0.004237 + 600 × 0.0000548 = 1.198296 of 4.415672 in total.
    // The servers cost $5,601.53.
    const shares = evaluateAsNumbers(() => allocateServerCosts(planned, priceNewServers(planned, pricing), pricing));
    expect(shares.map(({line, month}) => [line.id, month.plan])).toEqual([
      ["mc1-control-plane", 1_520.11],
      ["mc1-platform", 4_081.42]
    ]);
  });
});
