import {csvParse, sum} from "d3";
import * as fc from "fast-check";
import {strFromU8, unzipSync} from "fflate";
import {readSheet} from "read-excel-file/node";
import {describe, expect, test} from "vitest";
import {forecastGrowth, type GrowthForecast} from "../../../src/lib/analyses/growth/forecast.js";
import {itemizeOrder} from "../../../src/lib/analyses/growth/orders/itemize.js";
import {buildOrderSchedule} from "../../../src/lib/analyses/growth/orders/table.js";
import {USD} from "../../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../../src/lib/inputs/scenario/scenario.js";
import {addMonths} from "../../../src/lib/model/base/forecast-dates.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {buildQuoteRequestExcelFile} from "../../../src/lib/outputs/excel-files.js";
import {buildQuoteRequestRows, defineQuoteSheet} from "../../../src/lib/outputs/quote-request.js";
import {formatSheetCsv} from "../../../src/lib/outputs/sheet.js";
import {catalogs as books} from "../../support/priced.js";
import {scenario, withServices} from "../../support/scenarios.js";
import {readPurchaseCsv} from "../../support/tables.js";
import {tries} from "../../support/tries.js";
import {xlOnNkp} from "../../support/xl.js";

const TODAY = "2026-12-21";
// Adding 0 turns -0, which is zero units of a negative price, into 0.
const inCents = (usd: unknown) => Math.round(100 * Number(usd ?? 0)) + 0;

const forecastOrder = (input: ScenarioInput, horizon = 1): GrowthForecast =>
  forecastGrowth({...input, horizon}, books[resolvePriceBookId(input)], TODAY);
const listRows = (forecast: GrowthForecast, neededBy?: string) => itemizeOrder(forecast, 0, neededBy);
const buildQuote = (forecast: GrowthForecast) => buildQuoteRequestExcelFile(forecast);

/** Rounds to cents like a spreadsheet's ROUND: to 15 significant digits first, then halves away from zero. */
const roundToCents = (usd: number) => Math.sign(usd) * Math.round(Number(Math.abs(100 * usd).toPrecision(15))) + 0;

describe("the totals of the exported list of items to order", () => {
  test("multiply out, and match the upfront payment to the cent for any scenario", async () => {
    await fc.assert(
      fc.property(scenario, (input) => {
        const order = forecastOrder(input);
        const rows = listRows(order);
        for (const row of readPurchaseCsv(order).filter(({Billed}) => Billed === "Once" || Billed === "Monthly")) {
          const read = (heading: string) => Number(Object.entries(row).find(([key]) => key.startsWith(heading))?.[1]);
          expect(roundToCents(read("Quantity") * read("Unit price"))).toBe(inCents(read("Upfront") + read("Monthly")));
        }
        expect(sum(rows, ({upfront}) => inCents(upfront))).toBe(inCents(order.money?.atStart));
      }),
      {numRuns: tries(60), examples: [[withServices]]}
    );
  });
});

describe("a Hetzner plan whose metrics would fit on the servers' disks", () => {
  const input: ScenarioInput = {
    classes: [{name: "% %9.1?/", clusters: 201, controlPlaneMachines: 0, workers: 1, machineDeployments: 0}],
    provider: "hetzner",
    regions: [{name: "a", share: 1}],
    managementClusters: 2,
    edition: "ultimate",
    basis: "guide",
    rttMs: 0,
    sizedFor: "today"
  };

  test("pays for the volumes that its pods claim", () => {
    const volume = plan(input, books.hetzner).cost?.lines.find(({id}) => id === "mc1-observability/capacity");

    // Without the 40 GB boot disk, 5 × 501 GB are 5 × 430 GiB and 8 × 1,000 GB are 8 × 900 GiB, at $0.067496/GiB-month.
    expect(volume?.month).toEqual({low: 145.12, plan: 145.12, high: 485.97});
  });

  test("has the volumes in its order", () => {
    const rows = listRows(forecastOrder({...input, growthPercent: 0}));

    expect(rows.map(({name}) => name)).toContain("Volume");
    // The order has 28 × ccx53, 10 × ccx43, 3 × ccx33, 3 × cpx62 and 3 load balancers, at list price. Each management
    // cluster also has 5 × 430 GiB of volumes for metrics and 4 × 150 GiB for the platform.
    expect(sum(rows, ({monthly}) => monthly)).toBeCloseTo(
      17_643.02 + 3_262.58 + 492.03 + 461.93 + 26.52 + 2 * (145.12 + 40.5),
      2
    );
  });
});

describe("the purchase order export", () => {
  test("labels a one-time cost as user-entered, regardless of its name", () => {
    const rows = listRows(forecastOrder({clusters: 20, oneTimeCosts: {installation: 4_000}}));
    expect(rows.filter(({specification}) => specification === "Cost that you entered")).toMatchObject([
      {unit: "once", monthly: 0, upfront: 4_000, kind: "one-time"}
    ]);
  });

  test.each(["metal3", "nutanix", "aws"] as const)(
    "specifies etcd's sequential IOPS and throughput on %s",
    (provider) => {
      const rows = listRows(forecastOrder({clusters: 300, provider}));
      expect(rows.filter(({requirements}) => requirements?.includes("500 sequential IOPS and 100 MB/s"))).toHaveLength(
        1
      );
    }
  );

  test("lists one Nutanix Prism Central instance for three management clusters with 6,000 VMs", () => {
    const rows = readPurchaseCsv(forecastOrder({clusters: 300, layout: "multi", managementClusters: 3}));
    expect(rows.filter(({Item}) => Item === "Prerequisite: Prism Central")).toMatchObject([{Quantity: "1"}]);
  });

  const metal = {clusters: 300, provider: "metal3", hosts: "new", serverSize: "64-cores"} as const;

  test("lists the servers and network parts to order separately from running costs", () => {
    const rows = listRows(forecastOrder(metal));
    const [server, ...others] = rows;
    const servers = server?.quantity ?? 0;
    expect(server?.requirements).toMatch(
      /^64 cores, 256 GiB RAM.*dual power supplies.*60 months of next-business-day support included/
    );
    expect(others.map(({name, quantity, priceNote}) => [name, quantity, priceNote])).toEqual([
      ["Hypervisor license", 64 * servers, "Not priced"],
      ["Network card", servers, "Not priced"],
      ["Switch", 2, "Not priced"],
      ["Network cable", 2 * servers, "Not priced"]
    ]);
  });

  test("lists a custom server with the user's specification, and its support as a separate item", () => {
    const prices = {
      "onprem/cores": 32,
      "onprem/memory-gib": 1_024,
      "onprem/server-usd": 20_000,
      "onprem/support-rate": 0.1
    };
    const [server, support] = listRows(forecastOrder({...metal, prices}));
    expect(server?.requirements).toMatch(/^32 cores, 1,024 GiB RAM.*60 months of .*support, listed separately/);
    expect(support?.name).toBe("Support");
    expect(Number(support?.monthly) / Number(support?.quantity)).toBeCloseTo(2_000 / 12, 2);
  });

  test("orders servers three months before they are needed", () => {
    const order = forecastOrder({...metal, to: 5_000, by: "2028-12-01"});
    const rows = listRows(order);
    const {orderBy, neededBy} = order.orders.find(({kind}) => kind === "server") ?? {};
    expect(rows[0]).toMatchObject({orderBy, neededBy});
    expect(listRows(forecastOrder({...metal, startsOnDelivery: true}))[0]).toMatchObject({
      orderBy: "2027-01-01",
      neededBy: "2027-04-01"
    });
    expect(listRows(order, "2027-09-15")[0]).toMatchObject({
      orderBy: "2027-06-15",
      neededBy: "2027-09-15"
    });
    const later = buildOrderSchedule(order).filter(({kind, orderBy}) => kind === "server" && orderBy > TODAY);
    expect(later.length).toBeGreaterThan(0);
    for (const {orderBy = "", neededBy} of later) expect(addMonths(orderBy, 3)).toBe(neededBy);
  });

  test("orders cloud instances on the day they are needed", () => {
    expect(listRows(forecastOrder({clusters: 60, provider: "aws"}))[0]).toMatchObject({
      orderBy: "2027-01-01",
      neededBy: "2027-01-01"
    });
  });

  test("orders additional hosts upfront if the existing hosts are insufficient", () => {
    const order = forecastOrder({clusters: 60, ownHosts: {hosts: 2, cores: 64, memoryGiB: 512}});
    const rows = listRows(order);
    // Three etcd members require three hosts. One costs $4,000 + 64 × $85 + 512 × $35 + 3.84 × $750.
    expect(rows.find(({name}) => name === "Host")).toMatchObject({quantity: 1, upfront: 30_240});
    expect([sum(rows, ({upfront}) => upfront), order.money?.atStart]).toEqual([30_240, 30_240]);
  });

  test("lists future purchases that add up to the forecast's future one-time costs", () => {
    const order = forecastOrder({...metal, to: 5_000, by: "2028-12-01"});
    const later = buildOrderSchedule(order).filter(({month}) => month > 0);
    expect(sum(later, ({upfront}) => upfront)).toBe(order.money?.later);
    expect(order.money?.later).toBeGreaterThan(0);
  });

  const outgrowing = {...metal, clusters: 1_800, to: 12_000, by: "2030-01-01"} as const;

  test("adds servers to the first purchase order if growth requires them within the delivery lead time", () => {
    const order = forecastOrder({...outgrowing, sizedFor: "today"}, 36);
    const {
      plan: {cost},
      money
    } = order;
    const rows = listRows(order);
    const servers = rows.filter(({unit}) => unit === "servers");
    expect(servers).toMatchObject([
      {name: "Server", quantity: money?.servers, upfront: money?.atStart, orderBy: TODAY}
    ]);
    expect(money?.atStart).toBeGreaterThan(Number(cost?.upfront.plan));
    expect(sum(rows, ({upfront}) => upfront)).toBe(money?.atStart);
    expect(rows.find(({name}) => name === "Network card")?.quantity).toBe(money?.servers);
  });

  test("includes quantities but no prices in the request-for-quote Excel file", async () => {
    const parts = unzipSync(new Uint8Array(await (await buildQuote(forecastOrder(metal, 36))).arrayBuffer()));
    expect(Object.keys(parts).filter((path) => /sheet\d\.xml$/.test(path))).toHaveLength(1);
    const sheet = strFromU8(parts["xl/worksheets/sheet1.xml"] ?? new Uint8Array());
    expect(sheet).toMatch(/r="C2"[^>]*><v>4</);
    expect(sheet).toContain("<f>ROUND(C2*E2,2)</f>");
    expect(sheet).not.toMatch(/14700|58800/);
    const order = forecastOrder(outgrowing, 36);
    const large = unzipSync(new Uint8Array(await (await buildQuote(order)).arrayBuffer()));
    expect(strFromU8(large["xl/worksheets/sheet1.xml"] ?? new Uint8Array())).toMatch(
      new RegExp(`r="C2"[^>]*><v>${order.money?.servers}<`)
    );
    expect(strFromU8(large["xl/sharedStrings.xml"] ?? new Uint8Array())).not.toContain("for growth");
  });
});

describe("BOM tiers and disk latency targets in the request for quote", () => {
  const LATENCY = "Max. p99 write latency (ms)";
  const xl = forecastOrder(xlOnNkp, 36);
  const parse = (order: GrowthForecast) => {
    const rows = buildQuoteRequestRows(order);
    return csvParse(formatSheetCsv(defineQuoteSheet(rows, USD), rows).slice(1));
  };

  test("VMs of the same size are listed separately if their BOM tiers differ", () => {
    const specification = "4 vCPU, 16 GiB RAM, 100 GiB disk, on existing hosts";
    // Without NKP's own objects to cache, the fleet controller has its minimum number of workers.
    const input = {...xlOnNkp, platform: "cluster-api", managementClusters: 6} as const;
    const sameSize = parse(forecastOrder(input, 1)).filter(
      (row) => row.Location === "us-west" && row.Specification === specification
    );

    // Two management clusters with three control plane nodes and two workers each, and the fleet controller's three workers.
    expect(sameSize.map(({Tier, Quantity}) => [Tier, Quantity])).toEqual([
      ["Control plane", "6"],
      ["Platform workers", "4"],
      ["Fleet controller", "3"]
    ]);
  });

  test("the request-for-quote Excel file states etcd's disk latency target", async () => {
    const [headings = [], ...rows] = await readSheet(Buffer.from(await (await buildQuote(xl)).arrayBuffer()));
    const etcd = rows.filter((row) => row.at(-2) === "Dedicated etcd");

    expect(headings.slice(-2)).toEqual(["Tier", LATENCY]);
    // The etcd FAQ requires a p99 WAL fsync latency below 10 ms. There is one row per region.
    expect(etcd.map((row) => row.at(-1))).toEqual([10, 10, 10]);
  });

  test("in a cloud, the latency target is on the volume and not on the instance", () => {
    const rows = parse(forecastOrder({clusters: 300, provider: "aws", etcdNodes: "own"}));
    const etcd = rows.filter(({Tier}) => Tier === "Dedicated etcd");

    expect(etcd.map((row) => [row.Unit, row[LATENCY]])).toEqual([
      ["machines", ""],
      ["disks", "10"]
    ]);
  });

  test("every disk size is rounded to a multiple of 10 GiB", () => {
    const sizes = [...JSON.stringify(parse(xl)).matchAll(/([\d,]+) GiB (?:of )?disk/g)].map(([, size]) => size);

    expect(sizes.length).toBeGreaterThan(10);
    expect(sizes.filter((size) => !size?.endsWith("0"))).toEqual([]);
  });

  test("management clusters that future growth requires are included", () => {
    const outgrown = forecastOrder({...xlOnNkp, machines: 58_500}, 36);
    const added = buildOrderSchedule(outgrown).filter(({kind, month}) => kind === "management-cluster" && month > 0);
    expect(added.map(({quantity}) => quantity)).toEqual([1, 1, 1]);
  });
});
