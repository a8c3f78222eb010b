// Counts the machines in Kubernetes objects, and reads their providers and regions.

import {describe, expect, test} from "vitest";
import {completeScenario} from "../../src/lib/inputs/scenario/scenario.js";
import {parseClusterList} from "../support/cluster-list.js";
import {importList, LISTS} from "../support/import-list.js";
import {catalog, operations} from "../support/library.js";

const object = (kind: string, name: string, spec = {}, metadata = {}) => ({
  apiVersion: "cluster.x-k8s.io/v1beta1",
  kind,
  metadata: {name, ...metadata},
  spec
});
const toList = (items: readonly object[]) => JSON.stringify({kind: "List", items}, null, 1);
const topology = {controlPlane: {replicas: 3}, workers: {machineDeployments: [{replicas: 4}]}};
const readSizes = async (source: string) => {
  const {scenario, said} = await importList("classes", source);
  return scenario?.classes.map((row) => `${row.name} ${row.controlPlaneMachines}+${row.workers}`).join(", ") ?? said;
};

describe("machine counts", () => {
  test.each([
    ["rancher-capi.json", "shop 3+5, kiosk 1+0"],
    ["rancher-clusters.yaml", "shop 3+5, kiosk 1+0"],
    ["talos-tables.txt", "north 1+2, south 3+6"],
    ["default-namespace.yaml", "shop 1+5"],
    ["nkpclusters.yaml", "shop 3+4, data 3+10"],
    ["aws-clusters.yaml", "shop 3+5, data 3+9"],
    ["gitops", "data 3+8, shop 3+4"]
  ])("of %s are %s", async (name, sizes) => {
    expect(await readSizes(`${LISTS}/${name}`)).toBe(sizes);
    expect((await importList("classes", `${LISTS}/${name}`)).said).not.toMatch(/only worker counts|no machine counts/);
  });

  const role = (name: string) => ({labels: {[`rke.cattle.io/${name}-role`]: "true"}});
  const pool = (name: string, replicas: number, metadata = {}) =>
    object("MachineDeployment", name, {clusterName: "a", replicas, template: {metadata}});
  const machine = (name: string, metadata: object) => object("Machine", name, {clusterName: "a"}, metadata);
  const cluster = (kind: string) => object("Cluster", "a", {controlPlaneRef: {kind, name: "a"}});
  const rancher = cluster("RKEControlPlane");

  test.each([
    [
      "the documented command on Talos",
      [cluster("TalosControlPlane"), pool("md", 2), machine("cp", {labels: {"cluster.x-k8s.io/control-plane": ""}})],
      "a 1+2"
    ],
    ["the documented command on Kamaji", [cluster("KamajiControlPlane"), pool("md", 2)], "a 0+2"],
    [
      "Rancher with separate etcd",
      [rancher, pool("e", 3, role("etcd")), pool("c", 3, role("control-plane")), pool("w", 2, role("worker"))],
      "a 5+3"
    ],
    [
      "a custom Rancher cluster",
      [rancher, object("RKEControlPlane", "a"), machine("c", role("etcd")), machine("w", role("worker"))],
      "a 1+1"
    ],
    ["Rancher without role labels", [rancher, pool("c", 3), pool("w", 5)], "a 3+5"],
    [
      "a control plane with a generated name",
      [pool("md", 2), object("KThreesControlPlane", "a-x7k2p", {replicas: 5})],
      "a 5+2"
    ],
    [
      "a cluster and a database of one name",
      [object("Cluster", "a", {topology}), {...object("Cluster", "a"), apiVersion: "postgresql.cnpg.io/v1"}],
      "a 3+4"
    ],
    [
      "NKP with a KommanderCluster",
      [
        object("Cluster", "a", {topology}),
        object("Cluster", "hub", {topology}),
        object(
          "KommanderCluster",
          "host-cluster",
          {clusterRef: {capiCluster: {name: "hub"}}},
          {labels: {"kommander.d2iq.io/host": "true"}}
        )
      ],
      "a 3+4"
    ],
    [
      "NKP without labels",
      [object("Cluster", "a", {topology}), object("Cluster", "hub", {topology}, {namespace: "kommander"})],
      "a 3+4"
    ]
  ])("are right for %s", async (_, items, sizes) => {
    expect(await readSizes(toList(items))).toBe(sizes);
  });
});

describe("the provider and regions", () => {
  const cluster = (name: string, kind: string) => object("Cluster", name, {topology, infrastructureRef: {kind, name}});
  const inCloud = (name: string, kind: string, spec: object) => [cluster(name, kind), object(kind, name, spec)];

  test("are only suggested on the CLI", async () => {
    const {scenario, said} = await importList("classes", `${LISTS}/aws-clusters.yaml`);
    expect(scenario).toMatchObject({provider: "nutanix", regions: [{name: "region-1"}]});
    expect(said).toContain("add --provider aws --regions eu-central-1");
    const explicit = await importList("classes", `${LISTS}/aws-clusters.yaml`, "--provider", "gcp");
    expect(explicit.scenario).toMatchObject({provider: "gcp", regions: [{name: "region-1"}]});
  });

  test.each([
    ["vsphere", "region-1", [cluster("a", "VSphereCluster")]],
    ["azure", "westeurope", inCloud("a", "AzureCluster", {location: "West Europe"})],
    ["hetzner", "fsn1", inCloud("a", "HetznerCluster", {controlPlaneRegions: ["fsn1"]})],
    ["aws", "us-east-1", [{...cluster("a", "AWSCluster"), status: {failureDomains: {"us-east-1a": {}}}}]],
    [
      "gcp",
      "us-east4",
      [
        object("Cluster", "a", {
          topology: {...topology, class: "gcp-small", variables: [{name: "region", value: "us-east4"}]}
        })
      ]
    ],
    [
      "vsphere",
      "vsphere,eu-west-1",
      [
        ...inCloud("a", "AWSCluster", {region: "eu-west-1"}),
        cluster("b", "VSphereCluster"),
        cluster("c", "VSphereCluster")
      ]
    ]
  ])("are %s in %s, on the site and with the suggested flags", async (provider, regions, items) => {
    const {value, settings} = parseClusterList(toList(items), operations);
    const onSite = completeScenario({classes: value, ...settings}, catalog);
    expect([onSite.provider, onSite.regions.map(({name}) => name).join()]).toEqual([provider, regions]);

    const [flags = ""] = /--provider .*/.exec((await importList("classes", toList(items))).said) ?? [];
    const followed = await importList("classes", toList(items), ...flags.split(" "));
    expect(followed.scenario).toEqual(onSite);
    expect(followed.said).not.toContain("--provider");
  });
});
