import type {CapiDefault} from "../catalog/reference-schemas.js";
import type {Catalog} from "../catalog/tables.js";
import {defaultRow} from "../catalog/versions.js";
import type {CapiComponent} from "../catalog/vocabulary.js";
import {managerNames} from "../catalog/vocabulary.js";
import {largest, product, smallest, sum, sumOver} from "../engine/common-formulas.js";
import type {Estimate} from "../engine/estimates.js";
import {formula} from "../engine/formula.js";
import {branchOn, figure, fromScenario, fromTable, type Value, withLocation} from "../engine/value.js";
import type {BillLineValues} from "../model/bill.js";
import type {Scenario} from "../scenario/fields.js";
import type {FleetShare, SizingContext} from "../sizing/base/context.js";
import {computeClusterLoad, creationLoad} from "../sizing/base/context.js";
import {type CreationPace, componentOf, paceOf, versionOf} from "../sizing/demand/controllers.js";
import {hostedClusters} from "../sizing/demand/hosted-control-planes.js";
import {deploymentsOf, groupsOf, rolloutConstant} from "./groups.js";
import {SCALE_OUT, tunedSteps} from "./scale-out.js";

export const minutesAtRate = formula("{calls} / ({calls/s} × 60)");

/** Calls over the rate of the slowest client, at the defaults of the version and at the rate Metal3 set. */
export function creationOf(part: FleetShare, context: SizingContext) {
  const {scenario, catalog} = context;
  const constant = (id: string) => rolloutConstant(id, catalog);
  const deployments = deploymentsOf(groupsOf(part, context));
  // what the busiest client asks of the API server; the first machine is counted with its cluster
  const calls = figure("API calls by the busiest controller", "calls")`
    {clusters}${part.clusters} × {calls per cluster}${constant("calls-per-cluster")}
    + ({machines}${part.machines} − {clusters}) × {calls per additional machine}${constant("calls-per-machine")}
    + {MachineDeployments}${deployments} × {calls per MachineDeployment}${constant("calls-per-machine-deployment")}`;
  const rows = ratesOf(scenario, catalog);
  const fixed = rows.filter((row) => !row.flag && row.value !== null);
  const limit = (id: "default" | "tuned", rates: readonly Value[]) => {
    const [only] = rates;
    const slowest = () => figure(`Lowest client QPS limit (${id})`, "calls/s", smallest, ...rates);
    const qps = rates.length === 1 && only !== undefined ? only : slowest();
    const minutes = figure(`Creation time at the ${id} QPS limit`, "min", minutesAtRate, calls, qps);
    const components = fixed.map(({component}) => component); // no flag sets their rate at this version
    return {id, qps, minutes, fixed: components};
  };
  const rate = (row: CapiDefault) => fromTable("capi/flag-defaults.csv", row, "value");
  return {
    calls,
    limits: [
      limit("default", rows.filter((row) => row.value !== null).map(rate)),
      limit("tuned", [fromTable(SCALE_OUT, tunedSteps(catalog)[0], "qps"), ...fixed.map(rate)])
    ] as const
  };
}

function ratesOf(scenario: Scenario, catalog: Catalog): CapiDefault[] {
  const manager = componentOf("infrastructure", scenario);
  const row = (component: CapiComponent) => defaultRow(catalog, component, "qps", versionOf(component, scenario));
  return [row("core"), manager ? row(manager) : undefined].filter((found) => found !== undefined);
}

const programs = Object.entries({api: "API server", etcd: "etcd", ...managerNames});

/** Many workers that one MachineDeployment creates at once cost more than in proportion. */
export const crowdedWorkers = formula(
  "{clusters} × max(0, {workers} − {contention threshold} × max(1, {MachineDeployments}))"
);

/** Most machines wait for the first one of their control plane. */
export const timeByCpu = formula(
  "min(1, {control plane machines}) × {minutes per machine} + {CPU seconds} / ({vCPU} × 60)"
);

/**
 * CPU seconds for each cluster and machine created, on one control-plane node: there it was measured, and a manager keeps one
 * connection, so that one API server answers all of its calls.
 */
export function creationCpuOf(part: FleetShare, bill: readonly BillLineValues[], context: SizingContext) {
  const taken = programs.map(([id, name]) =>
    creationLoad({label: `${name} CPU time to create all machines`, unit: "s"}, `${id}-seconds`, part, context)
  );
  const {constant} = context;
  const label = "Workers above the MachineDeployment contention threshold";
  const crowded = sumOver(label, "machines", groupsOf(part, context), ({clusters, workers, machineDeployments}) =>
    figure(label, "machines", crowdedWorkers, clusters, workers, constant("uncrowded").likely, machineDeployments)
  );
  const more = figure("Extra CPU time due to contention", "s")`
    (${constant("api-seconds-per-crowded")} + ${constant("core-seconds-per-crowded")}) × ${crowded}`;
  const seconds = figure("CPU time to create all machines", "s", sum, ...taken, more);
  const node = bill.find(({managementCluster, role}) => managementCluster === part.id && role === "control-plane");
  if (!node) throw new Error(`${part.id} has no control plane`);
  const vcpu = node.vcpu.plan; // of one control-plane node
  const first = [computeClusterLoad(part, context).controlPlaneMachines, nodeMinutes(context)];
  const minutes = figure("CPU-bound creation time", "min", timeByCpu, ...first, seconds, vcpu);
  return {seconds, vcpu, minutes};
}

interface Wait {
  readonly id: WaitId;
  readonly minutes: Value;
}

/** `clients` are their rate limits, `controllers` what Metal3 measured, `cluster` the machines of a single one. */
export type WaitId = "clients" | "cpu" | "controllers" | "provider" | "cluster" | "control-planes";

/** All of it goes on side by side, so that the slowest decides; the first of several that are equal. */
export function creationTimeOf(waits: readonly Wait[]) {
  const minutes = waits.map((wait) => wait.minutes);
  const slowest = branchOn((...all) => waits[all.indexOf(Math.max(...all))]?.id, ...minutes);
  if (!slowest) throw new Error("nothing to wait for");
  return {waits, minutes: figure("Time to create all clusters", "min", largest, ...minutes), slowest};
}

function nodeMinutes(context: SizingContext): Estimate<Value> {
  return figure("Time for a machine to join as a node", "min")`
    max({minutes to join}${rolloutConstant("node-add", context.catalog)},
    {seconds to provision}${paceOf(context).seconds} / 60)`;
}

/**
 * Minutes until a new cluster is there though nothing else goes on: however few are created, its machines wait for each
 * other. Of several classes the slowest counts.
 */
export function newClusterMinutes(part: FleetShare, context: SizingContext): Estimate<Value> {
  const each = nodeMinutes(context);
  const clusters = groupsOf(part, context).map(({id, controlPlaneMachines, workers}) => {
    // those of the control plane come one by one, and workers beside them as soon as the first one is there
    const inTurn = figure("Machines created sequentially", "machines")`
      max(ceil({control plane machines}${controlPlaneMachines}),
      min(1, ceil({control plane machines})) + min(1, ceil({workers}${workers})))`;
    return {id, minutes: figure("Creation time per cluster", "min", product, inTurn, each)};
  });
  const minutes = clusters.map((one) => withLocation(one.id, one.minutes));
  return figure("Creation time for the slowest cluster", "min", largest, ...minutes);
}

/** Minutes until their operator has made all hosted control planes; undefined where it makes all side by side. */
export function controlPlaneMinutes(part: FleetShare, context: SizingContext): Value | undefined {
  const {scenario, catalog} = context;
  const [id, clusters] = [`${scenario.hostedControlPlanes}-seconds-per-cluster`, hostedClusters(part, context)];
  if (clusters === null || !catalog.rolloutConstants.some((row) => row.id === id)) return undefined;
  const each = rolloutConstant(id, catalog).likely;
  return figure(
    "Time to create all hosted control planes",
    "min"
  )`{control planes}${clusters} × {seconds per control plane}${each} / 60`;
}

/** Time to create every machine of a management cluster. Source: S001, IP pools of the checklist. */
export function provisioningOf({machines}: FleetShare, context: SizingContext) {
  const {constant} = context;
  const {seconds, atOnce} = paceOf(context);
  const {perMinute, hours} = rateOf(machines, seconds.likely, atOnce);
  const each = constant("addresses-per-machine").likely;
  const addresses = figure("IP addresses", "addresses", product, machines, each);
  return {seconds, atOnce, perMinute, hours, addresses};
}

/** Several management clusters create machines side by side: each has an infrastructure manager of its own. */
export function paceOfAll(scenario: Scenario, makers: number, catalog: Catalog): CreationPace {
  const {seconds, atOnce} = paceOf({scenario, catalog});
  if (makers === 1) return {seconds, atOnce};
  const count = fromScenario("layout", "Management clusters provisioning in parallel", "clusters", makers);
  const together = `Provisioning concurrency across ${makers} management clusters`;
  return {seconds, atOnce: figure(together, "machines", product, count, atOnce)};
}

/** Machines each take their time, some of them at once. Source: facts of S001's Prism Central table. */
export const hoursToCreate = formula("{machines} × {seconds per machine} / ({concurrency} × 3,600)");

export function rateOf(machines: Value, seconds: Value, atOnce: Value) {
  return {
    seconds,
    atOnce,
    perMinute: figure("Provisioning rate", "machines/min")`
      60 × {concurrency}${atOnce} / {seconds per machine}${seconds}`,
    hours: figure("Time to provision all machines", "h", hoursToCreate, machines, seconds, atOnce)
  };
}
