import {sum} from "d3";
import {describe, expect, test} from "vitest";
import {listScenarioSettingsForPrintout} from "../../../../src/lib/analyses/compare/assumptions.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {buildOrderBom} from "../../../../src/lib/analyses/growth/order-bom.js";
import {getFirstOrder} from "../../../../src/lib/analyses/growth/orders/pending.js";
import {isHardwarePurchase, listPurchases} from "../../../../src/lib/analyses/growth/orders/purchases.js";
import {getOrder} from "../../../../src/lib/analyses/growth/orders/schedule.js";
import {USD} from "../../../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {formatPlanReport} from "../../../../src/lib/outputs/plan-text.js";
import {buildQuoteRequestRows, defineQuoteSheet} from "../../../../src/lib/outputs/quote-request.js";
import {readPurchaseCsv} from "../../../support/tables.js";
import {xlOnNkp} from "../../../support/xl.js";
import {buildPricedPlan, catalogForScenario} from "../bom/plans.js";

const TODAY = "2026-12-29";

const nkp: ScenarioInput = {
  clusters: 250,
  machines: 5_000,
  regions: ["region-1", "region-2"].map((name) => ({name, share: 0.5})),
  platform: "nkp",
  edition: "ultimate",
  centraliseMetrics: true,
  hosts: "new",
  sizedFor: "today"
};
const prices = {licences: {fleetCore: 200, managementCore: 500}, prices: {"onprem/licence-usd-per-core": 350}};

function buildPurchases(input: ScenarioInput) {
  const catalog = catalogForScenario(input);
  const plan = buildPricedPlan(input);
  const forecast = forecastGrowth(input, catalog, TODAY);
  const purchases = listPurchases(plan, catalog, getFirstOrder(forecast));
  return {
    plan,
    catalog,
    forecast,
    purchases,
    quote: buildQuoteRequestRows(forecast)
  };
}

const listToday = (input: ScenarioInput) => listPurchases(buildPricedPlan(input), catalogForScenario(input));

describe.each<[string, ScenarioInput]>([
  ["NKP", nkp],
  ["NKP with license prices", {...nkp, ...prices}],
  ["XL", {...xlOnNkp, hosts: "new"}],
  ["a fast scale-out", {...nkp, clusters: 700, machines: 14_000, to: 9_000, horizon: 17}],
  ["bare metal", {clusters: 300, provider: "metal3", hosts: "new", bareMetal: true}]
])("the purchases for %s", (_, input) => {
  const {plan, catalog, forecast, purchases, quote} = buildPurchases(input);

  test("add up to the forecast's first order", () => {
    expect(sum(purchases, ({upfront}) => upfront)).toBeCloseTo(Number(forecast.money?.atStart), 2);
    expect(sum(purchases, ({kind, quantity}) => (kind === "server" ? quantity : 0))).toBe(forecast.money?.servers);
  });

  test("license every core of the servers, as the order schedule does", () => {
    const cores = sum(purchases, ({kind, quantity, specification}) =>
      kind === "server" && !input.bareMetal ? quantity * Number.parseInt(specification, 10) : 0
    );

    expect(sum(purchases, ({kind, quantity}) => (kind === "hypervisor-license" ? quantity : 0))).toBe(cores);
    expect(sum(getOrder(forecast, 0), ({kind, quantity}) => (kind === "license" ? quantity : 0))).toBe(cores);
  });

  test("are in the request for quote, apart from unpriced workload licenses, with the schedule's dates and without prices", () => {
    const {orderBy, neededBy} = getOrder(forecast, 0).find(({kind}) => kind === "server") ?? {};
    for (const {kind, specification, region, quantity, unit, unitPrice} of purchases)
      expect(
        quote.filter((row) => row.specification?.startsWith(specification) && row.region === region)
      ).toMatchObject(kind === "workload-license" && unitPrice === undefined ? [] : [{quantity, unit}]);
    for (const row of quote) expect(row).toMatchObject({orderBy, neededBy});
    const cells = Object.values(defineQuoteSheet(quote, USD).columns).flatMap((getCell) => quote.map(getCell));
    expect(JSON.stringify(cells)).not.toMatch(/\$|free|not priced|for growth|upfront|unitPrice/i);
  });

  test("are in the purchase list, whose upfront cost is the BOM's", () => {
    const rows = readPurchaseCsv(forecast);
    for (const {name, region, quantity} of listPurchases(forecast.plan, catalog, getFirstOrder(forecast)))
      expect(rows).toContainEqual(
        expect.objectContaining({Item: name, Region: region || "All", Quantity: String(quantity)})
      );
    expect(Number(rows.find(({Item}) => Item === "Total")?.["Upfront (USD)"])).toBeCloseTo(
      sum(buildOrderBom(forecast).lines, ({upfront}) => upfront),
      2
    );
  });

  test("come before the node pools in the terminal report", () => {
    expect(formatPlanReport(withoutOrder(plan), catalog, forecast)).toMatch(/^Servers.*:\n[\s\S]*^Bill of materials/m);
  });
});

describe("the utilization of servers", () => {
  test("counts one server as down", () => {
    const plan = buildPricedPlan({clusters: 300, provider: "metal3", hosts: "new", bareMetal: true});
    const [server] = listPurchases(plan, catalogForScenario(plan.scenario)).filter(isHardwarePurchase);

    // Each bare-metal node occupies one server.
    expect(server?.fullest).toMatchObject({
      resource: "servers",
      used: plan.provisioned?.totals.instances.plan,
      capacity: Number(server?.quantity) - 1
    });
  });
});

describe("licenses", () => {
  // Each cluster has three control plane machines, which leaves 4,250 workers with 8 vCPU, or 4 cores.
  const WORKER_CORES = 17_000;

  test("have quantities without a price", () => {
    const vcpu = sum(buildPricedPlan(nkp).provisioned?.lines ?? [], ({role, count, vcpu}) =>
      ["control-plane", "etcd", "object-store"].includes(role) ? 0 : count.plan * vcpu.plan
    );

    expect(listToday(nkp).slice(-2)).toMatchObject([
      {name: "NKP Ultimate license, management plane", quantity: vcpu, unit: "vCPU", unitPrice: undefined},
      {name: "NKP Ultimate license, workload clusters", quantity: 2 * WORKER_CORES, unit: "vCPU", unitPrice: undefined}
    ]);
  });

  test("are counted in the unit that the user priced", () => {
    expect(listToday({...nkp, licences: {fleetVcpu: 0}}).at(-1)).toMatchObject({
      quantity: 2 * WORKER_CORES,
      unit: "vCPU",
      unitPrice: 0
    });
  });

  test("are omitted for an open source platform on existing hosts", () => {
    expect(listToday({clusters: 60, provider: "vsphere", hosts: "existing"})).toEqual([]);
  });

  test("do not count Prism Central as management nodes", () => {
    const count = (input: ScenarioInput) => listToday(input).find(({kind}) => kind === "management-license")?.quantity;
    expect(count({...nkp, includeVmManagers: true})).toBe(count(nkp));
  });

  test("of workload clusters are a separate total that changes no other", () => {
    const without = buildPurchases(nkp);
    const {plan, catalog, forecast} = buildPurchases({...nkp, licences: {fleetCore: 200}});

    expect(plan.cost?.workloadLicenses?.month.plan).toBeCloseTo((WORKER_CORES * 200) / 12, 2);
    expect(plan.cost?.month).toEqual(without.plan.cost?.month);
    expect(forecast.money).toEqual(without.forecast.money);
    expect(formatPlanReport(withoutOrder(plan), catalog, forecast)).toContain(
      "Excludes $283,333/month in workload cluster licenses"
    );
  });

  test("for the hypervisor cost the price per core in use", () => {
    const license = listToday({...nkp, ...prices}).find(({kind}) => kind === "hypervisor-license");

    expect(license?.unitPrice).toBe(350);
    expect(license?.monthly).toBeCloseTo((Number(license?.quantity) * 350) / 12, 2);
  });

  test("are listed in the assumptions without IDs", () => {
    const input = {...nkp, ...prices, machineSizes: {workerVcpu: 16}};
    const settings = listScenarioSettingsForPrintout(buildPricedPlan(input).scenario, catalogForScenario(input), TODAY);
    expect(JSON.stringify(settings)).not.toMatch(/fleetCore|managementCore|workerVcpu|licence/);
  });
});

describe("the request for quote", () => {
  test.each([
    ["nutanix", "Prism Central", /Nutanix Cloud Infrastructure/],
    ["vsphere", "vCenter", /VMware vSphere/]
  ] as const)("names the hypervisor on %s, and the VM manager if it was added", (provider, manager, hypervisor) => {
    const {quote} = buildPurchases({...nkp, provider, includeVmManagers: true});

    expect(buildPurchases({...nkp, provider}).quote.map(({name}) => name)).not.toContain(manager);
    expect(quote.find(({name}) => name === "Hypervisor license")?.specification).toMatch(hypervisor);
    expect(quote.filter(({name}) => name === manager).map(({region}) => region)).toEqual(["region-1", "region-2"]);
  });

  test("lists the workload cluster licenses once they have a price", () => {
    const listLicenses = (input: ScenarioInput) =>
      buildPurchases(input).quote.filter(({name}) => name.endsWith("workload clusters"));

    expect(listLicenses(nkp)).toEqual([]);
    expect(listLicenses({...nkp, licences: {fleetVcpu: 100}})).toHaveLength(1);
  });

  test("specifies disks for the end of the forecast", () => {
    const input: ScenarioInput = {platform: "rancher", provider: "vsphere", hosts: "new"};
    const {quote, forecast} = buildPurchases(input);
    const [first, last] = [0, -1].map((index) =>
      forecast.periods.at(index)?.plan.bill.find(({hostsEtcd}) => hostsEtcd)
    );

    expect(last?.iops).toBeGreaterThan(first?.iops ?? Infinity);
    expect(quote.find(({name}) => name === "Server")?.requirements).toContain(
      `${last?.iops?.toLocaleString("en-US")} `
    );
  });
});
