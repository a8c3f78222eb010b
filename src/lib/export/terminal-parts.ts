/** Formats the parts that several terminal reports share. */

import type {LimitClass} from "../catalog/vocabulary.js";
import {hasKnownHosts} from "../cost/own-hosts.js";
import {dateText} from "../growth/dates.js";
import type {GrowthAhead} from "../growth/growth.js";
import {moneyRows, paidByYear} from "../growth/money.js";
import {actionsOf, actionText} from "../growth/outlook.js";
import {type RoomRow, roomCells} from "../growth/room.js";
import type {Status} from "../sizing/limits.js";
import {ownNodesOf} from "../sizing/own-nodes.js";
import {formatCount, formatNumber, formatUsd, upperFirst} from "../text/format.js";
import {bulletList, formatTable, section, wrap} from "../text/terminal.js";

/** A forecast, with its P90 budget in USD if that was simulated. */
export type Forecast = GrowthAhead & {readonly budget?: number | undefined};

export const limitTypes: Readonly<Record<LimitClass, string>> = {hard: "hard", advice: "soft", policy: "cap"};

export const limitStatuses: Readonly<Record<Status, string>> = {ok: "OK", tight: "near limit", over: "exceeded"};

/** Returns the name of a limit, with the object kind or controller that it applies to. */
export function limitName({label, of}: {readonly label: string; readonly of?: string | null}): string {
  return of ? `${label} (${of})` : label;
}

export function formatProbability(probability: number): string {
  return `${formatNumber(Number((100 * probability).toFixed(1)))}%`;
}

export function noticeList(notices: readonly {readonly code: string; readonly message: string}[]): string {
  return bulletList(notices.map(({code, message}) => `${message} [${code}]`));
}

/** Returns the warnings that growth adds, each with its month. Quota requests are part of the action plan instead. */
export function forecastWarnings({warnings}: GrowthAhead): {code: string; message: string}[] {
  return warnings
    .filter(({code}) => code !== "quotas")
    .map(({code, date, message}) => ({code, message: `From ${dateText(date)}: ${message}`}));
}

export function actionPlan(forecast: GrowthAhead): string {
  const actions = actionsOf(forecast, forecast.catalog);
  const markerWidth = `${actions.length}. `.length;
  const steps = actions.map((action, index) =>
    wrap(`${actionText(action, forecast.growth.today)}.`, `${index + 1}.`.padEnd(markerWidth))
  );
  return section("Action plan", ...steps);
}

export function costTable({money, budget, catalog}: Forecast): string {
  if (!money) return "";
  const rows = moneyRows(money, catalog, budget).map(({name, usd, notes}) => [
    name,
    formatUsd(usd),
    notes.map(upperFirst).join("\n")
  ]);
  return formatTable(["ITEM", "AMOUNT", "NOTES"], rows);
}

export function paymentsByYear({payments}: GrowthAhead): string {
  const years = paidByYear(payments);
  const headings = Object.keys(years[0] ?? {}).map((heading) => heading.toUpperCase());
  const rows = years.map((year) =>
    Object.values(year).map((cell) => (typeof cell === "number" ? formatUsd(cell) : cell))
  );
  return section("Payments by year", formatTable(headings, rows));
}

interface HardwareSize {
  readonly vcpu: number;
  readonly memoryGiB: number;
  readonly storageGB: number;
  readonly objectTB: number;
}

export function formatHardware({vcpu, memoryGiB, storageGB, objectTB}: HardwareSize): string {
  const disk = `${formatNumber(Math.round(storageGB))} GB disk`;
  const objects = objectTB > 0 ? `, ${formatNumber(objectTB)} TB object storage` : "";
  return `${formatNumber(vcpu)} vCPU, ${formatNumber(memoryGiB)} GiB RAM, ${disk}${objects}`;
}

/**
 * Returns the "Reserve now" line: the capacity to set aside or the servers to order so that growth is covered.
 * Returns undefined if nothing is reserved for growth, as in a cloud.
 */
export function reserveNow({purchases: [first], months, money, growth}: GrowthAhead): string | undefined {
  const lastMonth = first?.month === 0 && first.lastsTo > 0 ? months[first.lastsTo] : undefined;
  if (!first || !lastMonth || ownNodesOf(growth.scenario).length) return undefined;

  const label = `Reserve now (covers growth to ${dateText(lastMonth.fleet.date)})`;
  if (money?.forGrowth) return `${label}: ${formatCount(money.servers, "servers")}`;
  if (first.reserved && !hasKnownHosts(growth.scenario)) return `${label}: ${formatHardware(first.reserved.after)}`;
  return undefined;
}

const MIN_CLOSEST_LIMITS = 5;

/** Returns the first few limits that the fleet would reach, and all that it reaches within the planning horizon. */
function closestLimits(rows: readonly RoomRow[]): RoomRow[] {
  return rows.filter(({runsOut}, index) => index < MIN_CLOSEST_LIMITS || runsOut);
}

/** @param endDate The ISO date at which the forecast ends, if known. */
export function closestLimitsTable(rows: readonly RoomRow[], endDate?: string): string {
  const cells = closestLimits(rows).map((row) => {
    const {now, later, enough, until} = roomCells(row);
    return [row.name, now, later, enough, until];
  });
  const forecastHeading = endDate ? dateText(endDate).toUpperCase() : "FORECAST";
  return formatTable(["RESOURCE", "USED TODAY", forecastHeading, "CAPACITY", "STATUS"], cells);
}

/** Explains how the usable amount of each of the closest limits is derived. */
export function closestLimitsNotes(rows: readonly RoomRow[]): string {
  return bulletList(closestLimits(rows).flatMap(({name, note}) => (note ? `${name}: ${note}` : [])));
}
