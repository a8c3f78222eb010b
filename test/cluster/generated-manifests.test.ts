import {afterAll, beforeAll, describe, expect, test} from "vitest";
import type {ApiServerProcess, KubernetesManifest} from "../../lab/kubernetes.js";
import {openWorkspace} from "../../lab/processes.js";
import type {InfrastructureProviderId} from "../../src/lib/inputs/catalog/vocabulary.js";
import {providers} from "../../src/lib/inputs/scenario/fields.js";
import {findLatestCompatibleProviderVersion} from "../../src/lib/inputs/scenario/scenario.js";
import type {TargetComponentVersions} from "../../src/operations/config/context.js";
import {everyFile, fleetContextFor} from "../support/fleet-context.js";
import {sampleCases} from "../support/tries.js";
import {startControlPlane} from "./control-plane.js";
import {type GeneratedObject, generatedObjects} from "./generated-objects.js";
import {installDefinitions} from "./install-definitions.js";

type Fleet = readonly [scenario: Parameters<typeof fleetContextFor>[0], versions?: Partial<TargetComponentVersions>];

const older = {capi: "v1.10", kubernetes: "v1.33"} as const;
/**
 * Each provider is tested at the newest versions, with an older Kubernetes, and with an older Cluster API that still
 * uses v1beta1.
 */
const fleetsByProvider = providers.map((provider): [InfrastructureProviderId, readonly Fleet[]] => {
  const fleet = {clusters: 60, machines: 1_200, provider};
  return [
    provider,
    [
      [fleet],
      [fleet, {kubernetes: "v1.34"}],
      [
        {...fleet, capiVersion: older.capi},
        {...older, provider: findLatestCompatibleProviderVersion(provider, older.capi) ?? ""}
      ]
    ]
  ];
});
const largeFleets: readonly Fleet[] = [
  [{clusters: 1_800, machines: 45_000, layout: "multi", managementClusters: 3}],
  [{clusters: 400, centraliseMetrics: true}], // This fleet runs Thanos Receive beside NKP's Prometheus.
  [{clusters: 900, basis: "guide"}], // This fleet has dedicated etcd nodes.
  [
    {clusters: 15_000, machines: 300_000, managementClusters: 30},
    {capi: "v1.12", kubernetes: "v1.34"}
  ],
  [
    {clusters: 400, machines: 9_000, layout: "sharded"},
    {...older, provider: "v1.8"}
  ]
];

const workspace = openWorkspace(30);
let server: ApiServerProcess;
let objects: ReadonlyMap<Fleet, readonly GeneratedObject[]>;

beforeAll(async () => {
  const fleets = [...fleetsByProvider.flatMap(([, providerFleets]) => providerFleets), ...largeFleets];
  objects = new Map(fleets.map((fleet) => [fleet, generatedObjects(everyFile(fleetContextFor(...fleet)))]));
  server = await startControlPlane(workspace);
  const kinds = new Set([...objects.values()].flat().map(({manifest}) => manifest.kind));
  expect(await installDefinitions(server.api, kinds, workspace.signal)).toBeGreaterThan(30);
  // Installing Argo CD and Velero would create these namespaces.
  for (const name of ["argocd", "velero"])
    await server.api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name}});
});
afterAll(() => workspace.close());

/**
 * Applies a fleet's objects and returns the errors and warnings. It is not a dry run, because later objects need the
 * namespaces that earlier ones create.
 */
async function applyFleet(fleet: Fleet): Promise<string[]> {
  const generated = objects.get(fleet) ?? [];
  const namespace = `plan-${[...objects.keys()].indexOf(fleet)}`;
  await server.api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: namespace}});
  expect(generated.length).toBeGreaterThan(30);
  // Volume sizes differ between plans and cannot be changed in place, so the StatefulSets are deleted first.
  await server.api.call("/apis/apps/v1/namespaces/monitoring/statefulsets", {method: "DELETE"});
  const problems: string[] = [];
  for (const {path, manifest} of generated) {
    const messages = await server.api.apply(inNamespace(manifest, namespace)).then(
      ({warnings}) => warnings,
      (error: Error) => [error.message]
    );
    problems.push(...messages.map((message) => `${path}: ${message}`));
  }
  const isOld = fleet[1]?.capi === older.capi;
  return [...new Set(problems)].filter((problem) => !(isOld && isDeprecated.test(problem)));
}

/** The newest Cluster API accepts objects for older versions with this warning. */
const isDeprecated = /cluster\.x-k8s\.io\/v1beta1 \w+ is deprecated/;

/**
 * Moves a Cluster API object into its plan's namespace, because no webhook is running to convert between versions.
 */
function inNamespace(manifest: KubernetesManifest, namespace: string): KubernetesManifest {
  if (!manifest.apiVersion.includes("cluster.x-k8s.io/")) return manifest;
  return {...manifest, metadata: {namespace, ...manifest.metadata}};
}

describe("generated manifests on a real API server", () => {
  for (const [provider, fleets] of fleetsByProvider)
    test(`the ${provider} manifests apply in order without errors or warnings`, async () => {
      for (const fleet of sampleCases(fleets, 1)) expect(await applyFleet(fleet)).toEqual([]);
    });

  test("the manifests for large and sharded fleets apply without errors or warnings", async () => {
    for (const fleet of largeFleets) expect(await applyFleet(fleet)).toEqual([]);
  });

  test("a controller's lease requests and other requests match separate FlowSchemas", async () => {
    const account = {"impersonate-user": "system:serviceaccount:capi-system:capi-manager"};
    const groups = "system:serviceaccounts,system:serviceaccounts:capi-system,system:authenticated";
    const getMatchedSchemaUid = async (path: string) => {
      const {headers} = await server.api.call(path, {headers: {...account, "impersonate-group": groups}});
      return headers["x-kubernetes-pf-flowschema-uid"];
    };
    const getSchemaUid = async (name: string) => {
      const schema = await server.api.get(`/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas/${name}`);
      return (schema as {metadata: {uid: string}}).metadata.uid;
    };
    const lease = "/apis/coordination.k8s.io/v1/namespaces/capi-system/leases/controller-leader-election-capi";
    expect(await getMatchedSchemaUid(lease)).toBe(await getSchemaUid("cluster-api-leases"));
    expect(await getMatchedSchemaUid("/apis/cluster.x-k8s.io/v1beta2/clusters")).toBe(
      await getSchemaUid("cluster-api")
    );
  });
});
