// Charts the measured memory of Cluster API's components against the model's prediction.

import * as Plot from "@observablehq/plot";
import {greatest, ticks} from "d3-array";
import type {MeasuredVsPredictedValue} from "../../lib/analyses/compare/evidence.js";
import {formatCount, formatToAboutThreeDigits} from "../../lib/common/text/format.js";
import type {Catalog, ReferenceTables} from "../../lib/inputs/catalog/tables.js";
import {plan} from "../../lib/model/plan/plan.js";
import {renderChart} from "../chart.js";

const API_SERVER = "API server";
const componentNames: Readonly<Record<string, string>> = {
  "api-server": API_SERVER,
  core: "Core controller",
  kcp: "Control plane controller",
  cabpk: "Bootstrap controller"
};
const panels = Object.values(componentNames);

const MACHINES_PER_CLUSTER = 8;
const GB_PER_GIB = 2 ** 30 / 1e9;

/** The ID and conditions of one Cluster API benchmark run, from data/measurements/capi-runs.csv. */
type BenchmarkRun = Readonly<Record<"id" | "state" | "clusters" | "machines" | "servedVersions", string>>;
type BenchmarkFigure = Readonly<Record<"id" | "value", string>>;

interface Measurement {
  readonly component: string;
  readonly clusters: number;
  readonly memoryGB: number;
  readonly apiVersions: number;
  readonly isValidation: boolean;
}

/**
 * A component's predicted memory use in GB at one fleet size. For the API server, `likely` is the use after a restart.
 * It also has predictions for just after the clusters are created, and for CRDs that serve only one API version.
 */
interface Prediction {
  readonly component: string;
  readonly clusters: number;
  readonly low: number;
  readonly likely: number;
  readonly high: number;
  readonly afterCreation?: number;
  readonly withOneApiVersion?: number;
}

export function renderMemoryBenchmarkChart(
  reference: ReferenceTables,
  evidence: readonly MeasuredVsPredictedValue[],
  catalog: Catalog
): HTMLElement {
  const measurements = listMeasurements(reference, evidence);
  const largest = greatest(measurements, ({clusters}) => clusters) as Measurement;
  const predictions = ticks(0, 1, 20).flatMap((step) => predict(Math.round(largest.clusters ** step), catalog));

  const atLargest = measurements
    .filter(({clusters}) => clusters === largest.clusters)
    .map(({component, memoryGB}) => `${component} ${formatToAboutThreeDigits(memoryGB)} GB`);
  return renderChart(
    `Steady-state Cluster API memory (GB) by workload cluster count, with ${MACHINES_PER_CLUSTER} machines per cluster`,
    (width) => plotOptions(width, measurements, predictions),
    `Measured with ${describeRun(largest)}: ${atLargest.join(", ")}.`
  );
}

function describeRun({clusters, apiVersions}: Measurement): string {
  return `${formatCount(clusters, "clusters")} and ${formatCount(apiVersions, "API versions")} served`;
}

function listMeasurements(
  {capiRuns, capiFigures}: ReferenceTables,
  evidence: readonly MeasuredVsPredictedValue[]
): Measurement[] {
  const runs = (capiRuns as readonly BenchmarkRun[]).filter(
    ({state, clusters, machines}) =>
      ["rest", "copied"].includes(state) &&
      Number(clusters) > 0 &&
      Number(machines) === MACHINES_PER_CLUSTER * Number(clusters)
  );

  return runs.flatMap((run) =>
    Object.entries(componentNames).flatMap(([id, component]) => {
      const figure = (capiFigures as readonly BenchmarkFigure[]).find((row) => row.id === `${run.id}/${id}/memory`);
      if (!figure) return [];
      return {
        component,
        clusters: Number(run.clusters),
        memoryGB: Number(figure.value) / 1_000,
        apiVersions: Number(run.servedVersions),
        isValidation: evidence.find((row) => row.id === `capi-${run.id}-${id}-memory`)?.checks === "checked"
      };
    })
  );
}

function predict(clusters: number, catalog: Catalog): Prediction[] {
  const machines = MACHINES_PER_CLUSTER * clusters;
  const fleet = {clusters, machines, provider: "in-memory", platform: "cluster-api", layout: "single"} as const;
  const [demand] = plan({...fleet, capiVersion: "v1.14"}, catalog, {minCounts: {}}).demand.managementClusters;
  const [withOneVersion] = plan({...fleet, capiVersion: "v1.10"}, catalog, {minCounts: {}}).demand.managementClusters;
  if (!demand || !withOneVersion) return [];

  const apiServer = {
    component: API_SERVER,
    clusters,
    low: withOneVersion.apiServerRestartMemoryGB.low,
    likely: demand.apiServerRestartMemoryGB.likely,
    high: demand.apiServerMemoryGB.high,
    afterCreation: demand.apiServerMemoryGB.likely,
    withOneApiVersion: withOneVersion.apiServerRestartMemoryGB.likely
  };
  const controllers = demand.controllers.flatMap(({id, restMemoryGiB: {low, likely, high}}) => {
    const component = componentNames[id];
    if (!component) return [];
    return {component, clusters, low: low * GB_PER_GIB, likely: likely * GB_PER_GIB, high: high * GB_PER_GIB};
  });
  return [apiServer, ...controllers];
}

function plotOptions(width: number, measurements: Measurement[], predictions: Prediction[]): Plot.PlotOptions {
  const columns = width < 700 ? 2 : 4;
  const facet = {
    fx: ({component}: {component: string}) => panels.indexOf(component) % columns,
    fy: ({component}: {component: string}) => Math.floor(panels.indexOf(component) / columns)
  };
  const line = {...facet, x: "clusters", stroke: "var(--accent)"};

  return {
    width,
    height: columns === 2 ? 420 : 300,
    marginRight: 20,
    fx: {axis: null, padding: 0.14},
    fy: {axis: null},
    x: {type: "log", label: null, ticks: [1, 10, 100, 1_000], tickFormat: ",", inset: 8},
    y: {type: "log", label: null, ticks: [0.1, 0.3, 1, 3, 10], tickFormat: "~g", grid: true, insetTop: 20},
    marks: [
      Plot.areaY(predictions, {
        ...facet,
        x: "clusters",
        y1: "low",
        y2: "high",
        fill: "var(--accent)",
        fillOpacity: 0.14
      }),
      Plot.line(predictions, {...line, y: "likely"}),
      Plot.line(predictions, {...line, y: "afterCreation", strokeDasharray: "3 3"}),
      Plot.line(predictions, {...line, y: "withOneApiVersion", strokeWidth: 0.75}),
      Plot.dot(measurements, {
        ...facet,
        x: "clusters",
        y: "memoryGB",
        r: 3.5,
        symbol: ({apiVersions}: Measurement) => (apiVersions === 1 ? "square" : "circle"),
        stroke: "currentColor",
        fill: ({isValidation}: Measurement) => (isValidation ? "currentColor" : "var(--bg)"),
        title: (row: Measurement) =>
          `${row.component}, ${describeRun(row)}: ${formatToAboutThreeDigits(row.memoryGB)} GB`,
        tip: true
      }),
      Plot.text(
        panels.map((component) => ({component})),
        {...facet, text: "component", frameAnchor: "top-left", fontWeight: 600}
      )
    ]
  };
}
