import {describe, expect, test} from "vitest";
import {stringify} from "yaml";
import {parseHostList} from "../../src/importers/hosts/hosts.js";
import type {InventoryImportOptions} from "../../src/importers/table/list.js";
import {parseClusterList} from "../support/cluster-list.js";
import {operations} from "../support/library.js";

/** Returns each cluster's size as "control plane machines+workers". */
const readSizes = (text: string, options?: InventoryImportOptions) =>
  parseClusterList(text, operations, options)
    .value.map((row) => `${row.controlPlaneMachines}+${row.workers}`)
    .join(" ");
const readHosts = (text: string) => parseHostList(text, operations).value;

describe("cluster lists from CLIs", () => {
  test.each([
    ["gcloud", "NAME  MASTER_VERSION  NUM_NODES\na     1.33            3", "0+3"],
    [
      "Cloud Shell",
      "NAME: a\nMASTER_VERSION: 1.33\nNUM_NODES: 3\n\nNAME: b\nMASTER_VERSION: 1.33\nNUM_NODES: 4",
      "0+3 0+4"
    ],
    ["gcloud YAML", "---\ncurrentNodeCount: 6\nname: a\n---\ncurrentNodeCount: 2\nname: b", "0+6 0+2"],
    ["az JSON", '[{"name": "a", "kind": "Base", "agentPoolProfiles": [{"count": 2}, {"count": 5}]}]', "0+7"],
    [
      "eksctl",
      "CLUSTER\t\tNODEGROUP\tMAX SIZE\tDESIRED CAPACITY\nlong-name\ta\t\t9\t\t2\nlong-name\tb\t\t9\t\t3",
      "0+5"
    ],
    [
      "concatenated eksctl JSON",
      '[{"Cluster":"a","Name":"x","DesiredCapacity":2}]\n[{"Cluster":"b","Name":"x","DesiredCapacity":4}]',
      "0+2 0+4"
    ],
    ["OpenStack", "+---+\n| name | node_count | master_count |\n+---+\n| a | 2 | 3 |\n+---+", "3+2"],
    ["NKP", "NODEPOOL  DESIRED\nmd-0      5\nmd-1      3\nNODEPOOL    DESIRED\nmd-0        4", "3+8 3+4"],
    ["box drawing", "┌──┬──┐\n│ name │ nodes │\n├──┼──┤\n│ a │ 8 │\n└──┴──┘", "3+5"],
    [
      "Machines without roles",
      "NAME    CLUSTER  PHASE    VERSION\na-xyz   a        Running  v1\na-md-0  a        Running  v1\na-md-1  a        Running  v1",
      "1+2"
    ],
    ["nodes and workers", "name,nodes,workers\na,6,6\nb,5,2", "0+6 3+2"],
    [
      "several kinds",
      "NAME  PHASE\ncluster.cluster.x-k8s.io/a  Provisioned\n\nNAME  CLUSTER  REPLICAS\nkubeadmcontrolplane.controlplane.cluster.x-k8s.io/c  a  1\n\nNAME  CLUSTER  REPLICAS\nmachinedeployment.cluster.x-k8s.io/m  a  7",
      "1+7"
    ]
  ])("reads cluster sizes from the output of %s", (_, text, sizes) => {
    for (const variant of [text, text.toUpperCase(), `Our fleet\n\n${text}\n`.replaceAll("\n", "\r\n")])
      expect(readSizes(variant), variant).toBe(sizes);
  });

  test.each([
    ["NAME  HUB ACCEPTED  JOINED\na     true          True", "managedclusterinfos"],
    ["NAME\tREGION\t\tEKSCTL CREATED\na\tus-west-2\tTrue", "eksctl get nodegroup"],
    [
      "Name  ResourceGroup  KubernetesVersion\n----  -------------  -----------------\na     b              1.33",
      "az aks list -o json"
    ],
    ['{"items": [{"kind": ', "not valid JSON"],
    ["name,workers 2026,workers 2027\na,4,40", "could be today's count"]
  ])("names the cause when it rejects %j", (text, cause) => {
    expect(() => readSizes(text, {resizesPlan: true})).toThrow(cause);
  });

  test("reads workers from the column that the user maps when two columns match", () => {
    expect(readSizes("name,workers 2026,workers 2027\na,4,40", {columns: {"workers 2027": "workers"}})).toBe("3+40");
  });

  test("imports no control plane machines for hosted control planes unless the list shows that they exist", () => {
    const options = {scenario: {hostedControlPlanes: "kamaji"}} as const;
    expect(readSizes("NAME,CP DESIRED,W DESIRED\na,2,4", options)).toBe("0+4");
    expect(readSizes("name,nodes\na,4", options)).toBe("0+4");
    expect(readSizes("name,masters,workers\na,3,4", options)).toBe("3+4");
    expect(readSizes("name,control plane,workers\na,3,4\nb,0,2", options)).toBe("3+4 0+2");
  });
});

describe("Kubernetes objects", () => {
  const object = (kind: string, namespace: string, spec: object, status = {}) => ({
    kind,
    metadata: {name: "a", namespace},
    spec,
    status
  });
  const topology = {controlPlane: {replicas: 3}, workers: {machineDeployments: [{replicas: 2}, {replicas: 4}]}};
  const items = [
    object("Cluster", "topology", {topology}),
    object("Cluster", "hosted", {topology, controlPlaneRef: {kind: "KamajiControlPlane"}}),
    object("Cluster", "joined", {controlPlaneRef: {kind: "KubeadmControlPlane", name: "a"}}),
    object("KubeadmControlPlane", "joined", {replicas: 5}),
    object("MachineDeployment", "joined", {clusterName: "a", replicas: 9}),
    object("MachineSet", "joined", {clusterName: "a", replicas: 9}),
    object("ManagedClusterInfo", "acm", {}, {nodeList: [{labels: {"node-role.kubernetes.io/master": ""}}, {}, {}]})
  ];

  test.each([
    ["JSON", JSON.stringify({kind: "List", items})],
    ["a YAML List", stringify({kind: "List", items})],
    ["YAML documents", items.map((item) => stringify(item)).join("---\n")]
  ])("derives each cluster's size from its objects in %s", (_, text) => {
    expect(readSizes(text)).toBe("3+6 0+6 5+9 1+2");
  });
});

describe("host lists", () => {
  const powerShell = `
Name ConnectionState NumCpu CpuUsageMhz CpuTotalMhz MemoryUsageGB MemoryTotalGB
---- --------------- ------ ----------- ----------- ------------- -------------
esx1 Connected           32       20000       80000       192.000       256.000
esx2 Maintenance         32         100       80000         2.000       256.000
esx3 NotResponding       32                   80000                     256.000`;
  const host = {hosts: 1, cores: 32, memoryGiB: 256, usedPercent: 75};

  test("reads connection state and CPU and memory usage from a PowerShell table with decimal points or commas", () => {
    for (const text of [powerShell, powerShell.replaceAll(".", ",")])
      expect(readHosts(text)).toEqual({...host, cpuPercent: 25});
  });

  test.each([
    "host,cores,memory,used %\na,32,256,75\nA,32,256,75",
    "host,cores,memory,used %,maintenance\na,32,256,75,nein\nb,32,256,0,x",
    "host,sockets,cores per socket,memory,free memory GB\na,2,16,0.25 TB,64",
    '[{"node":"a","status":"online","maxcpu":64,"maxmem":274877906944,"mem":206158430208},{"node":"b","status":"offline"}]'
  ])("reads each available host's size and usage once from %j", (text) => {
    expect(readHosts(text)).toEqual(host);
  });

  test.each([
    ["host,cores,memory\na,32/64,256", 'column cores: "32/64" is ambiguous'],
    ["host,cores,memory,memory used\na,32,256,80", '"80" is ambiguous'],
    ["host,cores,memory,maintenance\na,32,256,soon", 'row 2, column maintenance: unknown value "soon"']
  ])("rejects the ambiguous or unknown value in %j", (text, cause) => {
    expect(() => readHosts(text)).toThrow(cause);
  });
});
