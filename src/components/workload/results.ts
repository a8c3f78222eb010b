// Renders the chart and the tables of the Workload cluster page.

import type {WorkloadClusterDataTables} from "../../lib/analyses/workload/figures.js";
import {formatPercent} from "../../lib/common/text/format.js";
import {dimElementWhenStale} from "../dom.js";
import {renderLimitUtilizationChart} from "../limits.js";
import {isCurrentScenario} from "../page-scenario.js";
import {renderExplainableNumber, renderTable} from "../table.js";
import type {WorkloadClusterSizingReport} from "./analysis.js";

const FIRST_LIMITS = 8;

export function renderWorkloadClusterUtilizationChart({limits}: WorkloadClusterSizingReport): HTMLElement {
  const bars = limits.slice(0, FIRST_LIMITS).map(({label, status, used}) => ({
    label,
    of: "",
    status,
    utilisation: used.likely,
    low: used.low,
    high: used.high
  }));
  return renderLimitUtilizationChart("Utilization, with uncertainty range (%)", bars);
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
export function renderWorkloadClusterRequirementTable({figures, input}: WorkloadClusterSizingReport): HTMLElement {
  const rows = Object.entries(categories).flatMap(([prefix, category]) =>
    Object.entries(figures)
      .filter(([id]) => id.startsWith(`${prefix}.`))
      .map(([id, {label, unit, low, likely, high}]) => ({
        Metric: label,
        Category: category,
        Low: low === high ? undefined : renderExplainableNumber(low, `workload.${id}.low`),
        Likely: renderExplainableNumber(likely, `workload.${id}.likely`),
        High: low === high ? undefined : renderExplainableNumber(high, `workload.${id}.high`),
        Unit: unit
      }))
  );
  return dimElementWhenStale(
    renderTable("Estimated load and requirements", rows, {initialRows: 14, hideCaption: true}),
    isCurrentScenario(input)
  );
}

export function renderWorkloadClusterRecommendations({catalog, reference}: WorkloadClusterDataTables): HTMLElement {
  const rows = reference.workloadPractices.map(({item, meaning, source}) => ({
    Recommendation: item,
    Details: meaning,
    Source: catalog.sources.find(({id}) => id === source)?.title
  }));
  return renderTable("Recommendations", rows, {hideCaption: true});
}
