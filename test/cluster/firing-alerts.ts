// Evaluates the generated alert rules against the metrics of a running management cluster.

import {execFileSync, spawnSync} from "node:child_process";
import {readFileSync, writeFileSync} from "node:fs";
import {join} from "node:path";
import {buildGoProgram} from "../../lab/go-programs.js";
import type {LabWorkspace} from "../../lab/processes.js";
import {formatEnvsubstPlaceholder} from "../../src/operations/config/context.js";
import type {ManagementCluster} from "./management-cluster.js";

/** Runs kubeadm on a configuration. The result tells whether a static pod exposes its metrics to other hosts. */
async function findExposedMetrics(configuration: string, folder: string): Promise<(program: string) => boolean> {
  const text = configuration || "apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\n";
  const file = join(folder, "kubeadm.yaml");
  writeFileSync(
    file,
    `${text.replace(formatEnvsubstPlaceholder("MANAGEMENT_ENDPOINT"), "10.0.0.9")}kubernetesVersion: v1.36.3\n`
  );
  const options = {env: {...process.env, KUBEADM_INIT_DRYRUN_DIR: folder}, stdio: "pipe"} as const;
  for (const phase of ["control-plane all", "etcd local"])
    execFileSync(
      await buildGoProgram("kubeadm"),
      ["init", "phase", ...phase.split(" "), "--config", file, "--dry-run"],
      options
    );
  return (program) =>
    /--(?:bind-address=|listen-metrics-urls=http:\/\/)0\.0\.0\.0/.test(
      readFileSync(join(folder, `${program}.yaml`), "utf8")
    );
}

/**
 * Returns the alerts that promtool finds firing after two hours of the current API server and etcd metrics. Monitors
 * can reach the existing pods, and the control plane as kubeadm sets it up from `configuration`. Without a
 * configuration, a third-party Prometheus is assumed to scrape etcd and the API server.
 */
export async function firingAlerts(
  cluster: ManagementCluster,
  {folder}: LabWorkspace,
  configuration?: string
): Promise<string[]> {
  const isOpen = configuration === undefined ? () => true : await findExposedMetrics(configuration, folder);
  const groups = (await cluster.items("prometheusrules", "-A")).flatMap(
    ({spec}: {spec: {groups: object[]}}) => spec.groups
  );
  const rules = JSON.stringify({groups});
  const pods = await cluster.items("pods", "-A");
  const hasPort = (namespace: string, port: string) =>
    pods.some(
      (pod: {metadata: {namespace: string}; spec: object}) =>
        pod.metadata.namespace === namespace && JSON.stringify(pod.spec).includes(`"name":"${port}","protocol"`)
    );
  // The Prometheus Operator does not run here. It would add a Thanos sidecar with a port named "http".
  const sidecarNamespaces: string[] = (await cluster.items("prometheuses", "-A")).flatMap(
    ({metadata, spec}: {metadata: {namespace: string}; spec: {thanos?: object}}) =>
      spec.thanos ? metadata.namespace : []
  );
  const hasSidecarPort = (namespace: string, port: string) => port === "http" && sidecarNamespaces.includes(namespace);
  const targets = ['up{job="apiserver"} 1'];
  for (const {metadata, spec} of await cluster.items("podmonitors", "-A")) {
    const program = spec.selector.matchLabels?.component;
    for (const namespace of metadata.name === "cert-manager" ? [] : spec.namespaceSelector.matchNames) {
      const {port} = spec.podMetricsEndpoints[0];
      const isUp = program ? isOpen(program) : hasPort(namespace, port) || hasSidecarPort(namespace, port);
      targets.push(`up{job="${metadata.name}",namespace="${namespace}"} ${Number(isUp)}`);
    }
  }
  const etcdMetrics = isOpen("etcd") ? await (await fetch(`${cluster.etcd}/metrics`)).text() : "";
  const isUsedByRules = (line: string) =>
    /^(?:etcd|apiserver)_/.test(line) && rules.includes(line.replace(/[{ ].*/, ""));
  const metricLines = [etcdMetrics, (await cluster.api.call("/metrics")).body].flatMap((text) =>
    text.split("\n").filter(isUsedByRules)
  );
  const input_series = [...targets, ...metricLines.filter((line) => !line.includes("_bucket{"))].map((line) => {
    const valueStart = line.lastIndexOf(" ");
    return {series: line.slice(0, valueStart), values: `${Number(line.slice(valueStart))}+0x30`};
  });
  const firingQuery = {expr: 'count by (alertname) (ALERTS{alertstate="firing"})', eval_time: "2h", exp_samples: []};
  const tests = [{interval: "4m", input_series, promql_expr_test: [firingQuery]}];
  writeFileSync(join(folder, "rules.json"), rules);
  writeFileSync(
    join(folder, "test.json"),
    JSON.stringify({rule_files: ["rules.json"], evaluation_interval: "4m", tests})
  );
  const {status, stdout, stderr} = spawnSync("promtool", ["test", "rules", "test.json"], {
    cwd: folder,
    encoding: "utf8"
  });
  const firing = [...`${stdout}${stderr}`.matchAll(/alertname="(\w+)"/g)].map(([, name = ""]) => name);
  if (!rules.includes("EtcdNoLeader") || (status && !firing.length)) throw new Error(`no alerts were tried: ${stderr}`);
  return firing.filter((name) => name !== "Watchdog").sort();
}
