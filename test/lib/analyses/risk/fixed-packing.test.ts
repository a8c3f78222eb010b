import {quantile} from "d3-array";
import {describe, expect, test} from "vitest";
import {listUncertainModelParameters, selectParametersToSample} from "../../../../src/lib/analyses/risk/parameters.js";
import {sampleParameters, simulateCosts} from "../../../../src/lib/analyses/risk/simulate.js";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {reuseBinPacking} from "../../../../src/lib/model/cost/hosts.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {onprem} from "../../../support/priced.js";

const fleets: readonly ScenarioInput[] = [
  {clusters: 60, provider: "metal3"},
  {clusters: 300, machines: 6_000, provider: "metal3", centraliseMetrics: true},
  {clusters: 300, hosts: "new", controlPlaneMachines: 0, hostedControlPlanes: "hypershift"}
];

describe("reusing the plan's placement of VMs on hosts in simulations", () => {
  test.each(fleets)("reproduces the cost of the original plan: %j", (input) => {
    const {cost} = plan(input, onprem);
    const fixed = plan(input, onprem, reuseBinPacking(cost?.hosts)).cost;
    expect(cost?.upfront.plan).toBeGreaterThan(0);
    expect([fixed?.upfront.plan, fixed?.month.plan]).toEqual([cost?.upfront.plan, cost?.month.plan]);
  });

  test.each(fleets)("gives a P90 cost within 5 percent of repacking the hosts in every simulation: %j", (input) => {
    // Repacking leaves out a VM that outgrows its server, so the servers must hold every simulated VM.
    const planned = plan({...input, serverSize: "64-cores"}, onprem);
    const sample = sampleParameters(
      selectParametersToSample(listUncertainModelParameters(planned, onprem, {})),
      100,
      1
    );
    const hosts = planned.cost?.hosts;
    const [fixed = Number.NaN, packed = Number.NaN] = [
      reuseBinPacking(hosts),
      {...reuseBinPacking(hosts), packing: undefined}
    ].map((constraints) => quantile(simulateCosts(input, onprem, sample, constraints).month, 0.9));
    expect(Math.abs(fixed / packed - 1)).toBeLessThan(0.05);
  });
});
