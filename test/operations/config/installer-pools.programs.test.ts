// Runs the NKP setup script against a fake nkp, and compares the VMs that it requests with the BOM.

import {readFileSync} from "node:fs";
import {join} from "node:path";
import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../../src/lib/analyses/bom/bom.js";
import {sumBomLines} from "../../../src/lib/analyses/bom/groups.js";
import {USD} from "../../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {initialExampleScenario, scaleTierPresets} from "../../../src/lib/inputs/scenario/scale-tiers.js";
import {listInstallerNodePools} from "../../../src/operations/config/installer-pools.js";
import {listConfigNotices} from "../../../src/operations/config/notices.js";
import {pricedContextFor} from "../../support/priced-context.js";
import {tempDirForFile} from "../../support/temporary.js";
import {createFleetFolder, type FleetFolder} from "./fake-programs.js";

const parent = tempDirForFile();

/** Runs up.sh twice, so that a pool that is created again fails the test. */
function install(input: ScenarioInput): FleetFolder {
  const fleet = createFleetFolder(parent, input, [], pricedContextFor);
  expect(fleet.run("./up.sh && ./up.sh")).toMatchObject({status: 0, stderr: ""});
  return fleet;
}

function readRequestedPools(fleet: FleetFolder): {vms: number; vcpu: number; memoryGiB: number}[] {
  const sizes = fleet
    .calls(/nkp create/)
    .join("\n")
    .matchAll(/replicas (\d+) \S+vcpus (\d+) \S+memory (\d+)/g);
  return [...sizes].map(([, vms, vcpu, memory]) => ({vms: Number(vms), vcpu: Number(vcpu), memoryGiB: Number(memory)}));
}

describe.each(scaleTierPresets)("NKP node pools for the $label preset", ({input}) => {
  test.each(["own", "shared"] as const)("add up to the BOM, except for dedicated etcd (etcdNodes: %s)", (etcdNodes) => {
    const {plan} = pricedContextFor({...input, etcdNodes});
    const lines = buildBom(plan, {currency: USD}).lines.filter(
      ({managementCluster, tier}) => managementCluster && tier !== "etcd"
    );
    const requested = readRequestedPools(install({...input, etcdNodes}));
    const pools = Array.from({length: plan.management.clusters}, () => requested).flat();

    expect(pools).toHaveLength(lines.length);
    expect(sumBomLines(lines)).toMatchObject({
      vms: sum(pools, ({vms}) => vms),
      vcpu: sum(pools, ({vms, vcpu}) => vms * vcpu),
      memoryGiB: sum(pools, ({vms, memoryGiB}) => vms * memoryGiB)
    });
  });

  test("divide the BOM's storage between a root disk of at least NKP's default size and volumes", () => {
    const context = pricedContextFor(input);
    const {provisioned, selectedClusterId} = context.plan;
    for (const {role, rootDisk, dataDisk} of listInstallerNodePools(context)) {
      const line = provisioned?.lines.find(({lineId}) => lineId === `${selectedClusterId}-${role}`);
      expect(rootDisk.sizeGiB, role).toBeGreaterThanOrEqual(80);
      expect(rootDisk.sizeGiB + (dataDisk?.sizeGiB ?? 0), role).toBe(line?.disk?.sizeGiB.plan);
    }
  });
});

describe("up.sh for NKP", () => {
  test("labels the nodes of an added pool", () => {
    const [call = ""] = install({clusters: 15, observabilityNodes: "own"}).calls(/patch machinedeployment/);
    const patch = JSON.parse(call.slice(call.indexOf("{")));
    expect(patch.spec.template.metadata.labels).toEqual({"node-role.kubernetes.io/observability": ""});
  });

  test("stops if the installer has not moved the Cluster object", () => {
    const fleet = install({clusters: 15, observabilityNodes: "own"});
    fleet.setClusterState("clusters", "", "management_cluster_name");
    expect(fleet.run("./up.sh")).toMatchObject({status: 1, stderr: expect.stringContaining("Expected one Cluster")});
  });

  test("backs up the stacked etcd even if the BOM has dedicated etcd", () => {
    const {folder} = install({clusters: 15, etcdNodes: "own"});
    expect(readFileSync(join(folder, "management/etcd-snapshot.yaml"), "utf8")).toContain("https://127.0.0.1:2379");
  });

  test("comes with a warning that names the tiers it does not build", () => {
    const findWarning = (input: ScenarioInput) =>
      listConfigNotices(pricedContextFor(input)).find(({code}) => code === "installer-omits-tiers")?.message;
    expect(findWarning(initialExampleScenario)).toMatch(/Dedicated etcd, Fleet controller, Thanos/);
    expect(findWarning({clusters: 15, etcdNodes: "own", platform: "nkp-starter"})).toContain(": Dedicated etcd.");
    expect(findWarning({...initialExampleScenario, platform: "argo-cd"})).toBeUndefined();
    expect(findWarning({clusters: 15})).toBeUndefined();
  });
});

describe("250 pods per node", () => {
  const create = () => createFleetFolder(parent, {overrides: {"rule/node-pods": 250}}, [], pricedContextFor);

  test("is set on every worker pool, and keeps other kubelet settings", () => {
    const fleet = create();
    fleet.setClusterState("topology", 'md-0 workerConfig\nmetrics workerConfig {"podPidsLimit":4096}\n', "hub");
    expect(fleet.run("./up.sh", {MANAGEMENT_CLUSTER_NAME: "hub"})).toMatchObject({status: 0, stderr: ""});

    const pools = "/spec/topology/workers/machineDeployments";
    expect(fleet.calls(/patch .*maxPods/).flatMap((call) => JSON.parse(call.slice(call.indexOf("[{"))))).toEqual([
      {op: "add", path: `${pools}/0/variables/overrides/0/value/kubeletConfiguration`, value: {maxPods: 250}},
      {op: "add", path: `${pools}/1/variables/overrides/0/value/kubeletConfiguration/maxPods`, value: 250}
    ]);
  });
});
