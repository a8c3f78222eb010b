// Checks that a plan proposes only the node pools that its platform can use.

import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {planBom} from "../../../../src/lib/model/plan/bom-plan.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {listWarnings} from "../../../../src/lib/notices/plan-notices.js";
import {listDisabledOptionalBomTiers} from "../../../../src/lib/notices/tiers.js";
import {commandOutput} from "../../../support/cli-files.js";
import {catalog} from "../../../support/library.js";
import {reopenPlanJson} from "../../../support/plan-json.js";
import {onprem} from "../../../support/priced.js";

const listRoles = (input: ScenarioInput) => [...new Set(plan(input, catalog).bill.map(({role}) => role))];
const isWarned = (input: ScenarioInput) =>
  listWarnings(plan(input, catalog)).some(({code}) => code === "pool-unsupported");

describe("dedicated etcd", () => {
  const large = {clusters: 5_000, machines: 200_000, managementClusters: 1} as const;

  test.each([
    ["argo-cd", true],
    ["rancher", true],
    ["acm", false],
    ["nkp", false]
  ] as const)("is automatic for a large cluster on %s: %s", (platform, isAutomatic) => {
    expect(listRoles({...large, platform}).includes("etcd")).toBe(isAutomatic);
  });

  test("is not an option on ACM", () => {
    const options = listDisabledOptionalBomTiers(planBom({platform: "acm"}, catalog), catalog).map(({id}) => id);
    expect(options).toContain("observability");
    expect(options).not.toContain("etcd");
  });

  test("is left out of a scale tier on ACM", async () => {
    const {bill} = reopenPlanJson(await commandOutput("plan --scale-tier large --platform acm --format json"));
    expect(bill.map(({role}: {role: string}) => role)).toEqual(["control-plane", "observability", "controllers"]);
  });

  test("stays if the user chose it, with a warning on ACM", () => {
    expect(listRoles({platform: "acm", etcdNodes: "own"})).toContain("etcd");
    expect(isWarned({platform: "acm", etcdNodes: "own"})).toBe(true);
    expect(isWarned({platform: "rancher", etcdNodes: "own"})).toBe(false);
  });
});

test.each(["gdc", "aks-local"] as const)("a management cluster of %s has only control plane nodes", (platform) => {
  expect(listRoles({platform, clusters: 25, machines: 250})).toEqual(["control-plane"]);
  expect(isWarned({platform, clusters: 25, machines: 250})).toBe(false);
  expect(isWarned({platform, observabilityNodes: "own"})).toBe(true);
});

// The storageCluster.yaml of Red Hat's telco hub design has "replica: 3". Disks are at most 70% full.
test.each([
  ["acm", 3],
  ["rancher", 2]
] as const)("a bare-metal server of %s keeps %d copies of its volumes", (platform, copies) => {
  const input = {platform, provider: "metal3", hosts: "new", bareMetal: true, server: ["48x384:3.84TB"]} as const;
  expect(plan(input, onprem).design.hosts[0]).toMatchObject({size: {diskGB: expect.closeTo((3_840 / copies) * 0.7)}});
});
