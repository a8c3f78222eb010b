// Exports a forecast's months and payments as CSV. New columns go at the end.

import {sort} from "d3-array";
import {toPlanV2} from "../../analyses/explain/plan-v2.js";
import type {GrowthForecast} from "../../analyses/growth/forecast.js";
import type {GrowthForecastMonth} from "../../analyses/growth/forecast-month.js";
import type {ForecastPercentileBands, MonthlyForecastPercentiles} from "../../analyses/growth/limit-timelines.js";
import {
  type ColumnDefinitions,
  defineColumnsFromPropertyNames,
  defineConstantValueColumns,
  expandToLowPlanHighColumns,
  pickColumns,
  renderCsv
} from "../../common/text/columns.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {getPlanHardwareTotals} from "../../model/plan/hardware.js";
import {monthlyForecastTableColumns} from "../months.js";

/** Returns the metadata columns of a forecast CSV: date, price book, scenario name, permalink and data version. */
const originColumns = ({growth, current}: GrowthForecast, {version}: Catalog, permalink: string) =>
  defineConstantValueColumns({
    today: growth.today,
    price_book: current.cost?.priceBook,
    scenario: growth.scenario.name,
    permalink,
    data_version: version
  });

/**
 * Formats the growth forecast as CSV, with one row per month. The `used_...` columns give each limit's utilization as a
 * ratio. `spent_usd` is the cumulative amortized cost, not the cash paid: it spreads upfront payments over time.
 */
export function formatForecastCsv(
  forecast: GrowthForecast,
  catalog: Catalog,
  permalink: string,
  bands?: ForecastPercentileBands,
  displayedColumns = monthlyForecastTableColumns
): string {
  const releasedLimits = new Map(forecast.months.map((month) => [month, toPlanV2(month.plan, catalog).limits]));
  const limits = sort(new Set([...releasedLimits.values()].flat().map(({id}) => id)));
  const utilizationColumn = (id: string) => (month: GrowthForecastMonth) =>
    releasedLimits.get(month)?.find((limit) => limit.id === id)?.utilisation;
  const percentileColumns = (name: string, monthlyBands: readonly MonthlyForecastPercentiles[] = []) =>
    (["p10", "p50", "p90"] as const).map((percentile) => [
      `${name}_${percentile}`,
      ({fleet}: GrowthForecastMonth) => monthlyBands.find(({month}) => month === fleet.month)?.[percentile]
    ]);

  const columns: ColumnDefinitions<GrowthForecastMonth> = {
    month: ({fleet}) => fleet.month,
    ...pickColumns(displayedColumns, "date clusters machines tier management_clusters nodes vcpu memory_gib"),
    storage_gb: ({period: {plan}}) => Math.round(getPlanHardwareTotals(plan).storageGB.plan),
    object_tb: ({plan}) => plan.totals.objectTB.plan,
    binding: ({plan}) => plan.binding,
    over: ({plan}) => plan.limits.flatMap(({id, status}) => (status === "over" ? [id] : [])).join(" "),
    usd_month: ({cost}) => cost?.plan,
    spent_usd: ({spent}) => spent?.plan,
    ...Object.fromEntries(limits.map((id) => [`used_${id}`, utilizationColumn(id)])),
    ...(bands &&
      Object.fromEntries([
        ...percentileColumns("usd_month", bands.cost),
        ...percentileColumns("spent_usd", bands.spent)
      ])),
    ...originColumns(forecast, catalog, permalink),
    ...expandToLowPlanHighColumns<GrowthForecastMonth>({usd_month: ({cost}) => cost, spent_usd: ({spent}) => spent}),
    ...displayedColumns
  };
  return renderCsv(columns, forecast.months);
}

/** Formats the forecast's payments in USD as CSV, with one row per payment period. */
export function formatPaymentsCsv(forecast: GrowthForecast, catalog: Catalog, permalink: string): string {
  const columns: ColumnDefinitions<GrowthForecast["payments"][number]> = {
    ...defineColumnsFromPropertyNames("from", "to", "months"),
    usd_bought: ({purchased}) => purchased,
    usd_renewed: ({renewed}) => renewed,
    usd_by_month: ({byMonth}) => byMonth,
    usd_total: ({total}) => total,
    ...originColumns(forecast, catalog, permalink)
  };
  return renderCsv(columns, forecast.payments);
}
