// Writes a generated GitOps repository to disk and builds its kustomizations.

import {execFile} from "node:child_process";
import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {promisify} from "node:util";
import {prepareUpstreamManifests} from "../../lab/cluster-api.js";
import {buildGoProgram} from "../../lab/go-programs.js";
import {type LabManagerName, labManagerNames} from "../../lab/kubernetes.js";
import type {ConfigFile} from "../../src/operations/config/config-file.js";
import {writeFilesToDirectory} from "../../src/system/write-files.js";

const run = promisify(execFile);

/** The files that the generated kustomizations expect fetch-components.sh to download. */
const components: Readonly<Record<LabManagerName, string>> = {
  core: "core-components.yaml",
  kcp: "kcp-components.yaml",
  cabpk: "cabpk-components.yaml",
  infrastructure: "capd-components.yaml"
};

/** Returns the output of `kubectl kustomize` for a folder. */
export async function runKustomize(folder: string): Promise<string> {
  const kubectl = await buildGoProgram("kubectl");
  return (await run(kubectl, ["kustomize", folder], {maxBuffer: 2 ** 26})).stdout;
}

/** Writes the generated files for the in-memory provider, together with the upstream controller manifests. */
export async function writeRepository(folder: string, files: readonly ConfigFile[]): Promise<void> {
  writeFilesToDirectory(folder, files, {force: true});
  const upstream = await prepareUpstreamManifests();
  for (const name of labManagerNames) {
    const text = await runKustomize(join(upstream, name, "default"));
    writeFileSync(join(folder, "controllers/cluster-api", components[name]), text);
  }
}
