import {execFile} from "node:child_process";
import {readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {promisify} from "node:util";
import {afterAll, beforeAll, describe, expect, inject, test} from "vitest";
import {parseAllDocuments} from "yaml";
import {buildGoProgram} from "../../lab/go-programs.js";
import type {ApiServerProcess, KubernetesManifest} from "../../lab/kubernetes.js";
import {openWorkspace} from "../../lab/processes.js";
import {generateConfigFiles} from "../../src/lib/operations/config/files.js";
import {writeFilesToDirectory} from "../../src/system/write-files.js";
import {fleetContextFor} from "../fleet-context.js";
import {sampleCases} from "../tries.js";
import {startControlPlane} from "./control-plane.js";
import {sampleValueFor} from "./generated-objects.js";
import {installDefinitions} from "./install-definitions.js";
import {
  getProviderVersion,
  type ShippingProvider,
  shippedKinds,
  shippingProviders,
  writeReleases
} from "./provider-releases.js";

const presetVariables = {
  CONTROL_PLANE_ENDPOINT_HOST: "10.0.0.10",
  AZURE_CLIENT_ID: "made-before",
  AZURE_NODE_IDENTITY_NAME: "made-before",
  NODE_IP_RANGE: "10.0.1.1-10.0.1.254",
  MANAGEMENT_CONTROL_PLANE_TYPE: "for-control-planes",
  MANAGEMENT_WORKER_TYPE: "for-workers"
};
const workspace = openWorkspace(30);
let releases: Readonly<Record<string, string>>;
let server: ApiServerProcess;

beforeAll(async () => {
  if (inject("leftOut")) return;
  releases = await writeReleases(join(workspace.folder, "releases"));
  server = await startControlPlane(workspace);
  await installDefinitions(server.api, new Set([...shippedKinds(), "MachineHealthCheck"]), workspace.signal);
});
afterAll(() => workspace.close());

/** Builds a fleet's context. Fleet sizes differ so that management clusters with and without workers are covered. */
const buildContext = (provider: ShippingProvider) =>
  fleetContextFor(
    {clusters: provider === "vsphere" ? 8 : 60, provider, platform: "flux"},
    {provider: getProviderVersion(provider)}
  );

/**
 * Writes a fleet's files, and returns their folder and an environment with every variable that variables.sh
 * requires.
 */
function prepareFleet(provider: ShippingProvider): {folder: string; env: Record<string, string | undefined>} {
  const folder = join(workspace.folder, provider);
  const files = generateConfigFiles(buildContext(provider), ["bootstrap"]);
  writeFilesToDirectory(folder, files, {force: true});
  const text = readFileSync(join(folder, "variables.sh"), "utf8");
  const requiredNames = [...(/needed_here=\(([^)]*)\)/.exec(text)?.[1] ?? "").matchAll(/\w+/g)].map(([name]) => name);
  const filled = requiredNames.map((name) => [name, sampleValueFor(name)]);
  const env = {...process.env, ...releases, ...Object.fromEntries(filled), ...presetVariables};
  return {folder, env};
}

/** Generates a management cluster with the real clusterctl and kubectl, applies it, and returns its objects. */
async function createManagementCluster(provider: ShippingProvider): Promise<KubernetesManifest[]> {
  const size = "management-cluster";
  const {folder, env} = prepareFleet(provider);
  const namespace = "fleet-clusters";
  await server.api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: namespace}});
  const outputPath = join(folder, "cluster.yaml");
  const kubectl = join(folder, "kubectl");
  const program = `${await buildGoProgram("kubectl")} --kubeconfig=${server.kubeconfig("admin")}`;
  writeFileSync(kubectl, `#!/usr/bin/env bash\nexec ${program} "$@"\n`, {mode: 0o755});
  const programs = {KUBECTL: kubectl, CLUSTERCTL: await buildGoProgram("clusterctl")};
  const options = {env: {...env, ...programs, OUT: outputPath}};
  await promisify(execFile)("bash", [join(folder, "cluster.sh"), `${provider}-${size}`, size], options);
  const objects = parseAllDocuments(readFileSync(outputPath, "utf8")).map(
    (document) => document.toJS() as KubernetesManifest
  );
  for (const object of objects) await server.api.apply(object);
  return objects;
}

const specs = (objects: readonly KubernetesManifest[], kind: string) =>
  objects.filter((object) => object.kind === kind).map(({spec}) => JSON.stringify(spec));

const expected: Partial<Record<ShippingProvider, (objects: readonly KubernetesManifest[]) => void>> = {
  gcp: (objects) => expect(specs(objects, "KubeadmControlPlane")[0]).toContain("multizone = true"),
  vsphere: (objects) => expect(specs(objects, "VSphereMachineTemplate").join()).not.toContain("storagePolicyName")
};

/** Returns the size text expected in the machine templates for the control plane and the workers. */
function expectedSizes(provider: ShippingProvider): readonly string[] {
  const lines = buildContext(provider).plan.bill.filter(({nodes}) => nodes.plan > 0);
  const maxVcpu = Math.max(...lines.map(({vcpu}) => vcpu.plan));
  if (provider === "vsphere") return Array(2).fill(`"numCPUs":${maxVcpu}`);
  if (provider === "proxmox") return Array(2).fill('"numSockets":1');
  if (provider === "oci") return Array(2).fill('"memoryInGBs"');
  if (provider === "nutanix") return [`"vcpuSockets":${maxVcpu}`];
  return [presetVariables.MANAGEMENT_CONTROL_PLANE_TYPE, presetVariables.MANAGEMENT_WORKER_TYPE];
}

describe("management clusters built from upstream templates", () => {
  for (const provider of sampleCases(
    shippingProviders.filter((name) => name !== "metal3"),
    3
  ))
    test.skipIf(inject("leftOut"))(
      `the ${provider} cluster has the planned machines and exposes etcd metrics`,
      async () => {
        const objects = await createManagementCluster(provider);
        expected[provider]?.(objects);
        const lines = buildContext(provider).plan.bill.filter(({managementCluster}) => managementCluster);
        const replicas = ["KubeadmControlPlane", "MachineDeployment"].map(
          (kind) => JSON.parse(specs(objects, kind)[0] ?? "").replicas
        );
        expect(replicas[0] + replicas[1]).toBe(lines.reduce((sum, {nodes}) => sum + nodes.plan, 0));
        const [controlPlane = ""] = specs(objects, "KubeadmControlPlane");
        const nodeIds = provider === "proxmox" ? "provider-id" : "cloud-provider";
        for (const text of ["http://0.0.0.0:2381", "bind-address", nodeIds, "quota-backend-bytes"])
          expect(controlPlane).toContain(text);
        expect(controlPlane.includes('"taints":[]')).toBe(replicas[1] === 0);
        const templates = objects.filter(({kind}) => kind.endsWith("MachineTemplate"));
        const inOrder = templates.toSorted((a, b) => a.metadata.name.localeCompare(b.metadata.name));
        expect(inOrder.map(({spec}) => JSON.stringify(spec))).toEqual(
          expectedSizes(provider).map((text) => expect.stringContaining(text))
        );
      }
    );
});
