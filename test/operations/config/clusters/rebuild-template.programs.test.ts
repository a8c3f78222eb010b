import {readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {generateConfigFiles} from "../../../../src/operations/config/files.js";
import {writeFilesToDirectory} from "../../../../src/system/write-files.js";
import {fleetContextFor} from "../../../support/fleet-context.js";
import {tempDirForTest} from "../../../support/temporary.js";
import {createFleetFolder} from "../fake-programs.js";

const PLAN = {clusters: 15, machines: 300, provider: "hetzner", platform: "argo-cd"} as const;

/** Prints the template that a cluster is made from. A build gets the release and flavor in place of a real template. */
const CLUSTERCTL = `#!/usr/bin/env bash
if [[ $4 == --infrastructure && $* != *--list-variables ]]; then echo "release: $5 $7"; fi
if [[ $2 == yaml ]]; then cat "$4"; fi
if [[ $2 == cluster && $4 == --from ]]; then cat "$5"; fi
`;

/** Builds a kustomization by printing its inputs. Every other command succeeds, and every cluster is ready. */
const KUBECTL = `#!/usr/bin/env bash
if [[ $1 == kustomize ]]; then cat "$2/template.yaml" "$2/kustomization.yaml"; fi
if [[ $* == *"-f -"* ]]; then cat >/dev/null; fi
if [[ $* == *jsonpath* ]]; then echo True; fi
`;

/** Creates a folder that has already made one cluster, so that it has a built template. */
function createUsedFolder(wanted: readonly string[] = []) {
  const root = tempDirForTest();
  const fleet = createFleetFolder(root, PLAN, wanted);
  const programs = {CLUSTERCTL: join(root, "clusterctl"), KUBECTL: join(root, "kubectl")};
  writeFileSync(programs.CLUSTERCTL, CLUSTERCTL, {mode: 0o755});
  writeFileSync(programs.KUBECTL, KUBECTL, {mode: 0o755});

  const run = (command: string) => expect(fleet.run(command, programs)).toMatchObject({status: 0, stderr: ""});
  const read = (path: string) => readFileSync(join(fleet.folder, path), "utf8");
  const createCluster = () => {
    run("OUT=out.yaml ./cluster.sh shop");
    return read("out.yaml");
  };
  const regenerate = (changes: ScenarioInput) =>
    writeFilesToDirectory(fleet.folder, generateConfigFiles(fleetContextFor({...PLAN, ...changes}), wanted), {
      force: true
    });

  expect(createCluster()).toContain("replicas: 17");
  return {run, read, createCluster, regenerate};
}

describe("cluster.sh", () => {
  test("uses the new cluster size after the plan changes", () => {
    const fleet = createUsedFolder();
    fleet.regenerate({machines: 150});
    expect(fleet.createCluster()).toContain("replicas: 7");
  });

  test("uses a changed provider version and flavor", () => {
    const fleet = createUsedFolder();
    fleet.run("echo 'export FLAVOR=private' >values.sh");
    fleet.run("sed -i.old 's/^provider_version=.*/provider_version=v9.9.9/' variables.sh");
    expect(fleet.createCluster()).toContain("release: hetzner:v9.9.9 private");
  });

  test("switches from the provider's template to Headroom's when the plan changes to two MachineDeployments", () => {
    const fleet = createUsedFolder();
    fleet.regenerate({machineDeployments: 2});
    fleet.run("echo HCLOUD_IMAGE_NAME=node >values.sh");
    expect(fleet.createCluster()).toBe(fleet.read("clusters/template-cluster.yaml"));
  });

  test("writes the same complete cluster manifest in each of six parallel runs", () => {
    const fleet = createUsedFolder();
    fleet.run("for n in 1 2 3 4 5 6; do OUT=$n.yaml ./cluster.sh shop & done; wait");
    for (const number of [1, 2, 3, 4, 5, 6]) expect(fleet.read(`${number}.yaml`)).toBe(fleet.read("out.yaml"));
  });
});

describe("build.sh", () => {
  test("keeps the previous template if clusterctl fails", () => {
    const fleet = createUsedFolder();
    fleet.run("clusters/upstream/build.sh");
    const before = fleet.read("clusters/upstream/template-cluster.yaml");
    fleet.regenerate({machines: 150});
    fleet.run("! CLUSTERCTL=false clusters/upstream/build.sh");
    expect(fleet.read("clusters/upstream/template-cluster.yaml")).toBe(before);
  });
});

describe("create-clusters.sh", () => {
  test("rebuilds the provider's template after the plan changes", () => {
    const fleet = createUsedFolder(["scale-test"]);
    fleet.regenerate({machines: 150});
    fleet.run("scale-test/create-clusters.sh clusters/upstream/template-cluster.yaml v1.34.0");
    expect(fleet.read("clusters/upstream/template-cluster.yaml")).toContain("replicas: 7");
  });
});
