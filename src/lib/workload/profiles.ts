// Chooses the cluster profile that the Workload cluster page describes.

import {greatest} from "d3-array";
import type {ClusterProfile} from "../scenario/field-kinds.js";
import type {WorkloadInput} from "./fields.js";

/** The special profile name that selects the fleet's average cluster. */
export const FLEET_AVERAGE = "fleet-average";

export function countProfileNodes({controlPlaneMachines, workers}: ClusterProfile): number {
  return Math.max(1, controlPlaneMachines + workers);
}

/**
 * Returns the cluster profile with the given name, or else the largest profile. Returns `undefined` if the name is
 * `FLEET_AVERAGE` or there are no profiles.
 */
export function findProfileOrLargest(profiles: readonly ClusterProfile[], name: string): ClusterProfile | undefined {
  if (name === FLEET_AVERAGE) return undefined;
  return profiles.find((profile) => profile.name === name) ?? greatest(profiles, countProfileNodes);
}

/** Returns whether the user entered a node count. An entered count overrides the selected cluster profile's size. */
export function hasExplicitNodeCount({nodes}: WorkloadInput): boolean {
  return typeof nodes === "number";
}

export function withProfileNodeCount(input: WorkloadInput, profile: ClusterProfile | undefined): WorkloadInput {
  return profile && !hasExplicitNodeCount(input) ? {...input, nodes: countProfileNodes(profile)} : input;
}
