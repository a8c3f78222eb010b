import type {BillRow, Edition, Rung, Tier} from "../../catalog/schemas.js";
import type {Catalog} from "../../catalog/tables.js";
import {type TierId, tierIds} from "../../catalog/vocabulary.js";
import {ceilingOfRatio, product} from "../../engine/common-formulas.js";
import type {Range} from "../../engine/estimates.js";
import {formula} from "../../engine/formula.js";
import {memoize} from "../../engine/memoize.js";
import {
  branchOn,
  figure,
  fromTable,
  type NumberColumn,
  numberOf,
  representativeNumber,
  type Value
} from "../../engine/value.js";
import {BILL, type BillLineSpec, sizedRow} from "../../model/bill.js";
import {rowById} from "../../model/catalog-lookup.js";
import type {Scenario} from "../../scenario/fields.js";
import type {PartLoad, SizingContext} from "./context.js";

const TIERS = "guide/tiers.csv";

export interface FleetTier {
  readonly id: TierId;
  readonly byClusters: TierId;
  readonly byMachines: TierId;
  /** Where in its tier the fleet lies, 0 to 1; 1 in extreme. */
  readonly position: Value;
  /** Clusters and machines ask for different tiers; the larger one counts. */
  readonly conflict: boolean;
  /** One more cluster or machine would change the tier. */
  readonly boundary: boolean;
}

/** The tier of a fleet by clusters and by machines, the larger of the two. Source: S001, Scale Tiers Overview. */
export const tierOf = memoize(({catalog, input}: SizingContext): FleetTier => {
  const [clusters, machines] = [input("clusters"), input("machines")];
  const byClusters = branchOn((count) => tierByClusters(count, catalog), clusters);
  const byMachines = branchOn((count) => tierByMachines(count, catalog), machines);
  const tier = larger(byClusters, byMachines);
  const [some, all] = [representativeNumber(clusters), representativeNumber(machines)];
  return {
    id: tier.id,
    byClusters: byClusters.id,
    byMachines: byMachines.id,
    position: positionIn(tier, clusters, machines),
    conflict: byClusters !== byMachines,
    boundary: [tierFor(some + 1, all, catalog), tierFor(some, all + 1, catalog)].some((next) => next !== tier)
  };
});

/** Returns the scale tier of a fleet: the larger of its tier by clusters and its tier by machines. */
export function findScaleTier({clusters, machines}: Pick<Scenario, "clusters" | "machines">, catalog: Catalog): TierId {
  return tierFor(clusters, machines, catalog).id;
}

function tierFor(clusters: number, machines: number, catalog: Catalog): Tier {
  return larger(tierByClusters(clusters, catalog), tierByMachines(machines, catalog));
}

const withoutEnd = formula("1, because the scale tier has no upper bound", "value", "lower bound");

export function positionIn(tier: Tier, clusters: Value, machines: Value): Value {
  const share = (name: "clusters" | "machines", value: Value) => {
    const [from, to] = [`${name}From`, `${name}To`] as const;
    const low = fromTable(TIERS, tier, from);
    const label = `Position in the scale tier, by ${name}`;
    if (tier[to] === null) return figure(label, "", withoutEnd, value, low);
    return figure(label, "", position, value, low, fromTable(TIERS, tier, to));
  };
  return figure(`Position in the ${tier.label} scale tier`, "")`
    max(${share("clusters", clusters)}, ${share("machines", machines)})`;
}

export const tierNamed = (id: TierId, {tiers}: Catalog): Tier => rowById(tiers, id, TIERS);

function tierByClusters(clusters: number, {tiers}: Catalog): Tier {
  return firstOrLast(tiers, (tier) => tier.clustersTo !== null && clusters <= tier.clustersTo);
}

function tierByMachines(machines: number, {tiers}: Catalog): Tier {
  return firstOrLast(tiers, ({machinesBelow, machinesTo}) =>
    machinesBelow === null ? machinesTo !== null && machines <= machinesTo : machines < machinesBelow
  );
}

const firstOrLast = (tiers: readonly Tier[], fits: (tier: Tier) => boolean) =>
  (tiers.find(fits) ?? tiers.at(-1)) as Tier;

function larger(a: Tier, b: Tier): Tier {
  return a.rank >= b.rank ? a : b;
}

export interface Advice {
  readonly isHierarchical: boolean;
  /** Management clusters by the clusters and by the machines of the fleet. */
  readonly counts: readonly [Value, Value];
}

/** Up to the large tier the guide has one management cluster. Source: S001, XL and Extreme diagrams. */
export function guideAdvice(context: SizingContext): Advice | undefined {
  const {id} = tierOf(context);
  if (!isBeyondLarge(id)) return undefined;
  const by = (load: "clusters" | "machines", most: string) =>
    figure(
      `Management clusters required for the fleet's ${load}`,
      "clusters",
      ceilingOfRatio,
      context.input(load),
      context.rule(most)
    );
  const counts = [
    by("clusters", `${id}-clusters-per-management-cluster`),
    by("machines", "xl-machines-per-management-cluster")
  ] as const;
  return {isHierarchical: id === "extreme", counts};
}

export const isBeyondLarge = (tier: TierId): tier is "xl" | "extreme" => tier === "xl" || tier === "extreme";

const EDITIONS = "guide/editions.csv";

export interface GuidePosition {
  readonly tier: Exclude<TierId, "extreme">;
  readonly position: Value;
}

/**
 * The table for one management cluster. Up to large it is the table of the part's own tier; in xl and extreme a part
 * from 167 clusters or 3,333 machines on is sized by the XL regional rows. Source: S001; the two limits in rules.csv.
 */
export function tableFor(
  {clusters, machines}: PartLoad,
  fleetTier: TierId,
  {catalog, rule}: SizingContext
): GuidePosition {
  const [fromClusters, fromMachines] = [rule("xl-rows-from-clusters"), rule("xl-rows-from-machines")];
  const tier = branchOn((some, all) => tierFor(some, all, catalog), clusters, machines);
  const isBelow = (some: number, leastClusters: number, all: number, leastMachines: number) =>
    some < leastClusters && all < leastMachines;
  const small = branchOn(isBelow, clusters, fromClusters, machines, fromMachines);
  if (!isBeyondLarge(tier.id) && (small || !isBeyondLarge(fleetTier)))
    return {tier: tier.id, position: positionIn(tier, clusters, machines)};
  const by = (name: "clusters" | "machines", load: Value, from: Value) =>
    figure(
      `Position in the guide's XL range, by ${name}`,
      "",
      position,
      load,
      from,
      rule(`xl-${name}-per-management-cluster`)
    );
  return {
    tier: "xl",
    position: figure("Position in the guide's XL range", "")`
      max(${by("clusters", clusters, fromClusters)}, ${by("machines", machines, fromMachines)})`
  };
}

export function tablesOf(tables: readonly GuidePosition[]): GuidePosition["tier"][] {
  const used = new Set<TierId>(tables.map(({tier}) => tier));
  return tierIds.filter((id): id is GuidePosition["tier"] => used.has(id));
}

export const columns = {
  nodes: {name: "nodes", unit: "nodes"},
  vcpu: {name: "vCPU per node", unit: "vCPU"},
  memoryGiB: {name: "memory per node", unit: "GiB"},
  storageGB: {name: "disk per node", unit: "GB"}
} as const;
export type SizeDimension = keyof typeof columns;
export const columnIds = Object.keys(columns) as SizeDimension[];

export function eachColumn<Each>(of: (column: SizeDimension) => Each): Readonly<Record<SizeDimension, Each>> {
  return {nodes: of("nodes"), vcpu: of("vcpu"), memoryGiB: of("memoryGiB"), storageGB: of("storageGB")};
}

export function guideRows({tier, position}: GuidePosition, context: SizingContext): BillLineSpec[] {
  const overhead = overheadOf(context);
  const rows = context.catalog.bill.filter(({table}) => table === tier);
  return rows.map((row) => {
    const sizes = eachColumn(sizer(row, position, row.hostsEtcd, overhead));
    return sizedRow(row, sizes, sizes.nodes);
  });
}

export const unrounded = formula("{low} + {share} × ({high} − {low})", "share", "low", "high");

const interpolatedOdd = formula("next odd(round({low} + {position} × ({high} − {low})))", "position", "low", "high");

const interpolatedWithOverhead = formula(
  "round(({low} + {position} × ({high} − {low})) × (1 + {overhead percentage} / 100))"
);

/** Reads ranges off a guide row: the bounds are the guide's own, the plan lies between them at the position. */
export function sizer(row: BillRow, share: Value, isOdd = false, overhead?: Range<Value>) {
  return (column: SizeDimension): Range<Value> => {
    const {name, unit} = columns[column];
    const label = `${row.component}: ${name}`;
    const [low, high] = [fromTable(BILL, row, `${column}Low`), fromTable(BILL, row, `${column}High`)];
    if (overhead && (column === "vcpu" || column === "memoryGiB"))
      return {
        low: figure(label, unit, withOverhead, low, overhead.low),
        plan: figure(label, unit, interpolatedWithOverhead, low, share, high, overhead.plan),
        high: figure(label, unit, withOverhead, high, overhead.high)
      };
    const rule = isOdd && column === "nodes" ? interpolatedOdd : interpolated;
    return {low, plan: figure(label, unit, rule, share, low, high), high};
  };
}

const withOverhead = formula("round({size} × (1 + {overhead percentage} / 100))");

/** The edition's overhead in per cent, or undefined for the baseline. Source: S001; half way between is the plan. */
function overheadOf({scenario, catalog, rule}: SizingContext): Range<Value> | undefined {
  const row = editionRow(scenario.edition, catalog);
  if (!row || row.overheadHigh === 0) return undefined;
  const low = fromTable(EDITIONS, row, "overheadLow");
  const high = fromTable(EDITIONS, row, "overheadHigh");
  return {low, plan: figure(`${row.label} overhead`, "%", unrounded, rule("edition-plan-share"), low, high), high};
}

export function editionRow(edition: Scenario["edition"], catalog: Catalog): Edition | undefined {
  return catalog.editions.find(({id}) => id === edition);
}

const LADDER = "ladder/control-plane.csv";

export type LadderRung = ReturnType<typeof rungAt>;

export const upToOdd = formula("up to odd({low} + {position} × ({high} − {low}))", "position", "low", "high");

/**
 * S000's ladder at a number of clusters and machines, whichever asks for more: linear in the logarithm between its
 * anchors, etcd members up to the next odd number. Source: S000, Resource Sizing Tables.
 */
export function rungAt(clusters: Value, machines: Value, catalog: Catalog) {
  const byClusters = place(clusters, "clusters", catalog);
  const byMachines = place(machines, "machines", catalog);
  const depth = ({index, share}: typeof byClusters) => index + numberOf(share);
  const {index, share} = depth(byMachines) > depth(byClusters) ? byMachines : byClusters;
  const [low, high] = anchorsAt(index, catalog);
  const between = (label: string, unit: string, column: NumberColumn<Rung>, rule = interpolated) =>
    figure(label, unit, rule, share, fromTable(LADDER, low, column), fromTable(LADDER, high, column));
  const group = (name: string, of: "etcd" | "apiServer", each: string, count: Value) => {
    const vcpu = between(`vCPU per ${each}`, "vCPU", `${of}Vcpu`);
    const memoryGiB = between(`Memory per ${each}`, "GiB", `${of}MemoryGiB`);
    const totalVcpu = figure(`${name}: total vCPU`, "vCPU", product, count, vcpu);
    return {
      count,
      vcpu,
      memoryGiB,
      totalVcpu,
      totalMemoryGiB: figure(`${name}: total memory`, "GiB", product, count, memoryGiB)
    };
  };
  const last = catalog.ladder.at(-1) ?? high;
  return {
    /** The size lies below the first anchor, whose figures stand here. */
    clamped: numberOf(clusters) < low.clusters && numberOf(machines) < low.machines,
    /** Beyond the last anchor S000 gives no sizes: several etcd clusters, API server and controllers sharded. */
    sharded: numberOf(clusters) > last.clusters || numberOf(machines) > last.machines,
    etcd: group("etcd", "etcd", "etcd member", between("etcd members", "members", "etcdMembers", upToOdd)),
    apiServer: group("API server", "apiServer", "API server", between("API servers", "servers", "apiServers")),
    controller: {
      vcpu: between("vCPU per controller", "vCPU", "controllerVcpu"),
      memoryGiB: between("Memory per controller", "GiB", "controllerMemoryGiB")
    },
    source: low.source
  };
}

export const position = formula("max(0, min(1, ({value} − {lower bound}) / ({upper bound} − {lower bound})))");

export const interpolated = formula("round({low} + {position} × ({high} − {low}))", "position", "low", "high");

const logPosition = formula("max(0, min(1, ln({value} / {lower bound}) / ln({upper bound} / {lower bound})))");

/** Between which anchors a value lies, and how far from the lower to the upper one, 0 to 1. */
function place(value: Value, column: "clusters" | "machines", catalog: Catalog) {
  const size = numberOf(value);
  const below = catalog.ladder.findLastIndex((rung) => rung[column] <= size);
  const index = Math.min(Math.max(0, below), catalog.ladder.length - 2);
  const [low, high] = anchorsAt(index, catalog);
  const anchors = [low, high].map((rung) => fromTable(LADDER, rung, column));
  return {index, share: figure(`Position between sizing table rows, by ${column}`, "", logPosition, value, ...anchors)};
}

function anchorsAt(index: number, {ladder}: Catalog): [Rung, Rung] {
  const [low, high] = [ladder[index], ladder[index + 1]];
  if (!low || !high) throw new Error(`${LADDER}: at least two rows are required`);
  return [low, high];
}
