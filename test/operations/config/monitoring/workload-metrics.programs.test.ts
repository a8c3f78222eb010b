import {once} from "node:events";
import {readFileSync} from "node:fs";
import {createServer} from "node:http";
import {Agent, request} from "node:https";
import type {AddressInfo} from "node:net";
import {join} from "node:path";
import {createSecureContext} from "node:tls";
import {range} from "d3-array";
import {describe, expect, test} from "vitest";
import {parse, parseAllDocuments} from "yaml";
import {runInWorkspace} from "../../../../lab/processes.js";
import {generateRemoteWriteFiles} from "../../../../src/operations/config/monitoring/remote-write.js";
import {fleetContextFor} from "../../../support/fleet-context.js";
import {createCertificateAuthority, queryLabels, startMetrics, startProxy} from "../../../support/workload-metrics.js";

describe("workload cluster metrics", () => {
  test("reach Prometheus through nginx only under the sending cluster's own name", async () => {
    const context = fleetContextFor({clusters: 60, provider: "vsphere", centraliseMetrics: true});
    await runInWorkspace(5, async (workspace) => {
      const {url, door} = await startMetrics(workspace, context, createCertificateAuthority(workspace));
      const found = () => queryLabels(url, 'up{cluster="first"}');
      await expect.poll(found, {timeout: 120_000, interval: 1_000}).toMatchObject([{job: "own"}]);
      // The agent exposes its own Go runtime metrics, but no dashboard uses them, so they are dropped.
      expect(await queryLabels(url, '{__name__=~"go_.*"}')).toEqual([]);

      // The first cluster's certificate cannot write as the second cluster.
      const [cert, key, ca] = ["tls.crt", "tls.key", "ca.crt"].map((file) =>
        readFileSync(join(workspace.folder, "first", file))
      );
      const crossClusterRequest = request(`${door}/second/0/api/v1/write`, {
        method: "POST",
        cert,
        key,
        ca,
        servername: "remote-write"
      });
      expect((await once(crossClusterRequest.end(), "response"))[0].statusCode).toBe(403);
    });
  });

  const parseRemoteWrites = (metricsFilter: "filtered" | "all") => {
    const [, agent] = generateRemoteWriteFiles(fleetContextFor({clusters: 6, centraliseMetrics: true, metricsFilter}));
    return parse(parseAllDocuments(agent?.text ?? "")[0]?.toJS().spec.valuesTemplate).prometheus.prometheusSpec
      .remoteWrite;
  };

  test('are forwarded without relabeling if metricsFilter is "all"', () => {
    expect(parseRemoteWrites("all").map(Object.keys)).toEqual(Array(2).fill(["url", "tlsConfig", "queueConfig"]));
  });

  test('are limited to an allowlist if metricsFilter is "filtered"', () => {
    for (const {queueConfig, writeRelabelConfigs} of parseRemoteWrites("filtered")) {
      expect(queueConfig).toMatchObject({retryOnRateLimit: true});
      const isKept = (metric: string) => new RegExp(`^(?:${writeRelabelConfigs[0].regex})$`).test(metric);
      const kept = [
        "container_memory_working_set_bytes",
        "kube_node_status_condition",
        "etcd_mvcc_db_total_size_in_bytes"
      ];
      expect([...kept, "apiserver_request_duration_seconds_bucket", "container_fs_reads_total"].filter(isKept)).toEqual(
        kept
      );
    }
  });
});

describe("one replica of the remote write proxy", () => {
  type Write = (cluster: string, agent?: Agent) => Promise<number | undefined>;

  /** Runs the proxy in front of a backend that answers once `batch` requests are in flight together. */
  function withProxy(manifest: string, batch: number, clusters: string[], use: (write: Write) => Promise<void>) {
    return runInWorkspace(5, async (workspace) => {
      const waiting: (() => void)[] = [];
      const backend = createServer((_, response) => {
        if (waiting.push(() => response.writeHead(204).end()) >= batch)
          for (const answer of waiting.splice(0)) answer();
      });
      await once(backend.listen({port: 0, host: "127.0.0.1", backlog: 4_096}), "listening");
      workspace.onClose(async () => void backend.close());

      const certificate = createCertificateAuthority(workspace);
      const port = await startProxy(
        workspace,
        manifest,
        (backend.address() as AddressInfo).port,
        certificate("remote-write")
      );
      const contexts = new Map(
        clusters.map((name) => {
          const folder = certificate(name);
          const [cert, key, ca] = ["tls.crt", "tls.key", "ca.crt"].map((file) => readFileSync(join(folder, file)));
          return [name, createSecureContext({cert, key, ca})];
        })
      );
      await use(async (cluster, agent) => {
        const options = {
          method: "POST",
          secureContext: contexts.get(cluster),
          servername: "remote-write",
          agent: agent ?? false
        };
        const [response] = await once(
          request(`https://127.0.0.1:${port}/${cluster}/0/api/v1/write`, options).end(),
          "response"
        );
        return response.resume().statusCode;
      });
    });
  }

  test("holds every connection of a management cluster with 600 workload clusters", async () => {
    const context = fleetContextFor({clusters: 600, machines: 15_000, managementClusters: 1, centraliseMetrics: true});
    const [proxy, agent] = generateRemoteWriteFiles(context);
    const {remoteWrite} = parse(parseAllDocuments(agent?.text ?? "")[0]?.toJS().spec.valuesTemplate).prometheus
      .prometheusSpec;
    const connections = 600 * remoteWrite.length * remoteWrite[0].queueConfig.maxShards;
    expect(connections).toBeGreaterThan(1_024);

    // Each name stands for 20 clusters, which stays within the burst that one cluster may send.
    const names = range(30).map((index) => `cluster-${index}`);
    await withProxy(proxy?.text ?? "", connections, names, async (write) => {
      const statuses = await Promise.all(range(connections).map((index) => write(`cluster-${index % 30}`)));
      expect(new Set(statuses)).toEqual(new Set([204]));
    });
  });

  test("admits the steady rate of the largest cluster profile", async () => {
    const profile = {controlPlaneMachines: 3, machineDeployments: 1};
    const classes = [
      {...profile, name: "edge", clusters: 200, workers: 2},
      {...profile, name: "large", clusters: 2, workers: 500}
    ];
    const [proxy] = generateRemoteWriteFiles(fleetContextFor({classes, centraliseMetrics: true}));
    // 405,000 series to two replicas, at 2,000 samples per request, are 405 requests in every 30 s interval.
    await withProxy(proxy?.text ?? "", 1, ["large"], async (write) => {
      const agent = new Agent({keepAlive: true, maxSockets: 20});
      const statuses = await Promise.all(range(405).map(() => write("large", agent)));
      expect(new Set(statuses)).toEqual(new Set([204]));
    });
    expect(Number(/rate=(\d+)r/.exec(proxy?.text ?? "")?.[1])).toBeGreaterThan(405 / 30);
  });
});
