import type {SizedRow} from "../model/bill.js";
import type {Range} from "../model/estimates.js";
import type {Numbers} from "../model/value.js";
import type {Scenario} from "../scenario/fields.js";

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

export function rowOf({nodes, role, vcpu, memoryGiB, storageGB}: OwnNodes): Numbers<SizedRow> {
  const same = (value: number): Range => ({low: value, plan: value, high: value});
  const isControlPlane = role === "control-plane";
  return {
    role: isControlPlane ? "control-plane" : "platform",
    component: isControlPlane ? "Control plane" : "Workers",
    hostsEtcd: isControlPlane,
    nodes: same(nodes),
    vcpu: same(vcpu),
    memoryGiB: same(memoryGiB),
    storageGB: same(storageGB),
    total: {vcpu: same(nodes * vcpu), memoryGiB: same(nodes * memoryGiB), storageGB: same(nodes * storageGB)},
    storageClass: "",
    basis: "demand",
    source: "headroom"
  };
}
