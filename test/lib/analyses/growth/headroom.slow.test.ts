import {sort, sum} from "d3-array";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {buildActionPlan} from "../../../../src/lib/analyses/growth/actions.js";
import {
  computeCurrentRemainingCapacity,
  forecastRemainingCapacity
} from "../../../../src/lib/analyses/growth/capacity-table.js";
import {forecastGrowth, type GrowthForecast} from "../../../../src/lib/analyses/growth/forecast.js";
import {buildForecastHeadline} from "../../../../src/lib/analyses/growth/headline.js";
import {getRunway} from "../../../../src/lib/analyses/growth/runway.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {createEqualRegions} from "../../../../src/lib/inputs/scenario/parse.js";
import {resolvePriceBookId} from "../../../../src/lib/inputs/scenario/scenario.js";
import {addMonths} from "../../../../src/lib/model/base/forecast-dates.js";
import {evaluateFleet} from "../../../../src/lib/model/fleet/resolve-design.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {catalogs as books} from "../../../support/priced.js";
import {sumOrdered} from "../../../support/purchases.js";
import {scenario} from "../../../support/scenarios.js";
import {tries} from "../../../support/tries.js";

const TODAY = "2026-12-25";
const catalogOf = (input: ScenarioInput) => books[resolvePriceBookId(input)];
const forecastFleet = (input: ScenarioInput, horizon = 36) =>
  forecastGrowth({...input, horizon}, catalogOf(input), TODAY);
const headroomRows = (input: ScenarioInput) =>
  computeCurrentRemainingCapacity(plan(input, catalogOf(input)).scenario, catalogOf(input)).rows;
const steps = (forecast: GrowthForecast) =>
  buildActionPlan(forecast, forecast.catalog).map(({date, what}) => `${date} ${what}`);

describe("the forecast of remaining capacity", () => {
  test("accepts free host capacity that exactly equals the plan's vCPU and memory", () => {
    // Up to 20 clusters have three nodes with 4 vCPU and 16 GiB, and five with 8 vCPU and 32 GiB.
    const fits = (vcpu: number, memoryGiB: number) =>
      forecastRemainingCapacity(forecastFleet({clusters: 12, free: {vcpu, memoryGiB}}, 1)).enough !== 0;
    expect([fits(52, 208), fits(51, 208), fits(52, 207)]).toEqual([true, false, false]);
    const hostRows = headroomRows({clusters: 12, free: {vcpu: 64, memoryGiB: 256}}).filter(({id}) =>
      id.startsWith("hosts/")
    );
    expect(sort(hostRows, ({name}) => name)).toMatchObject([
      {name: "Host CPU", used: 52, capacity: 64, later: null},
      {name: "Host memory", used: 208, capacity: 256}
    ]);
    expect(headroomRows({free: {vcpu: 64}}).filter(({id}) => id.startsWith("hosts/"))).toHaveLength(1);
  });

  test("tells the user to order another host if the existing hosts lack CPU", () => {
    const forecast = forecastFleet({clusters: 12, free: {vcpu: 30, memoryGiB: 256}});
    expect(buildForecastHeadline(forecast)).toMatchObject({
      heading:
        "Managing 12 clusters today requires 52 vCPU and 208 GiB RAM, which does not fit on your existing hosts (disk space not checked). You need 1 more host now.",
      lead: expect.stringContaining("Bottleneck: host CPU. 12 clusters require 52 vCPU (available: 30 vCPU).")
    });
    // The price is that of the server in data/prices/onprem.csv.
    expect(steps(forecast)[0]).toBe(`${TODAY} Order 1 more host for about $47,900`);
    expect(forecast.money).toMatchObject({atStart: 47_900, servers: 1, later: 0});
    expect(forecast.money?.eachMonth).toBe(forecastFleet({clusters: 12}).money?.eachMonth);
  });

  test("reports insufficient capacity when there are only two hosts for three etcd members", () => {
    expect(
      forecastRemainingCapacity(forecastFleet({free: {vcpu: 99, memoryGiB: 999, hosts: 2}})).shortages
    ).toMatchObject([{month: 0, clusters: 0, reason: "hosts/hosts"}]);
  });

  test("recommends larger hosts when a worker node fits on none of them", () => {
    // A 64 GiB host, less 40 GiB for storage and hypervisor, cannot hold a 32 GiB worker.
    expect(steps(forecastFleet({ownHosts: {hosts: 4, cores: 16, memoryGiB: 64}}))[0]).toContain(
      "Provision larger hosts"
    );
  });

  test("counts 80% of a capacity limit as usable, and all of a tested size", () => {
    const rows = headroomRows({vmManagerScope: "management-cluster", clusters: 60});
    // The limits are 26,000 Machines, 12,500 VMs per Prism Central and 10,000 namespaces. Each cluster has 20
    // machines.
    expect(
      ["objects-per-type", "prism-vms", "namespaces"].map((id) => rows.find((row) => row.id === id))
    ).toMatchObject([
      {used: 1_200, capacity: 26_000, clusters: 1_300},
      {used: 1_200, capacity: 10_000, clusters: 500},
      {used: 60, capacity: 10_000, clusters: 10_000}
    ]);
  });

  test('schedules one "Plan more management clusters" action when the fleet outgrows its only management cluster', () => {
    const forecast = forecastFleet({vmManagerScope: "management-cluster", clusters: 450, layout: "single"});
    // Month 8 has 450 × 1.2^(8/12) = 508 clusters, the first count above the 500 that one Prism Central supports.
    expect(buildActionPlan(forecast, forecast.catalog).filter(({kind}) => kind === "limit")).toMatchObject([
      {neededBy: "2027-09-01", reason: "prism-vms", what: "Plan more management clusters"}
    ]);
    expect(forecastRemainingCapacity(forecast).months.at(-1)?.capacity).toBe(500);
  });

  test("schedules an etcd quota increase and extra workers for a running cluster", () => {
    const control = {controlPlanes: 3, controlPlaneVcpu: 4, controlPlaneGiB: 16};
    const ownNodes = {...control, workers: 3, workerVcpu: 8, workerGiB: 32, etcdQuotaGiB: 2};
    const forecast = forecastFleet({
      clusters: 180,
      provider: "aws",
      growthPercent: 40,
      ownNodes,
      measured: {etcdDbMB: 3}
    });
    const {rows, months} = forecastRemainingCapacity(forecast);
    expect(rows[0]).toMatchObject({id: "etcd-db", capacity: expect.closeTo((0.75 * 2 * 2 ** 30) / 1e6)});
    const done = steps(forecast).map((step) => step.slice(11));
    expect(done.filter((what) => /etcd quota|worker|^Launch/.test(what)).slice(0, 2)).toEqual([
      "Raise the etcd quota",
      "Add 1 worker with 8 vCPU and 32 GiB RAM (m6a.2xlarge), the same size as your existing workers"
    ]);
    for (const {clusters, capacity} of months) expect(capacity).toBeGreaterThanOrEqual(clusters);
  });

  test("detects that capacity runs out when machines grow but the cluster count does not", () => {
    const forecast = forecastGrowth(
      {clusters: 500, clustersPercent: 0, machinesPercent: 30, overrides: {"tested/machine": 20_000}},
      catalogOf({}),
      TODAY
    );
    // Month 32 has 10,000 × 1.3^(32/12) = 20,130 machines, the first count above 20,000. At 40.26 machines per cluster,
    // the capacity is 496 clusters.
    expect(forecastRemainingCapacity(forecast).shortages.find(({kind}) => kind === "management")).toMatchObject({
      month: 32,
      clusters: 496
    });
  });

  test("does not limit capacity by a server per worker", () => {
    const forecast = forecastFleet({
      clusters: 250,
      regions: createEqualRegions(2),
      hosts: "new",
      seriesEstimate: "openshift",
      centraliseMetrics: true,
      server: ["64x512:15.36TB"]
    });
    const workers = forecast.current.bill.find(({role}) => role === "platform")?.nodes.plan ?? 0;
    expect(workers).toBeGreaterThan(forecast.current.cost?.hosts[0]?.hosts.plan ?? Infinity);
    expect(forecastRemainingCapacity(forecast).rows.map(({id}) => id)).not.toContain("hosts/hosts");
  });

  test("does not count server capacity that is too fragmented for whole VMs", () => {
    const forecast = forecastFleet({
      clusters: 300,
      machines: 3_000,
      controlPlaneMachines: 0,
      hostedControlPlanes: "hypershift",
      platform: "acm",
      provider: "metal3"
    });
    const {initial} = getRunway(forecast);
    const rows = forecastRemainingCapacity(forecast).rows.filter(({id}) => id.startsWith("hosts/"));
    const {design} = initial.planAt(Math.min(...rows.map(({clusters}) => clusters ?? Infinity)), "hardware");
    const [servers] = design.hosts;
    if (servers?.kind !== "servers") throw new Error("the plan buys no servers");

    const workers = design.hosted[0]?.vms.find(({id}) => id.endsWith("hosted-control-planes"));
    const perServer = Math.floor(servers.size.memoryGiB / Number(workers?.memoryGiB));
    expect(workers?.count).toBeLessThanOrEqual(perServer * (servers.count - servers.spares));
  });

  test("names the first fleet that overloads a small fleet's VMs", () => {
    const small: ScenarioInput = {clusters: 8, provider: "vsphere"};
    const again = Number(/larger VMs at (\d+) clusters/.exec(buildForecastHeadline(forecastFleet(small)).lead)?.[1]);
    const {design} = plan(small, books.onprem);
    const isOverloaded = (clusters: number) =>
      evaluateFleet(design, plan({...small, clusters}, books.onprem).scenario, books.onprem).violations.pools.some(
        ({resource}) => resource !== "storageGB"
      );
    expect([isOverloaded(again - 1), isOverloaded(again)]).toEqual([false, true]);
  });

  test('says "3 small VMs are enough" for 8 clusters, unless the fleet will outgrow them or the hosts lack room', () => {
    const small = {clusters: 8, provider: "vsphere"} as const;
    expect(buildForecastHeadline(forecastFleet(small)).heading).toBe("3 small VMs are enough to manage 8 clusters.");
    expect(
      [{to: 80}, {free: {vcpu: 8}}].map((more) => buildForecastHeadline(forecastFleet({...small, ...more})).isSmall)
    ).toEqual([false, false]);
  });
});

/** Checks whether a plan fits the hardware and management clusters that have been added by the given month. */
function fitsIn(month: number, planned: Plan, forecast: GrowthForecast): boolean {
  const {months, scaleOuts, growth} = forecast;
  const start = months[0]?.plan as Plan;
  const maxCount = (first: number, counts: readonly number[]) => Math.max(first, ...counts);
  const isManaged = planned.management.regions.every(({name, managementClusters}, index) => {
    const later = scaleOuts.flatMap((rise) => (rise.region === name && rise.month <= month ? rise.to : []));
    return managementClusters <= maxCount(start.management.regions[index]?.managementClusters ?? 0, later);
  });
  const lines = (candidate: Plan) => candidate.provisioned?.lines ?? [];
  const total = (boughtLines: NonNullable<Plan["provisioned"]>["lines"], key: "vcpu" | "memoryGiB") =>
    sum(boughtLines, (item) => item.count.plan * item[key].plan);
  const {hosts} = growth.scenario;
  if (!isManaged) return false;
  if (hosts === "new")
    return (planned.cost?.hosts ?? []).every(
      (regionHosts) =>
        regionHosts.hosts.plan <= sumOrdered(forecast, "server", month, regionHosts.region) &&
        regionHosts.drives.plan <= sumOrdered(forecast, "drives", month, regionHosts.region)
    );
  return (["vcpu", "memoryGiB"] as const).every(
    (resource) => total(lines(planned), resource) <= sumOrdered(forecast, resource, month)
  );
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

/** This fleet's next management cluster is in a region that has no servers yet. */
const secondRegionSoon: ScenarioInput = {
  clusters: 862,
  machines: 5_172,
  regions: createEqualRegions(2),
  provider: "metal3",
  centraliseMetrics: true
};

/** Prometheus moves to dedicated nodes during this fleet's first reservation and outgrows it. */
const metricsMoveOut: ScenarioInput = {
  clusters: 191,
  machines: 955,
  provider: "vsphere",
  growthPercent: 26,
  seriesEstimate: "openshift",
  centraliseMetrics: true
};

/** These fleets outgrow their capacity repeatedly, so that a short run also covers enough shortages. */
const fastInCloud: ScenarioInput = {clusters: 600, machines: 12_000, provider: "aws", growthPercent: 120};
const fastOnHosts: ScenarioInput = {clusters: 400, machines: 8_000, growthPercent: 120, free: {memoryGiB: 256}};

/** This fleet's seventh cluster, which needs another worker, arrives on the last day of a purchase period. */
const fullOnLastDay: ScenarioInput = {
  clusters: 4,
  machines: 100,
  regions: createEqualRegions(3),
  provider: "aws",
  growthPercent: 69,
  centraliseMetrics: true
};

describe("remaining capacity and scheduled purchases", () => {
  test("has a step in place when the fleet outgrows its reported capacity", async () => {
    let shortages = 0;
    await fc.assert(
      fc.property(fleets, (input) => {
        const forecast = forecastFleet(input, 21);
        const headroom = forecastRemainingCapacity(forecast);
        const steps = buildActionPlan(forecast, forecast.catalog).filter(({kind}) =>
          ["order", "reserve", "management-clusters"].includes(kind)
        );
        // A step is sized for the fleet on the day that its purchase period ends.
        const {step} = forecast.growth.settings;
        for (const {date} of headroom.shortages)
          expect(steps.filter(({neededBy}) => neededBy <= date && addMonths(neededBy, step) >= date)).not.toEqual([]);
        shortages += headroom.shortages.length;
        for (const {clusters, capacity} of headroom.months)
          expect(capacity ?? clusters).toBeGreaterThanOrEqual(clusters);

        const {initial} = getRunway(forecast);
        const {clusters, bottleneck} = initial.within();
        // A reservation in several regions can run out in one while the total is enough.
        if (
          bottleneck?.host &&
          !input.free &&
          (forecast.growth.scenario.hosts === "new" || forecast.growth.scenario.regions.length === 1)
        )
          expect(
            [clusters, clusters + 1].map((count) => fitsIn(0, initial.planAt(count, "hardware"), forecast))
          ).toEqual([true, false]);
        expect(headroom.rows[0]?.clusters).toBe(headroom.enough);
      }),
      {
        numRuns: tries(300, 12),
        endOnFailure: true,
        examples: [[secondRegionSoon], [metricsMoveOut], [fastInCloud], [fastOnHosts], [fullOnLastDay]]
      }
    );
    expect(shortages).toBeGreaterThan(tries(300, 12) / 3);
  });

  test("starts the forecast after server delivery if no growth target is set", () => {
    const input = {
      clusters: 1_800,
      machines: 45_000,
      provider: "metal3",
      centraliseMetrics: true,
      startsOnDelivery: true,
      serverSize: "32-cores"
    } as const;
    const {growth, money, current} = forecastFleet(input);
    // Three months after December 25 is March 25.
    expect(growth.start).toBe("2027-04-01");
    // The first order adds servers for the purchase period to the BOM.
    expect(money?.atStart).toBeGreaterThan(Number(current.cost?.upfront.plan));
    const others = [{startsOnDelivery: false}, {to: 2_000}, {hosts: "existing"}, {provider: "aws"}] as const;
    expect(others.map((other) => forecastFleet({...input, ...other}, 1).growth.start)).toEqual(
      others.map(() => "2027-01-01")
    );
  });

  test("reports finite numbers and a capacity equal to the first limit reached, for any scenario", async () => {
    await fc.assert(
      fc.property(scenario, (input) => {
        const forecast = forecastFleet({...input, growthPercent: 80}, 3);
        const {enough, rows} = forecastRemainingCapacity(forecast);
        expect(
          JSON.stringify([buildForecastHeadline(forecast), buildActionPlan(forecast, forecast.catalog)])
        ).not.toMatch(/NaN|undefined|Infinity/);
        for (const {used, capacity, later} of rows) expect([used, capacity, later].every(Number.isFinite)).toBe(true);
        expect(rows[0]?.clusters).toBe(enough);
      }),
      {numRuns: tries(60, 4), endOnFailure: true}
    );
  }, 600_000);

  test("counts servers ordered for growth as capacity", () => {
    const forecast = forecastFleet({
      clusters: 1_800,
      machines: 45_000,
      provider: "metal3",
      centraliseMetrics: true,
      serverSize: "32-cores",
      startsOnDelivery: false,
      sizedFor: "today"
    });
    const {rows} = forecastRemainingCapacity(forecast);
    expect(rows[0]?.clusters).toBeGreaterThanOrEqual(Number(forecast.months[11]?.fleet.clusters));
    expect(forecast.money?.forGrowth).toBeGreaterThan(0);
    expect(rows.find(({id}) => id === "hosts/memoryGiB")).toMatchObject({
      name: "Server memory",
      note: `${forecast.money?.servers} servers, N+1`
    });
  });
});
