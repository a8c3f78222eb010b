// Checks that servers which release 0.8.0 sized for Ceph or RF3 are still enough. That release wrote the approvals.

import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {approvePlan} from "../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../src/lib/analyses/growth/forecast.js";
import {getOrder} from "../src/lib/analyses/growth/orders/schedule.js";
import {withPriceBooks} from "../src/lib/inputs/catalog/catalog-prices.js";
import type {PriceBook} from "../src/lib/inputs/catalog/price-books.js";
import type {Approval} from "../src/lib/inputs/scenario/approval.js";
import type {ScenarioInput} from "../src/lib/inputs/scenario/fields.js";
import {parseScenarioFile} from "../src/lib/inputs/scenario/file.js";
import {loadCustomPriceBook} from "../src/lib/model/cost/custom-price-book.js";
import {listNotices} from "../src/lib/notices/plan-notices.js";
import {getCatalog} from "./sizing-properties/fleets.js";

const saved: {name: string; file: ScenarioInput & {approved: Approval}}[] = readFileSync(
  new URL("./released/storage-0.8.0.jsonl", import.meta.url),
  "utf8"
)
  .trim()
  .split("\n")
  .map((line) => JSON.parse(line));

const catalog = getCatalog({});
// That release counted too little for NKP's Rook Ceph and nothing for its observers, whose workers can need a server.
const open = (file: object) =>
  parseScenarioFile(
    JSON.stringify({components: {"nkp-ceph": 0, "nkp-observer": 0}, tenants: {nkp: 0}, ...file}),
    catalog
  ).input;
const forecast = (input: ScenarioInput, tables = catalog) => forecastGrowth(input, tables, "2026-12-30");

describe.each(saved)("$name", ({file}) => {
  const {approved, ...settings} = file;

  test("needs no hardware once approved, and no order once approved again", () => {
    const input = open(file);
    const first = forecast(input);
    // That release left a small store gateway no memory headroom, and the controllers no room for their standby. Both
    // can need VMs on the same servers.
    const isCorrected = (role = "") => ["thanos-store", "platform"].includes(role);
    expect(getOrder(first, 0).filter(({kind, role}) => kind !== "vm" || !isCorrected(role))).toEqual([]);
    expect(getOrder(forecast({...input, ...approvePlan(first)}), 0)).toEqual([]);
  });

  test("fits on the servers that the user chose", () => {
    const {hosts} = approved.design;
    const chosen = {server: [hosts[0]?.model], serverCount: hosts.map(({region, count}) => `${region}:${count}`)};
    const {plan, bomPlan} = forecast(open({...settings, ...chosen}));
    expect(listNotices(plan).map(({code}) => code)).not.toContain("servers-too-small");
    expect(bomPlan.ordered.cost?.hosts.map((each) => [each.hosts.plan, each.drives.plan])).toEqual(
      hosts.map(({count, withDrives}) => [count, withDrives])
    );
  });
});

describe("RF3 in a custom price book", () => {
  const {book} = loadCustomPriceBook("id,usd\nonprem/replication-factor,3", catalog.prices as PriceBook);
  const custom = withPriceBooks(catalog, [book]);
  const {prices: _, ...file} = saved.find(({name}) => name === "RF3")?.file ?? {};

  test("keeps the one spare of an approval from 0.8.0", () => {
    const result = forecast(open(file), custom);
    expect(result.plan.cost?.hosts[0]?.reserve).toBe(1);
    expect(getOrder(result, 0)).toEqual([]);
  });

  test("keeps the two spares of a new approval", () => {
    const input: ScenarioInput = {clusters: 60, hosts: "new"};
    const approved = {...input, ...approvePlan(forecast(input, custom))};
    expect(forecast(approved, custom).plan.cost?.hosts[0]?.reserve).toBe(2);
  });
});
