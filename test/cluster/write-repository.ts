import {execFile} from "node:child_process";
import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {promisify} from "node:util";
import {manifestsFolder} from "../../lab/cluster-api.js";
import {buildProgram} from "../../lab/go-programs.js";
import {type ManagerName, managerNames} from "../../lab/kubernetes.js";
import type {ConfigFile} from "../../src/lib/operations/config/config-file.js";
import {writeFiles} from "../../src/system/write-files.js";

const run = promisify(execFile);

/** The files of the generated kustomizations that fetch-components.sh would fetch. */
const components: Readonly<Record<ManagerName, string>> = {
  core: "core-components.yaml",
  kcp: "kcp-components.yaml",
  cabpk: "cabpk-components.yaml",
  infrastructure: "capd-components.yaml"
};

/** What `kubectl kustomize` makes of a folder. */
export async function kustomized(folder: string): Promise<string> {
  const kubectl = await buildProgram("kubectl");
  return (await run(kubectl, ["kustomize", folder], {maxBuffer: 2 ** 26})).stdout;
}

/** Writes generated files for the in-memory provider, with the manifests of the managers as upstream ships them. */
export async function writeRepository(folder: string, files: readonly ConfigFile[]): Promise<void> {
  writeFiles(folder, files, {force: true});
  const upstream = await manifestsFolder();
  for (const name of managerNames) {
    const text = await kustomized(join(upstream, name, "default"));
    writeFileSync(join(folder, "controllers/cluster-api", components[name]), text);
  }
}
