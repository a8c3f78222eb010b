import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {range, sum} from "d3-array";
import {describe, expect, test} from "vitest";
import {parseAllDocuments} from "yaml";
import {buildGoProgram, checkGoToolchain} from "../../../../../lab/go-programs.js";
import {type LabWorkspace, runInWorkspace} from "../../../../../lab/processes.js";
import {fetchMetrics, sumMetric} from "../../../../../lab/readings.js";
import {
  createFolder,
  formatBucketConfig,
  generateMetrics,
  queryRange,
  startThanos,
  waitForCompaction,
  waitForStores
} from "../../../../../lab/thanos.js";
import type {ScenarioInput} from "../../../../../src/lib/inputs/scenario/fields.js";
import {generateThanosKustomizeTree} from "../../../../../src/lib/operations/config/monitoring/thanos.js";
import {fleetContextFor} from "../../../../support/fleet-context.js";

/** Creates an empty bucket, and a function that starts every replica of a component with its generated flags. */
async function prepareDeployment(workspace: LabWorkspace, scenario: ScenarioInput) {
  await buildGoProgram("thanos", {report: console.log, signal: workspace.signal});
  const files = generateThanosKustomizeTree(fleetContextFor({...scenario, centraliseMetrics: true}));
  const bucket = createFolder(workspace);
  writeFileSync(join(workspace.folder, "objstore.yaml"), formatBucketConfig(bucket));

  async function start(component: "store" | "query" | "compact") {
    const manifest = files.find(({path}) => path === `thanos/${component}.yaml`)?.text ?? "";
    const [{spec}, , shards] = parseAllDocuments(manifest).map((document) => document.toJS());
    for (const [name, text] of Object.entries<string>(shards?.data ?? {}))
      writeFileSync(join(workspace.folder, name), text);

    const servers = [];
    for (const pod of range(spec.replicas).map((ordinal) => `thanos-${component}-${ordinal}`)) {
      const localize = (flag: string) =>
        flag
          .replace("$(POD_NAME)", pod)
          .replace(/\/etc\/thanos\/\w+/, workspace.folder)
          .replace("/var/thanos", join(workspace.folder, pod));
      servers.push(
        await startThanos(workspace, component, spec.template.spec.containers[0].args.slice(1).map(localize))
      );
    }
    return servers;
  }
  return {bucket, start};
}

describe.skipIf(await checkGoToolchain())("real Thanos with the generated flags", () => {
  test("compacts each block on only one compactor shard and keeps the data queryable", () =>
    runInWorkspace(14, async (workspace) => {
      const fleet = {clusters: 4, seriesPerCluster: 1_000_000, scrapeSeconds: 5, rawRetentionDays: 60};
      const {bucket, start} = await prepareDeployment(workspace, fleet);
      for (const cluster of ["mc1", "mc2", "mc3"])
        for (const replica of [0, 1]) {
          const labels = {management_cluster: cluster, prometheus_replica: `prometheus-management-${replica}`};
          await generateMetrics(workspace, {bucket, series: 10, blocks: 5, labels: JSON.stringify(labels)});
        }

      const compactions = [];
      for (const compactor of await start("compact")) {
        await waitForCompaction(workspace, compactor);
        compactions.push(sumMetric(await fetchMetrics(compactor.url), "thanos_compact_group_compactions_total"));
      }
      expect(compactions.map((count) => count > 0)).toEqual([true, true]);
      expect(sum(compactions)).toBe(6);

      const endpoints = (await start("store")).map(({grpcAddress}) => ({address: grpcAddress}));
      writeFileSync(join(workspace.folder, "endpoints.yaml"), JSON.stringify({endpoints}));
      const answers = [];
      for (const querier of await start("query")) {
        await waitForStores(workspace, querier, endpoints.length);
        answers.push(await queryRange(querier, "kube_metric_number_7_total", 4));
      }
      // Series 7 has the constant value 7, and each management cluster's replicas are deduplicated.
      expect(answers).toEqual([
        [7, 7, 7],
        [7, 7, 7]
      ]);
    }));

  test("starts the compactor with a one-day retention", () =>
    runInWorkspace(14, async (workspace) => {
      const {start} = await prepareDeployment(workspace, {clusters: 4, objectRetentionDays: 1});
      const passes = (await start("compact")).map((compactor) => waitForCompaction(workspace, compactor));
      await expect(Promise.all(passes)).resolves.toHaveLength(1);
    }));
});
