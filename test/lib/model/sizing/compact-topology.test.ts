import {sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {explain} from "../../../../src/lib/analyses/explain/explain.js";
import {analyzeZoneClusterAndRegionOutages} from "../../../../src/lib/analyses/failure/failure.js";
import {createSweepPlanner} from "../../../../src/lib/analyses/sweep/rows.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatScenarioQuery, parseScenarioQuery} from "../../../../src/lib/inputs/scenario/link.js";
import {withoutOrder} from "../../../../src/lib/model/plan/bom-plan.js";
import {type Plan, plan} from "../../../../src/lib/model/plan/plan.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {countManagementNodes} from "../../../../src/operations/config/bootstrap.js";
import {generateConfigFiles} from "../../../../src/operations/config/files.js";
import {listConfigNotices} from "../../../../src/operations/config/notices.js";
import {fleetContextFor} from "../../../support/fleet-context.js";
import {catalog, priceBook, pricedCatalog} from "../../../support/library.js";

const hetzner = await pricedCatalog("hetzner");
const compact = {managementTopology: "compact"} as const;
const startup = {clusters: 15, provider: "hetzner", platform: "flux"} as const;

const listNodes = ({bill}: Plan) =>
  bill.map(({role, nodes, vcpu, memoryGiB}) => [role, nodes.plan, vcpu.plan, memoryGiB.plan]);
const listTopologyNotices = (planned: Plan) => listNotices(planned).filter(({code}) => code.startsWith("compact-"));

describe("sizing a compact management cluster (three control plane nodes, no workers)", () => {
  test("sizes three nodes for the load with one node down", () => {
    // CPU: (3.88 shared / 2 + 0.65 for the control plane) / 80% + 0.835 per node = 4.07.
    // Memory: (7.51 shared / 2 + 2.04 API server + 0.33 etcd) / 80% + 2.82 per node = 10.5.
    expect(listNodes(plan({...startup, ...compact}, catalog))).toEqual([["control-plane", 3, 5, 11]]);
  });

  test("uses the minimum node size when Cluster API runs without a platform", () => {
    // CPU: 0.21 / 2 + 0.65 = 0.76. Memory: 2.68 / 2 + (1.96 + 0.32) / 60% = 5.1. Both are below the minimum.
    const planned = plan({...startup, ...compact, platform: "cluster-api"}, catalog);
    expect(listNodes(planned)).toEqual([["control-plane", 3, 2, 8]]);
  });

  test.each<ScenarioInput>([
    {provider: "aws", platform: "argo-cd", clusters: 40},
    {provider: "vsphere", platform: "flux", clusters: 100, hosts: "new"},
    {provider: "vsphere", platform: "cluster-api", clusters: 300, hosts: "existing"}
  ])("fits all pods on two of the three nodes: %j", (input) => {
    const {bill, platform} = plan({...input, ...compact}, catalog);
    expect(bill.map(({nodes}) => nodes.plan)).toEqual([3]);

    for (const key of ["vcpu", "memoryGiB"] as const) {
      // A failed node takes its own control plane and per-node pods with it. All other pods move.
      const load = sum(platform?.parts ?? [], (part) =>
        part.group === "control-plane" || part.group === "node" ? (2 / 3) * part[key].plan : part[key].plan
      );
      expect(2 * (bill[0]?.[key].plan ?? 0)).toBeGreaterThanOrEqual(load);
    }
  });

  test("has one node per etcd member", () => {
    expect(plan({...startup, ...compact, etcdMembers: 5}, catalog).totals.nodes.plan).toBe(5);
  });

  test("applies to the canary management cluster even if the main one needs dedicated etcd nodes", () => {
    const {bill} = plan({...startup, ...compact, etcdNodes: "own", upgradeFirst: "canary"}, catalog);
    const canary = bill.filter(({managementCluster}) => managementCluster === "canary");
    expect(canary.map(({role, nodes}) => [role, nodes.plan])).toEqual([["control-plane", 3]]);
  });

  test("is not the default", () => {
    const planned = plan(startup, catalog);
    expect(listNodes(planned)).toEqual([
      ["control-plane", 3, 4, 16],
      ["platform", 2, 8, 32]
    ]);
    expect(listTopologyNotices(planned)).toEqual([]);
  });

  test("works with explain() and gives a failure analysis without NaN values", () => {
    const planned = plan({...startup, ...compact}, hetzner);
    expect(explain(withoutOrder(planned), hetzner, "bill.mc1-control-plane.memoryGiB.plan").value).toBe(11);
    JSON.stringify(analyzeZoneClusterAndRegionOutages(planned, hetzner), (_, value) => {
      expect(value).not.toBeNaN();
      return value;
    });
  });

  test('omits the "Three small VMs are enough" note that small fleets otherwise get', () => {
    const fleet = {clusters: 5, provider: "vsphere", platform: "flux", hosts: "existing"} as const;
    const hasAdvice = (input: ScenarioInput) =>
      listNotices(plan({...fleet, ...input}, catalog)).some(({code}) => code === "small-fleet");
    expect([hasAdvice({}), hasAdvice(compact)]).toEqual([true, false]);
  });

  test("keeps its setting through a share link round trip", () => {
    expect(parseScenarioQuery(formatScenarioQuery({...startup, ...compact}, catalog), catalog).input).toMatchObject(
      compact
    );
  });
});

describe("a scenario that cannot use a compact (workerless) management cluster", () => {
  test.each<[ScenarioInput, string]>([
    [{basis: "guide"}, "basis"],
    [{basis: "larger"}, "basis"],
    [{provider: "aws", managedControlPlane: true}, "managedControlPlane"],
    [{platform: "rancher"}, "platform"],
    [{platform: "acm"}, "platform"],
    [{platform: "nkp"}, "platform"],
    [{platform: "nkp-starter"}, "platform"],
    [{hostedControlPlanes: "kamaji"}, "hostedControlPlanes"],
    [{controllerNodes: "own"}, "managementTopology"],
    [{provider: "aws", platform: "argo-cd", clusters: 700}, "managementTopology"]
  ])("gets the standard BOM and a message that names the conflicting setting: %j", (input, field) => {
    const planned = plan({...startup, ...input, ...compact}, catalog);
    expect(planned.bill).toEqual(plan({...startup, ...input}, catalog).bill);
    expect(listTopologyNotices(planned)).toMatchObject([{code: "compact-unavailable", field}]);
  });

  test("gets worker nodes in a sweep even if the previous scenario was compact", async () => {
    const planSweep = createSweepPlanner(catalog, new Map([["aws", await priceBook("aws")]]), "2026-11-22");
    const countLines = (managedControlPlane: boolean) =>
      planSweep({...startup, ...compact, provider: "aws", managedControlPlane}).ordered.bill.length;
    expect([countLines(false), countLines(true)]).toEqual([1, 2]);
  });
});

describe("a single-node management cluster", () => {
  const singleNode = {...startup, managementTopology: "single-node"} as const;

  test("has one node that fits all pods", () => {
    const {bill, platform} = plan(singleNode, catalog);
    expect(bill.map(({nodes}) => nodes.plan)).toEqual([1]);
    for (const key of ["vcpu", "memoryGiB"] as const)
      expect(bill[0]?.[key].plan).toBeGreaterThanOrEqual(sum(platform?.parts ?? [], (part) => part[key].plan));
  });

  test("has a disk for the volumes of both Prometheus replicas", () => {
    const fleet = {clusters: 842, machines: 10_104, provider: "gcp", platform: "cluster-api"} as const;
    const retained = {...fleet, prometheusRetentionDays: 90}; // The volumes then exceed the smallest disk.
    const [node] = plan({...retained, managementTopology: "single-node"}, catalog).bill;
    const worker = plan(retained, catalog).bill.find(({role}) => role === "platform");
    // A worker has one replica's volume, and 40 GB for the system.
    expect(node?.storageGB.plan).toBe(40 + 2 * ((worker?.storageGB.plan ?? 0) - 40));
  });

  test("comes with a warning that it is not highly available", () => {
    expect(listTopologyNotices(plan(singleNode, catalog))).toMatchObject([
      {level: "warning", message: expect.stringContaining("not highly available")}
    ]);
  });

  test("is not used if the scenario sets the number of etcd members", () => {
    expect(listTopologyNotices(plan({...singleNode, etcdMembers: 3}, catalog))).toMatchObject([
      {code: "compact-unavailable", field: "etcdMembers"}
    ]);
  });

  test("gives a failure analysis without NaN values", () => {
    JSON.stringify(analyzeZoneClusterAndRegionOutages(plan(singleNode, hetzner), hetzner), (_, value) => {
      expect(value).not.toBeNaN();
      return value;
    });
  });

  test("is bootstrapped with one untainted control plane node", () => {
    const context = fleetContextFor(singleNode);
    expect(countManagementNodes(context)).toMatchObject({controlCount: 1, workerCount: 0});
    const files = generateConfigFiles(context, ["bootstrap"]).filter(({path}) => path.includes("management"));
    expect(files.map(({text}) => text).join("\n")).toContain("taints: []");
  });
});

describe("generated configuration for a compact (workerless) management cluster", () => {
  test("bootstraps three untainted control plane nodes and no workers", () => {
    const context = fleetContextFor({...startup, ...compact});
    expect(countManagementNodes(context)).toMatchObject({controlCount: 3, workerCount: 0});
    const files = generateConfigFiles(context, ["bootstrap"]).filter(({path}) => path.includes("management"));
    expect(files.map(({text}) => text).join("\n")).toContain("taints: []");
  });

  test.each<[ScenarioInput, string[]]>([
    [{}, []],
    [compact, ["compact-topology", "compact-load-balancers"]],
    [{...compact, provider: "metal3"}, ["compact-topology-manual", "compact-load-balancers"]],
    [{...compact, etcdNodes: "own"}, ["compact-unavailable"]]
  ])("includes the notes about compact clusters that apply to %j", (input, expected) => {
    const codes = listConfigNotices(fleetContextFor({...startup, ...input})).map(({code}) => code);
    expect(codes.filter((code) => code.startsWith("compact-"))).toEqual(expected);
  });
});
