// Divides the CPU and memory that the plan reserves for a platform component among the component's containers.

import {sum} from "d3-array";

export type CpuAndMemoryRequests = Readonly<Record<"vcpu" | "memoryGiB", number>>;

export interface IdleAndLoadedResourceRequests {
  /** The component's CPU and memory requests with no workload clusters. */
  readonly base: CpuAndMemoryRequests;
  /** The component's CPU and memory requests at the planned fleet size. */
  readonly total: CpuAndMemoryRequests;
}

/**
 * One container of a platform component such as Flux: its replica count, and its weights for dividing the component's
 * CPU and memory requests among containers.
 */
export interface ContainerResourceWeights {
  readonly replicas: number;
  readonly cpu: number;
  readonly memory: number;
  /**
   * Whether this container gets the extra CPU and memory that its component needs as the fleet grows. If no container
   * sets this, the extra is divided among all of them by weight.
   */
  readonly grows?: boolean | undefined;
}

/**
 * Returns the requests of one replica of a container, such that all replicas of all containers add up to the
 * component's planned total.
 */
export function computeContainerRequests(
  container: ContainerResourceWeights,
  containers: readonly ContainerResourceWeights[],
  {base, total}: IdleAndLoadedResourceRequests
): CpuAndMemoryRequests {
  const growingReplicas = sum(containers, ({grows, replicas}) => (grows ? replicas : 0));

  const divide = (resource: keyof CpuAndMemoryRequests, weight: "cpu" | "memory") => {
    const share = container[weight] / sum(containers, (other) => other.replicas * other[weight]);
    if (!growingReplicas) return share * total[resource];
    return share * base[resource] + (container.grows ? (total[resource] - base[resource]) / growingReplicas : 0);
  };
  return {vcpu: divide("vcpu", "cpu"), memoryGiB: divide("memoryGiB", "memory")};
}

/** The tolerance for floating-point error that keeps 0.3 / 3 vCPU from rounding down to 99m instead of 100m. */
const ROUNDING_ERROR = 1e-6;

/** Formats requests as a container's `resources`. It rounds down, so that the pods never exceed the plan. */
export const toContainerResourceRequests = ({
  vcpu,
  memoryGiB
}: CpuAndMemoryRequests): {requests: {cpu: string; memory: string}} => ({
  requests: {
    cpu: `${Math.floor(1_000 * vcpu + ROUNDING_ERROR)}m`,
    memory: `${Math.floor(1_024 * memoryGiB + ROUNDING_ERROR)}Mi`
  }
});
