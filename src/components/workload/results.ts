// Renders the chart and the tables of the Workload cluster page.

import {formatPercent} from "../../lib/common/text/format.js";
import type {Catalog, ReferenceTables} from "../../lib/inputs/catalog/tables.js";
import {dimElementWhenStale} from "../dom.js";
import {renderLimitUtilizationChart} from "../limits.js";
import {isCurrentScenario} from "../page-scenario.js";
import {renderRangeEnd} from "../range-cells.js";
import {renderExplainableNumber, renderTable} from "../table.js";
import type {WorkloadClusterSizingReport} from "./analysis.js";
import type {WorkloadClusterRanges} from "./ranges.js";

const FIRST_LIMITS = 8;

export function renderWorkloadClusterUtilizationChart(
  cluster: WorkloadClusterSizingReport,
  ranges?: WorkloadClusterRanges
): HTMLElement {
  const bars = cluster.limits.slice(0, FIRST_LIMITS).map(({id, label, status, used}) => ({
    label,
    of: "",
    status,
    utilisation: used.likely,
    range: ranges?.limits[id]
  }));
  return renderLimitUtilizationChart("Utilization, with the P10 to P90 range (%)", bars, ranges?.cluster === cluster);
}

export function renderWorkloadClusterLimitTable({limits}: WorkloadClusterSizingReport): HTMLElement {
  const rows = limits.map(({id, label, unit, used, demand, capacity}) => ({
    Resource: label,
    Utilization: renderExplainableNumber(used.likely, `workload.limits.${id}.used.likely`, formatPercent),
    Current: renderExplainableNumber(demand.likely, `workload.limits.${id}.demand.likely`),
    Limit: renderExplainableNumber(capacity, `workload.limits.${id}.capacity`),
    Unit: unit
  }));
  return renderTable("Limits, highest utilization first", rows, {initialRows: FIRST_LIMITS});
}

/** Maps the prefix of a workload metric's ID, such as "dns", to its category's display name. */
const categories = {
  controlPlane: "API servers and etcd",
  scheduler: "Scheduler",
  nodes: "Node autoscaling",
  addresses: "IP addresses",
  dns: "DNS",
  policies: "Network policies",
  volumes: "Volumes",
  hpa: "Horizontal Pod Autoscaler",
  metrics: "Prometheus",
  tracing: "Tracing",
  savings: "Bin packing and spot instances",
  federation: "Federation"
} as const;

/**
 * Renders a workload cluster's estimated load and requirements. Debounce its input: it is too slow to run on every
 * frame.
 */
export function renderWorkloadClusterRequirementTable(
  cluster: WorkloadClusterSizingReport,
  ranges?: WorkloadClusterRanges
): HTMLElement {
  const {figures, input} = cluster;
  const rows = Object.entries(categories).flatMap(([prefix, category]) =>
    Object.entries(figures)
      .filter(([id]) => id.startsWith(`${prefix}.`))
      .map(([id, {label, unit, likely}]) => ({
        Metric: label,
        Category: category,
        P10: renderRangeEnd(ranges?.metrics[id], "p10", ranges?.cluster === cluster),
        Likely: renderExplainableNumber(likely, `workload.${id}.likely`),
        P90: renderRangeEnd(ranges?.metrics[id], "p90", ranges?.cluster === cluster),
        Unit: unit
      }))
  );
  return dimElementWhenStale(
    renderTable("Estimated load and requirements", rows, {initialRows: 14, hideCaption: true}),
    isCurrentScenario(input)
  );
}

export function renderWorkloadClusterRecommendations({
  catalog,
  reference
}: {
  readonly catalog: Catalog;
  readonly reference: ReferenceTables;
}): HTMLElement {
  const rows = reference.workloadPractices.map(({item, meaning, source}) => ({
    Recommendation: item,
    Details: meaning,
    Source: catalog.sources.find(({id}) => id === source)?.title
  }));
  return renderTable("Recommendations", rows, {hideCaption: true});
}
