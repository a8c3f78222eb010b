import {spawnSync} from "node:child_process";
import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {explain} from "../../src/lib/analyses/explain/explain.js";
import {providers} from "../../src/lib/inputs/catalog/vocabulary.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {withoutOrder} from "../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {checkProviderLimits} from "../../src/operations/checklists/provider-checks.js";
import {catalog, operations} from "../support/library.js";
import {tempDirForFile} from "../support/temporary.js";

const listChecks = (input: ScenarioInput) => checkProviderLimits(plan(input, catalog), catalog);
/** Finds a provider limit check or an account quota by its ID. */
function check(input: ScenarioInput, id: string) {
  const quota = plan(input, catalog).quotas.find((candidate) => candidate.id === id);
  const found = listChecks(input).find((row) => row.id === id);
  return quota ? {limit: quota.label, status: quota.status, demand: {value: quota.demand}} : found;
}

describe("provider limit checks", () => {
  test("report Prism Central's VM limit as `tight` when reached and `over` when exceeded", () => {
    expect(check({clusters: 20, machines: 400}, "nutanix/vms")?.status).toBe("ok");
    expect(
      check({vmManagerScope: "management-cluster", clusters: 600, machines: 12_500, layout: "single"}, "nutanix/vms")
        ?.status
    ).toBe("tight");
    expect(
      check({vmManagerScope: "management-cluster", clusters: 600, machines: 12_501, layout: "single"}, "nutanix/vms")
        ?.status
    ).toBe("over");
  });

  test("select the Prism Central size by VM count", () => {
    const size = (machines: number) => check({clusters: 20, machines}, "prism-central/size")?.limit;
    expect([500, 501, 2_000, 2_001].map(size)).toEqual([
      "Prism Central size in the NKP guide: Small (default)",
      "Prism Central size in the NKP guide: Large",
      "Prism Central size in the NKP guide: Large",
      "Prism Central size in the NKP guide: X-Large or multiple instances"
    ]);
  });

  test("compare the cluster count with the NKP edition's limit", () => {
    expect(check({clusters: 5, edition: "starter"}, "edition/starter")?.status).toBe("tight");
    expect(check({clusters: 6, edition: "starter"}, "edition/starter")?.status).toBe("over");
    expect(check({clusters: 6}, "edition/starter")).toBeUndefined();
    expect(check({clusters: 60, edition: "pro"}, "edition/pro")).toMatchObject({
      status: "over",
      limit: "NKP Pro"
    });
    expect(check({clusters: 300, edition: "ultimate"}, "edition/ultimate")?.status).toBe("look");
  });

  test("apply each cloud's own limits and no Nutanix limits", () => {
    const aws: ScenarioInput = {clusters: 101, provider: "aws", controlPlaneMachines: 0};
    expect(check(aws, "aws/eks-clusters")?.status).toBe("over");
    expect(check(aws, "aws/prefix-delegation")?.status).toBe("look");
    expect(listChecks(aws).filter(({id}) => /nutanix|prism|edition/.test(id))).toEqual([]);
    const azure: ScenarioInput = {clusters: 10, machines: 60_000, provider: "azure", controlPlaneMachines: 0};
    expect(check(azure, "azure/nodes")?.status).toBe("over");
    expect(check({clusters: 100, provider: "gcp", managedControlPlane: true}, "gcp/etcd")?.status).toBe("ok");
  });

  test("compare the plan with OpenStack's default project quotas", () => {
    const few: ScenarioInput = {clusters: 3, machines: 7, provider: "openstack"};
    expect(check(few, "openstack/instances")).toMatchObject({status: "tight", demand: {value: 10}});
    expect(check({...few, machines: 8}, "openstack/instances")?.status).toBe("over");
    expect(check({clusters: 11, machines: 40, provider: "openstack"}, "openstack/routers")?.status).toBe("over");
    // Each cluster, including the management cluster, has two security groups. The project already has one.
    expect(check(few, "openstack/security-groups")).toMatchObject({status: "tight", demand: {value: 9}});
    expect(check(few, "openstack/cores")?.status).toBe("over");
  });

  test("count all clusters in a region against its shared OpenStack quotas", () => {
    const fleet = {
      clusters: 900,
      machines: 20_000,
      provider: "openstack",
      platform: "cluster-api",
      minManagementClusters: 2
    } as const;
    const demands = (input: ScenarioInput) =>
      ["instances", "ports", "routers", "floating-ips"].map(
        (id) => check({...fleet, ...input}, `openstack/${id}`)?.demand?.value
      );
    expect(plan(fleet, catalog).management.clusters).toBeGreaterThan(1);
    const nodes = 2 * (3 + 2); // Each of two management clusters has three control plane nodes and two workers.
    // A cluster also has ports for its router, its load balancer and DHCP.
    expect(demands({})).toEqual([20_000 + nodes, 20_000 + nodes + 3 * (900 + 2), 900 + 2, 900 + 2]);
    const regions = [
      {name: "a", share: 0.25},
      {name: "b", share: 0.75}
    ];
    // Region b has the larger management cluster, whose standby controllers need a third worker.
    const instances = 15_000 + 3 + 3;
    expect(demands({regions})).toEqual([instances, instances + 3 * (675 + 1), 675 + 1, 675 + 1]);
  });

  test("compare the machine count with the limit of one vCenter", () => {
    const statusAt = (machines: number) =>
      check(
        {vmManagerScope: "management-cluster", clusters: 2_000, machines, provider: "vsphere", layout: "single"},
        "vsphere/vms"
      )?.status;
    expect([statusAt(39_999), statusAt(40_001)]).toEqual(["tight", "over"]);
  });

  test("skip managed service limits for self-managed control planes", () => {
    const selfManaged: ScenarioInput = {clusters: 101, provider: "aws"};
    expect(check(selfManaged, "aws/eks-clusters")).toBeUndefined();
    expect(check(selfManaged, "aws/enis")?.status).toBe("look");
    expect(check({clusters: 100, provider: "gcp", controlPlaneMachines: 0}, "gcp/etcd")).toBeUndefined();
    const profile = {name: "a", clusters: 60, controlPlaneMachines: 3, workers: 2, machineDeployments: 1} as const;
    const classes = [profile, {...profile, name: "b", controlPlaneMachines: 0}] as const;
    expect(check({provider: "aws", classes}, "aws/eks-clusters")?.status).toBe("ok");
    expect(check({provider: "aws", classes: [profile]}, "aws/eks-clusters")).toBeUndefined();
  });

  test("count only managed clusters against a managed service's limits", () => {
    const profile = {machineDeployments: 1, clusters: 40, controlPlaneMachines: 3, workers: 30} as const;
    const edge = {...profile, name: "edge", clusters: 60, controlPlaneMachines: 0, workers: 3} as const;
    const classes = [{...profile, name: "prod"}, {...profile, name: "dev", clusters: 200}, edge];
    const fleet: ScenarioInput = {provider: "aws", classes};
    const demands = (input: ScenarioInput) =>
      ["aws/eks-clusters", "aws/node-group"].map((id) => check({...fleet, ...input}, id)?.demand?.value);
    expect(demands({})).toEqual([60, 3]);
    expect(check(fleet, "aws/eks-clusters")?.status).toBe("ok");
    const regions = [
      {name: "a", share: 0.25},
      {name: "b", share: 0.75}
    ];
    expect(demands({regions})).toEqual([45, 3]);
    expect(demands({classes: [...classes, {...edge, name: "shop", clusters: 50, workers: 9}]})).toEqual([110, 9]);
    expect(check({...fleet, provider: "azure"}, "azure/clusters")?.demand?.value).toBe(60);
    expect(check({...fleet, hostedControlPlanes: "hypershift"}, "aws/eks-clusters")).toBeUndefined();
  });

  test("compare required with available IP addresses, or ask for a manual check if none are entered", () => {
    const input: ScenarioInput = {clusters: 10, machines: 100};
    expect(check(input, "nutanix/addresses")?.status).toBe("look");
    expect(check({...input, ipAddresses: 300}, "nutanix/addresses")?.status).toBe("tight");
    expect(check({...input, ipAddresses: 299}, "nutanix/addresses")?.status).toBe("over");
  });

  test("pass for a tiny fleet and fail for a huge fleet, for every automatically checked limit", () => {
    const largestFleet = {
      machines: 2_000_000,
      layout: "single",
      prismConcurrency: 1_000,
      ipAddresses: 1,
      vmManagerScope: "management-cluster"
    } as const;
    const smallestFleet = {clusters: 1, machines: 1, prismConcurrency: 1, ipAddresses: 1e6} as const;
    const managed = {controlPlaneMachines: 0, managedControlPlane: true} as const;
    const comparedLimits = catalog.providerLimits.filter(({against}) => against);
    expect(comparedLimits.length).toBeGreaterThan(10);
    for (const {id, provider, managed: part, remedy} of comparedLimits) {
      const controlPlaneInput = part === "none" ? {} : managed;
      const status = (fleet: ScenarioInput) => check({...fleet, ...controlPlaneInput, provider}, id)?.status;
      // On Hetzner, 550 API calls are used before the first cluster exists.
      const quota = id === "hetzner/api-calls" ? 3_600 : 500;
      // Some default quotas are too small for even one cluster.
      const quotaInput = remedy && {quota: {[id]: quota}, quotaEach: {[id]: 1}};
      expect([id, status({...smallestFleet, ...quotaInput})]).toEqual([id, "ok"]);
      expect([id, ...[1, 50_000].map((clusters) => status({...largestFleet, ...quotaInput, clusters}))]).toContain(
        "over"
      );
    }
  });

  test("show numbers that match the plan's formula explanations", () => {
    const profile = {clusters: 150, workers: 5, machineDeployments: 1} as const;
    const classes = [0, 0, 3].map((machines, index) => ({
      ...profile,
      name: `kind ${index}`,
      controlPlaneMachines: machines
    }));
    const regions = ["a", "b"].map((name) => ({name, share: 0.5}));
    for (const provider of providers)
      for (const fleet of [{clusters: 300}, {clusters: 300, controlPlaneMachines: 0}, {classes, regions}]) {
        const planned = plan({...fleet, provider}, catalog);
        for (const {demand} of checkProviderLimits(planned, catalog))
          if (demand) expect(explain(withoutOrder(planned), catalog, demand.path).value).toBeCloseTo(demand.value, 6);
      }
  });
});

const directory = tempDirForFile();

/** Writes the files and runs promtool. Returns its output on failure, or an empty string. */
function promtool(args: readonly string[], files: Readonly<Record<string, string>>): string {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  const {status, stdout, stderr, error} = spawnSync("promtool", args, {cwd: directory, encoding: "utf8"});
  return status === 0 ? "" : `${error?.message ?? ""}${stdout}${stderr}`;
}

describe("operations queries", () => {
  test("are valid PromQL according to promtool", () => {
    const rules = operations.queries.map(({id, expr}) => ({record: `headroom:${id.replaceAll("-", "_")}`, expr}));
    const text = JSON.stringify({groups: [{name: "queries", rules}]});
    expect(promtool(["check", "rules", "queries.yaml"], {"queries.yaml": text})).toBe("");
  });
});
