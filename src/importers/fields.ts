// Defines the fields that the columns of an imported list can map to, and parses the user's corrections to a mapping.

import {formatList} from "../lib/common/text/format.js";
import {quoteForMessage, throwInvalidValue} from "../lib/common/text/parse.js";

export type InventoryFileKind = "classes" | "ownHosts" | "vmSizes" | "quote";

/** Maps the column headings of an imported table to field IDs, such as "workers", or to "ignore" to skip a column. */
export type FieldIdByColumnHeading = Readonly<Record<string, string>>;

export const IGNORE_COLUMN = "ignore";

export interface InventoryColumnDefinition {
  readonly label: string;
  /**
   * How the column's cells are read: as numbers (the default), as "text", or as a "filter" that decides whether a row
   * is imported, such as a cluster's role. Several columns can map to one filter.
   */
  readonly type?: "text" | "filter";
  /** For a memory field, the size of its unit in GiB. */
  readonly unitGiB?: number;
  /** The ID of the field that this field's values are converted to, such as "memoryGiB" for "memoryMiB". */
  readonly convertsTo?: string;
}

/** The fields, by ID, that the columns of each kind of imported list can map to. */
export const inventoryFieldsByFileKind: Readonly<
  Record<InventoryFileKind, Readonly<Record<string, InventoryColumnDefinition>>>
> = {
  classes: {
    name: {label: "Cluster name", type: "text"},
    clusters: {label: "Cluster count"},
    machines: {label: "Total nodes"},
    workers: {label: "Workers"},
    controlPlaneMachines: {label: "Control plane machines"},
    controlPlaneReplicas: {label: "Control plane replicas"},
    machineDeployments: {label: "Node pool count"},
    nodePool: {label: "Node pool name", type: "text"},
    provider: {label: "Cluster provider", type: "text"},
    region: {label: "Region", type: "text"},
    role: {label: "Cluster role", type: "filter"},
    id: {label: "Cluster ID", type: "filter"}
  },
  ownHosts: {
    name: {label: "Host name", type: "text"},
    hosts: {label: "Host count"},
    cores: {label: "Cores"},
    sockets: {label: "Sockets"},
    coresPerSocket: {label: "Cores per socket"},
    threads: {label: "CPU threads"},
    memoryGiB: {label: "Memory (GiB)", unitGiB: 1},
    memoryMiB: {label: "Memory (MiB)", unitGiB: 2 ** -10, convertsTo: "memoryGiB"},
    memoryBytes: {label: "Memory (bytes)", unitGiB: 2 ** -30, convertsTo: "memoryGiB"},
    usedPercent: {label: "Memory used (%)"},
    usedPpm: {label: "Memory used (ppm)"},
    usedGiB: {label: "Memory used (GiB)", unitGiB: 1},
    usedMiB: {label: "Memory used (MiB)", unitGiB: 2 ** -10, convertsTo: "usedGiB"},
    usedBytes: {label: "Memory used (bytes)", unitGiB: 2 ** -30, convertsTo: "usedGiB"},
    used: {label: "Memory used (unit in cell)", unitGiB: 1},
    freeGiB: {label: "Memory free (GiB)", unitGiB: 1},
    freeMiB: {label: "Memory free (MiB)", unitGiB: 2 ** -10, convertsTo: "freeGiB"},
    cpuPercent: {label: "CPU used (%)"},
    cpuFraction: {label: "CPU used (0 to 1)"},
    cpuPpm: {label: "CPU used (ppm)"},
    cpuUsedMHz: {label: "CPU used (MHz)"},
    cpuTotalMHz: {label: "CPU capacity (MHz)"},
    diskTB: {label: "Disk (TB)"},
    diskGB: {label: "Disk (GB)"},
    diskBytes: {label: "Disk (bytes)"},
    diskFreeTB: {label: "Disk free (TB)"},
    diskFreeGB: {label: "Disk free (GB)"},
    diskFreeBytes: {label: "Disk free (bytes)"},
    diskUsedTB: {label: "Disk used (TB)"},
    diskUsedGB: {label: "Disk used (GB)"},
    diskUsedBytes: {label: "Disk used (bytes)"},
    diskPercent: {label: "Disk used (%)"},
    hostType: {label: "Host type", type: "text"},
    pool: {label: "Host cluster", type: "text"},
    region: {label: "Data center or region", type: "text"},
    resourceType: {label: "Resource type", type: "filter"},
    state: {label: "State", type: "filter"},
    maintenance: {label: "In maintenance (yes/no)", type: "filter"},
    available: {label: "Available (yes/no)", type: "filter"}
  },
  vmSizes: {
    name: {label: "Size name", type: "text"},
    vcpu: {label: "vCPU"},
    memoryGiB: {label: "Memory (GiB)", unitGiB: 1},
    memoryMiB: {label: "Memory (MiB)", unitGiB: 2 ** -10, convertsTo: "memoryGiB"},
    memoryBytes: {label: "Memory (bytes)", unitGiB: 2 ** -30, convertsTo: "memoryGiB"}
  },
  quote: {
    name: {label: "Description", type: "text"},
    price: {label: "Unit price"},
    discountPercent: {label: "Discount on the list price (%)"},
    quantity: {label: "Quantity"},
    currency: {label: "Currency", type: "text"}
  }
};

/**
 * The fields that an imported cluster list, host list or vendor quote requires, as alternative sets. The file must have
 * a column for every field in at least one set.
 */
export const requiredInventoryFieldsByFileKind: Readonly<Record<InventoryFileKind, readonly (readonly string[])[]>> = {
  classes: [
    ["name", "machines"],
    ["name", "workers"],
    ["nodePool", "workers"]
  ],
  ownHosts: [
    ["name", "cores", "memoryGiB"],
    ["name", "sockets", "coresPerSocket", "memoryGiB"],
    ["name", "threads", "memoryGiB"]
  ],
  vmSizes: [["name", "vcpu", "memoryGiB"]],
  quote: [["name", "price"]]
};

/** Parses comma-separated HEADING=FIELD pairs. A heading can contain commas. Throws if a pair or field is invalid. */
export function parseColumnMapping(text: string): FieldIdByColumnHeading {
  const ids = [...new Set(Object.values(inventoryFieldsByFileKind).flatMap(Object.keys)), IGNORE_COLUMN];
  const pairs = [...text.matchAll(/([^=]+)=([^,=]+)(?:,|$)/gy)];
  if (!text || pairs.map(([pair]) => pair).join("") !== text)
    throwInvalidValue('must be HEADING=FIELD pairs, such as "Site=name,Size=workers"', text);

  return Object.fromEntries(
    pairs.map(([, heading = "", field = ""]) => {
      const id = ids.find((known) => known.toLowerCase() === field.replace(/[\s_-]/g, "").toLowerCase());
      if (!id) throw new Error(`has the unknown field ${quoteForMessage(field)}. Use ${formatList(ids, "or")}`);
      return [heading.trim(), id];
    })
  );
}
