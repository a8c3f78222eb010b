import {fixedRange} from "../../engine/estimates.js";
import type {Evaluated} from "../../engine/value.js";
import {evaluateAsNumbers} from "../../engine/value.js";
import type {BillLineSpec} from "../../model/bill.js";
import {withTotals} from "../../model/bill.js";
import type {Scenario} from "../../scenario/fields.js";
import {eachColumn} from "../base/guide.js";

export interface OwnNodes {
  readonly nodes: number;
  readonly role: "control-plane" | "worker";
  readonly vcpu: number;
  readonly memoryGiB: number;
  readonly storageGB: number;
}

export function ownNodesOf({ownNodes: own}: Pick<Scenario, "ownNodes">): OwnNodes[] {
  const size = (role: OwnNodes["role"], nodes = 0, vcpu = 0, memoryGiB = 0): OwnNodes[] =>
    nodes && vcpu && memoryGiB ? [{nodes, role, vcpu, memoryGiB, storageGB: 0}] : [];
  return [
    ...size("control-plane", own.controlPlanes, own.controlPlaneVcpu, own.controlPlaneGiB),
    ...size("worker", own.workers, own.workerVcpu, own.workerGiB)
  ];
}

export function rowOf(own: OwnNodes): Evaluated<BillLineSpec> {
  const isControlPlane = own.role === "control-plane";
  const row = {role: isControlPlane ? "control-plane" : "platform", hostsEtcd: isControlPlane} as const;
  const from = {storageClass: "", basis: "demand", source: "headroom"} as const;
  const sizes = eachColumn((column) => fixedRange(own[column]));
  return evaluateAsNumbers(() =>
    withTotals({...row, component: isControlPlane ? "Control plane" : "Workers", ...from}, sizes, sizes.nodes)
  );
}
