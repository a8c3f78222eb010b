// Looks up what each of Cluster API's controller managers is: its version, its default flags and what it watches.

import {formula} from "../../common/engine/formula.js";
import {createValueCitingTableCell, figure, type ModelValue} from "../../common/engine/value.js";
import {capVersion, findControllerDefaultRow, isVersionAtLeast} from "../../inputs/catalog/versions.js";
import {
  type CapiControllerId,
  type CapiControllerManagerId,
  type CapiControllerSettingId,
  getProviderControllerId,
  getProviderMetadata,
  type InfrastructureProviderId,
  providerControllerIds
} from "../../inputs/catalog/vocabulary.js";
import {capiVersions, type Scenario} from "../../inputs/scenario/fields.js";
import {findBundledCapiVersion} from "../../inputs/scenario/platform.js";
import {findLatestCompatibleProviderVersion} from "../../inputs/scenario/scenario.js";
import {type ClusterContext, type ManagedMachineCountsByRole, takeShare} from "../base/context.js";
import {getExternalShare} from "../base/mix.js";
import {cacheInPlanner} from "../base/planner.js";

export const resyncsPerSecondFormula = formula("{objects} / ({sync period in minutes} × 60)");

/**
 * Returns whether a controller manager reconciles whole clusters, as the core and kubeadm control plane managers do.
 * Working memory and restart time have been measured only for these two.
 */
export const reconcilesClusters = (id: CapiControllerManagerId) => id === "core" || id === "kcp";

export function computeResyncRate(
  label: string,
  objects: ModelValue,
  manager: CapiControllerManagerId,
  context: ClusterContext
): ModelValue {
  return figure(label, "reconciles/s", resyncsPerSecondFormula, objects, syncPeriod(manager, context));
}

/**
 * Returns the name under which capi/flag-defaults.csv lists a controller manager, such as "core" or "capd". Returns
 * `undefined` for an unknown provider. The in-memory provider has been part of CAPD since Cluster API v1.10.
 */
export function getControllerManagerComponentId(
  manager: CapiControllerManagerId,
  {provider, capiVersion}: {provider: InfrastructureProviderId; capiVersion: string}
): CapiControllerId | undefined {
  if (manager !== "infrastructure") return manager;
  if (getProviderMetadata(provider).isUnknown) return undefined;
  return getProviderControllerId(provider) ?? (isVersionAtLeast(capiVersion, "v1.10") ? "capd" : "capim");
}

export function isVersionedSeparatelyFromCapi(component: string): boolean {
  return (providerControllerIds as readonly string[]).includes(component);
}

export function isInfrastructureProviderComponent(component: string): boolean {
  return isVersionedSeparatelyFromCapi(component) || component === "capim" || component === "capd";
}

/**
 * Returns a controller manager's sync period in minutes: the scenario's value, or controller-runtime's default if the
 * manager has no way to change it.
 */
function syncPeriod(manager: CapiControllerManagerId, context: ClusterContext): ModelValue {
  const fixed = manager === "infrastructure" && getProviderMetadata(context.scenario.provider).hasFixedSyncPeriod;
  return (fixed ? getFlagDefault(manager, "sync-period-min", context) : undefined) ?? context.input("syncPeriodMin");
}

export const findFlagDefaultRow = cacheInPlanner(
  ["provider", "capiVersion", "providerVersion", "platform", "edition"],
  ({scenario, catalog}, manager: CapiControllerManagerId, setting: CapiControllerSettingId, reconciler: string) => {
    const component = getControllerManagerComponentId(manager, scenario);
    return (
      component &&
      findControllerDefaultRow(catalog, component, setting, resolveComponentVersion(component, scenario), reconciler)
    );
  }
);

export function getFlagDefault(
  manager: CapiControllerManagerId,
  setting: CapiControllerSettingId,
  context: ClusterContext,
  reconciler = ""
): ModelValue | null {
  const row = findFlagDefaultRow(context, manager, setting, reconciler);
  return row && row.value !== null ? createValueCitingTableCell("capi/flag-defaults.csv", row, "value") : null;
}

export type CapiAndProviderVersions = Pick<Scenario, "capiVersion" | "provider" | "providerVersion"> &
  Partial<Pick<Scenario, "platform" | "edition">>;

/** NKP 2.19 runs this CAPX release with an older Cluster API than it was built with. Source: nkp-lab, controllers.txt. */
const NKP_CAPX_VERSION = "v1.10";

/** Returns the known version that a component is planned with. "newest" is the latest compatible provider release. */
export function resolveComponentVersion(component: CapiControllerId, scenario: CapiAndProviderVersions): string {
  const {capiVersion, provider, providerVersion} = scenario;
  if (!isVersionedSeparatelyFromCapi(component)) return capVersion(capiVersion, capiVersions);
  if (provider === "nutanix" && providerVersion === "newest" && findBundledCapiVersion(scenario) === capiVersion)
    return NKP_CAPX_VERSION;
  return providerVersion === "newest"
    ? (findLatestCompatibleProviderVersion(provider, capiVersion) ?? "")
    : capVersion(providerVersion, getProviderMetadata(provider).versions);
}

/**
 * Returns the clusters and machines that a controller manager watches. The kubeadm control plane manager watches only
 * clusters that have control plane machines.
 */
export function getWatchedLoad(
  manager: CapiControllerManagerId,
  load: ManagedMachineCountsByRole,
  context: ClusterContext
): ManagedMachineCountsByRole {
  const {mix, cite} = context;
  if (manager !== "kcp" || !mix.external.length) return load;
  if (mix.controlPlaneMachines) {
    const quantity = {label: "Clusters with control plane machines", unit: "clusters"};
    return {...load, clusters: takeShare(quantity, load.clusters, 1 - getExternalShare(mix, "clusters"), context)};
  }

  const none = (noun: string) =>
    cite("controlPlaneMachines", `${noun} with a KubeadmControlPlane`, noun.toLowerCase(), 0);
  return {...load, clusters: none("Clusters"), machines: none("Machines")};
}
