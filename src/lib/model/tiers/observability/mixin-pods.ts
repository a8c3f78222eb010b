// Sizes the ruler and the queriers that evaluate the alerts of the Kubernetes and node exporter mixins on Thanos Receive.
// Each namespace of workload clusters has its own copy of the rules, so that no query reads the whole fleet.

import type {LowLikelyHigh} from "../../../common/engine/estimates.js";
import {figure, type ModelValue, type Operand, toLowLikelyHigh} from "../../../common/engine/value.js";
import {resolvePlatformId} from "../../../inputs/scenario/platform.js";
import {type ClusterContext, keepOnlyMachinesWithMachineObject} from "../../base/context.js";
import {countWorkspaces} from "../../demand/autoscalers.js";
import {queryCpuSecondsFormula} from "../thanos.js";
import type {PodTotals, ReceiveDemand} from "./receive-types.js";

/** Returns the series that a rule reads from all copies. It cannot exceed the series that the clusters send. */
const countSeriesRead = (label: string, perCopy: Operand, {series}: ReceiveDemand, {rule}: ClusterContext) =>
  figure(
    label,
    "series"
  )`{copies}${rule("prometheus-replicas")} × min({series read}${perCopy}, {series stored}${series})`;

/** Estimates the series that the largest rule reads for one namespace. */
export function estimateLargestRuleSeries(demand: ReceiveDemand, context: ClusterContext): LowLikelyHigh<ModelValue> {
  const {constant, rule} = context;
  const {machines} = demand;
  const perNamespace = figure("Machines per namespace", "machines");
  // Elsewhere, only Machine objects fill a namespace, and the members of a MachinePool can have none.
  const inNamespace = resolvePlatformId(context.scenario).startsWith("nkp")
    ? perNamespace`{machines}${machines} / {workspaces}${countWorkspaces(demand, context)}`
    : perNamespace`{machines}${machines}
        / max(1, {Machine objects}${keepOnlyMachinesWithMachineObject(demand).machines} / {limit}${context.limit("objects-per-namespace")})`;
  const perCopy = figure("Series of the largest rule", "series")`
    {machines}${inNamespace} × {pods per machine}${constant("pods-per-node")} × {series per pod}${rule("mixin-largest-rule-series")}`;
  return toLowLikelyHigh(countSeriesRead("Series that the largest rule reads", perCopy, demand, context));
}

/** Sizes the queriers for one evaluation of every rule per interval. Each has the memory for the largest rule. */
export function sizeMixinPods(
  demand: ReceiveDemand,
  context: ClusterContext
): Record<"mixin-query" | "mixin-ruler", PodTotals> {
  const {constant, rule} = context;
  const perCopy = figure("Series of all rules", "series")`
    {machines}${demand.machines} × ({series per node}${rule("mixin-series-per-node")}
    + {pods per machine}${constant("pods-per-node")} × {series per pod}${rule("mixin-series-per-pod")})`;
  const seconds = figure(
    "CPU time to evaluate all rules",
    "s",
    queryCpuSecondsFormula,
    figure("Series that all rulers read", "series")`
      {rulers}${rule("mixin-rulers")} × {series}${countSeriesRead("Series that all rules read", perCopy, demand, context)}`,
    constant("thanos-query-cpu-per-series"),
    rule("mixin-rule-samples"),
    constant("thanos-query-cpu-per-sample")
  );
  const cores = figure(
    "CPU of the alert queriers",
    "cores"
  )`{CPU time}${seconds} / {interval}${rule("mixin-rule-seconds")}`;
  const replicas = figure("Alert queriers", "pods")`
    max(1, ceil({cores}${toLowLikelyHigh(cores).likely} / {cores per pod}${rule("receive-router-cores")}))`;
  const memoryGiB = figure("Memory of the alert queriers", "GiB")`
    ({pods}${replicas} × ({base memory}${constant("thanos-base-memory")}
    + {series}${estimateLargestRuleSeries(demand, context)} × {kB per series}${constant("thanos-query-per-series")} / 1000)) MB in GiB`;
  return {
    "mixin-query": {name: "Thanos Query for the standard alerts", replicas, requests: {vcpu: cores, memoryGiB}},
    "mixin-ruler": {
      name: "Thanos Ruler for the standard alerts",
      replicas: rule("mixin-rulers"),
      requests: {
        vcpu: figure(
          "CPU of the alert rulers",
          "cores"
        )`{pods}${rule("mixin-rulers")} × {CPU}${rule("receive-reader-cores")}`,
        memoryGiB: figure(
          "Memory of the alert rulers",
          "GiB"
        )`{pods}${rule("mixin-rulers")} × {memory}${rule("receive-ruler-memory")}`
      }
    }
  };
}
