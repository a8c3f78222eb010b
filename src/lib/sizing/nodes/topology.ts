// Decides whether a scenario's settings allow the compact topology, which has no workers.

import {getSizingMethodTraits} from "../base/basis-traits.js";
import type {SizingContext} from "../base/context.js";
import type {DemandValues} from "../demand/demand.js";
import {countHostedControlPlanes} from "../demand/hosted-control-planes.js";
import {getConfiguredPlatform} from "../demand/platform.js";

/** A setting that rules out the compact topology. Each has a `compact-unavailable` notice. */
export type CompactObstacle = "guide" | "managed" | "platform" | "hosted" | "dedicated";

/** Returns the setting that rules out the compact topology, or `undefined` if only the load can rule it out. */
export function findCompactObstacle(demand: DemandValues, context: SizingContext): CompactObstacle | undefined {
  const {scenario} = context;
  if (getSizingMethodTraits(scenario).usesScaleTiers) return "guide";
  if (scenario.managedControlPlane) return "managed";

  const {sizedBy, workers} = getConfiguredPlatform(context).row;
  if (sizedBy === "sizes" || sizedBy === "use" || workers !== null) return "platform";
  if (countHostedControlPlanes(demand, context) !== null) return "hosted";

  const placements = [scenario.etcdNodes, scenario.observabilityNodes, scenario.controllerNodes];
  return placements.includes("own") ? "dedicated" : undefined;
}
