// Checks the storage and the warnings of plans that keep their metrics briefly.

import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../../src/lib/inputs/scenario/fields.js";
import {completeScenario} from "../../../../../src/lib/inputs/scenario/scenario.js";
import {estimateSeriesRangePerWorkloadCluster} from "../../../../../src/lib/model/demand/workload-series.js";
import {plan} from "../../../../../src/lib/model/plan/plan.js";
import {listNotices, listWarnings} from "../../../../../src/lib/notices/plan-notices.js";
import {listConfigNotices, listSizingOnlyConfigNotices} from "../../../../../src/operations/config/notices.js";
import {fleetContextFor} from "../../../../support/fleet-context.js";
import {catalog} from "../../../../support/library.js";

const central = {provider: "aws", platform: "cluster-api", centraliseMetrics: true} as const;
const listCodes = (input: ScenarioInput) => listWarnings(plan({...central, ...input}, catalog)).map(({code}) => code);

describe("one day of retention", () => {
  const {fleet} = plan(
    {
      ...central,
      clusters: 11,
      machines: 55,
      seriesPerCluster: 500_000,
      scrapeSeconds: 15,
      prometheusRetentionDays: 1,
      objectRetentionDays: 1,
      resolutions: 1
    },
    catalog
  ).demand;
  const samplesPerSecond = fleet.series.likely / 15;

  test("needs local space for a day of blocks, and for three hours of WAL and head chunks", () => {
    const bytes = 86_400 * 1.5 + 3 * 3_600 * (4.4 + 1.5);
    expect(fleet.prometheusDiskGB.likely).toBeCloseTo((samplesPerSecond * bytes) / 1e9, 6);
  });

  test("compacts 2-day blocks", () => {
    // A stream of 5 million series fills 86.4 GB in two days, which takes 161 chunk files.
    expect(fleet.compactorDiskGB.likely).toBeCloseTo(1.02 * 86.4 + 161 * 0.537, 6);
  });

  test("keeps no 14-day block in the bucket", () => {
    const days = 1 + (15 * (1 + 2 / 14)) / 2;
    expect(fleet.objectStorageTB.likely).toBeCloseTo((2 * samplesPerSecond * days * 86_400 * 1.5) / 1e12, 6);
  });
});

describe("the retention warning", () => {
  test.each<[ScenarioInput, boolean]>([
    [{rawRetentionDays: 2, fiveMinuteRetentionDays: 10, objectRetentionDays: 55}, true],
    [{rawRetentionDays: 11, fiveMinuteRetentionDays: 13}, true],
    [{rawRetentionDays: 12, fiveMinuteRetentionDays: 10}, false],
    [{rawRetentionDays: 2, fiveMinuteRetentionDays: 14}, false],
    [{rawRetentionDays: 2, fiveMinuteRetentionDays: 10, resolutions: 2}, false],
    [{objectRetentionDays: 10}, false],
    [{}, false]
  ])("for %j is %s in the plan and in its configuration", (retention, isWarned) => {
    const context = fleetContextFor({...central, ...retention});
    for (const notices of [
      listWarnings(context.plan),
      listConfigNotices(context),
      listSizingOnlyConfigNotices(context)
    ])
      expect(notices.some(({code}) => code === "retention-too-short")).toBe(isWarned);
  });
});

test("a plan that survives a region says that it loses the metrics history", () => {
  const regions = ["us", "eu"].map((name) => ({name, share: 0.5}));
  expect(listCodes({regions, survive: "region"})).toContain("metrics-history");
  expect(listCodes({regions, survive: "region", centraliseMetrics: false})).not.toContain("metrics-history");
  expect(listCodes({regions, survive: "management-cluster"})).not.toContain("metrics-history");
});

describe("the range of the series count", () => {
  // OpenShift reports 163 GB for 15 days: 163 GB / 1.5 bytes / (15 × 86,400 s / 30 s) = 2.5 million series.
  test.each([
    ["Grafana's filtered cluster", 3, "filtered", 8_000],
    ["Grafana's unfiltered cluster", 3, "all", 40_000],
    ["Red Hat's observability test", 6, "all", 83_000],
    ["OpenShift's scale test", 100, "all", 2_500_000]
  ] as const)("covers %s", (_, machines, metricsFilter, series) => {
    const scenario = completeScenario({...central, clusters: 1, machines, metricsFilter}, catalog);
    const {low, high} = estimateSeriesRangePerWorkloadCluster(scenario, catalog);
    expect(low).toBeLessThan(series);
    expect(high).toBeGreaterThan(series);
  });

  test("is the one in the note", () => {
    // Likely: 3 × 350 + 6 × (173 + 8 × 8 + 30 × 25). Low: 3 × 200 + 6 × (135 + 4 × 8 + 15 × 20.3).
    // High: 3 × 1,000 + 6 × (250 + 16 × 8 + 60 × (38 + 2 × 10)).
    const notices = listNotices(plan({...central, clusters: 100, machines: 600}, catalog));
    expect(notices.find(({code}) => code === "series-not-measured")?.message).toMatch(/7,000.*3,400 to 26,000/);
  });
});
