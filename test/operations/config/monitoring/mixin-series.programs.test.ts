// A real Prometheus sends every series that the mixins read through all of the generated rules.

import {once} from "node:events";
import {writeFileSync} from "node:fs";
import {createServer} from "node:http";
import {join} from "node:path";
import {csvParse} from "d3-dsv";
import {afterAll, beforeAll, describe, expect, test} from "vitest";
import {parse} from "yaml";
import {openWorkspace, reserveFreePort, waitUntil} from "../../../../lab/processes.js";
import {toPrometheusRule} from "../../../../lab/remote-write-load.js";
import {readDataFile} from "../../../../src/data/read-data.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {formatSeriesCountQuery} from "../../../../src/lib/model/demand/metrics-filter.js";
import {generateRemoteWriteFiles} from "../../../../src/operations/config/monitoring/remote-write.js";
import {fleetContextFor} from "../../../support/fleet-context.js";
import {queryLabels, startPrometheus} from "../../../support/workload-metrics.js";

/** Converts a series in the table, such as `a{b=c;d=e}`, to PromQL. */
const toPromql = (series: string) => series.replace(/=([^;}]*)/g, '="$1"').replaceAll(";", ",");

const readers = csvParse(readDataFile("upstream/mixin-series.csv")).map(({id = "", series = ""}) => ({
  id,
  series: series.split(" ").map(toPromql)
}));
const needed = [...new Set(readers.flatMap(({series}) => series))];

/** No alert or main dashboard selects these series, of which a cluster has many. */
const unread = [
  'kube_pod_status_ready{condition="false"}',
  'kube_deployment_status_condition{condition="Progressing",status="true"}',
  'container_memory_rss{container="",image="pause"}',
  'container_network_receive_bytes_total{interface="veth1a2b"}',
  'node_network_receive_errs_total{device="cali1a2b"}',
  'apiserver_request_sli_duration_seconds_bucket{verb="LIST",scope="cluster",le="1"}',
  'apiserver_request_sli_duration_seconds_bucket{verb="POST",scope="resource",le="10"}',
  'apiserver_request_duration_seconds_bucket{le="1"}'
];

const plans = {current: {}, saved: {overrides: {"rule/alert-metrics": 0}}} satisfies Record<string, ScenarioInput>;
const getContext = (input: ScenarioInput) => fleetContextFor({clusters: 6, centraliseMetrics: true, ...input});

const workspace = openWorkspace(5);
const urls = {current: "", saved: "", source: ""};

async function start(name: string, config: object): Promise<string> {
  const port = await reserveFreePort();
  writeFileSync(join(workspace.folder, `${name}.yml`), JSON.stringify(config));
  await startPrometheus(workspace, name, port, `--storage.tsdb.path=${name}`, "--web.enable-remote-write-receiver");
  return `http://127.0.0.1:${port}`;
}

/** Returns the series that a Prometheus lacks. */
async function listMissing(url: string, series: readonly string[]): Promise<string[]> {
  const found = await Promise.all(series.map((one) => queryLabels(url, one)));
  return series.filter((_, index) => !found[index]?.length);
}

beforeAll(async () => {
  // Prometheus adds `up` itself.
  const page = [...needed, ...unread].flatMap((series) => (series === "up" ? [] : `${series} 1\n`)).join("");
  const exporter = createServer((_, response) => response.setHeader("content-type", "text/plain").end(page));
  const port = await reserveFreePort();
  await once(exporter.listen(port, "127.0.0.1"), "listening");
  workspace.onClose(async () => void exporter.close());

  const remote_write = [];
  for (const name of ["current", "saved"] as const) {
    urls[name] = await start(name, {});
    const [, agent] = generateRemoteWriteFiles(getContext(plans[name]));
    const [{writeRelabelConfigs}] = parse(parse(agent?.text ?? "").spec.valuesTemplate).prometheus.prometheusSpec
      .remoteWrite;
    remote_write.push({
      url: `${urls[name]}/api/v1/write`,
      queue_config: {batch_send_deadline: "100ms"},
      write_relabel_configs: writeRelabelConfigs.map(toPrometheusRule)
    });
  }
  const scrape_configs = [{job_name: "exporter", static_configs: [{targets: [`127.0.0.1:${port}`]}]}];
  urls.source = await start("source", {global: {scrape_interval: "500ms"}, scrape_configs, remote_write});

  for (const url of Object.values(urls))
    await waitUntil(async () => (await queryLabels(url, "count_over_time(up[1m]) > 2")).length > 0, workspace.signal);
}, 120_000);

afterAll(workspace.close);

describe("filtered metrics", () => {
  test.each(readers)("include the series of $id", async ({series}) => {
    expect(await listMissing(urls.current, series)).toEqual([]);
  });

  test("leave out the series that nothing selects", async () => {
    expect(await listMissing(urls.source, unread)).toEqual([]);
    expect(await listMissing(urls.current, unread)).toEqual(unread);
  });

  test("keep no temporary label", async () => {
    expect(await queryLabels(urls.current, "node_load1")).toEqual([
      {__name__: "node_load1", job: "exporter", instance: expect.any(String)}
    ]);
  });

  test("of a saved plan stay those of 0.11.0", async () => {
    const added = ["kubelet_volume_stats_used_bytes", "node_filesystem_readonly", "kube_node_spec_taint"];
    expect(await listMissing(urls.saved, ["node_load1", ...added])).toEqual(added);
  });

  test.each(["current", "saved"] as const)("of a %s plan are what its query counts", async (name) => {
    const sent = await queryLabels(urls[name], '{__name__=~".+"}');
    const query = formatSeriesCountQuery(getContext(plans[name]).plan.scenario);
    expect(await queryLabels(urls.source, `count_values("series", ${query})`)).toEqual([{series: String(sent.length)}]);
  });
});
