// Decides when the node pools of a forecast change, and to what. Each change lasts at least a quarter.

import {greatest, range, sum} from "d3-array";
import {MONTHS_PER_YEAR} from "../../common/engine/common-formulas.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {getHostRegion} from "../../model/base/host-region.js";
import type {DesignConstraints} from "../../model/design/design.js";
import {matchClusters} from "../../model/design/design.js";
import {findOversizedVm} from "../../model/evaluation/host-usage.js";
import type {PoolViolation, Violations} from "../../model/evaluation/violations.js";
import type {MonthlyFleetSize} from "../../model/fleet/projection.js";
import {type FleetSize, isFleetSmallerOrEqual} from "../../model/fleet/projection.js";
import {evaluateFleet} from "../../model/fleet/resolve-design.js";
import {getPlacement, plan} from "../../model/plan/plan.js";
import type {Plan} from "../../model/plan/values.js";

/** The fewest months that a change of the node pools lasts. */
export const MIN_STEP_MONTHS = 3;

export interface PoolChange {
  readonly cause: "scale-out" | "outgrown" | "release";
  /** The fullest of the pools that stopped passing. */
  readonly violation?: PoolViolation | undefined;
}

/** A design, and the month from which it is in place. */
export interface Step {
  readonly month: number;
  readonly sized: Plan;
  /** The largest fleet that the design was sized for. */
  readonly peak: FleetSize;
  readonly cause?: PoolChange["cause"];
}

export interface Timeline {
  readonly fleets: readonly MonthlyFleetSize[];
  /** The complete scenario of each month's fleet. */
  readonly scenarios: readonly Scenario[];
  readonly catalog: Catalog;
}

export function findGrowth(held: Plan, month: number, step: Step, timeline: Timeline): PoolChange | undefined {
  const {violations} = held.evaluation;
  if (needsScaleOut(violations, step.sized, held.scenario, timeline.catalog)) return {cause: "scale-out"};

  // Some pools are too small at any size that can be ordered. Trying again every month would not help them.
  const isFutile =
    step.month > 0 && month < step.month + MIN_STEP_MONTHS && step.sized.evaluation.violations.pools.length > 0;
  const violation = findFullestPool(violations);
  return violation && !isFutile ? {cause: "outgrown", violation} : undefined;
}

const findFullestPool = ({pools}: Violations): PoolViolation | undefined =>
  greatest(pools, ({resource, utilization}) => (resource === "storageGB" ? 0 : utilization));

/** Describes the change between two steps. If disks trigger it, the nodes that it adds early are the better reason. */
export function describeChange(trigger: PoolChange, from: Step, to: Step, catalog: Catalog): PoolChange {
  const violation =
    trigger.violation?.resource === "storageGB"
      ? findFullestPool(evaluateFleet(from.sized.design, to.sized.scenario, catalog).violations)
      : undefined;
  return {...trigger, cause: to.cause ?? trigger.cause, ...(violation && {violation})};
}

export function findRelease(month: number, {month: since, peak}: Step, timeline: Timeline): PoolChange | undefined {
  const hasShrunk = !isFleetSmallerOrEqual(peak, findPeak(month, month + MIN_STEP_MONTHS, timeline));
  const isPastPeak = timeline.fleets.slice(since, month + 1).some((fleet) => isFleetSmallerOrEqual(peak, fleet));
  return hasShrunk && isPastPeak && month >= since + MIN_STEP_MONTHS ? {cause: "release"} : undefined;
}

/** Returns whether more management clusters than `current` has would resolve a fleet's violations. */
function needsScaleOut({limits}: Violations, current: Plan, fleet: Scenario, catalog: Catalog): boolean {
  if (!limits.length) return false;
  // The servers are already chosen, so their price is no reason to add management clusters.
  const {hubCount = 1} = current.design;
  return getPlacement(plan(fleet, catalog, {hubCount})).some(({name, clusters}) =>
    matchClusters(
      clusters,
      current.design.subfleets.find((subfleet) => subfleet.name === name)
    ).includes(undefined)
  );
}

/** Returns the scenario of the largest fleet from month `from` up to, but not including, `to`. */
function findPeak(from: number, to: number, {fleets, scenarios}: Timeline): Scenario {
  const peak = greatest(fleets.slice(from, to), (a, b) => a.machines - b.machines || a.clusters - b.clusters);
  return scenarios[(peak as MonthlyFleetSize).month] as Scenario;
}

/** Changes the node pools so that they carry the fleet for at least a quarter. */
export function takeStep(
  {sized: current, cause: lastCause}: Step,
  month: number,
  cause: PoolChange["cause"],
  timeline: Timeline
): Step {
  const {fleets, catalog} = timeline;
  const resize = (from: Plan, end: number, constraints: DesignConstraints) =>
    replaceOutgrownServers(
      plan(findPeak(month, end, timeline), catalog, {
        deployed: from.design,
        serverModel: getServerModel(from),
        ...constraints
      }),
      catalog
    );
  const listMonths = (from: number, to: number) => range(from, Math.min(to, fleets.length));
  const check = (planned: Plan, later: number) => {
    const fleet = findPeak(later, later + 1, timeline);
    const {violations} = evaluateFleet(planned.design, fleet, catalog);
    return {violations, scalesOut: () => needsScaleOut(violations, planned, fleet, catalog)};
  };

  const quarterEnd = month + MIN_STEP_MONTHS;
  const scalesOut = cause === "scale-out" || check(current, Math.min(quarterEnd, fleets.length) - 1).scalesOut();
  // The original management clusters keep their size until their workload clusters have moved to the new ones.
  const downsizes = !scalesOut && (cause === "release" || lastCause === "scale-out");
  const inPlace = {placement: current.design.subfleets};
  let sized = resize(current, quarterEnd, {downsizes, ...(!scalesOut && cause !== "release" && inPlace)});
  if (needsHardwareToConsolidate(current, sized)) sized = resize(current, quarterEnd, {downsizes, ...inPlace});

  // If no other step fits before the next scale-out, this one lasts until then. Otherwise, the disks are sized for as
  // long as the nodes last, or for a year if the nodes last another quarter after that.
  const lastChance = listMonths(quarterEnd, quarterEnd + MIN_STEP_MONTHS);
  const isOutgrown = (later: number) => {
    const {violations, scalesOut} = check(sized, later);
    return violations.pools.some(({resource, isChosen}) => resource !== "storageGB" || isChosen) || scalesOut();
  };
  const scaleOut =
    lastChance.length && check(sized, lastChance.at(-1) as number).scalesOut()
      ? lastChance.find((later) => check(sized, later).scalesOut())
      : undefined;
  const end =
    scaleOut ?? listMonths(quarterEnd, quarterEnd + MONTHS_PER_YEAR).find(isOutgrown) ?? month + MONTHS_PER_YEAR;
  if (end > quarterEnd && quarterEnd < fleets.length) sized = resize(sized, end, {placement: sized.design.subfleets});

  // A smaller fleet can need larger nodes, because it divides its load among fewer pods.
  const peak = sized.scenario;
  for (const earlier of listMonths(month, quarterEnd)) {
    const fleet = findPeak(earlier, earlier + 1, timeline);
    if (!isFleetSmallerOrEqual(peak, fleet) && check(sized, earlier).violations.pools.length)
      sized = plan(fleet, catalog, {
        deployed: sized.design,
        placement: sized.design.subfleets,
        serverModel: getServerModel(sized)
      });
  }
  return {month, sized, peak, cause: scalesOut ? "scale-out" : cause};
}

/** Returns the ID of the server model that a plan buys, or `undefined` if it buys no servers. */
export const getServerModel = ({cost}: Plan): string | undefined => cost?.hosts[0]?.server;

/**
 * Returns whether a shrinking on-premises fleet could drop a management cluster only by adding hardware in another
 * region. The forecast buys nothing for a shrinking fleet, so it keeps the management cluster.
 */
function needsHardwareToConsolidate(before: Plan, after: Plan): boolean {
  const consolidates =
    after.management.clusters < before.management.clusters && isFleetSmallerOrEqual(after.scenario, before.scenario);
  if (!consolidates || after.scenario.priceBook !== "onprem") return false;

  const sumRequired = ({bill, scenario}: Plan, region: string, key: "vcpu" | "memoryGiB" | "storageGB") =>
    sum(bill, (line) => (getHostRegion(line.region, scenario) === region ? line.total[key].plan : 0));
  return after.scenario.regions.some(({name}) =>
    (["vcpu", "memoryGiB", "storageGB"] as const).some(
      (key) => sumRequired(after, name, key) > sumRequired(before, name, key)
    )
  );
}

/** Returns whether a plan has a node that is larger than its servers. */
export const outgrowsServers = ({cost, design}: Plan): boolean =>
  Boolean(cost?.unpriced.length) || design.hosts.some((hosts) => findOversizedVm(design, hosts));

/** Chooses another server model if a node does not fit the deployed one. */
export function replaceOutgrownServers(planned: Plan, catalog: Catalog): Plan {
  const {serverModel, ...constraints} = planned.constraints;
  return serverModel !== undefined && outgrowsServers(planned)
    ? plan(planned.scenario, catalog, {...constraints, ...(!constraints.deployed && {enlargesChosenPools: true})})
    : planned;
}
