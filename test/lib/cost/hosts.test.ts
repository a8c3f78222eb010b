import {sum} from "d3-array";
import fc from "fast-check";
import {expect, test} from "vitest";
import {readDataFile} from "../../../src/data/read-data.js";
import {type PriceBook, costInputMinimums} from "../../../src/lib/catalog/price-books.js";
import {loadPriceBook} from "../../../src/lib/catalog/price-tables.js";
import {allocateServerCosts, computeServerUsageCost, splitByLargestRemainder} from "../../../src/lib/cost/cost.js";
import {type HostResources, packVmsOntoHosts, type VmGroup} from "../../../src/lib/cost/host-packing.js";
import {priceNewServers} from "../../../src/lib/cost/hosts.js";
import type {CostLineValues, PricingContext} from "../../../src/lib/cost/pricing.js";
import {buildRange} from "../../../src/lib/engine/estimates.js";
import {evaluateAsNumbers} from "../../../src/lib/engine/value.js";
import type {BillLine} from "../../../src/lib/model/bill.js";
import {type Plan, type PlanValues, plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {hostBook} from "../../fixtures/host-book.js";
import {catalog} from "../../library.js";
import {scenario} from "../../scenarios.js";
import {tries} from "../../tries.js";

const onprem = await loadPriceBook("onprem", readDataFile);

function pricingOf(planned: Pick<PlanValues, "scenario">, book: PriceBook): PricingContext {
  return {book, scenario: planned.scenario, catalog};
}

function costOf(input: ScenarioInput, book = onprem) {
  const planned = plan({hosts: "new", ...input}, catalog);
  return evaluateAsNumbers(() => priceNewServers(planned, pricingOf(planned, book)));
}

type Sizes = Pick<BillLine, "id" | "role"> & {
  count: number;
  vcpu: number;
  memoryGiB: number;
  storageGB: number;
  region?: string;
  iops?: number;
};

/** A line of a bill with the same figures at both ends. */
function line({id, role, count, vcpu, memoryGiB, storageGB, region = "region-1", iops}: Sizes): BillLine {
  const same = (value: number) => buildRange(() => value);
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

/** A plan of one region with this bill. */
function planOf(...bill: BillLine[]): Plan {
  return {...plan({}, catalog), bill};
}

const small = [
  line({id: "mc1-control-plane", role: "control-plane", count: 3, vcpu: 8, memoryGiB: 32, storageGB: 200, iops: 5_000}),
  line({id: "mc1-platform", role: "platform", count: 4, vcpu: 16, memoryGiB: 64, storageGB: 500})
];

const priced = (planned: Plan, book: PriceBook = hostBook()) =>
  evaluateAsNumbers(() => priceNewServers(planned, pricingOf(planned, book)));

const lineOf = <Line extends CostLineValues>(lines: readonly Line[], id: string) => {
  const found = lines.find((candidate) => candidate.id === id);
  if (!found) throw new Error(`${id} is not among the lines`);
  return found;
};

const host: HostResources = {cores: 60, memoryGiB: 256, diskGB: 4_000, drivesGB: 0, iops: 100_000};

const machine = (vm: Partial<VmGroup>): VmGroup => ({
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

/** Machines that fit the host, some of them in groups. */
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
      ({grouped, ...vm}, index): VmGroup => ({
        ...vm,
        drivesGB: 0,
        id: `vm${index}`,
        group: grouped ? `g${index % 7}` : null
      })
    )
  );

test("packHosts() places every machine, within the cores and memory of each host", () => {
  fc.assert(
    fc.property(machines, (vms) => {
      const {rooms, hosts} = packVmsOntoHosts(vms, host);
      expect(sum(rooms, (room) => room.hosts)).toBe(hosts);
      const placedOf = (id: string) =>
        sum(rooms, (room) => room.hosts * sum(room.machines, ({vm, each}) => (vm.id === id ? each : 0)));
      for (const {id, count} of vms) expect(placedOf(id)).toBe(count);
      for (const {machines} of rooms)
        for (const size of ["cores", "memoryGiB"] as const)
          expect(sum(machines, ({vm, each}) => each * vm[size])).toBeLessThanOrEqual(host[size] + 1e-6);
    })
  );
});

test("packHosts() never puts two machines of a group on one host", () => {
  fc.assert(
    fc.property(machines, (vms) => {
      for (const {machines} of packVmsOntoHosts(vms, host).rooms) {
        const groups = machines.flatMap(({vm, each}) => (vm.group === null ? [] : Array(each).fill(vm.group)));
        expect(new Set(groups).size).toBe(groups.length);
      }
    })
  );
});

test("packHosts() packs ten million machines as quickly as ten", () => {
  // four of 15 cores fill a host of 60
  const {hosts, gaps} = packVmsOntoHosts([machine({count: 10_000_000, cores: 15})], host);
  expect({hosts, gaps}).toEqual({hosts: 2_500_000, gaps: 0});
});

test("packHosts() ends for any numbers: with hosts, or by naming the machines that none carries", () => {
  const odd = fc.constantFrom(0, 1e-12, 0.5, 7, 61, 1e9, 1e300, Number.POSITIVE_INFINITY, Number.NaN);
  const vms = fc.array(fc.record({count: odd, cores: odd, memoryGiB: odd, group: fc.constantFrom(null, "etcd")}));
  const outcome = (given: Partial<VmGroup>[], cores: number) => {
    try {
      return `${packVmsOntoHosts(given.map(machine), {...host, cores}).hosts} hosts`;
    } catch (error) {
      return String(error);
    }
  };
  fc.assert(
    fc.property(vms, odd, (given, cores) => {
      expect(outcome(given, cores)).toMatch(/^(\d\S*|Infinity) hosts$|cannot place these VMs on any number of hosts: /);
    }),
    {numRuns: 500}
  );
  for (const cores of [Number.NaN, 61]) expect(outcome([{id: "etcd", cores}], 60)).toMatch(/number of hosts: etcd$/);
});

test("an input below its least is refused by name, also where nobody has checked the scenario", () => {
  for (const [id, least] of Object.entries(costInputMinimums))
    expect(() => plan({prices: {[id]: 0}}, {...catalog, prices: onprem})).toThrow(
      `"${id}" must be at least ${least}, got 0`
    );
});

test("packHosts() never takes fewer hosts than the sums and the largest group ask for, nor many more", () => {
  fc.assert(
    fc.property(machines, (vms) => {
      const {hosts, needs, gaps, reason} = packVmsOntoHosts(vms, host);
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
      // each pair of hosts that first fit opens is more than half full in cores or in memory
      expect(hosts).toBeLessThanOrEqual(
        2 * (needs.cpu + needs.memory) + Math.max(needs.disk, needs["anti-affinity"]) + 1
      );
    })
  );
});

test("packHosts() names what decides: CPU, memory, disk or anti-affinity, in this order where they ask for the same", () => {
  const reasonOf = (vm: Partial<VmGroup>) => packVmsOntoHosts([machine(vm)], host).reason;
  expect(reasonOf({count: 7, cores: 30})).toBe("cpu");
  expect(reasonOf({count: 7, memoryGiB: 128})).toBe("memory");
  expect(reasonOf({count: 7, diskGB: 2_000})).toBe("disk");
  expect(reasonOf({count: 41, iops: 5_000})).toBe("disk");
  expect(reasonOf({count: 7, group: "etcd"})).toBe("anti-affinity");
  expect(reasonOf({count: 4, cores: 30, memoryGiB: 128, diskGB: 2_000})).toBe("cpu");
  expect(reasonOf({count: 4, cores: 15, memoryGiB: 128, diskGB: 2_000})).toBe("memory");
});

test("packHosts() counts the hosts that gaps cost: three machines of 60 % of a host take three", () => {
  expect(packVmsOntoHosts([machine({count: 3, cores: 36})], host)).toMatchObject({hosts: 3, gaps: 1, reason: "cpu"});
  const full = [machine({id: "a", count: 2, cores: 36}), machine({id: "b", count: 2, cores: 24})];
  expect(packVmsOntoHosts(full, host)).toMatchObject({hosts: 2, gaps: 0});
});

test("packHosts() puts together what uses up cores and memory alike, where large ones first would leave gaps", () => {
  const vms = ["mc1", "mc2", "mc3"].flatMap((id) => [
    machine({id: `${id}-cp`, group: `${id}-cp`, count: 5, cores: 22, memoryGiB: 89}),
    machine({id: `${id}-etcd`, group: `${id}-etcd`, count: 5, cores: 16, memoryGiB: 64}),
    machine({id: `${id}-platform`, count: 11, cores: 15, memoryGiB: 121})
  ]);
  // 1,065 cores are 8.9 hosts of 120; six platform nodes alone fill the memory of a host and leave 30 cores
  expect(packVmsOntoHosts(vms, {...host, cores: 120, memoryGiB: 728})).toMatchObject({
    needs: {cpu: 9, memory: 9},
    gaps: 1
  });
});

test("packHosts() spreads machines where that saves a host, so that smaller ones take no more hosts than larger ones", () => {
  const workers = (cores: number, memoryGiB: number) => [
    machine({id: "platform", count: 3, cores, memoryGiB}),
    machine({id: "cp", group: "cp", count: 3, cores: 20, memoryGiB: 80})
  ];
  // two workers of half a host leave no room for a control plane, which stands apart from the others
  expect(packVmsOntoHosts(workers(30, 128), host)).toMatchObject({hosts: 3, gaps: 0});
  expect(packVmsOntoHosts(workers(40, 170), host)).toMatchObject({hosts: 3, gaps: 0});
});

test("hostCost() comes to the figures worked out by hand", () => {
  // 128 − 6 − 2 = 120 cores, 768 − 32 − 8 = 728 GiB, 30,720 / 2 × 0.7 = 10,752 GB for machines
  // 24 / 1 + 64 / 2 = 56 cores, 352 GiB, 2,600 GB: one host each; three members: three hosts; one in reserve
  const {hosts, lines, unpriced} = priced(planOf(...small));
  expect(unpriced).toEqual([]);
  expect(hosts).toMatchObject([
    {region: "region-1", hosts: {low: 4, plan: 4, high: 4}, reserve: 1, reason: "anti-affinity", gaps: 0}
  ]);
  expect(hosts[0]?.needs).toEqual({cpu: 1, memory: 1, disk: 1, "anti-affinity": 3});
  // 352 of 3 × 728 GiB is more than 56 of 3 × 120 cores, and that part of the 5,601.53 USD below
  expect(hosts[0]?.used).toBeCloseTo(352 / (3 * 728), 9);
  expect(computeServerUsageCost({hosts, lines})).toEqual({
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
  expect(lineOf(lines, "region1/server").upfront).toEqual({low: 175_000, plan: 175_000, high: 175_000});
});

test("hostCost() takes the power of the worked host: 881 W, 990 kWh and 145 USD a month, 162 USD for space", () => {
  const {hosts, lines} = priced(planOf(...small), hostBook({"reserve-hosts": 0}));
  const three = (value: number) => value / 3;
  expect(Math.round(three(hosts[0]?.watts ?? 0))).toBe(881);
  expect(Math.round(three(lineOf(lines, "region1/power").quantity.plan))).toBe(990);
  expect(Math.round(three(lineOf(lines, "region1/power").month.plan))).toBe(145);
  expect(Math.round(three(lineOf(lines, "region1/space").month.plan))).toBe(162);
});

/** Object storage as the bill has it. */
function objects(tb: number): BillLine {
  const none = {count: 0, vcpu: 0, memoryGiB: 0, storageGB: 0};
  const stored = line({id: "object-storage", role: "object-storage", region: "global", ...none});
  return {...stored, instances: 1, objectTB: buildRange(() => tb)};
}

test("hostCost() has object storage on the flash of the hosts where it fits, and else on hard drives of some of them", () => {
  // 3 × 10,752 GB of flash, less 2,600 GB of machines, hold 29.6 TB
  const few = priced(planOf(...small, objects(29)));
  expect(few.hosts).toMatchObject([{hosts: {plan: 4}, drives: {plan: 0}, needs: {disk: 3}}]);
  expect(few.lines).toEqual(priced(planOf(...small)).lines);
  // 12 drives hold 144 / 2 × 0.7 = 50.4 TB: 72 TB take two servers that have some, and one more as one may fail
  const many = priced(planOf(...small, objects(72)));
  expect(many.hosts).toMatchObject([{hosts: {plan: 4}, drives: {low: 3, plan: 3, high: 3}, needs: {disk: 2}}]);
  expect(lineOf(many.lines, "region1/drives")).toMatchObject({
    quantity: {plan: 3},
    month: {plan: 450}, // 3 × 9,000 / 60
    upfront: {plan: 27_000}
  });
  expect(lineOf(many.lines, "region1/drives-support").month.plan).toBe(225);
  // 144 × 0.65 = 93.6 W each
  expect(lineOf(many.lines, "region1/drives-space").month.plan).toBeCloseTo(3 * 0.0936 * 184.06, 2);
  // 1,000 TB take 20 servers, more than the machines do
  expect(priced(planOf(...small, objects(1_000))).hosts).toMatchObject([
    {hosts: {plan: 21}, drives: {plan: 21}, reason: "disk"}
  ]);
});

test("hostCost() keeps its bounds in order, its reserve whole, and no amount negative or infinite, in any scenario", () => {
  fc.assert(
    fc.property(scenario, (input) => {
      const {lines, hosts} = costOf({...input, priceBook: "onprem"});
      for (const {month, quantity} of lines) {
        expect(month.low).toBeLessThanOrEqual(month.plan);
        expect(month.plan).toBeLessThanOrEqual(month.high);
        expect(quantity.low).toBeGreaterThan(0);
        expect(Number.isFinite(month.high)).toBe(true);
      }
      for (const {hosts: count, needs, reserve, gaps, reason} of hosts) {
        expect(count.low).toBeLessThanOrEqual(count.plan);
        expect(count.plan).toBeLessThanOrEqual(count.high);
        expect(count.plan).toBe(needs[reason] + gaps + reserve);
        expect(gaps).toBeGreaterThanOrEqual(0);
      }
    }),
    {numRuns: tries(60)}
  );
});

test("largestRemainder() splits cents so that they add up, ties to the earlier", () => {
  expect(splitByLargestRemainder(100, [1, 1, 1])).toEqual([34, 33, 33]);
  expect(splitByLargestRemainder(10, [0, 3, 1])).toEqual([0, 8, 2]);
  expect(splitByLargestRemainder(0, [1, 2])).toEqual([0, 0]);
  fc.assert(
    fc.property(
      fc.nat(1e9),
      fc.array(fc.double({min: 0.001, max: 1e6, noNaN: true}), {minLength: 1, maxLength: 40}),
      (whole, weights) => {
        const parts = splitByLargestRemainder(whole, weights);
        const total = weights.reduce((a, b) => a + b, 0);
        expect(parts.reduce((a, b) => a + b, 0)).toBe(whole);
        parts.forEach((part, index) => {
          expect(Math.abs(part - (whole * (weights[index] ?? 0)) / total)).toBeLessThan(1 + 1e-6);
        });
      }
    )
  );
});

test("allocateHosts() splits what hosts cost by vCPU, memory and disk, to the cent", () => {
  const planned = planOf(...small);
  const pricing = pricingOf(planned, hostBook());
  // 24 × 0.031611 + 96 × 0.004237 + 600 × 0.0000548 = 1.198296 of 4.415672 parts of 5,601.53 USD
  const shares = evaluateAsNumbers(() => allocateServerCosts(planned, priceNewServers(planned, pricing), pricing));
  expect(shares.map(({line, month}) => [line.id, month.plan])).toEqual([
    ["mc1-control-plane", 1_520.11],
    ["mc1-platform", 4_081.42]
  ]);
});
