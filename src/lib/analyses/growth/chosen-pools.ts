// Finds the months in which a growing fleet outgrows the node pools that the user chose.

import {pairs} from "d3-array";
import {formatNumber} from "../../common/text/format.js";
import {getBomRoleDisplayName} from "../../inputs/catalog/vocabulary.js";
import {getNodeOrInstanceCount, type PlanBomLine} from "../../model/base/bill.js";
import {isOwnedPool} from "../../model/design/design.js";
import type {MonthlyFleetSize} from "../../model/fleet/projection.js";
import type {GrowthForecastMonth} from "./forecast-month.js";

/** A chosen pool that the forecast has to enlarge. */
export interface OutgrownPool {
  readonly name: string;
  readonly lineId: string;
  /** The month in which the pool is enlarged. */
  readonly fleet: MonthlyFleetSize;
  /** The pool's hardware before and after it is enlarged, such as "5 × 8 vCPU, 32 GiB". */
  readonly from: string;
  readonly to: string;
}

/** Lists the first enlargement of each kind of chosen pool, earliest first. */
export function listOutgrownPools(months: readonly GrowthForecastMonth[]): OutgrownPool[] {
  const byRole = new Map<string, OutgrownPool>();
  for (const [
    previous,
    {
      fleet,
      period: {plan}
    }
  ] of pairs(months)) {
    for (const before of previous.period.plan.bill.filter((line) => line.choice && !isOwnedPool(line))) {
      const after = plan.bill.find(({id}) => id === before.id);
      if (!after || byRole.has(before.role) || !exceedsChoice(before, after)) continue;

      const showsDisk = before.choice?.diskGB !== undefined && after.storageGB.plan > before.storageGB.plan;
      const [from, to] = [describePool(before, showsDisk), describePool(after, showsDisk)];
      byRole.set(before.role, {name: getBomRoleDisplayName(before.role), lineId: before.id, fleet, from, to});
    }
  }
  return [...byRole.values()];
}

/** Growth in a dimension that the user left automatic does not count. */
function exceedsChoice(before: PlanBomLine, after: PlanBomLine): boolean {
  const {count, size, diskGB} = before.choice ?? {};
  const grows = (key: "vcpu" | "memoryGiB" | "storageGB") => after[key].plan > before[key].plan;
  return (
    (count !== undefined && getNodeOrInstanceCount(after).plan > getNodeOrInstanceCount(before).plan) ||
    (size !== undefined && (grows("vcpu") || grows("memoryGiB"))) ||
    (diskGB !== undefined && grows("storageGB"))
  );
}

function describePool(line: PlanBomLine, showsDisk: boolean): string {
  const size = `${formatNumber(line.vcpu.plan)} vCPU, ${formatNumber(line.memoryGiB.plan)} GiB`;
  const disk = showsDisk ? `, ${formatNumber(Math.ceil(line.storageGB.plan))} GB disk` : "";
  return `${formatNumber(getNodeOrInstanceCount(line).plan)} × ${size}${disk}`;
}
