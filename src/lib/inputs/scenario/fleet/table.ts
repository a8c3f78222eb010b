// Presents any fleet as the rows of a table. Two numbers are its simplest form: one row, spread over the regions.

import {groups} from "d3-array";
import {apportionByWeight} from "../../../common/engine/apportion.js";
import {formatUpToTenDecimals} from "../../../common/text/format.js";
import type {Region} from "../field-kinds.js";
import type {FieldKey, Scenario} from "../fields.js";
import {sumClustersAndMachinesInProfiles} from "../parse.js";
import {describeProfileGrowth} from "./profile-growth.js";
import type {Totals} from "./profiles.js";
import {describeAverage, getLargestWorkers, mergeProfiles, withRegion} from "./profiles.js";
import type {FleetRow} from "./rows.js";
import {placeRows, sortByRegion, spreadRows, sumGrowth, toRows} from "./rows.js";

export interface TableRow extends FleetRow {
  /** The row's name before an edit, by which environments know it. */
  readonly formerName?: string;
}

/** The settings that describe a fleet, in whichever form it was entered. */
export type FleetSettings = Totals & Pick<Scenario, "classes" | "regions" | "regionClusters" | "regionMachines">;

/** The settings that only the fleet table edits on the site. */
export const fleetTableKeys: readonly FieldKey[] = ["classes", "profileGrowth", "regionMachines", "fleetReading"];

/** Returns the rows of a scenario's fleet table. Machines per region become a row in each region. */
export function listTableRows(scenario: FleetSettings & Partial<Pick<Scenario, "profileGrowth">>): TableRow[] {
  const {classes, regions, regionMachines} = scenario;
  const hasRegionMachines = regions.length > 1 && Object.keys(regionMachines).length > 0;
  if (classes.length) {
    const rows = toRows(scenario).map((row) => ({...row, formerName: row.name}));
    return hasRegionMachines ? sortByRegion(placeRows(rows, scenario), regions) : rows;
  }

  const whole = describeAverage(scenario);
  if (!hasRegionMachines) return [whole];
  const parts = spreadRows([whole], regions);
  const machines = apportionByWeight(
    scenario.machines,
    parts.map(({region = ""}) => regionMachines[region] ?? 0)
  );
  return parts.map(({clusters, region}, index) =>
    withRegion(describeAverage({...scenario, clusters, machines: Math.max(clusters, machines[index] ?? 0)}), region)
  );
}

/** The rows that a line of the table stands for: one row, or the subtotal of a region or a name. */
export type RowScope = {readonly index: number} | {readonly region: string} | {readonly name: string};

/** Lists the subtotals: one for each of several regions, and one for each name that several rows have. */
export function listSubtotals(rows: readonly TableRow[], regions: readonly Region[]): RowScope[] {
  const shared = groups(rows, ({name}) => name).filter(([, same]) => same.length > 1);
  return [
    ...(regions.length > 1 ? regions : []).map(({name}) => ({region: name})),
    ...shared.map(([name]) => ({name}))
  ];
}

export function isInScope(scope: RowScope, row: TableRow, index: number): boolean {
  if ("index" in scope) return index === scope.index;
  return "region" in scope ? row.region === scope.region : row.name === scope.name;
}

/** The heading of each column, in the order of the table and of its CSV file. */
export const fleetColumns = {
  name: "Name",
  region: "Region",
  clusters: "Clusters",
  controlPlaneMachines: "Control plane",
  workers: "Workers",
  machines: "Machines",
  growth: "Growth",
  largestWorkers: "Workers in the largest cluster",
  machineDeployments: "MachineDeployments"
} as const;

export type FleetColumn = keyof typeof fleetColumns;

/** Returns the cells of one row, or of the subtotal of several. A cell is "" if the rows differ. */
export function sumRows(rows: readonly TableRow[]): Record<FleetColumn, string | number> {
  const shared = (key: "name" | "region" | "controlPlaneMachines") =>
    rows.every((row) => row[key] === rows[0]?.[key]) ? (rows[0]?.[key] ?? "") : "";
  const merged = rows.length ? mergeProfiles(rows) : undefined;
  return {
    name: shared("name"),
    region: shared("region"),
    ...sumClustersAndMachinesInProfiles(rows),
    controlPlaneMachines: shared("controlPlaneMachines"),
    workers: merged?.workers ?? "",
    growth: describeProfileGrowth(sumGrowth(rows)),
    largestWorkers: merged ? getLargestWorkers(merged) : "",
    machineDeployments: merged?.machineDeployments ?? ""
  };
}

/** Formats a count or a mean with at most two decimals. */
export const formatMean = (value: number): string => formatUpToTenDecimals(Math.round(value * 100) / 100);
