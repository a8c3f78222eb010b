import {execFile, execFileSync, spawnSync} from "node:child_process";
import {once} from "node:events";
import {readFileSync, writeFileSync} from "node:fs";
import {createServer} from "node:http";
import type {AddressInfo} from "node:net";
import {join} from "node:path";
import {setTimeout as sleep} from "node:timers/promises";
import {promisify} from "node:util";
import {describe, expect, onTestFinished, test} from "vitest";
import {type LabWorkspace, reserveFreePort, runInWorkspace, startServer} from "../../../lab/processes.js";
import {withoutOrder} from "../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../src/lib/model/plan/plan.js";
import {compareMeasurementsWithPlan} from "../../../src/operations/health-check/compare.js";
import {buildDiskAcceptanceTest} from "../../../src/operations/health-check/disk-acceptance.js";
import {
  buildFioCommand,
  checkFioAgainstTargets,
  getFsyncP99LatencyMs,
  parseFioResults
} from "../../../src/operations/health-check/fio.js";
import {buildPromqlScript, parsePrometheusResults} from "../../../src/operations/health-check/prometheus.js";
import {applyMeasurementsToScenario} from "../../../src/operations/health-check/verdict.js";
import {catalog, verify} from "../../support/library.js";
import {tempDirForFile} from "../../support/temporary.js";
import {metricsPage} from "./metrics-page.js";

const {queries, fioOptions} = verify();
const fleet = plan({clusters: 300}, catalog);

const folder = tempDirForFile();

describe("disk benchmark with a real fio", () => {
  test("measures every target with the generated command", () => {
    const small = {
      directory: folder,
      output: join(folder, "fio.json"),
      "etcd-wal/size": "1m",
      "concurrent/size": "8m",
      "concurrent/runtime": "1"
    };
    const {command} = buildFioCommand(fioOptions, small);
    execFileSync("bash", ["-c", command], {stdio: "ignore"});
    const results = parseFioResults(readFileSync(small.output, "utf8"));
    const [{wal: [wal] = [], concurrent = undefined, skipReasons = undefined} = {}] = results;
    if (!wal) throw new Error("no job");
    expect([results.length, wal.name, concurrent?.name, skipReasons]).toEqual([1, "etcd-wal", "concurrent", []]);
    expect(wal.writes).toBe(455); // 1 MiB holds 455 whole writes of 2,300 bytes.
    expect(wal.percentiles.map(({percent}) => percent)).toEqual(expect.arrayContaining([50, 90, 95, 99, 99.9, 99.99]));
    expect(getFsyncP99LatencyMs(wal)).toBeGreaterThan(0);
    expect(
      checkFioAgainstTargets(results, withoutOrder(fleet), verify()).rows.every(({status}) => status !== "not measured")
    ).toBe(true);
  });

  test("reports every field that the acceptance test has a pass criterion for", () => {
    const {command, criteria} = buildDiskAcceptanceTest(fleet, fioOptions);
    const shortened = command
      .replaceAll("/var/lib/etcd", folder)
      .replace(/--size=\w+/g, "--size=2m")
      .replace(/--runtime=\d+/, "--runtime=1");
    execFileSync("bash", ["-ec", shortened], {cwd: folder, stdio: "ignore"});
    const jobs = ["headroom-fio.json", "throughput.json"].flatMap(
      (file) => JSON.parse(readFileSync(join(folder, file), "utf8")).jobs
    );

    expect(criteria).toHaveLength(4);
    for (const {job, field} of criteria) {
      const keys = field.match(/[a-z_]+|\d+\.\d+/g) ?? [];
      const result = jobs.find(({jobname}) => jobname === job);
      expect(
        keys.reduce((value, key) => value[key], result),
        field
      ).toBeGreaterThan(0);
    }
  });

  test("rejects output from the NKP scaling guide's mixed read/write command and suggests a fix", () => {
    const output = join(folder, "randrw.json");
    const options = ["--name=etcd-test", "--rw=randrw", "--bs=4k", "--size=1m", `--directory=${folder}`];
    execFileSync("fio", [...options, "--output-format=json", `--output=${output}`], {stdio: "ignore"});
    expect(() => parseFioResults(readFileSync(output, "utf8"))).toThrowErrorMatchingInlineSnapshot(
      `[Error: job etcd-test includes reads, but the etcd test must only write. Use --rw=write --fdatasync=1]`
    );
  });
});

describe("headroom-promql.sh", () => {
  test("passes bash -n and shellcheck", () => {
    const script = join(folder, "headroom-promql.sh");
    writeFileSync(script, buildPromqlScript(fleet, verify(), catalog));
    expect(spawnSync("bash", ["-n", script], {encoding: "utf8"}).stderr).toBe("");
    expect(spawnSync("shellcheck", [script], {encoding: "utf8"}).stdout).toBe("");
  });

  test("records an error for every query if Prometheus does not respond", async () => {
    const server = createServer((request) => request.socket.destroy()).listen(0, "127.0.0.1");
    onTestFinished(() => void server.close());
    await once(server, "listening");
    const [answers] = await runQueryScript(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
    expect(answers?.size).toBe(queries.length);
    for (const answer of answers?.values() ?? [])
      expect(answer).toEqual({error: "Prometheus error: Prometheus did not respond"});
  }, 120_000);

  test("collects results from a real Prometheus that can be compared with a plan", async () => {
    await runInWorkspace(2, async (workspace) => {
      const answers = await runQueryScript(await startPrometheus(workspace), "a token");
      expect(answers.map(({size}) => size)).toEqual([queries.length]);
      for (const [id, answer] of answers[0] ?? []) expect([id, "error" in answer && answer.error]).toEqual([id, false]);
      const measured = compareMeasurementsWithPlan(fleet, answers, {...verify(), catalog});
      const valueFor = (id: string) => measured.values.find(({query}) => query.id === id)?.value;
      expect(stableQueryIds.map((id) => `${id} ${valueFor(id)}`)).toMatchInlineSnapshot(`
      [
        "clusters 12",
        "machines 240",
        "objects 920",
        "capi-resources 570",
        "custom-resources 610",
        "largest-type 240",
        "namespaces 30",
        "etcd-size 210",
        "etcd-quota 8",
        "etcd-quota-share 2.444721758365631",
        "queue-depth 7",
        "controller-memory 1",
        "in-flight 6",
      ]
    `);
      expect(valueFor("fsync-p99")).toBeCloseTo(3.6, 0);
      expect(
        measured.values
          .filter(({query, value}) => value === null && !["retention", "leader-changes"].includes(query.id))
          .map(({query, problem}) => `${query.id}: ${problem}`)
      ).toMatchInlineSnapshot(`
      [
        "etcd-rtt: no data: no scrape target exposes this metric",
        "etcd-memory: no data: no scrape target exposes this metric",
        "api-cpu: no data: no scrape target exposes this metric",
        "api-read-p99: no data: no scrape target exposes this metric",
        "api-list-p99: NaN: no activity in the query window",
        "prometheus-memory: no data: no scrape target exposes this metric",
        "prometheus-cpu: no data: no scrape target exposes this metric",
        "series-per-cluster: no data: no scrape target exposes this metric",
      ]
    `);
      expect(measured.reconcilers.map(({label, measured}) => [label, (measured ?? 0) > 0])).toEqual([
        ["Reconcile rate (topology/cluster)", true],
        ["Reconcile rate (machine)", true]
      ]);
      expect(applyMeasurementsToScenario(measured.values, fleet, {clusters: 300})).toMatchObject({
        clusters: 12,
        machines: 240,
        machineDeployments: 2,
        controlPlaneMachines: 3,
        provider: "nutanix"
      });
    });
  }, 120_000);
});

/** The queries whose values do not depend on how long Prometheus has been running. */
const stableQueryIds = [
  "clusters",
  "machines",
  "objects",
  "capi-resources",
  "custom-resources",
  "largest-type",
  "namespaces",
  "etcd-size",
  "etcd-quota",
  "etcd-quota-share",
  "queue-depth",
  "controller-memory",
  "in-flight"
];

/** Runs the query script asynchronously, because this process must keep serving the page that Prometheus scrapes. */
async function runQueryScript(address: string, token = "") {
  const script = join(folder, "ask.sh");
  const output = join(folder, "answers.json");
  writeFileSync(script, buildPromqlScript(fleet, verify(), catalog));
  await promisify(execFile)("bash", [script, address, output], {env: {...process.env, PROMETHEUS_TOKEN: token}});
  return parsePrometheusResults(readFileSync(output, "utf8"), queries);
}

/** Starts a Prometheus on loopback that scrapes the sample metrics and itself. Returns its URL after a few scrapes. */
async function startPrometheus(workspace: LabWorkspace): Promise<string> {
  const page = await servePage(workspace);
  const listen = `127.0.0.1:${await reserveFreePort()}`;
  const jobs = [
    {job_name: "management", static_configs: [{targets: [page.address]}]},
    {job_name: "prometheus", static_configs: [{targets: [listen]}]}
  ];
  const config = join(workspace.folder, "prometheus.yml");
  writeFileSync(config, JSON.stringify({global: {scrape_interval: "2s", scrape_timeout: "2s"}, scrape_configs: jobs}));
  const args = [
    `--config.file=${config}`,
    `--storage.tsdb.path=${join(workspace.folder, "data")}`,
    `--web.listen-address=${listen}`,
    "--log.level=warn"
  ];
  await startServer(workspace, "prometheus", args, `http://${listen}/-/ready`);
  for (const end = Date.now() + 60_000; page.scrapes() < 3 && Date.now() < end;) await sleep(200);
  await sleep(2_500); // Wait until Prometheus has stored its second scrape of itself.
  return `http://${listen}`;
}

async function servePage({onClose: atEnd}: LabWorkspace) {
  const startTime = Date.now();
  let scrapes = 0;
  const server = createServer((_, response) => {
    scrapes++;
    response.setHeader("content-type", "text/plain; version=0.0.4");
    response.end(metricsPage((Date.now() - startTime) / 1_000));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  atEnd(async () => {
    server.closeAllConnections();
    server.close();
  });
  return {address: `127.0.0.1:${(server.address() as AddressInfo).port}`, scrapes: () => scrapes};
}
