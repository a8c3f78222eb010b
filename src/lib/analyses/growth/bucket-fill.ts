// Follows the contents of the metrics bucket through a forecast. A new bucket fills over its retention period, and the
// samples of a growing fleet come partly from months in which it was smaller.

import {sum} from "d3-array";
import {buildLowPlanHigh, createExactLowPlanHigh, type LowPlanHigh} from "../../common/engine/estimates.js";
import {memoize, memoizeUnbounded} from "../../common/engine/memoize.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {createSizingContext} from "../../model/base/context.js";
import {countMonthsUntil} from "../../model/base/forecast-dates.js";
import {estimateBucketFill} from "../../model/demand/long-term-metrics.js";
import type {BucketContents} from "../../model/design/design.js";
import {isCalculatedMetricsBucket} from "../../model/fleet/carry-over.js";
import type {GrowthForecastInputs} from "../../model/fleet/projection.js";
import {listExistingNodeGroups} from "../../model/nodes/existing-nodes.js";
import type {Plan} from "../../model/plan/values.js";
import {roundToNearestCent} from "./prepayments.js";

const DAYS_PER_MONTH = 365 / 12;

const listBuckets = ({bill}: Plan) => bill.filter(isCalculatedMetricsBucket);

/** Returns the planned size of all metrics buckets. Data residency can require more than one. */
export const sumBucketTB = (plan: Plan): number => sum(listBuckets(plan), ({objectTB}) => objectTB?.plan);

function getBucketShares(plan: Plan): Pick<BucketContents, "shares"> {
  const buckets = listBuckets(plan);
  if (buckets.length < 2) return {};
  return {shares: Object.fromEntries(buckets.map(({id, objectTB}) => [id, (objectTB?.plan ?? 0) / sumBucketTB(plan)]))};
}

/** Returns the size of a full bucket. It is cached, because every later month of a forecast reads it. */
const getFullTB = memoize((plan: Plan) => (listBuckets(plan).length ? plan.demand.fleet.objectStorageTB.likely : 0));

export interface BucketFillCurve {
  /** Returns the fraction of a full bucket that is written in a number of months. */
  (months: number): number;
  /** The months for which the bucket has already been filling in month 0. */
  readonly age: number;
}

export function createBucketFillCurve({scenario, start}: GrowthForecastInputs, catalog: Catalog): BucketFillCurve {
  const fill = memoizeUnbounded((months: number) =>
    estimateBucketFill(months * DAYS_PER_MONTH, createSizingContext(scenario, catalog))
  );
  // The bucket of a running management cluster is assumed to start full.
  const isRunning =
    listExistingNodeGroups(scenario).length > 0 || (!scenario.approved && Boolean(scenario.owned?.globalTier.length));
  const age = isRunning
    ? Number.POSITIVE_INFINITY
    : Math.max(0, countMonthsUntil(start, scenario.approved?.start ?? start));
  return Object.assign(fill, {age});
}

/** Returns the TB that remain of the samples written in the months of `plans`, after `monthsLater` more months. */
function sumRetainedTB(plans: readonly Plan[], monthsLater: number, fill: BucketFillCurve): number {
  const oldest = plans.length + monthsLater;
  const written = sum(plans, (plan, month) => getFullTB(plan) * (fill(oldest - month) - fill(oldest - month - 1)));

  const [first] = plans;
  const filled = Number.isFinite(fill.age) ? fill(oldest + fill.age) : 1;
  return first ? written + getFullTB(first) * (filled - fill(oldest)) : written;
}

/** Returns what the bucket must hold for a fleet that follows `plans` and lasts `months`, or `undefined` without one. */
export function projectBucketContents(
  plans: readonly Plan[],
  months: number,
  fill: BucketFillCurve
): BucketContents | undefined {
  const previous = plans.at(-1);
  const provisionedTB = previous && sumBucketTB(previous);
  if (!provisionedTB) return undefined;
  return {
    provisionedTB,
    earlierTB: sumRetainedTB(plans, months, fill),
    currentShare: fill(months),
    ...getBucketShares(previous)
  };
}

/** Returns the bucket's contents beyond the last month of a forecast, where they grow in proportion to the fleet. */
export function extrapolateBucketContents(last: Plan): BucketContents | undefined {
  const provisionedTB = sumBucketTB(last);
  return provisionedTB
    ? {
        provisionedTB,
        earlierTB: 0,
        currentShare: Math.min(1, provisionedTB / getFullTB(last)),
        ...getBucketShares(last)
      }
    : undefined;
}

/** Returns, for each month, the USD that its plan budgets for bucket space that is billed by use and still empty. */
export function priceUnbilledStorage(plans: readonly Plan[], fill: BucketFillCurve): LowPlanHigh[] {
  return plans.map((plan, month) => {
    const bucketTB = sumBucketTB(plan);
    const ids = listBuckets(plan).map(({id}) => id);
    const lines = plan.cost?.lines.filter(
      ({kind, lineId, unit}) => kind === "object" && ids.some((id) => id === lineId) && unit.endsWith("B-month")
    );
    if (!bucketTB || !lines?.length) return createExactLowPlanHigh(0);

    const emptyShare = Math.max(0, 1 - sumRetainedTB(plans.slice(0, month + 1), 0, fill) / bucketTB);
    return buildLowPlanHigh((bound) => roundToNearestCent(emptyShare * sum(lines, (line) => line.month[bound])));
  });
}
