import type {Catalog, Operations} from "../../catalog/tables.js";
import type {Role} from "../../catalog/vocabulary.js";
import {isCloudManagedRole} from "../../cost/cloud.js";
import {memoize} from "../../engine/memoize.js";
import {buildLineSelector, filterBillLines} from "../../model/bill.js";
import {rowById} from "../../model/catalog-lookup.js";
import {walk} from "../../plan/explain.js";
import type {Plan} from "../../plan/plan.js";
import {rollout} from "../../rollout/rollout.js";
import {clusterctlLimit} from "../../sizing/placement/recovery-time.js";
import {formatPercent} from "../../text/format.js";
import type {Filling} from "../../text/message-template.js";

/** What steps tell of a plan, by its name in their texts; a number has the path that explains it. */
interface StepValue {
  readonly filling: Filling;
  readonly path?: string;
}

/** A whole number is a step on the way to all clusters: larger fleets alone have it. */
export function planValues(plan: Plan, {stepValues}: Operations, catalog: Catalog): (name: string) => StepValue {
  const valueAt = valuesByPath(plan, catalog);
  const known = knownValues(plan, valueAt, catalog);
  return (name) => {
    if (/^\d+$/.test(name)) return {filling: Number(name) < plan.scenario.clusters && Number(name)};
    if (Object.hasOwn(known, name)) return {filling: known[name]};
    const path = pathIn(rowById(stepValues, name, "operations/values.csv").path, plan);
    const value = valueAt(path);
    if (typeof value !== "number") return {filling: value};
    return {filling: path.endsWith(".utilisation") ? formatPercent(value) : value, path};
  };
}

/** What no path leads to; what begins with "if" writes nothing, and says whether the words around it hold. */
function knownValues(plan: Plan, valueAt: ValueAt, catalog: Catalog): Readonly<Record<string, Filling>> {
  const {scenario, management} = plan;
  const [current, newest] = [clusterctlLimit(scenario.capiVersion, catalog), catalog.clusterctl.at(-1)];
  return {
    ifSeveral: management.clusters > 1,
    ifOwn: !scenario.managedControlPlane,
    ifManaged: scenario.managedControlPlane,
    regions: management.regions.map(({name}) => name),
    clusterctlQps: current.qps,
    newestQps: newest !== current && newest?.qps,
    newestClusterctl: newest?.since,
    get batchSizes() {
      const phases = ["tens", "fifties", "shards"].map((id) => `rollout.batches.phases.${id}`);
      return phases.filter((phase) => valueAt(`${phase}.batches`)).map((phase) => String(valueAt(`${phase}.size`)));
    }
  };
}

function pathIn(template: string, plan: Plan): string {
  const {ladder, binding, bill, scenario} = plan;
  const mc = ladder.largestManagementCluster;
  const isBought = (role: Role) => !scenario.managedControlPlane || !isCloudManagedRole({role});
  const own = bill.filter(({managementCluster}) => managementCluster === mc).map(({role}) => role);
  const of = {
    "{mc}": mc,
    "{binding}": binding,
    "{own}": buildLineSelector({managementCluster: mc, role: [...new Set(own)].filter(isBought)}),
    "{fleet}": buildLineSelector({role: (["fleet-control-plane", "fleet-workers"] as const).filter(isBought)}),
    "{workers}": buildLineSelector({managementCluster: mc, role: ["observability", "controllers", "platform"]})
  };
  return Object.entries(of).reduce((path, [place, value]) => path.replace(place, value), template);
}

export type ValueAt = (path: string) => string | number | undefined;

/**
 * Numbers and words of a plan by the paths that `explain` takes; its rollout is worked out when first asked for. Undefined
 * where the plan has none there, as the members of an etcd that has no nodes of its own.
 */
export function valuesByPath(plan: Plan, catalog: Catalog): ValueAt {
  const rolledOut = memoize(() => ({rollout: rollout(plan, catalog)}));
  return (path) => {
    const keys = path.split(".");
    const condition = keys[0] === "bill" && keys[1]?.includes("=") ? keys[1] : undefined;
    if (!condition) return valueIn(keys[0] === "rollout" ? rolledOut() : plan, keys);
    const terms = filterBillLines(plan.bill, condition).map((line) => valueIn(line, keys.slice(2)));
    const numbers = terms.filter((term) => typeof term === "number");
    return numbers.length ? numbers.reduce((sum, term) => sum + term, 0) : undefined;
  };
}

function valueIn(from: unknown, keys: readonly string[]): string | number | undefined {
  try {
    const at = walk(from, keys, "");
    const value = typeof at === "object" && at !== null && "metric" in at && "value" in at ? at.value : at;
    return typeof value === "number" || typeof value === "string" ? value : undefined;
  } catch {
    return undefined; // this plan has no such line, target or limit
  }
}
