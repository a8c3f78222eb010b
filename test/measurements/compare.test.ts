import {expect, test} from "vitest";
import {modelTables, referenceTables} from "../../src/lib/catalog/tables.js";
import {formatPredictionError, summarizeEvidenceCounts} from "../../src/lib/compare/evidence.js";
import {explain} from "../../src/lib/plan/explain.js";
import {plan} from "../../src/lib/plan/plan.js";
import {compareWithMeasuredRanges} from "../../src/lib/sizing/demand/demand.js";
import {catalog, reference} from "../library.js";
import {compare} from "./compare.js";
import {isListed} from "./measured.js";

const rows = compare(catalog, reference);

function comparisonOf(id: string) {
  const found = rows.find((candidate) => candidate.id === id);
  if (!found) throw new Error(`${id} is missing`);
  return found;
}

test("compare(catalog, reference) gives every row an id of its own, and numbers in order", () => {
  expect(new Set(rows.map(({id}) => id)).size).toBe(rows.length);
  for (const {id, low, likely, high, measured} of rows) {
    expect([id, low > 0, low <= likely, likely <= high, measured > 0]).toEqual([id, true, true, true, true]);
  }
});

// Metal3's figures: S003, resource usage with 1,000 clusters.
test("compare(catalog, reference) has Metal3's idle figures within low to high", () => {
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
  expect(comparisonOf("metal3-idle-core-memory").measured).toBeCloseTo(1_322 / 1_024, 9);
  expect(comparisonOf("metal3-idle-kcp-cpu").measured).toBeCloseTo(16.531, 9);
  expect(comparisonOf("metal3-idle-api-memory").measured).toBeCloseTo(
    (((4_418 + 4_255 + 4_241) / 3) * 1.048576) / 1_000,
    9
  );
  expect(comparisonOf("metal3-idle-api-cpu").measured).toBeCloseTo(3.559 + 0.95 + 1.935, 9);
  expect(comparisonOf("metal3-idle-etcd").measured).toBeCloseTo(((241 + 234 + 227) / 3) * 1.048576, 9);
});

test("compare(catalog, reference) has the ratio of API server memory to database of ACM's hub within low to high", () => {
  const hub = rows.filter(({id}) => /^acm-hub-\d+-api-memory$/.test(id));
  expect(hub.length).toBe(reference.acmHub.length - 1);
  expect(hub.filter(({within}) => !within)).toEqual([]);
  expect(comparisonOf("acm-hub-3619-api-memory").likely).toBeCloseTo((2.4 * 6.2) / (1.2 * 1.5), 9);
});

const capi = rows.filter(({system}) => system === "Cluster API benchmark");

test("compare(catalog, reference) has every measured figure of a real Cluster API within low to high", () => {
  expect(capi.length).toBeGreaterThan(50);
  expect(capi.filter(({within}) => within === false).map(({id}) => id)).toEqual([]);
});

test("compare(catalog, reference) is within 25 % of every figure of a real Cluster API, fitted to or not", () => {
  const checks = capi.filter(({checks: standing}) => standing === "checked");
  // fleets of sizes, and of machines for each cluster, that no fit has seen
  const keptOut = ["rest-100-copied", "stored-200", "restart-core-100", "create-2x8", "create-3x5", "create-1x15"];
  for (const run of keptOut) expect([run, checks.some(({id}) => id.startsWith(`capi-${run}-`))]).toEqual([run, true]);
  expect(capi.filter(({errorPercent}) => Math.abs(errorPercent) > 25).map(({id}) => id)).toEqual([]);
});

test("compare(catalog, reference) is within 25 % of 250 clusters that were kept out, and of the 1,000 that it was fitted to", () => {
  const [between, largest] = ["250x8", "1000x8"].map((fleet) => capi.filter(({id}) => id.includes(fleet)));
  expect(new Set(between?.map(({checks}) => checks))).toEqual(new Set(["checked"]));
  expect([between?.length, largest?.length]).toEqual([12 + 2 * 16, 12]); // the 250 were run twice more
  expect(largest?.filter(({errorPercent}) => Math.abs(errorPercent) > 25)).toEqual([]);
  expect(comparisonOf("capi-restart-core-1000x8-core-duration").likely / 60).toBeCloseTo(6, 0);
});

test("compare(catalog, reference) has ranges of memory at most 4 times wide for a manager, and 6 times for the API server", () => {
  const widest = (of: RegExp) => Math.max(...capi.filter(({id}) => of.test(id)).map(({low, high}) => high / low));
  expect(widest(/(core|kcp|cabpk)-(peak-)?memory$/)).toSatisfy((width: number) => width > 1 && width <= 4);
  expect(widest(/api-server-memory$/)).toSatisfy((width: number) => width > 1 && width <= 6);
});

// 3,287 writes in 362 s, where the fleets that constants were fitted to had 37 a second.
test("compare(catalog, reference) takes the rate of writes of a run's own wave, and checks memory and database by it", () => {
  for (const size of ["5x8", "10x8", "20x8"]) {
    for (const figure of ["api-server-memory", "etcd-database"])
      expect(comparisonOf(`capi-rest-${size}-${figure}`)).toMatchObject({within: true, checks: "checked"});
  }
  expect(comparisonOf("capi-rest-5x8-etcd-database").note).toContain("9 writes per second");
  expect(comparisonOf("capi-rest-10x13-etcd-database").note).toBe("");
});

test("compare(catalog, reference) has our own etcd within low to high at every size", () => {
  const own = rows.filter(({id}) => id.startsWith("etcd-load-"));
  expect(own.length).toBe(4 * reference.etcdLoad.length);
  expect(own.filter(({within}) => !within)).toEqual([]);
  expect(comparisonOf("etcd-load-80000-bolt-factor").measured).toBeCloseTo(627.52 / 517.58, 9);
  expect(comparisonOf("etcd-load-80000-fragmentation").measured).toBeCloseTo(1_127.33 / 626.43, 9);
  expect(comparisonOf("etcd-load-80000-database").high).toBeCloseTo(1.35 * 2 * 517.58, 9);
});

test("compare(catalog, reference) has our own Prometheus, whose blocks of fewer samples than two hours are no check", () => {
  expect(comparisonOf("prometheus-load-1000000-memory")).toMatchObject({within: true, checks: "checked"});
  expect(comparisonOf("prometheus-load-1000000-memory").measured).toBeCloseTo((7_399 * 1.048576) / 1_000, 9);
  expect(comparisonOf("prometheus-load-100000-bytes-per-sample")).toMatchObject({within: true, checks: "checked"});
  expect(comparisonOf("prometheus-load-100000-bytes-per-sample").measured).toBeCloseTo((21.58 + 13.89) / 24.106825, 9);
  for (const {id, series, blockSamples} of reference.prometheusLoad) {
    const {checks} = comparisonOf(`${id.replace("-", "-load-")}-bytes-per-sample`);
    expect([id, checks]).toEqual([id, Math.round(blockSamples / series) < 240 ? "shown" : "checked"]);
  }
});

test("compare(catalog, reference) never counts a figure as a check that a constant was fitted to", () => {
  const known = new Map(rows.map((comparison) => [comparison.id, comparison]));
  for (const {id, fittedTo} of catalog.constants) {
    for (const measured of fittedTo) {
      expect([id, measured, known.get(measured)?.checks]).toEqual([id, measured, "fitted"]);
      expect(known.get(measured)?.fitted).toContain(id);
    }
  }
  for (const {checks, fitted} of rows) expect(checks === "fitted").toBe(fitted.length > 0);
});

/** The rows of every table below measurements/, as table/id. */
const measured = Object.entries({...modelTables, ...referenceTables})
  .filter(([, {file}]) => file.startsWith("measurements/"))
  .flatMap(([table]) =>
    ({...catalog, ...reference})[table as keyof typeof reference].map(({id}) => [table, id] as const)
  );

test("every measured row is compared, or listed with the reason why not", () => {
  const compared = new Set(rows.flatMap((comparison) => comparison.rows));
  for (const [table, id] of measured)
    expect([table, id, compared.has(`${table}/${id}`) !== isListed(table, id, reference)]).toEqual([table, id, true]);
  const exists = new Set(measured.map(([table, id]) => `${table}/${id}`));
  expect([...compared].filter((id) => !exists.has(id))).toEqual([]);
});

const rangesAt = (clusters: number) => {
  const planned = plan({clusters, machines: clusters, layout: "single"}, catalog);
  return {planned, ranges: compareWithMeasuredRanges(planned, catalog)};
};
const beyondAt = (clusters: number, id: string) =>
  rangesAt(clusters).ranges.find(({constant}) => constant.id === id)?.beyond;

test("measuredRanges(plan, catalog) is beyond a range from the first cluster after its end", () => {
  expect([1_599, 1_600, 1_601].map((clusters) => beyondAt(clusters, "object-size"))).toEqual([false, false, true]);
  expect(beyondAt(50_000, "own-series")).toBe(false);
});

test("measuredRanges(plan, catalog) takes the largest management cluster, and names its number in the plan", () => {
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
  for (const {constant, here} of compareWithMeasuredRanges(planned, catalog)) {
    expect([constant.id, here === null]).toEqual([constant.id, constant.measuredUnit === null]);
    if (here?.path) expect(explain(planned, catalog, here.path).value).toBeCloseTo(here.value, 9);
  }
  const most = Math.max(...planned.demand.managementClusters.map(({clusters}) => clusters));
  const core = compareWithMeasuredRanges(planned, catalog).find(({constant}) => constant.id === "object-size");
  expect(core?.here?.value).toBe(most);
});

test("tallySentence(rows) counts checks within their range, and neither fitted nor shown figures among them", () => {
  const rows = [
    {checks: "checked", within: true},
    {checks: "checked", within: false},
    {checks: "checked", within: null},
    {checks: "fitted", within: true},
    {checks: "shown", within: null}
  ] as const;
  expect(summarizeEvidenceCounts(rows, catalog)).toBe(
    "1 of 2 measurements fall within the model's predicted range. This count excludes 1 with no predicted range, 1 used to calibrate the model and 1 shown only for reference."
  );
});

test("errorText(percent) has a digit more below 10 %", () => {
  expect([12.4, -0.44, 0, -10].map(formatPredictionError)).toEqual(["+12%", "−0.4%", "0%", "−10%"]);
});
