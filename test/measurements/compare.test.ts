import {describe, expect, test} from "vitest";
import {compare} from "../../src/evidence/compare.js";
import {isListedAsUnpredicted} from "../../src/evidence/measured.js";
import {
  formatPredictionError,
  type MeasuredVsPredictedValue,
  summarizePredictionAccuracy
} from "../../src/lib/analyses/compare/evidence.js";
import {explain} from "../../src/lib/analyses/explain/explain.js";
import {referenceTableDefinitions, sizingTableDefinitions} from "../../src/lib/inputs/catalog/tables.js";
import {checkCoefficientsAgainstMeasuredRange} from "../../src/lib/model/demand/demand.js";
import {withoutOrder} from "../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../src/lib/model/plan/plan.js";
import {catalog, reference} from "../support/library.js";

const rows = compare(catalog, reference);

function findComparison(id: string) {
  const found = rows.find((candidate) => candidate.id === id);
  if (!found) throw new Error(`${id} is missing`);
  return found;
}

describe("the model, compared with benchmarks,", () => {
  test("gives each comparison a unique ID and a positive, ordered range", () => {
    expect(new Set(rows.map(({id}) => id)).size).toBe(rows.length);
    for (const {id, low, likely, high, measured} of rows) {
      expect([id, low > 0, low <= likely, likely <= high, measured > 0]).toEqual([id, true, true, true, true]);
    }
  });

  // The Metal3 values are from S003, resource usage with 1,000 clusters.
  test("predicts Metal3's idle usage within the estimated range", () => {
    const metal3 = rows.filter(({id}) => id.startsWith("metal3-idle-"));
    expect(metal3.map(({id, within}) => [id.replace("metal3-idle-", ""), within])).toEqual(
      [
        "core-memory",
        "core-cpu",
        "kcp-memory",
        "kcp-cpu",
        "cabpk-memory",
        "cabpk-cpu",
        "capm3-memory",
        "capm3-cpu",
        "bmo-memory",
        "bmo-cpu",
        "ipam-memory",
        "ipam-cpu",
        "api-memory",
        "api-cpu",
        "etcd"
      ].map((id) => [id, true])
    );
    expect(findComparison("metal3-idle-core-memory").measured).toBeCloseTo(1_322 / 1_024, 9);
    expect(findComparison("metal3-idle-kcp-cpu").measured).toBeCloseTo(16.531, 9);
    expect(findComparison("metal3-idle-api-memory").measured).toBeCloseTo(
      (((4_418 + 4_255 + 4_241) / 3) * 1.048576) / 1_000,
      9
    );
    expect(findComparison("metal3-idle-api-cpu").measured).toBeCloseTo(3.559 + 0.95 + 1.935, 9);
    expect(findComparison("metal3-idle-etcd").measured).toBeCloseTo(((241 + 234 + 227) / 3) * 1.048576, 9);
  });

  test("predicts a Red Hat ACM hub's ratio of API server memory to etcd size within the estimated range", () => {
    const hub = rows.filter(({id}) => /^acm-hub-\d+-api-memory$/.test(id));
    expect(hub.length).toBe(reference.acmHub.length - 1);
    expect(hub.filter(({within}) => !within)).toEqual([]);
    expect(findComparison("acm-hub-3619-api-memory").likely).toBeCloseTo((2.4 * 6.2) / (1.2 * 1.5), 9);
  });

  const capi = rows.filter(({system}) => system === "Cluster API benchmark");

  test("predicts every Cluster API measurement within the estimated range", () => {
    expect(capi.length).toBeGreaterThan(50);
    expect(capi.filter(({within}) => within === false).map(({id}) => id)).toEqual([]);
  });

  test("is within 25% of every Cluster API measurement but those listed, including runs not used for calibration", () => {
    const checks = capi.filter(({checks: standing}) => standing === "checked");
    // These fleet sizes and machine counts were not used for calibration.
    const heldOut = [
      "rest-100-copied",
      "stored-200",
      "restart-core-100",
      "create-2x8",
      "create-3x5",
      "create-1x15",
      "rest-260x100-copies"
    ];
    for (const run of heldOut) expect([run, checks.some(({id}) => id.startsWith(`capi-${run}-`))]).toEqual([run, true]);
    // True means too high. See "Benchmark results" in docs/accuracy.md.
    const misses = capi.filter(({errorPercent}) => Math.abs(errorPercent) > 25);
    expect(misses.map(({id, errorPercent}) => [id, errorPercent > 0])).toEqual([
      ["capi-takeover-260x100-fleet-duration", true],
      ["capi-rest-260x100-copies-etcd-memory", true],
      ["capi-takeover-250x8-v1.12-fleet-duration", true],
      ["capi-takeover-250x8-v1.15-fleet-duration", false],
      ["capi-rest-250x8-v1.15-copies-kcp-memory", true],
      ["capi-rest-250x8-v1.15-copies-kcp-peak-memory", true],
      ["capi-takeover-1000x8-v1.15-fleet-duration", false]
    ]);
  });

  test("is within 25% of the measurements at 1,000 clusters", () => {
    const [between, largest] = ["250x8", "1000x8"].map((fleet) =>
      capi.filter(({id}) => id.includes(fleet) && !id.includes("-v1."))
    );
    expect(new Set(between?.map(({checks}) => checks))).toEqual(new Set(["checked"]));
    // The 250-cluster fleet was run two more times.
    expect([between?.length, largest?.length]).toEqual([12 + 2 * 16, 12]);
    expect(largest?.filter(({errorPercent}) => Math.abs(errorPercent) > 25)).toEqual([]);
    expect(findComparison("capi-restart-core-1000x8-core-duration").likely / 60).toBeCloseTo(6, 0);
  });

  test("keeps the high-to-low ratio of memory estimates within 4 for controllers and 6 for the API server", () => {
    const widest = (of: RegExp) => Math.max(...capi.filter(({id}) => of.test(id)).map(({low, high}) => high / low));
    expect(widest(/(core|kcp|cabpk)-(peak-)?memory$/)).toSatisfy((width: number) => width > 1 && width <= 4);
    expect(widest(/api-server-memory$/)).toSatisfy((width: number) => width > 1 && width <= 6);
  });

  // This run had 3,287 writes in 362 s, while the calibration fleets had 37 writes per second.
  test("uses each run's own write rate to predict memory and database size", () => {
    for (const size of ["5x8", "10x8", "20x8"]) {
      for (const figure of ["api-server-memory", "etcd-database"])
        expect(findComparison(`capi-rest-${size}-${figure}`)).toMatchObject({within: true, checks: "checked"});
    }
    expect(findComparison("capi-rest-5x8-etcd-database").note).toContain("9 writes per second");
    expect(findComparison("capi-rest-10x13-etcd-database").note).toBe("");
  });

  test("predicts the etcd load test results within the estimated range at every size", () => {
    const etcdRows = rows.filter(({id}) => id.startsWith("etcd-load-"));
    expect(etcdRows.length).toBe(4 * reference.etcdLoad.length);
    expect(etcdRows.filter(({within}) => !within)).toEqual([]);
    expect(findComparison("etcd-load-80000-bolt-factor").measured).toBeCloseTo(627.52 / 517.58, 9);
    expect(findComparison("etcd-load-80000-fragmentation").measured).toBeCloseTo(1_127.33 / 626.43, 9);
    expect(findComparison("etcd-load-80000-database").high).toBeCloseTo(1.35 * 2 * 517.58, 9);
  });

  test("predicts Prometheus memory and bytes per sample within the estimated range", () => {
    expect(findComparison("prometheus-load-1000000-memory")).toMatchObject({within: true, checks: "checked"});
    expect(findComparison("prometheus-load-1000000-memory").measured).toBeCloseTo((7_399 * 1.048576) / 1_000, 9);
    expect(findComparison("prometheus-load-100000-bytes-per-sample")).toMatchObject({within: true, checks: "checked"});
    expect(findComparison("prometheus-load-100000-bytes-per-sample").measured).toBeCloseTo(
      (21.58 + 13.89) / 24.106825,
      9
    );
    for (const {id, series, blockSamples} of reference.prometheusLoad) {
      const {checks} = findComparison(`${id.replace("-", "-load-")}-bytes-per-sample`);
      expect([id, checks]).toEqual([id, Math.round(blockSamples / series) < 240 ? "shown" : "checked"]);
    }
  });

  test("is at most 15% above the series counts that were not used for calibration", () => {
    const heldOut = rows.filter(({id, checks}) => id.startsWith("workload-series-") && checks === "checked");
    expect(heldOut.map(({errorPercent}) => errorPercent >= 0 && errorPercent < 15)).toEqual(Array(6).fill(true));
  });

  test("never counts calibration data as an independent check", () => {
    const known = new Map(rows.map((comparison) => [comparison.id, comparison]));
    for (const {id, fittedTo} of catalog.constants) {
      for (const measured of fittedTo) {
        expect([id, measured, known.get(measured)?.checks]).toEqual([id, measured, "fitted"]);
        expect(known.get(measured)?.fitted).toContain(id);
      }
    }
    // Red Hat fitted its formula to the ACM hub's observability figures, and our other tables mark their own fits.
    const thanosFits = reference.thanosLoad.flatMap(({id, use}) => (use === "fit" ? `thanos-${id}` : []));
    const platformFits = (
      [
        "argoCdLoad",
        "fluxLoad",
        "autoscalerLoad",
        "remoteWriteLoad",
        "capiWan",
        "argoCdWan",
        "fluxWan",
        "remoteWriteWan"
      ] as const
    ).flatMap((table) => reference[table].flatMap(({id, use}) => (use === "fit" ? `${table}/${id}` : [])));
    for (const {id, checks, fitted, rows: runs} of rows) {
      const isFitted =
        fitted.length > 0 ||
        runs.some((run) => platformFits.includes(run)) ||
        thanosFits.includes(id) ||
        /^acm-hub-\d+-(series|observability)|^workload-series-(sidecars|alerts-dense)/.test(id);
      expect(checks === "fitted", id).toBe(isFitted);
    }
  });

  /** The rows of every table in measurements/, as table and ID. */
  const measured = Object.entries({...sizingTableDefinitions, ...referenceTableDefinitions})
    .filter(([, {file}]) => file.startsWith("measurements/"))
    .flatMap(([table]) =>
      ({...catalog, ...reference})[table as keyof typeof reference].map(({id}) => [table, id] as const)
    );

  test("is checked against every measurement, unless a reason for excluding it is recorded", () => {
    const compared = new Set(rows.flatMap((comparison) => comparison.rows));
    for (const [table, id] of measured)
      expect([table, id, compared.has(`${table}/${id}`) !== isListedAsUnpredicted(table, id, reference)]).toEqual([
        table,
        id,
        true
      ]);
    const exists = new Set(measured.map(([table, id]) => `${table}/${id}`));
    expect([...compared].filter((id) => !exists.has(id))).toEqual([]);
  });
});

const rangesAt = (clusters: number) => {
  const planned = plan({clusters, machines: clusters, layout: "single"}, catalog);
  return {planned, ranges: checkCoefficientsAgainstMeasuredRange(planned, catalog)};
};
const beyondAt = (clusters: number, id: string) =>
  rangesAt(clusters).ranges.find(({constant}) => constant.id === id)?.isExtrapolated;

describe("extrapolation detection", () => {
  test("flags a fleet with even one cluster more than the largest measured fleet", () => {
    expect([1_599, 1_600, 1_601].map((clusters) => beyondAt(clusters, "object-size"))).toEqual([false, false, true]);
    expect(beyondAt(50_000, "own-series")).toBe(false);
  });

  test("compares benchmarked sizes with the plan's largest management cluster", () => {
    const planned = plan(
      {
        clusters: 1_800,
        machines: 45_000,
        regions: [
          {name: "a", share: 0.4},
          {name: "b", share: 0.6}
        ]
      },
      catalog
    );
    for (const {constant, planValue} of checkCoefficientsAgainstMeasuredRange(planned, catalog)) {
      expect([constant.id, planValue === null]).toEqual([constant.id, constant.measuredUnit === null]);
      if (planValue?.path)
        expect(explain(withoutOrder(planned), catalog, planValue.path).value).toBeCloseTo(planValue.value, 9);
    }
    const maxClusters = Math.max(...planned.demand.managementClusters.map(({clusters}) => clusters));
    const core = checkCoefficientsAgainstMeasuredRange(planned, catalog).find(
      ({constant}) => constant.id === "object-size"
    );
    expect(core?.planValue?.value).toBe(maxClusters);
  });
});

describe("benchmark summary text", () => {
  test("separates Headroom's benchmarks from third parties, and counts every miss", () => {
    const measure = (source: string, likely: number, checks: string, within: boolean | null) =>
      ({source, measured: 100, likely, errorPercent: likely - 100, checks, within}) as MeasuredVsPredictedValue;
    const measurements = [
      measure("capi-measured", 100, "fitted", true),
      measure("capi-measured", 90, "checked", true),
      measure("capi-measured", 120, "checked", null),
      measure("thanos-measured", 300, "shown", false),
      measure("alauda-monitor", 50, "checked", false),
      measure("alauda-monitor", 4, "fitted", false)
    ];
    // Without calibration, our errors are 10%, 20% and 200%.
    expect(summarizePredictionAccuracy(measurements, catalog)).toBe(
      "Typical error: 20% on our benchmarks, 50% on third-party measurements. " +
        "The worst prediction is 3× too high on our benchmarks, and 25× too low on third-party measurements. " +
        "The predicted range misses 1 of our 3 measurements that have one, and 2 of 2 from third parties."
    );
  });

  test("shows one decimal for errors below 10%", () => {
    expect([12.4, -0.44, 0, -10].map(formatPredictionError)).toEqual(["+12%", "−0.4%", "0%", "−10%"]);
  });
});
