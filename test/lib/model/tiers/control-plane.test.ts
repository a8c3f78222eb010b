import {describe, expect, test} from "vitest";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {catalog} from "../../../support/library.js";
import {planPool} from "./plan-pool.js";

/** These settings leave the load of Cluster API and the autoscalers. */
const withoutNkpLoad = {
  tenants: {nkp: 0},
  overrides: {"writes/nkp/writesPerSecond": 0, "writes/nkp/writesPerClusterHour": 0}
};

describe("control plane nodes", () => {
  // OpenShift's control plane table pairs 16 GB with 4 vCPU, and 32 GB with 8.
  test("gives a control plane node 8 vCPU once it outgrows 16 GiB", () => {
    expect(planPool("control-plane", {clusters: 300}).size).toEqual([4, 16]);
    expect(planPool("control-plane", {clusters: 600, machines: 15_000}).size).toEqual([8, 32]);
  });

  test.each([400, 500, 580])("stays at 4 vCPU for %d clusters, which pass the check on such nodes", (clusters) => {
    const fleet = {clusters, ...withoutNkpLoad};
    const {violations} = plan({...fleet, pools: ["control-plane=3:4x16"]}, catalog).evaluation;
    expect(violations.pools).toEqual([]);
    expect(planPool("control-plane", fleet).size).toEqual([4, 16]);
  });

  test("accepts a smaller chosen node that carries the load", () => {
    const pools = ["control-plane=3:4x32", "etcd=3:2x8"];
    const listViolations = (components: Record<string, number>) =>
      plan({clusters: 600, machines: 15_000, pools, components, ...withoutNkpLoad}, catalog).evaluation.violations
        .pools;
    expect(listViolations({"nkp-autoscaler": 0})).toEqual([]);
    // The reads of 600 autoscalers add 600 × 1.7/s × 2.7 ms = 2.75 cores.
    expect(listViolations({})).toMatchObject([{role: "control-plane", resource: "vcpu"}]);
  });
});
