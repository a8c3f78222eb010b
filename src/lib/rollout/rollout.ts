// Estimates how long it takes to create and to upgrade a plan's workload clusters.

import type {Catalog} from "../catalog/tables.js";
import {factsOf} from "../catalog/vocabulary.js";
import {type Estimate, levels} from "../engine/estimates.js";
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
  type CpuBoundCreation,
  type CreationTime,
  controlPlaneMinutes,
  creationCpuOf,
  creationOf,
  creationTimeOf,
  newClusterMinutes,
  type ProvisioningEstimate,
  provisioningOf,
  type RateLimitedCreation
} from "./creation.js";
import {batchPlanOf, type CreationBatchPlan, type ScaleOutCurve, scaleOut} from "./scale-out.js";
import {type FleetUpgradeTotals, type Upgrade, upgradeOf, upgradeOfFleet} from "./upgrade.js";

/**
 * The time to create and upgrade workload clusters. Management clusters work in parallel, so all properties except
 * `fleet` and `managedService` describe the largest one.
 */
export interface RolloutValues {
  readonly managementCluster: string;
  readonly clusters: Value;
  readonly machines: Value;
  readonly scaleOut: ScaleOutCurve;
  readonly time: CreationTime;
  readonly creation: RateLimitedCreation;
  readonly cpu: CpuBoundCreation;
  readonly provisioning: ProvisioningEstimate;
  /** The minutes to create one cluster when nothing else is in progress. */
  readonly newCluster: Estimate<Value>;
  readonly upgrade: Upgrade;
  readonly fleet: FleetUpgradeTotals;
  /** The number of clusters on a managed Kubernetes service and the nodes of the largest, for checking its quotas. */
  readonly managedService: {readonly clusters: Value; readonly nodes: Value};
  readonly batches: CreationBatchPlan;
}

/** The time to create and upgrade a plan's workload clusters, with plain numbers. */
export type Rollout = Evaluated<RolloutValues>;

type RolloutInput = Pick<FiguresValues, "scenario" | "management" | "bill"> & {
  readonly ladder: {readonly largestManagementCluster: string};
};

export function rollout(plan: Evaluated<RolloutInput>, catalog: Catalog): Rollout {
  return evaluateAsNumbers(() => rolloutWith(plan, catalog));
}

/** Estimates a plan's rollout with the current evaluator, so the results can be numbers or explanations. */
export function rolloutWith(plan: RolloutInput, catalog: Catalog): RolloutValues {
  const {scenario, management, bill, ladder} = plan;
  const fleetContext = createSizingContext(scenario, catalog);
  const context = contextOfPart(ladder.largestManagementCluster, management, fleetContext);
  const fleetShares = splitFleet(management);
  const canary = {id: "canary", region: "", clusters: context.input("clusters"), machines: context.input("machines")};
  // The reference cluster is the canary when configuration files are generated for it.
  const largest: FleetShare = fleetShares.find(({id}) => id === ladder.largestManagementCluster) ?? canary;

  const curve = scaleOut(largest.clusters, catalog);
  const creation = creationOf(largest, context);
  const cpu = creationCpuOf(largest, bill, context);
  const provisioning = provisioningOf(largest, context);
  const newCluster = newClusterMinutes(largest, context);
  const upgrades = fleetShares.map((fleetShare) => ({
    id: fleetShare.id,
    ...upgradeOf(fleetShare, contextOfPart(fleetShare.id, management, fleetContext))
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
    managedService: {clusters: managedClusters(scenario), nodes: countManagedServiceNodes(scenario)},
    batches: batchPlanOf(largest, curve, context)
  };
}

/**
 * Returns the node count of the largest profile with a cloud-managed control plane, or the fleet's average without
 * profiles.
 */
function countManagedServiceNodes({classes, machines, clusters}: Scenario): Value {
  const workers = classes.filter(hasNoControlPlaneMachines).map((profile) => profile.workers);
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

/**
 * Describes the assumed provisioning speed. Returns "" if the scenario sets the speed or the guide covers the provider.
 */
export function paceWords(
  {provider, prismCreateSeconds}: Pick<Scenario, "provider" | "prismCreateSeconds">,
  {seconds, atOnce}: Evaluated<CreationPace>,
  catalog: Catalog
): string {
  if (factsOf(provider).isInGuide || prismCreateSeconds !== "auto") return "";

  const [low, likely, high] = levels.map((level) => formatSeconds(seconds[level]));
  const params = {machines: atOnce, likely, low, high, provider: optionText(fields.provider, provider)};
  return formatMessage(catalog, "rollout-pace", params);
}

const MIN_SECONDS_SHOWN_AS_MINUTES = 90;

function formatSeconds(seconds: number): string {
  return seconds < MIN_SECONDS_SHOWN_AS_MINUTES ? `${Math.round(seconds)} s` : formatDuration(seconds / 60);
}
