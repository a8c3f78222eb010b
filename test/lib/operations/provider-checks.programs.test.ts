import {spawnSync} from "node:child_process";
import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {expect, test} from "vitest";
import {operationsPage} from "../../../src/lib/catalog/load.js";
import {providers} from "../../../src/lib/catalog/vocabulary.js";
import {providerChecks} from "../../../src/lib/operations/checklists/provider-checks.js";
import {explain} from "../../../src/lib/plan/explain.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {catalog, library, operations} from "../../library.js";
import {folderOfFile} from "../../temporary.js";

const tables = operationsPage(library);
const checksOf = (input: ScenarioInput) => providerChecks(plan(input, catalog), tables, catalog);
/** A limit of the provider, or a quota of an account. */
function check(input: ScenarioInput, id: string) {
  const quota = plan(input, catalog).quotas.find((one) => one.id === id);
  const found = checksOf(input).find((row) => row.id === id);
  return quota ? {limit: quota.label, status: quota.status, demand: {value: quota.demand}} : found;
}

test("providerChecks(plan) holds machines against Prism Central, at its limit and beyond", () => {
  expect(check({clusters: 20, machines: 400}, "nutanix/vms")?.status).toBe("ok");
  expect(check({clusters: 600, machines: 12_500, layout: "single"}, "nutanix/vms")?.status).toBe("tight");
  expect(check({clusters: 600, machines: 12_501, layout: "single"}, "nutanix/vms")?.status).toBe("over");
});

test("providerChecks(plan) picks the size of Prism Central by VMs, not by tier", () => {
  const size = (machines: number) => check({clusters: 20, machines}, "prism-central/size")?.limit;
  expect([500, 501, 2_000, 2_001].map(size)).toEqual([
    "Prism Central: Small (default)",
    "Prism Central: Large",
    "Prism Central: Large",
    "Prism Central: X-Large or multiple instances"
  ]);
});

test("providerChecks(plan) holds the fleet, or the largest management cluster, against editions", () => {
  expect(check({clusters: 5, edition: "starter"}, "edition/starter")?.status).toBe("tight");
  expect(check({clusters: 6, edition: "starter"}, "edition/starter")?.status).toBe("over");
  expect(check({clusters: 6}, "edition/starter")).toBeUndefined();
  expect(check({clusters: 60, edition: "pro"}, "edition/pro")).toMatchObject({
    status: "over",
    limit: "NKP Pro"
  });
  expect(check({clusters: 300, edition: "ultimate"}, "edition/ultimate")?.status).toBe("look");
});

test("providerChecks(plan) knows the limits of each provider, and nothing of Prism Central elsewhere", () => {
  const aws: ScenarioInput = {clusters: 101, provider: "aws", controlPlaneMachines: 0};
  expect(check(aws, "aws/eks-clusters")?.status).toBe("over");
  expect(check(aws, "aws/prefix-delegation")?.status).toBe("look");
  expect(checksOf(aws).filter(({id}) => /nutanix|prism|edition/.test(id))).toEqual([]);
  const azure: ScenarioInput = {clusters: 10, machines: 60_000, provider: "azure", controlPlaneMachines: 0};
  expect(check(azure, "azure/nodes")?.status).toBe("over");
  expect(check({clusters: 100, provider: "gcp", managedControlPlane: true}, "gcp/etcd")?.status).toBe("ok");
});

test("providerChecks(openstack) holds the default quotas of a project against the plan", () => {
  const few: ScenarioInput = {clusters: 3, machines: 7, provider: "openstack"};
  expect(check(few, "openstack/instances")).toMatchObject({status: "tight", demand: {value: 10}});
  expect(check({...few, machines: 8}, "openstack/instances")?.status).toBe("over");
  expect(check({clusters: 11, machines: 40, provider: "openstack"}, "openstack/routers")?.status).toBe("over");
  expect(check(few, "openstack/security-groups")).toMatchObject({status: "tight", demand: {value: 9}}); // 2 each with the management cluster, beside 1
  expect(check(few, "openstack/cores")?.status).toBe("over");
});

test("providerChecks(openstack) counts all management clusters of a region with what they make, since they share its quotas", () => {
  const fleet = {clusters: 900, machines: 20_000, provider: "openstack", platform: "cluster-api"} as const;
  const demands = (input: ScenarioInput) =>
    ["instances", "ports", "routers", "floating-ips"].map(
      (id) => check({...fleet, ...input}, `openstack/${id}`)?.demand?.value
    );
  expect(plan(fleet, catalog).management.clusters).toBeGreaterThan(1);
  const nodes = 2 * (3 + 2); // of two management clusters: control plane and workers
  expect(demands({})).toEqual([20_000 + nodes, 20_000 + nodes, 900 + 2, 900 + 2]);
  const regions = [
    {name: "a", share: 0.25},
    {name: "b", share: 0.75}
  ];
  expect(demands({regions})).toEqual([15_000 + nodes, 15_000 + nodes, 675 + 2, 675 + 2]);
});

test("providerChecks(vsphere) holds machines against one vCenter", () => {
  const at = (machines: number) =>
    check({clusters: 2_000, machines, provider: "vsphere", layout: "single"}, "vsphere/vms")?.status;
  expect([at(39_999), at(40_001)]).toEqual(["tight", "over"]);
});

test("providerChecks(plan) leaves limits of managed services apart where the control planes are one's own", () => {
  const own: ScenarioInput = {clusters: 101, provider: "aws"};
  expect(check(own, "aws/eks-clusters")).toBeUndefined();
  expect(check(own, "aws/enis")?.status).toBe("look");
  expect(check({clusters: 100, provider: "gcp", controlPlaneMachines: 0}, "gcp/etcd")).toBeUndefined();
  const kind = {name: "a", clusters: 60, controlPlaneMachines: 3, workers: 2, machineDeployments: 1} as const;
  const classes = [kind, {...kind, name: "b", controlPlaneMachines: 0}] as const;
  expect(check({provider: "aws", classes}, "aws/eks-clusters")?.status).toBe("ok");
  expect(check({provider: "aws", classes: [kind]}, "aws/eks-clusters")).toBeUndefined();
});

test("providerChecks(plan) counts for a managed service only the clusters that it runs", () => {
  const kind = {machineDeployments: 1, clusters: 40, controlPlaneMachines: 3, workers: 30} as const;
  const edge = {...kind, name: "edge", clusters: 60, controlPlaneMachines: 0, workers: 3} as const;
  const classes = [{...kind, name: "prod"}, {...kind, name: "dev", clusters: 200}, edge];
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

test("providerChecks(plan) holds addresses against what is given, and asks where nothing is", () => {
  const input: ScenarioInput = {clusters: 10, machines: 100};
  expect(check(input, "nutanix/addresses")?.status).toBe("look");
  expect(check({...input, ipAddresses: 300}, "nutanix/addresses")?.status).toBe("tight");
  expect(check({...input, ipAddresses: 299}, "nutanix/addresses")?.status).toBe("over");
});

test("every limit that something of the plan is held against can be exceeded, and kept", () => {
  const most = {machines: 2_000_000, layout: "single", prismConcurrency: 1_000, ipAddresses: 1} as const;
  const least = {clusters: 1, machines: 1, prismConcurrency: 1, ipAddresses: 1e6} as const;
  const managed = {controlPlaneMachines: 0, managedControlPlane: true} as const;
  const held = catalog.providerLimits.filter(({against}) => against);
  expect(held.length).toBeGreaterThan(10);
  for (const {id, provider, managed: part, remedy} of held) {
    const of = part === "none" ? {} : managed;
    const status = (fleet: ScenarioInput) => check({...fleet, ...of, provider}, id)?.status;
    const quota = id === "hetzner/api-calls" ? 3_600 : 500; // of which 550 are taken before the first cluster
    const given = remedy && {quota: {[id]: quota}, quotaEach: {[id]: 1}}; // some defaults are too small for one cluster
    expect([id, status({...least, ...given})]).toEqual([id, "ok"]);
    expect([id, ...[1, 50_000].map((clusters) => status({...most, ...given, clusters}))]).toContain("over");
  }
});

test("every number of a check explains itself", () => {
  const kind = {clusters: 150, workers: 5, machineDeployments: 1} as const;
  const classes = [0, 0, 3].map((machines, at) => ({...kind, name: `kind ${at}`, controlPlaneMachines: machines}));
  const regions = ["a", "b"].map((name) => ({name, share: 0.5}));
  for (const provider of providers)
    for (const fleet of [{clusters: 300}, {clusters: 300, controlPlaneMachines: 0}, {classes, regions}]) {
      const planned = plan({...fleet, provider}, catalog);
      for (const {demand} of providerChecks(planned, tables, catalog))
        if (demand) expect(explain(planned, catalog, demand.path).value).toBeCloseTo(demand.value, 6);
    }
});

const directory = folderOfFile();

/** Writes a file beside the others, runs promtool, and gives what it said where it failed. */
function promtool(args: readonly string[], files: Readonly<Record<string, string>>): string {
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  const {status, stdout, stderr, error} = spawnSync("promtool", args, {cwd: directory, encoding: "utf8"});
  return status === 0 ? "" : `${error?.message ?? ""}${stdout}${stderr}`;
}

test("every query parses", () => {
  const rules = operations.queries.map(({id, expr}) => ({record: `headroom:${id.replaceAll("-", "_")}`, expr}));
  const text = JSON.stringify({groups: [{name: "queries", rules}]});
  expect(promtool(["check", "rules", "queries.yaml"], {"queries.yaml": text})).toBe("");
});
