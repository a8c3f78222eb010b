// Keeps the released columns of the BOM's CSV file and workbook sheet in their order.

import type {ColumnDefinitions} from "../../common/text/columns.js";

const listReleasedColumns = (currency: string): string[] => [
  "Scope",
  "Region",
  "Management cluster",
  "Tier",
  "Component",
  "Item",
  "Runs on",
  "Prerequisites (not priced)",
  "Quantity",
  "vCPU each",
  "RAM each (GiB)",
  "Disk each (GiB)",
  "Total vCPU",
  "Total RAM (GiB)",
  "Total disk (GiB)",
  "Object storage (TB)",
  "Min. IOPS per disk",
  "Max. p99 write latency (ms)",
  "Min. etcd sequential IOPS",
  "Min. etcd throughput (MB/s)",
  `Upfront (${currency})`,
  `Monthly (${currency})`,
  `Amortized monthly (${currency})`,
  "Overrides",
  "Shortfall",
  "Installation",
  "Cost note",
  "Order quantity",
  "Order unit",
  `Order unit price, upfront (${currency})`,
  `Order upfront (${currency})`,
  `Order unit price per year (${currency})`,
  `Order monthly (${currency})`,
  `Workload cluster licenses, monthly (${currency})`,
  "Fullest resource, one server down",
  "Existing quantity",
  "Approved quantity"
];

/** Sorts columns into the released order. Any other column goes after them. */
export function sortBomColumns<Row>(columns: ColumnDefinitions<Row>, currency: string): ColumnDefinitions<Row> {
  const released = listReleasedColumns(currency).flatMap((name) => (name in columns ? [[name, columns[name]]] : []));
  return {...Object.fromEntries(released), ...columns};
}
