import {max, mean, min} from "d3-array";
import {labFleetToScenario} from "../../lab/capi-tables.js";
import type {CapiMeasurementRow, CapiRunRow} from "../../lab/schemas.js";
import type {Catalog} from "../../src/lib/catalog/tables.js";
import {
  maxFormula,
  sumFormula,
  sumOfProductsFormula,
  variadicProductFormula
} from "../../src/lib/engine/common-formulas.js";
import {buildEstimate, type Estimate, fixedEstimate} from "../../src/lib/engine/estimates.js";
import {plan} from "../../src/lib/plan/plan.js";
import {contendedWorkerCountFormula, cpuBoundCreationMinutesFormula} from "../../src/lib/rollout/creation.js";
import {restartApiCallsFormula} from "../../src/lib/sizing/demand/controllers.js";
import {etcdMemoryFormula, type ManagementClusterDemand} from "../../src/lib/sizing/demand/demand.js";
import {initialReconcileSecondsFormula} from "../../src/lib/sizing/placement/recovery-time.js";
import {formatCount} from "../../src/lib/text/format.js";
import {constant, controllerOf, demandIn, isListed, known, type Measured, predict} from "./measured.js";
import type {Reference} from "./tables.js";

const MB_PER_GB = 1_000;
const inMB = {times: 1_073.741824}; // from GiB
const MEASURED_CORES = 2;
const SYNC_MINUTES = 10; // the default, with which all fleets ran

interface Found {
  readonly demand: ManagementClusterDemand;
  readonly run: CapiRunRow;
  readonly catalog: Catalog;
  readonly reference: Reference;
}

/** What the model says of a figure, in the model's unit times `times`. */
interface Prediction {
  readonly predicted: (found: Found) => Estimate;
  readonly times?: number;
  /** Whether the model leaves out what the management cluster takes without clusters, and events. */
  readonly withoutEmpty?: boolean;
  /** Whether it depends on how fast the fleet was created. */
  readonly afterWave?: boolean;
}

const ofDemand = (
  figure: (demand: ManagementClusterDemand) => Estimate,
  more: Partial<Prediction> = {}
): Prediction => ({
  predicted: ({demand}) => figure(demand),
  ...more
});

/** By the two constants that an id begins. */
function toCreate(id: string, {run, catalog}: Found): Estimate {
  const [perCluster, perMachine] = [constant(`${id}-per-cluster`, catalog), constant(`${id}-per-machine`, catalog)];
  return predict(sumOfProductsFormula, perCluster, run.clusters, perMachine, run.machines);
}

/** CPU seconds of a program to create a fleet; two of them take more for workers in a crowd. */
function workOf(program: string, found: Found): Estimate {
  const {run, catalog} = found;
  const usual = toCreate(`${program}-seconds`, found);
  if (program !== "api" && program !== "core") return usual;
  const [workers, deployments] = [run.machines - run.controlPlaneMachines, run.machineDeployments];
  const free = constant("uncrowded", catalog).likely;
  const crowded = contendedWorkerCountFormula.apply(
    run.clusters,
    workers / run.clusters,
    free,
    deployments / run.clusters
  );
  return predict(
    sumFormula,
    usual,
    predict(variadicProductFormula, constant(`${program}-seconds-per-crowded`, catalog), crowded)
  );
}

/** Small fleets wait more than they work, and a program takes some CPU while it waits. */
const cpuToCreate = (program: string, of: CapiMeasurementRow["of"]): Prediction => ({
  predicted: (found) => predict(sumFormula, workOf(program, found), idleCpu(of, found))
});

const programs = ["api", "etcd", "core", "kcp", "cabpk", "infrastructure"];

/**
 * The rollout's time by the CPU, on the two cores where the fleet was created, and no less than the machines of one
 * control plane take, which come one by one.
 */
function creationTime(found: Found): Estimate {
  const {run, catalog} = found;
  const work = predict(sumFormula, ...programs.map((program) => workOf(program, found)));
  const one = constant("in-memory-machine", catalog);
  const busy = buildEstimate(
    (level) =>
      60 * cpuBoundCreationMinutesFormula.apply(run.controlPlaneMachines, one[level] / 60, work[level], MEASURED_CORES)
  );
  return predict(maxFormula, busy, predict(variadicProductFormula, one, run.controlPlaneMachines / run.clusters));
}

function takeover(found: Found): Estimate {
  const resyncs = constant("takeover-resyncs", found.catalog);
  return predict(initialReconcileSecondsFormula, toCreate("takeover-seconds", found), resyncs, SYNC_MINUTES);
}

const withoutWave = ({demand, catalog}: Found) =>
  predict(
    etcdMemoryFormula,
    constant("etcd-memory", catalog),
    constant("etcd-memory-per-byte", catalog),
    demand.etcdCleanMB
  );

/** The laboratory copies a cluster while no API server runs: such a fleet has no wave of writes behind it. */
const statesOf = ({state, section}: CapiRunRow) =>
  state === "copied" && section.startsWith("npm run measure") ? ["unwritten", state] : [state];

function ofManager(manager: "core" | "kcp" | "cabpk"): Record<string, Prediction> {
  const of = (demand: ManagementClusterDemand) => controllerOf(demand, manager);
  const calls = ({run: {clusters, machines}, catalog}: Found) => {
    const each = (per: string) => constant(`${manager}-restart-calls${per}`, catalog);
    return predict(restartApiCallsFormula, each(""), each("-per-cluster"), clusters, each("-per-machine"), machines);
  };
  return {
    [`${manager} memory`]: ofDemand((demand) => of(demand).restMemoryGiB, inMB),
    [`${manager} peak-memory`]: ofDemand((demand) => of(demand).memoryGiB, inMB),
    [`${manager} cpu`]: cpuToCreate(manager, manager),
    [`${manager} duration`]: ofDemand((demand) => of(demand).restartMinutes ?? fixedEstimate(0), {times: 60}),
    [`${manager} requests`]: {predicted: calls}
  };
}

/** By whose figure it is and its quantity, and by the state of the run where that makes a difference. */
const predictions: Readonly<Record<string, Prediction>> = {
  "store stored": ofDemand((demand) => demand.logicalMB, {withoutEmpty: true}),
  "store objects": ofDemand((demand) => demand.objects, {withoutEmpty: true}),
  "store custom-resources": ofDemand((demand) => demand.customResources, {withoutEmpty: true}),
  "etcd memory": ofDemand((demand) => demand.etcdMemoryGiB, {...inMB, afterWave: true}),
  "unwritten etcd memory": {predicted: withoutWave, ...inMB},
  "etcd database": ofDemand((demand) => demand.etcdDbMB, {afterWave: true}),
  "stored etcd database": ofDemand((demand) => demand.etcdCleanMB),
  "copied etcd database": ofDemand((demand) => demand.etcdCleanMB),
  "api-server memory": ofDemand((demand) => demand.apiServerRestartMemoryGB, {times: MB_PER_GB}),
  "rest api-server memory": ofDemand((demand) => demand.apiServerMemoryGB, {times: MB_PER_GB, afterWave: true}),
  "etcd writes": {predicted: (found) => toCreate("writes", found)},
  "etcd cpu": cpuToCreate("etcd", "etcd"),
  "api-server cpu": cpuToCreate("api", "api-server"),
  "fleet duration": {predicted: creationTime},
  "takeover fleet duration": {predicted: takeover},
  ...ofManager("core"),
  ...ofManager("kcp"),
  ...ofManager("cabpk")
};

/** The real Cluster API that this project measured: every figure of a run that the model predicts. */
export function ownCapi(catalog: Catalog, reference: Reference): Measured[] {
  const runs = reference.capiRuns.filter(({clusters}) => clusters > 0);
  return runs.flatMap((run) => {
    const demand = demandIn(plan(labFleetToScenario(run), catalogOf(run, catalog, reference)));
    return reference.capiFigures
      .filter((figure) => figure.run === run.id && !isListed("capiFigures", figure.id, reference))
      .map((figure) => compared(figure, {run, demand, catalog, reference}));
  });
}

function compared(figure: CapiMeasurementRow, found: Found): Measured {
  const {run, reference} = found;
  const quantity = `${figure.of} ${figure.quantity}`;
  const name =
    statesOf(run)
      .map((state) => `${state} ${quantity}`)
      .find((own) => predictions[own]) ?? quantity;
  const prediction = known(predictions[name], `a prediction of ${figure.id}, or its row in not-predicted.csv`);
  const {times = 1, afterWave} = prediction;
  const predicted = prediction.predicted(found);
  const wave = afterWave ? ownWave(run, reference) : undefined;
  return {
    id: `capi-${figure.id.replaceAll("/", "-")}`,
    figure: `capi/${name}`,
    at: `${formatCount(run.clusters, "clusters")}, ${run.servedVersions === 1 ? "one API version" : formatCount(run.machines, "machines")}`,
    measured: figure.value - beside(prediction, figure, run, reference),
    unit: figure.unit,
    predicted: buildEstimate((level) => times * predicted[level]),
    rows: [`capiFigures/${figure.id}`],
    source: run.source,
    section: run.section,
    fillings: {rate: wave && Math.round(wave.writesPerSecond)}
  };
}

/** What the management cluster has of it without clusters, and events, which go after an hour. */
function beside({withoutEmpty}: Prediction, figure: CapiMeasurementRow, run: CapiRunRow, reference: Reference): number {
  if (!withoutEmpty) return 0;
  const {quantity} = figure;
  const empty = withoutClusters(run, figure, reference);
  const events = reference.capiObjects.find((row) => row.run === run.id && row.type === "events");
  if (!events || (quantity !== "stored" && quantity !== "objects")) return empty;
  return empty + (quantity === "stored" ? (events.count * events.meanBytes) / 1e6 : events.count);
}

/**
 * The wave of creation that a fleet at rest had behind it: the last one of the same table before it, as the laboratory
 * writes its rows in the order in which it measures. Fleets whose creation nobody timed have none.
 */
function ownWave(run: CapiRunRow, {capiRuns, capiFigures}: Reference) {
  if (run.state !== "rest") return undefined;
  const before = capiRuns.slice(0, capiRuns.indexOf(run));
  const created = before.findLast(({state, date}) => state === "create" && date === run.date);
  const writes = capiFigures.find(({id}) => id === `${created?.id}/etcd/writes`);
  return created && writes && {machines: created.machines, writesPerSecond: writes.value / created.seconds};
}

/**
 * The catalogue with the database that the management cluster of a run had without clusters, with the rate of writes of
 * its own wave, and with the writes of that spread over all machines of the fleet.
 */
function catalogOf(run: CapiRunRow, catalog: Catalog, reference: Reference): Catalog {
  const wave = ownWave(run, reference);
  const share = (wave?.machines ?? run.machines) / run.machines;
  const own: Readonly<Record<string, number | undefined>> = {
    "base-database": withoutClusters(run, {of: "etcd", quantity: "database"}, reference),
    "burst-writes": wave?.writesPerSecond
  };
  const constants = catalog.constants.map((row) => {
    const value = own[row.id];
    if (value !== undefined) return {...row, ...fixedEstimate(value)};
    const isWrites = row.id === "writes-per-cluster" || row.id === "writes-per-machine";
    return isWrites ? {...row, ...buildEstimate((level) => share * row[level])} : row;
  });
  return {...catalog, constants};
}

type Which = Pick<CapiMeasurementRow, "of" | "quantity">;

/**
 * A figure of a run's own management cluster before it got clusters: the laboratory watches that first, so that it is
 * the last such run before this one in the table.
 */
function withoutClusters(run: CapiRunRow, which: Which, reference: Reference): number {
  const {capiRuns} = reference;
  const empty = capiRuns.slice(0, capiRuns.indexOf(run)).findLast(({clusters}) => clusters === 0);
  return figureOf(known(empty, `a run without clusters before ${run.id}`), which, reference);
}

/** CPU seconds that a program takes in the time of a run without clusters, by all that were watched. */
function idleCpu(of: CapiMeasurementRow["of"], {run: {seconds}, reference}: Found): Estimate {
  const taken = reference.capiRuns
    .filter(({clusters}) => clusters === 0)
    .map((run) => (seconds * figureOf(run, {of, quantity: "cpu"}, reference)) / run.seconds);
  return {low: min(taken) ?? 0, likely: mean(taken) ?? 0, high: max(taken) ?? 0};
}

const figureOf = (run: CapiRunRow, {of, quantity}: Which, {capiFigures}: Reference) => {
  const id = `${run.id}/${of}/${quantity}`;
  return known(
    capiFigures.find((figure) => figure.id === id),
    id
  ).value;
};
