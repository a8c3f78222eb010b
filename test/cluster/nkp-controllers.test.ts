// A real API server keeps the planned controller flags when NKP's Cluster API Operator reapplies a Deployment.

import {execFile} from "node:child_process";
import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {promisify} from "node:util";
import {afterAll, beforeAll, expect, test} from "vitest";
import {buildGoProgram} from "../../lab/go-programs.js";
import {openWorkspace, waitUntil} from "../../lab/processes.js";
import {generateConfigFiles} from "../../src/operations/config/files.js";
import {writeFilesToDirectory} from "../../src/system/write-files.js";
import {fleetContextFor} from "../support/fleet-context.js";
import {startControlPlane} from "./control-plane.js";

const workspace = openWorkspace(10);
const OPERATOR = ["--as=system:serviceaccount:capi-operator-system:manager", "--as-group=system:masters"];
const DEFAULT_ARGS = ["--leader-elect"];
let kubectl: (...args: string[]) => Promise<string>;

/** Applies the core controller's Deployment, and returns its replicas and flags. */
async function apply(
  as: readonly string[],
  tag = "v1.12.11",
  replicas = 1
): Promise<{replicas: number; args: string[]}> {
  const labels = {"control-plane": "controller-manager"};
  const containers = [{name: "manager", image: `registry.k8s.io/cluster-api-controller:${tag}`, args: DEFAULT_ARGS}];
  const deployment = {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: {name: "capi-controller-manager", namespace: "capi-system"},
    spec: {replicas, selector: {matchLabels: labels}, template: {metadata: {labels}, spec: {containers}}}
  };
  writeFileSync(join(workspace.folder, "core.json"), JSON.stringify(deployment));
  const {spec} = JSON.parse(
    await kubectl(...as, "apply", "--server-side", "--force-conflicts", "-f", "core.json", "-o", "json")
  );
  return {replicas: spec.replicas, args: spec.template.spec.containers[0].args};
}

const tuned = {replicas: 2, args: expect.arrayContaining(["--leader-elect", "--kube-api-qps=100"])};

beforeAll(async () => {
  writeFilesToDirectory(workspace.folder, generateConfigFiles(fleetContextFor({clusters: 720, machines: 18_000})));
  const [server, program] = [await startControlPlane(workspace), await buildGoProgram("kubectl")];
  const options = {cwd: workspace.folder, env: {HOME: workspace.folder, KUBECONFIG: server.kubeconfig("admin")}};
  kubectl = async (...args) => (await promisify(execFile)(program, args, options)).stdout;
  await kubectl("create", "namespace", "capi-system");
  await apply(OPERATOR);
  await kubectl("apply", "--server-side", "-f", "controllers/settings-policy.yaml");
  await waitUntil(async () => (await apply(OPERATOR)).replicas === 2, workspace.signal);
});
afterAll(() => workspace.close());

test("the operator cannot reset the flags, and they are not repeated", async () => {
  const first = await apply(OPERATOR);
  expect(first).toEqual(tuned);
  expect(await apply(OPERATOR)).toEqual(first);
});

test("an upgrade can stop a controller, and its next minor version gets no flags", async () => {
  expect(await apply(OPERATOR, "v1.12.11", 0)).toEqual({replicas: 0, args: DEFAULT_ARGS});
  expect(await apply(OPERATOR, "v1.13.0")).toEqual({replicas: 1, args: DEFAULT_ARGS});
});

test("an administrator can change the flags", async () => {
  expect(await apply([])).toEqual({replicas: 1, args: DEFAULT_ARGS});
});
