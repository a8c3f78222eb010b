import {describe, expect, test} from "vitest";
import type {ScenarioInput} from "../../../../src/lib/inputs/scenario/fields.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {onprem} from "../../../support/priced.js";

const hub: ScenarioInput = {clusters: 100, provider: "metal3", platform: "acm", bareMetal: true, hosts: "new"};
const without = {overrides: {"rule/data-foundation-vcpu": 0, "rule/data-foundation-memory": 0}};

function findControlPlane(input: ScenarioInput) {
  const line = plan(input, onprem).bill.find(({role}) => role === "control-plane");
  return {vcpu: line?.vcpu.plan ?? 0, memoryGiB: line?.memoryGiB.plan ?? 0};
}

describe("OpenShift Data Foundation", () => {
  // Red Hat's planning guide has 30 logical CPUs and 72 GiB for three nodes.
  test.each([10, 100, 500])("adds 10 vCPU and 24 GiB to each node of a hub for %i clusters", (clusters) => {
    const {vcpu, memoryGiB} = findControlPlane({...hub, clusters, ...without});
    expect(findControlPlane({...hub, clusters})).toEqual({vcpu: vcpu + 10, memoryGiB: memoryGiB + 24});
  });

  test("is listed once among the platform's components", () => {
    const parts = plan(hub, onprem).platform?.parts.filter(({id}) => id === "data-foundation");
    expect(parts).toMatchObject([{vcpu: {plan: 30}, memoryGiB: {plan: 72}}]);
  });

  test("makes nodes that hold only the hub too small", () => {
    const {vcpu, memoryGiB} = findControlPlane({...hub, ...without});
    const chosen = {...hub, pools: [`control-plane=3:${vcpu}x${memoryGiB}`], server: ["16x128:1.92TB"]};
    expect(plan({...chosen, ...without}, onprem).evaluation.violations.pools).toEqual([]);
    expect(plan(chosen, onprem).evaluation.violations.pools).toContainEqual(
      expect.objectContaining({role: "control-plane"})
    );
  });

  test.each<ScenarioInput>([{provider: "vsphere", bareMetal: false}, {platform: "argo-cd"}])(
    "is not counted with %j",
    (change) => {
      expect(findControlPlane({...hub, ...change})).toEqual(findControlPlane({...hub, ...change, ...without}));
    }
  );
});
