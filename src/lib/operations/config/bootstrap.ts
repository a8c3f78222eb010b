import {max, sum} from "d3-array";
import {addonsOf} from "./clusters/addons.js";
import {type ClusterSize, MANAGEMENT_SIZE} from "./clusters/sizes.js";
import {infrastructureOf, upstreamFiles, upstreamOf} from "./clusters/templates.js";
import type {ConfigFile} from "./config-file.js";
import {type FleetContext, hasStackedEtcd, installerOf, managementLines, sitesOf} from "./context.js";
import {extraArguments, stackedSettings} from "./control-plane.js";
import {hasTemplates} from "./providers.js";
import {clusterApi} from "./versions.js";
import {namesIn, objectsOf, scriptFile} from "./yaml.js";

/** The machines of the largest management cluster as a control plane and one group of workers, each of the size of its largest. */
export function managementMachines(context: FleetContext) {
  const all = managementLines(context);
  const control = all.filter(({role}) => role === "control-plane");
  const workers = all.filter((line) => !control.includes(line));
  const most = (lines: typeof all, of: "vcpu" | "memoryGiB" | "storageGB") =>
    max(lines.length ? lines : all, (line) => line[of].plan) ?? 0;
  return {
    controlCount: sum(control, ({nodes}) => nodes.plan),
    controlVcpu: most(control, "vcpu"),
    controlCores: Math.ceil(most(control, "vcpu") / 2),
    controlGiB: most(control, "memoryGiB"),
    controlMiB: 1_024 * most(control, "memoryGiB"),
    workerCount: sum(workers, ({nodes}) => nodes.plan),
    workerVcpu: most(workers, "vcpu"),
    workerCores: Math.ceil(most(workers, "vcpu") / 2),
    workerGiB: most(workers, "memoryGiB"),
    workerMiB: 1_024 * most(workers, "memoryGiB"),
    mostVcpu: most(all, "vcpu"),
    mostGiB: most(all, "memoryGiB"),
    diskGB: most(control, "storageGB")
  };
}

/** Undefined where Cluster API cannot make it: clusterctl moves nothing to shards, and a template has no etcd apart. */
export function managementSize(context: FleetContext): ClusterSize | undefined {
  const {controlCount: controlPlaneMachines, workerCount} = managementMachines(context);
  const size = {id: MANAGEMENT_SIZE, title: "a management cluster", controlPlaneMachines, workers: [workerCount]};
  const {management, scenario} = context.plan;
  const isSized = context.tables.objects.some(({id}) => id === `bootstrap/${scenario.provider}`);
  const isPlain = !installerOf(context) && hasStackedEtcd(context) && management.shards === 1 && hasTemplates(context);
  return isSized && isPlain && upstreamOf(size, context) ? {...size, values: []} : undefined;
}

/** The provider's template with the machines and flags of the plan, and the script that goes the way from kind. */
export function bootstrapFiles(context: FleetContext): ConfigFile[] {
  const size = managementSize(context);
  if (!size) return [];
  const {plan, tables} = context;
  const machines = managementMachines(context);
  const values = stackedSettings(context);
  const {controllerManagerArgs: ofProvider, storage, manager} = infrastructureOf(context) ?? {};
  const flags = [...new Set(["v1beta1", clusterApi(context).version])].flatMap((api) =>
    objectsOf(tables, "bootstrap", {...machines, ...extraArguments(values, api !== "v1beta1", ofProvider), api})
  );
  const sizes = objectsOf(tables, `bootstrap/${plan.scenario.provider}`, machines);
  const hasTypes = namesIn(JSON.stringify(sizes)).length > 0;
  const places = {
    ...machines,
    hasTypes,
    size: size.id,
    severalSites: sitesOf(plan).length > 1,
    driver: storage?.driver,
    driverName: addonsOf(context).find(({addon}) => addon === "csi")?.name,
    bringsDriver: storage?.comesWithCluster,
    parameters: JSON.stringify(storage?.parameters ?? {}),
    keysOfKind: manager?.keysOfKind
  };
  return [
    scriptFile("management.sh", context, {places, values}),
    ...upstreamFiles(context, [size], [...flags, ...sizes])
  ];
}
