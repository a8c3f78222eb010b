import {execFile} from "node:child_process";
import {mkdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {promisify} from "node:util";
import {afterAll, beforeAll, describe, expect, test} from "vitest";
import {parse} from "yaml";
import {buildGoProgram} from "../../lab/go-programs.js";
import {openWorkspace} from "../../lab/processes.js";
import {formatEnvsubstPlaceholder} from "../../src/operations/config/context.js";
import {writeFilesToDirectory} from "../../src/system/write-files.js";
import {everyFile, fleetContextFor} from "../support/fleet-context.js";

const run = promisify(execFile);
const workspace = openWorkspace(5);
let kubeadm = "";

beforeAll(async () => {
  kubeadm = await buildGoProgram("kubeadm");
});
afterAll(() => workspace.close());

/** Writes a fleet's files and returns the path of their kubeadm folder. */
function writeKubeadmFiles(name: string, ...fleet: Parameters<typeof fleetContextFor>): string {
  const folder = join(workspace.folder, name);
  mkdirSync(folder);
  const files = everyFile(fleetContextFor(...fleet));
  const filled = files.map((file) => ({
    ...file,
    text: file.text.replaceAll(formatEnvsubstPlaceholder("MANAGEMENT_ENDPOINT"), "10.0.0.9")
  }));
  writeFilesToDirectory(folder, filled, {force: true});
  return join(folder, "kubeadm");
}

const cluster = "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration";

/** Returns the command-line arguments of the static pods that kubeadm writes for a configuration. */
async function getStaticPodCommands(...documents: readonly string[]): Promise<string[]> {
  const config = join(workspace.folder, "config.yaml");
  writeFileSync(config, documents.join("\n---\n"));
  const env = {...process.env, KUBEADM_INIT_DRYRUN_DIR: workspace.folder};
  for (const phase of ["control-plane all", "etcd local"])
    await run(kubeadm, ["init", "phase", ...phase.split(" "), "--config", config, "--dry-run"], {env});
  const programs = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];
  return programs.flatMap((name) => {
    const {command} = parse(readFileSync(join(workspace.folder, `${name}.yaml`), "utf8")).spec.containers[0];
    return command.map((flag: string) => `${name} ${flag}`);
  });
}

describe("generated kubeadm files", () => {
  test("pass kubeadm validation for several fleet sizes and Kubernetes versions", async () => {
    for (const [clusters, kubernetes] of [
      [5, "v1.33"],
      [400, "v1.36"],
      [15_000, "v1.35"]
    ] as const) {
      const folder = writeKubeadmFiles(
        `read-${clusters}`,
        {clusters, machines: clusters * 20, platform: "cluster-api"},
        {kubernetes}
      );
      for (const kind of ["stacked", "external"]) {
        const validate = run(kubeadm, ["config", "validate", "--config", join(folder, `${kind}-etcd.yaml`)]);
        expect((await validate).stdout, `${kind}, ${clusters} clusters`).toBe("ok\n");
      }
    }
  });

  test("give the kubelet the plan's pod limit", async () => {
    const folder = writeKubeadmFiles("dense", {clusters: 300, provider: "aws", overrides: {"rule/node-pods": 250}});
    const env = {...process.env, KUBEADM_INIT_DRYRUN_DIR: folder};
    for (const kind of ["stacked", "external"]) {
      const config = join(folder, `${kind}-etcd.yaml`);
      await run(kubeadm, ["init", "phase", "kubelet-start", "--config", config, "--dry-run"], {env});
      expect(parse(readFileSync(join(folder, "config.yaml"), "utf8")).maxPods, kind).toBe(250);
    }
  });

  test("set the same control plane flags through patches as through ClusterConfiguration", async () => {
    const folder = writeKubeadmFiles("patched", {clusters: 400, machines: 9_000});
    const plain = await getStaticPodCommands(cluster);
    const configured = await getStaticPodCommands(readFileSync(join(folder, "stacked-etcd.yaml"), "utf8"));
    const patches = `apiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\npatches: {directory: ${join(folder, "patches")}}`;
    const patched = await getStaticPodCommands(cluster, patches);
    const added = configured.filter((flag) => !plain.includes(flag));
    expect(added).toContainEqual(expect.stringMatching(/^kube-apiserver --max-requests-inflight=\d+$/));
    expect(patched.filter((flag) => !plain.includes(flag)).sort()).toEqual(added.sort());
  });
});
