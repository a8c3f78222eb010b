// Checks the on-premises prices and power draw against their sources.

import {describe, expect, test} from "vitest";
import {listPurchaseNotes, listPurchases} from "../../../../src/lib/analyses/growth/orders/purchases.js";
import {withPriceBooks} from "../../../../src/lib/inputs/catalog/catalog-prices.js";
import {getRowById} from "../../../../src/lib/inputs/catalog/lookup.js";
import type {PriceBook} from "../../../../src/lib/inputs/catalog/price-books.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {loadCustomPriceBook} from "../../../../src/lib/model/cost/custom-price-book.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {onprem} from "../../../support/priced.js";

const book = onprem.prices as PriceBook;
const getRow = (name: string) => getRowById(book.host, `onprem/${name}`, "onprem.csv");
const newServers: ScenarioInput = {clusters: 60, provider: "vsphere", hosts: "new", growthPercent: 0};
const findLine = ({cost}: Plan, kind: string) => cost?.lines.find((line) => line.kind === kind);

describe("volatile prices", () => {
  // SSD: VDURA's index of August 2026, and SabrePC's listings. RAM: a Citi forecast, a spot index and retail listings.
  test.each([
    {name: "usd-per-tb", near: [22_600 / 30.72, 22_600 / 30], all: [13_993.5 / 30.72, 18_286.26 / 15.36]},
    {name: "usd-per-gib", near: [2_058 / 64, 4_062.55 / 96], all: [1_586 / 64, 4_066.95 / 64]}
  ])("$name follows its sources, and its range covers them", ({name, near, all}) => {
    const {low, likely, high} = getRow(`parts/${name}`);
    expect(likely).toBeGreaterThan(Math.min(...near));
    expect(likely).toBeLessThan(Math.max(...near));
    expect(low).toBeLessThan(Math.min(...all));
    expect(high).toBeGreaterThan(Math.max(...all));
  });

  test("are due for review within three months of their reading", () => {
    const volatile = book.host.filter(({id}) => /(parts\/usd-per-(gib|tb)|server-usd|drives-usd)$/.test(id));
    const read = Date.parse(getRowById(onprem.sources, "vdura-ssd", "sources.csv").read ?? "");
    expect(volatile).toHaveLength(8);
    for (const {reviewBy} of volatile) expect(Date.parse(reviewBy) - read).toBeLessThanOrEqual(92 * 86_400_000);
  });

  test.each<[string, ScenarioInput, string | undefined]>([
    ["built-in parts", {}, "Estimated price as of August 2026"],
    ["the user's SSD price", {prices: {"onprem/parts/usd-per-tb": 500}}, "Estimated price as of October 2026"],
    ["a quote", {server: ["32x256:7.68TB@20000"]}, undefined]
  ])("date a server with %s", (_, input, expected) => {
    const [notes] = listPurchases(plan({...newServers, ...input}, onprem), onprem).map(listPurchaseNotes);
    expect(notes?.find((note) => note.startsWith("Estimated"))).toBe(expected);
  });
});

describe("one basis for all servers", () => {
  test.each([
    ["16-cores/", 4_000 + 16 * 85 + 128 * 35 + 3.84 * 750],
    ["32-cores/", 4_000 + 32 * 85 + 192 * 35 + 3.84 * 750],
    ["one-socket/", 4_000 + 64 * 85 + 256 * 35 + 7.68 * 750],
    ["", 4_000 + 96 * 85 + 7_900 + 384 * 35 + 19.2 * 750],
    ["two-sockets/", 4_000 + 128 * 85 + 7_900 + 512 * 35 + 15.36 * 750]
  ])("prices onprem/%sserver-usd as its parts", (model, usd) => {
    expect(getRow(`${model}server-usd`).likely).toBe(100 * Math.round(usd / 100));
  });

  test.each([{}, {"onprem/support-rate": 0.08}])("charges an existing host as much as a new one, with %j", (prices) => {
    const bought = plan({...newServers, prices, server: ["96x384:19.2TB"]}, onprem).cost;
    const share = findLine(plan({...newServers, prices, hosts: "existing"}, onprem), "hosts");
    // Seven existing hosts also pay for their spare.
    const perHost = ((share?.unitPrice.plan ?? 0) * 7) / 8;
    expect(perHost).toBeCloseTo((bought?.month.plan ?? 0) / (bought?.hosts[0]?.hosts.plan ?? 0), 1);
  });
});

describe("a server's power draw", () => {
  const getWatts = (input: ScenarioInput) => {
    const [servers] = plan({...newServers, provider: "metal3", bareMetal: true, ...input}, onprem).cost?.hosts ?? [];
    return (servers?.watts ?? 0) / (servers?.hosts.plan ?? 0);
  };

  // In SPECpower, single-socket Xeon Scalable and EPYC servers drew up to 99.5 W when idle, and 106 W or more at half load.
  test("is at least that of an idle single-socket server", () => {
    expect(getWatts({server: ["8x64:1.92TB"]})).toBe(100);
  });

  test("follows the parts of a larger server", () => {
    expect(getWatts({server: ["32x256:3.84TB"]})).toBeCloseTo(64 * 2.12 + 256 * 0.392 + 3.84 * 1.2);
  });

  test("follows the user's figures below the minimum", () => {
    const prices = {"onprem/watts-idle-per-thread": 1, "onprem/watts-full-per-thread": 1};
    expect(getWatts({server: ["8x64:1.92TB"], prices})).toBeCloseTo(16 + 64 * 0.392 + 1.92 * 1.2);
  });
});

describe("a price book that was downloaded from 0.8.0", () => {
  const planWith = (rows: string) => {
    const {book: own} = loadCustomPriceBook(`id,low,likely,high,source\n${rows}`, book);
    return plan(newServers, withPriceBooks(onprem, [own]));
  };

  test("keeps its prices, and its unedited rows are no quotes", () => {
    const planned = planWith(
      [
        "onprem/16-cores/server-usd,7500,10000,15000,headroom",
        "onprem/support-rate,0.05,0.1,0.15,headroom",
        "onprem/parts/usd-per-tb,150,365,550,servernews-ssd"
      ].join("\n")
    );
    const {cores = 0, memoryGiB = 0, diskTB = 0} = planned.cost?.hosts[0] ?? {};
    expect(findLine(planned, "server")?.unitPrice.plan).toBeCloseTo(
      (4_000 + 85 * cores + 35 * memoryGiB + 365 * diskTB) / 60
    );
    expect(findLine(planned, "support")?.month.plan).toBe(0);
  });

  test("buys the server whose price the user edited", () => {
    const planned = planWith("onprem/server-usd,30000,33000,52500,37signals");
    expect(findLine(planned, "server")?.unitPrice.plan).toBe(33_000 / 60);
  });
});
