import {execFile} from "node:child_process";
import {mkdirSync, readFileSync, writeFileSync} from "node:fs";
import {dirname, join} from "node:path";
import {promisify} from "node:util";
import {afterAll, beforeAll, describe, expect, test} from "vitest";
import {parseAllDocuments} from "yaml";
import {buildGoProgram} from "../../lab/go-programs.js";
import type {ApiServerProcess, KubernetesManifest} from "../../lab/kubernetes.js";
import {openWorkspace} from "../../lab/processes.js";
import {everyFile, fleetContextFor} from "../support/fleet-context.js";
import {startControlPlane} from "./control-plane.js";
import {runKustomize, writeRepository} from "./write-repository.js";

const run = promisify(execFile);
const workspace = openWorkspace(30);
const fleets = {
  plain: everyFile(fleetContextFor({clusters: 400, machines: 9_000, provider: "in-memory", managementClusters: 2})),
  shards: everyFile(fleetContextFor({clusters: 400, machines: 9_000, provider: "in-memory", layout: "sharded"}))
};
const fleetFolder = (name: keyof typeof fleets) => join(workspace.folder, name);
let server: ApiServerProcess;

beforeAll(async () => {
  for (const [name, files] of Object.entries(fleets)) {
    mkdirSync(join(workspace.folder, name));
    await writeRepository(join(workspace.folder, name), files);
  }
  // kubeadm sets this flag, and CAPD requires it.
  server = await startControlPlane(workspace, ["--allow-privileged"]);
});
afterAll(() => workspace.close());

interface Deployment extends KubernetesManifest {
  readonly spec: {
    readonly replicas: number;
    readonly template: {
      readonly spec: {readonly containers: readonly {readonly args: readonly string[]; readonly resources: object}[]};
    };
  };
}

/** Parses the Deployments in a YAML text, using the variable defaults as clusterctl would. */
const parseDeployments = (text: string): Deployment[] =>
  parseAllDocuments(text.replace(/\$\{[A-Z_]+:=("?)(.*?)\1\}/g, "$2"))
    .map((document) => document.toJS())
    .filter(({kind}) => kind === "Deployment");

describe("the generated GitOps repository", () => {
  for (const name of ["plain", "shards"] as const)
    test(`every kustomization of the ${name} fleet builds on the upstream manifests`, async () => {
      const folders = fleets[name].filter(({path}) => path.endsWith("/kustomization.yaml"));
      expect(folders.length).toBeGreaterThan(8);
      for (const {path} of folders)
        expect((await runKustomize(join(fleetFolder(name), dirname(path)))).length, path).toBeGreaterThan(100);
    });

  test("patch-controllers.sh is idempotent and applies the same controller settings as Kustomize", async () => {
    const managers = parseDeployments(await runKustomize(join(fleetFolder("plain"), "controllers")));
    expect(managers).toHaveLength(4);
    const shipped = ["core", "kcp", "cabpk", "capd"].flatMap((name) =>
      parseDeployments(
        readFileSync(join(fleetFolder("plain"), `controllers/cluster-api/${name}-components.yaml`), "utf8")
      )
    );
    for (const deployment of shipped) {
      const {namespace = ""} = deployment.metadata;
      await server.api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: namespace}});
      await server.api.apply(deployment);
    }
    for (let times = 0; times < 2; times++)
      await run("bash", [join(fleetFolder("plain"), "controllers/patch-controllers.sh")], {
        env: {...process.env, KUBECTL: await kubectl()}
      });
    for (const manager of managers) {
      const patched = await readBack(manager);
      // The server normalizes quantities (3000m becomes 3), so both Deployments are read back from it.
      const name = `${manager.metadata.name}-by-kustomize`;
      const kustomizedCopy = {...manager, metadata: {...manager.metadata, name}};
      await server.api.apply(kustomizedCopy);
      const [container, expected] = [patched, await readBack(kustomizedCopy)].map(
        (deployment) => deployment.spec.template.spec.containers[0]
      );
      expect([patched.spec.replicas, container?.resources]).toEqual([manager.spec.replicas, expected?.resources]);
      expect([...(container?.args ?? [])].sort()).toEqual([...(expected?.args ?? [])].sort());
    }
  });
});

async function readBack({metadata: {namespace, name}}: Deployment): Promise<Deployment> {
  return (await server.api.get(`/apis/apps/v1/namespaces/${namespace}/deployments/${name}`)) as Deployment;
}

/** Writes a kubectl wrapper that skips rollout commands, because the test's API server has no nodes. */
async function kubectl(): Promise<string> {
  const path = join(workspace.folder, "kubectl");
  const program = `${await buildGoProgram("kubectl")} --kubeconfig=${server.kubeconfig("admin")}`;
  const text = `#!/usr/bin/env bash\nif [[ " $* " != *" rollout "* ]]; then exec ${program} "$@"; fi\n`;
  writeFileSync(path, text, {mode: 0o755});
  return path;
}
