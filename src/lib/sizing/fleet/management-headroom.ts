import {sum} from "d3-array";
import type {Formula} from "../../engine/formula.js";
import {memoize} from "../../engine/memoize.js";
import {
  defineLazyProperties,
  evaluateAsNumbers,
  figure,
  lazy,
  representativeNumber,
  type Value
} from "../../engine/value.js";
import {fields} from "../../scenario/fields.js";
import {createSizingContext} from "../base/context.js";
import {subfleetsOf} from "../base/environments.js";
import {standardManagementCluster} from "../cluster/size-cluster.js";
import {raisedTo, scaleScenario} from "../placement/placement.js";
import {
  addClustersUntilWithinLimits,
  isRaisedBy,
  isWithin,
  type SizedSubfleet,
  sizeAtClusterCount,
  withFields
} from "./cluster-count.js";
import type {ManagedFleet} from "./subfleets.js";

/** How far the management clusters of a plan go as its fleet grows, at the machines that it has for each cluster. */
export interface RoomToGrow {
  /** What is kept free of every limit, in per cent. */
  readonly freePercent: Value;
  /** The most workload clusters that they carry with that kept free. */
  readonly clusters: Value;
  /** What one cluster more asks for; null where no fleet that can be planned asks for more. */
  readonly next: NextStep | null;
}

interface NextStep {
  /** As many as there are where their number is set, or where more of them do not help. */
  readonly managementClusters: Value;
  /** The limit that asks for them; empty where their size does, or a rule of the guide. */
  readonly limit: string;
}

export function carriedClusters(count: number): Formula {
  return {
    prose: "searched",
    names: ["clusters", "machines", "headroom"],
    write: (clusters, machines, free) =>
      `largest cluster count that leaves ${free}% of every limit unused, at the current machines per cluster (${machines} / ${clusters})`,
    apply: () => count
  };
}

/** How far the management clusters of a plan go. It is searched for when somebody asks, by a few smaller fleets. */
export function managementHeadroom(planned: ManagedFleet): RoomToGrow {
  const {context, management} = planned;
  const {input} = context;
  const search = lazy(() => {
    const uses = usedOf(planned.subfleets.map((managed) => ({managed, count: countOf(managed)})));
    return evaluateAsNumbers(() => searchRoom(planned, uses));
  });
  return defineLazyProperties(
    {},
    {
      freePercent: () => input("headroomPercent"),
      clusters: () => {
        const rule = carriedClusters(search().clusters);
        const fleet = [input("clusters"), input("machines"), input("headroomPercent")];
        return figure("Capacity in workload clusters", "clusters", rule, ...fleet);
      },
      next: () => {
        const found = search().next();
        if (!found) return null;
        const rule = raisedTo(found.managementClusters);
        const taken = figure(
          "Management clusters required once capacity is exceeded",
          "clusters",
          rule,
          management.clusters
        );
        return {managementClusters: taken, limit: found.limit};
      }
    }
  );
}

const countOf = ({management}: SizedSubfleet) => representativeNumber(management.clusters);

/** The same in plain numbers, from what is used now on. Each environment keeps the management clusters that it has. */
function searchRoom({context: {scenario, catalog}, subfleets}: ManagedFleet, uses: Uses) {
  const today = subfleetsOf(createSizingContext(scenario, catalog));
  const at = memoize((clusters: number) =>
    subfleetsOf(createSizingContext(scaleScenario(scenario, clusters), catalog)).map(({name, context}) => {
      const index = today.findIndex((one) => one.name === name);
      const before = subfleets[index];
      const standard = lazy(() => standardManagementCluster(today[index]?.context ?? context));
      if (!before) return {standard, count: 0, managed: sizeAtClusterCount(standard, context)};
      const {layout, managementClusters} = before.context.scenario;
      const count = countOf(before);
      const raise = before.management.raised ? Math.min(count, context.scenario.clusters) : undefined;
      const there = name ? withFields(context, {layout, managementClusters}) : context;
      return {standard, count, managed: sizeAtClusterCount(standard, there, raise)};
    })
  );
  const most = fields.clusters.max;
  const clusters = largestWithin((number) => usedOf(at(number)), {count: scenario.clusters, uses}, most);
  const next = lazy(() => {
    if (clusters >= most) return undefined;
    const beyond = at(clusters + 1);
    const managementClusters = sum(beyond, ({managed, standard}) =>
      countOf(addClustersUntilWithinLimits(managed, standard))
    );
    return {managementClusters, limit: fullestLimit(usedOf(beyond))};
  });
  return {clusters, next};
}

/** What is used of what may be used, as ratios by what they are of. */
type Uses = ReadonlyMap<string, number>;

/** What management clusters use of each limit that no flag raises, and under an empty name of the size they may have. */
function usedOf(all: readonly {readonly managed: SizedSubfleet; readonly count: number}[]): Uses {
  const uses = new Map<string, number>();
  const use = (id: string, filled: Value) => uses.set(id, Math.max(uses.get(id) ?? 0, representativeNumber(filled)));
  for (const {managed, count} of all) {
    if (countOf(managed) > count) return new Map([["", Number.POSITIVE_INFINITY]]);
    const canBeMore = countOf(managed) < managed.context.scenario.clusters; // none is without a cluster
    const isGrown = canBeMore && isRaisedBy("size", managed.context);
    for (const one of managed.sized) {
      if (isGrown) use("", one.grown);
      for (const {row, filled} of one.uses()) if (row.mend !== "flags") use(row.id, filled);
    }
  }
  return uses;
}

function fullestLimit(uses: Uses): string {
  let [fullest, most] = ["", 0];
  for (const [id, used] of uses) if (used > most) [fullest, most] = [id, used];
  return fullest;
}

interface Point {
  readonly count: number;
  readonly uses: Uses;
}

/** Beyond so many guesses the rest is halved: no demand is so far from a straight line. */
const MOST_GUESSES = 8;

/**
 * The largest whole number up to `most` at which nothing is used beyond what may be used. Each use grows nearly in a
 * straight line with the number, and never falls: a few steps along these lines find the end.
 */
function largestWithin(usesAt: (count: number) => Uses, from: Point, most: number): number {
  let within: Point = {count: 0, uses: new Map()};
  let beyond: Point | undefined;
  let [before, last] = [within, from];
  for (let guesses = 0; ; guesses++) {
    if ([...last.uses.values()].every(isWithin)) within = last;
    else beyond = last;
    const end = beyond?.count ?? most + 1;
    if (end - within.count <= 1) return within.count;
    const guess = guesses < MOST_GUESSES ? lastAlongLines(beyond ? within : before, beyond ?? last) : Number.NaN;
    const count = Number.isNaN(guess)
      ? Math.floor((within.count + end) / 2)
      : Math.min(end - 1, Math.max(within.count + 1, guess));
    before = last;
    last = {count, uses: usesAt(count)};
  }
}

/** Where the first of the lines through two points reaches all that may be used. */
function lastAlongLines(a: Point, b: Point): number {
  let first = Number.POSITIVE_INFINITY;
  for (const [id, used] of b.uses) {
    const each = (used - (a.uses.get(id) ?? 0)) / (b.count - a.count);
    if (each > 0) first = Math.min(first, b.count + (1 - used) / each);
  }
  return Math.floor(first + 1e-9);
}
