import fc from "fast-check";
import {expect, test} from "vitest";
import {estimateLevels} from "../../../src/lib/engine/estimates.js";
import type {Evaluated} from "../../../src/lib/engine/value.js";
import {plan} from "../../../src/lib/plan/plan.js";
import type {WorkloadInput} from "../../../src/lib/workload/fields.js";
import type {WorkloadFigure} from "../../../src/lib/workload/figures.js";
import {
  explainWorkload,
  findExtrapolationWarnings,
  sizeWorkloadCluster,
  type WorkloadClusterSizing
} from "../../../src/lib/workload/workload.js";
import golden from "../../golden/workload.json" with {type: "json"};
import {catalog, reference} from "../../library.js";
import {evaluate} from "../../sound.js";
import {tries} from "../../tries.js";
import {workloadInput} from "../../workload-input.js";

const tables = {catalog, reference};
const fleet = plan({clusters: 300}, catalog);
const of = (input: WorkloadInput, from = fleet) => sizeWorkloadCluster(from, input, tables);
const likely = (figure: Evaluated<WorkloadFigure>) => figure.likely;
const overLimits = (limits: WorkloadClusterSizing["limits"]) => limits.filter(({status}) => status === "over");

function at({figures}: WorkloadClusterSizing, id: string): Evaluated<WorkloadFigure> {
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

/** What the model says of a golden case, by the first of its inputs. */
const answers: Readonly<Record<string, (input: Case["input"]) => Record<string, number>>> = {
  replicas: ({replicas = 0, metric = 0, target = 0}) => {
    const cluster = of({hpaReplicas: replicas, hpaMetric: metric, hpaTarget: target});
    return {desired: at(cluster, "hpa.desired").likely, raw: at(cluster, "hpa.raw").likely};
  },
  req_s: ({req_s = 0}) => ({instances: at(of({requests: req_s}), "controlPlane.apiServers").likely}),
  qps: ({qps = 0}) => ({coredns: at(of({dnsQueries: qps}), "dns.replicas").likely}),
  volumes: ({volumes = 0}) => ({hours: at(of({volumes}), "volumes.provisionHours").likely}),
  clusters: ({clusters = 0, nodes = 0, pods = 0}) => {
    const cluster = of({members: clusters, nodes, pods});
    return {nodes: at(cluster, "federation.nodes").likely, pods: at(cluster, "federation.pods").likely};
  }
};

for (const {id, input, expected, tolerance, source} of cases) {
  test(`workload() ${id}: ${JSON.stringify(input)} as in ${source}`, () => {
    const given = answers[Object.keys(input)[0] ?? ""]?.(input) ?? {};
    expect(Object.keys(given).sort()).toEqual(Object.keys(expected).sort());
    for (const [key, value] of Object.entries(expected))
      expect(Math.abs((given[key] ?? 0) - value)).toBeLessThanOrEqual(tolerance * value + 1e-9);
  });
}

test("workload() takes nodes and pods from the plan's density until they are set", () => {
  expect(likely(at(of({}), "cluster.nodes"))).toBe(20);
  expect(likely(at(of({}), "cluster.pods"))).toBe(600);
  expect(likely(at(of({}, plan({clusters: 1, machines: 400}, catalog)), "cluster.nodes"))).toBe(400);
  expect(likely(at(of({nodes: 7, pods: 0}), "cluster.nodes"))).toBe(7);
  expect(likely(at(of({nodes: 7, pods: 0}), "cluster.podsPerNode"))).toBe(0);
});

test("workload() counts addresses: a /24 holds 254, a /23 510, and a /16 has 256 ranges of /24", () => {
  expect(likely(at(of({nodeMask: 24}), "addresses.perNode"))).toBe(254);
  expect(likely(at(of({nodeMask: 23}), "addresses.perNode"))).toBe(510);
  expect(likely(at(of({nodeMask: 24, maxPods: 500}), "addresses.fit"))).toBe(253); // one is the gateway's
  expect(likely(at(of({podRange: 16}), "addresses.ranges"))).toBe(256);
  expect(likely(at(of({nodes: 256}), "addresses.range"))).toBe(16);
  expect(likely(at(of({nodes: 257}), "addresses.range"))).toBe(15);
  expect(likely(at(of({nodes: 5_000}), "addresses.range"))).toBe(11);
  expect(likely(at(of({services: 254}), "addresses.serviceRange"))).toBe(24);
  const [first] = of({nodes: 300, podRange: 16}).limits;
  expect(first).toMatchObject({id: "pod-range", class: "hard", status: "over", capacity: 256});
});

test("workload() bounds an HPA by least, most and tolerance", () => {
  const desired = (input: WorkloadInput) => likely(at(of(input), "hpa.desired"));
  expect(desired({})).toBe(5);
  expect(desired({hpaMetric: 500})).toBe(10); // at most
  expect(desired({hpaMetric: 5})).toBe(2); // at least
  expect(desired({hpaMetric: 55})).toBe(3); // within 10 %
  expect(desired({hpaMetric: 55.1})).toBe(4);
  expect(desired({hpaMetric: 55, hpaTolerance: 0})).toBe(4);
  expect(desired({hpaMetric: 0, hpaMin: 1})).toBe(1);
  expect(desired({hpaMin: 20, hpaMax: 10})).toBe(10);
});

test("workload() paces an HPA as S004 says and as it is by default", () => {
  const pace = (input: WorkloadInput) => {
    return ["hpa.minutes", "hpa.minutesByDefault"].map((id) => at(of(input), id).likely);
  };
  expect(pace({})).toEqual([1, 0.25]); // 3 to 5
  expect(pace({hpaReplicas: 2, hpaMetric: 800, hpaMax: 32})).toEqual([4, 1]); // 2, 4, 8, 16, 32; by default 2, 6, 12, 24, 32
  expect(pace({hpaReplicas: 8, hpaMetric: 10})).toEqual([7, 5]); // 8 to 2 after 5 minutes: 8, 4, 2
  expect(pace({hpaMetric: 50})).toEqual([0, 0]);
});

test("workload() schedules as the slowest of benchmark, calls and etcd allows", () => {
  expect(at(of({}), "scheduler.throughput")).toMatchObject({low: 50, likely: 50, high: 50});
  expect(at(of({schedulerCalls: 5_000}), "scheduler.throughput")).toMatchObject({low: 100, high: 250});
  const looksAt = (nodes: number) => likely(at(of({nodes}), "scheduler.looksAt"));
  expect([50, 100, 200, 1_000, 5_000, 10_000].map(looksAt)).toEqual([50, 100, 100, 420, 500, 500]);
});

test("workload() attaches S004's 50,000 volumes in 83 minutes, and in 14 hours by default", () => {
  const cluster = of({volumes: 50_000});
  expect(likely(at(cluster, "volumes.attachMinutes"))).toBeCloseTo(83.33, 2);
  expect(likely(at(cluster, "volumes.attachMinutesByDefault"))).toBeCloseTo(833.3, 1);
  expect(likely(at(cluster, "volumes.nodesForEbs"))).toBe(1_283);
});

test("workload() at Kubernetes' thresholds is at its limits, and beyond them says so", () => {
  const full = of({nodes: 5_000, services: 10_000});
  const used = (id: string) => full.limits.find((limit) => limit.id === id)?.used.likely;
  for (const id of ["cluster-nodes", "cluster-pods", "cluster-services", "cluster-containers", "cluster-churn"])
    expect(used(id)).toBe(1);
  const ids = (nodes: number) => findExtrapolationWarnings(of({nodes}), tables).map(({id}) => id);
  expect(ids(1_000)).toEqual([]);
  expect(ids(5_000)).toEqual(["etcd-class", "autoscaler"]);
  expect(ids(5_001)).toEqual(["nodes", "pods", "dns-memory", "etcd-class", "autoscaler"]);
});

const figuresOf = ({figures}: WorkloadClusterSizing) => Object.entries(figures);

test("workload() gives finite numbers with low <= likely <= high over the whole range of its fields", () => {
  fc.assert(
    fc.property(workloadInput, (settings) => {
      const answer = of(settings);
      for (const [name, {low, likely, high}] of figuresOf(answer)) {
        expect([low, likely, high].every(Number.isFinite), name).toBe(true);
        expect(low <= likely + 1e-9 && likely <= high + 1e-9, `${name}: ${low}, ${likely}, ${high}`).toBe(true);
        expect(name === "savings.saved" || name === "addresses.range" || low >= 0, `${name}: ${low}`).toBe(true);
      }
      for (const {used} of answer.limits) expect(estimateLevels.every((level) => used[level] >= 0)).toBe(true);
      const order = answer.limits.map(({used}) => used.likely);
      expect(order).toEqual([...order].sort((a, b) => b - a));
    }),
    {numRuns: tries(200)}
  );
});

test("workload() with more nodes and pods needs no less of anything", () => {
  const size = fc.tuple(fc.integer({min: 1, max: 50_000}), fc.integer({min: 1, max: 50_000}));
  fc.assert(
    fc.property(size, ([nodes, more]) => {
      const [small, large] = [of({nodes}), of({nodes: nodes + more})];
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
        for (const level of estimateLevels) expect(at(large, id)[level]).toBeGreaterThanOrEqual(at(small, id)[level]);
      expect(overLimits(large.limits).length).toBeGreaterThanOrEqual(overLimits(small.limits).length);
    }),
    {numRuns: tries(60)}
  );
});

test("explainWorkload(path) gives back every number, from inputs and rows of data/", () => {
  const settings = {nodes: 800, ownEventsEtcd: true};
  const answer = of(settings);
  const explained = (path: string) => explainWorkload(fleet, settings, tables, path);
  for (const [name, figure] of figuresOf(answer).filter(([id]) => id.includes(".")))
    for (const level of estimateLevels)
      expect(evaluate(explained(`workload.${name}.${level}`)), name).toBe(figure[level]);
  for (const {id, used, capacity} of answer.limits) {
    expect(evaluate(explained(`workload.limits.${id}.used.likely`))).toBe(used.likely);
    expect(explained(`workload.limits.${id}.capacity`).value).toBe(capacity);
  }
  expect(() => explained("workload.dns.nothing")).toThrowErrorMatchingInlineSnapshot(
    `[Error: workload.dns.nothing: not a workload cluster value. Use a path such as workload.dns.replicas.likely]`
  );
});
