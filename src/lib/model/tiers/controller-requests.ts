// Adds the standby replicas to the requests of the controllers.

import {sumValues} from "../../common/engine/common-formulas.js";
import {figure, type Operand} from "../../common/engine/value.js";
import type {ClusterContext} from "../base/context.js";
import type {CpuAndMemory} from "../base/resources.js";
import type {TraceableManagementClusterDemand} from "../demand/demand.js";

/** Returns whether an operator gets a standby replica, as all of Cluster API's controller managers do. */
export const hasStandby = ({id}: {readonly id: string}): boolean => id === "bmo";

/** Returns the requests of all replicas of the controller managers and operators. */
export function sumControllerRequests(
  {controllerCores, controllerMemoryGiB, operators}: TraceableManagementClusterDemand,
  {rule}: ClusterContext
): CpuAndMemory<Operand> {
  const singles = operators.filter((operator) => !hasStandby(operator));
  const addStandbys = (label: string, unit: string, total: Operand, key: "cores" | "memoryGiB") => {
    const single = sumValues(
      "Operators without a standby",
      unit,
      singles.map((operator) => operator[key])
    );
    return figure(label, unit)`
      {replicas}${rule("controller-replicas")} × {one replica of each}${total} − ({replicas} − 1) × {operators without a standby}${single}`;
  };
  return {
    vcpu: addStandbys("CPU of all controller replicas", "cores", controllerCores, "cores"),
    memoryGiB: addStandbys("Memory of all controller replicas", "GiB", controllerMemoryGiB, "memoryGiB")
  };
}
