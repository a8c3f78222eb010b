import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";

const HOUR = 60 * 60;
const DAY = 24 * 60 * 60;
const fleet = {clusters: 100, machines: 2_000, layout: "single", platform: "cluster-api"} as const;
const constant = (id: string) => catalog.constants.find((row) => row.id === id)?.likely ?? Number.NaN;
const planDemand = (input: ScenarioInput) => plan({...fleet, ...input}, catalog).demand;
const writes = (input: ScenarioInput, key: "steadyWritesPerSecond" | "peakWritesPerSecond") =>
  planDemand(input).managementClusters[0]?.[key].likely ?? Number.NaN;

describe("time unit conversions in the demand model", () => {
  test("converts hourly writes from machines and from operators such as Argo CD to writes per second", () => {
    const inAnHour = (input: ScenarioInput) =>
      HOUR * (writes(input, "steadyWritesPerSecond") - writes({}, "steadyWritesPerSecond"));
    const writesPerMachine = constant("events-per-machine-hour") + constant("patches-per-machine-hour");
    expect(inAnHour({machines: 3_000})).toBeCloseTo(1_000 * writesPerMachine, 6);
    // Argo CD writes each application on every resync, which runs every three minutes.
    expect(inAnHour({tenants: {"argo-cd": 50}})).toBeCloseTo(100 * 50 * (60 / 3), 6);
  });

  test("spreads all upgrade writes over the upgrade window", () => {
    const input = {upgradeWindowHours: 2};
    const written = 2 * HOUR * (writes(input, "peakWritesPerSecond") - writes(input, "steadyWritesPerSecond"));
    expect(written).toBeCloseTo(2_000 * constant("writes-per-replacement"), 6);
  });

  test("sizes metrics storage for every sample in the retention period", () => {
    const retention = {
      prometheusRetentionDays: 20,
      objectRetentionDays: 90,
      scrapeSeconds: 60,
      resolutions: 1
    } as const;
    const {series, prometheusDiskGB, objectStorageTB} = planDemand({...retention, centraliseMetrics: true}).fleet;
    const bytesADay = series.likely * (DAY / 60) * constant("bytes-per-sample");
    // The newest hours are also in the WAL and the head chunks.
    const headDays =
      (constant("head-hours") / 24) * (1 + constant("wal-bytes-per-sample") / constant("bytes-per-sample"));
    expect((prometheusDiskGB.likely * 1e9) / bytesADay).toBeCloseTo(20 + headDays, 6);
    // Both replicas upload, and a block is kept until its newest sample expires.
    expect((objectStorageTB.likely * 1e12) / bytesADay / 2).toBeCloseTo(90 + constant("object-days-beyond"), 6);
  });
});
