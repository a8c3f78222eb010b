// Reads a plan's figures from each analysis and report that repeats them.

import {sum} from "d3-array";
import {comparePlansOnAllMetrics} from "../../src/lib/analyses/compare/compare.js";
import {buildDecisionMemo} from "../../src/lib/analyses/compare/memo.js";
import {analyzeZoneClusterAndRegionOutages} from "../../src/lib/analyses/failure/failure.js";
import {buildForecast, forecastGrowth} from "../../src/lib/analyses/growth/forecast.js";
import {measureColumn} from "../../src/lib/analyses/queries/column.js";
import {convertPlanToSweepRow} from "../../src/lib/analyses/sweep/rows.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {resolveForecastInputs} from "../../src/lib/model/fleet/projection.js";
import {planBom, withoutOrder} from "../../src/lib/model/plan/bom-plan.js";
import {getPlanHardwareTotals} from "../../src/lib/model/plan/hardware.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {describePlanCost, formatPlanHeadline} from "../../src/lib/notices/headline.js";
import {formatForecastReport} from "../../src/lib/outputs/growth.js";
import {buildPlanFile} from "../../src/lib/outputs/plan-file.js";
import {formatPlanReport} from "../../src/lib/outputs/plan-text.js";
import {getCatalog} from "../sizing-properties/fleets.js";
import {sumBomByTier} from "../support/bom-subtotals.js";
import {planAllLayouts} from "../support/designs.js";
import {toOption} from "../support/priced.js";
import {readBomCsv} from "../support/tables.js";
import type {Readings} from "./entry-points.js";

const TODAY = "2026-12-17";

const toNumber = (text = ""): number => Number(text.replaceAll(",", ""));
const sumCents = (amounts: readonly unknown[]): number => sum(amounts, (usd) => Math.round(100 * Number(usd))) / 100;

/** Reads the figures of the plan for today's fleet. */
export function readTodaysPlan(input: ScenarioInput): Readings {
  const catalog = getCatalog(input);
  const planned = plan({...input, currency: {}}, catalog);
  const json = JSON.parse(JSON.stringify(planned));
  const csv = readBomCsv(planned);
  const swept = convertPlanToSweepRow(planned);

  const compared = comparePlansOnAllMetrics(["1", "2"].map((name) => ({name, ...toOption(planned), catalog})));
  const findCompared = (figure: string, id?: string) =>
    compared.find((row) => row.figure === figure && (id ? row.id === id : row.level === "total"))?.values[1]?.plan;

  const growth = resolveForecastInputs(planned.scenario, TODAY);
  const [first] = buildForecast({...growth, settings: {...growth.settings, horizon: 0}}, catalog).months;

  const readTotal = (figure: "nodes" | "vcpu" | "memoryGiB", column: string) => ({
    plan: planned.totals[figure].plan,
    json: json.totals[figure].plan,
    tiers: sum(sumBomByTier(planned), (tier) => tier[figure].plan),
    comparison: findCompared(figure) ?? 0,
    forecast: first?.plan.totals[figure].plan,
    sweep: Number(swept[column])
  });
  return {
    nodes: readTotal("nodes", "nodes"),
    vcpu: readTotal("vcpu", "vcpu"),
    memoryGiB: readTotal("memoryGiB", "memory_gib"),
    provisionedVcpu: {plan: planned.provisioned?.totals.vcpu.plan, csv: sum(csv, (row) => Number(row["Total vCPU"]))},
    amortized: {
      plan: planned.cost?.month.plan,
      json: json.cost.month.plan,
      csv: sumCents(csv.map((row) => row["Amortized monthly (USD)"])),
      comparison: findCompared("usdPerMonth") ?? 0,
      forecast: first?.plan.cost?.month.plan,
      sweep: Number(swept.usd_month)
    },
    unmanaged: {
      failure: analyzeZoneClusterAndRegionOutages(planned, catalog).rows[1]?.unmanaged.clusters,
      json: buildPlanFile(withoutOrder(planned), catalog, TODAY, true).failure?.rows[1]?.unmanaged.clusters,
      comparison: findCompared("clustersUnmanaged", "management-cluster") ?? 0
    }
  };
}

/** Reads the figures of the first order. */
export function readFirstOrder(input: ScenarioInput): Readings {
  const catalog = getCatalog(input);
  const bomPlan = planBom(input, catalog);
  const {ordered} = bomPlan;
  const layout = planAllLayouts(input, catalog).find(({isCurrent}) => isCurrent)?.plan;
  const csv = readBomCsv(planBom({...input, currency: {}}, catalog).ordered);
  return {
    totals: {plan: ordered.totals, layouts: layout?.totals},
    amortized: {
      plan: ordered.cost?.month.plan,
      layouts: layout?.cost?.month.plan,
      memo: buildDecisionMemo(bomPlan, catalog, TODAY).forecast.plan.cost?.month.plan,
      csv: sumCents(csv.map((row) => row["Amortized monthly (USD)"])),
      json: buildPlanFile(bomPlan, catalog, TODAY).summary.amortizedMonthlyUsd
    }
  };
}

/** Reads the figures in the text of the reports, for one month of a fleet in a cloud. */
export function readReports(input: ScenarioInput): Readings {
  const catalog = getCatalog(input);
  const forecast = forecastGrowth(input, catalog, TODAY);
  const {bomPlan} = forecast;
  const {ordered} = bomPlan;
  const report = formatPlanReport(bomPlan, catalog).replaceAll("\n", " ");
  const [month = ""] = formatForecastReport(forecast, catalog, {details: true}).match(/^\w{3} \d{4} {2}.*$/m) ?? [];
  const read = (text: string, pattern: RegExp) => toNumber(pattern.exec(text)?.[1]);
  return {
    monthly: {
      plan: Math.round(ordered.cost?.eachMonth.plan ?? Number.NaN),
      sentence: read(describePlanCost(ordered, catalog), /\$([\d,]+)\/month/),
      report: read(report, /\$([\d,]+)\/month/)
    },
    managementClusters: {
      plan: ordered.management.clusters,
      report: read(report, /(\d+) management cluster/)
    },
    firstInstanceType: {
      plan: ordered.provisioned?.orders[0]?.count.plan,
      headline: read(formatPlanHeadline(bomPlan, catalog), /: ([\d,]+)\s/)
    },
    instances: {
      plan: ordered.provisioned?.totals.instances.plan,
      hardware: getPlanHardwareTotals(ordered).nodes.plan,
      report: read(report, /(?:First order|Total) +([\d,]+) /),
      forecast: toNumber(month.split(/ {2,}/)[3])
    },
    unmanaged: {
      failure: analyzeZoneClusterAndRegionOutages(ordered, catalog).rows[1]?.unmanaged.clusters,
      column: measureColumn(forecast, "").outlook?.clusterFailure.unmanaged
    }
  };
}
