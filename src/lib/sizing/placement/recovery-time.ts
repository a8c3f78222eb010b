import type {ClusterctlRow} from "../../catalog/schemas.js";
import type {Catalog} from "../../catalog/tables.js";
import {compareVersions, minorOf} from "../../catalog/versions.js";
import {sumValues} from "../../engine/common-formulas.js";
import type {Estimate} from "../../engine/estimates.js";
import {formula} from "../../engine/formula.js";
import {branchOn, estimateOf, figure, fromScenario, fromTable, type Operand, type Value} from "../../engine/value.js";
import {layoutConstant} from "../../model/catalog-lookup.js";
import {creationLoad, type SizingContext} from "../base/context.js";
import {type DemandValues, demandOf} from "../demand/demand.js";
import {platformIdOf} from "../demand/platform.js";
import {managementNodeCount} from "../nodes/node-groups.js";

/**
 * To notice a loss, and to restore what the lost management clusters held: the largest of them, as often in turn as there are
 * more of them than survivors. Where none survives, new ones are built first, side by side.
 */
export function recoveryMinutes(
  largest: DemandValues,
  lost: number,
  left: number,
  context: SizingContext
): Estimate<Value> {
  const {catalog, input} = context;
  const minutes = figure("Restore and initial reconciliation time", "min")`
    ${minutesToRestore("Restore time", largest.objects.likely, context)}
    + ${takeoverSeconds(largest, context)} / 60`;
  const all = sumValues("Recovery time per management cluster", "min", [minutes, ...platformMinutes(largest, context)]);
  const count = (label: string, value: number) => fromScenario("managementClusters", label, "clusters", value);
  const restored = left
    ? figure("Recovery time for all failed management clusters", "min")`
      {minutes per management cluster}${all}
      × ceil({failed}${count("Failed management clusters", lost)}
      / {surviving}${count("Surviving management clusters", left)})`
    : sumValues("Rebuild and recovery time", "min", [layoutConstant("build-management-cluster", catalog), all]);
  return sumValues("RTO (response and recovery time)", "min", [input("reactionMinutes"), restored]);
}

/** From the first resync on, what has been taken over asks for the managers too. */
export const takeoverTime = formula(
  "{reconcile seconds} + {resync overhead} × max(0, {reconcile seconds} − {sync period in minutes} × 60)"
);

function takeoverSeconds(load: DemandValues, context: SizingContext): Estimate<Value> {
  const work = creationLoad(
    {label: "Time to reconcile all restored objects", unit: "s"},
    "takeover-seconds",
    load,
    context
  );
  const resyncs = [context.constant("takeover-resyncs"), context.input("syncPeriodMin")];
  return figure("Initial reconciliation time, including resyncs", "s", takeoverTime, work, ...resyncs);
}

/** Whether the platform has a backup of its own beside that of Cluster API, of whose restores there are reports. */
export const restoresItself = ({scenario, catalog}: Pick<SizingContext, "scenario" | "catalog">) =>
  catalog.layoutConstants.some(({id}) => id === `${platformIdOf(scenario)}-objects`);

function platformMinutes({clusters}: DemandValues, context: SizingContext): Estimate<Value>[] {
  if (!restoresItself(context)) return [];
  const constant = (id: string) => layoutConstant(`${platformIdOf(context.scenario)}-${id}`, context.catalog);
  const objects = figure("Platform objects", "objects")`
    {base objects}${constant("objects")} + {objects per cluster}${constant("objects-per-cluster")}
    × {clusters}${clusters}`;
  const restoring = minutesToRestore("Platform restore time", objects, context);
  return [restoring, constant("reconnect")];
}

/** Minutes to restore objects from files, one call after the other: each waits for the client limit, or for its answer. */
function minutesToRestore(label: string, objects: Operand, {scenario, catalog}: SizingContext): Estimate<Value> {
  const constant = (id: string) => layoutConstant(id, catalog);
  const qps = fromTable("layouts/clusterctl.csv", clusterctlLimit(scenario.capiVersion, catalog), "qps");
  return estimateOf(figure(label, "min")`
    {objects}${objects} × {calls per object}${constant("restore-calls")}
    × max({throttling factor}${constant("move-limit-holds")}
    × 1,000 / {client QPS limit}${qps}, {ms per call}${constant("call-ms")}) / 60,000`);
}

/** The client limit of clusterctl at a minor version, which stands for its newest patch. */
export function clusterctlLimit(version: string, {clusterctl}: Catalog): ClusterctlRow {
  const row = clusterctl.findLast(({since}) => compareVersions(minorOf(since), version) <= 0) ?? clusterctl[0];
  if (!row) throw new Error("layouts/clusterctl.csv: no rows");
  return row;
}

export function recoveryOfOne(context: SizingContext): Estimate<Value> {
  const whole = {id: "mc1", region: "", clusters: context.input("clusters"), machines: context.input("machines")};
  return recoveryMinutes(demandOf(whole, managementNodeCount(context), context), 1, 0, context);
}

/** Whether the loss of a single management cluster would likely stop all changes for longer than they may be. */
export function restoreExceedsOutageBudget(context: SizingContext): boolean {
  const {outageMinutes} = context.scenario;
  return outageMinutes !== "none" && branchOn((minutes) => minutes > outageMinutes, recoveryOfOne(context).likely);
}
