import {spawnSync} from "node:child_process";
import {readFileSync, writeFileSync} from "node:fs";
import {join, resolve} from "node:path";
import {describe, expect, test} from "vitest";
import {parseClusterSnapshot} from "../../../src/operations/health-check/snapshot.js";
import {tempDirForTest} from "../../support/temporary.js";

const EARLIER = "the file of an earlier run";

/**
 * Runs the script in a folder that holds an earlier snapshot. `cases` are the shell case branches of a fake
 * kubectl.
 */
function run(cases: string, ...args: string[]) {
  const folder = tempDirForTest();
  const kubectl = `echo "$1 $2 $3" >>calls\ncase "$*" in "config current-context") echo staging;; ${cases} *) echo refused >&2; exit 1;; esac`;
  for (const [name, text] of Object.entries({kubectl, sleep: ""}))
    writeFileSync(join(folder, name), `#!/bin/sh\n${text}\n`, {mode: 0o755});
  writeFileSync(join(folder, "headroom-cluster.txt"), EARLIER);
  const options = {cwd: folder, encoding: "utf8", env: {PATH: `${folder}:${process.env.PATH}`}} as const;
  const {status, stdout, stderr} = spawnSync("sh", [resolve("data/verify/headroom-cluster.sh"), ...args], options);
  const read = (name: string) => readFileSync(join(folder, name), {encoding: "utf8", flag: "a+"});
  return {status, stdout, stderr, file: read("headroom-cluster.txt"), calls: read("calls").trim().split("\n")};
}

const version = `*/version) echo '{"gitVersion": "v1.35.2"}';;`;
const metrics = (type: string) =>
  `*/metrics) printf '%s\\n' 'apiserver_storage_objects{resource="${type}"} 7' 'process_start_time_seconds 1' 'process_resident_memory_bytes 1e9' 'process_cpu_seconds_total 5';;`;

describe("headroom-cluster.sh", () => {
  test.each([
    ["does not respond", "", /^refused\nThe cluster did not respond/],
    ["denies read access", version, /^No Cluster API clusters were found/],
    ["has no Cluster API", version + metrics("pods"), /^No Cluster API clusters were found/]
  ])("fails and keeps the previous snapshot if the cluster %s", (_, cases, expectedError) => {
    const {status, stdout, stderr, file} = run(cases);
    expect({status, file}).toEqual({status: 1, file: EARLIER});
    expect(stderr).toMatch(expectedError);
    expect(stdout).not.toContain("Wrote");
  });

  test.each([
    [[], "staging"],
    [["production"], "production"],
    [["--context", "production"], "production"],
    [["--context=production"], "production"]
  ])("given the arguments %j, reads only the kubeconfig context %s", (args, context) => {
    const {status, stdout, file, calls} = run(version + metrics("clusters.cluster.x-k8s.io"), ...args);
    expect(status).toBe(0);
    expect(stdout).toMatch(new RegExp(`^Reading the cluster [(]context: ${context}[)][.]`));
    expect(stdout).toContain("Skipped (could not be read): node sizes");
    expect(calls.filter((call) => call !== `--context ${context} get`)).toHaveLength(args.length ? 0 : 1);
    expect(parseClusterSnapshot(file).kubernetes).toBe("v1.35.2");
    expect(file).not.toContain(context);
  });

  test.each([
    [["--print", "all"], '--print must be role or cronjob, got "all"\n'],
    [["--context"], "--context requires a value; see --help\n"],
    [["--contxt", "a"], "unknown flag --contxt; see --help\n"]
  ])("rejects the arguments %j without contacting a cluster", (args, stderr) => {
    expect(run(version, ...args)).toMatchObject({status: 2, stderr, file: EARLIER, calls: [""]});
  });

  test("counts objects through the API when metrics lack a count, and reports types that it cannot count", () => {
    const types = ["clusters", "machines", "machinesets"];
    const unknown = types
      .map((type) => `'apiserver_storage_objects{resource="${type}.cluster.x-k8s.io"} -1'`)
      .join(" ");
    const {status, stdout, file} = run(
      [
        version,
        metrics("pods").replace("'process_start", `${unknown} 'process_start`),
        `*api-resources*) printf '%s cluster.x-k8s.io/v1beta2 true Kind\\n' ${types.join(" ")};;`,
        `*/clusters?limit=1) echo '{"items": [{}], "metadata": {"remainingItemCount": 139}}';;`,
        `*/machines?limit=1) echo '{"items": [{}], "metadata": {"remainingItemCount": 3099}}';;`
      ].join(" ")
    );
    expect(status).toBe(0);
    expect(Object.fromEntries(parseClusterSnapshot(file).objects)).toEqual({
      pods: 7,
      "clusters.cluster.x-k8s.io": 140,
      "machines.cluster.x-k8s.io": 3_100
    });
    expect(stdout.match(/object count for \S+k8s.io/g)).toEqual(["object count for machinesets.cluster.x-k8s.io"]);
  });

  test("keeps a year of weekly snapshots under 1 MB with 1,000 resource types", () => {
    const type = (group: string, count: number) =>
      `printf 'apiserver_resource_objects{group="${group}",resource="longtypename%s"} ${count}\\n' $(seq 200);`;
    const types = [type("management.cattle.io", 12_345), type("example.com", 12_345), type("cattle.io", 0).repeat(3)];
    const clusters = `echo 'apiserver_resource_objects{group="cluster.x-k8s.io",resource="clusters"} 900';`;
    const {file} = run(version + metrics("pods").replace("printf", () => `${types.join(" ")} ${clusters} printf`));
    expect(parseClusterSnapshot(file).objects.size).toBe(401);
    expect(53 * file.length).toBeLessThan(1e6);
  });

  test("records the replicas of MachinePools", () => {
    const pools = `'apiserver_storage_objects{resource="machinepools.cluster.x-k8s.io"} 3' 'process_start`;
    const counts = metrics("clusters.cluster.x-k8s.io").replace("'process_start", pools);
    const {file} = run(`${version} ${counts} *"get machinepools"*) printf '%s\\n' 4 10 4;;`);
    expect(parseClusterSnapshot(file).pools).toEqual({count: 3, replicas: 18});
  });
});
