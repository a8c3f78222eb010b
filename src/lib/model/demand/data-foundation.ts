// Estimates OpenShift Data Foundation, which provides the volumes and the bucket of an ACM hub on bare metal. ACM's
// benchmark does not include it.

import {figure, type ModelValue} from "../../common/engine/value.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {usesBareMetalNodes} from "../../inputs/scenario/scenario.js";
import type {ClusterContext} from "../base/context.js";
import {type CpuAndMemory, cpuAndMemoryLabels, cpuAndMemoryUnits, mapCpuAndMemory} from "../base/resources.js";

export const DATA_FOUNDATION = {id: "data-foundation", name: "OpenShift Data Foundation"} as const;

/** Returns whether the servers' SSDs hold OpenShift Data Foundation, which is Ceph, as in Red Hat's telco hub design. */
export const usesDataFoundation = (
  scenario: Pick<Scenario, "platform" | "bareMetal" | "priceBook" | "hosts">
): boolean => scenario.platform === "acm" && usesBareMetalNodes(scenario);

/** Returns Data Foundation's requests on one management cluster, or `undefined` if the cluster does not run it. */
export function findDataFoundationRequests({scenario, rule}: ClusterContext): CpuAndMemory | undefined {
  if (!usesDataFoundation(scenario)) return undefined;
  return {vcpu: rule("data-foundation-vcpu"), memoryGiB: rule("data-foundation-memory")};
}

/**
 * Divides Data Foundation's requests among the control plane nodes. They need no further margin, because they are
 * Red Hat's size for a cluster that survives a node, and a lost node's storage daemons do not move.
 */
export function findDataFoundationPerNode(nodes: ModelValue, context: ClusterContext): CpuAndMemory | undefined {
  const requests = findDataFoundationRequests(context);
  return (
    requests &&
    mapCpuAndMemory(
      (key) =>
        figure(`${DATA_FOUNDATION.name}: ${cpuAndMemoryLabels[key]} per node`, cpuAndMemoryUnits[key])`
          {requests}${requests[key]} / {nodes}${nodes}`
    )
  );
}
