import {execFileSync} from "node:child_process";
import {chmodSync, mkdirSync, readdirSync, readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {sum} from "d3-array";
import {expect, inject, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import {buildGoProgram} from "../../lab/go-programs.js";
import {type LabWorkspace, reserveFreePort, runInWorkspace, startServer} from "../../lab/processes.js";
import {generateThanosKustomizeTree} from "../../src/lib/operations/config/monitoring/thanos.js";
import {fleetContextFor} from "../fleet-context.js";
import {authority, labelsFound, startMetrics} from "../workload-metrics.js";

const context = fleetContextFor({clusters: 60, provider: "vsphere", centraliseMetrics: true});
const files = new Map(generateThanosKustomizeTree(context).map(({path, text}) => [path, text]));
const documentsOf = (text = "") => parseAllDocuments(text).map((document) => document.toJS());
const documents = (path: string) => documentsOf(files.get(path));
const argumentsOf = (part: "query" | "store"): string[] =>
  documents(`thanos/${part}.yaml`)[0].spec.template.spec.containers[0].args;

/** No other test needs Thanos: a pipeline shall not wait longer for it. */
const MOST_MINUTES = 5;

/** What runs a part of Thanos in a workspace. */
async function thanosIn(workspace: LabWorkspace, skip: (note: string) => never) {
  const signal = AbortSignal.timeout(MOST_MINUTES * 60_000);
  const thanos = await buildGoProgram("thanos", {report: console.log, signal}).catch((error) => {
    if (signal.aborted) skip(`Thanos was not built in ${MOST_MINUTES} minutes; the next run goes on from there`);
    throw error;
  });
  return async (name: string, args: readonly string[], command = thanos) => {
    const [http, grpc] = [await reserveFreePort(), await reserveFreePort()].map((port) => `127.0.0.1:${port}`);
    const all = [...args, `--http-address=${http}`, `--grpc-address=${grpc}`];
    const server = await startServer(workspace, command, all, `http://${http}/-/ready`, {name, env: {THANOS: thanos}});
    return {...server, grpc, url: `http://${http}`};
  };
}

type StartThanos = Awaited<ReturnType<typeof thanosIn>>;

/** An object store in a folder. */
function makeBucket(folder: string): string {
  const directory = join(folder, "bucket");
  mkdirSync(directory);
  writeFileSync(join(folder, "objstore.yaml"), JSON.stringify({type: "FILESYSTEM", config: {directory}}));
  return directory;
}

test.skipIf(inject("leftOut"))(
  "thanosTree(plan): a sample of a workload cluster is found in a real Thanos Query, by the certificates of the fleet",
  async ({skip}) => {
    await runInWorkspace(10, async (workspace) => {
      const url = await startAll(await thanosIn(workspace, skip), workspace);
      const found = () => labelsFound(url, 'up{cluster="first"}');
      await expect
        .poll(found, {timeout: 120_000, interval: 1_000})
        .toMatchObject([{job: "own", management_cluster: "mc1"}]);
    });
  }
);

/** Sidecar, store gateway and query by their generated flags, beside the Prometheus that gets the samples. */
async function startAll(start: StartThanos, workspace: LabWorkspace): Promise<string> {
  const {folder} = workspace;
  const certificate = authority(workspace);
  const prometheus = await startMetrics(workspace, context, certificate);
  const here = (text: string, tls = "") =>
    text
      .replaceAll(/\/etc\/thanos\/(objstore|endpoints)/g, folder)
      .replaceAll("/etc/thanos/tls", tls)
      .replaceAll("/var/thanos", join(folder, "store"))
      .replaceAll("/prometheus", prometheus.data);

  makeBucket(folder);
  const store = await start(
    "store",
    argumentsOf("store").map((one) => here(one))
  );

  const [, shown] = documents("regions/region-1/mc1/thanos-sidecar.yaml");
  const script = join(folder, "start-sidecar.sh");
  writeFileSync(script, here(files.get("thanos/start-sidecar.sh") ?? "", certificate(shown.spec.dnsNames[0])));
  chmodSync(script, 0o755);
  const sidecar = await start("sidecar", [`--prometheus.url=${prometheus.url}`], script);

  const tls = certificate("thanos-query");
  const [ofStore, ofSidecar] = parse(documents("thanos/endpoints.yaml")[0].data["endpoints.yaml"]).endpoints;
  const endpoints = [
    {...ofStore, address: store.grpc},
    {...ofSidecar, address: sidecar.grpc}
  ];
  writeFileSync(join(folder, "endpoints.yaml"), here(JSON.stringify({endpoints}), tls));
  const query = await start(
    "query",
    argumentsOf("query").map((one) => here(one, tls))
  );
  return query.url;
}

test.skipIf(inject("leftOut"))(
  "thanosTree(more series than a store holds): each block lies in two of the stores, so that one may be lost",
  async ({skip}) => {
    const all = generateThanosKustomizeTree(
      fleetContextFor({clusters: 100, machines: 2_500, centraliseMetrics: true, metricsFilter: "all"})
    );
    const [set, , {data: shares}] = documentsOf(all.find(({path}) => path === "thanos/store.yaml")?.text);
    expect(set.spec.replicas).toBe(3);
    await runInWorkspace(10, async (workspace) => {
      const {folder} = workspace;
      const start = await thanosIn(workspace, skip);
      const blocks = makeBlocks(24, folder);
      for (const [name, text] of Object.entries<string>(shares)) writeFileSync(join(folder, name), text);
      const stores = [];
      for (const pod of ["thanos-store-0", "thanos-store-1", "thanos-store-2"]) {
        const args: string[] = set.spec.template.spec.containers[0].args;
        const here = args.map((one) =>
          one
            .replace("$(POD_NAME)", pod)
            .replace(/\/etc\/thanos\/(objstore|shares)/, folder)
            .replace("/var/thanos", join(folder, pod))
        );
        stores.push(await start(pod, here));
      }
      const held = await Promise.all(stores.map(({url}) => blocksOf(url)));
      expect(sum(held)).toBe(2 * blocks);
      expect(Math.max(...held)).toBeLessThan(blocks);

      const endpoints = stores.map(({grpc}) => `--endpoint=${grpc}`);
      const {url} = await start("query", ["query", ...endpoints]);
      const found = async () => (await labelsFound(url, "last_over_time(sample[100h])")).length;
      await expect.poll(found, {timeout: 60_000, interval: 1_000}).toBe(blocks);
      await stores[1]?.stop();
      await expect.poll(found, {timeout: 60_000, interval: 1_000}).toBe(blocks);
    });
  }
);

/** Blocks of two hours in the object store, each with a series of its own. */
function makeBlocks(count: number, folder: string): number {
  const bucket = makeBucket(folder);
  const first = Math.floor(Date.now() / 7_200_000 - count - 1) * 7_200;
  const samples = Array.from({length: count}, (_, block) => `sample{block="${block}"} 1 ${first + block * 7_200}\n`);
  writeFileSync(join(folder, "samples.txt"), `# TYPE sample gauge\n${samples.join("")}# EOF\n`);
  execFileSync("promtool", ["tsdb", "create-blocks-from", "openmetrics", join(folder, "samples.txt"), bucket]);
  const made = readdirSync(bucket);
  for (const block of made) {
    const path = join(bucket, block, "meta.json");
    const thanos = {version: 1, labels: {management_cluster: "mc1"}, downsample: {resolution: 0}, source: "sidecar"};
    writeFileSync(path, JSON.stringify({...JSON.parse(readFileSync(path, "utf8")), thanos}));
  }
  return made.length;
}

async function blocksOf(url: string): Promise<number> {
  const metrics = await fetch(`${url}/metrics`).then((answer) => answer.text());
  return Number(/^thanos_bucket_store_blocks_loaded (\d+)$/m.exec(metrics)?.[1]);
}
