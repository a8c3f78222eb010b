// Checks that an approval is a record in its own currency, and that only what was entered or approved is owned.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {buildActionPlan} from "../../../../src/lib/analyses/growth/actions.js";
import {approvePlan} from "../../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {buildLimitUtilizationForecast} from "../../../../src/lib/analyses/growth/limits-forecast.js";
import {buildCostSummaryRows, type ForecastCostTotals} from "../../../../src/lib/analyses/growth/money.js";
import {getOrder} from "../../../../src/lib/analyses/growth/orders/schedule.js";
import {judgeRunningCluster} from "../../../../src/lib/analyses/growth/running-cluster.js";
import {buildOrdersForecast} from "../../../../src/lib/analyses/queries/orders.js";
import type {Approval} from "../../../../src/lib/inputs/scenario/approval.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {parseSavedScenarios, serializeSavedScenarios} from "../../../../src/lib/inputs/scenario/file.js";
import {applyLegacyDefaults} from "../../../../src/lib/inputs/scenario/legacy-defaults.js";
import {formatScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {HYPERVISOR_LICENSE_PRICE_ID} from "../../../../src/lib/model/cost/licenses.js";
import {buildPlanExcelFile} from "../../../../src/lib/outputs/excel-files.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";
import {readExcelFile} from "../../../support/excel.js";
import {readPurchaseCsv} from "../../../support/tables.js";

const TODAY = "2027-01-15";
const forecast = (input: ScenarioInput) => forecastGrowth(input, getCatalog(input), TODAY);
const approve = (input: ScenarioInput): ScenarioInput => ({...input, ...approvePlan(forecast(input))});

/** Returns the rows of the purchase list up to the total of its first order. */
function readFirstOrder(input: ScenarioInput) {
  const rows = readPurchaseCsv(forecast(input));
  return rows.slice(0, rows.findIndex(({Item}) => Item?.startsWith("Total")) + 1);
}
const readItems = (input: ScenarioInput) =>
  readFirstOrder(input)
    .slice(0, -1)
    .map(({"Sized for": _, ...row}) => row);

const servers: ScenarioInput = {
  clusters: 600,
  provider: "vsphere",
  hosts: "new",
  centraliseMetrics: true,
  currency: {GBP: 0.74},
  server: ["32x384:7.68TB@21000GBP"]
};

describe("an approved order of servers", () => {
  const approved = approve(servers);
  const count = Number(readItems(servers).find(({Item}) => Item === "Server")?.Quantity);

  test.each<[string, ScenarioInput]>([
    ["nothing", {}],
    ["a larger fleet", {clusters: 720}],
    ["another server price", {server: ["32x384:7.68TB@30000GBP"]}],
    ["a longer lead time and horizon", {leadMonths: 6, horizon: 48}],
    ["another exchange rate", {currency: {GBP: 0.76}}]
  ])("keeps the rows of its purchase list after %s", (_, change) => {
    expect(readItems({...approved, ...change})).toEqual(readItems(servers));
  });

  test("states its amount in pounds when the plan is in euros", () => {
    const server = readItems({...approved, currency: {EUR: 0.9}}).find(({Item}) => Item === "Server");
    expect(server?.Notes).toContain(`Approved at £${(21_000 * count).toLocaleString("en-US")}`);
  });

  test("has a later license price beside it, which the TCO includes", () => {
    // £74 per core and year, for 32 cores per server.
    const priced = {...approved, prices: {[HYPERVISOR_LICENSE_PRICE_ID]: 100}};
    const amount = `£${(74 * 32 * count).toLocaleString("en-US")} per year`;
    expect(readItems(priced).find(({Item}) => Item === "Hypervisor license")).toMatchObject({
      "Monthly (GBP)": "",
      Notes: `Not priced. Now priced at ${amount}`
    });
    expect(buildOrdersForecast(forecast(priced)).sinceApproval).toEqual([
      `Hypervisor license: now priced at ${amount}.`
    ]);
    expect(Number(forecast(priced).money?.tco) - Number(forecast(approved).money?.tco)).toBeGreaterThanOrEqual(
      3 * 100 * 32 * count - 1
    );
  });

  test("has a short delivery beside it, also after the missing server is approved", () => {
    const {design} = approved.approved as Approval;
    const short = {...approved, owned: {...design, hosts: design.hosts.map((hosts) => ({...hosts, count: count - 1}))}};
    const countOrdered = (input: ScenarioInput) =>
      sum(getOrder(forecast(input), 0), ({kind, quantity}) => (kind === "server" ? quantity : 0));

    expect(readItems(short)).toEqual(readItems(servers));
    expect([countOrdered(short), countOrdered(approve(short))]).toEqual([1, 0]);
    for (const input of [short, approve(short)])
      expect(readFirstOrder(input).at(-1)?.Notes).toContain("Not delivered: Server × 1 in region-1");
  });

  test("from release 1.0.0 takes its file's currency, and gains no items or prices", () => {
    const {currency: _currency, itemized: _itemized, ...record} = approved.approved as Approval;
    const stored = applyLegacyDefaults({...approved, approved: record}, 20);
    const items = readItems({...stored, currency: {GBP: 0.8}, licences: {managementCore: 100}});

    expect(items.find(({Item}) => Item === "Server")?.["Upfront (GBP)"]).toBe(String(21_000 * count));
    expect(items.map(({Item}) => Item)).not.toContain("Switch");
  });

  test("can be saved in the browser", () => {
    const scenarios = [
      {name: "Approved", query: formatScenarioQuery(approve({...approved, clusters: 3_000}), getCatalog(servers))}
    ];
    expect(scenarios[0]?.query.length).toBeGreaterThan(20_000);
    expect(parseSavedScenarios(serializeSavedScenarios({scenarios, unparsedEntries: []})).scenarios).toEqual(scenarios);
  });
});

test("Excel has a server's price exactly as it was entered", async () => {
  const result = forecast({...servers, currency: {EUR: 0.93}, server: ["32x384:7.68TB@21000EUR"]});
  const sheets = await readExcelFile(await buildPlanExcelFile(result.bomPlan, {...result, budget: 1}, ""));
  const [headings = [], server = []] = sheets["Servers and licenses"] ?? [];
  expect(server[headings.indexOf("Unit price, upfront (EUR)")]).toBe(21_000);
});

test("an upfront payment for drives alone is not called a cost that the user entered", () => {
  const {money, catalog} = forecast(servers);
  const [upfront] = buildCostSummaryRows({...(money as ForecastCostTotals), servers: 0, forGrowth: 0}, catalog);
  expect(upfront?.notes).toEqual(["Purchase of hardware."]);
});

describe("a running cluster", () => {
  const ownNodes = {
    controlPlanes: 3,
    controlPlaneVcpu: 8,
    controlPlaneGiB: 32,
    workers: 6,
    workerVcpu: 16,
    workerGiB: 64
  };
  const running: ScenarioInput = {clusters: 60, growthPercent: 0, ownNodes};
  const withTiers: ScenarioInput = {...running, centraliseMetrics: true, etcdNodes: "own"};

  /** Counts the nodes that the user has, that the BOM adds, and that the first order adds. */
  function countNodes(input: ScenarioInput) {
    const result = forecast(input);
    const isNode = ({kind}: {kind: string}) => ["vm", "node", "instance"].includes(kind);
    const {lines} = buildBom(result.plan);
    return {
      total: sum(lines, ({vcpu, quantity}) => (vcpu ? quantity : 0)),
      owned: sum(result.installed, ({product, quantity}) => (isNode(product) ? quantity : 0)),
      added: sum(lines, ({vcpu, quantity, existing = 0}) => (vcpu ? quantity - existing : 0)),
      ordered: sum(getOrder(result, 0), (item) => (isNode(item) ? item.quantity : 0))
    };
  }

  test.each<[string, ScenarioInput]>([
    ["Thanos and dedicated etcd", withTiers],
    ["Thanos in a cloud", {...running, centraliseMetrics: true, provider: "aws"}],
    ["a canary", {...running, upgradeFirst: "canary"}]
  ])("owns its 9 nodes, and orders %s", (_, input) => {
    const {total, ...counts} = countNodes(input);
    expect(total).toBeGreaterThan(9);
    expect(counts).toEqual({owned: 9, added: total - 9, ordered: total - 9});
    expect(countNodes(approve(input))).toEqual({total, owned: total, added: 0, ordered: 0});
  });

  test("has its new nodes and bucket in the purchase list and in Next steps", () => {
    const result = forecast(withTiers);
    const items = readItems(withTiers);
    const {total} = countNodes(withTiers);
    const bucket = buildBom(result.plan).lines.find(({objectTB}) => objectTB)?.objectTB;

    expect(sum(items, ({Unit, Quantity}) => (Unit === "machines" ? Number(Quantity) : 0))).toBe(total - 9);
    expect(items.find(({Unit}) => Unit === "TB")?.Quantity).toBe(String(bucket));
    expect(buildActionPlan(result, result.catalog).map(({what}) => what)).toContain(
      `Add ${total - 9} nodes for Dedicated etcd and Thanos`
    );
  });

  test("has licenses for today's workload clusters, and orders those for its growth", () => {
    // Each cluster has 17 workers with 8 vCPU, and 150 clusters grow to 180.
    const items = readItems({clusters: 150, machines: 3_000, ownNodes: {...ownNodes, workers: 3}});
    expect(items.find(({Item}) => Item?.endsWith("workload clusters"))?.Quantity).toBe(String(30 * 17 * 8));
  });

  test("is judged without the tiers that it lacks, and has one capacity", () => {
    const nodes = {...ownNodes, workerVcpu: 8, workerGiB: 32};
    const result = forecast({clusters: 150, platform: "cluster-api", centraliseMetrics: true, ownNodes: nodes});
    const {capacity, capacities} = buildOrdersForecast(result);
    expect(judgeRunningCluster(result)).toBe("fits");
    expect(capacities["platform@region-1"]).toBe(`Full at ${capacity.enough}`);
  });

  test("orders a canary that is added after an approval", () => {
    const {total, ordered} = countNodes({...approve(running), upgradeFirst: "canary"});
    expect(ordered).toBe(total - 9);
    expect(ordered).toBeGreaterThan(0);
  });

  test("orders only the 3 etcd nodes if it already runs Thanos", () => {
    expect(countNodes({...withTiers, runningTiers: ["thanos"]})).toMatchObject({added: 3, ordered: 3});
  });

  test("from release 1.0.0 keeps the tiers that it counted as owned, and orders one that is turned on later", () => {
    expect(countNodes(applyLegacyDefaults(withTiers, 20))).toMatchObject({added: 0, ordered: 0});
    expect(countNodes({...applyLegacyDefaults(running, 20), etcdNodes: "own"})).toMatchObject({added: 3, ordered: 3});
  });
});

test("Limits dates the etcd quota by its measured growth", () => {
  // On January 1, 2027, the database has 1,600 MB, and it grows by 300 MB per month.
  const etcd = {etcdQuotaGiB: 4, etcdDbMB: 1_600, etcdGrowthMB: 300, snapshotYear: 2027};
  const ownNodes = {
    controlPlanes: 3,
    controlPlaneVcpu: 16,
    controlPlaneGiB: 64,
    workers: 9,
    workerVcpu: 16,
    workerGiB: 64
  };
  const result = forecast({clusters: 400, machines: 6_000, ownNodes: {...ownNodes, ...etcd}});
  const [first] = buildLimitUtilizationForecast(result).resources;

  // The alert threshold is 75% of 4 GiB, or 3,221 MB, which takes 5.4 months. February 2030 is 37 months away.
  const june = result.months.find(({fleet}) => fleet.date === "2027-06-01")?.fleet;
  expect(first).toMatchObject({id: "etcd-db", runsOut: "2027-06-01", clusters: june?.clusters});
  expect(first?.later).toBeCloseTo(1_600 + 37 * 300, -2);
});
