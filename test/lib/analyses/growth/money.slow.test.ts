import {csvParse, sum} from "d3";
import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import {buildDecisionMemo} from "../../../../src/lib/analyses/compare/memo.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import {itemizeOrder} from "../../../../src/lib/analyses/growth/orders/itemize.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../../../src/lib/inputs/scenario/scenario.js";
import {roundPreservingTotal} from "../../../../src/lib/model/cost/rounding.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {formatCostCsv} from "../../../../src/lib/outputs/cost.js";
import {formatForecastReport} from "../../../../src/lib/outputs/growth.js";
import {buildDecisionMemoSpreadsheetRows} from "../../../../src/lib/outputs/memo.js";
import {formatPlanReport} from "../../../../src/lib/outputs/plan-text.js";
import {formatPaymentsCsv} from "../../../../src/lib/outputs/released/growth-csv.js";
import {buildBomTable} from "../../../../src/lib/outputs/tables/bom.js";
import {getCatalog} from "../../../sizing-properties/fleets.js";
import {catalog, pricedCatalog} from "../../../support/library.js";
import {scenario, withServices} from "../../../support/scenarios.js";
import {buildSheet} from "../../../support/sheet.js";
import {readTableCsv} from "../../../support/tables.js";
import {tries} from "../../../support/tries.js";

const TODAY = "2026-12-21";
const regions = ["westeurope", "eastus", "japaneast"].map((name) => ({name, share: 1 / 3}));
const azure = {provider: "azure", priceBook: "azure", commitment: "3yr", platform: "cluster-api"} as const;

describe("cost summary", () => {
  test("counts a commitment as an upfront cost and its renewal as a later payment, not as monthly costs", async () => {
    const scenario = {clusters: 300, regions, layout: "regional", ...azure} as const;
    const forecast = forecastGrowth(
      {...scenario, clustersPercent: 0, horizon: 37},
      await pricedCatalog("azure"),
      TODAY
    );
    // The plan has fifteen Standard_D4s_v5 in three regions. purchases.slow.test.ts derives their price.
    const {atStart, eachMonth, lastMonth, allMonths, later, total} =
      forecast.money ?? expect.fail("The plan has no prices.");
    expect([atStart, later]).toEqual([34_773.57, 34_773.57]);
    const {cost} = forecast.months[0]?.plan ?? {};
    const machines = cost?.lines.filter(({kind}) => kind === "compute").map(({month}) => month.plan) ?? [];
    expect(eachMonth).toBeCloseTo((cost?.month.plan ?? 0) - machines.reduce((a, b) => a + b), 6);
    expect(lastMonth).toBe(eachMonth);
    expect(allMonths).toBeCloseTo(37 * eachMonth, 6);
    expect(total).toBeCloseTo(2 * 34_773.57 + 37 * eachMonth, 6);
  });

  test("excludes depreciation of existing hosts from monthly payments", async () => {
    // Without power and rack space, a server costs 20% of its price a year in depreciation and 10% in support. Only the
    // support, a third of the total, is paid.
    const prices = {"onprem/usd-per-kwh": 0, "onprem/usd-per-kw-month": 0, "onprem/support-rate": 0.1};
    const {money, months} = forecastGrowth({clusters: 60, prices}, await pricedCatalog("onprem"), TODAY);
    expect(money?.eachMonth).toBeCloseTo((months[0]?.cost?.plan ?? 0) / 3, 1);
    expect(money).toMatchObject({atStart: 0, later: 0, total: money?.allMonths});
  });

  const fleets: readonly ScenarioInput[] = [
    {clusters: 1_800, machines: 45_000, provider: "metal3", hosts: "new", regions},
    {clusters: 140, provider: "aws", priceBook: "aws", commitment: "3yr"},
    {clusters: 60, provider: "nutanix", to: 200, by: "2028-12-01"},
    withServices
  ];

  test("has upfront, monthly and later payments that add up to the payments CSV total", async () => {
    const inCents = (usd: number) => Math.round(100 * usd);
    for (const scenario of fleets) {
      const forecast = forecastGrowth(scenario, await pricedCatalog(resolvePriceBookId(scenario)), TODAY);
      const money = forecast.money ?? expect.fail("The plan has no prices.");
      expect(inCents(money.atStart) + inCents(money.allMonths) + inCents(money.later)).toBe(inCents(money.total));
      const rows = csvParse(formatPaymentsCsv(forecast, catalog, ""));
      expect(rows.reduce((sum, row) => sum + inCents(Number(row.usd_total)), 0)).toBe(inCents(money.total));
    }
  });

  test("is undefined without prices", () => {
    expect(forecastGrowth({clusters: 60}, catalog, TODAY).money).toBeUndefined();
  });

  test("adds one-time costs only to the upfront payment", async () => {
    for (const scenario of [...fleets, {clusters: 140, provider: "aws", commitment: "1yr"} as const]) {
      const priced = await pricedCatalog(resolvePriceBookId(scenario));
      const [without, withCosts] = [{}, {network: 9_000.5, installation: 1_000}].map(
        (oneTimeCosts) =>
          forecastGrowth({...scenario, oneTimeCosts}, priced, TODAY).money ?? expect.fail("The plan has no prices.")
      );
      const increases = (["atStart", "eachMonth", "allMonths", "later", "total"] as const).map((key) =>
        Math.round(100 * ((withCosts?.[key] ?? 0) - (without?.[key] ?? 0)))
      );
      expect(increases).toEqual([1_000_050, 0, 0, 0, 1_000_050]);
    }
  });

  test("shows the same upfront, monthly and TCO amounts in the CSVs, the memo and the terminal", async () => {
    const inCents = (usd: unknown) => Math.round(100 * Number(usd ?? 0));
    for (const fleet of [...fleets, ...(await fc.sample(scenario, {numRuns: tries(12, 2), seed: 48}))]) {
      const input = {...fleet, sizedFor: "today"} as const;
      const priced = getCatalog(input);
      const planned = plan({...input, horizon: 14}, priced);
      const decisionMemo = buildDecisionMemo(withoutOrder(planned), priced, TODAY);
      const {forecast} = decisionMemo;
      const money = forecast.money ?? expect.fail("The plan has no prices.");
      const byMonths = sum(forecast.months.slice(0, -1), ({paid}) => sum(Object.values(paid ?? {}), inCents));
      const forLastDay = planned.scenario.priceBook === "onprem" ? inCents(forecast.months.at(-1)?.paid?.purchased) : 0;
      expect([input, byMonths + forLastDay]).toEqual([input, inCents(money.total)]);

      const inUsd = forecastGrowth({...input, horizon: 14, currency: {}}, priced, TODAY);
      const order = itemizeOrder(forecast, 0);
      const bill = readTableCsv(buildBomTable(inUsd, TODAY));
      const cost = csvParse(formatCostCsv(planned, priced, "").slice(1)).slice(0, -1);
      const sums = (rows: readonly Record<string, string>[], ...columns: string[]) =>
        columns.map((name) => sum(rows, (row) => inCents(row[name])));
      const first = [inCents(money.atStart), inCents(money.eachMonth)];
      // The cost file covers only today's fleet.
      const today = [inCents(planned.cost?.upfront.plan), first[1]];
      expect([
        input,
        sum(order, ({upfront}) => inCents(upfront)),
        sums(bill, "Upfront (USD)", "Monthly (USD)"),
        sums(cost, "Paid at the start (USD)", "usd_each_month")
      ]).toEqual([input, first[0], first, today]);

      const headlineFigures = [money.atStart, money.eachMonth, money.tco].map(Math.round);
      const sheet = buildSheet({Plan: {...input, horizon: 14}}, TODAY);
      const inMemo = buildDecisionMemoSpreadsheetRows(decisionMemo, {sheet});
      const findAmount = (label: RegExp) =>
        inMemo.find(([, item, unit]) => unit === "USD" && label.test(String(item)))?.[3];
      // The sheet has no Upfront row if nothing is paid upfront.
      expect([findAmount(/^Upfront$/) ?? 0, findAmount(/^Monthly$/), findAmount(/^\d+-\w+ TCO$/)]).toEqual(
        headlineFigures
      );
      for (const text of [
        formatForecastReport(forecast, priced, {details: true}),
        formatPlanReport(withoutOrder(planned), priced, forecast, {details: true})
      ]) {
        const [cashFlow = "", rows = ""] = /^PERIOD +ONE-TIME.*\n((?:.+\n?)+)/m.exec(text) ?? [];
        const costRows =
          text.replace(cashFlow, "").match(/^(?:Upfront \(CapEx\)|Monthly \(OpEx\)|\d+-\w+ TCO) {2}.*/gm) ?? [];
        const cashFlowRows = rows.trimEnd().split("\n");
        const yearCount = cashFlowRows.findIndex((row) => row.startsWith("Total payments")) + 1;
        const yearRows = cashFlowRows.slice(0, yearCount);
        const tcoRows = cashFlowRows.slice(yearCount);
        const [figures = [], years = [], toTco = []] = [costRows, yearRows, tcoRows].map((lines) =>
          lines.map((line) =>
            line
              .split(/ {2,}/)
              .slice(1)
              .map((cell) => Number(cell.replace(/[$,]/g, "")))
          )
        );
        expect(figures.map(([usd]) => usd)).toEqual(headlineFigures);
        for (const [upfront = 0, byMonth = 0, rowTotal] of years) expect(upfront + byMonth).toBe(rowTotal);
        expect([0, 1, 2].map((column) => sum(years.slice(0, -1), (row) => row[column]))).toEqual(years.at(-1));
        expect([years[0]?.[2], years.at(-1)?.[2]]).toEqual([headlineFigures[0], Math.round(money.total)]);

        // The payments and any depreciation add up to the TCO in the last row.
        const depreciation = sum(toTco.slice(0, -1).flat());
        expect([Math.round(money.total) + depreciation, toTco.at(-1)?.[0]]).toEqual([
          headlineFigures[2],
          headlineFigures[2]
        ]);
      }
    }
  });
});

describe("rounding to whole dollars", () => {
  test("rounds up the amounts with the most cents until the sum matches the total", () => {
    expect(roundPreservingTotal([14_700, 0.3, 0.4, 0])).toEqual([14_700, 0, 1, 0]);
    expect(roundPreservingTotal([1.5, 1.5, 1.6, 1.5])).toEqual([2, 1, 2, 1]);
    expect([roundPreservingTotal([]), roundPreservingTotal([2.5]), roundPreservingTotal([5.2, 7.1], 11)]).toEqual([
      [],
      [3],
      [5, 6]
    ]);
  });
});
