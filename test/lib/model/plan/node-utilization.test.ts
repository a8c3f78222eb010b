import {describe, expect, test} from "vitest";
import {explain} from "../../../../src/lib/model/plan/explain.js";
import {listNodeUtilization, NODE_OVERFLOW_NOTICE_CODE} from "../../../../src/lib/model/plan/node-utilization.js";
import {plan} from "../../../../src/lib/model/plan/plan.js";
import {aws, onprem} from "../../../support/priced.js";

describe("node utilization", () => {
  test("uses the size of the purchased instance, not the required size", () => {
    const planned = plan({clusters: 300, machines: 1_800, provider: "aws", hostedControlPlanes: "hypershift"}, aws);
    const cpu = listNodeUtilization(planned, aws).find(
      ({lineId, key}) => lineId === "mc1-control-plane" && key === "vcpu"
    );

    // EC2 has no general-purpose size between 8 and 16 vCPU.
    expect(planned.bill[0]?.vcpu.plan).toBeLessThan(16);
    expect(cpu?.nodeSize).toBe(16);
    expect(explain(planned, aws, cpu?.nodeSizePath ?? "").value).toBe(16);
  });

  test("omits a control plane that the cloud provider runs", () => {
    const planned = plan({clusters: 60, provider: "aws", managedControlPlane: true}, aws);
    expect(new Set(listNodeUtilization(planned, aws).map(({lineId}) => lineId))).toEqual(new Set(["mc1-platform"]));
  });

  test.each([
    {clusters: 20, overflows: false},
    {clusters: 480, overflows: true}
  ])("warns only if the high estimate exceeds node capacity ($clusters clusters)", ({clusters, overflows}) => {
    const planned = plan({clusters}, onprem);

    expect(listNodeUtilization(planned, onprem).some(({usedHigh, nodeSize}) => usedHigh > nodeSize)).toBe(overflows);
    expect(planned.notices.some(({code}) => code === NODE_OVERFLOW_NOTICE_CODE)).toBe(overflows);
  });
});

describe("node utilization on bare metal", () => {
  test("is measured against the whole server, with two threads per core", () => {
    const planned = plan({clusters: 60, provider: "metal3", bareMetal: true, serverSize: "16-cores"}, onprem);
    const sizes = listNodeUtilization(planned, onprem).map(({nodeSize, unit}) => `${nodeSize} ${unit}`);
    expect(new Set(sizes)).toEqual(new Set(["32 vCPU", "128 GiB"]));
  });
});
