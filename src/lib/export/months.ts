import {hardwareNames} from "../cost/hardware.js";
import type {GrowthMonth} from "../growth/inventory.js";
import {hardwareOf} from "../plan/plan.js";
import {type Columns, column} from "../text/columns.js";

const at = (path: string) => (month: GrowthMonth) => `growth.${month.fleet.month}.${path}`;
const ofBought = (key: "vcpu" | "memoryGiB", headings: {title: string; short?: string}) =>
  column({...headings, path: at(`bought.totals.${key}`)}, ({plan}) => hardwareOf(plan)[key]);

export const monthColumns: Columns<GrowthMonth> = {
  date: column({title: "Date", short: "date"}, ({fleet}) => fleet.date),
  clusters: column({title: "Clusters", short: "clusters"}, ({fleet}) => fleet.clusters),
  machines: column({title: "Machines", short: "machines"}, ({fleet}) => fleet.machines),
  tier: column({short: "scale tier"}, ({plan}) => plan.tier.id),
  management_clusters: column(
    {title: "Management clusters", short: "mgmt clusters", path: at("management.clusters")},
    ({plan}) => plan.management.clusters
  ),
  nodes: column({short: hardwareNames.nodes}, ({plan}) => hardwareOf(plan).nodes),
  vcpu: ofBought("vcpu", {title: "vCPU", short: "vCPU"}),
  memory_gib: ofBought("memoryGiB", {title: "RAM (GiB)"}),
  hosts_in_use: column({short: "hosts in use"}, ({plan}) => hardwareOf(plan).hosts),
  usd_paid_month: column({title: "Monthly (USD)", short: "monthly USD"}, ({paid}) => paid && Math.round(paid.byMonth))
};
