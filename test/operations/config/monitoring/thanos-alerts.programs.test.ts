import {spawnSync} from "node:child_process";
import {writeFileSync} from "node:fs";
import {join} from "node:path";
import {describe, expect, test} from "vitest";
import {parse} from "yaml";
import {runInWorkspace} from "../../../../lab/processes.js";
import {
  generateThanosFiles,
  generateThanosMonitorAndAlerts
} from "../../../../src/operations/config/monitoring/thanos.js";
import {fleetContextFor} from "../../../support/fleet-context.js";

const fleet = {clusters: 60, centraliseMetrics: true};
const volume = '{persistentvolumeclaim="data-thanos-compact-0"}';
const ingesterVolume = '{persistentvolumeclaim="data-thanos-ingester-group-1-0"}';

describe("Thanos alerts", () => {
  test.each([
    ["ThanosCompactorHalted", "thanos_compact_halted", "0x60 1x60"],
    ["ThanosUploadsFailing", 'thanos_objstore_bucket_operation_failures_total{operation="upload"}', "0x20 1x39 2+1x60"],
    ["ThanosIngesterDiskFilling", `kubelet_volume_stats_available_bytes${ingesterVolume}`, "20x60 10x60"],
    ["ThanosScratchDiskFilling", `kubelet_volume_stats_available_bytes${volume}`, "40x60 10x60"]
  ])("%s is silent for a healthy hour and then fires", (alert, series, values) =>
    runInWorkspace(1, async ({folder}) => {
      const [, rules] = generateThanosMonitorAndAlerts(fleetContextFor(fleet));
      const expr = `count(last_over_time(ALERTS{alertname="${alert}", alertstate="firing"}[1h]))`;
      const testCase = {
        interval: "1m",
        input_series: [
          {series, values},
          {series: `kubelet_volume_stats_capacity_bytes${ingesterVolume}`, values: "100x120"},
          {series: `kubelet_volume_stats_capacity_bytes${volume}`, values: "100x120"}
        ],
        promql_expr_test: [
          {expr, eval_time: "1h", exp_samples: []},
          {expr, eval_time: "2h", exp_samples: [{labels: "{}", value: 1}]}
        ]
      };
      writeFileSync(join(folder, "rules.yaml"), JSON.stringify(parse(rules?.text ?? "").spec));
      writeFileSync(join(folder, "test.yaml"), JSON.stringify({rule_files: ["rules.yaml"], tests: [testCase]}));
      const {status, stderr} = spawnSync("promtool", ["test", "rules", "test.yaml"], {cwd: folder, encoding: "utf8"});
      expect(status, stderr).toBe(0);
    })
  );

  // The samples are hourly, for three days.
  test.each([
    ["a queue that grows", "0+1x72", 1],
    ["a queue that empties every day", "0 9x22 0 30x22 0 60x23", 0],
    ["a queue that one large compaction holds for 30 hours", "0x30 1+1x29 0x11", 0],
    ["a backlog that shrinks", "200-2x72", 0]
  ])("ThanosCompactorBacklog judges %s", (_, values, firing) =>
    runInWorkspace(1, async ({folder}) => {
      const [, rules] = generateThanosMonitorAndAlerts(fleetContextFor(fleet));
      const expr = 'count(last_over_time(ALERTS{alertname="ThanosCompactorBacklog", alertstate="firing"}[3d]))';
      const testCase = {
        interval: "1h",
        input_series: [{series: 'thanos_compact_todo_compactions{pod="thanos-compact-0"}', values}],
        promql_expr_test: [{expr, eval_time: "3d", exp_samples: firing ? [{labels: "{}", value: 1}] : []}]
      };
      const tests = {rule_files: ["rules.yaml"], evaluation_interval: "30m", tests: [testCase]};
      writeFileSync(join(folder, "rules.yaml"), JSON.stringify(parse(rules?.text ?? "").spec));
      writeFileSync(join(folder, "test.yaml"), JSON.stringify(tests));
      const {status, stderr} = spawnSync("promtool", ["test", "rules", "test.yaml"], {cwd: folder, encoding: "utf8"});
      expect(status, stderr).toBe(0);
    })
  );
});

describe("the bucket access script", () => {
  test.each([
    ["aws", "s3:PutObject"],
    ["azure", "Storage Blob Data Contributor"],
    ["gcp", "roles/storage.objectAdmin"]
  ] as const)("passes ShellCheck for provider %s and grants the permission %s", (provider, permission) => {
    const files = generateThanosFiles(fleetContextFor({...fleet, provider}));
    const input = files.find(({path}) => path === "object-store/grant-access.sh")?.text ?? "";
    expect(input).toContain(permission);
    // SC1091 reports that variables.sh is not part of the input.
    expect(spawnSync("shellcheck", ["--exclude=SC1091", "-"], {input, encoding: "utf8"}).stdout).toBe("");
  });
});
