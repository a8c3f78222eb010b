import type {GrowthMonth} from "../growth/inventory.js";
import {hardwareOf} from "../plan/plan.js";
import {type Columns, column} from "../text/columns.js";

const at = (path: string) => (month: GrowthMonth) => `growth.${month.fleet.month}.${path}`;
const ofBought = (key: "vcpu" | "memoryGiB", headings: {title: string}) =>
  column({...headings, path: at(`bought.totals.${key}`)}, ({plan}) => hardwareOf(plan)[key]);

export const monthColumns: Columns<GrowthMonth> = {
  date: column({title: "Date"}, ({fleet}) => fleet.date),
  clusters: column({title: "Clusters"}, ({fleet}) => fleet.clusters),
  machines: column({title: "Machines"}, ({fleet}) => fleet.machines),
  tier: ({plan}) => plan.tier.id,
  management_clusters: column(
    {title: "Management clusters", path: at("management.clusters")},
    ({plan}) => plan.management.clusters
  ),
  nodes: ({plan}) => hardwareOf(plan).nodes,
  vcpu: ofBought("vcpu", {title: "vCPU"}),
  memory_gib: ofBought("memoryGiB", {title: "RAM (GiB)"}),
  hosts_in_use: ({plan}) => hardwareOf(plan).hosts,
  usd_paid_month: column({title: "Monthly (USD)"}, ({paid}) => paid && Math.round(paid.byMonth))
};
