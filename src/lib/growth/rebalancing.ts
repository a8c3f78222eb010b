// Works out the extra capacity that a scale-out requires while workload clusters move to the new management clusters.
//
// A forecast sizes each month for a balanced fleet, so the existing management clusters can shrink after a scale-out.
// In practice they must keep their size until their workload clusters have moved.

import {descending, pairs, rollup, sort, sum} from "d3-array";
import {formatMessage} from "../model/messages.js";
import {getPlanHardwareTotals, type Plan} from "../plan/plan.js";
import type {CpuOrMemoryKey} from "../sizing/base/resources.js";
import {formatForecastDate} from "./dates.js";
import type {GrowthForecast} from "./forecast.js";

type CpuAndMemoryTotals = Readonly<Record<CpuOrMemoryKey, number>>;

/** The hardware that is in use while the old management clusters still have their original size. */
export interface RebalancingOverlap {
  /** The amount by which the old management clusters shrink afterward. */
  readonly released: CpuAndMemoryTotals;
  /** The size of the whole management plane before they shrink. */
  readonly peak: CpuAndMemoryTotals;
}

/**
 * Compares the plans before and after management clusters are added. Returns `undefined` if none are added, or if the
 * existing ones keep their size.
 */
export function computeRebalancingOverlap(before: Plan, after: Plan): RebalancingOverlap | undefined {
  if (after.management.clusters <= before.management.clusters) return undefined;

  const released = {vcpu: sumReleased("vcpu", before, after), memoryGiB: sumReleased("memoryGiB", before, after)};
  if (!released.vcpu && !released.memoryGiB) return undefined;

  const {vcpu, memoryGiB} = getPlanHardwareTotals(after);
  return {released, peak: {vcpu: vcpu.plan + released.vcpu, memoryGiB: memoryGiB.plan + released.memoryGiB}};
}

/** Describes how the existing management clusters shrink after a scale-out in a forecast month, or returns "". */
export function describeRebalancing(month: number, {months, purchases, catalog}: GrowthForecast): string {
  const before = months[month - 1]?.plan;
  const after = months[month]?.plan;
  const overlap = before && after && computeRebalancingOverlap(before, after);
  if (!overlap) return "";

  const {released, peak} = overlap;
  const reserved = purchases.findLast((purchase) => purchase.month <= month)?.reserved?.after;
  const exceedsReservation = reserved && (peak.vcpu > reserved.vcpu || peak.memoryGiB > reserved.memoryGiB);
  return formatMessage(catalog, "reason/rebalancing", {
    ...released,
    exceedsReservation,
    peakVcpu: peak.vcpu,
    peakGiB: peak.memoryGiB
  });
}

/**
 * Describes the capacity to borrow in addition to the first reservation on existing hosts, for each scale-out that the
 * reservation covers. The list is empty if the reservation is large enough for them.
 */
export function describeCapacityToBorrow({months, purchases: [first], catalog}: GrowthForecast): string[] {
  const reserved = first?.month === 0 && first.reserved?.after;
  if (!reserved) return [];

  return pairs(months.slice(0, first.lastsTo + 1)).flatMap(([before, after]) => {
    const {peak = reserved} = computeRebalancingOverlap(before.plan, after.plan) ?? {};
    const vcpu = Math.max(0, peak.vcpu - reserved.vcpu);
    const memoryGiB = Math.max(0, peak.memoryGiB - reserved.memoryGiB);
    const date = formatForecastDate(after.fleet.date);
    return vcpu || memoryGiB
      ? formatMessage(catalog, "reserve-now/borrow", {vcpu, memoryGiB, date, clusters: after.plan.management.clusters})
      : [];
  });
}

/** Sums how much the existing management clusters shrink. Plans number them differently, so they are paired by size. */
function sumReleased(resource: CpuOrMemoryKey, before: Plan, after: Plan): number {
  return sum(before.management.regions, ({name}) => {
    const newSizes = listSizesDescending(after, name, resource);
    return sum(listSizesDescending(before, name, resource), (size, index) =>
      Math.max(0, size - (newSizes[index] ?? 0))
    );
  });
}

function listSizesDescending({bought}: Plan, region: string, resource: CpuOrMemoryKey): number[] {
  const sizes = rollup(
    bought?.lines.filter((line) => line.managementCluster && line.region === region) ?? [],
    (lines) => sum(lines, (line) => line.count.plan * line[resource].plan),
    ({managementCluster}) => managementCluster
  );
  return sort(sizes.values(), descending);
}
