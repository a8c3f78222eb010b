// Builds programs such as etcd and Kubernetes from their Go modules, and caches each version for the lab and tests.

import {execFile} from "node:child_process";
import {createHash} from "node:crypto";
import {existsSync, mkdirSync, readFileSync, renameSync, writeFileSync} from "node:fs";
import {homedir} from "node:os";
import {join} from "node:path";
import {promisify} from "node:util";

interface Project {
  readonly version: string;
  /** These Go modules contain the project's programs. */
  readonly modules: readonly string[];
  /** These modules contain further programs, and have their own version numbers. */
  readonly otherModules?: Readonly<Record<string, string>>;
  /** The linker writes the version into this Go package. Without it, a program reports v0.0.0. */
  readonly versionPackage?: string;
  /** The project replaces these modules with local directories, so an outside build must pin them to a version. */
  readonly ownModules?: {readonly version: string; readonly paths: readonly string[]};
  /** The programs require these build tags. */
  readonly tags?: string;
  /** These replace directives repeat those in the project's go.mod, which Go ignores in a dependency. */
  readonly replaced?: Readonly<Record<string, string>>;
  /** These Go files in lab/ are built against the project's packages. */
  readonly ownFiles?: readonly string[];
  /** The project requires this newer Go version, which the go command downloads as a module. */
  readonly goVersion?: string;
}

const kubernetesStagingModules =
  "api apiextensions-apiserver apimachinery apiserver cli-runtime client-go cloud-provider cluster-bootstrap code-generator component-base component-helpers controller-manager cri-api cri-client cri-streaming csi-translation-lib dynamic-resource-allocation endpointslice externaljwt kms kube-aggregator kube-controller-manager kube-proxy kube-scheduler kubectl kubelet metrics mount-utils pod-security-admission sample-apiserver streaming";

/** These are the replacements in Thanos's own go.mod, which Go ignores in a dependency. */
const thanosReplacements = {
  "capnproto.org/go/capnp/v3": "capnproto.org/go/capnp/v3 v3.0.0-alpha.30",
  "github.com/bradfitz/gomemcache": "github.com/themihai/gomemcache v0.0.0-20180902122335-24332e2d58ab",
  "github.com/sercand/kuberesolver/v4": "github.com/sercand/kuberesolver/v5 v5.1.1",
  "github.com/vimeo/galaxycache": "github.com/thanos-community/galaxycache v0.0.0-20211122094458-3a32041a1f1e",
  "zenhack.net/go/util": "github.com/zenhack/go-util v0.0.0-20231005031245-66f5419c2aea"
};

/** The lab builds these projects at these versions, which also determine the versions of their dependencies. */
const projects = {
  etcd: {
    version: "v3.6.16",
    modules: ["go.etcd.io/etcd/server/v3", "go.etcd.io/etcd/etcdctl/v3", "go.etcd.io/etcd/etcdutl/v3"]
  },
  kubernetes: {
    version: "v1.36.3",
    modules: ["k8s.io/kubernetes"],
    versionPackage: "k8s.io/component-base/version",
    ownModules: {version: "v0.36.3", paths: kubernetesStagingModules.split(" ").map((name) => `k8s.io/${name}`)}
  },
  "cluster-api": {
    version: "v1.14.0",
    modules: ["sigs.k8s.io/cluster-api", "sigs.k8s.io/cluster-api/test"],
    versionPackage: "sigs.k8s.io/cluster-api/version",
    ownModules: {version: "v1.14.0", paths: ["sigs.k8s.io/cluster-api", "sigs.k8s.io/cluster-api/api"]},
    ownFiles: ["in-memory-provider.go"]
  },
  "cluster-api-v1.15": {
    version: "v1.15.1",
    modules: ["sigs.k8s.io/cluster-api"],
    versionPackage: "sigs.k8s.io/cluster-api/version",
    ownModules: {version: "v1.15.1", paths: ["sigs.k8s.io/cluster-api/api"]}
  },
  "cluster-api-v1.12": {
    version: "v1.12.10",
    modules: ["sigs.k8s.io/cluster-api"],
    versionPackage: "sigs.k8s.io/cluster-api/version"
  },
  kwok: {
    version: "v0.8.0",
    modules: ["sigs.k8s.io/kwok"],
    ownModules: {version: "v0.36.3", paths: kubernetesStagingModules.split(" ").map((name) => `k8s.io/${name}`)}
  },
  "kube-state-metrics": {version: "v2.20.0", modules: ["k8s.io/kube-state-metrics/v2"]},
  cadvisor: {version: "v0.56.2", modules: ["github.com/google/cadvisor"], ownFiles: ["container-metrics.go"]},
  "argo-cd": {
    version: "v3.1.9",
    modules: ["github.com/argoproj/argo-cd/v3"],
    ownModules: {
      version: "v0.33.1",
      paths: kubernetesStagingModules
        .split(" ")
        .filter((name) => !name.endsWith("streaming")) // These modules are newer than Kubernetes 1.33.
        .map((name) => `k8s.io/${name}`)
    }
  },
  flux: {
    version: "v1.10.3",
    modules: ["github.com/fluxcd/source-controller", "github.com/fluxcd/kustomize-controller"],
    otherModules: {"github.com/fluxcd/helm-controller": "v1.7.3"},
    goVersion: "1.27.3",
    replaced: {
      "github.com/opencontainers/go-digest": "github.com/opencontainers/go-digest v1.0.1-0.20231025023718-d50d2fec9c98",
      "sigs.k8s.io/kustomize/api": "sigs.k8s.io/kustomize/api v0.21.1",
      "sigs.k8s.io/kustomize/kyaml": "sigs.k8s.io/kustomize/kyaml v0.21.1"
    }
  },
  "limit-memory": {version: "v1", modules: [], ownFiles: ["limit-memory.go"]},
  "cluster-proxy": {version: "v1", modules: [], ownFiles: ["cluster-proxy.go"]},
  "wan-proxy": {version: "v1", modules: [], ownFiles: ["wan-proxy.go"]},
  thanos: {
    version: "v0.42.4",
    modules: ["github.com/thanos-io/thanos"],
    tags: "slicelabels",
    ownFiles: ["synthetic-metrics.go", "synthetic-labels.go", "synthetic-remote-write.go"],
    replaced: thanosReplacements
  },
  "thanos-v0.43": {
    version: "v0.43.0",
    modules: ["github.com/thanos-io/thanos"],
    tags: "slicelabels",
    replaced: thanosReplacements
  }
} as const satisfies Readonly<Record<string, Project>>;

type ProjectName = keyof typeof projects;

/** This maps each program that the lab can build to its project and its Go main package. */
export const goPrograms = {
  etcd: ["etcd", "go.etcd.io/etcd/server/v3"],
  etcdctl: ["etcd", "go.etcd.io/etcd/etcdctl/v3"],
  etcdutl: ["etcd", "go.etcd.io/etcd/etcdutl/v3"],
  "kube-apiserver": ["kubernetes", "k8s.io/kubernetes/cmd/kube-apiserver"],
  "kube-controller-manager": ["kubernetes", "k8s.io/kubernetes/cmd/kube-controller-manager"],
  "kube-scheduler": ["kubernetes", "k8s.io/kubernetes/cmd/kube-scheduler"],
  kubectl: ["kubernetes", "k8s.io/kubernetes/cmd/kubectl"],
  kubeadm: ["kubernetes", "k8s.io/kubernetes/cmd/kubeadm"],
  core: ["cluster-api", "sigs.k8s.io/cluster-api/core"],
  cabpk: ["cluster-api", "sigs.k8s.io/cluster-api/bootstrap/kubeadm"],
  kcp: ["cluster-api", "sigs.k8s.io/cluster-api/controlplane/kubeadm"],
  "core-v1.15": ["cluster-api-v1.15", "sigs.k8s.io/cluster-api/core"],
  "cabpk-v1.15": ["cluster-api-v1.15", "sigs.k8s.io/cluster-api/bootstrap/kubeadm"],
  "kcp-v1.15": ["cluster-api-v1.15", "sigs.k8s.io/cluster-api/controlplane/kubeadm"],
  "core-v1.12": ["cluster-api-v1.12", "sigs.k8s.io/cluster-api"],
  "cabpk-v1.12": ["cluster-api-v1.12", "sigs.k8s.io/cluster-api/bootstrap/kubeadm"],
  "kcp-v1.12": ["cluster-api-v1.12", "sigs.k8s.io/cluster-api/controlplane/kubeadm"],
  clusterctl: ["cluster-api", "sigs.k8s.io/cluster-api/cmd/clusterctl"],
  infrastructure: ["cluster-api", "./in-memory-provider.go"],
  kwok: ["kwok", "sigs.k8s.io/kwok/cmd/kwok"],
  "kube-state-metrics": ["kube-state-metrics", "k8s.io/kube-state-metrics/v2"],
  "container-metrics": ["cadvisor", "."],
  argocd: ["argo-cd", "github.com/argoproj/argo-cd/v3/cmd"],
  "source-controller": ["flux", "github.com/fluxcd/source-controller"],
  "kustomize-controller": ["flux", "github.com/fluxcd/kustomize-controller"],
  "helm-controller": ["flux", "github.com/fluxcd/helm-controller"],
  thanos: ["thanos", "github.com/thanos-io/thanos/cmd/thanos"],
  "thanos-v0.43": ["thanos-v0.43", "github.com/thanos-io/thanos/cmd/thanos"],
  "synthetic-metrics": ["thanos", "."],
  "cluster-proxy": ["cluster-proxy", "."],
  "wan-proxy": ["wan-proxy", "."],
  "limit-memory": ["limit-memory", "."]
} as const satisfies Readonly<Record<string, readonly [ProjectName, string]>>;

export type GoProgramName = keyof typeof goPrograms;

interface BuildOptions {
  /** Reports each build as it starts, because the first build takes minutes. */
  readonly report?: (line: string) => void;
  readonly signal?: AbortSignal | undefined;
}

/** Returns the path of a program, building it with Go first unless it is in the user's cache. */
export async function buildGoProgram(
  name: GoProgramName,
  {report = () => {}, signal}: BuildOptions = {}
): Promise<string> {
  const [project, main] = goPrograms[name];
  const {folder, version} = prepareGoModule(project);
  const built = join(folder, name);
  if (existsSync(built)) return built;

  const problem = await checkGoToolchain();
  if (problem) throw new Error(problem);
  report(`Building ${name} ${version}. The first time this takes minutes.`);
  const temporaryPath = `${built}.${process.pid}`; // Another run can build the same program concurrently.
  const {tags = ""}: Project = projects[project];
  const flags = ["-buildvcs=false", "-tags", tags, "-ldflags", `-s -w ${versionStamps(projects[project])}`];
  await runGoCommand(folder, ["build", ...flags, "-o", temporaryPath, main], signal);
  renameSync(temporaryPath, built);
  return built;
}

function versionStamps({version, versionPackage}: Project): string {
  if (!versionPackage) return "";
  const [major, minor] = version.slice(1).split(".");
  return Object.entries({gitVersion: version, gitMajor: major, gitMinor: minor})
    .map(([variable, value]) => `-X ${versionPackage}.${variable}=${value}`)
    .join(" ");
}

/** Creates the cached Go module in which a project is built. Each change to its definition gets a new directory. */
export function prepareGoModule(name: ProjectName): {folder: string; version: string} {
  const project: Project = projects[name];
  const {version, modules, otherModules = {}, ownModules, replaced = {}, ownFiles = [], goVersion = "1.26.0"} = project;
  const required = [
    ...modules.map((path) => `require ${path} ${version}`),
    ...Object.entries(otherModules).map(([path, ownVersion]) => `require ${path} ${ownVersion}`)
  ];
  const pinned = ownModules?.paths.map((path) => `replace ${path} => ${path} ${ownModules.version}`) ?? [];
  const replacements = Object.entries(replaced).map(([path, replacement]) => `replace ${path} => ${replacement}`);
  const files = {
    "go.mod": ["module headroom/laboratory", `go ${goVersion}`, ...required, ...pinned, ...replacements, ""].join("\n")
  };

  for (const file of ownFiles) Object.assign(files, {[file]: readFileSync(new URL(file, import.meta.url), "utf8")});
  const hash = createHash("sha256").update(JSON.stringify(files)).digest("hex").slice(0, 8);
  const caches = process.env.XDG_CACHE_HOME || join(homedir(), ".cache");
  const folder = join(caches, "headroom", "laboratory", `${name}-${version}-${hash}`);
  if (!existsSync(folder)) {
    mkdirSync(folder, {recursive: true});
    for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
  }
  return {folder, version};
}

/** Runs a Go command in a module directory and returns its output. Go can update go.mod with required packages. */
export async function runGoCommand(
  folder: string,
  [command = "", ...args]: readonly string[],
  signal?: AbortSignal
): Promise<string> {
  const options = {cwd: folder, maxBuffer: 2 ** 26, ...(signal && {signal})};
  const run = promisify(execFile)("go", [command, "-mod=mod", ...args], options);
  const {stdout} = await run.catch((error: Error & {stderr?: string; code?: string | number}) => {
    if (signal?.aborted) throw signal.reason;
    const reason = error.code === "ENOENT" ? "it is missing" : error.stderr || error.message;
    throw new Error(`go ${command} failed: ${reason.trimEnd().split("\n").slice(-12).join("\n")}`);
  });
  return stdout;
}

/** Lists programs with their pinned versions, such as "etcd v3.6.16, kubectl v1.36.3". */
export function describeVersions(names: readonly GoProgramName[]): string {
  const describe = (name: GoProgramName) => {
    const [project, main] = goPrograms[name];
    const {version, otherModules}: Project = projects[project];
    return `${name} ${otherModules?.[main] ?? version}`;
  };
  return names.map(describe).join(", ");
}

/** Returns the directory of the module that contains a program, which also has its manifests. It builds nothing. */
export async function findGoProgramSource(name: GoProgramName): Promise<string> {
  const [project, main] = goPrograms[name];
  const {folder} = prepareGoModule(project);
  return (await runGoCommand(folder, ["list", "-find", "-f", "{{.Module.Dir}}", main])).trim();
}

/** Returns an error message if Go is missing or too old to build the programs, or null if it is usable. */
export async function checkGoToolchain(): Promise<string | null> {
  return runGoCommand(prepareGoModule("etcd").folder, ["list", "-m"]).then(
    () => null,
    ({message}: Error) => `${message}: install Go 1.27 or newer from https://go.dev/dl`
  );
}
