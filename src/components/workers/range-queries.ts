// Requests the simulated ranges that pages draw around a load. The Overview's first screen needs none of them.

import type {PoolP90, WorkloadClusterQuery} from "../../lib/analyses/queries/ranges.js";
import type {LoadRanges} from "../../lib/analyses/risk/load-ranges.js";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {getTodayIsoDate} from "../state/today.js";
import {simulator} from "../workers.js";
import {readUncertaintyParameters, sendWebWorkerQuery} from "./worker-queries.js";

/** Requests the P90 of the load on each node pool, and the cost of sizing for it. */
export const requestPoolP90 = (input: ScenarioInput): Promise<PoolP90> =>
  sendWebWorkerQuery(
    simulator,
    "pool-p90",
    input,
    {type: "poolP90", today: getTodayIsoDate()},
    readUncertaintyParameters()
  );

/** Requests the P10 and P90 of each limit's utilization, and of the load on the largest management cluster. */
export const requestManagementClusterRanges = (input: ScenarioInput): Promise<LoadRanges> =>
  sendWebWorkerQuery(simulator, "ranges", input, {type: "ranges"}, readUncertaintyParameters());

/** Requests the P10 and P90 of a workload cluster's load and limit utilization. */
export const requestWorkloadClusterRanges = (
  input: ScenarioInput,
  workload: WorkloadClusterQuery
): Promise<LoadRanges> => sendWebWorkerQuery(simulator, "ranges", input, {type: "ranges", workload});
