// Collects the output of real exporters for a synthetic workload cluster, and serves it to Prometheus.

import {execFileSync} from "node:child_process";
import {randomInt} from "node:crypto";
import {once} from "node:events";
import {mkdirSync, writeFileSync} from "node:fs";
import {createServer} from "node:http";
import {join} from "node:path";
import {range} from "d3-array";
import {buildGoProgram} from "./go-programs.js";
import {type ApiServerProcess, startLabControlPlane} from "./kubernetes.js";
import {type LabWorkspace, reserveFreePort, startServer, waitUntil} from "./processes.js";
import {createSyntheticCluster, formatNodeAddress, formatNodeName, type SyntheticCluster} from "./synthetic-cluster.js";

export const NODE_EXPORTER = "prometheus-node-exporter";
const NODE_COLLECTORS =
  "conntrack cpu diskstats filefd filesystem loadavg meminfo netdev textfile timex uname vmstat".split(" ");
const RELEASE = "kube-prometheus-stack";

/** A target is one instance of an exporter, with the labels that kube-prometheus-stack gives it. */
interface Target {
  readonly page: string;
  readonly labels: Readonly<Record<string, string>>;
}

export type ExporterJobs = Readonly<Record<string, readonly Target[]>>;

/** Creates a synthetic cluster, and returns the output of each of its exporters. */
export async function readExporters(
  workspace: LabWorkspace,
  cluster: SyntheticCluster,
  report: (line: string) => void = () => {}
): Promise<ExporterJobs> {
  const {signal} = workspace;
  const stateMetrics = await buildGoProgram("kube-state-metrics", {report, signal});
  const cadvisor = await buildGoProgram("container-metrics", {report, signal});

  // The controllers run until they have created the pods' service account. Their requests add API server series.
  const {apiServer, controllerManager} = await startLabControlPlane(workspace, report);
  const {api} = apiServer;
  await waitUntil(
    async () => (await api.call("/api/v1/namespaces/default/serviceaccounts/default")).status === 200,
    signal
  );
  await controllerManager.stop();
  await createSyntheticCluster(api, cluster);

  const nodes = range(cluster.nodes);
  const containerPages = [];
  for (const node of nodes) {
    const {body: input} = await api.call(`/api/v1/pods?fieldSelector=spec.nodeName=${formatNodeName(node)}`);
    const flags = [`-limits=${cluster.resources === "limits"}`];
    containerPages.push(execFileSync(cadvisor, flags, {input, encoding: "utf8", maxBuffer: 2 ** 26}));
  }
  const statePage = await readStateMetrics(workspace, stateMetrics, apiServer, cluster);
  const nodePage = await readNodeExporter(workspace, cluster);
  const apiServerPage = (await api.call("/metrics")).body;

  const service = (name: string) => ({namespace: "monitoring", service: `${RELEASE}-${name}`});
  const stateLabels = {...service("kube-state-metrics"), endpoint: "http"};
  const kubeletLabels = {service: `${RELEASE}-kubelet`, endpoint: "https-metrics"};
  const nodeLabels = {...service("prometheus-node-exporter"), endpoint: "http-metrics"};
  const apiServerLabels = {namespace: "default", service: "kubernetes", endpoint: "https"};
  const pod = (name: string, index: number) => ({
    container: name,
    pod: `${RELEASE}-${name}-${formatNodeName(index).slice(-5)}`
  });
  return {
    stateMetrics: [
      {page: statePage, labels: {...stateLabels, ...pod("kube-state-metrics", 0), instance: "192.168.0.200:8080"}}
    ],
    cadvisor: containerPages.map((page, node) => ({
      page,
      labels: {
        ...kubeletLabels,
        metrics_path: "/metrics/cadvisor",
        node: formatNodeName(node),
        instance: `${formatNodeAddress(node)}:10250`
      }
    })),
    nodeExporter: nodes.map((node) => ({
      page: nodePage,
      labels: {...nodeLabels, ...pod("node-exporter", node), instance: `${formatNodeAddress(node)}:9100`}
    })),
    apiServer: range(cluster.controlPlaneNodes).map((node) => ({
      page: apiServerPage,
      labels: {...apiServerLabels, instance: `${formatNodeAddress(node)}:6443`}
    }))
  };
}

/** Serves the exporters' output, and returns the `scrape_configs` of a Prometheus that scrapes it. */
export async function serveExporters(workspace: LabWorkspace, jobs: ExporterJobs, interval: string): Promise<object[]> {
  const port = await reserveFreePort();
  const pages = createServer(({url = ""}, response) => {
    const [, job = "", index] = url.split("/");
    response.setHeader("content-type", "text/plain").end(jobs[job]?.[Number(index)]?.page);
  });
  await once(pages.listen(port, "127.0.0.1"), "listening");
  workspace.onClose(async () => void pages.close());

  return Object.entries(jobs).map(([name, targets]) => ({
    job_name: name,
    scrape_interval: interval,
    honor_labels: true,
    honor_timestamps: false,
    static_configs: targets.map(({labels}, index) => ({
      targets: [`127.0.0.1:${port}`],
      labels: {...labels, __metrics_path__: `/${name}/${index}`}
    }))
  }));
}

const fetchText = async (url: string): Promise<string> => (await fetch(url)).text();

async function readStateMetrics(
  workspace: LabWorkspace,
  program: string,
  apiServer: ApiServerProcess,
  {nodes, podsPerNode}: SyntheticCluster
): Promise<string> {
  const port = await reserveFreePort();
  const url = `http://127.0.0.1:${port}/metrics`;
  const args = [
    `--kubeconfig=${apiServer.kubeconfig("admin")}`,
    "--host=127.0.0.1",
    `--port=${port}`,
    "--telemetry-host=127.0.0.1",
    `--telemetry-port=${await reserveFreePort()}`
  ];
  await startServer(workspace, program, args, url);

  // Each kind of object is listed on its own, so the page is complete only once it stops growing.
  let page = "";
  const isComplete = async () => {
    const previous = page;
    page = await fetchText(url);
    return (
      page.length === previous.length && page.match(/^kube_(node|pod)_info/gm)?.length === nodes * (1 + podsPerNode)
    );
  };
  await waitUntil(isComplete, workspace.signal, 3_000);
  return page;
}

/** Runs the node exporter on a synthetic /proc, so that the result does not depend on this machine's CPUs and mounts. */
async function readNodeExporter(
  workspace: LabWorkspace,
  {vcpuPerNode, podsPerNode}: SyntheticCluster
): Promise<string> {
  const root = join(workspace.folder, "node");
  const mounts = ["/", "/boot", "/boot/efi", "/run", "/run/lock"];
  for (const folder of [...mounts, "/proc/1", "/proc/net", "/proc/sys/fs", "/proc/sys/net/netfilter", "/sys"])
    mkdirSync(join(root, folder), {recursive: true});
  const counters = (length: number) =>
    range(length)
      .map(() => randomInt(1e8))
      .join(" ");
  const interfaces = ["lo", "eth0", "vxlan.calico", ...range(podsPerNode).map((pod) => `cali${pod}`)];
  const files = {
    stat: range(vcpuPerNode).map(
      (cpu) =>
        `cpu${cpu} ${range(8)
          .map(() => randomInt(1e8))
          .join(" ")} 0 0`
    ),
    loadavg: ["1.00 1.00 1.00 1/100 100"],
    meminfo: [
      "MemTotal: 2048 kB",
      ...["MemAvailable", "MemFree", "Buffers", "Cached"].map((name) => `${name}: 512 kB`)
    ],
    vmstat: ["pgmajfault 100"],
    diskstats: ["sda", "sdb"].map((name, index) => `8 ${16 * index} ${name} ${counters(11)}`),
    "net/dev": ["Inter-|", " face |", ...interfaces.map((name) => `${name}: ${counters(16)}`)],
    "sys/fs/file-nr": ["1024\t0\t1048576"],
    "sys/net/netfilter/nf_conntrack_count": ["100"],
    "sys/net/netfilter/nf_conntrack_max": ["262144"],
    "1/mounts": mounts.map((path, index) => `/dev/sda${index} ${path} ext4 rw 0 0`)
  };
  for (const [name, lines] of Object.entries(files)) writeFileSync(join(root, "proc", name), `${lines.join("\n")}\n`);

  const address = `127.0.0.1:${await reserveFreePort()}`;
  const args = [
    `--web.listen-address=${address}`,
    `--path.rootfs=${root}`,
    `--path.procfs=${root}/proc`,
    `--path.sysfs=${root}/sys`,
    "--collector.disable-defaults",
    ...NODE_COLLECTORS.map((name) => `--collector.${name}`),
    "--no-collector.netdev.netlink", // This makes it read the synthetic /proc.
    "--collector.filesystem.mount-points-exclude=^/(dev|proc|sys)" // Debian's default also excludes /run, unlike the chart.
  ];
  await startServer(workspace, NODE_EXPORTER, args, `http://${address}/metrics`);
  return fetchText(`http://${address}/metrics`);
}
