import {afterAll, beforeAll, expect, inject, test} from "vitest";
import type {ApiServerProcess, KubernetesManifest} from "../../lab/kubernetes.js";
import {openWorkspace} from "../../lab/processes.js";
import type {Provider} from "../../src/lib/catalog/vocabulary.js";
import type {ConfigVersions} from "../../src/lib/operations/config/context.js";
import {providers} from "../../src/lib/scenario/fields.js";
import {findLatestCompatibleProviderVersion} from "../../src/lib/scenario/scenario.js";
import {everyFile, fleetContextFor} from "../fleet-context.js";
import {sampleCases} from "../tries.js";
import {startControlPlane} from "./control-plane.js";
import {type GeneratedObject, generatedObjects} from "./generated-objects.js";
import {installDefinitions} from "./install-definitions.js";

type Fleet = readonly [scenario: Parameters<typeof fleetContextFor>[0], versions?: Partial<ConfigVersions>];

const older = {capi: "v1.10", kubernetes: "v1.33"} as const;
/** Each provider at the newest versions, with an older Kubernetes, and at older ones, of which Cluster API still writes v1beta1. */
const ofProviders = providers.map((provider): [Provider, readonly Fleet[]] => {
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
const large: readonly Fleet[] = [
  [{clusters: 1_800, machines: 45_000, layout: "multi", managementClusters: 3}],
  [{clusters: 900, basis: "guide"}], // with an etcd of its own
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
  if (inject("leftOut")) return;
  const fleets = [...ofProviders.flatMap(([, some]) => some), ...large];
  objects = new Map(fleets.map((fleet) => [fleet, generatedObjects(everyFile(fleetContextFor(...fleet)))]));
  server = await startControlPlane(workspace);
  const kinds = new Set([...objects.values()].flat().map(({manifest}) => manifest.kind));
  expect(await installDefinitions(server.api, kinds, workspace.signal)).toBeGreaterThan(30);
  for (const name of ["argocd", "velero"]) // these come with the products
    await server.api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name}});
});
afterAll(() => workspace.close());

/** Applies each object for good, as later ones need the namespaces of earlier ones; gives what was refused or warned of. */
async function applied(fleet: Fleet): Promise<string[]> {
  const generated = objects.get(fleet) ?? [];
  const namespace = `plan-${[...objects.keys()].indexOf(fleet)}`;
  await server.api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: namespace}});
  expect(generated.length).toBeGreaterThan(30);
  // Each plan is another fleet: the size of a volume cannot be changed in place.
  await server.api.call("/apis/apps/v1/namespaces/monitoring/statefulsets", {method: "DELETE"});
  const problems: string[] = [];
  for (const {path, manifest} of generated) {
    const said = await server.api.apply(placed(manifest, namespace)).then(
      ({warnings}) => warnings,
      (error: Error) => [error.message]
    );
    problems.push(...said.map((one) => `${path}: ${one}`));
  }
  const isOld = fleet[1]?.capi === older.capi;
  return [...new Set(problems)].filter((problem) => !(isOld && isDeprecated.test(problem)));
}

/** The newest Cluster API takes what older ones wrote, and says so. */
const isDeprecated = /cluster\.x-k8s\.io\/v1beta1 \w+ is deprecated/;

/** Cluster API's objects lie in the namespace of their plan: nobody is there to convert those of another version. */
function placed(manifest: KubernetesManifest, namespace: string): KubernetesManifest {
  if (!manifest.apiVersion.includes("cluster.x-k8s.io/")) return manifest;
  return {...manifest, metadata: {namespace, ...manifest.metadata}};
}

for (const [provider, fleets] of ofProviders)
  test.skipIf(inject("leftOut"))(
    `everyFile(${provider}) is accepted by a real API server, in its order, without an unknown field or a warning`,
    async () => {
      for (const fleet of sampleCases(fleets, 1)) expect(await applied(fleet)).toEqual([]);
    }
  );

test.skipIf(inject("leftOut"))(
  "everyFile(three and thirty management clusters, shards) is accepted as well",
  async () => {
    for (const fleet of large) expect(await applied(fleet)).toEqual([]);
  }
);

test.skipIf(inject("leftOut"))(
  "priority/cluster-api.yaml: a manager's requests fall into its schemas, those for its lease before all others",
  async () => {
    const account = {"impersonate-user": "system:serviceaccount:capi-system:capi-manager"};
    const groups = "system:serviceaccounts,system:serviceaccounts:capi-system,system:authenticated";
    const schemaOf = async (path: string) => {
      const {headers} = await server.api.call(path, {headers: {...account, "impersonate-group": groups}});
      return headers["x-kubernetes-pf-flowschema-uid"];
    };
    const uidOf = async (name: string) => {
      const schema = await server.api.get(`/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas/${name}`);
      return (schema as {metadata: {uid: string}}).metadata.uid;
    };
    const lease = "/apis/coordination.k8s.io/v1/namespaces/capi-system/leases/controller-leader-election-capi";
    expect(await schemaOf(lease)).toBe(await uidOf("cluster-api-leases"));
    expect(await schemaOf("/apis/cluster.x-k8s.io/v1beta2/clusters")).toBe(await uidOf("cluster-api"));
  }
);
