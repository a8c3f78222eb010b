import {describe, expect, test} from "vitest";
import {validateFlagsAndServiceAccounts} from "../../../../src/operations/config/check/check.js";
import {newest, tables} from "../../../support/config-context.js";

const CORE = "registry.k8s.io/cluster-api/cluster-api-controller";

function check(image: string, flag: string) {
  const container = {name: "manager", image, command: ["/manager"], args: [flag]};
  const pod = {apiVersion: "v1", kind: "Pod", metadata: {name: "pod"}, spec: {containers: [container]}};
  return validateFlagsAndServiceAccounts(JSON.stringify(pod, null, 2), newest, tables);
}

describe("checking the flags of a release", () => {
  // The gates are those of feature/feature.go at v1.14.5 and pkg/features/features.go at v1.15.1.
  test.each([
    ["v1.15.1", "ClusterClassInlineTemplates", 0],
    ["v1.14.5", "ClusterClassInlineTemplates", 1],
    ["v1.15.1", "MachineWaitForVolumeDetachConsiderVolumeAttachments", 1],
    ["v1.14.5", "MachineWaitForVolumeDetachConsiderVolumeAttachments", 0]
  ])("%s with the gate %s has %i errors", (version, gate, wrong) => {
    expect(check(`${CORE}:${version}`, `--feature-gates=${gate}=true`)).toMatchObject({wrong, isEmpty: false});
  });

  test.each([
    [`${CORE}:v1.99.0`, "--feature-gates=Unheard=true"],
    [`${CORE}:v1.99.0`, "--leader-elect"],
    ["registry.k8s.io/cluster-api-aws/cluster-api-aws-controller:v2.99.0", "--unheard=1"],
    ["registry.k8s.io/etcd:3.99.0", "--unheard=1"],
    ["registry.k8s.io/kube-apiserver:v1.99.0", "--feature-gates=Unheard=true"]
  ])("neither fails nor passes %s with %s", (image, flag) => {
    const {findings, isEmpty, sentence} = check(image, flag);
    expect([findings, isEmpty]).toEqual([[], true]);
    expect(sentence).toMatch(/Skipped .*\.99\.0, whose flags Headroom does not know/);
  });
});
