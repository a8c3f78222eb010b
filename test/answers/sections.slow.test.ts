// Works through examples of the servers, limits and sentences that a page shows beside the BOM.

import {max, min, sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../src/lib/analyses/bom/bom.js";
import {describeEndpointCost} from "../../src/lib/analyses/bom/endpoints.js";
import {listStorageRows} from "../../src/lib/analyses/bom/storage.js";
import {priceOffer} from "../../src/lib/analyses/designs/offers/offer.js";
import {buildActionPlan} from "../../src/lib/analyses/growth/actions.js";
import {forecastRemainingCapacity, listNearestResources} from "../../src/lib/analyses/growth/capacity-table.js";
import {forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import {isHardwarePurchase, listPurchases} from "../../src/lib/analyses/growth/orders/purchases.js";
import {buildOrderSchedule} from "../../src/lib/analyses/growth/orders/table.js";
import {computeHostingCost} from "../../src/lib/analyses/queries/hosting-cost.js";
import {USD} from "../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {getCapacity} from "../../src/lib/model/plan/capacity.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {summarizeBomTiers} from "../../src/lib/notices/tiers.js";
import {buildHostingTable, describeHostingVerdict} from "../../src/lib/outputs/hosting.js";
import {getCatalog} from "../sizing-properties/fleets.js";
import {aws, onprem} from "../support/priced.js";
import {buildSheet, sumCsvRows} from "../support/sheet.js";
import {xlOnNkp} from "../support/xl.js";
import {serverCases} from "./cases.js";

const TODAY = "2026-12-30";
const GB_PER_GIB = 2 ** 30 / 1e9;

const forecast = (input: ScenarioInput) => forecastGrowth(input, getCatalog(input), TODAY);

/** Compares a plan on premises with AWS. `extraCash` is how much more AWS's yearly payments add up to. */
function compareWithAws(input: ScenarioInput, name: string, discountPercent = 60) {
  const options = [
    {name, book: "onprem", input, isCurrent: true},
    {name: "AWS", book: "aws", input: {...input, priceBook: "aws", discountPercent}, isCurrent: false}
  ] as const;
  const rows = options.map(({input, ...option}) => ({
    ...option,
    input,
    ...(computeHostingCost(forecast(input)) ?? expect.unreachable()),
    moves: "",
    commitment: undefined,
    changes: {},
    isLeading: true
  }));
  const table = buildHostingTable(rows, forecast(input).growth.scenario, USD);
  const [servers = 0, cloud = 0] = sumCsvRows(
    buildSheet(Object.fromEntries(options.map(({name, input}) => [name, input])), TODAY),
    /^Payments: Cash/
  );
  return {verdict: describeHostingVerdict(table), extraCash: `$${(cloud - servers).toLocaleString("en-US")}`};
}
const findRow = (input: ScenarioInput, id: string) =>
  listNearestResources(forecast(input)).find((row) => row.id === id) ?? expect.unreachable(`no row for ${id}`);

describe.each(["small", "retailer", "approved", "corrected"] as const)("the servers of the %s plan", (name) => {
  const {input} = serverCases[name]();
  const {plan: planned} = forecast(input);
  const {lines} = buildBom(planned);

  test("hold the memory and the disks that the BOM lists", () => {
    const bucketGB = planned.cost?.hosts.some(({drives}) => drives.plan)
      ? 0
      : 1_000 * sum(lines, ({objectTB}) => objectTB);
    const diskGB = bucketGB + sum(lines, ({quantity, diskGiB}) => quantity * diskGiB * GB_PER_GIB);
    // The BOM rounds object storage up to 0.1 TB.
    const rounding = bucketGB ? 100 : 1;

    expect(findRow(input, "hosts/memoryGiB").used).toBe(sum(lines, ({quantity, memoryGiB}) => quantity * memoryGiB));
    expect(Math.abs(findRow(input, "hosts/storageGB").used - diskGB)).toBeLessThan(rounding);
  });

  test("have one fullest resource on the Overview and in the BOM", () => {
    const {used = 0, capacity = 1} = listPurchases(planned, onprem).find(isHardwarePurchase)?.fullest ?? {};
    const rows = listNearestResources(forecast(input)).filter(({id}) => id.startsWith("hosts/"));
    expect(Math.abs((max(rows, (row) => row.used / row.maximum) ?? 0) - used / capacity)).toBeLessThan(0.015);
  });
});

describe("an approved plan whose servers have not arrived", () => {
  const approved = serverCases.approved().input;
  const corrected = serverCases.corrected().input;

  test("has the same CPU capacity for any fleet", () => {
    expect(findRow(corrected, "hosts/vcpu").capacity).toBe(findRow(approved, "hosts/vcpu").capacity);
  });

  test("adds no VM before the servers are delivered, 3 months after approval", () => {
    const later = forecast(corrected);
    const vms = buildOrderSchedule(later).filter(({kind, approval}) => kind === "vm" && !approval);
    expect(min(vms, ({neededBy}) => neededBy)).toBe("2027-03-30");
    expect(buildActionPlan(later, onprem).find(({what}) => what.endsWith("on your servers"))?.date).toBe("2027-03-30");
  });

  test("does not count the approved servers as a saving of a cloud", () => {
    const {verdict, extraCash} = compareWithAws(approved, "New servers");
    expect(verdict).toContain(`New servers cost ${extraCash} less than AWS`);
  });
});

test("a cloud that saves only the depreciation of existing hosts names its extra payments", () => {
  const {verdict, extraCash} = compareWithAws({clusters: 120, machines: 2_400}, "Existing hosts", 80);
  expect(verdict).toMatch(/^AWS costs \$[\d,]+ less than existing hosts/);
  expect(verdict).toContain(`${extraCash} more in new payments`);
});

describe("bare metal", () => {
  test.each(["bareMetal", "editedBareMetal"] as const)("runs out when its first pool does (%s)", (name) => {
    const outlook = forecast(serverCases[name]().input);
    const pools = outlook.plan.poolLoads.map(({lineIds}) => getCapacity(outlook.plan).ofPool(lineIds).clusters);
    expect(min(pools, (clusters) => clusters)).toBe(forecastRemainingCapacity(outlook).enough);
  });

  test("fills 64 GiB servers before it adds workers", () => {
    const {input} = serverCases.bareMetal();
    const countWorkers = (scenario: ScenarioInput) => plan(scenario, onprem).bill.find(({role}) => role === "platform");
    const {nodes, memoryGiB} = countWorkers(input) ?? expect.unreachable();

    expect(memoryGiB.plan).toBeLessThanOrEqual(64);
    expect(countWorkers({...input, pools: [`platform=${nodes.plan - 1}`]})?.memoryGiB.plan).toBeGreaterThan(64);
  });

  test("writes as much to disk on more workers", () => {
    const sumWrites = (workers: number) => {
      const planned = plan({...serverCases.bareMetal().input, pools: [`platform=${workers}`]}, onprem);
      return sum(listStorageRows(planned, onprem), ({writeIops}) => writeIops);
    };
    expect(sumWrites(7)).toBe(sumWrites(4));
  });
});

describe("the limits that a fleet reaches first", () => {
  test("include the global tier", () => {
    expect(findRow(xlOnNkp, "machines/thanos").runsOut).not.toBeNull();
  });

  test("count pods without the headroom, which the usable amount leaves", () => {
    const fleet: ScenarioInput = {
      clusters: 300,
      pools: ["platform=12:32x128"],
      growthPercent: 0,
      overrides: {"rule/node-pods": 110}
    };
    const used = (headroomPercent: number) => findRow({...fleet, headroomPercent}, "machines/platform");
    expect(used(30)).toMatchObject({unit: "pods per node", used: used(10).used, maximum: 110});
    expect(used(30).capacity).toBeLessThan(used(10).capacity);
  });
});

describe("a sentence beside the BOM", () => {
  test("does not call a tier needed if the plan leaves it out", () => {
    const {bomPlan} = forecast({...xlOnNkp, provider: "metal3"});
    expect(summarizeBomTiers(bomPlan, onprem).find(({id}) => id === "controllers")).toMatchObject({
      isOn: false,
      why: expect.stringContaining("would cost more")
    });
  });

  test("announces the faster etcd disks of a later period", () => {
    // etcd's hardware guide recommends 500 sequential IOPS under heavy load, and 100 MB/s for large clusters.
    const steps = buildActionPlan(forecast({clusters: 60, sizedFor: "first-order"}), onprem);
    expect(steps.filter(({what}) => what.includes("500 sequential IOPS and 100 MB/s"))).toHaveLength(1);
  });

  test("accounts for the part of a cloud control plane that is not instances or disks", () => {
    const planned = plan({clusters: 300, provider: "aws"}, aws);
    // One Network Load Balancer, and a NAT gateway with its address in each of three zones, for 730 hours.
    const usd = Math.round(730 * (0.0225 + 3 * (0.045 + 0.005)));
    expect(describeEndpointCost(planned, aws)).toContain(`$${usd}/month`);
  });

  test("prices an option in amounts that add up, in the display currency", () => {
    // At this growth, dedicated etcd brings a later server forward, so the price has all four amounts.
    const settings = {growthPercent: 15, seriesEstimate: "openshift", currency: {EUR: 0.9}} as const;
    const input = {...serverCases.retailer().input, ...settings};
    const {price} = priceOffer(input, {etcdNodes: "own"}, onprem, TODAY);
    const [upfront = 0, monthly = 0, tco = 0, later = 0] = Array.from(
      price.matchAll(/([+−])€([\d,]+)/g),
      ([, sign, digits = ""]) => (sign === "+" ? 1 : -1) * Number(digits.replaceAll(",", ""))
    );
    // The later orders have three digits, and each month is rounded.
    expect(Math.abs(upfront + 36 * monthly + later - tco)).toBeLessThan(50 + 36);
  });
});

test("a BOM in another currency adds up to the converted total", () => {
  const planned = plan({clusters: 360, hosts: "new", centraliseMetrics: true}, onprem);
  const usd = planned.cost?.month.plan ?? 0;

  // These rates put the total within a few cents of a half, where rounding each line could tip it.
  for (let cents = 40; cents <= 60; cents++) {
    const rate = (1_409 + (cents + 0.3) / 100) / usd;
    const {lines} = buildBom(planned, {currency: {code: "EUR", rate}});
    expect(Math.round(sum(lines, ({amortized}) => Math.round(100 * amortized)) / 100)).toBe(cents < 50 ? 1_409 : 1_410);
  }
});
