import {readFileSync, statSync} from "node:fs";
import {join, resolve} from "node:path";
import {setTimeout as sleep} from "node:timers/promises";
import {afterAll, beforeAll, expect, inject, test} from "vitest";
import {type LabManagementCluster, startLabManagementCluster} from "../../lab/cluster-api.js";
import {openWorkspace, waitUntil} from "../../lab/processes.js";
import {createWorkloadClusters, installClusterClass, readFleetAvailability} from "../../lab/workload-clusters.js";
import type {ClusterRemediation} from "../../src/lib/operations/cluster-assessment.js";
import {inferScenarioFromSnapshot, parseClusterSnapshot} from "../../src/lib/operations/health-check/snapshot.js";
import {findLargestClusterDemand, plan} from "../../src/lib/plan/plan.js";
import {headroom} from "../headroom.js";
import {catalog, verify} from "../library.js";
import {installRelease} from "./capi-releases.js";
import {type Node, startNode} from "./node.js";

const workspace = openWorkspace(20);
const file = join(workspace.folder, "headroom-cluster.txt");
const fleet = {clusters: 2, machines: 6};
const OLD = "v1.8.5";
/** A flag of that version, which v1.9 renamed. */
const OLD_FLAG = "--clustercachetracker-concurrency=20";
const QUOTA = 64 * 2 ** 20;
let laboratory: LabManagementCluster;
let node: Node;
let text = "";
let seconds = 0;

/** A cluster that manages itself, with an old Cluster API, two pods without a leader, and an etcd that is two thirds full. */
beforeAll(async () => {
  if (inject("leftOut")) return;
  laboratory = await startLabManagementCluster(workspace);
  const {apiServer, etcd} = laboratory.kubernetes;
  const {api} = apiServer;
  node = await startNode(laboratory, QUOTA);
  await node.run(`sh ${resolve("data/verify/headroom-cluster.sh")} --print role --user reader | kubectl apply -f -`);
  await installClusterClass(api, workspace.signal);
  await createWorkloadClusters(api, {from: 0, to: fleet.clusters}, {controlPlaneMachines: 1, workers: 2});
  await waitUntil(async () => (await readFleetAvailability(api)).machines === fleet.machines, workspace.signal);
  const counted = sleep(70_000); // an API server counts its objects once a minute
  await installRelease(laboratory, node, OLD);
  await addToCore(OLD_FLAG, "--leader-elect=false");
  await node.run("kubectl -n capi-system scale deployment capi-controller-manager --replicas 2");
  await addNodes("control-plane", 3, 4, 16);
  const owner = await node.run(
    "kubectl -n fleet-0000 get kubeadmcontrolplanes -o 'jsonpath={.items[0].metadata.name}'"
  );
  await node.run(
    `kubectl annotate nodes --all cluster.x-k8s.io/cluster-namespace=fleet-0000 cluster.x-k8s.io/owner-name=${owner}`
  );
  while ((await etcd.client.size()).total < (2 / 3) * QUOTA) await etcd.client.put("history", "x".repeat(1e6));
  await counted;
  const began = Date.now();
  await readAsReader(`PATH=${node.programs}:${process.env.PATH}`); // with its real pause
  seconds = (Date.now() - began) / 1_000;
  text = readFileSync(file, "utf8");
});
afterAll(() => workspace.close());

function readAsReader(variables = "") {
  const kubeconfig = laboratory.kubernetes.apiServer.kubeconfig("reader");
  return node.run(`KUBECONFIG=${kubeconfig} ${variables} sh ${resolve("data/verify/headroom-cluster.sh")}`);
}

function addToCore(...args: string[]) {
  const patch = args.map((value) => ({op: "add", path: "/spec/template/spec/containers/0/args/-", value}));
  return node.run(
    `kubectl -n capi-system patch deployment capi-controller-manager --type json -p '${JSON.stringify(patch)}'`
  );
}

/** Has so many nodes of a role, all of one size. */
async function addNodes(role: string, count: number, vcpu: number, memoryGiB: number): Promise<void> {
  const {api} = laboratory.kubernetes.apiServer;
  const status = {capacity: {cpu: String(vcpu), memory: `${memoryGiB * 1_024_000}Ki`, "ephemeral-storage": "100Gi"}};
  for (let number = 1; number <= count; number++) {
    const metadata = {name: `secret-host-${role}-${number}`, labels: {[`node-role.kubernetes.io/${role}`]: ""}};
    await api.apply({apiVersion: "v1", kind: "Node", metadata});
    const patch = {method: "PATCH", body: {status}, contentType: "application/merge-patch+json"};
    expect((await api.call(`/api/v1/nodes/${metadata.name}/status`, patch)).status).toBe(200);
  }
}

test.skipIf(inject("leftOut"))("headroom-cluster.sh tells the fleet and the nodes, and names nobody", () => {
  const own = parseClusterSnapshot(text);
  const {clusters, machines, controlPlaneMachines} = inferScenarioFromSnapshot(own, verify().queries, catalog);
  expect({clusters, machines, controlPlaneMachines}).toEqual({...fleet, controlPlaneMachines: 1});
  expect(own.nodes).toMatchObject([{nodes: 3, role: "control-plane", vcpu: 4}]);
  expect(own.unread).toEqual(["resource usage from metrics-server"]);
  expect(own.managers.map(({version}) => version)).toEqual([OLD, OLD, OLD]);
  expect(text).not.toMatch(/secret-host|fleet-000|laboratory|127[.]0[.]0[.]1/);
  expect(statSync(join(workspace.folder, "headroom-cluster.txt")).size).toBeLessThan(20_000);
  expect(seconds).toBeLessThan(60);
});

test.skipIf(inject("leftOut"))("a plan from the file has the demand that was measured", () => {
  const own = parseClusterSnapshot(text);
  const demand = findLargestClusterDemand(plan(inferScenarioFromSnapshot(own, verify().queries, catalog), catalog));
  const memory = own.answers.get("api-memory");
  const measured = memory && "samples" in memory ? (memory.samples[0]?.value ?? 0) / 1e9 : 0;
  expect(measured).toBeGreaterThan(0.1);
  expect(demand?.apiServerMemoryGB.likely).toBeCloseTo(measured, 2);
});

/** What the command line says to change in the cluster of the file, for a fleet that needs more than the defaults. */
function stepsOfFile(): ClusterRemediation[] {
  const planned = "--clusters 400 --machines 8000 --sync-period-min 1 --format json".split(" ");
  const {stdout} = headroom("verify", "--cluster", file, ...planned);
  return JSON.parse(stdout).cluster.mends;
}

test.skipIf(inject("leftOut"))(
  "every step of what to change is followed in its order, and all managers run at the end",
  {retry: 0},
  async () => {
    const {kubernetes, clusterApi} = laboratory;
    const steps = stepsOfFile();
    expect(steps.flatMap(({setting, command}) => (command ? setting.replace(/ --.*/, "") : []))).toEqual([
      ...["etcd", "--quota-backend-bytes", "--quota-backend-bytes", "--leader-elect", "Cluster API"],
      ...["--kube-api-qps", "--kube-api-qps"]
    ]);
    for (const {command, setting, value} of steps) {
      const [count = 0, vcpu = 0, memoryGiB = 0] = Array.from(value.match(/\d+/g) ?? [], Number);
      if (command) await node.run(command);
      else if (["worker", "control-plane"].includes(setting)) await addNodes(setting, count, vcpu, memoryGiB);
    }

    expect((await kubernetes.etcd.client.size()).total).toBeLessThan(QUOTA / 2);
    const metrics = await (await fetch(`${kubernetes.etcd.address}/metrics`)).text();
    expect(Number(/^etcd_server_quota_backend_bytes (\S+)/m.exec(metrics)?.[1])).toBe(8 * 2 ** 30);
    const kept = "{.items[0].spec.kubeadmConfigSpec.clusterConfiguration.etcd.local.extraArgs}";
    expect(JSON.parse(await node.run(`kubectl -n fleet-0000 get kubeadmcontrolplanes -o 'jsonpath=${kept}'`))).toEqual([
      {name: "quota-backend-bytes", value: "8589934592"}
    ]);

    const patched = steps.slice(-2).map(({value}) => `--kube-api-qps=${value.split(" ")[0]}`);
    const expected = {core: patched[0], cabpk: patched[1], kcp: "--leader-elect"}; // which the laboratory itself never gives
    for (const name of ["core", "kcp", "cabpk"] as const)
      expect(readFileSync(`/proc/${clusterApi[name].pid}/cmdline`, "utf8").split("\0")).toContain(expected[name]);
    // Before the fleet changes: an API server counts each kind at its own time, so that a new cluster is there in parts.
    await readAsReader();
    expect(stepsOfFile().filter(({command}) => command)).toEqual([]);
    // They work as well: a cluster of a class comes up.
    const {api} = kubernetes.apiServer;
    await createWorkloadClusters(api, {from: 2, to: 3}, {controlPlaneMachines: 1, workers: 1});
    await node.run(
      "kubectl -n fleet-0002 wait cluster/fleet-0002 --for condition=ControlPlaneInitialized --timeout 3m"
    );

    await expect(addToCore(OLD_FLAG)).rejects.toThrow(/unknown flag: --clustercachetracker-concurrency/);
  }
);
