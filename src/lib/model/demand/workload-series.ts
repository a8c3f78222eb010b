// Estimates the number of metric series that workload clusters send to centralized monitoring.

import {sumFormula} from "../../common/engine/common-formulas.js";
import {buildLowLikelyHigh, type LowLikelyHigh} from "../../common/engine/estimates.js";
import {formula} from "../../common/engine/formula.js";
import {
  createValueCitingTableCell,
  evaluateAsNumbers,
  figure,
  type Operand,
  toLowLikelyHigh
} from "../../common/engine/value.js";
import {getRowById} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import type {Scenario} from "../../inputs/scenario/fields.js";
import {isWithdrawnOverride} from "../../inputs/scenario/overrides/withdrawn.js";
import {
  type ClusterContext,
  type ClusterSettings,
  countFleetMachines,
  createSizingContext,
  getWorkloadWorkerVcpu,
  type ManagedMachineCountsByRole
} from "../base/context.js";
import {addsAlertMetrics, trimsMetrics} from "./metrics-filter.js";

export const nodeSeriesFormula = formula("{machines} × ({series per node} + {vCPU per node} × {series per vCPU})");

export const podSeriesFormula = formula(
  "{machines} × {pods per machine} × ({series per pod} + max(0, {containers per pod} − 1) × {series per container})"
);

/** Estimates the total series that a management cluster's workload clusters send when metrics are centralized. */
export function estimateWorkloadClusterSeries(load: ManagedMachineCountsByRole, context: ClusterContext): Operand {
  const {scenario, input, constant} = context;
  if (scenario.seriesPerCluster !== "auto")
    return figure("Series from workload clusters", "series")`${input("seriesPerCluster")} × ${load.clusters}`;

  // The ratio is fitted to Red Hat's counts. Their large base stands for the histograms that every control plane exposes.
  if (scenario.metricsFilter === "all")
    return figure("Series from workload clusters (unfiltered)", "series")`
      {filtered series}${estimateOpenShiftSeries(load, context)} × {unfiltered-to-filtered ratio}${constant("unfiltered-series")}`;

  return usesOpenShiftSeries(scenario)
    ? estimateOpenShiftSeries(load, context)
    : estimateKubernetesSeries(load, context);
}

/** Returns whether Red Hat's counts apply. A user who overrides one of them expects it to be used. */
function usesOpenShiftSeries({seriesEstimate, platform, hostedControlPlanes, overrides}: ClusterSettings): boolean {
  if (seriesEstimate !== "auto") return seriesEstimate === "openshift";
  return platform === "acm" || hostedControlPlanes === "hypershift" || Object.keys(overrides).some(isOpenShiftCount);
}

const isOpenShiftCount = (id: string): boolean => id.startsWith("metrics/") && !isWithdrawnOverride(id);

/** Returns the series of each API server, node, pod and additional container that pass the agents' filter. */
function getSeriesPerUnit({
  constant,
  rule,
  scenario
}: ClusterContext): Record<"apiServer" | "node" | "pod" | "container", Operand> {
  // A count that the user entered is complete, whatever the filter.
  const isEntered = (id: string) => id in scenario.overrides;
  const podId =
    trimsMetrics(scenario) && !isEntered("constant/series-per-pod") ? "series-per-trimmed-pod" : "series-per-pod";

  function includeAlerts(unit: string, table: "constant" | "rule", baseId: string, ...addedIds: string[]): Operand {
    const read: (id: string) => Operand = table === "rule" ? rule : constant;
    if (!addsAlertMetrics(scenario) || isEntered(`${table}/${baseId}`)) return read(baseId);
    return figure(`Series per ${unit}`, "series", sumFormula, read(baseId), ...addedIds.map((id) => read(id)));
  }
  return {
    apiServer: includeAlerts("API server", "constant", "series-per-api-server", "alert-series-per-api-server"),
    node: includeAlerts("node", "constant", "series-per-node", "alert-series-per-node", "alert-series-per-kubelet"),
    pod: includeAlerts("pod", "constant", podId, "alert-series-per-pod"),
    container: includeAlerts("additional container", "rule", "series-per-container", "alert-series-per-container")
  };
}

/** Estimates the filtered series from the counts that `npm run measure -- series` takes from real exporters. */
function estimateKubernetesSeries(load: ManagedMachineCountsByRole, context: ClusterContext): Operand {
  const {constant, rule} = context;
  const each = getSeriesPerUnit(context);
  const {clusters, workers, controlPlaneMachines} = load;
  const machines = figure("Machines in workload clusters", "machines")`${workers} + ${controlPlaneMachines}`;

  // A hosted control plane has no machines, and the agent scrapes it at one address.
  const apiServers = figure("Series from API servers", "series")`
    max({clusters}${clusters}, {control plane machines}${controlPlaneMachines}) × {series per API server}${each.apiServer}`;
  const nodes = figure(
    "Series from nodes",
    "series",
    nodeSeriesFormula,
    machines,
    each.node,
    getWorkloadWorkerVcpu(context),
    rule("series-per-vcpu")
  );
  const pods = figure(
    "Series from pods",
    "series",
    podSeriesFormula,
    machines,
    constant("pods-per-node"),
    each.pod,
    constant("containers-per-pod"),
    each.container
  );
  return figure("Series from workload clusters", "series", sumFormula, apiServers, nodes, pods);
}

const ACM_OBSERVABILITY_FILE = "upstream/acm-observability.csv";

/**
 * Estimates the workload clusters' metric series by interpolating between Red Hat's published counts of filtered series
 * for a one-node and a six-node OpenShift cluster.
 */
function estimateOpenShiftSeries(load: ManagedMachineCountsByRole, context: ClusterContext): Operand {
  // Each control plane counts as one machine without pods, so that spreading the same machines over more clusters never
  // lowers the result.
  const {catalog, constant} = context;
  const {clusters, workers, controlPlaneMachines} = load;
  const row = (id: string) =>
    createValueCitingTableCell(
      ACM_OBSERVABILITY_FILE,
      getRowById(catalog.acmObservability, id, ACM_OBSERVABILITY_FILE),
      "value"
    );

  const machines = figure("Machines in workload clusters", "machines")`${workers} + ${controlPlaneMachines}`;
  const nodes = figure("Nodes in Red Hat's reference cluster", "nodes")`
    ${row("base-control-plane-nodes")} + ${row("base-workers")}`;
  const baseSeries = figure("Series from machines up to the reference cluster size", "series")`
    {single-node cluster series}${row("series-single-node")} × {clusters}${clusters}
    + ({reference cluster series}${row("series-base")} − {single-node cluster series}) / ({reference nodes}${nodes} − 1)
    × min({machines}${machines} − {clusters}, ({reference nodes} − 1) × {clusters})`;
  const additionalSeries = figure("Series from additional machines", "series")`
    max(0, {machines}${machines} − {reference nodes}${nodes} × {clusters}${clusters})
    × ({series per worker}${row("series-per-worker")}
    + {vCPU per worker}${getWorkloadWorkerVcpu(context)} × {series per vCPU}${row("series-per-vcpu")})`;
  const pods = figure("Series from pods", "series")`
    ({machines}${machines} − {clusters}${clusters})
    × {pods per machine}${constant("pods-per-node")} × ({series per pod}${row("series-per-pod")}
    + max(0, {containers per pod}${constant("containers-per-pod")} − 1) × {series per container}${context.rule("series-per-container")})`;

  return figure("Series from workload clusters", "series", sumFormula, baseSeries, additionalSeries, pods);
}

/**
 * Returns the average metric series that a workload cluster would send to centralized monitoring: the scenario's value,
 * or else an estimate.
 */
export const estimateSeriesPerWorkloadCluster = (scenario: Scenario, catalog: Catalog): number =>
  estimateSeriesRangePerWorkloadCluster(scenario, catalog).likely;

/** Returns `estimateSeriesPerWorkloadCluster()` with its low and high estimates. */
export function estimateSeriesRangePerWorkloadCluster(scenario: Scenario, catalog: Catalog): LowLikelyHigh {
  const series = evaluateAsNumbers(() => {
    const context = createSizingContext(scenario, catalog);
    return toLowLikelyHigh(estimateWorkloadClusterSeries(countFleetMachines(context), context));
  });
  return buildLowLikelyHigh((level) => Math.round(series[level] / scenario.clusters));
}
