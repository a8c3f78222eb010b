// Compares the query that a plan prints with the series that a real Prometheus sends through the generated filter.

import {once} from "node:events";
import {writeFileSync} from "node:fs";
import {createServer} from "node:http";
import {join} from "node:path";
import {describe, test} from "vitest";
import {parse} from "yaml";
import {reserveFreePort, runInWorkspace} from "../../../../lab/processes.js";
import {toPrometheusRule} from "../../../../lab/remote-write-load.js";
import {wrapText} from "../../../../src/lib/common/text/terminal.js";
import {listNotices} from "../../../../src/lib/notices/plan-notices.js";
import {generateRemoteWriteFiles} from "../../../../src/operations/config/monitoring/remote-write.js";
import {fleetContextFor} from "../../../support/fleet-context.js";
import {queryLabels, startPrometheus} from "../../../support/workload-metrics.js";

/** The filter keeps the first four series. The next is a pod's cgroup, and two contain the name of a kept metric. */
const PAGE = `kube_pod_info{pod="a"} 1
kube_pod_info{pod="b"} 1
container_memory_working_set_bytes{pod="a",container="app"} 1
node_load1 1
container_memory_working_set_bytes{pod="a",id="/kubepods/a"} 1
node_load1_custom 1
node_network_up 1
apiserver_request_duration_seconds_bucket{le="1"} 1
`;
const POLL = {timeout: 120_000, interval: 500};

describe.concurrent("the query in the series notice", () => {
  // Prometheus adds up and four scrape_* series to each target.
  test.for([
    ["filtered", 4 + 1],
    ["all", 8 + 5]
  ] as const)("counts what a cluster sends with %s metrics", ([metricsFilter, expected], {expect}) =>
    runInWorkspace(5, async (workspace) => {
      const context = fleetContextFor({clusters: 6, centraliseMetrics: true, metricsFilter});
      const notice = listNotices(context.plan).find(({code}) => code === "series-not-measured");
      const query = wrapText(notice?.message ?? "").match(/count\(.*\)/)?.[0];
      const [, agent] = generateRemoteWriteFiles(context);
      const [{writeRelabelConfigs = []}] = parse(parse(agent?.text ?? "").spec.valuesTemplate).prometheus.prometheusSpec
        .remoteWrite;

      const exporterPort = await reserveFreePort();
      const exporter = createServer((_, response) => response.setHeader("content-type", "text/plain").end(PAGE));
      await once(exporter.listen(exporterPort, "127.0.0.1"), "listening");
      workspace.onClose(async () => void exporter.close());

      const write = (name: string, content: object) =>
        writeFileSync(join(workspace.folder, `${name}.yml`), JSON.stringify(content));
      async function start(name: string, config: object): Promise<string> {
        const port = await reserveFreePort();
        write(name, {global: {scrape_interval: "1s", evaluation_interval: "1s"}, ...config});
        await startPrometheus(
          workspace,
          name,
          port,
          `--storage.tsdb.path=${name}`,
          "--web.enable-remote-write-receiver"
        );
        return `http://127.0.0.1:${port}`;
      }

      // The cluster's own Prometheus also has a recording rule, which the agent does not.
      write("rules", {groups: [{name: "own", rules: [{record: "cluster:pods:count", expr: "count(kube_pod_info)"}]}]});
      const scrape_configs = [{job_name: "exporter", static_configs: [{targets: [`127.0.0.1:${exporterPort}`]}]}];
      const own = await start("own", {scrape_configs, rule_files: ["rules.yml"]});
      const central = await start("central", {});
      const write_relabel_configs = writeRelabelConfigs.map(toPrometheusRule);
      await start("agent", {scrape_configs, remote_write: [{url: `${central}/api/v1/write`, write_relabel_configs}]});

      await expect.poll(() => queryLabels(central, '{__name__=~".+"}'), POLL).toHaveLength(expected);
      await expect.poll(() => queryLabels(own, "cluster:pods:count"), POLL).toHaveLength(1);
      await expect
        .poll(() => queryLabels(own, `count_values("series", ${query})`), POLL)
        .toEqual([{series: String(expected)}]);
    })
  );
});
