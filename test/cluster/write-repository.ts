import {execFile} from "node:child_process";
import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {promisify} from "node:util";
import {prepareUpstreamManifests} from "../../lab/cluster-api.js";
import {buildGoProgram} from "../../lab/go-programs.js";
import {type LabManagerName, labManagerNames} from "../../lab/kubernetes.js";
import type {ConfigFile} from "../../src/lib/operations/config/config-file.js";
import {writeFilesToDirectory} from "../../src/system/write-files.js";

const run = promisify(execFile);

/** The files of the generated kustomizations that fetch-components.sh would fetch. */
const components: Readonly<Record<LabManagerName, string>> = {
  core: "core-components.yaml",
  kcp: "kcp-components.yaml",
  cabpk: "cabpk-components.yaml",
  infrastructure: "capd-components.yaml"
};

/** What `kubectl kustomize` makes of a folder. */
export async function kustomized(folder: string): Promise<string> {
  const kubectl = await buildGoProgram("kubectl");
  return (await run(kubectl, ["kustomize", folder], {maxBuffer: 2 ** 26})).stdout;
}

/** Writes generated files for the in-memory provider, with the manifests of the managers as upstream ships them. */
export async function writeRepository(folder: string, files: readonly ConfigFile[]): Promise<void> {
  writeFilesToDirectory(folder, files, {force: true});
  const upstream = await prepareUpstreamManifests();
  for (const name of labManagerNames) {
    const text = await kustomized(join(upstream, name, "default"));
    writeFileSync(join(folder, "controllers/cluster-api", components[name]), text);
  }
}
