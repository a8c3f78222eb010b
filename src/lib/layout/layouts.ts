import type {Catalog} from "../catalog/tables.js";
import {type Evaluated, evaluateAsNumbers} from "../engine/value.js";
import {lossesOf} from "../failure/losses.js";
import {worstLoss} from "../failure/messages.js";
import {type Plan, type PlanValues, plan} from "../plan/plan.js";
import type {Region} from "../scenario/field-kinds.js";
import {fields, layouts, type ScenarioInput} from "../scenario/fields.js";
import {limitUsed} from "../sizing/base/limits.js";
import {inOneRegion, type Layout} from "../sizing/placement/placement.js";
import {sentences} from "../text/format.js";
import {fleetRttOf, rttMatrix, stretchedSentence} from "./latency.js";

/** A way to manage the fleet, with its bill, and what is lost when a part of it fails. */
export interface LayoutOption extends LayoutInput, Evaluated<LayoutFigures> {
  readonly id: Layout;
  readonly isCurrent: boolean;
}

export const comparedLayouts = layouts.filter((layout): layout is Layout => layout !== "auto");

export function layoutsOf(input: ScenarioInput, catalog: Catalog): LayoutOption[] {
  const current = plan(input, catalog);
  return comparedLayouts.map((id) => {
    const planned = layoutInput(id, current, input, catalog);
    const figures = evaluateAsNumbers(() => layoutFigures(planned.plan, catalog));
    return {id, isCurrent: planned.plan === current, ...planned, ...figures};
  });
}

/** Two, the fewest that make a difference. */
const FEWEST = 2;

interface LayoutInput {
  readonly input: ScenarioInput;
  readonly plan: Plan;
  /** Whether the regions are assumed, since the fleet has one. */
  readonly hypothetical: boolean;
}

/**
 * The scenario in a layout. The layout that it has by now stays as it is set. Of the others, single and sharded have one
 * management cluster, whatever is set; the rest keep a number that is set, but for one in each environment, which makes them single.
 * Regional and hierarchical spread a fleet of one region over two equal ones; several in one region are at least two. The one
 * that the fleet would have by itself is left to follow it, as a growing fleet takes more management clusters in time.
 */
export function layoutInput(layout: Layout, current: Plan, input: ScenarioInput, catalog: Catalog): LayoutInput {
  if (layout === current.management.layout) return {input: {...input, layout}, plan: current, hypothetical: false};
  const free = {...input, layout: "auto", managementClusters: "auto"} as const;
  const followed = (input.layout ?? "auto") !== "auto" && plan(free, catalog);
  if (followed && followed.management.layout === layout) return {input: free, plan: followed, hypothetical: false};
  const regions = input.regions ?? fields.regions.default;
  const hypothetical = !inOneRegion(layout) && regions.length === 1;
  const {managementClusters: set = "auto"} = input;
  const least = current.management.environments?.length ?? 1;
  const managementClusters =
    layout === "single" || layout === "sharded" || (set !== "auto" && set <= least) ? "auto" : set;
  const changed = {...input, layout, managementClusters, ...(hypothetical && {regions: regions.flatMap(withSecond)})};
  const planned = plan(changed, catalog);
  const alone =
    layout === "multi" && planned.management.clusters === least && planned.scenario.clusters >= FEWEST * least;
  if (!alone) return {input: changed, plan: planned, hypothetical};
  const several = {...changed, managementClusters: least + FEWEST - 1};
  return {input: several, plan: plan(several, catalog), hypothetical};
}

/** A region, and an equal one with its prices, named as the form would name it. */
const withSecond = (first: Region): Region[] =>
  [first.name, first.name === "region-2" ? "region-3" : "region-2"].map((name) => ({...first, name, share: 0.5}));

type LayoutFigures = ReturnType<typeof layoutFigures>;

/** What a layout is judged by beside its plan, over numbers or over explanations. */
export function layoutFigures(plan: PlanValues, catalog: Catalog) {
  const rtt = rttMatrix(plan.scenario, catalog);
  return {
    /** What each failure takes; what follows from it takes longer: `failureOf`. */
    losses: lossesOf(plan, catalog),
    stretched: stretchedSentence(rtt, plan.scenario, catalog),
    fleetRtt: fleetRttOf(plan, rtt, catalog),
    rtt
  };
}

/** Warnings that speak against a layout: its edition of the platform does not manage such a fleet, or API servers are far from their nodes. */
const againstLayout = ["edition-limit", "edition-fleet-management", "hosted-from-afar"];

/** Why a plan cannot be built or is advised against, in a sentence; "" where it works. A cap of one's own is no reason. */
export function rejectionReason(plan: Plan): string {
  const over = plan.limits.find((limit) => limit.status === "over" && limit.class !== "policy");
  const obstacle = plan.notices.find(({obstacle}) => obstacle)?.obstacle;
  const edition = plan.notices.find(({code, level}) => level === "warning" && againstLayout.includes(code));
  const [why = ""] = sentences(obstacle ?? (over ? `${limitUsed(over)}.` : (edition?.message ?? "")));
  return why; // what would mend it is another layout, and stands beside it
}

type Judged = Pick<LayoutOption, "plan" | "losses">;

/** Whether an option costs as much as another one or more, and loses as much or more with a management cluster and with a region. */
export function isDominatedBy(option: Judged, other: Judged): boolean {
  const priced = option.plan.cost !== undefined && other.plan.cost !== undefined;
  const least = judge(other, priced);
  return judge(option, priced).every((value, index) => value >= (least[index] ?? 0));
}

function judge({plan, losses}: Judged, priced: boolean): number[] {
  return [
    priced && plan.cost ? plan.cost.month.plan : plan.totals.vcpu.plan,
    worstLoss(losses, "management-cluster").clusterShare,
    worstLoss(losses, "region").clusterShare
  ];
}
