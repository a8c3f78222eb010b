// Compares the load on a plan's nodes with the size of the nodes that it buys.

import {greatest} from "d3-array";
import {toNumberFromOneSample} from "../../common/engine/value.js";
import {formatPercent, formatToAboutThreeDigits} from "../../common/text/format.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {getBomRoleDisplayName} from "../../inputs/catalog/vocabulary.js";
import {usesBareMetalNodes} from "../../inputs/scenario/scenario.js";
import {isReplaceableByManagedControlPlane, type Notice} from "../base/bill.js";
import {createNotice} from "../base/notices.js";
import type {CpuOrMemoryKey} from "../base/resources.js";
import {findHardwareItem} from "../cost/line-items.js";
import type {TraceablePlan} from "./values.js";

/** The usage of CPU or memory on each node of one node pool, with one node down. */
export interface NodeUtilization {
  /** The ID of the node pool's BOM line in `plan.bill`. */
  readonly lineId: string;
  readonly key: CpuOrMemoryKey;
  /** The name of the node pool, such as "Control plane". */
  readonly pool: string;
  readonly resource: "CPU" | "memory";
  readonly unit: string;
  readonly used: number;
  readonly usedHigh: number;
  /** The size of the purchased instance, VM or bare-metal server. Without prices, it is the required size. */
  readonly nodeSize: number;
  /** The dotted path to `nodeSize`, for `explain()`. It is `undefined` on bare metal. */
  readonly nodeSizePath: string | undefined;
}

const resources = [
  {key: "vcpu", name: "CPU", unit: "vCPU"},
  {key: "memoryGiB", name: "memory", unit: "GiB"}
] as const;

type PlanWithNodes = Pick<TraceablePlan, "nodeLoads" | "lineItems" | "provisioned" | "scenario">;

/** Lists the CPU and memory usage of each node pool that the largest management cluster runs itself. */
export function listNodeUtilization(plan: PlanWithNodes, catalog: Catalog): NodeUtilization[] {
  const {nodeLoads, lineItems, provisioned, scenario} = plan;
  const server = findBareMetalServerSize(plan, catalog);
  const isManaged = scenario.managedControlPlane && scenario.priceBook !== "onprem";

  return nodeLoads.flatMap((load) => {
    if (isManaged && isReplaceableByManagedControlPlane(load)) return [];
    const item = findHardwareItem(lineItems, load.id);
    if (!item) return [];

    const {machines, required} = item;
    const node = machines ?? required;
    const nodePath = machines ? `bought.lines.${provisioned?.lines.indexOf(machines)}` : `bill.${load.id}`;
    return resources.map(({key, name, unit}) => ({
      lineId: load.id,
      key,
      pool: getBomRoleDisplayName(load.role),
      resource: name,
      unit,
      used: toNumberFromOneSample(load[key].plan),
      usedHigh: toNumberFromOneSample(load[key].high),
      nodeSize: server?.[key] ?? toNumberFromOneSample(node[key].plan),
      nodeSizePath: server ? undefined : `${nodePath}.${key}.plan`
    }));
  });
}

export const NODE_OVERFLOW_NOTICE_CODE = "high-estimate-exceeds-nodes";

/** Warns if the high estimate of CPU or memory usage exceeds the node size, and names the largest excess. */
export function buildNodeOverflowNotices(plan: PlanWithNodes, catalog: Catalog): Notice[] {
  const overflowing = listNodeUtilization(plan, catalog).filter(({usedHigh, nodeSize}) => usedHigh > nodeSize);
  const worst = greatest(overflowing, ({usedHigh, nodeSize}) => usedHigh / nodeSize);
  if (!worst) return [];

  const pool = findHardwareItem(plan.lineItems, worst.lineId)?.required;
  const hasSeveralNodes = toNumberFromOneSample(pool?.nodes.plan ?? 0) > 1;
  const params = {
    pool: worst.pool,
    spare: hasSeveralNodes && "one",
    resource: worst.resource,
    high: formatToAboutThreeDigits(worst.usedHigh),
    size: worst.nodeSize,
    unit: worst.unit,
    likely: formatPercent(worst.used / worst.nodeSize),
    others: overflowing.length - 1
  };
  return [createNotice(catalog, NODE_OVERFLOW_NOTICE_CODE, params)];
}

/** Returns the size of the server that each bare-metal node occupies, or `undefined` if the nodes are VMs. */
function findBareMetalServerSize(
  {provisioned, scenario}: PlanWithNodes,
  {prices}: Catalog
): Record<CpuOrMemoryKey, number> | undefined {
  const [server] = provisioned?.orders ?? [];
  if (!server || !usesBareMetalNodes(scenario)) return undefined;

  const id = "onprem/threads-per-core";
  const threads = scenario.prices[id] ?? prices?.host.find((row) => row.id === id)?.likely ?? 1;
  return {vcpu: threads * toNumberFromOneSample(server.cores), memoryGiB: toNumberFromOneSample(server.memoryGiB)};
}
