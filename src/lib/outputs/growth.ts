// Exports a growth forecast as CSV, JSON or a terminal report.

import {range, sort} from "d3-array";
import {toPlanV2} from "../analyses/explain/released-plan.js";
import {buildActionPlan} from "../analyses/growth/actions.js";
import {forecastRemainingCapacity, type RemainingCapacityForecast} from "../analyses/growth/capacity-table.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import type {GrowthForecastMonth} from "../analyses/growth/forecast-month.js";
import {buildHardwareAndCostForecast} from "../analyses/growth/hardware-outlook.js";
import {formatForecastSummaryParagraph} from "../analyses/growth/headline.js";
import {
  type ForecastPercentileBands,
  findLimitBreach,
  type MonthlyForecastPercentiles
} from "../analyses/growth/limit-timelines.js";
import {describeMigrations} from "../analyses/growth/migrations.js";
import {buildOrderSchedule, buildOrderTable} from "../analyses/growth/orders/table.js";
import {explainPaymentsVsAmortizedCost} from "../analyses/growth/payments.js";
import {getReleasedRunway} from "../analyses/growth/runway.js";
import type {FleetGrowthMonteCarloResults} from "../analyses/risk/growth-risk.js";
import {
  type ColumnDefinitions,
  defineColumnsFromPropertyNames,
  defineConstantValueColumns,
  expandToLowPlanHighColumns,
  pickColumns,
  renderCsv
} from "../common/text/columns.js";
import {type Currency, convertDollarAmountsInText, formatUsdInCurrency} from "../common/text/currency.js";
import {type CsvCell, formatNumber, formatPercent, joinParagraphs} from "../common/text/format.js";
import {formatBulletList, formatTerminalTable, formatTitledSection, wrapText} from "../common/text/terminal.js";
import {formatMessage} from "../inputs/catalog/messages.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import {getCapacityLimitRow} from "../model/base/context.js";
import type {OrderDeadline} from "../model/fleet/projection.js";
import type {Period} from "../model/plan/periods.js";
import {getPlanHardwareTotals} from "../model/plan/plan.js";
import {listIgnoredInputWarnings} from "../notices/plan-notices.js";
import {monthlyForecastTableColumns} from "./months.js";
import {toReleasedCapacityForecast, toReleasedPayments} from "./released-forecast.js";
import {
  addPurchaseNumber,
  type BeforeAndAfter,
  type HardwareResourceQuantities,
  listReleasedPurchases,
  type ReleasedPurchase
} from "./released-purchases.js";
import {formatScheduleTable} from "./schedule.js";
import {
  FIRST_BOTTLENECKS_TITLE,
  formatActionPlanSection,
  formatCostSummaryTable,
  formatFirstBottlenecksNotes,
  formatFirstBottlenecksTable,
  formatHardwareToReserveNow,
  formatHardwareTotals,
  formatNoticeList,
  formatPaymentsByYear,
  formatProbability,
  getForecastCurrency,
  listForecastWarnings,
  terminalLimitSeverityLabels
} from "./terminal-sections.js";

const purchaseStages = ["before", "added", "after"] as const;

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

/** One row of the purchases CSV, such as the hosts that a purchase adds in a region, or the nodes of one role. */
interface PurchaseItem {
  readonly kind: string;
  readonly region?: string;
  readonly role?: string;
  readonly item?: string;
  readonly termsVcpu?: number;
  readonly hosts?: BeforeAndAfter<number>;
  readonly amounts?: BeforeAndAfter<Partial<HardwareResourceQuantities>>;
}

/**
 * Formats the forecast's purchases as CSV, with one row per purchased item. A negative amount in an `..._added` column
 * is hardware that is replaced. The `purchase_...` costs appear only in a purchase's first row, so they can be summed.
 */
export function formatPurchasesCsv(forecast: GrowthForecast, catalog: Catalog, permalink: string): string {
  type Row = PurchaseItem & {readonly purchase: ReleasedPurchase; readonly isFirst: boolean};
  const {months, growth} = forecast;
  const rows = listReleasedPurchases(forecast).flatMap((purchase) =>
    listPurchaseItems(purchase).map((item, index): Row => ({...item, purchase, isFirst: index === 0}))
  );

  const stageColumns = (
    name: string,
    getValues: (row: Row) => BeforeAndAfter<CsvCell> | undefined
  ): ColumnDefinitions<Row> =>
    Object.fromEntries(purchaseStages.map((stage) => [`${name}_${stage}`, (row: Row) => getValues(row)?.[stage]]));
  const amountColumns = (key: keyof HardwareResourceQuantities, name: string) =>
    stageColumns(
      name,
      ({amounts: values}) => values && {before: values.before[key], added: values.added[key], after: values.after[key]}
    );

  const columns: ColumnDefinitions<Row> = {
    purchase: ({purchase}) => purchase.number,
    order_by: ({purchase}) => purchase.orderBy,
    late: ({purchase}) => purchase.late,
    needed_by: ({purchase}) => purchase.date,
    lasts_to: ({purchase}) => months[purchase.lastsTo]?.fleet.date,
    ...defineColumnsFromPropertyNames("kind", "region", "role", "item", "termsVcpu"),
    ...stageColumns("hosts", ({hosts}) => hosts),
    ...amountColumns("nodes", "nodes"),
    ...amountColumns("vcpu", "vcpu"),
    ...amountColumns("memoryGiB", "memory_gib"),
    ...amountColumns("storageGB", "storage_gb"),
    ...amountColumns("objectTB", "object_tb"),
    purchase_usd_month_before: ({purchase, isFirst}) => (isFirst ? purchase.costBefore : undefined),
    purchase_usd_month_after: ({purchase, isFirst}) => (isFirst ? purchase.costAfter : undefined),
    purchase_upfront_usd: ({purchase, isFirst}) => (isFirst ? purchase.upfront : undefined),
    // Cloud instances have no lead time.
    lead_months: ({purchase}) => (purchase.onHosts ? growth.settings.leadMonths : 0),
    lead_days: ({purchase}) => (purchase.onHosts ? growth.settings.leadDays : 0),
    ...originColumns(forecast, catalog, permalink)
  };
  return renderCsv(columns, rows);
}

/**
 * Splits a scheduled purchase into CSV rows. A cloud purchase has rows for instances and commitments. An on-premises
 * purchase has rows for each region's hosts and node roles, or a single row if it only replaces old hosts.
 */
function listPurchaseItems({onHosts, hosts, drives, quotas, machines, terms, lines}: ReleasedPurchase): PurchaseItem[] {
  const pickSize = ({nodes, vcpu, memoryGiB}: HardwareResourceQuantities) => ({nodes, vcpu, memoryGiB});
  const ordered: PurchaseItem[] = [
    ...machines.map(({region, item, before, added, after}) => ({
      kind: "machines",
      region,
      item,
      amounts: {before: pickSize(before), added: pickSize(added), after: pickSize(after)}
    })),
    ...terms.map(({region, family: item, vcpu: termsVcpu}) => ({kind: "terms", region, item, termsVcpu}))
  ];

  if (quotas.length) return ordered.length ? ordered : [{kind: "machines"}];
  if (!hosts.length && !drives.length && !lines.length) return [{kind: "hosts anew"}];
  return [
    ...hosts.map((counts) => ({kind: "hosts", region: counts.region, hosts: counts})),
    ...drives.map((counts) => ({kind: "hosts with hard drives", region: counts.region, hosts: counts})),
    ...lines.map(({region, role, ...amounts}) => ({kind: onHosts ? "carried by hosts" : "role", region, role, amounts}))
  ];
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

/** Lists the inputs that are ignored from the start. The forecast's own warnings cover only the later months. */
const listIgnoredInputs = ({current}: GrowthForecast) => listIgnoredInputWarnings(current);

/** Returns the forecast in the `headroom.growth/1` JSON format. */
export function buildForecastJson(forecast: GrowthForecast, catalog: Catalog): object {
  const {growth, months, limits, tiers, scaleOuts, firstScaleOut, payments, warnings, notices} = forecast;
  return {
    schema: "headroom.growth/1",
    dataVersion: forecast.current.dataVersion,
    headline: formatForecastSummaryParagraph(forecast, catalog),
    today: growth.today,
    start: growth.start,
    growth: growth.settings,
    scenario: growth.scenario,
    months: months.map((month) => toMonthJson(month, catalog)),
    limits: limits.map(({tight = null, over = null, remedy, ...rest}) => ({...rest, mend: remedy, tight, over})),
    tiers: tiers.map((change) => addPurchaseNumber(change, forecast)),
    managementClusters: scaleOuts.map((change) => addPurchaseNumber(change, forecast)),
    moreManagementClusters: firstScaleOut ?? null,
    purchases: listReleasedPurchases(forecast),
    payments: payments.map(toReleasedPayments),
    money: forecast.todaysMoney,
    warnings,
    notices: [...notices, ...listIgnoredInputs(forecast).map(({code, message, field}) => ({code, message, field}))],
    outlook: buildHardwareAndCostForecast(forecast, catalog),
    actions: buildActionPlan(forecast, catalog),
    room: toReleasedCapacityForecast(forecastRemainingCapacity(forecast, getReleasedRunway(forecast)))
  };
}

/**
 * Returns the JSON for one forecast month. `totals` is the required hardware, and `bought` is the provisioned hardware.
 */
function toMonthJson(
  {fleet: {bounded: _, classes: __, ...fleet}, plan, period, cost, spent, paid}: GrowthForecastMonth,
  catalog: Catalog
) {
  const {tier, limits, binding} = toPlanV2(plan, catalog);
  const {management, totals, bought} = toPlanV2(period.plan, catalog);
  return {
    ...fleet,
    tier: tier.id,
    managementClusters: management.clusters,
    totals,
    bought: bought?.totals,
    binding,
    utilisation: Object.fromEntries(limits.map(({id, utilisation}) => [id, utilisation])),
    cost,
    spent,
    paid: paid && toReleasedPayments(paid)
  };
}

const MONTHS_PER_YEAR = 12;

/** Formats a table of the capacity limits that the fleet will reach first, with notes on how each is calculated. */
export function formatFirstBottlenecksReport(
  {rows}: Pick<RemainingCapacityForecast, "rows">,
  endDate?: string
): string {
  return [formatFirstBottlenecksTable(rows, endDate), formatFirstBottlenecksNotes(rows)].filter(Boolean).join("\n");
}

/** Formats the report of `headroom grow --format table`. */
export function formatForecastReport(forecast: GrowthForecast, catalog: Catalog, budget?: number): string {
  const endDate = forecast.months.at(-1)?.fleet.date;
  const hasPrices = forecast.payments.length > 0;
  const currency = getForecastCurrency(forecast);

  // The amortized total needs its own sentence only if it differs from the TCO in the table.
  const isSameAsTco = Math.abs((forecast.months.at(-1)?.spent?.plan ?? 0) - (forecast.money?.tco ?? 0)) < 1;
  const amortizedTotal = isSameAsTco
    ? ""
    : wrapText(convertDollarAmountsInText(explainPaymentsVsAmortizedCost(forecast, catalog), currency));
  return joinParagraphs(
    wrapText(formatForecastSummaryParagraph(forecast, catalog)),
    formatInitialHardware(forecast),
    formatActionPlanSection(forecast),
    formatTitledSection(
      FIRST_BOTTLENECKS_TITLE,
      formatFirstBottlenecksReport(forecastRemainingCapacity(forecast), endDate)
    ),
    formatTitledSection("Hardware by purchase period", formatPeriodTable(forecast, currency)),
    formatTitledSection(
      "Projected limit utilization",
      formatLimitTable(forecast) || wrapText(formatMessage(catalog, "never-tight"))
    ),
    formatTitledSection("Order schedule", formatScheduleTable(buildOrderSchedule(forecast), currency)),
    hasPrices &&
      formatTitledSection(
        "Cost (management plane only)",
        formatCostSummaryTable({...forecast, budget}),
        amortizedTotal
      ),
    formatPaymentsByYear(forecast),
    formatTitledSection(
      "Warnings",
      formatNoticeList([...listIgnoredInputs(forecast), ...listForecastWarnings(forecast)], currency),
      formatBulletList([...describeMigrations(forecast), ...forecast.notices.map(({message}) => message)])
    )
  );
}

/** Formats the hardware required today and the hardware to reserve for growth. Returns "" if nothing is reserved. */
function formatInitialHardware(forecast: GrowthForecast): string {
  const plan = forecast.current;
  const reserve = formatHardwareToReserveNow(forecast);
  if (!reserve) return "";
  return wrapText(`Required today: ${formatHardwareTotals(plan)}\n${reserve}`);
}

/** Formats the largest fleet, the hardware and the cost of each purchase period as a terminal table. */
function formatPeriodTable(forecast: GrowthForecast, currency: Currency): string {
  const rows = buildOrderTable(forecast).periods.map(({label, clusters, upfront, monthly, cost}, index) => {
    const {plan} = forecast.periods[index] as Period;
    const {nodes, vcpu, hosts} = getPlanHardwareTotals(plan);
    return [
      label,
      ...[clusters, plan.management.clusters, nodes.plan, vcpu.plan].map((count) => formatNumber(count)),
      hosts ? formatNumber(hosts.plan) : "",
      ...[upfront, monthly, cost].map((usd) => moneyCell(usd || undefined, currency))
    ];
  });
  const nodesHeading = forecast.growth.scenario.priceBook === "onprem" ? "VMs" : "INSTANCES";
  return formatTerminalTable(
    ["PERIOD", "CLUSTERS", "MGMT CLUSTERS", nodesHeading, "vCPU", "SERVERS IN USE", "UPFRONT", "MONTHLY", "TOTAL COST"],
    rows
  );
}

function formatLimitTable(forecast: GrowthForecast): string {
  const rows = forecast.limits.flatMap((limit) => {
    const {label, first, last, tight} = limit;
    const {over, avoided} = findLimitBreach(limit, forecast);
    if (!tight && !over) return [];
    const dates = over ? [`${over.date}${avoided ? " (without expansion)" : ""}`, formatOrderDate(over)] : [];
    return [
      [
        label,
        terminalLimitSeverityLabels[limit.class],
        ...[first, last].map(formatPercent),
        tight?.date ?? "",
        ...dates
      ]
    ];
  });
  return formatTerminalTable(["LIMIT", "TYPE", "INITIAL", "FINAL", "NEAR LIMIT ON", "EXCEEDED ON", "ORDER BY"], rows);
}

const formatOrderDate = ({orderBy, late}: OrderDeadline) => `${orderBy}${late ? " (late)" : ""}`;

function moneyCell(usd: number | undefined, currency: Currency): string {
  return usd === undefined ? "" : formatUsdInCurrency(usd, currency);
}

/** The most date columns in one terminal table. A longer forecast is split into several tables. */
const DATES_PER_TABLE = 6;

/** Formats the simulated cost ranges of a forecast, and the probability of exceeding each limit. */
export function formatForecastRiskReport(
  {draws, seed, months, bands, over, otherTier}: FleetGrowthMonteCarloResults,
  forecast: GrowthForecast,
  catalog: Catalog
): string {
  const {months: forecastMonths, limits} = forecast;
  const getDate = (month: number) => forecastMonths[month]?.fleet.date ?? "";
  const yearlyMonths = months.filter((month, index) => month % MONTHS_PER_YEAR === 0 || index === months.length - 1);

  const costRows = yearlyMonths.map((month) => {
    const monthly = bands.cost?.find((band) => band.month === month);
    const cumulative = bands.spent?.find((band) => band.month === month);
    const amounts = [monthly?.p10, monthly?.p50, monthly?.p90, cumulative?.p10, cumulative?.p50, cumulative?.p90];
    return [getDate(month), ...amounts.map((usd) => moneyCell(usd, getForecastCurrency(forecast)))];
  });
  const costHeadings = ["MONTHLY", "CUMULATIVE"].flatMap((name) =>
    ["P10", "P50", "P90"].map((percentile) => `${name} ${percentile}`)
  );

  const chanceTables = range(0, yearlyMonths.length, DATES_PER_TABLE).map((first) => {
    const columns = yearlyMonths.slice(first, first + DATES_PER_TABLE);
    const rows = over.map(({id, by}) => [
      limits.find((limit) => limit.id === id)?.label ?? getCapacityLimitRow(id, catalog).label,
      ...columns.map((month) => formatProbability(by.find((entry) => entry.month === month)?.chance ?? 0))
    ]);
    return formatTerminalTable(["LIMIT", ...columns.map(getDate)], rows);
  });

  return joinParagraphs(
    wrapText(formatMessage(catalog, "drawn", {draws, seed: String(seed), otherTier: formatProbability(otherTier)})),
    formatTitledSection("Simulated amortized cost", formatTerminalTable(["DATE", ...costHeadings], costRows)),
    formatTitledSection(
      "Probability of exceeding a limit by each date",
      joinParagraphs(...chanceTables) || wrapText(formatMessage(catalog, "never-over"))
    )
  );
}
