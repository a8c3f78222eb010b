import type {Catalog} from "../../catalog/tables.js";
import {certain, type Estimate} from "../../engine/estimates.js";
import {largestClusterDemand, type Plan} from "../../plan/plan.js";
import type {Demand} from "../../sizing/demand/demand.js";
import {type MeasuredValue, measuredBounds, measuredLimits, measuredValues} from "./limits.js";
import {answersOfList, type ObjectList, storedByKind} from "./objects.js";
import type {Answers} from "./prometheus.js";
import type {VerifyTables} from "./tables.js";

export interface Against extends Pick<VerifyTables, "queries" | "sentences"> {
  readonly catalog: Catalog;
  /** The management cluster of the plan that was measured; the largest, of which the targets are, until it is named. */
  readonly managementCluster?: string | undefined;
}

export type MeasuredAgainst = ReturnType<typeof measuredAgainst>;
export type ComparedFigure = ReturnType<typeof compared>;
export type ComparedKind = MeasuredAgainst["kinds"][number];

/**
 * Holds what is known of a management cluster against what a plan says of it. Of several answers to a query the worst counts,
 * and what a list of objects counts wins.
 *
 * @throws Error where the plan has no such management cluster
 */
export function measuredAgainst(plan: Plan, answers: readonly Answers[], against: Against, list?: ObjectList) {
  const {catalog, queries, managementCluster: named} = against;
  const ids = plan.demand.managementClusters.map(({id}) => id);
  const demand = named === undefined ? largestClusterDemand(plan) : plan.demand.managementClusters[ids.indexOf(named)];
  const known = `${ids.slice(0, 5).join(", ")}${ids.length > 5 ? " and others" : ""}`;
  if (!demand) throw new Error(`management cluster ${JSON.stringify(named)} is not in the plan. The plan has ${known}`);
  const counted = list && answersOfList(list);
  const uncounted = answers.map((each) => new Map([...each].filter(([id]) => !counted?.has(id))));
  const values = measuredValues(queries, counted ? [...uncounted, counted] : answers);
  const stored = list ? storedByKind(demand, plan.scenario.provider, catalog) : [];
  return {
    managementCluster: demand.id,
    values,
    demand: comparedFigures(values, demand),
    reconcilers: comparedReconcilers(values, demand),
    limits: measuredLimits(plan, demand, values, catalog, against),
    ...measuredBounds(values, plan, catalog, against),
    /** Every kind of the list, largest first, beside the plan's counts and sizes: null where the plan has none of it. */
    kinds: (list?.kinds ?? []).map(({kind, count, bytes}) => {
      const own = stored.find(({type}) => type === kind);
      const planned = own ? {count: own.count, meanKB: (1e3 * own.megabytes) / own.count} : null;
      return {kind, count, meanKB: bytes / count / 1e3, planned};
    })
  };
}

/** `measured` is null where it was not, and `problem` then says why; `paths` lead to the modelled figures in the plan. */
function compared(
  {id, label, unit, why}: Readonly<Record<"id" | "label" | "unit" | "why", string>>,
  {value: measured, problem}: Pick<MeasuredValue, "value" | "problem">,
  figure: number | Estimate,
  path: string
) {
  const isCertain = typeof figure === "number";
  const modelled = isCertain ? certain(figure) : figure;
  const paths = isCertain ? certain(path) : {low: `${path}.low`, likely: `${path}.likely`, high: `${path}.high`};
  const placeOf = (value: number) => (value < modelled.low ? "below" : value > modelled.high ? "above" : "inside");
  const place = measured === null ? null : placeOf(measured);
  return {id, label, unit, measured, modelled, paths, place, problem, why};
}

function comparedFigures(values: readonly MeasuredValue[], demand: Demand): ComparedFigure[] {
  // The query counts Machine objects, which the workers of a pool need not have.
  const comparable = values.filter(({query}) => !(query.id === "machines" && demand.pools));
  return comparable.flatMap(({query, ...found}) =>
    query.figure
      ? compared(query, found, demand[query.figure], `demand.managementClusters.${demand.id}.${query.figure}`)
      : []
  );
}

/** The reconcilers that the model knows, one by one. Cluster API names that of topologies with a slash. */
function comparedReconcilers(values: readonly MeasuredValue[], demand: Demand): ComparedFigure[] {
  const each = values.find(({query}) => query.id === "reconciles")?.each ?? [];
  return demand.reconcilers.flatMap(({id, flag, perSecond}) => {
    const found = each.find(({name}) => name === (id === "clustertopology" ? "topology/cluster" : id));
    const row = {id, label: `Reconcile rate (${found?.name})`, unit: "reconciles/s", why: flag};
    const path = `demand.managementClusters.${demand.id}.reconcilers.${id}.perSecond`;
    return found ? compared(row, {...found, problem: ""}, perSecond, path) : [];
  });
}
