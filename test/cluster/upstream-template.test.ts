import {execFile} from "node:child_process";
import {mkdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {promisify} from "node:util";
import {afterAll, beforeAll, expect, inject, test} from "vitest";
import {parseAllDocuments} from "yaml";
import {buildProgram} from "../../scripts/laboratory/go-programs.js";
import type {ApiServer, Manifest} from "../../scripts/laboratory/kubernetes.js";
import {openWorkspace} from "../../scripts/laboratory/processes.js";
import {filesFor} from "../../src/lib/config/files.js";
import {writeFiles} from "../../src/system/write-files.js";
import {fleetContextFor} from "../fleet-context.js";
import {startControlPlane} from "./control-plane.js";
import {valueFor} from "./generated-objects.js";
import {installDefinitions} from "./install-definitions.js";
import {releaseOf, type ShippingProvider, shippedKinds, shippingProviders, writeReleases} from "./provider-releases.js";

const workspace = openWorkspace(30);
let releases: Readonly<Record<string, string>>;
let server: ApiServer;

beforeAll(async () => {
  if (inject("leftOut")) return;
  releases = writeReleases(join(workspace.folder, "releases"));
  server = await startControlPlane(workspace);
  await installDefinitions(server.api, new Set([...shippedKinds(), "MachineHealthCheck"]), workspace.signal);
});
afterAll(() => workspace.close());

/** Writes the files of a fleet, and gives the environment of somebody who has filled in what variables.sh demands. */
function prepared(provider: ShippingProvider): {folder: string; env: Record<string, string | undefined>} {
  const folder = join(workspace.folder, provider);
  const files = filesFor(fleetContextFor({clusters: 8, provider, platform: "flux"}, {provider: releaseOf(provider)}));
  writeFiles(folder, files, {force: true});
  const text = readFileSync(join(folder, "variables.sh"), "utf8");
  const demanded = [...(/needed_here=\(([^)]*)\)/.exec(text)?.[1] ?? "").matchAll(/\w+/g)].map(([name]) => name);
  const filled = demanded.map((name) => [name, valueFor(name)]);
  const env = {...process.env, ...releases, ...Object.fromEntries(filled), CONTROL_PLANE_ENDPOINT_HOST: "10.0.0.10"};
  return {folder, env};
}

/** A cluster of its name, made by the real clusterctl and kubectl, as the API server has it. */
async function madeCluster(provider: ShippingProvider): Promise<Manifest[]> {
  const {folder, env} = prepared(provider);
  const namespace = "fleet-clusters";
  await server.api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: namespace}});
  const written = join(folder, "cluster.yaml");
  const kubectl = join(folder, "kubectl");
  const program = `${await buildProgram("kubectl")} --kubeconfig=${server.kubeconfig("admin")}`;
  writeFileSync(kubectl, `#!/usr/bin/env bash\nexec ${program} "$@"\n`, {mode: 0o755});
  const programs = {KUBECTL: kubectl, CLUSTERCTL: await buildProgram("clusterctl")};
  const options = {env: {...env, ...programs, OUT: written}};
  await promisify(execFile)("bash", [join(folder, "cluster.sh"), provider], options);
  const objects = parseAllDocuments(readFileSync(written, "utf8")).map((document) => document.toJS() as Manifest);
  for (const object of objects) await server.api.apply(object);
  return objects;
}

const specs = (objects: readonly Manifest[], kind: string) =>
  objects.filter((object) => object.kind === kind).map(({spec}) => JSON.stringify(spec));

const expected: Partial<Record<ShippingProvider, (objects: readonly Manifest[]) => void>> = {
  gcp: (objects) => expect(specs(objects, "KubeadmControlPlane")[0]).toContain("multizone = true"),
  vsphere: (objects) => expect(specs(objects, "VSphereMachineTemplate").join()).not.toContain("storagePolicyName")
};

mkdirSync(join(workspace.folder, "releases"));
for (const provider of shippingProviders)
  test.skipIf(inject("leftOut"))(
    `cluster.sh (${provider}) makes a cluster of the template that the provider ships, and a real API server takes it`,
    async () => {
      const objects = await madeCluster(provider);
      expect(objects.filter(({kind}) => kind === "MachineHealthCheck")).toHaveLength(2);
      expected[provider]?.(objects);
    }
  );
