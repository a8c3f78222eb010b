// Checks a running cluster's etcd quota against the one that the plan recommends, and against its measured growth.

import {MONTHS_PER_YEAR} from "../../common/engine/common-formulas.js";
import {formatPercent} from "../../common/text/format.js";
import {getModelParameterRow} from "../../inputs/catalog/lookup.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {EvaluatedCapacityLimit} from "../../model/base/limits.js";
import type {MonthlyFleetSize} from "../../model/fleet/projection.js";
import type {Plan} from "../../model/plan/plan.js";
import type {GrowthForecast} from "./forecast.js";

const MS_PER_YEAR = 365.25 * 86_400_000;
const EPOCH_YEAR = 1970;
/** Later years have no ISO date of the usual length. */
const MAX_YEAR = 9_999;

/** Converts an ISO time to a decimal year, to within an hour, because the settings of a running cluster are numbers. */
export const toDecimalYear = (time: string): number => Number((EPOCH_YEAR + Date.parse(time) / MS_PER_YEAR).toFixed(4));

/** Returns the alert threshold of the running cluster's etcd quota in MB, or `undefined` if the quota is unknown. */
export function findRunningQuotaThreshold({scenario, limits}: Plan): number | undefined {
  return scenario.ownNodes.etcdQuotaGiB && limits.find(({id}) => id === "etcd-db")?.withoutFlags?.capacity;
}

/**
 * Returns the first day of the month in which the etcd database reaches its quota's alert threshold at its measured
 * growth. It is `undefined` without such growth.
 */
function findMeasuredQuotaDate(plan: Plan): string | undefined {
  const {etcdDbMB, etcdGrowthMB, snapshotYear} = plan.scenario.ownNodes;
  const threshold = etcdGrowthMB && findRunningQuotaThreshold(plan);
  if (!threshold || !etcdDbMB || !snapshotYear) return undefined;

  const year = snapshotYear + Math.max(0, threshold - etcdDbMB) / etcdGrowthMB / MONTHS_PER_YEAR;
  return year < MAX_YEAR ? `${new Date((year - EPOCH_YEAR) * MS_PER_YEAR).toISOString().slice(0, 7)}-01` : undefined;
}

/** Returns the forecast's fleet in that month, or `undefined` if the forecast ends before it. */
export function findMeasuredQuotaFleet({current, months}: GrowthForecast): MonthlyFleetSize | undefined {
  const date = findMeasuredQuotaDate(current);
  return date ? months.find(({fleet}) => fleet.date.slice(0, 7) >= date.slice(0, 7))?.fleet : undefined;
}

/** Returns the size of the etcd database in MB on a date, at its measured growth. It is `undefined` without that. */
export function projectMeasuredEtcdMB({scenario}: Plan, date: string): number | undefined {
  const {etcdDbMB, etcdGrowthMB, snapshotYear} = scenario.ownNodes;
  if (!etcdDbMB || !etcdGrowthMB || !snapshotYear) return undefined;
  return etcdDbMB + etcdGrowthMB * MONTHS_PER_YEAR * Math.max(0, toDecimalYear(date) - snapshotYear);
}

/**
 * Returns etcd's usage against its current storage quota if the plan recommends a larger quota, or else `undefined`.
 */
export function findRaisableEtcdQuota({limits}: Plan): EvaluatedCapacityLimit["withoutFlags"] {
  const {capacity = 0, withoutFlags} = limits.find(({id}) => id === "etcd-db") ?? {};
  return withoutFlags && withoutFlags.capacity < capacity ? withoutFlags : undefined;
}

/**
 * Returns a warning if the etcd database is above the alarm threshold of its current storage quota and the plan
 * recommends a larger quota. Otherwise returns "". The warning ends with a space, so that it can precede other text.
 */
export function describeEtcdQuotaAlarm(plan: Plan, catalog: Catalog): string {
  const quota = findRaisableEtcdQuota(plan);
  if (quota?.status !== "over") return "";
  const share = (quota.utilisation * getModelParameterRow(catalog, "quota-alarm").value) / 100;
  return `${formatMessage(catalog, "nodes/quota", {share: formatPercent(share)})} `;
}
