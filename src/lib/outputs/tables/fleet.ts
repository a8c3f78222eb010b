// Writes the fleet table as a CSV file that imports to the same plan.

import {isSameData} from "../../common/engine/memoize-by-value.js";
import {formatCsv} from "../../common/text/format.js";
import type {Region} from "../../inputs/scenario/field-kinds.js";
import {type Scenario, scenarioFields} from "../../inputs/scenario/fields.js";
import {formatFleetGrowth} from "../../inputs/scenario/fleet/fleet-growth.js";
import {placeRows, sortByRegion} from "../../inputs/scenario/fleet/rows.js";
import type {FleetColumn, TableRow} from "../../inputs/scenario/fleet/table.js";
import {fleetColumns, listTableRows, sumRows} from "../../inputs/scenario/fleet/table.js";
import {formatLocationCell, parseLocations} from "../../inputs/scenario/locations.js";
import {getRegionProvider} from "../../inputs/scenario/region-providers.js";

/** Rows are divided among the regions unless they name them all. An empty region gets a row. */
function listExportedRows(scenario: Scenario): TableRow[] {
  const {regions} = scenario;
  const rows = listTableRows(scenario);
  const isNamed = (table: readonly TableRow[], {name}: Region) => table.some(({region}) => region === name);
  const isImplied = regions.every((region) => isNamed(rows, region) && region.share === regions[0]?.share);
  if (isImplied || isSameData(regions, scenarioFields.regions.default)) return sortByRegion(rows, regions);

  const placed = placeRows(rows, {regions});
  const empty = regions.filter((region) => !isNamed(placed, region));
  const sites = empty.map(({name}) => ({...(placed[0] as TableRow), region: name, clusters: 0}));
  return sortByRegion([...placed, ...sites], regions);
}

/** Whole clusters only approximate the shares by which a fleet grows, so an import needs this column too. */
const SHARE = "Region share";
const GROWTH = "Fleet growth";

export function formatFleetCsv(scenario: Scenario): string {
  // "Control plane" alone could also mean the replicas of a hosted one.
  const columns = {
    ...fleetColumns,
    controlPlaneMachines: "Control plane machines",
    // Without control plane machines, nothing else shows an import that the sizes are per cluster.
    ...(listTableRows(scenario).every((row) => !sumRows([row]).controlPlaneMachines) && {
      workers: "Workers per cluster"
    })
  };
  const locations = parseLocations(scenario.regionLocations);
  const growth = formatFleetGrowth(scenario);
  const rows = listExportedRows(scenario).map((row) => ({
    ...Object.fromEntries(
      Object.entries(row.clusters ? sumRows([row]) : {region: row.region, clusters: 0}).map(([key, cell]) => [
        columns[key as FleetColumn],
        cell
      ])
    ),
    City: formatLocationCell(locations.get(row.region ?? "") ?? ""),
    Provider: row.region ? getRegionProvider(row.region, scenario) : scenario.provider,
    [GROWTH]: growth,
    [SHARE]: scenario.regions.find(({name}) => name === row.region)?.share
  }));
  const isSpread = scenario.regions.length > 1 && listTableRows(scenario).every(({region}) => !region);
  const optional = ["Provider", rows.some(({City}) => City) && "City", isSpread && SHARE, growth !== "" && GROWTH];
  return formatCsv([...Object.values(columns), ...optional.filter((heading) => heading !== false)], rows);
}
