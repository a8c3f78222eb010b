// Describes a fleet that the lab measured as a scenario, so that the model can predict its load.

import {capiVersions} from "../lib/inputs/catalog/names.js";
import type {ScenarioInput} from "../lib/inputs/scenario/fields.js";
import type {CapiRunRow} from "./lab-schemas.js";

/** A lab fleet is described by its object counts and by the number of API versions that its CRDs serve. */
export type LabFleet = Pick<
  CapiRunRow,
  "clusters" | "machines" | "controlPlaneMachines" | "machineDeployments" | "servedVersions"
> &
  Partial<Pick<CapiRunRow, "versions">>;

/** The Cluster API version of the runs that the coefficients were fitted to. */
export const FITTED_CAPI_VERSION = "v1.14";

/** Reads the Cluster API version from a run's list of programs. */
export const findLabCapiVersion = (versions: string): (typeof capiVersions)[number] =>
  capiVersions.find((version) => versions.includes(`Cluster API ${version}.`)) ?? FITTED_CAPI_VERSION;

/**
 * Converts a lab fleet to a scenario. A fleet that serves one API version is modeled as Cluster API v1.10, with the
 * controllers that it ran.
 */
export function labFleetToScenario({
  clusters,
  machines,
  controlPlaneMachines,
  machineDeployments,
  servedVersions,
  versions = ""
}: LabFleet): ScenarioInput & {readonly clusters: number; readonly machines: number} {
  const version = findLabCapiVersion(versions);
  return {
    clusters,
    machines,
    controlPlaneMachines: controlPlaneMachines / clusters,
    machineDeployments: machineDeployments / clusters,
    provider: "in-memory",
    platform: "cluster-api",
    layout: "single",
    capiVersion: servedVersions === 1 ? "v1.10" : version,
    ...(servedVersions === 1 && version === "v1.14" && {overrides: {"constant/cabpk-older-cache": 1}})
  };
}
