// An HA pair of real Prometheus agents sends the same scrapes with and without the generated trimming rules.

import {once} from "node:events";
import {writeFileSync} from "node:fs";
import {createServer} from "node:http";
import {join} from "node:path";
import {afterAll, beforeAll, describe, expect, test} from "vitest";
import {parse} from "yaml";
import {openWorkspace, reserveFreePort, waitUntil} from "../../../../lab/processes.js";
import {toPrometheusRule} from "../../../../lab/remote-write-load.js";
import {trimmingRules} from "../../../../src/operations/config/monitoring/relabeling.js";
import {generateRemoteWriteFiles} from "../../../../src/operations/config/monitoring/remote-write.js";
import {fleetContextFor} from "../../../support/fleet-context.js";
import {queryLabels, startPrometheus} from "../../../support/workload-metrics.js";

const POD = 'namespace="shop",pod="db-0"';
const OLD_UID = "0d1f6a52-8a51-4c1e-9f0b-5a1c7e3d2b10";
const NEW_UID = "7be403c9-2f6d-4b7a-8c35-91d0e4f6a8c2";

/** The pod's cgroup, its pause container, a container before and after a restart, and a sidecar. */
const cgroups = [
  ["", "", ""],
  ["", "pause:3.10", "a1".repeat(32)],
  ["db", "db:16", "b2".repeat(32)],
  ["db", "db:16", "c3".repeat(32)],
  ["proxy", "proxy:1", "d4".repeat(32)]
].map(
  ([container, image, name]) => `${POD},container="${container}",image="${image}",name="${name}",id="/pod/${name}"`
);

const cgroupMetrics = [
  "cpu_usage_seconds_total",
  "cpu_cfs_periods_total",
  "cpu_cfs_throttled_periods_total",
  "memory_working_set_bytes",
  "fs_reads_total"
];

const pages: Readonly<Record<string, readonly string[]>> = {
  kubelet: [
    ...cgroupMetrics.flatMap((metric) => cgroups.map((labels) => `container_${metric}{${labels}}`)),
    `container_network_receive_bytes_total{${cgroups[0]},interface="eth0"}`,
    // Without a name, only the ID separates these.
    ...["x", "y"].map((id) => `container_memory_working_set_bytes{${POD},container="cri",id="/pod/${id}"}`)
  ],
  "kube-state-metrics": [
    ...[OLD_UID, NEW_UID].flatMap((uid) => [
      `kube_pod_info{${POD},uid="${uid}",node="n1"}`,
      `kube_pod_status_phase{${POD},uid="${uid}",phase="Pending"}`,
      `kube_pod_container_status_restarts_total{${POD},uid="${uid}",container="db"}`,
      `kube_pod_container_resource_requests{${POD},uid="${uid}",container="db",resource="cpu"}`
    ]),
    'kube_node_status_condition{node="n1",condition="Ready",status="true"}',
    'kube_deployment_spec_replicas{namespace="shop",deployment="web"}',
    'kube_deployment_status_replicas_available{namespace="shop",deployment="web"}',
    ...["web", "db"].flatMap((name) => [
      `kube_service_info{service="${name}"}`,
      `kube_endpoint_info{endpoint="${name}"}`
    ])
  ],
  "node-exporter": [
    'node_cpu_seconds_total{cpu="0",mode="idle"}',
    "node_memory_MemAvailable_bytes",
    "node_memory_MemTotal_bytes"
  ]
};

/** These are the kinds of query in the Kubernetes and node exporter mixins, with their selectors and groupings. */
const CADVISOR = 'job="kubelet",metrics_path="/metrics"';
const queries = [
  `sum by (cluster, namespace, pod, container) (irate(container_cpu_usage_seconds_total{${CADVISOR},image!=""}[1m]))`,
  `sum by (pod) (container_memory_working_set_bytes{${CADVISOR},image!=""})`,
  `sum by (container) (container_memory_working_set_bytes{${CADVISOR},container!=""})`,
  `sum by (container) (increase(container_cpu_cfs_throttled_periods_total{container!=""}[1m]))
    / sum by (container) (increase(container_cpu_cfs_periods_total[1m]))`,
  `sum by (node) (container_memory_working_set_bytes{image!=""}
    * on (namespace, pod) group_left (node) max by (namespace, pod, node) (kube_pod_info))`,
  "sum by (pod) (rate(container_network_receive_bytes_total[1m]))",
  "sum by (namespace, pod, phase) (kube_pod_status_phase)",
  "sum by (pod, container) (increase(kube_pod_container_status_restarts_total[1m]))",
  "sum by (pod) (kube_pod_container_resource_requests * on (uid, prometheus_replica) kube_pod_status_phase)",
  "sum by (deployment) (kube_deployment_spec_replicas - kube_deployment_status_replicas_available)",
  'sum by (node) (kube_node_status_condition{job="kube-state-metrics",condition="Ready"})',
  'avg by (instance) (rate(node_cpu_seconds_total{mode="idle"}[1m]))',
  "sum by (instance) (node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes)",
  "count by (job, service, prometheus_replica) (up)",
  "count by (service) (kube_service_info)",
  "count by (endpoint) (kube_endpoint_info)"
];

const workspace = openWorkspace(5);
const urls = {whole: "", trimmed: ""};
let time = 0;

async function start(name: string, config: object, ...args: string[]): Promise<string> {
  const port = await reserveFreePort();
  writeFileSync(join(workspace.folder, `${name}.yml`), JSON.stringify(config));
  await startPrometheus(workspace, name, port, ...args);
  return `http://127.0.0.1:${port}`;
}

/** Returns a query's values at one moment, by their labels. */
async function evaluate(url: string, query: string): Promise<Record<string, string>> {
  const {data} = await (await fetch(`${url}/api/v1/query?${new URLSearchParams({query, time: String(time)})}`)).json();
  const results: {metric: object; value: [number, string]}[] = data.result;
  return Object.fromEntries(
    results.map(({metric, value}) => [JSON.stringify(metric), Number(value[1]).toPrecision(9)])
  );
}

beforeAll(async () => {
  const [, agent] = generateRemoteWriteFiles(fleetContextFor({clusters: 6, centraliseMetrics: true}));
  const {remoteWrite, additionalArgs} = parse(parse(agent?.text ?? "").spec.valuesTemplate).prometheus.prometheusSpec;
  // The earlier rules select the metrics, and have their own test. Without them, this one covers those that a user adds.
  const rules = remoteWrite[0].writeRelabelConfigs.slice(-trimmingRules.length).map(toPrometheusRule);

  // Every series has its own value, which grows with each scrape.
  let scrapes = 0;
  const exporter = createServer(({url = ""}, response) => {
    const lines = pages[url.slice(1)]?.map((series, index) => `${series} ${(index + 1) * ++scrapes}\n`);
    response.setHeader("content-type", "text/plain").end(lines?.join(""));
  });
  const port = await reserveFreePort();
  await once(exporter.listen(port, "127.0.0.1"), "listening");
  workspace.onClose(async () => void exporter.close());

  for (const name of ["whole", "trimmed"] as const)
    urls[name] = await start(name, {}, `--storage.tsdb.path=${name}`, "--web.enable-remote-write-receiver");
  const scrape_configs = Object.keys(pages).map((job) => ({
    job_name: job,
    metrics_path: `/${job}`,
    honor_labels: true,
    // A second release of the chart gives the kubelet a second Service.
    static_configs: (job === "kubelet" ? ["first", "second"] : [job]).map((service) => ({
      targets: [`127.0.0.1:${port}`],
      labels: {service, endpoint: "http", metrics_path: "/metrics"}
    }))
  }));
  const queue_config = {batch_send_deadline: "100ms"};
  const remote_write = [
    {url: `${urls.whole}/api/v1/write`, queue_config},
    {url: `${urls.trimmed}/api/v1/write`, queue_config, write_relabel_configs: rules}
  ];
  const flags = additionalArgs.map(({name, value}: Record<string, string>) => `--${name}=${value}`);
  for (const name of ["agent-0", "agent-1"]) {
    const global = {
      scrape_interval: "500ms",
      external_labels: {cluster: "a", prometheus: "agent", prometheus_replica: name}
    };
    await start(
      name,
      {global, scrape_configs, remote_write},
      "--enable-feature=agent",
      `--storage.agent.path=${name}`,
      ...flags
    );
  }

  // Both receivers must have every sample up to the moment that is compared.
  const waitForTargets = async (query: string) => {
    for (const url of Object.values(urls))
      await waitUntil(async () => (await queryLabels(url, query)).length === 8, workspace.signal);
  };
  await waitForTargets("count_over_time(up[1m]) > 2");
  time = Date.now() / 1_000;
  await waitForTargets(`timestamp(up) > ${time + 1}`);
}, 120_000);

afterAll(workspace.close);

describe("trimmed metrics", () => {
  test("lose only the pod cgroup's CPU, memory and file system series, so none collide", async () => {
    const count = async (url: string) => Number((await evaluate(url, 'count({__name__=~".+"})'))["{}"]);
    // Two agents scrape the kubelet's five cgroup metrics through two Services.
    expect((await count(urls.whole)) - (await count(urls.trimmed))).toBe(2 * 2 * 5);
  });

  test.each(queries)("give the same result for %s", async (query) => {
    const expected = await evaluate(urls.whole, query);
    expect(expected).not.toEqual({});
    expect(await evaluate(urls.trimmed, query)).toEqual(expected);
  });

  test("keep only a prefix of a container's ID and of a pod's UID", async () => {
    const selector = '{container="proxy",service="first",prometheus_replica="agent-0"}';
    const [container] = await queryLabels(urls.trimmed, `container_memory_working_set_bytes${selector}`);
    expect(container).toMatchObject({name: "d4d4d4d4d4d4"});
    expect(["id", "endpoint", "prometheus"].filter((label) => container?.[label])).toEqual([]);
    expect(await queryLabels(urls.trimmed, "sort(count by (uid, service) (kube_pod_info))")).toEqual(
      expect.arrayContaining([{uid: "0d1f6a52"}, {uid: "7be403c9"}])
    );
  });
});
