// Reads the nodes of an existing management cluster from the scenario and converts them to BOM lines.

import {createExactLowPlanHigh} from "../../common/engine/estimates.js";
import type {ModelValuesAsNumbers} from "../../common/engine/value.js";
import {evaluateAsNumbers} from "../../common/engine/value.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {getBomComponentRoleDefinition} from "../../inputs/tiers/registry.js";
import type {BomLineHardware} from "../base/bill.js";
import {createBomLineHardware} from "../base/bill.js";
import {mapNodeGroupSizeFields} from "../base/guide.js";

/** The control plane nodes or the workers of an existing management cluster. Sizes are per node. */
export interface ExistingNodeGroup {
  readonly nodes: number;
  readonly role: "control-plane" | "worker";
  readonly vcpu: number;
  readonly memoryGiB: number;
  readonly storageGB: number;
}

/** Returns the existing node groups for which the scenario gives a node count, vCPU and memory. */
export function listExistingNodeGroups({ownNodes: existing}: Pick<Scenario, "ownNodes">): ExistingNodeGroup[] {
  const toGroup = (role: ExistingNodeGroup["role"], nodes = 0, vcpu = 0, memoryGiB = 0): ExistingNodeGroup[] =>
    nodes && vcpu && memoryGiB ? [{nodes, role, vcpu, memoryGiB, storageGB: 0}] : [];
  return [
    ...toGroup("control-plane", existing.controlPlanes, existing.controlPlaneVcpu, existing.controlPlaneGiB),
    ...toGroup("worker", existing.workers, existing.workerVcpu, existing.workerGiB)
  ];
}

export function convertExistingNodeGroupToBomLine(existing: ExistingNodeGroup): ModelValuesAsNumbers<BomLineHardware> {
  const isControlPlane = existing.role === "control-plane";
  const row = {role: isControlPlane ? "control-plane" : "platform", hostsEtcd: isControlPlane} as const;
  const provenance = {storageClass: "SSD", basis: "demand", source: "headroom"} as const;
  const choice = {
    count: existing.nodes,
    size: {vcpu: existing.vcpu, memoryGiB: existing.memoryGiB},
    isOwned: true
  } as const;
  const sizes = mapNodeGroupSizeFields((column) => createExactLowPlanHigh(existing[column]));
  return evaluateAsNumbers(() =>
    createBomLineHardware(
      {...row, component: getBomComponentRoleDefinition(row.role).name, ...provenance, choice},
      sizes,
      sizes.nodes
    )
  );
}
