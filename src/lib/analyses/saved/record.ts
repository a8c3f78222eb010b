// Records a plan's result for a link or a file.

import {memoize} from "../../common/engine/memoize.js";
import {formatAddress} from "../../inputs/scenario/address.js";
import {formatScenarioQuery} from "../../inputs/scenario/link.js";
import {attachResult, type UnsealedResult} from "../../inputs/scenario/saved-result.js";
import {pinDatedGrowth} from "../../model/fleet/calendar.js";
import type {BomPlan} from "../../model/plan/bom-plan.js";
import {getPlanOrigin} from "../../model/plan/origin.js";
import {getCounts} from "../../model/plan/saved-counts.js";
import {recordPlacement} from "../../model/plan/saved-placement.js";
import {lockHardware} from "../hardware/edits.js";

/**
 * Returns a plan's management clusters, hardware and TCO. It is `undefined` for an approved plan, whose approval is its
 * record.
 *
 * @param tco the TCO in USD, if the caller has a forecast
 */
export function recordResult(bomPlan: BomPlan, tco?: number): UnsealedResult | undefined {
  const {inputs, today, ordered} = bomPlan;
  const counts = recordCounts(bomPlan);
  if (!counts) return undefined;

  const {catalog} = getPlanOrigin(today);
  return {
    ...counts,
    ...(ordered.cost && !inputs.lockHardware && {hardware: {...lockHardware(bomPlan, catalog)}}),
    ...(tco !== undefined && Number.isFinite(tco) && {tco: Math.round(tco)})
  };
}

/**
 * Formats the link in an exported file, from its "?". It has a start month only if the growth has dates, so that the
 * file does not change from month to month.
 */
export const formatPlanLink = memoize((bomPlan: BomPlan): string =>
  formatAddress(formatQuery(bomPlan, recordResult(bomPlan)))
);

/** Formats the query of a link that every generated file repeats. It records only the management clusters. */
export const formatCountQuery = memoize((bomPlan: BomPlan): string => formatQuery(bomPlan, recordCounts(bomPlan)));

function formatQuery({inputs, today}: BomPlan, result: UnsealedResult | undefined): string {
  const {catalog} = getPlanOrigin(today);
  const input = catalog.today ? pinDatedGrowth(inputs, catalog, catalog.today) : inputs;
  return formatScenarioQuery(result ? attachResult(input, result, catalog) : input, catalog);
}

function recordCounts({inputs, today}: BomPlan): UnsealedResult | undefined {
  if (inputs.approved) return undefined;

  // The placement by load never changes, so it needs no record.
  const canMove = inputs.regions.length > 1 && inputs.placement !== "balanced";
  return {counts: getCounts(today), ...((canMove || inputs.hubs.length > 0) && {placement: recordPlacement(today)})};
}
