// Counts the clusters of other platforms, and detects providers and hosted control planes.

import {readFileSync} from "node:fs";
import {describe, expect, test} from "vitest";
import {ACM_LIST_CLUSTERS_COMMAND, CAPI_LIST_CLUSTERS_COMMAND} from "../../src/importers/table/tool-formats.js";
import {parseClusterList} from "../support/cluster-list.js";
import {importList, LISTS, MANIFESTS, writeFolder} from "../support/import-list.js";
import {operations} from "../support/library.js";

const CAPI = "cluster.x-k8s.io";
const HIVE = "hive.openshift.io";

const object = (group: string, kind: string, name: string, spec = {}, metadata = {}) => ({
  apiVersion: `${group}/v1`,
  kind,
  metadata: {name, ...metadata},
  spec
});
const toList = (items: readonly object[]) => JSON.stringify({kind: "List", items}, null, 1);
const topology = {controlPlane: {replicas: 3}, workers: {machineDeployments: [{replicas: 4}]}};
const shop = object(CAPI, "Cluster", "shop", {topology});
const withControlPlane = (name: string, kind: string) => [
  object(CAPI, "Cluster", name, {controlPlaneRef: {kind, name}}),
  object(CAPI, "MachineDeployment", name, {clusterName: name, replicas: 2})
];

/** Imports objects as one file and as a folder. */
const importBothWays = (items: readonly object[]) =>
  Promise.all([toList(items), writeFolder({"all.json": toList(items)})].map((source) => importList("classes", source)));

describe("another platform's clusters", () => {
  test.each([
    ["mixed-hive", 3, 7 + 2 * (3 + 6), "default of 3 control plane machines"],
    ["k0rdent-fleet", 2, 8 + 3, "AWS in eu-north-1"],
    ["autopilot-fleet", 4, 3 + 3 * 2, 'assumed the default of 2 workers in clusters of unknown size: "sales"'],
    ["aws-with-sandbox", 3, 9 + 9 + 2, 'no region for "sandbox", and assumed eu-north-1']
  ])("in %s are %i, with %i machines", async (name, clusters, machines, note) => {
    const {scenario, said} = await importList("classes", `${MANIFESTS}/${name}`);
    expect(scenario).toMatchObject({clusters, machines});
    expect(said).toContain(note);
  });

  const hive = object(HIVE, "ClusterDeployment", "a");
  const owner = {clusterDeploymentRef: {name: "a"}};
  const installed = (config: string) => [
    object(HIVE, "ClusterDeployment", "a", {provisioning: {installConfigSecretRef: {name: "s"}}}),
    {apiVersion: "v1", kind: "Secret", metadata: {name: "s"}, data: {"install-config.yaml": config}}
  ];
  const sized = installed(btoa("controlPlane: {replicas: 5}\ncompute: [{name: worker, replicas: 8}]"));
  const k0rdent = (template: string, config: object) =>
    object("k0rdent.mirantis.com", "ClusterDeployment", "a", {template, config});
  const tanzu = (spec: object) => object("run.tanzu.vmware.com", "TanzuKubernetesCluster", "a", {topology: spec});

  test.each([
    [
      "Hive with autoscaling",
      [hive, object(HIVE, "MachinePool", "w", {...owner, autoscaling: {minReplicas: 2}})],
      3,
      2
    ],
    [
      "Hive on a single node",
      [
        hive,
        object("cluster.open-cluster-management.io", "ManagedCluster", "a"),
        object(`extensions.${HIVE}`, "AgentClusterInstall", "b", {
          ...owner,
          provisionRequirements: {controlPlaneAgents: 1}
        })
      ],
      1,
      0
    ],
    [
      "ACM",
      [object("siteconfig.open-cluster-management.io", "ClusterInstance", "a", {nodes: [{}, {role: "worker"}]})],
      1,
      1
    ],
    ["Hive with an install-config", sized, 5, 8],
    [
      "Hive with resized workers",
      [...sized, object(HIVE, "MachinePool", "w", {...owner, name: "worker", replicas: 4})],
      5,
      4
    ],
    [
      "Hive with another pool",
      [...sized, object(HIVE, "MachinePool", "w", {...owner, name: "infra", replicas: 4})],
      5,
      12
    ],
    ["Hive with an encrypted install-config", installed("ENC[AES256_GCM,data:abc]"), 3, 2],
    [
      "HyperShift, scaled to zero",
      [object("hypershift.openshift.io", "NodePool", "w", {clusterName: "a", replicas: 0})],
      0,
      1
    ],
    ["k0rdent on EKS", [k0rdent("aws-eks-1-0-3", {workersNumber: 4})], 0, 4],
    ["k0rdent on AKS", [k0rdent("azure-aks-1-0-1", {machinePools: {system: {count: 1}, user: {count: 5}}})], 0, 6],
    [
      "k0rdent beside its Cluster",
      [k0rdent("aws-standalone-cp", {workersNumber: 4}), object(CAPI, "Cluster", "a", {topology})],
      3,
      4
    ],
    ["Tanzu", [tanzu({controlPlane: {replicas: 3}, nodePools: [{replicas: 2}, {replicas: 5}]})], 3, 7],
    ["Tanzu v1alpha1", [tanzu({controlPlane: {count: 1}, workers: {count: 3}})], 1, 3],
    [
      "Kamaji under Cluster API",
      [
        ...withControlPlane("a", "KamajiControlPlane"),
        object("kamaji.clastix.io", "TenantControlPlane", "b", {}, {ownerReferences: [{kind: "KamajiControlPlane"}]})
      ],
      0,
      2
    ],
    [
      "HyperShift with autoscaling",
      [
        object("hypershift.openshift.io", "HostedCluster", "a"),
        object("hypershift.openshift.io", "NodePool", "w", {clusterName: "a", autoScaling: {min: 4, max: 9}})
      ],
      0,
      4
    ]
  ])("are counted for %s", async (_, items, controlPlaneMachines, workers) => {
    for (const {scenario, said} of await importBothWays(items)) {
      expect(scenario?.classes).toMatchObject([{name: "a", clusters: 1, controlPlaneMachines, workers}]);
      expect(said).not.toContain("skipped");
    }
  });

  test.each([
    [HIVE, "ClusterDeployment", {}, 1, 5],
    [HIVE, "ClusterPool", {size: 4}, 4, 20],
    [CAPI, "Cluster", {}, 1, 5],
    [CAPI, "Cluster", {topology: {class: "standard"}}, 1, 5],
    ["provisioning.cattle.io", "Cluster", {}, 1, 5],
    ["cluster.open-cluster-management.io", "ManagedCluster", {}, 1, 5],
    ["k0rdent.mirantis.com", "ClusterDeployment", {template: "adopted-cluster"}, 1, 5],
    ["k0rdent.mirantis.com", "ClusterDeployment", {config: {controlPlaneNumber: 1}}, 1, 3],
    ["core.gardener.cloud", "Shoot", {}, 1, 5],
    ["eks.aws.upbound.io", "Cluster", {}, 1, 2],
    ["example.com", "EdgeCluster", {kubernetesVersion: "1.34"}, 1, 5]
  ])("get the default size for a %s %s with %j", async (group, kind, spec, clusters, machines) => {
    for (const {scenario, said} of await importBothWays([shop, object(group, kind, "edge", spec)])) {
      expect(scenario).toMatchObject({clusters: 1 + clusters, machines: 7 + machines});
      expect(said).toContain('default of 2 workers in clusters of unknown size: "edge"');
    }
  });

  test("are refused if ACM's list was exported without sizes", async () => {
    for (const result of await importBothWays([object("cluster.open-cluster-management.io", "ManagedCluster", "a")]))
      expect(result).toEqual({said: expect.stringContaining(ACM_LIST_CLUSTERS_COMMAND)});
  });

  test.each([
    ["hive-single-node", 2, 2],
    ["siteconfig", 2, 6],
    ["eks-anywhere", 1, 9],
    ["k0rdent-defaults", 3, 17],
    ["k0rdent-remote", 2, 17],
    ["merge-keys", 1, 63]
  ])("in %s.yaml are %i, with %i machines", async (name, clusters, machines) => {
    const file = `${LISTS}/${name}.yaml`;
    const documents = readFileSync(file, "utf8").split("---\n");
    const folder = writeFolder(Object.fromEntries(documents.map((text, index) => [`${index}.yaml`, text])));
    for (const source of [file, folder])
      expect((await importList("classes", source)).scenario).toMatchObject({clusters, machines});
  });

  test("are each counted if a SiteConfig has several", async () => {
    const clusters = ["a", "b"].map((clusterName) => ({clusterName, nodes: [{}, {role: "worker"}]}));
    for (const {scenario} of await importBothWays([object("ran.openshift.io", "SiteConfig", "site", {clusters})]))
      expect(scenario).toMatchObject({clusters: 2, machines: 4});
  });

  test("include the etcd machines of EKS Anywhere, but not its management cluster", async () => {
    const spec = {
      managementCluster: {name: "admin"},
      controlPlaneConfiguration: {count: 3},
      externalEtcdConfiguration: {count: 3},
      workerNodeGroupConfigurations: [{autoscalingConfiguration: {minCount: 4}}]
    };
    const items = ["admin", "a"].map((name) => object("anywhere.eks.amazonaws.com", "Cluster", name, spec));
    for (const {scenario} of await importBothWays(items)) expect(scenario).toMatchObject({clusters: 1, machines: 10});
  });

  test.each([
    ["postgresql.cnpg.io", "Cluster"],
    ["kind.x-k8s.io", "Cluster"],
    ["ceph.rook.io", "CephCluster"]
  ])("do not include a %s %s", async (group, kind) => {
    for (const {scenario, said} of await importBothWays([shop, object(group, kind, "db")]))
      expect([scenario?.clusters, said]).toEqual([1, expect.not.stringContaining("skipped")]);
  });

  test("get no assumed workers if the list was exported without node pools", async () => {
    const cluster = object(CAPI, "Cluster", "a", {controlPlaneRef: {kind: "AWSManagedControlPlane"}});
    expect(await importList("classes", toList([cluster]))).toEqual({
      said: expect.stringContaining(CAPI_LIST_CLUSTERS_COMMAND)
    });
  });
});

const ofClass = (spec: object, extra = {}) => [
  object(CAPI, "Cluster", "a", {topology: {...topology, class: "aws-like", ...extra}}),
  object(CAPI, "ClusterClass", "aws-like", spec)
];

describe("the control plane type", () => {
  const importType = (list: string) => parseClusterList(list, operations).settings?.hostedControlPlanes;

  test.each([
    ["kamaji", withControlPlane("a", "KamajiControlPlane")],
    ["k0smotron", withControlPlane("a", "K0smotronControlPlane")],
    ["hypershift", withControlPlane("a", "HostedControlPlane")],
    ["hypershift", [object("hypershift.openshift.io", "NodePool", "w", {clusterName: "a", replicas: 2})]],
    ["kamaji", [object("kamaji.clastix.io", "TenantControlPlane", "a")]],
    ["k0smotron", [object("k0smotron.io", "Cluster", "a")]],
    [
      "hypershift",
      [
        object("siteconfig.open-cluster-management.io", "ClusterInstance", "a", {
          clusterType: "HostedControlPlane",
          nodes: [{role: "worker"}]
        })
      ]
    ],
    ["kkp", [object("kubermatic.k8c.io", "Cluster", "a")]],
    ["k0smotron", [object("k0rdent.mirantis.com", "ClusterDeployment", "a", {template: "aws-hosted-cp-1-0-9"})]],
    ["kamaji", ofClass({controlPlane: {ref: {kind: "KamajiControlPlaneTemplate"}}})],
    [undefined, withControlPlane("a", "AWSManagedControlPlane")],
    [undefined, withControlPlane("a", "ROSAControlPlane")],
    [undefined, withControlPlane("a", "K0sControlPlane")]
  ])("is %s for objects (%#)", (type, items) => {
    expect(importType(toList(items))).toBe(type);
  });

  test.each([
    [
      "hypershift",
      "NAMESPACE   NAME   CLUSTER   DESIRED NODES   VERSION\nclusters    w      a         4               4.19.0"
    ],
    ["kamaji", "name,provider,nodes\na,Kamaji,5"]
  ])("is %s for a table", (type, text) => {
    const {value, settings} = parseClusterList(text, operations);
    expect([settings?.hostedControlPlanes, value[0]?.controlPlaneMachines]).toEqual([type, 0]);
  });

  test("becomes managed again for a cloud service", () => {
    const list = toList(withControlPlane("a", "GCPManagedControlPlane"));
    const {settings} = parseClusterList(list, operations, {scenario: {hostedControlPlanes: "kamaji"}});
    expect(settings?.hostedControlPlanes).toBe("managed");
  });

  test("is that of most clusters, and the others are named", () => {
    const kinds = ["KamajiControlPlane", "AWSManagedControlPlane", "KamajiControlPlane"];
    const items = kinds.flatMap((kind, index) => withControlPlane(`c${index}`, kind));
    const {settings, notes} = parseClusterList(toList(items), operations);
    expect(settings?.hostedControlPlanes).toBe("kamaji");
    expect(notes.join()).toContain('the managed control planes of "c1"');
  });

  test("leaves other clusters their control plane machines", async () => {
    const list = toList([shop, ...withControlPlane("a", "KamajiControlPlane")]);
    const {scenario} = await importList("classes", list, "--hosted-control-planes", "kamaji");
    expect(scenario?.machines).toBe(7 + 2);
  });
});

describe("the location", () => {
  const locate = (items: readonly object[]) => {
    const {provider, regions = []} = parseClusterList(toList(items), operations).settings ?? {};
    return [provider, ...regions.map(({name}) => name)].join(" ");
  };
  const azure = {kind: "AzureClusterTemplate", name: "t"};
  const template = (location: string) => object(CAPI, azure.kind, "t", {template: {spec: {location}}});
  const inClass = {infrastructure: {ref: azure}};
  const inCloud = (name: string, kind: string, region?: string) => [
    object(CAPI, "Cluster", name, {topology, infrastructureRef: {kind, name}}),
    object(CAPI, kind, name, {region})
  ];

  test.each([
    ["a class's template", [...ofClass(inClass), template("westus")], "azure westus"],
    [
      "a class in v1beta2",
      [
        ...ofClass({infrastructure: {templateRef: azure}}, {class: undefined, classRef: {name: "aws-like"}}),
        template("westus")
      ],
      "azure westus"
    ],
    [
      "a cluster's variable",
      [...ofClass(inClass, {variables: [{name: "azureLocation", value: "eastus"}]}), template("westus")],
      "azure eastus"
    ],
    [
      "a variable's default",
      ofClass({...inClass, variables: [{name: "location", schema: {openAPIV3Schema: {default: "uksouth"}}}]}),
      "azure uksouth"
    ],
    ["a template that its class patches", [...ofClass(inClass), template("REPLACEME")], "azure"],
    [
      "a class in another namespace",
      [
        ...ofClass({infrastructure: {ref: {kind: "GCPClusterTemplate"}}}, {classNamespace: "shared"}),
        object(CAPI, "ClusterClass", "aws-like", inClass, {namespace: "shared"})
      ],
      "azure"
    ],
    [
      "a hybrid fleet with a Docker cluster",
      [...inCloud("a", "AWSCluster", "eu-west-1"), ...inCloud("b", "VSphereCluster"), ...inCloud("c", "DockerCluster")],
      "vsphere eu-west-1 vsphere"
    ]
  ])("comes from %s", (_, items, location) => {
    expect(locate(items)).toBe(location);
  });

  test("keeps the largest regions if there are too many to group, and says so", async () => {
    const items = Array.from({length: 51}, (_, index) => inCloud(`c${index}`, "AWSCluster", `r${index}`)).flat();
    expect((await importList("classes", toList(items))).said).toMatch(/left out the regions "r9".*--regions r0,r1,/s);
  });

  test("is reported as unknown, unless the user chose a provider", async () => {
    expect(parseClusterList(toList([shop]), operations).notes.join()).toContain("so the plan uses Nutanix");
    expect((await importList("classes", toList([shop]))).said).toContain("so the plan uses Nutanix");
    expect((await importList("classes", toList([shop]), "--provider", "nutanix")).said).not.toContain("the plan uses");
  });
});
