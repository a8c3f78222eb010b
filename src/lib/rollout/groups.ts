import type {Catalog} from "../catalog/tables.js";
import {difference, product, sumOver} from "../engine/common-formulas.js";
import type {Estimate} from "../engine/estimates.js";
import {formula} from "../engine/formula.js";
import {figure, fromScenario, numberOf, type Value} from "../engine/value.js";
import {estimateIn} from "../model/catalog-lookup.js";
import type {ClusterClass} from "../scenario/field-kinds.js";
import type {ClusterLoad, FleetShare, SizingContext} from "../sizing/base/context.js";

export const proportion = formula("{clusters} × {profile clusters} / {fleet clusters}");

export type UpgradeGroup = Omit<ClusterLoad, "region" | "machines" | "pools">;

export function groupsOf(part: FleetShare, context: SizingContext): UpgradeGroup[] {
  const {classes} = context.scenario;
  return classes.length ? classes.map((each) => groupOfClass(each, part, context)) : [wholeGroup(part, context)];
}

/** Control-plane machines come first where there are too few machines for all. */
function wholeGroup(part: FleetShare, {scenario}: SizingContext): UpgradeGroup {
  const input = (key: "controlPlaneMachines" | "machineDeployments", label: string, unit: string) =>
    fromScenario(key, label, unit, scenario[key]);
  const machines = figure("Average machines per cluster", "machines")`
    {machines}${part.machines} / {clusters}${part.clusters}`;
  const wanted = input("controlPlaneMachines", "Control plane machines per cluster", "machines");
  const controlPlaneMachines = figure(
    "Control plane machines per cluster, capped at cluster size",
    "machines"
  )`min(${wanted}, ${machines})`;
  return {
    id: "all",
    clusters: part.clusters,
    controlPlaneMachines,
    workers: figure("Average workers per cluster", "machines", difference, machines, controlPlaneMachines),
    machineDeployments: input("machineDeployments", "MachineDeployments per cluster", "MachineDeployments")
  };
}

/** Classes are spread over management clusters as the clusters are. */
function groupOfClass(each: ClusterClass, part: FleetShare, {scenario}: SizingContext): UpgradeGroup {
  const input = (label: string, unit: string, number: number) =>
    fromScenario("classes", `${label} in profile ${each.name}`, unit, number);
  const clusters = input("Clusters", "clusters", each.clusters);
  const all = fromScenario("clusters", "Workload clusters", "clusters", scenario.clusters);
  const isWhole = numberOf(part.clusters) === scenario.clusters;
  return {
    id: each.name,
    clusters: isWhole
      ? clusters
      : figure(
          `Clusters in profile ${each.name} on this management cluster`,
          "clusters",
          proportion,
          part.clusters,
          clusters,
          all
        ),
    controlPlaneMachines: input("Control plane machines", "machines", each.controlPlaneMachines),
    workers: input("Workers", "machines", each.workers),
    machineDeployments: input("MachineDeployments", "MachineDeployments", each.machineDeployments)
  };
}

export const deploymentsOf = (groups: readonly UpgradeGroup[]): Value =>
  sumOver("MachineDeployments", "MachineDeployments", groups, ({clusters, machineDeployments}) =>
    figure("MachineDeployments", "MachineDeployments", product, clusters, machineDeployments)
  );

export function rolloutConstant(id: string, {rolloutConstants}: Catalog): Estimate<Value> {
  return estimateIn("rollout/constants.csv", rolloutConstants, id);
}
