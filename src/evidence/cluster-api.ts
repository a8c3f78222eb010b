// Pairs each measurement from this project's Cluster API benchmark with the model's prediction.

import {max, mean, min} from "d3-array";
import {
  maxFormula,
  sumFormula,
  sumOfProductsFormula,
  variadicProductFormula
} from "../lib/common/engine/common-formulas.js";
import {buildLowLikelyHigh, createExactLowLikelyHigh, type LowLikelyHigh} from "../lib/common/engine/estimates.js";
import {formatCount} from "../lib/common/text/format.js";
import type {Catalog} from "../lib/inputs/catalog/tables.js";
import {controllerRestartApiCallsFormula} from "../lib/model/demand/controllers.js";
import {etcdMemoryFormula, type ManagementClusterDemand} from "../lib/model/demand/demand.js";
import {initialReconcileSecondsFormula} from "../lib/model/placement/recovery-time.js";
import {plan} from "../lib/model/plan/plan.js";
import {cpuBoundCreationMinutesFormula, workersOverContentionThresholdFormula} from "../lib/model/rollout/creation.js";
import {FITTED_CAPI_VERSION, findLabCapiVersion, labFleetToScenario} from "./lab-fleet.js";
import type {CapiMeasurementRow, CapiRunRow} from "./lab-schemas.js";
import {
  constant,
  demandIn,
  findController,
  isListedAsUnpredicted,
  type Measured,
  predict,
  requireDefined
} from "./measured.js";
import type {Reference} from "./tables.js";

const MB_PER_GB = 1_000;
// Converts from GiB.
const inMB = {times: 1_073.741824};
const MEASURED_CORES = 2;
// Every benchmark fleet ran with this default sync period.
const SYNC_MINUTES = 10;

interface RunContext {
  readonly demand: ManagementClusterDemand;
  readonly run: CapiRunRow;
  readonly catalog: Catalog;
  readonly reference: Reference;
}

/** How the model predicts a measurement. `times` converts the model's unit to the measured unit. */
interface Prediction {
  readonly predicted: (context: RunContext) => LowLikelyHigh;
  readonly times?: number;
  /** Whether the prediction excludes events and the usage of an empty management cluster. */
  readonly withoutEmpty?: boolean;
  /** Whether it depends on how fast the fleet was created. */
  readonly afterWave?: boolean;
}

const fromDemand = (
  figure: (demand: ManagementClusterDemand) => LowLikelyHigh,
  more: Partial<Prediction> = {}
): Prediction => ({
  predicted: ({demand}) => figure(demand),
  ...more
});

/** Predicts a creation total from the per-cluster and per-machine parameters that start with `id`. */
function toCreate(id: string, {run, catalog}: RunContext): LowLikelyHigh {
  const perCluster = constant(`${id}-per-cluster`, catalog);
  const perMachine = constant(`${id}-per-machine`, catalog);
  return predict(sumOfProductsFormula, perCluster, run.clusters, perMachine, run.machines);
}

/**
 * Predicts a program's CPU seconds to create a fleet. The API server and core controller need more for large worker
 * pools.
 */
function creationWork(program: string, context: RunContext): LowLikelyHigh {
  const {run, catalog} = context;
  const baseWork = toCreate(`${program}-seconds`, context);
  if (program !== "api" && program !== "core") return baseWork;
  const workers = run.machines - run.controlPlaneMachines;
  const deployments = run.machineDeployments;
  const free = constant("uncrowded", catalog).likely;
  const crowded = workersOverContentionThresholdFormula.apply(
    run.clusters,
    workers / run.clusters,
    free,
    deployments / run.clusters
  );
  return predict(
    sumFormula,
    baseWork,
    predict(variadicProductFormula, constant(`${program}-seconds-per-crowded`, catalog), crowded)
  );
}

/** Adds idle CPU to the creation work, because small fleets spend most of their time waiting. */
const cpuToCreate = (program: string, of: CapiMeasurementRow["of"]): Prediction => ({
  predicted: (context) => predict(sumFormula, creationWork(program, context), idleCpu(of, context))
});

const programs = ["api", "etcd", "core", "kcp", "cabpk", "infrastructure"];

/**
 * Predicts the CPU-bound creation time on the benchmark's two cores. The minimum is the time to create one control
 * plane, whose machines start sequentially.
 */
function creationTime(context: RunContext): LowLikelyHigh {
  const {run, catalog} = context;
  const work = predict(sumFormula, ...programs.map((program) => creationWork(program, context)));
  const machineSeconds = constant("in-memory-machine", catalog);
  const busy = buildLowLikelyHigh(
    (level) =>
      60 *
      cpuBoundCreationMinutesFormula.apply(
        run.controlPlaneMachines,
        machineSeconds[level] / 60,
        work[level],
        MEASURED_CORES
      )
  );
  return predict(
    maxFormula,
    busy,
    predict(variadicProductFormula, machineSeconds, run.controlPlaneMachines / run.clusters)
  );
}

function takeover(context: RunContext): LowLikelyHigh {
  const resyncs = constant("takeover-resyncs", context.catalog);
  return predict(initialReconcileSecondsFormula, toCreate("takeover-seconds", context), resyncs, SYNC_MINUTES);
}

const withoutWave = ({demand, catalog}: RunContext) =>
  predict(
    etcdMemoryFormula,
    constant("etcd-memory", catalog),
    constant("etcd-memory-per-byte", catalog),
    demand.etcdCleanMB
  );

/**
 * Returns a run's states. The lab copies clusters while the API server is down, so copied fleets have no write burst.
 */
const listStates = ({state, section}: CapiRunRow) =>
  state === "copied" && section.startsWith("npm run measure") ? ["unwritten", state] : [state];

function controllerPredictions(manager: "core" | "kcp" | "cabpk"): Record<string, Prediction> {
  const of = (demand: ManagementClusterDemand) => findController(demand, manager);
  const calls = ({run: {clusters, machines}, catalog}: RunContext) => {
    const each = (per: string) => constant(`${manager}-restart-calls${per}`, catalog);
    return predict(
      controllerRestartApiCallsFormula,
      each(""),
      each("-per-cluster"),
      clusters,
      each("-per-machine"),
      machines
    );
  };
  return {
    [`${manager} memory`]: fromDemand((demand) => of(demand).restMemoryGiB, inMB),
    [`${manager} peak-memory`]: fromDemand((demand) => of(demand).memoryGiB, inMB),
    [`${manager} cpu`]: cpuToCreate(manager, manager),
    [`${manager} duration`]: fromDemand((demand) => of(demand).restartMinutes ?? createExactLowLikelyHigh(0), {
      times: 60
    }),
    [`${manager} requests`]: {predicted: calls}
  };
}

/** Predictions keyed by component and quantity, prefixed with the run's state where that matters. */
const predictions: Readonly<Record<string, Prediction>> = {
  "store stored": fromDemand((demand) => demand.logicalMB, {withoutEmpty: true}),
  "store objects": fromDemand((demand) => demand.objects, {withoutEmpty: true}),
  "store custom-resources": fromDemand((demand) => demand.customResources, {withoutEmpty: true}),
  "etcd memory": fromDemand((demand) => demand.etcdMemoryGiB, {...inMB, afterWave: true}),
  "unwritten etcd memory": {predicted: withoutWave, ...inMB},
  "etcd database": fromDemand((demand) => demand.etcdDbMB, {afterWave: true}),
  "stored etcd database": fromDemand((demand) => demand.etcdCleanMB),
  "copied etcd database": fromDemand((demand) => demand.etcdCleanMB),
  "api-server memory": fromDemand((demand) => demand.apiServerRestartMemoryGB, {times: MB_PER_GB}),
  "rest api-server memory": fromDemand((demand) => demand.apiServerMemoryGB, {times: MB_PER_GB, afterWave: true}),
  "etcd writes": {predicted: (context) => toCreate("writes", context)},
  "etcd cpu": cpuToCreate("etcd", "etcd"),
  "api-server cpu": cpuToCreate("api", "api-server"),
  "fleet duration": {predicted: creationTime},
  "takeover fleet duration": {predicted: takeover},
  ...controllerPredictions("core"),
  ...controllerPredictions("kcp"),
  ...controllerPredictions("cabpk")
};

/** Returns every Cluster API benchmark measurement that the model predicts. */
export function capiBenchmarks(catalog: Catalog, reference: Reference): Measured[] {
  const runs = reference.capiRuns.filter(({clusters}) => clusters > 0);
  return runs.flatMap((run) => {
    const demand = demandIn(plan(labFleetToScenario(run), catalogForRun(run, catalog, reference), {minCounts: {}}));
    return reference.capiFigures
      .filter((figure) => figure.run === run.id && !isListedAsUnpredicted("capiFigures", figure.id, reference))
      .map((figure) => compareFigure(figure, {run, demand, catalog, reference}));
  });
}

function compareFigure(figure: CapiMeasurementRow, context: RunContext): Measured {
  const {run, reference} = context;
  const quantity = `${figure.of} ${figure.quantity}`;
  const name =
    listStates(run)
      .map((state) => `${state} ${quantity}`)
      .find((own) => predictions[own]) ?? quantity;
  const prediction = requireDefined(predictions[name], `a prediction of ${figure.id}, or its row in not-predicted.csv`);
  const {times = 1, afterWave} = prediction;
  const predicted = prediction.predicted(context);
  const wave = afterWave ? findCreationBurst(run, reference) : undefined;
  return {
    id: `capi-${figure.id.replaceAll("/", "-")}`,
    figure: `capi/${name}`,
    at: describeRun(run),
    measured: figure.value - baselineUsage(prediction, figure, run, reference),
    unit: figure.unit,
    predicted: buildLowLikelyHigh((level) => times * predicted[level]),
    rows: [`capiFigures/${figure.id}`],
    source: run.source,
    section: run.section,
    fillings: {rate: wave && Math.round(wave.writesPerSecond)}
  };
}

function describeRun({clusters, machines, servedVersions, versions}: CapiRunRow): string {
  const version = findLabCapiVersion(versions);
  const conditions = [servedVersions === 1 && "one API version", version !== FITTED_CAPI_VERSION && version];
  return [formatCount(clusters, "clusters"), formatCount(machines, "machines"), ...conditions.filter(Boolean)].join(
    ", "
  );
}

/** Returns the part of a measurement due to the empty management cluster and to events, which expire after an hour. */
function baselineUsage(
  {withoutEmpty}: Prediction,
  figure: CapiMeasurementRow,
  run: CapiRunRow,
  reference: Reference
): number {
  if (!withoutEmpty) return 0;
  const {quantity} = figure;
  const empty = withoutClusters(run, figure, reference);
  const events = reference.capiObjects.find((row) => row.run === run.id && row.type === "events");
  if (!events || (quantity !== "stored" && quantity !== "objects")) return empty;
  return empty + (quantity === "stored" ? (events.count * events.meanBytes) / 1e6 : events.count);
}

/**
 * Returns the creation burst that preceded an idle run. The lab writes rows in measurement order, so this is the last
 * earlier creation run. Returns undefined if creation was not timed.
 */
function findCreationBurst(run: CapiRunRow, {capiRuns, capiFigures}: Reference) {
  if (run.state !== "rest") return undefined;
  const before = capiRuns.slice(0, capiRuns.indexOf(run));
  const created = before.findLast(({state, date}) => state === "create" && date === run.date);
  const writes = capiFigures.find(({id}) => id === `${created?.id}/etcd/writes`);
  return created && writes && {machines: created.machines, writesPerSecond: writes.value / created.seconds};
}

/**
 * Returns the catalog adjusted to one run: its empty database size, its write rate, and its burst's writes spread
 * across all machines in the fleet.
 */
function catalogForRun(run: CapiRunRow, catalog: Catalog, reference: Reference): Catalog {
  const wave = findCreationBurst(run, reference);
  const share = (wave?.machines ?? run.machines) / run.machines;
  const own: Readonly<Record<string, number | undefined>> = {
    "base-database": withoutClusters(run, {of: "etcd", quantity: "database"}, reference),
    "burst-writes": wave?.writesPerSecond
  };
  const constants = catalog.constants.map((row) => {
    const value = own[row.id];
    if (value !== undefined) return {...row, ...createExactLowLikelyHigh(value)};
    const isWrites = row.id === "writes-per-cluster" || row.id === "writes-per-machine";
    return isWrites ? {...row, ...buildLowLikelyHigh((level) => share * row[level])} : row;
  });
  return {...catalog, constants};
}

type Which = Pick<CapiMeasurementRow, "of" | "quantity">;

/**
 * Returns a measurement of the run's management cluster before it had clusters. The lab measures that first, so it is
 * the last earlier run with no clusters.
 */
function withoutClusters(run: CapiRunRow, which: Which, reference: Reference): number {
  const {capiRuns} = reference;
  const empty = capiRuns.slice(0, capiRuns.indexOf(run)).findLast(({clusters}) => clusters === 0);
  return measuredValue(requireDefined(empty, `a run without clusters before ${run.id}`), which, reference);
}

/** Estimates a program's idle CPU seconds over a run's duration, from all runs with no clusters. */
function idleCpu(of: CapiMeasurementRow["of"], {run: {seconds}, reference}: RunContext): LowLikelyHigh {
  const samples = reference.capiRuns
    .filter(({clusters}) => clusters === 0)
    .map((run) => (seconds * measuredValue(run, {of, quantity: "cpu"}, reference)) / run.seconds);
  return {low: min(samples) ?? 0, likely: mean(samples) ?? 0, high: max(samples) ?? 0};
}

const measuredValue = (run: CapiRunRow, {of, quantity}: Which, {capiFigures}: Reference) => {
  const id = `${run.id}/${of}/${quantity}`;
  return requireDefined(
    capiFigures.find((figure) => figure.id === id),
    id
  ).value;
};
