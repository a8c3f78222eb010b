import {describe, expect, test} from "vitest";
import {observabilityMemoryGB} from "../src/evidence/systems.js";
import type {ScenarioInput} from "../src/lib/inputs/scenario/fields.js";
import {metricSeriesMemoryGBFormula, prometheusDiskGBFormula} from "../src/lib/model/demand/demand.js";
import {objectStorageTBFormula} from "../src/lib/model/demand/long-term-metrics.js";
import {plan} from "../src/lib/model/plan/plan.js";
import {findEtcdHardwareClass} from "../src/lib/model/tiers/etcd.js";
import golden from "./golden/demand.json" with {type: "json"};
import peers from "./golden/peers.json" with {type: "json"};
import {catalog, reference} from "./support/library.js";

type Values = Readonly<Record<string, number>>;
interface Case {
  readonly id: string;
  readonly kind: string;
  readonly input: Values;
  readonly expected: Values;
  readonly source: string;
}

const cases = golden.cases as unknown as Case[];
const used = new Set<string>();

function each(kind: string, matches: (input: Values) => boolean, check: (input: Values, expected: Values) => void) {
  for (const {id, input, expected, source} of cases.filter((found) => found.kind === kind && matches(found.input))) {
    used.add(id);
    test(`matches ${source} for ${kind} case ${id}: ${JSON.stringify(input)}`, () => check(input, expected));
  }
}

/** Asserts that a value is within 0.5% of the expected value. */
function expectClose(actual: number | undefined, expected: number | undefined): void {
  expect(actual).toBeGreaterThanOrEqual((expected ?? Number.NaN) * 0.995);
  expect(actual).toBeLessThanOrEqual((expected ?? Number.NaN) * 1.005);
}

const has =
  (...keys: string[]) =>
  (input: Values) =>
    keys.every((key) => key in input);
const readNumber = (input: Values, key: string) => input[key] ?? Number.NaN;

/** Returns a case's fleet in one management cluster. The cases assume a cap of 500 clusters, and no objects of NKP. */
function buildScenario(input: Values): ScenarioInput {
  const clusters = readNumber(input, "clusters");
  const machines =
    "workers" in input && "cp" in input
      ? clusters * (readNumber(input, "cp") + readNumber(input, "workers"))
      : readNumber(input, "cp_machines") + readNumber(input, "workers");
  return {clusters, machines, layout: "single", policyCap: 500, tenants: {nkp: 0}};
}

describe("calculated sizing, compared with published values,", () => {
  each("demand", has("clusters"), (input, expected) => {
    const {demand, limits, needed} = plan(buildScenario(input), catalog);
    const [hubDemand] = demand.managementClusters;
    // The cases count the series of Cluster API's full configuration, which a user can enter.
    const overrides = Object.fromEntries(catalog.seriesPerObject.map(({id, series}) => [`series/${id}`, series]));
    const full = plan({...buildScenario(input), platform: "cluster-api", overrides}, catalog).demand;
    expectClose(hubDemand?.customResources.likely, expected.crs);
    expectClose(full.managementClusters[0]?.capiSeries.likely, expected.series);
    if (expected.n_mgmt === undefined) return;
    const policy = limits.find(({id}) => id === "clusters-per-management-cluster");
    expect(policy?.needs).toBe(expected.n_mgmt_policy500);
    expect(needed.policy.managementClusters).toBe(expected.n_mgmt);
  });

  test("requires four management clusters for 100,000 machines, at 26,000 Machine objects each", () => {
    const {limits} = plan({clusters: 15_000, machines: 100_000, layout: "single", headroomPercent: 0}, catalog);
    const limit = limits.find(({id}) => id === "objects-per-type");

    // 100,000 machines are 3.8 times the largest tested count, and ten times the recommended count.
    expect([limit?.unit, limit?.needs]).toEqual(["objects", 4]);
    expect(100_000 / (catalog.limits.find(({id}) => id === "objects-per-type")?.value ?? 0)).toBe(10);
  });

  each("qps", has("clusters", "sync_s"), (input, expected) => {
    const {demand} = plan(
      {clusters: readNumber(input, "clusters"), layout: "single", syncPeriodMin: readNumber(input, "sync_s") / 60},
      catalog
    );
    const kcp = demand.managementClusters[0]?.controllers.find(({id}) => id === "kcp");
    expectClose(kcp?.callsPerSecond.likely, expected.qps);
  });

  each("etcd", has("data_mb"), (input, expected) => {
    const {id} = findEtcdHardwareClass(readNumber(input, "data_mb"), readNumber(input, "rps"), catalog);
    expect(id).toBe(String(expected.hardware_class).toLowerCase());
  });

  each("prom", has("retention_d"), (input, expected) => {
    expectClose(
      prometheusDiskGBFormula.apply(
        readNumber(input, "series"),
        readNumber(input, "interval_s"),
        readNumber(input, "retention_d"),
        readNumber(input, "bytes_per_sample")
      ),
      expected.disk_gb
    );
  });

  each("prom", has("kb_per_series"), (input, expected) => {
    expectClose(
      metricSeriesMemoryGBFormula.apply(0, readNumber(input, "kb_per_series"), readNumber(input, "series")),
      expected.ram_gb
    );
  });

  each("thanos", has("tib"), (input, expected) => {
    const {series, interval_s, bytes_per_sample, tib} = input as Record<string, number>;
    const yearTB = objectStorageTBFormula.apply(series ?? 0, interval_s ?? 0, 365, bytes_per_sample ?? 0, 1);
    expectClose(((tib ?? 0) * 1.024 ** 4) / yearTB, expected.years);
  });

  each("thanos", has("object_tb"), (input, expected) => {
    const {interval_s, days, bytes, resolutions} = input as Record<string, number>;
    const tb = (series: number) =>
      objectStorageTBFormula.apply(series, interval_s ?? 0, (days ?? 0) * (resolutions ?? 0), bytes ?? 0, 1);
    const [from, to] = expected.series_millions as unknown as [number, number];
    const [low, high] = input.object_tb as unknown as [number, number];
    expectClose(tb(from * 1e6), low);
    expectClose(tb(to * 1e6), high);
  });

  each("acm", has("series_per_cluster"), (input, expected) => {
    const series = readNumber(input, "clusters") * readNumber(input, "series_per_cluster");
    expect(series).toBe(expected.series);
    expectClose(observabilityMemoryGB(series, catalog.acmObservability), expected.stack_mem_gb);
  });

  each("loki", has("ingest_tb_day"), (input, expected) => {
    const tier = {"<3": "below-3", "3-30": "3-to-30"}[String(input.ingest_tb_day)];
    const rows = reference.lokiSizes.filter((row) => row.tier === tier);
    expectClose(
      rows.reduce((sum, row) => sum + row.replicas * row.vcpuEach, 0),
      expected.cpu
    );
    expectClose(
      rows.reduce((sum, row) => sum + row.replicas * row.memoryGiBEach, 0),
      expected.mem_gi
    );
  });

  each("pc", has("machines"), (input, expected) => {
    const {demand} = plan({clusters: 100, machines: readNumber(input, "machines")}, catalog);
    expect(demand.fleet.ipAddresses.likely).toBe(expected.ip_addresses);
  });

  each("metal3", has("apiserver_mi"), (input, expected) => {
    const each = reference.metal3Setups.find(({id}) => id === "v2")?.apiServerMiBPerCluster;
    expect(each).toBe(input.apiserver_mi);
    expectClose((readNumber(input, "clusters") * (each ?? 0)) / 1_024, expected.gib);
  });

  each("metal3", has("what"), (input, expected) => {
    const setup = String(input.what).startsWith("tuned") ? "v3-tuned" : "v3-default";
    const minutes = (to: number) =>
      catalog.metal3ScaleOut
        .filter((row) => row.setup === setup && row.to <= to)
        .reduce((sum, row) => sum + row.minutes, 0);
    expect(minutes(1_000)).toBe(expected.total);
    if (expected.to_700 !== undefined) expect(minutes(700)).toBe(expected.to_700);
  });

  test("is tested against every case in golden/demand.json", () => {
    expect(cases.map(({id}) => id).filter((id) => !used.has(id))).toEqual([]);
  });
});

const peer = (id: string) =>
  peers.cases.find((found) => found.id === id) as unknown as {
    input: Values;
    expected: Record<string, unknown>;
  };

describe("calculated sizing, compared with other sizing tools,", () => {
  test("sizes Prometheus disk as retention × sample rate × 1 to 2 bytes per sample", () => {
    const bytes = catalog.constants.find(({id}) => id === "bytes-per-sample");
    expect([bytes?.low, bytes?.high]).toEqual(peer("prometheus-disk").expected.bytesPerSample);
    const {series, prometheusDiskGB} = plan({}, catalog).demand.fleet;
    // Prometheus's formula covers only blocks. The volume also holds three hours of WAL and head chunks.
    expectClose(prometheusDiskGB.high, ((15 * 86_400 * 2 + 3 * 3_600 * (4.6 + 2)) * (series.high / 30)) / 1e9);
  });

  test("reproduces the VictoriaMetrics disk example with two replicas and free space", () => {
    const {rf, bytesPerSample, samplesPerSec, seconds, freeFactor} = peer("vm-disk-example").input as Record<
      string,
      number
    >;
    const gb = prometheusDiskGBFormula.apply(samplesPerSec ?? 0, 1, (seconds ?? 0) / 86_400, bytesPerSample ?? 0);
    expectClose((gb * (rf ?? 0) * (freeFactor ?? 0)) / 1.024 ** 3, peer("vm-disk-example").expected.diskGiB as number);
  });

  test("estimates at least 2 GiB of Prometheus memory per million series", () => {
    const low = catalog.constants.find(({id}) => id === "prometheus-memory-per-series")?.low ?? 0;
    expect(metricSeriesMemoryGBFormula.apply(0, low, 1e6) / 1.024 ** 3).toBeGreaterThanOrEqual(2);
  });

  test("estimates at least one API call per second from the control plane controller at 600 clusters", () => {
    const {observedCliffClusters, syncPeriodSec} = peer("capi-rate-limit-cliff").input as Record<string, number>;
    const {demand} = plan(
      {
        clusters: observedCliffClusters ?? 0,
        machines: observedCliffClusters ?? 0,
        layout: "single",
        syncPeriodMin: (syncPeriodSec ?? 0) / 60
      },
      catalog
    );
    expect(
      demand.managementClusters[0]?.controllers.find(({id}) => id === "kcp")?.callsPerSecond.likely
    ).toBeGreaterThanOrEqual(1);
  });
});
