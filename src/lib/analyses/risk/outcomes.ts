// Names the results that a simulation reports.

import type {MonteCarloReport} from "./risk.js";
import type {SimulationOutcomeId} from "./sensitivity.js";

/** The display name and unit of a simulated result, such as vCPU or monthly cost. */
export interface SimulationOutcomeLabel {
  readonly outcome: SimulationOutcomeId;
  readonly name: string;
  readonly unit: string;
}

/** The display names and units of the plan results that a sensitivity analysis can examine. */
export const hardwareAndCostOutcomeLabels = [
  {outcome: "month", name: "Amortized monthly", unit: "USD a month"},
  {outcome: "nodes", name: "Nodes required", unit: "nodes"},
  {outcome: "vcpu", name: "vCPU required", unit: "vCPU"},
  {outcome: "memoryGiB", name: "RAM required", unit: "GiB"},
  {outcome: "storageGB", name: "Disk required", unit: "GB"},
  {outcome: "objectTB", name: "Object storage", unit: "TB"},
  {outcome: "managementClusters", name: "Management clusters", unit: "management clusters"}
] as const satisfies readonly SimulationOutcomeLabel[];

/** Lists the results available for sensitivity analysis: hardware and cost totals, then each limit's utilization. */
export function listSimulationOutcomes({
  results,
  limits
}: Pick<MonteCarloReport, "results" | "limits">): SimulationOutcomeLabel[] {
  const available = hardwareAndCostOutcomeLabels.filter(
    ({outcome}) => outcome === "managementClusters" || results[outcome] !== undefined
  );
  const limitOutcomes = limits.map(
    ({id, label}): SimulationOutcomeLabel => ({outcome: `limit/${id}`, name: label, unit: "used"})
  );
  return [...available, ...limitOutcomes];
}

/** Returns the unit to show after an outcome's name, or `undefined` if the name already begins with it. */
export function getOutcomeUnitSuffix({name, unit}: Pick<SimulationOutcomeLabel, "name" | "unit">): string | undefined {
  if (unit.startsWith("USD")) return "USD";
  return name.toLowerCase().startsWith(unit.toLowerCase()) ? undefined : unit;
}
