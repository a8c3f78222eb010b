import {csvParse} from "d3";
import fc from "fast-check";
import {expect, test} from "vitest";
import {buildPaymentSchedule} from "../../../src/lib/cost/cost.js";
import {formatForecastReport, formatPurchasesCsv} from "../../../src/lib/export/growth.js";
import {buildGrowthOutlook, scheduleActions} from "../../../src/lib/growth/actions.js";
import {subtractLeadTime} from "../../../src/lib/growth/fleet.js";
import {forecastGrowth, type GrowthForecast} from "../../../src/lib/growth/forecast.js";
import {describeNewCommitments, describePurchase} from "../../../src/lib/growth/headline.js";
import {inventoryResources, requiredInventory} from "../../../src/lib/growth/inventory.js";
import {listAssetsBeyondPlan} from "../../../src/lib/growth/money.js";
import {describePrepaidBalance} from "../../../src/lib/growth/purchases.js";
import {getPlannedHardware, type Plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {formatNumber, formatUsd} from "../../../src/lib/text/format.js";
import {catalog} from "../../library.js";
import {aws, catalogs as books, onprem} from "../../priced.js";
import {tries} from "../../tries.js";

const DECEMBER = "2026-12-21";
const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);

test("hosts that a shrinking fleet does without are paid off as the others are, by hand", () => {
  const {months, payments} = forecastGrowth(
    {
      clusters: 2_500,
      basis: "larger",
      hosts: "new",
      startsOnDelivery: false,
      prices: {"onprem/object-usd-per-tb-month": 3.6}, // no hard drives, so that there are hosts alone
      clustersPercent: -30,
      horizon: 61
    },
    books.onprem,
    DECEMBER
  );
  const hostsIn = (month: number) => months[month]?.plan.cost?.hosts[0]?.hosts.plan ?? Number.NaN;
  // the server of 33,300 USD in data/prices/onprem.csv, paid off in 60 months: 555 a month each
  const bought = hostsIn(0) * 33_300;
  expect(payments[0]).toMatchObject({from: "2027-01-01", months: 0, bought, total: bought});
  for (const month of [12, 36, 59]) {
    expect(hostsIn(month)).toBeLessThan(hostsIn(0));
    expect(months[month]?.plan.cost?.hosts[0]?.server).toBe("two-sockets");
    expect(months[month]?.idle).toBeCloseTo((hostsIn(0) - hostsIn(month)) * 555, 2);
  }
  // after 60 months only those in use are renewed
  expect(months[60]?.paid).toMatchObject({bought: 0, renewed: hostsIn(60) * 33_300});
  expect(months[60]?.cost).toEqual(months[60]?.plan.cost?.month);
});

test("terms that run out with the months cost what is paid for them, to the cent", () => {
  const regions = ["westeurope", "eastus", "japaneast"].map((name) => ({name, share: 1 / 3}));
  const azure = {provider: "azure", priceBook: "azure", commitment: "3yr", platform: "cluster-api"} as const;
  const ahead = forecastGrowth(
    {clusters: 300, regions, layout: "regional", basis: "demand", ...azure},
    books.azure,
    DECEMBER
  );
  const {months, payments, purchases} = ahead;
  expect(purchases).toEqual([]);
  const inCents = (values: readonly number[]) => sum(values.map((usd) => Math.round(usd * 100)));
  const paid = inCents(payments.map(({total}) => total));
  expect(inCents([months.at(-1)?.spent?.plan ?? Number.NaN])).toBe(paid);
  expect(inCents(months.slice(0, -1).map(({cost}) => cost?.plan ?? Number.NaN))).toBe(paid);
  expect(describePrepaidBalance(ahead, onprem)).toContain(
    `amortized cost through January 2030 is ${formatUsd(paid / 100)}.`
  );
  // in each region three control planes and two workers of Standard_D4s_v5, for 0.090846, 0.075837 and 0.097956 USD an hour:
  // 34,773.57 for 36 months of 730 hours, which is 0.09 more than 36 times 965.93
  expect(payments[0]?.total).toBe(34_773.57);
  const last = months[35];
  expect((last?.cost?.plan ?? 0) - (last?.plan.cost?.month.plan ?? 0)).toBeCloseTo(0.09, 6);
  expect(last?.idle).toBe(0);
});

test("the first payment is what the cost page says, and months, sums and payments agree in any growth", () => {
  const book = fc.constantFrom("onprem", "aws", "azure", "gcp");
  const fleet = fc.record({clusters: fc.integer({min: 20, max: 1_500}), density: fc.integer({min: 3, max: 30})});
  const growth = fc.record({clustersPercent: fc.integer({min: -50, max: 80}), horizon: fc.integer({min: 1, max: 40})});
  const commitments = fc.constantFrom("on-demand", "1yr", "3yr");
  fc.assert(
    fc.property(book, fleet, growth, commitments, (priceBook, {clusters, density}, input, commitment) => {
      const ahead = forecastGrowth(
        {clusters, machines: clusters * density, hosts: "new", priceBook, commitment, ...input},
        books[priceBook],
        DECEMBER
      );
      expectAgreement(ahead, priceBook);
    }),
    {numRuns: tries(12, 4)}
  );
});

function expectAgreement({months, payments, purchases, growth}: GrowthForecast, priceBook: keyof typeof books): void {
  const [start, ...years] = payments;
  const {cost} = months[0]?.plan ?? {};
  const book = books[priceBook].prices;
  if (!cost || !book || !start) throw new Error("there are prices");
  const own = buildPaymentSchedule(cost, growth.scenario, book);
  const forGrowth = months.slice(0, 1).flatMap(listAssetsBeyondPlan);
  expect(start.total).toBeCloseTo(own.upfront + sum(forGrowth.map(({units, upfrontEach}) => units * upfrontEach)), 2);
  expect(months[0]?.paid?.byMonth).toBeCloseTo(own.month, 1);
  if (!forGrowth.length) expect(months[0]?.cost).toEqual(cost.month);
  const paidFor = purchases
    .filter(({month, onHosts}) => onHosts || month < months.length - 1)
    .map(({upfront}) => upfront ?? Number.NaN);
  const forStart = priceBook === "onprem" ? start.bought : 0; // terms of a cloud are no order
  expect(forStart + sum(years.map(({bought}) => bought))).toBeCloseTo(sum(paidFor), 1);
  // all that is paid is the cost of the months, and what is left of hosts and terms
  const left = sum(payments.map(({total}) => total)) - (months.at(-1)?.spent?.plan ?? Number.NaN);
  expect(left).toBeGreaterThan(-0.005);
  if (own.upfront === 0 && purchases.every(({upfront}) => upfront === 0)) expect(left).toBeCloseTo(0, 1);
  for (const {month, costBefore, costAfter} of purchases)
    expect([costBefore, costAfter]).toEqual([months[month - 1]?.cost?.plan, months[month]?.cost?.plan]);
}

test("orderDate(date, lead) goes back by calendar months, month ends and leap years included", () => {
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

test("orderDate(date, lead) takes days after months, over ends of months and years", () => {
  expect(subtractLeadTime("2027-03-01", {months: 0, days: 1})).toBe("2027-02-28");
  expect(subtractLeadTime("2028-03-01", {months: 0, days: 1})).toBe("2028-02-29");
  expect(subtractLeadTime("2027-01-05", {months: 0, days: 14})).toBe("2026-12-22");
  // months first: 31 March to 29 February, then a week; the days first would give 24 March and then 24 February
  expect(subtractLeadTime("2028-03-31", {months: 1, days: 7})).toBe("2028-02-22");
  expect(subtractLeadTime("2027-04-01", {months: 2, days: 10})).toBe("2027-01-22");
});

const NOVEMBER = "2026-11-22";

/** Small in December 2026 and 2027, medium in January 2028: the guide's own rows at the ends of their spans. */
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

test("a purchase is due in the first month that needs more, with the guide's rows before and after, by hand", () => {
  const {purchases, months} = forecastGrowth(smallToMedium, catalog, NOVEMBER);
  expect(purchases.length).toBe(1);
  const [only] = purchases;
  expect(only).toMatchObject({
    number: 1,
    month: 13,
    date: "2028-01-01",
    orderBy: "2027-10-01",
    late: false,
    lastsTo: 14
  });
  expect(only).toMatchObject({
    onHosts: false,
    hosts: [],
    costBefore: undefined,
    costAfter: undefined,
    upfront: undefined
  });
  const [before, after] = [months[12]?.plan, months[13]?.plan];
  for (const {role, region, added} of only?.lines ?? []) {
    const line = (of: typeof before) => of?.bill.find((one) => one.role === role && one.region === region);
    expect(added.nodes).toBe(Math.max(0, (line(after)?.nodes.plan ?? 0) - (line(before)?.nodes.plan ?? 0)));
    expect(added.vcpu).toBe(Math.max(0, (line(after)?.total.vcpu.plan ?? 0) - (line(before)?.total.vcpu.plan ?? 0)));
  }
});

test("room on hosts that are there is reserved for a year, and list, table, chart and headline have the same sums", () => {
  const fleet = fc.record({
    clusters: fc.integer({min: 1, max: 2_000}),
    density: fc.integer({min: 3, max: 30}),
    centraliseMetrics: fc.boolean(),
    regions: fc
      .constantFrom(["a"], ["a", "b", "c"])
      .map((names) => names.map((name) => ({name, share: 1 / names.length})))
  });
  const growth = fc.record({clustersPercent: fc.integer({min: 0, max: 80}), horizon: fc.integer({min: 1, max: 40})});
  fc.assert(
    fc.property(fleet, growth, ({clusters, density, ...rest}, input) => {
      const ahead = forecastGrowth(
        {clusters, machines: clusters * density, basis: "demand", ...rest, ...input},
        onprem,
        DECEMBER
      );
      const {purchases, months} = ahead;
      const mostOf = (size: (plan: Plan) => number, last = months.length) =>
        Math.max(...months.slice(0, last + 1).map(({plan}) => size(plan)));
      const [outlook, reserved] = [
        buildGrowthOutlook(ahead, onprem),
        scheduleActions(ahead, onprem).filter(({kind}) => kind === "reserve")
      ];
      expect(reserved).toHaveLength(purchases.length);
      expect(purchases.length).toBeLessThanOrEqual(Math.ceil(months.length / 13));
      for (const [index, {late, month, lastsTo, reserved: room}] of purchases.entries()) {
        const after = room?.after;
        expect([index, late]).toEqual([index, false]);
        expect(after?.vcpu).toBe(mostOf((plan) => getPlannedHardware(plan).vcpu.plan, lastsTo));
        expect(after?.memoryGiB).toBe(mostOf((plan) => getPlannedHardware(plan).memoryGiB.plan, lastsTo));
        expect(after?.objectTB).toBeCloseTo(
          mostOf(({totals}) => totals.objectTB.plan, lastsTo),
          6
        );
        expect(
          Math.abs((after?.storageGB ?? 0) / mostOf((plan) => getPlannedHardware(plan).storageGB.plan, lastsTo) - 1)
        ).toBeLessThan(0.01);
        expect(outlook.months[month]?.has.vcpu).toBe(after?.vcpu);
        expect(reserved[index]?.what).toContain(`${formatNumber(after?.vcpu ?? 0)} vCPU`);
      }
      expect(purchases.at(-1)?.reserved?.after.vcpu).toBe(mostOf((plan) => getPlannedHardware(plan).vcpu.plan));
    }),
    {numRuns: tries(24)}
  );
});

test("a reservation is the most that is needed at one time, by hand", () => {
  // 36 vCPU in all months, as three machines or six; 132 GiB for two months and 144 after them
  const scenario = {clusters: 50, provider: "vsphere", to: 70, by: "2027-12-01", basis: "demand"} as const;
  const {purchases} = forecastGrowth(scenario, onprem, DECEMBER);
  expect(purchases).toMatchObject([{orderBy: DECEMBER, late: false, reserved: {after: {vcpu: 36, memoryGiB: 144}}}]);
});

const threeRegions = ["region-1", "region-2", "region-3"].map((name) => ({name, share: 1 / 3}));
const inThreeRegions = {clusters: 1_800, machines: 45_000, regions: threeRegions, centraliseMetrics: true} as const;

test("the first order of servers is the bill's, with what is needed before another could come, by hand", () => {
  const scenario = {...inThreeRegions, metricsFilter: "all", hosts: "new"} as const;
  // 55 servers of 14,700 USD and 21 sets of twelve drives of 751 USD
  const still = forecastGrowth({...scenario, clustersPercent: 0}, onprem, DECEMBER);
  expect(still.purchases).toMatchObject([{month: 0, late: false, upfront: 55 * 14_700 + 21 * 12 * 751}]);
  // more are needed a month after the start, with three to wait: the order is for the twelve months from then on
  const ahead = forecastGrowth({...scenario, purchaseMonths: 12, start: "2027-01-01"}, onprem, DECEMBER);
  const hosts = ahead.months[12]?.plan.cost?.hosts ?? [];
  const [servers, drives] = [sum(hosts.map((one) => one.hosts.plan)), sum(hosts.map((one) => one.drives.plan))];
  expect(servers).toBeGreaterThan(55);
  expect(ahead.purchases[0]).toMatchObject({month: 0, lastsTo: 12, upfront: servers * 14_700 + drives * 12 * 751});
  expect(ahead.purchases.map(({late}) => late)).not.toContain(true);
  const orders = scheduleActions(ahead, onprem).filter(({kind, date}) => kind === "order" && date === DECEMBER);
  expect(orders.map(({what}) => what)).toEqual([`Order ${servers} servers and hard drives for ${drives} servers`]);
  expect(orders[0]?.why).toContain("growth to January 2028. Estimated delivery: March 21, 2027");
});

test("hosts like one's own are ordered for today first, and for a later need later, by hand", () => {
  const ownHosts = {hosts: 4, cores: 64, memoryGiB: 512};
  const ahead = forecastGrowth({...inThreeRegions, metricsFilter: "all", ownHosts}, onprem, DECEMBER);
  const [now, next] = scheduleActions(ahead, onprem).filter(({what}) => what.includes("more host"));
  // 3,584 GiB in the first region and 2,128 in each other fit 8 and 5 hosts; with one to lose that is 9 + 6 + 6, and 12 are there
  expect(now?.what).toBe("Order 9 more hosts for about $299,700"); // 33,300 for the smallest with 512 GiB
  expect(ahead.money?.atStart).toBe(9 * 33_300);
  expect(next && next.date > DECEMBER).toBe(true);
});

/** What stands in a month, added up from the purchases alone. */
function standingAt(month: number, {months, purchases}: GrowthForecast): Map<string, number> {
  const start = purchases[0]?.month === 0 ? undefined : months[0];
  const standing = new Map<string, number>();
  const add = (key: string, value: number) => standing.set(key, (standing.get(key) ?? 0) + value);
  for (const [key, holding] of start ? requiredInventory(start.plan, catalog).roles : [])
    for (const amount of inventoryResources) add(`${key}/${amount}`, holding[amount]);
  for (const host of start?.plan.cost?.hosts ?? []) add(`hosts/${host.region}`, host.hosts.plan);
  for (const purchase of purchases.filter((one) => one.month <= month)) {
    for (const {region, role, added} of purchase.lines)
      for (const amount of inventoryResources) add(`${region}/${role}/${amount}`, added[amount]);
    for (const {region, added} of purchase.hosts) add(`hosts/${region}`, added);
  }
  return standing;
}

test("what stands with the purchases is enough in every month, and no purchase is for nothing", () => {
  const growth = fc.record({
    clustersPercent: fc.integer({min: -30, max: 120}),
    horizon: fc.integer({min: 1, max: 24}),
    purchaseMonths: fc.integer({min: 1, max: 12})
  });
  const fleet = fc.record({clusters: fc.integer({min: 1, max: 700}), density: fc.integer({min: 1, max: 30})});
  fc.assert(
    fc.property(fleet, growth, fc.boolean(), ({clusters, density}, input, cloud) => {
      const {clustersPercent} = input;
      const own = {clusters, hosts: "new"} as const;
      if (clustersPercent <= 0) expect(forecastGrowth({...own, ...input}, onprem, NOVEMBER).purchases).toHaveLength(1);
      const scenario = {...own, machines: clusters * density, ...(cloud && {priceBook: "aws" as const})};
      const ahead = forecastGrowth({...scenario, ...input}, cloud ? aws : onprem, NOVEMBER);
      for (const {fleet, plan} of cloud && clustersPercent < 0 ? [] : ahead.months) {
        const standing = standingAt(fleet.month, ahead);
        for (const {region, hosts} of plan.cost?.hosts ?? [])
          expect(standing.get(`hosts/${region}`)).toBeGreaterThanOrEqual(hosts.plan);
        for (const [key, holding] of requiredInventory(plan, catalog).roles)
          for (const amount of cloud ? (["nodes", "vcpu", "memoryGiB"] as const) : (["objectTB"] as const))
            expect(standing.get(`${key}/${amount}`) ?? 0).toBeGreaterThanOrEqual(holding[amount]);
      }
      for (const {lines, hosts, machines, added} of ahead.purchases) {
        for (const amount of inventoryResources)
          expect(added[amount]).toBe([...(cloud ? machines : lines)].reduce((sum, one) => sum + one.added[amount], 0));
        expect(lines.length + hosts.length).toBeGreaterThan(0);
        for (const line of lines)
          for (const amount of inventoryResources) expect(line.added[amount]).toBeGreaterThanOrEqual(0);
      }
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
  headroomPercent: 50 // 10,000 of the 20,000 Machines that were run
} as const;

test("a purchase in a cloud is the machines to order and those that they replace, for what their terms cost, by hand", () => {
  const measured = {apiServerMemoryGB: 1.02}; // so that the control plane outgrows its machines before it is split
  const ahead = forecastGrowth(
    {...onAws, platform: "cluster-api", headroomPercent: 0, policyCap: 540, measured},
    aws,
    NOVEMBER
  );
  const [larger, more, many] = ahead.purchases;
  // a year of m6a.xlarge is 0.106735 USD an hour in us-east-1 and 0.118965 in eu-west-1, one of r6i.xlarge 0.155594 and 0.174117
  const year = {m6a: 8_760 * (0.106735 + 0.118965), r6i: 8_760 * (0.155594 + 0.174117)};
  expect(larger && describePurchase(larger, catalog)).toBe("4 × m6a.2xlarge to replace 4 × r6i.xlarge");
  const ordered = larger?.machines.map(({region, item, before, after}) => [region, item, before.nodes, after.nodes]);
  expect(ordered).toEqual([
    ["us-east-1", "m6a.2xlarge", 0, 2],
    ["eu-west-1", "m6a.2xlarge", 0, 2],
    ["us-east-1", "r6i.xlarge", 2, 0],
    ["eu-west-1", "r6i.xlarge", 2, 0]
  ]);
  expect(larger && describeNewCommitments(larger, catalog)).toBe(""); // one for each machine
  expect(Math.abs((larger?.upfront ?? 0) / (4 * year.m6a) - 1)).toBeLessThan(0.001); // the larger size costs a little less for each vCPU
  // the terms of the four r6i.xlarge last: 16 of 24 vCPU are there
  expect(more && describePurchase(more, catalog)).toBe("6 × r6i.xlarge to replace 6 × m6a.xlarge");
  expect(more && describeNewCommitments(more, catalog)).toBe("commitments for 8 vCPU of r6i");
  expect(more?.upfront).toBeCloseTo(year.r6i, 0);
  // terms of m6a.2xlarge are for m6a.xlarge as well: 32 of 80 vCPU are there, those of the start have run out
  expect(many && describePurchase(many, catalog)).toBe("20 × m6a.xlarge to replace 6 × r6i.xlarge and 4 × m6a.2xlarge");
  expect(many && describeNewCommitments(many, catalog)).toBe("commitments for 48 vCPU of m6a");
  expect(many?.upfront).toBeCloseTo(6 * year.m6a, 0);
  expect(formatForecastReport(ahead, aws)).toContain("6 × r6i.xlarge to replace 6 × m6a.xlarge");
  const rows = csvParse(formatPurchasesCsv(ahead, aws, "").slice(1)).filter(({purchase}) => purchase === "2");
  expect(
    rows.map(({kind, region, item, nodes_added, terms_vcpu}) => [kind, region, item, nodes_added, terms_vcpu])
  ).toEqual([
    ["machines", "us-east-1", "r6i.xlarge", "3", ""],
    ["machines", "eu-west-1", "r6i.xlarge", "3", ""],
    ["machines", "us-east-1", "m6a.xlarge", "-3", ""],
    ["machines", "eu-west-1", "m6a.xlarge", "-3", ""],
    ["terms", "us-east-1", "r6i", "", "4"],
    ["terms", "eu-west-1", "r6i", "", "4"]
  ]);
});
