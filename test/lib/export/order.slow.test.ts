import {csvParse, sum} from "d3";
import fc from "fast-check";
import {strFromU8, unzipSync} from "fflate";
import {readSheet} from "read-excel-file/node";
import {describe, expect, test} from "vitest";
import {buildDetailedBomColumns} from "../../../src/lib/export/detailed-bom.js";
import {buildOrderListRows, formatOrderListCsv} from "../../../src/lib/export/order.js";
import {buildOrderWorkbook, buildQuoteRequestWorkbook} from "../../../src/lib/export/workbooks.js";
import {addMonths} from "../../../src/lib/growth/dates.js";
import {forecastGrowth} from "../../../src/lib/growth/forecast.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {openingScenario} from "../../../src/lib/scenario/scale-tiers.js";
import {resolvePriceBookId} from "../../../src/lib/scenario/scenario.js";
import {operations} from "../../library.js";
import {catalogs as books} from "../../priced.js";
import {scenario, withServices} from "../../scenarios.js";
import {tries} from "../../tries.js";

const TODAY = "2026-12-21";
const inCents = (usd: unknown) => Math.round(100 * Number(usd ?? 0)) + 0; // none of an option that saves money is -0

function orderOf(input: ScenarioInput, horizon = 1) {
  const catalog = books[resolvePriceBookId(input)];
  return [
    plan(input, catalog),
    catalog,
    operations.orders,
    forecastGrowth({...input, horizon}, catalog, TODAY)
  ] as const;
}

/** As ROUND of a spreadsheet: from the 15 digits that it keeps, and half a cent away from zero. */
const rounded = (usd: number) => Math.sign(usd) * Math.round(Number(Math.abs(100 * usd).toPrecision(15))) + 0;

test("orderRows(plan) adds up to the plan's cost to the cent, for any scenario", () => {
  fc.assert(
    fc.property(scenario, (input) => {
      const order = orderOf(input);
      const [{cost}] = order;
      const rows = buildOrderListRows(...order);
      for (const {quantity = 0, ...row} of rows.slice(0, -1))
        expect(
          [row.unitPrice, row.unitUpfront, row.unitEachMonth].map((price = 0) => rounded(quantity * price))
        ).toEqual([row.month, row.upfront, row.eachMonth].map(inCents));
      for (const key of ["month", "upfront", "eachMonth"] as const) {
        const paid = key === "upfront" ? order[3].money?.atStart : cost?.[key].plan; // with servers for growth
        expect(rows.at(-1)?.[key]).toBe(paid);
        expect(sum(rows.slice(0, -1), (row) => inCents(row[key]))).toBe(inCents(paid));
      }
    }),
    {numRuns: tries(60), examples: [[withServices]]}
  );
});

describe("a Hetzner plan that needs a volume only at its high bound", () => {
  const input: ScenarioInput = {
    classes: [{name: "% %9.1?/", clusters: 201, controlPlaneMachines: 0, workers: 1, machineDeployments: 0}],
    provider: "hetzner",
    regions: [{name: "a", share: 1}],
    managementClusters: 2,
    edition: "ultimate",
    basis: "guide",
    rttMs: 0
  };

  test("pays for the volume only at the high bound", () => {
    const volume = plan(input, books.hetzner).cost?.lines.find(({id}) => id === "mc1-observability/capacity");

    // The high bound has 8 nodes × 932 GiB (1,000 GB) × $0.067496/GiB-month
    expect(volume?.month).toEqual({low: 0, plan: 0, high: 503.25});
  });

  test("orders no volume", () => {
    const rows = buildOrderListRows(...orderOf(input));

    expect(rows.map(({item}) => item)).not.toContain("Volume");
    // 27 × ccx53, 5 × ccx43, 3 × ccx33, 3 × cpx62 and 2 load balancers, at list price
    expect(rows.at(-1)?.month).toBeCloseTo(17_012.91 + 1_631.29 + 492.03 + 461.93 + 17.68, 2);
  });
});

test("orderRows(plan) tells an own figure as one, whatever it is called", () => {
  const rows = buildOrderListRows(
    ...orderOf({clusters: 20, ownCosts: {support: 300}, oneTimeCosts: {installation: 4_000}})
  );
  expect(rows.filter(({specification}) => specification === "cost that you entered")).toMatchObject([
    {unit: "month", eachMonth: 300, upfront: 0, list: "other"},
    {unit: "once", eachMonth: 0, upfront: 4_000, list: "other"}
  ]);
});

const metal = {clusters: 300, provider: "metal3", hosts: "new"} as const;

test("a vendor finds servers with all that a quote needs, their network, and nothing that nobody delivers", () => {
  const rows = buildOrderListRows(...orderOf(metal));
  const [server, ...others] = rows.filter(({list}) => list === "order");
  const servers = server?.quantity ?? 0;
  expect(server?.specification).toMatch(
    /64-core CPU \(AMD EPYC.*256 GiB.*dual power supplies.*5 years of support included/
  );
  expect(others.map(({item, quantity, unitUpfront}) => [item, quantity, unitUpfront])).toEqual([
    ["Network card", servers, undefined],
    ["Switch", 2, undefined],
    ["Network cable", 2 * servers, undefined],
    ["Hypervisor", servers, undefined]
  ]);
  const elsewhere = rows.filter(({list}) => list === "other");
  expect(elsewhere.map(({item}) => item)).toEqual(expect.arrayContaining(["Electricity", "Rack space"]));
  expect(elsewhere.at(-1)?.specification).toMatch(/switches and cables; Hypervisor.*; Racks/);
});

test("a server of one's own is ordered with what was entered, and with support of its own", () => {
  const prices = {"onprem/cores": 32, "onprem/memory-gib": 1_024, "onprem/server-usd": 20_000};
  const [server, support] = buildOrderListRows(...orderOf({...metal, prices}));
  expect(server?.specification).toMatch(/^32 cores, 1,024 GiB RAM.*60 months of support/);
  expect(support).toMatchObject({item: "Support", list: "order", unitEachMonth: expect.closeTo(2_000 / 12, 2)});
});

test("servers are ordered three months before they are needed, later ones too; machines of a cloud on the day", () => {
  const order = orderOf({...metal, to: 1_500, by: "2028-12-01"});
  const rows = buildOrderListRows(...order);
  expect(rows[0]).toMatchObject({orderBy: TODAY, neededBy: "2027-03-21"});
  expect(buildOrderListRows(...order, "2027-09-15")[0]).toMatchObject({orderBy: "2027-06-15", neededBy: "2027-09-15"});
  const purchases = rows.filter(({list, item}) => list === "later" && !item.includes("management cluster"));
  const later = purchases.filter(({orderBy = ""}) => orderBy > TODAY);
  expect(later.length).toBeGreaterThan(0);
  for (const {orderBy = "", neededBy} of later) expect(addMonths(orderBy, 3)).toBe(neededBy);
  expect(buildOrderListRows(...orderOf({clusters: 60, provider: "aws"}))[0]).toMatchObject({
    orderBy: TODAY,
    neededBy: TODAY
  });
});

test("the workbook works its sums out, has their results for previews, and keeps a name that looks like a formula", async () => {
  const order = orderOf({...metal, name: "=1+1|2", regions: [{name: "=A1", share: 1}]}, 36);
  const parts = unzipSync(
    new Uint8Array(await (await buildOrderWorkbook("", buildDetailedBomColumns(order[0]), ...order)).arrayBuffer())
  );
  const textOf = (path: string) => strFromU8(parts[`xl/${path}.xml`] ?? new Uint8Array());
  const formulasOf = (xml: string) =>
    Array.from(xml.matchAll(/<c r="(\w+)"[^>]*><f>([^<]*)<\/f><v>([^<]*)<\/v>/g), (found) => found.slice(1));
  // four servers of 14,700 USD in the second row, and four rows of network and hypervisor that have no price yet
  expect(formulasOf(textOf("worksheets/sheet1")).filter(([at]) => at?.startsWith("F"))).toEqual([
    ["F2", "ROUND(C2*E2,2)", "58800"],
    ["F3", "ROUND(C3*E3,2)", "0"],
    ["F4", "ROUND(C4*E4,2)", "0"],
    ["F5", "ROUND(C5*E5,2)", "0"],
    ["F6", "ROUND(C6*E6,2)", "0"],
    ["F7", "SUM(F2:F6)", "58800"]
  ]);
  expect(textOf("worksheets/sheet1")).toMatch(/r="C2"[^>]*><v>4<.*r="E2"[^>]*><v>14700</);
  const sheets = Object.keys(parts).flatMap((path) => /^xl\/(worksheets\/sheet\d)\.xml$/.exec(path)?.[1] ?? []);
  const all = sheets.map(textOf).join("");
  expect(all.match(/<f>(?!ROUND\(C|SUM\()/g)).toBeNull();
  for (const name of ["=1+1|2", "=A1"]) expect(textOf("sharedStrings")).toContain(`>${name}<`);
  const totals = formulasOf(all).filter(([at, formula]) => at?.startsWith("H") && formula?.startsWith("SUM"));
  expect(sum(totals, ([, , usd]) => inCents(usd))).toBe(inCents(order[0].cost?.eachMonth.plan));
});

test("hosts that are missing at the start are ordered, and are what is paid then", () => {
  const order = orderOf({clusters: 60, ownHosts: {hosts: 2, cores: 64, memoryGiB: 512}});
  const rows = buildOrderListRows(...order);
  // three members of etcd take three hosts, and the cheapest server of the price book with 512 GiB costs 33,300 USD
  expect(rows.find(({item}) => item === "Host")).toMatchObject({list: "order", quantity: 1, upfront: 33_300});
  expect([rows.at(-1)?.upfront, order[3].money?.atStart]).toEqual([33_300, 33_300]);
});

test("every later purchase of the years has its row, with what it costs", () => {
  const order = orderOf({...metal, to: 1_500, by: "2028-12-01"});
  const said = buildOrderListRows(...order).map(
    ({specification = ""}) => /one-time cost of about \$([\d,]+)/.exec(specification)?.[1]
  );
  expect(sum(said, (usd) => Number(usd?.replaceAll(",", "")))).toBe(order[3].money?.later);
  expect(order[3].money?.later).toBeGreaterThan(0);
});

const outgrowing = {...metal, clusters: 1_800, to: 3_100, by: "2030-01-01"} as const;

test("servers that growth needs before a later order could come are ordered and paid with the first", () => {
  const order = orderOf(outgrowing, 36);
  const [{cost}, , , {money}] = order;
  const rows = buildOrderListRows(...order);
  const servers = rows.filter(({list, unit}) => list === "order" && unit === "servers");
  const [today, more] = servers.filter(({upfront}) => upfront);
  expect(more).toMatchObject({item: "Server for growth", unitUpfront: today?.unitUpfront, orderBy: TODAY});
  expect(money?.servers).toBe(Number(today?.quantity) + Number(more?.quantity));
  expect(money?.atStart).toBe(Number(cost?.upfront.plan) + Number(more?.upfront));
  expect(rows.at(-1)?.upfront).toBe(money?.atStart);
  expect(rows.find(({item}) => item === "Network card")?.quantity).toBe(money?.servers);
});

test("a vendor's workbook has the quantities and no price", async () => {
  const parts = unzipSync(new Uint8Array(await (await buildQuoteRequestWorkbook(...orderOf(metal, 36))).arrayBuffer()));
  expect(Object.keys(parts).filter((path) => /sheet\d\.xml$/.test(path))).toHaveLength(1);
  const sheet = strFromU8(parts["xl/worksheets/sheet1.xml"] ?? new Uint8Array());
  expect(sheet).toMatch(/r="C2"[^>]*><v>4</);
  expect(sheet).toContain("<f>ROUND(C2*E2,2)</f>");
  expect(sheet).not.toMatch(/14700|58800/);
  const order = orderOf(outgrowing, 36);
  const large = unzipSync(new Uint8Array(await (await buildQuoteRequestWorkbook(...order)).arrayBuffer()));
  expect(strFromU8(large["xl/worksheets/sheet1.xml"] ?? new Uint8Array())).toMatch(
    new RegExp(`r="C2"[^>]*><v>${order[3].money?.servers}<`)
  );
  expect(strFromU8(large["xl/sharedStrings.xml"] ?? new Uint8Array())).not.toContain("for growth");
});

describe("tiers and disk targets", () => {
  const LATENCY = "Max. p99 write latency (ms)";
  const xl = orderOf(openingScenario, 36);
  const parse = (order: typeof xl) => csvParse(formatOrderListCsv(...order).slice(1));

  test("the order list appends them to its released columns", () => {
    expect(parse(xl).columns).toEqual([
      "Item",
      "Specification",
      "Quantity",
      "Unit",
      "Unit price a month (USD)",
      "Sum a month (USD)",
      "Unit price at the start (USD)",
      "Paid at the start (USD)",
      "Place",
      "Needed by",
      "Order by",
      "Paid each month (USD)",
      "List",
      "Tier",
      LATENCY
    ]);
  });

  test("VMs of the same size stay separate if their tiers differ", () => {
    const specification = "4 vCPU, 16 GiB RAM, 100 GiB disk, on existing hosts";
    const alike = parse(xl).filter((row) => row.Place === "us-west" && row.Specification === specification);

    // Two management clusters with three control plane nodes each, and the fleet controller's two workers.
    expect(alike.map(({Tier, Quantity}) => [Tier, Quantity])).toEqual([
      ["Control plane", "6"],
      ["Fleet controller", "2"]
    ]);
  });

  test("the vendor workbook has etcd's latency target", async () => {
    const [headings = [], ...rows] = await readSheet(
      Buffer.from(await (await buildQuoteRequestWorkbook(...xl)).arrayBuffer())
    );
    const etcd = rows.filter((row) => row.at(-2) === "Dedicated etcd");

    expect(headings.slice(-2)).toEqual(["Tier", LATENCY]);
    // The etcd FAQ requires a p99 WAL fsync latency below 10 ms. There is one row per region.
    expect(etcd.map((row) => row.at(-1))).toEqual([10, 10, 10]);
  });

  test("in a cloud, the latency target is on the volume and not on the instance", () => {
    const rows = parse(orderOf({clusters: 300, provider: "aws", etcdNodes: "own"}));
    const etcd = rows.filter(({Tier}) => Tier === "Dedicated etcd");

    expect(etcd.map((row) => [row.Unit, row[LATENCY]])).toEqual([
      ["machines", ""],
      ["disks", "10"]
    ]);
  });

  test("every disk has an orderable size", () => {
    const sizes = [...formatOrderListCsv(...xl).matchAll(/([\d,]+) GiB (?:of )?disk/g)].map(([, size]) => size);

    expect(sizes.length).toBeGreaterThan(10);
    expect(sizes.filter((size) => !size?.endsWith("0"))).toEqual([]);
  });

  test("management clusters that are added later are on the list", () => {
    const later = parse(xl).filter(({List}) => List === "later");
    expect(later.map(({Item}) => Item)).toContainEqual(expect.stringContaining("Add 3 management clusters"));
  });
});
