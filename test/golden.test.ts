import {describe, expect, test} from "vitest";
import {evaluateAsNumbers} from "../src/lib/common/engine/value.js";
import {recomputeScalingGuideTotals} from "../src/lib/inputs/catalog/stated-totals.js";
import {completeScenario} from "../src/lib/inputs/scenario/scenario.js";
import {createSizingContext} from "../src/lib/model/base/context.js";
import {
  buildScalingGuideBomLines,
  classifyFleetScaleTier,
  interpolatePublishedControlPlaneSizes
} from "../src/lib/model/base/guide.js";
import {etcdElectionTimeoutFormula} from "../src/lib/model/demand/targets.js";
import {plan} from "../src/lib/model/plan/plan.js";
import golden from "./golden/guides.json" with {type: "json"};
import {catalog, reference} from "./support/library.js";

interface Case {
  readonly id: string;
  readonly kind: string;
  readonly input: Readonly<Record<string, unknown>>;
  readonly expected: Readonly<Record<string, unknown>>;
  readonly source: string;
}

const cases = golden.cases as unknown as Case[];
const used = new Set<string>();

function testGoldenCases(
  kind: string,
  matches: (input: Case["input"]) => boolean,
  check: (input: Case["input"], expected: Case["expected"]) => void
) {
  const found = cases.filter((golden) => golden.kind === kind && matches(golden.input));
  for (const {id, input, expected, source} of found) {
    used.add(id);
    test(`matches ${source} for ${kind} case ${id}: ${JSON.stringify(input)}`, () => check(input, expected));
  }
}

const sum = (table: string, quantity: string, bound: "low" | "high") =>
  recomputeScalingGuideTotals(catalog).find((total) => total.id === `${table}/total/${quantity}`)?.[bound];

describe("sizing by the NKP scaling guide, compared with published values,", () => {
  testGoldenCases(
    "seed-table",
    ({tier, bound}) => Boolean(tier && bound),
    ({tier, bound, regions}, expected) => {
      const table = `${String(tier).toLowerCase()}${regions === 3 ? "-three-regions" : ""}`;
      const end = bound as "low" | "high";
      const {nodes, vcpu, ram_gb, storage_gb} = expected;
      expect([
        sum(table, "nodes", end),
        sum(table, "vcpu", end),
        sum(table, "memory", end),
        sum(table, "storage", end)
      ]).toEqual([nodes, vcpu, ram_gb, storage_gb]);
    }
  );

  const threeRegions = plan(
    {
      clusters: 1_800,
      machines: 45_000,
      regions: ["us-west", "us-east", "eu"].map((name) => ({name, share: 1 / 3})),
      basis: "guide"
    },
    catalog
  );

  function total(
    roles: readonly string[],
    quantity: "vcpu" | "memoryGiB" | "storageGB",
    bound: "low" | "plan" | "high"
  ): number {
    return threeRegions.bill
      .filter(({role}) => roles.includes(role))
      .reduce((sum, line) => sum + line.total[quantity][bound], 0);
  }

  testGoldenCases(
    "seed-table",
    ({what}) => what === "XL fleet controller",
    (_, {nodes, vcpu, ram_gb, storage_gb}) => {
      const fleet = ["fleet-control-plane", "fleet-workers"];
      const lines = threeRegions.bill.filter(({role}) => fleet.includes(role));
      expect(lines.reduce((sum, line) => sum + line.nodes.plan, 0)).toBe(nodes);
      expect([total(fleet, "vcpu", "low"), total(fleet, "vcpu", "high")]).toEqual(vcpu);
      expect([total(fleet, "memoryGiB", "low"), total(fleet, "memoryGiB", "high")]).toEqual(ram_gb);
      expect(total(fleet, "storageGB", "plan")).toBe(storage_gb);
    }
  );

  testGoldenCases(
    "seed-table",
    ({what}) => String(what).startsWith("XL federated"),
    (_, {vcpu, ram_gb, block_tb, object_tb}) => {
      const federated = ["prometheus", "thanos-sidecar", "thanos-query", "thanos-store"];
      for (const bound of ["low", "plan", "high"] as const) {
        expect(total(federated, "vcpu", bound)).toBe(vcpu);
        expect(total(federated, "memoryGiB", bound)).toBe(ram_gb);
        expect(total(federated, "storageGB", bound) / 1_000).toBe(block_tb);
      }
      expect([threeRegions.totals.objectTB.low, threeRegions.totals.objectTB.high]).toEqual(object_tb);
    }
  );

  testGoldenCases(
    "seed-table",
    ({ladder}) => ladder === "S000",
    ({clusters}, expected) => {
      const {etcd, apiServer, controller} = evaluateAsNumbers(() =>
        interpolatePublishedControlPlaneSizes(Number(clusters), 0, catalog)
      );
      expect({
        etcd_total_vcpu: etcd.totalVcpu,
        etcd_total_ram_gb: etcd.totalMemoryGiB,
        api_total_vcpu: apiServer.totalVcpu,
        api_total_ram_gb: apiServer.totalMemoryGiB,
        controllers_each: `${controller.vcpu}c/${controller.memoryGiB}G`
      }).toEqual(expected);
    }
  );

  testGoldenCases(
    "tier",
    () => true,
    ({clusters, machines}, expected) => {
      const fleet = {...completeScenario({}, catalog), clusters: Number(clusters), machines: Number(machines)};
      const {id, byClusters, byMachines, conflict} = classifyFleetScaleTier(
        evaluateAsNumbers(() => createSizingContext(fleet, catalog))
      );
      const label = (tier: string) => catalog.tiers.find((row) => row.id === tier)?.label;
      expect({
        tier: label(id),
        tier_by_clusters: label(byClusters),
        tier_by_machines: label(byMachines),
        conflict
      }).toEqual(expected);
    }
  );

  testGoldenCases(
    "interp",
    () => true,
    ({clusters, machines}, {tier, p, nodes, vcpu, ram_gb, storage_gb}) => {
      const planned = plan({clusters: Number(clusters), machines: Number(machines), basis: "guide"}, catalog);
      const {totals} = planned;
      expect(planned.tier.id).toBe(String(tier).toLowerCase());
      expect(planned.tier.position).toBe(p);
      expect([totals.nodes.plan, totals.vcpu.plan, totals.memoryGiB.plan, totals.storageGB.plan]).toEqual([
        nodes,
        vcpu,
        ram_gb,
        storage_gb
      ]);
    }
  );

  // The case gives the totals before rounding. The plan rounds each node to whole vCPU, once.
  testGoldenCases(
    "edition",
    () => true,
    ({tier, edition}, {vcpu}) => {
      const table = String(tier).toLowerCase() as "medium";
      const factor = catalog.editions.find(({label}) => label === edition);
      const rows = catalog.bill.filter((row) => row.table === table);
      const sums = [
        rows.reduce((sum, row) => sum + row.nodesLow * row.vcpuLow * (1 + (factor?.overheadLow ?? 0) / 100), 0),
        rows.reduce((sum, row) => sum + row.nodesHigh * row.vcpuHigh * (1 + (factor?.overheadHigh ?? 0) / 100), 0)
      ];
      expect(sums.map((sum) => Number(sum.toFixed(9)))).toEqual(vcpu);
      const scenario = completeScenario({edition: factor?.id ?? "none"}, catalog);
      const lines = buildScalingGuideBomLines(
        {tier: table, position: 0},
        evaluateAsNumbers(() => createSizingContext(scenario, catalog))
      );
      const perNode = lines.map((line) => line.vcpu.low);
      expect(perNode).toEqual(rows.map((row) => Math.floor(row.vcpuLow * 1.2 + 0.5)));
    }
  );

  // The guide has quotas of 2, 4 and 8 GiB. Every plan uses 8 GiB, with the alarm level that the case gives for it.
  testGoldenCases(
    "etcd",
    ({quota_gib}) => Boolean(quota_gib),
    ({quota_gib}, {bytes}) => {
      const quota = (quota_gib as number[]).at(-1);
      const alarm = (bytes as number[]).at(-1);
      for (const clusters of [10, 60, 300]) {
        const {targets} = plan({clusters, platform: "cluster-api"}, catalog);
        const value = (metric: string) => Number(targets.find((target) => target.metric === metric)?.value);
        expect([value("quota"), value("quota-alarm") * 2 ** 30]).toEqual([quota, alarm]);
      }
    }
  );

  testGoldenCases(
    "etcd",
    ({rtt_ms}) => Boolean(rtt_ms),
    ({rtt_ms}, {min_election_ms_doc}) => {
      expect(etcdElectionTimeoutFormula.apply(0, 10, Number(rtt_ms), 50_000)).toBe(min_election_ms_doc);
    }
  );

  testGoldenCases(
    "pc",
    ({create_s}) => Boolean(create_s),
    (_, {vms_per_min}) => {
      const create = reference.prismOperations.find(({id}) => id === "vm-create");
      const {secondsLow = 0, secondsHigh = 0, concurrencyLow, concurrencyHigh} = create ?? {};
      const rate = (concurrency: number | null | undefined, seconds: number) => (60 * (concurrency ?? 0)) / seconds;
      expect([rate(concurrencyHigh, secondsLow), rate(concurrencyLow, secondsHigh)]).toEqual(vms_per_min);
    }
  );

  test("is tested against every case in golden/guides.json", () => {
    expect(cases.map(({id}) => id).filter((id) => !used.has(id))).toEqual([]);
  });
});
