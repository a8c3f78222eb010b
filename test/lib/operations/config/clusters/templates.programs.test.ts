import {spawnSync} from "node:child_process";
import {existsSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {expect, test} from "vitest";
import {parseAllDocuments} from "yaml";
import {upstreamFiles} from "../../../../../src/lib/operations/config/clusters/templates.js";
import {variable} from "../../../../../src/lib/operations/config/context.js";
import {writeFiles} from "../../../../../src/system/write-files.js";
import {everyFile, fleetContextFor, knownProviders} from "../../../../fleet-context.js";
import {folderOfFile} from "../../../../temporary.js";

const folder = folderOfFile();

const pathsOf = (...fleet: Parameters<typeof fleetContextFor>) =>
  upstreamFiles(fleetContextFor(...fleet)).map(({path}) => path.replace("clusters/upstream/", ""));

test("upstreamFiles(every provider) build on its own template, but for clusters in memory", () => {
  const files = ["build.sh", "cluster/kustomization.yaml", "cluster/health-checks.yaml"];
  const own: Record<string, string[]> = {"in-memory": [], hetzner: [...files, "credentials.yaml"]};
  for (const provider of knownProviders)
    expect([provider, pathsOf({clusters: 60, provider})]).toEqual([provider, own[provider] ?? files]);
});

test("upstreamFiles(plan) are none for a shape that these templates have not: several groups of workers, or none", () => {
  const provider = "aws";
  expect(pathsOf({clusters: 60, provider, machineDeployments: 2})).toEqual([]);
  expect(pathsOf({clusters: 60, machines: 60, provider})).toEqual([]);
  expect(pathsOf({clusters: 60, provider, controlPlaneMachines: 0, hostedControlPlanes: "kamaji"})).toEqual([]);
  expect(pathsOf({clusters: 60, provider}, {capi: "v1.4", provider: "v2.1"})).toEqual([]); // with a cloud provider within Kubernetes
  const shape = {clusters: 5, controlPlaneMachines: 3};
  const classes = [
    {...shape, name: "Edge", workers: 0, machineDeployments: 1},
    {...shape, name: "Core", workers: 9, machineDeployments: 1}
  ];
  expect(pathsOf({classes, provider})).toContain("core/kustomization.yaml");
  expect(pathsOf({classes, provider})).not.toContain("edge/kustomization.yaml");
});

/** Fills in a template as clusterctl does, and writes it with its keys in order and without needless quotes. */
const CLUSTERCTL = `#!/usr/bin/env bash
echo "$*" >>"$LOG"
if [[ $* == *--list-variables ]]; then
  printf 'Required Variables:\\n  - KUBERNETES_VERSION\\n  - SERVER\\n  - USERNAME\\n  - PASSWORD\\n\\nOptional Variables:\\n  - PORT  (defaults to 443)\\n'
  exit
fi
[[ -z $FAILS ]] || exit 1
while (($#)); do
  case $1 in
    cluster) name=$2 ;;
    --target-namespace) namespace=$2 ;;
    --kubernetes-version) version=$2 ;;
  esac
  shift
done
cat <<END
apiVersion: cluster.x-k8s.io/v1beta1
kind: MachineDeployment
metadata:
  name: $name-md-0
  namespace: $namespace
spec:
  clusterName: $name
  replicas: 0
  script: install \${version#v}
  server: $SERVER
  version: $version
---
apiVersion: v1
kind: Secret
metadata:
  name: $name
  namespace: $namespace
stringData:
  password: $PASSWORD
  username: $USERNAME
---
apiVersion: addons.cluster.x-k8s.io/v1beta1
kind: ClusterResourceSet
metadata:
  name: $name-crs-0
  namespace: $namespace
spec:
  resources:
  - kind: Secret
    name: vcenter
---
apiVersion: v1
kind: Secret
metadata:
  name: vcenter
  namespace: $namespace
stringData:
  data: |
    metadata:
      name: vcenter
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: cpi-manifests
  namespace: $namespace
END
`;

const KUBECTL = '#!/usr/bin/env bash\n[[ $1 == kustomize ]] && cat "$2/template.yaml"\n';

function program(name: string, text: string): string {
  writeFileSync(join(folder, name), text, {mode: 0o755});
  return join(folder, name);
}

function build(fails = "", below = folder) {
  const LOG = join(folder, "calls.log");
  const env = {
    ...process.env,
    LOG,
    FAILS: fails,
    CLUSTERCTL: program("clusterctl", CLUSTERCTL),
    KUBECTL: program("kubectl", KUBECTL),
    SERVER: "vcenter.example.com",
    PASSWORD: "TOP-SECRET"
  };
  const script = join(below, "clusters/upstream/build.sh");
  const {status, stderr} = spawnSync("bash", [script, "v1.16.1"], {encoding: "utf8", env, timeout: 20_000});
  return {status, stderr, calls: readFileSync(LOG, "utf8")};
}

const built = (name: string) => readFileSync(join(folder, "clusters/upstream", name), "utf8");

test("build.sh leaves what differs by cluster a variable, whatever the environment has, and secrets apart", () => {
  writeFiles(folder, upstreamFiles(fleetContextFor({clusters: 60, provider: "vsphere"})));
  const {status, stderr, calls} = build();
  expect([status, stderr]).toEqual([0, ""]);
  expect(calls).toContain("--infrastructure vsphere:v1.16.1");
  const name = variable("CLUSTER_NAME");
  expect(parseAllDocuments(built("template-cluster.yaml")).map((one) => one.toJS())).toEqual([
    {
      apiVersion: "cluster.x-k8s.io/v1beta1",
      kind: "MachineDeployment",
      metadata: {name: `${name}-md-0`},
      spec: {
        clusterName: name,
        replicas: 0,
        script: `install ${variable("KUBERNETES_VERSION#v")}`,
        server: variable("SERVER"),
        version: variable("KUBERNETES_VERSION")
      }
    },
    {
      apiVersion: "addons.cluster.x-k8s.io/v1beta1",
      kind: "ClusterResourceSet",
      metadata: {name: `${name}-crs-0`},
      spec: {resources: [{kind: "Secret", name: `${name}-vcenter`}]}
    },
    {apiVersion: "v1", kind: "ConfigMap", metadata: {name: `${name}-cpi-manifests`}}
  ]);
  expect(built("template-cluster.yaml")).toContain(`server: "${variable("SERVER")}"`); // so that 007 stays text
  const filled = built("credentials.yaml").replace(variable("PASSWORD"), () => `it's "\\#1"`);
  const [login, vcenter] = parseAllDocuments(filled).map((one) => one.toJS());
  expect(login).toMatchObject({metadata: {name}, stringData: {password: `it's "\\#1"`}});
  // the next cluster of the namespace has one of its own, and what it holds for the cluster keeps its name there
  expect(vcenter).toMatchObject({metadata: {name: `${name}-vcenter`}});
  expect(vcenter.stringData.data).toContain("name: vcenter");
});

test("build.sh ends with the failure of clusterctl and keeps what it has built before; run again, it goes on", () => {
  const before = built("template-cluster.yaml");
  expect(build("yes").status).not.toBe(0);
  expect(built("template-cluster.yaml")).toBe(before);
  expect(build()).toMatchObject({status: 0, stderr: ""});
  expect(built("template-cluster.yaml")).toBe(before);
});

/** What Kustomize knows an object by: of two alike in one folder it applies none. */
const idsOf = (text: string) =>
  parseAllDocuments(text).map((document) => {
    const {apiVersion, kind, metadata} = document.toJS();
    return `${apiVersion} ${kind} ${metadata.name}`;
  });

test("two clusters of every provider build side by side into one folder: no object has the name of another", () => {
  for (const provider of knownProviders.filter((one) => one !== "in-memory")) {
    const own = join(folder, provider);
    writeFiles(own, everyFile(fleetContextFor({clusters: 60, provider})));
    expect([provider, build("", own).status]).toEqual([provider, 0]);
    const read = (path: string) => (existsSync(join(own, path)) ? [readFileSync(join(own, path), "utf8")] : []);
    const ways = [
      ["clusters/upstream/template-cluster.yaml", "clusters/upstream/credentials.yaml"],
      ["clusters/template-cluster.yaml", "clusters/credentials.yaml"],
      ["clusterclass/cluster.yaml", "clusters/credentials.yaml"]
    ];
    for (const paths of ways) {
      const text = paths.flatMap(read).join("---\n");
      const ids = ["first", "second"].flatMap((name) => idsOf(text.replaceAll(variable("CLUSTER_NAME"), name)));
      expect([provider, paths[0], ids.length > 1]).toEqual([provider, paths[0], true]);
      expect([provider, ids.filter((id, index) => ids.indexOf(id) < index)]).toEqual([provider, []]);
    }
  }
});
