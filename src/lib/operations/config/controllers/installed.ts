import type {Catalog} from "../../../catalog/tables.js";
import {hasReached, isMinor} from "../../../catalog/versions.js";
import {managerOf, ownProviders} from "../../../catalog/vocabulary.js";
import {hasOwnVersion} from "../../../sizing/demand/controllers.js";
import type {ConfigContext} from "../context.js";
import {operatorOf} from "../versions.js";
import type {TunedManager} from "./settings.js";

export interface Installed {
  readonly kind: string;
  readonly flag: string;
  readonly name: string;
  readonly namespace: string;
  /** Undefined where the plan tunes nothing: `release` is taken, or else the newest. */
  readonly manager?: TunedManager;
  readonly release?: string | undefined;
}

type Named = Pick<Installed, "kind" | "flag" | "name">;

const infrastructure = (name: string): Named => ({kind: "InfrastructureProvider", flag: "--infrastructure", name});

/** The Bare Metal Operator is no provider of clusterctl: it is there before, with an Ironic that has addresses of its own. */
const clusterctlNames: Readonly<Partial<Record<TunedManager["component"], Named>>> = {
  core: {kind: "CoreProvider", flag: "--core", name: "cluster-api"},
  kcp: {kind: "ControlPlaneProvider", flag: "--control-plane", name: "kubeadm"},
  cabpk: {kind: "BootstrapProvider", flag: "--bootstrap", name: "kubeadm"},
  ...Object.fromEntries(ownProviders.map((id) => [managerOf(id), infrastructure(id)])),
  capim: infrastructure("in-memory"),
  capd: infrastructure("docker")
};

export function installed(managers: readonly TunedManager[], context: ConfigContext): Installed[] {
  const tuned = managers.flatMap((manager) => {
    const named = clusterctlNames[manager.component];
    return named ? [{...named, namespace: manager.row.namespace, manager}] : [];
  });
  return [...tuned, ...helpers(managers, context)];
}

/** What template.yaml says of the provider's manager besides its credentials. */
export const managerExtras = ({plan, tables}: Pick<ConfigContext, "plan" | "tables">) =>
  tables.providerTemplates.find(({provider}) => provider === plan.scenario.provider)?.extras ?? {};

const ownManager = (managers: readonly TunedManager[]) => managers.find(({component}) => hasOwnVersion(component));

/** Providers that the plan tunes nothing of, and without which what follows does not work. */
export function helpers(managers: readonly TunedManager[], {plan, tables, versions}: ConfigContext): Installed[] {
  const release = hasReached(versions.capi, "v1.11") ? "v0.6.4" : undefined; // of the contract v1beta2, by its metadata.yaml
  const hasCharts = tables.addons.some(
    ({provider, by}) => provider === plan.scenario.provider && by === "HelmChartProxy"
  );
  const [own, {ipam}] = [ownManager(managers), managerExtras({plan, tables})];
  return [
    ...(hasCharts ? [{kind: "AddonProvider", flag: "--addon", name: "helm", namespace: "caaph-system", release}] : []),
    ...(own && ipam && hasReached(own.version, ipam.since)
      ? [{kind: "IPAMProvider", flag: "--ipam", name: ipam.name, namespace: ipam.namespace}]
      : [])
  ];
}

/** Flags are known at the newest patch of a minor; the Bare Metal Operator has it in the branch of the minor. */
export function releaseOf({component, version}: Pick<TunedManager, "component" | "version">, catalog: Catalog): string {
  if (component === "bmo") return isMinor(version) ? `release-${version.slice(1)}` : version;
  const product = hasOwnVersion(component) ? component : "capi";
  return catalog.capiVersions.find((row) => row.component === product && row.version === version)?.patch ?? version;
}

export const versionVariable = ({component}: Pick<TunedManager, "component">) =>
  component === "bmo" ? "operator" : hasOwnVersion(component) ? "provider" : "capi";

/** What the scripts are given versions of, in this order. */
export function productsOf(managers: readonly TunedManager[], {catalog}: Pick<ConfigContext, "catalog">) {
  const products = {capi: "Cluster API", provider: "the provider", operator: "the Bare Metal Operator"};
  return Object.entries(products).flatMap(([variable, called]) => {
    const manager = managers.find((one) => versionVariable(one) === variable);
    return manager ? [{variable, called, version: releaseOf(manager, catalog)}] : [];
  });
}

/** What the manager of the plan's provider signs in with; undefined where it needs nothing. */
export const managerCredentials = ({plan, tables}: Pick<ConfigContext, "plan" | "tables">) =>
  tables.providerTemplates.find(({provider, manager}) => provider === plan.scenario.provider && manager)?.manager;

export const signsIn = (managers: readonly TunedManager[], context: ConfigContext): TunedManager | undefined =>
  managerCredentials(context) &&
  managers.find(({manager, component}) => manager === "infrastructure" && component !== "bmo");

/** The manifest of a controller without whose definitions the provider's manager does not start. */
export function resourceController(managers: readonly TunedManager[], context: Pick<ConfigContext, "plan" | "tables">) {
  const [own, releases] = [ownManager(managers), managerExtras(context).operatorReleases];
  const version = own && releases && operatorOf(own.component, own.version, context.tables);
  return version && `${releases}/${version}/install.yaml`;
}
