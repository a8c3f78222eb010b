// Resolves the placeholders in checklist steps to values from a plan.

import {getPlanValueAtPath} from "../../lib/analyses/explain/explain.js";
import {toPlanV2} from "../../lib/analyses/explain/plan-v2.js";
import {memoize} from "../../lib/common/engine/memoize.js";
import {formatPercent} from "../../lib/common/text/format.js";
import type {MessageParamValue} from "../../lib/common/text/message-template.js";
import {getModelParameterRow, getRowById} from "../../lib/inputs/catalog/lookup.js";
import type {Catalog, OperationsTables} from "../../lib/inputs/catalog/tables.js";
import type {BomComponentRole} from "../../lib/inputs/catalog/vocabulary.js";
import {getBomTierContainingRole} from "../../lib/inputs/tiers/registry.js";
import {
  filterBomLinesByQuery,
  formatBomLineFilterQuery,
  isReplaceableByManagedControlPlane
} from "../../lib/model/base/bill.js";
import {findClusterctlRateLimit} from "../../lib/model/placement/recovery-time.js";
import type {Plan} from "../../lib/model/plan/plan.js";
import {estimateCreationAndUpgradeTimes} from "../../lib/model/rollout/rollout.js";
import {listFleetMetricsSites} from "../config/monitoring/ingestion.js";

/** The value of a placeholder in a checklist step. A number from the plan also has its dotted path in the plan. */
interface StepValue {
  readonly value: MessageParamValue;
  readonly path?: string;
}

/**
 * Returns a function that looks up the plan's value for a placeholder in a checklist step's text. A numeric placeholder
 * is a scale-up milestone: `{500}` gives 500 if more than 500 clusters are planned, and otherwise `false`.
 */
export function createChecklistPlaceholderResolver(
  plan: Plan,
  {stepValues}: OperationsTables,
  catalog: Catalog
): (name: string) => StepValue {
  const valueAt = createPlanValueLookup(plan, catalog);
  const namedValues = buildNamedValues(plan, valueAt, catalog);
  return (name) => {
    if (/^\d+$/.test(name)) return {value: Number(name) < plan.scenario.clusters && Number(name)};
    if (Object.hasOwn(namedValues, name)) return {value: namedValues[name]};

    const path = expandPath(getRowById(stepValues, name, "operations/values.csv").path, plan);
    const value = valueAt(path);
    if (typeof value !== "number") return {value};
    return {value: path.endsWith(".utilisation") ? formatPercent(value) : value, path};
  };
}

/**
 * Returns the values of the checklist placeholders that are computed in code rather than read from a plan field. Names
 * that start with "if" are Boolean conditions.
 */
function buildNamedValues(
  plan: Plan,
  valueAt: PlanValueLookup,
  catalog: Catalog
): Readonly<Record<string, MessageParamValue>> {
  const {scenario, management} = plan;
  const current = findClusterctlRateLimit(scenario.capiVersion, catalog);
  const newest = catalog.clusterctl.at(-1);
  return {
    ifSeveral: management.clusters > 1,
    ifOwn: !scenario.managedControlPlane,
    ifManaged: scenario.managedControlPlane,
    ifShards: management.shards > 1,
    ifFleetController: hasFleetController(plan),
    get ifReceive() {
      return listFleetMetricsSites({plan, catalog}).some(({receive}) => receive);
    },
    maxRtt: getModelParameterRow(catalog, "stretched-rtt").value,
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

export const hasFleetController = ({bill}: Plan): boolean =>
  bill.some(({role}) => getBomTierContainingRole(role).id === "fleet");

function expandPath(template: string, plan: Plan): string {
  const {selectedClusterId, binding, bill, scenario} = plan;
  const clusterId = selectedClusterId;
  const isBought = (role: BomComponentRole) =>
    !scenario.managedControlPlane || !isReplaceableByManagedControlPlane({role});
  const roles = bill.filter(({managementCluster}) => managementCluster === clusterId).map(({role}) => role);
  const replacements = {
    "{mc}": clusterId,
    "{binding}": binding,
    "{own}": formatBomLineFilterQuery({managementCluster: clusterId, role: [...new Set(roles)].filter(isBought)}),
    "{fleet}": formatBomLineFilterQuery({role: (["fleet-control-plane", "fleet-workers"] as const).filter(isBought)}),
    "{workers}": formatBomLineFilterQuery({
      managementCluster: clusterId,
      role: ["observability", "controllers", "platform"]
    })
  };
  return Object.entries(replacements).reduce(
    (path, [placeholder, value]) => path.replace(placeholder, value),
    template
  );
}

/**
 * Returns the plan's number or string at a dotted path such as `scenario.clusters`, or `undefined` if there is none.
 */
export type PlanValueLookup = (path: string) => string | number | undefined;

/**
 * Returns a function that reads a value from the plan by its dotted path, such as `scenario.clusters`. The function
 * returns `undefined` if the plan has no such value. Paths that start with `rollout` read the plan's rollout estimate,
 * which is computed on first use.
 */
export function createPlanValueLookup(plan: Plan, catalog: Catalog): PlanValueLookup {
  const getRollout = memoize(() => ({rollout: estimateCreationAndUpgradeTimes(plan, catalog)}));
  const released = toPlanV2(plan, catalog);
  return (path) => {
    const keys = path.split(".");
    const condition = keys[0] === "bill" && keys[1]?.includes("=") ? keys[1] : undefined;
    if (!condition) return readValue(keys[0] === "rollout" ? getRollout() : released, keys);

    const terms = filterBomLinesByQuery(plan.bill, condition).map((line) => readValue(line, keys.slice(2)));
    const numbers = terms.filter((term) => typeof term === "number");
    return numbers.length ? numbers.reduce((sum, term) => sum + term, 0) : undefined;
  };
}

function readValue(root: unknown, keys: readonly string[]): string | number | undefined {
  try {
    const node = getPlanValueAtPath(root, keys, "");
    const value = typeof node === "object" && node !== null && "metric" in node && "value" in node ? node.value : node;
    return typeof value === "number" || typeof value === "string" ? value : undefined;
  } catch {
    return undefined; // this plan has no such line, target or limit
  }
}
