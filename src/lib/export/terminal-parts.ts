// Formats the sections and labels that several terminal reports share.

import {buildBom} from "../bom/bom.js";
import {sumLines} from "../bom/groups.js";
import {type LimitClass, limitSubjectName} from "../catalog/vocabulary.js";
import {actionText, scheduleActions} from "../growth/actions.js";
import {dateText} from "../growth/dates.js";
import type {GrowthForecast} from "../growth/forecast.js";
import {type RoomRow, roomCells} from "../growth/headroom/table.js";
import {buildCashFlow, type Money, type MoneyRow, moneyRows} from "../growth/money.js";
import {describeReserveNow, findReservedPlan} from "../growth/reserve.js";
import {hardwareOf, type Plan} from "../plan/plan.js";
import type {Status} from "../sizing/base/limits.js";
import {type Currency, convertAmounts, displayCurrency, formatMoney, USD} from "../text/currency.js";
import {formatCount, formatNumber, formatUsd, upperFirst} from "../text/format.js";
import {bulletList, formatTable, section, wrap} from "../text/terminal.js";

/** A terminal report takes a growth forecast together with its P90 budget in USD, if that was simulated. */
export type Forecast = GrowthForecast & {readonly budget?: number | undefined};

export const limitTypes: Readonly<Record<LimitClass, string>> = {hard: "hard", advice: "soft", policy: "policy"};

export const limitStatuses: Readonly<Record<Status, string>> = {ok: "OK", tight: "near limit", over: "exceeded"};

/** Returns the name of a limit, with the object kind or controller that it applies to. */
export function limitName({label, of}: {readonly label: string; readonly of?: string | null}): string {
  return of ? `${label} (${limitSubjectName(of)})` : label;
}

/** Formats a probability from 0 to 1 as a percentage with at most one decimal, such as "12.5%". */
export function formatProbability(probability: number): string {
  return `${formatNumber(Number((100 * probability).toFixed(1)))}%`;
}

/** Returns the currency in which a report on the forecast shows money. */
export function currencyOf({growth}: GrowthForecast): Currency {
  return displayCurrency(growth.scenario);
}

/** Formats notices as a bullet list, with amounts converted to the currency and each code in brackets. */
export function noticeList(
  notices: readonly {readonly code: string; readonly message: string}[],
  currency: Currency
): string {
  return bulletList(notices.map(({code, message}) => `${convertAmounts(message, currency)} [${code}]`));
}

/** Returns the warnings that growth adds, each with its month. Quota requests are part of the action plan instead. */
export function forecastWarnings({warnings}: GrowthForecast): {code: string; message: string}[] {
  return warnings
    .filter(({code}) => code !== "quotas")
    .map(({code, date, message}) => ({code, message: `From ${dateText(date)}: ${message}`}));
}

/** Formats the "Action plan" section, a numbered list of the dated steps that growth requires. */
export function actionPlan(forecast: GrowthForecast): string {
  const actions = scheduleActions(forecast, forecast.catalog);
  const markerWidth = `${actions.length}. `.length;
  const steps = actions.map((action, index) => {
    const text = convertAmounts(actionText(action, forecast.growth.today), currencyOf(forecast));
    return wrap(`${text}.`, `${index + 1}.`.padEnd(markerWidth));
  });
  return section("Action plan", ...steps);
}

/**
 * Returns the headline costs in unrounded USD. Converting them before rounding gives the amounts that the site shows.
 */
export function headlineCosts(money: Money): Readonly<Record<MoneyRow["id"], number>> {
  return {start: money.atStart, month: money.eachMonth, amortized: money.amortizedMonthly, total: money.tco};
}

/** Formats the upfront, monthly, amortized and total cost as a table. Returns "" if the plan has no prices. */
export function costTable(forecast: Forecast): string {
  const {money, budget, catalog} = forecast;
  if (!money) return "";

  const currency = currencyOf(forecast);
  const rows = moneyRows(money, catalog, budget).map(({id, name, notes}) => [
    name,
    formatMoney(headlineCosts(money)[id], currency),
    convertAmounts(notes.map(upperFirst).join("\n"), currency)
  ]);
  return formatTable(["ITEM", "AMOUNT", "NOTES"], rows);
}

/** Formats the yearly cash flow and the totals that reconcile it with the TCO. Returns "" if there are no prices. */
export function paymentsByYear(forecast: GrowthForecast): string {
  if (!forecast.money) return "";

  const {years, totals} = buildCashFlow(forecast.payments, forecast.money);
  const headings = Object.keys(years[0] ?? {}).map((heading) => heading.toUpperCase());
  const rows = [...years, ...totals].map((row) =>
    Object.values(row).map((cell) => (typeof cell === "number" ? formatUsd(cell) : cell))
  );
  const isConverted = currencyOf(forecast).code !== USD.code;
  return section(`Payments by year${isConverted ? " (USD)" : ""}`, formatTable(headings, rows));
}

/** Describes a plan's hardware as a server count if it buys servers, and otherwise as vCPU, RAM and storage totals. */
export function describeHardware(plan: Plan, servers = hardwareOf(plan).hosts?.plan): string {
  if (servers) return formatCount(servers, "servers");

  const {vcpu, memoryGiB, diskGiB, objectTB} = sumLines(buildBom(plan).lines);
  const objects = objectTB > 0 ? `, ${formatNumber(objectTB)} TB object storage` : "";
  return `${formatNumber(vcpu)} vCPU, ${formatNumber(memoryGiB)} GiB RAM, ${formatNumber(diskGiB)} GiB disk${objects}`;
}

/**
 * Returns the "Reserve now" line: the capacity to set aside or the servers to order so that growth is covered.
 * Returns undefined if nothing is reserved for growth, as in a cloud.
 */
export function reserveNow(forecast: GrowthForecast): string | undefined {
  const reserve = describeReserveNow(forecast);
  const plan = findReservedPlan(forecast);
  if (!reserve || !plan) return undefined;
  return `Reserve now (covers growth to ${reserve.until}): ${describeHardware(plan, forecast.money?.servers)}`;
}

export const CLOSEST_LIMITS_TITLE = "Limits you will reach first (if no capacity is added)";

const MIN_CLOSEST_LIMITS = 5;

/** Returns the first few limits that the fleet would reach, and all that it reaches within the planning horizon. */
function selectClosestLimits(rows: readonly RoomRow[]): RoomRow[] {
  return rows.filter(({runsOut}, index) => index < MIN_CLOSEST_LIMITS || runsOut);
}

/**
 * Formats a table of the limits that the fleet will reach first, with their current and forecast utilization.
 *
 * @param endDate The ISO date at which the forecast ends, if known.
 */
export function closestLimitsTable(rows: readonly RoomRow[], endDate?: string): string {
  const cells = selectClosestLimits(rows).map((row) => {
    const {now, later, enough, until} = roomCells(row);
    return [row.name, now, later, enough, until];
  });
  const forecastHeading = endDate ? dateText(endDate).toUpperCase() : "FORECAST";
  return formatTable(["RESOURCE", "USED TODAY", forecastHeading, "MAX. FLEET SIZE", "STATUS"], cells);
}

/** Formats a bullet list that explains how the usable amount of each of the closest limits is derived. */
export function closestLimitsNotes(rows: readonly RoomRow[]): string {
  return bulletList(selectClosestLimits(rows).flatMap(({name, note}) => (note ? `${name}: ${note}` : [])));
}
