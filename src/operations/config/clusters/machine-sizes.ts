// Applies vCPU and memory sizes to machine templates, for providers that size machines without instance types.

import {evaluateAsNumbers} from "../../../lib/common/engine/value.js";
import {createSizingContext, getWorkloadMachineVcpuOrMemory} from "../../../lib/model/base/context.js";
import type {ConfigGenerationInputs} from "../context.js";
import {renderObjectsIfTemplateExists} from "../template-renderer.js";
import {buildMachineTemplatePatch, type ClusterTemplatePatch, WORKER_TEMPLATE_NAME_PATTERN} from "./patches.js";

export interface MachineCpuAndMemory {
  readonly vcpu: number;
  readonly memoryGiB: number;
  /** The number of physical cores. It defaults to one per two vCPU. */
  readonly cores?: number | undefined;
}

/**
 * Returns the fields that set a machine's size in the provider's machine template, or `undefined` if the provider uses
 * instance types.
 */
export function buildMachineTemplateSizeFields(
  {vcpu, memoryGiB, cores = Math.ceil(vcpu / 2)}: MachineCpuAndMemory,
  {plan, tables}: ConfigGenerationInputs
): object | undefined {
  const params = {vcpu, cores, memoryGiB, memoryMiB: 1_024 * memoryGiB};
  return renderObjectsIfTemplateExists(tables, `machine-size/${plan.scenario.provider}`, params)[0];
}

/** The smallest control plane machine that kubeadm's preflight checks accept. */
const MIN_CONTROL_PLANE_SIZE = {Vcpu: 2, GiB: 2};

/**
 * Returns the machine sizes of workload clusters, with the plan's defaults for any that the scenario omits. Returns
 * `undefined` if the scenario sets no machine size, in which case the templates keep the provider's sizes.
 */
function findWorkloadMachineSizes({
  plan,
  catalog
}: ConfigGenerationInputs): Record<"controlPlane" | "worker", MachineCpuAndMemory> | undefined {
  if (!Object.keys(plan.scenario.machineSizes).length) return undefined;
  const context = createSizingContext(plan.scenario, catalog);
  const read = (key: Parameters<typeof getWorkloadMachineVcpuOrMemory>[0]) =>
    Math.ceil(evaluateAsNumbers(() => getWorkloadMachineVcpuOrMemory(key, context)));
  const readControlPlane = (unit: "Vcpu" | "GiB") =>
    Math.max(MIN_CONTROL_PLANE_SIZE[unit], read(`controlPlane${unit}`));
  return {
    controlPlane: {vcpu: readControlPlane("Vcpu"), memoryGiB: readControlPlane("GiB")},
    worker: {vcpu: read("workerVcpu"), memoryGiB: read("workerGiB")}
  };
}

type MachinesByRole = Record<string, Record<string, unknown>>;

/**
 * Returns the control plane and worker machine specs of a workload cluster with the scenario's CPU and memory sizes
 * filled in. They are unchanged if the scenario sets no machine size.
 */
export function applyWorkloadMachineSizes(machines: MachinesByRole, context: ConfigGenerationInputs): MachinesByRole {
  const sizes = findWorkloadMachineSizes(context);
  if (!sizes) return machines;
  const fieldsFor = (role: string) =>
    buildMachineTemplateSizeFields(role === "control-plane" ? sizes.controlPlane : sizes.worker, context);
  return Object.fromEntries(Object.entries(machines).map(([role, fields]) => [role, {...fields, ...fieldsFor(role)}]));
}

/**
 * Returns the patches that set the scenario's machine CPU and memory in the provider's published cluster template. If
 * the control plane and workers use one machine template (`isShared`), it gets the larger of their sizes.
 */
export function buildMachineSizePatches(
  machineKind: string,
  isShared: boolean,
  context: ConfigGenerationInputs
): ClusterTemplatePatch[] {
  const sizes = findWorkloadMachineSizes(context);
  if (!sizes) return [];
  const {controlPlane, worker} = sizes;
  const change = (size: MachineCpuAndMemory, name?: string) => {
    const fields = buildMachineTemplateSizeFields(size, context);
    return fields ? [buildMachineTemplatePatch(machineKind, fields, name)] : [];
  };
  if (!isShared) return [...change(controlPlane), ...change(worker, WORKER_TEMPLATE_NAME_PATTERN)];
  return change({
    vcpu: Math.max(controlPlane.vcpu, worker.vcpu),
    memoryGiB: Math.max(controlPlane.memoryGiB, worker.memoryGiB)
  });
}

/**
 * Returns a sentence that tells the user which machine size to choose for a shell variable that holds an instance type.
 * Returns `undefined` for other variables.
 */
export function formatInstanceTypeSizeHint(variable: string, context: ConfigGenerationInputs): string | undefined {
  if (!/_MACHINE_(?:TYPE|FLAVOR)$/.test(variable)) return undefined;
  const size = findWorkloadMachineSizes(context)?.[variable.includes("CONTROL_PLANE") ? "controlPlane" : "worker"];
  return size && `Choose one with ${size.vcpu} vCPU and ${size.memoryGiB} GiB, as the plan assumes.`;
}
