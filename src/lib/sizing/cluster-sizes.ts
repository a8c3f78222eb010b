import {flatGroup, group} from "d3-array";
import type {SizedRow} from "../model/bill.js";
import {once} from "../model/once.js";
import {
  always,
  choose,
  currentWay,
  estimateOf,
  figure,
  fromScenario,
  identityOf,
  lazy,
  placedAt,
  type Value
} from "../model/value.js";
import {basisOf} from "./basis.js";
import type {Context, Part, PartLoad} from "./context.js";
import {type DemandValues, demandAt, demandOf} from "./demand.js";
import {type DiskWrites, disksOf} from "./disk-writes.js";
import {type Table, tableFor, tierOf} from "./guide.js";
import {askedRows, largerRow, ownNodes} from "./hardware.js";
import {hostedRow} from "./hosted-control-planes.js";
import {apiMemoryOf, mendableUses, usesOf} from "./limit-use.js";
import {fullestOf, type LimitUse, share} from "./limits.js";
import type {Placement} from "./management.js";
import {dedicatedTiers, monitoringRequests} from "./node-sizes.js";
import {platformOf, platformRequests} from "./platform.js";
import {knownTargets, type TargetValues} from "./targets.js";

/** A management cluster with everything that follows from its part of the fleet; most is worked out when asked for. */
export interface SizedPart {
  readonly part: Part;
  /** Of the environments that it manages. */
  readonly context: Context;
  readonly table: Table;
  readonly demand: () => DemandValues;
  /** What demand alone would buy. */
  readonly asked: () => readonly SizedRow[];
  readonly rows: () => readonly SizedRow[];
  readonly rowsWithDisks: () => readonly (SizedRow & DiskWrites)[];
  readonly targets: () => readonly TargetValues[];
  readonly uses: () => readonly LimitUse[];
  /** The uses of limits that more management clusters mend. */
  readonly mendable: () => readonly LimitUse[];
  /** How near it has come to the size beyond which there are more of them instead; above 1 it is too large. */
  readonly grown: Value;
  readonly isStandard?: boolean;
}

type Setting = Pick<Placement, "layout" | "shards">;

/** `known` is what need not be worked out again, or is given. */
function sizePart(
  part: Part,
  setting: Setting,
  context: Context,
  known: Partial<Pick<SizedPart, "demand" | "asked">> = {}
): SizedPart {
  const [basis, fleetTier] = [basisOf(context), tierOf(context).id];
  const table = tableFor(part, fleetTier, context);
  const {demand = lazy(() => demandOf(part, ownNodes(context), context))} = known;
  const {asked = lazy(() => askedRows(demand(), context))} = known;
  const load = {table, demand, asked};
  const rows = lazy(() => basis.rows(load, context).concat(hostedRow(part, context) ?? []));
  const targets = lazy(() => basis.targets(knownTargets(table.tier, part.clusters, context), load, context));
  const rowsWithDisks = lazy(() => {
    const disks = disksOf(rows(), demand(), targets, context);
    return rows().map((row) => ({...row, ...disks(row)}));
  });
  const site = () => ({...setting, demand: demand(), rows: rows(), fleetTier, context});
  const mendable = lazy(() => mendableUses(site()));
  const uses = lazy(() => usesOf(site(), mendable()));
  const ofMeasured = "Workload clusters relative to the largest benchmarked hub";
  const grown = figure(ofMeasured, "ratio", share, part.clusters, context.rule("hub-clusters"));
  return {part, context, table, demand, asked, rows, rowsWithDisks, targets, uses, mendable, grown};
}

/** From so many in a region on, management clusters are built alike: two full ones would cost twice as much as one. */
const MANY = 3;

/** The standard management cluster, and whether those there are shall be like it: limits ask for as many. */
export interface Standard {
  readonly one: () => SizedPart;
  readonly applies: boolean;
}

/** Parts with the same numbers are sized once: a fleet of a hundred has few sizes. */
export function sizeParts(
  parts: readonly Part[],
  {layout, shards}: Setting,
  context: Context,
  standard?: Standard
): SizedPart[] {
  const setting = {layout, shards};
  if (parts.length === 1) return parts.map((part) => sizePart(part, setting, context)); // as of most fleets
  const inRegions = group(parts, ({region}) => region);
  const groups = flatGroup(
    parts,
    ({region}) => Math.min(MANY, inRegions.get(region)?.length ?? 1),
    ({clusters}) => identityOf(clusters),
    ({machines}) => identityOf(machines)
  );
  const found = new Map<Part, SizedPart>();
  for (const [count, , , alike] of groups) {
    let sized = sizePart(forAll(alike as [Part, ...Part[]]), setting, context);
    if (standard && count > 1) sized = {...sized, grown: shareOfStandard(sized.demand(), standard.one().demand())};
    if (standard?.applies && count === MANY) sized = likeStandard(sized, standard.one(), setting, context);
    const {demand} = sized;
    for (const part of alike) found.set(part, {...sized, part, demand: lazy(() => demandAt(demand(), part))});
  }
  return parts.map((part) => found.get(part) as SizedPart);
}

/** The first of some parts of the same size, in whose place the others are sized as well. */
function forAll([first, ...others]: readonly [Part, ...Part[]]): Part {
  if (!others.length) return first;
  const place = `one of ${others.length + 1} identical management clusters`;
  return {...first, clusters: placedAt(place, first.clusters), machines: placedAt(place, first.machines)};
}

function likeStandard(own: SizedPart, standard: SizedPart, setting: Setting, context: Context): SizedPart {
  const {part, demand, grown} = own;
  const fits = fitsStandard(demand(), standard.demand(), grown, context);
  const rolesOf = ({asked}: SizedPart) =>
    asked()
      .map(({role}) => role)
      .join();
  const isLaidOutAlike = rolesOf(own) === rolesOf(standard);
  const asked = isLaidOutAlike ? own.asked() : askedRows(demand(), context, dedicatedTiers(standard.demand(), context));
  const rows = asked.map((row, index) => {
    // metrics of workload clusters follow their machines, of which the standard one has few
    const isOwn = row.role === "observability" && context.scenario.centraliseMetrics;
    return isOwn ? row : standardRow(standard.asked()[index] ?? row, row, fits);
  });
  return {...sizePart(part, setting, context, {demand, asked: () => rows}), grown, isStandard: true};
}

/**
 * The standard management cluster: full to what may be used, with the machines for each cluster that rules.csv says. Its
 * size follows from everything but the fleet's, so that a fleet that grows buys more of the same and never asks for less.
 */
export const standardOf = once(
  (context: Context): SizedPart => {
    const setting = {layout: "multi", shards: fromScenario("layout", "Not sharded", "shards", 1)} as const;
    const size = (load: PartLoad) => sizePart({id: "standard", region: "", ...load}, setting, context);
    const machines = context.limit("objects-per-type"); // each is an object, so that about as many fit
    const clusters = figure("Workload clusters at the object limit", "clusters")`
      {machines}${machines} / {machines per cluster}${context.rule("standard-density")}`;
    // the first step is exact where use grows in proportion, the second makes up for what an empty one uses already
    return filled(filled(size({clusters, machines}), size), size);
  },
  ({scenario, catalog}) => [currentWay(), catalog, JSON.stringify({...scenario, clusters: 0, machines: 0})],
  16
);

/** What decides how large a management cluster is: there can be more workers, and a Prometheus is split. */
const loads = [(demand: DemandValues) => apiMemoryOf(demand), ({apiServerCores}: DemandValues) => apiServerCores];

/** A management cluster that has grown until it uses all that may be used of a limit that more of them mend. */
function filled(one: SizedPart, size: (load: PartLoad) => SizedPart): SizedPart {
  const {filled: used} = fullestOf(one.mendable(), ({filled}) => filled);
  if (always((share) => Math.abs(share - 1) < 1e-9, used)) return one;
  const full = (label: string, unit: string, load: Value) => figure(
    `${label} per management cluster at capacity`,
    unit
  )`
    {load}${load} / {share of usable capacity}${used}`;
  return size({
    clusters: full("Workload clusters", "clusters", one.part.clusters),
    machines: full("Machines", "machines", one.part.machines)
  });
}

/** How much of the standard management cluster's nodes one would use; above 1 it is larger. */
function shareOfStandard(own: DemandValues, standard: DemandValues): Value {
  const likely = loads.map((load) => [load(own).likely, load(standard).likely]);
  const shares = likely.map((both) =>
    figure("Load relative to a standard management cluster", "ratio", share, ...both)
  );
  return fullestOf(shares, (one) => one);
}

/** Whether the standard management cluster's workers carry one's own controllers, metrics and platform. */
function fitsStandard(own: DemandValues, standard: DemandValues, used: Value, context: Context): boolean {
  const platform = platformOf(context);
  const asked = (demand: DemandValues) => {
    const metrics = monitoringRequests(platform, demand, context);
    const {controllerCores, controllerMemoryGiB} = demand;
    const carried = [metrics.vcpu, metrics.memoryGiB, controllerCores, controllerMemoryGiB];
    const requests = platformRequests(platform, demand, context);
    return [requests.vcpu, requests.memoryGiB, ...carried.map((of) => estimateOf(of).likely)];
  };
  const [here, there] = [asked(own), asked(standard)];
  const isCarried = (share: number, ...amounts: number[]) =>
    share <= 1 && here.every((_, index) => (amounts[index] ?? 0) <= (amounts[index + here.length] ?? 0));
  return choose(isCarried, used, ...here, ...there);
}

/** Workers that fit are the same in number and size; other figures, such as the disks, may be larger. */
function standardRow(standard: SizedRow, own: SizedRow, fits: boolean): SizedRow {
  const {nodes, vcpu, memoryGiB} = standard;
  return largerRow(standard, fits && own.role === "platform" ? {...own, nodes, vcpu, memoryGiB} : own);
}
