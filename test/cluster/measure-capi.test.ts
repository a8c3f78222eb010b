import {spawn} from "node:child_process";
import {once} from "node:events";
import {mkdtempSync, readdirSync, readFileSync, readlinkSync, rmSync} from "node:fs";
import {tmpdir} from "node:os";
import {join} from "node:path";
import {createInterface} from "node:readline";
import {afterAll, beforeAll, describe, expect, test} from "vitest";
import {capiMeasurementRowSchema, capiObjectsRowSchema, capiRunRowSchema} from "../../src/evidence/lab-schemas.js";
import {parseDataTable} from "../../src/lib/inputs/catalog/read-table.js";

const folder = mkdtempSync(join(tmpdir(), "headroom-cluster-"));
const outputLines: string[] = [];
const clusters = 3;
const workers = 1;
const machines = clusters * (3 + workers);

/** Returns the process IDs of this run's servers, identified by their working directory. */
const servers = () =>
  readdirSync("/proc").filter((pid) => {
    try {
      return readlinkSync(`/proc/${pid}/cwd`).startsWith(folder);
    } catch {
      return false; // The entry is not a process, or belongs to another user.
    }
  });

const stopped = {servers: 0, code: null};

// Runs the command as a user would, and presses Ctrl-C during a controller restart after the first copies are
// measured.
beforeAll(async () => {
  const flags = `--clusters ${clusters} --copies 6,12 --workers ${workers} --served-versions 1 --flags planned --replace 1`;
  const args = ["--import=tsx", "lab/measure.ts", "capi", ...flags.split(" "), "--minutes=0.1"];
  const env = {...process.env, TMPDIR: folder};
  const child = spawn(process.execPath, [...args, `--out=${folder}`], {env, stdio: ["ignore", "pipe", "inherit"]});
  createInterface(child.stdout).on("line", (line) => {
    if (outputLines.at(-1)?.includes("Replacing")) {
      stopped.servers = servers().length;
      child.kill("SIGINT");
    }
    outputLines.push(line);
  });
  [stopped.code] = await once(child, "close");
});
afterAll(() => rmSync(folder, {recursive: true}));

const table = <T extends Parameters<typeof parseDataTable>[2]>(name: string, row: T) =>
  parseDataTable(name, readFileSync(join(folder, `${name}.csv`), "utf8"), row);

describe("the Cluster API measurement command", () => {
  test("records valid benchmark runs and measurements for a fleet of three clusters", () => {
    const runs = table("capi-runs", capiRunRowSchema);
    expect(runs.map(({id}) => id)).toEqual([
      "rest-empty",
      "create-3x4",
      "rest-3x4",
      "restart-core-3x4",
      "restart-kcp-3x4",
      "takeover-6x4",
      "rest-6x4-copies",
      "replace-6x4"
    ]);
    const figures = new Map(table("capi-figures", capiMeasurementRowSchema).map(({id, value}) => [id, value]));
    // Counted by hand on a real cluster: 10 custom resources per cluster, 3 per machine and 6 for the ClusterClass.
    expect(figures.get("rest-3x4/store/custom-resources")).toBe(10 * clusters + 3 * machines + 6);
    for (const part of ["etcd", "api-server", "core", "kcp", "cabpk"])
      expect(figures.get(`rest-3x4/${part}/memory`)).toBeGreaterThan(20);
    expect(figures.get("create-3x4/etcd/writes")).toBeGreaterThan(10 * machines);
    expect(figures.get("restart-core-3x4/core/requests")).toBeGreaterThan(machines);
  });

  test("counts stored objects by kind", () => {
    const fleet = table("capi-objects", capiObjectsRowSchema).filter(({run}) => run === "rest-3x4");
    const objects = new Map(fleet.map((row) => [row.type, row]));
    expect(objects.get("machines.cluster.x-k8s.io")?.count).toBe(machines);
    expect(objects.get("clusters.cluster.x-k8s.io")?.count).toBe(clusters);
    expect(objects.get("machines.cluster.x-k8s.io")?.managedFieldsShare).toBeGreaterThan(0.2);
  });

  test("prints its progress and the remaining time", () => {
    expect(outputLines[0]).toMatch(
      /3 fleets: about .* if nothing else runs on this machine, and about [\d.]+ GiB of memory/
    );
    expect(outputLines.join("\n")).toMatch(/12 of 12 machines are available after .* left\./);
  });

  test("records controller CPU usage and the etcd writes needed to replace a Machine", () => {
    const figures = new Map(table("capi-figures", capiMeasurementRowSchema).map(({id, value}) => [id, value]));
    expect(figures.get("rest-6x4-copies/store/custom-resources")).toBe(10 * 6 + 3 * 24 + 6);
    expect(figures.get("takeover-6x4/core/cpu")).toBeGreaterThan(0);
    expect(figures.get("replace-6x4/fleet/objects")).toBe(1);
    expect(figures.get("replace-6x4/etcd/writes")).toBeGreaterThan(30);
    expect(table("capi-runs", capiRunRowSchema).at(-1)).toMatchObject({
      servedVersions: 1,
      flags: expect.stringContaining("api-server --max-requests-inflight=")
    });
  });

  test("leaves complete rows and no processes or temporary files when interrupted", () => {
    expect(stopped.code).toBe(1);
    expect([stopped.servers >= 6, servers()]).toEqual([true, []]);
    // The tsx- folders hold the loader's compilation cache.
    const remainingFiles = readdirSync(folder).filter((name) => !name.startsWith("tsx-"));
    expect(remainingFiles).toEqual(["capi-figures.csv", "capi-objects.csv", "capi-runs.csv"]);
    const measured = new Set(table("capi-figures", capiMeasurementRowSchema).map(({run}) => run));
    expect([...measured]).toEqual(table("capi-runs", capiRunRowSchema).map(({id}) => id));
  });
});
