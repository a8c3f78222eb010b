// Lists the warnings and informational messages of a plan.

import {memoize} from "../common/engine/memoize.js";
import {toNumberBranchingOnSamples, withEvaluator} from "../common/engine/value.js";
import type {Catalog} from "../inputs/catalog/tables.js";
import type {Notice} from "../model/base/bill.js";
import {getTestedMachines} from "../model/base/tested-machines.js";
import {getPlanOrigin, type PlanOrigin} from "../model/plan/origin.js";
import {plan} from "../model/plan/plan.js";
import type {Plan, TraceablePlan} from "../model/plan/values.js";
import {buildPriceWarningsAndNotes} from "./cost-notices.js";
import {checkInstalledDefaultWorkers} from "./default-workers.js";
import {checkMetricsResidency} from "./hub-notices.js";
import {buildOverriddenSettingNotices} from "./ignored-inputs.js";
import {createNotice} from "./notice.js";
import {buildUnusedHardwareNotices} from "./owned-notices.js";
import {buildPodLimitNotices} from "./pod-limit.js";
import {buildPoolNotices} from "./pool-notices.js";
import {buildServerNotices} from "./server-notices.js";
import {buildServerPriceNotices} from "./server-prices.js";
import {buildPlanNotices, sortWarningsFirst} from "./sizing-notices.js";
import {describeUnfitHardware} from "./unfit-hardware.js";

type AnyPlan = Pick<TraceablePlan, "evaluation">;

/** Returns all of a plan's notices, with the warnings first. */
export const listNotices = (plan: AnyPlan): readonly Notice[] => buildNotices(getPlanOrigin(plan));

/** Returns only the warnings. This is much faster than `listNotices()`, because some notices require a second plan. */
export const listWarnings = (plan: AnyPlan): readonly Notice[] => buildWarnings(getPlanOrigin(plan));

const buildNotices = memoize(({planned, sizing, catalog, evaluator}: PlanOrigin): readonly Notice[] =>
  withEvaluator(evaluator, () =>
    addPricedNotices(
      [
        ...addBenchmarkLimitNotices(buildPlanNotices(planned, sizing), planned, catalog),
        ...buildPodLimitNotices(planned, catalog)
      ],
      planned,
      catalog
    )
  )
);

const buildWarnings = memoize(({planned, sizing, catalog, evaluator}: PlanOrigin): readonly Notice[] =>
  withEvaluator(evaluator, () =>
    addPricedNotices(buildPlanNotices(planned, sizing, true), planned, catalog).filter(isWarning)
  )
);

/** Adds the notices that depend on what the plan buys, and puts the warnings first. */
function addPricedNotices(notices: readonly Notice[], planned: TraceablePlan, catalog: Catalog): Notice[] {
  const {cost} = planned;
  const poolNotices = buildPoolNotices(planned, catalog);
  const namesWorkers = poolNotices.some(({code}) => code === "pool-not-redundant");
  return sortWarningsFirst([
    ...notices,
    ...[checkMetricsResidency(planned, catalog) ?? []].flat(),
    ...poolNotices,
    ...(namesWorkers ? [] : checkInstalledDefaultWorkers(planned as Plan, catalog)),
    ...buildServerNotices(planned, catalog),
    ...describeUnfitHardware(planned, catalog),
    ...buildServerPriceNotices(planned, catalog),
    ...buildUnusedHardwareNotices(planned, catalog),
    ...buildOverriddenSettingNotices(planned, catalog),
    ...(cost && catalog.prices ? buildPriceWarningsAndNotes(planned, cost, catalog.prices, catalog) : [])
  ]);
}

const isWarning = ({level}: Notice) => level === "warning";

/**
 * Adds a message to `notices` if the plan has extra management clusters only because no benchmark has tested more
 * machines on one. The message states how many are extra and what they cost.
 */
function addBenchmarkLimitNotices(notices: readonly Notice[], current: TraceablePlan, catalog: Catalog): Notice[] {
  return notices.flatMap((notice) => {
    if (notice.code !== "raised-by-limit") return notice;

    const clusters = toNumberBranchingOnSamples(current.management.clusters);
    const {usage, bucket} = current.constraints;
    const unrestricted = plan(current.scenario, catalog, {usage, bucket, ignoresMachineBenchmark: true});
    const extraClusters = clusters - unrestricted.management.clusters;
    if (extraClusters <= 0) return notice;

    const usd =
      current.cost && unrestricted.cost
        ? Math.max(0, Math.round(toNumberBranchingOnSamples(current.cost.month.plan) - unrestricted.cost.month.plan))
        : 0;
    const maxMachines = getTestedMachines(current.scenario, catalog).objects;
    return [
      notice,
      createNotice(catalog, "not-measured-further", {clusters, more: extraClusters, most: maxMachines, usd})
    ];
  });
}

/** The codes of the notices about an input that was not applied, other than those that end in "-not-used". */
const ignoredInputCodes: readonly string[] = ["hardware-ignored", "pool-unused", "quota-unknown"];

const unusedPriceCodes: readonly string[] = [
  "own-book-missing",
  "unknown-price",
  "unknown-price-region",
  "server-price-not-used"
];

/** A notice about a price region names the `prices` setting only if those prices are not applied. */
const isAboutUnusedPrices = ({code, field}: Notice): boolean =>
  unusedPriceCodes.includes(code) || (code === "price-region-overrides" && field === "prices");

/** Returns the warnings that a plan has built-in prices in place of the user's. Every output with prices shows them. */
export function listUnusedPriceWarnings(plan: AnyPlan): Notice[] {
  const {planned, catalog} = getPlanOrigin(plan);
  const {ownBook, prices} = planned.scenario;
  const hasOwnPrices = ownBook || Object.keys(prices).length || catalog.prices?.customName;
  return hasOwnPrices ? listWarnings(plan).filter(isAboutUnusedPrices) : [];
}

/** Returns a plan's warnings about inputs that it does not follow. */
export const listIgnoredInputWarnings = (plan: AnyPlan): Notice[] =>
  listWarnings(plan).filter(
    (notice) =>
      notice.code.endsWith("-not-used") || ignoredInputCodes.includes(notice.code) || isAboutUnusedPrices(notice)
  );
