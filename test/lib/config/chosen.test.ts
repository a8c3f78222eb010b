import {spawnSync} from "node:child_process";
import {mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {afterAll, expect, test} from "vitest";
import {parseAllDocuments} from "yaml";
import {everyFile, filesFor} from "../../../src/lib/config/files.js";
import {parts, partsIn} from "../../../src/lib/config/parts.js";
import {providers, type ScenarioInput} from "../../../src/lib/scenario/fields.js";
import {writeFiles} from "../../../src/system/write-files.js";
import {fleetContextFor} from "../../fleet-context.js";

const folder = mkdtempSync(join(tmpdir(), "headroom-chosen-"));
afterAll(() => rmSync(folder, {recursive: true, force: true}));

const inThreeRegions = ["a", "b", "c"].map((name) => ({name, share: 1 / 3}));
const large = {clusters: 1_800, machines: 45_000, regions: inThreeRegions} as const;
const filesOf = (input: ScenarioInput, ...wanted: string[]) => filesFor(fleetContextFor(input), wanted);
const textOf = (input: ScenarioInput, path: string) => filesOf(input).find((file) => file.path === path)?.text ?? "";

test("filesFor(8 clusters on vSphere) has 21 files at most, a large fleet with the metrics of all 35", () => {
  expect(filesOf({clusters: 8, provider: "vsphere"}).length).toBeLessThanOrEqual(21);
  for (const provider of ["metal3", "openstack"] as const)
    expect(filesOf({...large, provider, centraliseMetrics: true}).length).toBeLessThanOrEqual(35);
});

test("filesFor(all) are those of before under the same names, and each part is one that can be named", () => {
  const context = fleetContextFor({clusters: 60, provider: "aws"});
  const all = everyFile(context).map(({path}) => path);
  expect(filesFor(context, ["all"]).map(({path}) => path)).toEqual(all);
  const few = new Set(filesFor(context).map(({path}) => path));
  for (const {name} of parts) {
    const more = filesFor(context, [name]).filter(({path}) => !few.has(path));
    if (!["external-etcd", "kubeadm", "shards", "thanos"].includes(name))
      expect([name, more.length > 0]).toEqual([name, true]);
    for (const {path} of more) expect(all).toContain(path);
  }
  expect(partsIn([...few])).toEqual(["kubeadm"]);
  expect(partsIn(all)).toEqual(["all"]);
});

const read = new Set<string>();

/** A script that reads the variables of its fleet is another for each; the others are the same but for their link. */
function isUnread(text: string): boolean {
  const own = text.replace(/^# From a plan .*$/m, "");
  const isNew = text.includes("variables.sh") || !read.has(own);
  read.add(own);
  return isNew;
}

test("filesFor(any provider): scripts pass shellcheck with their variables, YAML parses, README.md is a page", () => {
  const fleets: [string, ScenarioInput][] = [
    ...providers.map((provider): [string, ScenarioInput] => [provider, {clusters: 60, provider}]),
    ["metrics", {...large, provider: "metal3", centraliseMetrics: true}],
    ["shards", {clusters: 400, machines: 9_000, provider: "aws", layout: "sharded"}],
    ["flux", {clusters: 60, provider: "vsphere", platform: "flux"}]
  ];
  for (const [name, input] of fleets) {
    const files = filesOf(input);
    writeFiles(join(folder, name), files);
    const scripts = files.filter(({language, text}) => language === "shell" && isUnread(text)).map(({path}) => path);
    const {stdout} = spawnSync("shellcheck", ["-x", "-P", "SCRIPTDIR", ...scripts], {
      encoding: "utf8",
      cwd: join(folder, name)
    });
    expect([name, stdout]).toEqual([name, ""]);
    for (const {path, text, language} of files)
      if (language === "yaml")
        for (const document of parseAllDocuments(text)) expect([name, path, document.errors]).toEqual([name, path, []]);
    expect(files.find(({path}) => path === "README.md")?.text.split("\n").length).toBeLessThan(60);
  }
});

test("up.sh(nkp) makes the management cluster by Nutanix' installer, with the sizes of the plan", () => {
  expect(textOf({clusters: 60}, "up.sh")).toContain('create cluster nutanix --cluster-name "$MANAGEMENT_CLUSTER_NAME"');
  // what Nutanix recommends for NKP Pro and Ultimate, and so what the plan has
  expect(textOf({clusters: 60}, "variables.sh")).toContain(
    "--control-plane-replicas 3 --control-plane-vcpus 4 --control-plane-memory 16 --worker-replicas 4 --worker-vcpus 8 --worker-memory 32"
  );
  const paths = filesOf({clusters: 60}).map(({path}) => path);
  expect(paths.filter((path) => /^(controllers|kubeadm|argo-cd|regions)/.test(path))).toEqual([]);
});

test("README.md names the quotas that the plan needs, and what CAPZ signs in with", () => {
  const aws = {clusters: 140, machines: 3_100, provider: "aws"} as const;
  expect(textOf(aws, "README.md")).toMatch(/^- Ask AWS for .* Elastic IPs/m);
  const aks = textOf({clusters: 60, provider: "azure", controlPlaneMachines: 0}, "README.md");
  expect(aks).toContain("az identity create");
  expect(aks).not.toContain("AZURE_NODE_IDENTITY_NAME"); // AKS brings an identity of its own
});

test("variables.sh stops the scripts until everything has a value, and names what has none", () => {
  writeFiles(join(folder, "names"), filesOf({clusters: 8, provider: "vsphere"}));
  const run = spawnSync("bash", [join(folder, "names/up.sh")], {
    encoding: "utf8",
    env: {PATH: process.env.PATH, VSPHERE_SERVER: "vcenter.example.com"}
  });
  expect(run.status).toBe(1);
  expect(run.stderr).toMatch(/^variables\.sh: no value yet for .*VSPHERE_PASSWORD/);
  expect(run.stderr).not.toContain("VSPHERE_SERVER");
});

test("variables.sh(every provider, NKP) asks for no more than it lists, versions of images among them", () => {
  const fleets: ScenarioInput[] = [{clusters: 60}, ...providers.map((provider) => ({clusters: 60, provider}))];
  for (const fleet of fleets) {
    const text = textOf(fleet, "variables.sh");
    const names = [...text.matchAll(/^export (\w+)="/gm)].map(([, name = ""]) => name);
    const env = {PATH: process.env.PATH, ...Object.fromEntries(names.map((name) => [name, "v1.2.3"]))};
    const {status, stderr} = spawnSync("bash", ["-euo", "pipefail"], {encoding: "utf8", input: text, env});
    expect([fleet.provider, status, stderr]).toEqual([fleet.provider, 0, ""]);
  }
  expect(textOf({clusters: 8, provider: "vsphere"}, "variables.sh")).toMatch(
    /needed_here=[^)]*"CPI_IMAGE_K8S_VERSION"/
  );
  // cluster-template-gke.yaml at CAPG v1.12.0, and the gate without which its manager makes no such cluster
  const gke = textOf({clusters: 60, provider: "gcp", controlPlaneMachines: 0}, "variables.sh");
  for (const name of ["GCP_NETWORK_NAME=", "GCP_PROJECT=", "GCP_REGION=", "EXP_CAPG_GKE=true"])
    expect(gke).toContain(`export ${name}`);
});

/** Programs that answer as a management cluster would, and note what they are asked. */
const KUBECTL = `#!/usr/bin/env bash
echo "kubectl $*" >>"$LOG"
case "$*" in
  *providers.clusterctl*) if grep -q "^clusterctl init" "$LOG"; then printf 'CoreProvider cluster-api\\nControlPlaneProvider kubeadm\\nBootstrapProvider kubeadm\\nInfrastructureProvider docker\\n'; fi ;;
  *.name*) echo manager ;;
  *.args*) echo --leader-elect ;;
  *"get clusters"*) if grep -q "generate cluster first --from clusters/template" "$LOG"; then echo cluster.cluster.x-k8s.io/first; fi ;;
esac
if [[ "$*" == *"-f -"* ]]; then cat >/dev/null; fi
`;

test("up.sh and cluster.sh run twice: what is there is not installed again, and a cluster keeps its namespace", () => {
  const own = join(folder, "twice");
  writeFiles(own, filesOf({clusters: 10, machines: 40, provider: "in-memory"}));
  const [log, programs] = [join(own, "calls.log"), join(own, "programs")];
  mkdirSync(programs);
  const note = (name: string) => `#!/usr/bin/env bash\necho "${name} $*" >>"$LOG"\n`;
  for (const [name, text] of [
    ["kubectl", KUBECTL],
    ["clusterctl", note("clusterctl")],
    ["helm", note("helm")]
  ] as const)
    writeFileSync(join(programs, name), text, {mode: 0o755});
  const env = {PATH: `${programs}:${process.env.PATH}`, LOG: log, KUBERNETES_VERSION: "v1.35.0"};
  const run = (script: string, ...args: string[]) => {
    const {status, stderr} = spawnSync("bash", [join(own, script), ...args], {encoding: "utf8", env});
    return [script, status, stderr];
  };
  for (const _ of [1, 2]) expect(run("up.sh")).toEqual(["up.sh", 0, ""]);
  for (const name of ["first", "first", "second"]) expect(run("cluster.sh", name)).toEqual(["cluster.sh", 0, ""]);
  const calls = readFileSync(log, "utf8").split("\n");
  expect(calls.filter((call) => call.startsWith("clusterctl init"))).toEqual([
    expect.stringMatching(/--core cluster-api:v1\.14\.\d+ .*--infrastructure docker:v1\.14\.\d+$/)
  ]);
  expect(calls.filter((call) => /^kubectl .* wait cluster\.cluster\.x-k8s\.io\/second/.test(call))).toHaveLength(1);
});

test("filesFor(etcd on nodes of its own) sets kubeadm up with an external etcd", () => {
  const paths = filesFor(fleetContextFor({clusters: 60, provider: "metal3", etcdNodes: "own"})).map(({path}) => path);
  expect(paths).toContain("kubeadm/external-etcd.yaml");
  expect(paths).not.toContain("kubeadm/stacked-etcd.yaml");
});
