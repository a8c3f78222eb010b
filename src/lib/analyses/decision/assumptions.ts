// Ranks a plan's unverified assumptions by the cost that depends on them.

import {sort, sum} from "d3-array";
import {formatPercent, formatUsd} from "../../common/text/format.js";
import type {MessageParams} from "../../common/text/message-template.js";
import {formatMessage} from "../../inputs/catalog/messages.js";
import {type BomTierId, getBomTierContainingRole} from "../../inputs/tiers/registry.js";
import {getSizingMethodTraits} from "../../model/base/basis-traits.js";
import {formatForecastDate} from "../../model/base/forecast-dates.js";
import {carriesMetrics} from "../../model/cost/traffic.js";
import {estimateSeriesRangePerWorkloadCluster} from "../../model/demand/workload-series.js";
import {listEstimatedCostLines} from "../../notices/cost-notices.js";
import {listNotices, listWarnings} from "../../notices/plan-notices.js";
import type {GrowthForecast} from "../growth/forecast.js";

/** An assumption of the plan that may turn out to be wrong. */
interface Assumption {
  readonly id: string;
  readonly text: string;
  /** The amortized USD per month that depends on the assumption. */
  readonly usdAtStake: number;
  /** Whether measurements support the assumption. */
  readonly isBenchmarked?: boolean;
}

const metricsTiers: readonly BomTierId[] = ["observability", "thanos", "object-storage"];

/** Lists the assumptions by the cost at stake. Those that benchmarks support come last. */
export function rankAssumptions(forecast: GrowthForecast): Assumption[] {
  return sort(
    [assessGrowth(forecast), ...assessEstimates(forecast)].filter(({usdAtStake}) => usdAtStake >= 1),
    ({isBenchmarked = false}) => Number(isBenchmarked),
    ({usdAtStake}) => -usdAtStake
  );
}

/** Measures how much the forecast changes the monthly cost by the planning horizon. */
function assessGrowth({plan, months, catalog}: GrowthForecast): Assumption {
  const last = months.at(-1);
  const change = (last?.period.plan.cost?.month.plan ?? 0) - (plan.cost?.month.plan ?? 0);
  const text = formatMessage(catalog, "risk/growth", {
    clusters: last?.fleet.clusters,
    date: last && formatForecastDate(last.fleet.date),
    amount: formatUsd(Math.round(Math.abs(change))),
    isHigher: change > 0
  });
  return {id: "growth", text, usdAtStake: Math.abs(change)};
}

/** Measures how much of today's cost depends on estimated prices, on estimated metrics volume and on estimated load. */
function assessEstimates({plan: planned, catalog}: GrowthForecast): Assumption[] {
  const {cost, scenario} = planned;
  if (!cost) return [];

  const toRisk = (
    id: "prices" | "metrics" | "sizing",
    lines: typeof cost.lines,
    params: MessageParams = {}
  ): Assumption => {
    const usdAtStake = sum(lines, ({month}) => month.plan);
    const stake = {amount: formatUsd(Math.round(usdAtStake)), share: formatPercent(usdAtStake / cost.month.plan)};
    return {id, text: formatMessage(catalog, `risk/${id}`, {...stake, ...params}), usdAtStake};
  };
  const hasNotice = (wanted: string) => listNotices(planned).some(({code}) => code === wanted);
  const hardware = cost.lines.filter(({role}) => role);
  const metrics = hasNotice("series-not-measured")
    ? cost.lines.filter((line) =>
        line.role
          ? metricsTiers.includes(getBomTierContainingRole(line.role).id)
          : line.kind === "metrics" || (line.kind === "transfer" && carriesMetrics(line))
      )
    : [];

  const isFromGuide = getSizingMethodTraits(scenario).usesScaleTiers;
  const isExtrapolated = listWarnings(planned).some(
    ({code}) => code === "extrapolated" || code === "platform-extrapolated"
  );
  const series = estimateSeriesRangePerWorkloadCluster(scenario, catalog);
  const sized = hardware.filter((line) => !metrics.includes(line));

  return [
    toRisk("prices", listEstimatedCostLines(cost.lines)),
    toRisk("metrics", metrics, {factor: Number((series.high / (series.likely || 1)).toPrecision(2))}),
    {...toRisk("sizing", sized, {isFromGuide, isExtrapolated}), isBenchmarked: !isFromGuide && !isExtrapolated}
  ];
}
