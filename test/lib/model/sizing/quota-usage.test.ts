// Checks that a quota covers what is really created.

import {sum} from "d3-array";
import {expect, test} from "vitest";
import {planScenario} from "../../../sizing-properties/fleets.js";

test("OpenStack has a port per instance and three per cluster", () => {
  const {quotas} = planScenario({clusters: 480, machines: 9_600, provider: "openstack"});
  const getDemand = (id: string) => Number(quotas.find((quota) => quota.id === `openstack/${id}`)?.demand);
  expect(getDemand("ports") - getDemand("instances")).toBe(3 * (480 + 1));
});

test.each([
  ["aws", "aws/vcpu"],
  ["openstack", "openstack/cores"]
] as const)("the vCPU quota on %s counts the purchased sizes", (provider, id) => {
  const {quotas, provisioned} = planScenario({clusters: 600, machines: 15_000, provider, centraliseMetrics: true});
  // A cluster has three control plane machines of 4 vCPU, and 22 workers of 8 vCPU.
  expect(quotas.find((quota) => quota.id === id)?.demand).toBe(
    600 * (3 * 4 + 22 * 8) + Number(provisioned?.totals.vcpu.plan)
  );
});

test("EKS nodes use four network interfaces each, and their root disks count toward the EBS quota", () => {
  const fleet = {clusters: 300, machines: 3_000, provider: "aws"} as const;
  const eks = planScenario({...fleet, controlPlaneMachines: 0, managedControlPlane: true});
  const own = planScenario(fleet);
  const getDemand = ({quotas}: typeof eks, id: string) => quotas.find((quota) => quota.id === `aws/${id}`)?.demand;
  const countMachines = ({provisioned}: typeof eks) => 3_000 + sum(provisioned?.lines ?? [], ({count}) => count.plan);

  expect(getDemand(own, "network-interfaces")).toBe(countMachines(own) + 7 * 301);
  expect(getDemand(eks, "network-interfaces")).toBe(4 * countMachines(eks) + 7 * 301);
  expect(getDemand(eks, "ebs-storage")).toBe(20 * countMachines(eks));
});
