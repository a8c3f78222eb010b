import {expect, test} from "vitest";
import {validateFlagsAndServiceAccounts} from "../../../../src/operations/config/check/check.js";
import {newest, tables} from "../../../support/config-context.js";

// The releases come from the flag definitions in the Kubernetes source code.
test.each([
  ["kube-apiserver --logtostderr=false", "removed in v1.26"],
  ["kube-apiserver --insecure-port=0", "removed in v1.24"],
  ["kube-controller-manager --experimental-cluster-signing-duration=1h", "removed in v1.25"],
  ["kube-scheduler --policy-config-file=p.json", "removed in v1.23"],
  ["kubelet --iptables-drop-bit=15", "removed in v1.31"],
  ["kube-apiserver --feature-gates=RemoveSelfLink=true", "(removed in v1.30.0)"]
])("rejects %s", (command, message) => {
  const {wrong, findings} = validateFlagsAndServiceAccounts(command, newest, tables);
  expect(wrong).toBe(1);
  expect(findings[0]?.message).toContain(message);
});
