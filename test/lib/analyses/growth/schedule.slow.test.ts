import {csvParse, sum} from "d3";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../../../src/lib/analyses/bom/bom.js";
import {buildActionPlan} from "../../../../src/lib/analyses/growth/actions.js";
import {forecastAnnualCosts} from "../../../../src/lib/analyses/growth/annual-cost.js";
import {getFiscalPeriod} from "../../../../src/lib/analyses/growth/fiscal-year.js";
import {forecastGrowth, type GrowthForecast} from "../../../../src/lib/analyses/growth/forecast.js";
import type {OrderItem} from "../../../../src/lib/analyses/growth/orders/item.js";
import {buildOrderSchedule} from "../../../../src/lib/analyses/growth/orders/table.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {validateScenario} from "../../../../src/lib/inputs/scenario/file.js";
import {formatForecastDate} from "../../../../src/lib/model/base/forecast-dates.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {formatScheduleCsv} from "../../../../src/lib/outputs/schedule.js";
import {tries} from "../../../support/tries.js";
import {catalogForScenario} from "../bom/plans.js";

const TODAY = "2026-12-28";
const forecastFor = (input: ScenarioInput) => forecastGrowth(input, catalogForScenario(input), TODAY);

const growingFleet = fc
  .record({
    clusters: fc.integer({min: 20, max: 1_500}),
    clustersPercent: fc.integer({min: -20, max: 120}),
    regionCount: fc.integer({min: 1, max: 3}),
    centraliseMetrics: fc.boolean(),
    purchaseMonths: fc.constantFrom(1, 3, 12),
    fiscalYearStart: fc.constantFrom("january", "february", "october")
  })
  .map(({regionCount, ...fleet}): ScenarioInput => {
    const regions = ["us-west", "us-east", "eu"].slice(0, regionCount).map((name) => ({name, share: 1 / regionCount}));
    return {...fleet, regions, horizon: 18};
  });

/** Calls `check` with each region's BOM lines in each month, and with the sum of what the schedule has delivered. */
function forEachMonthAndRegion(
  forecast: GrowthForecast,
  check: (need: Need, delivered: (matches: (row: OrderItem) => boolean) => number) => void
): void {
  const schedule = buildOrderSchedule(forecast);
  for (const {fleet, plan} of forecast.months) {
    const {lines} = buildBom(plan);
    for (const [index, {name}] of plan.scenario.regions.entries()) {
      // The first order counts from the start, although its servers still have to ship.
      const rows = schedule.filter(
        ({region, month, neededBy}) => region === name && (!month || neededBy <= fleet.date)
      );
      const need = {
        lines: lines.filter(({region}) => region === name || (region === "global" && index === 0)),
        servers: plan.cost?.hosts.find(({region}) => region === name)?.hosts.plan ?? 0
      };
      check(need, (matches) => sum(rows.filter(matches), ({quantity}) => quantity));
    }
  }
}

interface Need {
  readonly lines: ReturnType<typeof buildBom>["lines"];
  readonly servers: number;
}

describe("cumulative orders cover every month's BOM in every region", () => {
  const runs = {numRuns: tries(40, 5)};

  test("on existing hosts", async () => {
    await fc.assert(
      fc.property(growingFleet, (fleet) =>
        forEachMonthAndRegion(forecastFor(fleet), ({lines}, delivered) => {
          for (const key of ["vcpu", "memoryGiB", "diskGiB"] as const)
            expect(
              delivered(({kind}) => kind === key),
              key
            ).toBeGreaterThanOrEqual(sum(lines, (line) => line.quantity * line[key]));
          expect(delivered(({kind}) => kind === "objectTB") + 1e-6).toBeGreaterThanOrEqual(
            sum(lines, ({objectTB}) => objectTB)
          );
        })
      ),
      runs
    );
  }, 120_000);

  test("on new servers", async () => {
    await fc.assert(
      fc.property(growingFleet, (fleet) =>
        forEachMonthAndRegion(
          forecastFor({...fleet, hosts: "new"}),
          ({servers}, delivered) =>
            void expect(delivered(({kind}) => kind === "server")).toBeGreaterThanOrEqual(servers)
        )
      ),
      runs
    );
  }, 120_000);

  test("if a shrinking fleet could move to fewer regions by adding servers", () => {
    const regions = ["us-west", "us-east", "eu"].map((name) => ({name, share: 1 / 3}));
    const forecast = forecastFor({clusters: 1_201, clustersPercent: -1, regions, hosts: "new", horizon: 3});

    expect(buildOrderSchedule(forecast).filter(({month}) => month > 0)).toEqual([]);
    forEachMonthAndRegion(forecast, ({servers}, delivered) =>
      expect(delivered(({kind}) => kind === "server")).toBeGreaterThanOrEqual(servers)
    );
  });

  test("in a cloud", async () => {
    await fc.assert(
      fc.property(growingFleet, (fleet) =>
        forEachMonthAndRegion(forecastFor({...fleet, provider: "aws"}), ({lines}, delivered) => {
          for (const {item} of lines.filter(({quantity}) => quantity))
            expect(
              delivered(({name}) => name === item),
              item
            ).toBeGreaterThanOrEqual(sum(lines, (line) => (line.item === item ? line.quantity : 0)));
          expect(delivered(({kind}) => kind === "volume")).toBeGreaterThanOrEqual(
            sum(lines, ({quantity, diskGiB}) => quantity * diskGiB)
          );
        })
      ),
      runs
    );
  }, 120_000);
});

describe("the order schedule", () => {
  test.each<[string, ScenarioInput]>([
    [
      "new servers",
      {clusters: 900, hosts: "new", serverSize: "64-cores", centraliseMetrics: true, clustersPercent: 60}
    ],
    ["cloud commitments", {clusters: 300, provider: "aws", commitment: "1yr"}]
  ])("has the same one-time payments as each fiscal year's cost for %s", (_, input) => {
    const forecast = forecastFor({...input, fiscalYearStart: "april"});
    const schedule = buildOrderSchedule(forecast);
    const {money, years = []} = forecastAnnualCosts(forecast) ?? {};

    expect(money?.later).toBeGreaterThan(0);
    expect(sum(schedule, ({upfront}) => upfront)).toBeCloseTo(Number(money?.atStart) + Number(money?.later), 0);
    // The first and last years can be partial, and are then named for their months.
    const wholeYears = years.filter(({name}) => name.startsWith("FY"));
    expect(wholeYears.length).toBeGreaterThan(1);
    for (const {name, upfront, later} of wholeYears)
      expect(sum(schedule, (row) => (row.year === name ? row.upfront : 0))).toBeCloseTo(upfront + later, 0);
  });

  test("orders servers one lead time before they are needed", () => {
    const forecast = forecastFor({
      clusters: 900,
      hosts: "new",
      centraliseMetrics: true,
      clustersPercent: 60,
      leadMonths: 12
    });
    const later = buildOrderSchedule(forecast).filter(({kind, orderBy}) => kind === "server" && orderBy > TODAY);

    expect(later.length).toBeGreaterThan(0);
    for (const {orderBy, neededBy} of later)
      expect(orderBy).toBe(`${Number(neededBy.slice(0, 4)) - 1}${neededBy.slice(4)}`);
  });

  test("writes quantities, prices and releases as numbers that multiply to the totals", () => {
    const schedule = buildOrderSchedule(forecastFor({clusters: 600, provider: "aws", clustersPercent: 60}));
    const rows = csvParse(formatScheduleCsv(schedule, {code: "EUR", rate: 0.5}).slice(1));

    expect(rows.some((row) => Number(row["Monthly (EUR)"]) < 0)).toBe(true);
    expect(rows.map(({Item}) => Item)).toContain("Load balancer");
    for (const [index, row] of rows.entries()) {
      const monthly = Number(row["Monthly (EUR)"]);
      expect(Number(row["Added quantity"]) * Number(row["Unit price, monthly (EUR)"])).toBeCloseTo(monthly, 1);
      expect(2 * monthly).toBeCloseTo(Number(schedule[index]?.monthly), 1);
    }
  });
});

describe("a chosen pool that the fleet outgrows", () => {
  test.each(["onprem", "aws"])("is named in the action plan and priced in the schedule (%s)", (priceBook) => {
    const input = validateScenario({
      clusters: 200,
      clustersPercent: 150,
      horizon: 18,
      managementClusters: 1,
      priceBook,
      pools: ["platform=12:8x32"]
    });
    const forecast = forecastFor(input);
    // The pool fills up during the month before the first for which a plan without a forecast reports a shortfall.
    const isShort = ({plan: {scenario}}: GrowthForecast["months"][number]) =>
      buildBom(plan(scenario, forecast.catalog)).lines.some(({shortfall}) => shortfall);
    const {month} = forecast.months.find(isShort)?.fleet ?? expect.fail("The pool never fills up.");

    const dates = forecast.months.slice(month - 1, month + 1).map(({fleet}) => fleet.date);

    const steps = buildActionPlan(forecast, forecast.catalog).filter(({what}) => what.includes("Platform workers"));
    expect(steps).toMatchObject([{what: expect.stringMatching(/to \d+ × 8 vCPU, 32 GiB$/)}]);
    expect(steps[0]?.neededBy).toBe(dates[0]);
    expect(steps[0]?.why).toContain(formatForecastDate(String(dates.at(-1))));

    forEachMonthAndRegion(forecast, ({lines}, delivered) => {
      const isPriced = (row: OrderItem) => row.monthly !== 0;
      const platform = lines.find(({role}) => role === "platform");
      if (priceBook === "aws")
        expect(delivered((row) => isPriced(row) && row.name === platform?.item)).toBeGreaterThanOrEqual(
          Number(platform?.quantity)
        );
      else {
        expect(delivered(({kind}) => kind === "vcpu")).toBeGreaterThanOrEqual(
          sum(lines, ({quantity, vcpu}) => quantity * vcpu)
        );
        expect(delivered((row) => isPriced(row) && row.kind === "vm")).toBeGreaterThanOrEqual(
          sum(lines, ({quantity}) => quantity)
        );
      }
    });
  });
});

describe("fiscal periods", () => {
  test.each([
    ["2027-03-31", "january", "2027", "Q1"],
    ["2027-12-01", "january", "2027", "Q4"],
    // The US federal fiscal year 2028 starts on October 1, 2027.
    ["2027-09-30", "october", "FY2027", "Q4"],
    ["2027-10-01", "october", "FY2028", "Q1"],
    ["2028-01-01", "october", "FY2028", "Q2"]
  ] as const)("put %s of a year that starts in %s in %s %s", (date, fiscalYearStart, year, quarter) => {
    expect(getFiscalPeriod(date, {fiscalYearStart})).toEqual({year, quarter});
  });
});
