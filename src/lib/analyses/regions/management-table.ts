// Lists each management cluster with its region and the regions that it serves, for reports and generated files.

import {formatList, formatNumber} from "../../common/text/format.js";
import type {Catalog} from "../../inputs/catalog/tables.js";
import {findRoundTripMs} from "../../model/base/round-trips.js";
import type {Plan} from "../../model/plan/plan.js";
import {findWorstRoundTrip, formatRoundTrip, type WorstRoundTrip} from "./round-trips.js";

export interface ManagementClusterRow {
  readonly id: string;
  /** The environment, customer or provider that it belongs to, or "". */
  readonly subfleet: string;
  readonly region: string;
  /** The regions whose workload clusters it manages, with the other management clusters of its hub. */
  readonly serves: readonly string[];
  readonly clusters: number;
  readonly roundTrip: WorstRoundTrip | undefined;
}

export function listManagementClusters({scenario, management, demand}: Plan, catalog: Catalog): ManagementClusterRow[] {
  return demand.managementClusters.map(({id, region, clusters}) => {
    const subfleet = management.environments?.find(({ids}) => ids.includes(id));
    const serves = (subfleet ?? management).regions.flatMap(({name, managedFrom, workloadClusters}) =>
      managedFrom === region && workloadClusters && clusters ? name : []
    );
    const links = serves.flatMap((name) =>
      name === region ? [] : {ms: findRoundTripMs(region, name, scenario, catalog)}
    );
    return {id, subfleet: subfleet?.name ?? "", region, serves, clusters, roundTrip: findWorstRoundTrip(links)};
  });
}

export const managementColumns: readonly {
  readonly heading: string;
  readonly format: (row: ManagementClusterRow) => string;
  readonly isNumber?: boolean;
}[] = [
  {heading: "Management cluster", format: ({id, subfleet}) => (subfleet ? `${id} (${subfleet})` : id)},
  {heading: "Region", format: ({region}) => region},
  {heading: "Regions served", format: ({serves}) => formatList(serves) || "None (standby)"},
  {heading: "Workload clusters", format: ({clusters}) => formatNumber(clusters), isNumber: true},
  {
    heading: "Worst round trip",
    format: ({roundTrip, serves}) => (serves.length ? formatRoundTrip(roundTrip) : "–"),
    isNumber: true
  }
];
