// Turns what the user has already paid for into the starting point of a forecast, and values it for the TCO.

import {rollup, sum} from "d3-array";
import {isSameData} from "../../common/engine/memoize-by-value.js";
import type {DeferredCost} from "../../inputs/scenario/approval.js";
import {getOwnedHardware, listHostsInUse, type Prepayment} from "../../inputs/scenario/approval.js";
import {getHostListKey} from "../../inputs/scenario/field-kinds.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {getRegionPriceBookId} from "../../inputs/scenario/region-providers.js";
import {countMonthsUntil} from "../../model/base/forecast-dates.js";
import {getHardwareKind} from "../../model/cost/paid-prices.js";
import type {RegionHosts} from "../../model/design/hosts.js";
import type {GrowthForecastInputs} from "../../model/fleet/projection.js";
import {countHeldHardware, isHardwareAsset, type Lot, type ServerOrCloudCommitment} from "./prepayments.js";

export const ONE_TIME_FAMILY = "one-time";

export const listOneTimePrepayments = (scenario: Scenario): Prepayment[] =>
  getOwnedHardware(scenario)?.prepaid.filter(({family}) => family === ONE_TIME_FAMILY) ?? [];

const countAge = ({since}: Prepayment, {start}: GrowthForecastInputs): number =>
  Math.max(0, countMonthsUntil(start, since));

/**
 * Lists the servers and commitments that exist at the start of a forecast. Servers without a purchase date are assumed
 * to last until the planning horizon, or for a whole term if that is shorter.
 *
 * @param held The servers and drives that the user has, by kind. They count even if more or fewer were paid for.
 * @param priced Assets that give the price and term of each kind.
 */
export function listOwnedLots(
  held: ReadonlyMap<string, number>,
  priced: readonly ServerOrCloudCommitment[],
  growth: GrowthForecastInputs
): Lot[] {
  const remaining = new Map(held);
  const prepaid = getOwnedHardware(growth.scenario)?.prepaid.filter(({family}) => family !== ONE_TIME_FAMILY) ?? [];
  const recorded = prepaid.flatMap((payment): Lot | [] => {
    const {since, termMonths: term, ...asset} = payment;
    const kind = asset.family === "drives" ? getHardwareKind("drives", asset.region) : asset.kind;
    const termMonths = term || Number.POSITIVE_INFINITY;
    const starts = -countAge(payment, growth);
    // Servers that are past their term are replaced in the next month.
    const lot = {...asset, kind, termMonths, starts, ends: Math.max(1, starts + termMonths)};
    if (!isHardwareAsset(lot)) return starts + termMonths > 0 ? lot : [];

    const units = Math.min(lot.units, remaining.get(lot.kind) ?? 0);
    remaining.set(lot.kind, (remaining.get(lot.kind) ?? 0) - units);
    return units ? {...lot, units} : [];
  });

  const undated = [...remaining].flatMap(([kind, units]): Lot | [] => {
    const family = kind.split("/")[0];
    const asset = priced.find((other) => other.kind === kind) ?? priced.find((other) => other.family === family);
    if (!asset || units <= 0) return [];
    const ends = Number.isFinite(asset.termMonths)
      ? Math.min(asset.termMonths, growth.settings.horizon)
      : asset.termMonths;
    return {...asset, kind, units, starts: Number.isFinite(ends) ? ends - asset.termMonths : 0, ends};
  });
  return [...recorded, ...undated];
}

/**
 * Returns the initial value in USD of what is already paid for. The TCO counts a new purchase at its full price, so
 * it counts an earlier one at the part of its term that is left.
 *
 * @param lifetime The months over which anything without a term is depreciated.
 */
export function valueOwnedLots(lots: readonly Lot[], lifetime: number, growth: GrowthForecastInputs): number {
  const value = (usd: number, age: number, term: number) =>
    usd * Math.max(0, 1 - age / (Number.isFinite(term) ? term : lifetime));
  return (
    sum(lots, ({units, upfrontPerUnit, starts, termMonths}) => value(units * upfrontPerUnit, -starts, termMonths)) +
    sum(listOneTimePrepayments(growth.scenario), (paid) => value(paid.upfrontPerUnit, countAge(paid, growth), lifetime))
  );
}

/**
 * Lists the approved servers and drives that a plan leaves unused. They are paid for, so they stay in the TCO.
 *
 * @param hosts the part of the user's hardware that the plan starts with
 */
export function listUnusedLots(hosts: readonly RegionHosts[], growth: GrowthForecastInputs): Lot[] {
  const {approved, ownHosts, regions} = growth.scenario;
  const owned = approved && getOwnedHardware(growth.scenario);
  if (!owned) return [];

  // Another list of hosts corrects the record of the fleet's regions.
  const list = getHostListKey(ownHosts);
  const isCorrected = list.length > 0 && owned.hostList !== undefined && !isSameData(owned.hostList, list);
  const recorded = owned.hosts.filter(({region}) => !isCorrected || regions.every(({name}) => name !== region));

  const counts = rollup(
    [
      ...recorded.flatMap(({region, model, count = 0, withDrives = 0}) => [
        {kind: getHardwareKind("hosts", region, model), units: count},
        {kind: getHardwareKind("drives", region), units: withDrives}
      ]),
      ...Array.from(countHeldHardware(hosts), ([kind, units]) => ({kind, units: -units}))
    ],
    (same) =>
      Math.max(
        0,
        sum(same, ({units}) => units)
      ),
    ({kind}) => kind
  );
  return listOwnedLots(counts, [], growth).filter(isHardwareAsset);
}

/** Lists, from month 0, what approved hardware does not cost yet, because its purchase period starts later. */
export function listDeferredCosts({scenario, start}: GrowthForecastInputs): readonly DeferredCost[] {
  const {approved, regions, hosts} = scenario;
  if (!approved?.deferred || getOwnedHardware(scenario) !== approved.design) return [];

  const isInUse = listHostsInUse(approved.design).every(
    ({kind, region}) =>
      regions.some(({name}) => name === region) &&
      getRegionPriceBookId(region, scenario) === "onprem" &&
      (kind === "servers") === (hosts === "new")
  );
  const isInPlace = approved.design.clusters.every(
    ({region, priceBook}) => priceBook === getRegionPriceBookId(region, scenario)
  );
  return isInUse && isInPlace ? approved.deferred.slice(Math.max(0, countMonthsUntil(start, approved.start))) : [];
}
