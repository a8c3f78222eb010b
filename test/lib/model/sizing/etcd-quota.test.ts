import {describe, expect, test} from "vitest";
import {rankAssumptions} from "../../../../src/lib/analyses/decision/assumptions/rank.js";
import {runSteps} from "../../../../src/lib/analyses/designs/steps.js";
import {forecastGrowth} from "../../../../src/lib/analyses/growth/forecast.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {findNumericPerformanceTarget} from "../../../../src/lib/model/demand/targets.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {listWarnings} from "../../../../src/lib/notices/plan-notices.js";
import {commandLine} from "../../../support/cli-files.js";
import {catalog} from "../../../support/library.js";
import {onprem} from "../../../support/priced.js";

const MB_PER_GIB = 1_073.741824;
/** Its database is larger than etcd's default quota, and far below the largest. */
const largeFleet = {clusters: 800, tenants: {"argo-cd": 20}} as const;

describe("the etcd quota", () => {
  test.each<[string, ScenarioInput, gib: number]>([
    ["NKP keeps etcd's default", {}, 2],
    ["NKP Starter keeps it", {edition: "starter"}, 2],
    ["NKP keeps it with dedicated etcd", {etcdNodes: "own"}, 2],
    ["NKP keeps it under the guide's sizing", {basis: "guide"}, 2],
    ["Google Distributed Cloud keeps it", {platform: "gdc"}, 2],
    ["a snapshot replaces it", {ownNodes: {etcdQuotaGiB: 4}}, 4],
    ["the user's override comes first", {ownNodes: {etcdQuotaGiB: 4}, overrides: {"limit/etcd-db": 6}}, 6],
    ["the generated files raise it", {platform: "argo-cd", ownNodes: {etcdQuotaGiB: 2}}, 8],
    ["OpenShift sets its own", {platform: "acm"}, 8],
    ["GKE allows 6 GB", {provider: "gcp", managedControlPlane: true}, 5.58]
  ])("%s", (_, input, gib) => {
    const {limits, targets} = plan({clusters: 30, ...input}, catalog);
    expect(findNumericPerformanceTarget(targets, "quota")).toBe(gib);
    expect(limits.find(({id}) => id === "etcd-db")?.capacity).toBeCloseTo(0.75 * gib * MB_PER_GIB);
  });

  test("gives a fleet more management clusters than the largest quota would", () => {
    const {limits, management} = plan(largeFleet, catalog);
    expect(management.clusters).toBeGreaterThan(1);
    expect(limits.find(({id}) => id === "etcd-db")?.demand).toBeLessThan(0.75 * 2 * MB_PER_GIB);
    expect(plan({...largeFleet, overrides: {"limit/etcd-db": 8}}, catalog).management.clusters).toBe(1);
  });

  test("is an open assumption only where it moves the TCO", () => {
    const findQuota = (input: ScenarioInput) =>
      runSteps(rankAssumptions(forecastGrowth(input, onprem, "2027-01-15"))).find(({id}) => id === "quota");
    expect(findQuota({clusters: 300})).toBeUndefined();
    expect(findQuota({...largeFleet, overrides: {"limit/etcd-db": 2}})).toBeUndefined();
    expect(findQuota(largeFleet)).toMatchObject({low: {at: "at 8 GiB"}, command: expect.stringContaining("kubectl")});
  });

  test("leaves the count of a plan that 1.0.0 stored without a result, which then fails the hard limit", async () => {
    const texts = {"fleet.json": JSON.stringify({schema: "headroom.scenario/2", version: 20, ...largeFleet})};
    const {output, over} = await commandLine("plan --scenario fleet.json --format json --fail-on hard", texts);
    expect(JSON.parse(output).summary.managementClusters).toBe(1);
    expect(over).toContain("etcd-db");
  });
});

describe("dedicated etcd on NKP", () => {
  test.each<ScenarioInput>([{etcdNodes: "own"}, {basis: "guide"}])("is priced with a warning for %j", (input) => {
    const planned = plan({clusters: 300, ...input}, catalog);
    const [controlPlane, etcd] = ["control-plane", "etcd"].map((name) => planned.bill.find(({role}) => role === name));
    expect(listWarnings(planned).map(({code}) => code)).toContain("pool-unsupported");
    expect(etcd?.latencyMs).toBeGreaterThan(0);
    expect(controlPlane?.latencyMs).toBe(etcd?.latencyMs);
    expect(controlPlane?.iops).toBeGreaterThanOrEqual(etcd?.iops ?? Infinity);
  });

  test("leaves the control plane as it is without those nodes", () => {
    const [dedicated, stacked] = (["own", "shared"] as const).map((etcdNodes) => {
      const line = plan({clusters: 600, etcdNodes}, catalog).bill.find(({role}) => role === "control-plane");
      return [line?.nodes, line?.vcpu, line?.memoryGiB, line?.storageGB, line?.iops, line?.latencyMs];
    });
    expect(dedicated).toEqual(stacked);
  });

  test("stops config only if its files are asked for", async () => {
    const config = "config --clusters 300 --etcd-nodes own --format json";
    await expect(commandLine(`${config} --with external-etcd`)).rejects.toThrow("--with external-etcd cannot be used");
    expect((await commandLine(`${config} --with all`)).output).not.toContain("kubeadm/external-etcd.yaml");
    expect((await commandLine(`${config} --platform argo-cd`)).output).toContain("kubeadm/external-etcd.yaml");
  });
});
