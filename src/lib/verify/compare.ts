import type {Query} from "../catalog/operations-schemas.js";
import type {Catalog} from "../catalog/tables.js";
import {loadKeys} from "../catalog/vocabulary.js";
import {certain, type Estimate} from "../model/estimates.js";
import {largestManaged, type Plan} from "../plan/plan.js";
import type {Demand} from "../sizing/demand.js";
import type {Limit} from "../sizing/limits.js";
import {
  type CheckedValue,
  type MeasuredValue,
  measuredAlerts,
  measuredChecks,
  measuredLimits,
  measuredTargets,
  measuredValues
} from "./limits.js";
import {answersOfList, type ObjectList, type StoredKind, storedByKind} from "./objects.js";
import {type Answers, withoutAnswers} from "./prometheus.js";
import type {VerifyTables} from "./tables.js";

export interface MeasuredAgainst {
  readonly managementCluster: string;
  readonly values: readonly MeasuredValue[];
  readonly demand: readonly ComparedFigure[];
  readonly reconcilers: readonly ComparedFigure[];
  readonly limits: readonly Limit[];
  /** Targets of the plan, and the bounds of its alerts. */
  readonly targets: readonly CheckedValue[];
  readonly checks: readonly CheckedValue[];
  /** Its objects kind by kind; none where they were not listed. */
  readonly kinds: readonly ComparedKind[];
}

/** What answers are held against, and the words for it. */
export interface Against extends Pick<VerifyTables, "queries" | "sentences"> {
  readonly catalog: Catalog;
  /** The management cluster of the plan that was measured; the largest, of which the targets are, until it is named. */
  readonly managementCluster?: string | undefined;
}

/**
 * Holds the answers of a Prometheus against what a plan says of the management cluster that it watches. Of several answers
 * to a query the worst counts.
 *
 * @throws Error where the plan has no such management cluster
 */
export function measuredAgainst(
  plan: Plan,
  answers: readonly Answers[],
  {catalog, queries, sentences, managementCluster}: Against
): MeasuredAgainst {
  const all = plan.demand.managementClusters;
  const demand = managementCluster === undefined ? largestManaged(plan) : all.find(({id}) => id === managementCluster);
  if (!demand)
    throw new Error(
      `management cluster ${JSON.stringify(managementCluster)} is not in the plan, which has ${all
        .slice(0, 5)
        .map(({id}) => id)
        .join(", ")}${all.length > 5 ? " and so on" : ""}`
    );
  const [values, texts] = [measuredValues(queries, answers), {sentences}];
  return {
    managementCluster: demand.id,
    values,
    demand: comparedFigures(values, demand),
    reconcilers: comparedReconcilers(values, demand),
    limits: measuredLimits(plan, demand, values, catalog, texts),
    targets: [...measuredTargets(values, plan, texts), ...measuredAlerts(values, texts)],
    checks: measuredChecks(values, catalog, texts),
    kinds: []
  };
}

interface Evidence {
  readonly answers?: readonly Answers[] | undefined;
  readonly list?: ObjectList | undefined;
}

/**
 * Holds what is known of a management cluster against a plan; undefined where nothing is. What the list counts wins.
 *
 * @throws Error where the plan has no such management cluster
 */
export function measuredBy({answers = [], list}: Evidence, plan: Plan, against: Against): MeasuredAgainst | undefined {
  const counted = list && answersOfList(list);
  const all = counted ? [...answers.map((each) => withoutAnswers(each, counted)), counted] : answers;
  if (!all.length) return undefined;
  const measured = measuredAgainst(plan, all, against);
  const demand = plan.demand.managementClusters.find(({id}) => id === measured.managementCluster);
  if (!list || !demand) return measured;
  return {...measured, kinds: comparedKinds(list, storedByKind(demand, plan.scenario.provider, against.catalog))};
}

export interface ComparedFigure {
  readonly id: string;
  readonly label: string;
  readonly unit: string;
  /** Null where it was not measured; `problem` then says why. */
  readonly measured: number | null;
  readonly modelled: Estimate;
  /** The paths of the modelled figures in the plan. */
  readonly paths: Estimate<string>;
  readonly place: Place | null;
  readonly problem: string;
  readonly why: string;
}

type Place = "below" | "inside" | "above";

function comparedFigures(values: readonly MeasuredValue[], demand: Demand): ComparedFigure[] {
  return values.flatMap(({query, value, problem}) => {
    const modelled = modelledBy(query, demand);
    if (!modelled) return [];
    const {id, label, unit, why} = query;
    const paths = pathsOf(query, demand);
    return [{id, label, unit, measured: value, modelled, paths, place: placeOf(value, modelled), problem, why}];
  });
}

/** The reconcilers that the model knows, one by one. Cluster API names that of topologies with a slash. */
function comparedReconcilers(values: readonly MeasuredValue[], demand: Demand): ComparedFigure[] {
  const each = values.find(({query}) => query.id === "reconciles")?.each ?? [];
  return demand.reconcilers.flatMap(({id, flag, perSecond}) => {
    const found = each.find(({name}) => name === (id === "clustertopology" ? "topology/cluster" : id));
    if (!found) return [];
    const modelled = certain(perSecond);
    const place = placeOf(found.value, modelled);
    return [
      {
        id,
        label: `Reconciles of ${found.name}`,
        unit: "reconciles/s",
        measured: found.value,
        modelled,
        paths: certain(`${placeIn(demand)}.reconcilers.${id}.perSecond`),
        place,
        problem: "",
        why: flag
      }
    ];
  });
}

function modelledBy({figure}: Query, demand: Demand): Estimate | undefined {
  const key = loadKeys.find((name) => name === figure);
  if (key) return certain(demand[key]);
  return figure === "" ? undefined : demand[figure as Exclude<typeof figure, (typeof loadKeys)[number]>];
}

function pathsOf({figure}: Query, demand: Demand): Estimate<string> {
  const path = `${placeIn(demand)}.${figure}`;
  if (loadKeys.some((name) => name === figure)) return certain(path);
  return {low: `${path}.low`, likely: `${path}.likely`, high: `${path}.high`};
}

const placeIn = ({id}: Demand) => `demand.managementClusters.${id}`;

function placeOf(value: number | null, {low, high}: Estimate): Place | null {
  if (value === null) return null;
  if (value < low) return "below";
  return value > high ? "above" : "inside";
}

export type ComparedKind = ReturnType<typeof comparedKinds>[number];

/** Every kind of a list, largest first, beside the plan's counts and sizes: null where the plan has none of it. */
function comparedKinds({kinds}: ObjectList, stored: readonly StoredKind[]) {
  return kinds.map(({kind, count, bytes}) => {
    const planned = stored.find(({type}) => type === kind);
    return {
      kind,
      count,
      meanKB: bytes / count / 1e3,
      planned: planned ? {count: planned.count, meanKB: (1e3 * planned.megabytes) / planned.count} : null
    };
  });
}
