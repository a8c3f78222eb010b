// Looks up the most Machines that a management cluster is known to have run.

import {getRowById} from "../../inputs/catalog/lookup.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {isVersionAtLeast} from "../../inputs/catalog/versions.js";
import type {Scenario} from "../../inputs/scenario/fields.js";

/** The override that sets the maximum for every Cluster API version. */
export const TESTED_MACHINES_OVERRIDE_ID = "tested/machine";

/** Returns the largest run with the scenario's Cluster API version or an earlier one. */
export function getTestedMachines(
  {capiVersion, overrides}: Pick<Scenario, "capiVersion" | "overrides">,
  {largestRuns}: Catalog
): Catalog["largestRuns"][number] {
  const isNewer = isVersionAtLeast(capiVersion, "v1.15") && !Object.hasOwn(overrides, TESTED_MACHINES_OVERRIDE_ID);
  return getRowById(largestRuns, isNewer ? "machine-v1.15" : "machine", "demand/largest-runs.csv");
}
