// Renders the chart and the tables of the Workload cluster page.

import {formatPercent} from "../../lib/text/format.js";
import type {WorkloadTables} from "../../lib/workload/figures.js";
import {deferred} from "../dom.js";
import {limitsChart} from "../limits.js";
import {isCurrent} from "../scenario.js";
import {explainableNumber, table} from "../table.js";
import type {WorkloadAnalysis} from "./analysis.js";

const FIRST_LIMITS = 8;

export function workloadChart({limits}: WorkloadAnalysis): HTMLElement {
  const bars = limits.slice(0, FIRST_LIMITS).map(({label, status, used}) => ({
    label,
    of: "",
    status,
    utilisation: used.likely,
    low: used.low,
    high: used.high
  }));
  return limitsChart("Utilization, with uncertainty range (%)", bars);
}

export function workloadLimitTable({limits}: WorkloadAnalysis): HTMLElement {
  const rows = limits.map(({id, label, unit, used, demand, capacity}) => ({
    Resource: label,
    Utilization: explainableNumber(used.likely, `workload.limits.${id}.used.likely`, formatPercent),
    Current: explainableNumber(demand.likely, `workload.limits.${id}.demand.likely`),
    Limit: explainableNumber(capacity, `workload.limits.${id}.capacity`),
    Unit: unit
  }));
  return table("Limits, highest utilization first", rows, {few: FIRST_LIMITS});
}

/** Maps the first segment of a workload figure's id to the name of its category. */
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
 * Renders a workload cluster's estimated load and requirements. It is too slow for every frame, so debounce its input.
 */
export function requirementTable({figures, input}: WorkloadAnalysis): HTMLElement {
  const rows = Object.entries(categories).flatMap(([prefix, category]) =>
    Object.entries(figures)
      .filter(([id]) => id.startsWith(`${prefix}.`))
      .map(([id, {label, unit, low, likely, high}]) => ({
        Metric: label,
        Category: category,
        Low: low === high ? undefined : explainableNumber(low, `workload.${id}.low`),
        Likely: explainableNumber(likely, `workload.${id}.likely`),
        High: low === high ? undefined : explainableNumber(high, `workload.${id}.high`),
        Unit: unit
      }))
  );
  return deferred(table("Estimated load and requirements", rows, {few: 14, hideCaption: true}), isCurrent(input));
}

export function recommendationTable({catalog, reference}: WorkloadTables): HTMLElement {
  const rows = reference.workloadPractices.map(({item, meaning, source}) => ({
    Recommendation: item,
    Details: meaning,
    Source: catalog.sources.find(({id}) => id === source)?.title
  }));
  return table("Recommendations", rows, {hideCaption: true});
}
