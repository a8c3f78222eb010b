// Checks that the BOM, the server table, the purchase list and the memo agree with the ledger once the user has hardware.

import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../../src/lib/analyses/bom/bom.js";
import {sumBomLines} from "../../../src/lib/analyses/bom/groups.js";
import {describeRequestedDecision} from "../../../src/lib/analyses/compare/decision.js";
import {buildActionPlan} from "../../../src/lib/analyses/growth/actions.js";
import {approvePlan} from "../../../src/lib/analyses/growth/approve.js";
import {forecastGrowth, type GrowthForecast} from "../../../src/lib/analyses/growth/forecast.js";
import {buildCostSummaryRows} from "../../../src/lib/analyses/growth/money.js";
import {buildOrderBom} from "../../../src/lib/analyses/growth/order-bom.js";
import {sumQuantity} from "../../../src/lib/analyses/growth/orders/describe.js";
import {itemizeOrder} from "../../../src/lib/analyses/growth/orders/itemize.js";
import {getFirstOrder} from "../../../src/lib/analyses/growth/orders/pending.js";
import {listPurchases} from "../../../src/lib/analyses/growth/orders/purchases.js";
import {getOrder} from "../../../src/lib/analyses/growth/orders/schedule.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {HYPERVISOR_LICENSE_PRICE_ID} from "../../../src/lib/model/cost/licenses.js";
import {withoutOrder} from "../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {listWarnings} from "../../../src/lib/notices/plan-notices.js";
import {buildQuoteRequestRows} from "../../../src/lib/outputs/quote-request.js";
import {getCatalog} from "../../sizing-properties/fleets.js";

const forecast = (input: ScenarioInput): GrowthForecast => forecastGrowth(input, getCatalog(input), "2026-12-29");
const approve = (input: ScenarioInput): ScenarioInput => ({...input, ...approvePlan(forecast(input))});

const fleet = {clusters: 250, centraliseMetrics: true, horizon: 18, sizedFor: "today"} as const;
const newServers: ScenarioInput = {...fleet, hosts: "new"};
const regions = [
  {name: "a", share: 0.5},
  {name: "b", share: 0.5}
];
const committed: ScenarioInput = {...fleet, provider: "aws", commitment: "3yr"};
const fleets: Record<string, ScenarioInput> = {
  servers: {...newServers, oneTimeCosts: {network: 5_000}, prices: {[HYPERVISOR_LICENSE_PRICE_ID]: 100}},
  "regional servers": {...newServers, regions, layout: "regional", clustersPercent: 60},
  "a reservation": fleet,
  "listed hosts": {...fleet, ownHosts: {hosts: 4, cores: 32, memoryGiB: 256, usedPercent: 30}},
  commitments: committed
};

function expectAgreement(input: ScenarioInput): void {
  const result = forecast(input);
  const {catalog, money} = result;
  const planned = plan(input, catalog);
  const order = getOrder(result, 0);
  const upfront = sum(order, (item) => item.upfront);

  const bom = buildOrderBom({bomPlan: withoutOrder(planned), money});
  expect(sumBomLines(bom.lines).upfront).toBeCloseTo(upfront, 1);

  const rows = itemizeOrder(result, 0);
  expect(sum(rows, (row) => row.upfront)).toBeCloseTo(upfront, 1);
  expect(sum(bom.lines, (line) => line.monthly)).toBeCloseTo(Number(money?.eachMonth), 1);

  const quote = buildQuoteRequestRows(result).filter(({approval}) => !approval);
  const servers = sumQuantity(order, "server");
  expect(sum(quote, ({name, quantity}) => (name === "Server" || name === "Host" ? quantity : 0))).toBe(servers);
  if (planned.cost?.hosts.length) {
    const purchases = listPurchases(planned, catalog, getFirstOrder(result));
    const count = (wanted: string) => sum(purchases, ({kind, quantity}) => (kind === wanted ? quantity : 0));
    expect([count("server"), count("drives"), count("hypervisor-license")]).toEqual(
      (["server", "drives", "license"] as const).map((kind) => sumQuantity(order, kind))
    );
  }
}

describe.each(Object.entries(fleets))("an approved plan with %s", (_, input) => {
  test("requests nothing while it is unchanged", () => {
    const approved = approve(input);
    const result = forecast(approved);
    const {catalog, growth} = result;
    expectAgreement(approved);
    expect(itemizeOrder(result, 0)).toEqual([]);
    expect(describeRequestedDecision(result, false)).toMatch(
      /^Approved on .*\. No further purchase needs approval now/
    );
    expect(
      buildActionPlan(result, catalog).filter(({kind, neededBy}) => kind === "order" && neededBy === growth.start)
    ).toEqual([]);
    expect(listWarnings(plan(approved, catalog)).map(({code}) => code)).not.toContain("owned-not-used");
  });

  test.each([120, 330, 520, 900])("orders the same difference everywhere at %i clusters", (clusters) => {
    expectAgreement({...approve(input), clusters});
  });
});

test("servers that the user lists are subtracted from the order", () => {
  const input = {
    ...newServers,
    clusters: 400,
    server: ["16x128:3.84TB"],
    ownHosts: {hosts: 9, cores: 16, memoryGiB: 128, diskTB: 3.84}
  };
  const result = forecast(input);
  const [servers] = listPurchases(plan(input, result.catalog), result.catalog, getFirstOrder(result));
  expectAgreement(input);
  expect(servers?.owned).toBe(9);
  expect(Number(servers?.quantity) - Number(servers?.forGrowth)).toBe(Number(servers?.required) - 9);
  expect(describeRequestedDecision(result, false)).toContain(
    `existing hardware on Nutanix: order ${servers?.quantity} servers`
  );
});

test("running nodes are on the BOM, and are not ordered", () => {
  const ownNodes = {
    controlPlanes: 3,
    controlPlaneVcpu: 8,
    controlPlaneGiB: 32,
    workers: 4,
    workerVcpu: 16,
    workerGiB: 64
  };
  const input = {clusters: 60, ownNodes};
  const result = forecast(input);
  const planned = plan(input, result.catalog);
  expectAgreement(input);
  expect(buildBom(planned).lines).toMatchObject([
    {quantity: 3, existing: 3, vcpu: 8},
    {quantity: 4, existing: 4, vcpu: 16}
  ]);
  expect(buildQuoteRequestRows(result)).toEqual([]);
});

test.each<[string, ScenarioInput, ScenarioInput, RegExp]>([
  ["kind of host", newServers, {hosts: "existing"}, /servers in region-1, because it runs on existing hosts/],
  ["provider", newServers, {provider: "aws"}, /management cluster in region-1 and \d+ servers .* another provider/],
  ["region", fleet, {regions}, /reservation of \d+ vCPU in region-1, because it has no region named region-1/],
  ["cloud", committed, {provider: "azure"}, /commitment for \d+ vCPU of/]
])("warns about unused hardware after a change of %s", (_, input, change, message) => {
  const changed = {...approve(input), ...change};
  const result = forecast(changed);
  const warnings = listWarnings(plan(changed, result.catalog));
  expect(warnings.map((warning) => warning.message).join("\n")).toMatch(message);
  expect(getOrder(result, 0).some(({quantity}) => quantity > 0)).toBe(true);
  expectAgreement(changed);
});

test("the monthly payment names the hypervisor licenses in it", () => {
  const {money, catalog} = forecast(fleets.servers ?? {});
  expect(money && buildCostSummaryRows(money, catalog)[1]?.notes[0]).toMatch(/^Power, rack space and licenses/);
});

test.each(["existing", "new"] as const)("the monthly payment on %s hosts names support only if it is paid", (hosts) => {
  const describeCharges = (prices: Record<string, number>) => {
    const {money, catalog} = forecast({clusters: 100, provider: "vsphere", hosts, prices});
    return money && buildCostSummaryRows(money, catalog)[1]?.notes[0];
  };
  expect(describeCharges({})).toMatch(/^Power and rack space\./);
  expect(describeCharges({"onprem/support-rate": 0.1})).toMatch(/^Power, rack space and support\./);
});

test("the line for growth names the hard drives in its amount", () => {
  const {money, bomPlan} = forecast(newServers);
  const growing = money && {...money, atStart: money.atStart + 1, forGrowth: 1, hasDrivesForGrowth: true as const};
  expect(buildOrderBom({bomPlan, money: growing}).adjustment?.name).toBe("1 server and hard drives for growth");
});

test.each<[string, ScenarioInput]>([
  ["an instance type", {provider: "aws", pools: ["control-plane=3:m6i.2xlarge"]}],
  ["an instance type in the global tier", {provider: "aws", pools: ["thanos-query=2:r6i.2xlarge"]}],
  ["a VM size that is not standard", {pools: ["platform=7:10x44"]}],
  ["a VM size on new servers", {hosts: "new", pools: ["platform=7:10x44"]}]
])("an approved plan with %s orders nothing when it is reopened", (_, choices) => {
  expect(getOrder(forecast(approve({...fleet, ...choices})), 0)).toEqual([]);
});

test("another instance type of the same size replaces the approved instances", () => {
  const approved = approve({...fleet, provider: "aws", pools: ["control-plane=3:m6i.2xlarge"]});
  const order = getOrder(forecast({...approved, pools: ["control-plane=3:m7i.2xlarge"]}), 0);
  expect(order.map(({name, quantity}) => [name, quantity])).toEqual([
    ["m7i.2xlarge", 3],
    ["m6i.2xlarge", -3]
  ]);
});
