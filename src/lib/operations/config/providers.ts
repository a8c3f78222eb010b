import type {ManagerRow} from "../../catalog/flag-schemas.js";
import {appliesAt} from "../../catalog/versions.js";
import {type CapiComponent, factsOf, type Manager, managers} from "../../catalog/vocabulary.js";
import type {Scenario} from "../../scenario/fields.js";
import {componentOf, versionOf} from "../../sizing/demand/controllers.js";
import type {ConfigContext} from "./context.js";
import {componentVersion} from "./flags.js";

export interface ShippedManager {
  readonly manager: Manager;
  readonly component: CapiComponent;
  readonly version: string;
  readonly row: ManagerRow;
}

/** The managers that configuration is generated for: those whose flags and manifests the catalogue has. */
export function shippedManagers({plan, tables, versions}: Omit<ConfigContext, "catalog">): ShippedManager[] {
  const scenario = {provider: plan.scenario.provider, capiVersion: versions.capi};
  const own = managers.map((manager) => ({manager, component: componentOf(manager, scenario)}));
  const all = factsOf(scenario.provider).hostOperator ? [...own, operatorOfHosts] : own;
  return all.flatMap(({manager, component}) => {
    const version = component && componentVersion(component, versions);
    const row = version && tables.managers.find((one) => one.component === component && appliesAt(one, version));
    return component && version && row ? [{manager, component, version, row}] : [];
  });
}

/** Beside CAPM3 the Bare Metal Operator works on the hosts; the model counts both as the infrastructure. */
const operatorOfHosts = {manager: "infrastructure", component: "bmo"} as const;

export function instancesOf({row}: Pick<ShippedManager, "row">, {plan}: Pick<ConfigContext, "plan">): number {
  return row.shardable ? plan.management.shards : 1;
}

/** Whether the plan was made for the same version, so that its own figures for the manager hold. */
export function isPlansVersion(shipped: ShippedManager, context: ConfigContext): boolean {
  const {component, version} = shipped;
  const isSame = component !== "bmo" && version === versionOf(component, context.plan.scenario);
  return isSame && instancesOf(shipped, context) === 1;
}

export function controlPlanesOf({classes, controlPlaneMachines}: Scenario): {own: boolean; without: boolean} {
  const machines = classes.length ? classes.map((row) => row.controlPlaneMachines) : [controlPlaneMachines];
  return {own: machines.some((count) => count > 0), without: machines.includes(0)};
}

type Fleet = Pick<ConfigContext, "plan" | "tables">;

/** Who makes clusters without control-plane machines; undefined where our templates do, as for Kamaji. */
export function controlPlaneProviderOf({plan: {scenario}, tables}: Fleet) {
  const {hostedControlPlanes: host, provider, workersIn} = scenario;
  const row = tables.controlPlaneProviders.find(({id}) => id === (host === "managed" ? provider : host));
  return row && controlPlanesOf(scenario).without ? {...row, flavor: row.flavors[workersIn] ?? row.flavor} : undefined;
}

export const hasTemplates = (fleet: Fleet) =>
  !controlPlaneProviderOf(fleet) || controlPlanesOf(fleet.plan.scenario).own;

/** Whether Cluster API makes any cluster of the plan: by a template here, or by one of its provider. */
export const makesClusters = (fleet: Fleet) => hasTemplates(fleet) || !!controlPlaneProviderOf(fleet)?.flavor;
