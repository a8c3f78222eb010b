// Checks that an approved order stays in procurement's files until it is delivered, and is never ordered again.

import {readFileSync} from "node:fs";
import {sum} from "d3-array";
import {csvParse} from "d3-dsv";
import {describe, expect, test} from "vitest";
import {approvePlan} from "../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../src/lib/analyses/growth/forecast.js";
import {describeOrders} from "../../../src/lib/analyses/growth/next-order.js";
import {sumQuantity} from "../../../src/lib/analyses/growth/orders/describe.js";
import type {OrderItem} from "../../../src/lib/analyses/growth/orders/item.js";
import {itemizeOrder} from "../../../src/lib/analyses/growth/orders/itemize.js";
import {getOrder} from "../../../src/lib/analyses/growth/orders/schedule.js";
import {buildOrderSchedule, buildOrderTable} from "../../../src/lib/analyses/growth/orders/table.js";
import {describeChangeSinceApproval} from "../../../src/lib/analyses/growth/since-approval.js";
import {buildOrdersForecast} from "../../../src/lib/analyses/queries/orders.js";
import {USD} from "../../../src/lib/common/text/currency.js";
import type {Approval} from "../../../src/lib/inputs/scenario/approval.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {validateScenario} from "../../../src/lib/inputs/scenario/file.js";
import {applyLegacyDefaults} from "../../../src/lib/inputs/scenario/legacy-defaults.js";
import {buildQuoteRequestRows} from "../../../src/lib/outputs/quote-request.js";
import {formatScheduleCsv} from "../../../src/lib/outputs/schedule.js";
import {getCatalog} from "../../sizing-properties/fleets.js";
import {readPurchaseCsv} from "../../support/tables.js";

const forecast = (input: ScenarioInput, today = "2026-12-29") => forecastGrowth(input, getCatalog(input), today);
const approve = (input: ScenarioInput, today?: string): ScenarioInput =>
  validateScenario(JSON.parse(JSON.stringify({...input, ...approvePlan(forecast(input, today))})));

function listFiles(input: ScenarioInput, today?: string) {
  const result = forecast(input, today);
  return {
    result,
    order: readPurchaseCsv(result),
    quote: buildQuoteRequestRows(result),
    schedule: csvParse(formatScheduleCsv(buildOrderSchedule(result), USD).slice(1))
  };
}

const total = (rows: readonly Record<string, string>[], column: string) =>
  Math.round(sum(rows, (row) => Number(row[column])));
const readTotal = (rows: readonly Record<string, string>[], name: string) =>
  total(
    rows.filter(({Item}) => Item === name),
    "Upfront (USD)"
  );
const countQuoted = (input: ScenarioInput, today?: string) =>
  sum(listFiles(input, today).quote, ({name, quantity}) => (name === "Server" ? quantity : 0));

const fleet = {clusters: 450, growthPercent: 40, horizon: 14} as const;
const servers: ScenarioInput = {...fleet, hosts: "new", server: ["32x256:7.68TB@10000"]};
const ownNodes = {controlPlanes: 3, controlPlaneVcpu: 4, controlPlaneGiB: 16, workers: 3, workerVcpu: 8, workerGiB: 32};
const resized: ScenarioInput = {...fleet, provider: "azure", ownNodes};

describe.each<[string, ScenarioInput]>([
  ["servers", {...servers, centraliseMetrics: true, licences: {managementVcpu: 10}, oneTimeCosts: {network: 5_000}}],
  ["VMs", {...fleet, centraliseMetrics: true}],
  ["hosts", {...fleet, ownHosts: {hosts: 2, cores: 32, memoryGiB: 256}}],
  ["committed instances", {...fleet, provider: "aws", commitment: "1yr"}],
  ["larger nodes", resized]
])("approving %s", (_, input) => {
  const before = listFiles(input);
  const after = listFiles(approve(input));

  test("only marks the request for quote", () => {
    const unmark = ({approval, size, ...row}: Partial<OrderItem>) => row;
    expect(after.quote.map(unmark)).toEqual(before.quote.map(unmark));
    expect(after.quote[0]?.approval?.date).toBe("2026-12-29");
    expect(itemizeOrder(after.result, 0)).toEqual([]);
  });

  test("counts the upfront payment once in each file", () => {
    const usd = Math.round(Number(before.result.money?.atStart));
    expect([readTotal(after.order, "Total approved"), readTotal(after.order, "Total to order now")]).toEqual([usd, 0]);
    expect(total(after.schedule, "Approved upfront (USD)")).toBe(usd);
    expect(total(after.schedule, "Upfront (USD)")).toBe(Math.round(Number(before.result.money?.later)));
    expect(buildOrderTable(after.result).approved?.upfront).toBeCloseTo(usd, 0);
  });
});

test.each<ScenarioInput>([
  {...servers, centraliseMetrics: true, licences: {managementVcpu: 10, fleetVcpu: 5}},
  {...servers, prices: {"onprem/licence-usd-per-core": 190}},
  {...fleet, centraliseMetrics: true, licences: {managementCore: 100}},
  {...fleet, prices: {"onprem/usd-per-gib-month": 4}, licences: {managementCore: 100}},
  {...fleet, vmSizes: ["4x16@120", "8x32@200", "16x64@390"]},
  {...fleet, provider: "aws", commitment: "1yr"},
  {...fleet, provider: "gcp", licences: {managementVcpu: 10}}
])("the purchase list and the schedule have one approved monthly total for %j", (input) => {
  const {order, schedule} = listFiles(approve(input));
  const listed = total(
    order.filter(({Item}) => Item === "Total approved"),
    "Monthly (USD)"
  );
  expect(listed).toBeGreaterThan(0);
  expect(total(schedule, "Approved monthly (USD)")).toBe(listed);
});

describe("approved servers", () => {
  const count = countQuoted(servers);
  const approved = approve(servers);

  test("stay listed for the three months of their lead time", () => {
    expect(describeOrders(forecast(approved))).toMatch(`${count} servers approved for delivery by March 29, 2027.`);
    expect(["2027-03-29", "2027-03-30"].map((today) => countQuoted(approved, today))).toEqual([count, 0]);
  });

  test("stay listed when an addition is approved", () => {
    const grown = {...approved, clusters: 2_400};
    const added = sumQuantity(getOrder(forecast(grown, "2027-02-10"), 0), "server");
    const again = approve(grown, "2027-02-10");
    expect(added).toBeGreaterThan(0);
    expect(["2027-02-10", "2027-04-01"].map((today) => countQuoted(again, today))).toEqual([count + added, added]);
  });

  test("give way to a host list that is entered later", () => {
    const listed = {...approved, ownHosts: {hosts: 2, cores: 48, memoryGiB: 512, diskTB: 8}};
    expect(countQuoted(listed)).toBe(sumQuantity(getOrder(forecast(listed), 0), "server"));
  });

  test("are quoted only for the missing ones if the user has fewer", () => {
    const {design} = approved.approved as Approval;
    expect(
      countQuoted({...approved, owned: {...design, hosts: design.hosts.map((hosts) => ({...hosts, count: 2}))}})
    ).toBe(count - 2);
  });
});

// Each release approved servers, VMs and instances at the end of December 2026.
const released = ["0.5.0", "0.6.0", "0.7.0", "0.8.0"].flatMap(
  (release) =>
    readFileSync(`test/released/approvals-${release}.jsonl`, "utf8")
      .trim()
      .split("\n")
      .map((line) => applyLegacyDefaults(validateScenario(JSON.parse(line)), 18)) // They were approved for the earlier metrics volume.
);

test.each(released)("approval %# from an earlier release stays in the files", (input) => {
  const {order: items} = input.approved as Approval;
  const {order, quote, schedule} = listFiles({...input, currency: {}});
  const countMachines = (rows: readonly {unit?: string; quantity?: number}[]) =>
    sum(rows, ({unit = "", quantity = 0}) =>
      /servers|VMs|instances|nodes|machines/.test(unit) ? Math.max(0, quantity) : 0
    );

  expect(schedule.filter(({Status}) => Status).map((row) => Number(row["Added quantity"]))).toEqual(
    items.map(({quantity}) => quantity)
  );
  expect(readTotal(order, "Total approved")).toBe(Math.round(sum(items, ({upfront}) => upfront)));
  // A vendor quotes servers, but not the VMs on them.
  const servers = items.filter(({unit}) => unit === "servers");
  expect(countMachines(quote.filter(({approval, kind}) => approval && kind !== "support"))).toBe(
    countMachines(servers.length ? servers : items)
  );
});

test.each(released.slice(-8))("approval %# from 0.7.0 or 0.8.0 orders nothing more on its forecast", (input) => {
  // Those releases counted too little for Ceph and nothing for the observers, whose workers are rightly ordered now.
  // So is a larger control plane for NKP's own objects and writes.
  const components = {...input.components, "nkp-ceph": 0, "nkp-observer": 0};
  const overrides = {...input.overrides, "writes/nkp/writesPerSecond": 0, "writes/nkp/writesPerClusterHour": 0};
  const order = getOrder(forecast({...input, components, tenants: {nkp: 0}, overrides}), 0);
  expect(order.filter(({quantity}) => quantity > 0)).toEqual([]);
});

describe.each([
  ["today", approve(resized)],
  ["by 0.5.0", released[3] as ScenarioInput],
  ["by 0.6.0", released[7] as ScenarioInput]
])("a resize that was approved %s", (_, approved) => {
  test("is not ordered again", () => {
    expect(getOrder(forecast(approved), 0)).toEqual([]);
    expect(getOrder(forecast(approve(approved)), 0)).toEqual([]);
  });

  test.each([2, 12])("gives way to %i workers that are entered later", (workers) => {
    const {installed} = forecast({...approved, ownNodes: {...ownNodes, workers}});
    expect(installed.find(({product}) => product.name === "Worker node")?.quantity).toBe(workers);
  });
});

test.each<[ScenarioInput, RegExp]>([
  [{serverCount: ["2"]}, /servers including spares, not 2/],
  [{server: ["16x32"]}, /node needs .* a server has/]
])("the order files start with a warning for %j", (choice, message) => {
  const {order, quote} = listFiles({...fleet, hosts: "new", ...choice});
  expect(order[0]?.Notes).toMatch(message);
  expect(quote[0]?.specification).toMatch(message);
});

test("a later review compares TCOs over the same months", () => {
  // Ten clusters a month make 520 by August.
  const approved = approve({clusters: 450, mode: "linear", per: "month", clustersNumber: 10, by: "2029-01-01"});
  const review = (clusters: number) => forecast({...approved, clusters}, "2027-07-29");
  const usd = Math.round(Number(review(800).money?.tco) - Number(review(520).money?.tco));

  expect(describeChangeSinceApproval(review(800))).toContain(
    `$${usd.toLocaleString("en-US")} higher than with 520 clusters`
  );
  expect(describeOrders(review(450))).toMatch(/^If you still have 450 clusters, /);
});

test("the review of a fleet that outgrew its forecast does not contradict itself", () => {
  const regions = ["a", "b"].map((name) => ({name, share: 0.5}));
  const growth = {
    mode: "linear",
    per: "quarter",
    clustersNumber: 300,
    by: "2029-04-01",
    startsOnDelivery: true
  } as const;
  const approved = approve({
    clusters: 2_500,
    machines: 2_500,
    provider: "metal3",
    server: ["16x192:1.92TB"],
    regions,
    ...growth
  });
  const {warnings, capacities, capacity} = buildOrdersForecast(
    forecast({...approved, clusters: 3_335, machines: 3_335}, "2027-07-29")
  );

  expect(warnings).toEqual([]);
  expect(capacities["hosts@a"] ?? capacities["hosts@b"]).toBe(`Full at ${capacity.enough?.toLocaleString("en-US")}`);
});
