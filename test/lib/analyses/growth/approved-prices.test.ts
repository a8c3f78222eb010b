// Checks that reopening an approved plan keeps what was paid and approved.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {getFirstOrder, listPendingItems} from "../../../../src/lib/analyses/growth/orders/pending.js";
import {listPurchases} from "../../../../src/lib/analyses/growth/orders/purchases.js";
import {buildOrderTable} from "../../../../src/lib/analyses/growth/orders/table.js";
import type {Approval} from "../../../../src/lib/inputs/scenario/approval.js";
import {joinHostTypes} from "../../../../src/lib/inputs/scenario/field-kinds.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {validateScenario} from "../../../../src/lib/inputs/scenario/file.js";
import {withdrawApproval} from "../../../../src/lib/inputs/scenario/withdraw-approval.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";

const forecast = (input: ScenarioInput) => forecastGrowth(input, getCatalog(input), "2026-12-30");
const approve = (input: ScenarioInput): ScenarioInput =>
  validateScenario(JSON.parse(JSON.stringify({...input, ...approvePlan(forecast(input))})));
const listPayments = (input: ScenarioInput) => forecast(input).months.map(({paid}) => paid?.byMonth);

// Three control plane nodes and a spare need four servers.
const servers: ScenarioInput = {
  clusters: 100,
  provider: "vsphere",
  hosts: "new",
  server: ["16x64:1.92TB@6000"],
  prices: {"onprem/support-rate": 0.1},
  growthPercent: 0
};

describe("a later price", () => {
  const approved = approve(servers);

  test.each([1_000, 20_000])("of $%i leaves approved servers at the price paid", (usd) => {
    const input = {...approved, server: [`16x64:1.92TB@${usd}`]};
    const {current, money} = forecast(input);
    const findLine = (kind: string) => current.cost?.lines.find((line) => line.kind === kind);

    expect(current.cost?.upfront.plan).toBe(4 * 6_000);
    expect(findLine("server")?.month.plan).toBe((4 * 6_000) / 60);
    expect(findLine("support")?.month.plan).toBe((4 * 6_000 * 0.1) / 12);
    expect(new Set(listPayments(input))).toEqual(new Set([current.cost?.eachMonth.plan]));
    expect(money?.tco).toBe(approved.approved?.tco);
  });

  test("applies to the servers that are added", () => {
    const grown = forecast({...approved, server: ["16x64:1.92TB@9000"], serverCount: ["6"]});
    const [purchase] = listPurchases(grown.current, grown.catalog, getFirstOrder(grown));

    expect(purchase).toMatchObject({owned: 4, quantity: 2, unitPrice: 9_000, upfront: 2 * 9_000});
    expect(grown.money).toMatchObject({atStart: 2 * 9_000, alreadyPaid: 4 * 6_000});
    expect(grown.months[5]?.paid?.byMonth).toBe(grown.current.cost?.eachMonth.plan);
  });

  test("applies to the replacement of approved servers", () => {
    expect(forecast({...approved, server: ["16x64:1.92TB@9000"], horizon: 72}).money?.later).toBe(4 * 9_000);
  });

  test("leaves approved hard drives at the price paid", () => {
    const input = approve({
      ...servers,
      clusters: 600,
      centraliseMetrics: true,
      objectRetentionDays: 3_000,
      seriesEstimate: "openshift",
      server: [],
      prices: {}
    });
    const repriced = forecast({...input, prices: {"onprem/drives-usd": 20_000}});
    expect(repriced.current.cost?.lines.some(({kind}) => kind === "drives")).toBe(true);
    expect(repriced.money?.tco).toBe(input.approved?.tco);
  });

  test("or depreciation period changes no payment for approved servers", () => {
    const prices = {...servers.prices, "onprem/amortisation-months": 36};
    expect(listPayments({...approved, prices})).toEqual(listPayments(approved));
  });

  test.each(["aws", "gcp"] as const)("changes no payment for an approved commitment on %s", (provider) => {
    const input = approve({clusters: 100, provider, commitment: "3yr", growthPercent: 0});
    const compute = forecast(input).current.cost?.lines.filter(({kind}) => kind === "compute") ?? [];
    const prices = Object.fromEntries(compute.map(({priceId, unitPrice}) => [priceId, unitPrice.plan / 2]));
    expect(listPayments({...input, prices}).slice(0, 36)).toEqual(listPayments(input).slice(0, 36));
  });
});

describe("hypervisor licenses", () => {
  const ownHosts = joinHostTypes([
    {region: "", spec: {hosts: 1, cores: 24, memoryGiB: 256, diskTB: 4}},
    {region: "", spec: {hosts: 2, cores: 32, memoryGiB: 512, diskTB: 8}}
  ]);
  const mixed = forecast({...servers, ownHosts, server: ["48x384:7.68TB"]});

  test("cover the cores of each server model", () => {
    const row = buildOrderTable(mixed).rows.find(({product}) => product.kind === "license");
    expect(row).toMatchObject({opening: 24 + 2 * 32, added: [48, 0, 0], held: [136, 136, 136]});
  });

  test("are totaled over all models in the order", () => {
    expect(mixed.orders.find(({kind}) => kind === "license")).toMatchObject({quantity: 48, total: 24 + 2 * 32 + 48});
  });
});

describe("withdrawing an approval", () => {
  const first = approve(servers);
  const second = approve({...first, serverCount: ["6"]});
  const withdraw = (input: ScenarioInput) => ({...input, ...withdrawApproval(forecast(input).growth.scenario)});
  const countPending = (input: ScenarioInput) =>
    sum(listPendingItems(forecast(input)), ({kind, quantity}) => (kind === "server" ? quantity : 0));

  test("restores the previous one, with its undelivered order", () => {
    expect(countPending(second)).toBe(6);
    expect(withdraw(second)).toMatchObject({approved: first.approved, owned: null});
    expect(countPending(withdraw(second))).toBe(4);
  });

  test("can be repeated back to the first", () => {
    const third = approve({...second, serverCount: ["7"]});
    expect(withdraw(third).approved).toEqual(second.approved);
    expect(withdraw(withdraw(withdraw(third)))).toMatchObject({approved: null, owned: null});
  });

  test("keeps a correction that was made between the two", () => {
    const {design} = first.approved as Approval;
    const owned = {...design, hosts: design.hosts.map((hosts) => ({...hosts, count: 3}))};
    expect(withdraw(approve({...first, owned}))).toMatchObject({approved: first.approved, owned});
  });
});

test("a second approval keeps the start and the TCO on screen, although the plan recorded an earlier start", () => {
  const july = (input: ScenarioInput) => forecastGrowth(input, getCatalog(input), "2027-07-15");
  const grown = {...approve({...servers, start: "2027-01-01"}), clusters: 400};
  const shown = july(grown);
  const approved = july({...grown, ...approvePlan(shown)});

  expect([shown.growth.start, approved.growth.start]).toEqual(["2027-08-01", "2027-08-01"]);
  expect(approved.money?.tco).toBeCloseTo(Number(shown.money?.tco), 0);
});
