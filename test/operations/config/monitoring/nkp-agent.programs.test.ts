import {spawnSync} from "node:child_process";
import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {parse} from "yaml";
import {runInWorkspace} from "../../../../lab/processes.js";
import {generateRemoteWriteFiles} from "../../../../src/operations/config/monitoring/remote-write.js";
import {fleetContextFor} from "../../../support/fleet-context.js";

const files = generateRemoteWriteFiles(fleetContextFor({clusters: 60, centraliseMetrics: true, platform: "nkp"}));
const agent = parse(files.find(({path}) => path.startsWith("clusters/metrics-agent"))?.text ?? "");
const values = parse(agent.spec.valuesTemplate);

describe("the metrics agent on NKP", () => {
  // NKP's ServiceMonitor selects every Service with the labels that the operator gives the kubelets' Service.
  test("creates no Service for the kubelets, and scrapes nobody else's", () => {
    expect(values.prometheusOperator.kubeletService.enabled).toBe(false);
    expect(values.kubelet.serviceMonitor.enabled).toBe(false);
  });

  test("gives each node one target per path, with the labels that the mixins select", () =>
    runInWorkspace(1, async ({folder}) => {
      const node = {
        targets: ["10.0.0.7:10250"],
        labels: {__meta_kubernetes_node_name: "worker-1", instance: "worker-1"}
      };
      const jobs: {job_name: string; kubernetes_sd_configs: unknown}[] =
        values.prometheus.prometheusSpec.additionalScrapeConfigs;
      const promtool = (name: string, scrape_configs: readonly object[], ...args: string[]) => {
        writeFileSync(join(folder, name), JSON.stringify({scrape_configs}));
        return spawnSync("promtool", ["check", ...args], {cwd: folder, encoding: "utf8"});
      };
      expect(jobs.map((job) => job.kubernetes_sd_configs)).toEqual(jobs.map(() => [{role: "node"}]));

      // A static target stands in for the node. Debian's promtool is built without Kubernetes discovery.
      const stubs = jobs.map((job) => ({...job, kubernetes_sd_configs: undefined, static_configs: [node]}));
      const {status, stderr} = promtool("stub.yaml", stubs, "config", "--syntax-only", "stub.yaml");
      expect(status, stderr).toBe(0);

      const targets = jobs.flatMap(({job_name}) =>
        JSON.parse(promtool("stub.yaml", stubs, "service-discovery", "--timeout=1s", "stub.yaml", job_name).stdout)
      );
      expect(targets.map(({labels}) => labels)).toMatchObject(
        ["/metrics", "/metrics/cadvisor", "/metrics/probes"].map((metrics_path) => ({
          job: "kubelet",
          node: "worker-1",
          instance: "10.0.0.7:10250",
          metrics_path
        }))
      );
    }));
});
