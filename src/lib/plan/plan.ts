import type {Catalog} from "../catalog/tables.js";
import {isCloudManagedRole} from "../cost/cloud.js";
import {computeCost} from "../cost/cost.js";
import {costNotices} from "../cost/notices.js";
import {pricingFor} from "../cost/pricing.js";
import {summarizePurchases} from "../cost/purchase-summary.js";
import type {Range} from "../engine/estimates.js";
import {memoize} from "../engine/memoize.js";
import {defineLazyProperties, evaluateAsNumbers, lazy, numberOf} from "../engine/value.js";
import type {BillLineValues, Notice} from "../model/bill.js";
import {rowById} from "../model/catalog-lookup.js";
import {createNotice} from "../model/messages.js";
import type {Scenario, ScenarioInput} from "../scenario/fields.js";
import {completeScenario} from "../scenario/scenario.js";
import type {FleetShare, SizingContext} from "../sizing/base/context.js";
import {eachColumn, rungAt, type SizeDimension} from "../sizing/base/guide.js";
import type {Demand} from "../sizing/demand/demand.js";
import {managersIn, quotasOf} from "../sizing/fleet/quotas.js";
import {largestPart, sizeFleet} from "../sizing/fleet/size-fleet.js";
import {blockingNotices, noticesOf, warningsFirst} from "./notices.js";
import type {Plan, PlanValues} from "./values.js";

export type {Plan, PlanValues};

/**
 * Sizes a fleet. Pure: the same scenario and catalogue give the same plan.
 *
 * @param scenario what is set; the rest is at its default. Fields are taken as checked.
 */
export function plan(scenario: ScenarioInput, catalog: Catalog): Plan {
  return evaluateAsNumbers(() => buildPlan(scenario, catalog));
}

/** Unless the guide decides, an automatic number of management clusters rises until no limit is over that more mend. */
export function buildPlan(input: ScenarioInput, catalog: Catalog): PlanValues {
  const scenario = completeScenario(input, catalog);
  const made = sizeFleet(scenario, catalog);
  const {figures, sized, context} = made;
  const {management} = figures;
  const notices = lazy(() => noticesOf(plan, made));
  const taken = lazy(() => quotasOf({scenario, regions: management.regions, managers: managersIn(figures)}, catalog));
  const plan: PlanValues = defineLazyProperties(figures, {
    ladder: () => ladderOf(largestPart(sized)?.part, context),
    quotas: () => taken().quotas,
    uncheckedQuotas: () => taken().unchecked,
    notices
  });
  blocking.set(
    plan,
    lazy(() => warningsFirst(blockingNotices(plan, made)))
  );
  return addCost(plan, notices, catalog);
}

const blocking = new WeakMap<object, () => readonly Notice[]>();

/** Why a plan cannot be built as specified, as its notices say. */
export const infeasibilityReasons = (plan: Pick<Plan, "notices">): string[] =>
  (blocking.get(plan)?.() ?? plan.notices).flatMap(({obstacle}) => obstacle ?? []);

/** A plan that was made without prices, with them, on the terms of a scenario that sizes the same. */
export function withCost(plan: PlanValues, scenario: Scenario, catalog: Catalog): PlanValues {
  const copy: PlanValues = Object.defineProperties({} as PlanValues, Object.getOwnPropertyDescriptors(plan));
  return addCost(Object.assign(copy, {scenario}), () => plan.notices, catalog);
}

function addCost(plan: PlanValues, notices: () => PlanValues["notices"], catalog: Catalog): PlanValues {
  const pricing = pricingFor(plan.scenario, catalog);
  const said = () => addMeasurementLimitNotices(notices(), plan, catalog);
  if (pricing === undefined) return defineLazyProperties(plan, {notices: said});
  const cost = lazy(() => computeCost(plan, pricing));
  return defineLazyProperties(plan, {
    cost,
    bought: () => summarizePurchases(plan, cost(), pricing),
    notices: () => warningsFirst([...said(), ...costNotices(plan, cost(), pricing.book, catalog)])
  });
}

/** The tables as they would be had more machines been measured in one management cluster. */
const measuredFurther = memoize((catalog: Catalog): Catalog => {
  const largestRuns = catalog.largestRuns.map((row) => (row.id === "machine" ? {...row, objects: 1e9} : row));
  return {...catalog, largestRuns};
});

/** Management clusters that no limit asks for but the end of the measurements are named as that, with their price. */
function addMeasurementLimitNotices(notices: readonly Notice[], own: PlanValues, catalog: Catalog): Notice[] {
  return notices.flatMap((said) => {
    if (said.code !== "raised-by-limit") return said.code === "not-measured-further" ? [] : said; // said without prices
    const [clusters, other] = [numberOf(own.management.clusters), plan(own.scenario, measuredFurther(catalog))];
    const more = clusters - other.management.clusters;
    if (more <= 0) return said;
    const usd =
      own.cost && other.cost ? Math.max(0, Math.round(numberOf(own.cost.month.plan) - other.cost.month.plan)) : 0;
    const most = rowById(catalog.largestRuns, "machine", "demand/largest-runs.csv").objects;
    return [said, createNotice(catalog, "not-measured-further", {clusters, more, most, usd})];
  });
}

function ladderOf(largest: FleetShare | undefined, {input, catalog}: SizingContext): PlanValues["ladder"] {
  const fleet = rungAt(input("clusters"), input("machines"), catalog);
  return {
    fleet,
    largest: largest ? rungAt(largest.clusters, largest.machines, catalog) : fleet,
    largestManagementCluster: largest?.id ?? ""
  };
}

export interface PlannedHardware extends Readonly<Record<SizeDimension, Range>> {
  readonly paths: Readonly<Record<SizeDimension, string>>;
  readonly hosts?: Range;
}

/**
 * What a plan takes, every figure as it is bought; without a price book, every one as it is asked for. What is bought is
 * more: machines come in sizes, and some parts of the bill are pods, which have machines only once these are bought.
 */
export function hardwareOf({bought, totals}: Pick<Plan, "bought" | "totals">): PlannedHardware {
  if (!bought) return {...totals, paths: pathsIn("totals", "nodes")};
  const hosts = hostsOf(bought);
  const machines = {...bought.totals, nodes: bought.totals.instances, paths: pathsIn("bought.totals", "instances")};
  return hosts ? {...machines, hosts} : machines;
}

export function hostsOf(bought: Plan["bought"]): Range | undefined {
  return bought?.orders.find(({id}) => id === "host")?.count;
}

function pathsIn(place: string, nodes: string): PlannedHardware["paths"] {
  return eachColumn((column) => `${place}.${column === "nodes" ? nodes : column}`);
}

/** Whether a cloud runs what a line of the bill asks for, for a fee: then no machine is bought for it. */
export function isRunByCloud(
  line: Pick<BillLineValues, "role">,
  {scenario, cost}: Pick<PlanValues, "scenario" | "cost">
): boolean {
  return scenario.managedControlPlane && cost !== undefined && cost.priceBook !== "onprem" && isCloudManagedRole(line);
}

/** The demand of the plan's largest management cluster, the one that the ladder and the targets speak of. */
export function largestClusterDemand(plan: Pick<Plan, "demand" | "ladder">): Demand | undefined {
  return allManaged(plan).find(({id}) => id === plan.ladder.largestManagementCluster);
}

/** The demand of every management cluster, and last that of the canary. */
export const allManaged = ({demand}: Pick<Plan, "demand">) => demand.managementClusters.concat(demand.canary ?? []);

/** The plan with another management cluster in the place of the largest, which is the one that files are sized for. */
export const withReferenceCluster = (plan: Plan, id: string): Plan => ({
  ...plan,
  ladder: {...plan.ladder, largestManagementCluster: id}
});

/** Whether a query can be answered: a cloud that runs the control plane keeps the metrics of etcd and scheduler. */
export const isMetricAvailable = (expr: string, {plan}: {readonly plan: Pick<Plan, "scenario">}) =>
  !plan.scenario.managedControlPlane || !/\b(?:etcd|scheduler)_|"kube-scheduler"/.test(expr);
