// Selects the scale tier of a fleet from its cluster and machine counts.

import {branchOnModelValues, type ModelValue} from "../../common/engine/value.js";
import type {ScalingGuideTierRow} from "../../inputs/catalog/schemas.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {ScalingGuideTierId} from "../../inputs/catalog/vocabulary.js";

/** Returns the ID of a fleet's scale tier. A simulation branches if its draws fall in different tiers. */
export function selectFleetTierId(clusters: ModelValue, machines: ModelValue, catalog: Catalog): ScalingGuideTierId {
  return takeLargerTier(
    branchOnModelValues((count) => tierByClusters(count, catalog), clusters),
    branchOnModelValues((count) => tierByMachines(count, catalog), machines)
  ).id;
}

export function tierByClusters(clusters: number, {tiers}: Catalog): ScalingGuideTierRow {
  return firstOrLast(tiers, (tier) => tier.clustersTo !== null && clusters <= tier.clustersTo);
}

export function tierByMachines(machines: number, {tiers}: Catalog): ScalingGuideTierRow {
  return firstOrLast(tiers, ({machinesBelow, machinesTo}) =>
    machinesBelow === null ? machinesTo !== null && machines <= machinesTo : machines < machinesBelow
  );
}

const firstOrLast = (tiers: readonly ScalingGuideTierRow[], fits: (tier: ScalingGuideTierRow) => boolean) =>
  (tiers.find(fits) ?? tiers.at(-1)) as ScalingGuideTierRow;

export function takeLargerTier(a: ScalingGuideTierRow, b: ScalingGuideTierRow): ScalingGuideTierRow {
  return a.rank >= b.rank ? a : b;
}
