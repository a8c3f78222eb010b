// Defines the columns of the month-by-month forecast table.

import type {GrowthMonth} from "../growth/inventory.js";
import {hardwareOf} from "../plan/plan.js";
import {type Columns, column} from "../text/columns.js";

const monthPath = (path: string) => (month: GrowthMonth) => `growth.${month.fleet.month}.${path}`;
const purchasedColumn = (key: "vcpu" | "memoryGiB", headings: {title: string}) =>
  column({...headings, path: monthPath(`bought.totals.${key}`)}, ({plan}) => hardwareOf(plan)[key]);

/**
 * The forecast table has these columns on the page and in the CSV file.
 * Columns without a title are only in the CSV.
 */
export const monthColumns: Columns<GrowthMonth> = {
  date: column({title: "Date"}, ({fleet}) => fleet.date),
  clusters: column({title: "Clusters"}, ({fleet}) => fleet.clusters),
  machines: column({title: "Machines"}, ({fleet}) => fleet.machines),
  tier: ({plan}) => plan.tier.id,
  management_clusters: column(
    {title: "Management clusters", path: monthPath("management.clusters")},
    ({plan}) => plan.management.clusters
  ),
  nodes: ({plan}) => hardwareOf(plan).nodes,
  vcpu: purchasedColumn("vcpu", {title: "vCPU"}),
  memory_gib: purchasedColumn("memoryGiB", {title: "RAM (GiB)"}),
  hosts_in_use: ({plan}) => hardwareOf(plan).hosts,
  usd_paid_month: column({title: "Monthly (USD)"}, ({paid}) => paid && Math.round(paid.byMonth))
};
