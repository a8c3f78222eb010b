// Chooses the cluster profile that the Workload cluster page describes.

import {greatest} from "d3-array";
import type {ClusterProfile} from "../scenario/field-kinds.js";
import type {WorkloadInput} from "./fields.js";

/** Selects the average cluster of the fleet instead of a profile. */
export const FLEET_AVERAGE = "fleet-average";

export function countProfileNodes({controlPlaneMachines, workers}: ClusterProfile): number {
  return Math.max(1, controlPlaneMachines + workers);
}

/**
 * Returns the profile with the given name, or else the largest one, which is closest to the limits. The result is
 * `undefined` for the fleet average and for a fleet without profiles.
 */
export function findProfile(profiles: readonly ClusterProfile[], name: string): ClusterProfile | undefined {
  if (name === FLEET_AVERAGE) return undefined;
  return profiles.find((profile) => profile.name === name) ?? greatest(profiles, countProfileNodes);
}

/** Returns whether the user entered a node count, which takes precedence over a profile. */
export function hasExplicitNodeCount({nodes}: WorkloadInput): boolean {
  return typeof nodes === "number";
}

export function applyProfile(input: WorkloadInput, profile: ClusterProfile | undefined): WorkloadInput {
  return profile && !hasExplicitNodeCount(input) ? {...input, nodes: countProfileNodes(profile)} : input;
}
