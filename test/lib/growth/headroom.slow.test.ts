import {rollup, sum} from "d3-array";
import fc from "fast-check";
import {expect, test} from "vitest";
import {withFixedServerModel} from "../../../src/lib/cost/servers.js";
import {buildPlanFile} from "../../../src/lib/export/plan.js";
import {scheduleActions} from "../../../src/lib/growth/actions.js";
import {forecastGrowth, type GrowthForecast} from "../../../src/lib/growth/forecast.js";
import {buildForecastVerdict} from "../../../src/lib/growth/headline.js";
import {forecastHeadroom, computeCurrentHeadroom} from "../../../src/lib/growth/headroom/table.js";
import {type Plan, plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {createEqualRegions} from "../../../src/lib/scenario/parse.js";
import {resolvePriceBookId} from "../../../src/lib/scenario/scenario.js";
import {scaleScenario} from "../../../src/lib/sizing/placement/placement.js";
import {catalogs as books} from "../../priced.js";
import {scenario} from "../../scenarios.js";
import {tries} from "../../tries.js";

const TODAY = "2026-12-25";
const catalogOf = (input: ScenarioInput) => books[resolvePriceBookId(input)];
const grown = (input: ScenarioInput, horizon = 36) => forecastGrowth({...input, horizon}, catalogOf(input), TODAY);
const rowsOf = (input: ScenarioInput) =>
  computeCurrentHeadroom(plan(input, catalogOf(input)).scenario, catalogOf(input)).rows;
const steps = (ahead: GrowthForecast) => scheduleActions(ahead, ahead.catalog).map(({date, what}) => `${date} ${what}`);

test("NKP's 44 vCPU and 176 GiB fit what is free to the last one, and nothing is taken off", () => {
  const fits = (vcpu: number, memoryGiB: number) => forecastHeadroom(grown({free: {vcpu, memoryGiB}}, 1)).enough !== 0;
  expect([fits(44, 176), fits(43, 176), fits(44, 175)]).toEqual([true, false, false]);
  expect(rowsOf({free: {vcpu: 64, memoryGiB: 256}}).filter(({id}) => id.startsWith("hosts/"))).toMatchObject([
    {name: "Host CPU", used: 44, capacity: 64, later: null},
    {name: "Host memory", used: 176, capacity: 256}
  ]);
  expect(rowsOf({free: {vcpu: 64}}).filter(({id}) => id.startsWith("hosts/"))).toHaveLength(1);
});

test("where a plan does not fit what is free, heading, steps and money say so", () => {
  const ahead = grown({free: {vcpu: 30, memoryGiB: 256}});
  expect(buildForecastVerdict(ahead)).toMatchObject({
    heading:
      "Managing 60 clusters requires 44 vCPU and 176 GiB RAM, which does not fit on your existing hosts. You need 1 more host now.",
    lead: expect.stringContaining("Bottleneck: host CPU. 60 clusters require 44 vCPU (available: 30 vCPU).")
  });
  expect(steps(ahead)[0]).toBe(`${TODAY} Order 1 more host for about $35,000`); // the server of data/prices/onprem.csv
  expect(ahead.money).toMatchObject({atStart: 35_000, servers: 1, later: 0});
  expect(ahead.money?.eachMonth).toBe(grown({}).money?.eachMonth);
});

test("two hosts do not keep three members of etcd apart, and no number of small hosts holds a large machine", () => {
  expect(forecastHeadroom(grown({free: {vcpu: 99, memoryGiB: 999, hosts: 2}})).shortages).toMatchObject([
    {month: 0, clusters: 0, reason: "hosts/hosts"}
  ]);
  // 64 GiB less 40 for storage and hypervisor hold no worker of 32
  expect(steps(grown({ownHosts: {hosts: 4, cores: 16, memoryGiB: 64}}))[0]).toContain("Provision larger hosts");
});

test("a limit is enough for what may be used of it, by hand", () => {
  const rows = rowsOf({clusters: 60});
  // 80 % of 20,000 Machines and of the 12,500 of a Prism Central, at 20 for each cluster; 80 % of 10,000 namespaces
  expect(["objects-per-type", "prism-vms", "namespaces"].map((id) => rows.find((row) => row.id === id))).toMatchObject([
    {used: 1_200, capacity: 16_000, clusters: 800},
    {used: 1_200, capacity: 10_000, clusters: 500},
    {used: 60, capacity: 8_000, clusters: 8_000}
  ]);
});

test("a number of management clusters that is set ends at its limit, and a step says so once", () => {
  const ahead = grown({clusters: 450, layout: "single"});
  // 450 × 1.2^(8/12) = 508 is the first beyond the 500 of a Prism Central
  expect(scheduleActions(ahead, ahead.catalog).filter(({kind}) => kind === "limit")).toMatchObject([
    {neededBy: "2027-09-01", reason: "prism-vms", what: "Plan more management clusters"}
  ]);
  expect(forecastHeadroom(ahead).months.at(-1)?.room).toBe(500);
});

test("a running cluster has the room of its nodes and of its quota, and steps that change these", () => {
  const control = {controlPlanes: 3, controlPlaneVcpu: 4, controlPlaneGiB: 16};
  const ownNodes = {...control, workers: 3, workerVcpu: 8, workerGiB: 32, etcdQuotaGiB: 2};
  const ahead = grown({clusters: 180, provider: "aws", growthPercent: 40, ownNodes, measured: {etcdDbMB: 3}});
  const {rows, months} = forecastHeadroom(ahead);
  expect(rows[0]).toMatchObject({id: "etcd-db", capacity: expect.closeTo((0.75 * 2 * 2 ** 30) / 1e6)});
  const done = steps(ahead).map((step) => step.slice(11));
  expect(done.filter((what) => /etcd quota|worker|^Launch/.test(what)).slice(0, 2)).toEqual([
    "Raise the etcd quota",
    "Add 1 worker with 8 vCPU and 32 GiB RAM, the same size as your existing workers"
  ]);
  for (const {clusters, room} of months) expect(room).toBeGreaterThanOrEqual(clusters);
});

test("a fleet whose machines grow alone runs out of room while its clusters stay", () => {
  const ahead = forecastGrowth({clusters: 400, clustersPercent: 0, machinesPercent: 30}, catalogOf({}), TODAY);
  // 8,000 × 1.3^(11/12) = 10,175 machines are the first beyond 10,000, which at 25.44 for each cluster are 393 clusters
  expect(forecastHeadroom(ahead).shortages.find(({kind}) => kind === "management")).toMatchObject({
    month: 11,
    clusters: 393
  });
});

test("a fleet that needs no plan is told so, unless it is to grow out of that", () => {
  const small = {clusters: 8, provider: "vsphere"} as const;
  expect(buildForecastVerdict(grown(small)).heading).toBe("3 small VMs are enough to manage 8 clusters.");
  expect([{to: 80}, {free: {vcpu: 8}}].map((more) => buildForecastVerdict(grown({...small, ...more})).isSmall)).toEqual(
    [false, false]
  );
});

test("the JSON of a plan has the rows of its growth, beside what it had", () => {
  const input = {to: 200, by: "2028-12-01", free: {vcpu: 64, memoryGiB: 256}, centraliseMetrics: true};
  const {room} = buildPlanFile(plan(input, catalogOf(input)), catalogOf(input), undefined, TODAY);
  expect(room).toEqual({freePercent: 20, clusters: 500, next: expect.anything(), ...forecastHeadroom(grown(input))});
});

/** Whether a plan asks for no more than the purchases and management clusters until a month have brought. */
function fitsIn(month: number, planned: Plan, {months, purchases, rises, growth}: GrowthForecast): boolean {
  const start = months[0]?.plan as Plan;
  const done = purchases.filter((one) => one.month <= month);
  const most = (first: number, counts: readonly number[]) => Math.max(first, ...counts);
  const isManaged = planned.management.regions.every(({name, managementClusters}, index) => {
    const later = rises.flatMap((rise) => (rise.region === name && rise.month <= month ? rise.to : []));
    return managementClusters <= most(start.management.regions[index]?.managementClusters ?? 0, later);
  });
  const hostsIn = (name: string, key: "hosts" | "drives") =>
    most(
      0,
      done.flatMap((one) => one[key].flatMap(({region, after}) => (region === name ? after : [])))
    );
  const lines = (own: Plan) => own.bought?.lines ?? [];
  const total = (of: ReturnType<typeof lines>, key: "vcpu" | "memoryGiB") =>
    sum(of, (one) => one.count.plan * one[key].plan);
  const {priceBook, hosts, free} = growth.scenario;
  if (!isManaged) return false;
  if (priceBook !== "onprem") {
    const sizes = (own: Plan) =>
      rollup(
        lines(own),
        (all) => ({
          nodes: sum(all, ({count}) => count.plan),
          vcpu: total(all, "vcpu"),
          memoryGiB: total(all, "memoryGiB")
        }),
        ({region, role}) => `${region}/${role}`
      );
    const added = done.flatMap((one) => one.lines);
    return Array.from(sizes(planned)).every(([key, size]) =>
      (["nodes", "vcpu", "memoryGiB"] as const).every((of) => {
        const after = added.flatMap(({region, role, after}) => (`${region}/${role}` === key ? after[of] : []));
        return size[of] <= most(sizes(start).get(key)?.[of] ?? 0, after);
      })
    );
  }
  if (hosts === "new")
    return (planned.cost?.hosts ?? []).every(
      (own) => own.hosts.plan <= hostsIn(own.region, "hosts") && own.drives.plan <= hostsIn(own.region, "drives")
    );
  const reserved = done.at(-1)?.reserved?.after;
  if (!free.memoryGiB)
    return (["vcpu", "memoryGiB"] as const).every((of) => total(lines(planned), of) <= (reserved?.[of] ?? 0));
  // a host has 384 GiB, less 32 for storage and 8 for the hypervisor
  return growth.scenario.regions.every(({name}, index) => {
    const there = lines(planned).filter(({region}) => region === name || (region === "global" && index === 0));
    return total(there, "memoryGiB") <= (free.memoryGiB ?? 0) + 344 * hostsIn(name, "hosts");
  });
}

const fleets: fc.Arbitrary<ScenarioInput> = fc
  .record({
    clusters: fc.noBias(fc.integer({min: 0, max: 1_000})).map((step) => Math.round(4_000 ** (step / 1_000))),
    density: fc.integer({min: 3, max: 40}),
    regions: fc.integer({min: 1, max: 3}).map(createEqualRegions),
    provider: fc.constantFrom("nutanix", "vsphere", "metal3", "aws", "azure", "gcp"),
    growthPercent: fc.integer({min: -20, max: 150}),
    centraliseMetrics: fc.boolean(),
    memoryGiB: fc.option(fc.integer({min: 40, max: 1_500}))
  })
  .map(({density, memoryGiB, ...fleet}) => ({
    ...fleet,
    machines: density * fleet.clusters,
    ...(memoryGiB && ["nutanix", "vsphere"].includes(fleet.provider) && {free: {memoryGiB}})
  }));

/** Its next management cluster stands in a region that has no servers. */
const secondRegionSoon: ScenarioInput = {
  clusters: 862,
  machines: 5_172,
  regions: createEqualRegions(2),
  provider: "metal3",
  centraliseMetrics: true
};

/** Prometheus gets nodes of its own inside the first reservation, and outgrows it. */
const metricsMoveOut: ScenarioInput = {
  clusters: 191,
  machines: 955,
  provider: "vsphere",
  growthPercent: 26,
  centraliseMetrics: true
};

/** These fleets outgrow their capacity repeatedly, so that a short run also covers enough shortages. */
const fastInCloud: ScenarioInput = {clusters: 600, machines: 12_000, provider: "aws", growthPercent: 120};
const fastOnHosts: ScenarioInput = {clusters: 400, machines: 8_000, growthPercent: 120, free: {memoryGiB: 256}};

test("the fleet is above its room exactly where a step says to buy or build; the room fits, and one cluster more does not", () => {
  let shortages = 0;
  fc.assert(
    fc.property(fleets, (input) => {
      const ahead = grown(input, 21);
      const room = forecastHeadroom(ahead);
      const above = room.months.filter(
        ({clusters}, month) => month && clusters > (room.months[month - 1]?.room ?? clusters)
      );
      const buying = scheduleActions(ahead, ahead.catalog).filter(
        ({kind, neededBy, what}) =>
          ["order", "reserve", "management-clusters"].includes(kind) &&
          neededBy > ahead.growth.start &&
          !what.startsWith("Add platform workers and move pods")
      );
      expect([...new Set(buying.map(({neededBy}) => neededBy))].sort()).toEqual(above.map(({date}) => date));
      expect(buying.filter(({reason}) => !reason)).toEqual([]);
      shortages += above.length;
      const tables = withFixedServerModel(ahead.months[0]?.plan.cost?.hosts[0]?.server, ahead.catalog);
      for (const [month, {clusters, room: most}] of room.months.entries()) {
        expect(most).toBeGreaterThanOrEqual(clusters);
        if (most === null || most === room.months[month - 1]?.room) continue;
        const fits = (count: number) => fitsIn(month, plan(scaleScenario(ahead.growth.scenario, count), tables), ahead);
        expect([month, most, fits(Math.max(1, most - 1)), fits(most), fits(most + 1)]).toEqual([
          month,
          most,
          true,
          true,
          false
        ]);
      }
      expect(room.rows[0]?.clusters).toBe(room.enough);
    }),
    {
      numRuns: tries(300, 12),
      endOnFailure: true,
      examples: [[secondRegionSoon], [metricsMoveOut], [fastInCloud], [fastOnHosts]]
    }
  );
  expect(shortages).toBeGreaterThan(tries(300, 12) / 2);
});

test("a plan for new servers starts when they have come, and orders no more than its bill has", () => {
  const input = {clusters: 1_800, machines: 45_000, provider: "metal3", centraliseMetrics: true} as const;
  const {growth, money, months} = grown(input);
  expect(growth.start).toBe("2027-04-01"); // three months from 25 December are 25 March
  expect(money).toMatchObject({forGrowth: 0, atStart: months[0]?.plan.cost?.upfront.plan});
  const others = [{startsOnDelivery: false}, {to: 2_000}, {hosts: "existing"}, {provider: "aws"}] as const;
  expect(others.map((other) => grown({...input, ...other}, 1).growth.start)).toEqual(others.map(() => "2027-01-01"));
});

test("any scenario has an answer, steps and rows of whole numbers, the smallest of which is its room", () => {
  fc.assert(
    fc.property(scenario, (input) => {
      const ahead = grown({...input, growthPercent: 80}, 3);
      const {enough, rows} = forecastHeadroom(ahead);
      expect(JSON.stringify([buildForecastVerdict(ahead), scheduleActions(ahead, ahead.catalog)])).not.toMatch(
        /NaN|undefined|Infinity/
      );
      for (const {used, capacity, later} of rows) expect([used, capacity, later].every(Number.isFinite)).toBe(true);
      expect(rows[0]?.clusters).toBe(enough);
    }),
    {numRuns: tries(60, 4), endOnFailure: true}
  );
}, 600_000);

test("the room counts every server of the first order, and ends with the limit that Limits names as the nearest", () => {
  const ahead = grown({
    clusters: 1_800,
    machines: 45_000,
    provider: "metal3",
    centraliseMetrics: true,
    startsOnDelivery: false
  });
  const {rows} = forecastHeadroom(ahead);
  expect(rows[0]?.id).toBe("custom-resources");
  expect(ahead.money?.forGrowth).toBeGreaterThan(0);
  expect(rows.find(({id}) => id === "hosts/memoryGiB")).toMatchObject({
    name: "Server memory",
    note: `${ahead.money?.servers} servers, N+1`
  });
});
