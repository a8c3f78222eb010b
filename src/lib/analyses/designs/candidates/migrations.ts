// Compares the assignments of two plans.

import {sum} from "d3-array";
import type {Plan} from "../../../model/plan/plan.js";

/** Counts the workload clusters that another hub manages in a second plan of the same fleet. */
export function countMigrations(before: Plan, after: Plan): number {
  const listRegions = ({management}: Plan, name: string) =>
    (management.environments?.find((subfleet) => subfleet.name === name) ?? management).regions;
  const subfleets = before.management.environments?.map(({name}) => name) ?? [""];
  return sum(subfleets, (name) =>
    sum(listRegions(before, name), (region) =>
      listRegions(after, name).some((other) => other.name === region.name && other.managedFrom === region.managedFrom)
        ? 0
        : region.workloadClusters
    )
  );
}
