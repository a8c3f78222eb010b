// Compares the estimate of a workload cluster's filtered series with the counts from real exporters.

import {sumFormula, variadicProductFormula} from "../lib/common/engine/common-formulas.js";
import {formatCount} from "../lib/common/text/format.js";
import {getModelParameterRow} from "../lib/inputs/catalog/lookup.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {nodeSeriesFormula, podSeriesFormula} from "../lib/model/demand/workload-series.js";
import {constant, type Measured, predict} from "./measured.js";
import type {Reference} from "./tables.js";

const FILTER_LABELS = {filtered: "", trimmed: ", trimmed", alerts: ", trimmed, with alert metrics"} as const;

export function compareWorkloadSeries(catalog: Catalog, reference: Reference): Measured[] {
  const rule = (id: string) => getModelParameterRow(catalog, id).value;
  return reference.workloadSeries.map((row) => {
    const {id, nodes, podsPerNode, containersPerPod, source, section} = row;
    // The lab has no kubelet, so its series are left out.
    const hasAlerts = row.metricsFilter === "alerts";
    const getSeries = (base: string, added: string) =>
      predict(sumFormula, constant(base, catalog), hasAlerts ? constant(added, catalog) : 0);
    const terms = [
      predict(
        variadicProductFormula,
        row.controlPlaneNodes,
        getSeries("series-per-api-server", "alert-series-per-api-server")
      ),
      predict(
        nodeSeriesFormula,
        nodes,
        getSeries("series-per-node", "alert-series-per-node"),
        row.vcpuPerNode,
        rule("series-per-vcpu")
      ),
      predict(
        podSeriesFormula,
        nodes,
        podsPerNode,
        getSeries(
          row.metricsFilter === "filtered" ? "series-per-pod" : "series-per-trimmed-pod",
          "alert-series-per-pod"
        ),
        containersPerPod,
        rule("series-per-container") + (hasAlerts ? rule("alert-series-per-container") : 0)
      )
    ];
    const containers = formatCount(nodes * podsPerNode * containersPerPod, "containers");
    return {
      id: `workload-series-${id}`,
      figure: "workload-series",
      at: `${formatCount(nodes, "nodes")}, ${containers}${row.resources === "limits" ? "" : " without limits"}${FILTER_LABELS[row.metricsFilter]}`,
      measured: row.series,
      predicted: predict(sumFormula, ...terms),
      rows: [`workloadSeries/${id}`],
      source,
      section,
      isCalibration: id === "sidecars" || id === "alerts-dense" // Their parameter is a rule, which has no fittedTo column.
    };
  });
}
