import {sum} from "d3";
import {describe, expect, test} from "vitest";
import {forecastGrowth} from "../../../src/lib/analyses/growth/forecast.js";
import {listByVm, type OrderItem} from "../../../src/lib/analyses/growth/orders/item.js";
import {itemizeOrder} from "../../../src/lib/analyses/growth/orders/itemize.js";
import {parseScenarioQuery} from "../../../src/lib/inputs/scenario/link.js";
import {withFleetSize} from "../../../src/lib/model/fleet/projection.js";
import {getPlanHardwareTotals} from "../../../src/lib/model/plan/hardware.js";
import {type Plan, plan} from "../../../src/lib/model/plan/plan.js";
import {pricedCatalog} from "../../support/library.js";
import {sumOrdered} from "../../support/purchases.js";

const catalog = await pricedCatalog("onprem");
const RETAILER =
  "by=2029-01&classes=store:200:3:0:1,dc:30:3:117:1&purchaseMonths=3&mode=milestones&milestones=2029-01:2530:11100";

function buildOrder(query: string) {
  const {input, problems} = parseScenarioQuery(`?${query}&basis=demand&v=8`, catalog);
  expect(problems).toEqual([]);
  const forecast = forecastGrowth(input, catalog, "2026-12-28");
  return {forecast, rows: listByVm(itemizeOrder(forecast, 0))};
}

/** Adds up the first order as its reader would, from the quantities and specifications. */
function sumFirstOrder(rows: readonly OrderItem[]) {
  const total = (growthItem: string, perVm: RegExp) =>
    sum(rows, ({name, specification, quantity}) => {
      if (/license/.test(name)) return 0;
      return quantity * (name === growthItem ? 1 : Number(perVm.exec(specification)?.[1]?.replace(",", "") ?? 0));
    });
  return {
    vcpu: total("CPU", /(\d+) vCPU/),
    memoryGiB: total("RAM", /([\d,]+) GiB RAM/),
    diskGiB: total("Disk", /([\d,]+) GiB disk/)
  };
}

describe("the first order on existing hosts", () => {
  test("orders what a growing retailer requires at the end of its first quarter", () => {
    const {forecast, rows} = buildOrder(RETAILER);
    const {fleet} = forecast.months[3] ?? expect.unreachable();
    const {vcpu, memoryGiB} = getPlanHardwareTotals(plan(withFleetSize(forecast.growth.scenario, fleet), catalog));
    expect(sumFirstOrder(rows)).toMatchObject({vcpu: vcpu.plan, memoryGiB: memoryGiB.plan});
  });

  test.each([
    RETAILER,
    "clusters=300",
    "clusters=900&regions=a,b",
    "clusters=700&centraliseMetrics=true",
    "clusters=1500&regions=a,b,c&centraliseMetrics=true&layout=regional"
  ])("matches the order schedule: %s", (query) => {
    const {rows, forecast} = buildOrder(query);
    expect(sumFirstOrder(rows)).toEqual({
      vcpu: sumOrdered(forecast, "vcpu", 0),
      memoryGiB: sumOrdered(forecast, "memoryGiB", 0),
      diskGiB: sumOrdered(forecast, "diskGiB", 0)
    });

    const objectTB = sum(rows, ({unit, quantity}) => (unit === "TB" ? quantity : 0));
    expect(objectTB).toBeGreaterThanOrEqual(forecast.periods[0].plan.totals.objectTB.plan);
  });

  test("covers the schedule if regions peak in different months", () => {
    const {rows, forecast} = buildOrder("clusters=1500&regions=a,b,c&centraliseMetrics=true");
    expect(sumFirstOrder(rows).vcpu).toBeGreaterThanOrEqual(sumOrdered(forecast, "vcpu", 0));
    expect(sumFirstOrder(rows).memoryGiB).toBeGreaterThanOrEqual(sumOrdered(forecast, "memoryGiB", 0));
  });

  test("adds nothing for a fleet that does not grow", () => {
    const {rows} = buildOrder("clusters=300&to=300&by=2029-01");
    expect(rows.filter(({name}) => /^(CPU|RAM|Disk)/.test(name))).toEqual([]);
  });

  test("covers the peak during a scale-out", () => {
    const {forecast} = buildOrder(RETAILER);
    const {month} = forecast.scaleOuts[0] ?? expect.fail("The fleet never scales out.");
    const [before, during] = forecast.months.slice(month - 1).map(({plan}) => plan) as [Plan, Plan];
    const countVcpu = (planned: Plan) => getPlanHardwareTotals(planned).vcpu.plan;
    const added = sum(during.bill, ({managementCluster, total}) => (managementCluster === "mc2" ? total.vcpu.plan : 0));
    // The original management cluster keeps its size, next to the new one.
    const peak = countVcpu(before) + added;
    expect(added).toBeGreaterThan(0);
    expect(sumOrdered(forecast, "vcpu", month)).toBeGreaterThanOrEqual(peak);
  });
});
