// Exports a forecast in the headroom.growth/1 format.

import {toPlanV2} from "../../analyses/explain/plan-v2.js";
import {forecastRemainingCapacity} from "../../analyses/growth/capacity-table.js";
import type {GrowthForecast} from "../../analyses/growth/forecast.js";
import type {GrowthForecastMonth} from "../../analyses/growth/forecast-month.js";
import {formatForecastSummaryParagraph} from "../../analyses/growth/headline.js";
import {getElasticRunway} from "../../analyses/growth/runway.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {listIgnoredInputWarnings} from "../../notices/plan-notices.js";
import {pickFields} from "./fields.js";
import {listReleasedActions, toReleasedCapacityForecast, toReleasedMoney, toReleasedPayments} from "./forecast.js";
import {buildHardwareAndCostForecast} from "./outlook.js";
import {addPurchaseNumber, listReleasedPurchases} from "./purchases.js";
import {toJsonForm} from "./scenario-json.js";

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

const deadlineFields = ["month", "date", "orderBy", "late"] as const;

export function buildForecastJson(forecast: GrowthForecast, catalog: Catalog): object {
  const {growth, months, limits, tiers, scaleOuts, firstScaleOut, payments, warnings, notices} = forecast;
  return {
    schema: "headroom.growth/1",
    dataVersion: forecast.current.dataVersion,
    headline: formatForecastSummaryParagraph(forecast, catalog),
    today: growth.today,
    start: growth.start,
    growth: pickFields(growth.settings, growthFields),
    scenario: toJsonForm(growth.scenario),
    months: months.map((month) => toMonthJson(month, catalog)),
    limits: limits.map((limit) => ({
      ...pickFields(limit, ["id", "label", "class", "first", "last", "most", "unset", "staysOver"]),
      mend: limit.remedy,
      tight: limit.tight ?? null,
      over: limit.over ?? null
    })),
    tiers: tiers.map((change) => addPurchaseNumber(pickFields(change, [...deadlineFields, "from", "to"]), forecast)),
    managementClusters: scaleOuts.map((change) =>
      addPurchaseNumber(pickFields(change, [...deadlineFields, "region", "from", "to", "clusters"]), forecast)
    ),
    moreManagementClusters: firstScaleOut
      ? pickFields(firstScaleOut, [...deadlineFields, "from", "to", "limits", "size"])
      : null,
    purchases: listReleasedPurchases(forecast),
    payments: payments.map((period) => ({
      ...pickFields(period, ["from", "to", "months"]),
      ...toReleasedPayments(period),
      total: period.total
    })),
    money: toReleasedMoney(forecast.todaysMoney),
    warnings: warnings.map((warning) => pickFields(warning, ["code", "message", "month", "date"])),
    notices: [
      ...notices,
      // The forecast's own warnings cover only the later months.
      ...listIgnoredInputWarnings(forecast.current).map(({code, message, field}) => ({code, message, field}))
    ],
    outlook: buildHardwareAndCostForecast(forecast, catalog),
    actions: listReleasedActions(forecast),
    room: toReleasedCapacityForecast(forecastRemainingCapacity(forecast, getElasticRunway(forecast)))
  };
}

/**
 * Returns the JSON for one forecast month. `totals` is the required hardware, and `bought` is the provisioned hardware.
 */
function toMonthJson({fleet, plan, period, cost, spent, paid}: GrowthForecastMonth, catalog: Catalog) {
  const {tier, limits, binding} = toPlanV2(plan, catalog);
  const {management, totals, bought} = toPlanV2(period.plan, catalog);
  return {
    ...pickFields(fleet, ["month", "date", "clusters", "machines"]),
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
