import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {inferScenarioFromSnapshot, parseClusterSnapshot} from "../../../src/operations/health-check/snapshot.js";
import {commandLine} from "../../support/cli-files.js";
import {formatSnapshot} from "../../support/cluster-snapshot.js";
import {catalog, verify} from "../../support/library.js";

const fixture = (name: string) => readFileSync(`test/fixtures/snapshots/${name}.txt`, "utf8");
const snapshot = (...lines: string[]) => formatSnapshot(["headroom-cluster 1", core("clusters", 40), ...lines]);
const detect = (text: string) => inferScenarioFromSnapshot(parseClusterSnapshot(text), verify().queries, catalog);
const controller = (name: string) => `manager infrastructure-${name} v0.0.1 1`;
const core = (type: string, count: number) => `objects ${type}.cluster.x-k8s.io ${count}`;
const infrastructure = (type: string, count: number) => core(`${type}.infrastructure`, count);

async function report(text: string, flags = "") {
  return JSON.parse((await commandLine(`verify --cluster s.txt --format json ${flags}`, {"s.txt": text})).output);
}

describe("the infrastructure provider detected in a cluster snapshot", () => {
  test.each(["eks-managed-pools", "eks-managed-pools-5a499108"])("is AWS for the fixture %s", (name) => {
    expect(detect(fixture(name))).toMatchObject({provider: "aws", providerVersion: "v2.11"});
  });

  test.each([
    ["vsphere", "vsphere"],
    ["in-memory", "in-memory"],
    ["kubevirt", "other"]
  ])("is inferred from the installed infrastructure-%s controller if there are no Machines", (name, provider) => {
    expect(detect(snapshot(controller(name))).provider).toBe(provider);
  });

  test.each([
    ["azureasomanagedmachinepools", "azure"],
    ["gcpmanagedmachinepools", "gcp"],
    ["awsmachinepools", "aws"]
  ])("is inferred from the %s objects if several provider controllers are installed", (type, provider) => {
    const controllers = ["vsphere", "aws", "azure", "gcp"].map(controller);
    expect(detect(snapshot(...controllers, infrastructure(type, 40))).provider).toBe(provider);
  });

  test("is inferred from the Machines even if the installed controllers suggest another provider", () => {
    expect(detect(snapshot(controller("aws"), infrastructure("vspheremachines", 200))).provider).toBe("vsphere");
  });

  test("is reported as assumed if nothing identifies it", async () => {
    const text = snapshot(core("machines", 400));
    expect((await report(text)).assumptions).toEqual([expect.stringMatching(/provider.*Nutanix/)]);
    expect((await report(text, "--provider aws")).assumptions).toEqual([]);
    expect((await commandLine("plan --cluster s.txt", {"s.txt": text})).said.join()).toMatch(/provider.*Nutanix/);
  });
});

describe("the MachinePools in a cluster snapshot", () => {
  const pools = [controller("aws"), core("machinepools", 80), infrastructure("awsmachinepools", 80)];
  const controlPlanes = "control-planes 40 3";

  test("are planned as managed pools on EKS", () => {
    const expected = {clusters: 40, workersIn: "managed-pools", machineDeployments: 2, controlPlaneMachines: 0};
    expect(detect(fixture("eks-managed-pools"))).toMatchObject(expected);
  });

  test("give a machine count of their replicas plus the control plane Machines", () => {
    const fleet = detect(snapshot(...pools, controlPlanes, core("machines", 120), "pools 50 4", "pools 30 10"));
    expect(fleet).toMatchObject({workersIn: "machine-pools", machines: 120 + 50 * 4 + 30 * 10});
  });

  test("are not counted twice if each worker has a Machine", () => {
    const fleet = detect(snapshot(...pools, controlPlanes, core("machines", 520), "pools 80 5"));
    expect(fleet).toMatchObject({workersIn: "pool-machines", machines: 520});
  });

  test("make the machine count unknown if their replica counts were not recorded", () => {
    expect(detect(snapshot(...pools, controlPlanes, core("machines", 120)))).not.toHaveProperty("machines");
  });

  test("leave the machine count labeled as assumed if their sizes are unknown", async () => {
    const {assumptions, cluster, prometheus, scenario} = await report(fixture("eks-managed-pools"));
    expect(assumptions).toEqual([expect.stringMatching(/800 is assumed/)]);
    expect(cluster.room.map(({used}: {used: number}) => used)).not.toContain(800);
    expect(prometheus.demand.map(({id}: {id: string}) => id)).not.toContain("machines");
    expect(scenario).toMatchObject({provider: "aws", workersIn: "managed-pools"});
    expect(scenario).not.toHaveProperty("machines");
  });

  test("are listed in the report's assumptions if the fleet also has MachineDeployments", async () => {
    const text = snapshot(
      ...pools,
      controlPlanes,
      core("machinedeployments", 120),
      core("machines", 900),
      "pools 80 5"
    );
    const {assumptions, scenario} = await report(text);
    expect(assumptions).toEqual([expect.stringMatching(/80 MachinePools and 120 MachineDeployments/)]);
    expect(scenario).toMatchObject({machines: 900 + 80 * 5, machineDeployments: (80 + 120) / 40});
  });
});
