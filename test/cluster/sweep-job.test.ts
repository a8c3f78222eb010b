import {afterAll, beforeAll, describe, expect, test} from "vitest";
import {type KubernetesApiClient, type KubernetesManifest, startLabControlPlane} from "../../lab/kubernetes.js";
import {openWorkspace, waitUntil} from "../../lab/processes.js";
import {buildSweepJobManifest} from "../../src/cli/sweep.js";
import {tables} from "../support/config-context.js";

const workspace = openWorkspace(10);
const NAMESPACE = "/namespaces/default";
let api: KubernetesApiClient;

beforeAll(async () => {
  ({api} = (await startLabControlPlane(workspace)).apiServer);
});
afterAll(() => workspace.close());

interface Pods {
  readonly items: readonly {
    readonly metadata: {readonly name: string; readonly annotations: Readonly<Record<string, string>>};
    readonly status: {readonly phase: string};
  }[];
}
interface Job {
  readonly status: {
    readonly completedIndexes?: string;
    readonly conditions?: readonly {readonly type: string; readonly status: string}[];
  };
}

const pods = async () => ((await api.get(`/api/v1${NAMESPACE}/pods`)) as Pods).items;

/** Marks every pending pod as succeeded, as a kubelet would. */
async function succeed(): Promise<void> {
  for (const {metadata, status} of await pods()) {
    if (status.phase !== "Pending") continue;
    await api.call(`/api/v1${NAMESPACE}/pods/${metadata.name}/status`, {
      method: "PATCH",
      body: {status: {phase: "Succeeded"}},
      contentType: "application/merge-patch+json"
    });
  }
}

describe("the sweep Job on a real API server", () => {
  test("gives each pod a shard index and completes when all shards succeed", async () => {
    const grid = {axes: [], fixed: {clusters: 60}};
    const job = buildSweepJobManifest(
      {grid, format: "csv", shards: 3, parallelism: 2, image: "registry.example/headroom", claim: "headroom-sweep"},
      tables
    );
    const {warnings} = await api.apply(job as KubernetesManifest);
    expect(warnings).toEqual([]);
    await waitUntil(async () => (await pods()).length === 2, workspace.signal);
    const indexes = (await pods()).map(
      ({metadata}) => metadata.annotations["batch.kubernetes.io/job-completion-index"]
    );
    expect(indexes.sort()).toEqual(["0", "1"]);
    let status: Job["status"] = {};
    await waitUntil(async () => {
      await succeed();
      ({status} = (await api.get(`/apis/batch/v1${NAMESPACE}/jobs/headroom-sweep`)) as Job);
      return status.conditions?.some(({type, status: is}) => type === "Complete" && is === "True") === true;
    }, workspace.signal);
    expect(status.completedIndexes).toBe("0-2");
  }, 120_000);
});
