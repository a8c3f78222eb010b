// Lists the limits and model parameters that a scenario can override, with their IDs, defaults and allowed values.

import {memoize} from "../../../common/engine/memoize.js";
import type {DataRowWithCitation, Explanation} from "../../../common/engine/value.js";
import {getTableCellLabelAndUnit} from "../../catalog/table-cells.js";
import type {Catalog} from "../../catalog/tables.js";
import {getDataFilePathForRow} from "../../catalog/vocabulary.js";
import {getOverrideBounds, type OverrideBounds} from "./bounds.js";
import {isWithdrawnOverride} from "./withdrawn.js";

interface OverridableTable {
  /** The first segment of the parameters' IDs, as in "limit/prism-vms". */
  readonly prefix: string;
  readonly file: string;
  /**
   * The space-separated columns that can be overridden. If there are several, a parameter's ID ends with its column.
   */
  readonly columns: string;
}

/**
 * The name of a virtual column that selects a point between a row's low (0) and high (1) sizes in the NKP scaling
 * guide.
 */
export const SCALING_GUIDE_RANGE_POSITION_COLUMN = "position";

const table = (prefix: string, file: string, columns: string): OverridableTable => ({prefix, file, columns});

const overridableTables = {
  limits: table("limit", "limits.csv", "value"),
  largestRuns: table("tested", "demand/largest-runs.csv", "objects"),
  constants: table("constant", "demand/constants.csv", "likely"),
  rules: table("rule", "rules.csv", "value"),
  rolloutConstants: table("rollout", "rollout/constants.csv", "likely"),
  layoutConstants: table("layout", "layouts/constants.csv", "likely"),
  objectKinds: table("object", "demand/object-kinds.csv", "count bytes"),
  seriesPerObject: table("series", "demand/series-per-object.csv", "exported"),
  diskWrites: table("disk", "demand/disk-writes.csv", "bytes times kBPerWrite iopsAtLeast writeMs"),
  ioParameters: table("io", "demand/io.csv", "value"),
  tenants: table("operator", "demand/tenants.csv", "meanKB crds watchers writesPerObjectHour writesPerClusterHour"),
  hostedFlavours: table(
    "hosted",
    "demand/hosted-control-planes.csv",
    "pods routers balancers volumes surgePercent atOnce cores memoryGiB storageGB objectKB"
  ),
  platforms: table("platform", "platform/platforms.csv", "vcpu memoryGiB workers clustersTo machinesTo"),
  components: table(
    "component",
    "platform/components.csv",
    "cores memoryGiB storageGB coresPerCluster memoryGiBPerCluster coresPerObject memoryGiBPerObject memoryGiBPerMachine"
  ),
  componentPods: table("pods", "platform/pods.csv", "pods podsPerCluster"),
  platformWrites: table("writes", "platform/writes.csv", "writesPerSecond writesPerClusterHour"),
  watchers: table("cache", "platform/watchers.csv", "likely"),
  makerSizes: table("vendor-size", "platform/sizes.csv", "vcpu memoryGiB storageGB"),
  platformUse: table("platform-usage", "platform/use.csv", "cores memoryGiB etcdDbMB"),
  etcdClasses: table("etcd-class", "upstream/etcd-hardware-classes.csv", "vcpu concurrentIops"),
  acmObservability: table("metrics", "upstream/acm-observability.csv", "value"),
  targets: table("target", "upstream/targets.csv", "value"),
  settings: table("guide-target", "guide/settings.csv", "value"),
  storagePerformance: table("storage", "ladder/storage-performance.csv", "iops latencyMs"),
  workloadConstants: table("workload", "workload/constants.csv", "likely"),
  kubernetesThresholds: table("threshold", "upstream/kubernetes-thresholds.csv", "value"),
  bill: table("guide", "guide/bill.csv", SCALING_GUIDE_RANGE_POSITION_COLUMN),
  editions: table("guide/edition", "guide/editions.csv", SCALING_GUIDE_RANGE_POSITION_COLUMN)
} satisfies Partial<Record<keyof Catalog, OverridableTable>>;

export type OverridableTableName = keyof typeof overridableTables;

/** A row of any table that has overridable parameters. */
export type OverridableRow = DataRowWithCitation & Readonly<Record<string, unknown>>;

/** A limit or model parameter that the user can replace. */
export interface OverridableParameter extends OverrideBounds {
  readonly id: string;
  readonly label: string;
  readonly unit: string;
  /** The built-in value, or `undefined` if it depends on the fleet's size. */
  readonly defaultValue: number | undefined;
  readonly table: OverridableTableName;
  readonly row: OverridableRow;
  readonly column: string;
  /** Every column that the override replaces. The user's value also replaces the low and high estimates. */
  readonly replacedColumns: readonly string[];
}

/**
 * The ID of the default machines per cluster. It is not overridable, because it only supplies the default of the
 * Machines setting, which the user can change directly.
 */
const DEFAULT_DENSITY_ID = "rule/machines-per-cluster";

/** Returns every overridable parameter by ID. The defaults are the built-in values, even if `catalog` has overrides. */
export const indexOverridableParameters = memoize(
  (catalog: Catalog): ReadonlyMap<string, OverridableParameter> =>
    new Map([...indexAcceptedParameters(catalog)].filter(([id]) => !isWithdrawnOverride(id)))
);

/** Returns every parameter that has a table row, including the withdrawn ones. */
export const indexAcceptedParameters = memoize((catalog: Catalog): ReadonlyMap<string, OverridableParameter> => {
  const tables = {...catalog, ...catalog.overridden?.originalTables};
  const parameters = (Object.keys(overridableTables) as OverridableTableName[]).flatMap((name) =>
    tables[name].flatMap((row) => listRowParameters(name, row))
  );
  return new Map(parameters.filter(({id}) => id !== DEFAULT_DENSITY_ID).map((entry) => [entry.id, entry]));
});

function listRowParameters(name: OverridableTableName, row: OverridableRow): OverridableParameter[] {
  const {prefix} = overridableTables[name];
  const columns = overridableTables[name].columns.split(" ");

  return columns.flatMap((column): OverridableParameter | [] => {
    const id = `${prefix}/${row.id}${columns.length > 1 ? `/${column}` : ""}`;
    const location = {id, table: name, row, column, replacedColumns: listReplacedColumns(row, column)};
    if (column === SCALING_GUIDE_RANGE_POSITION_COLUMN) {
      const label = `${row.component ?? row.label}: position in the guide's range (0 is low, 1 is high)`;
      return {...location, label, unit: "", defaultValue: undefined, min: 0, max: 1, integer: false};
    }

    const defaultValue = row[column];
    if (typeof defaultValue !== "number" || defaultValue < 0 || row.unit === "class") return [];
    const {label, unit} = getTableCellLabelAndUnit(row, column === "likely" ? "value" : column);
    const bounds = getOverrideBounds({id, unit, defaultValue, lowEstimate: row.low});
    return {...location, label, unit, defaultValue, ...bounds};
  });
}

function listReplacedColumns(row: OverridableRow, column: string): string[] {
  if (column === "likely") return ["low", "likely", "high"];
  const stems =
    column === SCALING_GUIDE_RANGE_POSITION_COLUMN
      ? ["nodes", "vcpu", "memoryGiB", "storageGB", "objectTB", "overhead"]
      : [column];
  return stems.flatMap((stem) => [`${stem}Low`, stem, `${stem}High`]).filter((key) => typeof row[key] === "number");
}

/** Finds the parameter that overrides a data table cell (file, row and column), or `undefined` if there is none. */
export function findOverridableParameter(
  {cell}: Pick<Explanation, "cell">,
  catalog: Catalog
): OverridableParameter | undefined {
  if (!cell) return undefined;
  return [...indexOverridableParameters(catalog).values()].find(
    ({row, table: name, replacedColumns}) =>
      row.id === cell.row &&
      replacedColumns.includes(cell.column) &&
      getDataFilePathForRow(overridableTables[name].file, row) === cell.file
  );
}
