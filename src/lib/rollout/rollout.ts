import type {Catalog} from "../catalog/tables.js";
import {factsOf} from "../catalog/vocabulary.js";
import {levels} from "../engine/estimates.js";
import {type Evaluated, evaluateAsNumbers, figure, fromScenario, type Value} from "../engine/value.js";
import {formatMessage} from "../model/messages.js";
import {fields, type Scenario} from "../scenario/fields.js";
import {optionText} from "../scenario/link.js";
import {createSizingContext, type FleetShare} from "../sizing/base/context.js";
import {contextOfPart} from "../sizing/base/environments.js";
import type {CreationPace} from "../sizing/demand/controllers.js";
import type {FiguresValues} from "../sizing/fleet/size-fleet.js";
import {hasNoControlPlaneMachines, managedClusters, splitFleet} from "../sizing/placement/placement.js";
import {formatDuration} from "../text/format.js";
import {
  controlPlaneMinutes,
  creationCpuOf,
  creationOf,
  creationTimeOf,
  newClusterMinutes,
  provisioningOf
} from "./creation.js";
import {batchPlanOf, scaleOut} from "./scale-out.js";
import {upgradeOf, upgradeOfFleet} from "./upgrade.js";

export type Rollout = Evaluated<ReturnType<typeof rolloutWith>>;

type RolledOut = Pick<FiguresValues, "scenario" | "management" | "bill"> & {
  readonly ladder: {readonly largestManagementCluster: string};
};

export function rollout(plan: Evaluated<RolledOut>, catalog: Catalog): Rollout {
  return evaluateAsNumbers(() => rolloutWith(plan, catalog));
}

/** Management clusters work side by side: all but `fleet` and `managedService` is about the largest one. */
export function rolloutWith(plan: RolledOut, catalog: Catalog) {
  const {scenario, management, bill, ladder} = plan;
  const whole = createSizingContext(scenario, catalog);
  const context = contextOfPart(ladder.largestManagementCluster, management, whole);
  const parts = splitFleet(management);
  const canary = {id: "canary", region: "", clusters: context.input("clusters"), machines: context.input("machines")};
  const largest: FleetShare = parts.find(({id}) => id === ladder.largestManagementCluster) ?? canary; // where files are for it
  const curve = scaleOut(largest.clusters, catalog);
  const creation = creationOf(largest, context);
  const cpu = creationCpuOf(largest, bill, context);
  const provisioning = provisioningOf(largest, context);
  const newCluster = newClusterMinutes(largest, context);
  const upgrades = parts.map((part) => ({
    id: part.id,
    ...upgradeOf(part, contextOfPart(part.id, management, whole))
  }));
  const controlPlanes = controlPlaneMinutes(largest, context);
  const waits = [
    {id: "clients", minutes: creation.limits[0].minutes.likely},
    {id: "cpu", minutes: cpu.minutes.likely},
    {id: "controllers", minutes: curve.minutes},
    {id: "provider", minutes: figure("Provisioning time", "min")`{hours}${provisioning.hours} × 60`},
    {id: "cluster", minutes: newCluster.likely},
    ...(controlPlanes === undefined ? [] : [{id: "control-planes", minutes: controlPlanes} as const])
  ] as const;
  return {
    managementCluster: largest.id,
    clusters: largest.clusters,
    machines: largest.machines,
    scaleOut: curve,
    time: creationTimeOf(waits),
    creation,
    cpu,
    provisioning,
    newCluster,
    upgrade: upgradeOf(largest, context),
    fleet: upgradeOfFleet(upgrades),
    /** What a cloud's managed service runs, which is what its quotas count. */
    managedService: {clusters: managedClusters(scenario), nodes: managedNodes(scenario)},
    batches: batchPlanOf(largest, curve, context)
  };
}

/** Nodes of the largest cluster that a cloud's managed service runs, by classes; without them of one on average. */
function managedNodes({classes, machines, clusters}: Scenario): Value {
  const workers = classes.filter(hasNoControlPlaneMachines).map((each) => each.workers);
  return classes.length
    ? fromScenario(
        "classes",
        "Workers in the largest profile with a managed control plane",
        "nodes",
        Math.max(0, ...workers)
      )
    : figure("Nodes per workload cluster", "nodes")`
      {machines}${fromScenario("machines", "Machines", "machines", machines)}
      / {clusters}${fromScenario("clusters", "Workload clusters", "clusters", clusters)}`;
}

/** The pace that a plan assumes; "" where it is set, and where the guide has it. */
export function paceWords(
  {provider, prismCreateSeconds}: Pick<Scenario, "provider" | "prismCreateSeconds">,
  {seconds, atOnce}: Evaluated<CreationPace>,
  catalog: Catalog
): string {
  if (factsOf(provider).isInGuide || prismCreateSeconds !== "auto") return "";
  const [low, likely, high] = levels.map((level) => secondsWords(seconds[level]));
  const fillings = {machines: atOnce, likely, low, high, provider: optionText(fields.provider, provider)};
  return formatMessage(catalog, "rollout-pace", fillings);
}

const LONG_SECONDS = 90;

function secondsWords(seconds: number): string {
  return seconds < LONG_SECONDS ? `${Math.round(seconds)} s` : formatDuration(seconds / 60);
}
