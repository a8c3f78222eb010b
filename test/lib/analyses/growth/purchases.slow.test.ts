import {rollup, sum} from "d3";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {buildActionPlan} from "../../../../src/lib/analyses/growth/actions.js";
import {forecastGrowth, type GrowthForecast} from "../../../../src/lib/analyses/growth/forecast.js";
import {describeOrder} from "../../../../src/lib/analyses/growth/orders/describe.js";
import type {OrderItemKind} from "../../../../src/lib/analyses/growth/orders/item.js";
import {explainPaymentsVsAmortizedCost} from "../../../../src/lib/analyses/growth/payments.js";
import {GB_PER_GIB} from "../../../../src/lib/common/engine/formula-compiler.js";
import {formatNumber, formatUsd} from "../../../../src/lib/common/text/format.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {subtractLeadTime} from "../../../../src/lib/model/fleet/projection.js";
import {getPlanHardwareTotals} from "../../../../src/lib/model/plan/hardware.js";
import type {Plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";
import {aws, catalogs as books, onprem} from "../../../support/priced.js";
import {listForecastPurchases, sumOrdered} from "../../../support/purchases.js";
import {tries} from "../../../support/tries.js";

const DECEMBER = "2026-12-21";

describe("forecast payments", () => {
  test("keep amortizing idle servers when the fleet shrinks", () => {
    const {months, payments} = forecastGrowth(
      {
        clusters: 2_500,
        basis: "larger",
        hosts: "new",
        serverSize: "128-cores",
        startsOnDelivery: false,
        // Buying object storage as a service leaves only servers in the order, with no hard drives.
        prices: {"onprem/object-usd-per-tb-month": 3.6},
        clustersPercent: -30,
        horizon: 61
      },
      books.onprem,
      DECEMBER
    );
    const hostsIn = (month: number) => months[month]?.period.plan.cost?.hosts[0]?.hosts.plan ?? Number.NaN;
    // The server in data/prices/onprem.csv costs $52,200 and is amortized over 60 months.
    const bought = hostsIn(0) * 52_200;
    expect(payments[0]).toMatchObject({from: "2027-01-01", months: 0, purchased: bought, total: bought});
    for (const month of [12, 36, 59]) {
      expect(hostsIn(month)).toBeLessThan(hostsIn(0));
      expect(months[month]?.period.plan.cost?.hosts[0]?.server).toBe("two-sockets");
      expect(months[month]?.idle).toBeCloseTo(((hostsIn(0) - hostsIn(month)) * 52_200) / 60, 1);
    }
    // After 60 months, only the servers in use are replaced.
    expect(months[60]?.paid).toMatchObject({purchased: 0, renewed: hostsIn(60) * 52_200});
    expect(months[60]?.idle).toBe(0);
  });

  test("add up to the cumulative amortized cost if a 3-year commitment ends in the forecast's last month", () => {
    const regions = ["westeurope", "eastus", "japaneast"].map((name) => ({name, share: 1 / 3}));
    const azure = {provider: "azure", priceBook: "azure", commitment: "3yr", platform: "cluster-api"} as const;
    const forecast = forecastGrowth(
      {clusters: 300, regions, layout: "regional", basis: "demand", ...azure},
      books.azure,
      DECEMBER
    );
    const {months, payments} = forecast;
    expect(listForecastPurchases(forecast)).toEqual([]);
    const inCents = (values: readonly number[]) => sum(values.map((usd) => Math.round(usd * 100)));
    const paid = inCents(payments.map(({total}) => total));
    expect(inCents([months.at(-1)?.spent?.plan ?? Number.NaN])).toBe(paid);
    expect(inCents(months.slice(0, -1).map(({cost}) => cost?.plan ?? Number.NaN))).toBe(paid);
    expect(explainPaymentsVsAmortizedCost(forecast, onprem)).toContain(
      `amortized cost through January 2030 is ${formatUsd(paid / 100)}.`
    );
    // Each region has three control plane nodes and two workers of Standard_D4s_v5, at $0.090846, $0.075837 and
    // $0.097956 per hour. That is $34,773.57 for 36 months of 730 hours, or $0.09 more than 36 × $965.93.
    expect(payments[0]?.total).toBe(34_773.57);
    const last = months[35];
    expect((last?.cost?.plan ?? 0) - (last?.plan.cost?.month.plan ?? 0)).toBeCloseTo(0.09, 6);
    expect(last?.idle).toBe(0);
  });

  test("are consistent with the plan's upfront and monthly costs at any growth rate", async () => {
    const book = fc.constantFrom("onprem", "aws", "azure", "gcp");
    const fleet = fc.record({clusters: fc.integer({min: 20, max: 1_500}), density: fc.integer({min: 3, max: 30})});
    const growth = fc.record({
      clustersPercent: fc.integer({min: -50, max: 80}),
      horizon: fc.integer({min: 1, max: 40})
    });
    const commitments = fc.constantFrom("on-demand", "1yr", "3yr");
    await fc.assert(
      fc.property(book, fleet, growth, commitments, (priceBook, {clusters, density}, input, commitment) => {
        const forecast = forecastGrowth(
          {clusters, machines: clusters * density, hosts: "new", priceBook, commitment, ...input},
          books[priceBook],
          DECEMBER
        );
        expectAgreement(forecast, priceBook);
      }),
      {numRuns: tries(12, 4)}
    );
  });
});

function expectAgreement(forecast: GrowthForecast, priceBook: keyof typeof books): void {
  const {months, payments} = forecast;
  const purchases = listForecastPurchases(forecast);
  const [start, ...years] = payments;
  const {cost} = forecast.periods[0].plan;
  if (!cost || !start) throw new Error("The plan has no prices.");
  expect(start.total).toBeCloseTo(cost.upfront.plan, 1);
  const traffic = sum(cost.lines.map(({kind, month}) => (kind === "transfer" ? month.plan : 0)));
  expect(Number(months[0]?.paid?.byMonth) - Number(months[0]?.metered)).toBeCloseTo(cost.eachMonth.plan - traffic, 1);
  const paidFor = purchases
    .filter(({month}) => priceBook === "onprem" || month < months.length - 1)
    .map(({upfront}) => upfront ?? Number.NaN);
  // A cloud's initial commitments do not count as an order.
  const forStart = priceBook === "onprem" ? start.purchased : 0;
  expect(forStart + sum(years.map(({purchased}) => purchased))).toBeCloseTo(sum(paidFor), 1);
  // Total payments equal the amortized cost so far plus the residual value of servers and commitments.
  const residual = sum(payments.map(({total}) => total)) - (months.at(-1)?.spent?.plan ?? Number.NaN);
  expect(residual).toBeGreaterThan(-0.005);
  if (cost.upfront.plan === 0 && purchases.every(({upfront}) => upfront === 0)) expect(residual).toBeCloseTo(0, 1);
}

describe("order-by date calculation", () => {
  test("subtracts calendar months, handling month ends and leap years", () => {
    expect(subtractLeadTime("2027-03-31", {months: 1, days: 0})).toBe("2027-02-28");
    expect(subtractLeadTime("2028-03-31", {months: 1, days: 0})).toBe("2028-02-29");
    expect(subtractLeadTime("2100-03-31", {months: 1, days: 0})).toBe("2100-02-28");
    expect(subtractLeadTime("2027-05-31", {months: 3, days: 0})).toBe("2027-02-28");
    expect(subtractLeadTime("2027-07-31", {months: 1, days: 0})).toBe("2027-06-30");
    expect(subtractLeadTime("2028-02-29", {months: 12, days: 0})).toBe("2027-02-28");
    expect(subtractLeadTime("2029-02-28", {months: 12, days: 0})).toBe("2028-02-28");
    expect(subtractLeadTime("2027-01-01", {months: 6, days: 0})).toBe("2026-07-01");
    expect(subtractLeadTime("2027-03-01", {months: 0, days: 0})).toBe("2027-03-01");
  });

  test("subtracts the lead time's months before its days", () => {
    expect(subtractLeadTime("2027-03-01", {months: 0, days: 1})).toBe("2027-02-28");
    expect(subtractLeadTime("2028-03-01", {months: 0, days: 1})).toBe("2028-02-29");
    expect(subtractLeadTime("2027-01-05", {months: 0, days: 14})).toBe("2026-12-22");
    // March 31 less one month is February 29, less one week is February 22. Days first would give March 24 and then
    // February 24.
    expect(subtractLeadTime("2028-03-31", {months: 1, days: 7})).toBe("2028-02-22");
    expect(subtractLeadTime("2027-04-01", {months: 2, days: 10})).toBe("2027-01-22");
  });
});

const NOVEMBER = "2026-11-22";

/** A fleet at the top of the guide's Small tier through December 2027 and the top of Medium from January 2028. */
const smallToMedium: ScenarioInput = {
  clusters: 20,
  machines: 400,
  basis: "guide",
  mode: "milestones",
  horizon: 14,
  milestones: [
    {date: "2027-12-31", clusters: 20, machines: 400},
    {date: "2028-01-01", clusters: 100, machines: 2_400}
  ]
};

describe("purchase schedule", () => {
  test("has a purchase for the period in which the fleet outgrows its hardware", () => {
    const forecast = forecastGrowth(smallToMedium, catalog, NOVEMBER);
    const {months} = forecast;
    const purchases = listForecastPurchases(forecast);
    expect(purchases.length).toBe(1);
    const [only] = purchases;
    expect(only).toMatchObject({
      month: 12,
      date: "2027-12-01",
      orderBy: "2027-09-01",
      late: false,
      lastsTo: 14
    });
    expect(only?.upfront).toBeUndefined();
    const [before = 0, after = 0] = [11, 13].map((month) => months[month]?.plan.totals.vcpu.plan);
    expect(sum(only?.items ?? [], ({quantity, size}) => quantity * (size?.vcpu ?? 0))).toBe(after - before);
  });

  test("reserves capacity on existing hosts one year at a time", async () => {
    const fleet = fc.record({
      clusters: fc.integer({min: 1, max: 2_000}),
      density: fc.integer({min: 3, max: 30}),
      centraliseMetrics: fc.boolean(),
      regions: fc
        .constantFrom(["a"], ["a", "b", "c"])
        .map((names) => names.map((name) => ({name, share: 1 / names.length})))
    });
    const growth = fc.record({clustersPercent: fc.integer({min: 0, max: 80}), horizon: fc.integer({min: 1, max: 40})});
    await fc.assert(
      fc.property(fleet, growth, ({clusters, density, ...rest}, input) => {
        const forecast = forecastGrowth(
          {clusters, machines: clusters * density, basis: "demand", ...rest, ...input},
          onprem,
          DECEMBER
        );
        const {months} = forecast;
        const purchases = listForecastPurchases(forecast);
        const findPeak = (size: (plan: Plan) => number, last = months.length) =>
          Math.max(...months.slice(0, last + 1).map(({plan}) => size(plan)));
        const reserved = buildActionPlan(forecast, onprem).filter(({kind}) => kind === "reserve");
        expect(reserved).toHaveLength(purchases.length);
        expect(purchases.length).toBeLessThanOrEqual(Math.ceil(input.horizon / 12));
        for (const [index, {late, month, lastsTo, items}] of purchases.entries()) {
          const held = (kind: OrderItemKind) => sumOrdered(forecast, kind, month);
          const peak = (key: "vcpu" | "memoryGiB") =>
            findPeak((plan) => getPlanHardwareTotals(plan)[key].plan, lastsTo);
          expect([index, late]).toEqual([index, false]);
          expect([held("vcpu"), held("memoryGiB")]).toEqual([peak("vcpu"), peak("memoryGiB")]);
          // Each region reserves object storage in tenths of a TB, and each disk is rounded up to an orderable size.
          const spareTB = held("objectTB") - findPeak(({totals}) => totals.objectTB.plan, lastsTo);
          expect(spareTB).toSatisfy((tb: number) => tb > -1e-9 && tb < 0.1 * rest.regions.length + 1e-9);
          const peakGB = findPeak((plan) => getPlanHardwareTotals(plan).storageGB.plan, lastsTo);
          expect(held("diskGiB") * GB_PER_GIB).toBeGreaterThan(0.99 * peakGB);
          const addsVcpu = items.some(({kind}) => kind === "vcpu");
          expect(reserved[index]?.what.includes(`${formatNumber(held("vcpu"))} vCPU`)).toBe(addsVcpu);
        }
        expect(sumOrdered(forecast, "vcpu", months.length)).toBe(
          findPeak((plan) => getPlanHardwareTotals(plan).vcpu.plan)
        );
      }),
      {numRuns: tries(24)}
    );
  });

  test("reserves the peak vCPU and the peak memory of the months that a reservation covers", () => {
    const forecast = forecastGrowth({clusters: 1_990, centraliseMetrics: true, horizon: 12}, onprem, DECEMBER);
    const {months} = forecast;
    const purchases = listForecastPurchases(forecast);
    const listTotals = (key: "vcpu" | "memoryGiB") => months.map(({plan}) => getPlanHardwareTotals(plan)[key].plan);
    const peak = {vcpu: Math.max(...listTotals("vcpu")), memoryGiB: Math.max(...listTotals("memoryGiB"))};
    expect(purchases).toMatchObject([{orderBy: DECEMBER, late: false}]);
    expect({vcpu: sumOrdered(forecast, "vcpu", 0), memoryGiB: sumOrdered(forecast, "memoryGiB", 0)}).toEqual(peak);
  });

  const threeRegions = ["region-1", "region-2", "region-3"].map((name) => ({name, share: 1 / 3}));
  const inThreeRegions = {clusters: 1_800, machines: 45_000, regions: threeRegions, centraliseMetrics: true} as const;

  const scenario = {
    ...inThreeRegions,
    metricsFilter: "all",
    hosts: "new",
    serverSize: "64-cores",
    managementClusters: 6
  } as const;

  test("orders exactly the BOM's servers for a fleet that does not grow", () => {
    // A server costs $24,200, and a set has twelve drives at $751 each.
    const steady = forecastGrowth({...scenario, clustersPercent: 0}, onprem, DECEMBER);
    const hosts = steady.months[0]?.plan.cost?.hosts ?? [];
    const upfront = sum(hosts, (item) => item.hosts.plan * 24_200 + item.drives.plan * 12 * 751);
    expect(upfront).toBeGreaterThan(0);
    expect(listForecastPurchases(steady)).toMatchObject([{month: 0, late: false, upfront}]);
  });

  test("covers a whole period with the first order", () => {
    // More servers are needed after two months, but delivery takes three.
    const nearlyFull = {...scenario, clusters: 1_947, machines: 48_675};
    const forecast = forecastGrowth({...nearlyFull, purchaseMonths: 12, start: "2027-01-01"}, onprem, DECEMBER);
    const hosts = forecast.periods[0].plan.cost?.hosts ?? [];
    const servers = sum(hosts.map((item) => item.hosts.plan));
    const drives = sum(hosts.map((item) => item.drives.plan));
    expect(servers).toBeGreaterThan(sum(forecast.current.cost?.hosts ?? [], (item) => item.hosts.plan));
    expect(listForecastPurchases(forecast)[0]).toMatchObject({
      month: 0,
      lastsTo: 11,
      upfront: servers * 24_200 + drives * 12 * 751
    });
    expect(listForecastPurchases(forecast).map(({late}) => late)).not.toContain(true);
    const orders = buildActionPlan(forecast, onprem).filter(({kind, date}) => kind === "order" && date === DECEMBER);
    expect(orders.map(({what}) => what)).toEqual([`Order ${servers} servers and ${drives} sets of hard drives`]);
    expect(orders[0]?.why).toContain("growth to January 2028. Estimated delivery: March 21, 2027");
  });

  test("orders the hosts that are missing today first, and hosts for growth later", () => {
    const ownHosts = {hosts: 4, cores: 64, memoryGiB: 512};
    const forecast = forecastGrowth(
      {...inThreeRegions, machines: 56_250, metricsFilter: "all", ownHosts},
      onprem,
      DECEMBER
    );
    const [now, next] = buildActionPlan(forecast, onprem).filter(({what}) => what.includes("more host"));
    // Each region needs its VMs' memory on hosts with 472 usable GiB, and a spare. A host costs
    // $4,000 + 64 × $85 + 512 × $35 + 3.84 × $750. The order covers the purchase period.
    const lines = forecast.periods[0].plan.provisioned?.lines ?? [];
    const memoryByRegion = rollup(
      lines,
      (inRegion) => sum(inRegion, ({count, memoryGiB}) => count.plan * memoryGiB.plan),
      ({region}) => (region === "global" ? "region-1" : region)
    );
    const minimum = sum(memoryByRegion.values(), (gib) => Math.ceil(gib / 472) + 1 - ownHosts.hosts);
    const ordered = Number(/^Order (\d+) more hosts/.exec(now?.what ?? "")?.[1]);
    // Large VMs leave gaps, which can take one more host per region.
    expect(ordered - minimum).toSatisfy((gaps: number) => gaps >= 0 && gaps <= 3);
    expect(forecast.money?.atStart).toBe(ordered * 30_240);
    expect(now?.neededBy).toBe("2027-01-01");
    expect(String(next?.neededBy) > "2027-01-01").toBe(true);
  });

  test("provides the hardware that every month requires and contains no empty purchase", async () => {
    const growth = fc.record({
      clustersPercent: fc.integer({min: -30, max: 120}),
      horizon: fc.integer({min: 1, max: 24}),
      purchaseMonths: fc.integer({min: 1, max: 12})
    });
    const fleet = fc.record({clusters: fc.integer({min: 1, max: 700}), density: fc.integer({min: 1, max: 30})});
    await fc.assert(
      fc.property(fleet, growth, fc.boolean(), ({clusters, density}, input, cloud) => {
        const {clustersPercent} = input;
        const base = {clusters, hosts: "new"} as const;
        if (clustersPercent <= 0)
          expect(listForecastPurchases(forecastGrowth({...base, ...input}, onprem, NOVEMBER))).toHaveLength(1);
        const scenario = {...base, machines: clusters * density, ...(cloud && {priceBook: "aws" as const})};
        const forecast = forecastGrowth({...scenario, ...input}, cloud ? aws : onprem, NOVEMBER);
        for (const {fleet, plan} of forecast.months)
          expect(sumOrdered(forecast, "server", fleet.month)).toBeGreaterThanOrEqual(
            sum(plan.cost?.hosts ?? [], ({hosts}) => hosts.plan)
          );
        for (const {items} of listForecastPurchases(forecast))
          expect(items.filter(({kind, quantity}) => quantity > 0 && kind !== "recurring")).not.toEqual([]);
      }),
      {numRuns: tries(40)}
    );
  });

  const twoRegions = ["us-east-1", "eu-west-1"].map((name) => ({name, share: 0.5}));
  const onAws = {
    clusters: 900,
    machines: 20_000,
    regions: twoRegions,
    layout: "regional",
    basis: "demand",
    provider: "aws",
    priceBook: "aws",
    commitment: "1yr",
    // Only 10,000 of the 20,000 benchmarked Machines are usable.
    headroomPercent: 50
  } as const;

  test("lists the cloud instances to add and replace, with new commitment costs", () => {
    // This measurement makes the control plane outgrow its instances before the fleet is split.
    const measured = {apiServerMemoryGB: 0.87};
    // With this many machines, each region needs another worker in the same month.
    const machines = 24_000;
    // With 4 vCPU, it moves to another instance family. The workers keep their size.
    const overrides = {"rule/large-api-vcpu": 4, "rule/ladder-memory-ratio": 3};
    const forecast = forecastGrowth(
      {
        ...onAws,
        machines,
        platform: "cluster-api",
        capiVersion: "v1.13",
        headroomPercent: 0,
        policyCap: 540,
        measured,
        overrides
      },
      aws,
      NOVEMBER
    );
    const [larger, many] = listForecastPurchases(forecast);
    const describeMonth = (purchase: typeof larger) =>
      describeOrder(
        forecast.orders.filter(({month}) => month === purchase?.month),
        catalog
      );
    // With a 1-year term, m6a.xlarge costs $0.106735/hour in us-east-1 and $0.118965 in eu-west-1. r6i.xlarge costs
    // $0.155594 and $0.174117.
    const year = {m6a: 8_760 * (0.106735 + 0.118965), r6i: 8_760 * (0.155594 + 0.174117)};
    expect(describeMonth(larger)).toBe("2 × m6a.xlarge, and 6 × r6i.xlarge to replace 6 × m6a.xlarge");
    // The commitments for the replaced m6a.xlarge cover the added worker.
    expect(larger?.upfront).toBeCloseTo(3 * year.r6i, 0);
    // Each region adds a management cluster of five nodes. Two of them use commitments that are renewed.
    expect(describeMonth(many)).toBe("10 × m6a.xlarge");
    expect(many?.upfront).toBeCloseTo(3 * year.m6a, 0);

    const inEurope = larger?.items.filter(({region}) => region === "eu-west-1") ?? [];
    const listAdded = (wanted: OrderItemKind) =>
      Object.fromEntries(
        rollup(
          inEurope.filter(({kind}) => kind === wanted),
          (same) => sum(same, ({quantity}) => quantity),
          ({name, family}) => family ?? name
        )
      );
    expect(listAdded("instance")).toEqual({"r6i.xlarge": 3, "m6a.xlarge": -2});
    expect(listAdded("commitment")).toEqual({r6i: 12});
  });
});
