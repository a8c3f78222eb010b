// Plans each month of a forecast on the node pools of the month before. They change only when they stop passing
// evaluation, or when a smaller fleet no longer needs them, and each change lasts at least a quarter.

import {isSameData} from "../../common/engine/memoize-by-value.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {getNodeOrInstanceCount} from "../../model/base/bill.js";
import type {MonthlyFleetSize} from "../../model/fleet/projection.js";
import {
  type FleetSize,
  type GrowthForecastInputs,
  isFleetSmallerOrEqual,
  projectFleetAtMonth,
  withFleetSize
} from "../../model/fleet/projection.js";
import {plan} from "../../model/plan/plan.js";
import type {Plan} from "../../model/plan/values.js";
import {type BucketFillCurve, projectBucketContents} from "./bucket-fill.js";
import {
  describeChange,
  findGrowth,
  findRelease,
  getServerModel,
  type PoolChange,
  replaceOutgrownServers,
  type Step,
  type Timeline,
  takeStep
} from "./steps.js";

export interface PlannedMonth {
  readonly fleet: MonthlyFleetSize;
  /** The month's node pools, priced for its fleet. In month 0, it is today's plan. */
  readonly plan: Plan;
  /** Why the node pools change in this month. It is absent if they stay as they are, and in month 0. */
  readonly change?: PoolChange;
}

export function planEachMonth(timeline: Timeline, fill: BucketFillCurve): PlannedMonth[] {
  const {fleets, scenarios, catalog} = timeline;
  const [first, ...later] = fleets as [MonthlyFleetSize, ...MonthlyFleetSize[]];
  let step: Step = {month: 0, peak: first, sized: plan(scenarios[0] as Scenario, catalog)};
  const months: PlannedMonth[] = [{fleet: first, plan: step.sized}];

  for (const fleet of later) {
    const {month} = fleet;
    const plans = months.map((earlier) => earlier.plan);
    const previous = plans.at(-1) as Plan;
    const hold = ({sized}: Step) =>
      plan(scenarios[month] as Scenario, catalog, {
        deployed: sized.design,
        keeps: "all",
        placement: sized.design.subfleets,
        serverModel: getServerModel(sized),
        bucket: projectBucketContents(plans, countMonthsUntilGrowth(fleets, month), fill)
      });

    const isSameFleet = isSameData(getFleetSize(previous.scenario), getFleetSize(fleet));
    const held = isSameFleet ? previous : hold(step);
    const change =
      (isSameFleet ? undefined : findGrowth(held, month, step, timeline)) ?? findRelease(month, step, timeline);
    const next = change && takeStep(step, month, change.cause, timeline);
    if (next && !hasSameHardware(next.sized, step.sized)) {
      months.push({fleet, plan: hold(next), change: describeChange(change, step, next, catalog)});
      step = next;
    } else {
      months.push({fleet, plan: held});
    }
  }
  return months;
}

const getFleetSize = ({clusters, machines, classes}: FleetSize): FleetSize => ({clusters, machines, classes});

function hasSameHardware(a: Plan, b: Plan): boolean {
  const describe = ({bill}: Plan) =>
    bill.map((line) => [
      line.id,
      getNodeOrInstanceCount(line).plan,
      line.vcpu.plan,
      line.memoryGiB.plan,
      line.objectTB ? 0 : line.storageGB.plan
    ]);
  return isSameData(describe(a), describe(b));
}

/** Counts the months from `month` until the fleet next grows or the forecast ends. */
function countMonthsUntilGrowth(fleets: readonly FleetSize[], month: number): number {
  const remaining = fleets.slice(month);
  const next = remaining.findIndex((fleet) => !isFleetSmallerOrEqual(fleet, remaining[0] ?? fleet));
  return next < 0 ? remaining.length : next;
}

/** Designs one forecast month from scratch, on the first month's server model. It skips the months in between. */
export function buildPlanForForecastMonth(month: number, growth: GrowthForecastInputs, catalog: Catalog): Plan {
  const {scenario} = growth;
  const serverModel =
    scenario.hosts === "new" && scenario.priceBook === "onprem" ? getServerModel(plan(scenario, catalog)) : undefined;
  return replaceOutgrownServers(
    plan(withFleetSize(scenario, projectFleetAtMonth(month, growth)), catalog, {serverModel}),
    catalog
  );
}
