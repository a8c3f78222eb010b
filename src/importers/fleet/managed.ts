// Finds the clusters of a fleet list whose control plane is a cloud service, and the provider that this implies.

import {memoize} from "../../lib/common/engine/memoize.js";
import type {InventoryImportOptions} from "../table/list.js";
import {namesExternal, namesSelfManaged, recognizeControlPlaneType} from "./control-plane-types.js";
import {CONTROL_PLANE_FIELDS} from "./count-columns.js";
import {findCloud} from "./geography.js";
import {isDetail} from "./headings.js";
import type {MappedList} from "./map-list.js";
import {selectsProvider} from "./place-columns.js";
import {recognizeProvider} from "./provider-names.js";
import {toRegionName} from "./region-spellings.js";
import type {FleetRow as Row} from "./reshape.js";

/** Matches a cell such as "EKS" or "aks-prod", but not a sentence that mentions a service. */
const MANAGED_SERVICE = /^(?:amazon |aws |azure |google |[\w-]+-)?(?:aks|eks|gke|oke)(?:[-_][\w-]+| [\w.]+)?$/i;

export const isServiceCell = (cell: string): boolean => MANAGED_SERVICE.test(cell) && !namesSelfManaged(cell);

const mentionsService = (text: string): boolean => recognizeControlPlaneType(text.replaceAll("_", " ")) === "managed";

/** Returns the function that marks a managed cluster, and gives it its provider if the list names none. */
export function createManagedMarker(
  {set, kind, tool, source}: MappedList,
  options: InventoryImportOptions
): (row: Row) => Row {
  if (source.isFromObjects) return (row) => row;

  const {geography} = options;
  const headings = kind === "pivot" ? [] : set.list("name", "clusters", "machines", "workers");
  const stated = tool?.service ?? headings.map(({heading}) => heading).find(mentionsService);
  const texts = set.all.filter(({isNumeric, subject}) => !isNumeric && !isDetail({subject}));
  const controlPlane = set.find(...CONTROL_PLANE_FIELDS);
  const findOwnCloud = memoize((region: string) => geography && findCloud(toRegionName(region), geography));

  /** Returns the provider to set, "" for none, or `undefined` if the cluster is not managed. */
  const findService = (row: Row): string | undefined => {
    const cells = texts.map(({index}) => row.cells[index] ?? "");
    const ownCell = source.rows[row.index]?.cells[controlPlane?.index ?? -1] ?? "";
    if (Number.parseFloat(ownCell) > 0 || cells.some(namesSelfManaged)) return undefined;

    // A title or a cluster's name can also mention a service that runs on premises, or that the fleet is leaving.
    const cloud = findOwnCloud(row.cell("region"));
    const listed = recognizeProvider(row.cell("provider"));
    const hint = [...cells.filter(isServiceCell), ...[source.title].filter(mentionsService)].find((text) => {
      const provider = recognizeProvider(text);
      return provider === (listed ?? cloud ?? (row.cell("region") ? undefined : provider));
    });
    const service =
      [ownCell, row.cell("provider")].find(namesExternal) ??
      stated ??
      (kind === "pivot" && mentionsService(row.name) ? row.name : hint);
    if (service === undefined || (recognizeControlPlaneType(service) ?? "managed") !== "managed") return undefined;

    return (listed || !selectsProvider(options) ? undefined : (recognizeProvider(service) ?? cloud)) ?? "";
  };

  // An edit changes few rows, so each keeps its last result.
  const last: {readonly key: readonly string[]; readonly provider: string | undefined}[] = [];
  return (row) => {
    const key = [row.name, row.cell("region"), row.cell("provider")];
    if (!last[row.index]?.key.every((text, position) => text === key[position]))
      last[row.index] = {key, provider: findService(row)};
    const provider = last[row.index]?.provider;
    if (provider === undefined) return row;
    return {...row, isManaged: true, cell: (field) => (field === "provider" && provider) || row.cell(field)};
  };
}
