// Acts on the statements of statements.ts for the plans on which they once failed.

import {describe, expect, test} from "vitest";
import {buildForecastHeadline} from "../../src/lib/analyses/growth/headline.js";
import type {ScenarioInput} from "../../src/lib/inputs/scenario/fields.js";
import {counterexamples, reopenApproved} from "./cases.js";
import {quickChecks, slowChecks} from "./statements.js";
import {openPlan} from "./user.js";

const checks = {...quickChecks, ...slowChecks};

test.each(Object.entries(counterexamples))("%s holds for its counterexample", async (name, draw) => {
  const {input, today} = draw();
  expect(await checks[name]?.(openPlan(input, today))).toBeGreaterThan(0);
});

test.each(["capacity", "orderDates"])("%s holds if the bucket's hard drives run out first", async (name) => {
  const fleet = {clusters: 455, machines: 5_005, growthPercent: 45, basis: "larger", sizedFor: "first-order"} as const;
  const first = {...fleet, provider: "vsphere", hosts: "new"} as const;
  const {input, today} = reopenApproved(first, "2027-05-30", "2027-08-30", 501);
  expect(await checks[name]?.(openPlan(input, today))).toBe(1);
});

test("failoverVerdict holds if a lost region takes some of the guide's observability hubs", async () => {
  const regions = ["east", "west"].map((name) => ({name, share: 0.5}));
  const fleet = {clusters: 2_234, machines: 44_680, provider: "metal3", basis: "larger", survive: "region"} as const;
  const plan = openPlan({...fleet, regions}, "2027-08-30");
  expect(plan.bom().ordered.bill.filter(({role}) => role === "regional-observability").length).toBeGreaterThan(2);
  expect(await checks.failoverVerdict?.(plan)).toBe(2);
});

describe("the other load's margin beside an order for more than today's fleet", () => {
  const sixHosts = {hosts: 6, cores: 32, memoryGiB: 512};
  const hybrid: ScenarioInput = {
    clusters: 79,
    machines: 1_264,
    ownHosts: sixHosts,
    regions: ["dc1", "eu-central-1"].map((name) => ({name, share: 0.5})),
    regionProviders: ["eu-central-1:aws"],
    basis: "larger"
  };

  /** Reopens an approved plan, acts on its margin, and returns its headline. */
  async function checkHeadline(first: ScenarioInput, clusters: number): Promise<string> {
    const approved: ScenarioInput = {...first, provider: "vsphere", sizedFor: "today"};
    const {input, today} = reopenApproved(approved, "2027-02-28", "2027-08-30", clusters);
    const plan = openPlan(input, today);
    await checks.otherLoad?.(plan);
    return buildForecastHeadline(plan.forecast()).heading;
  }

  // The instances are short, so the order covers 190 clusters. Their VMs have 5 × 12 + 8 × 8 + 3 × 6 + 3 × 4 = 154 cores.
  test("is absent if the order already adds a host", async () => {
    // With one host down, five hosts have 5 × 30 = 150 cores for VMs.
    const headline = await checkHeadline(hybrid, 158);
    expect(headline).toContain("Order 1 host");
    expect(headline).not.toContain("other load");
  });

  test("is that of the order's fleet", async () => {
    // The VMs pack onto seven hosts with 24 free cores each, and 32 × (1 − 8/7 × load) ≥ 24 up to a load of 21.9%.
    const headline = await checkHeadline({...hybrid, ownHosts: {...sixHosts, hosts: 8}}, 158);
    expect(headline).toContain("With 190 clusters, the hosts' other load can rise to 21%.");
  });

  test("is that of the next month if the VMs grow before then", async () => {
    // At 301 clusters, a control plane VM has 8 cores, and 32 × (1 − 6/5 × load) ≥ 8 up to a load of 62.5%.
    const fleet = {clusters: 100, machines: 2_500, ownHosts: sixHosts, basis: "demand", growthPercent: 45} as const;
    const headline = await checkHeadline(fleet, 292);
    expect(headline).toContain("With 301 clusters, the hosts' other load can rise to 62%.");
  });
});
