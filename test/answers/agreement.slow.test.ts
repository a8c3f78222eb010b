import {describe, expect, test} from "vitest";
import {comparePlansOnAllMetrics, comparePlanTotals} from "../../src/lib/analyses/compare/compare.js";
import {planAllLayouts} from "../../src/lib/analyses/designs/candidates/layouts.js";
import {analyzeZoneClusterAndRegionOutages} from "../../src/lib/analyses/failure/failure.js";
import {buildForecast, forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import {measureColumn} from "../../src/lib/analyses/queries/column.js";
import {convertPlanToSweepRow} from "../../src/lib/analyses/sweep/rows.js";
import {formatNumber, formatUsd} from "../../src/lib/common/text/format.js";
import type {PriceBookId} from "../../src/lib/inputs/catalog/price-books.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {resolvePriceBookId} from "../../src/lib/inputs/scenario/scenario.js";
import {resolveForecastInputs} from "../../src/lib/model/fleet/projection.js";
import {planBom, withoutOrder} from "../../src/lib/model/plan/bom-plan.js";
import {getPlanHardwareTotals} from "../../src/lib/model/plan/hardware.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {describePlanCost, formatPlanHeadline} from "../../src/lib/notices/headline.js";
import {describeManagementClusterCount} from "../../src/lib/notices/summary.js";
import {formatForecastReport} from "../../src/lib/outputs/growth.js";
import {buildPlanFile} from "../../src/lib/outputs/plan-file.js";
import {formatPlanReport} from "../../src/lib/outputs/plan-text.js";
import {sumBomByTier} from "../support/bom-subtotals.js";
import {scenarioPresets} from "../support/presets.js";
import {catalogs as books, toOption} from "../support/priced.js";
import {readBomCsv} from "../support/tables.js";
import {tries} from "../support/tries.js";
import {drawScenarios} from "./cases.js";

const SEED = 20_261_217;
const TODAY = "2026-12-17";

/** One value, keyed by the output that shows it. The built pages are compared in test/site. */
type ValueByOutput = Readonly<Record<string, number | undefined>>;

/** Collects the values that several outputs share. Failure analysis replans the fleet, so it is optional. */
function collectValues(input: ScenarioInput, withFailures: boolean): Readonly<Record<string, ValueByOutput>> {
  const catalog = books[resolvePriceBookId(input)];
  const planned = plan({...input, currency: {}}, catalog);
  const json = JSON.parse(JSON.stringify(planned));
  const file = buildPlanFile(withoutOrder(planned), catalog, TODAY, true);
  const inCsv = (column: string) => readBomCsv(planned).reduce((sum, row) => sum + Number(row[column]), 0);
  const twice = [1, 2].map((name) => ({name: String(name), ...toOption(planned), catalog}));
  const compared = withFailures ? comparePlansOnAllMetrics(twice) : comparePlanTotals([planned, planned]);
  const inComparison = (figure: string, level = "total") =>
    compared.find((row) => row.figure === figure && row.level === level)?.values[1]?.plan ?? 0;
  const growth = resolveForecastInputs(planned.scenario, TODAY);
  const [first] = buildForecast({...growth, settings: {...growth.settings, horizon: 0}}, catalog).months;
  const swept = convertPlanToSweepRow(planned);
  const groups = sumBomByTier(planned);
  const inGroups = (figure: "nodes" | "vcpu" | "memoryGiB") =>
    groups.reduce((sum, group) => sum + group[figure].plan, 0);
  const hardware = (figure: "nodes" | "vcpu" | "memoryGiB", cell: string): ValueByOutput => ({
    plan: planned.totals[figure].plan,
    json: json.totals[figure].plan,
    "bill by part, summed": inGroups(figure),
    comparison: inComparison(figure),
    "first month of growth": first?.plan.totals[figure].plan,
    sweep: Number(swept[cell])
  });
  const usd = (value: number | undefined) => value && Math.round(100 * value) / 100;
  return {
    nodes: hardware("nodes", "nodes"),
    vcpu: hardware("vcpu", "vcpu"),
    memoryGiB: hardware("memoryGiB", "memory_gib"),
    provisionedVcpu: {plan: planned.provisioned?.totals.vcpu.plan, "bill, summed": inCsv("Total vCPU")},
    month: {
      plan: planned.cost?.month.plan,
      json: json.cost.month.plan,
      "bill, summed": usd(inCsv("Amortized monthly (USD)")),
      comparison: inComparison("usdPerMonth"),
      "first month of growth": first?.plan.cost?.month.plan,
      sweep: Number(swept.usd_month)
    },
    ...(withFailures && {
      unmanaged: {
        failure: analyzeZoneClusterAndRegionOutages(planned, catalog).rows[1]?.unmanaged.clusters,
        json: file.failure?.rows[1]?.unmanaged.clusters,
        comparison: compared.find(({id, figure}) => id === "management-cluster" && figure === "clustersUnmanaged")
          ?.values[0]?.plan
      }
    })
  };
}

/** Lists each value that differs between outputs, with what every output shows. */
function disagreements(input: ScenarioInput, withFailures = false): string[] {
  return Object.entries(collectValues(input, withFailures)).flatMap(([figure, shown]) => {
    const values = Object.values(shown);
    expect(values.every((value) => value !== undefined && Number.isFinite(value))).toBe(true);
    return new Set(values).size === 1 ? [] : [`${figure}: ${JSON.stringify(shown)}`];
  });
}

describe("consistency between outputs", () => {
  test("shows the same totals in every output, for each preset and price book", () => {
    const ids = Object.keys(books) as PriceBookId[];
    // Failure analysis is slow, so each preset runs it with one price book. Every book is still covered.
    const withFailures = (book: number, preset: number) => preset % ids.length === book;
    for (const [book, priceBook] of ids.entries())
      for (const [preset, {id, input}] of scenarioPresets.entries())
        expect([id, priceBook, disagreements({...input, priceBook}, withFailures(book, preset))]).toEqual([
          id,
          priceBook,
          []
        ]);
  });

  test("shows the same totals in every output for random fleets", async () => {
    const inputs = await drawScenarios(tries(60), SEED);
    expect(inputs.flatMap((input) => disagreements(input))).toEqual([]);
  });

  test("includes the Thanos VMs in the node totals of the forecast and the layout comparison", () => {
    const centralised = scenarioPresets.map(({input}) => ({input: {...input, centraliseMetrics: true}}));
    const withPods = [...scenarioPresets, ...centralised].filter((preset) => {
      const input = {...preset.input, to: "none", growthPercent: 0} as const;
      const planned = plan(input, books.onprem);
      const nodeCount = formatNumber(getPlanHardwareTotals(planned).nodes.plan);
      const [month = ""] =
        formatForecastReport(forecastGrowth({...input, horizon: 1}, books.onprem, TODAY), books.onprem, {
          details: true
        }).match(/^\w{3} \d{4} {2}.*$/m) ?? [];
      const present = planAllLayouts(input, books.onprem).filter(({isCurrent}) => isCurrent);
      expect(month.split(/ {2,}/)[3]).toBe(nodeCount);
      expect(present.map((layout) => formatNumber(getPlanHardwareTotals(layout.plan).nodes.plan))).toEqual([nodeCount]);
      expect(formatNumber(planned.totals.nodes.plan)).toBe(nodeCount);
      return planned.bill.some(({instances}) => instances !== undefined);
    });
    expect(withPods.length).toBeGreaterThan(0);
  });

  test("shows the same totals and cost as planBom() for the selected layout in the layout comparison", () => {
    for (const {input} of scenarioPresets) {
      const planned = planBom(input, books.onprem).ordered;
      const {totals, cost} = planAllLayouts(input, books.onprem).find(({isCurrent}) => isCurrent)?.plan ?? {};
      expect([totals, cost?.month]).toEqual([planned.totals, planned.cost?.month]);
    }
  });

  test("states the same cost, hardware and blast radius in text reports as in the plan", () => {
    for (const {input} of scenarioPresets) {
      const catalog = books.aws;
      const bomPlan = planBom({...input, priceBook: "aws"}, catalog);
      const planned = bomPlan.ordered;
      const usd = formatUsd(planned.cost?.eachMonth.plan ?? Number.NaN);
      const {outlook} = measureColumn(forecastGrowth({...input, priceBook: "aws"}, catalog, TODAY), "");
      const unwrapped = formatPlanReport(bomPlan, catalog).replaceAll("\n", " ");
      expect(describePlanCost(planned, catalog)).toContain(`${usd}/month`);
      expect(unwrapped).toContain(`${usd}/month`);
      expect(unwrapped).toContain(describeManagementClusterCount(bomPlan));
      expect(unwrapped).toMatch(new RegExp(`First order +${planned.provisioned?.totals.instances.plan} `));
      expect(formatPlanHeadline(bomPlan, catalog)).toContain(
        formatNumber(planned.provisioned?.orders[0]?.count.plan ?? Number.NaN)
      );
      const {unmanaged} = analyzeZoneClusterAndRegionOutages(planned, catalog).rows[1] ?? {};
      expect(outlook?.clusterFailure.unmanaged).toBe(unmanaged?.clusters);
    }
  });
});
