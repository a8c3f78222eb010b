import type {Plan} from "../../../plan/plan.js";
import type {Scenario} from "../../../scenario/fields.js";
import {formatCount} from "../../../text/format.js";
import type {ConfigValue} from "../config-file.js";
import {type ConfigContext, slugs} from "../context.js";
import {controlPlaneProviderOf} from "../providers.js";

export interface ClusterSize {
  /** A part of file names: cluster, or the name of the class. */
  readonly id: string;
  /** A noun phrase for use inside a sentence, such as "a workload cluster in the Edge profile". */
  readonly title: string;
  /** The name of the cluster profile, or undefined if the plan has no profiles. */
  readonly profile?: string;
  /** 0 is a control plane that somebody else runs. */
  readonly controlPlaneMachines: number;
  readonly workers: readonly number[];
  readonly values: readonly ConfigValue[];
}

export const CLASS_FILE = "cluster-class";
export const MANAGEMENT_SIZE = "management-cluster";

export function clusterSizes({scenario}: Pick<Plan, "scenario">): ClusterSize[] {
  const {classes, clusters, machines, controlPlaneMachines, machineDeployments} = scenario;
  const ids = slugs(
    classes.map(({name}) => name),
    [CLASS_FILE, MANAGEMENT_SIZE]
  );
  if (classes.length)
    return classes.map((one, index) => {
      const title = `a workload cluster in the ${one.name} profile`;
      const why = `From the cluster profile ${one.name}`;
      return sizeOf({id: ids[index] ?? "", title, profile: one.name, why}, one);
    });
  const mean = machines / clusters;
  const ownMachines = largestOdd(Math.min(controlPlaneMachines, Math.floor(mean)));
  const workers = Math.max(0, Math.round(mean - ownMachines));
  const why = `The average workload cluster has ${formatCount(ownMachines, "control plane machines")} and ${formatCount(workers, "workers")}`;
  const shape = {controlPlaneMachines: ownMachines, workers, machineDeployments};
  return [sizeOf({id: "cluster", title: "a workload cluster", why}, shape)];
}

export const workersOf = ({workers}: Pick<ClusterSize, "workers">) => workers.reduce((sum, count) => sum + count, 0);

/** The sizes that templates are made for: all but those whose control planes somebody else makes. */
export function templateSizes(context: ConfigContext): ClusterSize[] {
  const other = controlPlaneProviderOf(context);
  return clusterSizes(context.plan).filter(({controlPlaneMachines}) => controlPlaneMachines > 0 || !other);
}

/** etcd beside the API server needs an odd number of members; 0 stays 0. */
const largestOdd = (count: number) => (count > 0 && count % 2 === 0 ? count - 1 : count);

type Shape = Pick<Scenario["classes"][number], "controlPlaneMachines" | "workers" | "machineDeployments">;

function sizeOf(
  {why, ...named}: Pick<ClusterSize, "id" | "title" | "profile"> & {why: string},
  shape: Shape
): ClusterSize {
  const {controlPlaneMachines, workers, machineDeployments} = shape;
  const parts = workers > 0 ? Math.max(1, Math.min(machineDeployments, workers)) : 0;
  const each = Array.from({length: parts}, (_, index) => Math.floor((workers + parts - 1 - index) / parts));
  const replicas = {component: "cluster", default: 1, isDefault: false, why, source: "headroom"} as const;
  return {
    ...named,
    controlPlaneMachines,
    workers: each,
    values: [
      ...(controlPlaneMachines ? [{name: "Control plane replicas", value: controlPlaneMachines, ...replicas}] : []),
      ...each.map((value, index) => ({name: `MachineDeployment md-${index} replicas`, value, ...replicas}))
    ]
  };
}
