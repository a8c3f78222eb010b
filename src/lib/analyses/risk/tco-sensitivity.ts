// Ranks fleet growth and the uncertain parameters by their effect on the TCO.

import {sort} from "d3-array";
import {getRowById} from "../../inputs/catalog/lookup.js";
import {type ScenarioInput, scenarioFields} from "../../inputs/scenario/fields.js";
import {fromRows, toRows} from "../../inputs/scenario/fleet/rows.js";
import {getGrowthModel} from "../../inputs/scenario/forms/growth-model.js";
import type {GrowthForecastInputs} from "../../model/fleet/projection.js";
import {forecastGrowth, type GrowthForecast} from "../growth/forecast.js";
import type {ForecastCostTotals} from "../growth/money.js";
import {computeTornadoBars, type SimulatedPlansAtParameterExtremes, type TornadoBar} from "./sensitivity.js";

export const GROWTH_PARAMETER = "growth";

/** Returns the bars in USD of TCO, the widest first. It is empty without prices. */
export function rankTcoEffects(forecast: GrowthForecast, extremes: SimulatedPlansAtParameterExtremes): TornadoBar[] {
  const {money} = forecast;
  if (!money) return [];

  const parameters = computeTornadoBars("month", extremes).map((bar) => {
    const index = extremes.parameters.findIndex(({id}) => id === bar.parameter);
    return {...bar, atFrom: scaleTco(money, extremes, 2 * index + 1), atTo: scaleTco(money, extremes, 2 * index + 2)};
  });
  const getWidth = ({atFrom, atTo}: TornadoBar) => Math.abs(atTo - atFrom);
  return sort(
    [priceGrowth(forecast), ...parameters].filter((bar) => getWidth(bar) >= 1),
    (bar) => -getWidth(bar)
  );
}

/** Estimates the TCO of one simulated plan. Its payments and its hardware each change as much as they do today. */
function scaleTco(money: ForecastCostTotals, {plans}: SimulatedPlansAtParameterExtremes, index: number): number {
  const {month, eachMonth} = plans.results;
  const getChange = (getUsd: (plan: number) => number) => (getUsd(0) > 0 ? getUsd(index) / getUsd(0) - 1 : 0);
  const recurring = money.allMonths + (money.owedAfterward ?? 0);
  const hardware = money.tco - recurring - money.ownAtStart - (money.earlierPurchases ?? 0);
  return (
    money.tco +
    recurring * getChange((plan) => eachMonth[plan] ?? 0) +
    hardware * getChange((plan) => (month[plan] ?? 0) - (eachMonth[plan] ?? 0))
  );
}

/** Forecasts the plan with less and with more growth. */
function priceGrowth({growth, bomPlan, catalog}: GrowthForecast): TornadoBar {
  const {low, high} = getRowById(catalog.spreads, GROWTH_PARAMETER, "risk/spreads.csv");
  const forecastAt = (factor: number) => {
    const {months, money} = forecastGrowth({...bomPlan.inputs, ...scaleGrowth(growth, factor)}, catalog, growth.today);
    return {clusters: months.at(-1)?.fleet.clusters ?? 0, tco: money?.tco ?? Number.NaN};
  };
  const [slow, fast] = [forecastAt(low), forecastAt(high)];
  return {
    parameter: GROWTH_PARAMETER,
    label: `Fleet growth (${low}× to ${high}× the forecast)`,
    unit: "clusters",
    from: slow.clusters,
    to: fast.clusters,
    atFrom: slow.tco,
    atTo: fast.tco
  };
}

/** Returns the settings that multiply a growth rate, or the clusters that a target adds. One-time events stay. */
function scaleGrowth({scenario, settings}: GrowthForecastInputs, factor: number): ScenarioInput {
  const scalePercent = (percent: number) => Math.max(scenarioFields.growthPercent.min, factor * percent);
  const scaleTarget = (target: number, today: number, max = scenarioFields.clusters.max) =>
    Math.min(max, Math.max(1, Math.round(today + factor * (target - today))));

  const rows = toRows(scenario).map(({growth, ...row}) => ({
    ...row,
    growth:
      growth &&
      ("target" in growth
        ? {...growth, target: scaleTarget(growth.target, row.clusters)}
        : {percent: scalePercent(growth.percent)})
  }));
  const {clusters, machines, to, machinesPercent, machinesNumber} = scenario;
  const byModel = {
    target: () => ({to: scaleTarget(Number(to), clusters)}),
    compound: () => ({
      [scenario.growthPercent === "auto" ? "clustersPercent" : "growthPercent"]: scalePercent(settings.clustersPercent),
      ...(machinesPercent !== "auto" && {machinesPercent: scalePercent(machinesPercent)})
    }),
    linear: () => ({
      clustersNumber: factor * scenario.clustersNumber,
      ...(machinesNumber !== "auto" && {machinesNumber: factor * machinesNumber})
    }),
    milestones: () => ({
      milestones: scenario.milestones.map((milestone) => ({
        ...milestone,
        clusters: scaleTarget(milestone.clusters, clusters),
        ...(milestone.machines && {machines: scaleTarget(milestone.machines, machines, scenarioFields.machines.max)})
      }))
    })
  };
  return {...byModel[getGrowthModel(scenario)](), profileGrowth: fromRows(rows).profileGrowth};
}
