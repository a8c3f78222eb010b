// Sizes a management cluster's own control plane for the worker nodes that run hosted control planes. Unlike the
// fleet's machines, these nodes and their pods are members of the management cluster.

import type {LowPlanHigh} from "../../common/engine/estimates.js";
import {figure, type ModelValue, toLowPlanHigh} from "../../common/engine/value.js";
import type {BomLineHardware} from "../base/bill.js";
import type {ClusterContext} from "../base/context.js";
import {type CpuAndMemory, cpuAndMemoryLabels, cpuAndMemoryUnits, mapCpuAndMemory} from "../base/resources.js";
import {getMaxNodeSize, mergeBomLinesKeepingLargerSizes} from "./node-groups.js";

const workersPerUnitRules = {
  vcpu: "workers-per-control-plane-vcpu",
  memoryGiB: "workers-per-control-plane-gib"
} as const;

/**
 * Returns `lines` with the control plane nodes enlarged, if necessary, to serve the additional workers in `hosted`.
 * Those workers run the hosted control planes.
 */
export function upsizeControlPlaneForAddedWorkers(
  lines: readonly BomLineHardware[],
  hosted: BomLineHardware,
  context: ClusterContext
): BomLineHardware[] {
  const required = computeControlPlaneSizeForWorkers(hosted, context);
  return lines.map((line) =>
    line.role === "control-plane" ? mergeBomLinesKeepingLargerSizes(line, {...line, ...required}) : line
  );
}

/** Returns the vCPU and memory (GiB) that each control plane node needs to serve the workers in `hosted`. */
export function computeControlPlaneSizeForWorkers(
  hosted: BomLineHardware,
  context: ClusterContext
): CpuAndMemory<LowPlanHigh<ModelValue>> {
  const maxNodeSize = getMaxNodeSize(context);
  return mapCpuAndMemory((key) =>
    toLowPlanHigh(figure(`Control plane ${cpuAndMemoryLabels[key]} required for hosting nodes`, cpuAndMemoryUnits[key])`
      min({largest node size}${maxNodeSize[key]},
      ceil({hosting nodes}${hosted.nodes} / {nodes served per unit}${context.rule(workersPerUnitRules[key])}))`)
  );
}
