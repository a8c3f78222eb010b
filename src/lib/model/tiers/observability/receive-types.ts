// Declares the load and the pods of a management cluster that runs Thanos Receive.

import type {ModelValue, Operand} from "../../../common/engine/value.js";
import type {ManagedMachineCountsByRole} from "../../base/context.js";
import type {CpuAndMemory} from "../../base/resources.js";
import type {TraceableManagementClusterDemand} from "../../demand/demand.js";

/** The total requests of a component's pods, and their number. */
export interface PodTotals {
  readonly name: string;
  readonly replicas: ModelValue;
  readonly requests: CpuAndMemory<Operand>;
  /** The volumes of all replicas. */
  readonly volumeGB?: Operand;
}

/** A value for each component. The last two exist only if the standard alerts are evaluated. */
export type ByReceiveComponent<T> = Readonly<
  Record<"prometheus" | "ingester" | "router" | "site-query" | "ruler", T> &
    Partial<Record<"mixin-query" | "mixin-ruler", T>>
>;

export type ReceiveDemand = ManagedMachineCountsByRole &
  Pick<
    TraceableManagementClusterDemand,
    "series" | "hasReceive" | "capiSeries" | "prometheusCores" | "prometheusDiskGB"
  >;
