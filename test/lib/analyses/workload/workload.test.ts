import * as fc from "fast-check";
import {describe, expect, test} from "vitest";
import type {PartialWorkloadClusterSettings} from "../../../../src/lib/analyses/workload/fields.js";
import type {LabeledWorkloadClusterEstimate} from "../../../../src/lib/analyses/workload/figures.js";
import {
  explainWorkloadClusterValue,
  listUntestedScaleWarnings,
  sizeWorkloadCluster,
  type WorkloadClusterSizing
} from "../../../../src/lib/analyses/workload/workload.js";
import {lowLikelyHighKeys} from "../../../../src/lib/common/engine/estimates.js";
import type {ModelValuesAsNumbers} from "../../../../src/lib/common/engine/value.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import golden from "../../../golden/workload.json" with {type: "json"};
import {evaluate} from "../../../support/explanation-checker.js";
import {catalog, reference} from "../../../support/library.js";
import {tries} from "../../../support/tries.js";
import {workloadInput} from "../../../support/workload-input.js";

const tables = {catalog, reference};
const fleet = plan({clusters: 300}, catalog);
const sizeWorkload = (input: PartialWorkloadClusterSettings, from = fleet) => sizeWorkloadCluster(from, input, tables);
const likely = (figure: ModelValuesAsNumbers<LabeledWorkloadClusterEstimate>) => figure.likely;
const overLimits = (limits: WorkloadClusterSizing["limits"]) => limits.filter(({status}) => status === "over");

function getFigure({figures}: WorkloadClusterSizing, id: string): ModelValuesAsNumbers<LabeledWorkloadClusterEstimate> {
  const figure = figures[id];
  if (!figure) throw new Error(`no figure ${id}`);
  return figure;
}

interface Case {
  readonly id: string;
  readonly kind: string;
  readonly input: Readonly<Record<string, number>>;
  readonly expected: Readonly<Record<string, number>>;
  readonly tolerance: number;
  readonly source: string;
}

const cases = golden.cases as unknown as Case[];

/** Functions that compute the model's result for a golden case, keyed by the name of the case's first input. */
const calculators: Readonly<Record<string, (input: Case["input"]) => Record<string, number>>> = {
  replicas: ({replicas = 0, metric = 0, target = 0}) => {
    const cluster = sizeWorkload({hpaReplicas: replicas, hpaMetric: metric, hpaTarget: target});
    return {desired: getFigure(cluster, "hpa.desired").likely, raw: getFigure(cluster, "hpa.raw").likely};
  },
  req_s: ({req_s = 0}) => ({instances: getFigure(sizeWorkload({requests: req_s}), "controlPlane.apiServers").likely}),
  qps: ({qps = 0}) => ({coredns: getFigure(sizeWorkload({dnsQueries: qps}), "dns.replicas").likely}),
  volumes: ({volumes = 0}) => ({hours: getFigure(sizeWorkload({volumes}), "volumes.provisionHours").likely}),
  clusters: ({clusters = 0, nodes = 0, pods = 0}) => {
    const cluster = sizeWorkload({members: clusters, nodes, pods});
    return {nodes: getFigure(cluster, "federation.nodes").likely, pods: getFigure(cluster, "federation.pods").likely};
  }
};

describe("workload cluster model", () => {
  for (const {id, input, expected, tolerance, source} of cases) {
    test(`matches the reference result ${id} from ${source} for ${JSON.stringify(input)}`, () => {
      const actual = calculators[Object.keys(input)[0] ?? ""]?.(input) ?? {};
      expect(Object.keys(actual).sort()).toEqual(Object.keys(expected).sort());
      for (const [key, value] of Object.entries(expected))
        expect(Math.abs((actual[key] ?? 0) - value)).toBeLessThanOrEqual(tolerance * value + 1e-9);
    });
  }

  test("defaults the node and pod counts to the fleet average", () => {
    expect(likely(getFigure(sizeWorkload({}), "cluster.nodes"))).toBe(20);
    expect(likely(getFigure(sizeWorkload({}), "cluster.pods"))).toBe(600);
    expect(likely(getFigure(sizeWorkload({}, plan({clusters: 1, machines: 400}, catalog)), "cluster.nodes"))).toBe(400);
    expect(likely(getFigure(sizeWorkload({nodes: 7, pods: 0}), "cluster.nodes"))).toBe(7);
    expect(likely(getFigure(sizeWorkload({nodes: 7, pods: 0}), "cluster.podsPerNode"))).toBe(0);
  });

  test("calculates pod and service address capacity from CIDR sizes", () => {
    expect(likely(getFigure(sizeWorkload({nodeMask: 24}), "addresses.perNode"))).toBe(254);
    expect(likely(getFigure(sizeWorkload({nodeMask: 23}), "addresses.perNode"))).toBe(510);
    expect(likely(getFigure(sizeWorkload({nodeMask: 24, maxPods: 500}), "addresses.fit"))).toBe(253); // The gateway uses one address.
    expect(likely(getFigure(sizeWorkload({podRange: 16}), "addresses.ranges"))).toBe(256);
    expect(likely(getFigure(sizeWorkload({nodes: 256}), "addresses.range"))).toBe(16);
    expect(likely(getFigure(sizeWorkload({nodes: 257}), "addresses.range"))).toBe(15);
    expect(likely(getFigure(sizeWorkload({nodes: 5_000}), "addresses.range"))).toBe(11);
    expect(likely(getFigure(sizeWorkload({services: 254}), "addresses.serviceRange"))).toBe(24);
  });

  test("reports an exhausted pod CIDR range as the first hard limit", () => {
    const [first] = sizeWorkload({nodes: 300, podRange: 16}).limits;
    expect(first).toMatchObject({id: "pod-range", class: "hard", status: "over", capacity: 256});
  });

  test("applies the HPA's minimum, maximum and tolerance to the replica count", () => {
    const desired = (input: PartialWorkloadClusterSettings) => likely(getFigure(sizeWorkload(input), "hpa.desired"));
    expect(desired({})).toBe(5);
    expect(desired({hpaMetric: 500})).toBe(10); // This is the maximum.
    expect(desired({hpaMetric: 5})).toBe(2); // This is the minimum.
    expect(desired({hpaMetric: 55})).toBe(3); // The metric is within the 10% tolerance.
    expect(desired({hpaMetric: 55.1})).toBe(4);
    expect(desired({hpaMetric: 55, hpaTolerance: 0})).toBe(4);
    expect(desired({hpaMetric: 0, hpaMin: 1})).toBe(1);
    expect(desired({hpaMin: 20, hpaMax: 10})).toBe(10);
  });

  test("estimates HPA scaling time under the recommended and default policies", () => {
    const pace = (input: PartialWorkloadClusterSettings) => {
      return ["hpa.minutes", "hpa.minutesByDefault"].map((id) => getFigure(sizeWorkload(input), id).likely);
    };
    // The HPA scales from 3 to 5 replicas.
    expect(pace({})).toEqual([1, 0.25]);
    // The policy in source S004 steps through 2, 4, 8, 16 and 32. The default steps through 2, 6, 12, 24 and 32.
    expect(pace({hpaReplicas: 2, hpaMetric: 800, hpaMax: 32})).toEqual([4, 1]);
    // After 5 minutes, the HPA scales down through 8, 4 and 2.
    expect(pace({hpaReplicas: 8, hpaMetric: 10})).toEqual([7, 5]);
    expect(pace({hpaMetric: 50})).toEqual([0, 0]);
  });

  test("caps scheduler throughput at the lowest of its benchmarked rate, API rate limit and etcd rate", () => {
    expect(getFigure(sizeWorkload({}), "scheduler.throughput")).toMatchObject({low: 50, likely: 50, high: 50});
    expect(getFigure(sizeWorkload({schedulerCalls: 5_000}), "scheduler.throughput")).toMatchObject({
      low: 100,
      high: 250
    });
  });

  test("calculates how many nodes the scheduler scores at each cluster size", () => {
    const scoredNodes = (nodes: number) => likely(getFigure(sizeWorkload({nodes}), "scheduler.looksAt"));
    expect([50, 100, 200, 1_000, 5_000, 10_000].map(scoredNodes)).toEqual([50, 100, 100, 420, 500, 500]);
  });

  // The 50,000 volumes are the example in source S004.
  test("attaches 50,000 volumes in 83 minutes when tuned and 14 hours by default", () => {
    const cluster = sizeWorkload({volumes: 50_000});
    expect(likely(getFigure(cluster, "volumes.attachMinutes"))).toBeCloseTo(83.33, 2);
    expect(likely(getFigure(cluster, "volumes.attachMinutesByDefault"))).toBeCloseTo(833.3, 1);
    expect(likely(getFigure(cluster, "volumes.nodesForEbs"))).toBe(1_283);
  });

  test("reports 100% utilization at the Kubernetes scalability thresholds", () => {
    const full = sizeWorkload({nodes: 5_000, services: 10_000});
    const used = (id: string) => full.limits.find((limit) => limit.id === id)?.used.likely;
    for (const id of ["cluster-nodes", "cluster-pods", "cluster-services", "cluster-containers", "cluster-churn"])
      expect(used(id)).toBe(1);
  });

  test("flags estimates that go beyond the measured cluster sizes", () => {
    const ids = (nodes: number) => listUntestedScaleWarnings(sizeWorkload({nodes}), tables).map(({id}) => id);
    expect(ids(1_000)).toEqual([]);
    expect(ids(5_000)).toEqual(["etcd-class", "autoscaler"]);
    expect(ids(5_001)).toEqual(["nodes", "pods", "dns-memory", "etcd-class", "autoscaler"]);
  });

  const listFigures = ({figures}: WorkloadClusterSizing) => Object.entries(figures);

  test("returns finite estimates with low ≤ likely ≤ high for any valid input", async () => {
    await fc.assert(
      fc.property(workloadInput, (settings) => {
        const result = sizeWorkload(settings);
        for (const [name, {low, likely, high}] of listFigures(result)) {
          expect([low, likely, high].every(Number.isFinite), name).toBe(true);
          expect(low <= likely + 1e-9 && likely <= high + 1e-9, `${name}: ${low}, ${likely}, ${high}`).toBe(true);
          expect(name === "savings.saved" || name === "addresses.range" || low >= 0, `${name}: ${low}`).toBe(true);
        }
        for (const {used} of result.limits) expect(lowLikelyHighKeys.every((level) => used[level] >= 0)).toBe(true);
        const order = result.limits.map(({used}) => used.likely);
        expect(order).toEqual([...order].sort((a, b) => b - a));
      }),
      {numRuns: tries(200)}
    );
  });

  test("never requires fewer resources for a larger cluster", async () => {
    const size = fc.tuple(fc.integer({min: 1, max: 50_000}), fc.integer({min: 1, max: 50_000}));
    await fc.assert(
      fc.property(size, ([nodes, extraNodes]) => {
        const small = sizeWorkload({nodes});
        const large = sizeWorkload({nodes: nodes + extraNodes});
        for (const id of [
          "controlPlane.apiServers",
          "controlPlane.writes",
          "controlPlane.watches",
          "controlPlane.database",
          "controlPlane.etcdVcpu",
          "dns.replicas",
          "dns.byNodes",
          "metrics.disk",
          "volumes.provisionHours",
          "scheduler.allPods"
        ])
          for (const level of lowLikelyHighKeys)
            expect(getFigure(large, id)[level]).toBeGreaterThanOrEqual(getFigure(small, id)[level]);
        expect(overLimits(large.limits).length).toBeGreaterThanOrEqual(overLimits(small.limits).length);
      }),
      {numRuns: tries(60)}
    );
  });

  test("explains every value with a formula that gives the same result", () => {
    const settings = {nodes: 800, ownEventsEtcd: true};
    const result = sizeWorkload(settings);
    const explained = (path: string) => explainWorkloadClusterValue(fleet, settings, tables, path);
    for (const [name, figure] of listFigures(result).filter(([id]) => id.includes(".")))
      for (const level of lowLikelyHighKeys)
        expect(evaluate(explained(`workload.${name}.${level}`)), name).toBe(figure[level]);
    for (const {id, used, capacity} of result.limits) {
      expect(evaluate(explained(`workload.limits.${id}.used.likely`))).toBe(used.likely);
      expect(explained(`workload.limits.${id}.capacity`).value).toBe(capacity);
    }
    expect(() => explained("workload.dns.nothing")).toThrowErrorMatchingInlineSnapshot(
      `[Error: workload.dns.nothing: not a workload cluster value. Use a path such as workload.dns.replicas.likely]`
    );
  });
});
