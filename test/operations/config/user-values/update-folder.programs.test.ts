// Runs `config --force` and `config --diff` on real folders, and reads the resulting values with bash.
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are shell code

import {spawnSync} from "node:child_process";
import {appendFileSync, existsSync, readFileSync, rmSync, statSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {readConfigFolder, readFileIfPresent} from "../../../../src/system/read-folder.js";
import {writeFilesToDirectory} from "../../../../src/system/write-files.js";
import {commandLine} from "../../../support/cli-files.js";
import {tempDirForTest} from "../../../support/temporary.js";

const SMALL = "--provider aws --platform argo-cd --clusters 20";
const LARGER = "--provider aws --platform argo-cd --clusters 30";
// Without lookahead, this fleet has a Prometheus pair, whose two sidecars each need an address.
const FULL =
  "--provider aws --platform argo-cd --clusters 100 --etcd-nodes own --centralize-metrics true --lookahead none";
const REPOSITORY = "git@git.acme.test:platform/fleet.git";

/** An excerpt of the variables.sh that 0.2.0 wrote, after a user filled it in. */
const RELEASED_VARIABLES = [
  "# The variables of all scripts and templates.",
  "# From a plan of Headroom for 20 clusters with 400 machines: configuration?clusters=20&provider=aws&v=5",
  "# shellcheck shell=bash disable=SC2034,SC2317",
  "",
  "# Fill in what is yours, between :- and the bracket; what the environment has counts more.",
  "team=platform",
  "# Region of the clusters, such as eu-west-1. See: aws configure get region",
  'export AWS_REGION="${AWS_REGION:-eu-north-1}"',
  'export AWS_SSH_KEY_NAME="${AWS_SSH_KEY_NAME:-$(echo "$team key")}"',
  'export AWS_B64ENCODED_CREDENTIALS="${AWS_B64ENCODED_CREDENTIALS:-Cg==}"',
  'export CALICO_VERSION="${CALICO_VERSION:-v3.30.0}"',
  "",
  "# From the plan",
  "export CLUSTER_TOPOLOGY=true",
  "provider=aws",
  'sizes=("cluster 3 99")',
  "export HTTPS_PROXY=proxy.acme.test",
  ""
].join("\n");

/** Writes a folder for the plan, and returns functions that use it as a user would. */
async function createFolder(plan: string) {
  const folder = join(tempDirForTest(), "fleet");
  const config = async (flags: string): Promise<string> => {
    const {output} = await commandLine(`config ${flags}`, undefined, {
      readFolder: readConfigFolder,
      readIfPresent: readFileIfPresent,
      write: (directory, files, force) => writeFilesToDirectory(directory, files, {force})
    });
    return output.replace(/\n +/g, " "); // undo the line wrapping
  };
  const path = (name: string): string => join(folder, name);
  const read = (name: string): string => readFileSync(path(name), "utf8");
  await config(`--out ${folder} ${plan}`);

  return {
    folder,
    path,
    read,
    force: (flags: string) => config(`--out ${folder} --force ${flags}`),
    diff: (flags: string) => config(`--diff ${folder} ${flags}`),
    append: (name: string, line: string) => appendFileSync(path(name), `${line}\n`),
    edit(name: string, pattern: string | RegExp, replacement: string) {
      const edited = read(name).replaceAll(pattern, replacement);
      expect(edited, name).not.toBe(read(name));
      writeFileSync(path(name), edited);
    },
    /** Returns the values that a script gets from variables.sh. */
    load(names: readonly string[], env: Readonly<Record<string, string>> = {}): string[] {
      const script = `. ${path("variables.sh")}; printf '%s\\n' ${names.map((name) => `"$${name}"`).join(" ")}`;
      const options = {env: {PATH: process.env.PATH, ...env}, encoding: "utf8"} as const;
      return spawnSync("bash", ["--norc", "-c", script], options).stdout.split("\n").slice(0, -1);
    }
  };
}

describe("values.sh", () => {
  test("is unchanged by --force and supplies its values to the scripts", async () => {
    const fleet = await createFolder(SMALL);
    fleet.edit("values.sh", "{AWS_REGION:-}", "{AWS_REGION:-eu-north-1}");
    fleet.append("values.sh", "CALICO_VERSION=v3.30.0");
    const before = fleet.read("values.sh");

    await fleet.force(LARGER);

    expect(fleet.read("values.sh")).toBe(before);
    expect(fleet.load(["AWS_REGION", "CALICO_VERSION", "AWS_B64ENCODED_CREDENTIALS"])).toEqual([
      "eu-north-1",
      "v3.30.0",
      "Cg=="
    ]);
    expect(fleet.load(["AWS_REGION"], {AWS_REGION: "us-east-1"})).toEqual(["us-east-1"]);
  });

  test("passes shellcheck, and is readable only by its owner", async () => {
    const fleet = await createFolder(FULL);
    expect(spawnSync("shellcheck", [fleet.path("values.sh")], {encoding: "utf8"})).toMatchObject({status: 0});
    expect(statSync(fleet.path("values.sh")).mode & 0o777).toBe(0o600);
  });

  test("is checked for missing variables when the plan changes", async () => {
    const fleet = await createFolder(SMALL);
    expect(await fleet.force(LARGER)).not.toContain("-missing]");

    for (const output of [await fleet.diff(FULL), await fleet.force(FULL)]) {
      expect(output).toMatch(/^Warning: This plan needs OBJECT_STORE_BUCKET\. .*\[values-missing\]$/m);
      expect(output.match(/(?<=set )\w+(?= .*\[address-missing\])/g)).toEqual([
        "ETCD_ENDPOINTS",
        "ETCD_METRICS_TARGETS_MC1",
        "THANOS_SIDECARS_MC1"
      ]);
    }
  });

  test("supplies the addresses in generated manifests", async () => {
    const fleet = await createFolder(FULL);
    fleet.append("values.sh", `GIT_REPOSITORY_URL=${REPOSITORY}`);
    fleet.append("values.sh", 'ETCD_ENDPOINTS="https://a:2379 https://b:2379 https://c:2379"');
    fleet.append("values.sh", "ETCD_METRICS_TARGETS_MC1='a:2381 b:2381 c:2381'");
    fleet.append("values.sh", "THANOS_SIDECARS_MC1=10.0.1.1:10901");

    const output = await fleet.force(FULL);

    const expected = {
      "argo-cd.yaml": REPOSITORY,
      "kubeadm/external-etcd.yaml": "https://c:2379",
      "regions/region-1/mc1/etcd-metrics.yaml": "c:2381",
      "thanos.yaml": "10.0.1.1:10901"
    };
    for (const [path, address] of Object.entries(expected)) {
      expect(fleet.read(path)).toContain(address);
      expect(fleet.read(path)).not.toContain("example.com");
    }
    expect(output.match(/\w+ lists \d+ address(?:es)?, but this plan needs \d+/g)).toEqual([
      "THANOS_SIDECARS_MC1 lists 1 address, but this plan needs 2"
    ]);
  });

  test.each([
    ["fleet", "is not a valid address"],
    ['"https://$HOST/fleet.git"', "must be literal text"]
  ])("is rejected before any file changes if the repository URL is %s", async (value, problem) => {
    const fleet = await createFolder(SMALL);
    fleet.append("values.sh", `GIT_REPOSITORY_URL=${value}`);
    const before = readConfigFolder(fleet.folder);

    await expect(fleet.force(LARGER)).rejects.toThrow(`GIT_REPOSITORY_URL in values.sh ${problem}`);
    expect(readConfigFolder(fleet.folder)).toEqual(before);
  });
});

describe("regenerating a configuration folder that has no values.sh", () => {
  test("copies the user's values from variables.sh, but not the values derived from the old plan", async () => {
    const fleet = await createFolder(SMALL);
    rmSync(fleet.path("values.sh"));
    writeFileSync(fleet.path("variables.sh"), RELEASED_VARIABLES);

    const output = await fleet.force(LARGER);
    await fleet.force(SMALL);

    const names = ["AWS_REGION", "AWS_SSH_KEY_NAME", "CALICO_VERSION", "HTTPS_PROXY", "CLUSTER_TOPOLOGY", "sizes"];
    expect(fleet.load(names)).toEqual(["eu-north-1", "platform key", "v3.30.0", "proxy.acme.test", "", "cluster 3 17"]);
    expect(fleet.read("values.sh")).toContain('"${AWS_B64ENCODED_CREDENTIALS:-}"');
    expect(output).toContain("values for AWS_REGION, AWS_SSH_KEY_NAME, CALICO_VERSION and HTTPS_PROXY were copied");
    expect(output).not.toContain("[values-secret]");
  });

  test("warns if a secret moves to values.sh", async () => {
    const fleet = await createFolder(SMALL);
    rmSync(fleet.path("values.sh"));
    fleet.edit("variables.sh", "{ALERTS_CHAT_URL:-}", "{ALERTS_CHAT_URL:-https://chat.acme.test/token}");

    expect(await fleet.force(SMALL)).toMatch(/^Warning: .* ALERTS_CHAT_URL\. .*\[values-secret\]$/m);
    expect(fleet.load(["ALERTS_CHAT_URL"])).toEqual(["https://chat.acme.test/token"]);
  });

  test("moves the addresses that the user entered in manifests to values.sh", async () => {
    const fleet = await createFolder(FULL);
    rmSync(fleet.path("values.sh"));
    fleet.edit("argo-cd.yaml", "https://git.example.com/fleet.git", REPOSITORY);
    fleet.edit("kubeadm/external-etcd.yaml", ".example.com", ".acme.test");
    fleet.edit("regions/region-1/mc1/etcd-metrics.yaml", /etcd-(\d)\.example\.com/g, "10.0.0.1$1");
    fleet.edit("thanos.yaml", /thanos-sidecar-(\d)\.mc1\.example\.com:10901/g, "dnssrv+_grpc._tcp.sidecar-$1");

    await fleet.force(FULL);

    expect(
      fleet.load(["GIT_REPOSITORY_URL", "ETCD_ENDPOINTS", "ETCD_METRICS_TARGETS_MC1", "THANOS_SIDECARS_MC1"])
    ).toEqual([
      REPOSITORY,
      "https://etcd-0.acme.test:2379 https://etcd-1.acme.test:2379 https://etcd-2.acme.test:2379",
      "10.0.0.10:2381 10.0.0.11:2381 10.0.0.12:2381",
      "dnssrv+_grpc._tcp.sidecar-0 dnssrv+_grpc._tcp.sidecar-1"
    ]);
    expect(fleet.read("argo-cd.yaml").split(REPOSITORY)).toHaveLength(4);
    expect(await fleet.diff(FULL)).toMatch(/^No changes\./);
  });
});

describe("edits to generated files", () => {
  test("are preserved for a variable or address that values.sh does not set", async () => {
    const fleet = await createFolder(SMALL);
    fleet.edit("variables.sh", "{AWS_REGION:-}", "{AWS_REGION:-eu-north-1}");
    fleet.edit("argo-cd.yaml", "https://git.example.com/fleet.git", REPOSITORY);

    await fleet.force(LARGER);
    await fleet.force(SMALL);

    expect(fleet.load(["AWS_REGION"])).toEqual(["eu-north-1"]);
    expect(fleet.read("argo-cd.yaml")).toContain(REPOSITORY);
  });

  test("do not stop --force from updating an outdated Calico version", async () => {
    const fleet = await createFolder(SMALL);
    const [current = ""] = fleet.load(["CALICO_VERSION"]);
    fleet.edit("variables.sh", current, "v3.0.0");

    await fleet.force(SMALL);

    expect(fleet.load(["CALICO_VERSION"])).toEqual([current]);
  });

  test("are preserved in the files that users are meant to complete", async () => {
    const plan = `${FULL} --with gitops,templates`;
    const fleet = await createFolder(plan);
    expect(await fleet.diff(plan)).not.toContain("[file-kept]");
    fleet.edit("object-store/secret.yaml", "${OBJECT_STORE_BUCKET}", "fleet-metrics");
    fleet.edit("alerting/routing.yaml", "${ALERTS_CHAT_URL}", "https://chat.acme.test");
    fleet.edit("regions/region-1/mc1/clusters/kustomization.yaml", "namespaces.yaml", "namespaces.yaml, shop.yaml");
    fleet.append("clusters/upstream/variables.sh", "export AWS_SSH_KEY_NAME=shared");
    const before = readConfigFolder(fleet.folder);

    expect(await fleet.diff(plan)).toMatch(/^No changes\./);
    expect((await fleet.force(plan)).match(/\[file-kept\]/g)).toHaveLength(4);
    expect(readConfigFolder(fleet.folder)).toEqual(before);
  });

  test("are saved to a Git-ignored backup before --force overwrites them", async () => {
    const fleet = await createFolder(SMALL);
    await fleet.force(SMALL);
    expect(existsSync(fleet.path(".headroom-backups"))).toBe(false);
    fleet.append("up.sh", "echo mine");

    expect(await fleet.force(SMALL)).toContain(fleet.path(".headroom-backups/1"));
    await fleet.force(LARGER);

    expect(fleet.read(".headroom-backups/1/up.sh")).toContain("echo mine");
    expect(fleet.read(".headroom-backups/2/up.sh")).not.toContain("echo mine");
    const ignored = spawnSync("bash", ["-c", "git init -q && git check-ignore .headroom-backups/1/up.sh"], {
      cwd: fleet.folder
    });
    expect(ignored.status).toBe(0);
  });
});

describe("namespaces", () => {
  const readArray = (script: string, name: string) =>
    new RegExp(`^${name}=\\(([^)]*)\\)`, "m").exec(script)?.[1]?.trim().split(/\s+/);

  test("stay NKP workspaces if the plan needs fewer, and stay in the backups if the user chooses fewer", async () => {
    // Release 0.10.0 gave this plan one workspace per 1,500 Machines.
    const plan = "--clusters 300 --provider nutanix --edition pro";
    const fleet = await createFolder(`${plan} --workspaces 4`);
    const all = ["kommander-default-workspace", "fleet-clusters-2", "fleet-clusters-3", "fleet-clusters-4"];

    expect(await fleet.diff(plan)).not.toContain("backup/");
    for (const _ of ["once", "again"]) expect(await fleet.force(plan)).toContain("[namespaces-kept]");
    expect(readArray(fleet.read("variables.sh"), "workspaces")).toEqual(all);
    expect(readArray(fleet.read("backup/clusters.sh"), "left")).toEqual(all);

    await fleet.force(`${plan} --workspaces 1`);
    expect(readArray(fleet.read("variables.sh"), "workspaces")).toEqual(["kommander-default-workspace"]);
    expect(readArray(fleet.read("backup/clusters.sh"), "left")).toEqual(all);
  });

  test("stay in every backup when a growing fleet gets new ones, until the user removes them", async () => {
    const fleet = await createFolder("--provider vsphere --clusters 60 --with velero");
    const grown = "--provider vsphere --clusters 140 --sized-for today";
    const planned = ["fleet-clusters-1", "fleet-clusters-2"];

    await fleet.force(grown);
    expect(readArray(fleet.read("variables.sh"), "namespaces")).toEqual(planned);
    expect(readArray(fleet.read("backup/clusters.sh"), "left")).toEqual([...planned, "fleet-clusters"]);
    expect(fleet.read("backup/velero-schedule.yaml")).toMatch(/- fleet-clusters$/m);

    fleet.edit("backup/clusters.sh", " fleet-clusters)", ")");
    expect(await fleet.force(grown)).not.toContain("[namespaces-kept]");
    expect(readArray(fleet.read("backup/clusters.sh"), "left")).toEqual(planned);
  });
});

describe("--diff", () => {
  test("lists exactly the files that --force changes, including files added earlier by --with", async () => {
    const fleet = await createFolder(`${SMALL} --with bootstrap,scale-test`);
    rmSync(fleet.path("values.sh"));
    fleet.edit("argo-cd.yaml", "https://git.example.com/fleet.git", REPOSITORY);
    const plan = LARGER;
    const removeOrigin = (text = "") => text.replace(/^# Generated by Headroom for .*\n/m, "");
    const before = readConfigFolder(fleet.folder);

    const {changes} = JSON.parse(await fleet.diff(`${plan} --format json`));
    expect(readConfigFolder(fleet.folder)).toEqual(before);
    await fleet.force(plan);

    const changed = [...readConfigFolder(fleet.folder)]
      .filter(([path, text]) => removeOrigin(text) !== removeOrigin(before.get(path)))
      .map(([path]) => path);
    expect(changes.map(({path}: {path: string}) => path).sort()).toEqual(changed.sort());
    expect(changed).toEqual(expect.arrayContaining(["values.sh", "scale-test/create-clusters.sh"]));
    expect(changed).not.toContain("argo-cd.yaml");
  });
});
