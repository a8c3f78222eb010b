// Exports a forecast as headroom.growth/2: the key figures of plan JSON, followed by flat rows for a chart or a script.

import {type ActionPlanStep, buildActionPlan} from "../analyses/growth/actions.js";
import type {GrowthForecast} from "../analyses/growth/forecast.js";
import {formatForecastSummaryParagraph} from "../analyses/growth/headline.js";
import type {OrderItem} from "../analyses/growth/orders/item.js";
import {describeItemSinceApproval} from "../analyses/growth/orders/record-notes.js";
import {buildOrderSchedule} from "../analyses/growth/orders/table.js";
import {USD} from "../common/text/currency.js";
import {joinNotes} from "../common/text/format.js";
import {listIgnoredInputWarnings} from "../notices/plan-notices.js";
import {type ForecastRow, toForecastRows} from "./notebook-rows.js";
import {type PlanSummary, summarizePlan} from "./plan-summary.js";
import {pickFields} from "./released/fields.js";
import {toJsonForm} from "./released/scenario-json.js";

export interface GrowthFile {
  readonly schema: "headroom.growth/2";
  readonly dataVersion: string;
  readonly headline: string;
  /** The ISO date on which the forecast was made. */
  readonly today: string;
  /** The ISO date of its first month. */
  readonly start: string;
  /** The growth settings, with every "auto" resolved. */
  readonly growth: object;
  readonly scenario: object;
  readonly summary: PlanSummary;
  readonly forecast: readonly ForecastRow[];
  readonly schedule: readonly ScheduleRow[];
  readonly payments: readonly PaymentRow[];
  readonly actions: readonly ActionPlanStep[];
  /** The warnings about later months, each with its first date. */
  readonly warnings: readonly object[];
  readonly notices: readonly object[];
}

/** One item of one order. Dates are ISO dates. */
interface ScheduleRow
  extends Pick<OrderItem, "month" | "orderBy" | "neededBy" | "late" | "specification" | "quantity" | "unit"> {
  readonly region: string | null;
  readonly item: string;
  /** The one-time payment for the whole quantity. It is 0 for an approved item, which is already paid for. */
  readonly upfrontUsd: number;
  /** The change in the recurring payment. It is 0 for an approved item. */
  readonly monthlyUsd: number;
  /** The date of the upfront payment, or `null` if that is after the planning horizon. */
  readonly paidOn: string | null;
  /** The date of the approval, if the item is approved but not delivered. */
  readonly approvedOn: string | null;
  /** A remark on the price, such as "Included" or "Not priced". */
  readonly note: string | null;
}

/** The payments at the start, or those of one fiscal year. */
interface PaymentRow {
  readonly from: string;
  readonly to: string;
  readonly months: number;
  readonly purchasesUsd: number;
  readonly renewalsUsd: number;
  readonly recurringUsd: number;
  readonly totalUsd: number;
}

const growthFields = [
  "start",
  "mode",
  "per",
  "clustersPercent",
  "machinesPercent",
  "clustersNumber",
  "machinesNumber",
  "milestones",
  "horizon",
  "leadMonths",
  "leadDays",
  "step"
] as const;

const actionFields = ["kind", "date", "neededBy", "late", "what", "why", "reason", "path"] as const;

export function buildGrowthFile(forecast: GrowthForecast): GrowthFile {
  const {growth, current, catalog, payments, warnings, notices} = forecast;
  return {
    schema: "headroom.growth/2",
    dataVersion: current.dataVersion,
    headline: formatForecastSummaryParagraph(forecast, catalog),
    today: growth.today,
    start: growth.start,
    growth: pickFields(growth.settings, growthFields),
    scenario: toJsonForm(growth.scenario),
    summary: summarizePlan(forecast),
    forecast: toForecastRows(forecast),
    schedule: buildOrderSchedule(forecast).map(toScheduleRow),
    payments: payments.map(toPaymentRow),
    actions: buildActionPlan(forecast, catalog).map((action) => pickFields(action, actionFields)),
    warnings: warnings.map((warning) => pickFields(warning, ["code", "message", "month", "date"])),
    notices: [
      ...notices,
      // The forecast's own warnings cover only the later months.
      ...listIgnoredInputWarnings(current).map(({code, message, field}) => ({code, message, field}))
    ]
  };
}

function toScheduleRow(item: OrderItem): ScheduleRow {
  return {
    ...pickFields(item, ["month", "orderBy", "neededBy", "late"]),
    region: item.region || null,
    item: item.name,
    ...pickFields(item, ["specification", "quantity", "unit"]),
    upfrontUsd: item.approval ? 0 : item.upfront,
    monthlyUsd: item.approval ? 0 : item.monthly,
    paidOn: item.paidOn ?? null,
    approvedOn: item.approval?.date ?? null,
    note: joinNotes(item.priceNote, describeItemSinceApproval(item, USD)) || null
  };
}

function toPaymentRow({
  from,
  to,
  months,
  purchased,
  renewed,
  byMonth,
  total
}: GrowthForecast["payments"][number]): PaymentRow {
  return {from, to, months, purchasesUsd: purchased, renewalsUsd: renewed, recurringUsd: byMonth, totalUsd: total};
}
