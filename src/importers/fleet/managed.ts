// Finds the clusters of a fleet list whose control plane is a cloud service, and the provider that this implies.

import type {InventoryImportOptions, ParsedInventoryRow as Row} from "../table/list.js";
import {namesExternal, namesSelfManaged, recognizeControlPlaneType} from "./control-plane-types.js";
import {CONTROL_PLANE_FIELDS} from "./count-columns.js";
import {findCloud} from "./geography.js";
import {isDetail} from "./headings.js";
import type {MappedList} from "./map-list.js";
import {selectsProvider} from "./place-columns.js";
import {recognizeProvider} from "./provider-names.js";
import {toRegionName} from "./region-spellings.js";

/** Matches a cell such as "EKS" or "aks-prod", but not a sentence that mentions a service. */
const MANAGED_SERVICE = /^(?:amazon |aws |azure |google |[\w-]+-)?(?:aks|eks|gke|oke)(?:[-_][\w-]+| [\w.]+)?$/i;

export const isServiceCell = (cell: string): boolean => MANAGED_SERVICE.test(cell) && !namesSelfManaged(cell);

const mentionsService = (text: string): boolean => recognizeControlPlaneType(text.replaceAll("_", " ")) === "managed";

/** Marks the managed clusters, and gives them their provider if the list names none. */
export function markManaged(
  rows: readonly Row[],
  {set, kind, tool, source}: MappedList,
  options: InventoryImportOptions
): Row[] {
  const {geography} = options;
  const headings = kind === "pivot" ? [] : set.list("name", "clusters", "machines", "workers");
  const stated = tool?.service ?? headings.map(({heading}) => heading).find(mentionsService);
  const texts = set.all.filter(({isNumeric, subject}) => !isNumeric && !isDetail({subject}));
  const controlPlane = set.find(...CONTROL_PLANE_FIELDS);
  const written = new Map(source.rows.map(({place, cells}) => [place, cells[controlPlane?.index ?? -1] ?? ""]));
  const clouds = new Map(
    Array.from(new Set(rows.map(({cell}) => cell("region"))), (region) => [
      region,
      geography && findCloud(toRegionName(region), geography)
    ])
  );

  return rows.map((row) => {
    const cells = texts.map(({index}) => row.cells[index] ?? "");
    const ownCell = written.get(row.place) ?? "";
    if (Number.parseFloat(ownCell) > 0 || cells.some(namesSelfManaged)) return row;

    // A title or a cluster's name can also mention a service that runs on premises, or that the fleet is leaving.
    const cloud = clouds.get(row.cell("region"));
    const listed = recognizeProvider(row.cell("provider"));
    const hint = [...cells.filter(isServiceCell), ...[source.title].filter(mentionsService)].find((text) => {
      const provider = recognizeProvider(text);
      return provider === (listed ?? cloud ?? (row.cell("region") ? undefined : provider));
    });
    const service =
      [ownCell, row.cell("provider")].find(namesExternal) ??
      stated ??
      (kind === "pivot" && mentionsService(row.name) ? row.name : hint);
    if (service === undefined || (recognizeControlPlaneType(service) ?? "managed") !== "managed") return row;

    const provider = listed || !selectsProvider(options) ? undefined : (recognizeProvider(service) ?? cloud);
    return {...row, isManaged: true, cell: (field) => (field === "provider" && provider) || row.cell(field)};
  });
}
