// Runs the NKP setup script against a fake nkp, and compares the VMs that it requests with the BOM.

import {readdirSync, readFileSync} from "node:fs";
import {join} from "node:path";
import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {buildBom} from "../../../src/lib/analyses/bom/bom.js";
import {sumBomLines} from "../../../src/lib/analyses/bom/groups.js";
import {USD} from "../../../src/lib/common/text/currency.js";
import type {ScenarioInput} from "../../../src/lib/inputs/scenario/fields.js";
import {scaleTierPresets} from "../../../src/lib/inputs/scenario/scale-tiers.js";
import {listInstallerNodePools} from "../../../src/operations/config/installer-pools.js";
import {listConfigNotices} from "../../../src/operations/config/notices.js";
import {pricedContextFor} from "../../support/priced-context.js";
import {tempDirForFile} from "../../support/temporary.js";
import {xlOnNkp} from "../../support/xl.js";
import {createFleetFolder, type FleetFolder} from "./fake-programs.js";

const parent = tempDirForFile();

/** Runs up.sh twice, so that a pool that is created again fails the test. */
function install(input: ScenarioInput): FleetFolder {
  const fleet = createFleetFolder(parent, input, [], pricedContextFor);
  const step = /^\.\/up\.sh(?: mc1)?/m.exec(readFileSync(join(fleet.folder, "README.md"), "utf8"))?.[0];
  const {status, stderr} = fleet.run(`${step} && ${step}`);
  expect(status, stderr).toBe(0);
  return fleet;
}

function readRequestedPools(fleet: FleetFolder, call = /nkp create/): {vms: number; vcpu: number; memoryGiB: number}[] {
  const sizes = fleet
    .calls(call)
    .join("\n")
    .matchAll(/replicas (\d+) \S+vcpus (\d+) \S+memory (\d+)/g);
  return [...sizes].map(([, vms, vcpu, memory]) => ({vms: Number(vms), vcpu: Number(vcpu), memoryGiB: Number(memory)}));
}

describe.each(scaleTierPresets)("NKP node pools for the $label preset", ({input}) => {
  test.each(["own", "shared"] as const)("add up to the BOM, except for dedicated etcd (etcdNodes: %s)", (etcdNodes) => {
    const {plan} = pricedContextFor({...input, etcdNodes});
    const lines = buildBom(plan, {currency: USD}).lines.filter(
      ({managementCluster, tier}) => (managementCluster && tier !== "etcd") || tier === "thanos"
    );
    const requested = readRequestedPools(install({...input, etcdNodes}));
    // Only the first management cluster hosts Thanos, whose pools come last.
    const common = requested.slice(0, requested.length - lines.filter(({tier}) => tier === "thanos").length);
    const pools = [...requested, ...Array.from({length: plan.management.clusters - 1}, () => common).flat()];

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
    for (const {id, role, rootDisk, dataDisk} of listInstallerNodePools(context)) {
      const line = provisioned?.lines.find(({lineId}) => [id, `${selectedClusterId}-${role}`].includes(lineId));
      expect(rootDisk.sizeGiB, role).toBeGreaterThanOrEqual(80);
      // The BOM gives a Thanos querier only a boot disk.
      expect(rootDisk.sizeGiB + (dataDisk?.sizeGiB ?? 0), role).toBe(Math.max(80, line?.disk?.sizeGiB.plan ?? 0));
    }
  });
});

describe("up.sh for NKP", () => {
  test("labels the nodes of an added pool", () => {
    const [call = ""] = install({clusters: 15, observabilityNodes: "own"}).calls(/patch machinedeployment/);
    const patch = JSON.parse(call.slice(call.indexOf("{")));
    expect(patch.spec.template.metadata.labels).toEqual({"node-role.kubernetes.io/observability": ""});
  });

  test("gives the installer 60 minutes, unless the user passes another timeout", () => {
    const fleet = createFleetFolder(parent, {clusters: 15, controlPlaneMachines: 1}, [], pricedContextFor);
    fleet.run("./up.sh --timeout 90m");
    expect(fleet.calls(/--timeout 60m .*--timeout 90m --self-managed/)).toHaveLength(1);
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

  test("is followed by a README command that creates the fleet controller on the BOM", () => {
    const input = {clusters: 15, minManagementClusters: 2, fleetController: true};
    const fleet = install(input);
    const readme = readFileSync(join(fleet.folder, "README.md"), "utf8");
    const [command = "echo No command in the README >&2; false"] =
      /^\.\/cluster\.sh fleet-controller[^`]+/m.exec(readme) ?? [];
    const addresses = {CONTROL_PLANE_ENDPOINT_HOST: "10.0.0.10", LOAD_BALANCER_RANGE: "10.0.0.20-10.0.0.29"};
    const {status, stderr} = fleet.run(command, addresses);
    expect(status, stderr).toBe(0);

    const requested = readRequestedPools(fleet, /nkp create cluster nutanix --cluster-name fleet-controller/);
    const {lines} = buildBom(pricedContextFor(input).plan, {currency: USD});
    expect(requested).toHaveLength(2);
    expect(sumBomLines(lines.filter(({tier}) => tier === "fleet"))).toMatchObject({
      vms: sum(requested, ({vms}) => vms),
      vcpu: sum(requested, ({vms, vcpu}) => vms * vcpu),
      memoryGiB: sum(requested, ({vms, memoryGiB}) => vms * memoryGiB)
    });
  });

  test("comes with a warning that names the tiers it does not build", () => {
    const findWarning = (input: ScenarioInput) =>
      listConfigNotices(pricedContextFor(input)).find(({code}) => code === "installer-omits-tiers")?.message;
    expect(findWarning(xlOnNkp)).toContain(": Dedicated etcd.");
    expect(findWarning({clusters: 15, etcdNodes: "own", platform: "nkp-starter"})).toContain(": Dedicated etcd.");
    expect(findWarning({...xlOnNkp, platform: "argo-cd"})).toBeUndefined();
    expect(findWarning({clusters: 15})).toBeUndefined();
  });
});

describe("the NKP image registry", () => {
  const create = () => createFleetFolder(parent, {clusters: 15}, [], pricedContextFor);
  const withoutToken = {NUTANIX_REGISTRY_PASSWORD: ""};

  test("gets its token, which no file or trace contains", () => {
    const fleet = create();
    const {status, stdout, stderr} = fleet.run("bash -x ./up.sh");
    expect(status).toBe(0);
    expect(fleet.calls(/registry-username puller --nutanix-registry-password registry-token /)).toHaveLength(1);
    expect(stdout + stderr).not.toContain("registry-token");
    expect(fleet.run("grep -rl registry-token .")).toMatchObject({status: 1, stdout: ""});
  });

  test("requires a token before anything is created", () => {
    const fleet = create();
    expect(fleet.run("./up.sh", withoutToken)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("Missing: NUTANIX_REGISTRY_USERNAME and NUTANIX_REGISTRY_PASSWORD")
    });
    expect(fleet.calls(/--self-managed/)).toEqual([]);
  });

  test("needs no token on a release that has no flag for it", () => {
    const fleet = create();
    expect(fleet.run("./up.sh", {NKP_RELEASE: "2.17"}).status).toBe(0);
    expect(fleet.calls(/--nutanix-registry/)).toEqual([]);
  });

  test("can be a mirror, whose flags both scripts pass on", () => {
    const fleet = create();
    const mirror = "--registry-mirror-url=https://mirror.example.com";
    const addresses = {CONTROL_PLANE_ENDPOINT_HOST: "10.0.0.10", LOAD_BALANCER_RANGE: "10.0.0.20-10.0.0.29"};
    const commands = `./up.sh ${mirror} && ./cluster.sh a ${mirror} && ./cluster.sh b "" ${mirror} && ./cluster.sh c`;
    expect(fleet.run(commands, {...withoutToken, ...addresses})).toMatchObject({status: 0, stderr: ""});
    expect(fleet.calls(new RegExp(mirror))).toHaveLength(3);
  });
});

describe("monitors on NKP", () => {
  function createUnlicensed(platform: "nkp" | "nkp-starter"): FleetFolder {
    const fleet = createFleetFolder(parent, {clusters: 30, platform}, [], pricedContextFor);
    fleet.setClusterState("starter", "true", "management_cluster_name");
    return fleet;
  }

  test("are omitted on Starter", () => {
    const fleet = createUnlicensed("nkp-starter");
    expect(fleet.run("./up.sh")).toMatchObject({status: 0, stderr: ""});
    expect(readdirSync(join(fleet.folder, "management"))).toEqual(["etcd-snapshot.yaml", "objects.yaml"]);
  });

  test("are not applied before the license is added", () => {
    const fleet = createUnlicensed("nkp");
    expect(fleet.run("./up.sh", {LICENSE_WAIT_MINUTES: "0"})).toMatchObject({
      status: 1,
      stdout: expect.stringContaining("Add your Pro or Ultimate license")
    });
    expect(fleet.calls(/-f management$/)).toEqual([]);
  });

  test("are applied if the license is added during the wait", () => {
    const fleet = createUnlicensed("nkp");
    const addLicense = 'sleep() { rm "$STATE/management_cluster_name/starter"; }; export -f sleep';
    expect(fleet.run(`${addLicense}; ./up.sh`)).toMatchObject({status: 0, stderr: ""});
    expect(fleet.calls(/-f management$/)).toHaveLength(1);
  });
});

describe("nkp-overrides.sh", () => {
  const create = () => createFleetFolder(parent, {clusters: 600, prometheusRetentionDays: 365}, [], pricedContextFor);
  const patched = (fleet: FleetFolder) => fleet.calls(/ patch /).map((call) => /patch \S+\/(\S+)/.exec(call)?.[1]);

  test("overrides each application, and expands only a smaller volume", () => {
    const fleet = create();
    fleet.setClusterState("claims", "small 100Gi\nlarge 9000Gi");
    expect(fleet.run("./nkp-overrides.sh")).toMatchObject({status: 0, stderr: ""});
    expect(patched(fleet)).toEqual(["gatekeeper", "kube-prometheus-stack", "small"]);
  });

  test("keeps the user's own overrides, and says what to add", () => {
    const fleet = create();
    fleet.setClusterState("overrides-gatekeeper", "mine");
    expect(fleet.run("./nkp-overrides.sh")).toMatchObject({
      status: 0,
      stderr: expect.stringContaining("kommander/mine")
    });
    expect(patched(fleet)).toEqual(["kube-prometheus-stack"]);
  });
});

describe("centralized metrics on NKP", () => {
  const create = (input: ScenarioInput) => createFleetFolder(parent, input, [], pricedContextFor);

  test("need the management cluster's name before anything is created", () => {
    const fleet = create(xlOnNkp);
    expect(fleet.run("./up.sh")).toMatchObject({status: 1, stderr: expect.stringContaining("mc1 mc2 mc3")});
    expect(fleet.calls(/--self-managed/)).toEqual([]);
  });

  test("start Thanos Receive and the alerts of every workspace, but no second compactor", () => {
    const fleet = create(xlOnNkp);
    expect(fleet.run("./up.sh mc2").status).toBe(0);
    expect(fleet.calls(/apply .*mc2\/thanos-receive.yaml/)).toHaveLength(1);
    expect(fleet.calls(/helm template .*nameOverride=headroom-mixins/)).toHaveLength(1);
    expect(fleet.calls(/thanos.yaml|nodepool nutanix thanos-| mc2 /)).toEqual([]);
  });

  test("bring their own operator on Starter", () => {
    const fleet = create({clusters: 10, platform: "nkp-starter", centraliseMetrics: true});
    expect(fleet.run("./up.sh").status).toBe(0);
    expect(fleet.calls(/helm upgrade --install stack |apply .*(prometheus|thanos).yaml/)).toHaveLength(3);
  });
});

describe("250 pods per node", () => {
  const create = () => createFleetFolder(parent, {overrides: {"rule/node-pods": 250}}, [], pricedContextFor);

  test("is set on every worker pool, and keeps other kubelet settings", () => {
    const fleet = create();
    fleet.setClusterState("topology", 'md-0 workerConfig\nmetrics workerConfig {"podPidsLimit":4096}\n', "hub");
    expect(fleet.run("./up.sh", {MANAGEMENT_CLUSTER_NAME: "hub"})).toMatchObject({status: 0, stderr: ""});

    const pools = "/spec/capiCluster/topology/workers/machineDeployments";
    expect(fleet.calls(/patch .*maxPods/).flatMap((call) => JSON.parse(call.slice(call.indexOf("[{"))))).toEqual([
      {op: "add", path: `${pools}/0/variables/overrides/0/value/kubeletConfiguration`, value: {maxPods: 250}},
      {op: "add", path: `${pools}/1/variables/overrides/0/value/kubeletConfiguration/maxPods`, value: 250}
    ]);
  });

  test("is refused on NKP 2.17 before anything is created", () => {
    const fleet = create();
    expect(fleet.run("./up.sh", {NKP_RELEASE: "2.17"})).toMatchObject({
      status: 1,
      stderr: expect.stringContaining("Missing: NKP 2.18 or later")
    });
    expect(fleet.calls(/--self-managed/)).toEqual([]);
  });

  test("is refused for a cluster that an earlier release created", () => {
    const fleet = create();
    fleet.setClusterState("no-nkpclusters", "true", "management_cluster_name");
    expect(fleet.run("./up.sh")).toMatchObject({status: 1, stderr: expect.stringContaining("requires NKP 2.18")});
  });
});
