// Defines the fields that the columns of an imported list can map to, and parses the user's corrections to a mapping.

import {HOURS_PER_MONTH} from "../../lib/common/engine/common-formulas.js";
import {formatList} from "../../lib/common/text/format.js";
import {quoteForMessage, throwInvalidValue} from "../../lib/common/text/parse.js";
import {suggestClosestName} from "../../lib/common/text/suggest.js";

export type InventoryFileKind = "classes" | "ownHosts" | "vmSizes" | "milestones" | "quote";

/** Maps the column headings of an imported table to field IDs, such as "workers", or to "ignore" to skip a column. */
export type FieldIdByColumnHeading = Readonly<Record<string, string>>;

export const IGNORE_COLUMN = "ignore";

/** The largest plausible host memory in GiB. A larger value suggests that the list is in MiB. */
export const MAX_HOST_MEMORY_GIB = 30_000;
/** The most cores that a host plausibly has. A larger value suggests a clock speed in MHz. */
export const MAX_HOST_CORES = 1_024;

export interface InventoryColumnDefinition {
  readonly label: string;
  /**
   * How the column's cells are read: as numbers (the default), as "text", or as a "filter" that decides whether a row
   * is imported, such as a cluster's role. Several columns can map to one filter.
   */
  readonly type?: "text" | "filter";
  /** For a memory field, the size of its unit in GiB. */
  readonly unitGiB?: number;
  /** For a disk field, the unit of cells that state none. */
  readonly diskUnit?: string;
  /** The ID of the field that this field's values are converted to, such as "memoryGiB" for "memoryMiB". */
  readonly convertsTo?: string;
  /** Whether the cells can name a currency and a period, as in "$110/month". */
  readonly isPrice?: true;
  /** Whether the user can give the field to several columns, as to the counts of a pivot table. */
  readonly isRepeatable?: true;
}

/** The factors that convert each price field of a VM size to a monthly price. */
export const periodsPerMonth: Readonly<Record<string, number>> = {
  pricePerMonth: 1,
  pricePerHour: HOURS_PER_MONTH,
  pricePerYear: 1 / 12
};

const formatUnitLabel = (label: string, unit: string) => `${label} (${unit.replace("Bytes", "bytes")})`;

const gibByMemoryUnit = {GiB: 1, MiB: 2 ** -10, KiB: 2 ** -20, TiB: 2 ** 10, Bytes: 2 ** -30};

/** Defines one field per unit for an amount of memory, such as "freeGiB" and "freeMiB". */
function defineMemoryFields(prefix: string, label: string): Record<string, InventoryColumnDefinition> {
  return Object.fromEntries(
    Object.entries(gibByMemoryUnit).map(([unit, unitGiB]) => [
      prefix + unit,
      {label: formatUnitLabel(label, unit), unitGiB, convertsTo: `${prefix}GiB`}
    ])
  );
}

export const diskUnits: readonly string[] = ["TB", "GB", "TiB", "GiB", "Bytes"];

function defineDiskFields(prefix: string, label: string): Record<string, InventoryColumnDefinition> {
  return Object.fromEntries(
    diskUnits.map((unit) => [prefix + unit, {label: formatUnitLabel(label, unit), diskUnit: unit}])
  );
}

/** The fields, by ID, that the columns of each kind of imported list can map to. */
export const inventoryFieldsByFileKind: Readonly<
  Record<InventoryFileKind, Readonly<Record<string, InventoryColumnDefinition>>>
> = {
  classes: {
    name: {label: "Cluster name", type: "text"},
    region: {label: "Region", type: "text"},
    machines: {label: "Nodes", isRepeatable: true},
    controlPlaneMachines: {label: "Control plane machines", isRepeatable: true},
    workers: {label: "Workers", isRepeatable: true},
    otherMachines: {label: "Additional nodes", isRepeatable: true},
    clusters: {label: "Cluster count", isRepeatable: true},
    status: {label: "Cluster status", type: "filter"},
    machinesPerCluster: {label: "Nodes per cluster", convertsTo: "machines", isRepeatable: true},
    machinesInRow: {label: "Nodes in the whole row", convertsTo: "machines", isRepeatable: true},
    workersPerCluster: {label: "Workers per cluster", convertsTo: "workers", isRepeatable: true},
    workersInRow: {label: "Workers in the whole row", convertsTo: "workers", isRepeatable: true},
    controlPlaneReplicas: {label: "Control plane replicas"},
    machineDeployments: {label: "Node pool count"},
    nodePool: {label: "Node pool name", type: "text"},
    node: {label: "Node name", type: "text"},
    nodeRole: {label: "Node role", type: "text"},
    sites: {label: "Site count"},
    zones: {label: "Zones per cluster"},
    provider: {label: "Cluster provider", type: "text"},
    city: {label: "City", type: "text"},
    state: {label: "State or province", type: "text"},
    country: {label: "Country", type: "text"},
    group: {label: "Group", type: "text"},
    growth: {label: "Growth", type: "text"},
    fleetGrowth: {label: "Fleet growth", type: "text"},
    target: {label: "Growth target", type: "text", isRepeatable: true},
    largestWorkers: {label: "Workers in the largest cluster"},
    share: {label: "Region share"},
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
    ...defineMemoryFields("memory", "Memory"),
    usedPercent: {label: "Memory used (%)"},
    usedPpm: {label: "Memory used (ppm)"},
    ...defineMemoryFields("used", "Memory used"),
    used: {label: "Memory used (unit in cell)", unitGiB: 1},
    freePercent: {label: "Memory free (%)"},
    ...defineMemoryFields("free", "Memory free"),
    free: {label: "Memory free (unit in cell)", unitGiB: 1},
    cpuPercent: {label: "CPU used (%)"},
    cpuFraction: {label: "CPU used (0 to 1)"},
    cpuPpm: {label: "CPU used (ppm)"},
    cpuUsedMHz: {label: "CPU used (MHz)"},
    cpuTotalMHz: {label: "CPU capacity (MHz)"},
    ...defineDiskFields("disk", "Disk"),
    ...defineDiskFields("diskFree", "Disk free"),
    ...defineDiskFields("diskUsed", "Disk used"),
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
    ...defineMemoryFields("memory", "Memory"),
    pricePerMonth: {label: "Price per month", isPrice: true},
    pricePerHour: {label: "Price per hour", isPrice: true, convertsTo: "pricePerMonth"},
    pricePerYear: {label: "Price per year", isPrice: true, convertsTo: "pricePerMonth"},
    currency: {label: "Currency", type: "text"}
  },
  milestones: {
    date: {label: "Date, month or quarter", type: "text"},
    year: {label: "Year", type: "text"},
    clusters: {label: "Total clusters"},
    machines: {label: "Total machines"}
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
 * The fields that each kind of imported list requires, as alternative sets. The file must have a column for every field
 * in at least one set. A cluster list with other columns is read by its cells.
 */
export const requiredInventoryFieldsByFileKind: Readonly<Record<InventoryFileKind, readonly (readonly string[])[]>> = {
  classes: [
    ["name", "machines"],
    ["name", "workers"],
    ["nodePool", "workers"],
    ["group", "machines"],
    ["group", "workers"]
  ],
  ownHosts: [
    ["name", "cores", "memoryGiB"],
    ["name", "sockets", "coresPerSocket", "memoryGiB"],
    ["name", "threads", "memoryGiB"]
  ],
  vmSizes: [["name", "vcpu", "memoryGiB"]],
  milestones: [
    ["date", "clusters"],
    ["year", "clusters"]
  ],
  // The description is then found by its cells.
  quote: [
    ["name", "price"],
    ["quantity", "price"]
  ]
};

/** Splits comma-separated HEADING=VALUE pairs, or returns `undefined` for other text. A heading can contain commas. */
function splitPairs(text: string): [heading: string, value: string][] | undefined {
  const pairs = [...text.matchAll(/([^=]+)=([^,=]+)(?:,|$)/gy)];
  const isValid = text && pairs.map(([pair]) => pair).join("") === text;
  return isValid ? pairs.map(([, heading = "", value = ""]) => [heading.trim(), value]) : undefined;
}

/** Parses HEADING=FIELD pairs. Throws if a pair or field is invalid. */
export function parseColumnMapping(text: string): FieldIdByColumnHeading {
  const ids = [...new Set(Object.values(inventoryFieldsByFileKind).flatMap(Object.keys)), IGNORE_COLUMN];
  const pairs =
    splitPairs(text) ?? throwInvalidValue('must be HEADING=FIELD pairs, such as "Site=name,Size=workers"', text);

  return Object.fromEntries(
    pairs.map(([heading, field]) => {
      const id = ids.find((known) => known.toLowerCase() === field.replace(/[\s_-]/g, "").toLowerCase());
      if (id) return [heading, id];

      const closest = suggestClosestName(field, ids);
      const advice = closest ? `Did you mean ${closest}?` : `Use ${formatList(ids, "or")}`;
      throw new Error(`has the unknown field ${quoteForMessage(field)}. ${advice}`);
    })
  );
}

/** Parses HEADING=RULE and HEADING:VALUE=MEANING pairs. */
export function parseCellRules(text: string): Readonly<Record<string, string>> {
  const pairs =
    splitPairs(text) ?? throwInvalidValue('must be HEADING=RULE pairs, such as "Nodes=sum,Masters=3"', text);
  return Object.fromEntries(pairs.map(([heading, rule]) => [heading, rule.trim().toLowerCase()]));
}
