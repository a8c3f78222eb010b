// Explains the node pools of a design that is not built yet. Carrying a pool over leaves only numbers, so each size gets
// back the formula that it came from.

import {figure, type ModelValue, toNumberFromOneSample} from "../../common/engine/value.js";
import {createBomLineHardware, getNodeOrInstanceCount} from "../base/bill.js";
import {mapNodeGroupSizeFields, type NodeGroupSizeField, nodeGroupSizeFieldLabels} from "../base/guide.js";
import type {NodePool} from "../design/design.js";

/**
 * Returns a pool with the same sizes, each with the formula of the automatic pool or of the draft that has that size.
 */
export function restoreFormulas<Pool extends NodePool>(
  pool: Pool,
  automatic: NodePool | undefined,
  draft: NodePool | undefined
): Pool {
  if (pool === automatic) return pool;

  const sources = [automatic, draft].flatMap((source) => source ?? []);
  const restore = (key: NodeGroupSizeField, read: (from: NodePool) => NodePool["nodes"]) => {
    const own = read(pool);
    const size = toNumberFromOneSample(own.plan);
    const same = sources.map((source) => read(source).plan).find((other) => toNumberFromOneSample(other) === size);
    return {...own, plan: same ?? (automatic ? explainDifference(pool, key, size, read(automatic).plan) : own.plan)};
  };

  const sizes = mapNodeGroupSizeFields((key) => restore(key, (from) => from[key]));
  const isService = "instances" in pool;
  const count = isService ? restore("nodes", getNodeOrInstanceCount) : sizes.nodes;
  return {
    ...pool,
    ...createBomLineHardware(pool, sizes, count),
    ...(isService && {instances: count.plan, instanceRange: count})
  };
}

/** Explains a size that differs from the automatic pool's, because the pool has the node size of today or of the horizon. */
function explainDifference(pool: NodePool, key: NodeGroupSizeField, size: number, automatic: ModelValue): ModelValue {
  const {name, unit} = nodeGroupSizeFieldLabels[key];
  const format = (fresh: string) =>
    `what carries the same load as ${fresh}, on the node size that the pool keeps as the fleet grows`;
  return figure(
    `${pool.component}: ${name}`,
    unit,
    {names: [], prose: "searched", format, apply: () => size},
    automatic
  );
}
