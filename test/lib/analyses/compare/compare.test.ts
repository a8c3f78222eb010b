import {describe, expect, test} from "vitest";
import {
  comparePlanHardwareAndCost,
  comparePlansOnAllMetrics,
  type NamedPlanToCompare
} from "../../../../src/lib/analyses/compare/compare.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {
  buildPlanComparisonRecords,
  formatPlanComparisonSummary,
  formatPlanDiffPullRequestComment
} from "../../../../src/lib/outputs/compare.js";
import {formatPlanComparisonReport} from "../../../../src/lib/outputs/compare-text.js";
import {catalog, pricedCatalog} from "../../../support/library.js";
import {aws, onprem, toOption} from "../../../support/priced.js";

const singleCluster: ScenarioInput = {clusters: 300, machines: 6_000};
const threeClusters: ScenarioInput = {...singleCluster, layout: "multi", managementClusters: 3};

describe("plan comparison", () => {
  test("lists each plan's values and its difference from the first plan", async () => {
    const priced = await pricedCatalog("onprem");
    const plans = [singleCluster, threeClusters].map((input) => plan(input, priced));
    const rows = comparePlanHardwareAndCost(plans);
    const nodes = rows.find(({level, figure}) => level === "total" && figure === "nodes");
    expect(nodes?.values.map((value) => value?.plan)).toEqual(plans.map(({totals}) => totals.nodes.plan));
    expect(nodes?.deltas).toEqual([0, (plans[1]?.totals.nodes.plan ?? 0) - (plans[0]?.totals.nodes.plan ?? 0)]);
    const second = rows.find(({id, figure}) => id === "mc2-control-plane" && figure === "nodes");
    expect([second?.values[0], second?.deltas[1]]).toEqual([undefined, second?.values[1]?.plan]);
  });

  test("breaks hardware down by BOM tier and by BOM line, each adding up to the totals", () => {
    const rows = comparePlanHardwareAndCost([singleCluster, threeClusters].map((input) => plan(input, catalog)));
    for (const figure of ["nodes", "vcpu", "memoryGiB", "storageGB"] as const)
      for (const index of [0, 1]) {
        const sum = (level: string) =>
          rows
            .filter((row) => row.level === level && row.figure === figure)
            .reduce((total, {values}) => total + (values[index]?.plan ?? 0), 0);
        expect([sum("role"), sum("line")]).toEqual([sum("total"), sum("total")]);
      }
  });

  test("shows no differences between identical plans", () => {
    const rows = comparePlanHardwareAndCost([plan(singleCluster, catalog), plan(singleCluster, catalog)]);
    expect(rows.every(({deltas}) => deltas.every((delta) => delta === 0))).toBe(true);
  });

  test("omits costs for plans without prices", () => {
    const rows = comparePlanHardwareAndCost([plan(singleCluster, catalog), plan(singleCluster, catalog)]);
    expect(rows.some(({figure}) => figure === "usdPerMonth")).toBe(false);
  });

  test("has costs that add up to the total, including transfer and custom costs", async () => {
    const priced = await pricedCatalog("aws");
    const places = [
      {name: "us", share: 0.5, priceRegion: "us-east-1"},
      {name: "eu", share: 0.5, priceRegion: "eu-west-1"}
    ];
    const inputs: ScenarioInput[] = [
      singleCluster,
      {...singleCluster, regions: places, layout: "regional", ownCosts: {staff: 9_000}}
    ];
    const rows = comparePlanHardwareAndCost(inputs.map((input) => plan({...input, priceBook: "aws"}, priced)));
    const sum = (level: string, index: number) =>
      rows
        .filter((row) => row.level === level && row.figure === "usdPerMonth")
        .reduce((total, {values}) => total + (values[index]?.plan ?? 0), 0);
    for (const index of [0, 1]) {
      expect(sum("role", index)).toBeCloseTo(sum("total", index), 2);
      expect(sum("line", index)).toBeCloseTo(sum("total", index), 2);
    }
    expect(rows.some(({level, id}) => level === "role" && id === "own")).toBe(true);
  });

  test("omits the recovery time if a region failure leaves no cluster unmanaged", async () => {
    const priced = await pricedCatalog("onprem");
    const regions = ["a", "b"].map((name) => ({name, share: 0.5}));
    const compared = (["regional", "single"] as const).map((layout) => {
      const planned = plan({clusters: 300, machines: 6_000, layout, regions}, priced);
      return {name: layout, ...toOption(planned), catalog: priced};
    });
    const rows = comparePlansOnAllMetrics(compared).filter(({level, id}) => level === "failure" && id === "region");
    const getValues = (figure: string) => rows.find((row) => row.figure === figure)?.values;
    // With a single management cluster, the other region's 150 clusters become unmanaged.
    expect(getValues("clustersUnmanaged")?.map((value) => value?.plan)).toEqual([0, 150]);
    expect(getValues("recoveryMinutes")).toEqual([undefined, expect.objectContaining({plan: expect.any(Number)})]);
  });
});

/** Returns the same fleet on demand, with a commitment, and on purchased servers. */
async function buildPaymentOptions(): Promise<NamedPlanToCompare[]> {
  const fleet: ScenarioInput = {clusters: 300, platform: "cluster-api"};
  const cloud: ScenarioInput = {...fleet, priceBook: "aws", regions: [{name: "eu-west-1", share: 1}]};
  return [
    {name: "on demand", ...toOption(plan(cloud, aws)), catalog: aws},
    {name: "committed", ...toOption(plan({...cloud, commitment: "3yr"}, aws)), catalog: aws},
    {name: "own", ...toOption(plan({...fleet, hosts: "new"}, onprem)), catalog: onprem}
  ];
}

describe("comparison reports", () => {
  test("show the upfront cost in every output format", async () => {
    const compared = await buildPaymentOptions();
    // The commitment covers 3 + 2 m6a.xlarge at $0.076045/hour for 36 months of 730 hours. The 4 servers have
    // 16 cores, 128 GiB and 1.92 TB.
    const upfrontCosts = [0, 5_995.39 + 3_996.93, 4 * (4_000 + 16 * 85 + 128 * 35 + 1.92 * 750)];
    const row = comparePlanHardwareAndCost(compared.map(({plan}) => plan)).find(({figure}) => figure === "usdAtStart");
    expect(row?.values.map((value) => value?.plan)).toEqual(upfrontCosts);
    // The monthly cost in USD consists of:
    // - 5 disks of 94 GiB at 0.089167 = 41.9
    // - a load balancer at 0.0225/hour = 16.4
    // - three NAT gateways at 0.048 = 105.1, with three addresses at 0.005 = 11
    // - 144 GB of cross-zone etcd traffic at 0.01 = 1.4
    // - two Prometheus replicas that scrape 144,000 series of 10 bytes every 30 s, two thirds of them across zones:
    //   157 GiB at 0.01 in each direction = 3.1
    expect(formatPlanComparisonSummary(compared, catalog)).toMatch(
      /^committed has the lowest amortized monthly cost\..* committed has 5 VMs and costs \$9,992 upfront plus \$182\/month\./
    );
    expect(formatPlanComparisonReport(compared)).toMatch(/^Upfront \(CapEx\) +\$0 +\$9,992 +\$45,120 +\+\$9,992 /m);
    expect(formatPlanDiffPullRequestComment(compared, catalog)).toContain(
      "| Upfront (CapEx) for today's fleet | $0 | $9,992 (+$9,992) | $45,120 (+$45,120) |"
    );
    const records = buildPlanComparisonRecords(compared).filter(({figure}) => figure === "usdAtStart");
    expect(records.map((record) => record.plan)).toEqual(upfrontCosts);
  });

  test("list new servers separately from VMs", async () => {
    const text = formatPlanComparisonReport(await buildPaymentOptions());
    expect(text).toMatch(/^New servers +4 +\+4$/m);
    expect(text).toMatch(/^VMs +5 +5 +5$/m);
    expect(text).not.toMatch(/machines bought/i);
  });
});
