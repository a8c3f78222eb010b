// Records what a cluster list says about the fleet besides its size: its provider, regions and control plane type.

import {greatest, groups, sum} from "d3-array";
import type {ScenarioInput} from "../../lib/inputs/scenario/fields.js";
import {formatInventoryImportMessage, type InventoryImportLookupTables, listQuotedRowNames} from "../table/messages.js";
import type {RawImportedTable} from "../table/raw-table.js";
import {detectLocation} from "./cluster-regions.js";
import type {ImportedClusterProfile} from "./cluster-rows.js";
import {type ControlPlaneType, formatControlPlaneType, recognizeControlPlaneType} from "./control-plane-types.js";
import type {ImportedRows} from "./fleet-rows.js";
import type {DatedTarget} from "./targets.js";

export interface ImportedFleet {
  readonly clusters: number;
  /** The provider and region settings that match the clusters, or `undefined` if the list names no provider. */
  readonly location: ScenarioInput | undefined;
  readonly controlPlaneType: ControlPlaneType | undefined;
  readonly isFromObjects: boolean;
  /** The notes that a report repeats, including the omissions. */
  readonly warnings: readonly string[];
  /** The notes that say that clusters or machines were left out. Any of them fails --fail-on. */
  readonly omissions: readonly string[];
  readonly recount: RawImportedTable["recount"];
  /** The fleets that the list gives for later dates. */
  readonly targets: readonly DatedTarget[];
  /** Returns the fleet table for a scenario that has its final regions. */
  readonly tabulate: (scenario: ScenarioInput) => ImportedRows["settings"];
}

/** Describes the fleet of the imported clusters. It adds the file's own warnings to those of its reading. */
export function describeImportedFleet(
  clusters: readonly ImportedClusterProfile[],
  {isFromObjects = false, warnings = [], omissions: unread = [], recount}: RawImportedTable,
  {omissions, warnings: doubts}: Pick<ImportedFleet, "omissions" | "warnings">,
  tables: InventoryImportLookupTables
): Omit<ImportedFleet, "tabulate" | "targets"> {
  const controlPlanes = chooseControlPlaneType(clusters, tables);
  return {
    clusters: sum(clusters, ({profile}) => profile.clusters),
    // A table's own region column is either imported or overridden.
    location: detectLocation(clusters, isFromObjects).settings,
    controlPlaneType: controlPlanes.type,
    isFromObjects,
    warnings: [...unread, ...omissions, ...doubts, ...warnings, ...controlPlanes.warnings],
    omissions: [...unread, ...omissions],
    recount
  };
}

/**
 * Returns the type of most clusters that have no control plane machines, or `undefined` if the list names none. A plan
 * has one type, so the warnings name the clusters of any other.
 */
function chooseControlPlaneType(
  clusters: readonly ImportedClusterProfile[],
  tables: InventoryImportLookupTables
): {type: ControlPlaneType | undefined; warnings: string[]} {
  const byType = groups(
    clusters.filter(({profile}) => !profile.controlPlaneMachines),
    ({row}) => row.controlPlaneType ?? recognizeControlPlaneType(row.cell("provider"))
  ).flatMap(([type, members]) => (type ? {type, profiles: members.map(({profile}) => profile)} : []));

  // A hosted type wins a tie, because it requires more hardware.
  const chosen = greatest(
    byType,
    ({type, profiles}) => 2 * sum(profiles, (profile) => profile.clusters) + Number(type !== "managed")
  );
  if (!chosen) return {type: undefined, warnings: []};

  const warnings = byType
    .filter((other) => other !== chosen)
    .map(({type, profiles}) =>
      formatInventoryImportMessage(tables, "clusters/other-type", {
        names: listQuotedRowNames(profiles),
        type: formatControlPlaneType(type),
        used: formatControlPlaneType(chosen.type)
      })
    );
  return {type: chosen.type, warnings};
}
