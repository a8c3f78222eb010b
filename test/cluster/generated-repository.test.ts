import {execFile} from "node:child_process";
import {mkdirSync, readFileSync, writeFileSync} from "node:fs";
import {dirname, join} from "node:path";
import {promisify} from "node:util";
import {afterAll, beforeAll, expect, inject, test} from "vitest";
import {parseAllDocuments} from "yaml";
import {buildGoProgram} from "../../lab/go-programs.js";
import type {ApiServerProcess, KubernetesManifest} from "../../lab/kubernetes.js";
import {openWorkspace} from "../../lab/processes.js";
import {everyFile, fleetContextFor} from "../fleet-context.js";
import {startControlPlane} from "./control-plane.js";
import {kustomized, writeRepository} from "./write-repository.js";

const run = promisify(execFile);
const workspace = openWorkspace(30);
const fleets = {
  plain: everyFile(fleetContextFor({clusters: 400, machines: 9_000, provider: "in-memory", managementClusters: 2})),
  shards: everyFile(fleetContextFor({clusters: 400, machines: 9_000, provider: "in-memory", layout: "sharded"}))
};
const folderOf = (name: keyof typeof fleets) => join(workspace.folder, name);
let server: ApiServerProcess;

beforeAll(async () => {
  if (inject("leftOut")) return;
  for (const [name, files] of Object.entries(fleets)) {
    mkdirSync(join(workspace.folder, name));
    await writeRepository(join(workspace.folder, name), files);
  }
  server = await startControlPlane(workspace, ["--allow-privileged"]); // as kubeadm has it, and CAPD asks for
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

/** The Deployments of a text with what clusterctl would fill in. */
const deploymentsOf = (text: string): Deployment[] =>
  parseAllDocuments(text.replace(/\$\{[A-Z_]+:=("?)(.*?)\1\}/g, "$2"))
    .map((document) => document.toJS())
    .filter(({kind}) => kind === "Deployment");

for (const name of ["plain", "shards"] as const)
  test.skipIf(inject("leftOut"))(
    `kubectl kustomize builds every folder of everyFile(${name}), on the manifests as shipped`,
    async () => {
      const folders = fleets[name].filter(({path}) => path.endsWith("/kustomization.yaml"));
      expect(folders.length).toBeGreaterThan(8);
      for (const {path} of folders)
        expect((await kustomized(join(folderOf(name), dirname(path)))).length, path).toBeGreaterThan(100);
    }
  );

test.skipIf(inject("leftOut"))(
  "controllers/patch-controllers.sh gives running managers what kustomize gives them, and can run again",
  async () => {
    const managers = deploymentsOf(await kustomized(join(folderOf("plain"), "controllers")));
    expect(managers).toHaveLength(4);
    const shipped = ["core", "kcp", "cabpk", "capd"].flatMap((name) =>
      deploymentsOf(readFileSync(join(folderOf("plain"), `controllers/cluster-api/${name}-components.yaml`), "utf8"))
    );
    for (const deployment of shipped) {
      const {namespace = ""} = deployment.metadata;
      await server.api.apply({apiVersion: "v1", kind: "Namespace", metadata: {name: namespace}});
      await server.api.apply(deployment);
    }
    for (let times = 0; times < 2; times++)
      await run("bash", [join(folderOf("plain"), "controllers/patch-controllers.sh")], {
        env: {...process.env, KUBECTL: await kubectl()}
      });
    for (const manager of managers) {
      const patched = await readBack(manager);
      // the server writes quantities its own way, 3000m as 3, so that both are read from it
      const name = `${manager.metadata.name}-by-kustomize`;
      const given = {...manager, metadata: {...manager.metadata, name}};
      await server.api.apply(given);
      const [container, wanted] = [patched, await readBack(given)].map((one) => one.spec.template.spec.containers[0]);
      expect([patched.spec.replicas, container?.resources]).toEqual([manager.spec.replicas, wanted?.resources]);
      expect([...(container?.args ?? [])].sort()).toEqual([...(wanted?.args ?? [])].sort());
    }
  }
);

async function readBack({metadata: {namespace, name}}: Deployment): Promise<Deployment> {
  return (await server.api.get(`/apis/apps/v1/namespaces/${namespace}/deployments/${name}`)) as Deployment;
}

/** kubectl for the API server of the test, which has no nodes: nothing rolls out there. */
async function kubectl(): Promise<string> {
  const path = join(workspace.folder, "kubectl");
  const program = `${await buildGoProgram("kubectl")} --kubeconfig=${server.kubeconfig("admin")}`;
  const text = `#!/usr/bin/env bash\nif [[ " $* " != *" rollout "* ]]; then exec ${program} "$@"; fi\n`;
  writeFileSync(path, text, {mode: 0o755});
  return path;
}
