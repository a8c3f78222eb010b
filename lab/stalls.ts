// Waits for a step of a Cluster API measurement, and ends the run with a diagnosis if the step stops making progress.

import {z} from "zod";
import type {KubernetesApiClient} from "./kubernetes.js";
import {waitUntil} from "./processes.js";

export interface StepProgress {
  readonly isDone: boolean;
  /** A count that rises while the step advances, such as the available machines. */
  readonly completed: number;
}

export interface Step {
  /** What the step waits for, as in "6 clusters to become available". */
  readonly goal: string;
  readonly poll: () => Promise<StepProgress>;
  readonly intervalMs?: number;
  /** The step fails if it makes no progress for this long. */
  readonly patienceMs: number;
  readonly diagnose: () => Promise<string>;
}

export async function waitForStep(step: Step, signal: AbortSignal): Promise<void> {
  let most = 0;
  let advancedAt = performance.now();
  const isDone = async () => {
    const {isDone, completed} = await step.poll();
    if (completed > most) [most, advancedAt] = [completed, performance.now()];
    if (isDone || performance.now() - advancedAt <= step.patienceMs) return isDone;

    const seconds = Math.round(step.patienceMs / 1_000);
    throw new Error(`no progress for ${seconds} s while waiting for ${step.goal}\n${await step.diagnose()}`.trim());
  };
  await waitUntil(isDone, signal, step.intervalMs);
}

const conditionSchema = z.object({type: z.string(), status: z.string(), message: z.string().default("")});
const listSchema = z.object({
  items: z.array(
    z.object({
      metadata: z.object({name: z.string()}),
      status: z.object({conditions: z.array(conditionSchema).default([])}).default({conditions: []})
    })
  )
});

const MAX_LISTED = 5;

/** Lists the first Machines, MachineSets and Clusters that are not available or are changing, with their reasons. */
export async function describeUnsettledObjects(api: KubernetesApiClient): Promise<string> {
  const isUnsettled = ({type, status}: z.infer<typeof conditionSchema>) =>
    type === "Available" ? status !== "True" : ["Deleting", "ScalingUp"].includes(type) && status === "True";

  const describe = async (kind: string) => {
    const {items} = listSchema.parse(await api.get(`/apis/cluster.x-k8s.io/v1beta2/${kind}`));
    return items
      .flatMap(({metadata, status}) =>
        status.conditions.filter(isUnsettled).map(({type, message}) => `${kind}/${metadata.name}: ${type}: ${message}`)
      )
      .slice(0, MAX_LISTED);
  };
  return (await Promise.all(["machines", "machinesets", "clusters"].map(describe))).flat().join("\n");
}
